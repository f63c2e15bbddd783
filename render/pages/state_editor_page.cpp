// The state editor: a table with a row for each server. It either describes a new cluster, or edits
// the disks of the current one. raft/sim/table/state_table.h gives the table its meaning.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "imgui_internal.h"
#include "imgui_stdlib.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/table/state_table.h"
#include "raft/sim/table/table_paste.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "render/dialogs/dialogs.h"
#include "render/pages/pages.h"
#include "render/panels/panels.h"
#include "render/picture/cluster_display.h"
#include "render/picture/log_row.h"
#include "render/picture/shapes.h"
#include "render/state/view_kinds.h"
#include "render/widgets/icons.h"

namespace render::views {

namespace {

namespace sim = raft::sim;
using raft::verify::EntryFate;
using raft::verify::Reconstruction;
using sim::TableColumn;
using RuleField = sim::BrokenRule::Place::Field;

// Everything that can have the keyboard focus. The first five are the `TableColumn`s.
enum class EditorItem : std::uint8_t {
    kName,
    kLog,
    kTerm,
    kVote,
    kCommit,
    kRole,
    kRemove,
    kFirstIndex,
    kLoad,
    kClear,
    kUndo,
    kOptimize,
    kAddServer,
    kPlayRun,
    kAnswerKey,
    kCopyKey,
    kCopyQuestion,
    kRun,
    kFigure,
    kLink,
    kClose
};
constexpr std::size_t kItemsPerRow = 7;
constexpr std::array<MsgId, kItemsPerRow - 1> kColumnTitles{
    _("Server"), _("Log"), _("Term"), _("Vote"), _("Commit", "a column with commitIndex"),
    _("Role")};

struct EditorFocus {
    EditorItem item = EditorItem::kLog;
    std::size_t row = 0;  // For `kPlayRun`, which run it plays. Otherwise 0 outside the table.

    [[nodiscard]] bool is_cell() const { return item <= EditorItem::kCommit; }
    [[nodiscard]] bool is_field() const { return is_cell() || item == EditorItem::kFirstIndex; }
    bool operator==(const EditorFocus&) const = default;
};

// A table, and what follows from it.
struct EditorDraft {
    sim::StateTable table{};
    // Before the last paste, removal, load or clearing.
    std::optional<sim::StateTable> undo_table{};
    std::optional<sim::PasteReport> paste_report{};  // Until the next of those, or Run.
    std::optional<sim::StateTable> last_parsed_table{};
    sim::ParsedTable parsed{};
};

struct EditorState {
    EditorDraft cluster_draft{};  // Kept while the page is closed.
    EditorDraft disk_draft{};
    sim::StateTable on_disk_table{};  // What the disks hold.
    // The commands that turn that into `disk_draft.table`.
    std::vector<sim::Command> edit_commands{};

    std::optional<sim::StateTable> loaded_table{};  // Of the open cluster, as last loaded.
    raft::verify::TableOrigin loaded_origin{};
    std::optional<sim::StateTable> reconstructed_table{};  // Of `AnalysisJobs::reconstruction`.
    bool is_optimized = false;                             // See `sim::ScriptOfTable`.

    float body_height = 0;  // Of the table and all above it, in the last frame.
    EditorFocus focus{};
    bool is_focus_pending = false;         // `focus` has yet to take the keyboard.
    std::vector<EditorFocus> tab_order{};  // The items of the last frame, in the order of Tab.
    int field_id_generation = 0;     // Changes the fields' ids, so that they reload their text.
    int last_drawn_frame = -2;       // The number of the last frame that showed the page.
    bool is_export_pending = false;  // Open the export dialog, now that the state is open.
};

MsgId RoleTitle(raft::Role role) {
    if (role == raft::Role::kFollower) return _("Follower");
    return role == raft::Role::kLeader ? _("Leader") : _("Candidate");
}

std::vector<std::string> DisplayNames(const View& view) {
    std::vector<std::string> names;
    for (const sim::Server& server : view.cluster.servers())
        names.push_back(view.translator.Server(server.id()));
    return names;
}

// ---- Editing the disks of the current cluster ----

bool IsTooLongToEdit(const sim::Server& server) {
    const raft::Log& log = server.disk().durable().log;
    return log.last_index() - log.base().index > sim::kTableEntriesMax;
}

sim::StateTable TableOfDisks(const View& view) {
    sim::StateTable table{.rows = {}};
    for (const sim::Server& server : view.cluster.servers()) {
        const raft::DiskState& disk = server.disk().durable();
        const bool has_vote =
            disk.hard_state.voted_for && view.cluster.Has(*disk.hard_state.voted_for);
        table.rows.push_back(
            {{view.translator.Server(server.id()),
              IsTooLongToEdit(server) ? "" : sim::LogCellText(disk.log),
              std::to_string(disk.hard_state.term),
              has_vote ? view.translator.Server(*disk.hard_state.voted_for) : "-"}});
    }
    return table;
}

// Sets `state.edit_commands`, and tries them on a copy of the cluster.
void PlanDiskEdits(const View& view, EditorState& state) {
    sim::ParsedTable& parsed = state.disk_draft.parsed;
    parsed.broken_rules.clear();
    std::erase_if(parsed.errors,
                  [](const sim::TableError& error) { return error.column == TableColumn::kName; });
    state.edit_commands.clear();
    sim::Cluster trial_cluster = view.cluster;
    trial_cluster.SetRecording(false);
    for (std::size_t row = 0; row < parsed.servers.size(); ++row) {
        const sim::Server& server = view.cluster.servers()[row];
        sim::GivenServer& given = parsed.servers[row];
        std::vector<sim::TableError> ignored_errors;
        given.log = sim::ParseLogCell(state.disk_draft.table, row, ignored_errors);
        given.first_index = server.disk().durable().log.first_index();
        const auto is_changed = [&](TableColumn column) {
            return state.disk_draft.table.rows[row][column] !=
                   state.on_disk_table.rows[row][column];
        };
        sim::Edit edit{.server = server.id(), .has_log = is_changed(TableColumn::kLog)};
        if (edit.has_log) edit.log = given.log;
        if (is_changed(TableColumn::kTerm)) edit.term = given.term;
        if (is_changed(TableColumn::kVote)) edit.vote.emplace(given.vote);
        if (!parsed.errors.empty() || edit == sim::Edit{.server = server.id()}) continue;
        if (server.up() && !server.paused()) {
            state.edit_commands.emplace_back(sim::Pause{server.id()});
            trial_cluster.Do(state.edit_commands.back());
        }
        state.edit_commands.emplace_back(edit);
        if (const sim::Status status = trial_cluster.Do(edit); !status.ok()) {
            parsed.errors.push_back({row, edit.has_log ? TableColumn::kLog : TableColumn::kTerm,
                                     std::nullopt, status.error()});
        }
    }
}

// ---- The page ----

// One paragraph of the verdict below the table.
struct VerdictLine {
    std::string text{};
    FontKind font = FontKind::kRegular;
    Color color{};
    const raft::verify::Story* run = nullptr;  // What `EditorItem::kPlayRun` plays.
    std::optional<EditorItem> button{};        // Below the text.
    bool begins_column = false;                // If the page is wide enough for two.
};

class StateEditorPage {
  public:
    explicit StateEditorPage(const View& view)
        : view_(view),
          theme_(view.theme),
          state_(view.ViewState<EditorState>()),
          edits_disks_(view.ui.page == Page::kDiskEditor),
          draft_(edits_disks_ ? state_.disk_draft : state_.cluster_draft),
          table_(draft_.table) {}

    // Opens the export dialog, once the state that it is for is on screen.
    void OpenPendingFigure() const {
        state_.is_export_pending = false;
        constexpr std::size_t kLabeledEntriesInColumn = 5;
        const bool needs_page_width =
            std::ranges::any_of(parsed().servers, [&](const sim::GivenServer& given) {
                return given.log.size() >
                       kLabeledEntriesInColumn * (parsed().has_only_terms ? 3 : 1);
            });
        view_.ui.toast_text.clear();
        OpenExportDialogForLogs(view_, needs_page_width);
    }

    void Draw(const Rect& page) {
        const bool is_opening =
            std::exchange(state_.last_drawn_frame, ImGui::GetFrameCount()) !=
                ImGui::GetFrameCount() - 1 ||
            (edits_disks_ && table_.rows.size() != view_.cluster.servers().size());
        is_narrow_ = page.width() < 740 * theme_.scale;
        if (is_opening) Open();
        accepts_keys_ = !is_opening && view_.ui.dialogs.empty();
        if (accepts_keys_) HandleEditorKeys();
        state_.tab_order.clear();
        Parse();
        FollowReconstruction();

        BeginPanel("###state-editor", page, theme_.panel_fill);
        Rect area = page.Inset(is_narrow_ ? theme_.spacing.small : theme_.spacing.large);
        const float button_rows = is_narrow_ && !edits_disks_ ? (has_key() ? 3 : 2) : 1;
        const float buttons_top = area.max.y + theme_.spacing.small -
                                  button_rows * (control_height_ + theme_.spacing.small);
        const std::vector<VerdictLine> verdict = WithPasteReport(Verdict());
        const float verdict_top = buttons_top - theme_.spacing.small -
                                  VerdictHeight(verdict, {area.min, {area.max.x, buttons_top}});
        const Rect body{area.min,
                        {area.max.x, std::max(verdict_top - theme_.spacing.small, area.min.y + 1)}};
        DrawBody(body);
        DrawVerdict(verdict,
                    {{area.min.x, verdict_top}, {area.max.x, buttons_top - theme_.spacing.small}});
        DrawButtons({{area.min.x, buttons_top}, area.max});
        EndPanel();
        if (draft_.last_parsed_table != table_ || is_searching())
            view_.ui.needs_another_frame = true;
    }

  private:
    // ---- Actions ----

    void Open() {
        if (edits_disks_) {
            draft_ = {.table = state_.on_disk_table = TableOfDisks(view_)};
        } else if (view_.cluster.is_draw_only() && table_ == sim::StateTable()) {
            table_ = sim::TableOf(view_.cluster, DisplayNames(view_)).value_or(table_);
        }
        state_.field_id_generation = ImGui::GetFrameCount();
        state_.focus = {EditorItem::kLog, edits_disks_ ? view_.ui.edited_disk_slot : 0};
        state_.is_focus_pending = !is_narrow_;  // An on-screen keyboard would cover the page.
    }

    void Close() const { view_.ui.CloseTop(); }

    void Parse() {
        if (draft_.last_parsed_table == table_) return;
        draft_.last_parsed_table = table_;
        draft_.parsed = sim::ParseTable(table_);
        if (edits_disks_) PlanDiskEdits(view_, state_);
    }

    // Replaces the whole table, in a way that Undo reverses.
    void Replace(sim::StateTable table) {
        if (table != table_) draft_.undo_table = std::exchange(table_, std::move(table));
        draft_.paste_report.reset();
        state_.field_id_generation = ImGui::GetFrameCount();
        state_.focus.row = std::min(state_.focus.row, table_.rows.size() - 1);
        state_.is_focus_pending = !is_narrow_;
    }

    void LoadCluster() {
        pending_table_ = sim::TableOf(view_.cluster, DisplayNames(view_));
        state_.loaded_table = pending_table_;
        state_.loaded_origin = raft::verify::OriginOf(view_.cluster);
        if (pending_table_) return;
        view_.ui.toast_text =
            view_.Say(_("The table cannot hold this cluster: it is imported, "
                        "or has snapshots, non-voters or very long logs."));
    }

    // Who can win follows from the last entries, even if the table cannot hold the logs.
    void AddWinnersToToast() const {
        const Reconstruction key(view_.cluster);
        std::vector<raft::NodeId> winners;
        for (const raft::verify::Candidacy& candidacy : key.elections().candidacies) {
            if (candidacy.wins()) winners.push_back(candidacy.candidate);
        }
        std::ranges::sort(winners);
        if (winners.empty()) return;
        view_.ui.toast_text += " " + view_.translator.Say(raft::FormatText(
                                         _("Judged by their logs, {servers} can win an election."),
                                         {{"servers", sim::ListOfServers(winners)}}));
    }

    void AddThirdServer() {
        const sim::GivenServer& added = reconstruction_->added_servers().front();
        sim::StateTable table = table_;
        sim::TableRow& new_row = table.rows.emplace_back();
        for (std::size_t row = 0; row < table_.rows.size(); ++row) {
            if (parsed().servers[row].last() == added.last())
                new_row[TableColumn::kLog] = table_.rows[row][TableColumn::kLog];
        }
        Replace(std::move(table));
        StartSearch();
    }

    // Copies the typed values and the key as plain text, with the steps of each run.
    void CopyKey() const {
        std::string text;
        for (std::size_t row = 0; row < table_.rows.size(); ++row) {
            const sim::TableRow& cells = table_.rows[row];
            text += parsed().names[row] + ": [" + cells[TableColumn::kLog] + "]";
            for (auto i = static_cast<std::size_t>(TableColumn::kTerm); i < sim::kTableColumnCount;
                 ++i) {
                if (!cells.cells.at(i).empty())
                    text.append(", ")
                        .append(view_.Say(kColumnTitles.at(i)))
                        .append(" ")
                        .append(cells.cells.at(i));
            }
            if (cells.role != raft::Role::kFollower)
                text.append(", ").append(view_.Say(RoleTitle(cells.role)));
            text += "\n";
        }
        if (!table_.first_index.empty())
            text.append(view_.Say(_("First index"))).append(": " + table_.first_index + "\n");
        for (const VerdictLine& line : KeyLines()) {
            text += (line.color == theme_.accent ? "\n" : "") + line.text + "\n";
            if (line.run == nullptr) continue;
            for (const raft::LocalizedText& step : line.run->steps)
                text += "  - " + WithTableNames(step) + "\n";
        }
        Copy(text, _("The table and its key were copied as text."));
    }

    void Copy(const std::string& text, const MsgId& toast) const {
        ImGui::SetClipboardText(text.c_str());
        view_.ui.toast_text = view_.Say(toast);
    }

    void StartSearch() {
        Parse();
        if (!ready()) return;
        state_.reconstructed_table = table_;
        const auto origin = state_.loaded_table == table_ ? state_.loaded_origin
                                                          : raft::verify::TableOrigin::kEntered;
        view_.PostIntent(StartReconstruction{parsed().entered, parsed().names, origin});
        view_.ui.needs_another_frame = true;
    }

    // Sets `reconstruction_`, and carries out the command `reconstruct`.
    void FollowReconstruction() {
        if (edits_disks_) return;
        if (std::exchange(view_.ui.reconstructs_cluster, false)) {
            LoadCluster();
            if (!pending_table_) return AddWinnersToToast();
            Replace(*std::exchange(pending_table_, std::nullopt));
            return StartSearch();
        }
        const Reconstruction* const job = view_.app_state.analyses.reconstruction;
        if (state_.reconstructed_table == table_) {
            reconstruction_ = job;
        } else if (job != nullptr && !job->done()) {
            state_.reconstructed_table.reset();
            view_.PostIntent(CancelReconstruction{});
        }
    }

    [[nodiscard]] bool is_searching() const {
        return reconstruction_ != nullptr && !reconstruction_->done();
    }

    [[nodiscard]] bool has_key() const {
        return reconstruction_ != nullptr && reconstruction_->done();
    }

    [[nodiscard]] bool HasAnswer(Reconstruction::Answer answer) const {
        return reconstruction_ != nullptr && reconstruction_->answer() == answer;
    }

    // The rules whose cells are marked.
    [[nodiscard]] const std::vector<sim::BrokenRule>& marked_rules() const {
        return reconstruction_ != nullptr ? reconstruction_->reasons() : parsed().broken_rules;
    }

    [[nodiscard]] std::string TableScript() const {
        return sim::ScriptOfTable(parsed(), state_.is_optimized);
    }

    [[nodiscard]] bool ready() const {
        return parsed().errors.empty() && (!edits_disks_ || !state_.edit_commands.empty());
    }

    void Run() {
        Parse();
        if (!ready()) return;
        draft_.paste_report.reset();
        if (edits_disks_) {
            Close();
            for (const sim::Command& command : state_.edit_commands) view_.Do(command);
            return;
        }
        const bool is_runnable = parsed().broken_rules.empty();
        PutOnStage(view_.ui, is_runnable ? ViewById("ring") : ViewById("logs"));
        view_.PostIntent(OpenState{TableScript(), is_runnable});
    }

    void Play(const raft::verify::Story& story) const {
        PutOnStage(view_.ui, ViewById("logs"));
        view_.PostIntent(OpenState{.script_text = story.script(), .is_story = true});
    }

    // ---- The keyboard ----

    void MoveFocus(EditorFocus focus) {
        if (std::ranges::count(state_.tab_order, focus) == 0) return;
        state_.focus = focus;
        state_.is_focus_pending = true;
    }

    void HandleEditorKeys() {
        const ImGuiIO& io = ImGui::GetIO();
        const EditorFocus focus = state_.focus;
        const std::vector<EditorFocus>& tab_order = state_.tab_order;
        if (ImGui::IsKeyPressed(ImGuiKey_Tab) && !tab_order.empty()) {
            const auto focus_index =
                static_cast<std::size_t>(std::ranges::find(tab_order, focus) - tab_order.begin());
            MoveFocus(tab_order[(focus_index + (io.KeyShift ? tab_order.size() - 1 : 1)) %
                                tab_order.size()]);
        }
        if (EnterPressed() && (io.KeyCtrl || (edits_disks_ && focus.is_field()))) {
            accepts_keys_ = false;
            return Run();
        }
        const bool enter_in_field = EnterPressed() && focus.is_field();
        if (enter_in_field)
            state_.is_focus_pending = true;  // The field would otherwise lose the keyboard.
        if (enter_in_field || ImGui::IsKeyPressed(ImGuiKey_DownArrow)) {
            MoveFocus(focus.item == EditorItem::kFirstIndex
                          ? EditorFocus()
                          : EditorFocus{focus.item, focus.row + 1});
        }
        if (ImGui::IsKeyPressed(ImGuiKey_UpArrow)) MoveFocus({focus.item, focus.row - 1});
        const bool paste_pressed = (io.KeyCtrl && ImGui::IsKeyPressed(ImGuiKey_V, false)) ||
                                   (io.KeyShift && ImGui::IsKeyPressed(ImGuiKey_Insert, false));
        const char* const clipboard_text =
            paste_pressed && !edits_disks_ ? ImGui::GetClipboardText() : nullptr;
        if (clipboard_text == nullptr) return;
        sim::StateTable pasted_table = table_;
        const auto column =
            focus.is_cell() ? static_cast<TableColumn>(focus.item) : TableColumn::kLog;
        auto report = sim::PasteIntoTable(pasted_table, focus.row, column, clipboard_text);
        if (!report) return;
        Replace(std::move(pasted_table));
        draft_.paste_report = std::move(report);
    }

    // ---- Fields and buttons ----

    // Adds `item` to the order of Tab. Returns whether it must take the keyboard now.
    bool TakesFocus(EditorFocus item) {
        state_.tab_order.push_back(item);
        ImGui::PushID(static_cast<int>(item.row * 32) + static_cast<int>(item.item));
        return state_.focus == item && std::exchange(state_.is_focus_pending, false);
    }

    void Outline(const Rect& rect, Color color) const {
        WindowCanvas(view_).StrokeRect(rect, theme_.corner_radius, {color, 2 * theme_.scale});
    }

    // Draws a text field. `hint` is shown while it is blank.
    void Field(EditorFocus item, const Rect& rect, std::string& text, const std::string& hint,
               bool has_error) {
        const FontScope font(view_, FontKind::kRegular, theme_.font_size.body);
        const bool takes_focus = TakesFocus(item);
        ImGui::PushID(state_.field_id_generation);
        PositionNextField(rect, theme_.font_size.body, 6 * theme_.scale);
        ImGui::PushStyleColor(ImGuiCol_FrameBg,
                              ToImguiVec4(has_error ? theme_.alarm_soft : theme_.card_fill));
        ImGui::PushStyleColor(ImGuiCol_TextDisabled,
                              ToImguiVec4(theme_.text_muted.WithAlpha(0.75F)));
        ImguiCanvas canvas = WindowCanvas(view_);
        const std::string fitted_hint =
            Ellipsize(canvas, hint, {{}, theme_.font_size.body}, rect.width() - 8 * theme_.scale);
        if (takes_focus) ImGui::SetKeyboardFocusHere();
        ImGui::InputTextWithHint("###cell", fitted_hint.c_str(), &text);
        if (ImGui::IsItemClicked()) state_.focus = item;
        if (has_error || ImGui::IsItemActive())
            Outline(rect, has_error ? theme_.alarm : theme_.accent);
        ImGui::PopStyleColor(2);
        ImGui::PopStyleVar();
        ImGui::PopID();
        ImGui::PopID();
    }

    // Draws a button, with a cross if `text` is empty. Returns whether it was pressed.
    bool Button(EditorFocus item, const Rect& rect, std::string_view text, ButtonStyle style) {
        const bool takes_focus = TakesFocus(item);
        if (takes_focus) ImGui::ClearActiveID();
        const bool clicked = text.empty()
                                 ? IconButton(view_, "###button", Icon::kCross, rect, style)
                                 : TextButton(view_, "###button", text, rect, style);
        ImGui::PopID();
        if (takes_focus && !ImGui::IsItemVisible()) ImGui::SetScrollHereY();
        if (state_.focus != item || !accepts_keys_) return clicked;
        // A browser would otherwise keep Ctrl+V and Ctrl+Enter to itself.
        ImGui::GetCurrentContext()->PlatformImeData.WantTextInput = true;
        Outline(rect, theme_.text);
        const bool pressed = EnterPressed() || ImGui::IsKeyPressed(ImGuiKey_Space, false);
        if (pressed && !takes_focus && style.enabled) accepts_keys_ = false;
        return clicked || !accepts_keys_;
    }

    // Draws a button at the left end of `free_area`, and removes it from `free_area`.
    bool NextButton(EditorItem item, Rect& free_area, const MsgId& label, ButtonStyle style,
                    std::size_t row = 0) {
        const float width =
            ButtonLabelWidth(view_, view_.Say(label)) +
            2 * (is_narrow_ || style.borderless ? theme_.spacing.small : theme_.spacing.large);
        const Rect rect{free_area.min, {free_area.min.x + width, free_area.max.y}};
        free_area.min.x = rect.max.x + (style.borderless ? 0 : theme_.spacing.small);
        return Button({item, row}, rect, view_.Say(label), style);
    }

    // ---- Above the table ----

    // Returns the y below the tools.
    float DrawTools(Rect free_area) {
        const float left = free_area.min.x;
        const bool needs_two_rows = free_area.width() < 340 * theme_.scale;
        ImguiCanvas canvas = WindowCanvas(view_);
        const TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        const char* const label = view_.Say(_("First index"));
        canvas.Text({free_area.min.x, free_area.center().y}, label, style);
        free_area.min.x += canvas.MeasureText(label, style).x + theme_.spacing.small;
        const Rect field{free_area.min, {free_area.min.x + 56 * theme_.scale, free_area.max.y}};
        const bool has_error = std::ranges::any_of(
            parsed().errors, [](const sim::TableError& error) { return !error.row; });
        Field({EditorItem::kFirstIndex}, field, table_.first_index, "1", has_error);
        free_area.min.x = field.max.x + theme_.spacing.small;
        if (needs_two_rows)
            free_area = {{left, free_area.max.y}, free_area.max + Vec2{0, control_height_}};
        if (NextButton(EditorItem::kLoad, free_area, _("Load cluster"), {.borderless = true}))
            LoadCluster();
        TooltipForLastItem(view_, view_.Say(_("Fill the table with the open cluster's state.")));
        if (NextButton(EditorItem::kClear, free_area, _("Clear", "a table"),
                       {.borderless = true, .enabled = table_ != sim::StateTable()}))
            pending_table_.emplace();
        if (NextButton(EditorItem::kUndo, free_area, _("Undo"),
                       {.borderless = true, .enabled = draft_.undo_table.has_value()}))
            pending_table_ = draft_.undo_table;
        TooltipForLastItem(view_, view_.Say(_("Undo the last paste, removal, load or clearing.")));
        if (!is_narrow_) DrawOptimizeButton(free_area);
        return free_area.max.y;
    }

    // ---- The table ----

    // Sets the rectangles of a row's items and of its picture, relative to the row's top.
    void LayOutRow(float left, float right) {
        const float gap = theme_.spacing.tight;
        std::array<float, kItemsPerRow> widths{84, 0, 52, 68, 60, 88, 26};
        if (is_narrow_) widths = {68, 0, 52, 56, 72, 92, 26};
        if (edits_disks_) widths[4] = widths[5] = widths[6] = 0;
        float fixed_width = 0;
        for (float& width : widths)
            fixed_width += width = width == 0 ? 0 : width * theme_.scale + gap;
        const float stretch = is_narrow_ ? (right - left) / fixed_width : 1;
        widths[1] = is_narrow_ ? 0 : (right - left - fixed_width) * 0.46F;
        float x = left;
        for (std::size_t i = 0; i < kItemsPerRow; ++i) {
            item_rects_.at(i) = {{x, 0}, {x + widths.at(i) * stretch - gap, control_height_}};
            x += widths.at(i) * stretch;
        }
        log_preview_rect_ = {{x + theme_.spacing.small, 0}, {right, control_height_}};
        if (!is_narrow_) return;
        item_rects_[1] = {{left, control_height_ + gap}, {right - gap, 2 * control_height_ + gap}};
        log_preview_rect_ = {{left, 2 * (control_height_ + gap)},
                             {right, 3 * control_height_ + 2 * gap}};
    }

    // Chooses the indexes that the pictures show: all, or else the last ones or the first marked.
    void LayOutEntries() {
        raft::Index first = parsed().servers.front().first_index;
        raft::Index last = 0;
        for (const sim::GivenServer& given : parsed().servers) {
            first = std::min(first, given.first_index);
            last = std::max({last, given.last_index(), given.commit});
        }
        const raft::Index count = last + 1 - std::min(first, last + 1);
        const float columns_that_fit =
            std::max(log_preview_rect_.width() / (18 * theme_.scale), 1.0F);
        shown_entry_count_ = std::min(count, static_cast<raft::Index>(columns_that_fit));
        entry_width_ = std::min(
            log_preview_rect_.width() / std::max(static_cast<float>(shown_entry_count_), 1.0F),
            (parsed().has_only_terms ? 34 : 52) * theme_.scale);
        first_shown_index_ = first + count - shown_entry_count_;
        for (const sim::TableError& error : parsed().errors) {
            if (error.entry_position)
                first_shown_index_ =
                    std::min(first_shown_index_,
                             parsed().servers[*error.row].first_index + *error.entry_position);
        }
        if (marked_rules().empty()) return;
        for (const sim::BrokenRule::Place& place : marked_rules().front().places) {
            if (place.field == RuleField::kEntry && place.index >= first)
                first_shown_index_ = std::min(first_shown_index_, place.index);
        }
    }

    [[nodiscard]] float EntryX(raft::Index index) const {
        return log_preview_rect_.min.x +
               static_cast<float>(index - first_shown_index_) * entry_width_;
    }

    [[nodiscard]] bool BreaksRule(std::size_t row, RuleField field, raft::Index index = 0) const {
        const sim::BrokenRule::Place place{NodeAt(row), field, index};
        return std::ranges::any_of(marked_rules(), [&](const sim::BrokenRule& rule) {
            return std::ranges::count(rule.places, place) > 0;
        });
    }

    [[nodiscard]] bool IsMarked(std::size_t row, TableColumn column) const {
        return (column == TableColumn::kTerm && BreaksRule(row, RuleField::kTerm)) ||
               (column == TableColumn::kVote && BreaksRule(row, RuleField::kVote)) ||
               (column == TableColumn::kCommit && BreaksRule(row, RuleField::kCommit)) ||
               std::ranges::any_of(parsed().errors, [&](const sim::TableError& error) {
                   return error.row == row && error.column == column;
               });
    }

    void DrawIndexRow(float y) const {
        ImguiCanvas canvas = WindowCanvas(view_);
        const TextStyle style{theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular,
                              Align::kCenter};
        const float label_width =
            canvas.MeasureText(std::to_string(first_shown_index_ + shown_entry_count_), style).x;
        const auto stride =
            static_cast<raft::Index>((label_width + theme_.spacing.hairline) / entry_width_) + 1;
        for (raft::Index index = first_shown_index_;
             index < first_shown_index_ + shown_entry_count_; index += stride) {
            canvas.Text({std::max(EntryX(index) + entry_width_ / 2,
                                  log_preview_rect_.min.x + label_width / 2),
                         y},
                        std::to_string(index), style);
        }
    }

    [[nodiscard]] EntryFate FateOf(raft::EntryId entry) const {
        if (reconstruction_ == nullptr) return EntryFate::kUnknown;
        const auto& fates = reconstruction_->entries().fates;
        return fates.contains(entry) ? fates.at(entry) : EntryFate::kUnknown;
    }

    void DrawFate(Canvas& canvas, EntryFate fate, const Rect& box) const {
        if (fate == EntryFate::kUnknown) return;
        const bool is_safe = fate == EntryFate::kSafe;
        const float radius = 6 * theme_.scale;
        const Vec2 center = Vec2{box.max.x, box.min.y} + Vec2{-radius, radius} * 0.5F;
        if (fate == EntryFate::kOpen) {
            canvas.Disc(center, radius, theme_.text);
            return canvas.Disc(center, radius - theme_.normal_stroke, theme_.panel_fill);
        }
        canvas.Disc(center, radius, is_safe ? theme_.success : theme_.alarm);
        DrawIcon(canvas, is_safe ? Icon::kCheck : Icon::kCross, center, 1.5F * radius,
                 theme_.panel_fill);
    }

    // Draws the log of `row` as the editor has understood it.
    void DrawPicture(std::size_t row, float top) const {
        ImguiCanvas canvas = WindowCanvas(view_);
        const sim::GivenServer& given = parsed().servers[row];
        for (raft::Index index = first_shown_index_;
             index < first_shown_index_ + shown_entry_count_; ++index) {
            const Rect box{{EntryX(index) + theme_.normal_stroke, top},
                           {EntryX(index + 1) - theme_.normal_stroke, top + control_height_}};
            const bool has_parse_error =
                std::ranges::any_of(parsed().errors, [&](const sim::TableError& error) {
                    return error.row == row && error.entry_position == index - given.first_index;
                });
            if (const raft::Entry* const entry = given.At(index)) {
                DrawPlainEntry(canvas, theme_, entry->term,
                               entry->is_noop() ? "" : CellOf(view_, *entry).label, box);
                DrawFate(canvas, FateOf({entry->term, index}), box);
            }
            if (has_parse_error) {
                canvas.Text(
                    box.center(), "?",
                    {theme_.alarm, theme_.font_size.large, FontKind::kSemiBold, Align::kCenter});
            }
            if (has_parse_error || BreaksRule(row, RuleField::kEntry, index))
                canvas.StrokeRect(box, theme_.corner_radius_small,
                                  {theme_.alarm, theme_.thick_stroke});
            if (index != given.commit) continue;
            canvas.FillRect({{box.max.x, top}, {box.max.x + 2 * theme_.normal_stroke, box.max.y}},
                            0, theme_.text);
        }
    }

    // Returns what a blank cell stands for.
    [[nodiscard]] std::string Hint(std::size_t row, TableColumn column) const {
        if (row == parsed().servers.size())
            return column == TableColumn::kLog ? view_.Say(_("Type here to add a server")) : "+";
        const sim::GivenServer& given = parsed().servers[row];
        switch (column) {
            case TableColumn::kName:
                return parsed().names[row];
            case TableColumn::kLog:
                if (given.first_index <= 1) return view_.Say(_("empty log"));
                return view_.translator.Say(_("ends at index {index}"),
                                            {{"index", std::to_string(given.first_index - 1)}});
            case TableColumn::kTerm:
                return std::to_string(given.term);
            case TableColumn::kVote:
                return given.vote ? parsed().names[raft::Number(*given.vote) - 1] : "-";
            case TableColumn::kCommit:
                break;
        }
        return std::to_string(given.commit);
    }

    [[nodiscard]] Rect ItemRect(EditorItem item, float top) const {
        const Rect& rect = item_rects_.at(static_cast<std::size_t>(item));
        return {rect.min + Vec2{0, top}, rect.max + Vec2{0, top}};
    }

    void DrawCell(std::size_t row, TableColumn column, sim::TableRow& cells, float top) {
        const auto item = static_cast<EditorItem>(column);
        const Rect rect = ItemRect(item, top);
        const bool too_long = edits_disks_ && column == TableColumn::kLog &&
                              IsTooLongToEdit(view_.cluster.servers()[row]);
        if (!too_long && !(edits_disks_ && column == TableColumn::kName))
            return Field({item, row}, rect, cells[column], Hint(row, column),
                         IsMarked(row, column));
        ImguiCanvas canvas = WindowCanvas(view_);
        DrawEllipsized(canvas, {rect.min.x, rect.center().y},
                       too_long ? view_.Say(_("Too long to edit here")) : cells[column],
                       {theme_.text, theme_.font_size.body, FontKind::kSemiBold}, rect.width());
    }

    void DrawRow(std::size_t row, float top) {
        sim::TableRow& cells = table_.rows[row];
        for (const TableColumn column :
             {TableColumn::kName, TableColumn::kLog, TableColumn::kTerm, TableColumn::kVote})
            DrawCell(row, column, cells, top);
        DrawPicture(row, top + log_preview_rect_.min.y);
        if (edits_disks_) return;
        DrawCell(row, TableColumn::kCommit, cells, top);
        using raft::Role;
        const bool is_follower = cells.role == Role::kFollower;
        const bool is_leader = cells.role == Role::kLeader;
        const Rect role_rect = ItemRect(EditorItem::kRole, top);
        if (Button({EditorItem::kRole, row}, role_rect, view_.Say(RoleTitle(cells.role)),
                   {.is_on = !is_follower}))
            cells.role = is_follower ? Role::kLeader
                         : is_leader ? Role::kCandidate
                                     : Role::kFollower;
        TooltipForLastItem(view_, view_.Say(_("Switch between follower, leader and candidate.")));
        if (BreaksRule(row, RuleField::kRole)) Outline(role_rect, theme_.alarm);
        if (Button({EditorItem::kRemove, row}, ItemRect(EditorItem::kRemove, top), "",
                   {.borderless = true, .enabled = table_.rows.size() > 1})) {
            pending_table_ = table_;
            pending_table_->rows.erase(pending_table_->rows.begin() +
                                       static_cast<std::ptrdiff_t>(row));
        }
        TooltipForLastItem(view_, view_.Say(_("Remove this server")));
    }

    // Draws the headings and rows from `y` down. Returns the y below them.
    float DrawTable(float y) {
        ImguiCanvas canvas = WindowCanvas(view_);
        const float heading_height = theme_.font_size.small * 1.5F;
        for (std::size_t i = 0; i < kColumnTitles.size(); ++i) {
            if (item_rects_.at(i).width() <= 0 || item_rects_.at(i).min.y > 0) continue;
            DrawEllipsized(
                canvas, {item_rects_.at(i).min.x + theme_.spacing.hairline, y + heading_height / 2},
                view_.Say(kColumnTitles.at(i)),
                {theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold},
                item_rects_.at(i).width() + theme_.spacing.hairline);
        }
        if (!is_narrow_) DrawIndexRow(y + heading_height / 2);
        y += heading_height;
        const std::size_t row_count = table_.rows.size();
        for (std::size_t row = 0; row < row_count; ++row) {
            DrawRow(row, y);
            const bool shows_log_preview = !is_narrow_ || !parsed().servers[row].log.empty();
            y += (shows_log_preview ? log_preview_rect_ : item_rects_[1]).max.y +
                 theme_.spacing.tight;
            if (is_narrow_ && shows_log_preview) DrawIndexRow(y + theme_.spacing.tight);
            if (is_narrow_) y += shows_log_preview ? theme_.spacing.huge : theme_.spacing.medium;
        }
        if (edits_disks_ || row_count == sim::kTableRowsMax) return y;
        sim::TableRow new_row;
        DrawCell(row_count, TableColumn::kName, new_row, y);
        DrawCell(row_count, TableColumn::kLog, new_row, y);
        if (new_row != sim::TableRow()) table_.rows.push_back(std::move(new_row));
        return y + item_rects_[1].max.y;
    }

    void DrawBody(const Rect& area) {
        BeginPanel("###state-table", area, theme_.panel_fill, true);
        const Vec2 corner =
            FromImgui(ImGui::GetCursorScreenPos()) + Vec2{theme_.spacing.hairline, 0};
        const float right = area.max.x - ImGui::GetStyle().ScrollbarSize - theme_.spacing.hairline;
        TextColumn column{view_, corner, right - corner.x, theme_.spacing.small};
        if (edits_disks_) {
            column.AddMutedParagraph(view_.Say(
                _("A log is a list of entries such as 1:x=1 2, and begins after the snapshot. "
                  "A changed server is paused, and loses its role, its commitIndex and "
                  "anything not yet written or sent.")));
        } else if (!has_key()) {  // The key needs the room.
            column.AddMutedParagraph(view_.Say(
                _("Type each log as its terms, such as 1 1 2, or with commands: 1:add 2:mov. "
                  "Write _ for a hole. Enter goes to the next row. You can also paste a whole "
                  "table. Gray values are filled in for you.")));
            column.AddMutedParagraph(view_.Say(
                _("To ask a question about this state, run or show it, then choose \"Add a "
                  "caption, note or question\" in the menu.")));
        }
        float y = column.cursor.y;
        if (!edits_disks_)
            y = DrawTools({column.cursor, {right, y + control_height_}}) + theme_.spacing.small;
        LayOutRow(corner.x, right);
        LayOutEntries();
        y = DrawTable(y);
        state_.body_height = y - corner.y + theme_.spacing.medium;
        ImGui::SetCursorScreenPos({corner.x, y});
        ImGui::Dummy({1, theme_.spacing.tight});
        EndPanel();
        if (pending_table_) Replace(std::move(*pending_table_));
    }

    // ---- Below the table ----

    [[nodiscard]] std::vector<VerdictLine> Verdict() const {
        std::vector<VerdictLine> lines;
        const raft::Language language = view_.ui.language;
        const auto add = [&](const raft::LocalizedText& topic, const raft::LocalizedText& text) {
            const auto line =
                raft::FormatText(_("{topic}: {text}"), {{"topic", topic}, {"text", text}});
            lines.push_back({line.In(language), FontKind::kRegular, theme_.text});
        };
        const auto add_heading = [&](const MsgId& text, Color color) {
            lines.push_back({view_.Say(text), FontKind::kSemiBold, color});
        };
        if (!parsed().errors.empty()) add_heading(_("Correct the marked cells."), theme_.alarm);
        constexpr std::size_t kErrorsShown = 8;
        for (const sim::TableError& error : parsed().errors) {
            if (lines.size() > kErrorsShown) break;
            add(error.row ? raft::LocalizedText(parsed().names[*error.row]) : _("First index"),
                error.message);
        }
        if (!lines.empty()) return lines;
        if (edits_disks_) {
            const std::string edits = raft::Join(state_.edit_commands, "; ", sim::Print);
            if (edits.empty()) return {{view_.Say(_("No changes yet.")), {}, theme_.text_muted}};
            return {{edits, FontKind::kMono, theme_.text}};
        }
        if (reconstruction_ != nullptr) {
            lines = KeyLines();
            if (reconstruction_->entries().fates.empty()) return lines;
            lines.push_back(
                {view_.Say(_(
                     "In the table, a check mark means safe, a circle open, and a cross doomed.")),
                 {},
                 theme_.text_muted});
            return lines;
        }
        const bool is_impossible = !marked_rules().empty();
        add_heading(is_impossible
                        ? _("This state is impossible in a cluster of only these servers. It can "
                            "be drawn, but not run.")
                        : _("This state breaks none of the rules that the editor checks."),
                    is_impossible ? theme_.alarm : theme_.text);
        for (const sim::BrokenRule& rule : marked_rules())
            add(rule.rule_name, raft::LocalizedText(WithTableNames(rule.explanation)));
        lines.push_back(
            {view_.Say(
                 is_impossible
                     ? _("Choose Answer key to find out whether more servers make it possible.")
                     : _("Choose Answer key to find out whether these logs can occur, who can be "
                         "elected, "
                         "and which entries are safe.")),
             {},
             theme_.text_muted});
        return lines;
    }

    [[nodiscard]] std::string WithTableNames(const raft::LocalizedText& text) const {
        return Translator(view_.ui.language, false, &parsed().names)
            .Relabel(text.In(view_.ui.language));
    }

    // Returns the numbered questions, each followed by its answer.
    [[nodiscard]] std::vector<VerdictLine> KeyLines() const {
        std::vector<VerdictLine> lines;
        const std::vector<raft::verify::KeySection> sections = reconstruction_->Sections();
        for (std::size_t i = 0; i < sections.size(); ++i) {
            lines.push_back(
                {.text = std::to_string(i + 1) + ". " + view_.Say(sections[i].question),
                 .font = FontKind::kSemiBold,
                 .color = theme_.accent,
                 .begins_column = i == (reconstruction_->entries().fates.empty() ? 1 : 2)});
            for (const raft::verify::KeySection::Paragraph& paragraph : sections[i].paragraphs) {
                lines.push_back({WithTableNames(paragraph.text), FontKind::kRegular,
                                 paragraph.is_assumption ? theme_.text_muted : theme_.text,
                                 paragraph.story});
                // The history has its button below the key.
                if (i > 0 && paragraph.story != nullptr) lines.back().button = EditorItem::kPlayRun;
            }
        }
        VerdictLine& summary = lines[1];
        summary.font = FontKind::kSemiBold;
        if (table_.rows.size() == 2 && !reconstruction_->added_servers().empty()) {
            summary.button = EditorItem::kAddServer;
        } else if (!marked_rules().empty()) {
            summary.color = theme_.alarm;
        }
        return lines;
    }

    // Warnings come first, because the verdict is only about what was pasted.
    [[nodiscard]] std::vector<VerdictLine> WithPasteReport(std::vector<VerdictLine> verdict) const {
        if (!draft_.paste_report) return verdict;
        const sim::PasteReport& report = *draft_.paste_report;
        const std::string summary = report.summary.In(view_.ui.language);
        if (report.warnings.empty()) {
            verdict.push_back({summary, FontKind::kRegular, theme_.text_muted});
            return verdict;
        }
        std::vector<VerdictLine> lines{{summary, FontKind::kSemiBold, theme_.alarm}};
        for (const raft::LocalizedText& warning : report.warnings)
            lines.push_back({warning.In(view_.ui.language), FontKind::kRegular, theme_.text});
        lines.insert(lines.end(), verdict.begin(), verdict.end());
        return lines;
    }

    // Returns the rectangle of each line, relative to the corner of the verdict's `area`.
    [[nodiscard]] std::vector<Rect> LayOutVerdict(const std::vector<VerdictLine>& lines,
                                                  const Rect& area) const {
        const float margin = theme_.spacing.medium;
        const bool has_two_columns = area.width() > 1000 * theme_.scale &&
                                     std::ranges::any_of(lines, &VerdictLine::begins_column);
        const float width = (area.width() - margin) / (has_two_columns ? 2 : 1) - margin -
                            ImGui::GetStyle().ScrollbarSize;
        const float top = theme_.spacing.small + theme_.spacing.hairline;
        std::vector<Rect> rects;
        Vec2 corner{margin, top};
        for (const VerdictLine& line : lines) {
            if (line.color == theme_.accent && !rects.empty()) corner.y += theme_.spacing.small;
            if (has_two_columns && line.begins_column) corner = {area.width() / 2, top};
            const float height = WrappedHeight(view_, line.text, line.font, TextSize(line), width) +
                                 (line.button ? control_height_ : 0);
            rects.push_back({corner, corner + Vec2{width, height}});
            corner.y += height + theme_.spacing.tight;
        }
        return rects;
    }

    [[nodiscard]] float TextSize(const VerdictLine& line) const {
        if (line.color == theme_.text_muted) return theme_.font_size.small;
        return has_key() && !is_narrow_ ? theme_.font_size.large : theme_.font_size.body;
    }

    [[nodiscard]] float BottomOf(const std::vector<Rect>& rects) const {
        const auto bottom = [](const Rect& rect) { return rect.max.y; };
        return bottom(std::ranges::max(rects, {}, bottom)) + theme_.spacing.small;
    }

    // A long verdict takes the part of `area` that the table leaves, or else scrolls. A key
    // directly follows the table, even if it is short.
    [[nodiscard]] float VerdictHeight(const std::vector<VerdictLine>& lines,
                                      const Rect& area) const {
        const float share = reconstruction_ != nullptr ? 0.45F : 0.3F;
        const float room = area.height() - state_.body_height - 2 * theme_.spacing.small;
        const float height = std::max({area.height() * share, room, 1.0F});
        return has_key() ? height : std::min(height, BottomOf(LayOutVerdict(lines, area)));
    }

    void DrawVerdict(const std::vector<VerdictLine>& lines, const Rect& area) {
        const bool is_error = lines.front().color == theme_.alarm;
        BeginPanel("###state-verdict", area, is_error ? theme_.alarm_soft : theme_.stage_fill,
                   true);
        const Vec2 corner = FromImgui(ImGui::GetCursorScreenPos());
        const std::vector<Rect> rects = LayOutVerdict(lines, area);
        for (std::size_t i = 0, run_count = 0; i < lines.size(); ++i) {
            const VerdictLine& line = lines[i];
            const Rect rect{corner + rects[i].min, corner + rects[i].max};
            DrawWrappedText(view_, rect.min, line.text, line.font, TextSize(line), line.color,
                            rect.width());
            if (!line.button) continue;
            Rect free_area{{rect.min.x, rect.max.y - control_height_ + theme_.spacing.tight},
                           rect.max};
            if (line.button == EditorItem::kAddServer) {
                if (NextButton(*line.button, free_area, _("Add the third server"), {}))
                    AddThirdServer();
            } else if (NextButton(*line.button, free_area, _("Play this run"), {}, run_count++)) {
                Play(*line.run);
            }
        }
        ImGui::SetCursorScreenPos(
            ToImgui(corner + Vec2{0, BottomOf(rects) - theme_.spacing.tight}));
        ImGui::Dummy({0, 0});
        EndPanel();
    }

    void DrawAnswerKeyButton(Rect& free_area) {
        const bool has_story = HasAnswer(Reconstruction::Answer::kReachable);
        const MsgId label = has_story        ? _("Play the history")
                            : is_searching() ? _("Cancel")
                                             : _("Answer key");
        const bool pressed = NextButton(EditorItem::kAnswerKey, free_area, label,
                                        {.primary = has_story, .enabled = ready()});
        TooltipForLastItem(view_,
                           view_.Say(has_story ? _("Find out how this state could have arisen.")
                                               : _("Tells whether these logs can occur, who can be "
                                                   "elected, and which entries are safe.")));
        if (!pressed) return;
        if (is_searching()) return view_.PostIntent(CancelReconstruction{});
        if (!has_story) return StartSearch();
        Play(reconstruction_->history());
    }

    void DrawCopyButtons(Rect& free_area) {
        if (NextButton(EditorItem::kCopyKey, free_area, _("Copy the key"), {})) CopyKey();
        if (!NextButton(EditorItem::kCopyQuestion, free_area, _("Copy for an exam"), {})) return;
        Copy(sim::QuestionScriptOfTable(parsed()),
             _("A script was copied. Save it as table.raft, and run: raftarium exam table.raft "
               "--count 0 -o exam.pdf"));
    }

    void DrawOptimizeButton(Rect& free_area) {
        if (NextButton(EditorItem::kOptimize, free_area,
                       state_.is_optimized ? _("Optimizations: on") : _("Optimizations: off"),
                       {.is_on = state_.is_optimized, .borderless = true}))
            state_.is_optimized = !state_.is_optimized;
        TooltipForLastItem(view_,
                           view_.Say(_("Run with no-op entries and fast backoff. If off, the "
                                       "servers follow Figure 2 of the paper.")));
    }

    void DrawButtons(const Rect& area) {
        Rect free_area{area.min, {area.max.x, area.min.y + control_height_}};
        if (!edits_disks_) DrawAnswerKeyButton(free_area);
        const auto begin_row_if_narrow = [&] {
            const float top = free_area.max.y + theme_.spacing.small;
            if (is_narrow_) free_area = {{area.min.x, top}, {area.max.x, top + control_height_}};
        };
        if (!edits_disks_ && is_narrow_) DrawOptimizeButton(free_area);
        if (!edits_disks_) begin_row_if_narrow();
        if (has_key()) {
            DrawCopyButtons(free_area);
            begin_row_if_narrow();
        }
        const ButtonStyle style{.enabled = ready()};
        const MsgId run_label = edits_disks_                    ? _("Apply")
                                : parsed().broken_rules.empty() ? _("Run", "a state")
                                                                : _("Show", "a drawing");
        if (NextButton(EditorItem::kRun, free_area, run_label,
                       {.primary = ready() && !HasAnswer(Reconstruction::Answer::kReachable),
                        .enabled = ready()}))
            Run();
        TooltipForLastItem(view_, "Ctrl Enter");
        if (!edits_disks_ &&
            NextButton(EditorItem::kFigure, free_area, _("Export a figure"), style)) {
            view_.PostIntent(OpenState{TableScript()});
            state_.is_export_pending = view_.ui.needs_another_frame = true;
        }
        if (!edits_disks_ && NextButton(EditorItem::kLink, free_area, _("Copy link"), style)) {
            PutOnStage(view_.ui,
                       parsed().broken_rules.empty() ? ViewById("ring") : ViewById("logs"));
            view_.PostIntent(OpenState{TableScript()});
            view_.PostIntent(CopyLink{});
            view_.PostIntent(Return{});
        }
        if (edits_disks_ && NextButton(EditorItem::kClose, free_area, _("Cancel"), {})) Close();
    }

    [[nodiscard]] const sim::ParsedTable& parsed() const { return draft_.parsed; }

    const View& view_;
    const Theme& theme_;
    EditorState& state_;
    const bool edits_disks_;  // The table edits the current cluster's disks.
    EditorDraft& draft_;
    sim::StateTable& table_;
    const float control_height_ = 32 * theme_.scale;  // The height of a field or button.
    bool is_narrow_ = false;     // A row takes three lines: fields, log and picture.
    bool accepts_keys_ = false;  // Cleared once a key has pressed a button.
    const Reconstruction* reconstruction_ = nullptr;  // Null unless it is of the present table.
    std::optional<sim::StateTable> pending_table_{};  // Takes effect once the table is drawn.

    std::array<Rect, kItemsPerRow> item_rects_{};
    Rect log_preview_rect_{};
    raft::Index first_shown_index_ = 1;
    raft::Index shown_entry_count_ = 0;
    float entry_width_ = 1;
};

}  // namespace

void OpenPendingTableExport(const View& view) {
    if (view.ViewState<EditorState>().is_export_pending) StateEditorPage(view).OpenPendingFigure();
}

void DrawStateEditor(const View& view, const Rect& area) {
    if (view.ui.page == Page::kDiskEditor &&
        view.ui.edited_disk_slot >= view.cluster.servers().size())
        return view.ui.Open(Page::kSession);
    StateEditorPage(view).Draw(area);
}

}  // namespace render::views
