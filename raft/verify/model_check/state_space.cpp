// Interns state components, and caches the protocol's and the safety monitor's results for them.
#include "raft/verify/model_check/state_space.h"

#include <algorithm>
#include <utility>

namespace raft::verify {

namespace {

std::uint64_t AgeOfRole(Term term, Role role) {
    return 3 * term + (role == Role::kCandidate ? 0 : role == Role::kLeader ? 1 : 2);
}

// Passes `event` to `monitor` as if `node` and `other_node` were the only servers.
void CheckEvent(SafetyMonitor& monitor, const raft::NodeEvent& event, const Node& node,
                const Node* other_node = nullptr) {
    std::array<const Node*, kExploredServersMax> nodes{};
    nodes.at(Number(node.id()) - 1) = &node;
    if (other_node != nullptr) nodes.at(Number(other_node->id()) - 1) = other_node;
    monitor.Check(node.id(), event, 0, nodes);
}

}  // namespace

StateSpace::StateSpace(const sim::Cluster& start, const Bounds& bounds, SearchTarget target,
                       Reductions reductions)
    : bounds_(bounds),
      search_target_(std::move(target)),
      reductions_(reductions),
      options_(start.options().node),
      workload_(start, bounds),
      servers_(static_cast<std::uint8_t>(start.servers().size())),
      last_term_(start.highest_term() + bounds.terms) {
    RAFT_CHECK(servers_ <= kExploredServersMax);
    if (start.options().restart_fresh || options_.bugs.Has(Bug::kForgetTerm))
        reductions_.dead_messages = false;  // Terms can fall.
    FindSymmetries(start);
    const SafetyMonitor& monitor = start.simulation().safety;
    initial_state_ = {0, 0, Intern(SafetyRecord{monitor, ViolationMaskOf(monitor)})};
    for (const sim::Server& server : start.servers())
        initial_state_.push_back(Intern(Replica(server, start, workload_)));
    for (const sim::InFlightMessage* flight : start.network().InFlight()) {
        const std::size_t last_observed_put = messages_.size();
        if (!IsModeled(flight->message)) continue;
        if (Intern(flight->message) == last_observed_put) {
            initial_state_.push_back(static_cast<std::uint32_t>(last_observed_put));
        } else {
            observed_.equal_messages = true;
        }
    }
    initial_state_[kRowLength] = static_cast<std::uint32_t>(initial_state_.size());
}

// Any permutation group under which the target is invariant is sound. The useful permutations are
// those that leave the initial server states unchanged.
void StateSpace::FindSymmetries(const sim::Cluster& start) {
    constexpr std::uint8_t kPermutedMax = 5;
    const auto fingerprint_under = [&](const Fingerprint::IdPermutation& permutation) {
        std::uint64_t sum = 0;
        for (const sim::Server& server : start.servers()) {
            const bool distinguished =
                search_target_.Mentions(server.id()) ||
                std::ranges::count(start.options().bug_server, Number(server.id())) > 0 ||
                std::ranges::count(workload_.waiting(), server.id(), &WaitingRequest::only_to) > 0;
            const std::uint32_t distinction = distinguished ? Number(server.id()) : 0;
            sum += Fingerprint(permutation).Add(server.node(), distinction).value();
        }
        return sum;
    };
    // Leases are renewed in the order of the followers' names.
    const bool symmetric = reductions_.symmetry && options_.lease == 0;
    Fingerprint::IdPermutation permutation = Fingerprint::kIdentityPermutation;
    const std::uint64_t distinction = fingerprint_under(permutation);
    do {
        if (fingerprint_under(permutation) == distinction) permutations_.push_back(permutation);
    } while (symmetric &&
             std::next_permutation(permutation.begin() + 1,
                                   permutation.begin() + 1 + std::min(servers_, kPermutedMax)));
    while (permutations_.size() % kPermutationBatch != 0)
        permutations_.push_back(Fingerprint::kIdentityPermutation);
}

template <class AddTo>
std::uint32_t StateSpace::InternIn(InternTable& table, const AddTo& add_to) {
    const auto fingerprint_under = [&](const Fingerprint::IdPermutation& permutation) {
        Fingerprint fingerprint(permutation);
        add_to(fingerprint);
        return fingerprint.value();
    };
    const std::uint64_t unpermuted = fingerprint_under(Fingerprint::kIdentityPermutation);
    if (const std::uint32_t* found = table.ids.Find(unpermuted)) return *found;
    const auto id = static_cast<std::uint32_t>(table.fingerprints.size() / permutations_.size());
    table.ids.Add(unpermuted, id);
    for (const auto& permutation : permutations_)
        table.fingerprints.push_back(permutation == Fingerprint::kIdentityPermutation
                                         ? unpermuted
                                         : fingerprint_under(permutation));
    return id;
}

std::uint32_t StateSpace::Intern(const Replica& replica) {
    const std::uint32_t id =
        InternIn(replica_table_, [&](Fingerprint& fingerprint) { replica.AddTo(fingerprint); });
    if (id < replicas_.size()) return id;
    const Node& node = replica.node();
    replicas_.push_back(replica);
    observed_.uncompacted =
        std::max(observed_.uncompacted, node.last_applied() - node.log().base().index);
    server_facts_.push_back({AgeOfRole(node.current_term(), node.role()),
                             Fingerprint().Add(node.log()).value(),
                             search_target_.ContributionOf(node, replica.up()), replica.up(),
                             node.leading() != nullptr, UntilTransferTimeout(node).has_value()});
    return id;
}

Message StateSpace::Canonicalize(Message message) const {
    auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply != nullptr && options_.lease == 0) reply->clock = 0;
    return message;
}

std::uint32_t StateSpace::Intern(const Message& message) {
    const Message canonical = Canonicalize(message);
    const std::uint32_t id =
        InternIn(message_table_, [&](Fingerprint& fingerprint) { fingerprint.Add(canonical); });
    if (id < messages_.size()) return id;
    messages_.push_back(canonical);
    message_facts_.push_back(FactsOf(canonical));
    return id;
}

std::uint32_t StateSpace::Intern(const SafetyRecord& record) {
    const std::uint32_t id = InternIn(record_table_, [&](Fingerprint& fingerprint) {
        fingerprint.Add(record.monitor, record.violated, record.increment_answered,
                        record.last_observed_put);
        for (const Index floor : record.read_floor) fingerprint.Add(floor);
        fingerprint.Add(std::bit_cast<std::uint64_t>(record.arrived), record.answered);
    });
    if (id == records_.size()) records_.push_back(record);
    return id;
}

// An injected message, or the reply to it, can be addressed to a server that does not exist.
bool StateSpace::IsModeled(const Message& message) const {
    return Number(message.to) >= 1 && Number(message.to) <= servers_;
}

StateSpace::MessageFacts StateSpace::FactsOf(const Message& message) const {
    MessageFacts facts{.to = static_cast<std::uint8_t>(Number(message.to) - 1)};
    const BugSet& bugs = options_.bugs;
    const bool terms_count = !bugs.Has(Bug::kCountOldAnswers);
    // With CheckQuorum, even the rejection of a stale AppendEntries shows that its sender is alive.
    const bool old_appends_count = bugs.Has(Bug::kObeyOldLeader) || options_.check_quorum;
    if (!reductions_.dead_messages || !terms_count || Number(message.from) - 1 >= servers_)
        return facts;
    facts.from = static_cast<std::uint8_t>(Number(message.from) - 1);
    const MessageType type = TypeOf(message);
    const bool replicates =
        type == MessageType::kAppendEntries || type == MessageType::kInstallSnapshot;
    if (type == MessageType::kRequestVoteReply) {
        // A rejection carries only its term: a candidate does not give up a lost election.
        const bool granted = std::get<RequestVoteReply>(message.body).vote_granted;
        facts.receiver_age = AgeOfRole(message.term, granted ? Role::kLeader : Role::kCandidate);
    } else if (type == MessageType::kAppendEntriesReply ||
               type == MessageType::kInstallSnapshotReply) {
        facts.receiver_age = AgeOfRole(message.term, Role::kFollower);
    } else if (type == MessageType::kTimeoutNow) {
        facts.receiver_age = AgeOfRole(message.term + 1, Role::kCandidate);
    } else if (type == MessageType::kRequestVote || (replicates && !old_appends_count)) {
        // Rejecting a stale request tells its sender a newer term, unless it is already in the last
        // term.
        facts.receiver_age = AgeOfRole(message.term + 1, Role::kCandidate);
        facts.sender_age = AgeOfRole(last_term_, Role::kCandidate);
    }
    return facts;
}

StateSpace::Effect StateSpace::EffectOf(std::uint32_t state, const Move& move) {
    Replica replica = replicas_[state];
    // A pre-vote in the last term leads to no election, but a goal can ask for the pre-candidate.
    const bool pre_vote_counts =
        options_.prevote != PreVote::kOff && search_target_.kind == SearchTarget::Kind::kFacts;
    if (move.kind == Move::Kind::kTimeout && replica.node().current_term() >= last_term_ &&
        !pre_vote_counts)
        return {};
    MoveOutput output = replica.Take(
        move, move.kind == Move::Kind::kDeliver ? &messages_[move.number] : nullptr, workload_);
    if (replica.node().current_term() > last_term_) return {};
    Effect effect{.after_input = Intern(replica), .can_tear = output.visible_before_write};
    observed_.changed_by_write |= output.changed_by_write;
    observed_.expired |= output.expired;
    const bool idle =
        effect.after_input == state && output.sent.empty() && output.read.empty() && !output.stale;
    if (idle && move.kind != Move::Kind::kWait) return {};
    if (move.torn) {
        MoveOutput restart;  // Checked in the plain crash, which restarts from the same disk.
        replica.Restart(restart);
    }
    effect.next = move.torn ? Intern(replica) : effect.after_input;
    effect.sent_begin = static_cast<std::uint32_t>(sent_.size());
    for (const Message& message : std::exchange(output.sent, {})) {
        if (!IsModeled(message)) continue;
        sent_.push_back(Intern(message));
        effect.receivers |= static_cast<std::uint8_t>(1U << (Number(message.to) - 1));
    }
    effect.sent_end = static_cast<std::uint32_t>(sent_.size());
    if (!output.events.empty() || !output.applied_uncommitted.empty() || output.asked ||
        !output.read.empty() || output.arrived || output.answered != 0 || output.stale) {
        effect.output = static_cast<std::uint32_t>(outputs_.size());
        outputs_.emplace_back(effect.after_input, std::move(output));
    }
    return effect;
}

// A snapshot keeps a put's value but not its index. Every put of the workload has its own value,
// and a snapshot covers only committed entries.
Index StateSpace::PutSeenBy(const ReadAnswer& answer, const Log& committed) const {
    if (answer.put != 0 || !answer.value) return answer.put;
    for (Index index = committed.last_index(); index > committed.base().index; --index) {
        const raft::LogCommand* const command = committed.At(index).command();
        if (command != nullptr && command->operation.key == workload_.key() &&
            command->operation.value == *answer.value)
            return index;
    }
    return 0;
}

StateSpace::Verdict StateSpace::RecordAfter(SafetyRecord record, const Node& node,
                                            const MoveOutput& output) {
    for (const raft::NodeEvent& event : output.events) CheckEvent(record.monitor, event, node);
    for (const Index index : output.applied_uncommitted)
        record.monitor.CheckUncommittedApply(node.id(), index, node.log().At(index), 0);
    record.violated |= ViolationMaskOf(record.monitor);
    record.answered |= output.answered;
    if (const auto position = output.arrived;
        position && record.arrived.at(*position) < workload_.waiting()[*position].arrivals)
        record.arrived.at(*position) += 1;
    // Only a suspicion, which the replay checks: it must not cut off a search for progress.
    if (output.stale && search_target_.kind == SearchTarget::Kind::kViolation)
        record.violated |= ViolationBit(Property::kLinearizability);

    // Check linearizability in log order: a read must see every put that was observed before it
    // began, and a retried command must execute once.
    bool linearizable = record.increment_answered || output.counted.value_or("1") == "1";
    record.increment_answered = record.increment_answered || output.counted.has_value();
    if (output.asked) record.read_floor.at(*output.asked) = record.last_observed_put;
    record.last_observed_put = std::max(record.last_observed_put, output.written);
    for (const ReadAnswer& answer : output.read) {
        const Index observed_put = PutSeenBy(answer, record.monitor.committed());
        if (observed_put < std::exchange(record.read_floor.at(answer.number), 0))
            linearizable = false;
        record.last_observed_put = std::max(record.last_observed_put, observed_put);
    }
    if (!linearizable) record.violated |= ViolationBit(Property::kLinearizability);
    return {Intern(record), record.violated};
}

StateSpace::Verdict StateSpace::VerdictOn(const CacheMiss& miss) {
    if (miss.kind == CacheMiss::Kind::kRecord) {
        const auto& [state, output] = outputs_[miss.second];
        return RecordAfter(records_[miss.first], replicas_[state].node(), output);
    }
    const Node& node = replicas_[miss.second].node();
    SafetyMonitor monitor;
    if (miss.kind == CacheMiss::Kind::kCompleteness) {
        monitor = records_[miss.first].monitor;
        CheckEvent(monitor, RoleChanged{.to = Role::kLeader}, node);
        // This is not an election: with the bug keep-leading, a server leads a term without one.
        const ViolationMask completeness = ViolationBit(Property::kLeaderCompleteness);
        return {.violated = static_cast<ViolationMask>(ViolationMaskOf(monitor) & completeness)};
    }
    const LogChanged whole{LogReason::kGiven, 1, node.log().last_index()};
    CheckEvent(monitor, whole, node, &replicas_[miss.first].node());
    return {.violated = ViolationMaskOf(monitor)};
}

void StateSpace::ResolveMiss(const CacheMiss& miss) {
    const std::uint64_t key = KeyOf(miss);
    if (miss.kind != CacheMiss::Kind::kEffect) {
        if (verdicts_.Find(key) == nullptr) verdicts_.Add(key, VerdictOn(miss));
    } else if (effects_.Find(key) == nullptr) {
        effects_.Add(key, EffectOf(miss.first, miss.move));
    }
}

// Counted generously, with the blocks of their logs.
std::uint64_t StateSpace::bytes() const {
    const std::uint64_t fingerprints = 16 * permutations_.size() + 48;
    return replicas_.size() * (5000 + fingerprints) + records_.size() * (2000 + fingerprints) +
           messages_.size() * (400 + fingerprints) + outputs_.size() * std::uint64_t{600} +
           effects_.bytes() + verdicts_.bytes();
}

}  // namespace raft::verify
