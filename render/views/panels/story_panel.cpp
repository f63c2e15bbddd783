// The Events view and the "why?" card.

#include <algorithm>
#include <string>
#include <type_traits>
#include <unordered_map>
#include <vector>

#include "raft/sim/events/describe.h"
#include "raft/sim/history/history_queries.h"
#include "render/views/cluster_display.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using sim::Event;
using sim::EventId;
using sim::StoryLine;

template <class T, class... Events>
concept OneOf = (std::is_same_v<T, Events> || ...);

struct StoryIconOf {
    Icon operator()(const raft::NodeEvent& inner) const { return std::visit(*this, inner); }
    Icon operator()(const raft::RoleChanged& changed) const {
        return changed.to == raft::Role::kLeader ? Icon::kCrown : Icon::kUpArrow;
    }
    Icon operator()(const sim::MessageEvent& event) const {
        using Fate = sim::MessageFate;
        const bool fault = event.fate == Fate::kLost || event.fate == Fate::kDropped;
        return fault ? Icon::kScissors : Icon::kEnvelope;
    }
    Icon operator()(const sim::LifecycleEvent& event) const {
        using Change = sim::LifecycleChange;
        const bool back = event.change == Change::kRestarted || event.change == Change::kResumed;
        return back ? Icon::kBolt : Icon::kCross;
    }
    Icon operator()(const sim::ObservedEvent& event) const {
        using enum sim::ObservedServerState;
        if (event.votes || event.commits) return event.votes ? Icon::kBallot : Icon::kCheck;
        if (!event.state || event.state == kUnknown) return Icon::kLog;
        if (event.state == kDown || event.state == kPaused) return Icon::kCross;
        if (event.state == kCut || event.state == kHealed) return Icon::kScissors;
        if (event.state == kUp || event.was_down) return Icon::kBolt;
        return event.state == kLeader ? Icon::kCrown : Icon::kUpArrow;
    }
    Icon operator()(const raft::MessageIgnored& /*event*/) const { return Icon::kEnvelope; }
    Icon operator()(const sim::ViolationEvent& /*event*/) const { return Icon::kWarning; }
    Icon operator()(const OneOf<raft::TermChanged, raft::TimerRestarted,
                                sim::TimerFired> auto& /*event*/) const {
        return Icon::kUpArrow;
    }
    Icon operator()(const OneOf<raft::VoteJudged, raft::VotedForSelf,
                                raft::VoteCounted> auto& /*event*/) const {
        return Icon::kBallot;
    }
    Icon operator()(const OneOf<raft::LeaderChanged, raft::TransferEvent,
                                raft::LeaseTaken> auto& /*event*/) const {
        return Icon::kCrown;
    }
    Icon operator()(const OneOf<raft::AppendJudged, raft::LogChanged, raft::ProgressJudged,
                                raft::ConfigurationChanged, raft::ChangeJudged,
                                raft::CatchUpEvent> auto& /*event*/) const {
        return Icon::kLog;
    }
    Icon operator()(const OneOf<raft::CommitAdvanced, raft::CommitHeldBack,
                                sim::AppliedEvent> auto& /*event*/) const {
        return Icon::kCheck;
    }
    Icon operator()(const OneOf<raft::ProposalJudged, raft::ReadJudged, sim::RequestEvent,
                                sim::CommandEvent, sim::SayEvent> auto& /*event*/) const {
        return Icon::kPerson;
    }
    Icon operator()(const OneOf<raft::SnapshotTaken, raft::SnapshotJudged, sim::PersistEvent,
                                sim::EditEvent> auto& /*event*/) const {
        return Icon::kDisk;
    }
    Icon operator()(const OneOf<sim::LinkEvent, sim::StallEvent> auto& /*event*/) const {
        return Icon::kScissors;
    }
};

// Returns the term that `event` concerns, or 0.
raft::Term TermToldBy(const Event& event) {
    if (const auto* seen = std::get_if<sim::ObservedEvent>(&event.body)) return seen->term;
    const auto* inner = std::get_if<raft::NodeEvent>(&event.body);
    if (inner == nullptr) return 0;
    if (const auto* e = std::get_if<raft::RoleChanged>(inner)) return e->term;
    if (const auto* e = std::get_if<raft::TermChanged>(inner)) return e->to;
    if (const auto* e = std::get_if<raft::VoteJudged>(inner)) return e->candidacy.term;
    if (const auto* e = std::get_if<raft::VotedForSelf>(inner)) return e->term;
    if (const auto* e = std::get_if<raft::LeaderChanged>(inner)) return e->term;
    if (const auto* e = std::get_if<raft::LogChanged>(inner)) return e->last_term;
    if (const auto* e = std::get_if<raft::CommitAdvanced>(inner)) return e->entry_term;
    if (const auto* e = std::get_if<raft::SnapshotJudged>(inner)) return e->term;
    if (const auto* e = std::get_if<raft::LeaseTaken>(inner)) return e->term;
    return 0;
}

// ---- The panel: a list that follows the newest line until the user scrolls up ----

constexpr float kStoryHead = 26;
constexpr float kStoryTimeWidth = 104;  // The column with the icon and the time.
constexpr float kStoryWhyWidth = 56;    // The column with the "Why?" link.

Color StoryInk(const Theme& theme, const Event& event, Tone tone) {
    switch (tone) {
        case Tone::kPlain:
            return theme.ink_soft;
        case Tone::kGood:
            return theme.good;
        case Tone::kNotable:
            return theme.Term(HueOf(TermToldBy(event))).rim;
        case Tone::kBad:
            return theme.alarm;
    }
    RAFT_CHECK(false);
}

FontKind StoryFont(const StoryLine& line) {
    return line.tone != Tone::kPlain ? FontKind::kSemiBold : FontKind::kRegular;
}

// Draws the number of `earlier` events that are not listed, and the switch for minor events.
void DrawStoryHead(const View& view, Canvas& canvas, const Rect& rect, std::size_t earlier) {
    const Theme& theme = view.theme;
    const float y = rect.min.y + kStoryHead * theme.scale / 2;
    if (earlier > 0) {
        canvas.Text({rect.min.x + theme.space.large, y},
                    view.translator.Count(earlier, _("{n} earlier event"), _("{n} earlier events")),
                    {theme.ink_soft, theme.type.tiny});
    }
    bool& all = view.ui.story_shows_all;
    const char* other = view.Say(all ? _("Show major events only") : _("Show all events"));
    const TextStyle link{theme.accent, theme.type.small, FontKind::kSemiBold};
    const float width = canvas.MeasureText(other, link).x;
    const Vec2 at{rect.max.x - theme.space.large - width, y};
    if (TextLink(view, "###story-detail", other, at, link).clicked) all = !all;
}

// Returns the width for the text of a line. A narrow list has no room for the "Why?" link.
float StoryTextWidth(const View& view, float width) {
    const float scale = view.theme.scale;
    const bool link = view.controls && width >= 440 * scale;
    return width - kStoryTimeWidth * scale -
           (link ? kStoryWhyWidth * scale : view.theme.space.small);
}

void DrawStoryLine(const View& view, const StoryLine& line, const std::string& text,
                   const Rect& box, bool hovered) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool asked = view.ui.asked_event == line.event.id;
    const Rect face = box.Inset(theme.space.hair);
    if (asked || hovered) {
        canvas.FillRect(face, theme.radius, asked ? theme.accent_soft : theme.hovered);
    }
    // Mark lines at the current time. Compare times, since many events can share one.
    if (line.time == TimeText(view.cluster.now())) {
        canvas.FillRect({{box.min.x, face.min.y}, {box.min.x + theme.thick, face.max.y}}, 1,
                        theme.accent);
    }
    const float left = box.min.x + theme.space.medium;
    const float time_y = box.min.y + theme.space.tight + theme.type.small / 2;
    DrawIcon(canvas, std::visit(StoryIconOf{}, line.event.body), {left + 6 * theme.scale, time_y},
             12 * theme.scale, StoryInk(theme, line.event, line.tone));
    canvas.Text({left + 18 * theme.scale, time_y}, line.time,
                {theme.ink_soft, theme.type.tiny, FontKind::kMono});
    const float available = StoryTextWidth(view, box.width());
    const float text_x = box.min.x + kStoryTimeWidth * theme.scale;
    if ((asked || hovered) && box.max.x - text_x - available > theme.space.huge) {
        canvas.Text({box.max.x - theme.space.small, time_y}, view.Say(_("Why?")),
                    {theme.accent, theme.type.tiny, FontKind::kSemiBold, Align::kRight});
    }
    DrawWrappedText(view, {text_x, box.min.y + theme.space.tight}, text, StoryFont(line),
                    theme.type.small, line.tone == Tone::kBad ? theme.alarm : theme.ink, available);
}

// Caches wrapped line heights. Recomputing them would take a quarter of each frame.
class StoryHeights {
  public:
    float Of(const View& view, const std::string& text, FontKind font, float width) {
        const float size = view.theme.type.small;
        if (width != width_ || size != size_ || known_.size() > 8 * Story::kLinesMax)
            known_.clear();
        width_ = width;
        size_ = size;
        Known& known = known_[text];
        if (known.height == 0 || known.font != font)
            known = {font, WrappedHeight(view, text, font, size, width)};
        return known.height;
    }

  private:
    struct Known {
        FontKind font{};
        float height = 0;
    };
    std::unordered_map<std::string, Known> known_{};
    float width_ = 0;
    float size_ = 0;
};

void DrawStoryLines(const View& view, const std::deque<StoryLine>& lines, const Rect& body) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    const bool at_newest = ImGui::GetScrollY() >= ImGui::GetScrollMaxY() - 1;
    const float width = ImGui::GetContentRegionAvail().x;
    const float available = StoryTextWidth(view, width);
    bool moved = false;
    StoryHeights& heights = view.ViewState<StoryHeights>();
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const auto draw = [&](const StoryLine& line, const std::string& text) {
        const float height = 2 * theme.space.tight + theme.space.hair +
                             heights.Of(view, text, StoryFont(line), available);
        const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
        const Rect box{corner, corner + Vec2{width, height}};
        if (ui.story_to_asked && ui.asked_event == line.event.id) {
            ImGui::SetScrollFromPosY(corner.y + height / 2 - body.min.y, 0.5F);
            ui.story_to_asked = false;
            moved = true;
        }
        // Lines outside the viewport only reserve their height.
        if (!box.Overlaps(body) && view.paper == nullptr) {
            ImGui::Dummy({width, height});
            return;
        }
        const Target event{TargetKind::kEvent, line.event.id, 0};
        ImGui::PushID(static_cast<int>(line.event.id));
        if (ImGui::InvisibleButton("###line", {width, height})) view.PostIntent(Select{event});
        if (ImGui::IsItemClicked(ImGuiMouseButton_Right)) {
            ui.menu_target = event;
            ui.menu_at = FromImgui(ImGui::GetMousePos());
            ui.menu_shown = false;
        }
        DrawStoryLine(view, line, text, box, ImGui::IsItemHovered());
        ImGui::PopID();
    };
    for (const StoryLine& line : lines) {
        // A collapsed group is expanded while one of its events is asked about.
        const auto asked = [&](const StoryLine& one) { return ui.asked_event == one.event.id; };
        const bool open = asked(line) || std::any_of(line.copies.begin(), line.copies.end(), asked);
        draw(line, open ? line.sentence : line.sentence + line.others);
        for (const StoryLine& one : line.copies) {
            if (open) draw(one, one.sentence);
        }
    }
    ImGui::PopStyleVar();
    // Give up if the event is no longer in the list.
    ui.story_to_asked = false;
    // A figure grows instead of scrolling.
    if (at_newest && !moved && view.paper == nullptr) ImGui::SetScrollHereY(1);
}

// Returns the lines for a figure: those in its range, or by default the last ten.
std::deque<StoryLine> LinesInFigure(const View& view, std::deque<StoryLine> lines) {
    constexpr std::size_t kUsual = 10;
    std::erase_if(lines, [&](const StoryLine& line) { return line.event.at < view.panel->from; });
    while (!view.panel->ranged && lines.size() > kUsual) lines.pop_front();
    return lines;
}

}  // namespace

void DrawStory(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    const bool all = view.ui.story_shows_all;
    const std::deque<StoryLine>& known = view.app_state.story.Lines(all, view.translator);
    std::optional<std::deque<StoryLine>> on_paper;
    if (view.panel != nullptr) on_paper = LinesInFigure(view, known);
    const std::deque<StoryLine>& lines = on_paper ? *on_paper : known;
    BeginPanel("###story", rect, theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    DrawStoryHead(view, canvas, rect,
                  view.app_state.story.Earlier(all) + known.size() - lines.size());
    Rect body{{rect.min.x, rect.min.y + kStoryHead * theme.scale}, rect.max - Vec2{2, 0}};
    const float margin = theme.space.medium;
    const float why =
        Shows(view.ui, ViewById("inspector")) ? 0 : WhyHeight(view, rect.width() - 2 * margin);
    if (why > 0) {
        const float top = rect.max.y - margin - std::min(why, rect.height() * 0.55F);
        DrawWhy(view, {{rect.min.x + margin, top}, rect.max - Vec2{margin, margin}});
        body.max.y = top - theme.space.small;
    }
    if (lines.empty()) {
        DrawWrappedText(view, body.min + Vec2{theme.space.large, theme.space.medium},
                        view.Say(view.app_state.playing || !view.controls
                                     ? _("Nothing has happened yet.")
                                     : _("Nothing has happened yet. Press Play to start.")),
                        FontKind::kRegular, theme.type.small, theme.ink_soft,
                        body.width() - 2 * theme.space.large);
    } else {
        BeginPanel("###story-lines", body, theme.panel, true);
        DrawStoryLines(view, lines, body);
        EndPanel();
    }
    EndPanel();
}

// ---- The "why?" card: the causal chain of an event, backwards in time ----

namespace {

constexpr float kWhyLine = 22;
constexpr float kWhyArrow = 13;
constexpr float kWhySign = 18;
constexpr float kWhyTime = 74;

struct WhyLink {
    EventId event = 0;
    std::string time{};
    std::string text{};
    bool root = false;
};

// The cached answer; finding causes in the history is slow.
struct WhyAnswer {
    EventId event = 0;
    sim::BranchId branch = 0;
    std::uint64_t changes = 0;
    Translator translator{};
    sim::Micros at = 0;
    std::string happened{};

    std::string title{};   // "Why? t = 412.6 ms"
    std::string text{};    // What happened, and the rule that it follows.
    std::string source{};  // The rule's citation.
    // From the direct cause back to the root. The middle of a long chain is omitted.
    std::vector<WhyLink> chain{};
    std::size_t left_out = 0;  // Links omitted before the last one.
};

std::string WhySource(const sim::EventDescription& sentence, const Translator& translator) {
    std::string source;
    if (!sentence.paper.empty()) {
        source = translator.Say(_("paper {section}"), {{"section", sentence.paper}});
    }
    if (sentence.dissertation.empty()) return source;
    return source + (source.empty() ? "" : " · ") +
           translator.Say(_("dissertation {section}"), {{"section", sentence.dissertation}});
}

void AddWhyChain(const View& view, WhyAnswer& answer) {
    // Keep this many links, plus the root.
    constexpr std::size_t kHead = 10;
    sim::History& history = view.app_state.history;
    const auto condensed =
        sim::CondenseChain(sim::CauseChainOf(history, history.branch(), answer.event), kHead, 1);
    answer.left_out = condensed.left_out;
    for (const sim::WhyStep& step : condensed.steps) {
        // The event itself is already the card's subject.
        if (step.event.id == answer.event) continue;
        const Event* event = view.app_state.find(step.event.id);
        if (event == nullptr) continue;
        answer.chain.push_back({event->id, TimeText(event->at),
                                view.translator.Describe(*event).text, step.event.cause == 0});
    }
}

// Returns null if no event is asked about, or it is not on this branch.
const WhyAnswer* AnswerToWhy(const View& view) {
    const auto& asked = view.ui.asked_event;
    const Event* event = asked ? view.app_state.find(*asked) : nullptr;
    if (event == nullptr) return nullptr;
    const sim::History& history = view.app_state.history;
    auto& answer = view.SessionViewState<WhyAnswer>();
    if (answer.event == event->id && answer.branch == history.branch() &&
        answer.changes == history.changes() && answer.translator == view.translator) {
        return &answer;
    }
    const sim::EventDescription sentence = view.translator.Describe(*event);
    // After the history has changed, the same id may name another event; close the card then.
    const bool same = answer.event != event->id || answer.translator != view.translator ||
                      (answer.at == event->at && answer.happened == sentence.text);
    if (!same) {
        answer = {};
        view.ui.asked_event.reset();
        return nullptr;
    }
    answer = {.event = event->id,
              .branch = history.branch(),
              .changes = history.changes(),
              .translator = view.translator,
              .at = event->at,
              .happened = sentence.text,
              .title = view.translator.Say(_("Why? t = {time}"), {{"time", TimeText(event->at)}}),
              .text = sentence.text,
              .source = WhySource(sentence, view.translator)};
    if (!sentence.rule.empty()) {
        answer.text = view.translator.Say(_("{text} {rule}"),
                                          {{"text", sentence.text}, {"rule", sentence.rule}});
    }
    AddWhyChain(view, answer);
    return &answer;
}

void DrawWhyLink(const View& view, const WhyLink& link, const Rect& line) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    ImGui::PushID(static_cast<int>(link.event));
    const float y = line.center().y;
    const float side = kWhySign * theme.scale;
    const Rect icon_box{{line.max.x - side, y - side / 2}, {line.max.x, y + side / 2}};
    if (IconButton(view, "###go", Icon::kGoThere, icon_box, {.bare = true})) {
        view.PostIntent(GoToEvent{link.event});
    }
    TooltipForLastItem(view, view.Say(_("Go to this moment")));
    float x = line.min.x;
    DrawIcon(canvas, link.root ? Icon::kBranch : Icon::kCaretLeft, {x + 4 * theme.scale, y},
             (link.root ? 12 : 9) * theme.scale, theme.accent);
    x += kWhyArrow * theme.scale;
    const TextStyle time{theme.ink_soft, theme.type.tiny, FontKind::kMono};
    canvas.Text({x, y}, link.time, time);
    x +=
        std::max(kWhyTime * theme.scale, canvas.MeasureText(link.time, time).x + theme.space.small);
    float right = line.max.x - side - theme.space.tight;
    if (link.root) {
        const char* root = view.Say(_("root cause"));
        const TextStyle word_style{theme.accent, theme.type.tiny, FontKind::kSemiBold,
                                   Align::kCenter};
        const float width = canvas.MeasureText(root, word_style).x + theme.space.medium;
        const float half = theme.type.tiny * 0.68F;
        const Rect pill{{right - width, y - half}, {right, y + half}};
        canvas.StrokeRect(pill, half, {theme.accent_border, theme.thin});
        canvas.Text(pill.center(), root, word_style);
        right -= width + theme.space.tight;
    }
    const TextStyle style{theme.accent, theme.type.small, FontKind::kSemiBold};
    const std::string text = Ellipsize(canvas, link.text, style, std::max(right - x, 1.0F));
    if (TextLink(view, "###ask", text, {x, y}, style).clicked) view.PostIntent(AskWhy{link.event});
    if (text != link.text) TooltipForLastItem(view, link.text.c_str());
    ImGui::PopID();
}

// Returns the bottom y.
float DrawWhyChain(const View& view, const WhyAnswer& answer, Vec2 at, float width) {
    const Theme& theme = view.theme;
    const Vec2 line{width, kWhyLine * theme.scale};
    at.y += theme.space.tight;
    for (const WhyLink& link : answer.chain) {
        if (answer.left_out > 0 && &link == &answer.chain.back()) {
            WindowCanvas(view).Text(
                at + Vec2{kWhyArrow * theme.scale, line.y / 2},
                view.Say(_("... ")) + std::to_string(answer.left_out) + view.Say(_(" more ...")),
                {theme.ink_soft, theme.type.tiny});
            at.y += line.y;
        }
        DrawWhyLink(view, link, {at, at + line});
        at.y += line.y;
    }
    return at.y;
}

void DrawWhyTitle(const View& view, const WhyAnswer& answer, Vec2 at, float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle link{theme.accent, theme.type.small, FontKind::kSemiBold};
    const float side = kWhySign * theme.scale;
    const Rect cross{{at.x + width - side, at.y - side / 2}, {at.x + width, at.y + side / 2}};
    if (IconButton(view, "###why-cross", Icon::kCross, cross, {.bare = true})) {
        view.ui.asked_event.reset();
    }
    const char* go_to = view.Say(_("Go to event"));
    const float go = cross.min.x - theme.space.small - canvas.MeasureText(go_to, link).x;
    DrawEllipsized(canvas, at, answer.title, link, go - theme.space.medium - at.x);
    if (TextLink(view, "###go-there", go_to, {go, at.y}, link).clicked) {
        view.PostIntent(GoToEvent{answer.event});
    }
    TooltipForLastItem(view, view.Say(_("Go to this moment")));
}

// Scrolls to the top when the card shows a different event.
void ScrollToTopForAnother(EventId event) {
    ImGuiStorage* storage = ImGui::GetStateStorage();
    const ImGuiID key = ImGui::GetID("###shown");
    const int shown = static_cast<int>(event);
    if (storage->GetInt(key, -1) != shown) ImGui::SetScrollY(0);
    storage->SetInt(key, shown);
}

}  // namespace

float WhyHeight(const View& view, float width) {
    const Theme& theme = view.theme;
    const WhyAnswer* answer = AnswerToWhy(view);
    if (answer == nullptr) return 0;
    float height = 2 * theme.space.medium + theme.type.small + theme.space.tight;
    height += WrappedHeight(view, answer->text, FontKind::kRegular, theme.type.small,
                            width - 2 * theme.space.large);
    if (!answer->source.empty()) height += theme.type.tiny * 1.5F;
    if (answer->chain.empty()) return height;
    const std::size_t lines = answer->chain.size() + (answer->left_out > 0 ? 1 : 0);
    return height + (static_cast<float>(lines) * kWhyLine * theme.scale + theme.space.tight);
}

void DrawWhy(const View& view, const Rect& box) {
    const Theme& theme = view.theme;
    const WhyAnswer* answer = AnswerToWhy(view);
    if (answer == nullptr) return;
    ImguiCanvas frame = WindowCanvas(view);
    frame.FillRect(box, theme.radius_large, theme.accent_soft);
    frame.StrokeRect(box, theme.radius_large, {theme.accent_border, theme.thin});
    BeginPanel("###why", box.Inset(2), theme.accent_soft, true);
    ScrollToTopForAnother(answer->event);
    const Vec2 corner =
        FromImgui(ImGui::GetCursorScreenPos()) + Vec2{theme.space.large, theme.space.medium};
    const float width = box.width() - 2 * theme.space.large;
    Vec2 at = corner + Vec2{0, theme.type.small / 2};
    DrawWhyTitle(view, *answer, at, width);
    at.y += theme.type.small / 2 + theme.space.tight;
    DrawWrappedText(view, at, answer->text, FontKind::kRegular, theme.type.small, theme.ink, width);
    at.y += WrappedHeight(view, answer->text, FontKind::kRegular, theme.type.small, width);
    if (!answer->source.empty()) {
        at.y += theme.type.tiny * 0.75F;
        WindowCanvas(view).Text(at, answer->source, {theme.ink_soft, theme.type.tiny});
        at.y += theme.type.tiny * 0.75F;
    }
    if (!answer->chain.empty()) at.y = DrawWhyChain(view, *answer, at, width);
    ImGui::SetCursorScreenPos(ToImgui(corner));
    ImGui::Dummy({1, at.y - corner.y + theme.space.small});
    EndPanel();
}

}  // namespace render::views
