// The roles view: the state diagram of Figure 4 of the Raft paper (dissertation Fig. 3.3), with
// each server's current state and the count of each transition.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::sim::DigestKind;
using raft::sim::EventId;
using raft::sim::Server;
using raft::sim::StateBand;

constexpr float kRolesStripHeight = 32;   // Height of a one-line state (down, learner).
constexpr float kRolesHeaderHeight = 24;  // Height of a state's name.
constexpr float kRolesArcHeight = 16;     // Height of a transition arc above the states.
constexpr float kRolesArcClearance = 3;   // The part of that height that stays free above it.
constexpr float kRolesArrowHeadLength = 7;
constexpr float kEmptyStripMinHeight = 150;     // From this height, Down is shown even if empty.
constexpr float kTwoLineLabelsMinHeight = 190;  // From this height, labels have two lines.
constexpr float kStackedStripsMinHeight = 290;  // From this height, the strips are stacked.
// Decay rate per second: a token has almost arrived after a third of a second.
constexpr float kTokenEasingRate = 9;
// The offset of the control points of `RolesArch`, divided by the height of the curve.
constexpr float kArchControlRatio = 1.33F;

enum class RoleTransition : std::uint8_t {
    kTimeout,       // Follower to candidate.
    kStartPreVote,  // Follower to pre-candidate.
    kPreVoteWon,    // Pre-candidate to candidate.
    kPreVoteLost,   // Pre-candidate to follower.
    kWin,           // Candidate to leader.
    kNewElection,   // Candidate to another candidacy.
    kStepBack,      // Candidate to follower.
    kDepose,        // Leader to follower.
    kCrash,         // Any to down.
    kRestart,       // Down to follower.
    kPromote,       // Learner to follower.
    kDemote         // Follower to learner.
};
constexpr std::size_t kRoleTransitionCount = 12;

struct RoleTransitionText {
    MsgId text;
    MsgId short_text;  // Used if `text` does not fit.
    MsgId rule;
    MsgId citation;
};
RoleTransitionText TextsOf(RoleTransition transition) {
    switch (transition) {
        case RoleTransition::kTimeout:
            return {_("times out, starts election"), _("timeout"),
                    _("If its election timer expires, a follower becomes a candidate: it "
                      "increments its term, votes for itself and sends RequestVote. In a "
                      "leadership transfer, TimeoutNow makes it do so immediately."),
                    _("paper §5.2, Fig. 4 · dissertation §3.4, Fig. 3.3")};
        case RoleTransition::kStartPreVote:
            return {_("times out, starts pre-vote"), _("timeout"),
                    _("With pre-vote, a server first asks whether it could win an election. Its "
                      "term does not change."),
                    _("dissertation §9.6")};
        case RoleTransition::kPreVoteWon:
            return {_("wins the pre-vote"), _("majority"),
                    _("Once a majority has granted its pre-vote, the server increments its term "
                      "and starts the election."),
                    _("dissertation §9.6")};
        case RoleTransition::kPreVoteLost:
            return {_("loses the pre-vote or finds a leader"), _("loses, or finds leader"),
                    _("A server that cannot win does not increment its term, so it does not "
                      "disrupt the leader."),
                    _("dissertation §9.6")};
        case RoleTransition::kWin:
            return {_("receives votes from a majority"), _("majority"),
                    _("A candidate with votes from a majority becomes leader. Each server votes at "
                      "most once per term, so a term has at most one leader."),
                    _("paper §5.2, Fig. 4 · dissertation §3.4, Fig. 3.3")};
        case RoleTransition::kNewElection:
            return {_("times out, starts a new election"), _("new election"),
                    _("If a candidate's timer expires before it wins, for example after a split "
                      "vote, it tries again. Randomized timeouts make split votes rare."),
                    _("paper §5.2, Fig. 4 · dissertation §3.4, Fig. 3.3")};
        case RoleTransition::kStepBack:
            return {_("discovers current leader or higher term"), _("leader or higher term"),
                    _("A candidate becomes a follower when it hears from this term's leader or "
                      "sees a higher term."),
                    _("paper §5.2, Fig. 4 · dissertation §3.4, Fig. 3.3")};
        case RoleTransition::kDepose:
            return {_("discovers server with higher term"), _("higher term"),
                    _("A leader that sees a higher term adopts it and becomes a follower. It also "
                      "steps down if it stops hearing from a majority (with CheckQuorum), or once "
                      "its removal is committed."),
                    _("paper §5.1, Fig. 4 · dissertation §3.3, §6.2, §4.2.2")};
        case RoleTransition::kCrash:
            return {_("crashes"), _("crashes"),
                    _("Only the state on disk survives: currentTerm, votedFor, the log and any "
                      "snapshot."),
                    _("paper §5.5, Fig. 2 · dissertation §3.7, §3.8")};
        case RoleTransition::kRestart:
            return {_("restarts"), _("restarts"),
                    _("A server restarts as a follower, with the term that is on its disk."),
                    _("paper §5.2 · dissertation §3.4, §3.8")};
        case RoleTransition::kPromote:
            return {_("becomes a voter"), _("voter"),
                    _("A learner receives the log but does not count toward a majority until a "
                      "configuration makes it a voter."),
                    _("paper §6 · dissertation §4.2.1")};
        case RoleTransition::kDemote:
            return {_("becomes a learner"), _("learner"),
                    _("A new server first catches up as a learner, which receives the log but does "
                      "not vote. A voter can also be demoted to a learner."),
                    _("paper §6 · dissertation §4.2.1")};
    }
    RAFT_CHECK(false);
}

struct RoleTransitionCount {
    std::size_t occurrences = 0;
    std::size_t same_term_count = 0;  // How many of them kept the term.
    std::size_t last_slot = 0;        // The last server that took it; S1 is 0.
    StateBand last_band{};            // The band that it led to.
    EventId previous_band_event = 0;  // The start of the band before that.
    EventId event = 0;                // The transition's event; 0 until looked up.
};

struct RoleCounts {
    BandReader reader{};
    EventId last_setup_event = 0;  // Events up to this one are initial setup and are not counted.
    // Each server's previous band, ignoring pauses.
    std::vector<std::optional<StateBand>> previous_bands{};
    std::array<RoleTransitionCount, kRoleTransitionCount> transitions{};
};

// Returns the transition between two bands, or two if a state was passed through instantly.
std::vector<RoleTransition> TransitionsBetween(const StateBand& from, const StateBand& to) {
    const DisplayRole previous_role = from.state;
    const bool was_follower =
        previous_role == DisplayRole::kFollower || previous_role == DisplayRole::kLearner;
    if (to.state == DisplayRole::kDown) return {RoleTransition::kCrash};
    if (previous_role == DisplayRole::kDown) return {RoleTransition::kRestart};
    switch (to.state) {
        case DisplayRole::kPreCandidate:
            return {was_follower ? RoleTransition::kStartPreVote : RoleTransition::kNewElection};
        case DisplayRole::kCandidate:
            if (previous_role == DisplayRole::kPreCandidate) return {RoleTransition::kPreVoteWon};
            return {was_follower ? RoleTransition::kTimeout : RoleTransition::kNewElection};
        case DisplayRole::kLeader:
            if (previous_role == DisplayRole::kCandidate) return {RoleTransition::kWin};
            return {previous_role == DisplayRole::kPreCandidate ? RoleTransition::kPreVoteWon
                                                                : RoleTransition::kTimeout,
                    RoleTransition::kWin};
        default:
            if (previous_role == DisplayRole::kLearner) return {RoleTransition::kPromote};
            if (previous_role == DisplayRole::kFollower) return {RoleTransition::kDemote};
            if (previous_role == DisplayRole::kPreCandidate) return {RoleTransition::kPreVoteLost};
            return {previous_role == DisplayRole::kCandidate ? RoleTransition::kStepBack
                                                             : RoleTransition::kDepose};
    }
}

void CountBand(RoleCounts& counts, std::size_t server, const StateBand& band) {
    // Pausing is not a role change.
    if (band.state == StateBand::State::kPaused) return;
    const std::optional<StateBand> previous_band =
        std::exchange(counts.previous_bands[server], band);
    if (!previous_band || band.previous_event <= counts.last_setup_event) return;
    const bool is_new_candidacy =
        band.state == StateBand::State::kCandidate && band.term > previous_band->term;
    if (band.state == previous_band->state && !is_new_candidacy) return;
    for (const RoleTransition transition : TransitionsBetween(*previous_band, band)) {
        RoleTransitionCount& count = counts.transitions[static_cast<std::size_t>(transition)];
        count.occurrences += 1;
        if (band.term == previous_band->term) count.same_term_count += 1;
        // Bands are read server by server, not in time order, so keep the latest explicitly.
        if (count.occurrences > 1 && band.previous_event < count.last_band.previous_event) continue;
        count.last_band = band;
        count.previous_band_event = previous_band->previous_event;
        count.last_slot = server;
        count.event = 0;
    }
}

void CountRoles(RoleCounts& counts, raft::sim::History& history) {
    if (!counts.reader.CanContinue(history)) {
        const raft::sim::BranchId branch = history.branch();
        counts = {.last_setup_event = history.At({branch, history.StartOf(branch)}).last_event()};
    }
    // A server may have been added.
    counts.previous_bands.resize(history.cluster().servers().size());
    counts.reader.Read(history, [&](std::size_t server, const StateBand& band) {
        CountBand(counts, server, band);
    });
}

// Returns a cubic Bézier curve from `from` to `to`, with both control points offset by
// `control_offset`.
std::vector<Vec2> RolesArch(Vec2 from, Vec2 to, Vec2 control_offset) {
    return BezierPoints(from, from + control_offset, to + control_offset, to, 18);
}

// Draws the states in a row, with forward transitions above and backward transitions below.
class RoleMachine {
  public:
    RoleMachine(const PictureView& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          canvas_(WindowCanvas(view)),
          panel_(area),
          area_(area.Inset(view.theme.spacing.small)),
          counts_(view.ScriptViewState<RoleCounts>()) {
        CountRoles(counts_, view.past.history);
        shows_pre_candidate_ = view.cluster.options().node.prevote != raft::PreVote::kOff ||
                               CountOf(RoleTransition::kStartPreVote).occurrences > 0;
        shows_learner_ = CountOf(RoleTransition::kPromote).occurrences > 0 ||
                         CountOf(RoleTransition::kDemote).occurrences > 0 ||
                         !SlotsOn(DisplayRole::kLearner).empty();
        EventId newest_event = 0;
        for (std::size_t i = 0; i < kRoleTransitionCount; ++i) {
            const auto transition = static_cast<RoleTransition>(i);
            const EventId event = Has(transition) ? EventOf(transition) : 0;
            if (event <= newest_event) continue;
            newest_event = event;
            last_transition_ = transition;
        }
        if (view.style.is_for_newcomers) last_transition_.reset();
    }

    void Draw() {
        const bool has_room = area_.height() >= Px(kEmptyStripMinHeight);
        if ((!view_.style.is_for_newcomers && has_room) || shows_learner_ ||
            !SlotsOn(DisplayRole::kDown).empty())
            DrawStrips();
        DrawRow();
        DrawTransitions();
        DrawTokens();
    }

  private:
    struct Box {
        DisplayRole role{};
        Rect rect{};
        Rect tokens_area{};
    };
    // A transition's path and label. The label has `label_lines` lines of width at most
    // `label_width_max`, and its last line is centered at `label_center`.
    struct Line {
        std::vector<Vec2> points{};  // The arrowhead is at the last point.
        Vec2 label_center{};
        float label_width_max = 0;
        int label_lines = 1;
        bool runs_under_label = false;  // The label covers part of the path.
    };

    [[nodiscard]] float Px(float logical) const { return logical * theme_.scale; }
    [[nodiscard]] float LineHeight() const { return theme_.font_size.tiny * 1.2F; }
    [[nodiscard]] RoleTransitionCount& CountOf(RoleTransition transition) const {
        return counts_.transitions[static_cast<std::size_t>(transition)];
    }
    // Returns the event of the transition's latest occurrence, or 0.
    [[nodiscard]] EventId EventOf(RoleTransition transition) const {
        RoleTransitionCount& count = CountOf(transition);
        if (count.occurrences == 0 || count.event != 0) return count.event;
        const bool is_membership_change =
            transition == RoleTransition::kPromote || transition == RoleTransition::kDemote;
        const DigestKind kind = transition == RoleTransition::kCrash     ? DigestKind::kCrash
                                : transition == RoleTransition::kRestart ? DigestKind::kRestart
                                : is_membership_change                   ? DigestKind::kLog
                                                                         : DigestKind::kRole;
        count.event = EventStartingBand(view_.past.history, count.last_band,
                                        count.previous_band_event, count.last_slot, kind);
        if (count.event == 0) count.event = count.last_band.previous_event;
        return count.event;
    }
    [[nodiscard]] std::string Say(const MsgId& text) const { return view_.translator.Say(text); }

    // Returns whether the transition is shown. Those for pre-vote and learners are optional.
    [[nodiscard]] bool Has(RoleTransition transition) const {
        if (transition == RoleTransition::kTimeout)
            return !shows_pre_candidate_ || CountOf(transition).occurrences > 0;
        if (transition == RoleTransition::kPromote || transition == RoleTransition::kDemote)
            return shows_learner_;
        const bool is_pre_vote_transition = transition >= RoleTransition::kStartPreVote &&
                                            transition <= RoleTransition::kPreVoteLost;
        return shows_pre_candidate_ || !is_pre_vote_transition;
    }
    [[nodiscard]] std::vector<Slot> SlotsOn(DisplayRole role) const {
        std::vector<Slot> slots;
        for (const Server& server : view_.cluster.servers()) {
            if (RoleOf(server) == role) slots.push_back(raft::Number(server.id()) - 1);
        }
        return slots;
    }
    [[nodiscard]] const Rect& At(DisplayRole role) const {
        return std::ranges::find(boxes_, role, &Box::role)->rect;
    }

    // The leader's box has the strongest outline.
    void DrawBorder(DisplayRole role, const Rect& rect) {
        Stroke stroke{theme_.text_muted, theme_.normal_stroke};
        if (role == DisplayRole::kLeader) stroke.width = theme_.thick_stroke;
        if (role == DisplayRole::kDown || role == DisplayRole::kLearner) {
            stroke = {theme_.border, theme_.normal_stroke};
        }
        FramedRect(canvas_, rect, theme_.corner_radius_large, theme_.card_fill, stroke);
        if (role == DisplayRole::kLearner) {
            canvas_.StrokeRect(rect.Inset(Px(3)), theme_.corner_radius,
                               {theme_.border, theme_.thin_stroke});
        }
    }

    // Draws the down and learner states as strips: stacked, or side by side in a low panel.
    void DrawStrips() {
        const float height = Px(kRolesStripHeight);
        const float gap = theme_.spacing.tight;
        const bool is_side_by_side = shows_learner_ && area_.height() < Px(kStackedStripsMinHeight);
        Rect rect{{area_.min.x, area_.max.y - height}, area_.max};
        if (is_side_by_side) rect.min.x = area_.center().x + gap / 2;
        DrawStrip(DisplayRole::kDown, Say(_("Down")),
                  {RoleTransition::kCrash, RoleTransition::kRestart}, rect);
        if (shows_learner_) {
            if (is_side_by_side) {
                rect.max.x = rect.min.x - gap;
            } else {
                rect = {rect.min - Vec2{0, height + gap}, rect.max - Vec2{0, height + gap}};
            }
            rect.min.x = area_.min.x;
            DrawStrip(DisplayRole::kLearner, Say(_("Learner")),
                      {RoleTransition::kPromote, RoleTransition::kDemote}, rect);
        }
        area_.max.y = rect.min.y - 2 * gap;
    }

    // Draws one strip: its name, its two transitions with their counts, and space for tokens.
    void DrawStrip(DisplayRole role, const std::string& name,
                   std::array<RoleTransition, 2> transitions, const Rect& rect) {
        DrawBorder(role, rect);
        const TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        const float gap = theme_.spacing.medium;
        Vec2 at{rect.min.x + gap, rect.center().y};
        canvas_.Text(at, name, style);
        at.x += canvas_.MeasureText(name, style).x + gap;
        // Reserve space for the tokens before the labels.
        const float tokens_width = SlotsOn(role).empty() ? 0 : Px(34);
        for (const RoleTransition transition : transitions) {
            // These labels have no arrows, so they mean something only as counters or links.
            if (view_.style.is_for_newcomers && !view_.style.shows_controls) break;
            const bool highlighted = last_transition_ == transition;
            const std::string label = BriefOf(transition);
            const TextStyle label_style{InkOf(transition, false), theme_.font_size.tiny,
                                        highlighted ? FontKind::kSemiBold : FontKind::kRegular};
            const float needed_width = canvas_.MeasureText(label, label_style).x + 2 * gap;
            if (at.x + needed_width + tokens_width > rect.max.x) continue;
            if (view_.style.shows_controls) {
                HandleLabel(
                    transition,
                    TextLink(view_, IdOf(transition).c_str(), label, at, label_style).clicked);
            } else {
                canvas_.Text(at, label, label_style);
            }
            at.x += canvas_.MeasureText(label, label_style).x + gap;
        }
        boxes_.push_back({role,
                          rect,
                          {{at.x, rect.center().y - Px(11)},
                           {rect.max.x - theme_.spacing.small, rect.center().y + Px(11)}}});
    }

    void DrawRow() {
        std::vector<DisplayRole> row{DisplayRole::kFollower};
        if (shows_pre_candidate_) row.push_back(DisplayRole::kPreCandidate);
        row.insert(row.end(), {DisplayRole::kCandidate, DisplayRole::kLeader});
        label_lines_ = area_.height() >= Px(kTwoLineLabelsMinHeight) ? 2 : 1;
        const bool has_bypass_arc = shows_pre_candidate_ && Has(RoleTransition::kTimeout);
        const float top = static_cast<float>(label_lines_) * LineHeight() + Px(kRolesArcHeight) +
                          (has_bypass_arc ? LineHeight() + Px(kRolesArcHeight) : 0);
        lane_spacing_ = std::max(Px(20), area_.height() * 0.09F);
        const float lane_count = shows_pre_candidate_ ? 3 : 2;
        // Give spare height to the transitions.
        const float available = area_.height() - top - lane_spacing_ * lane_count;
        const float height_max = view_.cluster.servers().size() <= 9 ? 84 : 170;
        const float height = Clamp(available, Px(44), Px(height_max));
        const float spare_height = std::max(available - height, 0.0F);
        lane_spacing_ += spare_height * 0.5F / lane_count;
        const float y = area_.min.y + top + spare_height * 0.5F;

        // Most servers are followers, so that state is wider.
        constexpr float kFollowerWidth = 1.5F;  // In widths of the other states.
        const auto count = static_cast<float>(row.size());
        const float gap = area_.width() * (shows_pre_candidate_ ? 0.07F : 0.14F);
        const float unit = (area_.width() - gap * (count - 1)) / (count + (kFollowerWidth - 1));
        float x = area_.min.x;
        for (const DisplayRole role : row) {
            const float width = role == DisplayRole::kFollower ? unit * kFollowerWidth : unit;
            const Rect rect{{x, y}, {x + width, y + height}};
            Rect tokens_area = rect.Inset(theme_.spacing.tight);
            tokens_area.min.y = rect.min.y + Px(kRolesHeaderHeight);
            boxes_.push_back({role, rect, tokens_area});
            DrawBorder(role, rect);
            TextStyle name_style{theme_.text, theme_.font_size.small, FontKind::kSemiBold,
                                 Align::kCenter};
            const std::string text = RoleTitle(role, view_.translator);
            const float max_text_width = rect.width() - theme_.spacing.small;
            if (canvas_.MeasureText(text, name_style).x > max_text_width)
                name_style.size = theme_.font_size.tiny;
            DrawEllipsized(canvas_, {rect.center().x, rect.min.y + Px(13)}, text, name_style,
                           max_text_width);
            x += width + gap;
        }
    }

    static std::string IdOf(RoleTransition transition) {
        return "###way-" + std::to_string(static_cast<int>(transition));
    }
    [[nodiscard]] std::string TimesOf(RoleTransition transition) const {
        const std::size_t times = CountOf(transition).occurrences;
        return times == 0 || view_.style.is_for_newcomers ? "" : "×" + std::to_string(times);
    }
    [[nodiscard]] std::string BriefOf(RoleTransition transition) const {
        const std::string times = TimesOf(transition);
        return Say(TextsOf(transition).short_text) + (times.empty() ? "" : " " + times);
    }
    [[nodiscard]] Color InkOf(RoleTransition transition, bool hovered) const {
        if (last_transition_ == transition || hovered) return theme_.accent;
        return CountOf(transition).occurrences == 0 ? theme_.text_muted : theme_.text;
    }

    // Handles the last ImGui item: a click asks "why?", and hovering explains the transition.
    void HandleLabel(RoleTransition transition, bool clicked) {
        const RoleTransitionCount& count = CountOf(transition);
        if (clicked && count.occurrences > 0) view_.PostIntent(AskWhy{EventOf(transition)});
        if (!ImGui::IsItemHovered()) return;
        const RoleTransitionText& texts = TextsOf(transition);
        std::vector<std::string> lines{Say(texts.text), Say(texts.rule), Say(texts.citation)};
        const Placeholders placeholders{
            {"n", std::to_string(count.occurrences)},
            {"server", view_.translator.Server(NodeAt(count.last_slot))},
            {"time", TimeText(count.last_band.at)}};
        lines.push_back(view_.translator.Say(
            count.occurrences == 0 ? _("This transition has not occurred yet.")
            : count.occurrences == 1
                ? _("Occurred once: {server} at {time}. Click to see why.")
                : _("Occurred {n} times, most recently on {server} at {time}. Click to see why."),
            placeholders));
        if (transition == RoleTransition::kDepose && count.same_term_count > 0) {
            lines.push_back(view_.translator.Say(_("In {n} of these, the term did not change."),
                                                 {{"n", std::to_string(count.same_term_count)}}));
        }
        DrawTooltip(view_, lines);
    }

    // Returns the longest label that fits: description, count and time of the latest occurrence.
    std::vector<std::string> LabelOf(RoleTransition transition, const Line& line,
                                     const TextStyle& style) {
        const auto fits = [&](const std::string& text) {
            return canvas_.MeasureText(text, style).x <= line.label_width_max;
        };
        const std::string text = Say(TextsOf(transition).text);
        const std::string short_text = Say(TextsOf(transition).short_text);
        const std::string times = TimesOf(transition);
        const std::string count_and_time =
            times.empty() ? "" : times + " · " + TimeText(CountOf(transition).last_band.at);
        if (line.label_lines == 2) {
            std::vector<std::string> lines;
            if (fits(text) || fits(short_text)) lines = {fits(text) ? text : short_text};
            if (!count_and_time.empty())
                lines.push_back(fits(count_and_time) ? count_and_time : times);
            return lines;
        }
        const std::string separator = times.empty() ? "" : " ";
        for (const std::string& candidate :
             {text + separator + count_and_time, text + separator + times,
              short_text + separator + times, short_text, times}) {
            if (!candidate.empty() && fits(candidate)) return {candidate};
        }
        return {};
    }

    // Draws a transition. Only its label is interactive, but hovering highlights the path too.
    void DrawTransition(RoleTransition transition, const Line& line) {
        TextStyle style{theme_.text, theme_.font_size.tiny, FontKind::kSemiBold, Align::kCenter};
        const std::vector<std::string> lines = LabelOf(transition, line, style);
        const bool lacks_label = lines.empty() || lines.front().starts_with("×");
        if (lacks_label) view_.ReportOmittedLabels(1);
        float width = theme_.spacing.large;
        for (const std::string& text : lines) {
            width = std::max(width, canvas_.MeasureText(text, style).x + 2 * theme_.spacing.tight);
        }
        const float pitch = LineHeight();
        const float height = pitch * static_cast<float>(std::max<std::size_t>(lines.size(), 1));
        // Left-align the loop's label, which would otherwise seem to belong to the leader's path.
        const float middle =
            line.label_center.x - (transition == RoleTransition::kNewElection
                                       ? std::max(line.label_width_max - width, 0.0F) / 2
                                       : 0);
        const Rect label{{middle - width / 2, line.label_center.y + pitch / 2 - height},
                         {middle + width / 2, line.label_center.y + pitch / 2}};
        const bool clicked = InvisibleButtonAt(IdOf(transition).c_str(), label);
        const bool hovered = ImGui::IsItemHovered();

        const bool never_occurred = CountOf(transition).occurrences == 0;
        style.color = InkOf(transition, hovered);
        const Color color =
            never_occurred && !hovered ? theme_.text_muted.WithAlpha(0.7F) : style.color;
        canvas_.Polyline(line.points,
                         {color, last_transition_ == transition ? theme_.thick_stroke * 0.8F
                                 : never_occurred               ? theme_.thin_stroke
                                                                : theme_.normal_stroke});
        DrawArrowHead(canvas_, line.points[line.points.size() - 2], line.points.back(),
                      Px(kRolesArrowHeadLength), 0.5F, color);
        if (line.runs_under_label && !lines.empty()) canvas_.FillRect(label, 0, theme_.panel_fill);
        float y = label.min.y + pitch / 2;
        for (const std::string& text : lines) {
            canvas_.Text({middle, y}, text, style);
            y += pitch;
        }
        HandleLabel(transition, clicked);
    }

    void DrawTransitions() {
        if (!shows_pre_candidate_) {
            DrawArcTransition(RoleTransition::kTimeout, DisplayRole::kFollower,
                              DisplayRole::kCandidate);
        } else {
            DrawArcTransition(RoleTransition::kStartPreVote, DisplayRole::kFollower,
                              DisplayRole::kPreCandidate);
            DrawArcTransition(RoleTransition::kPreVoteWon, DisplayRole::kPreCandidate,
                              DisplayRole::kCandidate);
        }
        const Rect& follower = At(DisplayRole::kFollower);
        const Rect& candidate = At(DisplayRole::kCandidate);
        const Rect& leader = At(DisplayRole::kLeader);
        const auto point_on = [](const Rect& state, float fraction, float y) {
            return Vec2{state.min.x + state.width() * fraction, y};
        };
        if (shows_pre_candidate_ && Has(RoleTransition::kTimeout)) {
            // Route it above the pre-candidate and all labels.
            DrawElbowTransition(RoleTransition::kTimeout, point_on(follower, 0.2F, follower.min.y),
                                {candidate.center().x, candidate.min.y},
                                area_.min.y + LineHeight() * 1.2F, theme_.spacing.medium);
        } else {
            const Vec2 tip = follower.min + Vec2{theme_.spacing.large, 0};
            const Vec2 tail = tip - Vec2{0, Px(kRolesArcHeight) - Px(kRolesArcClearance)};
            canvas_.Line(tail, tip, {theme_.text, theme_.normal_stroke});
            DrawArrowHead(canvas_, tail, tip, Px(kRolesArrowHeadLength), 0.5F, theme_.text);
            canvas_.Text({follower.min.x, tail.y - LineHeight() * 0.6F}, Say(_("starts up")),
                         {theme_.text, theme_.font_size.tiny, FontKind::kSemiBold});
        }
        DrawArcTransition(RoleTransition::kWin, DisplayRole::kCandidate, DisplayRole::kLeader);

        // Each transition back to follower gets its own lane.
        constexpr float kLaneMargin = 0.3F;   // Below the line in a lane, in lane spacings.
        constexpr float kLeaderExit = 0.75F;  // Where the line leaves that state, in its widths.
        const float bottom_y = follower.max.y;
        float lane = 1;
        const auto draw_return = [&](RoleTransition transition, DisplayRole from,
                                     float from_fraction, float to_fraction) {
            DrawElbowTransition(transition, point_on(At(from), from_fraction, bottom_y),
                                point_on(follower, to_fraction, bottom_y),
                                bottom_y + lane_spacing_ * (lane - kLaneMargin),
                                theme_.spacing.small);
            lane += 1;
        };
        if (shows_pre_candidate_)
            draw_return(RoleTransition::kPreVoteLost, DisplayRole::kPreCandidate, 0.5F, 0.85F);
        draw_return(RoleTransition::kStepBack, DisplayRole::kCandidate, 0.35F,
                    shows_pre_candidate_ ? 0.5F : 0.3F);
        draw_return(RoleTransition::kDepose, DisplayRole::kLeader, kLeaderExit, 0.15F);

        // The candidate's self-loop. Its label is beside it, under the leader.
        const Vec2 right = point_on(candidate, 0.85F, bottom_y);
        const float from = right.x + theme_.spacing.tight;
        const float to = point_on(leader, kLeaderExit, bottom_y).x - theme_.spacing.tight;
        DrawTransition(
            RoleTransition::kNewElection,
            {.points = RolesArch(right, point_on(candidate, 0.5F, bottom_y),
                                 {0, lane_spacing_ * (1 - kLaneMargin) * kArchControlRatio}),
             .label_center = {(from + to) / 2, bottom_y + lane_spacing_ * 0.45F},
             .label_width_max = to - from});
    }

    // Draws an arc above two adjacent states.
    void DrawArcTransition(RoleTransition transition, DisplayRole from, DisplayRole to) {
        const Rect& a = At(from);
        const Rect& b = At(to);
        const float rise = Px(kRolesArcHeight) - Px(kRolesArcClearance);
        // Adjacent labels share the space above the state between them.
        const float reach = std::min(a.width(), b.width()) / 2 + (b.min.x - a.max.x) / 2;
        DrawTransition(transition, {.points = RolesArch({a.max.x - a.width() * 0.2F, a.min.y},
                                                        {b.min.x + b.width() * 0.2F, b.min.y},
                                                        {0, -rise * kArchControlRatio}),
                                    .label_center = {(a.max.x + b.min.x) / 2,
                                                     a.min.y - rise - LineHeight() * 0.6F},
                                    .label_width_max = 2 * reach - theme_.spacing.small,
                                    .label_lines = label_lines_});
    }

    // Draws a right-angled path: vertically to `y`, horizontally, and back.
    void DrawElbowTransition(RoleTransition transition, Vec2 from, Vec2 to, float y, float gap) {
        DrawTransition(transition, {.points = {from, {from.x, y}, {to.x, y}, to},
                                    .label_center = {(from.x + to.x) / 2, y},
                                    .label_width_max = std::abs(to.x - from.x) - 2 * gap,
                                    .runs_under_label = true});
    }

    void DrawTokens() {
        const std::vector<Server>& servers = view_.cluster.servers();
        std::vector<Rect> token_rects(servers.size());
        for (const Box& box : boxes_) PlaceTokens(box, token_rects);
        // The animated token positions by slot, as fractions of the panel.
        struct RoleTokens {
            std::vector<Vec2> positions{};
        };
        std::vector<Vec2>& positions = view_.ViewState<RoleTokens>().positions;
        if (positions.size() != servers.size()) positions.clear();
        for (Slot slot = 0; slot < servers.size(); ++slot) {
            const Vec2 size = token_rects[slot].max - token_rects[slot].min;
            const Vec2 corner = Glide(positions, slot, token_rects[slot].min);
            TokenItem(view_, canvas_, servers[slot], {corner, corner + size}, TokenClick::kSelects);
        }
    }

    // Lays out a state's tokens in rows, overlapping them if there are many.
    void PlaceTokens(const Box& box, std::vector<Rect>& token_rects) {
        const Rect& bounds = box.tokens_area;
        const float gap = theme_.spacing.tight;
        const std::vector<Slot> slots = SlotsOn(box.role);
        if (slots.empty()) return;
        std::vector<Vec2> sizes;
        float total_width = 0;
        for (const Slot slot : slots) {
            sizes.push_back(TokenSize(view_, canvas_, view_.cluster.servers()[slot]));
            sizes.back().x = std::min(sizes.back().x, bounds.width());
            total_width += sizes.back().x + gap;
        }
        const float pitch = sizes.front().y + gap;
        const float rows = std::max(1.0F, std::floor((bounds.height() + gap) / pitch));
        const float needed_rows = std::max(1.0F, std::ceil(total_width / (bounds.width() + gap)));
        // If more rows are needed than fit, put more tokens into each row.
        const bool crowded = needed_rows > rows;
        const auto tokens_per_row =
            static_cast<std::size_t>(std::ceil(static_cast<float>(slots.size()) / rows));
        const float overlap = crowded ? OverlapInRows(sizes, tokens_per_row, bounds.width()) : 0;
        Vec2 at = bounds.min;
        for (std::size_t i = 0; i < slots.size(); ++i) {
            const Vec2 size = sizes[i];
            const bool row_is_full =
                crowded ? i % tokens_per_row == 0 : at.x + size.x > bounds.max.x + 1;
            if (row_is_full && i > 0) at = {bounds.min.x, at.y + pitch};
            token_rects[slots[i]] = {at, at + size};
            at.x += crowded ? Clamp(size.x - overlap, 0.0F, size.x + gap) : size.x + gap;
        }
    }

    // Returns how much adjacent tokens must overlap for every row to fit; negative if space
    // remains.
    static float OverlapInRows(const std::vector<Vec2>& sizes, std::size_t tokens_per_row,
                               float available) {
        if (tokens_per_row < 2) return 0;
        float widest = 0;
        for (std::size_t first = 0; first < sizes.size(); first += tokens_per_row) {
            float row = 0;
            const std::size_t end = std::min(first + tokens_per_row, sizes.size());
            for (std::size_t i = first; i < end; ++i) row += sizes[i].x;
            widest = std::max(widest, row);
        }
        return (widest - available) / static_cast<float>(tokens_per_row - 1);
    }

    // Advances a token's animation toward `goal` and returns its position.
    Vec2 Glide(std::vector<Vec2>& tokens, Slot slot, Vec2 goal) const {
        const float width = panel_.width();
        const float height = panel_.height();
        const Vec2 fraction{(goal.x - panel_.min.x) / width, (goal.y - panel_.min.y) / height};
        if (slot >= tokens.size()) tokens.resize(slot + 1, fraction);
        Vec2& at = tokens[slot];
        const float remaining_fraction =
            view_.style.glides ? std::exp(-kTokenEasingRate * ImGui::GetIO().DeltaTime) : 0;
        at = fraction + (at - fraction) * remaining_fraction;
        if (Distance({at.x * width, at.y * height}, {fraction.x * width, fraction.y * height}) <
            0.5F) {
            at = fraction;
        }
        if (at != fraction) view_.memory.needs_another_frame = true;
        return panel_.min + Vec2{at.x * width, at.y * height};
    }

    const PictureView& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    Rect panel_;
    Rect area_;  // The part of the panel that is still free.
    RoleCounts& counts_;
    bool shows_pre_candidate_ = false;
    bool shows_learner_ = false;
    std::optional<RoleTransition> last_transition_{};
    std::vector<Box> boxes_{};
    int label_lines_ = 1;     // Lines per label above the states.
    float lane_spacing_ = 0;  // Spacing of the transitions below the states.
};

}  // namespace

void DrawRoles(const PictureView& view, const Rect& area) {
    if (DrawNotRecorded(view, area, Knowledge::kInternals)) return;
    BeginPanel("###roles", area, view.theme.panel_fill);
    RoleMachine(view, area).Draw();
    EndPanel();
}

}  // namespace render::views
