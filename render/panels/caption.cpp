// The caption, which describes the latest step or else the current state; its detail line, with the
// reason and the fields of a message; and the speed control.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/captions/playback.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/explain/captions/step_caption.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "render/actions/cluster_actions.h"
#include "render/panels/definitions.h"
#include "render/panels/panels.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/message_fields.h"
#include "render/picture/picture.h"
#include "render/widgets/text_log.h"

namespace render::views {

// ---- The caption ----

namespace {

// Returns the latest membership change among the last few actions before the cursor. Returns null
// if there is none, or if it may have been canceled.
const raft::MembershipChange* LastRequestedChange(const raft::sim::History& history) {
    int budget = 64;  // Bounds the work per frame.
    raft::sim::Position latest_position = history.position();
    for (std::optional branch_id = history.branch(); branch_id;
         branch_id = history.branches()[*branch_id].parent) {
        const raft::sim::Branch& branch = history.branches()[*branch_id];
        auto action = std::ranges::partition_point(branch.actions, [&](const auto& candidate) {
            return candidate.position_after <= latest_position;
        });
        while (action != branch.actions.begin() && budget-- > 0) {
            --action;
            if (action->command.Is<raft::sim::Cancel>()) return nullptr;
            if (const auto* change_members = action->command.As<raft::sim::ChangeMembers>())
                return &change_members->change;
        }
        latest_position = std::min(latest_position, branch.fork_position);
    }
    return nullptr;
}

// Says why a server that was to become a voter is still a learner; empty if there is none.
std::string StalledPromotion(const View& view, const raft::Node& leader) {
    if (!view.shows_controls) return {};
    const auto learner = LearnerToPromote(view);
    const auto* const change = learner ? LastRequestedChange(view.app_state.history) : nullptr;
    if (change == nullptr || change->server != *learner) return {};
    const bool was_added = change->kind == raft::ChangeKind::kAdd;
    if (!was_added && change->kind != raft::ChangeKind::kPromote) return {};
    const raft::Log& log = leader.log();
    const auto term = log.TermAt(std::max(leader.configuration_index(), log.base().index));
    return view.translator.Say(was_added && term < leader.current_term()
                                   ? _("{server} is still a learner: the leader that added it lost "
                                       "its leadership first. Promote it under Members.")
                                   : _("{server} is still a learner: its catch-up did not finish. "
                                       "Promote it again under Members."),
                               {{"server", view.translator.Server(*learner)}});
}

// Says why the latest waiting membership change cannot start; empty if none waits, or if it can.
std::string WaitingChangeSentence(const View& view) {
    const std::span waiting = view.cluster.waiting_changes();
    if (waiting.empty() || WhyChangeWaits(view.cluster).empty()) return {};
    const raft::MembershipChange& change = *waiting.back().waiting_change;
    return view.translator.Say(
        _("{reason} The change {change} will start as soon as it can."),
        {{"reason", view.Say(WhyChangeWaits(view.cluster))},
         {"change", view.translator.Say(raft::explain::PurposeOfChange(change))}});
}

// Says that a removed server keeps deposing the leader; empty if none does.
std::string DisruptionSentence(const View& view) {
    const auto server = DisruptiveServer(view.cluster);
    if (!server) return {};
    return view.translator.Say(
        _("{server} is a disruptive server: it is not a member but does not know it, and its "
          "elections can depose a leader (dissertation §4.2.3)."),
        {{"server", view.translator.Server(*server)}});
}

// Describes a problem that only the user can solve, or else the current state.
std::string StateCaption(const View& view) {
    if (view.IsQuestionOpen()) return {};
    if (std::string disruption = DisruptionSentence(view); !disruption.empty()) return disruption;
    const auto leader = view.cluster.leader();
    std::string advice = leader ? StalledPromotion(view, view.cluster.server(*leader).node()) : "";
    if (!advice.empty()) return advice;
    return view.translator.Say(raft::explain::DescribeState(
        view.cluster, {.hides_commands = SettingsOf(view).hides_commands,
                       .names_candidates = !view.app_state.playing}));
}

// Most frames of Play only move the messages, and need not examine the cluster again.
const std::string& StateCaptionDuringPlay(const View& view) {
    struct Cache {
        std::array<std::uint64_t, 3> version{};
        std::string text{};
    };
    auto& cache = view.ScriptViewState<Cache>();
    const std::array<std::uint64_t, 3> version{
        view.cluster.last_event(), view.app_state.history.jump_count(),
        static_cast<std::uint64_t>(view.ui.settings.language)};
    if (cache.version != version || cache.text.empty()) cache = {version, StateCaption(view)};
    return cache.text;
}

// Returns whether the caption may describe a step or a milestone. A page has its own text, and
// those sentences may name fields that a lesson has not introduced.
bool TellsEvents(const View& view) {
    const Narration& narration = view.app_state.narration;
    if (view.figure_panel != nullptr || !view.ui.caption_open) return false;
    if (view.ui.bare_layout && view.ui.bare_layout->caption) return false;
    if (view.IsQuestionOpen() || narration.task_is_untouched || view.cluster.is_draw_only())
        return false;
    if (view.InLesson()) {
        return view.StudentHasControl() && !SettingsOf(view).has_explicit_fields &&
               !IsPhoneWidth(WindowSize().x, view.theme.scale);
    }
    return !narration.is_shown() || view.StudentHasControl() ||
           narration.state == Narration::State::kEnded;
}

// Returns the step that the caption may describe, or null.
const raft::explain::StepCaption* StepToTell(const View& view) {
    return TellsEvents(view) ? view.app_state.step : nullptr;
}

// Returns advice that takes priority over the details of `step`; empty if there is none.
std::string AdviceOn(const View& view, const raft::explain::StepCaption& step) {
    namespace sim = raft::sim;
    // Without a sentence the caption shows `StateCaption`, which gives the same advice.
    if (step.sentence.empty()) return {};
    const sim::Event* const event = view.app_state.recent_events.Find(step.event);
    if (event == nullptr) return {};
    if (const auto* const action = std::get_if<sim::CommandEvent>(&event->body)) {
        const auto& requests = view.cluster.requests();
        if (action->command.Is<sim::ClientCommand, sim::GetValue>() && !requests.empty() &&
            requests.back().awaits_leader)
            return view.translator.Say(raft::explain::DescribeWaitForLeader(requests.back()));
        if (action->command.Is<sim::ChangeMembers>()) return WaitingChangeSentence(view);
    }
    const auto* const request = std::get_if<sim::RequestEvent>(&event->body);
    if (request != nullptr && request->is_stale && request->read_mode == raft::ReadMode::kLocal) {
        return view.translator.Say(sim::JoinSentences(
            step.details, _("A local read is not guaranteed to be linearizable.")));
    }
    return view.ShowsPageText() ? "" : DisruptionSentence(view);
}

// Returns the notice if the caption shows it, or else null.
const Notice* NoticeInCaption(const View& view) {
    const Notice& notice = view.app_state.notice;
    // Do not repeat narration that is displayed elsewhere. In a side run, hide the script's texts,
    // which stepping back restores as notices.
    const auto is_its_text = [&](const raft::sim::Event& event) {
        const auto* const say = std::get_if<raft::sim::SayEvent>(&event.body);
        return say != nullptr && say->text == notice.text;
    };
    const bool repeats_narration =
        view.app_state.narration.has_left_page()
            ? std::ranges::any_of(view.app_state.recent_events.major_events(), is_its_text)
            : notice.text == view.app_state.narration.text;
    const bool is_hidden = notice.is_outdated || notice.may_contain_path || repeats_narration;
    return notice.text.empty() || is_hidden ? nullptr : &notice;
}

// Returns whether the caption shows a violation. Unlike an error, that has the time of an event.
bool TellsViolation(const View& view) {
    return CaptionIsError(view) && view.app_state.notice.at.has_value();
}

// Returns the text that takes the place of the step: the script's own, or a notice.
std::optional<std::string> OverridingText(const View& view) {
    const Narration& narration = view.app_state.narration;
    // Once time passes, the text of the page that was left may no longer be true.
    const bool on_page = narration.state != Narration::State::kAnimating;
    if (const auto* const action = view.subject.requested_action;
        action != nullptr && view.OnSlide() && narration.text.empty())
        return view.translator.Say(action->prompt);
    if (view.OnSlide() && !view.ui.bare_layout && !narration.has_left_page())
        return on_page ? view.translator.Say(narration.text) : "";
    if (const auto& bare_layout = view.ui.bare_layout) {
        if (bare_layout->caption) return bare_layout->caption;
        for (const auto* text : {&narration.feedback, &narration.prompt, &narration.text}) {
            if (on_page && !text->empty()) return view.translator.Say(*text);
        }
    }
    if (const Notice* notice = NoticeInCaption(view)) return view.translator.Say(notice->text);
    return std::nullopt;
}

struct CaptionParagraph {
    std::string text{};
    Color color{};
    FontKind font = FontKind::kRegular;
    bool defines_terms = true;
};

struct CaptionLayout {
    float font_size = 0;
    float spare_height = 0;
    std::vector<std::vector<std::string>> lines{};  // By paragraph.
};

CaptionLayout LayOutCaption(const View& view, std::span<const CaptionParagraph> paragraphs,
                            const Rect& box, float size) {
    constexpr float kFontSizeMin = 6;
    const auto wrap = [&](const CaptionParagraph& paragraph, float width) {
        if (paragraph.text.empty()) return std::vector<std::string_view>();
        return WrapLines(FontOf(view.fonts, paragraph.font), size, paragraph.text, width);
    };
    std::vector<std::vector<std::string_view>> wrapped(paragraphs.size());
    float spare_height = 0;
    for (;; size *= 0.94F) {
        spare_height = box.height();
        for (std::size_t i = 0; i < paragraphs.size(); ++i) {
            wrapped[i] = wrap(paragraphs[i], box.width());
            spare_height -= size * static_cast<float>(wrapped[i].size());
        }
        if (spare_height >= 0 || size <= kFontSizeMin) break;
    }
    if (view.fonts.text_log != nullptr && spare_height < 0)
        view.fonts.text_log->NoteMisfit(paragraphs.front().text);
    CaptionLayout layout{size, spare_height};
    for (std::size_t i = 0; i < paragraphs.size(); ++i) {
        const CaptionParagraph& paragraph = paragraphs[i];
        std::vector<std::string_view>& lines = wrapped[i];
        // Balance the lines, so that the last one is not a single word. Bisect for the least width,
        // from half of the box up, that needs no further line: wrapping at every width would take a
        // frame with a new caption over its budget.
        constexpr int kWidthSteps = 20;
        int too_narrow = kWidthSteps / 2 - 1;
        for (int enough = kWidthSteps; lines.size() > 1 && enough - too_narrow > 1;) {
            const int steps = (too_narrow + enough) / 2;
            auto narrower = wrap(paragraph, box.width() * static_cast<float>(steps) / kWidthSteps);
            if (narrower.size() > lines.size()) {
                too_narrow = steps;
            } else {
                enough = steps;
                lines = std::move(narrower);
            }
        }
        layout.lines.emplace_back(lines.begin(), lines.end());
    }
    return layout;
}

// A caption stays for many frames, and its layout costs more than drawing it.
const CaptionLayout& CachedCaptionLayout(const View& view,
                                         std::span<const CaptionParagraph> paragraphs,
                                         const Rect& box, float size) {
    constexpr std::size_t kLayoutsMax = 8;
    struct Cached {
        Rect box{};
        float size = 0;
        // With their widths, which reveal a change of font.
        std::vector<std::pair<std::string, float>> texts{};
        CaptionLayout layout{};
    };
    Cached wanted{box, size};
    ImguiCanvas canvas = WindowCanvas(view);
    for (const CaptionParagraph& paragraph : paragraphs) {
        const float width = canvas.MeasureText(paragraph.text, {{}, size, paragraph.font}).x;
        wanted.texts.emplace_back(paragraph.text, width);
    }
    auto& cache = view.ViewState<std::vector<Cached>>();
    for (const Cached& cached : cache) {
        if (cached.box == box && cached.size == size && cached.texts == wanted.texts)
            return cached.layout;
    }
    if (cache.size() == kLayoutsMax) cache.clear();
    wanted.layout = LayOutCaption(view, paragraphs, box, size);
    return cache.emplace_back(std::move(wanted)).layout;
}

// Draws centered `paragraphs` at the largest font size up to `size` at which they fit `box`.
// `top_fraction` of the spare height is above them.
void DrawCaptionParagraphs(const View& view, std::span<const CaptionParagraph> paragraphs,
                           const Rect& box, float size, float top_fraction) {
    const CaptionLayout& layout = CachedCaptionLayout(view, paragraphs, box, size);
    size = layout.font_size;
    ImguiCanvas canvas = WindowCanvas(view);
    Vec2 at{box.center().x, box.min.y + layout.spare_height * top_fraction + size / 2};
    for (std::size_t i = 0; i < paragraphs.size(); ++i) {
        const CaptionParagraph& paragraph = paragraphs[i];
        const std::vector<std::string>& lines = layout.lines[i];
        const TextStyle style{paragraph.color, size, paragraph.font, Align::kCenter};
        if (paragraph.defines_terms) DrawLinesWithTerms(view, canvas, lines, at, size, style);
        for (const std::string_view line : lines) {
            if (!paragraph.defines_terms) canvas.Text(at, line, style);
            at.y += size;
        }
    }
}

float DetailLineFontSize(const View& view) {
    const FontSizes& sizes = view.theme.font_size;
    const bool is_phone = IsPhoneWidth(WindowSize().x, view.theme.scale);
    if (view.figure_panel != nullptr || (view.InLessonOrSlide() && is_phone)) return sizes.tiny;
    return std::max(view.InLessonOrSlide() ? sizes.body : sizes.small, view.style.log_font_size);
}

// A step's text turns gray while the next step is being animated.
Color StepTextColor(const View& view) {
    const bool is_past = view.app_state.is_animating_step && view.app_state.step != nullptr;
    return is_past ? view.theme.text_muted : view.theme.text;
}

// Draws the detail line into the current window, at a font size of at most `size`.
void DrawDetails(const View& view, const Rect& box, float size) {
    const Theme& theme = view.theme;
    const std::string details = DetailText(view);
    const MessageDescription message = DescribeFocusedMessage(view);
    const std::string fields = raft::Join(message.fields, "   ");
    std::array<CaptionParagraph, 2> paragraphs{
        {{message.title, theme.text, FontKind::kSemiBold, false},
         {fields, theme.text, FontKind::kRegular, false}}};
    // The title and the fields share a paragraph if they cannot have a row each.
    const float fields_width = WindowCanvas(view).MeasureText(fields, {{}, size}).x;
    if (!details.empty() || (box.height() < 3 * size && fields_width > box.width())) {
        paragraphs = {
            {{details, StepTextColor(view)},
             {fields.empty() ? message.title : message.title + "   " + fields,
              details.empty() ? theme.text : theme.text_muted, FontKind::kRegular, false}}};
    }
    DrawCaptionParagraphs(view, paragraphs, box, size, 0);
}

CaptionParagraph SentenceParagraph(const View& view) {
    return {CaptionText(view), CaptionIsError(view) ? view.theme.alarm : StepTextColor(view),
            FontKind::kSemiBold};
}

// The size of the sentence does not depend on the detail line, which changes with the pointer.
void DrawSentenceAndDetails(const View& view, const Rect& box) {
    // A sentence shrinks to this fraction of its size before it takes a second line.
    constexpr float kOneLineScaleMin = 0.78F;
    const FontSizes& sizes = view.theme.font_size;
    const CaptionParagraph sentence = SentenceParagraph(view);
    const float size = std::max(std::min(box.height() * 0.39F, box.width() / 19), sizes.body);
    const float width = WindowCanvas(view).MeasureText(sentence.text, {{}, size, sentence.font}).x;
    const bool is_one_line = width * std::max(kOneLineScaleMin, sizes.body / size) <= box.width();
    float height = is_one_line ? 1.15F * size : std::min(2.1F * size, 0.56F * box.height());
    // An error or a script's text can be long.
    if (!is_one_line && DetailText(view).empty() && DescribeFocusedMessage(view).title.empty())
        height = box.height();
    const float middle = box.min.y + height;
    DrawCaptionParagraphs(view, {&sentence, 1}, {box.min, {box.max.x, middle}}, size, 0.5F);
    if (!view.ui.caption_open) return;
    DrawDetails(view, {{box.min.x, middle}, box.max}, std::max(0.68F * size, sizes.small));
}

// Draws a waiting change or the elapsed time at the left end of `row`, and the caption's switch at
// its right end.
void DrawCaptionFooter(const View& view, const Rect& row) {
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{view.theme.text_muted, row.height(), FontKind::kSemiBold};
    if (view.shows_controls && !view.cluster.waiting_changes().empty()) {
        DrawWaitingChange(view, row);
    } else {
        canvas.Text({row.min.x, row.center().y}, ElapsedText(view), style);
    }
    // Hiding the caption is for a class, so outside Present mode only the menu offers it.
    if (!view.shows_controls || (view.ui.caption_open && !view.place().in_present_mode)) return;
    const char* const label = view.Say(CaptionSwitchLabel(view.ui));
    const Vec2 at{row.max.x - canvas.MeasureText(label, style).x, row.center().y};
    if (TextLink(view, "###caption-switch", label, at, {view.theme.accent, style.size, style.font})
            .clicked)
        Perform(view, Action::kCaption);
    ActionTooltip(view, Action::kCaption);
}

// Offers to shut `server` down, at the right end of `area`. Returns the rest of `area`.
Rect DrawShutDownButton(const View& view, raft::NodeId server, Rect area) {
    const Theme& theme = view.theme;
    const std::string label =
        view.translator.Say(_("Shut down {server}"), {{"server", view.translator.Server(server)}});
    const float width = ButtonLabelWidth(view, label) + 2 * theme.spacing.medium;
    const float half = std::min(18 * theme.scale, area.height() / 2);
    const float right = area.max.x;
    const Rect box{{right - width, area.center().y - half}, {right, area.center().y + half}};
    if (TextButton(view, "###shut-down", label, box, {.primary = true}))
        view.Do(raft::sim::StopServer{server});
    TooltipForLastItem(
        view, view.Say(_("An operator shuts a removed server down. Pre-vote also stops the "
                         "disruption: see Options > Protocol.")));
    area.max.x = box.min.x - theme.spacing.small;
    return area;
}

}  // namespace

std::string CaptionText(const View& view) {
    // A response to the user's action is shown even if the caption is hidden.
    const Notice* const notice = NoticeInCaption(view);
    const bool is_response = notice != nullptr && notice->is_user_response;
    if (!view.ui.caption_open && !is_response) return {};
    if (const std::optional<std::string> text = OverridingText(view)) return *text;
    const raft::explain::StepCaption* const step =
        view.ShowsPageText() ? nullptr : StepToTell(view);
    if (step != nullptr && !step->sentence.empty()) return view.translator.Say(step->sentence);
    return view.HidesDetails() && !view.IsQuestionOpen() ? StateCaptionDuringPlay(view)
                                                         : StateCaption(view);
}

std::string DetailText(const View& view) {
    if (!TellsEvents(view)) return {};
    if (view.cluster.runs_random_faults() && TellsViolation(view))
        return view.translator.Say(raft::explain::DescribeMissingWrites(view.cluster));
    if (CaptionIsError(view)) return {};
    if (view.InPlay()) return view.translator.Say(view.app_state.latest_milestone->text());
    const raft::explain::StepCaption* const step = view.app_state.step;
    if (step == nullptr) return {};
    std::string sentence = view.translator.Say(step->sentence);
    if (std::string advice = AdviceOn(view, *step); !advice.empty()) return advice;
    if (sentence.empty()) return view.translator.Say(step->details);
    if (view.ShowsPageText()) return sentence;
    const std::optional<std::string> other_text = OverridingText(view);
    return other_text && *other_text != sentence ? sentence : view.translator.Say(step->details);
}

bool HidesStep(const View& view) {
    return !view.ui.caption_open && view.shows_controls && !view.ui.is_screenshot;
}

std::string ElapsedText(const View& view) {
    const raft::explain::StepCaption* const step = StepToTell(view);
    return step != nullptr ? view.translator.Say(step->ElapsedText()) : "";
}

MsgId CaptionSwitchLabel(const UiState& ui) {
    return ui.caption_open ? _("Hide caption") : _("Show caption");
}

std::string VideoCaptionText(const View& view, const raft::LocalizedText& step) {
    if (const std::optional<std::string> text = OverridingText(view)) return *text;
    return step.empty() || view.IsQuestionOpen() ? StateCaption(view) : view.translator.Say(step);
}

bool CaptionIsError(const View& view) {
    const Notice* const notice = view.ui.bare_layout ? nullptr : NoticeInCaption(view);
    return notice != nullptr && notice->tone == Tone::kBad;
}

void DrawStepCaption(const View& view, const Rect& panel) {
    const Theme& theme = view.theme;
    const bool is_open = view.ui.caption_open;
    const auto disruptive_server =
        view.shows_controls && is_open ? DisruptiveServer(view.cluster) : std::nullopt;
    const bool is_alarm = disruptive_server || (CaptionIsError(view) && !CaptionText(view).empty());
    BeginPanel("###caption", panel, is_alarm ? theme.alarm_soft : theme.panel_fill);
    const Vec2 margin{theme.spacing.medium, theme.spacing.hairline};
    Rect box{panel.min + margin, panel.max - margin};
    const float footer_height =
        panel.height() < 80 * theme.scale ? theme.font_size.tiny : theme.font_size.small;
    const Rect footer{{box.min.x, box.max.y - footer_height}, box.max};
    box.max.y = footer.min.y;
    if (disruptive_server) box = DrawShutDownButton(view, *disruptive_server, box);
    DrawCaptionFooter(view, footer);
    DrawSentenceAndDetails(view, box);
    EndPanel();
}

void DrawCaption(const View& view, const Rect& panel) {
    const Theme& theme = view.theme;
    BeginPanel("###caption", panel, CaptionIsError(view) ? theme.alarm_soft : theme.panel_fill);
    const Vec2 margin{theme.spacing.medium, theme.spacing.hairline};
    const Rect box{panel.min + margin, panel.max - margin};
    // Most texts fit on two lines at this size, so that it rarely changes.
    const float font_size = std::max(std::min(box.height() * 0.45F, box.width() / 20),
                                     std::min(theme.font_size.body, box.height()));
    const CaptionParagraph sentence = SentenceParagraph(view);
    DrawCaptionParagraphs(view, {&sentence, 1}, box, font_size, 0.5F);
    EndPanel();
}

void DrawRingWithDetailLine(const View& view, Rect area) {
    // The height of the detail line does not depend on its text.
    const float row_count = view.app_state.narration.is_shown()              ? 2.3F
                            : IsPhoneWidth(WindowSize().x, view.theme.scale) ? 3.8F
                                                                             : 2.7F;
    const Vec2 corner = area.max;
    area.max.y -= std::round(std::min(row_count * DetailLineFontSize(view), area.height() * 0.62F));
    DrawRing(view, area);
    DrawFocusedMessage(view, {{area.min.x, area.max.y}, corner});
}

void DrawFocusedMessage(const View& view, const Rect& area) {
    const Vec2 margin{view.theme.spacing.small, 0};
    BeginPanel("###detail-line", area, view.theme.stage_fill);
    DrawDetails(view, {area.min + margin, area.max - margin}, DetailLineFontSize(view));
    EndPanel();
}

// ---- The speed control ----

namespace {

struct SpeedMenu {
    Rect anchor{};  // The control, beside which the menu opens.
};

}  // namespace

void DrawSpeedMenu(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    const float gap = theme.spacing.tight;
    const float margin = theme.spacing.medium;
    const float row_height = 36 * theme.scale;
    const auto width_of = [&](raft::explain::Speed speed) {
        return (speed.is_fixed ? 96.0F : 46.0F) * theme.scale;
    };
    float width = -gap;
    for (const auto speed : raft::explain::kSpeedPresets) width += width_of(speed) + gap;
    const char* const explanation =
        view.Say(_("At ½× to 4×, the clock slows down while messages are in flight."));
    const float text_height =
        WrappedHeight(view, explanation, FontKind::kRegular, theme.font_size.small, width);
    const Vec2 size{width + 2 * margin, row_height + 2 * gap + text_height + 2 * margin};
    const Rect& anchor = view.ViewState<SpeedMenu>().anchor;
    const bool is_above = anchor.center().y > screen.y / 2;
    const Vec2 corner{std::max(std::min(anchor.min.x, screen.x - size.x - gap), 0.0F),
                      is_above ? std::max(anchor.min.y - gap - size.y, 0.0F) : anchor.max.y + gap};
    bool stays_open = BeginDialog(view, "###speed-menu", corner, {0, 0}, size);
    Vec2 at = corner + Vec2{margin, margin};
    for (const auto speed : raft::explain::kSpeedPresets) {
        const raft::LocalizedText label = raft::explain::SpeedText(speed);
        if (TextButton(view, ("###speed-" + label.english()).c_str(), view.translator.Say(label),
                       {at, at + Vec2{width_of(speed), row_height}},
                       {.primary = speed == view.app_state.speed})) {
            view.PostIntent(SetSpeed{speed});
            stays_open = false;
        }
        at.x += width_of(speed) + gap;
    }
    DrawWrappedText(view, corner + Vec2{margin, size.y - margin - text_height}, explanation,
                    FontKind::kRegular, theme.font_size.small, theme.text_muted, width);
    EndDialog();
    if (!stays_open) view.ui.Close(Dialog::kSpeedMenu);
}

std::string SpeedLabel(const View& view) {
    const raft::explain::Speed speed = view.app_state.speed;
    std::string value = view.translator.Say(raft::explain::SpeedText(speed));
    return speed.is_fixed ? value : view.translator.Say(_("Speed: {speed}"), {{"speed", value}});
}

void ToggleSpeedMenu(const View& view, const Rect& control) {
    view.ViewState<SpeedMenu>().anchor = control;
    if (view.ui.IsOpen(Dialog::kSpeedMenu)) return view.ui.Close(Dialog::kSpeedMenu);
    view.ui.Open(Dialog::kSpeedMenu);
}

void DrawSpeedControl(const View& view, const Rect& rect) {
    if (!view.shows_controls) return;
    if (!WhyNoSpeed(view).empty()) return view.ui.Close(Dialog::kSpeedMenu);
    const Theme& theme = view.theme;
    if (InvisibleButtonAt("###speed", rect)) ToggleSpeedMenu(view, rect);
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{ImGui::IsItemHovered() ? theme.accent : theme.text_muted,
                          theme.font_size.small};
    const float caret_size = 12 * theme.scale;
    std::string label = SpeedLabel(view);
    if (canvas.MeasureText(label, style).x + caret_size > rect.width())
        label = view.translator.Say(raft::explain::SpeedText(view.app_state.speed));
    const Vec2 at{rect.min.x, rect.center().y};
    canvas.Text(at, label, style);
    DrawIcon(canvas, Icon::kCaretDown,
             at + Vec2{canvas.MeasureText(label, style).x + caret_size * 0.7F, 0},
             caret_size * 0.75F, style.color);
}

}  // namespace render::views
