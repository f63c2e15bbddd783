// Replays submissions, and words the judge's verdict on each.

#include "app/cli/marking.h"

#include <filesystem>
#include <system_error>

#include "app/core/scripts/input_files.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/run_links.h"
#include "app/os/files.h"
#include "app/os/json_line.h"
#include "raft/base/text.h"
#include "raft/course/challenges/challenge_judge.h"
#include "raft/json_trace/trace_reader.h"

namespace app::cli {

namespace {

using raft::course::ChallengeJudge;
using raft::course::Standing;

struct Verdict {
    enum class Kind : std::uint8_t { kSolved, kNotSolved, kRefused };

    Kind kind = Kind::kRefused;
    raft::LocalizedText reason{};  // Empty if it is solved.
    std::size_t met_goal_count = 0;
    std::size_t action_count = 0;
};

Result<core::LoadedScript> LoadSubmission(const std::string& source,
                                          const core::LoadedScript& challenge) {
    std::error_code error;
    if (core::IsLink(source) && !std::filesystem::exists(source, error))
        return core::ScriptFromLink(source, &challenge);
    const auto text = core::ReadScriptFile(source);
    if (!text.ok()) return Error{text.error()};
    const auto words = raft::SplitWords(text.value());
    if (words.size() == 1 && core::IsLink(words.front()))
        return core::ScriptFromLink(words.front(), &challenge);
    auto script = core::LoadScriptText(source, text.value());
    // Such a link is not picked out, because a mail program may have broken it into lines.
    if (!script.ok() && text.value().find("do=") != std::string::npos)
        return Error{_("the file has more than a link; keep only the link, on one line")};
    return script;
}

Result<raft::sim::History> Replay(const raft::sim::Script& script) {
    // A few seconds of work, and about an hour in a cluster of five.
    constexpr std::uint64_t kWorkMax = 4'000'000;
    raft::sim::History history;
    raft::sim::ScriptRunner runner(script);
    while (!runner.finished(history)) {
        if (history.total_work() > kWorkMax) {
            return Error{
                raft::FormatText(_("the run is too long to be marked; the limit is {most} events"),
                                 {{"most", kWorkMax}})};
        }
        runner.RunSlice(history);
        history.ClearEvents();
    }
    if (runner.problem()) return Error{runner.problem()->message};
    return history;
}

// A student who has solved the challenge may have gone back since, and tried something else.
Standing JudgeAllBranches(raft::sim::History& history, ChallengeJudge& judge) {
    Standing at_cursor = judge.Judge(history);
    for (raft::sim::BranchId id = 0;
         id < history.branches().size() && at_cursor.state != Standing::State::kSolved; ++id) {
        if (history.branches()[id].is_pruned) continue;
        history.Go({id, history.branches()[id].end_position});
        const Standing& at_end = judge.Judge(history);
        if (at_end.state == Standing::State::kSolved) return at_end;
    }
    return at_cursor;
}

Verdict VerdictOn(const std::string& source, const core::LoadedScript& challenge,
                  ChallengeJudge judge) {
    const auto submission = LoadSubmission(source, challenge);
    if (!submission.ok()) return {.reason = submission.error()};
    auto history = Replay(submission.value().script);
    if (!history.ok()) return {.reason = history.error()};
    const Standing standing = JudgeAllBranches(history.value(), judge);
    const auto& attempted = submission.value().challenge;
    if (standing.state != Standing::State::kSolved && attempted != nullptr &&
        !attempted->HasSameGoals(judge.challenge()))
        return {.reason = _("it is an attempt at a challenge with other goals")};
    Verdict verdict{Verdict::Kind::kRefused, standing.dead_end.reason, standing.met_goal_count,
                    standing.action_count};
    switch (standing.state) {
        case Standing::State::kSolved:
            verdict.kind = Verdict::Kind::kSolved;
            break;
        case Standing::State::kOpen:
            verdict.reason = standing.shortfall;
            [[fallthrough]];
        case Standing::State::kLost:
            verdict.kind = Verdict::Kind::kNotSolved;
            break;
        case Standing::State::kOtherStart:
            verdict.reason = _("the run does not begin with the start of this challenge");
            break;
        case Standing::State::kForbidden:
            break;
    }
    return verdict;
}

raft::LocalizedText Describe(const Verdict& verdict, std::size_t goal_count) {
    if (verdict.kind == Verdict::Kind::kRefused)
        return raft::FormatText(_("refused: {why}"), {{"why", verdict.reason}});
    if (verdict.kind == Verdict::Kind::kSolved) {
        return raft::FormatText(
            verdict.action_count == 1 ? _("solved in 1 action") : _("solved in {n} actions"),
            {{"n", verdict.action_count}});
    }
    return raft::FormatText(
        _("not solved (goals met: {done} of {all}): {why}"),
        {{"done", verdict.met_goal_count}, {"all", goal_count}, {"why", verdict.reason}});
}

Json JsonOf(const std::string& source, const Verdict& verdict, std::size_t goal_count,
            raft::Language language) {
    constexpr const char* kNames[] = {"solved", "not-solved", "refused"};
    return {{"submission", source},
            {"verdict", kNames[static_cast<std::size_t>(verdict.kind)]},
            {"goals_met", verdict.met_goal_count},
            {"goals", goal_count},
            {"actions", verdict.action_count},
            {"reason", verdict.reason.In(language)}};
}

}  // namespace

std::optional<Result<core::LoadedScript>> LoadChallengeToMark(const std::string& source) {
    std::error_code error;
    // A pipe could not be read again as a trace.
    if (std::filesystem::is_regular_file(source, error)) {
        const auto text = ReadWholeFile(source);
        if (!text.ok() || raft::json_trace::LooksLikeTrace(text.value())) return std::nullopt;
    } else if (!core::IsLink(source) && !core::IsBuiltin(source)) {
        return std::nullopt;
    }
    auto script = core::LoadScript(source);
    if (script.ok() && script.value().kind == core::RunKind::kChallenge) return script;
    // The file of a server that has printed nothing does not look like a trace.
    if (std::filesystem::exists(source, error) && !source.ends_with(".raft")) return std::nullopt;
    if (!script.ok()) return script;
    return Error{raft::FormatText(
        _("{source} has no goal; to mark submissions, name the challenge before them"),
        {{"source", ShownPath(source)}})};
}

Result<Marks> Mark(const core::LoadedScript& challenge, std::span<const std::string> submissions,
                   bool as_json, raft::Language language) {
    constexpr std::size_t kLineBytesMax = 10'000;
    const ChallengeJudge judge(challenge.challenge);
    if (!judge.start_error().empty()) {
        return Error{raft::FormatText(
            _("{source}: {sentence}"),
            {{"source", ShownPath(challenge.path_or_id)}, {"sentence", judge.start_error()}})};
    }
    const std::size_t goal_count = judge.challenge().goals.size();
    Marks marks;
    for (const std::string& source : submissions) {
        const Verdict verdict = VerdictOn(source, challenge, judge);
        marks.are_all_solved = marks.are_all_solved && verdict.kind == Verdict::Kind::kSolved;
        // A reason may quote the submission, which must not be able to add a line.
        marks.text += as_json ? ToJsonLine(JsonOf(source, verdict, goal_count, language))
                              : raft::json_trace::PrintableLine(
                                    source + ": " + Describe(verdict, goal_count).In(language),
                                    kLineBytesMax);
        marks.text += "\n";
    }
    return marks;
}

}  // namespace app::cli
