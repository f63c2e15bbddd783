// The model checker dialog ("Can this happen?"): finds a run that reaches a condition, or reports
// the bounds within which none does.
#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/referee.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/model_check/model_check_job.h"
#include "render/views/actions.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::verify::ModelCheckJob;

struct SearchState {
    std::array<char, 200> typed{};
    std::string question{};
    raft::verify::Bounds bounds{};
    std::shared_ptr<const raft::verify::ModelCheckQuery> query{};  // Null until one is asked.
    raft::sim::EventId asked_after = 0;
    bool shows_bounds = false;
    float height = 0;  // Content height in the previous frame.
};

class ModelCheckerDialog {
  public:
    explicit ModelCheckerDialog(const View& view) : view_(view) {}

    void Draw() {
        const Vec2 first = at_;
        if (!view_.ui.search_text.empty()) Ask(std::exchange(view_.ui.search_text, {}));
        const std::vector<std::string_view> tokens = raft::SplitWords(state_.question);
        OfRule() ? DrawRule(*raft::sim::BugNamed(tokens[1])) : DrawQuestion();
        const bool outdated = state_.asked_after != view_.cluster.last_event();
        if (state_.query != nullptr && !OfRule() && outdated) Ask(state_.question, true);
        if (const auto* const job = view_.app_state.analyses.model_check) DrawAnswer(*job);
        EndRow();
        const float height = at_.y - first.y;
        if (std::abs(std::exchange(state_.height, height) - height) > 1)
            view_.ui.wants_frame = true;
        ImGui::SetCursorScreenPos({first.x, first.y});
        ImGui::Dummy({1, height});
    }

  private:
    [[nodiscard]] bool OfRule() const {
        return state_.query != nullptr && !state_.query->set_up.empty();
    }

    void Ask(const std::string& text, bool same_bounds = false) {
        raft::verify::ModelCheckQuery query = raft::verify::QueryOfText(text, view_.cluster);
        if (same_bounds) query.bounds = state_.bounds;
        state_.bounds = query.bounds;
        state_.question = text;
        state_.asked_after = view_.cluster.last_event();
        SetFieldText(state_.typed, text);
        state_.query = std::make_shared<raft::verify::ModelCheckQuery>(std::move(query));
        view_.ui.wants_frame = true;
        view_.PostIntent(Pause{});
        view_.PostIntent(StartModelCheck{state_.query});
    }

    // ---- Flow layout: left to right, with wrapping ----

    Rect Position(float width) {
        if (at_.x > left_ && at_.x + width > left_ + width_) EndRow();
        const Rect box{at_, at_ + Vec2{std::min(width, width_), height_}};
        at_.x += width + theme_.space.small;
        return box;
    }
    void EndRow() {
        if (at_.x > left_) at_ = {left_, at_.y + height_ + theme_.space.small};
    }
    bool Button(const std::string& id, const std::string& text, ButtonStyle style = {}) {
        const float width =
            canvas_.MeasureText(text, {theme_.ink, theme_.type.small, FontKind::kSemiBold}).x;
        return TextButton(view_, ("###" + id).c_str(), text,
                          Position(width + 2 * theme_.space.medium), style);
    }
    void Paragraph(const std::string& text, float size, Color ink,
                   FontKind font = FontKind::kRegular) {
        EndRow();
        DrawWrappedText(view_, at_, text, font, size, ink, width_);
        at_.y += WrappedHeight(view_, text, font, size, width_) + theme_.space.small;
    }

    void Offer(const std::string& text, const raft::LocalizedText& label) {
        if (Button(text, view_.translator.Say(label), {.on = text == state_.question})) Ask(text);
    }

    void DrawRule(raft::Bug bug) {
        Paragraph(view_.translator.Say(raft::sim::SpecOf(bug).rule), theme_.type.body, theme_.ink);
        const std::string name = raft::sim::BugName(bug);
        Offer("break " + name, _("Check without this rule"));
        // Not offered for liveness rules, where finding no cycle would prove little.
        if (!raft::sim::SpecOf(bug).liveness) Offer("fix " + name, _("Check with this rule"));
    }

    void DrawQuestion() {
        if (state_.query == nullptr)
            Paragraph(view_.Say(_("Choose or type a condition. The model checker searches the runs "
                                  "from the current state, shortest first, within its bounds.")),
                      theme_.type.small, theme_.ink_soft);
        if (ImGui::IsWindowAppearing() && state_.query == nullptr) ImGui::SetKeyboardFocusHere();
        if (TextField(view_, "###sought", Position(width_), state_.typed, FontKind::kMono))
            Ask(state_.typed.data());
        Offer("two leaders", _("two leaders"));
        Offer("two leaders in one term", _("two leaders in one term"));
        const auto& servers = view_.cluster.servers();
        const auto last = [](const raft::sim::Server& one) { return one.node().log().last(); };
        if (const raft::Index index = last(*std::ranges::max_element(servers, {}, last)).index) {
            Offer("entry " + std::to_string(index) + " lost",
                  raft::FormatText(_("entry {index} lost"), {{"index", index}}));
        }
        Offer("violation", _("a safety property is violated"));
        EndRow();
        for (const raft::sim::Server& server : servers) {
            if (server.node().leading() != nullptr ||
                servers.size() > raft::verify::kExploredServersMax)
                continue;
            Offer(raft::PrintServer(server.id()) + " leads",
                  raft::sim::About(server.id(), _("{server} is elected")));
        }
    }

    void DrawAnswer(const ModelCheckJob& job) {
        if (!job.done()) view_.ui.wants_frame = true;
        const bool refused = job.answer() == ModelCheckJob::Answer::kRefused;
        EndRow();
        at_.y += theme_.space.medium;
        Paragraph(view_.translator.Say(job.Headline()), theme_.type.body,
                  refused ? theme_.alarm : theme_.ink, FontKind::kSemiBold);
        const auto& found = job.found();
        if (found && !found->outcome.empty())
            Paragraph(view_.translator.Say(found->outcome.front()), theme_.type.small,
                      theme_.alarm);
        for (const std::string& line : job.ScopeNotes(view_.ui.language))
            Paragraph(line, theme_.type.small, theme_.ink_soft);
        if (job.states() == 0) return;
        if (found) DrawWaysOn(*found);
        if (!job.done() && Button("stop", view_.Say(_("Stop searching"))))
            view_.PostIntent(CancelModelCheck{});
        if (Button("bounds", view_.Say(_("Change bounds")), {.on = state_.shows_bounds}))
            state_.shows_bounds = !state_.shows_bounds;
        EndRow();
        if (state_.shows_bounds) DrawBounds();
    }

    void DrawWaysOn(const raft::verify::Counterexample& found) {
        const auto commands = [&](bool with_texts) {
            std::vector<raft::sim::Command> all;
            for (const std::string& line : found.Lines(with_texts))
                all.push_back(std::get<raft::sim::Command>(*raft::sim::ParseLine(line)));
            return all;
        };
        if (!found.steps.empty() &&
            Button("watch", view_.Say(_("Replay the run")), {.primary = true})) {
            view_.PostIntent(WatchRun{commands(true), !OfRule()});
            view_.ui.search_open = false;
        }
        if (OfRule() || view_.InLesson() ||
            !Button("branch", view_.Say(_("Apply in a new branch"))))
            return;
        if (view_.app_state.narration.state != Narration::State::kNothing)
            view_.PostIntent(NarratorRequest{NarratorRequest::Kind::kExperiment});
        DoInBranch(view_, "found", commands(false));
        view_.ui.search_open = false;
    }

    void DrawBounds() {
        const float columns = width_ > 440 * theme_.scale ? 2 : 1;
        for (const raft::verify::BoundSpec& row : raft::verify::BoundSpecs()) {
            std::uint32_t& most = state_.bounds.*row.bound;
            if (most == raft::verify::kNoBound) continue;
            const Rect cell = Position(width_ / columns - theme_.space.small);
            const auto button = [&](const char* label, float position, bool enabled) {
                const Vec2 corner = cell.min + Vec2{position * height_, 0};
                return TextButton(view_, (std::string("###") + label + row.name).c_str(), label,
                                  {corner, corner + Vec2{height_, height_}}, {.enabled = enabled});
            };
            const std::uint32_t before = most;
            if (button("-", 0, most > 0)) most -= 1;
            if (button("+", 2, most < row.most)) most += 1;
            canvas_.Text(cell.min + Vec2{1.5F, 0.5F} * height_, std::to_string(most),
                         {theme_.ink, theme_.type.small, FontKind::kSemiBold, Align::kCenter});
            DrawEllipsized(canvas_, cell.min + Vec2{3.3F, 0.5F} * height_, view_.Say(row.counts),
                           {theme_.ink, theme_.type.small}, cell.width() - 3.3F * height_);
            if (most != before) Ask(state_.question, true);
        }
        EndRow();
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    SearchState& state_ = view_.SessionViewState<SearchState>();
    ImguiCanvas canvas_ = WindowCanvas(view_);
    Vec2 at_ = FromImgui(ImGui::GetCursorScreenPos());
    const float left_ = at_.x;
    const float width_ = ImGui::GetWindowWidth() - theme_.space.large;
    const float height_ = 30 * theme_.scale;
};

}  // namespace

void DrawModelCheckerDialog(const View& view, Vec2 screen) {
    auto& state = view.SessionViewState<SearchState>();
    if (!view.ui.search_open) {
        state = {};
        return;
    }
    const Theme& theme = view.theme;
    const float margin = theme.space.large;
    const float top = Clamp((screen.y - 600 * theme.scale) / 2, margin, screen.y / 5);
    const float height = std::max(state.height, 100 * theme.scale) + theme.type.title +
                         theme.space.medium + 2 * margin;
    const Vec2 size{std::min(660 * theme.scale, screen.x - 2 * margin),
                    std::min(height, screen.y - top - margin)};
    bool open = BeginDialog(view, "###search", {screen.x / 2, top}, {0.5F, 0}, size);
    const Vec2 corner = DrawDialogTitle(view, view.Say(_("Model checker")));
    if (DialogCloseButton(view)) open = false;
    const Vec2 end =
        FromImgui(ImGui::GetWindowPos()) + size - Vec2{theme.space.tight, theme.space.small};
    BeginPanel("###search-body", {corner, end}, theme.raised, true);
    ModelCheckerDialog(view).Draw();
    EndPanel();
    EndDialog();
    if (!open) view.ui.search_open = false;
}

}  // namespace render::views
