// Draws servers, messages and logs from the cluster's state.
#include "render/views/shapes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;

constexpr float kTokenHeight = 22;
constexpr float kTokenSign = 13;

TextStyle TokenStyle(const Theme& theme, const Server& server) {
    return {server.up() ? theme.ink_on_term : theme.ink, theme.type.tiny, FontKind::kSemiBold,
            Align::kCenter};
}

bool HasTokenSign(const Server& server) {
    return !server.up() || server.paused() || RoleOf(server) == DisplayRole::kLeader;
}

void DrawTokenRim(Canvas& canvas, const Theme& theme, const Server& server, const Rect& rect) {
    const float round = rect.height() / 2;
    Stroke rim{server.up() ? theme.Term(HueOf(server.node().current_term())).rim : theme.ink_soft,
               theme.thin};
    const DisplayRole role = RoleOf(server);
    if (role == DisplayRole::kLeader) rim.width = theme.line * 1.6F;
    if (role == DisplayRole::kCandidate) {
        rim = {rim.color, theme.line * 1.4F, 5 * theme.scale, 3 * theme.scale};
    }
    if (role == DisplayRole::kPreCandidate) {
        rim = {rim.color, theme.line * 1.2F, 2 * theme.scale, 3 * theme.scale};
    }
    canvas.StrokeRect(rect, round, rim);
    if (role == DisplayRole::kLearner)
        canvas.StrokeRect(rect.Inset(2.5F * theme.scale), round, rim);
}

constexpr AnimationSpec kCrowning{800, 0.35F};
constexpr AnimationSpec kCrashMotion{600, 0.7F};
constexpr AnimationSpec kVote{300, 1};

Color Blend(Color a, Color b, float fraction) {
    const auto mix = [fraction](std::uint8_t from, std::uint8_t to) {
        const auto start = static_cast<float>(from);
        return static_cast<std::uint8_t>(
            std::lround(start + (static_cast<float>(to) - start) * fraction));
    };
    return {mix(a.r, b.r), mix(a.g, b.g), mix(a.b, b.b), mix(a.a, b.a)};
}

float ShareOf(Micros part, Micros whole) {
    if (whole <= 0) return 0;
    return Clamp(static_cast<float>(part) / static_cast<float>(whole), 0.0F, 1.0F);
}

ServerFace FaceOf(const View& view, const Server& server) {
    const raft::Node& node = server.node();
    ServerFace face{.role = DisplayRoleOf(server),
                    .hue = HueOf(node.current_term()),
                    .violating = IsViolating(view.cluster, server.id())};
    if (!server.up()) {
        const auto crash =
            AnimationProgress(view, server, kCrashMotion, [](const raft::sim::Event& event) {
                const auto* life = std::get_if<raft::sim::LifecycleEvent>(&event.body);
                return life != nullptr && life->change == raft::sim::LifecycleChange::kCrashed;
            });
        face.drained = crash.value_or(1);
        return face;
    }
    const Micros now = view.cluster.now();
    const bool plain = !view.Shows(raft::sim::ScreenPart::kTerms);
    if (plain) {
        // Before terms are introduced, only candidates and leaders are colored.
        const bool stands =
            face.role == DisplayRole::kCandidate || face.role == DisplayRole::kLeader;
        face.hue = HueOf(stands ? 1 : 0);
    }
    if (!view.Shows(raft::sim::ScreenPart::kTimers)) return face;
    // Hide a candidate's restarted timer until the lesson gets to a second election.
    if (plain && face.role == DisplayRole::kCandidate) return face;
    if (node.election_timer_runs()) {
        // In a lesson, equal arc lengths mean equal times on all servers.
        const Micros whole =
            view.InLesson() ? node.options().election_timeout_max : node.election_timeout();
        face.timer = ShareOf(node.election_timeout() - server.ElectionElapsed(now), whole);
    }
    if (node.leading() != nullptr) {
        if (const auto left = server.UntilTimer(now)) {
            face.heartbeat = ShareOf(*left, node.options().heartbeat);
        }
    }
    return face;
}

// Draws an expanding, fading ring around a newly elected leader.
void DrawCrowning(const View& view, Canvas& canvas, const Server& server,
                  const ServerPlacement& position) {
    const auto fraction =
        AnimationProgress(view, server, kCrowning, [](const raft::sim::Event& event) {
            const auto* role = RaftEventAs<raft::RoleChanged>(event);
            // Skip a server that was leader from the start.
            return role != nullptr && role->to == raft::Role::kLeader && event.at > 0;
        });
    if (!fraction) return;
    const float left = 1 - *fraction;
    const Color rim = view.theme.Term(view.HueFor(server.node().current_term())).rim;
    canvas.Arc(position.center, position.radius * (1.2F + 0.75F * (1 - left * left)), {0, 1},
               {rim.WithAlpha(left), std::max(position.radius * 0.14F * left, view.theme.thin)});
}

// A candidate's votes, or which servers store a leader's last entry.
struct Tally {
    std::vector<raft::Answer> answers{};  // One per voter, including itself; old set first.
    std::size_t old = 0;                  // The size of the old set in joint consensus, else 0.
    std::string text{};
    std::size_t newest = 0;          // The index of the latest answer.
    std::optional<float> filling{};  // Its animation progress, if running.
};

// Returns a text such as "2 of 3 votes", with two counts in joint consensus.
std::string TallyText(const View& view, const raft::Node& node) {
    const raft::Configuration& members = node.configuration();
    const auto answer_of = [&](raft::NodeId id) { return AnswerOf(node, id); };
    const Index newest = node.log().last_index();
    const bool counts = node.leading() != nullptr;
    // Replicas of an older term's entry do not count until one of the current term follows.
    const bool older = counts && node.log().TermAt(newest) != node.current_term();
    const auto digits = [](std::size_t number) { return std::to_string(number); };
    const Placeholders gaps{{"index", digits(newest)},
                            {"yes", digits(raft::VotesOf(members.voters, answer_of).yes)},
                            {"needed", digits(raft::MajorityOf(members.voters.size()))},
                            {"before", digits(raft::VotesOf(members.outgoing, answer_of).yes)},
                            {"wanted", digits(raft::MajorityOf(members.outgoing.size()))}};
    const MsgId& text = older    ? _("entry {index}: older term (replicas: {yes})")
                        : counts ? _("entry {index}: {yes} of {needed} replicas")
                        : node.candidate() != nullptr ? _("{yes} of {needed} votes")
                                                      : _("{yes} of {needed} pre-votes");
    const MsgId& joint = counts ? _("entry {index}: {before}/{wanted} old, {yes}/{needed} new")
                                : _("votes: {before}/{wanted} old, {yes}/{needed} new");
    return view.translator.Say(members.joint() && !older ? joint : text, gaps);
}

// Returns nullopt unless the server is collecting votes or has uncommitted entries as leader.
std::optional<Tally> TallyOf(const View& view, const Server& server) {
    if (!view.Shows(raft::sim::ScreenPart::kVotes)) return std::nullopt;
    const raft::Node& node = server.node();
    const bool asks = node.candidate() != nullptr || node.precandidate() != nullptr;
    const bool counts = node.leading() != nullptr && node.log().last_index() > node.commit_index();
    if (!server.up() || (!asks && !counts)) return std::nullopt;
    std::vector<raft::NodeId> voters = node.configuration().outgoing;
    Tally tally{.old = voters.size(), .text = TallyText(view, node)};
    const std::vector<raft::NodeId>& incoming = node.configuration().voters;
    voters.insert(voters.end(), incoming.begin(), incoming.end());
    for (const raft::NodeId voter : voters) tally.answers.push_back(AnswerOf(node, voter));
    // Votes are animated only during playback.
    if (!asks || !view.app_state.playing) return tally;
    tally.filling = AnimationProgress(view, server, kVote, [&](const raft::sim::Event& event) {
        const auto* vote = RaftEventAs<raft::VoteCounted>(event);
        if (vote == nullptr || !vote->granted) return false;
        const auto found = std::find(voters.begin(), voters.end(), vote->voter);
        tally.newest = static_cast<std::size_t>(found - voters.begin());
        return found != voters.end();
    });
    return tally;
}

// Draws a row of dots: filled if granted, a cross if rejected, hollow if unknown. A gap separates
// the old and new configurations.
void DrawTally(Canvas& canvas, const Tally& tally, Vec2 center, float width, Color color) {
    const auto count = static_cast<float>(tally.answers.size() + (tally.old > 0 ? 1 : 0));
    const float pitch = std::min(width / count, width * 0.2F);
    const float radius = pitch * 0.36F;
    if (tally.answers.empty() || radius < 1.6F) return;
    const Stroke hollow{color, std::max(radius * 0.3F, 1.0F)};
    Vec2 at = center - Vec2{pitch * (count - 1) / 2, 0};
    for (std::size_t i = 0; i < tally.answers.size(); ++i) {
        const raft::Answer answer = tally.answers[i];
        if (i > 0 && i == tally.old) at.x += pitch;
        const bool filling = answer == raft::Answer::kYes && tally.filling && i == tally.newest;
        if (answer == raft::Answer::kNone || filling) canvas.Arc(at, radius, {0, 1}, hollow);
        if (answer == raft::Answer::kYes) {
            canvas.Disc(at, filling ? radius * *tally.filling : radius, color);
        }
        if (answer == raft::Answer::kNo) DrawIcon(canvas, Icon::kCross, at, radius * 2.2F, color);
        at.x += pitch;
    }
}

constexpr std::size_t kValuesMost = 2;

// Formats at most `most` of the state machine's values.
std::string ValuesText(const Server& server, std::size_t most = kValuesMost) {
    constexpr std::size_t kLengthMax = 14;
    std::string text;
    std::size_t shown = 0;
    for (const auto& [key, value] : server.machine().values()) {
        const std::string item = key + "=" + value;
        if (shown == most || text.size() + item.size() > kLengthMax) return text + " …";
        text += " " + item;
        shown += 1;
    }
    return text;
}

// Returns the term label's font size for a disc of `radius`; larger on a projector.
float TermLetters(const View& view, float radius) {
    const bool far = view.ui.theme == ThemeKind::kProjector && !view.InLesson();
    return std::max(radius * (far ? kTermFontRatio : 0.34F), view.theme.type.tiny);
}

// Draws "term 4" as large as the disc allows, or just "4" if that does not fit.
void DrawTermLabel(const View& view, Canvas& canvas, const Server& server, Vec2 at, float radius) {
    const Theme& theme = view.theme;
    TextStyle style{server.up() && server.known() ? theme.ink_on_term : theme.ink_soft,
                    TermLetters(view, radius), FontKind::kRegular, Align::kCenter};
    const std::string number = TermNumber(view, server.node().current_term());
    const std::string text = view.translator.Say(_("term {term}"), {{"term", number}});
    const auto fits = [&] { return canvas.MeasureText(text, style).x <= radius * 1.75F; };
    const float large = style.size;
    if (!fits()) style.size = theme.type.tiny;
    if (fits()) return canvas.Text(at, text, style);
    style.size = large;
    canvas.Text(at, number, style);
}

void DrawInnerLabels(const View& view, Canvas& canvas, const Server& server,
                     const ServerPlacement& position, const std::optional<Tally>& tally) {
    const Theme& theme = view.theme;
    const float r = position.radius;
    const std::string text = view.translator.Server(server.id());
    TextStyle name{server.up() && server.known() ? theme.ink_on_term : theme.ink_soft,
                   std::max(r * 0.56F, theme.type.tiny), FontKind::kSemiBold, Align::kCenter};
    const float wide = canvas.MeasureText(text, name).x;
    const float room = r * 1.62F;
    if (wide > room) name.size = std::max(name.size * room / wide, theme.type.tiny);
    const bool term =
        view.Shows(raft::sim::ScreenPart::kTerms) &&
        (view.InLesson() ||
         r >= theme.type.tiny * (view.ui.theme == ThemeKind::kProjector ? 1.3F : 1.9F));
    // In a small disc the text is relatively larger, so move name and term apart.
    const float tall = (name.size + TermLetters(view, r)) * 0.43F;
    const float apart = std::max(tall - r * 0.39F, 0.0F) / 2;
    const float lift = term ? r * 0.11F + apart : 0;
    canvas.Text(position.center + Vec2{0, -lift}, Ellipsize(canvas, text, name, r * 1.95F), name);
    if (term) DrawTermLabel(view, canvas, server, position.center + Vec2{0, r * 0.28F + apart}, r);
    if (!tally || r < theme.type.tiny * 1.9F) return;
    DrawTally(canvas, *tally, position.center + Vec2{0, r * 0.6F}, r * 1.15F,
              theme.Term(view.HueFor(server.node().current_term())).rim);
}

// Draws the role, the state machine's values and the tally below the disc.
void DrawServerCaption(const View& view, Canvas& canvas, const Server& server,
                       const ServerPlacement& position, const std::optional<Tally>& tally,
                       bool alarming, bool hovered) {
    const Theme& theme = view.theme;
    const float size = view.InLesson() ? theme.type.large : theme.type.small;
    const TextStyle style{alarming ? theme.alarm : theme.ink, size, FontKind::kSemiBold,
                          Align::kCenter};
    Vec2 at =
        position.center + Vec2{0, position.radius * 1.36F + size * 0.8F + position.caption_drop};
    // In a lesson the crown and cross icons already show the role.
    if (view.InLesson() && server.machine().values().empty()) return;
    const auto words = [&](std::size_t most) {
        const std::string values = ValuesText(server, most);
        if (view.InLesson()) return values.substr(1);
        // In an imported trace the server may have shut down gracefully.
        if (view.cluster.recorded() && !server.up()) return std::string(view.Say(_("Not running")));
        return RoleTitle(DisplayRoleOf(server), view.translator) +
               (values.empty() || most == 0 ? "" : " ·" + values);
    };
    // Drop whole values before truncating the role.
    const float widest = position.caption_width - 2 * theme.space.small;
    std::size_t most = kValuesMost;
    while (most > 0 && canvas.MeasureText(words(most), style).x > widest) --most;
    const std::string caption = Ellipsize(canvas, words(most), style, widest);
    const float half = canvas.MeasureText(caption, style).x / 2 + theme.space.small;
    const Rect pill{at - Vec2{half, size * 0.66F}, at + Vec2{half, size * 0.66F}};
    FramedRect(canvas, pill, pill.height() / 2, theme.raised,
               {hovered ? theme.accent : theme.border, theme.thin});
    canvas.Text(at, caption, style);
    const auto& recorded = view.cluster.recorded();
    const std::string below = recorded ? recorded->names[SlotOf(view.cluster, server.id())]
                              : tally  ? tally->text
                                       : "";
    if (below.empty()) return;
    at.y += size * 1.3F;
    const TextStyle soft{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kCenter};
    const Vec2 room{canvas.MeasureText(below, soft).x / 2 + theme.space.tight,
                    theme.type.tiny * 0.6F};
    canvas.FillRect({at - room, at + room}, theme.radius_small, theme.stage.WithAlpha(0.8F));
    canvas.Text(at, below, soft);
}

// A visitor that draws the shape for each message type.
class BodyShape {
  public:
    BodyShape(Canvas& canvas, const Theme& theme, const raft::Message& message,
              const MessagePlacement& position, float alpha)
        : canvas_(canvas),
          theme_(theme),
          at_(position.at),
          size_(position.size),
          wordless_(position.detail == DetailLevel::kSmall),
          alpha_(alpha),
          fill_(theme.Term(HueOf(message.term)).fill.WithAlpha(alpha)),
          surface_(theme.raised.WithAlpha(alpha)),
          rim_{theme.Term(HueOf(message.term)).rim.WithAlpha(alpha),
               std::max(position.size * 0.17F, theme.thin)} {}

    void operator()(const raft::RequestVote& vote) const {
        Round(vote.pre, fill_);
        if (wordless_) return;
        canvas_.Text(at_, "?",
                     {theme_.ink_on_term.WithAlpha(alpha_), size_ * 1.75F, FontKind::kSemiBold,
                      Align::kCenter});
    }
    void operator()(const raft::RequestVoteReply& reply) const {
        Round(reply.pre, surface_);
        Verdict(reply.vote_granted);
    }
    void operator()(const raft::AppendEntries& append) const {
        append.entries.empty() ? Diamond(fill_) : Entries(append.entries);
    }
    void operator()(const raft::AppendEntriesReply& reply) const {
        // A reply that acknowledges no new entry answers a heartbeat.
        if (reply.success && reply.match_index == reply.prev_log_index) return Diamond(surface_);
        Reply(reply.success);
    }
    void operator()(const raft::InstallSnapshot& /*snapshot*/) const {
        Box({size_ * 1.3F, size_ * 1.15F}, fill_);
        for (int line = -1; line <= 1; ++line) {
            const Vec2 at = at_ + Vec2{0, static_cast<float>(line) * size_ * 0.55F};
            const Vec2 reach{size_ * 0.8F, 0};
            canvas_.Line(at - reach, at + reach, rim_);
        }
    }
    void operator()(const raft::InstallSnapshotReply& reply) const { Reply(reply.success); }
    void operator()(const raft::TimeoutNow& /*told*/) const { Square(); }
    void operator()(const raft::ReadIndex& /*read*/) const { Square(); }
    void operator()(const raft::ReadIndexReply& /*reply*/) const {
        const Vec2 half{size_ * 0.95F, size_ * 0.95F};
        FramedRect(canvas_, {at_ - half, at_ + half}, theme_.radius_small, surface_,
                   {theme_.message.WithAlpha(alpha_), rim_.width});
    }

  private:
    void Round(bool pre, Color fill) const {
        Stroke rim = rim_;
        if (pre) rim.dash = rim.gap = size_ * 0.35F;
        canvas_.Disc(at_, size_, fill);
        canvas_.Arc(at_, size_, {0, 1}, rim);
    }
    void Verdict(bool yes) const {
        if (wordless_) return;
        DrawIcon(canvas_, yes ? Icon::kCheck : Icon::kCross, at_, size_ * (yes ? 1.1F : 0.9F),
                 rim_.color);
    }
    void Reply(bool success) const {
        Box({size_ * 0.95F, size_ * 0.95F}, surface_);
        Verdict(success);
    }
    void Diamond(Color fill) const {
        const float h = size_ * 0.78F;
        const std::array<Vec2, 5> points{at_ + Vec2{0, -h}, at_ + Vec2{h, 0}, at_ + Vec2{0, h},
                                         at_ + Vec2{-h, 0}, at_ + Vec2{0, -h}};
        canvas_.Polygon({points.data(), 4}, fill);
        canvas_.Polyline(points, rim_);
    }
    void Box(Vec2 half, Color fill) const {
        FramedRect(canvas_, {at_ - half, at_ + half}, theme_.radius_small, fill, rim_);
    }
    void Square() const {
        const Vec2 half{size_ * 0.62F, size_ * 0.62F};
        canvas_.FillRect({at_ - half, at_ + half}, 1, theme_.message.WithAlpha(alpha_));
    }
    // Draws a cell with its term for each of the first entries, and three dots for the rest.
    void Entries(const raft::Entries& entries) const {
        constexpr std::size_t kMost = 4;
        const std::size_t shown = std::min(entries.size(), kMost);
        const bool more = entries.size() > kMost;
        const float cell = size_ * 1.75F;
        const float pad = size_ * 0.32F;
        const Vec2 half{static_cast<float>(shown) * cell / 2 + (more ? cell : 0) / 2 + pad,
                        cell / 2 + pad};
        Box(half, surface_);
        float x = (at_ - half).x + pad;
        for (std::size_t i = 0; i < shown; ++i) {
            const raft::Term term = entries[i].term;
            const Rect face{{x + 0.5F, at_.y - cell / 2}, {x + cell - 0.5F, at_.y + cell / 2}};
            canvas_.FillRect(face, theme_.radius_small / 2,
                             theme_.Term(HueOf(term)).fill.WithAlpha(alpha_));
            if (!wordless_) {
                canvas_.Text(face.center(), std::to_string(term),
                             {theme_.ink_on_term.WithAlpha(alpha_), size_ * 1.45F,
                              FontKind::kSemiBold, Align::kCenter});
            }
            x += cell;
        }
        for (int dot = -1; more && !wordless_ && dot <= 1; ++dot) {
            const float step = static_cast<float>(dot) * cell * 0.26F;
            canvas_.Disc({x + cell / 2 + step, at_.y}, size_ * 0.13F, rim_.color);
        }
    }

    Canvas& canvas_;
    const Theme& theme_;
    const Vec2 at_;
    const float size_;
    const bool wordless_;  // At `kSmall`, shapes have no text or icons.
    const float alpha_;
    const Color fill_;
    const Color surface_;  // The fill of a hollow shape.
    const Stroke rim_;
};

// Returns how many entries the commit animation has passed. Those glow and then fade.
float SweepFront(const raft::Node& node, const LogRowLayout& position) {
    constexpr float kFast = 1.7F;  // The sweep ends before the glow has faded.
    const auto entries = static_cast<float>(node.commit_index() - position.swept_from);
    return std::min(position.sweep.value_or(1) * kFast, 1.0F) * entries;
}

float LightOn(const raft::Node& node, const LogRowLayout& position, Index index) {
    if (!position.sweep || index <= position.swept_from || index > node.commit_index()) return 0;
    const auto at = static_cast<float>(index - position.swept_from) - 1;
    return Clamp(SweepFront(node, position) - at, 0.0F, 1.0F) * (1 - *position.sweep);
}

// Draws a configuration entry's label on two lines, since it is longer than a command.
void DrawVoters(Canvas& canvas, const Theme& theme, const std::string& label, const Rect& box,
                TextStyle style) {
    const std::size_t arrow = std::min(label.find("→"), label.find('+'));
    const std::size_t half =
        arrow != label.npos ? arrow : std::min(label.find(' ', label.size() / 2 - 1), label.size());
    std::array lines{label.substr(0, half), label.substr(half)};
    const float room = box.width() - 4 * theme.scale;
    const auto widest = [&] {
        return std::max(canvas.MeasureText(lines[0], style).x,
                        canvas.MeasureText(lines[1], style).x);
    };
    style.size = std::min(style.size, box.height() * 0.48F);
    if (widest() > room) {
        for (std::string& line : lines) std::erase(line, ' ');
    }
    while (style.size > theme.type.tiny * 0.7F && widest() > room) style.size -= 0.5F;
    const Vec2 apart{0, style.size / 2};
    canvas.Text(box.center() - apart, Ellipsize(canvas, lines[0], style, room), style);
    canvas.Text(box.center() + apart, Ellipsize(canvas, lines[1], style, room), style);
}

void DrawEntryWords(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
                    float letters) {
    const Vec2 middle = box.center();
    const float size = theme.type.small * letters;
    TextStyle label{theme.ink_on_term, size, FontKind::kSemiBold, Align::kCenter};
    const float room = box.width() - 6 * theme.scale;
    const bool two_lines = box.height() > size * 2 && !cell.sublabel.empty();
    const float lift = two_lines ? size * 0.42F : 0;
    const float wide = canvas.MeasureText(cell.label, label).x;
    if (cell.label.starts_with('{') && wide > room * 1.3F)
        return DrawVoters(canvas, theme, cell.label, box, label);
    if (wide > room) label.size = std::max(size * room / wide, theme.type.tiny * 0.85F);
    if (canvas.MeasureText(cell.label, label).x <= room + 1) {
        canvas.Text(middle - Vec2{0, lift}, cell.label, label);
    } else {
        label.align = Align::kLeft;
        DrawEllipsized(canvas, {box.min.x + 3 * theme.scale, middle.y - lift}, cell.label, label,
                       room);
    }
    if (!two_lines) return;
    canvas.Text(
        middle + Vec2{0, size * 0.55F}, cell.sublabel,
        {theme.ink_on_term, theme.type.tiny * 0.95F * letters, FontKind::kRegular, Align::kCenter});
}

void DrawEntry(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
               float light) {
    const TermHue& hue = theme.Term(cell.term_hue);
    canvas.FillRect(box, theme.radius_small, cell.saved ? hue.fill : hue.fill.WithAlpha(0.5F));
    if (light > 0) canvas.FillRect(box, theme.radius_small, theme.good.WithAlpha(0.4F * light));
    const Stroke rim = cell.committed
                           ? Stroke{hue.rim, theme.line * 1.2F}
                           : Stroke{theme.ink_soft, theme.line, 4 * theme.scale, 3 * theme.scale};
    canvas.StrokeRect(box, theme.radius_small, rim);
}

}  // namespace

void FramedRect(Canvas& canvas, const Rect& rect, float corner_radius, Color fill,
                const Stroke& border) {
    canvas.FillRect(rect, corner_radius, fill);
    canvas.StrokeRect(rect, corner_radius, border);
}

void DrawArrowHead(Canvas& canvas, Vec2 from, Vec2 tip, float length, float spread, Color color) {
    const Vec2 along = (tip - from) * (1 / std::max(Distance(from, tip), 0.01F));
    const Vec2 back = tip - along * length;
    const Vec2 side = Vec2{-along.y, along.x} * (length * spread);
    canvas.Polygon(std::array{tip, back + side, back - side}, color);
}

void Hatch(Canvas& canvas, const Rect& rect, float apart, const Stroke& stroke) {
    canvas.PushClip(rect);
    for (float x = rect.min.x - rect.height(); x < rect.max.x; x += apart) {
        canvas.Line({x, rect.max.y}, {x + rect.height(), rect.min.y}, stroke);
    }
    canvas.PopClip();
}

void TooltipOver(const View& view, const std::string& id, const Rect& rect,
                 const std::vector<std::string>& lines) {
    InvisibleButtonAt(id.c_str(), rect);
    if (ImGui::IsItemHovered()) DrawTooltip(view, lines);
}

Vec2 TokenSize(const View& view, Canvas& canvas, const Server& server) {
    const Theme& theme = view.theme;
    const std::string name = view.translator.Server(server.id());
    const float text = canvas.MeasureText(name, TokenStyle(theme, server)).x;
    const float sign = HasTokenSign(server) ? (kTokenSign + 3) * theme.scale : 0;
    return {std::max(text + sign + 1.6F * theme.space.small, 30 * theme.scale),
            kTokenHeight * theme.scale};
}

void DrawToken(const View& view, Canvas& canvas, const Server& server, const Rect& rect, bool lit) {
    const Theme& theme = view.theme;
    if (lit) {
        const Rect around = rect.Inset(-3 * theme.scale);
        canvas.StrokeRect(around, around.height() / 2, {theme.accent, theme.line});
    }
    const TermHue& hue = theme.Term(HueOf(server.node().current_term()));
    canvas.FillRect(rect, rect.height() / 2, server.up() ? hue.fill : theme.down_fill);
    DrawTokenRim(canvas, theme, server, rect);
    Vec2 at = rect.center();
    if (HasTokenSign(server)) {
        const float sign = kTokenSign * theme.scale;
        const Vec2 corner{rect.min.x + theme.space.small * 0.8F + sign / 2, at.y};
        if (!server.up()) {
            DrawIcon(canvas, Icon::kCross, corner, sign * 0.75F, theme.alarm);
        } else if (server.paused()) {
            DrawIcon(canvas, Icon::kPause, corner, sign * 0.75F, hue.rim);
        } else {
            DrawIcon(canvas, Icon::kCrown, corner, sign, hue.rim);
        }
        at.x += (sign + 3 * theme.scale) / 2;
    }
    DrawEllipsized(canvas, at, view.translator.Server(server.id()), TokenStyle(theme, server),
                   rect.width());
}

void TokenItem(const View& view, Canvas& canvas, const Server& server, const Rect& rect,
               TokenClick click) {
    UiState& ui = view.ui;
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    const bool clicked =
        InvisibleButtonAt(("###token-" + raft::PrintServer(server.id())).c_str(), rect);
    const bool hovered = ImGui::IsItemHovered();
    if (hovered) ui.hovered = target;
    const bool right = ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup) &&
                       ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    if (clicked) view.PostIntent(Select{target});
    if (right || (clicked && click == TokenClick::kOpensMenu)) {
        ui.menu_target = target;
        ui.menu_at = FromImgui(ImGui::GetMousePos());
        ui.menu_shown = false;
    }
    DrawToken(view, canvas, server, rect, hovered || ui.selected == target);
    view.AnchorAt(rect, server.id());
}

bool IsViolating(const raft::sim::Cluster& cluster, raft::NodeId id) {
    const auto& violations = cluster.violations();
    return std::any_of(violations.begin(), violations.end(),
                       [&](const raft::Violation& violation) { return violation.server == id; });
}

void DrawServerFace(Canvas& canvas, const Theme& theme, const ServerFace& face, Vec2 center,
                    float radius, DetailLevel detail) {
    const TermHue& hue = theme.Term(face.hue);
    const bool down = face.role == DisplayRole::kDown;
    Color fill = down ? Blend(hue.fill, theme.down_fill, face.drained) : hue.fill;
    if (face.role == DisplayRole::kPaused) fill = fill.WithAlpha(0.55F);
    if (face.role == DisplayRole::kUnknown) fill = theme.stage;
    // Paint the background first, so that links end at the disc and not under its timer ring.
    canvas.Disc(center, radius * 1.1F, theme.stage);
    canvas.Disc(center, radius, fill);
    if (face.violating) canvas.Arc(center, radius * 1.08F, {0, 1}, {theme.alarm, theme.thick});

    // A timer's arc shrinks toward twelve o'clock as it runs out.
    const float gap = std::max(radius * 0.16F, 2.5F);
    const float width = std::max(radius * 0.08F, 1.2F);
    const auto timer = [&](std::optional<float> left, float out, Stroke track, float thick) {
        if (!left) return;
        canvas.Arc(center, radius + gap + out, {0, 1}, track);
        if (*left > 0) canvas.Arc(center, radius + gap + out, {0, *left}, {hue.rim, thick});
    };
    timer(face.timer, 0, {theme.track, width}, width);
    timer(face.heartbeat, gap * 0.4F, {hue.rim.WithAlpha(0.22F), width * 0.5F}, width * 0.6F);

    const float thick = std::max(radius * 0.1F, theme.line);
    const auto ring = [&](float at, Stroke stroke) { canvas.Arc(center, at, {0, 1}, stroke); };
    if (face.role == DisplayRole::kLeader) ring(radius - thick / 2, {hue.rim, thick});
    if (face.role == DisplayRole::kCandidate) {
        ring(radius - thick / 2, {hue.rim, thick, radius * 0.2F, radius * 0.125F});
    }
    if (face.role == DisplayRole::kPreCandidate) {
        ring(radius - thick / 2, {hue.rim, thick * 0.7F, thick * 0.7F, radius * 0.14F});
    }
    if (face.role == DisplayRole::kUnknown)
        ring(radius, {theme.ink_soft, theme.thin, thick, thick});
    if (face.role == DisplayRole::kLearner) ring(radius * 0.84F, {hue.rim, theme.line});

    // The icon is above the name, or centered and twice as large if the name is outside.
    const bool alone = detail == DetailLevel::kSmall;
    const Vec2 at = alone ? center : center + Vec2{0, -radius * 0.57F};
    const float size = radius * (alone ? 0.92F : 0.46F);
    if (face.role == DisplayRole::kLeader) DrawIcon(canvas, Icon::kCrown, at, size, hue.rim);
    if (face.role == DisplayRole::kPaused)
        DrawIcon(canvas, Icon::kPause, at, size * 0.75F, hue.rim);
    if (down) DrawIcon(canvas, Icon::kCross, at, size * 0.8F, theme.alarm);
}

namespace {

// A figure adds the term to the name, since it may be printed without color.
std::string OuterNameText(const View& view, const Server& server) {
    std::string name = view.translator.Server(server.id());
    if (view.paper == nullptr || !view.Shows(raft::sim::ScreenPart::kTerms)) return name;
    return name + " t" + TermNumber(view, server.node().current_term());
}

}  // namespace

Rect OuterNameRect(const View& view, Canvas& canvas, const Server& server,
                   const ServerPlacement& position) {
    const TextStyle style{view.theme.ink, view.theme.type.tiny, FontKind::kSemiBold};
    const Vec2 half{canvas.MeasureText(OuterNameText(view, server), style).x / 2,
                    style.size * 0.42F};
    // Offset from the disc's edge by the text's extent in that direction.
    const float reach =
        std::abs(position.outward.x) * half.x + std::abs(position.outward.y) * half.y;
    const Vec2 at = position.center +
                    position.outward * (position.radius * 1.45F + reach + view.theme.space.hair);
    return {at - half, at + half};
}

void DrawServer(const View& view, Canvas& canvas, const Server& server,
                const ServerPlacement& position) {
    const Theme& theme = view.theme;
    const float r = position.radius;
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    const ServerFace face = FaceOf(view, server);
    if (face.role == DisplayRole::kLeader) DrawCrowning(view, canvas, server, position);
    const auto& you = view.app_state.narration.you;
    if (you && *you == server.id()) {
        const float dash = r * 0.09F;
        canvas.Arc(position.center, r * 1.42F, {0, 1},
                   {theme.accent, theme.thick, dash, dash * 1.6F});
    }
    if (view.ui.selected == target || view.PointsAt(target)) {
        canvas.Arc(position.center, r * 1.31F, {0, 1}, {theme.accent, theme.line * 1.3F});
    }
    DrawServerFace(canvas, theme, face, position.center, r, position.detail);
    view.AnchorAt(Rect{position.center, position.center}.Inset(-r), server.id());
    if (face.violating && view.paper != nullptr) {
        // Add an icon, since the red ring does not stand out in grayscale.
        const Vec2 corner = position.center + Vec2{-r, -r} * 0.9F;
        canvas.Disc(corner, theme.type.body * 0.6F, theme.stage);
        DrawIcon(canvas, Icon::kWarning, corner, theme.type.body, theme.alarm);
    }
    // In a lesson, red text is reserved for violations; the cross marks a crashed server.
    const bool alarming = (!server.up() && !view.InLesson()) || face.violating;
    if (position.detail == DetailLevel::kSmall) {
        if (!position.named) return;
        canvas.Text(OuterNameRect(view, canvas, server, position).center(),
                    OuterNameText(view, server),
                    {alarming ? theme.alarm : theme.ink, theme.type.tiny, FontKind::kSemiBold,
                     Align::kCenter});
        return;
    }
    const std::optional<Tally> tally = TallyOf(view, server);
    DrawInnerLabels(view, canvas, server, position, tally);
    if (server.disk().outstanding() && !view.InLesson()) {
        const Vec2 corner = position.center + Vec2{r * 0.82F, r * 0.82F};
        canvas.Disc(corner, r * 0.27F, theme.raised);
        DrawIcon(canvas, Icon::kDisk, corner, r * 0.3F, theme.ink_soft);
    }
    if (position.detail != DetailLevel::kFull || !view.Shows(raft::sim::ScreenPart::kValues))
        return;
    DrawServerCaption(view, canvas, server, position, tally, alarming, view.ui.hovered == target);
}

LineKind KindOf(raft::MessageType type, bool empty) {
    using enum raft::MessageType;
    switch (type) {
        case kRequestVote:
        case kRequestVoteReply:
            return LineKind::kVote;
        case kPreVote:
        case kPreVoteReply:
            return LineKind::kPreVote;
        case kAppendEntries:
            return empty ? LineKind::kHeartbeat : LineKind::kEntries;
        case kAppendEntriesReply:
            return LineKind::kEntries;
        case kInstallSnapshot:
        case kInstallSnapshotReply:
            return LineKind::kSnapshot;
        case kTimeoutNow:
        case kReadIndex:
        case kReadIndexReply:
            return LineKind::kOther;
    }
    return LineKind::kOther;
}

void DrawMessage(Canvas& canvas, const Theme& theme, const raft::Message& message,
                 const MessagePlacement& position) {
    const float size = position.size;
    const float alpha = position.lost ? Clamp(0.55F - *position.lost, 0.0F, 1.0F) : 1.0F;
    if (position.selected || position.hovered) {
        canvas.Arc(position.at, size * 1.9F, {0, 1},
                   {position.selected ? theme.accent : theme.ink_soft, theme.line});
    }
    if (!position.held && !position.lost && position.detail == DetailLevel::kFull) {
        // A short tail shows the direction of travel.
        const Vec2 across = Vec2{-position.along.y, position.along.x} * (size * 0.45F);
        const std::array<Vec2, 3> tail{position.at - position.along * (size * 3.2F),
                                       position.at - across, position.at + across};
        canvas.Polygon(tail, theme.Term(HueOf(message.term)).rim.WithAlpha(0.22F));
    }
    if (alpha > 0) {
        std::visit(BodyShape(canvas, theme, message, position, alpha), message.body);
    }
    if (position.lost) {
        // The cross fades out after the message.
        const float cross = Clamp(1.6F * (1 - *position.lost), 0.0F, 1.0F);
        DrawIcon(canvas, Icon::kCross, position.at, size * 1.9F, theme.alarm.WithAlpha(cross));
    }
    if (position.held) {
        const Vec2 corner = position.at + Vec2{size * 1.2F, -size * 1.2F};
        canvas.Disc(corner, size * 0.75F, theme.raised);
        DrawIcon(canvas, Icon::kPause, corner, size * 0.9F, theme.ink_soft);
    }
}

void FitColumns(LogRowLayout& position, float room, float scale) {
    position.pitch = std::min(room / static_cast<float>(position.columns), position.height * 1.5F);
    position.letters =
        Clamp(std::min(position.height / 34, position.pitch / 46) / scale, 0.8F, 1.8F);
}

float ColumnLeftX(const LogRowLayout& position, Index index) {
    const auto column = static_cast<double>(index) - static_cast<double>(position.first);
    return position.corner.x + static_cast<float>(column) * position.pitch;
}

void DrawLog(const View& view, Canvas& canvas, const raft::Node& node,
             const LogRowLayout& position) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const bool commits = view.Shows(raft::sim::ScreenPart::kCommit);
    // A student who plays this server sees only its commitIndex, not what is committed elsewhere.
    const bool played = view.app_state.narration.you == node.id();
    const float gap = (position.terms_only ? 0.8F : 1.5F) * theme.scale;
    const Index end = position.first + position.columns;
    const Rect track{position.corner,
                     {ColumnLeftX(position, end), position.corner.y + position.height}};
    if (view.paper == nullptr) {
        canvas.FillRect(track, theme.radius_small, theme.track.WithAlpha(0.55F));
    }

    if (log.base().index >= position.first) {
        const float right = std::min(ColumnLeftX(position, log.first_index()), track.max.x);
        const Rect box{track.min, {right - gap, track.max.y}};
        FramedRect(canvas, box, theme.radius_small, theme.down_fill, {theme.ink_soft, theme.line});
        // Label the snapshot block, as in "≤ 5", if there is space.
        const TextStyle style{theme.ink, theme.type.small * position.letters, FontKind::kSemiBold,
                              Align::kCenter};
        const std::string last = "≤ " + std::to_string(log.base().index);
        if (canvas.MeasureText(last, style).x < box.width() - 4) {
            canvas.Text(box.center(), last, style);
        }
    }
    const Index last = std::min(end - 1, log.last_index());
    for (Index index = std::max(position.first, log.first_index()); index <= last; ++index) {
        EntryCell cell = CellOf(view, node, index);
        // Hide distinctions that the lesson has not introduced yet.
        if (!commits) cell.saved = true;
        if (!commits || played) cell.committed = true;
        if (!view.Shows(raft::sim::ScreenPart::kTerms)) {
            cell.sublabel.clear();
            cell.term_hue = view.HueFor(log.At(index).term);
        }
        const float x = ColumnLeftX(position, index);
        const Rect box{{x + gap, track.min.y}, {x + position.pitch - gap, track.max.y}};
        DrawEntry(canvas, theme, cell, box, commits ? LightOn(node, position, index) : 0);
        if (index == position.selected || (position.points && position.points(index))) {
            canvas.StrokeRect(box.Inset(-2 * theme.scale), theme.radius,
                              {theme.accent, theme.line});
        }
        view.AnchorAt(box, node.id(), index);
        if (position.terms_only) {
            canvas.Text(box.center(), std::to_string(log.At(index).term),
                        {theme.ink_on_term, theme.type.small * position.letters,
                         FontKind::kSemiBold, Align::kCenter});
        } else {
            DrawEntryWords(canvas, theme, cell, box, position.letters);
        }
    }
    const Index commit = node.commit_index();
    if (!commits || commit == 0 || commit + 1 < position.first || commit >= end) return;
    float x = ColumnLeftX(position, commit + 1);
    if (position.sweep) {
        const float front = SweepFront(node, position) * position.pitch;
        x = std::max(ColumnLeftX(position, position.swept_from + 1) + front, track.min.x);
    }
    const float over = (position.row - position.height) / 2;  // Join the lines of adjacent rows.
    canvas.FillRect(
        {{x - theme.thick / 2, track.min.y - over}, {x + theme.thick / 2, track.max.y + over}}, 0,
        theme.good);
}

std::optional<float> AnimationProgress(const View& view, const Server& server,
                                       const AnimationSpec& kind,
                                       const std::function<bool(const raft::sim::Event&)>& is_it) {
    // Bounds the search in a busy cluster at high speed.
    constexpr std::size_t kEventsMost = 400;
    if (view.ui.reduced_motion) return std::nullopt;
    const auto& told = view.app_state.story.told();
    const Micros whole = kind.length * view.app_state.speed;
    std::size_t seen = 0;
    for (auto event = told.rbegin(); event != told.rend() && seen < kEventsMost; ++event, ++seen) {
        const Micros age = view.cluster.now() - event->at;
        if (view.app_state.playing ? age >= whole : age != 0) break;
        if (event->server != server.id() || !is_it(*event)) continue;
        return view.app_state.playing ? static_cast<float>(age) / static_cast<float>(whole)
                                      : kind.still;
    }
    return std::nullopt;
}

void DrawUnknownInterval(Canvas& canvas, const Theme& theme, float from, float to, float y) {
    const TextStyle style{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kCenter};
    if (to - from < style.size / 2) return;
    const float count = Clamp(std::floor((to - from) / (2 * style.size)), 1.0F, 200.0F);
    for (float i = 0.5F; i < count; ++i)
        canvas.Text({from + (to - from) * i / count, y}, "?", style);
}

}  // namespace render::views
