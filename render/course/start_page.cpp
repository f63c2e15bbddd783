// The start page, with a live cluster and the ways into the program, and the dialogs that list
// scenarios and files.
#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/practice.h"
#include "raft/course/scenario.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/fault_commands.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/course/course.h"
#include "render/course/page_content.h"
#include "render/course/search.h"
#include "render/panels/panels.h"
#include "render/picture/picture.h"
#include "render/picture/ring_scene.h"
#include "render/state/html_state.h"
#include "render/state/layout.h"
#include "render/widgets/display_list.h"

namespace render::views {

namespace {

// ---- Lists that are navigated by pointer, or by the arrow keys and Enter ----

// The state of a list between frames. Rows are numbered in the order in which they are drawn.
struct RowList {
    std::size_t selected_row = 0;  // The row that Enter activates.
    std::size_t row_count = 0;     // Counted while drawing.
    bool keyboard_used = false;    // The keyboard has been used, so `selected_row` is outlined.
    // `selected_row` has just changed and must be scrolled into view.
    bool selection_moved = false;
    bool enter_pressed = false;
    std::array<char, 512> field_text{};       // The search terms or a file path; NUL-terminated.
    std::set<std::string> expanded_groups{};  // Ids of the expanded groups.
    // If set, the rows are written there instead of being drawn.
    HtmlWriter* html = nullptr;
    int depth = 0;                  // The number of groups around the current row.
    std::string group_to_reveal{};  // The group that was expanded in the previous frame.

    void ClearText() {
        if (field_text[0] == '\0') return;
        field_text[0] = '\0';
        selected_row = 0;
        keyboard_used = false;
    }
    void BeginFrame(bool has_keyboard_focus) {
        if (row_count > 0) selected_row = std::min(selected_row, row_count - 1);
        selection_moved = has_keyboard_focus && NavigateRows(selected_row, row_count, false);
        enter_pressed = has_keyboard_focus && ImGui::IsKeyPressed(ImGuiKey_Enter, false);
        keyboard_used = keyboard_used || selection_moved;
        row_count = 0;
    }
};

// Reserves `height` across the current panel and returns its bounds.
Rect ReserveRow(float height) {
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Vec2 size{std::max(ImGui::GetContentRegionAvail().x, 1.0F), std::max(height, 1.0F)};
    ImGui::Dummy(ToImgui(size));
    return {corner, corner + size};
}

// Makes `rect` the next row of `list`. Returns true if it was clicked or entered.
bool RowButton(const View& view, RowList& list, const std::string& id, const Rect& rect,
               bool primary = false) {
    const Theme& theme = view.theme;
    const ImVec2 cursor = ImGui::GetCursorScreenPos();
    ImGui::PushID(id.c_str());
    const bool clicked = InvisibleButtonAt("###item", rect);
    ImGui::PopID();
    const bool hovered = ImGui::IsItemHovered();
    if (clicked) list.selected_row = list.row_count;
    const bool is_selected = list.row_count++ == list.selected_row;
    if (is_selected && list.selection_moved) ImGui::SetScrollHereY(0.5F);
    ImGui::SetCursorScreenPos(cursor);
    ImGui::Dummy({0, 0});
    ImguiCanvas canvas = WindowCanvas(view);
    if (primary || hovered)
        canvas.FillRect(rect, theme.corner_radius, primary ? theme.accent : theme.hover_fill);
    if ((is_selected && list.keyboard_used) || (primary && hovered))
        canvas.StrokeRect(rect.Inset(theme.normal_stroke), theme.corner_radius,
                          {theme.text, theme.normal_stroke});
    return clicked || (is_selected && list.enter_pressed);
}

// Text that is larger than a dialog's title is the page's heading.
void DrawParagraph(const View& view, const RowList& list, std::string_view text,
                   const TextStyle& style, float space_below) {
    if (list.html != nullptr) {
        const bool is_heading = style.size > view.theme.font_size.title;
        return list.html->Add(is_heading ? "h1" : "p", text,
                              {{"tabindex", is_heading ? "-1" : ""},
                               {"class", style.color == view.theme.text ? "" : "muted"}});
    }
    const float width = std::max(ImGui::GetContentRegionAvail().x, style.size);
    const Rect rect =
        ReserveRow(WrappedHeight(view, text, style.font, style.size, width) + space_below);
    DrawWrappedText(view, rect.min, text, style.font, style.size, style.color, width);
}

// Draws the list's text field, which is a row too: it takes the focus when the arrow keys reach it.
// Returns true if the text was edited.
bool DrawListField(const View& view, RowList& list, const MsgId& hint) {
    if (list.html != nullptr) {
        const auto text = list.html->SearchField("search", view.Say(hint), list.field_text.data());
        if (text)
            list.field_text.at(text->copy(list.field_text.data(), list.field_text.size() - 1)) = 0;
        return text.has_value();
    }
    const Theme& theme = view.theme;
    Rect rect = ReserveRow(36 * theme.scale + theme.spacing.small);
    const ImVec2 cursor = ImGui::GetCursorScreenPos();
    rect.max.y -= theme.spacing.small;
    if (list.field_text[0] != '\0') {
        const Rect button{{rect.max.x - rect.height(), rect.min.y}, rect.max};
        rect.max.x = button.min.x - theme.spacing.tight;
        if (IconButton(view, "###start-clear", Icon::kCross, button)) list.ClearText();
        TooltipForLastItem(view, view.Say(_("Clear (Esc)")));
    }
    const FontScope font(view, FontKind::kRegular, theme.font_size.body);
    PositionNextField(rect, theme.font_size.body, theme.spacing.medium);
    if (list.row_count++ == list.selected_row && list.selection_moved)
        ImGui::SetKeyboardFocusHere();
    const bool edited =
        ImGui::InputTextWithHint("###start-field", view.Say(hint), list.field_text.data(),
                                 list.field_text.size(), ImGuiInputTextFlags_EscapeClearsAll);
    ImGui::PopStyleVar();
    ImGui::SetCursorScreenPos(cursor);
    ImGui::Dummy({0, 0});
    return edited;
}

// How well a lesson, an exercise or a group of them has gone.
enum class Standing : std::uint8_t { kOpen, kGood, kWeak };

Color ColorOfStanding(const Theme& theme, Standing standing) {
    return standing == Standing::kOpen   ? theme.accent
           : standing == Standing::kGood ? theme.success
                                         : theme.alarm;
}

const char* ClassOfStanding(Standing standing) {
    return standing == Standing::kOpen ? "accent" : standing == Standing::kGood ? "good" : "bad";
}

// A one-line row of the outline.
struct OutlineRow {
    std::string id{};
    std::string title{};
    std::string section{};  // Omitted if it does not fit.
    std::string detail{};   // At the right end.
    Standing standing = Standing::kOpen;
};

// A row with a caret is the heading of a group.
bool WriteOutlineRow(RowList& list, const OutlineRow& row, Icon icon) {
    HtmlWriter& html = *list.html;
    const bool is_group = icon == Icon::kCaretDown || icon == Icon::kCaretRight;
    html.Open(!is_group ? "div" : list.depth == 0 ? "h2" : list.depth == 1 ? "h3" : "h4");
    const bool pressed = html.OpenControl(
        "button", "row " + row.id,
        {{"class", "row"}, {"aria-expanded", is_group ? AriaState(icon == Icon::kCaretDown) : ""}});
    html.Add("b", row.title + " ");
    if (!row.section.empty()) html.Add("small", row.section + " ", {{"class", "muted"}});
    html.Add("small", row.detail, {{"class", ClassOfStanding(row.standing)}});
    html.Close();
    html.Close();
    return pressed;
}

bool DrawOutlineRow(const View& view, RowList& list, const OutlineRow& row, Icon icon) {
    if (list.html != nullptr) return WriteOutlineRow(list, row, icon);
    const Theme& theme = view.theme;
    const Rect rect = ReserveRow(36 * theme.scale);
    const bool activated = RowButton(view, list, row.id, rect);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.Line(rect.min, {rect.max.x, rect.min.y}, {theme.border, theme.thin_stroke});
    const float y = rect.center().y;
    const float left = rect.min.x + 26 * theme.scale;
    DrawIcon(canvas, icon, {rect.min.x + 12 * theme.scale, y}, 12 * theme.scale, theme.text_muted);
    const TextStyle title_style{theme.text, theme.font_size.large, FontKind::kSemiBold};
    const TextStyle detail_style{ColorOfStanding(theme, row.standing), theme.font_size.small,
                                 FontKind::kRegular, Align::kRight};
    const float right = rect.max.x - theme.spacing.small;
    const float title_end =
        left + canvas.MeasureText(row.title, title_style).x + theme.spacing.small;
    const float detail_width = canvas.MeasureText(row.detail, detail_style).x;
    const bool has_detail = title_end + detail_width <= right;
    if (has_detail) canvas.Text({right, y}, row.detail, detail_style);
    const TextStyle section_style{theme.text_muted, theme.font_size.small, FontKind::kRegular,
                                  Align::kRight};
    const float section_end =
        right - std::max(detail_width + theme.spacing.medium, 104 * theme.scale);
    if (title_end + canvas.MeasureText(row.section, section_style).x <= section_end)
        canvas.Text({section_end, y}, row.section, section_style);
    DrawEllipsized(canvas, {left, y}, row.title, title_style, right - left);
    return activated;
}

// Draws the heading of a collapsible group. Returns whether the group is expanded.
bool DrawGroup(const View& view, RowList& list, const OutlineRow& row) {
    const bool expanded = list.expanded_groups.contains(row.id);
    if (DrawOutlineRow(view, list, row, expanded ? Icon::kCaretDown : Icon::kCaretRight)) {
        if (list.expanded_groups.erase(row.id) == 0)
            list.group_to_reveal = *list.expanded_groups.insert(row.id).first;
    } else if (list.group_to_reveal == row.id) {
        list.group_to_reveal.clear();
        const float middle = ImGui::GetWindowPos().y + ImGui::GetWindowHeight() / 2;
        if (ImGui::GetCursorScreenPos().y > middle) ImGui::SetScrollHereY(0.4F);
    }
    return expanded;
}

// Draws a collapsible group whose rows, drawn by `draw_rows`, may be groups themselves.
template <class DrawRows>
void DrawOuterGroup(const View& view, RowList& list, const OutlineRow& row, DrawRows draw_rows) {
    if (!DrawGroup(view, list, row)) return;
    ImGui::Indent(16 * view.theme.scale);
    if (list.html != nullptr) list.html->Open("div", {{"class", "group"}});
    list.depth += 1;
    draw_rows();
    list.depth -= 1;
    if (list.html != nullptr) list.html->Close();
    ImGui::Unindent(16 * view.theme.scale);
}

// ---- Lessons, scenarios and exercises ----

void OpenAndClose(const View& view, const OpenScenario& request) {
    view.PostIntent(request);
    // For a run on top, the page stays, so that it is the one to return to.
    if (view.ui.page == Page::kScenarios) view.ui.CloseTop();
    view.ui.Open(request.is_on_top ? view.ui.page : Page::kSession);
}

// Returns whether a lesson was finished, or a scenario opened.
bool IsDone(const View& view, const Scenario& scenario) {
    return view.ui.progress.completed_ids.contains(scenario.id);
}

// The final lesson does not grade its answers.
raft::course::Tally TallyOfScenario(const View& view, const std::string& id) {
    return id == raft::course::kFinalLessonId ? raft::course::Tally()
                                              : view.ui.progress.TallyOf(id);
}

// Returns `row`, which then says how many of the lessons or exercises `ids` are weak, if any is.
OutlineRow WithWeakCount(const View& view, OutlineRow row, const std::vector<std::string>& ids) {
    const auto count = std::ranges::count_if(
        ids, [&](const std::string& id) { return TallyOfScenario(view, id).is_weak(); });
    if (count == 0) return row;
    row.detail = view.translator.Say(_("{n} to review"), {{"n", std::to_string(count)}});
    row.standing = Standing::kWeak;
    return row;
}

std::vector<std::string> ExerciseIds() {
    std::vector<std::string> ids;
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i)
        ids.push_back(std::string(kPracticePrefix) +
                      RowOf(static_cast<raft::course::Exercise>(i)).id);
    return ids;
}

// A row with a wrapped title and text.
struct TextRow {
    std::string id{};
    std::string title{};
    std::string text{};
    std::string tag{};        // Beside the title.
    std::string link_text{};  // Below the text: what a click opens, if the title does not say.
    bool is_done = false;
    bool is_open = false;                 // It is the open script.
    Standing standing = Standing::kOpen;  // Colors the tag. A weak row gets no check mark.
};

bool WriteTextRow(const View& view, RowList& list, const TextRow& row) {
    HtmlWriter& html = *list.html;
    list.row_count += 1;
    html.OpenItem();
    const bool pressed = html.Button("open " + row.id, row.title,
                                     {{"class", row.standing == Standing::kWeak ? "weak"
                                                : row.is_done                   ? "done"
                                                                                : ""},
                                      {"aria-current", row.is_open ? "true" : ""}});
    if (row.is_done) html.Add("span", view.Say(_("done", "a lesson")), {{"class", "spoken"}});
    html.Add("small", row.tag, {{"class", ClassOfStanding(row.standing)}});
    html.Add("p", row.text, {{"class", row.link_text.empty() ? "muted" : ""}});
    html.Add("p", row.link_text, {{"class", "accent"}});
    html.CloseItem();
    return pressed;
}

// Returns true if the row was clicked or entered.
bool DrawTextRow(const View& view, RowList& list, const TextRow& row) {
    if (list.html != nullptr) return WriteTextRow(view, list, row);
    const Theme& theme = view.theme;
    const float pad = theme.spacing.small;
    const float indent = 26 * theme.scale;
    const float width = std::max(ImGui::GetContentRegionAvail().x - indent - pad, indent);
    const TextStyle tag_style{ColorOfStanding(theme, row.standing), theme.font_size.small,
                              FontKind::kSemiBold, Align::kRight};
    ImguiCanvas canvas = WindowCanvas(view);
    const float title_width = width - canvas.MeasureText(row.tag, tag_style).x - pad;
    const float title_height =
        WrappedHeight(view, row.title, FontKind::kSemiBold, theme.font_size.body, title_width) +
        theme.spacing.hairline;
    const auto height_of = [&](const std::string& text) {
        return text.empty()
                   ? 0
                   : WrappedHeight(view, text, FontKind::kRegular, theme.font_size.small, width);
    };
    const float link_top = title_height + height_of(row.text);
    const Rect rect = ReserveRow(link_top + height_of(row.link_text) + 2 * pad);
    const bool activated = RowButton(view, list, row.id, rect);
    if (!ImGui::IsRectVisible(ToImgui(rect.min), ToImgui(rect.max))) return activated;
    const Vec2 at = rect.min + Vec2{indent, pad};
    const float y = at.y + theme.font_size.body / 2;
    if (const bool is_weak = row.standing == Standing::kWeak; is_weak || row.is_done)
        DrawIcon(canvas, is_weak ? Icon::kWarning : Icon::kCheck, {at.x - 14 * theme.scale, y},
                 12 * theme.scale, is_weak ? theme.alarm : theme.success);
    canvas.Text({rect.max.x - pad, y}, row.tag, tag_style);
    DrawWrappedText(view, at, row.title, FontKind::kSemiBold, theme.font_size.body,
                    row.is_open ? theme.accent : theme.text, title_width);
    DrawWrappedText(view, at + Vec2{0, title_height}, row.text, FontKind::kRegular,
                    theme.font_size.small, row.link_text.empty() ? theme.text_muted : theme.text,
                    width);
    DrawWrappedText(view, at + Vec2{0, link_top}, row.link_text, FontKind::kRegular,
                    theme.font_size.small, theme.accent, width);
    return activated;
}

// Draws a title with its summary. A click opens the scenario.
void DrawScenarioRow(const View& view, RowList& list, const Scenario& scenario) {
    TextRow row{.id = scenario.id,
                .title = NumberedTitle(scenario.lesson_number, scenario.title.In(view.ui.language)),
                .text = scenario.summary.In(view.ui.language),
                .tag = scenario.is_core ? view.Say(_("Core")) : "",
                .is_done = IsDone(view, scenario),
                .is_open = scenario.id == view.app_state.script_path_or_id};
    if (const raft::course::Tally tally = TallyOfScenario(view, scenario.id);
        tally.attempt_count > 0) {
        row.tag = view.translator.Say(_("{right} of {all} right at first"),
                                      {{"right", std::to_string(tally.right_count)},
                                       {"all", std::to_string(tally.attempt_count)}});
        if (tally.right_count == tally.attempt_count) row.standing = Standing::kGood;
        if (tally.is_weak()) row.standing = Standing::kWeak;
    }
    // A lesson or a lecture that is begun from the start page is no visit.
    if (DrawTextRow(view, list, row))
        OpenAndClose(view, {.path = scenario.id, .is_on_top = view.ui.page == Page::kScenarios});
}

// A click opens the result's lesson or scenario, or starts typing its command in the palette.
void DrawResultRow(const View& view, RowList& list, const SearchResult& result) {
    using Kind = SearchResult::Kind;
    const Language language = view.ui.language;
    TextRow row{.id = std::to_string(list.row_count),
                .title = result.title.In(language),
                .text = result.text.In(language),
                .tag = view.Say(LabelOf(result.kind))};
    if (const Scenario* const scenario = result.scenario) {
        const std::string title =
            NumberedTitle(scenario->lesson_number, scenario->title.In(language));
        if (!result.is_script()) {
            row.link_text = view.translator.Say(_("See: {title}"), {{"title", title}});
        } else {
            row.title = title;
            row.is_done = IsDone(view, *scenario);
        }
    }
    if (!DrawTextRow(view, list, row)) return;
    if (result.scenario != nullptr)
        OpenAndClose(
            view, {.path = result.scenario->id,
                   .script_line = result.script_line,
                   .is_on_top = result.kind != Kind::kLesson || view.ui.page == Page::kScenarios});
    if (result.action != nullptr) Perform(view, *result.action);
    if (result.kind == Kind::kCommand) {
        view.ui.Open(Page::kSession);
        view.PostIntent(Explain{"help " + row.title});
    }
}

// Draws the search field and its results. Returns false if there are no search terms. With
// `prefers_scenarios`, a scenario whose title they are comes before a lesson on its subject.
bool DrawSearch(const View& view, RowList& list, bool prefers_scenarios = false) {
    if (DrawListField(view, list, _("Search: lease, Figure 8, or a whole question"))) {
        list.selected_row = list.row_count;  // Enter opens the best match.
        list.keyboard_used = true;
    }
    if (raft::Trim(list.field_text.data()).empty()) return false;
    const std::size_t rows_above = list.row_count;
    std::vector<SearchResult> results = SearchResults(view, list.field_text.data());
    std::stable_partition(results.begin(), results.end(), [&](const SearchResult& result) {
        return prefers_scenarios && result.kind == SearchResult::Kind::kScenario &&
               raft::EqualsIgnoreCase(result.title.In(view.ui.language),
                                      raft::Trim(list.field_text.data()));
    });
    for (const SearchResult& result : results) {
        // Any other action needs the cluster, which this page covers.
        if (result.action == nullptr || result.action->id == Action::kRules)
            DrawResultRow(view, list, result);
    }
    if (list.html != nullptr) {
        AnnounceIfNew(view, view.translator.Count(list.row_count - rows_above, _("{n} result"),
                                                  _("{n} results")));
    }
    if (list.row_count == rows_above)
        DrawParagraph(view, list, view.Say(_("No results.")),
                      {view.theme.text_muted, view.theme.font_size.body}, 0);
    return true;
}

// ---- The featured scenarios ----

struct FeaturedScenario {
    const char* id = "";
    int pictured_text = 1;  // Its picture shows the cluster at this text of the script, from 1.
};

constexpr FeaturedScenario kFeaturedScenarios[] = {
    {"first-election", 2}, {"leader-crash", 5},       {"split-vote", 2},
    {"replication", 2},    {"minority-partition", 3}, {"log-repair-naive", 2},
    {"figure-8", 4},       {"stale-read", 6},         {"leader-lease", 4},
    {"snapshot", 5},       {"joint-consensus", 3},    {"symptom-partial-partition", 2}};

// The pictures are laid out at this size, and then scaled to their cards.
constexpr Vec2 kFeaturedPictureSize{500, 320};

// Runs the scenario up to its pictured text, and records the picture of its cluster.
std::shared_ptr<const DisplayList> PictureOf(const View& view, const Scenario& scenario, int text) {
    using Stop = raft::sim::ScriptRunner::Stop;
    raft::sim::History history;
    raft::sim::ScriptRunner runner(
        std::get<raft::sim::Script>(raft::sim::ParseScript(scenario.script_text)));
    while (text > 0 && !runner.finished(history))
        text -= runner.RunSlice(history, /*stop_at_narration=*/true) == Stop::kNarrated ? 1 : 0;
    RecentEvents no_events;
    const AppState app_state{.history = history, .recent_events = no_events};
    UiState ui{.theme = view.ui.theme, .language = view.ui.language};
    const Theme theme = UnscaledTheme(ui.theme);
    std::vector<Intent> intents;
    View small_view{{.theme = theme, .fonts = view.fonts, .shows_controls = false},
                    history.cluster(),
                    app_state,
                    Translator(ui.language),
                    ui,
                    intents};
    // Labels would be too small to read.
    small_view.style.parts = 0;
    for (const auto part : {raft::sim::ScreenPart::kRing, raft::sim::ScreenPart::kLinks,
                            raft::sim::ScreenPart::kTimers})
        small_view.style.parts |= 1U << static_cast<unsigned>(part);
    small_view.style.shows_link_notes = small_view.style.shows_modes = false;
    small_view.style.counts_omitted_labels = small_view.style.shows_acknowledgements = false;
    small_view.style.prefers_large_discs = true;
    ImguiCanvas metrics = WindowCanvas(view);
    const auto picture = std::make_shared<DisplayList>(metrics);
    const RingScene scene = RingSceneOf(small_view, *picture, {{}, kFeaturedPictureSize});
    PaintCluster(small_view, *picture, scene);
    PaintMessages(small_view, *picture, scene);
    return picture;
}

// Draws a grid of cards, each with a picture and a title.
void DrawFeaturedScenarios(const View& view, RowList& list) {
    struct Pictures {
        std::map<std::tuple<std::string, ThemeKind, Language>, std::shared_ptr<const DisplayList>>
            all{};
    };
    const Theme& theme = view.theme;
    const float width = ImGui::GetContentRegionAvail().x;
    const std::size_t columns = width > 700 * theme.scale ? 4 : width > 480 * theme.scale ? 3 : 2;
    const float pitch = width / static_cast<float>(columns);
    const float scale = (pitch - 2 * theme.spacing.tight) / kFeaturedPictureSize.x;
    const float title_height = 2 * theme.font_size.small + theme.spacing.small;
    Rect row;
    std::size_t count = 0;
    for (const auto& [id, text] : kFeaturedScenarios) {
        const auto scenario = std::ranges::find(view.app_state.scenarios, id, &Scenario::id);
        if (scenario == view.app_state.scenarios.end()) continue;
        if (count % columns == 0)
            row = ReserveRow(kFeaturedPictureSize.y * scale + title_height + theme.spacing.tight);
        const float left = row.min.x + pitch * static_cast<float>(count++ % columns);
        const Rect card{{left, row.min.y}, {left + pitch, row.max.y}};
        if (RowButton(view, list, std::string("featured ") + id, card))
            OpenAndClose(view, {.path = id, .is_on_top = true});
        if (!ImGui::IsRectVisible(ToImgui(card.min), ToImgui(card.max))) continue;
        auto& picture = view.ViewState<Pictures>().all[{id, view.ui.theme, view.ui.language}];
        if (picture == nullptr) picture = PictureOf(view, *scenario, text);
        const Vec2 corner = card.Inset(theme.spacing.tight).min;
        const Rect box{corner, corner + kFeaturedPictureSize * scale};
        ImguiCanvas canvas = WindowCanvas(view);
        canvas.FillRect(box, theme.corner_radius, theme.stage_fill);
        picture->DrawOn(canvas, corner, scale);
        DrawWrappedText(view, {corner.x, box.max.y + theme.spacing.tight},
                        scenario->title.In(view.ui.language), FontKind::kSemiBold,
                        theme.font_size.small, theme.text, box.width());
    }
}

// ---- Questions, lessons and exercises ----

void DrawFaq(const View& view, RowList& list) {
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        const OutlineRow heading{"faq " + section.title.english(),
                                 section.title.In(view.ui.language), "",
                                 std::to_string(section.entries.size())};
        if (!DrawGroup(view, list, heading)) continue;
        for (const raft::course::FaqEntry& entry : section.entries)
            DrawResultRow(view, list, ResultFor(entry, view.app_state.scenarios));
    }
}

// Draws a group of the lessons that `is_in_group` accepts, with their numbers or the student's
// progress. `row.detail`, if set, replaces the numbers. Draws nothing if there are no such
// lessons.
template <class Predicate>
void DrawLessonGroup(const View& view, RowList& list, OutlineRow row, Predicate is_in_group) {
    std::vector<const Scenario*> lessons;
    std::vector<std::string> ids;
    std::size_t done_count = 0;
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (!scenario.InCourse() || !is_in_group(scenario)) continue;
        lessons.push_back(&scenario);
        ids.push_back(scenario.id);
        done_count += IsDone(view, scenario) ? 1 : 0;
    }
    if (lessons.empty()) return;
    if (done_count == lessons.size()) row.standing = Standing::kGood;
    if (done_count > 0 || row.detail.empty()) {
        const MsgId detail = done_count > 0        ? _("{done} of {all} done")
                             : lessons.size() == 1 ? _("lesson {first}")
                                                   : _("lessons {first}–{last}");
        row.detail = view.translator.Say(detail, {{"done", std::to_string(done_count)},
                                                  {"all", std::to_string(lessons.size())},
                                                  {"first", lessons.front()->lesson_number},
                                                  {"last", lessons.back()->lesson_number}});
    }
    if (!DrawGroup(view, list, WithWeakCount(view, row, ids))) return;
    // A core lesson is in two groups, and the second of two items with one id gets no clicks.
    ImGui::PushID(row.id.c_str());
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (is_in_group(scenario)) DrawScenarioRow(view, list, scenario);
    }
    ImGui::PopID();
}

void DrawExercises(const View& view, RowList& list) {
    const std::vector<std::string> ids = ExerciseIds();
    if (!DrawGroup(view, list, WithWeakCount(view, {"exercises", view.Say(_("Exercises"))}, ids)))
        return;
    DrawScenarioRow(view, list,
                    {.id = std::string(kPracticePrefix),
                     .title = _("Mixed practice"),
                     .summary = _("Generated questions, chosen by your earlier answers.")});
    for (std::size_t i = 0; i < ids.size(); ++i) {
        DrawScenarioRow(
            view, list,
            {.id = ids[i], .title = RowOf(static_cast<raft::course::Exercise>(i)).title});
    }
}

// ---- Files ----

struct FileRow {
    std::string name{};
    std::string path{};
    bool is_folder = false;
};

// A directory listing for the file browser: folders first, then .raft files.
struct Folder {
    std::string path{};  // Absolute.
    std::vector<FileRow> files{};
    raft::LocalizedText error{};  // Why the listing failed; empty on success.
};

Folder ReadFolder(const std::string& name) {
    namespace files = std::filesystem;
    constexpr std::size_t kFilesMax = 1000;
    std::error_code error;
    const files::path path = files::absolute(name.empty() ? "." : name, error).lexically_normal();
    Folder folder{.path = error ? name : path.string()};
    files::directory_iterator entries(path, files::directory_options::skip_permission_denied,
                                      error);
    if (error) {
        folder.error = raft::FormatText(_("Cannot read {folder}: {why}"),
                                        {{"folder", folder.path}, {"why", error.message()}});
        return folder;
    }
    for (const files::directory_iterator end; entries != end; entries.increment(error)) {
        if (error || folder.files.size() >= kFilesMax) break;
        const std::string file = entries->path().filename().string();
        std::error_code ignored_error;
        const bool is_folder = entries->is_directory(ignored_error);
        if (file.starts_with('.') || (!is_folder && !file.ends_with(".raft"))) continue;
        folder.files.push_back({file, entries->path().string(), is_folder});
    }
    std::sort(folder.files.begin(), folder.files.end(), [](const auto& a, const auto& b) {
        return a.is_folder != b.is_folder ? a.is_folder : a.name < b.name;
    });
    const files::path parent_path =
        path.has_filename() ? path.parent_path() : path.parent_path().parent_path();
    if (!parent_path.empty() && parent_path != path) {
        folder.files.insert(folder.files.begin(), {"..", parent_path.string(), true});
    }
    return folder;
}

struct StartPage {
    RowList list{};
    UiState demo_ui{};  // Keeps the live cluster's hover and selection apart from the session's.
};

struct FileBrowser {
    RowList list{};
    std::string folder_path{};  // Empty for the working directory.
    Folder folder{};
    int frames_since_folder_opened = 0;
};

void DrawFileRows(const View& view, FileBrowser& browser) {
    const Theme& theme = view.theme;
    RowList& list = browser.list;
    // Reread periodically, since files may change while the list is shown.
    constexpr int kRefreshFrames = 60;
    if (browser.frames_since_folder_opened++ % kRefreshFrames == 0)
        browser.folder = ReadFolder(browser.folder_path);
    // With a path in the field, Enter opens that path rather than the current row.
    if (list.field_text[0] != '\0' && std::exchange(list.enter_pressed, false))
        OpenAndClose(view, {list.field_text.data()});
    DrawListField(view, list, _("Path to a .raft file or a JSON trace"));
    DrawParagraph(view, list, browser.folder.path,
                  {theme.text_muted, theme.font_size.small, FontKind::kMono}, theme.spacing.small);
    if (!browser.folder.error.empty())
        DrawParagraph(view, list, browser.folder.error.In(view.ui.language),
                      {theme.alarm, theme.font_size.small}, 0);
    for (const FileRow& file : browser.folder.files) {
        const std::string name = file.name == ".." ? view.Say(_("Parent folder")) : file.name;
        if (!DrawOutlineRow(view, list, {file.path, name},
                            file.is_folder ? Icon::kCaretRight : Icon::kLog))
            continue;
        if (!file.is_folder) return OpenAndClose(view, {file.path});
        browser.folder_path = file.path;
        browser.frames_since_folder_opened = 0;
    }
}

// ---- The introduction and the course outline ----

// What the main button does.
struct CourseStep {
    MsgId label{};
    const Scenario* lesson = nullptr;  // Null if the list of scenarios lacks it.
    OpenScenario request{};
};

// Returns the unfinished lesson, or else the first that is not done, preferring the core path, or
// else the lesson that follows the course.
CourseStep NextCourseStep(const View& view) {
    const auto& place = view.ui.progress.place;
    const auto& scenarios = view.app_state.scenarios;
    const auto unfinished_lesson = std::ranges::find(scenarios, place.lesson_id, &Scenario::id);
    if (unfinished_lesson != scenarios.end() && place.page > 1)
        return {_("Continue the course"), &*unfinished_lesson, {place.lesson_id, place.page}};
    const auto first_unfinished = [&](bool core_label) {
        return std::ranges::find_if(scenarios, [&](const Scenario& scenario) {
            return scenario.InCourse() && scenario.is_core == core_label && !IsDone(view, scenario);
        });
    };
    auto next = first_unfinished(first_unfinished(true) != scenarios.end());
    if (next == scenarios.end())
        next = std::ranges::find(scenarios, raft::course::kFinalLessonId, &Scenario::id);
    if (next == scenarios.end()) return {_("Start the course")};
    const bool is_first = next == std::ranges::find_if(scenarios, &Scenario::InCourse);
    return {is_first ? _("Start the course") : _("Continue the course"), &*next, {next->id}};
}

bool DrawLargeButton(const View& view, RowList& list, const char* id, const MsgId& label,
                     const Rect& rect, bool primary) {
    if (list.html != nullptr)
        return list.html->Button(id, view.Say(label), {{"class", primary ? "primary" : "large"}});
    const Theme& theme = view.theme;
    const bool activated = RowButton(view, list, id, rect, primary);
    ImguiCanvas canvas = WindowCanvas(view);
    if (!primary)
        canvas.StrokeRect(rect.Inset(theme.thin_stroke), theme.corner_radius,
                          {theme.border, theme.normal_stroke});
    TextStyle style{primary ? theme.text_on_accent : theme.text, theme.font_size.title,
                    FontKind::kSemiBold, Align::kCenter};
    const float available_width = rect.width() - 2 * theme.spacing.small;
    style.size *= Clamp(available_width / canvas.MeasureText(view.Say(label), style).x, 0.5F, 1.0F);
    canvas.Text(rect.center(), view.Say(label), style);
    return activated;
}

void DrawOwnLectures(const View& view, RowList& list) {
    for (const OwnLecture& lecture : view.app_state.own_lectures()) {
        const TextRow row{.id = "own-" + std::to_string(lecture.run_id),
                          .title = view.translator.Say(lecture.title),
                          .text = lecture.file_name.empty() ? view.Say(_("Not saved as a file"))
                                                            : lecture.file_name,
                          .tag = view.Say(_("Yours", "a lecture")),
                          .is_open = lecture.run_id == view.ui.run_id};
        if (!DrawTextRow(view, list, row)) continue;
        view.PostIntent(ReopenRun{lecture.run_id});
        view.ui.Open(Page::kSession);
        view.ui.in_present_mode = true;
    }
}

// Draws the button that lists the lectures in `button`, and that list if it is expanded.
void DrawLectures(const View& view, RowList& list, const Rect& button) {
    const std::string id = "lectures";
    bool expanded = false;
    if (list.html != nullptr) {
        expanded = list.html->Disclosure(id, view.Say(_("Lectures")));
    } else {
        if (DrawLargeButton(view, list, id.c_str(), _("Lectures"), button, false) &&
            list.expanded_groups.erase(id) == 0)
            list.expanded_groups.insert(id);
        expanded = list.expanded_groups.contains(id);
        ImguiCanvas canvas = WindowCanvas(view);
        DrawIcon(canvas, expanded ? Icon::kCaretDown : Icon::kCaretRight,
                 {button.max.x - view.theme.spacing.large, button.center().y},
                 12 * view.theme.scale, view.theme.text_muted);
    }
    const auto& topics = view.app_state.topics;
    const auto lectures = std::ranges::find(topics, 'L', &Topic::code_letter);
    if (!expanded || lectures == topics.end()) return;
    ReserveRow(view.theme.spacing.small);
    DrawOwnLectures(view, list);
    for (const std::size_t i : lectures->scenario_indexes)
        DrawScenarioRow(view, list, view.app_state.scenarios[i]);
}

void DrawIntroduction(const View& view, RowList& list) {
    const Theme& theme = view.theme;
    const AppState& app_state = view.app_state;
    DrawParagraph(view, list, view.Say(_("See how Raft works")),
                  {theme.text, theme.font_size.title * 1.9F, FontKind::kSemiBold},
                  theme.spacing.tight);
    DrawParagraph(view, list, view.Say(_("Watch a cluster elect a leader. Then try to break it.")),
                  {theme.text_muted, theme.font_size.large}, theme.spacing.medium);
    const CourseStep step = NextCourseStep(view);
    // A presentation remote has no other key than Page Down.
    const bool remote_pressed = ImGui::IsKeyPressed(ImGuiKey_PageDown, false) &&
                                view.ui.dialogs.empty() && !ImGui::GetIO().WantTextInput;
    const bool is_open = app_state.script_path_or_id == step.request.path;
    if (DrawLargeButton(view, list, "course", step.label, ReserveRow(52 * theme.scale), true) ||
        remote_pressed) {
        // Reopening the lesson that is already open would discard its answers.
        if (!is_open || step.request.resume_page > app_state.narration.page)
            view.PostIntent(step.request);
        view.ui.Open(Page::kSession);
    }
    ReserveRow(theme.spacing.small);
    if (step.lesson != nullptr &&
        (step.lesson->lesson_number != "0" || step.request.resume_page > 1)) {
        const std::string title =
            NumberedTitle(step.lesson->lesson_number, step.lesson->title.In(view.ui.language));
        DrawParagraph(view, list, view.translator.Say(_("Up next: {lesson}"), {{"lesson", title}}),
                      {theme.text_muted, theme.font_size.small}, theme.spacing.small);
    }
    const Rect row = ReserveRow(46 * theme.scale);
    const Vec2 size{(row.width() - theme.spacing.small) / 2, row.height()};
    if (DrawLargeButton(view, list, "sandbox", _("Open the sandbox"), {row.min, row.min + size},
                        false))
        Perform(view, Action::kSandbox);
    DrawLectures(view, list, {row.max - size, row.max});
    ReserveRow(theme.spacing.large);
    const bool has_work =
        app_state.is_restored_session || app_state.is_modified || app_state.narration.page > 1;
    if (has_work && !is_open) {
        const std::string title = view.translator.Say(
            _("Resume: {title}"), {{"title", app_state.title.In(view.ui.language)}});
        if (DrawOutlineRow(view, list, {"resume", title}, Icon::kPlay)) {
            view.ui.Open(Page::kSession);
            if (app_state.is_own_lecture) view.ui.in_present_mode = true;
        }
    }
    ReserveRow(theme.spacing.tight);
}

void DrawLessons(const View& view, RowList& list) {
    DrawLessonGroup(view, list,
                    {"core", view.Say(_("Core path")), "§5", view.Say(_("about 1 hour"))},
                    [](const Scenario& scenario) { return scenario.is_core; });
    for (const raft::course::LessonTopic& topic : raft::course::LessonTopics()) {
        DrawLessonGroup(view, list,
                        {std::string(topic.id), view.Say(topic.title), topic.paper_section},
                        [&](const Scenario& scenario) { return scenario.topic_id == topic.id; });
    }
}

void DrawPractice(const View& view, RowList& list) {
    DrawExercises(view, list);
    const auto& exam = view.ui.progress.exam;
    const std::string score =
        view.translator.Say(exam.score                ? _("{right} of {all} right")
                            : exam.selections.empty() ? _("{all} questions")
                                                      : _("in progress"),
                            {{"right", std::to_string(exam.score.value_or(0))},
                             {"all", std::to_string(raft::course::kExamTopics.size())}});
    if (DrawOutlineRow(view, list, {"mock-exam", view.Say(_("Mock exam")), "", score}, Icon::kPlay))
        view.ui.Open(Page::kMockExam);
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (scenario.id == raft::course::kFinalLessonId) DrawScenarioRow(view, list, scenario);
    }
}

void DrawMore(const View& view, StartPage& page) {
    RowList& list = page.list;
    DrawOuterGroup(view, list, {"faq", view.Say(_("Frequently asked questions"))},
                   [&] { DrawFaq(view, list); });
    if (DrawOutlineRow(
            view, list,
            {"editor", view.Say(_("State editor")), "", view.Say(_("type your own logs"))},
            Icon::kPencil))
        Perform(view, Action::kStateEditor);
    if (DrawOutlineRow(view, list, {"file", view.Say(_("Open file…"))}, Icon::kLog))
        Perform(view, Action::kOpen);
    if (view.app_state.open_documentation &&
        DrawOutlineRow(view, list, {"docs", view.Say(_("Documentation"))}, Icon::kInfo))
        view.app_state.open_documentation();
}

// Draws everything but the three main choices, folded so that it does not compete with them.
void DrawOutline(const View& view, StartPage& page) {
    RowList& list = page.list;
    std::vector<std::string> lesson_ids;
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (scenario.InCourse()) lesson_ids.push_back(scenario.id);
    }
    DrawOuterGroup(view, list,
                   WithWeakCount(view, {"lessons", view.Say(_("All lessons"))}, lesson_ids),
                   [&] { DrawLessons(view, list); });
    DrawOuterGroup(view, list,
                   WithWeakCount(view, {"practice", view.Say(_("Practice"))}, ExerciseIds()),
                   [&] { DrawPractice(view, list); });
    DrawOuterGroup(view, list, {"more", view.Say(_("Help and tools"))},
                   [&] { DrawMore(view, page); });
}

// ---- The contents of an exported package, in place of the course ----

void DrawPackageRow(const View& view, RowList& list, const PackageSummary::Row& part) {
    const MsgId progress =
        part.is_complete() ? _("{right} of {all} right") : _("{attempted} of {all} answered");
    const TextRow row{
        .id = part.id,
        .title = NumberedTitle(part.lesson_number, part.title.In(view.ui.language)),
        .tag = part.item_count == 0
                   ? ""
                   : view.translator.Say(progress,
                                         {{"right", std::to_string(part.right_count)},
                                          {"attempted", std::to_string(part.attempted_count)},
                                          {"all", std::to_string(part.item_count)}}),
        .is_done = part.item_count > 0 && part.is_complete()};
    if (DrawTextRow(view, list, row)) OpenAndClose(view, {part.id});
}

void DrawPackage(const View& view, RowList& list, const PackageSummary& package) {
    const Theme& theme = view.theme;
    DrawParagraph(view, list, package.Title().In(view.ui.language),
                  {theme.text, theme.font_size.title * 1.5F, FontKind::kSemiBold},
                  theme.spacing.small);
    if (package.score_percent) {
        const std::string percent = std::to_string(std::lround(*package.score_percent));
        DrawParagraph(view, list, view.translator.Say(_("Your score: {n}%"), {{"n", percent}}),
                      {theme.text, theme.font_size.large}, theme.spacing.tight);
        const MsgId rules =
            package.reports_score
                ? _("Only your first answer to each question counts, even if you start over. The "
                    "score goes to your teacher as evidence of practice.")
                : _("Only your first answer to each question counts, even if you start over. At "
                    "the end of a lesson, Hand in saves a file for your teacher.");
        DrawParagraph(view, list, view.Say(rules), {theme.text_muted, theme.font_size.small},
                      theme.spacing.medium);
    }
    const auto next = std::ranges::find(package.rows, false, &PackageSummary::Row::is_complete);
    if (next != package.rows.end()) {
        const bool has_begun = std::ranges::any_of(
            package.rows, [](const auto& row) { return row.attempted_count > 0; });
        if (DrawLargeButton(view, list, "course",
                            has_begun ? _("Continue the course") : _("Start the course"),
                            ReserveRow(46 * theme.scale), true))
            OpenAndClose(view, {has_begun ? next->id : package.rows.front().id});
        ReserveRow(theme.spacing.medium);
    }
    for (const PackageSummary::Row& part : package.rows) DrawPackageRow(view, list, part);
}

void DrawCoursePanel(const View& view, StartPage& page, const Rect& area) {
    BeginPanel("###start-list", area, view.theme.panel_fill, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    page.list.BeginFrame(view.ui.dialogs.empty() && !page.demo_ui.menu_popup_opened);
    if (view.app_state.package != nullptr) {
        DrawPackage(view, page.list, *view.app_state.package);
    } else {
        // A fixed margin, so that nothing moves when a group is expanded.
        ReserveRow(
            Clamp((area.height() - 440 * view.theme.scale) * 0.3F, 0.0F, 120 * view.theme.scale));
        DrawIntroduction(view, page.list);
        if (!DrawSearch(view, page.list)) DrawOutline(view, page);
    }
    ImGui::PopStyleVar();
    EndPanel();
}

// ---- The live cluster ----

// Draws `AppState::start_page_demo` with its caption. It takes the sandbox's gestures, and a digit
// key crashes or restarts a server.
void DrawDemo(const View& view, UiState& ui, const Rect& area) {
    const Theme& theme = view.theme;
    const AppState* const demo = view.app_state.start_page_demo;
    BeginPanel("###demo", area, theme.stage_fill);
    if (demo == nullptr) return EndPanel();
    const float hint_height = theme.font_size.body * 2;
    const float caption_height = std::min(64 * theme.scale, area.height() * 0.17F);
    const float ring_bottom = area.max.y - hint_height - caption_height;
    const std::string text = ForPointingDevice(
        view,
        view.Say(demo->playing || view.ui.reduced_motion
                     ? _("This cluster is live. Click a server, or drag across a link to cut it.")
                     : _("Paused. Click a server, or drag across a link to cut it.")));
    ImguiCanvas canvas = WindowCanvas(view);
    TextStyle style{theme.text_muted, theme.font_size.body, FontKind::kRegular, Align::kCenter};
    const float available_width = area.width() - 2 * theme.spacing.small;
    style.size *= Clamp(available_width / canvas.MeasureText(text, style).x, 0.5F, 1.0F);
    canvas.Text({area.center().x, area.max.y - hint_height * 0.6F}, text, style);

    ui.theme = view.ui.theme;
    ui.scale = view.ui.scale;
    ui.language = view.ui.language;
    ui.reduced_motion = view.ui.reduced_motion;
    ui.is_touch_input = view.ui.is_touch_input;
    ui.hovered_target = {};
    std::vector<Intent> intents;
    Theme demo_theme = theme;
    demo_theme.panel_fill = theme.stage_fill;  // The caption shares the cluster's background.
    const View demo_view{{.theme = demo_theme, .fonts = view.fonts, .shows_controls = false},
                         demo->history.cluster(),
                         *demo,
                         view.translator,
                         ui,
                         intents};
    const float margin = std::min(area.width(), area.height()) * 0.06F;
    DrawRing(demo_view, {area.min + Vec2{margin, margin}, {area.max.x - margin, ring_bottom}});
    DrawCaption(demo_view, {{area.min.x, ring_bottom}, {area.max.x, ring_bottom + caption_height}});
    EndPanel();
    demo_view.ViewState<LessonLayout>().illustration_area = area;
    DrawMenu(demo_view);
    for (const Intent& intent : intents) {
        if (const auto* const command = intent.As<raft::sim::Command>())
            view.PostIntent(ActOnDemo{*command});
    }
    const bool has_keyboard_focus = view.ui.dialogs.empty() && !ImGui::GetIO().WantTextInput;
    for (Slot slot = 0; has_keyboard_focus && slot < demo_view.cluster.servers().size(); ++slot) {
        if (!IsDigitPressed(view.ui, static_cast<int>(slot) + 1)) continue;
        view.PostIntent(demo_view.cluster.servers()[slot].up()
                            ? ActOnDemo{raft::sim::Crash{NodeAt(slot)}}
                            : ActOnDemo{raft::sim::Restart{NodeAt(slot)}});
    }
    if (demo->playing) view.ui.needs_another_frame = true;
}

void DrawStartBody(const View& view, const Rect& body) {
    const Theme& theme = view.theme;
    StartPage& page = view.ViewState<StartPage>();
    Rect demo_area = body;
    Rect list_area = body;
    const bool stacked = body.width() < body.height() || IsPhoneWidth(body.width(), theme.scale);
    if (stacked) {
        // Search results need the space that an on-screen keyboard leaves.
        const bool demo_fits = body.height() > 560 * theme.scale && page.list.field_text[0] == '\0';
        demo_area.max.y = list_area.min.y = body.min.y + (demo_fits ? body.height() * 0.47F : 0);
    } else {
        const float width = Clamp(580 * theme.scale, body.width() * 0.4F, body.width() * 0.55F);
        demo_area.max.x = list_area.min.x = body.max.x - width;
    }
    if (demo_area.height() > 0) DrawDemo(view, page.demo_ui, demo_area);
    const float margin =
        list_area.width() > 520 * theme.scale ? 36 * theme.scale : theme.spacing.large;
    list_area.min = list_area.min + Vec2{margin, theme.spacing.large};
    list_area.max.x -= margin;
    if (list_area.width() > 0 && list_area.height() > 0) DrawCoursePanel(view, page, list_area);
}

}  // namespace

void ForgetStartPageSearch(const View& view) {
    if (std::ranges::count(view.ui.origins, Page::kStart, &Origin::page) == 0)
        view.ViewState<StartPage>().list.ClearText();
}

void DrawStartPage(const View& view, const Rect& area) {
    if (HtmlLayoutOf(view) != HtmlLayout::kStart) return DrawStartBody(view, area);
    DrawDemo(view, view.ViewState<StartPage>().demo_ui, area);
}

void WriteCoursePanel(const View& view, HtmlWriter& html) {
    StartPage& page = view.ViewState<StartPage>();
    page.list.html = &html;
    page.list.row_count = 0;
    html.Open("div", {{"class", "course"}});
    if (view.app_state.package != nullptr) {
        DrawPackage(view, page.list, *view.app_state.package);
    } else {
        DrawIntroduction(view, page.list);
        if (!DrawSearch(view, page.list)) DrawOutline(view, page);
    }
    html.Close();
    page.list.html = nullptr;
}

void DrawFileBrowser(const View& view, Vec2 /*screen*/) {
    auto& browser = view.ViewState<FileBrowser>();
    const Theme& theme = view.theme;
    const Rect content =
        BeginTitledDialog(view, "###open", view.Say(_("Open file")), Vec2{528, 460} * theme.scale);
    const bool is_appearing = ImGui::IsWindowAppearing();
    if (is_appearing) browser = {.folder_path = browser.folder_path};
    BeginPanel("###files", content, theme.button_fill, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    browser.list.BeginFrame(!is_appearing);
    DrawFileRows(view, browser);
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
}

void DrawScenariosPage(const View& view, const Rect& area) {
    auto& list = view.ViewState<RowList>();
    BeginPanel("###scenario-list", area.Inset(view.theme.spacing.large), view.theme.panel_fill,
               true);
    const bool is_appearing = ImGui::IsWindowAppearing();
    if (is_appearing) list = {.expanded_groups = list.expanded_groups};
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    // The key that opened the dialog must not also activate a row.
    list.BeginFrame(!is_appearing);
    // Typing searches at once, but an on-screen keyboard would cover the pictures.
    if (is_appearing && !view.ui.is_touch_input) list.selection_moved = true;
    if (!DrawSearch(view, list, /*prefers_scenarios=*/true)) {
        DrawFeaturedScenarios(view, list);
        for (const Topic& topic : view.app_state.topics) {
            const OutlineRow row{std::string(1, topic.code_letter), view.Say(topic.title), "",
                                 std::to_string(topic.scenario_indexes.size())};
            if (!DrawGroup(view, list, row)) continue;
            if (topic.code_letter == 'L') DrawOwnLectures(view, list);
            for (const std::size_t i : topic.scenario_indexes)
                DrawScenarioRow(view, list, view.app_state.scenarios[i]);
        }
    }
    ImGui::PopStyleVar();
    EndPanel();
}

}  // namespace render::views
