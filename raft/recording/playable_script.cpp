// Converts the faults of a real run into simulator commands, executing them as they are written.
#include <algorithm>
#include <utility>
#include <variant>

#include "raft/recording/report.h"
#include "raft/recording/scripts.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/language/profiles.h"
#include "raft/sim/language/table.h"

namespace raft::recording {

namespace {

struct Deed {
    Micros at = 0;
    std::string command{};
    Phrase why{};
};

// The script so far, and the cluster that it leads to.
struct Rehearsal {
    sim::Cluster cluster{};
    std::string text{};
    Micros now = 0;  // On the trace's clock.
    Language language{};

    // Runs and appends a command. A rejected command is appended as a comment.
    void Do(const std::string& line, const Phrase& why = {}) {
        if (!why.empty()) text += "# " + why.In(language) + "\n";
        sim::Reader reader(line, {.servers = static_cast<std::uint32_t>(cluster.servers().size())});
        const sim::Command command = sim::ParseCommand(reader);
        text += (reader.failed() || cluster.Do(command) ? "# " : "") + line + "\n";
    }

    void RunTo(Micros at) {
        constexpr Micros kLongestCalm = 120 * kSecond;
        const Micros length = (at - now) / kMillisecond * kMillisecond;
        if (length <= 0) return;
        Do("run " + sim::PrintDuration(std::min(length, kLongestCalm)),
           length > kLongestCalm ? _("Shortened: nothing changed for longer than this.") : Words());
        now += length;
    }
};

void AddCut(const Recording& recording, const Incident& cut, Phrase why, std::vector<Deed>& deeds) {
    const std::string server = sim::PrintServer(cut.server);
    deeds.push_back({cut.from, "isolate " + server, std::move(why)});
    for (const NodeId other : recording.ids()) {
        if (cut.until && other != cut.server)
            deeds.push_back({*cut.until, "heal " + server + " " + sim::PrintServer(other)});
    }
}

// Returns the time at which the old leader's fault began.
Micros BeginningOf(const LeaderChange& change) {
    return std::min(change.reason.since.value_or(change.to.at),
                    change.to.at - change.leaderless.value_or(0));
}

std::vector<Deed> DeedsOf(const Recording& recording, const Account& account) {
    using Kind = Incident::Kind;
    const Reporter reporter(recording, true);
    const Micros timeout = recording.election_timeout;
    std::vector<Deed> deeds;
    for (Incident one : account.incidents) {
        const auto next = std::ranges::lower_bound(
            account.changes, one.from, {}, [](const LeaderChange& change) { return change.to.at; });
        const LeaderChange* const change = next == account.changes.end() ? nullptr : &*next;
        const std::string server = sim::PrintServer(one.server);
        const Phrase why = reporter.Tell(one);
        const Phrase guess =
            Fill(_("{sentence} A cut stands in for what is not known."), {{"sentence", why}});
        if (one.kind == Kind::kDown && change != nullptr &&
            change->reason.finding == Finding::kAllRestarted) {
            one.from = std::min(one.from, BeginningOf(*change));
        } else if (one.kind == Kind::kDown && change != nullptr && change->from == one.server) {
            const bool hands_over = change->reason.finding == Finding::kHandedOverToStop;
            one.from =
                hands_over ? change->to.at + timeout / 4 : std::min(one.from, BeginningOf(*change));
        }
        if (one.kind == Kind::kDown || one.kind == Kind::kStill) {
            deeds.push_back(
                {one.from, (one.kind == Kind::kDown ? "crash " : "pause ") + server, why});
            if (one.until)
                deeds.push_back({std::max(*one.until, one.from),
                                 (one.kind == Kind::kDown ? "restart " : "resume ") + server});
        }
        if (one.kind == Kind::kCutOff) AddCut(recording, one, why, deeds);
        if (one.kind == Kind::kUnheard && change != nullptr && change->from == one.server)
            AddCut(recording, one, guess, deeds);
        // Only this server lost the leader; the others still heard from it.
        const bool alone = change == nullptr
                               ? account.now != kNobody
                               : change->from != kNobody && one.from < BeginningOf(*change);
        if (one.kind != Kind::kInVain || !alone) continue;
        one.from -= timeout * 3 / 2;
        one.until = change != nullptr && change->reason.other == one.server ? BeginningOf(*change)
                                                                            : *one.until;
        AddCut(recording, one, guess, deeds);
    }
    for (const LeaderChange& change : account.changes) {
        const Finding finding = change.reason.finding;
        if (finding < Finding::kHandedOver || finding > Finding::kHandedOverToCompact ||
            change.to.leader == kNobody)
            continue;
        deeds.push_back({BeginningOf(change), "transfer " + sim::PrintServer(change.to.leader)});
    }
    std::ranges::stable_sort(deeds, {}, &Deed::at);
    return deeds;
}

// Fixes the election timers so that the real winner is likely to win, without triggering elections
// that no fault caused. `way` selects one assignment of timeouts to servers.
void FavourWinner(Rehearsal& rehearsal, NodeId winner, Micros way) {
    const NodeOptions& options = rehearsal.cluster.options().node;
    const auto count = static_cast<Micros>(rehearsal.cluster.servers().size());
    const Micros step = (options.election_timeout_max - options.election_timeout_min) / count;
    for (Micros i = 0; i < count; ++i) {
        const Micros after = (i + 1 + count - Number(winner)) % count;
        const Micros place = (way / 2 + (way % 2 == 0 ? after : count - after)) % count;
        const Micros length =
            (options.election_timeout_min + place * step + step / 3) / kMillisecond * kMillisecond;
        rehearsal.Do(
            "timer S" + std::to_string(i + 1) + " " + sim::PrintDuration(length),
            i > 0 ? Phrase()
                  : Fill(_("The luck that {server} had."), {{"server", sim::PrintServer(winner)}}));
    }
}

// Appends the faults up to `until`, with the first timer assignment under which the real winner
// leads. If there is none, leaves the timers unchanged and adds a comment.
void Rehearse(Rehearsal& rehearsal, std::span<const Deed> deeds, NodeId winner, Micros until) {
    std::optional<Rehearsal> plain;
    for (Micros way = -1; way < 6; ++way) {
        Rehearsal trial = rehearsal;
        if (way >= 0) FavourWinner(trial, winner, way);
        for (const Deed& deed : deeds) {
            trial.RunTo(deed.at);
            trial.Do(deed.command, deed.why);
        }
        trial.RunTo(until);
        if (winner == kNobody || trial.cluster.leader() == winner) {
            rehearsal = std::move(trial);
            return;
        }
        if (!plain) plain = std::move(trial);
    }
    rehearsal = std::move(*plain);
    rehearsal.text +=
        "# " +
        Phrase(_("Here the simulated cluster has another leader than the real one had."))
            .In(rehearsal.language) +
        "\n";
}

void SetUpLike(Rehearsal& rehearsal, const Recording& recording) {
    rehearsal.cluster.SetRecording(false);
    rehearsal.text = "# title: " + Reporter(recording).Title().english() + "\n# view: terms\n";
    for (const NodeId id : recording.ids())
        rehearsal.text += "# " + sim::PrintServer(id) + " = " + recording[id].name + "\n";
    rehearsal.Do("cluster " + std::to_string(recording.servers.size()));
    std::string like = recording.product == "hashicorp/raft" ? "nomad" : recording.product;
    for (char& letter : like) letter |= ' ';
    if (sim::FindProfile(like)) rehearsal.Do("like " + like);
    const NodeOptions options = rehearsal.cluster.options().node;
    const Micros timeout = recording.election_timeout;
    if (recording.timeout_logged && timeout != options.election_timeout_min) {
        const Micros longest =
            timeout * options.election_timeout_max / options.election_timeout_min;
        rehearsal.Do("set election-timeout " + sim::PrintRange({timeout, longest}));
    }
    const auto asks = [](const Remark& one) { return one.Is(Says::kAsksPreVote); };
    if ((like == "etcd" || like == "raft") && std::ranges::any_of(recording.remarks, asks))
        rehearsal.Do("set prevote on");
}

}  // namespace

std::string PlayableScript(const Recording& recording, const Account& account, Language language) {
    constexpr std::size_t kChangesMost = 40;
    constexpr std::size_t kDeedsMost = 100;  // Per leader change.
    const Micros timeout = recording.election_timeout;
    const std::vector<Deed> all = DeedsOf(recording, account);
    std::span<const Deed> deeds = all;
    std::span<const LeaderChange> changes = account.changes;
    Reign first = account.before.value_or(Reign{.at = recording.remarks[0].at});
    while (!changes.empty() && (changes.size() > kChangesMost || changes[0].from == kNobody ||
                                changes[0].reason.finding == Finding::kFirstLeader)) {
        first = changes[0].to;
        changes = changes.subspan(1);
        while (!deeds.empty() && deeds[0].at < first.at) deeds = deeds.subspan(1);
    }
    Rehearsal rehearsal{.now = std::min(first.at, deeds.empty() ? first.at : deeds[0].at) - timeout,
                        .language = language};
    SetUpLike(rehearsal, recording);
    if (first.leader != kNobody) rehearsal.Do("timeout " + sim::PrintServer(first.leader));
    const Micros end = recording.remarks.back().at + 3 * timeout;
    for (std::size_t i = 0; i < std::max<std::size_t>(changes.size(), 1); ++i) {
        const Micros until =
            i + 1 < changes.size()
                ? std::max(changes[i].to.at, BeginningOf(changes[i + 1]) - 2 * timeout)
                : end;
        const auto count = static_cast<std::size_t>(
            std::ranges::lower_bound(deeds, until, {}, &Deed::at) - deeds.begin());
        if (!changes.empty())
            rehearsal.text +=
                "\n# " + Reporter(recording, true).Tell(changes[i], false).In(language) + "\n";
        const Micros next = i + 1 == changes.size() || changes.empty()
                                ? end
                                : std::min(count < deeds.size() ? deeds[count].at : end,
                                           BeginningOf(changes[i + 1]));
        Rehearse(rehearsal, deeds.first(std::min(count, kDeedsMost)),
                 changes.empty() ? kNobody : changes[i].to.leader, next);
        deeds = deeds.subspan(count);
    }
    return rehearsal.text;
}

}  // namespace raft::recording
