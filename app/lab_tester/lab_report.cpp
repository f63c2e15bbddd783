// Turns the harness's sentences, which are names with arguments, into translated text.
#include "app/lab_tester/lab_report.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <map>
#include <sstream>
#include <string_view>
#include <utility>
#include <vector>

namespace app::lab_tester {

namespace {

using raft::FormatText;
using raft::LocalizedText;

struct LabSentence {
    std::string_view key;
    MsgId text;
};

constexpr LabSentence kLabSentences[] = {
    // The settings of a plan.
    {"set-latency", _("Messages take up to {count} ms.")},
    {"set-loss", _("{count}% of all messages are lost.")},
    {"set-late-requests", _("{count}% of all requests are delayed by up to 2.2 s.")},
    {"set-late-replies", _("{count}% of all replies are delayed by up to 2.2 s.")},
    {"set-held-replies",
     _("{count}% of the replies to a leader are delayed until it leads again, or for 3 s.")},
    {"set-duplicates", _("{count}% of all requests are delivered twice.")},
    {"set-long-timeouts", _("A Call across a partition takes up to 7 s to fail.")},
    {"set-pauses",
     _("Goroutines pause for up to 50 ms before {count}% of all Locks, channel sends and saves.")},
    {"set-slow-service", _("The service takes up to {count} ms for each ApplyMsg.")},
    {"set-snapshots", _("The service calls Snapshot every {count} entries.")},
    // Events.
    {"partition", _("The network separates {text} from {other_text}.")},
    {"heal", _("The partition heals.")},
    {"crash", _("S{server} crashes.")},
    {"crash-after-save", _("S{server} crashes right after it has saved its state.")},
    {"crash-after-vote", _("S{server} crashes right after it has granted a vote.")},
    {"restart", _("S{server} restarts from its Persister.")},
    {"recovery", _("The recovery phase begins: all servers run, and the network is reliable.")},
    {"recovery-without", _("The recovery phase begins without S{server}: the others run, and their "
                           "network is reliable.")},
    {"leader", _("S{server} is the leader of term {term}.")},
    {"step-down", _("S{server} is no longer a leader, in term {term}.")},
    {"start", _("Start({count}) on S{server} returns index {index}, term {term}.")},
    {"send", _("S{server} sends to S{other}: {text}")},
    {"request", _("S{server} receives from S{other}: {text}")},
    {"reply", _("S{server} receives S{other}'s reply {text} to {other_text}")},
    {"apply", _("S{server} applies {text} at index {index}.")},
    {"snapshot", _("The service calls Snapshot({index}) on S{server}.")},
    {"save-snapshot",
     _("S{server} saves a snapshot up to index {index}, which is ahead of its service.")},
    {"install", _("S{server} applies a snapshot up to index {index}.")},
    {"restore", _("The service of S{server} reads the saved snapshot, up to index {index}.")},
    // Failures.
    {"two-leaders", _("S{other} and S{server} were both the leader of term {term}")},
    {"different-commands",
     _("S{server} applied {text} at index {index}, where S{other} had applied {other_text}")},
    {"other-index",
     _("S{server} applied {text} at index {index}, but Start had returned index {count} for it")},
    {"out-of-order",
     _("S{server} sent index {index} on applyCh when the service expected index {count}")},
    {"old-snapshot", _("S{server} sent a snapshot up to index {index} on applyCh after index "
                       "{count}, so the service's state goes back")},
    {"other-snapshot", _("S{server} sent a snapshot with SnapshotIndex {index} on applyCh, but its "
                         "data ends at index {count}")},
    {"unknown-snapshot", _("S{server} sent a snapshot with SnapshotIndex {index} on applyCh, but "
                           "no service has made its {count} bytes of data")},
    {"unknown-saved-snapshot",
     _("no service has made the {count} bytes that S{server} saved as its snapshot")},
    {"no-leader", _("no leader was elected in {count} s of recovery; the highest term was {index} "
                    "before and {term} after")},
    {"no-stable-leader", _("in {count} s of recovery, the servers never agreed on one leader and "
                           "term for a second (new leaders: {index})")},
    {"no-agreement", _("after {count} s of recovery, the servers do not agree on a leader and a "
                       "term; GetState returns {text}")},
    {"no-commit", _("no new command was applied in {count} s of recovery (new leaders: {index})")},
    {"left-behind", _("after {count} s of recovery, S{server} has applied only up to index "
                      "{index}, while another server has applied new commands")},
    {"no-return", _("{text} on S{server} has not returned for {count} s")},
    {"panic", _("S{server} panicked: {text}")},
    {"fatal", _("Go ended the program with \"{text}\"")},
    {"exit", _("S{server} ended the program, as log.Fatal and os.Exit do")},
    {"exit-status", _("its process exited with status {count}")},
    {"spin", _("the solution used a second of CPU time in less than 50 ms of simulated time; a "
               "loop must sleep or wait")},
    {"much-memory", _("the solution used more than {count} MB of memory")},
    {"many-goroutines", _("the solution has {count} goroutines")},
    {"many-requests",
     _("the servers sent {count} RPCs within {index} s, the last of them {text} from S{server}")},
    {"no-handler", _("S{server} calls {text}, but there is no such method with an argument, a "
                     "pointer to a reply, and no result")},
    {"not-encodable", _("S{server} cannot transfer a {text}: {other_text}")},
    // Deviations and warnings.
    {"two-votes", _("S{server} voted for both S{other} and S{count} in term {term}")},
    {"two-votes-restart", _("S{server} voted for S{other} in term {term}, restarted, and voted for "
                            "S{count} in the same term")},
    {"few-votes", _("S{server} became the leader of term {term} with {count} of the {index} "
                    "required votes of that term, including its own")},
    {"leads-on", _("S{server} went from term {count} to term {term} and remained the leader")},
    {"keeps-term",
     _("S{server} accepted AppendEntries of term {term}, but stayed in term {count}")},
    {"accepts-stale", _("S{server} accepted {text} of term {term} when it was in term {count}")},
    {"votes-for-stale-log", _("S{server}, whose log ends at index/term {text}, voted in term "
                              "{term} for S{other}, whose log ends at {other_text}")},
    {"accepts-mismatch",
     _("S{server} replied with success, although it had no entry of term {term} at index {index}")},
    {"does-not-store", _("S{server} replied with success, but does not have the request's entry of "
                         "term {term} at index {index}")},
    {"truncates", _("S{server} deleted its entries from index {index} on, although none conflicted "
                    "with the request")},
    {"applies-unconfirmed", _("S{server} applied its entry of term {term} at index {index}, which "
                              "its leader S{other} does not have")},
    {"applies-minority",
     _("S{server} applied index {index} when only {count} of the servers had stored that entry")},
    {"applies-old-term", _("S{server} applied index {index}, an entry of the earlier term {term}, "
                           "before a majority had stored an entry of the current term")},
    {"forgets-term", _("S{server} had acted in term {term}, but restarted in term {count}")},
    {"forgets-entry", _("S{server} had acknowledged or applied its entry of term {term} at index "
                        "{index}, but restarted without it")},
    {"erases-snapshot",
     _("S{server} replaced its saved snapshot, up to index {index}, with an empty one")},
    {"entry-before-snapshot", _("S{server} saved a snapshot up to index {index}, but index {count} "
                                "reached applyCh without that snapshot before it")},
    {"entry-after-snapshot", _("S{server} sent a snapshot up to index {index} on applyCh, but did "
                               "not skip index {count}, which the snapshot covers")},
    {"snapshot-overtaken", _("S{server} saved a snapshot up to index {index}, but its service "
                             "reached index {count} before that snapshot arrived on applyCh")},
    {"same-retry", _("S{server} sent S{other} the same prevLogIndex, {index}, {count} times, "
                     "although the logs do not match there")},
    {"no-requests", _("no server has sent any RPC")},
    {"resumes", _("S{server} restarted and began to apply at index {index}, although a restarted "
                  "service needs all entries again")},
    {"busy-loop", _("the loop at {text} runs without sleeping or waiting")},
    {"unexported",
     _("the field {text} begins with a lower-case letter, so RPCs do not transfer it")},
    // Why a run has no verdict.
    {"clock-stopped", _("the simulated clock cannot advance while a goroutine waits in this way")},
    {"leftover-goroutines", _("the goroutines of crashed servers keep starting new ones")},
    {"long-trace", _("the trace of the run is longer than {text} MB")},
    {"too-slow", _("the run used more than {count} s of CPU time")},
    {"blocked", _("the run did not end within {text} s")},
    {"signal", _("its process was terminated by signal {text}")},
    {"no-method", _("this stage needs the method {text}")},
    {"foreign-end", _("the solution calls a ClientEnd that is not one of its peers")},
    {"bad-step", _("the saved run has the unknown step {text}")},
    {"harness-error", _("the simulation cannot run this solution: {text}")},
};

struct LabRule {
    std::string_view key;
    MsgId source;
    MsgId text;
};

constexpr LabRule kLabRules[] = {
    {"one-vote", _("Figure 2, RequestVote, §5.2"),
     _("A server votes for at most one candidate in each term, counting its vote for itself.")},
    {"persist-vote", _("Figure 2, persistent state and RequestVote"),
     _("A server votes for at most one candidate in each term, even across a crash: currentTerm "
       "and votedFor are persisted before a message depends on them.")},
    {"persist", _("Figure 2, persistent state"),
     _("currentTerm, votedFor and the log are persisted before anything depends on them, and are "
       "reloaded on restart.")},
    {"majority-vote", _("Figure 2, Candidates, votes"),
     _("A candidate becomes the leader with votes from a majority of all servers in its current "
       "term.")},
    {"timeout", _("Figure 2, Followers"),
     _("A follower that hears from no leader within its election timeout starts an election.")},
    {"higher-term", _("Figure 2, All Servers, terms"),
     _("A server that sees a higher term in a request or reply adopts it and becomes a follower.")},
    {"stale-term", _("Figure 2, rule 1 of both RPCs"),
     _("A server rejects a request whose term is lower than its currentTerm.")},
    {"up-to-date", _("Figure 2, RequestVote, §5.4.1"),
     _("A server votes only for a log that is at least as up-to-date as its own: it compares the "
       "last terms first, then the lengths.")},
    {"consistency-check", _("Figure 2, AppendEntries, rule 2"),
     _("AppendEntries fails, even without entries, unless the log has an entry of prevLogTerm at "
       "prevLogIndex.")},
    {"append", _("Figure 2, AppendEntries, rules 3 and 4"),
     _("A follower deletes entries from the first conflict (same index, different term) on, and no "
       "others. It then appends the entries that it lacks.")},
    {"follower-commit", _("Figure 2, AppendEntries, rule 5"),
     _("A follower's commitIndex does not pass the last entry that the request has confirmed.")},
    {"majority-commit", _("Figure 2, Leaders, matchIndex"),
     _("A leader commits an entry only when a majority of all servers has it. matchIndex counts "
       "only what a follower has acknowledged in the current term.")},
    {"commit-term", _("Figure 2, Leaders, and Figure 8"),
     _("A leader commits by counting replicas only for entries of its current term. Earlier "
       "entries are committed with them.")},
    {"retry", _("Figure 2, Leaders, nextIndex"),
     _("When AppendEntries fails because the logs do not match, the leader lowers nextIndex and "
       "retries.")},
    {"apply", _("Figure 2, All Servers, lastApplied"),
     _("A server applies each committed entry once, in log order, continuing after the last "
       "snapshot that the service has received.")},
    {"install", _("§7 and Figure 13"),
     _("A snapshot may only advance the service's state, never move it back.")},
    {"snapshot-order", _("§7 and Figure 13"),
     _("A snapshot takes the place of the entries that it covers: the service receives none of "
       "them after it, and no later entry before it. Separate goroutines that send on applyCh can "
       "overtake each other.")},
    {"keep-snapshot", _("§7"),
     _("A server keeps its latest snapshot in stable storage, together with the log that follows "
       "it.")},
};

struct LabFailureKind {
    std::string_view key;
    const char* category;
    MsgId name;
    bool in_figure_3 = false;
};

constexpr LabFailureKind kLabFailureKinds[] = {
    {"election-safety", "safety", _("Election Safety"), true},
    {"state-machine-safety", "safety", _("State Machine Safety"), true},
    {"start-index", "safety", _("Index of Start")},
    {"apply-order", "safety", _("Apply order")},
    {"snapshot", "safety", _("Snapshot contents")},
    {"liveness", "liveness", _("Liveness")},
    {"deadlock", "liveness", _("Deadlock")},
    {"spin", "program", _("Busy loop")},
    {"flood", "program", _("Flood")},
    {"memory", "program", _("Memory limit")},
    {"rpc", "program", _("Invalid RPC")},
    {"exit", "program", _("Program exit")},
    {"panic", "program", _("Panic")},
    {"warning", "warning", _("Warning")},
};

// Returns null if the table has no such row.
template <typename Row, std::size_t kRows>
const Row* LabRow(const Row (&table)[kRows], const std::string& key) {
    const Row* const row = std::ranges::find(table, key, &Row::key);
    return row == std::end(table) ? nullptr : row;
}

// Returns "" for a sentence that is not shown.
std::string FormatLabSentence(const Json& sentence, Language language) {
    const LabSentence* const row = LabRow(kLabSentences, sentence.value("say", ""));
    if (row == nullptr) return "";
    const auto number = [&](const char* name) {
        return raft::FormatArg(name, sentence.value(name, std::int64_t{0}));
    };
    const auto text_argument = [&](const char* name) {
        std::string text = sentence.value(name, "");
        std::ranges::replace_if(
            text, [](unsigned char c) { return c < ' '; }, ' ');
        return raft::FormatArg(name, LocalizedText(std::move(text)));
    };
    return FormatText(row->text,
                      {number("server"), number("other"), number("term"), number("index"),
                       number("count"), text_argument("text"), text_argument("other_text")})
        .In(language);
}

// Lists the "stacks" of a failure or result.
std::string LabStacksText(const Json& parent_json) {
    std::string text;
    for (const Json& stack : parent_json.value("stacks", Json::array())) {
        const int count = stack.value("count", 1);
        text += "  goroutine [" + stack.value("state", "") + "]" +
                (count > 1 ? " x " + std::to_string(count) : "") + "\n";
        for (const std::string& frame : stack.value("frames", std::vector<std::string>()))
            text += "    " + frame + "\n";
    }
    return text;
}

class LabReporter {
  public:
    LabReporter(const LabFinding& finding, Language language)
        : finding_(finding), language_(language) {}

    [[nodiscard]] LabReport Report() const {
        return {.category = kind_.category,
                .failure_name = kind_.name,
                .detail = Say(failure_["detail"]),
                .rule_citation = rule_ == nullptr ? MsgId() : rule_->source,
                .text = Heading() + "\n" + Timeline() + Verdict() + Repeatability(),
                .json_trace = JsonTrace()};
    }

  private:
    [[nodiscard]] std::string Say(const Json& sentence) const {
        return FormatLabSentence(sentence, language_);
    }
    [[nodiscard]] std::string LineOf(const MsgId& pattern, raft::FormatArgs args = {}) const {
        return FormatText(pattern, args).In(language_) + "\n";
    }
    [[nodiscard]] raft::FormatArg Clause(const char* name, const Json& sentence) const {
        return {name, LocalizedText(Say(sentence))};
    }

    [[nodiscard]] std::string Heading() const {
        std::string text =
            LineOf(is_warning_ ? _("{stage}: seed {seed} has a warning, with {servers} servers.")
                               : _("{stage}: seed {seed} fails, with {servers} servers."),
                   {{"stage", NameOf(plan_.stage)},
                    {"seed", plan_.seed},
                    {"servers", plan_.server_count}});
        if (plan_.server_count < finding_.original_server_count) {
            text +=
                LineOf(_("The cluster was shrunk from {all} servers to {needed}."),
                       {{"all", finding_.original_server_count}, {"needed", plan_.server_count}});
        }
        if (plan_.steps->size() < finding_.original_step_count) {
            text += LineOf(
                _("Its plan of faults and commands was shrunk from {all} steps to {needed}."),
                {{"all", finding_.original_step_count}, {"needed", plan_.steps->size()}});
        }
        return text;
    }

    struct Event {
        Json sentence{};
        const char* margin = nullptr;  // Not null if the event is cited.
    };

    // Returns the events of the timeline by their order.
    [[nodiscard]] std::map<int, Event> Events() const {
        std::map<int, Event> events;
        const auto add = [&](const Json& sentence, const char* margin) {
            if (sentence.is_object() && !Say(sentence).empty())
                events[sentence.value("order", 0)] = {sentence, margin};
        };
        std::istringstream lines(finding_.run.trace_lines);
        for (std::string line; std::getline(lines, line);) {
            if (line.starts_with("say ")) add(Json::parse(line.substr(4), nullptr, false), nullptr);
        }
        for (const Json& cited : failure_.value("cited", Json::array())) add(cited, "  ");
        for (const Json& cited : cause_.value("cited", Json::array())) add(cited, ">>");
        return events;
    }

    // Of a long run, shows the settings, the cited events and the end. A recovery phase that stalls
    // only repeats itself, so then the end is the start of that phase.
    [[nodiscard]] std::string Timeline() const {
        constexpr std::size_t kLastEvents = 45;
        constexpr std::size_t kStalledEvents = 8;
        const std::map<int, Event> events = Events();
        std::size_t end = events.size();
        std::size_t position = 0;
        for (const auto& [order, event] : events) {
            position += 1;
            if (kind_.category == std::string_view("liveness") &&
                event.sentence.value("say", "").starts_with("recovery"))
                end = std::min(position + kStalledEvents, events.size());
        }
        std::string text;
        position = 0;
        for (const auto& [order, event] : events) {
            const double time_seconds = event.sentence.value("at", 0.0);
            position += 1;
            if ((position > end || position + kLastEvents <= end) && event.margin == nullptr &&
                time_seconds > 0) {
                if (!text.ends_with("...\n")) text += "    ...\n";
                continue;
            }
            std::array<char, 32> label{};
            std::snprintf(label.data(), label.size(), "%s%7.3f s  ",
                          event.margin == nullptr ? "  " : event.margin, time_seconds);
            text += label.data() + Say(event.sentence) + "\n";
        }
        return text.empty() ? "" : text + "\n";
    }

    [[nodiscard]] std::string WarningHeadline() const {
        return FormatText(_("Warning: {detail}."), {Clause("detail", failure_["detail"])})
            .In(language_);
    }

    [[nodiscard]] std::string Verdict() const {
        std::string text =
            is_warning_ ? WarningHeadline() + "\n"
                        : LineOf(_("FAILED. {name}: {detail}."),
                                 {{"name", kind_.name}, Clause("detail", failure_["detail"])});
        text += LabStacksText(failure_);
        if (failure_.contains("last_lock")) {
            text += LineOf(_("The server's last successful Lock was at {place}."),
                           {{"place", failure_.value("last_lock", "")}});
        }
        const std::string& output = finding_.run.solution_output;
        if (kind_.key == "exit" && output.size() > 1) {
            text += LineOf(_("Its last output: {text}"),
                           {{"text", output.substr(0, output.size() - 1)
                                         .substr(output.rfind('\n', output.size() - 2) + 1)}});
        }
        if (rule_ == nullptr) {
            if (is_warning_ || failure_.contains("stacks") ||
                kind_.category == std::string_view("program"))
                return text + Warning();
            return text + LineOf(_("The run does not show which rule of the paper was broken.")) +
                   Warning();
        }
        text += Cause() + LineOf(_("The rule ({section}): {rule}"),
                                 {{"section", rule_->source}, {"rule", rule_->text}});
        if (cause_.value("fields", "").empty()) return text;
        return text + LineOf(_("This diagnosis reads the fields {fields} as the paper's."),
                             {{"fields", LocalizedText(cause_.value("fields", ""))}});
    }

    [[nodiscard]] std::string Cause() const {
        if (!cause_.contains("what")) return "";
        std::array<char, 32> time{};
        std::snprintf(time.data(), time.size(), "%.3f", cause_["what"].value("at", 0.0));
        return LineOf(_("Likely cause, at {time} s: {cause}."),
                      {{"time", time.data()}, Clause("cause", cause_["what"])});
    }

    [[nodiscard]] std::string Warning() const {
        if (!finding_.run.result.contains("warning")) return "";
        return LineOf(_("In the same run, {warning}."),
                      {Clause("warning", finding_.run.result["warning"])});
    }

    [[nodiscard]] std::string Repeatability() const {
        if (is_warning_) {
            return LineOf(finding_.is_reproducible ? _("A second run gave the same warning.")
                                                   : _("This warning may not repeat."));
        }
        if (finding_.is_reproducible) return LineOf(_("A second run failed in the same way."));
        return LineOf(finding_.run.trace_lines.empty()
                          ? _("The failure did not occur again, so its events were not recorded.")
                          : _("This run is recorded as it happened, and may not repeat."));
    }

    // Adds the title, the captions and the verdict to the harness's trace.
    [[nodiscard]] std::string JsonTrace() const {
        const LocalizedText title =
            FormatText(_("Seed {seed}: {name}"), {{"seed", plan_.seed}, {"name", kind_.name}});
        std::string trace = ToJsonLine({{"at", 0}, {"test", title.In(language_)}}) + "\n";
        double now = 0;
        const auto add = [&](Json line, double at) {
            now = std::max(now, at);
            line["at"] = now;
            trace += ToJsonLine(line) + "\n";
        };
        for (std::uint32_t id = 0; id < plan_.server_count && finding_.run.trace_lines.empty();
             ++id)
            add({{"server", id}, {"term", 0}, {"role", "follower"}}, 0);
        std::string cause = Cause();
        const auto add_cause_before = [&](double at) {
            if (cause.empty() || cause_["what"].value("at", 0.0) + 1e-6 > at) return;
            cause.pop_back();
            add({{"note", std::exchange(cause, "")}}, cause_["what"].value("at", 0.0));
        };
        std::istringstream lines(finding_.run.trace_lines);
        for (std::string line; std::getline(lines, line);) {
            Json event = Json::parse(line.substr(line.find(' ')), nullptr, false);
            if (!event.is_object()) continue;
            const double time_seconds = event.value("at", 0.0);
            const std::string key = event.value("say", "");
            add_cause_before(time_seconds);
            if (key.empty()) {
                add(std::move(event), time_seconds);
            } else if (key == "start") {
                add({{"server", event["server"]}, {"note", Say(event)}}, time_seconds);
            } else if (key.starts_with("recovery")) {
                add({{"note", Say(event)}}, time_seconds);
            }
        }
        const double end = std::max(now, failure_["detail"].value("at", 0.0));
        add_cause_before(end + 1);
        if (is_warning_) {
            add({{"note", WarningHeadline()}}, end);
            add({{"verdict", "pass"}}, end);
            return trace;
        }
        Json verdict{{"verdict", "fail"}, {"text", Say(failure_["detail"])}};
        if (kind_.in_figure_3) verdict["property"] = kind_.name.english();
        add(std::move(verdict), end);
        return trace;
    }

    const LabFinding& finding_;
    Language language_;
    const LabPlan& plan_ = finding_.run.plan;
    const Json& failure_ = finding_.run.result["failure"];
    const LabFailureKind& kind_ = *LabRow(kLabFailureKinds, finding_.run.failure_kind());
    const bool is_warning_ = kind_.key == "warning";
    // The harness looks for a cause only in a traced run.
    const Json cause_ =
        finding_.run.trace_lines.empty() ? Json::object() : failure_.value("cause", Json::object());
    const LabRule* rule_ = LabRow(kLabRules, cause_.value("rule", ""));
};

}  // namespace

LabReport ReportLabFinding(const LabFinding& finding, Language language) {
    return LabReporter(finding, language).Report();
}

std::string LabNotice(const LabRun& run, const char* key, Language language) {
    if (!run.result.contains(key)) return "";
    return "  " + FormatLabSentence(run.result[key], language) + "\n" + LabStacksText(run.result);
}

}  // namespace app::lab_tester
