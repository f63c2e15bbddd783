// The command palette. It runs and completes commands, goes to servers, bookmarks and branches, and
// lists the results of the search (render/course/search.h).
//
// An action's exact title is that action. Any other line that begins with a command's keyword is
// that command: Enter runs it, completes it or leaves its error on the screen. Search results
// follow, and must be selected first, because opening one leaves the current run.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/lookalikes.h"
#include "raft/sim/script/script.h"
#include "render/actions/actions.h"
#include "render/course/search.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/form.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

constexpr float kPaletteRowHeight = 30;
constexpr MsgId kPaletteHint = _("Ask a question, or type a command: crash S3");

struct PaletteRow {
    MsgId kind_label{};  // What kind of row it is, such as "bookmark".
    std::string title{};
    std::string description{};
    std::string completion{};  // The text after completing this row; empty if it has no completion.
    // Enter runs whichever of these is set. If neither is, Enter completes the row.
    const ActionSpec* action = nullptr;
    std::optional<Intent> intent{};
    bool is_command = false;
    // `description` is the point of the row, so a first click only selects it.
    bool is_answer = false;
    bool has_warning = false;  // `description` is a warning, which takes the place of the help.
    int error_column = 0;      // From 1 if the row reports a syntax error, and otherwise 0.
};

// The names of the servers, the bookmarks and the branches.
using PlaceNames = std::array<std::vector<std::string>, 3>;

PlaceNames PlaceNamesOf(const View& view) {
    NamesInScope scope(view);
    std::vector<std::string> servers;
    for (const auto& server : view.cluster.servers())
        servers.push_back(view.translator.Server(server.id()));
    return {std::move(servers), std::move(scope.bookmarks), std::move(scope.branches)};
}

struct Palette {
    std::array<char, 512> text{};  // NUL-terminated.
    std::size_t selected_row = 0;
    std::string pending_completion{};  // Replacement text to apply in the field's next callback.
    int completion_count = 0;          // Each completion replaces the HTML field.
    // The rows for the query, language and places below, kept so that an idle frame does not
    // search.
    std::vector<PaletteRow> cached_rows{};
    std::optional<std::string> cached_query{};
    Language cached_language = Language::kEnglish;
    PlaceNames cached_places{};
};

// ---- Search ----

std::string FirstWord(std::string_view text) {
    const std::size_t begin = std::min(text.find_first_not_of(' '), text.size());
    return std::string(text.substr(begin, text.find(' ', begin) - begin));
}

// The rows for one text: commands, then places in the open run, then the results of the search.
class PaletteRows {
  public:
    PaletteRows(const View& view, std::string_view text) : view_(view), text_(text), scope_(view) {}

    std::vector<PaletteRow> Rows() {
        if (raft::Trim(text_).empty()) {
            AddRecent();
            for (const ActionSpec& action : Actions()) AddAction(action);
        }
        const ActionSpec* const named_action = NamedAction();
        if (named_action != nullptr) AddAction(*named_action);
        const TypedInput typed = ParseTypedInput(view_, text_);
        AddCommands(typed);
        const std::vector<SearchResult>& results = SearchResults(view_, text_);
        const bool is_search =
            !typed.is_unavailable && !results.empty() && IsSearchFor(results.front());
        if (typed.error && rows_.empty() && (has_keyword_ || ResemblesKeyword()) && !is_search)
            AddError(*typed.error);
        AddPlaces();
        for (const SearchResult& result : results) {
            if (named_action == nullptr || result.action != named_action) AddResult(result);
        }
        return std::move(rows_);
    }

  private:
    // Adds the most recently typed commands.
    void AddRecent() {
        constexpr std::size_t kRecentCommandsMax = 3;
        const auto& history = view_.ViewState<CommandHistory>().lines;
        for (std::size_t i = 0; i < std::min(history.size(), kRecentCommandsMax); ++i) {
            const std::string& text = history[history.size() - 1 - i];
            rows_.push_back({.kind_label = _("run"),
                             .title = text,
                             .completion = text,
                             .intent = ParseTypedInput(view_, text).intent,
                             .is_command = true});
        }
    }

    // Returns the action whose title is the whole text, with or without its ellipsis, or null.
    [[nodiscard]] const ActionSpec* NamedAction() const {
        const auto without_ellipsis = [](std::string_view text) {
            return text.substr(0, text.find("…"));
        };
        const std::string_view name = without_ellipsis(raft::Trim(text_));
        for (const ActionSpec& action : Actions()) {
            if (raft::EqualsIgnoreCase(without_ellipsis(view_.Say(action.title)), name))
                return &action;
        }
        // The links and buttons for this action have a shorter name.
        const auto exports = std::ranges::find(Actions(), Action::kExport, &ActionSpec::id);
        const bool is_export =
            exports != Actions().end() && raft::EqualsIgnoreCase(view_.Say(_("Export")), name);
        return is_export ? &*exports : nullptr;
    }

    void AddAction(const ActionSpec& action) {
        if (action.id == Action::kPalette) return;
        AddResult({.kind = SearchResult::Kind::kAction,
                   .title = action.title,
                   .text = action.description,
                   .action = &action});
    }

    void AddCommands(const TypedInput& typed_input) {
        const Language language = view_.ui.settings.language;
        const bool is_complete_command = typed_input.intent && !typed_input.error;
        if (is_complete_command && typed_input.intent->Is<Explain>()) {
            AddExplained();
        } else if (is_complete_command) {
            rows_.push_back({.kind_label = _("run"),
                             .title = typed_input.canonical_text,
                             .description = typed_input.description.In(language),
                             .intent = typed_input.intent,
                             .is_command = true,
                             .has_warning = typed_input.has_warning});
        }
        // The search corrects a mistyped keyword too, and weighs it against the other results.
        const std::string prefix = raft::ToLower(raft::Trim(text_));
        for (const auto& completion : raft::sim::Suggest(plain_text_, scope_.parse_context())) {
            if (!has_keyword_ && !completion.line.starts_with(prefix)) continue;
            rows_.push_back({.kind_label = _("command"),
                             .title = completion.display_text,
                             .description = completion.description.In(language),
                             .completion = completion.line,
                             .is_command = true});
        }
    }

    // Returns whether the text only begins like a command, and is really a search for `result`:
    // "Add a bookmark", "heartbeat interval", or a question.
    [[nodiscard]] bool IsSearchFor(const SearchResult& result) const {
        const std::string line = raft::ToLower(raft::Trim(plain_text_));
        if (line == FirstWord(line)) return false;
        const bool is_faq = result.kind == SearchResult::Kind::kQuestion;
        // "why" is a command too.
        if (line.ends_with('?') ||
            (raft::course::IsWordedAsQuestion(line) && (is_faq || FirstWord(line) != "why")))
            return true;
        const auto is_in_title = [&](Language language) {
            const std::string title = raft::ToLower(result.title.In(language));
            // The article is often left out: "change rule", "change rules".
            const std::string plural = raft::ReplaceAll(title, " a ", " ") + "s";
            return raft::HasSubstring(title, line) || (!is_faq && plural.starts_with(line));
        };
        return (is_faq || result.action != nullptr) &&
               (is_in_title(view_.ui.settings.language) || is_in_title(Language::kEnglish));
    }

    // Whether the first word is a keyword in full-width letters, or the like.
    [[nodiscard]] bool ResemblesKeyword() const {
        return std::ranges::any_of(raft::sim::SuspectsIn(plain_text_), [](const auto& suspect) {
            return raft::sim::FindCommand(FirstWord(suspect.corrected_line)) != nullptr;
        });
    }

    void AddError(const raft::sim::SyntaxError& error) {
        const std::string line(raft::Trim(text_));
        rows_.push_back({.kind_label = _("command"),
                         .title = line,
                         .description = error.error.In(view_.ui.settings.language),
                         .completion = line + " ",
                         .is_answer = true,
                         .error_column = error.column});
    }

    // For `help X` the footer shows the help, and Enter starts typing X.
    void AddExplained() {
        const auto tokens = raft::SplitWords(text_);
        // All topics are already listed as completions.
        if (tokens.size() == 1 && text_.ends_with(' ')) return;
        rows_.push_back({.kind_label = _("command"),
                         .title = std::string(text_),
                         .completion = std::string(tokens.back()).append(" "),
                         .is_command = true});
    }

    // Places change with the run, so they have a small index of their own.
    void AddPlaces() {
        using raft::sim::GoTo;
        std::vector<PaletteRow> places;
        std::vector<raft::course::SearchDocument> documents;
        const auto add = [&](const MsgId& label, const std::string& name, Intent intent) {
            places.push_back({.kind_label = label, .title = name, .intent = std::move(intent)});
            documents.push_back({.title = name});
        };
        for (const auto& server : view_.cluster.servers()) {
            add(_("server"), view_.translator.Server(server.id()),
                Select{{TargetKind::kServer, SlotOf(view_.cluster, server.id()), 0}});
            documents.back().title += " " + raft::PrintServer(server.id());
        }
        for (const std::string& text : scope_.bookmarks) {
            add(_("bookmark"), text,
                raft::sim::Command(GoTo{.kind = GoTo::Kind::kBookmark, .bookmark = text}));
        }
        for (const std::string& name : scope_.branches)
            add(_("branch"), name, raft::sim::Command(raft::sim::SwitchBranch{name}));
        if (raft::Trim(text_).empty()) {
            rows_.insert(rows_.end(), places.begin(), places.end());
            return;
        }
        for (const auto& hit : raft::course::SearchIndex(documents).Find(text_)) {
            if (hit.matches_all_words) rows_.push_back(places[hit.document_index]);
        }
    }

    void AddResult(const SearchResult& result) {
        using Kind = SearchResult::Kind;
        PaletteRow row{
            .kind_label = LabelOf(result),
            .title = result.title.In(view_.ui.settings.language),
            .description = result.text.In(view_.ui.settings.language),
            .action = result.changed_rules ? nullptr : result.action,
            .is_command = result.kind == Kind::kCommand,
            .is_answer = result.kind == Kind::kQuestion || result.kind == Kind::kGlossary};
        if (result.scenario != nullptr) {
            row.intent = OpenScenario{.path = result.scenario->id,
                                      .script_line = result.script_line,
                                      .is_on_top = !result.is_whole_lecture()};
        }
        if (result.changed_rules) row.intent = ShowRules{*result.changed_rules};
        if (result.kind == Kind::kLesson)
            row.title = NumberedTitle(result.scenario->lesson_number, row.title);
        if (result.kind == Kind::kGlossary) row.completion = row.title;
        if (row.is_command) {
            const auto same_command = [&](const PaletteRow& other) {
                return other.is_command && raft::Trim(other.completion) == row.title;
            };
            if (std::ranges::any_of(rows_, same_command)) return;
            row.completion = row.title + " ";
        }
        rows_.push_back(std::move(row));
    }

    const View& view_;
    std::string_view text_;
    NamesInScope scope_;
    std::string plain_text_ = raft::sim::WithPlainSpaces(text_);
    bool has_keyword_ = raft::sim::FindCommand(FirstWord(plain_text_)) != nullptr;
    std::vector<PaletteRow> rows_{};
};

// Returns the help text for a row's command. After `set` or `help`, returns the help for
// the topic that follows, such as the option in `set loss 5%`.
std::string PaletteHelp(const PaletteRow& row, Language language) {
    if (row.has_warning) return "";
    const std::string& text = row.completion.empty() ? row.title : row.completion;
    const std::string word = FirstWord(text);
    if (word == "set" || word == "help") {
        const std::string arguments = text.substr(word.size());
        raft::sim::TokenReader reader(arguments, {});
        const std::string_view topic = raft::sim::ReadHelpTopic(reader);
        if (auto help = raft::sim::Help(topic, language)) return *help;
    }
    return raft::sim::Help(word, language).value_or("");
}

// Returns the rows for the palette's text, after moving the selection down by `row_delta`.
const std::vector<PaletteRow>& UpdatePaletteRows(const View& view, Palette& palette,
                                                 int row_delta) {
    PlaceNames places = PlaceNamesOf(view);
    if (palette.cached_query != palette.text.data() ||
        palette.cached_language != view.ui.settings.language || palette.cached_places != places) {
        palette.cached_places = std::move(places);
        palette.cached_query = palette.text.data();
        palette.cached_language = view.ui.settings.language;
        palette.cached_rows = PaletteRows(view, palette.text.data()).Rows();
    }
    if (const auto count = static_cast<int>(palette.cached_rows.size()); count > 0) {
        const int row = static_cast<int>(palette.selected_row) + row_delta % count + count;
        palette.selected_row = static_cast<std::size_t>(row % count);
    }
    return palette.cached_rows;
}

void DoPaletteRow(const View& view, Palette& palette, const PaletteRow& row) {
    constexpr std::size_t kRememberedMax = 100;
    if (row.action == nullptr && !row.intent) {
        palette.pending_completion = row.completion;
        return;
    }
    view.ui.dialogs.clear();
    if (row.action != nullptr) return Perform(view, *row.action);
    // The result of a command must be visible. A tool or a scenario opens on top of the screen.
    const bool opens_on_top =
        row.intent->Is<ShowRules>() ||
        (row.intent->Is<OpenScenario>() && row.intent->As<OpenScenario>()->is_on_top);
    if (!opens_on_top) view.Open(Screen::kRun);
    std::string text = row.is_command ? row.title : "";
    if (const auto* command_text = row.intent->As<RunCommandText>()) text = command_text->text;
    if (const auto* command = row.intent->As<raft::sim::Command>()) {
        text = raft::sim::Print(*command);
    }
    std::vector<std::string>& history = view.ViewState<CommandHistory>().lines;
    if (!text.empty()) history.push_back(std::move(text));
    if (history.size() > kRememberedMax) history.erase(history.begin());
    view.PostIntent(*row.intent);
}

// ---- The text field ----

void TakeInitialText(const View& view, Palette& palette) {
    const auto explain = view.ui.pending_intents.Take<Explain>();
    if (explain && !explain->palette_text.empty())
        palette.pending_completion = explain->palette_text;
}

// The user data of the field's callback.
struct PaletteTyping {
    const View& view;
    Palette& palette;
    int row_delta = 0;  // Rows to move down; negative for up.
};

// Handles the arrow keys and Tab, which the text field would otherwise consume.
int OnPaletteKey(ImGuiInputTextCallbackData* data) {
    auto& typing = *static_cast<PaletteTyping*>(data->UserData);
    Palette& palette = typing.palette;
    if (data->EventFlag == ImGuiInputTextFlags_CallbackEdit) palette.selected_row = 0;
    if (data->EventFlag == ImGuiInputTextFlags_CallbackHistory) {
        typing.row_delta += data->EventKey == ImGuiKey_UpArrow ? -1 : 1;
    }
    if (data->EventFlag == ImGuiInputTextFlags_CallbackCompletion) {
        const auto rows = PaletteRows(typing.view, data->Buf).Rows();
        if (palette.selected_row < rows.size())
            palette.pending_completion = rows[palette.selected_row].completion;
    }
    if (palette.pending_completion.empty()) return 0;
    data->DeleteChars(0, data->BufTextLen);
    data->InsertChars(0, palette.pending_completion.c_str());
    data->ClearSelection();
    palette.pending_completion.clear();
    palette.selected_row = 0;
    return 0;
}

// Returns true on Enter.
bool DrawPaletteField(const View& view, PaletteTyping& typing, const Rect& rect) {
    const Theme& theme = view.theme;
    const FontScope font(view, FontKind::kMono, theme.font_size.body);
    PositionNextField(rect, theme.font_size.body, theme.spacing.medium);
    if (!ImGui::IsAnyItemActive()) ImGui::SetKeyboardFocusHere();
    const bool entered =
        ImGui::InputTextWithHint(
            "###palette-text", view.Say(kPaletteHint), typing.palette.text.data(),
            typing.palette.text.size(),
            ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_CallbackHistory |
                ImGuiInputTextFlags_CallbackCompletion | ImGuiInputTextFlags_CallbackEdit |
                ImGuiInputTextFlags_CallbackAlways,
            OnPaletteKey, &typing) ||
        FieldMissedEnter();
    ImGui::PopStyleVar();
    return entered;
}

// Underlines the character at `error_column` of the field's `text`. The font is monospaced.
void UnderlineError(const View& view, std::string_view text, int error_column, const Rect& field) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle text_style{theme.text, theme.font_size.body, FontKind::kMono};
    std::size_t prefix_bytes = 0;
    for (int column = 1; column < error_column; ++column)
        prefix_bytes += raft::FirstUtf8Char(text.substr(prefix_bytes)).bytes.size();
    const float prefix_width = canvas.MeasureText(text.substr(0, prefix_bytes), text_style).x;
    const float char_width = canvas.MeasureText("m", text_style).x;
    const float x =
        std::min(field.min.x + theme.spacing.medium + prefix_width, field.max.x - char_width);
    const float y = field.max.y - theme.spacing.tight;
    canvas.FillRect({{x, y - theme.thick_stroke / 2}, {x + char_width, y + theme.thick_stroke / 2}},
                    1, theme.alarm);
}

// ---- The rows ----

// Returns true when clicked.
bool DrawPaletteRow(const View& view, const PaletteRow& row, std::size_t position, bool is_selected,
                    float width) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect box{corner, corner + Vec2{width, kPaletteRowHeight * theme.scale}};
    ImGui::PushID(static_cast<int>(position));
    const bool clicked = ImGui::InvisibleButton("###row", {width, box.height()});
    ImGui::PopID();
    if (is_selected || ImGui::IsItemHovered()) {
        DrawRowHighlight(canvas, theme, box, theme.corner_radius_small, is_selected);
    }
    const MsgId disabled_reason =
        row.action != nullptr ? DisabledReason(view, *row.action) : MsgId();
    const float y = box.center().y;
    float right = box.max.x - theme.spacing.small;
    const std::string shortcut = row.action != nullptr ? ShortcutLabel(*row.action, view.ui) : "";
    const std::string hint = !shortcut.empty() ? shortcut : view.Say(row.kind_label);
    const TextStyle hint_style{
        shortcut.empty() ? theme.text_muted : theme.text, theme.font_size.tiny,
        shortcut.empty() ? FontKind::kRegular : FontKind::kMono, Align::kRight};
    canvas.Text({right, y}, hint, hint_style);
    right -= canvas.MeasureText(hint, hint_style).x + theme.spacing.medium;
    const TextStyle title_style{disabled_reason.empty() ? theme.text : theme.text_muted,
                                theme.font_size.small,
                                row.is_command ? FontKind::kMono : FontKind::kSemiBold};
    const float left = box.min.x + theme.spacing.small;
    const float title_width = std::min(canvas.MeasureText(row.title, title_style).x,
                                       (right - left) * (row.is_answer ? 1 : 0.62F));
    DrawEllipsized(canvas, {left, y}, row.title, title_style, title_width + 1);
    const float description_x = left + title_width + theme.spacing.medium;
    if (right - description_x < 4 * theme.font_size.tiny) return clicked;
    DrawEllipsized(canvas, {description_x, y},
                   disabled_reason.empty() ? row.description : view.Say(disabled_reason),
                   {theme.text_muted, theme.font_size.tiny}, right - description_x);
    return clicked;
}

// Selects a row that was clicked. Returns true if the click also runs it.
bool DrawPaletteRows(const View& view, Palette& palette, const std::vector<PaletteRow>& rows,
                     const Rect& body) {
    const Theme& theme = view.theme;
    BeginPanel("###palette-rows", body, theme.button_fill, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const float width = ImGui::GetContentRegionAvail().x;
    const float pitch = kPaletteRowHeight * theme.scale;
    bool clicked = false;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const float y = ImGui::GetCursorScreenPos().y;
        const bool is_selected = i == palette.selected_row;
        // Rows outside the viewport only reserve their height.
        if (y + pitch < body.min.y || y > body.max.y) {
            ImGui::Dummy({width, pitch});
        } else if (DrawPaletteRow(view, rows[i], i, is_selected, width)) {
            palette.selected_row = i;
            clicked = is_selected || !rows[i].is_answer;
        }
        const bool is_clipped = y < body.min.y - 1 || y + pitch > body.max.y + 1;
        if (is_selected && is_clipped && !ImGui::IsWindowHovered()) {
            ImGui::SetScrollFromPosY(y + pitch / 2 - body.min.y, 0.5F);
        }
    }
    ImGui::PopStyleVar();
    EndPanel();
    return clicked;
}

// Lists the keys that do something on the selected `row`, which is null if there are no results.
std::string PaletteKeys(const View& view, const PaletteRow* row) {
    std::vector<std::string> keys;
    if (row != nullptr) {
        keys.emplace_back(view.Say(_("↑ ↓ select")));
        if (!row->completion.empty()) keys.emplace_back(view.Say(_("Tab complete")));
        if (row->intent || (row->action != nullptr && DisabledReason(view, *row->action).empty()))
            keys.emplace_back(view.Say(_("Enter run")));
    }
    keys.emplace_back(view.Say(_("Esc close")));
    return raft::Join(keys, "   ");
}

// Draws the footer with help for the selected row. Returns its top y.
float DrawPaletteHelp(const View& view, const PaletteRow* row, const Rect& rect) {
    constexpr float kRowsMin = 3;
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool is_answer = row != nullptr && row->is_answer;
    const float size = is_answer ? theme.font_size.body : theme.font_size.tiny;
    const float line_height = theme.font_size.tiny * 1.4F;
    canvas.Text({rect.min.x, rect.max.y - line_height / 2}, PaletteKeys(view, row),
                {theme.text_muted, theme.font_size.tiny});
    float top = rect.max.y - line_height - theme.spacing.small;
    if (row == nullptr) return top;
    const std::string help = row->is_command ? PaletteHelp(*row, view.ui.settings.language) : "";
    const std::string& text = help.empty() ? row->description : help;
    if (text.empty()) return top;
    const float width = rect.width() - theme.spacing.medium;
    const float full_height = WrappedHeight(view, text, FontKind::kRegular, size, width);
    const float height =
        std::min(full_height, rect.height() - kRowsMin * kPaletteRowHeight * theme.scale);
    top -= height + theme.spacing.small;
    canvas.Line({rect.min.x, top}, {rect.max.x, top}, {theme.border, theme.thin_stroke});
    const Vec2 corner{rect.min.x, top + theme.spacing.tight};
    BeginPanel("###palette-help", {corner, {rect.max.x, corner.y + height}}, theme.button_fill,
               true);
    DrawWrappedText(view, FromImgui(ImGui::GetCursorScreenPos()), text, FontKind::kRegular, size,
                    is_answer ? theme.text : theme.text_muted, width);
    ImGui::Dummy({1, full_height});
    EndPanel();
    return top;
}

// ---- The palette in the web app ----

// Returns whether the text has changed.
bool DescribePaletteField(Form& form, Palette& palette) {
    const bool completes = !palette.pending_completion.empty();
    std::string text =
        completes ? std::exchange(palette.pending_completion, {}) : palette.text.data();
    if (completes) palette.completion_count += 1;
    const FieldState field = form.Field({}, text,
                                        {.width = -1,
                                         .hint = kPaletteHint,
                                         .is_code = true,
                                         .takes_focus = completes,
                                         .is_draft = true,
                                         .id = "text " + std::to_string(palette.completion_count)});
    if (!field.is_edited && !completes) return false;
    palette.text = {};
    std::ranges::copy(raft::TruncateUtf8(text, palette.text.size() - 1), palette.text.begin());
    palette.selected_row = 0;
    return true;
}

void DescribePalette(Form& form) {
    const View& view = form.view;
    auto& palette = view.ViewState<Palette>();
    if (form.is_new()) palette = {};
    TakeInitialText(view, palette);
    // app/web/html.js reports the keys that are pressed in the field.
    const HtmlInput& input = view.ViewState<HtmlPage>().input;
    const std::string key = input.key == "palette key" ? input.value : "";
    if (key == "Tab" && !palette.cached_rows.empty())
        palette.pending_completion = palette.cached_rows[palette.selected_row].completion;
    const int row_delta = key == "ArrowDown" ? 1 : key == "ArrowUp" ? -1 : 0;
    const bool selection_moved = DescribePaletteField(form, palette) || row_delta != 0;
    const std::vector<PaletteRow>& rows = UpdatePaletteRows(view, palette, row_delta);
    if (rows.empty())
        return form.Paragraph(_("No results."), {.ink = Ink::kMuted, .is_announced = true});
    const PaletteRow& selected = rows[palette.selected_row];
    const PaletteRow* chosen = form.Entered() ? &selected : nullptr;
    for (const PaletteRow& row : rows) {
        const MsgId reason = row.action != nullptr ? DisabledReason(view, *row.action) : MsgId();
        const std::string shortcut =
            row.action != nullptr ? ShortcutLabel(*row.action, view.ui) : "";
        if (selection_moved && &row == &selected) form.ScrollHere();
        if (form.Row({.title = row.title,
                      .text = reason.empty() ? row.description : view.Say(reason),
                      .tag = shortcut.empty() ? view.Say(row.kind_label) : shortcut,
                      .icon = row.error_column > 0 ? std::optional(Icon::kCross) : std::nullopt,
                      .ink = Ink::kMuted,
                      .is_current = &row == &selected,
                      .is_button = reason.empty()}))
            chosen = &row;
    }
    AnnounceIfNew(view, selected.error_column > 0 ? selected.description : selected.title);
    form.Footer();
    if (selected.is_command) form.Note(PaletteHelp(selected, view.ui.settings.language));
    if (chosen != nullptr) DoPaletteRow(view, palette, *chosen);
}

}  // namespace

void DrawPalette(const View& view, Vec2 screen) {
    if (HasHtmlDialog(view))
        return ShowDialog(view, {"###palette", _("Command palette"), 648, 480}, DescribePalette);
    UiState& ui = view.ui;
    auto& palette = view.ViewState<Palette>();
    const Theme& theme = view.theme;
    const Vec2 size{std::min(680 * theme.scale, screen.x - 2 * theme.spacing.large),
                    std::min(520 * theme.scale, screen.y * 0.82F)};
    const Vec2 at{screen.x / 2, screen.y * 0.08F};
    if (!BeginDialog(view, "###palette", at, {0.5F, 0}, size)) ui.Close(Dialog::kPalette);
    if (ImGui::IsWindowAppearing()) palette = {};
    TakeInitialText(view, palette);
    const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
    const Rect inner{corner, corner + size - Vec2{2, 2} * theme.spacing.large};
    const Rect field{inner.min, {inner.max.x, inner.min.y + 38 * theme.scale}};
    PaletteTyping typing{view, palette};
    bool activated = DrawPaletteField(view, typing, field);
    const std::vector<PaletteRow>& rows = UpdatePaletteRows(view, palette, typing.row_delta);
    const std::size_t count = rows.size();
    const Rect results_area{{inner.min.x, field.max.y + theme.spacing.small}, inner.max};
    const float footer_top =
        DrawPaletteHelp(view, count > 0 ? &rows[palette.selected_row] : nullptr, results_area);
    if (count == 0) {
        WindowCanvas(view).Text({field.min.x, field.max.y + kPaletteRowHeight * theme.scale / 2},
                                view.Say(_("No results.")),
                                {theme.text_muted, theme.font_size.small});
    } else {
        if (rows[0].error_column > 0)
            UnderlineError(view, palette.text.data(), rows[0].error_column, field);
        const Rect body{results_area.min, {results_area.max.x, footer_top - theme.spacing.tight}};
        activated = DrawPaletteRows(view, palette, rows, body) || activated;
    }
    EndDialog();
    if (activated && count > 0) DoPaletteRow(view, palette, rows[palette.selected_row]);
}

}  // namespace render::views
