// Interns state components, and caches the protocol's and the safety monitor's results for them.
#include "raft/verify/model_check/state_space.h"

#include <algorithm>
#include <utility>

namespace raft::sim {

namespace {

std::uint64_t AgeOfRole(Term term, Role role) {
    return 3 * term + (role == Role::kCandidate ? 0 : role == Role::kLeader ? 1 : 2);
}

// Passes `event` to `monitor` as if `node` and `other` were the only servers.
void ShowMonitor(SafetyMonitor& monitor, const raft::Event& event, const Node& node,
                 const Node* other = nullptr) {
    std::array<const Node*, kExploredServersMax> nodes{};
    nodes.at(Number(node.id()) - 1) = &node;
    if (other != nullptr) nodes.at(Number(other->id()) - 1) = other;
    monitor.Check(node.id(), event, 0, nodes);
}

}  // namespace

StateSpace::StateSpace(const Cluster& start, const Bounds& bounds, Sought sought,
                       Reductions reductions)
    : bounds_(bounds),
      sought_(std::move(sought)),
      reductions_(reductions),
      options_(start.options().node),
      workload_(start, bounds),
      servers_(static_cast<std::uint8_t>(start.servers().size())),
      last_term_(start.highest_term() + bounds.terms) {
    RAFT_CHECK(servers_ <= kExploredServersMax);
    if (start.options().restart_fresh) reductions_.dead_messages = false;  // Terms can fall.
    FindRenamings(start);
    const SafetyMonitor& monitor = start.simulation().safety;
    first_ = {0, 0, NumberOf(Record{monitor, HarmsIn(monitor)})};
    for (const Server& server : start.servers())
        first_.push_back(NumberOf(Replica(server, start, workload_)));
    for (const InFlightMessage* flight : start.network().InFlight()) {
        const std::size_t known = messages_.size();
        if (!IsInside(flight->message)) continue;
        if (NumberOf(flight->message) == known) {
            first_.push_back(static_cast<std::uint32_t>(known));
        } else {
            observed_.equal_messages = true;
        }
    }
    first_[0] = static_cast<std::uint32_t>(first_.size());
}

// Any permutation group under which the target is invariant is sound. The useful permutations are
// those that leave the initial server states unchanged.
void StateSpace::FindRenamings(const Cluster& start) {
    constexpr std::uint8_t kRenamedMax = 5;
    const auto print_under = [&](const Fingerprint::Renaming& names) {
        std::uint64_t sum = 0;
        for (const Server& server : start.servers()) {
            const bool named =
                sought_.Mentions(server.id()) ||
                std::ranges::count(workload_.waiting(), server.id(), &WaitingRequest::only_to) > 0;
            const std::uint32_t own = named ? Number(server.id()) : 0;
            sum += Fingerprint(names).Add(server.node(), own).value();
        }
        return sum;
    };
    // Leases are renewed in the order of the followers' names.
    const bool symmetric = reductions_.symmetry && options_.lease == 0;
    Fingerprint::Renaming names = Fingerprint::kOwnNames;
    const std::uint64_t own = print_under(names);
    do {
        if (print_under(names) == own) renamings_.push_back(names);
    } while (symmetric &&
             std::next_permutation(names.begin() + 1,
                                   names.begin() + 1 + std::min(servers_, kRenamedMax)));
    while (renamings_.size() % kLanes != 0) renamings_.push_back(Fingerprint::kOwnNames);
}

template <class AddTo>
std::uint32_t StateSpace::NumberIn(Numbering& numbering, const AddTo& add_to) {
    const auto print_under = [&](const Fingerprint::Renaming& names) {
        Fingerprint print(names);
        add_to(print);
        return print.value();
    };
    const std::uint64_t own = print_under(Fingerprint::kOwnNames);
    if (const std::uint32_t* known = numbering.numbers.Find(own)) return *known;
    const auto number = static_cast<std::uint32_t>(numbering.prints.size() / renamings_.size());
    numbering.numbers.Add(own, number);
    for (const auto& names : renamings_)
        numbering.prints.push_back(names == Fingerprint::kOwnNames ? own : print_under(names));
    return number;
}

std::uint32_t StateSpace::NumberOf(const Replica& replica) {
    const std::uint32_t number =
        NumberIn(replica_numbers_, [&](Fingerprint& print) { replica.AddTo(print); });
    if (number < replicas_.size()) return number;
    const Node& node = replica.node();
    replicas_.push_back(replica);
    observed_.uncompacted =
        std::max(observed_.uncompacted, node.last_applied() - node.log().base().index);
    server_facts_.push_back(
        {AgeOfRole(node.current_term(), node.role()), Fingerprint().Add(node.log()).value(),
         sought_.ShareOf(node, replica.up()), replica.up(), node.leading() != nullptr});
    return number;
}

Message StateSpace::Essence(Message message) const {
    auto* const reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply != nullptr && options_.lease == 0) reply->clock = 0;
    return message;
}

std::uint32_t StateSpace::NumberOf(const Message& message) {
    const Message essence = Essence(message);
    const std::uint32_t number =
        NumberIn(message_numbers_, [&](Fingerprint& print) { print.Add(essence); });
    if (number < messages_.size()) return number;
    messages_.push_back(essence);
    message_facts_.push_back(FactsOf(essence));
    return number;
}

std::uint32_t StateSpace::NumberOf(const Record& record) {
    const std::uint32_t number = NumberIn(record_numbers_, [&](Fingerprint& print) {
        print.Add(record.monitor, record.harms, record.counted, record.known);
        for (const Index owed : record.owed) print.Add(owed);
        print.Add(std::bit_cast<std::uint64_t>(record.arrived), record.answered);
    });
    if (number == records_.size()) records_.push_back(record);
    return number;
}

// An injected message, or the reply to it, can be addressed to a server that does not exist.
bool StateSpace::IsInside(const Message& message) const {
    return Number(message.to) >= 1 && Number(message.to) <= servers_;
}

StateSpace::MessageFacts StateSpace::FactsOf(const Message& message) const {
    MessageFacts facts{.to = static_cast<std::uint8_t>(Number(message.to) - 1)};
    const Rules& rules = options_.rules;
    const bool terms_count = !rules.Broken(Rule::kIgnoreStaleReplies);
    // With CheckQuorum, even the rejection of a stale AppendEntries shows that its sender is alive.
    const bool old_appends_count = rules.Broken(Rule::kRejectStaleLeader) || options_.check_quorum;
    if (!reductions_.dead_messages || !terms_count || Number(message.from) - 1 >= servers_)
        return facts;
    facts.from = static_cast<std::uint8_t>(Number(message.from) - 1);
    const MessageType type = TypeOf(message);
    if (type == MessageType::kRequestVoteReply) {
        // A rejection carries only its term: a candidate does not give up a lost election.
        const bool granted = std::get<RequestVoteReply>(message.body).granted;
        facts.receiver_age = AgeOfRole(message.term, granted ? Role::kLeader : Role::kCandidate);
    } else if (type == MessageType::kAppendEntriesReply) {
        facts.receiver_age = AgeOfRole(message.term, Role::kFollower);
    } else if (type == MessageType::kRequestVote ||
               (type == MessageType::kAppendEntries && !old_appends_count)) {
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
        options_.prevote != PreVote::kOff && sought_.kind == Sought::Kind::kFacts;
    if (move.kind == Move::Kind::kTimeout && replica.node().current_term() >= last_term_ &&
        !pre_vote_counts)
        return {};
    Deeds deeds = replica.Take(
        move, move.kind == Move::Kind::kDeliver ? &messages_[move.number] : nullptr, workload_);
    if (replica.node().current_term() > last_term_) return {};
    Effect effect{.seen = NumberOf(replica), .tears = deeds.ahead};
    observed_.changed_by_write |= deeds.changed_by_write;
    observed_.expired |= deeds.expired;
    const bool idle =
        effect.seen == state && deeds.sent.empty() && deeds.read.empty() && !deeds.stale;
    if (idle && move.kind != Move::Kind::kWait) return {};
    if (move.torn) replica.Restart();
    effect.next = move.torn ? NumberOf(replica) : effect.seen;
    effect.sent_from = static_cast<std::uint32_t>(sent_.size());
    for (const Message& message : std::exchange(deeds.sent, {})) {
        if (!IsInside(message)) continue;
        sent_.push_back(NumberOf(message));
        effect.receivers |= static_cast<std::uint8_t>(1U << (Number(message.to) - 1));
    }
    effect.sent_to = static_cast<std::uint32_t>(sent_.size());
    if (!deeds.events.empty() || !deeds.early.empty() || deeds.asked || !deeds.read.empty() ||
        deeds.arrived || deeds.answered != 0 || deeds.stale) {
        effect.deeds = static_cast<std::uint32_t>(deeds_.size());
        deeds_.emplace_back(effect.seen, std::move(deeds));
    }
    return effect;
}

StateSpace::Verdict StateSpace::RecordAfter(Record record, const Node& node, const Deeds& deeds) {
    for (const raft::Event& event : deeds.events) ShowMonitor(record.monitor, event, node);
    for (const Index index : deeds.early)
        record.monitor.CheckUncommittedApply(node.id(), index, node.log().At(index), 0);
    record.harms |= HarmsIn(record.monitor);
    record.answered |= deeds.answered;
    if (const auto which = deeds.arrived;
        which && record.arrived.at(*which) < workload_.waiting()[*which].arrivals)
        record.arrived.at(*which) += 1;
    // Only a suspicion, which the replay checks: it must not cut off a search for progress.
    if (deeds.stale && sought_.kind == Sought::Kind::kHarm)
        record.harms |= HarmOf(Property::kLinearizability);

    // Check linearizability in log order: a read must see every put that was observed before it
    // began, and a retried command must execute once.
    bool linearizable = record.counted || deeds.counted.value_or("1") == "1";
    record.counted = record.counted || deeds.counted.has_value();
    if (deeds.asked) record.owed.at(*deeds.asked) = record.known;
    record.known = std::max(record.known, deeds.written);
    for (const auto& [read, seen] : deeds.read) {
        if (seen < std::exchange(record.owed.at(read), 0)) linearizable = false;
        record.known = std::max(record.known, seen);
    }
    if (!linearizable) record.harms |= HarmOf(Property::kLinearizability);
    return {NumberOf(record), record.harms};
}

StateSpace::Verdict StateSpace::VerdictOn(const Unknown& unknown) {
    if (unknown.kind == Unknown::Kind::kRecord) {
        const auto& [state, deeds] = deeds_[unknown.second];
        return RecordAfter(records_[unknown.first], replicas_[state].node(), deeds);
    }
    const Node& node = replicas_[unknown.second].node();
    SafetyMonitor monitor;
    if (unknown.kind == Unknown::Kind::kCompleteness) {
        monitor = records_[unknown.first].monitor;
        ShowMonitor(monitor, RoleChanged{.to = Role::kLeader}, node);
    } else {
        const LogChanged whole{LogReason::kGiven, 1, node.log().last_index()};
        ShowMonitor(monitor, whole, node, &replicas_[unknown.first].node());
    }
    return {.harms = HarmsIn(monitor)};
}

void StateSpace::Learn(const Unknown& unknown) {
    const std::uint64_t key = KeyOf(unknown);
    if (unknown.kind != Unknown::Kind::kEffect) {
        if (verdicts_.Find(key) == nullptr) verdicts_.Add(key, VerdictOn(unknown));
    } else if (effects_.Find(key) == nullptr) {
        effects_.Add(key, EffectOf(unknown.first, unknown.move));
    }
}

// Counted generously, with the blocks of their logs.
std::uint64_t StateSpace::bytes() const {
    const std::uint64_t prints = 16 * renamings_.size() + 48;
    return replicas_.size() * (5000 + prints) + records_.size() * (2000 + prints) +
           messages_.size() * (400 + prints) + deeds_.size() * std::uint64_t{600} +
           effects_.bytes() + verdicts_.bytes();
}

}  // namespace raft::sim
