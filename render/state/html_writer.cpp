// Serializes elements, and matches controls with the user's input.
#include "render/state/html_writer.h"

#include "raft/base/check.h"
#include "render/widgets/svg_canvas.h"

namespace render::views {

void HtmlWriter::AddAttributes(Attributes attributes) {
    html_.pop_back();
    for (const auto& [name, value] : attributes) {
        if (!value.empty())
            html_.append(" ").append(name).append("=\"").append(EscapeXml(value)).append("\"");
    }
    html_ += '>';
}

bool HtmlWriter::TakeInput(std::string_view key) {
    if (input_.key != key) return false;
    input_.key.clear();
    return true;
}

void HtmlWriter::Open(const char* tag, Attributes attributes) {
    html_.append("<").append(tag).append(">");
    AddAttributes(attributes);
    open_tags_.push_back(tag);
}

void HtmlWriter::Close() {
    const std::string_view tag = open_tags_.back();
    open_tags_.pop_back();
    if (tag != "input") html_.append("</").append(tag).append(">");
}

void HtmlWriter::Text(std::string_view text) {
    html_ += EscapeXml(text);
}

void HtmlWriter::Add(const char* tag, std::string_view text, Attributes attributes) {
    if (text.empty()) return;
    Open(tag, attributes);
    Text(text);
    Close();
}

void HtmlWriter::OpenItem() {
    constexpr std::string_view kListEnd = "</ul>";
    if (html_.ends_with(kListEnd)) {
        html_.resize(html_.size() - kListEnd.size());
        open_tags_.push_back("ul");
    } else {
        Open("ul");
    }
    Open("li");
}

void HtmlWriter::CloseItem() {
    Close();
    Close();
}

void HtmlWriter::AddItem(std::string_view text) {
    OpenItem();
    Text(text);
    CloseItem();
}

bool HtmlWriter::OpenControl(const char* tag, std::string_view key, Attributes attributes) {
    Open(tag, {{"data-key", key}});
    AddAttributes(attributes);
    return TakeInput(key);
}

bool HtmlWriter::Button(std::string_view key, std::string_view label, Attributes attributes) {
    const bool pressed = OpenControl("button", key, attributes);
    Text(label);
    Close();
    return pressed;
}

bool HtmlWriter::Disclosure(std::string_view key, std::string_view label) {
    auto& keys = input_.expanded_keys;
    if (OpenControl("button", key) && keys.erase(std::string(key)) == 0) keys.emplace(key);
    AddAttributes({{"aria-expanded", AriaState(keys.contains(key))}});
    Text(label);
    Close();
    return keys.contains(key);
}

std::optional<std::string> HtmlWriter::Form(std::string_view key, std::string_view label,
                                            std::string_view button_label) {
    const bool submitted = OpenControl("form", key);
    Open("label");
    Text(label);
    Open("input", {{"required", "required"}, {"autocapitalize", "off"}, {"spellcheck", "false"}});
    Close();
    Close();
    Add("button", button_label);
    Close();
    return submitted ? std::optional(input_.value) : std::nullopt;
}

std::optional<std::string> HtmlWriter::Range(std::string_view key, std::string_view label,
                                             std::string_view value, std::string_view max) {
    const bool operated = OpenControl(
        "input", key, {{"type", "range"}, {"aria-label", label}, {"max", max}, {"value", value}});
    Close();
    return operated ? std::optional(input_.value) : std::nullopt;
}

std::string HtmlWriter::Take() {
    RAFT_CHECK(open_tags_.empty());
    return std::exchange(html_, {});
}

}  // namespace render::views
