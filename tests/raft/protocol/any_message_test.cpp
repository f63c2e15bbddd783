// Tests that no message can crash a server or break its local invariants.
//
// Sends 200,000 random messages with small and extreme values to servers in all roles. Checks one
// vote per term (§3.4) and the monotonic variables of Fig. 3.1.
#include <doctest/doctest.h>

#include <array>

#include "raft/base/random.h"
#include "tests/raft/protocol/helpers.h"

namespace raft::any_message_test {

namespace {

// Generates random messages, including ones that no correct server would send.
class MessageFuzzer {
  public:
    explicit MessageFuzzer(std::uint64_t seed) : random_(seed) {}

    Message Next(const Node& node) {
        const Term own = node.current_term();
        Message message;
        message.from = NodeId{static_cast<std::uint32_t>(Below(8))};
        message.to = Below(50) == 0 ? S4 : node.id();
        // Mostly the receiver's own term, so that all roles are reached and kept for a while.
        message.term = Below(4) != 0 ? own : own + Below(5) - std::min<Term>(own, 2);
        if (Below(200) == 0) message.term = AnyNumber();
        message.body = Body(node);
        return message;
    }

    std::uint64_t Below(std::uint64_t limit) { return random_.Next() % limit; }

  private:
    std::uint64_t AnyNumber() {
        const std::vector<std::uint64_t> numbers = {
            0, 1, 2, kNumberMax - 1, kNumberMax + 1, ~std::uint64_t{0}, ~std::uint64_t{0} - 1};
        return numbers[Below(numbers.size())];
    }
    std::uint64_t Near(std::uint64_t number) {
        if (Below(40) == 0) return AnyNumber();
        return number + Below(5) - std::min<std::uint64_t>(number, 2);
    }
    EntryId SomeEntry(const Node& node) {
        // Half of the ids exist, so that many messages get past the consistency check.
        const Index index = Below(node.log().last_index() + 1);
        if (Below(2) == 0) return {node.log().TermAt(index).value_or(0), index};
        return {Near(node.log().last().term), Near(node.log().last_index())};
    }
    Entry SomeContent(Term term) {
        switch (Below(6)) {
            case 0:
                return {term, nullptr};
            case 1: {
                Configuration configuration;
                for (std::uint64_t n = Below(4); n > 0; --n) {
                    configuration.voters.push_back(NodeId{static_cast<std::uint32_t>(Below(7))});
                    if (Below(3) == 0) configuration.outgoing_voters = configuration.voters;
                    if (Below(3) == 0) configuration.learners = configuration.voters;
                }
                return {term, std::make_shared<const Payload>(configuration)};
            }
            case 2:
                return {term, std::make_shared<const Payload>(OpenSession{ClientId{1}})};
            default:
                return {term, Put("x", std::to_string(Below(9)))};
        }
    }
    AppendEntries SomeAppend(const Node& node) {
        AppendEntries append;
        append.prev_log = SomeEntry(node);
        append.leader_commit = Near(node.log().last_index());
        append.round = AnyNumber();
        append.lease_duration = static_cast<Micros>(AnyNumber());
        append.lease_start = static_cast<Micros>(Near(static_cast<std::uint64_t>(node.clock())));
        std::vector<Entry> entries;
        Term term = append.prev_log.term;
        for (std::uint64_t n = Below(6); n > 0; --n) {
            term = Below(20) == 0 ? Near(term) : term + Below(2);
            entries.push_back(SomeContent(Below(3) == 0 ? node.current_term() : term));
        }
        append.entries = Entries(entries);
        return append;
    }
    InstallSnapshot SomeSnapshot(const Node& node) {
        InstallSnapshot install;
        install.last_included = SomeEntry(node);
        const std::vector<std::string> texts = {"", "x=1\n", "garbage\x01", "C1 serial=", "x"};
        install.data = std::make_shared<const std::string>(texts[Below(texts.size())]);
        install.offset = Below(3) == 0 ? Near(node.snapshot_bytes_stored().value_or(0)) : 0;
        install.done = Below(2) == 0;
        install.round = AnyNumber();
        if (Below(4) == 0) return install;
        const Entry entry = SomeContent(1);
        if (entry.configuration() != nullptr) {
            install.config = std::make_shared<const Configuration>(*entry.configuration());
        }
        return install;
    }
    AppendEntriesReply SomeReply(const Node& node) {
        AppendEntriesReply reply;
        reply.success = Below(2) == 0;
        reply.match_index = Near(node.log().last_index());
        reply.prev_log_index = Near(node.log().last_index());
        reply.conflict_term = Near(node.current_term());
        reply.conflict_index = Near(node.log().last_index());
        reply.last_log_index = Near(node.log().last_index());
        reply.round = Below(2) == 0 ? Below(8) : AnyNumber();
        reply.follower_clock = static_cast<Micros>(Below(4) == 0 ? AnyNumber() : Below(1000));
        return reply;
    }
    MessageBody Body(const Node& node) {
        switch (Below(14)) {
            case 0:
                return RequestVote{SomeEntry(node), Below(3) == 0, Below(2) == 0};
            case 1:
                return RequestVoteReply{Below(2) == 0, Below(3) == 0};
            case 2:
                return SomeSnapshot(node);
            case 3:
                return TimeoutNow{};
            case 4:
                return ReadIndexReply{Below(2) == 0 ? Below(9) : AnyNumber(), AnyNumber()};
            case 5:
                return ReadIndex{AnyNumber()};
            case 6:
                return InstallSnapshotReply{Below(2) == 0, Near(node.log().base().index),
                                            Below(2) == 0 ? Below(99) : AnyNumber(), Below(2) == 0,
                                            Below(9)};
            case 7:
            case 8:
            case 9:
                return SomeReply(node);
            default:
                return SomeAppend(node);
        }
    }

    Rng random_;
};

// Checks the invariants of one server, and those of the transition from `before` to `after`.
void CheckInvariants(const Node& before, const Node& after) {
    REQUIRE(after.current_term() >= before.current_term());
    REQUIRE(after.current_term() <= kNumberMax);
    const BugSet& bugs = after.options().bugs;
    const bool votes_once = !bugs.Has(Bug::kVoteForAll, Bug::kHeartbeatClearsVote);
    const bool same_term = after.current_term() == before.current_term();
    if (votes_once && same_term && before.voted_for().has_value()) {
        REQUIRE(after.voted_for() == before.voted_for());
    }
    const bool may_roll_back = bugs.Has(Bug::kInstallOldSnapshot, Bug::kSnapshotDiscardsLog);
    REQUIRE((after.commit_index() >= before.commit_index() || may_roll_back));
    REQUIRE(after.commit_index() <= after.log().last_index());
    if (bugs.empty()) {
        REQUIRE(after.last_applied() <= after.commit_index());
    }
    REQUIRE(after.saved_index() <= after.log().last_index());
    for (Index i = after.log().base().index; i <= before.commit_index(); ++i) {
        if (i < before.log().base().index || may_roll_back) continue;
        REQUIRE(after.log().TermAt(i) == before.log().TermAt(i));
    }
    if (!bugs.Has(Bug::kForgetTerm)) REQUIRE(after.log().last().term <= after.current_term());
    if (after.role() == Role::kLeader) {
        REQUIRE(after.leader() == after.id());
        REQUIRE(after.log().last_index() >=
                (before.role() == Role::kLeader ? before.log().last_index() : Index{0}));
        for (const Progress& progress : after.leading()->progress) {
            REQUIRE(progress.match_index < progress.next_index);
            REQUIRE(progress.next_index <= after.log().last_index() + 1);
            REQUIRE(progress.match_index <= after.log().last_index());
        }
    }
}

MembershipChange SomeChange(MessageFuzzer& fuzzer) {
    MembershipChange change;
    change.kind = static_cast<ChangeKind>(fuzzer.Below(7));
    change.server = NodeId{static_cast<std::uint32_t>(1 + fuzzer.Below(6))};
    for (std::uint32_t n = 1; n <= 6; ++n) {
        if (fuzzer.Below(2) == 0) change.voters.push_back(NodeId{n});
    }
    return change;
}

// Feeds the server a random message or, occasionally, another input such as a timeout.
void Disturb(Server& server, MessageFuzzer& fuzzer) {
    const Node& node = server.node;
    switch (fuzzer.Below(60)) {
        case 0:
            return server.Campaign();
        case 1:
            return server.Tick(static_cast<Micros>(fuzzer.Below(400'000)));
        case 2:
            server.Propose(Put("x", "1"));
            return;
        case 3:
            return server.SaveAll();
        case 4:
            return server.Read(static_cast<ReadMode>(fuzzer.Below(3)), fuzzer.Below(9));
        case 5:
            server.Change(SomeChange(fuzzer));
            return;
        case 6:
            server.Transfer(NodeId{static_cast<std::uint32_t>(1 + fuzzer.Below(6))});
            return;
        case 7:
            if (node.CanCompact(node.last_applied())) server.Compact();
            return;
        case 8:
            return server.Heartbeat();
        default:
            return server.Step(fuzzer.Next(server.node));
    }
}

ServerSetup SomeSetting(std::uint64_t seed) {
    const Terms log = seed % 4 == 0 ? Terms{} : Terms{1, 1, 2, 4, 4};
    const std::vector<Role> roles = {Role::kFollower, Role::kCandidate, Role::kLeader};
    ServerSetup setting{.servers = static_cast<std::uint32_t>(1 + seed % 5), .log = log, .term = 4};
    setting.vote = S1;
    setting.commit = log.empty() ? 0 : seed % 3;
    setting.role = roles[seed % 3];
    setting.options.backoff = seed % 2 == 0 ? Backoff::kFast : Backoff::kNaive;
    setting.options.max_entries_per_append = static_cast<std::uint32_t>(seed % 3);
    setting.options.max_inflight = static_cast<std::uint32_t>(seed % 4);
    setting.options.prevote = static_cast<PreVote>(seed / 2 % 3);
    setting.options.check_quorum = seed / 3 % 2 == 0;
    setting.options.membership_method = static_cast<Membership>(seed / 5 % 2);
    setting.options.snapshot_chunk_size = static_cast<std::uint32_t>(seed / 7 % 3);
    setting.options.follower_lease_duration = seed / 11 % 2 == 0 ? 0 : 100 * kMillisecond;
    // Inject up to two bugs into every third server.
    if (seed % 3 == 0) {
        setting.options.bugs.Set(static_cast<Bug>(seed / 3 % kBugCount), true);
        setting.options.bugs.Set(static_cast<Bug>(seed / 7 % kBugCount), true);
    }
    return setting;
}

}  // namespace

TEST_CASE("any message: no field value crashes a server or breaks its local invariants") {
    constexpr std::uint64_t kServers = 2'000;
    constexpr int kMessagesEach = 100;
    std::array<int, 4> seen{};  // By role.

    for (std::uint64_t seed = 0; seed < kServers; ++seed) {
        Server server(SomeSetting(seed));
        MessageFuzzer fuzzer(seed);
        server.auto_persist = seed % 2 == 0;
        for (int i = 0; i < kMessagesEach; ++i) {
            CAPTURE(seed);
            CAPTURE(i);
            const Node before = server.node;
            Disturb(server, fuzzer);
            CheckInvariants(before, server.node);
            seen.at(static_cast<std::size_t>(server.node.role())) += 1;
        }
        server.SaveAll();
        if (server.node.options().bugs.Has(Bug::kPersistOnlyCommitted)) continue;
        REQUIRE(server.disk.log.SameAs(server.node.log()));
        if (server.node.options().bugs.Has(Bug::kForgetTerm, Bug::kTermFromLog)) continue;
        REQUIRE(server.disk.hard_state.term == server.node.current_term());
        if (server.node.options().bugs.Has(Bug::kForgetVote)) continue;
        REQUIRE(server.disk.hard_state.voted_for == server.node.voted_for());
    }

    // Every role must have been exercised.
    for (const int times : seen) CHECK(times > 5'000);
}

}  // namespace raft::any_message_test
