// The start page with its lessons, scenarios and files, and the scenario picker below the top bar.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "raft/base/text.h"
#include "raft/course/practice.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/actions.h"
#include "render/views/course/review_page.h"
#include "render/views/views.h"
#include "render/widgets/fuzzy_match.h"

namespace render::views {

namespace {

constexpr float kStartLeft = 300;
constexpr float kStartButton = 58;
constexpr float kStartTabs = 44;
constexpr float kStartSideBySide = 560;  // A narrower page stacks the lists below the rest.
constexpr float kStartAbove = 380;       // The height of that upper part.
constexpr float kStartField = 36;

// ---- Lists navigated by mouse, or by arrow keys and Enter ----

struct OpenList {
    std::size_t row = 0;   // The row selected with the arrow keys.
    std::size_t rows = 0;  // Counted while drawing.
    bool moved = false;    // The selection has just moved and must be scrolled into view.
    bool entered = false;
};

// Adds a row and sets `rect` to its bounds. Returns true if it was clicked or entered.
bool NextRow(const View& view, OpenList& list, const char* id, Vec2 size, Rect& rect, bool framed) {
    const Theme& theme = view.theme;
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    rect = {corner, corner + size};
    const bool clicked = ImGui::InvisibleButton(id, ToImgui(size));
    const bool reached = list.rows++ == list.row;
    ImguiCanvas canvas = WindowCanvas(view);
    if (reached || ImGui::IsItemHovered()) canvas.FillRect(rect, theme.radius, theme.hovered);
    if (reached && framed) canvas.StrokeRect(rect, theme.radius, {theme.accent, theme.thin});
    if (reached && list.moved) ImGui::SetScrollHereY(0.5F);
    return clicked || (reached && list.entered);
}

// Pseudo scenario ids for the rows that open the review and experiments pages.
constexpr const char* kKnowledgeId = "what-i-know:";
constexpr const char* kExperimentsId = "experiments:";

void OpenAndClose(const View& view, const std::string& path) {
    if (path == kExperimentsId) return view.PostIntent(ShowExperiment{"figure-16"});
    if (path == raft::course::kProfileScenarioPrefix) {
        view.ui.real_systems_page = 0;
        return;
    }
    if (path == kKnowledgeId) {
        view.ui.review_open = true;
        return;
    }
    view.PostIntent(OpenScenario{path});
    view.ui.start_open = view.ui.scenarios_open = false;
}

// A scenario's title with its summary below.
struct ScenarioText {
    float line = 0;   // Line height of the title.
    float small = 0;  // Font size of the summary.
    float room = 0;

    [[nodiscard]] float Height(const View& view, const Scenario& scenario) const {
        return line + 2 * view.theme.space.small +
               WrappedHeight(view, scenario.summary.In(view.ui.language), FontKind::kRegular, small,
                             room);
    }
    void Draw(const View& view, const Scenario& scenario, Vec2 at, Color color,
              float title_room) const {
        const Theme& theme = view.theme;
        ImguiCanvas canvas = WindowCanvas(view);
        DrawEllipsized(canvas, at + Vec2{0, line / 2}, scenario.title.In(view.ui.language),
                       {color, theme.type.body, FontKind::kSemiBold}, title_room);
        DrawWrappedText(view, at + Vec2{0, line}, scenario.summary.In(view.ui.language),
                        FontKind::kRegular, small, theme.ink_soft, room);
    }
};

// ---- Files ----

struct FileRow {
    std::string name{};
    std::string path{};
    bool folder = false;
};

// A directory listing for the file browser: folders first, then .raft files.
struct Folder {
    std::string path{};  // Absolute.
    std::vector<FileRow> files{};
    raft::LocalizedText problem{};  // Why the listing failed; empty on success.
};

Folder ReadFolder(const std::string& name) {
    namespace files = std::filesystem;
    constexpr std::size_t kFilesMax = 1000;
    std::error_code problem;
    const files::path path = files::absolute(name.empty() ? "." : name, problem).lexically_normal();
    Folder folder{.path = problem ? name : path.string()};
    files::directory_iterator entries(path, files::directory_options::skip_permission_denied,
                                      problem);
    if (problem) {
        folder.problem = raft::FormatText(_("cannot look into {folder}: {why}"),
                                          {{"folder", folder.path}, {"why", problem.message()}});
        return folder;
    }
    for (const files::directory_iterator end; entries != end; entries.increment(problem)) {
        if (problem || folder.files.size() >= kFilesMax) break;
        const std::string file = entries->path().filename().string();
        std::error_code unknown;
        const bool is_folder = entries->is_directory(unknown);
        if (file.starts_with('.') || (!is_folder && !file.ends_with(".raft"))) continue;
        folder.files.push_back({file, entries->path().string(), is_folder});
    }
    std::sort(folder.files.begin(), folder.files.end(), [](const auto& a, const auto& b) {
        return a.folder != b.folder ? a.folder : a.name < b.name;
    });
    const files::path up =
        path.has_filename() ? path.parent_path() : path.parent_path().parent_path();
    if (!up.empty() && up != path) {
        folder.files.insert(folder.files.begin(), {"..", up.string(), true});
    }
    return folder;
}

// ---- The right half of the start page ----

enum class StartTab : std::size_t { kLessons, kDemonstrations, kFiles };

struct StartPage {
    StartTab tab = StartTab::kLessons;
    OpenList list{};
    std::array<char, 512> text{};  // The search text or path; NUL-terminated.
    std::string wished_folder{};   // Empty for the working directory.
    Folder folder{};
    int folder_shown = 0;  // Frames since the folder was opened.
};

void DrawStartScenario(const View& view, OpenList& list, const Scenario& scenario, bool opened,
                       bool next) {
    const Theme& theme = view.theme;
    const float pad = theme.space.medium;
    const float tick = 26 * theme.scale;
    const float width = ImGui::GetContentRegionAvail().x;
    const ScenarioText text{theme.type.body * 1.3F, theme.type.small, width - 2 * pad - tick};
    Rect rect;
    ImGui::PushID(scenario.id.c_str());
    if (NextRow(view, list, "###item", {width, text.Height(view, scenario)}, rect, true)) {
        OpenAndClose(view, scenario.id);
    }
    ImGui::PopID();
    if (!ImGui::IsRectVisible(ToImgui(rect.min), ToImgui(rect.max))) return;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 sign{rect.min.x + pad + tick * 0.3F, rect.min.y + theme.space.small + text.line / 2};
    if (opened) {
        DrawIcon(canvas, Icon::kCheck, sign, 12 * theme.scale, theme.good);
    } else {
        canvas.Arc(sign, 4 * theme.scale, {0, 1},
                   {next ? theme.accent : theme.ink_soft, theme.line});
    }
    const float left = rect.min.x + pad + tick;
    float end = rect.max.x - pad;
    if (next) {
        const TextStyle pill{theme.accent, theme.type.small, FontKind::kSemiBold, Align::kRight};
        canvas.Text({end, sign.y}, view.Say(_("next")), pill);
        end -= canvas.MeasureText(view.Say(_("next")), pill).x + pad;
    }
    text.Draw(view, scenario, {left, rect.min.y + theme.space.small},
              next ? theme.accent : theme.ink, end - left);
}

bool WasOpened(const View& view, const Scenario& scenario) {
    const auto& opened = view.ui.opened;
    return std::find(opened.begin(), opened.end(), scenario.id) != opened.end();
}

void DrawStartHead(const View& view, const std::string& text) {
    const Theme& theme = view.theme;
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const float tall = theme.type.large * 1.5F + theme.space.small;
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(canvas, corner + Vec2{theme.space.medium, tall / 2}, text,
                   {theme.ink_soft, theme.type.large, FontKind::kSemiBold},
                   ImGui::GetContentRegionAvail().x - 2 * theme.space.medium);
    ImGui::Dummy({1, tall});
}

// Returns the first unfinished lesson, or null.
const Scenario* NextLesson(const View& view) {
    const auto& all = view.app_state.scenarios;
    const auto next = std::find_if(all.begin(), all.end(), [&](const Scenario& one) {
        return one.InCourse() && !WasOpened(view, one);
    });
    return next == all.end() ? nullptr : &*next;
}

// Draws the row for adaptive practice, then a row for each kind of exercise.
void DrawPractice(const View& view, OpenList& list) {
    const Theme& theme = view.theme;
    DrawStartHead(view, view.Say(_("Practice without end")));
    DrawStartScenario(view, list,
                      {.id = std::string(kPracticePrefix),
                       .title = _("Practise"),
                       .summary = _("What was hard comes back, what you know can rest.")},
                      false, false);
    const float width = ImGui::GetContentRegionAvail().x;
    const std::size_t columns = width < 440 * theme.scale ? 1 : 2;
    const Vec2 size{width / static_cast<float>(columns), theme.type.small * 1.9F};
    const float left = theme.space.medium + 26 * theme.scale;
    for (std::size_t i = 0; i < raft::course::kExercises; ++i) {
        const auto& row = RowOf(static_cast<raft::course::Exercise>(i));
        const std::string id = std::string(kPracticePrefix) + row.id;
        if (i % columns > 0) ImGui::SameLine(0, 0);
        Rect rect;
        ImGui::PushID(id.c_str());
        if (NextRow(view, list, "###item", size, rect, true)) OpenAndClose(view, id);
        ImGui::PopID();
        ImguiCanvas canvas = WindowCanvas(view);
        DrawEllipsized(canvas, {rect.min.x + left, rect.center().y}, view.Say(row.title),
                       {theme.ink_soft, theme.type.small, FontKind::kSemiBold}, size.x - left);
    }
}

void DrawGames(const View& view, OpenList& list) {
    DrawStartHead(view, view.Say(_("Games")));
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (scenario.lesson != "yours") continue;
        DrawStartScenario(view, list, scenario, WasOpened(view, scenario), false);
    }
    const Scenario today{
        .id = std::string(kHiddenBugPrefix) + "today",
        .title = _("One rule is missing: today's"),
        .summary = _("The same one for everybody. Find out which, with as few faults as you can.")};
    const Scenario other{.id = std::string(kHiddenBugPrefix) + "new",
                         .title = _("One rule is missing: another one"),
                         .summary = _("As often as you like.")};
    for (const Scenario& game : {today, other}) DrawStartScenario(view, list, game, false, false);
}

Scenario TheDare() {
    return {.id = std::string(kChallengeId),
            .title = _("Make one “done” a lie"),
            .summary = _("The last page: correct Raft, and every fault that you like. No hints.")};
}

// Draws the lessons by part, followed by the challenge, practice, experiments and games.
void DrawCourse(const View& view, OpenList& list) {
    struct CoursePart {
        int from;
        MsgId title;
    };
    constexpr std::array<CoursePart, 7> kParts{{{1, _("One leader")},
                                                {4, _("The promise")},
                                                {10, _("The hard part")},
                                                {14, _("Crashes")},
                                                {17, _("Reading")},
                                                {20, _("Changing the team")},
                                                {24, _("In the field")}}};
    const Scenario* const next = NextLesson(view);
    if (!view.ui.knowledge.rules.empty()) {
        DrawStartScenario(
            view, list,
            {.id = kKnowledgeId, .title = _("What I know"), .summary = KnowledgeSummary(view.ui)},
            false, false);
    }
    std::size_t part = 0;
    for (const Scenario& scenario : view.app_state.scenarios) {
        const int number = std::atoi(scenario.lesson.c_str());
        if (number == 0) continue;
        if (part < kParts.size() && number >= kParts.at(part).from) {
            DrawStartHead(view, view.Say(kParts.at(part++).title));
        }
        if (&scenario == next && ImGui::IsWindowAppearing()) list.row = list.rows;
        DrawStartScenario(view, list, scenario, WasOpened(view, scenario), &scenario == next);
    }
    if (view.app_state.field_guide != nullptr) {
        DrawStartScenario(view, list,
                          {.id = std::string(raft::course::kProfileScenarioPrefix),
                           .title = _("Nine real systems, measured"),
                           .summary = _("What Vault, etcd and others do, beside the paper.")},
                          false, false);
    }
    DrawStartHead(view, view.Say(_("A dare")));
    const Scenario dare = TheDare();
    const bool dared = WasOpened(view, dare);
    DrawStartScenario(view, list, dare, dared, next == nullptr && !dared);
    DrawPractice(view, list);
    DrawStartHead(view, view.Say(_("Measure it")));
    DrawStartScenario(
        view, list,
        {.id = kExperimentsId,
         .title = _("Experiments: how often?"),
         .summary =
             _("Thousands of runs as curves: Figure 16 of the paper, and which timeout to set.")},
        false, false);
    DrawGames(view, list);
}

void DrawDemonstrations(const View& view, OpenList& list) {
    for (const Topic& chapter : view.app_state.course) {
        DrawStartHead(view, view.Say(chapter.title));
        for (const std::size_t position : chapter.scenarios) {
            const Scenario& scenario = view.app_state.scenarios[position];
            DrawStartScenario(view, list, scenario, WasOpened(view, scenario), false);
        }
        ImGui::Dummy({1, view.theme.space.medium});
    }
}

// Returns whether every word of `search` occurs in the scenario's metadata, in any language.
bool FitsSearch(const Scenario& scenario, std::string_view search) {
    std::string all = scenario.id;
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        all += " " + scenario.title.In(language) + " " + scenario.summary.In(language);
    }
    for (const std::string& row : scenario.covers) all += " " + row;
    all = raft::ToLower(all);
    return std::ranges::all_of(raft::SplitWords(search), [&](std::string_view word) {
        return all.find(raft::ToLower(word)) != std::string::npos;
    });
}

void DrawFound(const View& view, StartPage& page) {
    if (page.text[0] == '\0') return DrawDemonstrations(view, page.list);
    bool any = false;
    for (const Scenario& scenario : view.app_state.scenarios) {
        if (!FitsSearch(scenario, page.text.data())) continue;
        DrawStartScenario(view, page.list, scenario, WasOpened(view, scenario), false);
        any = true;
    }
    if (any) return;
    const FontScope font(view, FontKind::kRegular, view.theme.type.body);
    ImGui::TextUnformatted(view.Say(_("No scenario speaks of that.")));
}

void DrawFiles(const View& view, StartPage& page) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float width = ImGui::GetContentRegionAvail().x;
    if (!page.folder.problem.empty()) {
        const std::string problem = page.folder.problem.In(view.ui.language);
        const float room = width - 2 * theme.space.medium;
        DrawWrappedText(
            view,
            FromImgui(ImGui::GetCursorScreenPos()) + Vec2{theme.space.medium, theme.space.small},
            problem, FontKind::kRegular, theme.type.small, theme.alarm, room);
        ImGui::Dummy({1, 2 * theme.space.small + WrappedHeight(view, problem, FontKind::kRegular,
                                                               theme.type.small, room)});
    }
    for (const FileRow& file : page.folder.files) {
        Rect rect;
        ImGui::PushID(file.path.c_str());
        const bool chosen =
            NextRow(view, page.list, "###file", {width, theme.type.body * 1.9F}, rect, true);
        ImGui::PopID();
        const Vec2 sign{rect.min.x + theme.space.medium + 8 * theme.scale, rect.center().y};
        DrawIcon(canvas, file.folder ? Icon::kExport : Icon::kLog, sign, 15 * theme.scale,
                 theme.ink_soft);
        DrawEllipsized(canvas, sign + Vec2{20 * theme.scale, 0},
                       file.name == ".." ? view.Say(_("one folder up")) : file.name.c_str(),
                       {theme.ink, theme.type.body}, rect.max.x - sign.x - 30 * theme.scale);
        if (chosen && !file.folder) OpenAndClose(view, file.path);
        if (!chosen || !file.folder) continue;
        page.wished_folder = file.path;
        page.folder_shown = 0;
        page.list.row = 0;
    }
}

MsgId TitleOf(StartTab tab) {
    switch (tab) {
        case StartTab::kLessons:
            return _("Course");
        case StartTab::kDemonstrations:
            return _("Demonstrations");
        case StartTab::kFiles:
            return _("Open a file");
    }
    RAFT_CHECK(false);
}

void DrawStartTabs(const View& view, StartPage& page, const Rect& rect) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    float x = rect.min.x + theme.space.medium;
    for (const StartTab tab : {StartTab::kLessons, StartTab::kDemonstrations, StartTab::kFiles}) {
        const bool current = page.tab == tab;
        const TextStyle style{current ? theme.ink : theme.ink_soft, theme.type.large,
                              FontKind::kSemiBold};
        const char* name = view.Say(TitleOf(tab));
        const float width = canvas.MeasureText(name, style).x;
        ImGui::SetCursorScreenPos({x - theme.space.small, rect.min.y});
        if (ImGui::InvisibleButton(("###tab-" + std::to_string(static_cast<int>(tab))).c_str(),
                                   {width + 2 * theme.space.small, rect.height()})) {
            if (tab == StartTab::kFiles && view.app_state.choose_file) {
                view.app_state.choose_file();
                continue;
            }
            page.tab = tab;
            page.list.row = 0;
            page.text.fill('\0');
        }
        canvas.Text({x, rect.center().y}, name, style);
        if (current) {
            canvas.FillRect({{x, rect.max.y - theme.thick}, {x + width, rect.max.y}}, 1,
                            theme.accent);
        }
        x += width + theme.space.huge;
    }
    canvas.Line({rect.min.x, rect.max.y}, rect.max, {theme.border, theme.thin});
}

// Draws the search or path field. Returns true on Enter.
bool DrawStartField(const View& view, StartPage& page, const Rect& rect) {
    const Theme& theme = view.theme;
    const FontScope font(view, FontKind::kRegular, theme.type.body);
    PositionNextField(rect, theme.type.body, theme.space.medium);
    const bool entered =
        ImGui::InputTextWithHint(
            "###start-field",
            view.Say(page.tab == StartTab::kFiles
                         ? _("a path to a .raft file; or drop the logs of a real cluster here")
                         : _("search: leader, snapshot, vote …")),
            page.text.data(), page.text.size(), ImGuiInputTextFlags_EnterReturnsTrue) ||
        FieldMissedEnter();
    if (ImGui::IsItemEdited()) page.list.row = 0;
    ImGui::PopStyleVar();
    return entered;
}

// Draws the tabs and the current tab's list.
void DrawStartLists(const View& view, StartPage& page, const Rect& area) {
    const Theme& theme = view.theme;
    const Rect tabs{area.min, {area.max.x, area.min.y + kStartTabs * theme.scale}};
    DrawStartTabs(view, page, tabs);
    Rect body{{area.min.x, tabs.max.y + theme.space.small}, area.max};
    if (page.tab != StartTab::kLessons) {
        const Rect field{body.min, {body.max.x, body.min.y + kStartField * theme.scale}};
        const bool entered = DrawStartField(view, page, field);
        if (page.tab == StartTab::kFiles && entered && page.text[0] != '\0') {
            OpenAndClose(view, page.text.data());
        }
        body.min.y = field.max.y + theme.space.small;
    }
    if (page.tab == StartTab::kFiles) {
        // Reread periodically, since files may change while the list is shown.
        constexpr int kRefreshFrames = 60;
        if (page.folder_shown++ % kRefreshFrames == 0) page.folder = ReadFolder(page.wished_folder);
        ImguiCanvas canvas = WindowCanvas(view);
        DrawEllipsized(canvas, body.min + Vec2{theme.space.medium, theme.type.small * 0.7F},
                       page.folder.path, {theme.ink_soft, theme.type.small, FontKind::kMono},
                       body.width() - 2 * theme.space.medium);
        body.min.y += theme.type.small * 1.6F;
    }
    BeginPanel("###start-list", body, theme.panel, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, theme.space.hair});
    if (page.tab == StartTab::kLessons) DrawCourse(view, page.list);
    if (page.tab == StartTab::kDemonstrations) DrawFound(view, page);
    if (page.tab == StartTab::kFiles) DrawFiles(view, page);
    ImGui::PopStyleVar();
    EndPanel();
}

// ---- The left half ----

// Page Down starts the lesson, because a presentation remote has no other key.
bool RemoteGoesOn(const View& view) {
    return ImGui::IsKeyPressed(ImGuiKey_PageDown, false) && !HasOpenDialog(view.ui) &&
           !ImGui::GetIO().WantTextInput;
}

// Draws a large two-line button. Returns true when clicked.
bool BigButton(const View& view, const char* id, std::string_view title, std::string_view about,
               const Rect& rect) {
    const Theme& theme = view.theme;
    const bool clicked = InvisibleButtonAt(id, rect);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.FillRect(rect, theme.radius_large, theme.accent);
    if (ImGui::IsItemHovered()) {
        canvas.StrokeRect(rect, theme.radius_large, {theme.ink, theme.line});
    }
    const float x = rect.min.x + theme.space.large;
    const float room = rect.width() - 2 * theme.space.large;
    const Vec2 apart{0, theme.type.body * 0.62F};
    const Vec2 middle{x, rect.center().y};
    DrawEllipsized(canvas, middle - apart, title,
                   {theme.ink_on_accent, theme.type.body, FontKind::kSemiBold}, room);
    DrawEllipsized(canvas, middle + apart, about, {theme.ink_on_accent, theme.type.small}, room);
    return clicked;
}

// Draws shortcuts to the end of the list, for users who have started the course.
void DrawShortcuts(const View& view, Vec2 at, float width) {
    const Theme& theme = view.theme;
    const std::array<std::pair<MsgId, std::string>, 2> shortcuts{
        {{_("Practise"), std::string(kPracticePrefix)},
         {_("One rule is missing: today's"), std::string(kHiddenBugPrefix) + "today"}}};
    const Vec2 button{width, 36 * theme.scale};
    for (const auto& [words, id] : shortcuts) {
        if (TextButton(view, ("###short-" + id).c_str(), view.Say(words), {at, at + button})) {
            OpenAndClose(view, id);
        }
        at.y += button.y + theme.space.small;
    }
}

// Draws the buttons that start a sandbox cluster. Returns the bottom y.
float DrawFreePlay(const View& view, Vec2 at, float width) {
    constexpr std::array<std::uint32_t, 4> kSizes{3, 5, 7, 9};
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float line = theme.type.body * 1.4F;
    canvas.Text(at + Vec2{0, line / 2}, view.Say(_("Free play")),
                {theme.ink, theme.type.body, FontKind::kSemiBold});
    const TextStyle link{theme.accent, theme.type.small, FontKind::kSemiBold};
    const char* const real = view.Say(_("like Vault or etcd"));
    if (TextLink(view, "###like", real,
                 at + Vec2{width - canvas.MeasureText(real, link).x, line / 2}, link)
            .clicked) {
        view.ui.real_systems_page = std::max<std::uint8_t>(view.cluster.options().like, 1);
    }
    DrawEllipsized(canvas, at + Vec2{0, line * 1.4F},
                   view.Say(_("A fresh cluster of this many servers")),
                   {theme.ink_soft, theme.type.small}, width);
    const float gap = theme.space.small;
    const float count = static_cast<float>(kSizes.size());
    const Vec2 button{(width - gap * (count - 1)) / count, 36 * theme.scale};
    at.y += line * 2.1F;
    for (const std::uint32_t size : kSizes) {
        const std::string name = std::to_string(size);
        ImGui::PushID(name.c_str());
        if (TextButton(view, "###servers", name, {at, at + button})) {
            view.Do(raft::sim::MakeCluster{{.voters = size}, true});
            view.PostIntent(Play{});
            view.ui.start_open = false;
        }
        ImGui::PopID();
        at.x += button.x + gap;
    }
    return at.y + button.y;
}

MsgId TitleOf(ThemeKind kind) {
    switch (kind) {
        case ThemeKind::kLight:
            return _("Light");
        case ThemeKind::kDark:
            return _("Dark");
        case ThemeKind::kProjector:
            return _("Projector");
    }
    RAFT_CHECK(false);
}

// Draws the language and theme buttons and the "show at start" checkbox.
void DrawStartFoot(const View& view, Vec2 corner, float width) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    const Vec2 button{(width - theme.space.small) / 2, 30 * theme.scale};
    const Language other = raft::sim::NextLanguage(ui.language);
    if (TextButton(view, "###start-language", raft::sim::kLanguageName.In(other),
                   {corner, corner + button})) {
        ui.language = other;
    }
    const Vec2 next = corner + Vec2{button.x + theme.space.small, 0};
    if (TextButton(view, "###start-theme", view.Say(TitleOf(ui.theme)), {next, next + button})) {
        view.PostIntent(ToggleTheme{});
    }
    ImguiCanvas canvas = WindowCanvas(view);
    const float y = corner.y + button.y + theme.space.medium + theme.type.small / 2;
    const float box = 16 * theme.scale;
    ImGui::SetCursorScreenPos({corner.x, y - box * 0.7F});
    if (ImGui::InvisibleButton("###greet", {width, box * 1.4F})) {
        ui.show_start_page = !ui.show_start_page;
    }
    const Rect mark{{corner.x, y - box / 2}, {corner.x + box, y + box / 2}};
    canvas.FillRect(mark, theme.radius_small, ui.show_start_page ? theme.accent : theme.raised);
    canvas.StrokeRect(mark, theme.radius_small, {theme.ink_soft, theme.thin});
    if (ui.show_start_page) {
        DrawIcon(canvas, Icon::kCheck, mark.center(), box * 0.7F, theme.ink_on_accent);
    }
    DrawEllipsized(canvas, {corner.x + box + theme.space.small, y},
                   view.Say(_("show this page at the start")), {theme.ink, theme.type.small},
                   width - box - theme.space.small);
}

// Returns the bottom y, which is below `area` if the content does not fit.
float DrawStartLeft(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float width = area.width();
    Vec2 at = area.min;
    const float logo = 44 * theme.scale;
    DrawIcon(canvas, Icon::kLogo, at + Vec2{logo / 2, logo / 2}, logo, theme.accent);
    canvas.Text({at.x + logo + theme.space.medium, at.y + logo / 2}, "Raftarium",
                {theme.ink, theme.type.title * 1.5F, FontKind::kSemiBold});
    at.y += logo + theme.space.medium;
    const char* claim = view.Say(_("See why every vote, entry and commit happened."));
    DrawWrappedText(view, at, claim, FontKind::kRegular, theme.type.body, theme.ink_soft, width);
    at.y +=
        WrappedHeight(view, claim, FontKind::kRegular, theme.type.body, width) + theme.space.large;

    // The session behind the page is the restored one, or else the first scenario.
    const AppState& app_state = view.app_state;
    const Scenario* const next = NextLesson(view);
    std::string title = view.Say(_("Watch an election"));
    std::string about = view.Say(_("Five servers, and nobody leads yet"));
    const auto& all = app_state.scenarios;
    const auto left = std::find_if(all.begin(), all.end(), [&](const Scenario& one) {
        return one.id == view.ui.reading && view.ui.reading_page > 1;
    });
    const bool course = !app_state.continued && next != nullptr;
    if (course) {
        title = next->lesson == "1" ? view.Say(_("Begin the course")) : view.Say(_("Next lesson"));
        about = next->lesson + " · " + next->title.In(view.ui.language);
    }
    const bool dares = !app_state.continued && next == nullptr && !WasOpened(view, TheDare());
    if (dares) {
        title = view.Say(_("The last page"));
        about = TheDare().title.In(view.ui.language);
    }
    if (app_state.continued) {
        title = view.Say(_("Continue"));
        about = app_state.title.In(view.ui.language) + " · " +
                view.translator.Say(_("at {time}", "a session"),
                                    {{"time", TimeText(view.cluster.now())}});
    }
    if (left != all.end()) {
        title = view.Say(_("Continue"));
        about = left->lesson + " · " + left->title.In(view.ui.language);
    }
    const Vec2 button{width, kStartButton * theme.scale};
    if (BigButton(view, "###continue", title, about, {at, at + button}) || RemoteGoesOn(view)) {
        view.ui.start_open = false;
        if (app_state.continued && app_state.source == view.ui.reading) {
            // That session is already open, with all its answers.
        } else if (left != all.end()) {
            view.PostIntent(OpenScenario{left->id, view.ui.reading_page});
        } else if (course) {
            view.PostIntent(OpenScenario{next->id});
        } else if (dares) {
            view.PostIntent(OpenScenario{std::string(kChallengeId)});
        }
    }
    at.y += button.y + theme.space.huge;
    const float above = DrawFreePlay(view, at, width);
    at.y = above + theme.space.huge;
    const float foot = 30 * theme.scale + theme.space.medium + theme.type.small * 1.4F;
    const bool began = std::any_of(all.begin(), all.end(), [&](const Scenario& one) {
        return one.InCourse() && WasOpened(view, one);
    });
    if (began && at.y + 100 * theme.scale < area.max.y - foot) DrawShortcuts(view, at, width);
    const float end = std::max(area.max.y, above + theme.space.small + foot);
    DrawStartFoot(view, {area.min.x, end - foot}, width);
    return end;
}

}  // namespace

void DrawStartPage(const View& view, Vec2 screen) {
    view.ui.review_open = view.ui.review_open && view.ui.start_open;
    if (!view.ui.start_open) return view.ui.real_systems_page.reset();
    const Theme& theme = view.theme;
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(screen));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(theme.panel));
    if (!ImGui::IsAnyItemActive()) ImGui::SetNextWindowFocus();
    ImGui::Begin("###start-page", nullptr, kBareWindow);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();

    if (view.ui.review_open) {
        DrawReviewPage(view, screen);
        return ImGui::End();
    }
    if (view.ui.real_systems_page) {
        DrawRealSystemsPage(view, screen);
        return ImGui::End();
    }
    StartPage& page = view.ViewState<StartPage>();
    page.list.moved = NavigateRows(page.list.row, page.list.rows, false);
    // In the path field, Enter opens the path rather than the selected row.
    page.list.entered = ImGui::IsKeyPressed(ImGuiKey_Enter, false) &&
                        (page.tab == StartTab::kDemonstrations || page.text[0] == '\0');
    page.list.rows = 0;
    // Center the page, with margins.
    const Vec2 margins = Vec2{2, 2} * theme.space.huge;
    const Vec2 size{std::min(screen.x - margins.x, 1080 * theme.scale),
                    std::min(screen.y - margins.y, 720 * theme.scale)};
    const Vec2 corner = (screen - size) * 0.5F;
    if (size.x < kStartSideBySide * theme.scale) {
        const float tall = std::min(kStartAbove * theme.scale, size.y * 0.6F);
        const float top =
            DrawStartLeft(view, {corner, corner + Vec2{size.x, tall}}) + theme.space.medium;
        const Rect lists{{corner.x, top}, corner + size};
        if (lists.height() > kStartTabs * theme.scale) DrawStartLists(view, page, lists);
    } else {
        const float left = std::min(kStartLeft * theme.scale, size.x * 0.36F);
        DrawStartLeft(view, {corner, corner + Vec2{left, size.y}});
        DrawStartLists(view, page, {corner + Vec2{left + margins.x, 0}, corner + size});
    }
    if (page.list.rows > 0) page.list.row = std::min(page.list.row, page.list.rows - 1);
    ImGui::End();
}

void DrawScenarioPicker(const View& view, float top, Vec2 screen) {
    if (!view.ui.scenarios_open) return;
    const Theme& theme = view.theme;
    const float wide = std::min(440 * theme.scale, screen.x - 2 * theme.space.large);
    const float row =
        wide - theme.space.large - 2 * theme.space.small - ImGui::GetStyle().ScrollbarSize;
    const ScenarioText text{theme.type.body, theme.type.tiny, row - 2 * theme.space.small};
    float tall = theme.type.title + 2 * theme.space.large + theme.space.medium;
    for (const Scenario& scenario : view.app_state.scenarios) {
        tall += text.Height(view, scenario) + theme.space.hair;
    }
    top += theme.space.tight;
    const Vec2 size{wide, std::min(tall, (screen.y - top) * 0.85F)};
    const Vec2 at{std::min(150 * theme.scale, screen.x - wide - theme.space.small), top};
    if (!BeginDialog(view, "###scenario-sheet", at, {0, 0}, size)) view.ui.scenarios_open = false;
    const Vec2 below = DrawDialogTitle(view, view.Say(_("Scenarios")));
    const Rect body{below, at + size - Vec2{theme.space.small, theme.space.small}};
    BeginPanel("###scenario-list", body, theme.raised, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, theme.space.hair});
    auto& list = view.ViewState<OpenList>();
    if (ImGui::IsWindowAppearing()) list.row = kNoRow;
    list.moved = NavigateRows(list.row, view.app_state.scenarios.size());
    list.entered = ImGui::IsKeyPressed(ImGuiKey_Enter, false);
    list.rows = 0;
    for (const Scenario& scenario : view.app_state.scenarios) {
        Rect rect;
        ImGui::PushID(scenario.id.c_str());
        if (NextRow(view, list, "###scenario", {row, text.Height(view, scenario)}, rect, false)) {
            OpenAndClose(view, scenario.id);
        }
        ImGui::PopID();
        text.Draw(view, scenario, rect.min + Vec2{theme.space.small, theme.space.small},
                  scenario.id == view.app_state.source ? theme.accent : theme.ink, text.room);
    }
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
}

}  // namespace render::views
