// Implements `raftarium drive`: dispatches queries and commands, and builds their JSON responses.
#include "app/core/runs/drive.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/core/runs/undo_stack.h"
#include "app/core/scripts/parse_values.h"
#include "app/os/result.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/why_not/why_not.h"
#include "raft/sim/commands/why_not_command.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/lookalikes.h"
#include "raft/sim/script/server_names.h"
#include "raft/verify/experiment/experiment_runner.h"
#include "raft/verify/model_check/model_check_job.h"
#include "raft/verify/reconstruct/reconstruction.h"

namespace app::core {

namespace {

using raft::sim::Command;
using raft::sim::Status;
using raft::sim::SyntaxError;
using raft::sim::TokenReader;

Json Failure(const char* code, const std::string& error, std::optional<int> column) {
    Json json = {{"ok", false}, {"code", code}, {"error", error}};
    if (column) json["column"] = *column;
    return json;
}

const char* CodeName(Status::Code code) {
    if (code == Status::Code::kUnknown) return "unknown";
    return code == Status::Code::kExpect ? "expect" : "refused";
}

const char* CodeName(SyntaxError::Code code) {
    return code == SyntaxError::Code::kUnknown ? "unknown" : "syntax";
}

Json HelpAnswer(TokenReader& reader) {
    if (reader.AtEnd()) return Json{{"ok", true}, {"help", raft::sim::Help()}};
    const std::size_t at = reader.Offset();
    const std::string_view word = raft::sim::ReadHelpTopic(reader);
    reader.TakeEnd();
    const auto help = raft::sim::Help(word);
    if (help) return Json{{"ok", true}, {"help", *help}};
    reader.Fail(at,
                raft::FormatText(_("unknown command \"{word}\"; type help to list all commands"),
                                 {{"word", word}}),
                SyntaxError::Code::kUnknown);
    return nullptr;
}

Json WhyNotAnswer(TokenReader& reader, raft::sim::History& history) {
    const raft::sim::Goal goal = ReadGoal(reader);
    if (reader.failed()) return nullptr;
    const auto explanation = raft::explain::ExplainWhyNot(history.cluster(), goal, &history);
    if (const auto& status = explanation.status; !status.ok())
        return Failure(CodeName(status.code()), status.error().english(), std::nullopt);
    const auto say = [&](const raft::LocalizedText& text) {
        return raft::explain::WithOwnNames(text.english(), history.cluster());
    };
    Json preconditions_json = Json::array();
    for (const raft::explain::Precondition& precondition : explanation.preconditions) {
        Json obstacles = Json::array();
        for (const auto& obstacle : precondition.obstacles) obstacles.push_back(say(obstacle.text));
        preconditions_json.push_back(
            {{"text", say(precondition.text)},
             {"obstacles", obstacles},
             {"rule", precondition.citation.rule_text.english()},
             {"paper", precondition.citation.paper_section},
             {"dissertation", precondition.citation.dissertation_section}});
    }
    return {{"ok", true},
            {"now_us", history.now()},
            {"reached", explanation.goal_reached},
            {"answer", say(explanation.answer)},
            {"preconditions", preconditions_json}};
}

Json ExploreAnswer(TokenReader& reader, const raft::sim::Cluster& cluster) {
    using raft::verify::ModelCheckJob;
    ModelCheckJob check_job(raft::verify::QueryOfText(reader.TakeRest(), cluster));
    check_job.Finish();
    if (check_job.answer() != ModelCheckJob::Answer::kRefused) return ModelCheckJson(check_job);
    return Failure("refused", check_job.Headline().english(), std::nullopt);
}

Json ReconstructAnswer(TokenReader& reader, const raft::sim::Cluster& cluster) {
    reader.TakeEnd();
    if (reader.failed()) return nullptr;
    raft::verify::Reconstruction job(cluster);
    job.Finish();
    return AnswerKeyJson(job);
}

EventFilter ParseEventFilter(TokenReader& reader) {
    EventFilter filter;
    if (reader.TakeWord("none")) {
        filter.max_events = 0;
        return filter;
    }
    const std::span<const char* const> kinds = raft::sim::kEventKinds;
    bool seen_last_keyword = false;
    do {
        const auto kind = std::find_if(kinds.begin(), kinds.end(),
                                       [&](const char* name) { return reader.TakeWord(name); });
        if (kind != kinds.end()) {
            filter.kinds.emplace_back(*kind);
        } else if (raft::sim::NextIsServer(reader)) {
            filter.servers.push_back(raft::sim::ReadServer(reader));
        } else if (reader.TakeOnce("last", seen_last_keyword)) {
            filter.max_events = raft::sim::ReadCount(reader, raft::sim::kANumber);
        } else {
            reader.FailExpected(
                _("all, none, an event kind, a server or last N"),
                raft::sim::DidYouMean(raft::sim::ClosestMatch(kinds, reader.PeekWord())));
        }
    } while (!reader.AtEnd());
    return filter;
}

// Responds with the sorted values of each series. Times are in microseconds; null marks a run that
// was abandoned.
Json ExperimentAnswer(TokenReader& reader) {
    const raft::verify::ExperimentPlan plan = raft::verify::ReadPlan(reader);
    if (reader.failed()) return nullptr;
    raft::verify::ExperimentRunner experiment(plan);
    experiment.Finish();
    const auto number = [](double value) {
        return value == raft::verify::kTimedOutValue ? Json() : Json(value);
    };
    Json all_series = Json::array();
    for (const raft::verify::Series& series : experiment.series()) {
        Json series_json = {{"setting", series.config.TextRelativeTo({}).erase(0, 1)},
                            {"values", Json::array()}};
        for (const raft::verify::TrialResult& run : series.runs)
            series_json["values"].push_back(number(run.value));
        if (plan.metric == raft::verify::Metric::kAdvice) {
            series_json["elections_per_day"] = number(ForecastOf(series).elections_per_day);
            series_json["leaderless_seconds_per_month"] =
                number(ForecastOf(series).leaderless_seconds_per_month);
        }
        all_series.push_back(std::move(series_json));
    }
    return {{"ok", true}, {"series", std::move(all_series)}};
}

}  // namespace

bool EventFilter::Accepts(const raft::sim::Event& event) const {
    const auto matches = [](const auto& list, const auto& wanted) {
        return list.empty() || std::find(list.begin(), list.end(), wanted) != list.end();
    };
    return matches(kinds, std::string_view(raft::explain::KindName(event))) &&
           matches(servers, event.server.value_or(raft::NodeId{}));
}

JsonDriver::JsonDriver()
    : owned_history_(std::make_shared<raft::sim::History>()), history_(owned_history_.get()) {
    execute_ = [history = history_, undo_stack = UndoStack()](const Command& command) mutable {
        return undo_stack.Do(*history, command);
    };
}

JsonDriver::JsonDriver(raft::sim::History& history, CommandExecutor execute)
    : history_(&history), execute_(std::move(execute)) {}

// ---- Queries ----

Json JsonDriver::AnswerQuery(std::string_view word, TokenReader& reader) {
    if (word == "help") return HelpAnswer(reader);
    if (word == "compare") return Compare(reader);
    if (word == "experiment") return ExperimentAnswer(reader);
    if (word == "explore") return ExploreAnswer(reader, history_->cluster());
    if (word == "reconstruct") return ReconstructAnswer(reader, history_->cluster());
    if (word == "why") return Why(reader);
    if (word == "state") return State(reader);
    if (word == "events") return ChooseEvents(reader);
    reader.TakeEnd();
    return BranchesJson(*history_);
}

Json JsonDriver::Compare(TokenReader& reader) {
    const auto [left_branch, right_branch] = raft::sim::ReadBranchPair(reader, *history_);
    return reader.failed() ? Json() : CompareJson(*history_, left_branch, right_branch);
}

Json JsonDriver::Why(TokenReader& reader) {
    if (reader.TakeWord("not")) return WhyNotAnswer(reader, *history_);
    const raft::sim::EventId event = raft::sim::ReadEvent(reader, *history_);
    return reader.failed() ? Json() : WhyJson(*history_, event);
}

// If servers are named, reports only those.
Json JsonDriver::State(TokenReader& reader) const {
    std::vector<raft::NodeId> server_ids;
    LogIndexRange log_range;
    bool seen_log_keyword = false;
    while (!reader.AtEnd()) {
        if (!reader.TakeOnce("log", seen_log_keyword)) {
            server_ids.push_back(raft::sim::ReadServer(reader));
        } else if (reader.TakeWord("none")) {
            log_range.last = 0;
        } else if (const auto range = ParseNumberRange(reader.PeekWord())) {
            reader.TakeAnyWord();
            log_range = {range->first, range->last};
        } else {
            reader.FailExpected(_("an index range such as 100..200, or none"));
        }
    }
    if (reader.failed()) return nullptr;
    if (server_ids.empty()) return StateJson(*history_, log_range);
    Json servers = Json::array();
    for (const raft::NodeId id : server_ids) {
        servers.push_back(ServerJson(cluster(), cluster().server(id), log_range));
    }
    return {{"ok", true}, {"now_us", cluster().now()}, {"servers", std::move(servers)}};
}

Json JsonDriver::ChooseEvents(TokenReader& reader) {
    std::optional<EventFilter> filter;
    if (!reader.TakeWord("all")) filter = ParseEventFilter(reader);
    reader.TakeEnd();
    if (reader.failed()) return nullptr;
    filter_ = std::move(filter);
    // A shared history has other readers.
    if (owned_history_) history_->SetDiscardsEvents(filter_ && filter_->max_events == 0);
    history_->ClearEvents();
    return Success(false);
}

// ---- Commands ----

Json JsonDriver::Success(bool with_branch) {
    const std::vector<raft::sim::Event>& all_events =
        resimulated_events_.empty() ? cluster().events() : resimulated_events_;
    for (const raft::sim::Event& event : all_events) {
        if (!filter_ || filter_->Accepts(event)) reported_events_.push_back(&event);
    }
    if (filter_ && reported_events_.size() > filter_->max_events) {
        reported_events_.erase(
            reported_events_.begin(),
            reported_events_.end() - static_cast<std::ptrdiff_t>(filter_->max_events));
    }
    Json json = {{"ok", true}, {"now_us", cluster().now()}};
    if (with_branch) json["branch"] = history_->branches()[history_->branch()].name;
    const std::size_t event_count = all_events.size() + history_->discarded_event_count();
    if (filter_) json["omitted"] = event_count - reported_events_.size();
    json["events"] = Json::array();
    return json;
}

Json JsonDriver::Answer(std::string_view line) {
    Json json = Begin(line);
    for (const raft::sim::Event* event : reported_events_)
        json["events"].push_back(EventJson(*event));
    return json;
}

void JsonDriver::PrintAnswer(std::string_view line,
                             const std::function<void(std::string_view)>& print) {
    const std::string text = ToJsonLine(Begin(line));
    if (reported_events_.empty()) return print(text + "\n");
    constexpr std::string_view kEnd = "]}";
    print(std::string_view(text).substr(0, text.size() - kEnd.size()));
    for (const raft::sim::Event* event : reported_events_) {
        print((event == reported_events_.front() ? "" : ",") + ToJsonLine(EventJson(*event)));
    }
    print("]}\n");
}

Json JsonDriver::Begin(std::string_view line) {
    reported_events_.clear();
    resimulated_events_.clear();
    const raft::sim::ParseContext parse_context = ParseContextOf(cluster());
    const std::string plain_line = raft::sim::WithPlainSpaces(line);
    TokenReader reader(plain_line, parse_context);
    reader.SetLeader(RunningLeader(cluster()).value_or(raft::NodeId{}));
    const auto* command_spec = raft::sim::FindCommand(reader.TakeAnyWord());
    if (command_spec != nullptr && command_spec->is_query()) {
        Json reply = AnswerQuery(command_spec->keyword, reader);
        if (!reader.failed()) return reply;
        const TokenReader::Error& error = *reader.error();
        return Failure(CodeName(error.code), error.text.english(),
                       raft::sim::ColumnAt(plain_line, error.offset));
    }
    const auto parsed = raft::sim::ParseLine(line, parse_context);
    history_->ClearEvents();
    if (!parsed) return Success(false);
    if (const auto* error = std::get_if<SyntaxError>(&*parsed)) {
        return Failure(CodeName(error->code), error->error.english(), error->column);
    }
    return Do(std::get<Command>(*parsed));
}

Json JsonDriver::Do(const Command& command) {
    const raft::sim::BranchId previous_branch = history_->branch();
    const std::uint64_t jumps_excluding_restarts =
        history_->jump_count() - history_->restart_count();
    const raft::sim::EventId previous_end_event = history_->branches()[previous_branch].end_event;
    raft::sim::EventId last_known_event = cluster().last_event();
    if (const auto status = execute_(command); !status.ok()) {
        return Failure(CodeName(status.code()),
                       raft::explain::WithOwnNames(status.error().english(), cluster()),
                       std::nullopt);
    }
    // A seek reports only newly simulated events, not the recorded ones that it skips.
    const bool jumped =
        history_->jump_count() - history_->restart_count() != jumps_excluding_restarts;
    if (jumped)
        last_known_event =
            history_->branch() == previous_branch ? previous_end_event : cluster().last_event();
    const bool has_events = !cluster().events().empty() || history_->discarded_event_count() > 0;
    if (!has_events && cluster().last_event() > last_known_event) {
        resimulated_events_ =
            history_->Events(history_->branch(), last_known_event + 1, cluster().last_event());
    }
    const bool is_history_command = KindOf(command) == raft::sim::CommandKind::kHistory;
    // Acting in the past starts a branch implicitly, so the response names it.
    return Success(is_history_command || history_->branch() != previous_branch);
}

}  // namespace app::core
