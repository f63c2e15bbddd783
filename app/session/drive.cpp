// Implements `raftarium drive`: dispatches queries and commands, and builds their JSON responses.
#include "app/session/drive.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/os/result.h"
#include "app/session/json.h"
#include "app/session/parse_values.h"
#include "app/session/undo_stack.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/script/why_not_command.h"
#include "raft/verify/experiment/experiment_runner.h"
#include "raft/verify/fuzz/fix_search.h"
#include "raft/verify/model_check/model_check_job.h"

namespace app::session {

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
    const auto absence = ExplainWhyNot(history.cluster(), goal, &history);
    if (const auto& status = absence.status; !status.ok())
        return Failure(CodeName(status.code()), status.error().english(), std::nullopt);
    Json needs = Json::array();
    for (const raft::sim::Precondition& precondition : absence.preconditions) {
        Json obstacles = Json::array();
        for (const auto& obstacle : precondition.obstacles)
            obstacles.push_back(obstacle.text.english());
        needs.push_back({{"text", precondition.text.english()},
                         {"obstacles", obstacles},
                         {"rule", precondition.source.rule.english()},
                         {"paper", precondition.source.paper},
                         {"dissertation", precondition.source.dissertation}});
    }
    raft::verify::FixSearch search(history.cluster(), goal, absence);
    search.Finish();
    Json fixes = Json::array();
    for (const raft::verify::SuggestedFix& fix : search.found()) {
        Json actions = Json::array();
        for (const Command& act : fix.actions) actions.push_back(raft::sim::Print(act));
        fixes.push_back({{"acts", actions}, {"after_us", fix.after}});
    }
    return {{"ok", true},
            {"now_us", history.now()},
            {"reached", absence.reached},
            {"needs", needs},
            {"helps", fixes}};
}

Json ExploreAnswer(TokenReader& reader, const raft::sim::Cluster& cluster) {
    using raft::verify::ModelCheckJob;
    ModelCheckJob check_job(raft::verify::QueryOfText(reader.TakeRest(), cluster));
    check_job.Finish();
    if (check_job.answer() != ModelCheckJob::Answer::kRefused) return ModelCheckJson(check_job);
    return Failure("refused", check_job.Headline().english(), std::nullopt);
}

EventFilter ParseEventFilter(TokenReader& reader) {
    EventFilter choice;
    if (reader.TakeWord("none")) {
        choice.last = 0;
        return choice;
    }
    const std::span<const char* const> kinds = raft::sim::kEventKinds;
    bool last = false;
    do {
        const auto kind = std::find_if(kinds.begin(), kinds.end(),
                                       [&](const char* name) { return reader.TakeWord(name); });
        if (kind != kinds.end()) {
            choice.kinds.emplace_back(*kind);
        } else if (raft::sim::NextIsServer(reader)) {
            choice.servers.push_back(raft::sim::ReadServer(reader));
        } else if (reader.TakeOnce("last", last)) {
            choice.last = raft::sim::ReadCount(reader, raft::sim::kANumber);
        } else {
            reader.FailExpected(
                _("all, none, an event kind, a server or last N"),
                raft::sim::DidYouMean(raft::sim::ClosestMatch(kinds, reader.PeekWord())));
        }
    } while (!reader.AtEnd());
    return choice;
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
    Json all = Json::array();
    for (const raft::verify::Series& series : experiment.series()) {
        Json one = {{"setting", series.config.TextRelativeTo({}).erase(0, 1)},
                    {"values", Json::array()}};
        for (const raft::verify::TrialResult& run : series.runs)
            one["values"].push_back(number(run.value));
        if (plan.metric == raft::verify::Metric::kAdvice) {
            one["elections_a_day"] = number(ForecastOf(series).elections_per_day);
            one["seconds_a_month"] = number(ForecastOf(series).leaderless_seconds_per_month);
        }
        all.push_back(std::move(one));
    }
    return {{"ok", true}, {"series", std::move(all)}};
}

}  // namespace

bool EventFilter::Accepts(const raft::sim::Event& event) const {
    const auto holds = [](const auto& list, const auto& one) {
        return list.empty() || std::find(list.begin(), list.end(), one) != list.end();
    };
    return holds(kinds, std::string_view(raft::sim::KindName(event))) &&
           holds(servers, event.server.value_or(raft::NodeId{}));
}

JsonDriver::JsonDriver()
    : owned_history_(std::make_shared<raft::sim::History>()), history_(owned_history_.get()) {
    act_ = [history = history_, trail = UndoStack()](const Command& command) mutable {
        return trail.Do(*history, command);
    };
}

JsonDriver::JsonDriver(raft::sim::History& history, Act act)
    : history_(&history), act_(std::move(act)) {}

// ---- Queries ----

std::optional<Json> JsonDriver::AnswerQuery(TokenReader& reader) {
    const auto* row = raft::sim::FindCommand(reader.TakeAnyWord());
    if (row == nullptr || !row->is_query()) return std::nullopt;
    const std::string_view word = row->word;
    if (word == "help") return HelpAnswer(reader);
    if (word == "compare") return Compare(reader);
    if (word == "experiment") return ExperimentAnswer(reader);
    if (word == "explore") return ExploreAnswer(reader, history_->cluster());
    if (word == "why") return Why(reader);
    if (word == "state") return State(reader);
    if (word == "events") return ChooseEvents(reader);
    reader.TakeEnd();
    return BranchesJson(*history_);
}

Json JsonDriver::Compare(TokenReader& reader) {
    const auto [left, right] = raft::sim::ReadBranchPair(reader, *history_);
    return reader.failed() ? Json() : CompareJson(*history_, left, right);
}

Json JsonDriver::Why(TokenReader& reader) {
    if (reader.TakeWord("not")) return WhyNotAnswer(reader, *history_);
    const raft::sim::EventId event = raft::sim::ReadEvent(reader, *history_);
    return reader.failed() ? Json() : WhyJson(*history_, event);
}

// If servers are named, reports only those.
Json JsonDriver::State(TokenReader& reader) const {
    std::vector<raft::NodeId> named;
    LogIndexRange part;
    bool log = false;
    while (!reader.AtEnd()) {
        if (!reader.TakeOnce("log", log)) {
            named.push_back(raft::sim::ReadServer(reader));
        } else if (reader.TakeWord("none")) {
            part.last = 0;
        } else if (const auto range = ParseNumberRange(reader.PeekWord())) {
            reader.TakeAnyWord();
            part = {range->first, range->last};
        } else {
            reader.FailExpected(_("an index range such as 100..200, or none"));
        }
    }
    if (reader.failed()) return nullptr;
    if (named.empty()) return StateJson(*history_, part);
    Json servers = Json::array();
    for (const raft::NodeId id : named) {
        servers.push_back(ServerJson(cluster(), cluster().server(id), part));
    }
    return {{"ok", true}, {"now_us", cluster().now()}, {"servers", std::move(servers)}};
}

Json JsonDriver::ChooseEvents(TokenReader& reader) {
    std::optional<EventFilter> choice;
    if (!reader.TakeWord("all")) choice = ParseEventFilter(reader);
    reader.TakeEnd();
    if (reader.failed()) return nullptr;
    filter_ = std::move(choice);
    history_->ClearEvents();
    return Success(false);
}

// ---- Commands ----

Json JsonDriver::Success(bool with_branch) {
    const std::vector<raft::sim::Event>& all =
        resimulated_.empty() ? cluster().events() : resimulated_;
    for (const raft::sim::Event& event : all) {
        if (!filter_ || filter_->Accepts(event)) reported_.push_back(&event);
    }
    if (filter_ && reported_.size() > filter_->last) {
        reported_.erase(reported_.begin(),
                        reported_.end() - static_cast<std::ptrdiff_t>(filter_->last));
    }
    Json json = {{"ok", true}, {"now_us", cluster().now()}};
    if (with_branch) json["branch"] = history_->branches()[history_->branch()].name;
    if (filter_) json["left_out"] = all.size() - reported_.size();
    json["events"] = Json::array();
    return json;
}

Json JsonDriver::Answer(std::string_view line) {
    Json json = Begin(line);
    for (const raft::sim::Event* event : reported_) json["events"].push_back(EventJson(*event));
    return json;
}

void JsonDriver::PrintAnswer(std::string_view line,
                             const std::function<void(std::string_view)>& print) {
    const std::string text = Line(Begin(line));
    if (reported_.empty()) return print(text + "\n");
    constexpr std::string_view kEnd = "]}";
    print(std::string_view(text).substr(0, text.size() - kEnd.size()));
    for (const raft::sim::Event* event : reported_) {
        print((event == reported_.front() ? "" : ",") + Line(EventJson(*event)));
    }
    print("]}\n");
}

Json JsonDriver::Begin(std::string_view line) {
    reported_.clear();
    resimulated_.clear();
    const raft::sim::ParseContext names{static_cast<std::uint32_t>(cluster().servers().size())};
    TokenReader reader(line, names);
    auto query_reply = AnswerQuery(reader);
    if (query_reply && !reader.failed()) return *std::move(query_reply);
    if (query_reply) {
        const TokenReader::Error& error = *reader.error();
        return Failure(CodeName(error.code), error.text.english(),
                       raft::sim::ColumnAt(line, error.at));
    }
    const auto parsed = raft::sim::ParseLine(line, names);
    history_->ClearEvents();
    if (!parsed) return Success(false);
    if (const auto* error = std::get_if<SyntaxError>(&*parsed)) {
        return Failure(CodeName(error->code), error->error.english(), error->column);
    }
    return Do(std::get<Command>(*parsed));
}

Json JsonDriver::Do(const Command& command) {
    const raft::sim::BranchId before = history_->branch();
    const std::uint64_t jumps = history_->jumps() - history_->beginnings();
    const raft::sim::EventId end = history_->branches()[before].end_event;
    raft::sim::EventId last = cluster().last_event();
    if (const auto status = act_(command); !status.ok()) {
        return Failure(CodeName(status.code()), status.error().english(), std::nullopt);
    }
    // A seek reports only newly simulated events, not the recorded ones that it skips.
    const bool jumped = history_->jumps() - history_->beginnings() != jumps;
    if (jumped) last = history_->branch() == before ? end : cluster().last_event();
    if (cluster().events().empty() && cluster().last_event() > last) {
        resimulated_ = history_->Events(history_->branch(), last + 1, cluster().last_event());
    }
    const bool of_history = KindOf(command) == raft::sim::CommandKind::kHistory;
    // Acting in the past starts a branch implicitly, so the response names it.
    return Success(of_history || history_->branch() != before);
}

}  // namespace app::session
