// Finds deviations from Raft by differential testing: the reference node is put in the same state
// as the server under test and given the same message.
//
// Choices that the paper leaves open are not deviations: when to send, how much, and when to apply.
// Section numbers here refer to the Raft paper, which is what course labs use.
#include <algorithm>
#include <bit>
#include <functional>

#include "app/blackbox/test_run.h"
#include "raft/protocol/commit.h"
#include "raft/sim/cluster/print.h"

namespace app::blackbox {

namespace {

constexpr MsgId kRuleOfStaleTerms =
    _("A server rejects a request from an earlier term without changing its state.");
constexpr MsgId kRuleOfTheDisk =
    _("A server persists currentTerm, votedFor and its log before it sends a message that depends "
      "on them, and reloads them on restart.");
constexpr MsgId kRuleOfOneVote =
    _("In each term, a server votes only for the first candidate whose log is at least as "
      "up-to-date. Only a higher term clears votedFor.");
constexpr MsgId kRuleOfPrev =
    _("An AppendEntries of the current term, even an empty one, succeeds if and only if the entry "
      "at prevLogIndex has term prevLogTerm.");

class TurnJudge {
  public:
    using Verdict = std::optional<Deviation>;

    explicit TurnJudge(const TestRun& test_run) : test_run_(test_run) {
        if (!turn_.message) return;
        const auto& known = test_run.posted()[*turn_.message].message.known;
        if (known) message_ = &*known;
    }

    [[nodiscard]] Verdict Judge() const {
        Verdict hindering;
        for (const auto rule :
             {&TurnJudge::Terms, &TurnJudge::Vote, &TurnJudge::Election, &TurnJudge::Append,
              &TurnJudge::Install, &TurnJudge::Commit, &TurnJudge::Requests, &TurnJudge::Disk}) {
            Verdict verdict = (this->*rule)();
            if (verdict && verdict->unsafe) return verdict;
            if (verdict && !hindering) hindering = verdict;
        }
        return hindering;
    }

  private:
    template <class Body>
    [[nodiscard]] const Body* Got() const {
        return message_ == nullptr ? nullptr : std::get_if<Body>(&message_->body);
    }

    template <class Body>
    [[nodiscard]] const Body* Replied() const {
        for (const SentMessage& sent : turn_.output->send) {
            if (!sent.known || sent.to != message_->from) continue;
            if (const auto* const body = std::get_if<Body>(&sent.known->body)) return body;
        }
        return nullptr;
    }

    // With commit index 0, the reference node takes no shortcuts and decides as Figure 2 does.
    [[nodiscard]] raft::Node Ours() const {
        return MakeReferenceNode(turn_.server, test_run_.plan().servers, before_, 0);
    }

    template <class Judged>
    Judged StepOf(raft::Node& ours) const {
        ours.Step(*message_);
        raft::Ready ready;
        ours.TakeReady(ready);
        return std::get<Judged>(*std::ranges::find_if(
            ready.events,
            [](const raft::NodeEvent& event) { return std::holds_alternative<Judged>(event); }));
    }

    [[nodiscard]] Verdict Terms() const {
        const auto went = [&] {
            return FormatText(_("Your server went from term {from} back to term {to}."),
                              {{"from", before_.term}, {"to", after_.term}});
        };
        if (after_.term < before_.term) {
            if (turn_.kind == TestStep::Kind::kCrash)
                return Deviation{"§5.2", kRuleOfTheDisk, went()};
            return Deviation{"§5.1", _("currentTerm never decreases."), went()};
        }
        if (message_ == nullptr || message_->term <= before_.term) return {};
        if (after_.term >= message_->term && after_.role == Role::kFollower) return {};
        // Ignoring a message entirely is as safe as losing it.
        const auto* const vote = Replied<raft::RequestVoteReply>();
        const auto* const append = Replied<raft::AppendEntriesReply>();
        const bool actions = after_.term != before_.term ||
                             (vote != nullptr && vote->vote_granted) ||
                             (append != nullptr && append->success);
        return Deviation{
            "§5.1",
            _("A server that sees a higher term in a request or reply adopts it and becomes a "
              "follower."),
            FormatText(_("Your server saw term {term}, but did not become a follower in it."),
                       {{"term", message_->term}}),
            {},
            actions};
    }

    [[nodiscard]] Verdict Vote() const {
        if (Got<raft::RequestVote>() == nullptr) return {};
        const auto* const reply = Replied<raft::RequestVoteReply>();
        const bool granted = reply != nullptr && reply->vote_granted;
        raft::Node ours = Ours();
        const auto judged = StepOf<raft::VoteJudged>(ours);
        if (granted == (judged.verdict == raft::VoteVerdict::kGranted)) return {};
        if (!granted)
            return Deviation{"§5.2", kRuleOfOneVote, _("Your server did not grant its vote."),
                             judged, false};
        const MsgId yours = _("Your server granted its vote.");
        if (judged.verdict == raft::VoteVerdict::kStaleTerm)
            return Deviation{"§5.1", kRuleOfStaleTerms, yours, judged};
        if (judged.verdict == raft::VoteVerdict::kAlreadyVoted)
            return Deviation{"§5.2", kRuleOfOneVote, yours, judged};
        return Deviation{"§5.4.1",
                         _("A server votes only for a log that is at least as up-to-date as its "
                           "own: it compares the last terms first, then the lengths."),
                         yours, judged};
    }

    [[nodiscard]] Verdict Election() const {
        const bool led = before_.role == Role::kLeader && before_.term == after_.term;
        const auto votes = static_cast<std::size_t>(std::popcount(after_.votes)) + 1;
        const bool wins = after_.role == Role::kLeader;
        if (led || wins == (votes >= majority_) || (!wins && after_.role != Role::kCandidate))
            return {};
        if (turn_.message && message_ == nullptr) return {};  // It may use its own vote messages.
        const MsgId yours = wins ? _("Your server leads term {term} with only {votes} of the "
                                     "{needed} required votes in that term, including its own.")
                                 : _("Your server has {votes} votes in term {term}, including its "
                                     "own, but did not become leader.");
        return Deviation{
            "§5.2",
            _("A candidate wins with the votes of a majority in its current term. Each voter "
              "counts once, and replies from earlier terms do not count."),
            FormatText(yours, {{"term", after_.term}, {"votes", votes}, {"needed", majority_}}),
            {},
            wins};
    }

    [[nodiscard]] Verdict Append() const {
        using enum raft::AppendVerdict;
        if (Got<raft::AppendEntries>() == nullptr) return {};
        const auto* const reply = Replied<raft::AppendEntriesReply>();
        const bool success = reply != nullptr && reply->success;
        const bool unchanged = after_.log.SameAs(before_.log);
        raft::Node ours = Ours();
        const auto judged = StepOf<raft::AppendJudged>(ours);
        const MsgId yours = success ? _("Your server replied with success.")
                                    : _("Your server did not reply with success.");
        if (judged.verdict == kStaleTerm && (success || !unchanged)) {
            return Deviation{"§5.1", kRuleOfStaleTerms,
                             success ? yours : _("Your server changed its log."), judged};
        }
        if ((judged.verdict == kTooShort || judged.verdict == kConflict) && success)
            return Deviation{"§5.3", kRuleOfPrev, yours, judged};
        if (judged.verdict != kAccepted) return {};
        if (!success && unchanged) return Deviation{"§5.3", kRuleOfPrev, yours, judged, false};
        if (after_.role != Role::kFollower) {
            return Deviation{
                "§5.2",
                _("A candidate that hears from the leader of its term becomes a follower."),
                _("Your server did not."),
                {},
                false};
        }
        // Like etcd, it may reply with just its commitIndex to a request that starts below it.
        if (unchanged && judged.prev_log.index < before_.applied &&
            reply->match_index <= before_.applied)
            return {};
        return Accepted(ours, judged, success ? reply->match_index : 0);
    }

    [[nodiscard]] Verdict Accepted(const raft::Node& ours, const raft::AppendJudged& judged,
                                   Index match) const {
        if (after_.log.base() == before_.log.base() && !after_.log.SameAs(ours.log())) {
            return Deviation{
                "§5.3",
                _("A follower deletes entries only from the first conflict (same index, different "
                  "term) onwards, and then appends and persists the new entries."),
                FormatText(_("Your server has the log {yours}; the reference has {ours}."),
                           {{"yours", LocalizedText(LogText(after_.log))},
                            {"ours", LocalizedText(LogText(ours.log()))}})};
        }
        const Index agreed = judged.prev_log.index + judged.entries;
        const auto settled = [&](Index index) {
            return index <= after_.log.last_index() &&
                   test_run_.committed().TermAt(index) == after_.log.TermAt(index);
        };
        if (after_.applied > std::max(before_.applied, ours.commit_index()) &&
            !settled(after_.applied)) {
            return Deviation{
                "§5.3",
                _("A follower commits up to leaderCommit or the last entry of this request, "
                  "whichever is lower."),
                FormatText(
                    _("Your server applied up to index {yours}; this request allows {ours}."),
                    {{"yours", after_.applied}, {"ours", ours.commit_index()}})};
        }
        if (match <= std::max(agreed, after_.applied) || settled(match) ||
            after_.log.TermAt(match) == message_->term)
            return {};
        return Deviation{"§5.3",
                         _("A success reply acknowledges the log only up to prevLogIndex plus the "
                           "entries of the request."),
                         FormatText(_("Your server replied with matchIndex {yours}; the reference "
                                      "replied with {ours}."),
                                    {{"yours", match}, {"ours", agreed}})};
    }

    [[nodiscard]] Verdict Install() const {
        const auto* const install = Got<raft::InstallSnapshot>();
        if (install == nullptr || after_.log.last_index() >= before_.log.last_index()) return {};
        if (install->last_included.index > before_.log.base().index &&
            !before_.log.Matches(install->last_included))
            return {};
        return Deviation{"§7",
                         _("If the log contains the last entry of a snapshot, the entries after it "
                           "are retained."),
                         _("Your server changed its log.")};
    }

    // Checks commits against the persisted logs, which is all that a leader may rely on.
    [[nodiscard]] Verdict Commit() const {
        const Index known = std::max(test_run_.committed().last_index(), after_.log.base().index);
        if (after_.role != Role::kLeader || after_.applied <= known) return {};
        std::vector<Index> matches;
        for (const NodeId id : test_run_.ids()) {
            Index& match = matches.emplace_back(after_.log.last_index());
            while (match > known &&
                   test_run_.state(id).log.TermAt(match) != after_.log.TermAt(match))
                --match;
        }
        std::ranges::sort(matches, std::greater{});
        const auto judged =
            raft::JudgeCommit(after_.log, after_.term, known, matches[majority_ - 1]);
        if (judged.index < after_.applied) {
            const auto holders = std::ranges::count_if(
                matches, [&](Index match) { return match >= after_.applied; });
            return Deviation{
                "§5.3",
                _("A leader commits only entries that a majority has persisted. matchIndex "
                  "reflects only what a follower has acknowledged in this term."),
                FormatText(_("Your server committed index {index}, which is on {holders} of "
                             "{servers} disks."),
                           {{"index", after_.applied},
                            {"holders", holders},
                            {"servers", matches.size()}})};
        }
        if (judged.verdict != raft::CommitVerdict::kOlderTerm) return {};
        return Deviation{
            "§5.4.2",
            _("A leader commits by counting replicas only for entries of its own "
              "term. Earlier entries are committed with them (Figure 8)."),
            FormatText(_("As leader of term {term}, your server committed entry {index}, which is "
                         "from term {earlier}; the reference waits."),
                       {{"term", after_.term},
                        {"index", after_.applied},
                        {"earlier", *after_.log.TermAt(after_.applied)}})};
    }

    [[nodiscard]] bool IsOwnLog(const raft::AppendEntries& append) const {
        const raft::Log& log = after_.log;
        Index index = append.prev_log.index;
        if (index < log.base().index) return true;
        return log.Matches(append.prev_log) &&
               std::ranges::all_of(append.entries, [&](const raft::Entry& entry) {
                   return ++index <= log.last_index() && log.At(index) == entry;
               });
    }

    [[nodiscard]] Verdict Requests() const {
        for (const SentMessage& sent : turn_.output->send) {
            if (!sent.known) continue;
            const auto yours = [&] {
                return FormatText(_("Your server persisted the log {log}, but sent {fields}."),
                                  {{"log", LocalizedText(LogText(after_.log))},
                                   {"fields", LocalizedText(FieldsText(sent))}});
            };
            const auto* const vote = std::get_if<raft::RequestVote>(&sent.known->body);
            if (vote != nullptr && vote->last_log != after_.log.last()) {
                return Deviation{
                    "§5.4.1",
                    _("RequestVote carries the index and term of the candidate's last log entry."),
                    yours()};
            }
            const auto* const append = std::get_if<raft::AppendEntries>(&sent.known->body);
            if (append != nullptr && (after_.role != Role::kLeader || !IsOwnLog(*append))) {
                return Deviation{
                    "§5.3",
                    _("Only a leader sends AppendEntries. It carries entries from the leader's "
                      "persisted log, and the index and term of the preceding entry."),
                    yours()};
            }
        }
        return {};
    }

    [[nodiscard]] Verdict Disk() const {
        if (test_run_.plan().stage < TestLevel::kDisk || turn_.output->send.empty()) return {};
        if (after_.persisted_term != after_.term) {
            return Deviation{
                "§5.2", kRuleOfTheDisk,
                FormatText(_("Your server is in term {term}, but has persisted term {kept}."),
                           {{"term", after_.term}, {"kept", after_.persisted_term}})};
        }
        if (!after_.vote || after_.vote == after_.persisted_vote) return {};
        return Deviation{
            "§5.2", kRuleOfTheDisk,
            FormatText(_("Your server voted for {candidate} in term {term}, but has not persisted "
                         "the vote."),
                       {{"candidate", raft::PrintServer(*after_.vote)}, {"term", after_.term}})};
    }

    const TestRun& test_run_;
    const ServerTurn& turn_ = test_run_.turns().back();
    const InferredState& before_ = turn_.before;
    const InferredState& after_ = turn_.after;
    std::size_t majority_ = raft::MajorityOf(test_run_.ids().size());
    const raft::Message* message_ = nullptr;  // Null unless the input is one of the paper's RPCs.
};

}  // namespace

std::optional<Deviation> JudgeTurn(const TestRun& test_run) {
    return TurnJudge(test_run).Judge();
}

}  // namespace app::blackbox
