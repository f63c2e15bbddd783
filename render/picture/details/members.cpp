// The Membership view: the configuration's quorums, who has voted or replicated, and pending
// changes.
#include <algorithm>
#include <string>
#include <tuple>

#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/tally.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::Configuration;
using raft::Index;
using raft::Node;
using raft::NodeId;
using raft::sim::Server;

constexpr float kHeaderHeight = 24;
constexpr float kMemberRowHeight = 27;
constexpr float kWideLayoutMinWidth = 640;  // From this width, notes are beside the boxes.

// A rule and its citation, shown in a tooltip.
struct CitedRule {
    MsgId text;
    MsgId citation;
};
constexpr CitedRule kMajority{
    _("Electing a leader or committing an entry requires a majority: more "
      "than half of the voters."),
    _("paper §5.2, §5.3 · dissertation §3.4, §3.5")};
constexpr CitedRule kJoint{
    _("In joint consensus, every election and commit needs a majority of both "
      "C_old and C_new, so neither can decide alone."),
    _("paper §6, Fig. 11 · dissertation §4.3")};
constexpr CitedRule kLatestConfigurationRule{
    _("A server uses the latest configuration in its log, committed or not."),
    _("paper §6 · dissertation §4.1")};
constexpr CitedRule kCatchUp{
    _("A new server receives the log in rounds before it becomes a voter. It "
      "has caught up once a round takes less than an election timeout."),
    _("paper §6 · dissertation §4.2.1")};
constexpr CitedRule kMembersOutside{_("A server outside the configuration does not count toward a "
                                      "majority, and the leader sends it no entries."),
                                    _("paper §6 · dissertation §4.1")};
constexpr CitedRule kTransfer{
    _("The leader stops accepting commands, brings the target's log up to date, and sends it "
      "TimeoutNow to start an election. It aborts the transfer after an election timeout."),
    _("dissertation §3.10")};
constexpr CitedRule kRemovedLeaderRule{
    _("A removed leader keeps leading until C_new is committed, but does "
      "not count itself in C_new's majority."),
    _("paper §6 · dissertation §4.2.2")};
constexpr CitedRule kDisruptiveServerRule{
    _("A removed server receives no heartbeats, so its election timer expires again and again."),
    _("paper §6 · dissertation §4.2.3, §9.6")};
constexpr CitedRule kDisjointMajoritiesRule{
    _("After a direct switch, some servers use C_old and others C_new. If their "
      "majorities are disjoint, two leaders can be elected in one term."),
    _("paper §6, Fig. 10 · dissertation §4.3, Fig. 4.2")};

std::string Text(std::uint64_t number) {
    return std::to_string(number);
}

// Returns the server whose configuration is shown: the leader unless superseded, else the candidate
// or pre-candidate with the highest term, else the server with the highest term.
const Node& HolderOf(const raft::sim::Cluster& cluster) {
    const auto leader = cluster.leader();
    if (leader && !IsSuperseded(cluster, cluster.server(*leader).node())) {
        return cluster.server(*leader).node();
    }
    const auto rank = [](const Server& server) {
        const Node& node = server.node();
        return std::tuple(server.up(), node.candidate_votes() != nullptr,
                          node.pre_candidate_votes() != nullptr, node.current_term());
    };
    return std::ranges::max_element(cluster.servers(), {}, rank)->node();
}

std::string Title(const PictureView& view, const Node& node) {
    const Index index = node.configuration_index();
    const Placeholders placeholders{{"server", view.translator.Server(node.id())},
                                    {"i", Text(index)}};
    if (index == 0) {
        return view.translator.Say(_("{server}'s configuration: initial"), placeholders);
    }
    return view.translator.Say(view.cluster.IsCommitted(node.log(), index)
                                   ? _("{server}'s configuration: entry {i}, committed")
                                   : _("{server}'s configuration: entry {i}, not committed"),
                               placeholders);
}

// Returns whether the sorted sets `a` and `b` have disjoint majorities.
bool HaveDisjointMajorities(const std::vector<NodeId>& a, const std::vector<NodeId>& b) {
    std::size_t common_count = 0;
    for (const NodeId id : a) common_count += std::binary_search(b.begin(), b.end(), id) ? 1 : 0;
    // How many common members a set needs for a majority, after using all of its own.
    const auto needs = [&](const std::vector<NodeId>& set) {
        const std::size_t exclusive = set.size() - common_count;
        const std::size_t majority = raft::MajorityOf(set.size());
        return majority > exclusive ? majority - exclusive : 0;
    };
    return needs(a) + needs(b) <= common_count;
}

float WidthOf(const PictureView& view, Canvas& canvas, NodeId id) {
    return TokenSize(view, canvas, view.cluster.server(id)).x + view.theme.spacing.small;
}

// Returns how many rows the servers fill at this width.
int RowsOf(const PictureView& view, Canvas& canvas, const std::vector<NodeId>& ids, float width) {
    int rows = 1;
    float x = 0;
    for (const NodeId id : ids) {
        const float token_width = WidthOf(view, canvas, id);
        if (x > 0 && x + token_width > width) {
            rows += 1;
            x = 0;
        }
        x += token_width;
    }
    return rows;
}

// Draws the servers in rows.
void DrawServers(const PictureView& view, Canvas& canvas, const std::vector<NodeId>& ids,
                 const Rect& bounds, Align align) {
    const Theme& theme = view.theme;
    float total_width = 0;
    for (const NodeId id : ids) total_width += WidthOf(view, canvas, id);
    const float indent = std::max(bounds.width() - total_width, 0.0F) * AlignFraction(align);
    Vec2 at = bounds.min + Vec2{indent, 0};
    for (const NodeId id : ids) {
        const Server& server = view.cluster.server(id);
        Vec2 size = TokenSize(view, canvas, server);
        const float width = WidthOf(view, canvas, id);
        if (at.x > bounds.min.x + indent && at.x + width > bounds.max.x) {
            at = {bounds.min.x, at.y + kMemberRowHeight * theme.scale};
        }
        size.x = std::min(size.x, bounds.max.x - at.x);
        TokenItem(view, canvas, server, {at, at + size}, TokenClick::kOpensMenu);
        at.x += width;
    }
}

void ExplainOver(const PictureView& view, const std::string& id, const Rect& rect,
                 const std::string& title, const CitedRule& rule,
                 const MsgId* extra_text = nullptr) {
    std::vector<std::string> lines{title, view.translator.Say(rule.text),
                                   view.translator.Say(rule.citation)};
    if (extra_text != nullptr) lines.push_back(view.translator.Say(*extra_text));
    TooltipOver(view, id, rect, lines);
}

// Draws the box of one voter set, with its name and its majority at the top or bottom edge.
void DrawQuorumBox(const PictureView& view, Canvas& canvas, const Node& node,
                   const std::vector<NodeId>& voters, const MsgId& phrase, const Rect& quorum_box,
                   Color color, bool name_below) {
    const Theme& theme = view.theme;
    const std::string name = view.translator.Say(phrase);
    const std::string text = view.translator.Say(
        _("a majority is {n} of {all}"),
        {{"n", Text(raft::MajorityOf(voters.size()))}, {"all", Text(voters.size())}});
    FramedRect(canvas, quorum_box, theme.corner_radius_large, color.WithAlpha(0.07F),
               {color, theme.normal_stroke});
    const float header_height = kHeaderHeight * theme.scale;
    const Rect line{
        {quorum_box.min.x, name_below ? quorum_box.max.y - header_height : quorum_box.min.y},
        {quorum_box.max.x, name_below ? quorum_box.max.y : quorum_box.min.y + header_height}};
    ExplainOver(view, name_below ? "###quorum-new" : "###quorum", line, name + ": " + text,
                node.configuration().joint() ? kJoint : kMajority);

    const TextStyle name_style{color, theme.font_size.small, FontKind::kSemiBold};
    const float pad = theme.spacing.small;
    const float y = line.center().y;
    DrawWithSubscripts(canvas, {line.min.x + pad, y}, name, name_style);
    DrawEllipsized(canvas, {line.max.x - pad, y}, text,
                   {theme.text, theme.font_size.small, FontKind::kRegular, Align::kRight},
                   line.width() - 2 * pad - canvas.MeasureText(name, name_style).x);
}

// Draws the voter set, or the two overlapping sets of joint consensus. Returns the bottom y.
float DrawQuorumBoxes(const PictureView& view, Canvas& canvas, const Node& node,
                      const Rect& bounds) {
    const Theme& theme = view.theme;
    const Configuration& shown_configuration = node.configuration();
    const float header_height = kHeaderHeight * theme.scale;
    const float row_height = kMemberRowHeight * theme.scale;
    const float pad = theme.spacing.small;
    if (!shown_configuration.joint()) {
        const int rows = RowsOf(view, canvas, shown_configuration.voters, bounds.width() - 2 * pad);
        const Rect quorum_box{bounds.min,
                              {bounds.max.x, bounds.min.y + header_height +
                                                 static_cast<float>(rows) * row_height + pad}};
        DrawQuorumBox(view, canvas, node, shown_configuration.voters, _("Voters"), quorum_box,
                      theme.quorum_new, false);
        DrawServers(view, canvas, shown_configuration.voters,
                    {quorum_box.min + Vec2{pad, header_height}, quorum_box.max - Vec2{pad, 0}},
                    Align::kCenter);
        return quorum_box.max.y;
    }
    std::vector<NodeId> sets[3];  // Only old, both, only new.
    for (const NodeId id : shown_configuration.Members()) {
        const bool is_old = raft::Contains(shown_configuration.outgoing_voters, id);
        const bool is_new = raft::Contains(shown_configuration.voters, id);
        if (is_old || is_new) sets[!is_new ? 0 : is_old ? 1 : 2].push_back(id);
    }
    // Widths are proportional to the member counts, with a minimum that fits a name.
    constexpr float kWeightMin = 1.5F;
    constexpr float kEmptyOverlapWeight = 0.3F;
    float weights[3];
    for (int i = 0; i < 3; ++i) {
        const float least = i == 1 && sets[i].empty() ? kEmptyOverlapWeight : kWeightMin;
        weights[i] = std::max(static_cast<float>(sets[i].size()), least);
    }
    const float sum = weights[0] + weights[1] + weights[2];
    float column_edges[4] = {bounds.min.x};
    for (int i = 0; i < 3; ++i)
        column_edges[i + 1] = column_edges[i] + bounds.width() * weights[i] / sum;
    int rows = 1;
    for (int i = 0; i < 3; ++i) {
        rows = std::max(
            rows, RowsOf(view, canvas, sets[i], column_edges[i + 1] - column_edges[i] - 2 * pad));
    }
    const float end =
        bounds.min.y + 2 * header_height + static_cast<float>(rows) * row_height + pad;
    DrawQuorumBox(view, canvas, node, shown_configuration.outgoing_voters, _("C_old"),
                  {bounds.min, {column_edges[2], end - header_height}}, theme.quorum_old, false);
    DrawQuorumBox(view, canvas, node, shown_configuration.voters, _("C_new"),
                  {{column_edges[1], bounds.min.y + header_height}, {bounds.max.x, end}},
                  theme.quorum_new, true);
    const float top = bounds.min.y + header_height + pad * 0.7F;
    for (int i = 0; i < 3; ++i) {
        DrawServers(view, canvas, sets[i],
                    {{column_edges[i] + pad, top}, {column_edges[i + 1] - pad, end}},
                    Align::kCenter);
    }
    return end;
}

// Draws a labeled group of non-voting servers. Returns the bottom y.
float DrawGroup(const PictureView& view, Canvas& canvas, const MsgId& phrase, const CitedRule& rule,
                const std::vector<NodeId>& ids, const Rect& bounds) {
    if (ids.empty()) return bounds.min.y;
    const Theme& theme = view.theme;
    const std::string name = view.translator.Say(phrase);
    const TextStyle style{theme.text_muted, theme.font_size.tiny, FontKind::kSemiBold};
    const float width = canvas.MeasureText(name, style).x;
    const float row_height = kMemberRowHeight * theme.scale;
    ExplainOver(view, phrase.english(), {bounds.min, bounds.min + Vec2{width, row_height}}, name,
                rule);
    canvas.Text({bounds.min.x, bounds.min.y + row_height / 2}, name, style);
    const Rect tokens{
        bounds.min + Vec2{width + theme.spacing.medium, (kMemberRowHeight - 22) / 2 * theme.scale},
        bounds.max};
    DrawServers(view, canvas, ids, tokens, Align::kLeft);
    return bounds.min.y +
           row_height * static_cast<float>(RowsOf(view, canvas, ids, tokens.width()));
}

// ---- Notes: changes and transfers under way, and servers that use another configuration ----

class Notes {
  public:
    Notes(const PictureView& view, const Node& node, const Rect& bounds)
        : view_(view), node_(node), width_(bounds.width() - 14 * view.theme.scale) {}

    void Draw() {
        cursor_ = FromImgui(ImGui::GetCursorScreenPos());
        AboutDisjointMajorities();
        AboutJoint();
        AboutLeader();
        AboutLearners();
        for (const Server& server : view_.cluster.servers()) AboutOtherConfiguration(server);
        if (note_count_ > 0 || !view_.style.shows_controls) return;
        DrawWrappedText(
            view_, cursor_, view_.translator.Say(_("Click a server to see its actions.")),
            FontKind::kRegular, view_.theme.font_size.tiny, view_.theme.text_muted, width_);
    }

  private:
    // `fraction` fills a progress bar; if negative, there is no bar.
    void Note(Tone tone, const MsgId& phrase, const Placeholders& placeholders,
              const CitedRule& rule, float fraction = -1, const MsgId* extra_text = nullptr) {
        const Theme& theme = view_.theme;
        ImguiCanvas canvas = WindowCanvas(view_);
        const std::string text = view_.translator.Say(phrase, placeholders);
        const float size = theme.font_size.small;
        const float bullet_width = 14 * theme.scale;
        const Color color = tone == Tone::kBad       ? theme.alarm
                            : tone == Tone::kNotable ? theme.accent
                                                     : theme.text_muted;
        const float height =
            WrappedHeight(view_, text, FontKind::kRegular, size, width_ - bullet_width);
        const float total_height =
            height + (fraction >= 0 ? 9 * theme.scale : 0) + theme.spacing.tight;
        ExplainOver(view_, "###note-" + Text(note_count_++),
                    {cursor_, cursor_ + Vec2{width_, total_height}}, text, rule, extra_text);
        canvas.Disc(cursor_ + Vec2{4 * theme.scale, size * 0.55F}, 3 * theme.scale, color);
        Vec2 at = cursor_ + Vec2{bullet_width, size / 2};
        for (const std::string_view line : WrapLines(FontOf(view_.fonts, FontKind::kRegular), size,
                                                     text, width_ - bullet_width)) {
            DrawWithSubscripts(canvas, at, line,
                               {tone == Tone::kBad ? theme.alarm : theme.text, size});
            at.y += size;
        }
        if (fraction >= 0) {
            const Rect track{cursor_ + Vec2{bullet_width, height + 2 * theme.scale},
                             cursor_ + Vec2{width_, height + 6 * theme.scale}};
            DrawProgressBar(canvas, theme, track, fraction);
        }
        cursor_.y += total_height;
    }

    [[nodiscard]] std::string Set(const Configuration& configuration) const {
        return view_.translator.Say(raft::explain::ConfigurationText(configuration));
    }
    [[nodiscard]] Index MatchOf(NodeId id) const {
        const raft::Progress* const progress = node_.leading()->ProgressOf(id);
        return progress != nullptr ? progress->match_index : 0;
    }
    static float Share(Index part, Index whole) {
        return whole == 0 ? 1 : static_cast<float>(part) / static_cast<float>(whole);
    }

    // Warns if two configurations in use have disjoint majorities, which joint consensus prevents.
    void AboutDisjointMajorities() {
        for (const Server& server : view_.cluster.servers()) {
            const Configuration& a = server.node().configuration();
            for (const Server& other : view_.cluster.servers()) {
                const Configuration& b = other.node().configuration();
                const bool is_simple_pair = !a.joint() && !b.joint() && a.voters < b.voters;
                const bool both_vote = a.IsVoter(server.id()) && b.IsVoter(other.id());
                if (!is_simple_pair || !both_vote || !HaveDisjointMajorities(a.voters, b.voters))
                    continue;
                return Note(Tone::kBad, _("{a} and {b} can form disjoint majorities"),
                            {{"a", Set({.voters = a.voters})}, {"b", Set({.voters = b.voters})}},
                            kDisjointMajoritiesRule);
            }
        }
    }

    void AboutJoint() {
        const Index index = node_.configuration_index();
        if (!node_.configuration().joint()) return;
        Note(Tone::kNotable,
             index > node_.commit_index()
                 ? _("Both majorities are needed. Once entry {i} is committed, the leader "
                     "appends C_new.")
                 : _("Both majorities are needed, for elections and for commits."),
             {{"i", Text(index)}}, kJoint);
    }

    void AboutLeader() {
        const raft::Leader* const leader = node_.leading();
        if (leader == nullptr) return;
        if (!node_.configuration().IsVoter(node_.id())) {
            Note(Tone::kNotable,
                 _("{server} is no longer a voter, and steps down once entry {i} is committed"),
                 {{"server", view_.translator.Server(node_.id())},
                  {"i", Text(node_.configuration_index())}},
                 kRemovedLeaderRule);
        }
        if (!leader->transfer) return;
        const Index match = MatchOf(leader->transfer->target);
        const Index last = node_.log().last_index();
        Note(Tone::kNotable,
             leader->transfer->timeout_now_sent
                 ? _("Transferring leadership to {server}: TimeoutNow sent")
                 : _("Transferring leadership to {server}: {n} of {all} entries replicated"),
             {{"server", view_.translator.Server(leader->transfer->target)},
              {"n", Text(match)},
              {"all", Text(last)}},
             kTransfer, Share(match, last));
    }

    void AboutLearners() {
        const raft::Leader* const leader = node_.leading();
        if (leader == nullptr) return;
        for (const NodeId id : node_.configuration().learners) {
            const raft::CatchUp* catch_up = nullptr;
            if (leader->pending_change) {
                for (const raft::CatchUp& newcomer : leader->pending_change->newcomers()) {
                    if (newcomer.server == id) catch_up = &newcomer;
                }
            }
            const Index target_index =
                catch_up != nullptr ? catch_up->target_index : node_.log().last_index();
            const bool is_silent =
                catch_up != nullptr && catch_up->caught_up && node_.TimeSinceReplyIfSilent(id);
            const MsgId phrase = catch_up == nullptr || is_silent
                                     ? _("Learner {server}: {n} of {all} entries replicated")
                                 : !catch_up->caught_up
                                     ? _("{server} is catching up: round {r}, {n} of {all} entries")
                                     : _("{server} has caught up and is waiting to be promoted");
            Note(Tone::kPlain, phrase,
                 {{"server", view_.translator.Server(id)},
                  {"r", Text(catch_up == nullptr ? 0 : catch_up->round)},
                  {"n", Text(std::min(MatchOf(id), target_index))},
                  {"all", Text(target_index)}},
                 kCatchUp, Share(MatchOf(id), target_index));
        }
    }

    // Adds a note if `server` uses a different configuration than the one shown.
    void AboutOtherConfiguration(const Server& server) {
        const Node& node = server.node();
        const Configuration& configuration = node.configuration();
        const Configuration& shown_configuration = node_.configuration();
        if (!server.up() || configuration == shown_configuration) return;
        const Placeholders placeholders{{"server", view_.translator.Server(server.id())},
                                        {"members", Set(configuration)},
                                        {"i", Text(node.configuration_index())}};
        if (!shown_configuration.IsMember(server.id()) && configuration.IsVoter(server.id())) {
            const auto& options = view_.cluster.options().node;
            const bool uses_pre_vote = options.prevote != raft::PreVote::kOff;
            const bool is_harmless = uses_pre_vote || options.check_quorum;
            const MsgId extra_text =
                uses_pre_vote ? _("With pre-vote, it increments its term only if it could win.")
                : options.check_quorum
                    ? _("With CheckQuorum, servers that hear from a leader ignore its RequestVote.")
                    : _("Its higher terms can force the leader to step down.");
            return Note(
                is_harmless ? Tone::kNotable : Tone::kBad,
                _("{server} does not know that it was removed, and its election timer is running"),
                placeholders, kDisruptiveServerRule, -1, &extra_text);
        }
        if (!shown_configuration.IsMember(server.id()) && !configuration.IsMember(server.id()))
            return;
        if (configuration.voters.empty()) return;  // A new server that has no configuration yet.
        Note(Tone::kPlain,
             node.configuration_index() < node_.configuration_index()
                 ? _("{server} still uses {members} (entry {i})")
                 : _("{server} uses {members} instead (entry {i})"),
             placeholders, kLatestConfigurationRule);
    }

    const PictureView& view_;
    const Node& node_;
    float width_ = 0;  // Excludes the scrollbar.
    Vec2 cursor_{};
    std::size_t note_count_ = 0;
};

}  // namespace

void DrawMembers(const PictureView& view, const Rect& area) {
    if (view.subject.asks_about_commit && !view.Shows(raft::sim::ScreenPart::kCommit))
        return DrawHiddenByQuestion(view, "###members", area);
    if (DrawNotRecorded(view, area, Knowledge::kInternals)) return;
    const Theme& theme = view.theme;
    BeginPanel("###members", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const Node& node = HolderOf(view.cluster);
    Rect bounds = area.Inset(theme.spacing.medium);
    bounds.min.y = area.min.y + theme.spacing.small;
    const float line_height = theme.font_size.small * 1.3F;
    DrawEllipsized(canvas, bounds.min + Vec2{0, line_height / 2}, Title(view, node),
                   {theme.text, theme.font_size.small, FontKind::kSemiBold}, bounds.width());
    bounds.min.y += line_height + theme.spacing.tight;
    Rect notes_area = bounds;
    const bool wide = area.width() >= kWideLayoutMinWidth * theme.scale;
    if (wide) {
        constexpr float kBoxesShare = 0.6F;
        notes_area.min.x = bounds.min.x + bounds.width() * kBoxesShare + theme.spacing.medium;
        bounds.max.x = bounds.min.x + bounds.width() * kBoxesShare - theme.spacing.medium;
    }
    bounds.min.y = DrawQuorumBoxes(view, canvas, node, bounds) + theme.spacing.tight;
    if (view.style.tally_place != TallyPlace::kLogs) {
        std::vector<QuorumTally> tallies = TalliesOf(view);
        if (view.style.tally_place == TallyPlace::kServers)
            std::erase_if(tallies, [&](const auto& tally) { return tally.counter != node.id(); });
        const Vec2 corner = bounds.min;
        bounds.min.y +=
            static_cast<float>(tallies.size()) * kTallyLineHeight * theme.font_size.small;
        DrawTallies(view, canvas, tallies, {corner, {bounds.max.x, bounds.min.y}}, tallies.size());
    }
    std::vector<NodeId> non_members;
    for (const Server& server : view.cluster.servers()) {
        if (!node.configuration().IsMember(server.id())) non_members.push_back(server.id());
    }
    bounds.min.y =
        DrawGroup(view, canvas, _("Learners"), kCatchUp, node.configuration().learners, bounds);
    bounds.min.y = DrawGroup(view, canvas, _("Non-members"), kMembersOutside, non_members, bounds);
    if (!wide) notes_area.min.y = bounds.min.y + theme.spacing.tight;
    if (notes_area.height() >= theme.font_size.small) {
        BeginPanel("###member-notes", notes_area, theme.panel_fill, true);
        Notes(view, node, notes_area).Draw();
        EndPanel();
    }
    EndPanel();
}

}  // namespace render::views
