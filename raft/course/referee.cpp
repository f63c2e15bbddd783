// Game setup and scoring, and the replay of a player's actions with single rules broken.

#include "raft/course/referee.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

#include "raft/sim/events/describe.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::course {

// ---- Game setup ----

namespace {

// Constant write load, one entry per message and reordering give more chances for violations.
constexpr const char* kGameSettings =
    "set max-entries 1\n"
    "set reorder on\n"
    "load 5/s\n";

// Parses a date or a number, ignoring dashes. Returns 0 if it is invalid.
std::uint32_t NumberOf(std::string_view name) {
    constexpr std::uint32_t kNumberMax = 99'999'999;
    std::uint64_t number = 0;
    for (const char c : name) {
        if (c == '-') continue;
        if (c < '0' || c > '9') return 0;
        number = number * 10 + static_cast<std::uint64_t>(c - '0');
        if (number > kNumberMax) return 0;
    }
    return static_cast<std::uint32_t>(number);
}

}  // namespace

std::optional<std::string> GameScript(std::string_view id) {
    if (id == kChallengeId) {
        return HeaderComments("title", _("Try to break Raft")) + "seed 24\ncluster 5\n" +
               kGameSettings;
    }
    if (!id.starts_with(kHiddenBugPrefix)) return std::nullopt;
    const std::string name(id.substr(kHiddenBugPrefix.size()));
    const std::uint32_t seed = NumberOf(name);
    if (seed == 0) return std::nullopt;
    const std::string number = std::to_string(1 + seed % 99'991);  // The range that `set` accepts.
    return HeaderComments("title", FormatText(_("Find the bug: {name}"), {{"name", name}})) +
           "seed " + std::to_string(seed) + "\ncluster 5\nset hidden-rule " + number + "\n" +
           kGameSettings;
}

// ---- Finding the rules that prevented a violation ----

namespace {

// Returns whether the two clusters look the same to the player.
bool LookAlike(const sim::Cluster& one, const sim::Cluster& other) {
    if (one.network().size() != other.network().size()) return false;
    return std::equal(one.servers().begin(), one.servers().end(), other.servers().begin(),
                      other.servers().end(), [](const sim::Server& a, const sim::Server& b) {
                          const auto state = [](const Node& node) {
                              return std::tuple(node.current_term(), node.voted_for(), node.role(),
                                                node.log().last(), node.commit_index());
                          };
                          return a.up() == b.up() && state(a.node()) == state(b.node());
                      });
}

bool Violated(const sim::Cluster& cluster) {
    return !cluster.violations().empty();
}

// Replays the actions with `bug` injected, up to `end_time`. Applies no more after a violation.
void ReplayWithBug(Bug bug, const std::vector<verify::TimedCommand>& actions, Micros end_time,
                   sim::Cluster& cluster) {
    (void)cluster.Do(sim::SetBug{bug, true});
    for (const verify::TimedCommand& action : actions) {
        cluster.RunUntil(action.at);
        if (Violated(cluster)) return;
        // Actions that are no longer possible are skipped.
        (void)cluster.Do(action.command);
    }
    cluster.RunUntil(end_time);
}

}  // namespace

bool PreventedViolationFinder::WasFound(Bug bug) const {
    return std::any_of(findings_.begin(), findings_.end(),
                       [&](const Finding& found) { return found.bug == bug; });
}

bool PreventedViolationFinder::CatchUp(sim::History& history, const ShouldYield& should_yield) {
    // After a branch switch or an edit of the history, replay at most this many recent actions.
    constexpr std::size_t kReplayedActionsMax = 60;
    if (Violated(history.cluster())) return false;
    const sim::HistoryCursor cursor = history.cursor();
    const Actions actions = sim::ActionsTo(history, cursor);
    if (branch_ != cursor.branch || history_change_count_ != history.change_count()) {
        const bool is_first_call =
            std::exchange(history_change_count_, history.change_count()) == 0;
        branch_ = cursor.branch;
        buggy_runs_.clear();
        processed_action_count_ =
            is_first_call ? 0 : actions.size() - std::min(actions.size(), kReplayedActionsMax);
    }
    while (true) {
        const sim::HistoryAction* const next_action =
            processed_action_count_ < actions.size() ? actions[processed_action_count_] : nullptr;
        const bool caught_up = RunCopiesUntil(
            next_action != nullptr ? next_action->position.at : cursor.position.at, should_yield);
        // The latest fork gives the shortest reproduction.
        const auto violating_trial =
            std::find_if(buggy_runs_.rbegin(), buggy_runs_.rend(),
                         [](const BuggyRun& trial) { return Violated(trial.cluster); });
        if (violating_trial != buggy_runs_.rend()) {
            ShrinkAndRecord(history, actions, *violating_trial);
            std::erase_if(buggy_runs_, [&](const BuggyRun& trial) { return WasFound(trial.bug); });
            continue;
        }
        if (!caught_up) return true;
        if (next_action == nullptr) return false;
        ForkCopies(history.At({cursor.branch, next_action->position}), processed_action_count_);
        for (BuggyRun& trial : buggy_runs_) (void)trial.cluster.Do(next_action->command);
        processed_action_count_ += 1;
    }
}

void PreventedViolationFinder::ForkCopies(const sim::Cluster& real_cluster,
                                          std::size_t action_index) {
    constexpr std::ptrdiff_t kCopiesPerBugMax = 4;
    for (const sim::BugSpec& spec : sim::BugSpecs()) {
        const Bug bug = spec.bug;
        if (!spec.is_in_challenge || WasFound(bug)) continue;
        const auto has_same_bug = [&](const BuggyRun& trial) { return trial.bug == bug; };
        const auto latest_trial =
            std::find_if(buggy_runs_.rbegin(), buggy_runs_.rend(), has_same_bug);
        if (latest_trial != buggy_runs_.rend() && LookAlike(latest_trial->cluster, real_cluster))
            continue;
        if (std::count_if(buggy_runs_.begin(), buggy_runs_.end(), has_same_bug) ==
            kCopiesPerBugMax) {
            buggy_runs_.erase(std::find_if(buggy_runs_.begin(), buggy_runs_.end(), has_same_bug));
        }
        buggy_runs_.push_back({bug, action_index, real_cluster});
        buggy_runs_.back().cluster.SetRecording(false);
        (void)buggy_runs_.back().cluster.Do(sim::SetBug{bug, true});
    }
}

bool PreventedViolationFinder::RunCopiesUntil(Micros at, const ShouldYield& should_yield) {
    constexpr Micros kSlice = 100 * kMillisecond;
    for (BuggyRun& trial : buggy_runs_) {
        while (trial.cluster.now() < at) {
            if (Violated(trial.cluster)) return true;
            if (should_yield()) return false;
            trial.cluster.RunUntil(std::min(at, trial.cluster.now() + kSlice));
        }
    }
    return true;
}

void PreventedViolationFinder::ShrinkAndRecord(sim::History& history, const Actions& actions,
                                               const BuggyRun& trial) {
    constexpr std::size_t kTriesMax = 20;
    Finding found{.bug = trial.bug,
                  .violation = trial.cluster.violations().front(),
                  .end_time = trial.cluster.now()};
    // Find the latest action from which the violation still reproduces.
    const std::size_t earliest =
        std::max(trial.first_action_index,
                 processed_action_count_ - std::min(processed_action_count_, kTriesMax));
    for (std::size_t first = processed_action_count_; first > trial.first_action_index;) {
        first = first > earliest ? first - 1 : trial.first_action_index;
        found.actions.clear();
        for (std::size_t action_index = first; action_index < processed_action_count_;
             ++action_index) {
            found.actions.push_back(
                {actions[action_index]->position.at, actions[action_index]->command});
        }
        found.initial_cluster =
            std::make_shared<sim::Cluster>(history.At({branch_, actions[first]->position}));
        sim::Cluster cluster = *found.initial_cluster;
        cluster.SetRecording(false);
        ReplayWithBug(found.bug, found.actions, found.end_time, cluster);
        if (!Violated(cluster)) continue;
        found.violation = cluster.violations().front();
        break;
    }
    findings_.push_back(std::move(found));
}

// ---- The scene that shows a violation ----

namespace {

// Steps one event at a time, so as to stop exactly at the violation.
void RunUntilViolation(sim::History& run, Micros until) {
    while (!Violated(run.cluster()) && run.NextDue().has_value() && *run.NextDue() <= until) {
        run.StepEvent();
    }
    if (!Violated(run.cluster())) run.RunUntil(until);
}

// Builds a scene from texts and stretches of a history.
class SceneWriter {
  public:
    explicit SceneWriter(const sim::History& run, const sim::Position& begin)
        : run_(run), position_(begin) {}

    void Say(LocalizedText text) { Add(sim::Say{std::move(text)}); }
    void GoTo(const sim::Position& position) {
        for (const std::string& line :
             sim::ScriptTo(run_, {run_.branch(), position}, {}, position_)) {
            Add(std::get<sim::Command>(*sim::ParseLine(line)));
        }
        position_ = position;
    }
    [[nodiscard]] sim::Script Take() { return std::move(script_); }

  private:
    void Add(const sim::Command& command) {
        script_.lines.push_back({0, sim::Print(command), command});
    }

    const sim::History& run_;
    sim::Position position_;
    sim::Script script_{};
};

}  // namespace

sim::Script SceneOf(const PreventedViolationFinder::Finding& found) {
    sim::History run(*found.initial_cluster);
    SceneWriter scene(run, run.position());
    (void)run.Do(sim::SetBug{found.bug, true});
    const sim::Position begin = run.position();
    for (const verify::TimedCommand& action : found.actions) {
        RunUntilViolation(run, action.at);
        if (Violated(run.cluster())) break;
        (void)run.Do(action.command);
    }
    RunUntilViolation(run, found.end_time);
    scene.Say(FormatText(_("Your actions are now replayed without this rule: {rule}"),
                         {{"rule", sim::SpecOf(found.bug).correct_rule_text}}));
    const sim::EventId conflicting_event = found.violation.conflicting_event;
    const auto conflicting_events = run.Events(run.branch(), conflicting_event, conflicting_event);
    const auto cursor = run.CursorOf(run.branch(), conflicting_event);
    if (!conflicting_events.empty() && cursor && cursor->position > begin) {
        scene.GoTo(cursor->position);
        scene.Say(sim::DescribeInAllLanguages(conflicting_events.front()));
    }
    scene.GoTo(run.position());
    scene.Say(FormatText(_("{what}."), {{"what", found.violation.detail}}));
    return scene.Take();
}

// ---- Running a game ----

namespace {

// Counts faults and changed settings, scheduled or not, over all branches: undone faults count
// until they are overwritten. The game's initial settings do not count.
std::size_t FaultsIn(const sim::History& history) {
    std::size_t faults = 0;
    for (const sim::Branch& branch : history.branches()) {
        for (const sim::HistoryAction& action : branch.actions) {
            const bool is_initial_setting =
                action.position.at == 0 && action.command.Is<sim::SetOption>();
            const sim::CommandEffect effect = EffectOf(sim::Unscheduled(action.command));
            const bool counts =
                effect == sim::CommandEffect::kFault || effect == sim::CommandEffect::kSetting;
            faults += counts && !is_initial_setting ? 1 : 0;
        }
    }
    return faults;
}

bool ChangesRules(const sim::Command& command) {
    const auto* const set = command.As<sim::SetOption>();
    return command.Is<sim::SetBug>() ||
           (set != nullptr && set->name == sim::OptionName::kHiddenRule);
}

// Forbids commands that are outside Raft's fault model, some of them because of their arguments.
MsgId WhyNotInChallenge(const sim::Command& command) {
    if (ChangesRules(command)) return _("all rules stay in force");
    const auto* const read = command.As<sim::GetValue>();
    const bool trusts_clocks = read != nullptr && (read->mode == ReadMode::kLease ||
                                                   read->mode == ReadMode::kFollowerLease);
    if (trusts_clocks) return _("leases need bounded clock drift, and you control the clocks");
    return sim::CommandSpecOf(command).why_outside_model;
}

}  // namespace

Referee::Referee(std::string_view id) {
    if (!GameScript(id)) return;
    game_.kind = id == kChallengeId ? Game::Kind::kChallenge : Game::Kind::kMissing;
    if (game_.kind == Game::Kind::kMissing) {
        game_.hidden_bug_game_id = id.substr(kHiddenBugPrefix.size());
    }
    for (const sim::BugSpec& spec : sim::BugSpecs())
        game_.discoverable_rule_count += spec.is_in_challenge ? 1 : 0;
}

LocalizedText Referee::RejectionReason(const sim::Command& command) const {
    MsgId reason;
    if (game_.kind == Game::Kind::kChallenge) reason = WhyNotInChallenge(sim::Unscheduled(command));
    if (game_.kind == Game::Kind::kMissing && ChangesRules(sim::Unscheduled(command)))
        reason = _("your task is to find the rule that is already missing");
    if (reason.empty()) return {};
    return FormatText(_("not allowed in this challenge: {reason}"), {{"reason", reason}});
}

void Referee::Update(sim::History& history, const ShouldYield& should_yield) {
    if (game_.kind == Game::Kind::kMissing && !game_.found_bug) {
        game_.fault_count = FaultsIn(history) + game_.wrong_guesses.size();
    }
    if (game_.kind != Game::Kind::kChallenge) return;
    game_.is_replaying_actions = violation_finder_.CatchUp(history, should_yield);
    for (std::size_t i = game_.prevented_violations.size(); i < violation_finder_.findings().size();
         ++i) {
        const PreventedViolationFinder::Finding& found = violation_finder_.findings()[i];
        game_.prevented_violations.push_back({found.bug, found.violation.detail});
    }
}

void Referee::Guess(Bug bug, const sim::Cluster& cluster) {
    const std::uint32_t hidden_bug_number = cluster.options().hidden_bug_seed;
    if (hidden_bug_number == 0 || game_.found_bug) return;
    const bool already_guessed = std::find(game_.wrong_guesses.begin(), game_.wrong_guesses.end(),
                                           bug) != game_.wrong_guesses.end();
    if (bug == sim::HiddenBug(hidden_bug_number)) {
        game_.found_bug = bug;
    } else if (!already_guessed) {
        game_.wrong_guesses.push_back(bug);
    }
}

std::optional<PreventedViolationFinder::Finding> Referee::PreventedViolationAt(
    std::size_t index) const {
    if (index >= violation_finder_.findings().size()) return std::nullopt;
    return violation_finder_.findings()[index];
}

}  // namespace raft::course
