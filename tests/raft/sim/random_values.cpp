// Generates texts, entries, messages, conditions and options from a seed, including edge cases.
#include "tests/raft/sim/random_values.h"

#include <iterator>
#include <memory>

#include "raft/protocol/safety.h"
#include "raft/sim/cluster/network.h"
#include "raft/sim/commands/setup_commands.h"

namespace raft::sim {

std::string ValueGenerator::Text() {
    constexpr const char* kPieces[] = {
        "x",  "key", "a b", "\"", "\\", "none", "-",    ">",    "->", "#",     "17",   "=",
        "+",  "{",   "]",   ":",  "\n", "\t",   "@",    "/",    "",   "键",    "noop", "S1",
        "to", ",",   "\r",  "\v", "%",  ".",    "\x7f", "\x01", "é",  "config"};
    std::string text;
    for (std::int64_t pieces = In(0, 3); pieces > 0; --pieces) {
        text += kPieces[In(0, std::ssize(kPieces) - 1)];
    }
    return text;
}

std::string ValueGenerator::Title() {
    if (In(0, 9) == 0) return std::string(kNameLengthMax - 1, 'y').append("é");
    return Maybe() ? "branch-" + std::to_string(In(1, 99)) : Text() + "x";
}

std::vector<NodeId> ValueGenerator::Set(std::uint32_t first, std::uint32_t last) {
    std::vector<NodeId> set;
    for (std::uint32_t i = first; i <= last; ++i) {
        if (Maybe()) set.push_back(NodeId{i});
    }
    if (set.empty()) set.push_back(NodeId{first});
    return set;
}

Configuration ValueGenerator::Members(bool may_be_empty) {
    Configuration configuration;
    if (may_be_empty && Maybe()) return configuration;
    configuration.voters = Set(1, 6);
    if (Maybe()) configuration.outgoing_voters = Set(1, 6);
    if (!Maybe()) return configuration;
    // A learner may also be a voter of C_old.
    for (const NodeId id : Set(1, kServers)) {
        if (!Contains(configuration.voters, id)) configuration.learners.push_back(id);
    }
    return configuration;
}

Operation ValueGenerator::Change() {
    Operation operation{.kind = OneOf(Operation::Kind::kDelete), .key = Text()};
    if (operation.kind == Operation::Kind::kPut) operation.value = Text();
    if (operation.kind == Operation::Kind::kIncrement) operation.amount = In(-50, 50);
    if (operation.kind == Operation::Kind::kPut && Maybe())
        operation.size = static_cast<std::uint32_t>(In(1, Maybe() ? 2000 : kSizeMax));
    return operation;
}

Entry ValueGenerator::LogEntry() {
    Entry entry{.term = std::max<std::uint64_t>(Number(), 1)};
    raft::LogCommand command{.operation = Change()};
    if (Maybe()) command.client = Client();
    if (command.client != ClientId{} && Maybe())
        command.serial = std::max<std::uint64_t>(Number(), 1);
    if (command.serial != 0 && Maybe()) command.session_index = Number();
    switch (In(0, 4)) {
        case 0:
            break;
        case 1:
            entry.payload = std::make_shared<const Payload>(Noop{});
            break;
        case 2:
            entry.payload = std::make_shared<const Payload>(Members());
            break;
        case 3:
            entry.payload = std::make_shared<const Payload>(OpenSession{Client()});
            break;
        default:
            entry.payload = std::make_shared<const Payload>(command);
    }
    return entry;
}

std::vector<Entry> ValueGenerator::Entries() {
    std::vector<Entry> entries;
    for (std::int64_t i = In(0, 3); i > 0; --i) entries.push_back(LogEntry());
    return entries;
}

MessageBody ValueGenerator::Body() {
    const EntryId id{Number(), Number()};
    const bool flag = Maybe();
    switch (In(0, 10)) {
        case 0:
            return RequestVote{id, false, flag};
        case 1:
            return RequestVote{id, true, false};
        case 2:
            return RequestVoteReply{flag, false};
        case 3:
            return RequestVoteReply{flag, true};
        case 4:
            return AppendEntries{
                id, raft::Entries(Entries()), Number(), Number(), AnyDuration(), AnyDuration()};
        case 5:
            return AppendEntriesReply{flag,     Number(), Number(), Number(),
                                      Number(), Number(), Number(), AnyDuration()};
        case 6: {
            InstallSnapshot body{id, Number(), nullptr, flag, nullptr, Number()};
            if (Maybe()) body.data = std::make_shared<const std::string>(Text());
            if (Maybe()) body.config = std::make_shared<const Configuration>(Members(true));
            return body;
        }
        case 7:
            return InstallSnapshotReply{flag, Number(), Number(), Maybe(), Number()};
        case 8:
            return ReadIndex{Number()};
        case 9:
            return ReadIndexReply{Number(), Number()};
        default:
            return TimeoutNow{};
    }
}

MessageFilter ValueGenerator::Filter() {
    if (In(0, 3) == 0) {
        const NodeId other_end = Maybe() ? Server() : NodeId{};
        MessageFilter filter = FilterFor(
            Maybe() ? ClientHop{ClientMessageType::kRequest, ClientId{2}, other_end, Server()}
                    : ClientHop{ClientMessageType::kReply, ClientId{2}, Server(), other_end});
        if (Maybe()) filter.from.reset();
        if (Maybe()) filter.to.reset();
        if (Maybe()) filter.client.reset();
        return filter;
    }
    return {MaybeValue(OneOf(MessageType::kReadIndexReply)), MaybeValue(AnyServerId()),
            MaybeValue(Server())};
}

MessageSelector ValueGenerator::Selector() {
    if (Maybe()) return {.id = Number() % kClientMessageBase + (Maybe() ? kClientMessageBase : 0)};
    return {.filter = Filter(), .match_choice = OneOf(MessageSelector::Which::kAll)};
}

std::vector<LogItem> ValueGenerator::LogItems() {
    std::vector<LogItem> items;
    for (const Entry& entry : Entries()) {
        items.push_back(
            {entry.term, Maybe() && !entry.is_bare() ? std::optional(entry) : std::nullopt});
    }
    return items;
}

sim::ScreenTargets ValueGenerator::AnyScreenTargets() {
    sim::ScreenTargets things;
    if (Maybe()) {
        things.servers = Set(1, kServers);
    } else if (Maybe()) {
        for (std::int64_t i = In(1, 3); i > 0; --i) things.entries.push_back({Server(), Number()});
    } else {
        things.message_filter = {{}, MaybeValue(AnyServerId()), MaybeValue(Server())};
        things.message_filter->type = OneOf(MessageType::kReadIndexReply);
    }
    return things;
}

sim::Predicate ValueGenerator::AnyPredicate() {
    Predicate predicate{.kind = OneOf(Predicate::Kind::kWaiting), .negated = Maybe()};
    switch (predicate.kind) {
        case Predicate::Kind::kLeader:
        case Predicate::Kind::kIdle:
        case Predicate::Kind::kSplitVote:
            break;
        case Predicate::Kind::kAnswered:
            if (Maybe()) predicate.property_name = "put x 7";
            if (Maybe()) predicate.replying_servers = Set(1, kServers);
            break;
        case Predicate::Kind::kLog:
            predicate.server = Server();
            predicate.log = LogItems();
            break;
        case Predicate::Kind::kCommitted:
        case Predicate::Kind::kHolds: {
            if (predicate.kind == Predicate::Kind::kHolds && Maybe()) predicate.server = Server();
            Entry entry = LogEntry();
            while (entry.is_bare()) entry = LogEntry();  // These conditions name a content.
            if (Maybe()) entry.term = 0;
            predicate.log = {{entry.term, entry}};
            break;
        }
        case Predicate::Kind::kLeaders:
        case Predicate::Kind::kRunning:
            predicate.operand = Count();
            predicate.count_bound = OneOf(Predicate::Bound::kAtLeast);
            break;
        case Predicate::Kind::kTimer:
            predicate.server = Server();
            [[fallthrough]];
        case Predicate::Kind::kLeaderFor:
        case Predicate::Kind::kWaiting:
            predicate.operand = static_cast<std::uint64_t>(AnyDuration());
            break;
        case Predicate::Kind::kRole:
            predicate.role = OneOf(Predicate::RoleWord::kCrashed);
            [[fallthrough]];
        case Predicate::Kind::kLeaderIs:
            predicate.server = Server();
            break;
        case Predicate::Kind::kVoted:
        case Predicate::Kind::kNext:
        case Predicate::Kind::kMatch:
            predicate.server = Server();
            predicate.to = Server();
            if (predicate.kind != Predicate::Kind::kVoted) predicate.operand = Number();
            break;
        case Predicate::Kind::kServerTerm:
        case Predicate::Kind::kServerCommit:
        case Predicate::Kind::kServerApplied:
            predicate.server = Server();
            [[fallthrough]];
        case Predicate::Kind::kTerm:
        case Predicate::Kind::kCommit:
            predicate.operand = Number();
            break;
        case Predicate::Kind::kSent:
        case Predicate::Kind::kDelivered:
            predicate.message_type = OneOf(MessageType::kReadIndexReply);
            predicate.from = MaybeValue(AnyServerId());
            predicate.to = MaybeValue(Server());
            break;
        case Predicate::Kind::kViolation:
            if (Maybe()) predicate.property_name = NameOf(OneOf(Property::kLinearizability));
            break;
    }
    return predicate;
}

sim::Condition ValueGenerator::AnyCondition() {
    sim::Condition condition;
    for (std::int64_t i = In(1, 3); i > 0; --i) condition.predicates.push_back(AnyPredicate());
    return condition;
}

SetOption ValueGenerator::Option() {
    SetOption option{.name = OneOf(OptionName::kClockDriftBound)};
    switch (option.name) {
        case OptionName::kElectionTimeout:
        case OptionName::kLatency:
            option.range = Between(100);
            break;
        case OptionName::kHeartbeat:
        case OptionName::kFsync:
        case OptionName::kTick:
        case OptionName::kLease:
            option.range.low = AnyDuration(100);
            option.range.high = option.range.low;
            break;
        case OptionName::kLoss:
        case OptionName::kDuplicate:
            option.fraction = Fraction();
            break;
        case OptionName::kMaxEntries:
        case OptionName::kInflight:
        case OptionName::kSessions:
        case OptionName::kSnapshotEvery:
        case OptionName::kChunk:
        case OptionName::kBandwidth:
            option.count = Count();
            break;
        case OptionName::kPreVote:
            option.count = static_cast<std::uint32_t>(OneOf(PreVote::kLogOnly));
            break;
        case OptionName::kClockDriftBound:
            option.fraction = kRatioOne + In(0, Maybe() ? 9 : 3'000'000);
            break;
        default:
            option.is_on = Maybe();
    }
    return option;
}

}  // namespace raft::sim
