// Implements `raftarium drive`: dispatches queries and commands, and builds their JSON responses.
#include "app/drive.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/json.h"
#include "app/result.h"
#include "app/undo_trail.h"
#include "app/values.h"
#include "raft/course/inquiry.h"
#include "raft/sim/check/remedies.h"
#include "raft/sim/experiment/study.h"
#include "raft/sim/history/look.h"
#include "raft/sim/language/reader.h"
#include "raft/sim/language/table.h"
#include "raft/sim/language/why_not_command.h"
#include "raft/sim/story/describe.h"

namespace app {

namespace {

using raft::sim::Command;
using raft::sim::Reader;
using raft::sim::Refusal;
using raft::sim::SyntaxError;

Json Failure(const char* code, const std::string& error, std::optional<int> column) {
    Json json = {{"ok", false}, {"code", code}, {"error", error}};
    if (column) json["column"] = *column;
    return json;
}

const char* CodeName(Refusal::Code code) {
    if (code == Refusal::Code::kUnknown) return "unknown";
    return code == Refusal::Code::kExpect ? "expect" : "refused";
}

const char* CodeName(SyntaxError::Code code) {
    return code == SyntaxError::Code::kUnknown ? "unknown" : "syntax";
}

Json HelpAnswer(Reader& reader) {
    if (reader.AtEnd()) return Json{{"ok", true}, {"help", raft::sim::Help()}};
    const std::size_t at = reader.Here();
    const std::string_view word = raft::sim::ReadHelpTopic(reader);
    reader.TakeEnd();
    const auto help = raft::sim::Help(word);
    if (help) return Json{{"ok", true}, {"help", *help}};
    reader.Fail(
        at, raft::Fill(_("there is no command \"{word}\"; help lists them all"), {{"word", word}}),
        SyntaxError::Code::kUnknown);
    return nullptr;
}

Json WhyNotAnswer(Reader& reader, raft::sim::History& history) {
    const raft::sim::Goal goal = ReadGoal(reader);
    if (reader.failed()) return nullptr;
    const auto absence = ExplainAbsence(history.cluster(), goal, &history);
    if (const auto& refusal = absence.refusal)
        return Failure(CodeName(refusal->code), refusal->error.english(), std::nullopt);
    Json needs = Json::array();
    for (const raft::sim::Need& need : absence.needs) {
        Json obstacles = Json::array();
        for (const auto& obstacle : need.obstacles) obstacles.push_back(obstacle.text.english());
        needs.push_back({{"text", need.text.english()},
                         {"obstacles", obstacles},
                         {"rule", need.source.rule.english()},
                         {"paper", need.source.paper},
                         {"dissertation", need.source.dissertation}});
    }
    raft::sim::RemedySearch search(history.cluster(), goal, absence);
    search.Finish();
    Json helps = Json::array();
    for (const raft::sim::Remedy& remedy : search.found()) {
        Json acts = Json::array();
        for (const Command& act : remedy.acts) acts.push_back(raft::sim::Print(act));
        helps.push_back({{"acts", acts}, {"after_us", remedy.after}});
    }
    return {{"ok", true},
            {"now_us", history.now()},
            {"reached", absence.reached},
            {"needs", needs},
            {"helps", helps}};
}

Json ExploreAnswer(Reader& reader, const raft::sim::Cluster& cluster) {
    using raft::sim::Inquiry;
    Inquiry inquiry(QueryOfText(reader.TakeRest(), cluster));
    while (inquiry.Work(1) == Inquiry::Answer::kSearching) continue;
    if (inquiry.answer() != Inquiry::Answer::kRefused) return InquiryJson(inquiry);
    return Failure("refused", inquiry.Headline().english(), std::nullopt);
}

EventChoice ReadChoice(Reader& reader) {
    EventChoice choice;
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
                _("all, none, a kind of event, a server or last N"),
                raft::sim::DidYouMean(raft::sim::NearestOf(kinds, reader.NextWord())));
        }
    } while (!reader.AtEnd());
    return choice;
}

// Responds with the sorted values of each series. Times are in microseconds; null marks a run that
// was abandoned.
Json ExperimentAnswer(Reader& reader) {
    const raft::sim::ExperimentPlan plan = raft::sim::ReadPlan(reader);
    if (reader.failed()) return nullptr;
    raft::sim::Study study(plan);
    study.Finish();
    const auto number = [](double value) {
        return value == raft::sim::kGivenUp ? Json() : Json(value);
    };
    Json all = Json::array();
    for (const raft::sim::Series& series : study.series()) {
        Json one = {{"setting", series.setting.TextAfter({}).erase(0, 1)},
                    {"values", Json::array()}};
        for (const raft::sim::TrialResult& run : series.runs)
            one["values"].push_back(number(run.value));
        if (plan.measure == raft::sim::Measure::kAdvice) {
            one["elections_a_day"] = number(ForecastOf(series).elections_a_day);
            one["seconds_a_month"] = number(ForecastOf(series).seconds_a_month);
        }
        all.push_back(std::move(one));
    }
    return {{"ok", true}, {"series", std::move(all)}};
}

}  // namespace

bool EventChoice::Takes(const raft::sim::Event& event) const {
    const auto holds = [](const auto& list, const auto& one) {
        return list.empty() || std::find(list.begin(), list.end(), one) != list.end();
    };
    return holds(kinds, std::string_view(raft::sim::KindName(event))) &&
           holds(servers, event.server.value_or(raft::NodeId{}));
}

Drive::Drive() : own_(std::make_shared<raft::sim::History>()), history_(own_.get()) {
    act_ = [history = history_, trail = UndoTrail()](const Command& command) mutable {
        return trail.Do(*history, command);
    };
}

Drive::Drive(raft::sim::History& history, Act act) : history_(&history), act_(std::move(act)) {}

// ---- Queries ----

std::optional<Json> Drive::AnswerOwnWord(Reader& reader) {
    const auto* row = raft::sim::FindCommand(reader.TakeAnyWord());
    if (row == nullptr || row->parse != nullptr) return std::nullopt;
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

Json Drive::Compare(Reader& reader) {
    const auto [left, right] = raft::sim::ReadCompared(reader, *history_);
    return reader.failed() ? Json() : CompareJson(*history_, left, right);
}

Json Drive::Why(Reader& reader) {
    if (reader.TakeWord("not")) return WhyNotAnswer(reader, *history_);
    const raft::sim::EventId event = raft::sim::ReadEvent(reader, *history_);
    return reader.failed() ? Json() : WhyJson(*history_, event);
}

// If servers are named, reports only those.
Json Drive::State(Reader& reader) const {
    std::vector<raft::NodeId> named;
    LogPart part;
    bool log = false;
    while (!reader.AtEnd()) {
        if (!reader.TakeOnce("log", log)) {
            named.push_back(raft::sim::ReadServer(reader));
        } else if (reader.TakeWord("none")) {
            part.last = 0;
        } else if (const auto range = ParseNumberRange(reader.NextWord())) {
            reader.TakeAnyWord();
            part = {range->first, range->last};
        } else {
            reader.FailExpected(_("indices like 100..200, or none"));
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

Json Drive::ChooseEvents(Reader& reader) {
    std::optional<EventChoice> choice;
    if (!reader.TakeWord("all")) choice = ReadChoice(reader);
    reader.TakeEnd();
    if (reader.failed()) return nullptr;
    choice_ = std::move(choice);
    history_->ClearEvents();
    return Success(false);
}

// ---- Commands ----

Json Drive::Success(bool with_branch) {
    const std::vector<raft::sim::Event>& all = again_.empty() ? cluster().events() : again_;
    for (const raft::sim::Event& event : all) {
        if (!choice_ || choice_->Takes(event)) told_.push_back(&event);
    }
    if (choice_ && told_.size() > choice_->last) {
        told_.erase(told_.begin(), told_.end() - static_cast<std::ptrdiff_t>(choice_->last));
    }
    Json json = {{"ok", true}, {"now_us", cluster().now()}};
    if (with_branch) json["branch"] = history_->branches()[history_->branch()].name;
    if (choice_) json["left_out"] = all.size() - told_.size();
    json["events"] = Json::array();
    return json;
}

Json Drive::Answer(std::string_view line) {
    Json json = Begin(line);
    for (const raft::sim::Event* event : told_) json["events"].push_back(EventJson(*event));
    return json;
}

void Drive::PrintAnswer(std::string_view line, const std::function<void(std::string_view)>& print) {
    const std::string text = Line(Begin(line));
    if (told_.empty()) return print(text + "\n");
    constexpr std::string_view kEnd = "]}";
    print(std::string_view(text).substr(0, text.size() - kEnd.size()));
    for (const raft::sim::Event* event : told_) {
        print((event == told_.front() ? "" : ",") + Line(EventJson(*event)));
    }
    print("]}\n");
}

Json Drive::Begin(std::string_view line) {
    told_.clear();
    again_.clear();
    const raft::sim::Names names{static_cast<std::uint32_t>(cluster().servers().size())};
    Reader reader(line, names);
    auto own = AnswerOwnWord(reader);
    if (own && !reader.failed()) return *std::move(own);
    if (own) {
        const Reader::Error& error = *reader.error();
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

Json Drive::Do(const Command& command) {
    const raft::sim::BranchId before = history_->branch();
    const std::uint64_t jumps = history_->jumps() - history_->beginnings();
    const raft::sim::EventId end = history_->branches()[before].end_event;
    raft::sim::EventId last = cluster().last_event();
    if (const auto refusal = act_(command)) {
        return Failure(CodeName(refusal->code), refusal->error.english(), std::nullopt);
    }
    // A seek reports only newly simulated events, not the recorded ones that it skips.
    const bool jumped = history_->jumps() - history_->beginnings() != jumps;
    if (jumped) last = history_->branch() == before ? end : cluster().last_event();
    if (cluster().events().empty() && cluster().last_event() > last) {
        again_ = history_->Events(history_->branch(), last + 1, cluster().last_event());
    }
    const bool of_history = KindOf(command) == raft::sim::CommandKind::kHistory;
    // Acting in the past starts a branch implicitly, so the response names it.
    return Success(of_history || history_->branch() != before);
}

}  // namespace app
