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
      server_count_(static_cast<std::uint8_t>(start.servers().size())),
      max_term_(start.highest_term() + bounds.max_new_terms) {
    RAFT_CHECK(server_count_ <= kExploredServersMax);
    if (options_.bugs.Has(Bug::kForgetTerm))
        reductions_.drop_dead_messages = false;  // Terms can fall.
    FindSymmetries(start);
    const SafetyMonitor& monitor = start.simulation().safety_monitor;
    initial_state_ = {0, 0, Intern(SafetyRecord{monitor, ViolationMaskOf(monitor)})};
    for (const sim::Server& server : start.servers())
        initial_state_.push_back(Intern(Replica(server, start, workload_)));
    for (const sim::InFlightMessage* in_flight_message : start.network().InFlight()) {
        const std::size_t next_message_id = messages_.size();
        if (!IsModeled(in_flight_message->message)) continue;
        if (Intern(in_flight_message->message) == next_message_id) {
            initial_state_.push_back(static_cast<std::uint32_t>(next_message_id));
        } else {
            unmodeled_behavior_.merged_equal_messages = true;
        }
    }
    initial_state_[kRowLengthOffset] = static_cast<std::uint32_t>(initial_state_.size());
}

// Any permutation group under which the target is invariant is sound. The useful permutations are
// those that leave the initial server states unchanged.
void StateSpace::FindSymmetries(const sim::Cluster& start) {
    constexpr std::uint8_t kPermutedMax = 5;
    const auto fingerprint_under = [&](const Fingerprint::IdPermutation& permutation) {
        std::uint64_t sum = 0;
        for (const sim::Server& server : start.servers()) {
            const bool is_distinguished =
                search_target_.Mentions(server.id()) ||
                std::ranges::count(start.options().server_by_bug, Number(server.id())) > 0 ||
                std::ranges::count(workload_.waiting_requests(), server.id(),
                                   &WaitingRequest::only_recipient) > 0;
            const std::uint32_t distinction = is_distinguished ? Number(server.id()) : 0;
            sum += Fingerprint(permutation).Add(server.node(), distinction).value();
        }
        return sum;
    };
    // Leases are renewed in the order of the followers' names.
    const bool uses_symmetry = reductions_.use_symmetry && options_.follower_lease_duration == 0;
    Fingerprint::IdPermutation permutation = Fingerprint::kIdentityPermutation;
    const std::uint64_t distinction = fingerprint_under(permutation);
    do {
        if (fingerprint_under(permutation) == distinction) permutations_.push_back(permutation);
    } while (uses_symmetry && std::next_permutation(
                                  permutation.begin() + 1,
                                  permutation.begin() + 1 + std::min(server_count_, kPermutedMax)));
    while (permutations_.size() % kPermutationBatchSize != 0)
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
    unmodeled_behavior_.max_uncompacted_entries = std::max(
        unmodeled_behavior_.max_uncompacted_entries, node.last_applied() - node.log().base().index);
    server_facts_.push_back({AgeOfRole(node.current_term(), node.role()),
                             Fingerprint().Add(node.log()).value(),
                             search_target_.ContributionOf(node, replica.up()), replica.up(),
                             node.leading() != nullptr, UntilTransferTimeout(node).has_value()});
    return id;
}

Message StateSpace::Canonicalize(Message message) const {
    auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply != nullptr && options_.follower_lease_duration == 0) reply->follower_clock = 0;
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
        fingerprint.Add(record.monitor, record.violated_properties, record.increment_answered,
                        record.last_observed_put_index);
        for (const Index floor : record.min_put_index_by_read) fingerprint.Add(floor);
        fingerprint.Add(std::bit_cast<std::uint64_t>(record.arrival_counts),
                        record.answered_request_mask);
    });
    if (id == records_.size()) records_.push_back(record);
    return id;
}

// An injected message, or the reply to it, can be addressed to a server that does not exist.
bool StateSpace::IsModeled(const Message& message) const {
    return Number(message.to) >= 1 && Number(message.to) <= server_count_;
}

StateSpace::MessageFacts StateSpace::FactsOf(const Message& message) const {
    MessageFacts facts{.to = static_cast<std::uint8_t>(Number(message.to) - 1)};
    const BugSet& bugs = options_.bugs;
    const bool ignores_old_replies = !bugs.Has(Bug::kCountOldAnswers);
    // With CheckQuorum, even the rejection of a stale AppendEntries shows that its sender is alive.
    const bool old_appends_have_effect = bugs.Has(Bug::kObeyOldLeader) || options_.check_quorum;
    if (!reductions_.drop_dead_messages || !ignores_old_replies ||
        Number(message.from) - 1 >= server_count_)
        return facts;
    facts.from = static_cast<std::uint8_t>(Number(message.from) - 1);
    const MessageType type = TypeOf(message);
    const bool is_replication_request =
        type == MessageType::kAppendEntries || type == MessageType::kInstallSnapshot;
    if (type == MessageType::kRequestVoteReply) {
        // A rejection carries only its term: a candidate does not give up a lost election.
        const bool granted = std::get<RequestVoteReply>(message.body).vote_granted;
        facts.dead_at_receiver_rank =
            AgeOfRole(message.term, granted ? Role::kLeader : Role::kCandidate);
    } else if (type == MessageType::kAppendEntriesReply ||
               type == MessageType::kInstallSnapshotReply) {
        facts.dead_at_receiver_rank = AgeOfRole(message.term, Role::kFollower);
    } else if (type == MessageType::kTimeoutNow) {
        facts.dead_at_receiver_rank = AgeOfRole(message.term + 1, Role::kCandidate);
    } else if (type == MessageType::kRequestVote ||
               (is_replication_request && !old_appends_have_effect)) {
        // Rejecting a stale request tells its sender a newer term, unless it is already in the last
        // term.
        facts.dead_at_receiver_rank = AgeOfRole(message.term + 1, Role::kCandidate);
        facts.dead_at_sender_rank = AgeOfRole(max_term_, Role::kCandidate);
    }
    return facts;
}

StateSpace::Effect StateSpace::EffectOf(std::uint32_t state, const Move& move) {
    Replica replica = replicas_[state];
    // A pre-vote in the last term leads to no election, but a goal can ask for the pre-candidate.
    const bool pre_vote_matters =
        options_.prevote != PreVote::kOff && search_target_.kind == SearchTarget::Kind::kPredicates;
    if (move.kind == Move::Kind::kTimeout && replica.node().current_term() >= max_term_ &&
        !pre_vote_matters)
        return {};
    MoveOutput output = replica.ExecuteMove(
        move, move.kind == Move::Kind::kDeliver ? &messages_[move.argument] : nullptr, workload_);
    if (replica.node().current_term() > max_term_) return {};
    Effect effect{.state_after_input = Intern(replica),
                  .can_crash_before_write = output.visible_before_write};
    unmodeled_behavior_.changed_by_write |= output.changed_by_write;
    unmodeled_behavior_.session_expired |= output.session_expired;
    const bool is_no_op = effect.state_after_input == state && output.sent_messages.empty() &&
                          output.read_answers.empty() && !output.has_stale_answer;
    if (is_no_op && move.kind != Move::Kind::kWait) return {};
    if (move.crashes_before_write) {
        // Checked in the plain crash, which restarts from the same disk.
        MoveOutput restart_output;
        replica.Restart(restart_output);
    }
    effect.next_state = move.crashes_before_write ? Intern(replica) : effect.state_after_input;
    effect.sent_begin = static_cast<std::uint32_t>(sent_message_ids_.size());
    for (const Message& message : std::exchange(output.sent_messages, {})) {
        if (!IsModeled(message)) continue;
        sent_message_ids_.push_back(Intern(message));
        effect.receiver_mask |= static_cast<std::uint8_t>(1U << (Number(message.to) - 1));
    }
    effect.sent_end = static_cast<std::uint32_t>(sent_message_ids_.size());
    if (!output.events.empty() || !output.uncommitted_applied_indexes.empty() ||
        output.started_read_number || !output.read_answers.empty() ||
        output.arrived_request_position || output.answered_request_mask != 0 ||
        output.has_stale_answer) {
        effect.output_index = static_cast<std::uint32_t>(outputs_.size());
        outputs_.emplace_back(effect.state_after_input, std::move(output));
    }
    return effect;
}

// A snapshot keeps a put's value but not its index. Every put of the workload has its own value,
// and a snapshot covers only committed entries.
Index StateSpace::PutSeenBy(const ReadAnswer& answer, const Log& committed) const {
    if (answer.put_index != 0 || !answer.value) return answer.put_index;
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
    for (const Index index : output.uncommitted_applied_indexes)
        record.monitor.CheckUncommittedApply(node.id(), index, node.log().At(index), 0);
    record.violated_properties |= ViolationMaskOf(record.monitor);
    record.answered_request_mask |= output.answered_request_mask;
    if (const auto position = output.arrived_request_position;
        position &&
        record.arrival_counts.at(*position) < workload_.waiting_requests()[*position].max_arrivals)
        record.arrival_counts.at(*position) += 1;
    // Only a suspicion, which the replay checks: it must not cut off a search for progress.
    if (output.has_stale_answer && search_target_.kind == SearchTarget::Kind::kViolation)
        record.violated_properties |= ViolationBit(Property::kLinearizability);

    // Check linearizability in log order: a read must see every put that was observed before it
    // began, and a retried command must execute once.
    bool linearizable = record.increment_answered || output.increment_result.value_or("1") == "1";
    record.increment_answered = record.increment_answered || output.increment_result.has_value();
    if (output.started_read_number)
        record.min_put_index_by_read.at(*output.started_read_number) =
            record.last_observed_put_index;
    record.last_observed_put_index =
        std::max(record.last_observed_put_index, output.acknowledged_put_index);
    for (const ReadAnswer& answer : output.read_answers) {
        const Index observed_put = PutSeenBy(answer, record.monitor.committed_log());
        if (observed_put < std::exchange(record.min_put_index_by_read.at(answer.read_number), 0))
            linearizable = false;
        record.last_observed_put_index = std::max(record.last_observed_put_index, observed_put);
    }
    if (!linearizable) record.violated_properties |= ViolationBit(Property::kLinearizability);
    return {Intern(record), record.violated_properties};
}

StateSpace::Verdict StateSpace::VerdictOn(const CacheMiss& miss) {
    if (miss.kind == CacheMiss::Kind::kRecord) {
        const auto& [state, output] = outputs_[miss.second_id];
        return RecordAfter(records_[miss.first_id], replicas_[state].node(), output);
    }
    const Node& node = replicas_[miss.second_id].node();
    SafetyMonitor monitor;
    if (miss.kind == CacheMiss::Kind::kCompleteness) {
        monitor = records_[miss.first_id].monitor;
        CheckEvent(monitor, RoleChanged{.to = Role::kLeader}, node);
        // This is not an election: with the bug keep-leading, a server leads a term without one.
        const ViolationMask completeness_bit = ViolationBit(Property::kLeaderCompleteness);
        return {.violated_properties =
                    static_cast<ViolationMask>(ViolationMaskOf(monitor) & completeness_bit)};
    }
    const LogChanged whole_log_event{LogReason::kGiven, 1, node.log().last_index()};
    CheckEvent(monitor, whole_log_event, node, &replicas_[miss.first_id].node());
    return {.violated_properties = ViolationMaskOf(monitor)};
}

void StateSpace::ResolveMiss(const CacheMiss& miss) {
    const std::uint64_t key = KeyOf(miss);
    if (miss.kind != CacheMiss::Kind::kEffect) {
        if (verdicts_.Find(key) == nullptr) verdicts_.Add(key, VerdictOn(miss));
    } else if (effects_.Find(key) == nullptr) {
        effects_.Add(key, EffectOf(miss.first_id, miss.move));
    }
}

// Counted generously, with the blocks of their logs.
std::uint64_t StateSpace::memory_bytes() const {
    const std::uint64_t fingerprint_bytes = 16 * permutations_.size() + 48;
    return replicas_.size() * (5000 + fingerprint_bytes) +
           records_.size() * (2000 + fingerprint_bytes) +
           messages_.size() * (400 + fingerprint_bytes) + outputs_.size() * std::uint64_t{600} +
           effects_.bytes() + verdicts_.bytes();
}

}  // namespace raft::verify
