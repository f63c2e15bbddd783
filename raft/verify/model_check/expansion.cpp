// Successor generation: every enabled move of a state. This is the model checker's hot path.
#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "raft/verify/model_check/state_space.h"

namespace raft::verify {

std::uint64_t StateSpace::StateFingerprint(const std::uint32_t* row) const {
    const std::size_t permutation_count = permutations_.size();
    const std::size_t messages = kServers + servers_;
    std::uint64_t least = ~std::uint64_t{0};
    for (std::size_t first = 0; first < permutation_count; first += kLanes) {
        std::array<std::uint64_t, kLanes> sums{};
        const auto add = [&](const Numbering& kind, std::uint32_t number) {
            const std::uint64_t* const fingerprints =
                &kind.fingerprints[number * permutation_count + first];
            for (std::size_t lane = 0; lane < kLanes; ++lane) sums[lane] += fingerprints[lane];
        };
        add(record_numbers_, row[kRecord]);
        for (std::size_t i = kServers; i < messages; ++i) add(replica_numbers_, row[i]);
        for (std::size_t i = messages; i < row[0]; ++i) add(message_numbers_, row[i]);
        for (const std::uint64_t sum : sums) least = std::min(least, sum);
    }
    return Mix64(least + row[kSpent] * 0x9E3779B97F4A7C15U);
}

class StateSpace::Expansion {
  public:
    Expansion(const StateSpace& space, const std::uint32_t* row, const Arrival& arrival,
              Successors& out)
        : space_(space), row_(row), last_move_(arrival.move), out_(out) {
        // Pruning is unsound if states are truncated: the other order may be missing.
        const bool whole = bounds_.in_flight == kNoBound;
        if (whole && space.reductions_.prune_commuting && arrival.before != kNone &&
            last_move_.kind != kWait)
            last_effect_ = EffectOf(arrival.before, last_move_);
    }

    void TryAll() {
        for (std::size_t i = head_; i < row_[0]; ++i) {
            Move move{.server = space_.message_facts_[row_[i]].to, .number = row_[i]};
            Try(move, 0);
            move.duplicated = true;
            if (Spent(kDeliver) < bounds_.duplicates) Try(move, One(kDeliver));
        }
        for (std::uint8_t server = 0; server < space_.servers_; ++server) TryServer(server);
        if (Spent(kWait) >= bounds_.waits) return;
        for (std::uint32_t fast = 0; fast < 1U << space_.servers_; ++fast) {
            TryWait(fast, 0);
            if (space_.options_.lease != 0) TryWait(fast, 2);
        }
    }

  private:
    using enum Move::Kind;

    // The bounds counter has three bits per move kind, and the remaining two for `kTransfer`. Later
    // kinds are not counted. Deliveries count only if duplicated.
    static_assert(3 * static_cast<unsigned>(kTransfer) + 2 == 32);
    static constexpr std::uint32_t One(Move::Kind kind) {
        return 1U << (3 * static_cast<unsigned>(kind));
    }
    [[nodiscard]] std::uint32_t Spent(Move::Kind kind) const {
        return row_[kSpent] / One(kind) % 8;
    }
    [[nodiscard]] const ServerFacts& FactsIn(const std::uint32_t* row, std::size_t server) const {
        return space_.server_facts_[row[kServers + server]];
    }

    void TryServer(std::uint8_t server) {
        const auto within = [&](std::uint32_t bound, Move::Kind kind, std::uint32_t number) {
            if (Spent(kind) >= bound) return;
            const Move move{.kind = kind, .server = server, .number = number};
            const std::uint32_t cost = bound == kNoBound ? 0 : One(kind);
            Try(move, cost);
        };
        const ServerFacts& facts = FactsIn(row_, server);
        if (!facts.up) return Try({kRestart, server}, 0);
        if (!space_.workload_.waiting().empty()) TryRequests(server, facts.leads);
        within(bounds_.reads, kRead, Spent(kRead));
        if (!facts.leads) {
            within(bounds_.timeouts, kTimeout, 0);
        } else {
            within(bounds_.commands, kCommand, Spent(kCommand));
            within(bounds_.heartbeats, kHeartbeat, 0);
            if (bounds_.retries > 0 && Spent(kCommand) > 0 &&
                !space_.records_[row_[kRecord]].counted)
                within(bounds_.retries, kRetry, 0);
            for (std::uint32_t voters = 1; bounds_.changes > 0 && voters < 1U << space_.servers_;
                 ++voters)
                within(bounds_.changes, kChange, voters);
            for (std::uint32_t target = 0; bounds_.transfers > 0 && target < space_.servers_;
                 ++target)
                within(bounds_.transfers, kTransfer, target);
            // Where rules read clocks, one clock must not run ahead alone: there `kWait` aborts.
            if (facts.transfers && !DependsOnClocks(space_.options_)) Try({kAbort, server}, 0);
        }
        if (bounds_.snapshots > 0) {
            const Node& node = space_.replicas_[row_[kServers + server]].node();
            for (Index index = node.last_applied(); index > node.log().base().index; --index)
                within(bounds_.snapshots, kSnapshot, static_cast<std::uint32_t>(index));
        }
        within(bounds_.crashes, kCrash, 0);
    }

    void TryRequests(std::uint8_t server, bool leads) {
        const Record& record = space_.records_[row_[kRecord]];
        const std::vector<WaitingRequest>& waiting = space_.workload_.waiting();
        for (std::uint32_t i = 0; i < waiting.size(); ++i) {
            const WaitingRequest& one = waiting[i];
            if (!leads && !one.request.read) continue;  // Rejected, which changes no server.
            if (one.only_to && Number(*one.only_to) != server + 1U) continue;
            if (one.after != 0 && (record.answered & one.after) == 0) continue;
            const Move move{.kind = kRequest, .server = server, .number = i};
            if (record.arrived[i] < one.arrivals) {
                Try(move, 0);
            } else if (!one.only_to && Spent(kRetry) < bounds_.retries) {
                Try(move, One(kRetry));
            }
        }
    }

    void Try(Move move, std::uint32_t cost) {
        for (;; move.torn = true, cost += One(kCrash)) {
            const Effect* const effect = EffectOf(row_[kServers + move.server], move);
            if (effect == nullptr) return;
            if (!IsPruned(move, *effect)) {
                Begin(cost);
                Take(move.server, *effect);
                Finish(move);
            }
            if (!effect->tears || move.torn || move.duplicated || Spent(kCrash) >= bounds_.crashes)
                return;
        }
    }

    // Move pruning: the parent tried this move before the one that led here, and the two commute.
    // So the same state follows an earlier sibling, and by induction on state numbers none is
    // missed.
    [[nodiscard]] bool IsPruned(const Move& move, const Effect& effect) const {
        const auto turn = [](const Move& one) {
            return one.kind == kDeliver ? one.number : kNone / 2 + one.server;
        };
        if (last_effect_ == nullptr || move.server == last_move_.server ||
            turn(move) > turn(last_move_))
            return false;
        // The safety record and the numbering of commands and reads depend on the order.
        if (effect.output != kNone && last_effect_->output != kNone) return false;
        return !Touches(move, effect, last_move_) && !Touches(last_move_, *last_effect_, move);
    }

    // Whether executing `move` first can affect `other`, which is a move of another server.
    [[nodiscard]] bool Touches(const Move& move, const Effect& effect, const Move& other) const {
        const bool sends_there = (effect.receivers >> other.server & 1) != 0;
        if (sends_there && (other.torn || other.kind == kCrash)) return true;
        if (other.kind != kDeliver) return false;
        const MessageFacts& facts = space_.message_facts_[other.number];
        const bool kills = facts.from == move.server && facts.sender_age != 0 &&
                           space_.server_facts_[effect.next].age >= facts.sender_age &&
                           FactsIn(row_, facts.to).age >= facts.receiver_age;
        const std::uint32_t* const sent = space_.sent_.data();
        return kills || (sends_there && std::find(sent + effect.sent_from, sent + effect.sent_to,
                                                  other.number) != sent + effect.sent_to);
    }

    void TryWait(std::uint32_t fast, std::uint32_t length) {
        Move all{kWait};
        Begin(One(kWait));
        for (std::uint8_t server = 0; server < space_.servers_; ++server) {
            const Move one{
                .kind = kWait, .server = server, .number = length | (fast >> server & 1U)};
            const Effect* const effect = EffectOf(row_[kServers + server], one);
            if (effect == nullptr) return;
            Take(server, *effect);
            all.number |= one.number << (2U * server);
        }
        Finish(all);
    }

    // Returns null if the move has no effect or on a cache miss.
    const Effect* EffectOf(std::uint32_t state, const Move& move) {
        const CacheMiss asked{CacheMiss::Kind::kEffect, state, 0, move};
        const Effect* const effect = space_.effects_.Find(space_.KeyOf(asked));
        if (effect == nullptr) out_.unknown.push_back(asked);
        return effect == nullptr || effect->next == kNone ? nullptr : effect;
    }

    const Verdict* Judge(const CacheMiss& asked) {
        const Verdict* const verdict = space_.verdicts_.Find(space_.KeyOf(asked));
        if (verdict == nullptr) out_.unknown.push_back(asked);
        if (verdict != nullptr) violated_ |= verdict->violated;
        return verdict;
    }

    // ---- Building the successor in place in the output buffer ----

    void EnsureCapacity(std::size_t length) {
        if (out_.rows.size() < out_.used + length) out_.rows.resize(2 * (out_.used + length));
        next_ = &out_.rows[out_.used];
    }

    // Starts the successor as a copy of the current state without its messages.
    void Begin(std::uint32_t cost) {
        EnsureCapacity(row_[0]);
        next_[kSpent] = row_[kSpent] + cost;
        next_[kRecord] = row_[kRecord];
        for (std::size_t i = 0; i < space_.servers_; ++i) Put(i, row_[kServers + i]);
        senders_ = 0;
        violated_ = 0;
    }

    void Put(std::size_t server, std::uint32_t state) {
        next_[kServers + server] = state;
        ages_[server] = space_.server_facts_[state].age;
    }

    void Take(std::uint8_t server, const Effect& effect) {
        Put(server, effect.next);
        effects_[senders_++] = &effect;
        if (effect.output == kNone) return;
        if (const Verdict* verdict =
                Judge({CacheMiss::Kind::kRecord, next_[kRecord], effect.output}))
            next_[kRecord] = verdict->record;
        for (std::size_t other = 0; other < space_.servers_; ++other) {
            if (other == server) continue;
            const std::uint32_t state = next_[kServers + other];
            Judge({CacheMiss::Kind::kMatching, effect.seen, state});
            if (next_[kRecord] != row_[kRecord] && FactsIn(next_, other).leads)
                Judge({CacheMiss::Kind::kCompleteness, next_[kRecord], state});
        }
    }

    // Adds the messages that remain in flight and those just sent.
    void PutMessages(const Move& move) {
        // As in the simulation, a crash loses what is on its way to the server.
        const std::uint32_t crashed = move.torn || move.kind == kCrash ? move.server : kNone;
        const std::uint32_t taken = move.kind == kDeliver && !move.duplicated ? move.number : kNone;
        const auto stays = [&](std::uint32_t message) {
            const MessageFacts& facts = space_.message_facts_[message];
            // Branch-free, because these conditions are unpredictable.
            const int dead = int{ages_[facts.to] >= facts.receiver_age} &
                             int{ages_[facts.from] >= facts.sender_age};
            return static_cast<std::uint32_t>(
                1 - (dead | int{message == taken} | int{facts.to == crashed}));
        };
        std::uint32_t length = head_;
        for (const std::uint32_t message : std::span(row_ + head_, row_ + row_[0])) {
            next_[length] = message;
            length += stays(message);
        }
        for (const Effect* effect : std::span(effects_.data(), senders_)) {
            for (std::uint32_t i = effect->sent_from; i < effect->sent_to; ++i) {
                if (stays(space_.sent_[i]) != 0) length = Insert(space_.sent_[i], length);
            }
        }
        next_[0] = length;
    }

    // Inserts `message` in order into a row of `length`, unless present. Returns the new length.
    std::uint32_t Insert(std::uint32_t message, std::uint32_t length) {
        EnsureCapacity(length + 1);
        std::uint32_t position = length;
        while (position > head_ && next_[position - 1] > message) --position;
        if (position > head_ && next_[position - 1] == message) return length;
        for (; position <= length; ++position) std::swap(next_[position], message);
        return length + 1;
    }

    [[nodiscard]] bool IsTarget() const {
        if (violated_ == 0 && space_.search_target_.kind == SearchTarget::Kind::kViolation)
            return false;
        std::array<std::uint32_t, kExploredServersMax> shares{};
        for (std::size_t i = 0; i < space_.servers_; ++i) shares[i] = FactsIn(next_, i).share;
        return space_.search_target_.Holds({shares.data(), space_.servers_}, violated_);
    }

    void Finish(const Move& move) {
        PutMessages(move);
        const std::uint32_t length = next_[0];
        const bool sought = IsTarget();
        if (length - head_ <= bounds_.in_flight || bounds_.in_flight == kNoBound)
            return Keep(move, sought);
        crowded_.assign(next_, next_ + length);
        chosen_.assign(next_, next_ + head_);
        KeepEachChoice(head_, move, sought);
    }

    // The `in_flight` bound is exceeded: emits one successor per subset of surviving messages.
    void KeepEachChoice(std::size_t from, const Move& move, bool sought) {
        if (chosen_.size() == head_ + bounds_.in_flight) {
            chosen_[0] = head_ + bounds_.in_flight;
            EnsureCapacity(chosen_.size());
            std::ranges::copy(chosen_, next_);
            return Keep(move, sought);
        }
        for (std::size_t i = from; i < crowded_.size(); ++i) {
            chosen_.push_back(crowded_[i]);
            KeepEachChoice(i + 1, move, sought);
            chosen_.pop_back();
        }
    }

    void Keep(const Move& move, bool sought) {
        out_.all.push_back({space_.StateFingerprint(next_),
                            {move, row_[kServers + move.server]},
                            static_cast<std::uint32_t>(out_.used),
                            sought});
        out_.used += next_[0];
    }

    const StateSpace& space_;
    const Bounds& bounds_ = space_.bounds_;
    const std::uint32_t head_ = std::uint32_t{kServers} + space_.servers_;  // Messages follow.
    const std::uint32_t* const row_;
    const Move last_move_;
    const Effect* last_effect_ = nullptr;  // Null: nothing is pruned.
    Successors& out_;
    std::uint32_t* next_ = nullptr;
    std::array<std::uint64_t, kExploredServersMax> ages_{};  // The ages of the successor's servers.
    std::array<const Effect*, kExploredServersMax> effects_{};  // The first `senders_` are valid.
    std::size_t senders_ = 0;
    ViolationMask violated_ = 0;
    Rows crowded_{};
    Rows chosen_{};
};

bool StateSpace::Expand(const std::uint32_t* row, const Arrival& arrival, Successors& out) const {
    const std::size_t successors = out.all.size();
    const std::size_t used = out.used;
    const std::size_t unknown = out.unknown.size();
    Expansion(*this, row, arrival, out).TryAll();
    if (out.unknown.size() == unknown) return true;
    out.all.resize(successors);
    out.used = used;
    return false;
}

}  // namespace raft::verify
