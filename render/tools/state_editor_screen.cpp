// The state editor: a table with a row for each server. It either describes a new cluster, or edits
// the disks of the current one. raft/verify/reconstruct/state_table.h gives the table its meaning.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/types/enum_names.h"
#include "raft/sim/types/print.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "raft/verify/reconstruct/state_table.h"
#include "raft/verify/reconstruct/table_paste.h"
#include "render/actions/actions.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/shapes.h"
#include "render/state/form.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"
#include "render/tools/tools.h"
#include "render/widgets/icons.h"

namespace render::views {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;
namespace verify = raft::verify;
using raft::verify::EntryFate;
using raft::verify::KeySection;
using raft::verify::Reconstruction;
using verify::TableColumn;
using RuleField = sim::BrokenRule::Place::Field;

constexpr std::array<MsgId, verify::kTableColumnCount> kColumnTitles{
    _("Server"), _("Log"), _("Term"), _("Vote"), _("Commit", "a column with commitIndex")};

const MsgId& ColumnTitle(TableColumn column) {
    return kColumnTitles.at(static_cast<std::size_t>(column));
}

struct EditorCell {
    std::size_t row = 0;
    TableColumn column = TableColumn::kLog;

    bool operator==(const EditorCell&) const = default;
};

// The leader of term 2 has not yet replaced an entry that S3 has from term 1.
verify::StateTable ExampleTable() {
    verify::StateTable table{.rows = {}};
    for (const char* const log : {"1 1 2 2", "1 1 2", "1 1 1"})
        table.rows.emplace_back()[TableColumn::kLog] = log;
    return table;
}

constexpr const char* kSavedAsDown = "down";  // In place of the role.

// Returns `table` as `Settings::state_editor_cells`.
std::vector<std::string> SavedCellsOf(const verify::StateTable& table) {
    if (table == ExampleTable()) return {};
    std::vector<std::string> cells{table.first_index};
    for (const verify::TableRow& row : table.rows) {
        cells.insert(cells.end(), row.cells.begin(), row.cells.end());
        cells.emplace_back(row.is_down ? kSavedAsDown : sim::NameOf(row.role));
    }
    return cells;
}

// The inverse of `SavedCellsOf`. Ignores an incomplete row, and rows beyond the limit.
verify::StateTable TableOfSavedCells(const std::vector<std::string>& cells) {
    constexpr std::size_t kCellsPerRow = verify::kTableColumnCount + 1;
    if (cells.size() <= kCellsPerRow) return ExampleTable();
    auto next = cells.begin();
    verify::StateTable table{.first_index = *next++};
    table.rows.resize(std::min((cells.size() - 1) / kCellsPerRow, verify::kTableRowsMax));
    for (verify::TableRow& row : table.rows) {
        for (std::string& cell : row.cells) cell = *next++;
        for (const raft::Role role : {raft::Role::kCandidate, raft::Role::kLeader}) {
            if (*next == sim::NameOf(role)) row.role = role;
        }
        row.is_down = *next++ == kSavedAsDown;
    }
    return table;
}

// A table, and what follows from it.
struct EditorDraft {
    verify::StateTable table{};
    // Before the last paste, removal, load or clearing.
    std::optional<verify::StateTable> undo_table{};
    std::optional<verify::PasteResult> last_paste{};  // Until the next of those, or Run.
    std::optional<verify::StateTable> last_parsed_table{};
    verify::ParsedTable parsed{};
};

struct EditorState {
    EditorDraft cluster_draft{};  // Kept while the screen is closed.
    EditorDraft disk_draft{};
    Slot first_disk_slot = 0;            // The server at which the disk editor begins.
    verify::StateTable on_disk_table{};  // What the disks hold.
    // The commands that turn that into `disk_draft.table`.
    std::vector<sim::Command> edit_commands{};

    std::optional<verify::StateTable> loaded_table{};  // Of the open cluster, as last loaded.
    raft::verify::TableOrigin loaded_origin{};
    std::optional<verify::StateTable> reconstructed_table{};  // Of `AnalysisJobs::reconstruction`.
    bool is_optimized = false;                                // See `verify::ScriptOfTable`.

    std::optional<EditorCell> focus{};  // The cell that has the caret, or is about to get it.
    bool is_focus_pending = false;      // `focus` has yet to take the keyboard.
    bool scrolls_to_key = false;        // Once the search is done.
    int field_id_generation = 0;        // Changes the fields' ids, so that they reload their text.
    int last_drawn_frame = -2;          // The number of the last frame that showed the screen.
    bool is_export_pending = false;     // Open the export dialog, now that the state is open.
};

MsgId RoleTitleOfRow(const verify::TableRow& row) {
    if (row.is_down) return _("Crashed");
    if (row.role == raft::Role::kFollower) return _("Follower");
    return row.role == raft::Role::kLeader ? _("Leader") : _("Candidate");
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
    return log.last_index() - log.base().index > verify::kTableEntriesMax;
}

verify::StateTable TableOfDisks(const View& view) {
    verify::StateTable table{.rows = {}};
    for (const sim::Server& server : view.cluster.servers()) {
        const raft::DiskState& disk = server.disk().durable();
        const bool has_vote =
            disk.hard_state.voted_for && view.cluster.Has(*disk.hard_state.voted_for);
        table.rows.push_back(
            {{view.translator.Server(server.id()),
              IsTooLongToEdit(server) ? "" : verify::LogCellText(disk.log),
              std::to_string(disk.hard_state.term),
              has_vote ? view.translator.Server(*disk.hard_state.voted_for) : "-"}});
    }
    return table;
}

// Sets `state.edit_commands`, and tries them on a copy of the cluster.
void PlanDiskEdits(const View& view, EditorState& state) {
    verify::ParsedTable& parsed = state.disk_draft.parsed;
    parsed.broken_rules.clear();
    std::erase_if(parsed.errors, [](const verify::TableError& error) {
        return error.column == TableColumn::kName;
    });
    state.edit_commands.clear();
    sim::Cluster trial_cluster = view.cluster;
    trial_cluster.SetRecording(false);
    for (std::size_t row = 0; row < parsed.servers.size(); ++row) {
        const sim::Server& server = view.cluster.servers()[row];
        sim::GivenServer& given = parsed.servers[row];
        std::vector<verify::TableError> ignored_errors;
        given.log = verify::ParseLogCell(state.disk_draft.table, row, ignored_errors);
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

// ---- The screen ----

raft::LocalizedText Labeled(const FormText& topic, const raft::LocalizedText& text) {
    return raft::FormatText(_("{topic}: {text}"),
                            {{"topic", raft::LocalizedText(topic)}, {"text", text}});
}

class StateEditorScreen {
  public:
    explicit StateEditorScreen(const View& view)
        : view_(view),
          theme_(view.theme),
          state_(view.ViewState<EditorState>()),
          edits_disks_(view.screen() == Screen::kDiskEditor),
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

    void Draw(const Rect& area) {
        const bool is_opening =
            std::exchange(state_.last_drawn_frame, ImGui::GetFrameCount()) !=
                ImGui::GetFrameCount() - 1 ||
            (edits_disks_ && table_.rows.size() != view_.cluster.servers().size());
        is_narrow_ = area.width() < 800 * theme_.scale;
        if (!draft_.last_parsed_table && !edits_disks_)
            table_ = TableOfSavedCells(view_.ui.settings.state_editor_cells);
        if (is_opening) Open();
        // Only edits are saved: a drawing that `Open` has loaded must give way to the next one.
        const verify::StateTable unedited_table = table_;
        if (!is_opening && view_.ui.dialogs.empty()) HandleEditorKeys();
        Parse();
        FollowReconstruction();
        if (!state_.is_focus_pending) state_.focus.reset();  // The field that has it sets it again.
        focus_request_ =
            std::exchange(state_.is_focus_pending, false) ? state_.focus : std::nullopt;
        ShowForm(view_, {"state-editor", area}, [&](Form& form) { Describe(form); });
        if (pastes_ || view_.ViewState<HtmlPage>().input.key == kPastedTableKey) Paste();
        if (new_row_ != verify::TableRow()) table_.rows.push_back(new_row_);
        if (pending_table_) Replace(*pending_table_);
        if (adds_third_server_) AddThirdServer();
        if (!edits_disks_ && table_ != unedited_table)
            view_.ui.settings.state_editor_cells = SavedCellsOf(table_);
        if (draft_.last_parsed_table != table_ || is_searching())
            view_.ui.needs_another_frame = true;
    }

  private:
    // ---- Actions ----

    void Open() {
        if (edits_disks_) {
            draft_ = {.table = state_.on_disk_table = TableOfDisks(view_)};
        } else if (view_.cluster.is_draw_only() && (table_ == verify::StateTable() ||
                                                    view_.ui.settings.state_editor_cells.empty())) {
            table_ = verify::TableOf(view_.cluster, DisplayNames(view_)).value_or(table_);
        }
        ReloadFields({.row = edits_disks_ ? state_.first_disk_slot : 0});
    }

    void ReloadFields(EditorCell focus) {
        state_.field_id_generation += 1;
        state_.focus = focus;
        state_.is_focus_pending = !is_narrow_;  // An on-screen keyboard would cover the screen.
        view_.ui.needs_another_frame = true;
    }

    void Close() const { view_.PostIntent(Return{}); }

    void Parse() {
        if (draft_.last_parsed_table == table_) return;
        draft_.last_parsed_table = table_;
        draft_.parsed = verify::ParseTable(table_);
        if (edits_disks_) PlanDiskEdits(view_, state_);
    }

    // Replaces the whole table, in a way that Undo reverses.
    void Replace(verify::StateTable table) {
        if (table != table_) draft_.undo_table = std::exchange(table_, std::move(table));
        draft_.last_paste.reset();
        EditorCell focus = state_.focus.value_or(EditorCell());
        focus.row = std::min(focus.row, table_.rows.size() - 1);
        ReloadFields(focus);
    }

    void LoadCluster() {
        pending_table_ = verify::TableOf(view_.cluster, DisplayNames(view_));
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
            if (candidacy.wins) winners.push_back(candidacy.candidate);
        }
        std::ranges::sort(winners);
        if (winners.empty()) return;
        view_.ui.toast_text += " " + view_.translator.Say(raft::FormatText(
                                         _("Judged by their logs, {servers} can win an election."),
                                         {{"servers", explain::ListOfServers(winners)}}));
    }

    void AddThirdServer() {
        const sim::GivenServer& added = reconstruction_->added_servers().front();
        verify::StateTable table = table_;
        verify::TableRow& new_row = table.rows.emplace_back();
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
            const verify::TableRow& cells = table_.rows[row];
            text += parsed().names[row] + ": [" + cells[TableColumn::kLog] + "]";
            for (auto i = static_cast<std::size_t>(TableColumn::kTerm);
                 i < verify::kTableColumnCount; ++i) {
                if (!cells.cells.at(i).empty())
                    text.append(", ")
                        .append(view_.Say(kColumnTitles.at(i)))
                        .append(" ")
                        .append(cells.cells.at(i));
            }
            if (cells.role != raft::Role::kFollower || cells.is_down)
                text.append(", ").append(view_.Say(RoleTitleOfRow(cells)));
            text += "\n";
        }
        if (!table_.first_index.empty())
            text.append(view_.Say(_("First index"))).append(": " + table_.first_index + "\n");
        const std::vector<KeySection> sections = reconstruction_->Sections();
        for (std::size_t i = 0; i < sections.size(); ++i) {
            text += "\n" + NumberedQuestion(sections, i) + "\n";
            for (const KeySection::Paragraph& paragraph : sections[i].paragraphs) {
                text += WithTableNames(paragraph.text) + "\n";
                if (paragraph.story == nullptr) continue;
                for (const raft::LocalizedText& step : paragraph.story->steps)
                    text += "  - " + WithTableNames(step) + "\n";
            }
        }
        ImGui::SetClipboardText(text.c_str());
        view_.ui.toast_text = view_.Say(_("The table and its key were copied as text."));
    }

    void StartSearch() {
        Parse();
        if (!ready()) return;
        state_.reconstructed_table = table_;
        state_.scrolls_to_key = true;
        const auto origin = state_.loaded_table == table_ ? state_.loaded_origin
                                                          : raft::verify::TableOrigin::kEntered;
        view_.PostIntent(StartReconstruction{parsed().entered, parsed().names, origin});
        view_.ui.needs_another_frame = true;
    }

    // Sets `reconstruction_`, and carries out the command `reconstruct`.
    void FollowReconstruction() {
        if (edits_disks_) return;
        if (view_.ui.pending_intents.Take<ReconstructCluster>()) {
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
        return verify::ScriptOfTable(parsed(), state_.is_optimized);
    }

    [[nodiscard]] bool ready() const {
        return parsed().errors.empty() && (!edits_disks_ || !state_.edit_commands.empty());
    }

    void Run() {
        Parse();
        if (!ready()) return;
        draft_.last_paste.reset();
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

    void ExportFigure() {
        view_.PostIntent(OpenState{TableScript()});
        state_.is_export_pending = view_.ui.needs_another_frame = true;
    }

    void CopyTableLink() const {
        PutOnStage(view_.ui, parsed().broken_rules.empty() ? ViewById("ring") : ViewById("logs"));
        view_.PostIntent(OpenState{TableScript()});
        view_.PostIntent(CopyLink{});
        view_.PostIntent(Return{});
    }

    // ---- The keyboard ----

    [[nodiscard]] bool can_add_row() const {
        return !edits_disks_ && table_.rows.size() < verify::kTableRowsMax;
    }

    [[nodiscard]] bool IsField(EditorCell cell) const {
        const bool is_log = cell.column == TableColumn::kLog;
        const bool is_name = cell.column == TableColumn::kName;
        if (cell.row == table_.rows.size()) return can_add_row() && (is_name || is_log);
        if (cell.row > table_.rows.size()) return false;
        if (!edits_disks_) return true;
        return !is_name && !(is_log && IsTooLongToEdit(view_.cluster.servers()[cell.row]));
    }

    void MoveFocusToRow(std::size_t row) {
        if (!IsField({row, state_.focus->column})) return;
        state_.focus->row = row;
        state_.is_focus_pending = true;
    }

    void HandleEditorKeys() {
        const ImGuiIO& io = ImGui::GetIO();
        if (EnterPressed() && (io.KeyCtrl || (edits_disks_ && state_.focus))) return Run();
        if (state_.focus && (EnterPressed() || ImGui::IsKeyPressed(ImGuiKey_DownArrow)))
            MoveFocusToRow(state_.focus->row + 1);
        if (state_.focus && state_.focus->row > 0 && ImGui::IsKeyPressed(ImGuiKey_UpArrow))
            MoveFocusToRow(state_.focus->row - 1);
        const bool paste_pressed = (io.KeyCtrl && ImGui::IsKeyPressed(ImGuiKey_V, false)) ||
                                   (io.KeyShift && ImGui::IsKeyPressed(ImGuiKey_Insert, false));
        // The text of a single cell is left to its field.
        if (paste_pressed && !edits_disks_ && verify::IsPastedTable(ClipboardText())) Paste();
    }

    static std::string_view ClipboardText() {
        const char* const text = ImGui::GetClipboardText();
        return text != nullptr ? text : "";
    }

    void Paste() {
        const std::string_view text = ClipboardText();
        verify::PasteResult paste = verify::ReadPastedTable(text);
        if (text.empty())
            paste.message =
                _("The clipboard has no text, or cannot be read. Try pasting the table into one of "
                  "the fields.");
        // This reloads the fields, so that a refused text does not go into the one in focus.
        Replace(paste.table.value_or(table_));
        draft_.last_paste = std::move(paste);
    }

    // ---- The pictures of the logs ----

    // Chooses the indexes that the pictures show: all, or else the last ones or the first marked.
    void LayOutEntries(float width) {
        raft::Index first = parsed().servers.front().first_index;
        raft::Index last = 0;
        for (const sim::GivenServer& given : parsed().servers) {
            first = std::min(first, given.first_index);
            last = std::max({last, given.last_index(), given.commit});
        }
        const raft::Index count = last + 1 - std::min(first, last + 1);
        const float columns_that_fit = std::max(width / (18 * theme_.scale), 1.0F);
        shown_entry_count_ = std::min(count, static_cast<raft::Index>(columns_that_fit));
        entry_width_ = std::min(width / std::max(static_cast<float>(shown_entry_count_), 1.0F),
                                (parsed().has_only_terms ? 34 : 52) * theme_.scale);
        first_shown_index_ = first + count - shown_entry_count_;
        for (const verify::TableError& error : parsed().errors) {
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

    [[nodiscard]] float EntryX(const Rect& area, raft::Index index) const {
        return area.min.x + static_cast<float>(index - first_shown_index_) * entry_width_;
    }

    [[nodiscard]] bool BreaksRule(std::size_t row, RuleField field, raft::Index index = 0) const {
        const sim::BrokenRule::Place place{NodeAt(row), field, index};
        return std::ranges::any_of(marked_rules(), [&](const sim::BrokenRule& rule) {
            return std::ranges::count(rule.places, place) > 0;
        });
    }

    void DrawIndexRow(Canvas& canvas, const Rect& area) const {
        const TextStyle style{theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular,
                              Align::kCenter};
        const float label_width =
            canvas.MeasureText(std::to_string(first_shown_index_ + shown_entry_count_), style).x;
        const auto stride =
            static_cast<raft::Index>((label_width + theme_.spacing.hairline) / entry_width_) + 1;
        for (raft::Index index = first_shown_index_;
             index < first_shown_index_ + shown_entry_count_; index += stride) {
            canvas.Text(
                {std::max(EntryX(area, index) + entry_width_ / 2, area.min.x + label_width / 2),
                 area.center().y},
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
    void DrawParsedLog(Canvas& canvas, std::size_t row, const Rect& area) const {
        const sim::GivenServer& given = parsed().servers[row];
        for (raft::Index index = first_shown_index_;
             index < first_shown_index_ + shown_entry_count_; ++index) {
            const Rect box{{EntryX(area, index) + theme_.normal_stroke, area.min.y},
                           {EntryX(area, index + 1) - theme_.normal_stroke, area.max.y}};
            const bool has_parse_error =
                std::ranges::any_of(parsed().errors, [&](const verify::TableError& error) {
                    return error.row == row && error.entry_position == index - given.first_index;
                });
            if (const raft::Entry* const entry = given.At(index)) {
                DrawPlainEntry(canvas, theme_, entry->term, CellOf(view_, *entry).label, box);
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
            canvas.FillRect(
                {{box.max.x, box.min.y}, {box.max.x + 2 * theme_.normal_stroke, box.max.y}}, 0,
                theme_.text);
        }
    }

    void AddIndexPicture(Form& form) const {
        form.Picture(
            {.size = {picture_width_, theme_.font_size.small * 1.5F},
             .draw = [&](Canvas& canvas, const Rect& area) { DrawIndexRow(canvas, area); }});
    }

    void AddLogPicture(Form& form, std::size_t row) const {
        form.Picture({.size = {picture_width_, 28 * theme_.scale},
                      .draw = [this, row](Canvas& canvas, const Rect& area) {
                          DrawParsedLog(canvas, row, area);
                      }});
    }

    // ---- The table ----

    [[nodiscard]] bool IsMarked(std::size_t row, TableColumn column) const {
        // A role is a button, so the server's name is marked in its place.
        return (column == TableColumn::kName && BreaksRule(row, RuleField::kRole)) ||
               (column == TableColumn::kTerm && BreaksRule(row, RuleField::kTerm)) ||
               (column == TableColumn::kVote && BreaksRule(row, RuleField::kVote)) ||
               (column == TableColumn::kCommit && BreaksRule(row, RuleField::kCommit)) ||
               std::ranges::any_of(parsed().errors, [&](const verify::TableError& error) {
                   return error.row == row && error.column == column;
               });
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

    // In unscaled pixels.
    [[nodiscard]] float WidthOf(TableColumn column) const {
        if (column == TableColumn::kLog) return log_width_;
        if (column == TableColumn::kName) return is_narrow_ ? 56 : 84;
        return column == TableColumn::kTerm ? 48 : is_narrow_ ? 56 : 64;
    }

    // The columns after the log.
    [[nodiscard]] std::vector<TableColumn> short_columns() const {
        if (edits_disks_) return {TableColumn::kTerm, TableColumn::kVote};
        return {TableColumn::kTerm, TableColumn::kVote, TableColumn::kCommit};
    }

    // The logs and their pictures share what the other columns and the buttons leave of a line.
    void ChooseWidths(const Form& form) {
        const float line_width = form.room().x / theme_.scale;
        const float shared_width = line_width - (edits_disks_ ? 220 : 456);
        log_width_ = is_narrow_ ? line_width - (edits_disks_ ? 0 : 96) : shared_width * 0.46F;
        picture_width_ = (is_narrow_ ? line_width : shared_width - log_width_) * theme_.scale;
        LayOutEntries(picture_width_);
    }

    void AddHeadings(Form& form) const {
        const ParagraphStyle style{.ink = Ink::kMuted, .is_strong = true, .is_small = true};
        const auto add = [&](TableColumn column) {
            ParagraphStyle column_style = style;
            column_style.width = WidthOf(column);
            form.Paragraph(ColumnTitle(column), column_style);
        };
        add(TableColumn::kName);
        if (!is_narrow_) {
            add(TableColumn::kLog);
            AddIndexPicture(form);
        }
        for (const TableColumn column : short_columns()) add(column);
        form.NewLine();
    }

    void AddCell(Form& form, EditorCell cell) {
        const bool is_new_row = cell.row == table_.rows.size();
        std::string& text = (is_new_row ? new_row_ : table_.rows[cell.row])[cell.column];
        const float width = WidthOf(cell.column);
        if (!IsField(cell)) {
            const bool is_log = cell.column == TableColumn::kLog;
            return form.Paragraph(is_log ? FormText(_("Too long to edit here")) : text,
                                  {.is_strong = true, .width = width});
        }
        const FormText server = is_new_row ? FormText(_("New server")) : parsed().names[cell.row];
        const FieldStyle style{
            .width = width,
            .hint = Hint(cell.row, cell.column),
            .has_error = IsMarked(cell.row, cell.column),
            .takes_focus = focus_request_ == cell,
            .id = FieldId(ColumnTitle(cell.column).english() + (" " + std::to_string(cell.row)))};
        const bool has_focus =
            form.Field(Labeled(server, ColumnTitle(cell.column)), text, style).has_focus;
        if (has_focus && !focus_request_) state_.focus = cell;
    }

    [[nodiscard]] std::string FieldId(const std::string& name) const {
        return name + "/" + std::to_string(state_.field_id_generation);
    }

    void AddRoleButton(Form& form, std::size_t row) {
        using raft::Role;
        if (edits_disks_) return;
        verify::TableRow& cells = table_.rows[row];
        const FormButtonStyle style{
            .is_on = cells.role != Role::kFollower || cells.is_down,
            .tooltip = _("Switch between follower, leader, candidate and crashed."),
            .id = "role " + std::to_string(row)};
        if (!form.Button(RoleTitleOfRow(cells), style)) return;
        if (cells.is_down) {
            cells.is_down = false;
        } else if (cells.role == Role::kCandidate) {
            cells.role = Role::kFollower;
            cells.is_down = true;
        } else {
            cells.role = cells.role == Role::kFollower ? Role::kLeader : Role::kCandidate;
        }
    }

    void AddRemoveButton(Form& form, std::size_t row) {
        if (edits_disks_) return;
        if (!form.Button(_("Remove"), {.is_link = true, .is_enabled = table_.rows.size() > 1}))
            return;
        pending_table_ = table_;
        pending_table_->rows.erase(pending_table_->rows.begin() + static_cast<std::ptrdiff_t>(row));
    }

    void AddWideRow(Form& form, std::size_t row) {
        AddCell(form, {row, TableColumn::kName});
        AddCell(form, {row, TableColumn::kLog});
        AddLogPicture(form, row);
        for (const TableColumn column : short_columns()) AddCell(form, {row, column});
        AddRoleButton(form, row);
        AddRemoveButton(form, row);
    }

    void AddNarrowRow(Form& form, std::size_t row) {
        AddCell(form, {row, TableColumn::kName});
        for (const TableColumn column : short_columns()) AddCell(form, {row, column});
        AddRoleButton(form, row);
        form.NewLine();
        AddCell(form, {row, TableColumn::kLog});
        AddRemoveButton(form, row);
        if (parsed().servers[row].log.empty()) return;
        AddIndexPicture(form);
        AddLogPicture(form, row);
    }

    void AddTable(Form& form) {
        ChooseWidths(form);
        AddHeadings(form);
        for (std::size_t row = 0; row < table_.rows.size(); ++row) {
            is_narrow_ ? AddNarrowRow(form, row) : AddWideRow(form, row);
            form.NewLine();
        }
        if (edits_disks_) return;
        if (can_add_row()) {
            AddCell(form, {table_.rows.size(), TableColumn::kName});
            AddCell(form, {table_.rows.size(), TableColumn::kLog});
        }
        if (form.Button(_("Paste a table"), {.is_link = true})) {
            const auto& request_paste = view_.app_state.request_paste;
            if (request_paste) request_paste();
            pastes_ = !request_paste;
        }
        if (form.Button(_("Clear", "a table"),
                        {.is_link = true, .is_enabled = table_ != verify::StateTable()}))
            pending_table_.emplace();
        if (form.Button(_("Undo"),
                        {.is_link = true,
                         .is_enabled = draft_.undo_table.has_value(),
                         .tooltip = _("Undo the last paste, removal, load or clearing.")}))
            pending_table_ = draft_.undo_table;
    }

    // ---- Below the table ----

    void AddPasteReport(Form& form) const {
        if (!draft_.last_paste) return;
        const verify::PasteResult& paste = *draft_.last_paste;
        form.Paragraph(paste.message,
                       {.ink = paste.table ? Ink::kMuted : Ink::kBad, .is_announced = true});
        if (paste.table) return;
        form.Paragraph(
            _("A table has one server in each row: a name, such as S1, (a) or leader, and then "
              "terms or "
              "term:command. For example:"));
        for (const std::string_view line : raft::SplitAt(verify::kPastedTableExample, '\n'))
            form.Paragraph(std::string(line), {.is_code = true});
    }

    void AddErrors(Form& form) const {
        constexpr std::size_t kErrorsShown = 8;
        form.Paragraph(_("Correct the marked cells."),
                       {.ink = Ink::kBad, .is_strong = true, .is_announced = true});
        for (std::size_t i = 0; i < std::min(parsed().errors.size(), kErrorsShown); ++i) {
            const verify::TableError& error = parsed().errors[i];
            form.Paragraph(
                Labeled(error.row ? FormText(parsed().names[*error.row]) : _("First index"),
                        error.message));
        }
    }

    void AddVerdict(Form& form) {
        if (!parsed().errors.empty()) return AddErrors(form);
        if (edits_disks_) {
            if (state_.edit_commands.empty()) return form.Note(_("No changes yet."));
            return form.Paragraph(raft::Join(state_.edit_commands, "; ", sim::Print),
                                  {.is_code = true});
        }
        if (reconstruction_ != nullptr) return AddKey(form);
        if (marked_rules().empty()) {
            form.Paragraph(_("This state breaks none of the rules that the editor checks."),
                           {.is_strong = true, .is_announced = true});
            return form.Note(
                _("Choose Answer key to find out whether these logs can occur, who can be "
                  "elected, and which entries are safe."));
        }
        form.Paragraph(_("This state is impossible in a cluster of only these servers. It can be "
                         "drawn, but not run."),
                       {.ink = Ink::kBad, .is_strong = true, .is_announced = true});
        for (const sim::BrokenRule& rule : marked_rules())
            form.Paragraph(
                Labeled(rule.rule_name, raft::LocalizedText(WithTableNames(rule.explanation))));
        form.Note(_("Choose Answer key to find out whether more servers make it possible."));
    }

    [[nodiscard]] std::string WithTableNames(const raft::LocalizedText& text) const {
        return Translator(view_.ui.settings.language, false, &parsed().names)
            .Relabel(text.In(view_.ui.settings.language));
    }

    [[nodiscard]] std::string NumberedQuestion(const std::vector<KeySection>& sections,
                                               std::size_t i) const {
        return std::to_string(i + 1) + ". " + view_.Say(sections[i].question);
    }

    // The first paragraph of the key, which says whether the state can occur.
    void AddKeyResult(Form& form, const std::string& text) {
        const bool lacks_server =
            table_.rows.size() == 2 && !reconstruction_->added_servers().empty();
        form.Paragraph(text,
                       {.ink = lacks_server || marked_rules().empty() ? Ink::kText : Ink::kBad,
                        .is_strong = true,
                        .is_announced = has_key()});
        if (lacks_server && form.Button(_("Add the third server"))) adds_third_server_ = true;
    }

    void AddKey(Form& form) {
        const bool is_out_of_sight = form.room().y < 100 * theme_.scale;
        if (has_key() && std::exchange(state_.scrolls_to_key, false) && is_out_of_sight)
            form.ScrollHere();
        const bool has_fates = !reconstruction_->entries().fates.empty();
        const std::vector<KeySection> sections = reconstruction_->Sections();
        form.Split({0, 0});
        for (std::size_t i = 0; i < sections.size(); ++i) {
            if (i == (has_fates ? 2 : 1)) form.NextPart();
            form.Heading(NumberedQuestion(sections, i));
            for (const KeySection::Paragraph& paragraph : sections[i].paragraphs) {
                const std::string text = WithTableNames(paragraph.text);
                if (&paragraph == sections.front().paragraphs.data()) {
                    AddKeyResult(form, text);
                } else if (paragraph.is_assumption) {
                    form.Note(text);
                } else {
                    form.Paragraph(text);
                }
                // The history has its button in the footer.
                if (i > 0 && paragraph.story != nullptr && form.Button(_("Play this run")))
                    Play(*paragraph.story);
            }
        }
        if (has_fates)
            form.Note(
                _("In the table, a check mark means safe, a circle open, and a cross doomed."));
        form.EndSplit();
    }

    void AddLoadButton(Form& form) {
        if (form.Button(_("Load cluster"),
                        {.tooltip = _("Fill the table with the open cluster's state.")}))
            LoadCluster();
    }

    void AddMoreOptions(Form& form) {
        // A drawing does not replace an edited table by itself, so the button must be in sight.
        if (view_.cluster.is_draw_only()) AddLoadButton(form);
        FormRow fold{.title = _("More options")};
        if (!table_.first_index.empty())
            fold.tag = Labeled(_("First index"), raft::LocalizedText(table_.first_index));
        if (!form.BeginFold(fold)) return;
        const bool has_error = std::ranges::any_of(
            parsed().errors, [](const verify::TableError& error) { return !error.row; });
        form.Field(_("First index"), table_.first_index,
                   {.hint = "1", .has_error = has_error, .id = FieldId("First index")});
        form.Switch(
            _("Optimizations"), state_.is_optimized,
            {.note = _("Run with no-op entries and fast backoff. If off, the servers follow "
                       "Figure 2 of the paper.")});
        if (!view_.cluster.is_draw_only()) AddLoadButton(form);
        form.EndFold();
    }

    void AddAnswerKeyButton(Form& form) {
        const bool has_story = HasAnswer(Reconstruction::Answer::kReachable);
        const MsgId label = has_story        ? _("Play the history")
                            : is_searching() ? _("Cancel")
                                             : _("Answer key");
        const MsgId tooltip = has_story ? _("Find out how this state could have arisen.")
                                        : _("Tells whether these logs can occur, who can be "
                                            "elected, and which entries are safe.");
        if (!form.Button(label, {.is_primary = has_story,
                                 .is_enabled = ready(),
                                 .tooltip = tooltip,
                                 .id = "Answer key"}))
            return;
        if (is_searching()) return view_.PostIntent(CancelReconstruction{});
        if (!has_story) return StartSearch();
        Play(reconstruction_->history());
    }

    void AddRunButton(Form& form, const MsgId& label) {
        const bool is_primary = ready() && !HasAnswer(Reconstruction::Answer::kReachable);
        if (form.Button(
                label,
                {.is_primary = is_primary,
                 .is_enabled = ready(),
                 .tooltip = raft::FormatText(
                     _("Shortcut: {keys}"),
                     {{"keys", ShortcutLabel(ActionSpec{.chords = {ImGuiMod_Ctrl | ImGuiKey_Enter}},
                                             view_.ui)}}),
                 .id = "Run"}))
            Run();
    }

    void DescribeDiskEditor(Form& form) {
        form.Note(
            _("A log is a list of entries such as 1:x=1 2, and begins after the snapshot. "
              "A changed server is paused, and loses its role, its commitIndex and "
              "anything not yet written or sent."));
        AddTable(form);
        AddVerdict(form);
        form.Footer();
        AddRunButton(form, _("Apply"));
        if (form.Button(_("Cancel"))) Close();
    }

    void Describe(Form& form) {
        if (edits_disks_) return DescribeDiskEditor(form);
        form.Note(
            _("Type each log as its terms, such as 1 1 2, or with commands: 1:add 2:mov. "
              "Write _ for a hole. Enter goes to the next row. You can also paste a whole "
              "table. Gray values are filled in for you."));
        AddTable(form);
        AddPasteReport(form);
        AddVerdict(form);
        AddMoreOptions(form);
        form.Footer();
        AddAnswerKeyButton(form);
        AddRunButton(form,
                     parsed().broken_rules.empty() ? _("Run", "a state") : _("Show", "a drawing"));
        if (has_key() && form.Button(_("Copy the key"))) CopyKey();
        if (form.Button(_("Export a figure"), {.is_enabled = ready()})) ExportFigure();
        if (form.Button(_("Copy link"), {.is_enabled = ready()})) CopyTableLink();
    }

    [[nodiscard]] const verify::ParsedTable& parsed() const { return draft_.parsed; }

    const View& view_;
    const Theme& theme_;
    EditorState& state_;
    const bool edits_disks_;  // The table edits the current cluster's disks.
    EditorDraft& draft_;
    verify::StateTable& table_;
    bool is_narrow_ = false;  // A row takes three lines: fields, log and picture.
    const Reconstruction* reconstruction_ = nullptr;  // Null unless it is of the present table.
    std::optional<EditorCell> focus_request_{};       // It takes the keyboard in this frame.

    // These change the number of rows, and so take effect after the form has been described.
    verify::TableRow new_row_{};
    std::optional<verify::StateTable> pending_table_{};
    bool adds_third_server_ = false;
    bool pastes_ = false;

    float log_width_ = 0;  // In unscaled pixels.
    float picture_width_ = 0;
    raft::Index first_shown_index_ = 1;
    raft::Index shown_entry_count_ = 0;
    float entry_width_ = 1;
};

}  // namespace

void OpenPendingTableExport(const View& view) {
    if (view.ViewState<EditorState>().is_export_pending)
        StateEditorScreen(view).OpenPendingFigure();
}

void DrawStateEditor(const View& view, const Rect& area) {
    Slot& slot = view.ViewState<EditorState>().first_disk_slot;
    if (const auto edit = view.ui.pending_intents.Take<EditDisk>()) slot = edit->server_slot;
    if (view.screen() == Screen::kDiskEditor && slot >= view.cluster.servers().size())
        return view.Open(Screen::kRun);
    StateEditorScreen(view).Draw(area);
}

}  // namespace render::views
