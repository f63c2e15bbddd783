// What both kinds of form share, and the choice between them.
#include "render/state/form.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "imgui_internal.h"
#include "raft/base/text.h"
#include "render/state/form_output.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

struct FormMemory {
    std::set<std::string> open_folds{};
    std::map<std::string, int> last_frames{};  // In which each form was shown.
};

// Notes that the form is shown in this frame. Returns whether it was not in the previous one.
bool Appears(const View& view, const char* id) {
    const int frame = ImGui::GetFrameCount();
    const auto [last, is_first] = view.ViewState<FormMemory>().last_frames.try_emplace(id, frame);
    return std::exchange(last->second, frame) + 1 < frame || is_first;
}

}  // namespace

FormText::FormText(const MsgId& text) : LocalizedText(text) {}
FormText::FormText(const raft::LocalizedText& text) : LocalizedText(text) {}
FormText::FormText(std::string text)
    : LocalizedText(text.empty() ? LocalizedText() : LocalizedText(std::move(text))) {}
FormText::FormText(const char* text) : FormText(std::string(text)) {}

std::string Form::KeyOf(const FormText& label, const std::string& id) {
    const std::string key = id.empty() ? label.english() : id;
    const int count = ++*key_counts_.GetIntRef(ImHashStr(key.c_str()));
    return count == 1 ? key : key + " " + std::to_string(count);
}

std::vector<float> Form::PartWidths(std::vector<float> widths) const {
    float rest = room().x + view.theme.spacing.large;
    for (float& width : widths) {
        width = std::min(width * view.theme.scale, room().x / static_cast<float>(widths.size()));
        rest -= width + view.theme.spacing.large;
    }
    const auto sharing_count = static_cast<float>(std::ranges::count(widths, 0.0F));
    std::ranges::replace(widths, 0.0F, rest / std::max(sharing_count, 1.0F));
    return widths;
}

void Form::Copyable(const FormText& label, const std::string& text) {
    constexpr std::size_t kShownBytesMax = 230;  // A figure's alt text could fill the form.
    std::string shown(raft::TruncateUtf8(text, kShownBytesMax));
    if (shown != text) shown += "…";
    Group(label);
    Paragraph(shown, {.is_small = true, .is_code = true, .width = -64});
    if (Button(_("Copy"), {.is_link = true})) ImGui::SetClipboardText(text.c_str());
    EndGroup();
}

bool Form::BeginFold(FormRow row) {
    EndGroup();
    std::set<std::string>& open_folds = view.ViewState<FormMemory>().open_folds;
    const std::string key = row.id.empty() ? row.title.english() : row.id;
    row.is_expanded = open_folds.contains(key);
    if (Row(row) && open_folds.erase(key) == 0) open_folds.insert(key);
    if (*row.is_expanded) Indent(1);
    return *row.is_expanded;
}

void ShowDialog(const View& view, const FormDialog& dialog, const DescribeForm& describe) {
    const bool is_new = Appears(view, dialog.id);
    const bool is_html = view.ViewState<HtmlPage>().is_enabled && view.shows_controls;
    (is_html ? WriteFormDialog : DrawFormDialog)(view, dialog, is_new, describe);
}

void ShowForm(const View& view, const ScreenForm& screen, const DescribeForm& describe) {
    const bool is_new = Appears(view, screen.id);
    const bool is_drawn = HtmlLayoutOf(view) == HtmlLayout::kDrawn;
    if (is_drawn) DrawScreenForm(view, screen, is_new, describe);
    if (view.ViewState<HtmlPage>().is_enabled && view.shows_controls)
        WriteScreenForm(view, screen, is_new && !is_drawn, describe);
}

bool Form::AcceptsEdit(std::string_view before, std::string_view after) const {
    // A text from a file may be longer, and must not lose its end.
    if (after.size() <= kFieldBytesMax || after.size() <= before.size()) return true;
    view.ui.toast_text = view.Say(
        _("The text is too long, so your change was not accepted. Shorten the text first."));
    return false;
}

}  // namespace render::views
