// Reads the counts of candidates and leaders from their state and from the latest events, and
// draws them.
#include "render/picture/parts/tally.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <optional>

#include "raft/explain/events/event_rank.h"
#include "raft/sim/monitors/diagnosis.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/symbols.h"

namespace render::views {

namespace {

using raft::Index;
using raft::NodeId;
using raft::VoteResponse;
using raft::explain::ServersIn;
using raft::sim::NodeEventAs;
using raft::sim::ScreenPart;

// ---- Counting ----

// What one server has decided in the latest step. Its state no longer tells who was counted: a
// commit can change the configuration, or end the leadership.
struct Decisions {
    const raft::CommitAdvanced* commit = nullptr;
    const raft::VoteCounted* winning_pre_vote = nullptr;
    bool has_won_election = false;
};

const raft::VoteCounted* VoteBefore(const RecentEvents& events, const raft::sim::Event& win) {
    for (const auto* event = &win; event != nullptr && event->server == win.server;
         event = events.Find(event->id - 1)) {
        if (const auto* const vote = NodeEventAs<raft::VoteCounted>(*event)) return vote;
    }
    return nullptr;
}

std::map<NodeId, Decisions> LatestDecisions(const PictureView& view) {
    std::map<NodeId, Decisions> decisions;
    if (!view.KnowsPast() || !view.style.shows_brief_marks) return decisions;
    const RecentEvents& recent_events = view.past.recent_events;
    const auto& events = recent_events.major_events();
    const raft::sim::EventId start = view.cluster.rounds().start(view.subject.step_size).event;
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
        // A lesson's text starts a new step, so also take the earlier events of this instant.
        const bool is_described = (view.subject.step == nullptr || view.subject.has_page_text) &&
                                  event->at == view.cluster.now();
        if (event->id <= start && !is_described) break;
        const auto* const commit = NodeEventAs<raft::CommitAdvanced>(*event);
        if (commit != nullptr && commit->is_by_leader())
            decisions.try_emplace(*event->server, Decisions{.commit = commit});
        const auto* const change = NodeEventAs<raft::RoleChanged>(*event);
        if (change != nullptr && change->reason == raft::RoleReason::kWonElection)
            decisions.try_emplace(*event->server, Decisions{.has_won_election = true});
        if (change != nullptr && change->reason == raft::RoleReason::kPreVoteWon)
            decisions[*event->server].winning_pre_vote = VoteBefore(recent_events, *event);
    }
    return decisions;
}

VoteResponse YesIf(bool is_counted) {
    return is_counted ? VoteResponse::kYes : VoteResponse::kNone;
}

// Adds the tallies of one server.
class TallyReader {
  public:
    TallyReader(const PictureView& view, const raft::Node& node, std::vector<QuorumTally>& tallies)
        : view_(view), node_(node), tallies_(tallies) {}

    void Read(const Decisions& decisions) {
        const bool counts_copies = view_.style.counts_copies && view_.Shows(ScreenPart::kCommit);
        const bool counts_votes = view_.Shows(ScreenPart::kVotes);
        // A restart at the same instant may have reset the server's commitIndex.
        const bool has_committed =
            decisions.commit != nullptr && node_.commit_index() >= decisions.commit->to;
        if (counts_copies && has_committed) return AddCommit(*decisions.commit);
        if (counts_copies && !(counts_votes && decisions.has_won_election) && CountsCopies())
            return AddCopies();
        if (!counts_votes) return;
        if (node_.pre_candidate_votes() != nullptr || decisions.winning_pre_vote != nullptr)
            AddPreVotes(decisions.winning_pre_vote);
        if (node_.candidate_votes() != nullptr || IsNewLeader(decisions)) AddVotes();
    }

  private:
    // The answer of a voter, as this server knows it now or knew it before the step.
    using AnswerIn = std::function<VoteResponse(const raft::Node& state, NodeId voter)>;

    // What a quorum decides. An injected bug can change the quorum size for each.
    enum class Outcome : std::uint8_t { kNothing, kPreVote, kElection, kCommit };

    [[nodiscard]] std::size_t QuorumFor(Outcome outcome, std::size_t voter_count) const {
        const raft::BugSet& bugs = node_.options().bugs;
        if (outcome == Outcome::kElection) return bugs.ElectionQuorum(voter_count);
        if (outcome == Outcome::kCommit) return bugs.CommitQuorum(voter_count);
        return outcome == Outcome::kPreVote ? raft::MajorityOf(voter_count) : 0;
    }

    void Add(const MsgId& title, Index index, const raft::Configuration& configuration,
             Outcome outcome, const AnswerIn& answer_in) {
        for (const auto* voters : {&configuration.outgoing_voters, &configuration.voters}) {
            if (voters->empty()) continue;
            QuorumTally& tally = tallies_.emplace_back(QuorumTally{
                .counter = node_.id(),
                .title =
                    view_.translator.Say(title, {{"server", view_.translator.Server(node_.id())},
                                                 {"index", std::to_string(index)}}),
                .quorum_size = QuorumFor(outcome, voters->size())});
            if (configuration.joint())
                tally.set_name = voters == &configuration.voters ? "C_new" : "C_old";
            for (const NodeId id : *voters) {
                const VoteResponse answer = answer_in(node_, id);
                const bool is_new = answer != VoteResponse::kNone && earlier_ != nullptr &&
                                    answer != answer_in(earlier_->node(), id);
                tally.voters.push_back({id, answer, is_new});
            }
            std::ranges::stable_sort(tally.voters, {}, [&](const QuorumTally::Voter& voter) {
                return std::tuple(voter.answer != VoteResponse::kYes,
                                  voter.answer == VoteResponse::kNo, voter.is_new,
                                  voter.id != node_.id());
            });
        }
    }

    [[nodiscard]] bool KnowsOfCopy(const raft::Node& state, NodeId voter, Index index) const {
        if (state.leading() == nullptr || state.current_term() != node_.current_term())
            return false;
        if (voter == state.id()) return state.saved_index() >= index;
        const raft::Progress* const progress = state.leading()->ProgressOf(voter);
        return progress != nullptr && progress->match_index >= index;
    }

    // Whether a leader's last entry is uncommitted, or has just been acknowledged by another voter.
    [[nodiscard]] bool CountsCopies() const {
        const Index last = node_.log().last_index();
        if (node_.leading() == nullptr || last == 0) return false;
        // Under load, another entry is counted in every flight.
        if (!view_.style.shows_brief_marks && raft::explain::IsUnderLoad(view_.cluster))
            return false;
        if (last > node_.commit_index() && !view_.cluster.IsCommitted(node_.log(), last))
            return true;
        // With no step caption, as in a video, the tally stays until a follower knows the commit.
        if (view_.subject.step == nullptr) {
            const auto knows = [&](const auto& server) {
                return server.node().commit_index() >= last;
            };
            return node_.log().last().term == node_.current_term() &&
                   node_.configuration().voters.size() > 1 &&
                   std::ranges::count_if(view_.cluster.servers(), knows) == 1;
        }
        if (earlier_ == nullptr) return false;
        return std::ranges::any_of(node_.configuration().voters, [&](NodeId id) {
            return KnowsOfCopy(node_, id, last) && !KnowsOfCopy(earlier_->node(), id, last);
        });
    }

    // Returns the oldest entry that the leader can commit by counting, unless this step has
    // acknowledged a later one. Returns its last entry if there is none.
    [[nodiscard]] Index CountedIndex() const {
        const raft::Log& log = node_.log();
        const Index last = log.last_index();
        if (last <= node_.commit_index() || log.last().term != node_.current_term()) return last;
        const Index oldest = std::max(node_.commit_index() + 1, log.FirstIndexOfTermAt(last));
        std::optional<Index> acknowledged;
        for (const raft::Progress& follower : node_.leading()->progress) {
            const Index index = follower.match_index;
            if (earlier_ != nullptr && index >= oldest && index <= acknowledged.value_or(last) &&
                node_.configuration().IsVoter(follower.id) &&
                !KnowsOfCopy(earlier_->node(), follower.id, index))
                acknowledged = index;
        }
        return acknowledged.value_or(oldest);
    }

    void AddCopies() {
        const Index index = CountedIndex();
        // A majority does not commit an entry from an earlier term (§5.4.2).
        const bool is_of_own_term = node_.log().TermAt(index) == node_.current_term();
        Add(is_of_own_term ? kCopiesTitle : _("{server} knows old-term entry {index} is on"), index,
            node_.configuration(), is_of_own_term ? Outcome::kCommit : Outcome::kNothing,
            [&](const raft::Node& state, NodeId id) {
                return YesIf(KnowsOfCopy(state, id, index));
            });
    }

    void AddCommit(const raft::CommitAdvanced& commit) {
        const std::vector<NodeId> holders = ServersIn(commit.stored_by_mask);
        raft::Configuration configuration{.voters = ServersIn(commit.voters_mask)};
        configuration.outgoing_voters = ServersIn(commit.outgoing_voters_mask);
        Add(kCopiesTitle, commit.to, configuration, Outcome::kCommit,
            [&](const raft::Node& state, NodeId id) {
                return YesIf(KnowsOfCopy(state, id, commit.to) ||
                             (state.commit_index() >= commit.to && raft::Contains(holders, id)));
            });
    }

    // With no step caption, the votes stay until the leader's first entry or through its second
    // heartbeat, unless they would be the only kind of tally below the logs.
    [[nodiscard]] bool IsNewLeader(const Decisions& decisions) const {
        const raft::Leader* const leader = node_.leading();
        if (leader == nullptr || leader->elected_by.size() < 2) return false;
        if (view_.subject.step != nullptr) return decisions.has_won_election;
        const bool is_recent =
            (view_.style.counts_copies || view_.style.tally_place != TallyPlace::kLogs) &&
            leader->heartbeat_round <= 2 && node_.log().last().term < node_.current_term();
        // The old votes of a leader that has lost its majority would suggest that it still has one.
        return (decisions.has_won_election || is_recent) &&
               ReachesMajority(view_.cluster.simulation(), node_.id());
    }

    void AddVotes() {
        Add(_("Votes for {server}"), 0, node_.configuration(), Outcome::kElection,
            [&](const raft::Node& state, NodeId id) {
                if (state.current_term() != node_.current_term()) return VoteResponse::kNone;
                // A candidate votes for itself at once, although that counts only when durable.
                if (id == state.id())
                    return YesIf(!state.options().bugs.Has(raft::Bug::kNoSelfVote));
                if (const auto* const votes = state.candidate_votes()) return votes->ResponseOf(id);
                return YesIf(state.leading() != nullptr &&
                             std::ranges::count(state.leading()->elected_by, id) > 0);
            });
    }

    void AddPreVotes(const raft::VoteCounted* winning_vote) {
        Add(_("Pre-votes for {server}"), 0, node_.configuration(), Outcome::kPreVote,
            [&](const raft::Node& state, NodeId id) {
                if (const auto* const votes = state.pre_candidate_votes())
                    return votes->ResponseOf(id);
                return YesIf(&state == &node_ && winning_vote != nullptr &&
                             raft::Contains(ServersIn(winning_vote->granted_by_mask), id));
            });
    }

    static constexpr MsgId kCopiesTitle = _("{server} knows entry {index} is on");

    const PictureView& view_;
    const raft::Node& node_;
    std::vector<QuorumTally>& tallies_;
    const raft::sim::Server* const earlier_ = ServerBeforeStep(view_, node_.id());
};

std::vector<NodeId> VotersWith(const QuorumTally& tally, VoteResponse answer) {
    std::vector<NodeId> ids;
    for (const QuorumTally::Voter& voter : tally.voters) {
        if (voter.answer == answer) ids.push_back(voter.id);
    }
    std::ranges::sort(ids);
    return ids;
}

// ---- Drawing; lengths are multiples of the font size ----

constexpr Vec2 kVoterBoxSize{1.36F, 1.24F};
constexpr float kVoterPitch = 1.56F;
constexpr float kMajorityGap = 0.4F;
constexpr float kSetNameWidth = 2.1F;
constexpr float kTallyTextGap = 0.5F;

// A yes is solid and a no is struck out, so that neither depends on color.
void DrawVoter(const PictureView& view, Canvas& canvas, const QuorumTally::Voter& voter, Color hue,
               const Rect& box, float font_size, bool is_named) {
    const Theme& theme = view.theme;
    const bool is_yes = voter.answer == VoteResponse::kYes;
    const bool is_no = voter.answer == VoteResponse::kNo;
    const Color color = is_yes ? hue : is_no ? theme.alarm : theme.text_muted;
    FramedRect(canvas, box, box.width() * 0.15F, is_yes ? color : theme.panel_fill,
               {color, theme.thin_stroke});
    if (is_no)
        canvas.Line({box.min.x, box.max.y}, {box.max.x, box.min.y}, {color, theme.thin_stroke});
    if (!is_named) return;
    const std::string name = ShortName(view, voter.id);
    const TextStyle style{is_yes ? theme.text_on_accent : color, font_size,
                          is_yes ? FontKind::kSemiBold : FontKind::kRegular, Align::kCenter};
    canvas.Text(box.center(), name, FittedStyle(canvas, name, style, box.width(), 1));
}

float TitlesWidth(Canvas& canvas, const std::vector<QuorumTally>& tallies, float font_size) {
    float width = 0;
    for (const QuorumTally& tally : tallies)
        width = std::max(width, canvas.MeasureText(tally.title, {{}, font_size}).x);
    return width + kTallyTextGap * font_size;
}

}  // namespace

std::vector<QuorumTally> TalliesOf(const PictureView& view) {
    std::vector<QuorumTally> tallies;
    if (!view.cluster.Knows(Knowledge::kInternals)) return tallies;
    std::map<NodeId, Decisions> decisions = LatestDecisions(view);
    for (const raft::sim::Server& server : view.cluster.servers()) {
        if (server.up() && !IsHidden(view, server.id()))
            TallyReader(view, server.node(), tallies).Read(decisions[server.id()]);
    }
    return tallies;
}

std::string CountText(const PictureView& view, const QuorumTally& tally) {
    return view.translator.Say(
        _("{yes} of {all}"), {{"yes", std::to_string(VotersWith(tally, VoteResponse::kYes).size())},
                              {"all", std::to_string(tally.voters.size())}});
}

std::string TallyText(const PictureView& view, const QuorumTally& tally) {
    const Translator& translator = view.translator;
    std::string count = CountText(view, tally);
    if (const auto counted = VotersWith(tally, VoteResponse::kYes); !counted.empty())
        count += " (" + translator.Servers(counted) + ")";
    if (const auto denied = VotersWith(tally, VoteResponse::kNo); !denied.empty()) {
        count = translator.Say(_("{count}; denied: {servers}"),
                               {{"count", count}, {"servers", translator.Servers(denied)}});
    }
    const std::string set = tally.set_name.empty() ? "" : view.Say(_(", ")) + tally.set_name;
    return translator.Say(_("{source}: {sentence}"),
                          {{"source", tally.title + set}, {"sentence", count}});
}

float TallyWidth(const QuorumTally& tally, float font_size) {
    const auto box_count = static_cast<float>(std::min(tally.voters.size(), tally.box_count_max));
    const float name_width = tally.set_name.empty() ? 0 : kSetNameWidth;
    return (name_width + box_count * kVoterPitch + kMajorityGap) * font_size;
}

void DrawTally(const PictureView& view, Canvas& canvas, const QuorumTally& tally, Vec2 start,
               float font_size) {
    const Theme& theme = view.theme;
    NoteShown(view, LegendMark::kTally);
    if (!tally.set_name.empty()) {
        DrawWithSubscripts(canvas, start, tally.set_name,
                           {theme.text, font_size, FontKind::kSemiBold});
        start.x += kSetNameWidth * font_size;
    }
    const std::size_t count = tally.voters.size();
    const float squeeze =
        std::min(static_cast<float>(tally.box_count_max) / static_cast<float>(count), 1.0F);
    const float pitch = kVoterPitch * font_size * squeeze;
    const std::size_t quorum = tally.quorum_size > 0 ? tally.quorum_size : count;
    const auto box_of = [&](std::size_t i) {
        const float gap = i >= quorum ? kMajorityGap * font_size : 0;
        const Vec2 center = start + Vec2{(static_cast<float>(i) + 0.5F) * pitch + gap, 0};
        const Vec2 half = Vec2{kVoterBoxSize.x * squeeze, kVoterBoxSize.y} * (font_size / 2);
        return Rect{center - half, center + half};
    };
    for (std::size_t i = 0; i < count; ++i) {
        if (!tally.voters[i].is_new) continue;
        Rect box = box_of(i);
        while (i + 1 < count && tally.voters[i + 1].is_new) box = Union(box, box_of(++i));
        HighlightChange(view, canvas, box.Inset(-0.19F * font_size), 0.3F * font_size);
    }
    const raft::Term term = view.cluster.Has(tally.counter)
                                ? view.cluster.server(tally.counter).node().current_term()
                                : 1;
    const Color hue = theme.Term(HueOf(ColorTermOf(view, term))).outline;
    for (std::size_t i = 0; i < count; ++i)
        DrawVoter(view, canvas, tally.voters[i], hue, box_of(i), font_size,
                  count <= tally.box_count_max);
    if (tally.quorum_size == 0) return;
    const float x = start.x + static_cast<float>(quorum) * pitch + kMajorityGap / 2 * font_size;
    canvas.Line({x, start.y - font_size * 0.8F}, {x, start.y + font_size * 0.8F},
                {theme.text, std::max(font_size * 0.13F, theme.thin_stroke)});
}

float TalliesWidth(const PictureView& view, Canvas& canvas, const std::vector<QuorumTally>& tallies,
                   float font_size) {
    const TextStyle count_style{{}, font_size, FontKind::kSemiBold};
    float width = 0;
    for (const QuorumTally& tally : tallies) {
        width = std::max(width, TallyWidth(tally, font_size) +
                                    canvas.MeasureText(CountText(view, tally), count_style).x);
    }
    return TitlesWidth(canvas, tallies, font_size) + width + kTallyTextGap * font_size;
}

void DrawTallies(const PictureView& view, Canvas& canvas, const std::vector<QuorumTally>& tallies,
                 const Rect& box, std::size_t line_count) {
    if (tallies.empty() || box.width() <= 0) return;
    const Theme& theme = view.theme;
    const float pitch = box.height() / static_cast<float>(line_count);
    float size = pitch / kTallyLineHeight;
    size *= std::min(box.width() / TalliesWidth(view, canvas, tallies, size), 1.0F);
    const float indent = TitlesWidth(canvas, tallies, size);
    for (std::size_t i = 0; i < tallies.size(); ++i) {
        Vec2 at = box.min + Vec2{0, (static_cast<float>(i) + 0.5F) * pitch};
        if (i + 1 == line_count && tallies.size() > line_count) {
            const std::string rest = view.translator.Say(
                _("and {n} more", "tallies"), {{"n", std::to_string(tallies.size() - i)}});
            return canvas.Text(at, rest, {theme.text_muted, size});
        }
        if (i == 0 || tallies[i].title != tallies[i - 1].title)
            canvas.Text(at, tallies[i].title, {theme.text, size});
        at.x += indent;
        DrawTally(view, canvas, tallies[i], at, size);
        at.x += TallyWidth(tallies[i], size) + kTallyTextGap * size;
        canvas.Text(at, CountText(view, tallies[i]), {theme.text, size, FontKind::kSemiBold});
    }
}

}  // namespace render::views
