// The lesson screen, and the narration strip that scenarios also use.
//
// A lesson shows one illustration, one sentence and one next step at a time.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/course/lesson.h"
#include "render/views/stage/ring_layout.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using Part = raft::sim::ScreenPart;
using State = Narration::State;
using Wish = NarratorRequest::Wish;

// ---- The narration strip ----

// Returns whether the strip shows answer buttons. Ordering and commit questions are answered in the
// illustration instead.
bool OffersChoices(const Narration& narration) {
    const bool open =
        narration.state == State::kAsks || narration.state == State::kTask || narration.shown;
    const auto* const build =
        narration.build ? narration.build->As<raft::sim::BuildAnswer>() : nullptr;
    return open && !narration.choices.empty() &&
           (build == nullptr || build->kind == raft::sim::BuildAnswer::Kind::kLog);
}

// Returns the offered choices, or else those of the answer being explained.
const std::vector<Narration::Choice>& ChoicesOf(const Narration& narration) {
    return OffersChoices(narration) ? narration.choices : narration.judged.choices;
}

// Returns whether the choices are stacked vertically.
bool Stacked(const View& view, const Rect& across) {
    return IsNarrow(across, view.theme) && !view.app_state.narration.build;
}

// Returns the height of one choice. REQUIRES: there are choices.
float ChoiceHeight(const View& view, bool narrow) {
    const Narration& narration = view.app_state.narration;
    const bool details = !ChoicesOf(narration).front().detail.empty();
    const float height = !OffersChoices(narration) ? 38.0F : details ? 66.0F : 48.0F;
    return height * view.theme.scale * (narrow ? 0.8F : 1.0F);
}

// Returns whether the lesson is homework that has not been handed in yet.
bool IsToBeHandedIn(const View& view) {
    return view.app_state.narration.given && view.ui.handed_in.empty();
}

class NarrationStrip {
  public:
    NarrationStrip(const View& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          narration_(view.app_state.narration),
          canvas_(WindowCanvas(view)),
          area_(area.Inset(view.theme.space.medium)),
          large_(view.InLesson()),
          texts_(Texts()) {}

    void Draw() {
        const float room = std::min(area_.width(), 1000 * theme_.scale);
        const float foot = !view_.controls ? 0
                                           : (*NextWord() == '\0' ? 32
                                              : Asks() || !large_ ? 36
                                                                  : 46) *
                                                 theme_.scale;
        // Shrink the font until the answers fit.
        const float tallest = area_.height() - foot - ChoicesHeight() - theme_.space.small;
        while (letters_ > 0.8F && TextHeight(room) > tallest) letters_ -= 0.05F;
        const Rect rest{{area_.center().x - room / 2, area_.min.y},
                        {area_.center().x + room / 2, area_.max.y - foot}};
        const float choices = ChoicesHeight();
        float tall = TextHeight(rest.width());
        float top = rest.min.y + std::max((rest.height() - tall - choices) / 2, 0.0F);
        top = DrawTexts(rest, top);
        const float wide = std::min(area_.width(), 1180 * theme_.scale) / 2;
        if (choices > 0) {
            DrawChoices({{area_.center().x - wide, top}, {area_.center().x + wide, rest.max.y}});
        }
        DrawFoot({{area_.min.x, area_.max.y - foot}, area_.max});
    }

  private:
    static constexpr float kLine = 1.3F;  // Line spacing as a multiple of the font size.

    struct Text {
        std::string words{};
        Color color{};
        float factor = 1;     // Font size relative to the main sentence.
        std::string types{};  // The command that a click runs; empty if it is not a link.
    };

    [[nodiscard]] std::vector<Text> Texts() const {
        std::vector<Text> texts;
        const auto add = [&](const raft::LocalizedText& phrase, Color color, float factor = 1) {
            const std::string words = view_.translator.Say(phrase);
            if (!words.empty()) texts.push_back({words, color, factor});
        };
        const bool moves = narration_.state == State::kMoves;
        if (narration_.in_sandbox) {
            add(narration_.experiment
                    ? narration_.prompt
                    : _("Click a server, a link or a message, and see what follows."),
                theme_.accent);
            return texts;
        }
        const auto verdict = narration_.judged.verdict;
        add(WordsOf(verdict),
            verdict == Narration::Verdict::kRight   ? theme_.good
            : verdict == Narration::Verdict::kWrong ? theme_.alarm
                                                    : theme_.ink_soft,
            0.72F);
        if (narration_.shown) {
            const bool passes = KindOf(narration_.shown->command) == raft::sim::CommandKind::kTime;
            add(narration_.prompt, theme_.accent);
            add(passes                                ? _("Time passes.")
                : IsAction(narration_.shown->command) ? _("Watch the pointer.")
                                                      : _("That does it."),
                theme_.ink, 0.72F);
            return texts;
        }
        if (!narration_.reply.empty()) {
            add(narration_.reply, theme_.ink);
            return texts;
        }
        if (narration_.state == State::kEnds && !narration_.scene) {
            add(narration_.learned, theme_.ink);
            add(narration_.next, theme_.accent);
            add(view_.ui.handed_in, theme_.good, 0.6F);
            return texts;
        }
        add(narration_.text, moves ? theme_.ink_soft : theme_.ink);
        if (!moves) add(narration_.prompt, theme_.accent);
        if (narration_.state == State::kDone) add(_("Done."), theme_.good);
        if (narration_.state == State::kTask) {
            add(narration_.was_shown && narration_.missing.empty() ? _("Now you.")
                                                                   : narration_.missing,
                theme_.ink, 0.72F);
        }
        if (view_.controls && TimersStand()) {
            add(_("Election timers stand here: click a server to let its time run out."),
                theme_.ink_soft, 0.6F);
        }
        for (const raft::LocalizedText& hint : narration_.hints) add(hint, theme_.ink_soft, 0.72F);
        if (narration_.link && view_.controls) {
            const auto& link = *narration_.link->As<raft::sim::LessonLink>();
            texts.push_back(
                {view_.translator.Say(link.text) + " →", theme_.accent, 0.72F, link.line});
        }
        return texts;
    }

    // Returns whether to explain that election timers are disabled. In such tasks the student
    // decides who is elected and when, and would otherwise wait forever.
    [[nodiscard]] bool TimersStand() const {
        constexpr raft::Micros kNobodyWaits = 100 * raft::sim::kSecond;
        if (narration_.state != State::kTask ||
            view_.cluster.options().node.election_timeout_min < kNobodyWaits) {
            return false;
        }
        return !view_.cluster.leader() ||
               std::ranges::any_of(narration_.way, &raft::sim::Command::Is<raft::sim::FireTimeout>);
    }

    [[nodiscard]] float SizeOf(const Text& text) const {
        return theme_.type.title * letters_ * text.factor;
    }

    [[nodiscard]] float TextHeight(float width) const {
        float all = 0;
        for (const Text& text : texts_) {
            ImFont* const font = FontOf(view_.fonts, FontKind::kSemiBold);
            const auto lines = WrapLines(font, SizeOf(text), text.words, width).size();
            all += static_cast<float>(lines) * SizeOf(text) * kLine + theme_.space.small;
        }
        return all;
    }

    // Draws the texts centered and returns the bottom y.
    float DrawTexts(const Rect& room, float top) {
        for (const Text& text : texts_) {
            const float size = SizeOf(text);
            const FontScope font(view_, FontKind::kSemiBold, size);
            const TextStyle style{text.color, size, FontKind::kSemiBold, Align::kCenter};
            const float line = size * kLine;
            for (const std::string_view part :
                 WrapLines(ImGui::GetFont(), size, text.words, room.width())) {
                const Vec2 middle{room.center().x, top + line / 2};
                canvas_.Text(middle, part, style);
                text.types.empty() ? Explain(part, middle, style)
                                   : OfferLine(text.types, part, middle, style);
                top += line;
            }
            top += theme_.space.small;
        }
        return top;
    }

    // Makes `words` a link that runs `line` as if it were typed.
    void OfferLine(const std::string& line, std::string_view words, Vec2 middle,
                   const TextStyle& style) {
        const Vec2 half{canvas_.MeasureText(words, style).x / 2, style.size * kLine / 2};
        const std::string id = "###link-" + std::string(words);
        if (InvisibleButtonAt(id.c_str(), {middle - half, middle + half})) {
            const TypedInput typed = ParseTypedInput(view_, line);
            if (typed.error) view_.ui.told = view_.translator.Say(typed.error->error);
            if (typed.wish && !typed.error) view_.PostIntent(*typed.wish);
        }
        if (!ImGui::IsItemHovered()) return;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        canvas_.Line(middle + Vec2{-half.x, half.y}, middle + half, {style.color, theme_.thin});
    }

    // Adds glossary tooltips to the Raft terms in `line`.
    void Explain(std::string_view line, Vec2 middle, const TextStyle& style) {
        const float left = middle.x - canvas_.MeasureText(line, style).x / 2;
        const Vec2 half{0, style.size * 0.6F};
        for (const auto& [begin, length] : GlossaryWordsIn(line)) {
            const float from = left + canvas_.MeasureText(line.substr(0, begin), style).x;
            const std::string_view word = line.substr(begin, length);
            const float wide = canvas_.MeasureText(word, style).x;
            GlossaryTooltip(
                view_, {Vec2{from, middle.y} - half, Vec2{from + wide, middle.y} + half}, word);
        }
    }

    [[nodiscard]] bool Asks() const { return !ChoicesOf(narration_).empty(); }

    [[nodiscard]] float ChoicesHeight() const {
        if (!Asks()) return 0;
        if (!Stacked(view_, area_)) return ChoiceHeight(view_, false) + theme_.space.medium;
        return static_cast<float>(ChoicesOf(narration_).size()) *
               (ChoiceHeight(view_, true) + theme_.space.small);
    }

    void DrawChoices(const Rect& room) {
        const auto count = static_cast<float>(ChoicesOf(narration_).size());
        const float gap = theme_.space.medium;
        const bool below = Stacked(view_, area_);
        const float wide = below ? room.width() : (room.width() - gap * (count - 1)) / count;
        const float tall = ChoiceHeight(view_, below);
        const std::vector<int> digits = DigitsFor(ChoicesOf(narration_));
        Vec2 corner = room.min;
        for (std::size_t i = 0; i < ChoicesOf(narration_).size(); ++i) {
            const Narration::Choice& choice = ChoicesOf(narration_)[i];
            const Rect box{corner, corner + Vec2{wide, tall}};
            corner = corner + (below ? Vec2{0, tall + theme_.space.small} : Vec2{wide + gap, 0});
            view_.ViewState<LessonLayout>().choices.push_back(box.center());
            if (!OffersChoices(narration_)) {
                DrawJudged(choice, box);
                continue;
            }
            const std::string id = "###choice-" + std::to_string(i + 1);
            const bool clicked = InvisibleButtonAt(id.c_str(), box);
            const bool hovered = ImGui::IsItemHovered();
            FramedRect(canvas_, box, theme_.radius, hovered ? theme_.hovered : theme_.raised,
                       {hovered ? theme_.accent : theme_.border, theme_.line});
            const bool in_force =
                choice.sets &&
                *choice.sets == raft::sim::ValueOf(view_.cluster.options(),
                                                   choice.sets->As<raft::sim::SetOption>()->name);
            if (in_force)
                canvas_.FillRect(box.Inset(theme_.line), theme_.radius, theme_.accent_soft);
            const Color ink = choice.tried ? theme_.ink_soft : theme_.ink;
            DrawChoice(choice, box, ink);
            DrawKey(digits[i], box);
            if (clicked && !narration_.shown) Choose(view_, i);
        }
    }

    // Draws a choice of an answered question, marked as correct, wrongly chosen, or neither.
    void DrawJudged(const Narration::Choice& choice, Rect box) {
        const bool marked = choice.right || choice.tried;
        const Color rim = choice.right ? theme_.good : choice.tried ? theme_.alarm : theme_.border;
        canvas_.StrokeRect(box, theme_.radius, {rim, marked ? theme_.line : theme_.thin});
        const float sign = box.height() * 0.45F;
        if (marked) {
            DrawIcon(canvas_, choice.right ? Icon::kCheck : Icon::kCross,
                     {box.min.x + sign, box.center().y}, sign, rim);
            box.min.x += sign;
        }
        DrawChoice(choice, box, marked ? theme_.ink : theme_.ink_soft);
    }

    // Draws the choice's digit as a key cap.
    void DrawKey(int digit, const Rect& box) {
        if (digit == 0 || !view_.controls) return;
        const float half = theme_.type.small * 0.6F;
        const Vec2 at = box.max - Vec2{half, half} - Vec2{theme_.space.tight, theme_.space.tight};
        canvas_.StrokeRect({at - Vec2{half, half}, at + Vec2{half, half}}, theme_.radius_small,
                           {theme_.ink_soft, theme_.thin});
        canvas_.Text(at, std::to_string(digit),
                     {theme_.ink_soft, theme_.type.tiny, FontKind::kSemiBold, Align::kCenter});
    }

    void DrawChoice(const Narration::Choice& choice, const Rect& box, Color ink) {
        const float room = box.width() - 2 * theme_.space.medium;
        const std::string text = view_.translator.Say(choice.text);
        const std::string detail = view_.translator.Say(choice.detail);
        TextStyle style{ink, large_ ? theme_.type.large : theme_.type.body, FontKind::kSemiBold,
                        Align::kCenter};
        while (style.size > theme_.type.small && canvas_.MeasureText(text, style).x > room) {
            style.size -= 1;
        }
        const float lift = detail.empty() ? 0 : style.size * 0.6F;
        if (text.find('[') != text.npos) return DrawLogChoice(text, box, style);
        canvas_.Text(box.center() - Vec2{0, lift}, Ellipsize(canvas_, text, style, room), style);
        if (detail.empty()) return;
        const TextStyle soft{theme_.ink_soft, theme_.type.small, FontKind::kRegular,
                             Align::kCenter};
        canvas_.Text(box.center() + Vec2{0, style.size * 0.65F},
                     Ellipsize(canvas_, detail, soft, room), soft);
    }

    [[nodiscard]] bool Practices() const { return narration_.lesson == "practice"; }

    // Draws a choice such as "No. Log: [1:x=1 2:y=2]" with the bracketed part as log cells.
    void DrawLogChoice(std::string_view text, const Rect& box, const TextStyle& style) {
        struct Cell {
            std::string label{};
            std::size_t hue = 0;
        };
        const std::size_t open = text.find('[');
        const std::string_view before = text.substr(0, open);
        std::vector<Cell> cells;
        const auto entries = text.substr(open + 1, text.find(']') - open - 1);
        for (const std::string_view entry : raft::SplitWords(entries)) {
            const std::size_t colon = entry.find(':');
            const std::size_t hue = HueOf(std::strtoull(entry.data(), nullptr, 10));
            cells.push_back({std::string(entry.substr(colon + 1)), hue});
        }
        const float all = box.width() - 2 * theme_.space.small;
        const auto count = static_cast<float>(std::max<std::size_t>(cells.size(), 1));
        // Shrink the text first, since the log is the answer.
        TextStyle said = style;
        while (said.size > theme_.type.tiny / 2 &&
               canvas_.MeasureText(before, said).x + count * 18 * theme_.scale > all) {
            said.size -= 1;
        }
        const float words = canvas_.MeasureText(before, said).x;
        const float tall = std::min(box.height() * 0.6F, 30 * theme_.scale);
        const float wide = Clamp((all - words) / count, 6.0F, tall * 1.6F);
        Vec2 at = box.center() - Vec2{(words + wide * static_cast<float>(cells.size())) / 2, 0};
        canvas_.Text(at, before, {said.color, said.size, said.font});
        at.x += words;
        for (const Cell& cell : cells) {
            const Rect face{{at.x + 1, at.y - tall / 2}, {at.x + wide - 1, at.y + tall / 2}};
            const TermHue& hue = theme_.Term(cell.hue);
            FramedRect(canvas_, face, theme_.radius_small, hue.fill, {hue.rim, theme_.thin});
            TextStyle label{theme_.ink_on_term, style.size * 0.8F, FontKind::kSemiBold,
                            Align::kCenter};
            const float needed = canvas_.MeasureText(cell.label, label).x;
            if (needed > wide - 4) label.size *= (wide - 4) / needed;
            canvas_.Text(face.center(), cell.label, label);
            at.x += wide;
        }
    }

    [[nodiscard]] bool Solved() const {
        const auto verdict = narration_.judged.verdict;
        return verdict == Narration::Verdict::kRight || verdict == Narration::Verdict::kShown;
    }

    [[nodiscard]] const char* BackWord() const {
        if (narration_.lesson == raft::course::kFoundId)
            return view_.Say(_("Back to where you were"));
        return view_.Say(narration_.lesson == kChallengeId ? _("Back to the dare")
                                                           : _("Back to the question"));
    }

    // Returns the label of the main button, or "" if there is none.
    [[nodiscard]] const char* NextWord() const {
        switch (narration_.state) {
            case State::kWaits:
                if (narration_.scene && narration_.page == narration_.pages && !Solved())
                    return BackWord();
                [[fallthrough]];
            case State::kDone:
                return view_.Say(_("Continue", "to the next text"));
            case State::kAsks:
                if (!narration_.built.empty() &&
                    narration_.judged.verdict == Narration::Verdict::kNone)
                    return view_.Say(_("Try it"));
                if (narration_.build && Solved())
                    return view_.Say(_("Continue", "to the next text"));
                if (narration_.closed && narration_.chooses_rules)
                    return view_.Say(_("As Raft does"));
                if (narration_.closed) return view_.Say(_("Show the answer"));
                return narration_.several && !narration_.clicked.empty() ? view_.Say(_("These"))
                                                                         : "";
            case State::kEnds:
                if (narration_.scene) return BackWord();
                if (narration_.yours) return view_.Say(_("Into the storms"));
                if (IsToBeHandedIn(view_)) return view_.Say(_("Hand in"));
                if (narration_.next_lesson.empty()) return view_.Say(_("All lessons"));
                if (narration_.next_lesson == kChallengeId) return view_.Say(_("The last page"));
                return view_.Say(Practices() ? _("Another one") : _("Next lesson"));
            case State::kNothing:
                return view_.Say(narration_.experiment     ? _("Do it")
                                 : view_.app_state.playing ? _("Hold the clock")
                                                           : _("Let time run"));
            case State::kMoves:
            case State::kTask:
                return "";
        }
        return "";
    }

    void DrawFoot(const Rect& foot) {
        if (!view_.controls) return;
        const float y = foot.center().y;
        const TextStyle soft{theme_.ink_soft, large_ ? theme_.type.large : theme_.type.body,
                             FontKind::kSemiBold};
        Rect free = foot;  // The space between the links at both ends.
        if (narration_.can_go_back || narration_.in_sandbox) {
            const bool whole = narration_.in_sandbox && !IsNarrow(area_, theme_);
            const bool erases = !narration_.built.empty() && !Solved();
            const std::string back = std::string("◀ ") + view_.Say(whole ? _("Back to the lesson")
                                                                   : erases ? _("Take back")
                                                                            : _("Back"));
            if (TextLink(view_, narration_.in_sandbox ? "###tell-return" : "###tell-back", back,
                         {foot.min.x, y}, soft)
                    .clicked) {
                view_.PostIntent(
                    NarratorRequest{narration_.in_sandbox ? Wish::kReturn : Wish::kBack});
            }
            free.min.x += canvas_.MeasureText(back, soft).x + theme_.space.medium;
        }
        free.max.x = DrawRightEnd({foot.max.x, y}, soft) - theme_.space.medium;
        if (*NextWord() != '\0') DrawNext(free, soft.size);
    }

    // Draws the main button, as close to the center of the strip as `free` allows.
    void DrawNext(const Rect& free, float size) {
        const char* const next = NextWord();
        TextStyle style{theme_.ink_on_accent, size, FontKind::kSemiBold, Align::kCenter};
        const float words = canvas_.MeasureText(next, style).x;
        const float wished = std::max(words / 2 + theme_.space.large, 80 * theme_.scale);
        const float half = std::min(wished, std::max(free.width() / 2, 30 * theme_.scale));
        const float x = std::max(std::min(area_.center().x, free.max.x - half), free.min.x + half);
        const Rect button{{x - half, free.min.y}, {x + half, free.max.y}};
        style.size *= std::min((button.width() - 2 * theme_.space.small) / words, 1.0F);
        if (InvisibleButtonAt("###tell-on", button)) AdvanceNarration(view_);
        canvas_.FillRect(button, theme_.radius, theme_.accent);
        if (ImGui::IsItemHovered()) {
            canvas_.StrokeRect(button, theme_.radius, {theme_.ink, theme_.line});
        }
        canvas_.Text(button.center(), next, style);
        if (narration_.experiment || free.max.x - button.max.x < 64 * theme_.scale) return;
        if (IsNarrow(area_, theme_)) return;
        canvas_.Text({button.max.x + theme_.space.medium, free.center().y}, view_.Say(_("space")),
                     {theme_.ink_soft, theme_.type.small});
    }

    // Draws the links at the right end, such as hint, retry or all panels. Returns their left x.
    float DrawRightEnd(Vec2 end, const TextStyle& style) {
        float left = end.x;
        const auto clicked = [&](const char* id, const MsgId& words) {
            const char* const text = view_.Say(words);
            left = end.x - canvas_.MeasureText(text, style).x;
            end.x = left - theme_.space.large * 1.5F;
            return TextLink(view_, id, text, {left, end.y}, style).clicked;
        };
        const auto link = [&](const char* id, const MsgId& words, const Intent& intent) {
            if (clicked(id, words)) view_.PostIntent(intent);
        };
        const bool narrow = IsNarrow(area_, theme_);
        if (narration_.in_sandbox) {
            if (clicked("###tell-laboratory", _("all panels"))) view_.ui.sandbox = true;
            if (narrow) return left;
            if (!narration_.experiment)
                link("###tell-again", _("start again"), NarratorRequest{Wish::kAgain});
            if (narration_.experiment)
                link("###tell-clock",
                     view_.app_state.playing ? _("Hold the clock") : _("Let time run"),
                     view_.app_state.playing ? Intent{Pause{}} : Intent{Play{}});
        } else if (narration_.build && narration_.state == State::kAsks && !Solved()) {
            if (!narration_.built.empty())
                link("###tell-again", _("start again"), NarratorRequest{Wish::kAgain});
            if (*NextWord() == '\0')
                link("###tell-way", _("show me"), NarratorRequest{Wish::kShow});
            // The initial commitIndex of 0 may be the correct answer.
            if (*NextWord() == '\0' && narration_.built.empty() &&
                narration_.build->As<raft::sim::BuildAnswer>()->kind ==
                    raft::sim::BuildAnswer::Kind::kCommit)
                link("###tell-zero", _("leave it at 0"), GiveAnswer{0});
        } else if (narration_.state == State::kTask) {
            if (narration_.was_shown) link("###tell-skip", _("skip"), NarratorRequest{Wish::kOn});
            if (!narration_.was_shown || !narrow)
                link("###tell-way", _("show me"), NarratorRequest{Wish::kShow});
            link("###tell-again", _("start again"), NarratorRequest{Wish::kAgain});
            if (narration_.more_hints)
                link("###tell-hint", _("hint"), NarratorRequest{Wish::kHint});
            if (IsNarrow(area_, theme_)) return left;  // The "Back" link needs that space.
            if (clicked("###tell-command", _("type a command"))) view_.ui.palette_open = true;
            const bool playing = view_.app_state.playing;
            link("###tell-clock", playing ? _("Hold the clock (space)") : _("Let time run (space)"),
                 playing ? Intent{Pause{}} : Intent{Play{}});
        } else if (narration_.state == State::kEnds && narration_.scene) {
            link("###tell-again", _("see it again"), NarratorRequest{Wish::kAgain});
        } else if (narration_.state == State::kEnds && Practices()) {
            const std::string& source = view_.app_state.source;
            link("###tell-more", _("more of this kind"),
                 OpenScenario{source.substr(0, source.find(':', kPracticePrefix.size()))});
        } else if (narration_.state == State::kEnds && !narration_.yours &&
                   !IsToBeHandedIn(view_)) {
            const bool ours = !narration_.given;
            if (ours && clicked("###tell-know", _("What I know")))
                view_.ui.start_open = view_.ui.review_open = true;
            if (ours && narrow) return left;
            if (clicked("###tell-hand-in", _("hand in"))) view_.ui.hand_in_open = true;
        } else if (narration_.state == State::kWaits && large_ && !narration_.scene) {
            link("###tell-try", _("try it yourself"), NarratorRequest{Wish::kFreely});
        }
        return left;
    }

    const View& view_;
    const Theme& theme_;
    const Narration& narration_;
    ImguiCanvas canvas_;
    const Rect area_;
    const bool large_;
    float letters_ = 1.5F;  // The sentence's font size relative to the title size.
    const std::vector<Text> texts_;
};

// ---- The title bar ----

void DrawLessonBar(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    BeginPanel("###lesson-bar", bar, theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    const float y = bar.center().y;
    const float logo = 24 * theme.scale;
    const Vec2 at{bar.min.x + theme.space.large, y};
    if (InvisibleButtonAt("###home", {{at.x - 4, bar.min.y}, {at.x + logo + 4, bar.max.y}})) {
        view.ui.start_open = true;
    }
    TooltipForLastItem(view, view.Say(_("All lessons")));
    DrawIcon(canvas, Icon::kLogo, at + Vec2{logo / 2, 0}, logo, theme.accent);
    std::string title = view.translator.Say(view.app_state.title);
    if (narration.lesson == "practice") title = view.Say(_("Practice")) + (" · " + title);
    if (std::atoi(narration.lesson.c_str()) > 0) title.insert(0, narration.lesson + " · ");
    if (view.ui.slide && !view.ui.slide->title.empty()) title = view.ui.slide->title;
    const TextStyle style{theme.ink, theme.type.large, FontKind::kSemiBold};
    // A narrow window shows the progress as numbers instead of dots.
    const bool narrow = IsNarrow(bar, theme);
    const float room = bar.width() * (!view.controls ? 0.85F : narrow ? 0.56F : 0.34F);
    DrawEllipsized(canvas, {at.x + logo + theme.space.medium, y}, title, style, room);
    if (!view.controls) return EndPanel();

    const float pitch = std::min(
        16 * theme.scale,
        bar.width() * 0.3F / static_cast<float>(std::max<std::size_t>(narration.pages, 1)));
    Vec2 dot{bar.center().x - pitch * static_cast<float>(narration.pages) / 2 + pitch / 2, y};
    for (std::size_t i = 0; i < narration.pages && !narration.scene && !narrow; ++i) {
        canvas.Disc(dot, pitch * 0.26F, i < narration.page ? theme.accent : theme.track);
        dot.x += pitch;
    }
    const char* const language = view.Say(raft::sim::kLanguageName);
    const TextStyle soft{theme.ink_soft, theme.type.small, FontKind::kSemiBold};
    if (narrow && !narration.scene) {
        const std::string far =
            std::to_string(narration.page) + "/" + std::to_string(narration.pages);
        canvas.Text({at.x + logo + theme.space.medium + theme.space.tight + room, y}, far, soft);
    }
    const float wide = canvas.MeasureText(language, soft).x;
    if (TextLink(view, "###lesson-language", language, {bar.max.x - theme.space.large - wide, y},
                 soft)
            .clicked) {
        view.ui.language = raft::sim::NextLanguage(view.ui.language);
    }
    if (narration.given && !narration.scene && !narrow) {
        const char* const text = view.Say(_("hand in"));
        const float left = bar.max.x - 2 * theme.space.large - wide - theme.space.medium -
                           canvas.MeasureText(text, soft).x;
        if (TextLink(view, "###lesson-hand-in", text, {left, y}, soft).clicked) {
            view.ui.hand_in_open = true;
        }
    }
    canvas.Line({bar.min.x, bar.max.y - 1}, {bar.max.x, bar.max.y - 1}, {theme.border, theme.thin});
    EndPanel();
}

// ---- The illustration ----

// Draws the latest client requests and their results, as many as fit, with the newest on the right.
void DrawAsked(const View& view, const Rect& area) {
    constexpr std::size_t kMost = 4;
    const Theme& theme = view.theme;
    BeginPanel("###asked", area, theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    const auto& requests = view.cluster.requests();
    const std::size_t first = requests.size() - std::min(requests.size(), kMost);
    TextStyle style{theme.ink, theme.type.body, FontKind::kSemiBold};
    std::vector<std::pair<std::string, bool>> shown;  // Label, and whether it succeeded.
    float room = area.width() - theme.space.large;
    for (std::size_t i = requests.size(); i-- > first;) {
        const raft::sim::Request& request = requests[i];
        const bool done = request.status == raft::sim::RequestStatus::kDone;
        const MsgId text = request.waiting() ? _("{client}: {command} … waits")
                           : !done           ? _("{client}: {command} – no answer")
                           : request.read    ? _("{client}: {command} – {value}")
                                             : _("{client}: {command} – “done”");
        const std::string words =
            view.translator.Say(text, {{"client", raft::PrintClient(request.client)},
                                       {"command", request.command()},
                                       {"value", request.value.value_or(view.Say(_("none")))}});
        room -= canvas.MeasureText(words, style).x + 3 * theme.space.medium;
        if (room < 0 && !shown.empty()) break;
        shown.emplace(shown.begin(), words, done);
    }
    float x = area.min.x + theme.space.large;
    for (const auto& [words, done] : shown) {
        style.color = done ? theme.good : theme.ink;
        const float wide = canvas.MeasureText(words, style).x;
        const Rect pill{{x, area.center().y - 16 * theme.scale},
                        {x + wide + 2 * theme.space.medium, area.center().y + 16 * theme.scale}};
        FramedRect(canvas, pill, pill.height() / 2, theme.raised,
                   {done ? theme.good : theme.border, theme.thin});
        canvas.Text({x + theme.space.medium, pill.center().y}, words, style);
        x = pill.max.x + theme.space.medium;
    }
    EndPanel();
}

// Draws a card with a title and returns the top left of its content.
Vec2 DrawCard(const View& view, Canvas& canvas, const Rect& card, std::string_view title,
              float line) {
    const Theme& theme = view.theme;
    FramedRect(canvas, card, theme.radius_large, theme.panel, {theme.border, theme.thin});
    const Vec2 at = card.min + Vec2{theme.space.large, theme.space.small};
    const TextStyle style{theme.ink, line * 0.75F, FontKind::kSemiBold};
    DrawEllipsized(canvas, at + Vec2{0, line * 0.6F}, title, style,
                   card.width() - 2 * theme.space.large);
    return at + Vec2{0, line * 1.2F};
}

// When the student plays a server: draws the incoming message and that server's state.
void DrawYou(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    const raft::sim::Server& server = view.cluster.server(*narration.you);
    const raft::Node& node = server.node();
    BeginPanel("###you", area, theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    const float gap = theme.space.medium;
    const Rect cards = area.Inset(gap);
    const Target target{TargetKind::kMessage, narration.message, 0};
    const raft::sim::InFlightMessage* const flight = FlightAt(view.cluster, target);
    std::vector<raft::LocalizedText> lines;
    if (flight != nullptr) {
        lines = raft::sim::ParaphraseMessage(flight->message);
        lines.insert(lines.begin(),
                     raft::FormatText(_("term {term}"), {{"term", flight->message.term}}));
    }
    // Two titles, the message's fields, the server's term and vote, and its log.
    const float rows = 2 * 1.2F + static_cast<float>(lines.size()) + 1 + 2.4F;
    const float line = std::min((cards.height() - 3 * gap) / rows, theme.type.large * 1.7F);
    const TextStyle text{theme.ink, line * 0.62F};
    const auto write = [&](Vec2& at, const std::string& words) {
        DrawEllipsized(canvas, at + Vec2{0, line / 2}, words, text, cards.max.x - at.x - gap);
        at.y += line;
    };
    const float first = (1.2F + static_cast<float>(lines.size())) * line + gap;
    if (flight != nullptr) {
        const raft::Message& message = flight->message;
        Vec2 at = DrawCard(view, canvas, {cards.min, {cards.max.x, cards.min.y + first}},
                           view.translator.Say(_("{type} from {server}"),
                                               {{"type", raft::NameOf(raft::TypeOf(message))},
                                                {"server", view.translator.Server(message.from)}}),
                           line);
        for (const raft::LocalizedText& one : lines) write(at, view.translator.Say(one));
    }
    const auto vote = node.voted_for();
    const Rect second{{cards.min.x, cards.min.y + first + gap},
                      {cards.max.x, cards.min.y + first + gap + 4.8F * line}};
    Vec2 at = DrawCard(view, canvas, second,
                       view.translator.Say(_("You are {server}"),
                                           {{"server", view.translator.Server(server.id())}}),
                       line);
    write(at, view.translator.Say(
                  vote ? _("term {term}, voted for {server}") : _("term {term}, no vote given"),
                  {{"term", std::to_string(node.current_term())},
                   {"server", vote ? view.translator.Server(*vote) : ""}}));
    LogRowLayout row{.corner = at, .columns = std::max<raft::Index>(node.log().last_index(), 3)};
    row.height = line * 1.9F;
    row.row = row.height * 1.2F;
    FitColumns(row, cards.max.x - gap - at.x, theme.scale);
    DrawLog(view, canvas, node, row);
    EndPanel();
}

void DrawPicture(const View& view, Rect area) {
    const bool you = view.app_state.narration.you.has_value();
    const bool ring = view.Shows(Part::kRing) || you;
    const bool logs = view.Shows(Part::kLogs) || you;
    BeginPanel("###lesson-stage", area, view.theme.stage);
    EndPanel();
    if (view.app_state.narration.build) return DrawAnswerBuilder(view, area);
    if (view.app_state.narration.parts && view.Shows(Part::kWaiting))
        return DrawTimeoutTradeoff(view, area);
    if (view.Shows(Part::kClients) && view.app_state.narration.parts) {
        const float tall = 44 * view.theme.scale;
        DrawAsked(view, {{area.min.x, area.max.y - tall}, area.max});
        area.max.y -= tall;
    }
    if (view.app_state.narration.parts && view.Shows(Part::kFutures))
        return DrawFutures(view, area);
    Rect servers = area;
    Rect beside = area;
    if (ring && logs && area.height() > area.width() * 0.8F) {
        // Stack vertically on a phone or tablet in portrait orientation.
        servers.max.y = beside.min.y = area.min.y + area.height() * 0.5F;
    } else if (ring && logs) {
        servers.max.x = beside.min.x = area.min.x + area.width() * 0.44F;
    }
    if (ring) DrawRing(view, servers);
    if (you) {
        DrawYou(view, beside);
    } else if (logs) {
        DrawLogs(view, beside);
    }
}

// Returns 3 for "3", "S3" or "Three", and so on up to 9; otherwise 0.
int DigitSaid(std::string_view text) {
    constexpr std::array<std::string_view, 9> kNumbers{"One", "Two",   "Three", "Four", "Five",
                                                       "Six", "Seven", "Eight", "Nine"};
    const auto word = std::find(kNumbers.begin(), kNumbers.end(), text);
    if (word != kNumbers.end()) return static_cast<int>(word - kNumbers.begin()) + 1;
    if (text.starts_with('S')) text.remove_prefix(1);
    const bool digit = text.size() == 1 && text[0] >= '1' && text[0] <= '9';
    return digit ? text[0] - '0' : 0;
}

}  // namespace

std::vector<int> DigitsFor(const std::vector<Narration::Choice>& choices) {
    constexpr int kDigits = 9;
    std::vector<int> digits(choices.size());
    const auto is_free = [&](int digit) {
        return std::find(digits.begin(), digits.end(), digit) == digits.end();
    };
    for (std::size_t i = 0; i < choices.size(); ++i) {
        const int said = DigitSaid(choices[i].text.In(raft::Language::kEnglish));
        if (said != 0 && is_free(said)) digits[i] = said;
    }
    for (std::size_t i = 0; i < choices.size(); ++i) {
        if (digits[i] != 0) continue;
        int digit = static_cast<int>(i) + 1;
        if (digit > kDigits || !is_free(digit)) digit = 1;
        while (digit <= kDigits && !is_free(digit)) ++digit;
        digits[i] = digit <= kDigits ? digit : 0;
    }
    return digits;
}

void Choose(const View& view, std::size_t which) {
    const Narration::Choice& choice = view.app_state.narration.choices[which];
    if (!choice.sets) return view.PostIntent(GiveAnswer{which});
    // Restart the task, so that each setting is tried from the same state.
    view.PostIntent(NarratorRequest{Wish::kAgain});
    view.Do(*choice.sets);
}

void AdvanceNarration(const View& view) {
    view.ui.told.clear();
    if (view.InLesson()) view.ui.selected = {};  // The selection belonged to the task.
    const Narration& narration = view.app_state.narration;
    if (narration.in_sandbox && view.InLesson()) {
        if (narration.experiment) view.Do(*narration.experiment);
        view.PostIntent(view.app_state.playing && !narration.experiment ? Intent{Pause{}}
                                                                        : Intent{Play{}});
    } else if (narration.state != State::kEnds || narration.scene) {
        view.PostIntent(NarratorRequest{Wish::kOn});
    } else if (narration.yours) {
        constexpr std::uint32_t kFuzzRuns = 10'000;
        view.PostIntent(StartFuzzing{kFuzzRuns, narration.yours});
    } else if (IsToBeHandedIn(view)) {
        view.ui.hand_in_open = true;
    } else if (narration.next_lesson.empty()) {
        view.ui.start_open = true;
    } else {
        view.PostIntent(OpenScenario{narration.next_lesson});
    }
}

float NarrationHeight(const View& view) {
    const Narration& narration = view.app_state.narration;
    const bool plays = view.app_state.game.kind != Game::Kind::kNone;
    if (narration.state == State::kNothing && !narration.in_sandbox && !plays) return 0;
    // Enough for two lines in a lesson's font size.
    return (narration.state == State::kNothing ? 128.0F : 150.0F) * view.theme.scale;
}

void DrawNarration(const View& view, const Rect& area) {
    if (view.app_state.game.kind != Game::Kind::kNone) return DrawGameStrip(view, area);
    const Theme& theme = view.theme;
    BeginPanel("###telling", area, theme.panel);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Line(area.min, {area.max.x, area.min.y}, {theme.border, theme.thin});
    if (view.app_state.narration.in_sandbox && !view.InLesson()) {
        const char* const text = view.Say(_("Back to the lesson"));
        const float half =
            canvas.MeasureText(text, {theme.ink, theme.type.body}).x / 2 + 2 * theme.space.large;
        const Vec2 at = area.center();
        if (TextButton(view, "###tell-return", text,
                       {at - Vec2{half, 20 * theme.scale}, at + Vec2{half, 20 * theme.scale}},
                       {.primary = true})) {
            view.PostIntent(NarratorRequest{Wish::kReturn});
        }
    } else {
        NarrationStrip(view, area).Draw();
    }
    EndPanel();
}

void DrawLesson(const View& view, Vec2 screen) {
    const float s = view.theme.scale;
    const float bar = 48 * s;
    const float wished = view.controls ? 216 : 164;  // A video has no row of buttons.
    const auto& choices = ChoicesOf(view.app_state.narration);
    float strip = Clamp(wished * s, screen.y * 0.28F, screen.y * 0.4F);
    if (Stacked(view, {{0, 0}, screen}) && !choices.empty()) {
        // Stacked choices need a taller strip.
        constexpr float kTextAndFoot = 150;
        const float each = ChoiceHeight(view, true) + view.theme.space.small;
        const float needed = kTextAndFoot * s + each * static_cast<float>(choices.size());
        strip = Clamp(needed, screen.y * 0.4F, screen.y * 0.62F);
    } else if (IsNarrow({{0, 0}, screen}, view.theme) &&
               (view.app_state.narration.state == State::kTask ||
                view.app_state.narration.state == State::kDone || view.app_state.narration.shown)) {
        strip = std::max(strip, screen.y * 0.36F);  // Space for hints and task feedback.
    }
    DrawLessonBar(view, {{0, 0}, {screen.x, bar}});
    const Rect picture{{0, bar}, {screen.x, screen.y - strip}};
    view.ViewState<LessonLayout>() = {picture};
    DrawPicture(view, picture);
    DrawToast(view, picture);
    DrawNarration(view, {{0, screen.y - strip}, screen});
    if (view.app_state.narration.shown) DrawShownStep(view);
}

MsgId WordsOf(Narration::Verdict verdict) {
    switch (verdict) {
        case Narration::Verdict::kNone:
            return {};
        case Narration::Verdict::kRight:
            return _("Right.");
        case Narration::Verdict::kHalf:
            return _("Half right.");
        case Narration::Verdict::kWrong:
            return _("Wrong.");
        case Narration::Verdict::kShown:
            return _("The answer:");
    }
    return {};
}

}  // namespace render::views
