// The fuzzer's shrinker: minimizes a failing script, verifying each simplification by replay.

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "raft/base/minimize.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/verify/fuzz/fuzzer.h"

namespace raft::verify {

namespace {

constexpr std::size_t kShrinkReplaysMax = 8000;  // Budget; takes a few seconds at most.
constexpr std::size_t kTargetLines = 15;     // Above this many lines, other seeds are tried too.
constexpr std::size_t kShrunkLinesMax = 25;  // Above this, waits are folded into `at` commands.

// Counts the commands that must not be removed. Without `cluster`, the cluster could not shrink.
std::ptrdiff_t CountRequiredCommands(const FuzzScript& script) {
    return std::ranges::count_if(script.commands, [](const TimedCommand& timed_command) {
        return timed_command.command.Is<sim::MakeCluster>();
    });
}

class Shrinker {
  public:
    Shrinker(FuzzScript script, FuzzFailure failure)
        : best_{std::move(script), std::move(failure), {}, 0} {
        // A safety violation needs no recovery phase, even if it happened in one.
        if (IsSafetyFailure()) best_.script.recovery_start.reset();
        (void)Try(best_.script);  // Truncates the script at the failure.
    }

    ShrinkResult Run() {
        std::size_t replays_before = 0;
        do {
            replays_before = best_.replay_count;
            made_progress_ = false;
            RemovePeriods();
            RemoveByType();
            Removals().RemoveChunks(commands().size() / 2);
            FewerServers();
            NoExtensions();
            LessTime();
            SimplerCommands();
            if (!made_progress_ && LineCount() > kTargetLines) Removals().RemovePairs();
            while (!made_progress_ && !OutOfBudget() && LineCount() > LinesWanted()) OtherSeeds();
        } while (made_progress_ && !OutOfBudget() && best_.replay_count > replays_before);
        Write();
        return std::move(best_);
    }

  private:
    [[nodiscard]] bool IsSafetyFailure() const {
        return best_.failure.kind == FuzzFailure::Kind::kSafety;
    }
    [[nodiscard]] bool OutOfBudget() const { return best_.replay_count >= kShrinkReplaysMax; }
    [[nodiscard]] std::size_t LineCount() const {
        return ToScriptCommands(best_.script, best_.failure).size();
    }
    [[nodiscard]] std::vector<TimedCommand>& commands() { return best_.script.commands; }

    // Replays `script` and makes it the best so far if it fails in the same way.
    bool Try(FuzzScript script) {
        if (OutOfBudget() || CountRequiredCommands(script) != CountRequiredCommands(best_.script))
            return false;
        best_.replay_count += 1;
        auto failure = ReplayFuzzScript(script);
        if (!failure.has_value() || failure->kind != best_.failure.kind ||
            failure->name != best_.failure.name) {
            return false;
        }
        // Every replay adds the recovery phase's commands again, so removing them is no progress.
        std::erase_if(script.commands, [&](const TimedCommand& timed_command) {
            return timed_command.at > script.recovery_start.value_or(timed_command.at);
        });
        best_.script = std::move(script);
        best_.failure = std::move(*failure);
        made_progress_ = true;
        return true;
    }

    [[nodiscard]] FuzzScript WithCommands(std::vector<TimedCommand> remaining_commands) const {
        return {std::move(remaining_commands), best_.script.recovery_start, best_.script.ends_at};
    }

    Minimizer<TimedCommand> Removals() {
        return {commands(), [this](auto remaining_commands) {
                    return Try(WithCommands(std::move(remaining_commands)));
                }};
    }

    // Cuts periods out of the run: removes their commands, and moves the later ones forward.
    void RemovePeriods() {
        for (std::size_t length = commands().size() / 2; length > 1; length /= 2) {
            for (std::size_t first = 0; first + length < commands().size();) {
                const Micros start = commands()[first].at;
                FuzzScript script =
                    ShiftedEarlier(first + length, commands()[first + length].at - start);
                const auto begin = script.commands.begin() + static_cast<std::ptrdiff_t>(first);
                script.commands.erase(begin, begin + static_cast<std::ptrdiff_t>(length));
                if (start == 0 || !Try(std::move(script))) first += (length + 1) / 2;
            }
        }
    }

    // Tries to remove all commands of one type at once, such as all reads.
    void RemoveByType() {
        std::vector<const sim::Command::Type*> types;
        for (const TimedCommand& timed_command : commands()) {
            if (std::ranges::count(types, &timed_command.command.type()) == 0)
                types.push_back(&timed_command.command.type());
        }
        for (const sim::Command::Type* const type : types) {
            std::vector<TimedCommand> remaining_commands = commands();
            const auto matches = [&](const auto& timed_command) {
                return &timed_command.command.type() == type;
            };
            if (std::erase_if(remaining_commands, matches) > 1)
                (void)Try(WithCommands(std::move(remaining_commands)));
        }
    }

    void NoExtensions() {
        const auto* const cluster =
            commands().empty() ? nullptr : commands().front().command.As<sim::MakeCluster>();
        if (cluster == nullptr || !cluster->is_extended) return;
        FuzzScript plain = best_.script;
        plain.commands.front().command = sim::MakeCluster{
            cluster->initial_membership, /*is_extended=*/false, cluster->checks_decisions};
        // Without the no-op, the recovery phase adds a write for each leader.
        const auto length_of = [](FuzzScript script) {
            (void)ReplayFuzzScript(script);
            return script.commands.size();
        };
        if (IsSafetyFailure() || length_of(plain) <= length_of(best_.script))
            (void)Try(std::move(plain));
    }

    void FewerServers() {
        while (!OutOfBudget()) {
            FuzzScript script = best_.script;
            if (script.commands.empty()) return;
            const auto* make_cluster = script.commands.front().command.As<sim::MakeCluster>();
            if (make_cluster == nullptr) return;
            sim::ClusterShape shape = make_cluster->initial_membership;
            if (shape.spare_count > 0) {
                shape.spare_count -= 1;
            } else if (shape.learner_count > 0) {
                shape.learner_count -= 1;
            } else if (shape.voter_count > 1) {
                shape.voter_count -= 1;
            } else {
                return;
            }
            script.commands.front().command =
                sim::MakeCluster{shape, make_cluster->is_extended, make_cluster->checks_decisions};
            if (!Try(std::move(script))) return;
        }
    }

    // Returns the script with everything from command `i` on moved earlier by `shift`.
    [[nodiscard]] FuzzScript ShiftedEarlier(std::size_t i, Micros shift) const {
        FuzzScript script = best_.script;
        for (; i < script.commands.size(); ++i) script.commands[i].at -= shift;
        if (script.recovery_start.has_value()) *script.recovery_start -= shift;
        script.ends_at -= shift;
        return script;
    }

    void LessTime() {
        for (std::size_t i = 0; i < commands().size() && !OutOfBudget(); ++i) {
            const Micros command_time = commands()[i].at;
            const Micros gap = command_time - (i == 0 ? 0 : commands()[i - 1].at);
            if (gap == 0 || command_time > best_.script.recovery_start.value_or(command_time))
                continue;
            if (Try(ShiftedEarlier(i, gap))) continue;
            if (i + 1 < commands().size() && TryAt(i, commands()[i + 1].at)) continue;
            if (TryAt(i, command_time - gap)) continue;
            RoundGap(i, gap);
        }
        if (!IsSafetyFailure()) return;
        // Shorten the final wait.
        const Micros last_command_time = commands().empty() ? 0 : commands().back().at;
        constexpr std::array<Micros, 8> kWaits{10, 20, 50, 100, 200, 500, 1000, 2000};
        for (const Micros wait : kWaits) {
            FuzzScript script = best_.script;
            script.ends_at = last_command_time + wait * kMillisecond;
            if (script.ends_at >= best_.script.ends_at || Try(std::move(script))) return;
        }
    }

    // Tries moving command `i` to time `new_time`, if that saves a line.
    bool TryAt(std::size_t i, Micros new_time) {
        FuzzScript script = best_.script;
        script.commands[i].at = new_time;
        if (ToScriptCommands(script, best_.failure).size() >= LineCount()) return false;
        return Try(std::move(script));
    }

    // Tries rounding the wait before command `i`.
    void RoundGap(std::size_t i, Micros gap) {
        for (Micros unit = kSecond; unit >= kMillisecond; unit /= 10) {
            const Micros remainder = gap % unit;
            if (remainder == 0) return;
            if (gap > unit && Try(ShiftedEarlier(i, remainder))) return;
            if (Try(ShiftedEarlier(i, remainder - unit))) return;
        }
    }

    void TryCommand(std::size_t i, const sim::Command& command) {
        if (i >= commands().size()) return;
        FuzzScript script = best_.script;
        script.commands[i].command = command;
        (void)Try(std::move(script));
    }

    void SimplerCommands() {
        for (std::size_t i = 0; i < commands().size() && !OutOfBudget(); ++i) {
            const sim::Command command = commands()[i].command;
            if (const auto* crash = command.As<sim::Crash>();
                crash && (crash->stage || crash->torn)) {
                TryCommand(i, sim::Crash{crash->server, std::nullopt});
            } else if (const auto* set_option = command.As<sim::SetOption>()) {
                SimplerOption(i, *set_option);
            } else if (const auto* request = command.As<sim::ClientCommand>()) {
                sim::ClientCommand simpler_request = *request;
                simpler_request.no_session = false;
                simpler_request.client = std::nullopt;
                if (simpler_request != *request) TryCommand(i, simpler_request);
            } else if (const auto* hold = command.As<sim::Hold>()) {
                if (hold->filter.type.has_value()) {
                    TryCommand(i, sim::Hold{{std::nullopt, hold->filter.from, hold->filter.to}});
                }
            }
        }
    }

    void SimplerOption(std::size_t i, sim::SetOption set_option) {
        // Replace a range with a single round duration.
        if (set_option.range.low == set_option.range.high &&
            set_option.range.low % (10 * kMillisecond) == 0)
            return;
        if (set_option.name == sim::OptionName::kElectionTimeout) return;
        const Micros middle = (set_option.range.low + set_option.range.high) / 2;
        const Micros unit = middle < 10 * kMillisecond ? kMillisecond : 10 * kMillisecond;
        const Micros rounded_duration = (middle + unit / 2) / unit * unit;
        if (set_option.range == sim::Range{rounded_duration, rounded_duration}) return;
        set_option.range = {rounded_duration, rounded_duration};
        TryCommand(i, set_option);
    }

    // Returns the line count above which to try other seeds. It is higher after the first round.
    [[nodiscard]] std::size_t LinesWanted() const {
        return seeds_tried_ == 0 ? kTargetLines : kShrunkLinesMax;
    }

    // Retries removals with other seeds: a command needed with one seed may be unnecessary with
    // another.
    void OtherSeeds() {
        constexpr std::uint64_t kSeeds = 6;
        Minimizer<TimedCommand>(commands(), [&](const auto& remaining_commands) {
            for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
                if (TryWithSeed(WithCommands(remaining_commands), seeds_tried_ + seed)) return true;
            }
            return false;
        }).RemoveChunks(commands().size() / 4);
        seeds_tried_ += kSeeds;
    }

    bool TryWithSeed(FuzzScript script, std::uint64_t seed) {
        for (TimedCommand& timed_command : script.commands) {
            if (timed_command.command.Is<sim::SetSeed>())
                timed_command.command = sim::SetSeed{seed};
        }
        return Try(std::move(script));
    }

    // Writes `at 250ms crash S1` instead of a `run` line and a command line.
    [[nodiscard]] std::vector<sim::Command> WithAtCommands() const {
        std::vector<sim::Command> commands;
        for (const TimedCommand& timed_command : best_.script.commands) {
            if (timed_command.at == 0) {
                commands.push_back(timed_command.command);
            } else {
                commands.emplace_back(sim::At{timed_command.at, timed_command.command});
            }
        }
        if (IsSafetyFailure()) {
            commands.emplace_back(
                sim::RunUntilHolds{best_.failure.demonstrating_condition, best_.script.ends_at});
        } else {
            commands.emplace_back(sim::RunFor{best_.script.ends_at});
        }
        commands.emplace_back(sim::ExpectCondition{best_.failure.demonstrating_condition});
        return commands;
    }

    void Write() {
        if (!IsSafetyFailure()) (void)ReplayFuzzScript(best_.script);  // Adds the recovery phase.
        best_.commands = ToScriptCommands(best_.script, best_.failure);
        if (best_.commands.size() <= kShrunkLinesMax) return;
        // `at` can reorder things that happen at the same time, so verify that the script still
        // fails.
        std::vector<sim::Command> shorter_commands = WithAtCommands();
        sim::Cluster cluster;
        cluster.SetRecording(false);
        const bool still_fails =
            std::none_of(shorter_commands.begin(), shorter_commands.end(),
                         [&](const sim::Command& c) { return !cluster.Do(c).ok(); });
        if (still_fails) best_.commands = std::move(shorter_commands);
    }

    ShrinkResult best_;
    bool made_progress_ = false;
    std::uint64_t seeds_tried_ = 0;
};

}  // namespace

ShrinkResult Shrink(FuzzScript script, FuzzFailure failure) {
    ShrinkResult result = Shrinker(std::move(script), std::move(failure)).Run();
    if (const auto& goal = result.failure.unnoticed_goal) {
        result.commands.emplace_back(sim::AskWhyNot{*goal});
        // The window shows the answer only beside a caption.
        result.commands.emplace_back(sim::Say{LocalizedText("The fuzzer stopped waiting here.")});
    }
    return result;
}

}  // namespace raft::verify
