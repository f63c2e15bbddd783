// Writes HTML in immediate mode: as in Dear ImGui, writing a button returns whether it was pressed.
#pragma once

#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace render::views {

// What the user has done to the controls.
struct HtmlInput {
    std::string key{};    // The control that was operated since the last frame; empty for none.
    std::string value{};  // Its text, if it is a field.
    std::set<std::string, std::less<>> expanded_keys{};  // The open disclosures.
};

// A control's `key` identifies it from frame to frame, as its attribute `data-key`. All texts and
// attribute values are escaped.
class HtmlWriter {
  public:
    // Names and values. An attribute whose value is empty is omitted.
    using Attributes = std::initializer_list<std::pair<const char*, std::string_view>>;

    // `input` must outlive the writer. The control that it names takes it, and clears its `key`.
    explicit HtmlWriter(HtmlInput& input) : input_(input) {}

    void Open(const char* tag, Attributes attributes = {});
    void Close();  // Closes the innermost open element.
    void Text(std::string_view text);
    void Markup(std::string_view html) { html_ += html; }  // It is not escaped.
    // Writes a whole element, or nothing if `text` is empty.
    void Add(const char* tag, std::string_view text, Attributes attributes = {});
    // Opens a list item. Consecutive items share one list.
    void OpenItem();
    void CloseItem();
    void AddItem(std::string_view text);

    // Opens a control, such as a "button" or an "a". Returns whether it was pressed.
    bool OpenControl(const char* tag, std::string_view key, Attributes attributes = {});
    bool Button(std::string_view key, std::string_view label, Attributes attributes = {});
    // Writes a button that shows and hides what follows it. Returns whether that is shown.
    bool Disclosure(std::string_view key, std::string_view label);
    // Writes a form with a text field and a button. Returns the text when it is submitted.
    std::optional<std::string> Form(std::string_view key, std::string_view label,
                                    std::string_view button_label);
    // Writes a slider for the integers from 0 to `max`. Returns its value whenever it is operated.
    std::optional<std::string> Range(std::string_view key, std::string_view label,
                                     std::string_view value, std::string_view max);

    // Returns whether the input is for `key`, and takes it if so.
    bool TakeInput(std::string_view key);
    [[nodiscard]] const std::string& input_value() const { return input_.value; }

    // Returns the HTML, and clears it. REQUIRES: no element is open.
    [[nodiscard]] std::string Take();

  private:
    void AddAttributes(Attributes attributes);  // To the tag that was written last.

    HtmlInput& input_;
    std::string html_{};
    std::vector<const char*> open_tags_{};
};

// Returns the value of an ARIA state such as `aria-pressed`.
[[nodiscard]] inline std::string_view AriaState(bool is_on) {
    return is_on ? "true" : "false";
}

}  // namespace render::views
