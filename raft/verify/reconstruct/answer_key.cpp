// Counts the votes for each server, picks the runs that commit and lose entries, and words both
// answers.

#include "raft/verify/reconstruct/answer_key.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "raft/explain/events/translator.h"
#include "raft/sim/types/print.h"
#include "raft/verify/reconstruct/entry_safety.h"

namespace raft::verify {

namespace {

using KeyTable = std::span<const sim::GivenServer>;

std::vector<NodeId> ServersDownIn(KeyTable table) {
    std::vector<NodeId> down;
    for (const sim::GivenServer& given : table) {
        if (given.is_down) down.push_back(given.server);
    }
    return down;
}

// ---- Elections ----

LocalizedText DescribeCandidacy(const Candidacy& candidacy, const std::vector<NodeId>& equals,
                                EntryId last) {
    const LocalizedText servers = FormatText(
        last.index == 0 ? _("{servers} (empty log)") : _("{servers} (term {term}, index {index})"),
        {{"servers", explain::NamesOfServers(equals)}, {"term", last.term}, {"index", last.index}});
    const MsgId victory =
        candidacy.refusers.empty()
            ? _("{servers} can win: no server would refuse.")
            : _("{servers} can win: {voters} would vote yes, and {refusers} would refuse.");
    const MsgId defeat =
        candidacy.refusers.empty()
            ? _("{servers} cannot win: only {voters} would vote yes.")
            : _("{servers} cannot win: only {voters} would vote yes, and {refusers} would refuse.");
    return FormatText(candidacy.wins ? victory : defeat,
                      {{"servers", servers},
                       {"voters", explain::NamesOfServers(candidacy.voters)},
                       {"refusers", explain::NamesOfServers(candidacy.refusers)}});
}

// ---- Entries ----

bool HoldsEntry(const sim::GivenServer& given, EntryId entry) {
    return given.At(entry.index) != nullptr && given.At(entry.index)->term == entry.term;
}

std::vector<EntryId> EntriesWith(const EntryKey& key, EntryFate fate) {
    std::vector<EntryId> entries;
    for (const auto& [entry, its_fate] : key.fates) {
        if (its_fate == fate) entries.push_back(entry);
    }
    return entries;
}

// Returns `table` with the omitted values of `history_end`. Raft can reach the result: a server
// that the table shows as a follower can have restarted, which keeps its term and its vote.
std::vector<sim::GivenServer> StartOfRuns(KeyTable table, KeyTable history_end) {
    std::vector<sim::GivenServer> start(table.begin(), table.end());
    for (std::size_t server = 0; server < start.size(); ++server) {
        sim::GivenServer& given = start[server];
        given.term = history_end[server].term;
        given.vote = history_end[server].vote;
        if (given.role != Role::kFollower) given.commit = history_end[server].commit;
        given.stated = {.term = true, .vote = true, .commit = true};
    }
    return start;
}

// Of the omitted values, only a leader's term affects what is safe or doomed, and the highest
// allows the most.
SafePrefix SafeInAnyHistory(KeyTable table) {
    std::vector<sim::GivenServer> worst(table.begin(), table.end());
    for (sim::GivenServer& given : worst) {
        if (given.role == Role::kLeader && !given.has_term()) given.term = kNumberMax;
    }
    return FindSafePrefix(worst);
}

// Returns the servers that lack `entry`, but whose logs are more up-to-date than one that ends in
// it. For a leader, the entry that it can append counts.
std::vector<NodeId> RivalsOf(KeyTable table, EntryId entry) {
    std::vector<NodeId> rivals;
    for (const sim::GivenServer& given : table) {
        const EntryId next{given.term, given.last_index() + 1};
        if (!HoldsEntry(given, entry) &&
            (given.role == Role::kLeader ? next : given.last()) > entry)
            rivals.push_back(given.server);
    }
    return rivals;
}

// States the invariant of entry_safety.cpp for this table. Unless a log that lacks the last safe
// entry is more up-to-date than it, that entry can serve as the floor, which is easier to follow.
LocalizedText WhySafe(KeyTable table, const SafePrefix& prefix) {
    const EntryId last_safe{table[prefix.guards.front()].At(prefix.length)->term, prefix.length};
    const bool has_rival = !RivalsOf(table, last_safe).empty();
    const EntryId floor = has_rival ? prefix.floor : last_safe;
    std::vector<NodeId> guards;
    std::vector<NodeId> others;
    for (const sim::GivenServer& given : table)
        (given.last() >= floor ? guards : others).push_back(given.server);
    const MsgId sentences =
        others.empty() ? _("All logs agree up to index {index}, so every leader has that part.")
        : guards.size() == 1 ? _("Every majority includes {guards}, which votes only for a log "
                                 "that contains its own.")
        : has_rival
            ? _("{guards} agree up to index {index}, and each has an entry of term {term} or later "
                "at index {next}. Every majority includes one of them, and any such log is more "
                "up-to-date than the remaining ones ({others}). So only a server with such a log "
                "can "
                "win. As leader, it can replace entry {next} only with its own, which also has "
                "term {term} or later. The same argument therefore holds for every later election.")
            : _("{guards} have entry {index} (term {term}) and all entries before it. Every "
                "majority "
                "includes one of them, and any log with that entry is more up-to-date than those "
                "without it ({others}). So only a server that has it can win. A leader never "
                "overwrites an entry that is in its own log, so the same argument holds for every "
                "later election.");
    LocalizedText reason = FormatText(sentences, {{"guards", explain::NamesOfServers(guards)},
                                                  {"others", explain::NamesOfServers(others)},
                                                  {"index", prefix.length},
                                                  {"next", prefix.length + 1},
                                                  {"term", floor.term}});
    for (const sim::GivenServer& given : table) {
        if (given.role != Role::kLeader || given.last() >= floor) continue;
        const MsgId sentence =
            given.term < floor.term
                ? _("{server} still leads term {term}, but is rejected by {guards}.")
                : _("{server} still leads term {term}, and has such a log once it appends an "
                    "entry.");
        reason = sim::JoinSentences(
            reason, FormatText(sentence, {{"server", PrintServer(given.server)},
                                          {"term", given.term},
                                          {"guards", explain::NamesOfServers(guards)}}));
    }
    return reason;
}

// Explains, once for each term, why the `open` entries that a majority stores are not safe. The
// first such entry of a term has rivals, or it would be safe, and they lack the later ones too.
LocalizedText WhyOpen(KeyTable table, const std::vector<EntryId>& open) {
    LocalizedText text = FormatText(
        _("Open: {entries}. One of the runs below commits such an entry, and another loses it."),
        {{"entries", ListOfEntries(open)}});
    std::map<Term, std::vector<EntryId>> on_majority;
    for (const EntryId entry : open) {
        const auto holds = [&](const sim::GivenServer& given) { return HoldsEntry(given, entry); };
        if (2 * std::ranges::count_if(table, holds) > std::ssize(table))
            on_majority[entry.term].push_back(entry);
    }
    for (const auto& [term, entries] : on_majority) {
        text = sim::JoinSentences(
            text,
            FormatText(_("A majority stores {entries}, but that is not enough (§5.4.2, Figure 8). "
                         "Voters compare last terms first, and {rivals} can campaign with a "
                         "last term above {term} and without entry {index}."),
                       {{"entries", ListOfEntries(entries)},
                        {"rivals", explain::NamesOfServers(RivalsOf(table, entries.front()))},
                        {"term", term},
                        {"index", entries.front().index}}));
    }
    return text;
}

LocalizedText WhyDoomed(KeyTable table, const SafePrefix& prefix,
                        const std::vector<EntryId>& doomed) {
    std::vector<NodeId> guards;
    for (const std::size_t guard : prefix.guards) guards.push_back(table[guard].server);
    return FormatText(
        _("Doomed: {entries}. Such an entry can never be committed. Every majority includes a "
          "server "
          "({guards}) whose log no leader can make less up-to-date than one that ends in {floor}. "
          "A log with a doomed entry is less up-to-date than that, so no majority elects or "
          "follows its server."),
        {{"entries", ListOfEntries(doomed)},
         {"guards", explain::NamesOfServers(guards)},
         {"floor", ListOfEntries({prefix.floor})}});
}

LocalizedText DescribeRun(KeyTable table, const Takeover& takeover, const EntryOutcome& outcome) {
    const TermPlan& first = takeover.terms.front();
    const sim::GivenServer& first_leader = table[*first.leader];
    const bool goes_on = first_leader.role == Role::kLeader && first_leader.term == first.term;
    const bool appends = first.parts[*first.leader].length.has_value();
    const MsgId sentence =
        takeover.terms.size() == 1
            ? (goes_on                ? _("{server} is the leader.")
               : first_leader.is_down ? _("Once restarted, {server} can win the next election.")
                                      : _("{server} can win the next election."))
        : goes_on && appends
            ? _("{leader} can still append as the leader of term {term}. After that, {server} can "
                "come to win.")
            : _("{server} cannot win yet, but can once a leader has made other logs less "
                "up-to-date by "
                "repairing them in part.");
    return sim::JoinSentences(
        FormatText(sentence, {{"server", PrintServer(table[takeover.winner].server)},
                              {"leader", PrintServer(first_leader.server)},
                              {"term", first.term}}),
        FormatText(_("If it replicates a new entry to all servers, it {outcome}."),
                   {{"outcome", outcome.predicate}}));
}

EntryOutcome OutcomeOf(const sim::GivenServer& winner, const std::vector<EntryId>& entries) {
    EntryOutcome outcome;
    for (const EntryId entry : entries)
        (HoldsEntry(winner, entry) ? outcome.committed : outcome.lost).push_back(entry);
    outcome.predicate = FormatText(
        outcome.lost.empty()        ? _("commits {committed}")
        : outcome.committed.empty() ? _("overwrites every copy of {lost}")
                                    : _("commits {committed}, and overwrites every copy of {lost}"),
        {{"committed", ListOfEntries(outcome.committed)}, {"lost", ListOfEntries(outcome.lost)}});
    return outcome;
}

// Gives each undecided entry the shortest run that commits it, and the shortest that loses it. Of
// equally long runs, the one that shows most comes first, which keeps their number small.
void AddRuns(KeyTable table, std::span<const std::string> names, EntryKey& key) {
    const std::vector<EntryId> undecided = EntriesWith(key, EntryFate::kUnknown);
    std::set<std::pair<EntryId, bool>> shown;  // An entry, and whether the run commits it.
    const auto new_outcome_count = [&](const Takeover& takeover) {
        return std::ranges::count_if(undecided, [&](EntryId entry) {
            return !shown.contains({entry, HoldsEntry(table[takeover.winner], entry)});
        });
    };
    for (std::vector<Takeover> takeovers = PlanTakeovers(table); !takeovers.empty();) {
        const auto best = std::ranges::min_element(takeovers, {}, [&](const Takeover& takeover) {
            return std::pair(takeover.terms.size(), -new_outcome_count(takeover));
        });
        const Takeover takeover = *best;
        takeovers.erase(best);
        if (new_outcome_count(takeover) == 0) continue;
        const EntryOutcome outcome = OutcomeOf(table[takeover.winner], undecided);
        std::optional<Story> story = WriteFuture(table, names, takeover.terms, outcome);
        if (!story) continue;
        for (const EntryId entry : undecided) {
            const bool commits = HoldsEntry(table[takeover.winner], entry);
            shown.emplace(entry, commits);
            if (shown.contains({entry, !commits})) key.fates[entry] = EntryFate::kOpen;
        }
        key.runs.push_back({outcome, DescribeRun(table, takeover, outcome), std::move(*story)});
    }
}

EntryFate ProvenFate(KeyTable table, const SafePrefix& prefix, EntryId entry) {
    const auto holds = [&](std::size_t server) { return HoldsEntry(table[server], entry); };
    if (entry.index <= prefix.length && holds(prefix.guards.front())) return EntryFate::kSafe;
    return std::ranges::any_of(prefix.contenders, holds) ? EntryFate::kUnknown : EntryFate::kDoomed;
}

}  // namespace

LocalizedText ListOfEntries(const std::vector<EntryId>& entries) {
    std::vector<LocalizedText> ranges;
    for (std::size_t first = 0, last = 0; first < entries.size(); first = ++last) {
        const Term term = entries[first].term;
        while (last + 1 < entries.size() &&
               entries[last + 1] == EntryId{term, entries[last].index + 1})
            ++last;
        ranges.push_back(FormatText(
            first == last ? _("entry {first} (term {term})")
                          : _("entries {first} to {last} (term {term})"),
            {{"first", entries[first].index}, {"last", entries[last].index}, {"term", term}}));
    }
    return explain::JoinWithAnd(ranges);
}

ElectionKey AnswerElections(KeyTable table) {
    std::map<EntryId, std::vector<NodeId>, std::greater<>> by_last_entry;
    for (const sim::GivenServer& given : table) {
        if (!given.is_down) by_last_entry[given.last()].push_back(given.server);
    }
    ElectionKey key;
    key.paragraphs.push_back(FormatText(
        _("Votes needed in a new term: {n} of {all}. The logs are ordered by their last entry, the "
          "most up-to-date first. A server refuses any candidate that is listed below it."),
        {{"n", table.size() / 2 + 1}, {"all", table.size()}}));
    for (const auto& [last, equals] : by_last_entry) {
        Candidacy candidacy;
        for (const sim::GivenServer& voter : table) {
            if (voter.is_down) continue;
            (voter.last() <= last ? candidacy.voters : candidacy.refusers).push_back(voter.server);
        }
        candidacy.wins = candidacy.voters.size() > table.size() / 2;
        key.paragraphs.push_back(DescribeCandidacy(candidacy, equals, last));
        for (const NodeId server : equals) {
            candidacy.candidate = server;
            key.candidacies.push_back(candidacy);
        }
    }
    const std::vector<NodeId> down = ServersDownIn(table);
    for (const NodeId server : down) key.candidacies.push_back({server});
    if (!down.empty()) {
        key.paragraphs.insert(key.paragraphs.begin(),
                              FormatText(_("{servers} (down) can neither vote nor win."),
                                         {{"servers", explain::NamesOfServers(down)}}));
    }
    return key;
}

EntryKey AnswerEntries(KeyTable table, KeyTable history_end, std::span<const std::string> names,
                       Index first_index) {
    const std::vector<sim::GivenServer> complete = StartOfRuns(table, history_end);
    const SafePrefix prefix = SafeInAnyHistory(table);
    EntryKey key;
    for (const sim::GivenServer& given : complete) {
        for (Index index = first_index; index <= given.last_index(); ++index) {
            const EntryId entry{given.At(index)->term, index};
            key.fates[entry] = ProvenFate(complete, prefix, entry);
        }
    }
    if (key.fates.empty()) return {.paragraphs = {_("The table has no entries.")}};
    if (const std::vector<NodeId> down = ServersDownIn(table); !down.empty()) {
        key.paragraphs.push_back(
            FormatText(_("A crash keeps the log, so what follows assumes a restart of {servers}."),
                       {{"servers", explain::NamesOfServers(down)}}));
    }
    AddRuns(complete, names, key);
    if (const auto safe = EntriesWith(key, EntryFate::kSafe); !safe.empty()) {
        key.paragraphs.push_back(sim::JoinSentences(
            FormatText(_("Safe: {entries}."), {{"entries", ListOfEntries(safe)}}),
            WhySafe(complete, prefix)));
    }
    if (const auto unknown = EntriesWith(key, EntryFate::kUnknown); !unknown.empty()) {
        key.paragraphs.push_back(
            FormatText(FindSafePrefix(complete).contenders != prefix.contenders
                           ? _("Unknown: {entries}. The answer may depend on the term of a deposed "
                               "leader. Enter the term of each leader.")
                           : _("Unknown: {entries}. Neither a proof nor both runs were found."),
                       {{"entries", ListOfEntries(unknown)}}));
    }
    if (const auto open = EntriesWith(key, EntryFate::kOpen); !open.empty())
        key.paragraphs.push_back(WhyOpen(complete, open));
    if (const auto doomed = EntriesWith(key, EntryFate::kDoomed); !doomed.empty())
        key.why_doomed = WhyDoomed(complete, prefix, doomed);
    key.assumptions =
        _("An entry is safe if no run removes it from every log. That is not the same as known to "
          "be committed: a server may apply it only once its commitIndex covers it. The runs "
          "follow Figure 2, with a fixed membership and disks that keep what was written. They "
          "start with no message in flight and no vote received by a candidate. A leader that the "
          "table names can still act, and no other server is still a leader. The runs take omitted "
          "terms and votes from the end of the "
          "history.");
    return key;
}

}  // namespace raft::verify
