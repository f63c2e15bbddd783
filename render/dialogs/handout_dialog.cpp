// The dialog that saves exam questions and their key, as `raftarium exam` does.

#include <algorithm>
#include <optional>
#include <random>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/course/script_pages.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"
#include "render/state/handout.h"

namespace render::views {

namespace handout_dialog {
namespace {

using raft::course::ExamTopic;

// The window waits while the questions are generated, so these are lower than the command's limits.
constexpr std::size_t kQuestionsMax = 30;
constexpr std::size_t kVariantsMax = 4;

struct HandoutDialog {
    Handout choices{};  // Its `stem` is the name as it was typed.
    // Unless the user has set the number of questions, it follows the number of topics.
    bool has_own_count = false;
    std::optional<Handout> saved{};  // What was saved last. The current notice is about it.
};

// Anyone who can guess the seed can generate the key.
std::uint64_t SecretSeed() {
    std::random_device entropy;
    return std::uint64_t{entropy()} << 32U | entropy();
}

// Returns the choices in the form in which they are saved.
Handout HandoutOf(const View& view, const HandoutDialog& dialog) {
    Handout handout = dialog.choices;
    handout.language = view.ui.language;
    if (!view.app_state.can_write_pdf) handout.format = ExamFormat::kMarkdown;
    handout.stem = raft::Trim(handout.stem);
    const std::string_view extension = SpecOf(handout.format).extension;
    if (handout.stem.ends_with(extension))
        handout.stem.resize(handout.stem.size() - extension.size());
    return handout;
}

void DescribeTopics(Form& form, std::vector<ExamTopic>& topics) {
    form.Group(_("Topics"));
    std::vector<ExamTopic> chosen;
    for (const ExamTopic& topic : raft::course::AllExamTopics()) {
        const bool was_chosen = std::ranges::count(topics, topic) > 0;
        const bool is_toggled =
            form.Choice(ChoiceKind::kManyOf, RowOf(topic.exercise).title, was_chosen);
        if (was_chosen != is_toggled) chosen.push_back(topic);
    }
    const bool has_all = topics.size() == raft::course::kExamTopics.size();
    if (form.Button(has_all ? _("Select none") : _("Select all"), {.is_link = true, .id = "all"}))
        chosen = has_all ? std::vector<ExamTopic>() : raft::course::AllExamTopics();
    topics = std::move(chosen);
}

void DescribeNumbers(Form& form, const FormText& label, std::size_t& number, std::size_t last) {
    form.Group(label);
    for (std::size_t each = 1; each <= last; ++each) form.OneOf(std::to_string(each), number, each);
}

void DescribeGeneratedQuestions(Form& form, HandoutDialog& dialog) {
    Handout& choices = dialog.choices;
    const RunKind kind = form.view.app_state.narration.kind;
    if (form.view.ui.page == Page::kSession && QuestionsNeedContext(kind)) {
        form.Note(
            _("The exam has new questions on these topics. It leaves out those of the open lesson "
              "or lecture, which may rely on earlier pages."));
    }
    DescribeTopics(form, choices.topics);
    const std::size_t count_min = std::max<std::size_t>(choices.topics.size(), 1);
    std::size_t& count = choices.question_count;
    count = dialog.has_own_count ? std::max(count, count_min) : count_min;
    if (const auto move = form.Slider(_("Number of questions"), count - count_min,
                                      kQuestionsMax - count_min, std::to_string(count))) {
        count = count_min + move->step;
        dialog.has_own_count = true;
    }
    DescribeNumbers(form, _("Variants"), choices.variant_count, kVariantsMax);
    DescribeNumbers(form, _("Difficulty"), choices.difficulty_level, raft::course::kLevelCount);
    form.EndGroup();
}

void DescribeFile(Form& form, Handout& choices) {
    if (!form.view.app_state.can_write_pdf) {
        form.Note(
            _("The download is a ZIP archive with Markdown files and their figures. The "
              "desktop app also saves PDF, LaTeX, Moodle XML and QTI."));
        return;
    }
    form.Group(_("Format"));
    for (const ExamFormatSpec& spec : kExamFormats)
        form.OneOf(spec.name, choices.format, spec.format);
    form.Group(_("File name"));
    form.Field(_("File name"), choices.stem, {.width = -90});
    BrowseButton(form, choices.stem, "");
    form.EndGroup();
}

// Says which file has the answers, so that it is not handed out.
void DescribeOutput(Form& form, const Handout& handout) {
    const std::string exam = WithoutFolder(handout.exam_path());
    const std::string key = KeyPathOf(exam, handout.format);
    form.Note(raft::FormatText(key.empty() ? _("{exam} has the questions and their answers.")
                                           : _("{exam} has the questions, and {key} the answers."),
                               {{"exam", exam}, {"key", key}}));
    if (form.view.app_state.choose_file) return;  // The web app has no shell.
    form.Copyable(_("Command", "of a shell"), ExamCommandOf(handout));
    if (handout.script_text.empty()) return;
    form.Note(raft::FormatText(_("The command reads {script}, which is saved too."),
                               {{"script", WithoutFolder(handout.script_path())}}));
}

void DescribeResult(Form& form) {
    const View& view = form.view;
    const Notice& notice = view.app_state.notice;
    form.Paragraph(notice.text, {.ink = notice.tone == Tone::kBad ? Ink::kBad : Ink::kGood,
                                 .is_announced = true});
    if (!view.ui.last_export_path.empty() && view.app_state.can_show_folders &&
        form.Button(_("Open folder"), {.is_link = true}))
        view.PostIntent(ShowExportFolder{});
}

void DescribeHandout(Form& form, HandoutDialog& dialog) {
    const View& view = form.view;
    if (dialog.choices.script_text.empty()) DescribeGeneratedQuestions(form, dialog);
    DescribeFile(form, dialog.choices);

    const Handout handout = HandoutOf(view, dialog);
    const bool has_questions = !handout.script_text.empty() || !handout.topics.empty();
    const bool can_save = has_questions && !WithoutFolder(handout.stem).empty();
    if (can_save) {
        DescribeOutput(form, handout);
    } else {
        form.Note(has_questions ? _("Enter a file name.") : _("Select at least one topic."));
    }

    form.Footer();
    if (dialog.saved == handout) DescribeResult(form);
    const auto save = [&] {
        dialog.saved = handout;
        view.PostIntent(SaveHandout{handout});
    };
    form.Actions({{"###save", _("Save"), save, can_save}});
    if (can_save && form.Entered()) save();
}

}  // namespace
}  // namespace handout_dialog

void DrawHandoutDialog(const View& view, Vec2 /*screen*/) {
    auto& dialog = view.ViewState<handout_dialog::HandoutDialog>();
    if (auto script = std::exchange(view.ui.requested_handout_script, std::nullopt)) {
        dialog.choices.script_text = *std::move(script);
        // A screenshot must be reproducible.
        dialog.choices.seed = view.ui.is_screenshot ? 1 : handout_dialog::SecretSeed();
        dialog.saved.reset();
    }
    ShowDialog(view, {.id = "###handout", .title = _("Export an exam"), .width = 680},
               [&](Form& form) { handout_dialog::DescribeHandout(form, dialog); });
}

void OpenHandoutDialog(const View& view) {
    ApplyToUiState(view.ui, ShowHandout{});
}

}  // namespace render::views
