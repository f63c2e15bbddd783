// The pace of Play, the conversion from real to virtual time, and the choice of a milestone.
#include "raft/explain/captions/playback.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <string>

#include "raft/base/check.h"
#include "raft/explain/events/event_rank.h"
#include "raft/explain/facts/fact.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

// ---- The pace ----

namespace {

// The least real time that a message is in flight. A routine one only repeats what the viewer
// knows.
constexpr double kNewsFlight = 750 * kMillisecond;
constexpr double kRoutineFlight = 400 * kMillisecond;
// The real time from one move to the next, if they are at least an election timeout apart.
constexpr double kLongestGap = 1700 * kMillisecond;
// A shorter flight counts as this long in virtual time, so that no latency stops the clock.
constexpr Micros kFlightMin = 20;

// Returns the highest pace at which every message in flight can be followed; infinite without any.
double PaceOfMessages(const Cluster& cluster) {
    const Network& network = cluster.network();
    const bool is_under_load = IsUnderLoad(cluster);
    const auto is_up = [&](NodeId id) { return !cluster.Has(id) || cluster.server(id).up(); };
    double pace = std::numeric_limits<double>::infinity();
    const auto follow = [&](const auto& message, bool has_news) {
        const Micros flight = std::max(message.due_at - message.sent_at, kFlightMin);
        pace =
            std::min(pace, static_cast<double>(flight) / (has_news ? kNewsFlight : kRoutineFlight));
    };
    // A message that cannot arrive has no news: it is sent again and again.
    for (const InFlightMessage& sent : network.message_slots()) {
        if (sent.id == 0 || !sent.arrival_time()) continue;
        const MessageType type = TypeOf(sent.message);
        const bool is_routine = is_under_load ? type == MessageType::kAppendEntries ||
                                                    type == MessageType::kAppendEntriesReply
                                              : IsRoutine(sent.message);
        follow(sent, !is_routine && !network.IsCut(sent.link_index) && is_up(sent.message.to));
    }
    for (const ClientMessage& sent : cluster.simulation().clients.message_slots()) {
        if (sent.id == 0 || !sent.arrival_time() || sent.ends_connection()) continue;
        follow(sent, !is_under_load && !network.CutEvent(sent.hop) && is_up(sent.hop.to));
    }
    return pace;
}

// Returns a pace that begins at that of a heartbeat, accelerates evenly, and brakes evenly to the
// same pace at `next_move`. With constant acceleration a, v² = v0² + 2ad after the distance d.
double PaceBetweenMoves(const Cluster& cluster, std::optional<Micros> next_move) {
    const ClusterOptions& options = cluster.options();
    const Micros timeout = options.node.election_timeout_min;
    const Micros since_last = cluster.now() - cluster.rounds().end().at;
    const Micros until_next = next_move ? std::max<Micros>(*next_move - cluster.now(), 0) : timeout;
    const Micros gap = next_move ? std::max(since_last + until_next, timeout) : timeout;
    const double acceleration = 4 * static_cast<double>(gap) / (kLongestGap * kLongestGap);
    const double initial_pace =
        static_cast<double>(std::max(options.latency.high, kFlightMin)) / kRoutineFlight;
    const auto distance = static_cast<double>(std::min(since_last, until_next));
    return std::sqrt(initial_pace * initial_pace + 2 * acceleration * distance);
}

}  // namespace

double PaceOf(const Cluster& cluster, std::optional<Micros> next_move) {
    // An imported trace may have no messages to go by. One without logs has only a few elections.
    if (!cluster.Knows(Knowledge::kAllMessages)) return cluster.Knows(Knowledge::kLogs) ? 0.05 : 2;
    return std::min(PaceOfMessages(cluster), PaceBetweenMoves(cluster, next_move));
}

// ---- The speed ----

constexpr Speed kFastestPace = kSpeedPresets[kSpeedPresets.size() - 2];

Speed Faster(Speed speed) {
    if (speed == kRealTime) return speed;
    if (speed.is_fixed) return FixedSpeed(std::min(speed.factor * 2, kFixedSpeedMax));
    return speed == kFastestPace ? kRealTime : Speed{speed.factor * 2};
}

Speed Slower(Speed speed) {
    if (speed == kRealTime) return kFastestPace;
    if (speed.is_fixed) return FixedSpeed(std::max(speed.factor / 2, kFixedSpeedMin));
    return speed == kSpeedPresets.front() ? speed : Speed{speed.factor / 2};
}

LocalizedText SpeedText(Speed speed) {
    if (speed == kRealTime) return _("Real time");
    const std::string factor =
        PrintRate(static_cast<PartsPerMillion>(std::llround(speed.factor * kRatioOne)));
    if (speed.is_fixed) return LocalizedText(factor + " s/s");
    return LocalizedText((speed == Speed{0.5} ? "½" : factor) + "×");
}

void Playback::Pause() {
    playing_ = false;
    remainder_ = 0;
}

Micros Playback::Take(Micros real_time, double pace) {
    RAFT_CHECK(real_time >= 0);
    if (!playing_) return 0;
    // With integers, the sum does not depend on how real time is divided into frames.
    const double rate = speed_.is_fixed ? speed_.factor : speed_.factor * pace;
    const std::int64_t total = real_time * std::llround(rate * kSecond) + remainder_;
    remainder_ = total % kSecond;
    return total / kSecond;
}

// ---- The caption ----

Micros ReadingTime(const LocalizedText& text) {
    constexpr Micros kPerCharacter = 60 * kMillisecond;
    return kSecond + static_cast<Micros>(text.english().size()) * kPerCharacter;
}

// The picture shows the other milestones well enough, and they would displace the ones before them:
// a candidacy its cause, a no-op its election, and a catch-up the overwrite that it includes.
static bool IsMajor(const Fact& milestone) {
    return !milestone.Is<facts::Omitted, facts::Campaigned, facts::Replicated>() &&
           !milestone.is_about_noops();
}

// Returns the last of `milestones`. A crash or a restart also names the other servers that did so
// at that instant.
static Fact LatestWithSimultaneous(std::span<const Fact> milestones) {
    Fact latest = milestones.back();
    if (!latest.Is<facts::Crashed, facts::Restarted>()) return latest;
    for (auto fact = milestones.rbegin(); fact != milestones.rend() && fact->at == latest.at;
         ++fact) {
        if (fact->body.index() == latest.body.index()) AddServers(latest, *fact);
    }
    return latest;
}

void MilestoneLine::Update(std::span<const Fact> past, std::optional<HiddenCommands> hidden,
                           Micros real_time) {
    real_time_left_ -= std::min(real_time_left_, real_time);
    const auto find_major = [&](auto from) {
        return std::find_if(from, past.rend(), [&](const Fact& milestone) {
            return IsMajor(milestone) && !(hidden && hidden->Covers(milestone));
        });
    };
    const auto latest = find_major(past.rbegin());
    if (latest == past.rend()) {
        *this = {};
        return;
    }
    // After a script has gone back in time, the line must not wait: it has yet to happen.
    if (latest->event == event_ || (latest->event > event_ && real_time_left_ > 0)) return;
    event_ = latest->event;
    real_time_left_ = kDurationMin;

    const auto sentence_of = [&](Fact fact) {
        if (hidden) NameEntriesByIndex(fact);
        return DescribeFact(fact).sentence;
    };
    // A step-down and the overwrites around it follow each other too closely for a line each.
    const Fact* step_down = nullptr;
    std::optional<Fact> overwrite;
    for (auto fact = latest; fact != past.rend(); fact = find_major(fact + 1)) {
        if (fact->Is<facts::SteppedDown>() && step_down == nullptr) {
            step_down = &*fact;
        } else if (fact->Is<facts::Overwritten>() && !overwrite) {
            overwrite = *fact;
        } else if (!overwrite || !MergeServers(*overwrite, *fact)) {
            break;
        }
    }
    const Fact told = overwrite.value_or(LatestWithSimultaneous({past.begin(), latest.base()}));
    text_ = sentence_of(told);
    entries_ = EntriesNamedBy(told);
    if (overwrite && step_down != nullptr) text_ = JoinSentences(sentence_of(*step_down), text_);
}

}  // namespace raft::explain
