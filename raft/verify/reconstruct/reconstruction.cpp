// Checks the rules of given states, runs the search over terms, and words the answer.

#include "raft/verify/reconstruct/reconstruction.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/types/print.h"
#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify {

namespace {

using GoalPlace = sim::BrokenRule::Place;
using GoalField = GoalPlace::Field;

constexpr MsgId kElectionRules = _("Elections (§5.2, §5.4.1)");

bool HasOtherMembers(const std::vector<sim::GivenServer>& goal) {
    return goal.empty() || std::ranges::any_of(goal, [&](const sim::GivenServer& given) {
               return (given.vote && Number(*given.vote) > goal.size()) ||
                      std::ranges::any_of(given.log, [](const Entry& entry) {
                          return entry.configuration() != nullptr;
                      });
           });
}

// Returns the rules that `goal` breaks whatever its omitted fields are.
std::vector<sim::BrokenRule> RulesBrokenByGoal(std::vector<sim::GivenServer> goal) {
    for (sim::GivenServer& given : goal) {
        if (given.has_term()) continue;
        // The highest term allows the most. A vote or a role says nothing without its term.
        given.term = kNumberMax;
        given.vote.reset();
        given.role = Role::kFollower;
    }
    return sim::BrokenRules(goal);
}

bool IsTooLargeToSearch(const std::vector<sim::GivenServer>& goal) {
    std::set<EntryId> entries;
    for (const sim::GivenServer& given : goal) {
        if (given.term_or_last() > kReconstructedTermMax) return true;
        for (Index index = 1; index <= given.last_index(); ++index)
            entries.insert({given.At(index)->term, index});
    }
    return goal.size() > kReconstructedServersMax || entries.size() > kReconstructedEntriesMax;
}

// Returns `goal` as a part of clusters of odd sizes, up to that in which one row and the added
// servers are a majority. The smallest comes last. The added servers have only the entries before
// `first_index`, which makes them the most willing voters, or else the log of a row that has
// committed more.
std::vector<std::vector<sim::GivenServer>> LargerGoals(const std::vector<sim::GivenServer>& goal,
                                                       Index first_index) {
    std::vector<std::vector<Entry>> logs{std::vector<Entry>(first_index - 1, Entry{1})};
    for (const sim::GivenServer& given : goal) {
        if (given.commit >= first_index && std::ranges::count(logs, given.log) == 0)
            logs.push_back(given.log);
    }
    std::vector<std::vector<sim::GivenServer>> goals;
    for (std::size_t size = (goal.size() + 1) | 1U;
         size < 2 * goal.size() && size <= kReconstructedServersMax; size += 2) {
        for (const std::vector<Entry>& log : logs) {
            std::vector<sim::GivenServer> larger = goal;
            while (larger.size() < size)
                larger.push_back(
                    {.server = NodeId{static_cast<std::uint32_t>(larger.size() + 1)}, .log = log});
            if (RulesBrokenByGoal(larger).empty() && !IsTooLargeToSearch(larger))
                goals.insert(goals.begin(), std::move(larger));
        }
    }
    return goals;
}

sim::BrokenRule UnfoundedCommit(const sim::GivenServer& given) {
    return {_("Commitment (§5.4.2)"),
            FormatText(_("{server} has committed entry {index}. A leader commits it only along "
                         "with an entry of its own term, at that index or later, which then stays "
                         "on a majority and in the log of every later leader. There is no such "
                         "entry from a leader that {server} can have heard from."),
                       {{"server", PrintServer(given.server)}, {"index", given.commit}}),
            {{given.server, GoalField::kCommit}, {given.server, GoalField::kEntry, given.commit}}};
}

// Names the places of `rule` as the fields of `given`: "Marked: S1 term, S2 log 3".
LocalizedText MarkedPlaces(const sim::BrokenRule& rule) {
    constexpr std::array kKeywords{" log ", " term", " vote", " commit", " role"};
    std::set<std::string> names;
    for (const GoalPlace& place : rule.places) {
        names.insert(PrintServer(place.server) +
                     kKeywords.at(static_cast<std::size_t>(place.field)) +
                     (place.field == GoalField::kEntry ? std::to_string(place.index) : ""));
    }
    return FormatText(_("Marked: {places}"), {{"places", LocalizedText(Join(names, ", "))}});
}

// ---- Reasons for a search that found nothing ----

std::vector<GoalPlace> EnteredFields(const std::vector<sim::GivenServer>& goal) {
    std::vector<GoalPlace> places;
    for (const sim::GivenServer& given : goal) {
        if (given.has_term()) places.push_back({given.server, GoalField::kTerm});
        if (given.has_vote()) places.push_back({given.server, GoalField::kVote});
        if (given.has_commit()) places.push_back({given.server, GoalField::kCommit});
        if (given.has_role()) places.push_back({given.server, GoalField::kRole});
    }
    return places;
}

std::vector<sim::GivenServer> WithoutField(std::vector<sim::GivenServer> goal, GoalPlace place) {
    sim::GivenServer& given = goal[Number(place.server) - 1];
    const auto omit = [&](GoalField field, auto& value, bool& is_stated) {
        if (place.field != field) return;
        value = {};
        is_stated = false;
    };
    omit(GoalField::kTerm, given.term, given.stated.term);
    omit(GoalField::kVote, given.vote, given.stated.vote);
    omit(GoalField::kCommit, given.commit, given.stated.commit);
    omit(GoalField::kRole, given.role, given.stated.role);
    return goal;
}

std::vector<sim::GivenServer> LogsAlone(std::vector<sim::GivenServer> goal) {
    for (const GoalPlace& place : EnteredFields(goal)) goal = WithoutField(std::move(goal), place);
    return goal;
}

// Explains why the election of `term`, whose winner had the log `base`, lacks voters, if it does.
std::optional<sim::BrokenRule> ShortOfVoters(const std::vector<sim::GivenServer>& goal, Term term,
                                             EntryId base) {
    constexpr std::array kRefusals{
        _("{servers} (in an earlier term)"),
        _("{servers} (a candidate in that term, or without a vote in it)"),
        _("{servers} (more up-to-date log)")};
    std::array<std::vector<NodeId>, kRefusals.size()> refusers;
    std::vector<GoalPlace> places;
    for (const sim::GivenServer& voter : goal) {
        const EntryId last = voter.LastBefore(term);
        const bool abstains = voter.role == Role::kCandidate || (voter.has_vote() && !voter.vote);
        if (voter.has_term() && (voter.term < term || (voter.term == term && abstains))) {
            places.push_back({voter.server, GoalField::kTerm});
            refusers.at(voter.term < term ? 0 : 1).push_back(voter.server);
        } else if (last > base) {
            places.push_back({voter.server, GoalField::kEntry, last.index});
            refusers.back().push_back(voter.server);
        }
    }
    if (goal.size() - places.size() > goal.size() / 2) return std::nullopt;
    std::vector<LocalizedText> refusals;
    for (std::size_t i = 0; i < kRefusals.size(); ++i) {
        if (refusers.at(i).empty()) continue;
        refusals.push_back(
            FormatText(kRefusals.at(i), {{"servers", explain::NamesOfServers(refusers.at(i))}}));
    }
    return sim::BrokenRule{
        kElectionRules,
        FormatText(
            _("The leader of term {term} was elected with {log}. In their present state, these "
              "servers cannot have voted for it: {refusals}. That leaves {n} of the {needed} votes "
              "needed. A voter could get a "
              "more up-to-date entry afterwards, from a leader of a term after {term}, but no such "
              "history ends in this state."),
            {{"term", term},
             {"log", sim::DescribeLogEnd(base)},
             {"refusals", explain::JoinWithAnd(refusals)},
             {"n", goal.size() - places.size()},
             {"needed", goal.size() / 2 + 1}}),
        places};
}

// REQUIRES: no history leads to `core`, and its fields are those that the proof needs.
sim::BrokenRule WhyNoHistory(const std::vector<sim::GivenServer>& core) {
    for (const sim::GivenServer& given : core) {
        std::set<Term> terms;
        for (const Entry& entry : given.log) terms.insert(entry.term);
        if (given.role == Role::kLeader && given.has_term()) terms.insert(given.term);
        for (const Term term : terms) {
            if (auto rule = ShortOfVoters(core, term, given.LastBefore(term))) return *rule;
        }
    }
    std::vector<GoalPlace> places = EnteredFields(core);
    for (const sim::GivenServer& given : core) {
        const auto cannot_campaign = [&](const sim::GivenServer& other) {
            return other.has_term() &&
                   (other.term < given.term ||
                    (other.term == given.term && other.has_vote() && other.vote != other.server));
        };
        if (given.term == 0 || !std::ranges::all_of(core, cannot_campaign)) continue;
        return {kElectionRules,
                FormatText(_("A term begins when a candidate votes for itself. No server has done "
                             "so in term {term}, and none has reached a later term."),
                           {{"term", given.term}}),
                places};
    }
    for (const sim::GivenServer& voter : core) {
        if (!voter.vote || voter.last() <= core[Number(*voter.vote) - 1].last()) continue;
        places.push_back({voter.server, GoalField::kEntry, voter.last_index()});
        return {
            kElectionRules,
            FormatText(
                _("{voter} has voted for {chosen}, whose log is less up-to-date. One of the two "
                  "logs must have changed after the vote, but no such history ends in this state."),
                {{"voter", PrintServer(voter.server)}, {"chosen", PrintServer(*voter.vote)}}),
            places};
    }
    const bool has_fields = !places.empty();
    for (const sim::GivenServer& given : core) {
        if (!has_fields && !given.log.empty())
            places.push_back({given.server, GoalField::kEntry, given.last_index()});
    }
    return {kElectionRules,
            has_fields ? _("With these logs, the marked values contradict each other. The search "
                           "tried every leader, every majority of voters and every extent of "
                           "replication, in each term.")
                       : _("No history produces all of these logs. The search tried every leader, "
                           "every majority of voters and every extent of replication, in each "
                           "term."),
            places};
}

bool HasHole(const sim::GivenServer& given) {
    return std::ranges::any_of(given.log, sim::IsHole);
}

// A snapshot can hide the entries that changed the membership.
bool KeepsItsVoters(const sim::Cluster& cluster) {
    return cluster.servers().size() == cluster.initial_membership().voter_count &&
           std::ranges::all_of(cluster.servers(), [](const sim::Server& server) {
               return server.node().configuration() == server.node().initial_configuration();
           });
}

bool IsChangingMembership(const sim::Cluster& cluster) {
    return !cluster.waiting_changes().empty() ||
           std::ranges::any_of(cluster.servers(), [&](const sim::Server& server) {
               const Node& node = server.node();
               const Index index = node.configuration_index();
               return (server.id() == cluster.leader() && node.configuration().joint()) ||
                      (index > node.commit_index() && !cluster.IsCommitted(node.log(), index));
           });
}

}  // namespace

TableOrigin OriginOf(const sim::Cluster& cluster) {
    const auto has_damage = [](const sim::Server& server) { return server.disk().has_lost_data(); };
    if (!cluster.options().node.bugs.empty()) return TableOrigin::kInjectedBug;
    if (cluster.simulation().has_lost_disk_data ||
        std::ranges::any_of(cluster.servers(), has_damage))
        return TableOrigin::kLostDiskData;
    if (IsChangingMembership(cluster)) return TableOrigin::kMembershipChange;
    const sim::Simulation& sim = cluster.simulation();
    return sim.has_begun && sim.given_servers.empty() ? TableOrigin::kRunningCluster
                                                      : TableOrigin::kEntered;
}

Reconstruction::Reconstruction(std::vector<sim::GivenServer> goal, std::vector<std::string> names,
                               TableOrigin origin)
    : goal_(std::move(goal)), names_(std::move(names)), origin_(origin) {
    if (HasOtherMembers(goal_)) {
        why_unknown_ = _("States with non-voters or membership changes are not supported.");
        return;
    }
    if (origin_ <= TableOrigin::kRunningCluster && std::ranges::none_of(goal_, HasHole))
        elections_ = AnswerElections(goal_);
    if (std::ranges::any_of(goal_,
                            [](const sim::GivenServer& given) { return given.snapshot > 0; })) {
        why_unknown_ = _("States with snapshots are not supported, except for who can win.");
        return;
    }
    first_index_ = std::ranges::min_element(goal_, {}, &sim::GivenServer::first_index)->first_index;
    const LocalizedText too_large = FormatText(
        _("The search is limited to {servers} servers, {entries} different entries and {terms} "
          "terms."),
        {{"servers", kReconstructedServersMax},
         {"entries", kReconstructedEntriesMax},
         {"terms", kReconstructedTermMax}});
    for (sim::GivenServer& given : goal_) {
        if (given.first_index > kReconstructedEntriesMax) {
            GiveUp(too_large);
            return;
        }
        has_omitted_entries_ = has_omitted_entries_ || given.first_index > 1;
        if (given.has_commit()) given.commit = std::max(given.commit, given.first_index - 1);
        given.log.insert(given.log.begin(), std::exchange(given.first_index, 1) - 1, Entry{1});
    }
    if (origin_ == TableOrigin::kEntered) larger_goals_ = LargerGoals(goal_, first_index_);
    reasons_ = RulesBrokenByGoal(goal_);
    if (!reasons_.empty()) {
        Conclude(Answer::kUnreachable);
    } else if (IsTooLargeToSearch(goal_)) {
        GiveUp(too_large);
    } else {
        search_ = std::make_unique<TermSearch>(goal_);
    }
}

Reconstruction::Reconstruction(const sim::Cluster& cluster)
    : Reconstruction(cluster.Knows(sim::Knowledge::kInternals) && KeepsItsVoters(cluster)
                         ? verify::StatesOf(cluster)
                         : std::vector<sim::GivenServer>(),
                     sim::OwnNamesOf(cluster, Language::kEnglish), OriginOf(cluster)) {}

Reconstruction::~Reconstruction() = default;

void Reconstruction::RunSlice(std::int64_t /*events*/) {
    using enum TermSearch::Status;
    constexpr float kProgressPerSlice = 0.001F;
    const float slice_end = search_->progress() + kProgressPerSlice;
    TermSearch::Status status = search_->Step();
    while (status == kSearching && search_->progress() < slice_end) status = search_->Step();
    if (answer_ == Answer::kUnreachable) return TryLargerGoal(status);
    if (status == kSearching) return;
    if (const std::optional<std::size_t> server = search_->unfounded_commit()) {
        reasons_ = {UnfoundedCommit(goal_[*server])};
        Conclude(Answer::kUnreachable);
    } else if (status == kExhausted || !suspects_.empty()) {
        if (std::exchange(searches_only_logs_, false)) goal_ = LogsAlone(goal_);
        NarrowDown(status == kExhausted);
    } else if (status == kFound) {
        std::optional<Story> story = WriteHistory(searches_only_logs_ ? LogsAlone(goal_) : goal_,
                                                  names_, search_->history());
        has_failed_replay_ = !story;
        if (!story) return;
        if (!searches_only_logs_) history_ = std::move(*story);
        Conclude(searches_only_logs_ ? Answer::kUnknown : Answer::kReachable);
    } else if (searches_only_logs_) {
        searches_only_logs_ = false;
        Conclude(Answer::kUnknown);
    } else {
        why_unknown_ =
            has_failed_replay_
                ? _("The search found histories that might lead here, but none did when it was "
                    "replayed. Try again with fewer commit indexes, votes or roles.")
                : _("The search reached its limit, with neither a history nor a proof that "
                    "there is none.");
        searches_only_logs_ = !EnteredFields(goal_).empty();
        if (!searches_only_logs_) return Conclude(Answer::kUnknown);
        search_ = std::make_unique<TermSearch>(LogsAlone(goal_));
    }
}

void Reconstruction::TryLargerGoal(TermSearch::Status status) {
    constexpr float kProgressMax =
        0.1F;  // Only a history is of use, and the early passes find most.
    const std::vector<sim::GivenServer>& larger = larger_goals_.back();
    if (status == TermSearch::Status::kFound && WriteHistory(larger, {}, search_->history())) {
        added_servers_.assign(larger.begin() + std::ssize(goal_), larger.end());
        larger_goals_.clear();
    } else if (status > TermSearch::Status::kFound || search_->progress() > kProgressMax) {
        larger_goals_.pop_back();
    } else {
        return;
    }
    search_ = larger_goals_.empty() ? nullptr : std::make_unique<TermSearch>(larger_goals_.back());
}

void Reconstruction::GiveUp(LocalizedText why) {
    why_unknown_ = std::move(why);
    Conclude(Answer::kUnknown);
}

void Reconstruction::Conclude(Answer answer) {
    answer_ = answer;
    search_.reset();
    if (answer == Answer::kUnreachable && !larger_goals_.empty())
        search_ = std::make_unique<TermSearch>(larger_goals_.back());
    if (origin_ > TableOrigin::kRunningCluster) return;
    // Without a history, nothing tells which omitted terms and votes can occur.
    const auto is_complete = [](const sim::GivenServer& given) {
        return given.has_term() && given.has_vote();
    };
    if (answer == Answer::kReachable) {
        entries_ = AnswerEntries(goal_, history_.end, names_, first_index_);
    } else if (searches_only_logs_ && std::ranges::all_of(goal_, is_complete)) {
        entries_ = AnswerEntries(goal_, goal_, names_, first_index_);
        entries_.paragraphs.emplace(entries_.paragraphs.begin(),
                                    _("The logs alone can occur. What follows assumes that the "
                                      "table's other values can occur with them."));
    } else {
        entries_.paragraphs = {
            answer == Answer::kUnreachable
                ? _("No entry is marked, because the table cannot occur with only these servers.")
                : _("No entry is marked, because it is unknown whether the table can occur.")};
    }
}

void Reconstruction::NarrowDown(bool is_unreachable) {
    if (suspects_.empty()) {
        suspects_ = EnteredFields(goal_);
    } else {
        // A vote or a role is easier to understand along with its term.
        const sim::GivenServer& given = goal_[Number(suspects_.back().server) - 1];
        const bool is_context =
            suspects_.back().field == GoalField::kTerm && (given.has_vote() || given.has_role());
        if (is_unreachable && !is_context) goal_ = WithoutField(goal_, suspects_.back());
        suspects_.pop_back();
    }
    if (!suspects_.empty()) {
        search_ = std::make_unique<TermSearch>(WithoutField(goal_, suspects_.back()),
                                               TermSearch::Purpose::kRefute);
        return;
    }
    reasons_ = {WhyNoHistory(goal_)};
    Conclude(Answer::kUnreachable);
}

std::optional<float> Reconstruction::progress() const {
    return search_ ? search_->progress() : 1;
}

LocalizedText Reconstruction::answer_text() const {
    if (answer_ == Answer::kReachable) return _("Reachable: a run of Raft leads to this state.");
    if (goal_.size() == 2 && !added_servers_.empty())
        return _("Possible with a third server, but not in a cluster of only these two.");
    if (answer_ == Answer::kUnreachable)
        return _("Unreachable: no run of Raft with only these servers leads to this state.");
    if (!done() && !suspects_.empty()) return _("Searching for the values that conflict.");
    if (!done()) {
        return FormatText(_("Searching for a history: {percent}% of the limit used."),
                          {{"percent", static_cast<int>(search_->progress() * 100)}});
    }
    return FormatText(_("Unknown. {why}"),
                      {{"why", search_ ? _("The search was canceled.") : why_unknown_}});
}

LocalizedText Reconstruction::Assumptions() const {
    if (answer_ == Answer::kUnknown) return {};
    const MsgId text =
        answer_ == Answer::kReachable
            ? _("The table is the whole cluster. Leaders append no no-op entries, and a client's "
                "write stands in for each no-op or "
                "label. Omitted values may be anything.")
            : _("This assumes that the table is the whole cluster, the rules of Figure 2, a fixed "
                "membership, no snapshots, and disks that keep what was "
                "written. Omitted values may be anything.");
    if (!has_omitted_entries_) return text;
    return sim::JoinSentences(text, _("The entries before the first index have term 1."));
}

LocalizedText Reconstruction::caveat() const {
    const auto does_not_apply = [](const MsgId& why) {
        return FormatText(_("The answers on elections and safe entries do not apply to this "
                            "cluster, because {why}."),
                          {{"why", why}});
    };
    switch (origin_) {
        case TableOrigin::kEntered:
            break;
        case TableOrigin::kRunningCluster:
            if (elections_.paragraphs.empty()) break;
            return _(
                "These answers are for the table alone. They ignore the cluster's messages in "
                "flight, its settings, and which of its servers are paused or cut off.");
        case TableOrigin::kInjectedBug:
            return does_not_apply(_("it has an injected bug"));
        case TableOrigin::kLostDiskData:
            return does_not_apply(_("its disks can lose data, or have been wiped or edited"));
        case TableOrigin::kMembershipChange:
            return does_not_apply(_("a membership change is under way"));
    }
    return {};
}

std::vector<KeySection> Reconstruction::Sections() const {
    std::vector<KeySection> sections{{_("Can this state occur?")}};
    const auto add = [&](KeySection::Paragraph paragraph) {
        if (!paragraph.text.empty()) sections.back().paragraphs.push_back(std::move(paragraph));
    };
    add({answer_text(), answer_ == Answer::kReachable ? &history_ : nullptr});
    for (const sim::BrokenRule& reason : reasons_) {
        add({.text = FormatText(_("{topic}: {text}"),
                                {{"topic", reason.rule_name}, {"text", reason.explanation}}),
             .reason = &reason});
    }
    if (!added_servers_.empty()) {
        const EntryId last = added_servers_.front().last();
        add({FormatText(
            last.index == 0 ? _("As a part of a cluster of {n} servers, the table can occur, for "
                                "example if every other log is empty.")
                            : _("As a part of a cluster of {n} servers, the table can occur, for "
                                "example if every other log ends in {entry}."),
            {{"n", goal_.size() + added_servers_.size()}, {"entry", ListOfEntries({last})}})});
    }
    add({.text = Assumptions(), .is_assumption = true});
    if (!done()) return sections;
    add({caveat()});
    sections.push_back({_("Who can win an election now?")});
    for (const LocalizedText& paragraph : elections_.paragraphs) add({paragraph});
    sections.push_back({kEntryQuestion});
    for (const LocalizedText& paragraph : entries_.paragraphs) add({paragraph});
    for (const EntryRun& run : entries_.runs) add({run.text, &run.story});
    add({entries_.why_doomed});
    add({.text = entries_.assumptions, .is_assumption = true});
    std::erase_if(sections, [](const KeySection& section) { return section.paragraphs.empty(); });
    return sections;
}

std::string Reconstruction::Report(Language language) const {
    std::string report;
    std::string runs;
    const auto add = [&](const LocalizedText& text, const char* prefix = "# ") {
        report += prefix + text.In(language) + "\n";
    };
    for (const KeySection& section : Sections()) {
        if (!report.empty()) add(section.question, "#\n# ");
        for (const KeySection::Paragraph& paragraph : section.paragraphs) {
            add(paragraph.text);
            if (paragraph.reason != nullptr) add(MarkedPlaces(*paragraph.reason));
            if (paragraph.story == nullptr) continue;
            for (const LocalizedText& step : paragraph.story->steps) add(step, "#   - ");
            runs +=
                paragraph.story == &history_ ? history_.script() : "\n" + paragraph.story->commands;
        }
    }
    return explain::Translator(language, false, &names_).Relabel(report) +
           (runs.empty() ? "" : "\n") + runs;
}

}  // namespace raft::verify
