// The model checker: finds a run that reaches a condition, or reports
// the bounds within which none does.
#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/history_commands.h"
#include "raft/verify/model_check/model_check_job.h"
#include "render/actions/actions.h"
#include "render/pages/pages.h"

namespace render::views {

namespace {

using raft::verify::ModelCheckJob;

struct SearchState {
    std::array<char, 200> field_text{};
    std::string question{};
    raft::verify::Bounds bounds{};
    std::shared_ptr<const raft::verify::ModelCheckQuery> query{};  // Null until one is asked.
    raft::sim::EventId last_event_at_query = 0;
    bool shows_bounds = false;
    float content_height = 0;  // Content height in the previous frame.
};

class ModelCheckerDialog {
  public:
    explicit ModelCheckerDialog(const View& view) : view_(view) {}

    void Draw() {
        const Vec2 start_position = cursor_;
        if (!view_.ui.model_checker_query.empty())
            Ask(std::exchange(view_.ui.model_checker_query, {}));
        const std::vector<std::string_view> tokens = raft::SplitWords(state_.question);
        if (ChecksRule()) {
            DrawRule(*raft::sim::BugNamed(tokens[1]));
        } else {
            DrawQuestion();
        }
        const bool is_outdated = state_.last_event_at_query != view_.cluster.last_event();
        if (state_.query != nullptr && !ChecksRule() && is_outdated) Ask(state_.question, true);
        if (const auto* const job = view_.app_state.analyses.model_check) DrawAnswer(*job);
        EndRow();
        const float height = cursor_.y - start_position.y;
        if (std::abs(std::exchange(state_.content_height, height) - height) > 1)
            view_.ui.needs_another_frame = true;
        ImGui::SetCursorScreenPos({start_position.x, start_position.y});
        ImGui::Dummy({1, height});
    }

  private:
    [[nodiscard]] bool ChecksRule() const {
        return state_.query != nullptr && !state_.query->setup_lines.empty();
    }

    void Ask(const std::string& text, bool keep_bounds = false) {
        raft::verify::ModelCheckQuery query = raft::verify::QueryOfText(text, view_.cluster);
        if (keep_bounds) query.bounds = state_.bounds;
        state_.bounds = query.bounds;
        state_.question = text;
        state_.last_event_at_query = view_.cluster.last_event();
        SetFieldText(state_.field_text, text);
        state_.query = std::make_shared<raft::verify::ModelCheckQuery>(std::move(query));
        view_.ui.needs_another_frame = true;
        view_.PostIntent(Pause{});
        view_.PostIntent(StartModelCheck{state_.query});
    }

    // ---- Flow layout: left to right, with wrapping ----

    Rect Position(float width) {
        if (cursor_.x > left_ && cursor_.x + width > left_ + width_) EndRow();
        const Rect box{cursor_, cursor_ + Vec2{std::min(width, width_), row_height_}};
        cursor_.x += width + theme_.spacing.small;
        return box;
    }
    void EndRow() {
        if (cursor_.x > left_) cursor_ = {left_, cursor_.y + row_height_ + theme_.spacing.small};
    }
    bool Button(const std::string& id, const std::string& text, ButtonStyle style = {}) {
        const float width = ButtonLabelWidth(view_, text);
        return TextButton(view_, ("###" + id).c_str(), text,
                          Position(width + 2 * theme_.spacing.medium), style);
    }
    void Paragraph(const std::string& text, float size, Color color,
                   FontKind font = FontKind::kRegular) {
        EndRow();
        DrawWrappedText(view_, cursor_, text, font, size, color, width_);
        cursor_.y += WrappedHeight(view_, text, font, size, width_) + theme_.spacing.small;
    }

    void QueryButton(const std::string& text, const raft::LocalizedText& label) {
        if (Button(text, view_.translator.Say(label), {.is_on = text == state_.question}))
            Ask(text);
    }

    void DrawRule(raft::Bug bug) {
        Paragraph(view_.translator.Say(raft::sim::SpecOf(bug).correct_rule_text),
                  theme_.font_size.body, theme_.text);
        const std::string name = raft::sim::BugName(bug);
        QueryButton("break " + name, _("Check without this rule"));
        // Not offered for liveness rules, where finding no cycle would prove little.
        if (!raft::sim::SpecOf(bug).violates_liveness)
            QueryButton("fix " + name, _("Check with this rule"));
    }

    void DrawQuestion() {
        if (state_.query == nullptr)
            Paragraph(view_.Say(_("Choose or type a condition. The model checker searches the runs "
                                  "from the current state, shortest first, within its bounds.")),
                      theme_.font_size.small, theme_.text_muted);
        if (ImGui::IsWindowAppearing() && state_.query == nullptr) ImGui::SetKeyboardFocusHere();
        if (TextField(view_, "###sought", Position(width_), state_.field_text, FontKind::kMono))
            Ask(state_.field_text.data());
        QueryButton("two leaders", _("two leaders"));
        QueryButton("two leaders in one term", _("two leaders in one term"));
        const auto& servers = view_.cluster.servers();
        const auto last_entry = [](const raft::sim::Server& candidate) {
            return candidate.node().log().last();
        };
        if (const raft::Index index =
                last_entry(*std::ranges::max_element(servers, {}, last_entry)).index) {
            QueryButton("entry " + std::to_string(index) + " lost",
                        raft::FormatText(_("entry {index} lost"), {{"index", index}}));
        }
        QueryButton("violation", _("a safety property is violated"));
        EndRow();
        for (const raft::sim::Server& server : servers) {
            if (server.node().leading() != nullptr ||
                servers.size() > raft::verify::kExploredServersMax)
                continue;
            QueryButton(raft::PrintServer(server.id()) + " leads",
                        raft::sim::About(server.id(), _("{server} is elected")));
        }
    }

    void DrawAnswer(const ModelCheckJob& job) {
        if (!job.done()) view_.ui.needs_another_frame = true;
        const bool refused = job.answer() == ModelCheckJob::Answer::kRefused;
        EndRow();
        cursor_.y += theme_.spacing.medium;
        Paragraph(view_.translator.Say(job.Headline()), theme_.font_size.body,
                  refused ? theme_.alarm : theme_.text, FontKind::kSemiBold);
        const auto& counterexample = job.counterexample();
        if (counterexample && !counterexample->violation_descriptions.empty())
            Paragraph(view_.translator.Say(counterexample->violation_descriptions.front()),
                      theme_.font_size.small, theme_.alarm);
        for (const std::string& line : job.ScopeNotes(view_.ui.language))
            Paragraph(line, theme_.font_size.small, theme_.text_muted);
        if (job.state_count() == 0) return;
        if (counterexample) DrawCounterexampleButtons(*counterexample);
        if (!job.done() && Button("stop", view_.Say(_("Stop searching"))))
            view_.PostIntent(CancelModelCheck{});
        if (Button("bounds", view_.Say(_("Change bounds")), {.is_on = state_.shows_bounds}))
            state_.shows_bounds = !state_.shows_bounds;
        EndRow();
        if (state_.shows_bounds) DrawBounds();
    }

    void DrawCounterexampleButtons(const raft::verify::Counterexample& counterexample) {
        const auto commands = [&](bool with_narration) {
            std::vector<raft::sim::Command> parsed_commands;
            for (const std::string& line : counterexample.Lines(with_narration))
                parsed_commands.push_back(
                    std::get<raft::sim::Command>(*raft::sim::ParseLine(line)));
            return parsed_commands;
        };
        if (!counterexample.steps.empty() &&
            Button("watch", view_.Say(_("Replay the run")), {.primary = true})) {
            view_.PostIntent(WatchRun{commands(true), !ChecksRule()});
            view_.ui.CloseTop();
        }
        if (ChecksRule() || view_.InLesson() ||
            !Button("branch", view_.Say(_("Apply in a new branch"))))
            return;
        view_.ui.Open(Page::kSession);
        if (view_.app_state.narration.state != Narration::State::kInactive)
            view_.PostIntent(NarratorRequest{NarratorRequest::Kind::kBeginSideRun});
        std::string branch_name = "found";
        for (int n = 2; view_.app_state.history.Find(branch_name); ++n)
            branch_name = "found-" + std::to_string(n);
        view_.Do(raft::sim::MakeBranch{branch_name});
        for (const raft::sim::Command& command : commands(false)) view_.Do(command);
    }

    void DrawBounds() {
        const float columns = width_ > 440 * theme_.scale ? 2 : 1;
        for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs()) {
            std::uint32_t& limit = state_.bounds.*spec.field;
            if (limit == raft::verify::kNoBound) continue;
            const Rect cell = Position(width_ / columns - theme_.spacing.small);
            const auto button = [&](const char* label, float position, bool enabled) {
                const Vec2 corner = cell.min + Vec2{position * row_height_, 0};
                return TextButton(view_, (std::string("###") + label + spec.name).c_str(), label,
                                  {corner, corner + Vec2{row_height_, row_height_}},
                                  {.enabled = enabled});
            };
            const std::uint32_t previous_limit = limit;
            if (button("-", 0, limit > 0)) limit -= 1;
            if (button("+", 2, limit < spec.max_value)) limit += 1;
            canvas_.Text(
                cell.min + Vec2{1.5F, 0.5F} * row_height_, std::to_string(limit),
                {theme_.text, theme_.font_size.small, FontKind::kSemiBold, Align::kCenter});
            DrawEllipsized(canvas_, cell.min + Vec2{3.3F, 0.5F} * row_height_,
                           view_.Say(spec.description), {theme_.text, theme_.font_size.small},
                           cell.width() - 3.3F * row_height_);
            if (limit != previous_limit) Ask(state_.question, true);
        }
        EndRow();
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    SearchState& state_ = view_.SessionViewState<SearchState>();
    ImguiCanvas canvas_ = WindowCanvas(view_);
    Vec2 cursor_ = FromImgui(ImGui::GetCursorScreenPos());
    const float left_ = cursor_.x;
    const float width_ = ImGui::GetWindowWidth() - theme_.spacing.large;
    const float row_height_ = 30 * theme_.scale;
};

}  // namespace

void DrawModelCheckerPage(const View& view, const Rect& area) {
    BeginPanel("###search-body", area.Inset(view.theme.spacing.large), view.theme.panel_fill, true);
    if (ImGui::IsWindowAppearing() && view.app_state.analyses.model_check == nullptr)
        view.SessionViewState<SearchState>() = {};
    ModelCheckerDialog(view).Draw();
    EndPanel();
}

}  // namespace render::views
