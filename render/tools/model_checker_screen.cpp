// The model checker: finds a run that reaches a condition, or reports
// the bounds within which none does.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/verify/model_check/model_check_job.h"
#include "render/picture/picture.h"
#include "render/state/form.h"
#include "render/tools/tools.h"

namespace render::views {

namespace {

using raft::verify::ModelCheckJob;

constexpr const char* kExampleQuestion = "two leaders";

struct SearchState {
    std::string field_text{};
    ModelCheckerInput asked{};
    raft::verify::Bounds bounds{};                                 // As the sliders show them.
    std::shared_ptr<const raft::verify::ModelCheckQuery> query{};  // Null until one is asked.
    raft::sim::EventId last_event_at_query = 0;
};

class ModelCheckerScreen {
  public:
    explicit ModelCheckerScreen(Form& form) : form_(form) {}

    void Describe() {
        const ModelCheckJob* const job = view_.app_state.analyses.model_check;
        ModelCheckerInput& input = view_.ui.model_checker;
        if (input.question.empty()) input.question = kExampleQuestion;
        if (input != state_.asked || state_.query == nullptr ||
            (form_.is_new() && job == nullptr) ||
            state_.last_event_at_query != view_.cluster.last_event())
            Ask(input.question, input.bounds);
        form_.Split({0, 400});
        AddQuestion();
        if (job != nullptr) AddAnswer(*job);
        form_.NextPart();
        form_.Heading(_("Current logs"));
        AddLogsPicture(form_, view_);
        AddBounds();
        form_.EndSplit();
        if (form_.Entered()) Ask(state_.field_text);
    }

  private:
    void Ask(std::string text, std::optional<raft::verify::Bounds> bounds = {}) {
        if (const std::optional<raft::Bug> bug = raft::verify::BugOfQuery(text))
            return view_.PostIntent(ShowRules::With(*bug));
        raft::verify::ModelCheckQuery query = raft::verify::QueryOfText(text, view_.cluster);
        state_.bounds = query.bounds = bounds.value_or(query.bounds);
        state_.asked = view_.ui.model_checker = {text, bounds};
        state_.last_event_at_query = view_.cluster.last_event();
        state_.field_text = std::move(text);
        state_.query = std::make_shared<raft::verify::ModelCheckQuery>(std::move(query));
        view_.ui.needs_another_frame = true;
        view_.PostIntent(Pause{});
        view_.PostIntent(StartModelCheck{state_.query});
    }

    void AddQuery(const std::string& text, const FormText& label) {
        if (form_.Choice(ChoiceKind::kOneOf, label, text == state_.asked.question)) Ask(text);
    }

    void AddQuestion() {
        form_.Note(
            _("Choose or type a condition. The model checker searches the runs from the "
              "current state, shortest first, within its bounds."));
        form_.Field(_("Condition"), state_.field_text, {.width = -90, .is_code = true});
        if (form_.Button(_("Check"))) Ask(state_.field_text);
        form_.Group(_("Examples"));
        AddQuery("two leaders", _("two leaders"));
        AddQuery("two leaders in one term", _("two leaders in one term"));
        const auto& servers = view_.cluster.servers();
        const auto last_entry = [](const raft::sim::Server& candidate) {
            return candidate.node().log().last();
        };
        if (const raft::Index index =
                last_entry(*std::ranges::max_element(servers, {}, last_entry)).index) {
            AddQuery("entry " + std::to_string(index) + " lost",
                     raft::FormatText(_("entry {index} lost"), {{"index", index}}));
        }
        AddQuery("violation", _("a safety property is violated"));
        form_.NewLine();
        for (const raft::sim::Server& server : servers) {
            if (server.node().leading() != nullptr ||
                servers.size() > raft::verify::kExploredServersMax)
                continue;
            AddQuery(raft::PrintServer(server.id()) + " leads",
                     raft::sim::About(server.id(), _("{server} is elected")));
        }
    }

    void AddAnswer(const ModelCheckJob& job) {
        if (!job.done()) view_.ui.needs_another_frame = true;
        const bool refused = job.answer() == ModelCheckJob::Answer::kRefused;
        form_.Heading(_("Result"), HeadingLevel::kMajor);
        form_.Paragraph(job.Headline(), {.ink = refused ? Ink::kBad : Ink::kText,
                                         .is_strong = true,
                                         .is_announced = job.done()});
        const auto& counterexample = job.counterexample();
        if (counterexample && !counterexample->violation_descriptions.empty())
            form_.Paragraph(counterexample->violation_descriptions.front(), {.ink = Ink::kBad});
        // With a changed rule or after a violation, the two leaders may well be of one term.
        const bool is_safe = view_.cluster.options().node.bugs.empty() &&
                             view_.cluster.violations().empty() &&
                             (!counterexample || counterexample->violation_descriptions.empty());
        if (is_safe && job.answer() == ModelCheckJob::Answer::kYes &&
            raft::Trim(state_.asked.question) == "two leaders") {
            form_.Paragraph(
                _("Raft allows two leaders of different terms: the older one has not yet heard of "
                  "the later term. Election Safety forbids only two leaders in one term."));
        }
        if (counterexample) AddCounterexampleButtons(*counterexample);
        if (!job.done() && form_.Button(_("Stop searching"))) view_.PostIntent(CancelModelCheck{});
        for (const std::string& line : job.ScopeNotes(view_.ui.settings.language)) form_.Note(line);
    }

    void AddCounterexampleButtons(const raft::verify::Counterexample& counterexample) {
        if (!counterexample.steps.empty() &&
            form_.Button(_("Replay the run"), {.is_primary = true})) {
            view_.PostIntent(Return{});
            view_.PostIntent(
                WatchRun{counterexample.AllCommands(raft::verify::Captions::kForPlayback),
                         /*from_current_state=*/true});
        }
        if (view_.InLessonOrSlide() || !form_.Button(_("Apply in a new branch"))) return;
        view_.Open(Screen::kRun);
        if (view_.app_state.narration.state != Narration::State::kInactive)
            view_.PostIntent(PageRequest{PageRequest::Kind::kBeginSideRun});
        std::string branch_name = "found";
        for (int n = 2; view_.app_state.history.Find(branch_name); ++n)
            branch_name = "found-" + std::to_string(n);
        view_.Do(raft::sim::MakeBranch{branch_name});
        for (const raft::sim::Command& command :
             counterexample.AllCommands(raft::verify::Captions::kNone))
            view_.Do(command);
    }

    void AddBounds() {
        if (!form_.BeginFold({.title = _("Change bounds")})) return;
        for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs()) {
            std::uint32_t& limit = state_.bounds.*spec.field;
            if (limit == raft::verify::kNoBound) continue;
            const std::optional<SliderMove> move = form_.Slider(
                spec.description, limit, std::max(limit, spec.max_value), std::to_string(limit));
            if (!move) continue;
            limit = static_cast<std::uint32_t>(move->step);
            if (move->is_final && limit != state_.query->bounds.*spec.field)
                Ask(state_.asked.question, state_.bounds);
        }
        form_.EndFold();
    }

    Form& form_;
    const View& view_ = form_.view;
    SearchState& state_ = view_.ScriptViewState<SearchState>();
};

}  // namespace

void DrawModelCheckerScreen(const View& view, const Rect& area) {
    ShowForm(view, {"model-checker", area, 1100},
             [](Form& form) { ModelCheckerScreen(form).Describe(); });
}

}  // namespace render::views
