// The text of Raft's rules, and how each injectable bug alters it.
#include <algorithm>
#include <iterator>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/explain/rules/rules.h"
#include "raft/sim/script/bug_table.h"

namespace raft::explain {

namespace {

constexpr RuleSpec kRuleSpecs[] = {
    {Rule::kApply,
     "apply",
     "",
     _("Apply the entries up to commitIndex, in log order"),
     {2, "§5.3"}},
    {Rule::kAdoptTerm,
     "adopt-term",
     "",
     _("On seeing a higher term, adopt it and become a follower"),
     {2, "§5.1"}},
    {Rule::kIgnoreStaleReply,
     "ignore-stale-reply",
     "",
     _("Ignore a reply from an earlier term"),
     {0, "", "§B.2"}},
    {Rule::kCompact,
     "compact",
     "",
     _("To compact the log, replace applied entries with a snapshot"),
     {12, "§7"}},

    {Rule::kRespond,
     "respond",
     "",
     _("Answer the requests of candidates and leaders"),
     {2, "§5.2"}},
    {Rule::kResetOnLeader,
     "reset-on-leader",
     "",
     _("Reset the election timer on hearing from the current leader"),
     {2, "§5.2"}},
    {Rule::kResetOnVote,
     "reset-on-vote",
     "",
     _("Reset it on granting a vote, but not on rejecting one"),
     {2, "§5.2"}},
    {Rule::kFollowerTimeout,
     "follower-timeout",
     "",
     _("If the election timer expires, become a candidate"),
     {2, "§5.2"}},

    {Rule::kStartElection,
     "start-election",
     "",
     _("Start an election: increment currentTerm and vote for self"),
     {2, "§5.2"}},
    {Rule::kRandomTimeout,
     "random-timeout",
     "",
     _("Reset the election timer to a random timeout"),
     {2, "§5.2"}},
    {Rule::kRequestVotes,
     "request-votes",
     "",
     _("Send RequestVote to the other voters"),
     {2, "§5.2"}},
    {Rule::kWinElection,
     "win-election",
     "",
     _("With votes from a majority, become leader"),
     {2, "§5.2"}},
    {Rule::kYieldToLeader,
     "yield-to-leader",
     "",
     _("On hearing from this term's leader, become a follower"),
     {2, "§5.2"}},
    {Rule::kCandidateTimeout,
     "candidate-timeout",
     "",
     _("If the election timer expires first, start a new election"),
     {2, "§5.2"}},

    {Rule::kHeartbeat,
     "heartbeat",
     "",
     _("Send heartbeats once elected, then periodically"),
     {2, "§5.2"}},
    {Rule::kInitProgress,
     "init-progress",
     "",
     _("Start with nextIndex = last index + 1 and matchIndex = 0"),
     {2, "§5.3"}},
    {Rule::kNoop, "noop", "", _("Append a no-op, to have an entry of the current term"), {0, "§8"}},
    {Rule::kAppendCommand,
     "append-command",
     "",
     _("Append a client's command; reply once it is applied"),
     {2, "§5.3"}},
    {Rule::kReplicate,
     "replicate",
     "",
     _("Send each follower the entries from its nextIndex on"),
     {2, "§5.3"}},
    {Rule::kOnSuccess,
     "on-success",
     "",
     _("On success, update its matchIndex and nextIndex"),
     {2, "§5.3"}},
    {Rule::kOnMismatch,
     "on-mismatch",
     "",
     _("On a log mismatch, lower its nextIndex and retry"),
     {2, "§5.3"}},
    {Rule::kSendSnapshot,
     "send-snapshot",
     "",
     _("If an entry that it needs is compacted, send a snapshot"),
     {0, "§7"}},
    {Rule::kFindMajority,
     "find-majority",
     "",
     _("Find an N > commitIndex that a majority has stored"),
     {2, "§5.3"}},
    {Rule::kCommit, "commit", "", _("Commit up to N if log[N].term = currentTerm"), {2, "§5.4.2"}},

    {Rule::kVoteTerm, "vote-term", "1", _("Require term ≥ currentTerm, or reject"), {2, "§5.1"}},
    {Rule::kVotedFor,
     "voted-for",
     "2a",
     _("Require that votedFor is null or this candidate"),
     {2, "§5.2"}},
    {Rule::kUpToDate,
     "up-to-date",
     "2b",
     _("Require a log at least as up-to-date: compare the last terms, then the last indexes"),
     {2, "§5.4.1"}},
    {Rule::kGrantVote, "grant-vote", "2c", _("If all of these hold, grant the vote"), {2, "§5.2"}},

    {Rule::kAppendTerm,
     "append-term",
     "1",
     _("Require term ≥ currentTerm, or reject"),
     {2, "§5.1"}},
    {Rule::kConsistencyCheck,
     "consistency-check",
     "2",
     _("Require log[prevLogIndex].term = prevLogTerm, or reject"),
     {2, "§5.3"}},
    {Rule::kDeleteConflict,
     "delete-conflict",
     "3",
     _("Delete a conflicting entry and all entries after it"),
     {2, "§5.3"}},
    {Rule::kAppendNew, "append-new", "4", _("Append the entries that are new"), {2, "§5.3"}},
    {Rule::kFollowCommit,
     "follow-commit",
     "5",
     _("Raise commitIndex to leaderCommit, but not past this request's last entry"),
     {2, "§5.3"}},

    {Rule::kSnapshotTerm,
     "snapshot-term",
     "1",
     _("Require term ≥ currentTerm, or reject"),
     {13, "§7"}},
    {Rule::kFirstChunk, "first-chunk", "2", _("If offset is 0, start a new snapshot"), {13, "§7"}},
    {Rule::kWriteChunk, "write-chunk", "3", _("Store the chunk at its offset"), {13, "§7"}},
    {Rule::kAwaitChunks,
     "await-chunks",
     "4",
     _("Unless this is the last chunk, reply and wait"),
     {13, "§7"}},
    {Rule::kSaveSnapshot,
     "save-snapshot",
     "5",
     _("Save the snapshot in place of any older one"),
     {13, "§7"}},
    {Rule::kKeepLog,
     "keep-log",
     "6",
     _("If the log has the snapshot's last entry, keep what follows it"),
     {13, "§7"}},
    {Rule::kDiscardLog, "discard-log", "7", _("Otherwise discard the whole log"), {13, "§7"}},
    {Rule::kLoadSnapshot,
     "load-snapshot",
     "8",
     _("Load the snapshot's state and configuration"),
     {13, "§7"}},

    {Rule::kPersist, "persist", "", _("Keep currentTerm, votedFor and the log on disk"), {2}},
    {Rule::kReplyAfterWrite,
     "reply-after-write",
     "",
     _("Reply to an RPC only once changes to them are on disk"),
     {2}},
    {Rule::kCrash,
     "crash",
     "",
     _("A crash loses all volatile state, such as the role and commitIndex"),
     {2}},
    {Rule::kRestart,
     "restart",
     "",
     _("Restart as a follower, with the state on disk"),
     {0, "§5.2"}},
    {Rule::kStopOnFailedWrite,
     "stop-on-failed-write",
     "",
     _("If a disk write fails, stop (not in the paper)"),
     {}},
    {Rule::kCheckDisk,
     "check-disk",
     "",
     _("On restart, discard a torn write, but refuse to start if synced data is lost (not in the "
       "paper)"),
     {}},

    {Rule::kRedirect,
     "redirect",
     "",
     _("Only the leader accepts commands; other servers refer the client to it"),
     {0, "§8"}},
    {Rule::kRetry,
     "retry",
     "",
     _("A client may retry a command; in a session, the retry has the same serial number"),
     {0, "§8"}},
    {Rule::kSessionExpired,
     "session-expired",
     "",
     _("When applying a command, reject it if its session has expired"),
     {0, "", "§6.3"}},
    {Rule::kDuplicate,
     "duplicate",
     "",
     _("Skip it if its serial number was already executed"),
     {0, "§8"}},
    {Rule::kExecute,
     "execute",
     "",
     _("Otherwise execute it, and save its serial number and result"),
     {0, "§8"}},

    {Rule::kAskPreVotes,
     "ask-pre-votes",
     "",
     _("Before incrementing currentTerm, ask for pre-votes"),
     {0, "", "§9.6"}},
    {Rule::kStaleLeader, "stale-leader", "",
     _("Without CheckQuorum, adopt a PreVote sender's currentTerm if it exceeds the leader's")},
    {Rule::kStickiness,
     "stickiness",
     "",
     _("While a leader may be active, reject PreVote; with CheckQuorum, also ignore RequestVote"),
     {0, "", "§4.2.3"}},
    {Rule::kAnswerPreVote,
     "answer-pre-vote",
     "",
     _("Otherwise answer PreVote like RequestVote, but change no state"),
     {0, "", "§9.6"}},
    {Rule::kWinPreVote,
     "win-pre-vote",
     "",
     _("With pre-votes from a majority, start an election"),
     {0, "", "§9.6"}},
    {Rule::kCheckQuorum,
     "check-quorum",
     "",
     _("CheckQuorum: a leader steps down if it stops hearing from a majority"),
     {0, "", "§6.2"}},

    {Rule::kStartTransfer,
     "start-transfer",
     "",
     _("The leader stops accepting commands and brings the target's log up to date"),
     {0, "", "§3.10"}},
    {Rule::kSendTimeoutNow,
     "send-timeout-now",
     "",
     _("Once the target has the whole log, send it TimeoutNow"),
     {0, "", "§3.10"}},
    {Rule::kOnTimeoutNow,
     "on-timeout-now",
     "",
     _("On TimeoutNow, the target starts an election immediately"),
     {0, "", "§3.10"}},
    {Rule::kAbortTransfer,
     "abort-transfer",
     "",
     _("Abort a transfer that takes longer than an election timeout"),
     {0, "", "§3.10"}},

    {Rule::kReadAfterCommit,
     "read-after-commit",
     "1",
     _("The leader waits until an entry of its term is committed"),
     {0, "", "§6.4"}},
    {Rule::kSetReadIndex, "set-read-index", "2", _("Set readIndex = commitIndex"), {0, "", "§6.4"}},
    {Rule::kConfirmLeadership,
     "confirm-leadership",
     "3",
     _("Confirm leadership: a majority must reply to a new heartbeat"),
     {0, "", "§6.4"}},
    {Rule::kServeRead,
     "serve-read",
     "4",
     _("Once lastApplied reaches readIndex, answer the read"),
     {0, "", "§6.4"}},
    {Rule::kFollowerRead,
     "follower-read",
     "",
     _("A follower asks the leader for readIndex, then does step 4"),
     {0, "", "§6.4"}},

    {Rule::kLeaseLength,
     "lease-length",
     "",
     _("A heartbeat that a majority answers starts a lease of election timeout / clock drift "
       "bound"),
     {0, "", "§6.4.1"}},
    {Rule::kLeaseRead,
     "lease-read",
     "",
     _("The leader serves reads without a new heartbeat only while its lease is valid"),
     {0, "", "§6.4.1"}},
    {Rule::kFollowerLease, "follower-lease", "",
     _("With follower leases, a follower serves reads while it holds a lease from the leader")},
    {Rule::kAwaitLeaseHolders, "await-lease-holders", "",
     _("The leader then commits an entry only once every lease holder has it")},

    {Rule::kOneChange,
     "one-change",
     "",
     _("The leader makes one change at a time"),
     {0, "", "§4.1"}},
    {Rule::kChangeAfterCommit, "change-after-commit", "",
     _("It first commits an entry of its own term")},
    {Rule::kCatchUp,
     "catch-up",
     "",
     _("A new server catches up as a learner before it votes"),
     {0, "§6"}},
    {Rule::kAppendJoint,
     "append-joint",
     "",
     _("Append C_old,new, which needs a majority of both C_old and C_new"),
     {11, "§6"}},
    {Rule::kAppendNewConfiguration,
     "append-new-configuration",
     "",
     _("Append C_new once C_old,new is committed, or directly in a single-server change"),
     {0, "§6", "§4.1"}},
    {Rule::kUseLatestConfiguration,
     "use-latest-configuration",
     "",
     _("A server uses the latest configuration in its log, committed or not"),
     {0, "§6"}},
    {Rule::kRemovedLeader,
     "removed-leader",
     "",
     _("A removed leader steps down once C_new is committed"),
     {0, "§6"}},
};

// `RulesOf` indexes the table by enumerator.
static_assert(std::size(kRuleSpecs) == kRuleCount &&
              std::ranges::adjacent_find(kRuleSpecs, std::ranges::greater_equal{},
                                         &RuleSpec::rule) == std::end(kRuleSpecs));

constexpr RuleSpec kPipeliningRules[] = {
    {Rule::kReplicate,
     "replicate",
     "",
     _("Send each follower the entries from its nextIndex on. Pipelining extension: once the logs "
       "match, advance nextIndex when sending"),
     {0, "", "§10.2.2"},
     true},
    {Rule::kOnSuccess,
     "on-success",
     "",
     _("On success, update its matchIndex and keep nextIndex above it"),
     {0, "", "§10.2.2"},
     true},
};

constexpr RuleHandler kRuleHandlers[] = {
    {"all-servers", _("Rules for all servers"), Rule::kApply, Rule::kCompact, {2}},
    {"follower", _("Follower rules"), Rule::kRespond, Rule::kFollowerTimeout, {2, "§5.2"}},
    {"candidate", _("Candidate rules"), Rule::kStartElection, Rule::kCandidateTimeout, {2, "§5.2"}},
    {"leader", _("Leader rules"), Rule::kHeartbeat, Rule::kCommit, {2}},
    {"request-vote", _("Receiving RequestVote"), Rule::kVoteTerm, Rule::kGrantVote, {2}},
    {"append-entries", _("Receiving AppendEntries"), Rule::kAppendTerm, Rule::kFollowCommit, {2}},
    {"install-snapshot",
     _("Receiving InstallSnapshot"),
     Rule::kSnapshotTerm,
     Rule::kLoadSnapshot,
     {13, "§7"}},
    {"persistent-state", _("Persistent state", "rules"), Rule::kPersist, Rule::kCheckDisk, {2}},
    {"client-sessions",
     _("Clients and sessions", "rules"),
     Rule::kRedirect,
     Rule::kExecute,
     {0, "§8"}},
    {"pre-vote",
     _("Pre-vote and CheckQuorum", "rules"),
     Rule::kAskPreVotes,
     Rule::kCheckQuorum,
     {},
     true},
    {"transfer",
     _("Leadership transfer", "rules"),
     Rule::kStartTransfer,
     Rule::kAbortTransfer,
     {0, "", "§3.10"},
     true},
    {"read-index",
     _("ReadIndex reads", "rules"),
     Rule::kReadAfterCommit,
     Rule::kFollowerRead,
     {0, "", "§6.4"},
     true},
    {"lease", _("Lease reads", "rules"), Rule::kLeaseLength, Rule::kAwaitLeaseHolders, {}, true},
    {"membership",
     _("Membership changes", "rules"),
     Rule::kOneChange,
     Rule::kRemovedLeader,
     {},
     true},
};

constexpr RuleField kStateFields[] = {
    {"currentTerm", _("the highest term seen; initially 0")},
    {"votedFor", _("who has this server's vote in currentTerm, or null")},
    {"log[]", _("entries from index 1, each with a command and a term")},
    {"commitIndex", _("the last entry known to be committed; initially 0")},
    {"lastApplied", _("the last entry applied; initially 0")},
    {"nextIndex[]", _("on a leader, the next entry to send to each server")},
    {"matchIndex[]", _("on a leader, the last entry known to be on each server")},
};

constexpr RuleField kRequestVoteFields[] = {
    {"term, candidateId", _("the candidate's term and id")},
    {"lastLogIndex, lastLogTerm", _("its last entry")},
    {"→ term, voteGranted", _("the voter's term, and its decision")},
};

constexpr RuleField kAppendEntriesFields[] = {
    {"term, leaderId", _("the leader's term and id")},
    {"prevLogIndex, prevLogTerm", _("the entry just before the new ones")},
    {"entries[]", _("the new entries; none in a heartbeat")},
    {"leaderCommit", _("the leader's commitIndex")},
    {"→ term, success", _("the follower's term, and whether steps 1 and 2 passed")},
};

constexpr RuleField kProgressFormulas[] = {
    {"matchIndex", _("on success, max(matchIndex, prevLogIndex + number of entries) of the request "
                     "that was answered")},
    {"nextIndex", _("on success, matchIndex + 1")},
};

std::span<const RuleField> FieldsOf(const RuleHandler& handler) {
    if (handler.first_rule == Rule::kPersist) return kStateFields;
    if (handler.first_rule == Rule::kVoteTerm) return kRequestVoteFields;
    if (handler.first_rule == Rule::kAppendTerm) return kAppendEntriesFields;
    return {};
}

}  // namespace

std::span<const RuleHandler> RuleHandlers() {
    return kRuleHandlers;
}

const RuleHandler* FindRuleHandler(std::string_view id) {
    const auto* const found = std::ranges::find(kRuleHandlers, id, &RuleHandler::id);
    return found == std::end(kRuleHandlers) ? nullptr : found;
}

const RuleHandler& HandlerOf(Rule rule) {
    return *std::ranges::lower_bound(kRuleHandlers, rule, {}, &RuleHandler::last_rule);
}

std::vector<RuleSpec> RulesOf(const RuleHandler& handler, bool pipelining) {
    std::vector<RuleSpec> rules(std::begin(kRuleSpecs) + static_cast<int>(handler.first_rule),
                                std::begin(kRuleSpecs) + static_cast<int>(handler.last_rule) + 1);
    if (!pipelining) return rules;
    for (const RuleSpec& replacement : kPipeliningRules) {
        const auto replaced = std::ranges::find(rules, replacement.rule, &RuleSpec::rule);
        if (replaced != rules.end()) *replaced = replacement;
    }
    return rules;
}

std::vector<RuleBox> RuleBoxes() {
    std::vector<RuleBox> boxes;
    RuleBox rest{"not-in-figure-2", _("Not in Figure 2"), {}, kProgressFormulas};
    for (const RuleHandler& handler : kRuleHandlers) {
        const bool has_state = handler.first_rule == Rule::kPersist;
        RuleBox box{handler.id, has_state ? _("State", "rules") : handler.name, handler.citation,
                    FieldsOf(handler)};
        for (const RuleSpec& rule : RulesOf(handler, /*pipelining=*/false)) {
            const bool is_missing =
                handler.citation.figure_number == 2 && rule.citation.figure_number != 2;
            (is_missing ? rest : box).rules.push_back(rule);
        }
        boxes.insert(has_state ? boxes.begin() : boxes.end(), std::move(box));
    }
    const auto others = std::stable_partition(boxes.begin(), boxes.end(), [](const RuleBox& box) {
        return box.citation.figure_number == 2;
    });
    boxes.insert(others, std::move(rest));
    return boxes;
}

std::span<const RuleEdit> RuleEdits() {
    static const std::vector<RuleEdit> kEdits = [] {
        std::vector<RuleEdit> edits;
        for (const BugSpec& spec : BugSpecs()) {
            for (const BugEdit& edit : spec.rule_edits) {
                const auto* const row = std::ranges::find(kRuleSpecs, edit.rule_id, &RuleSpec::id);
                if (row == std::end(kRuleSpecs))
                    ReadDataFile("bugs.json").At(spec.name).Fail("unknown rule " + edit.rule_id);
                edits.push_back({spec.bug, row->rule, edit.replacement_text});
            }
        }
        return edits;
    }();
    return kEdits;
}

std::string Cite(const RuleSource& source, Language language) {
    std::string text;
    const auto add = [&](const std::string& part) { text += text.empty() ? part : ", " + part; };
    if (source.figure_number != 0)
        add(FormatText(_("Figure {number}"), {{"number", source.figure_number}}).In(language));
    if (*source.paper_section != '\0') add(source.paper_section);
    if (*source.dissertation_section != '\0') {
        add(FormatText(_("Dissertation {section}"), {{"section", source.dissertation_section}})
                .In(language));
    }
    return text;
}

}  // namespace raft::explain
