// The dialogs that browse folders: Open, Save, and the choice of an export's file.
#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"

namespace render::views {

namespace {

namespace files = std::filesystem;

struct FileRow {
    std::string name{};
    bool is_folder = false;
};

struct FolderBrowser {
    files::path folder = ".";  // Absolute once it has been read.
    std::string typed_path{};  // Usually only a name.
    // Of the files to list. By default: scripts, traces and saved progress.
    std::vector<std::string> extensions{".raft", ".jsonl", ".json"};
    std::vector<FileRow> rows{};  // Folders first.
    raft::LocalizedText error{};  // Why the listing failed; empty on success.
    int frames_in_folder = 0;

    [[nodiscard]] std::string path(const View& view) const {
        return (folder / view.app_state.expand_home(typed_path)).string();
    }
};

struct FileDialogs {
    FolderBrowser open{};
    FolderBrowser browse{};
    bool has_chosen = false;  // `browse` has a path that `BrowseButton` is yet to take.
};

struct SaveDialog {
    static constexpr Dialog kDialog = Dialog::kSave;
    std::optional<FolderBrowser> browser{};
};

FolderBrowser BrowserAt(const files::path& path, const std::string& extension) {
    return {path.parent_path(), path.filename().string(), {extension}};
}

void ReadFolder(FolderBrowser& browser) {
    constexpr std::size_t kFilesMax = 1000;
    std::error_code error;
    browser.folder = files::absolute(browser.folder / ".", error).lexically_normal().parent_path();
    browser.rows.clear();
    browser.error = {};
    for (files::directory_iterator entry(browser.folder, error), end;
         !error && entry != end && browser.rows.size() < kFilesMax; entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        std::error_code ignored_error;
        const bool is_folder = entry->is_directory(ignored_error);
        const bool matches = std::ranges::any_of(browser.extensions, [&](const std::string& each) {
            return !each.empty() && name.ends_with(each);
        });
        if (!name.starts_with('.') && (is_folder || matches))
            browser.rows.push_back({name, is_folder});
    }
    if (error) {
        browser.error =
            raft::FormatText(_("Cannot read {folder}: {why}"),
                             {{"folder", browser.folder.string()}, {"why", error.message()}});
    }
    std::ranges::sort(browser.rows, [](const FileRow& a, const FileRow& b) {
        return a.is_folder != b.is_folder ? a.is_folder : a.name < b.name;
    });
    if (browser.folder.has_relative_path()) browser.rows.insert(browser.rows.begin(), {"..", true});
}

// Lists the folder, and enters a folder that is pressed. Returns whether a file was pressed, whose
// name is then `typed_path`.
bool DescribeFolder(Form& form, FolderBrowser& browser) {
    // Reread periodically, since files may change while the list is shown.
    constexpr int kRefreshFrames = 60;
    if (browser.frames_in_folder == 0) form.ScrollHere();
    if (browser.frames_in_folder++ % kRefreshFrames == 0) ReadFolder(browser);
    form.Paragraph(browser.folder.string(),
                   {.ink = Ink::kMuted, .is_small = true, .is_code = true});
    form.Paragraph(browser.error, {.ink = Ink::kBad, .is_small = true});
    bool is_file_pressed = false;
    for (const FileRow& row : browser.rows) {
        if (!form.Row({.title = row.name == ".." ? form.view.Say(_("Parent folder")) : row.name,
                       .icon = row.is_folder ? Icon::kCaretRight : Icon::kLog}))
            continue;
        if (row.is_folder) {
            browser.folder /= row.name;
            browser.frames_in_folder = 0;
        } else {
            browser.typed_path = row.name;
            is_file_pressed = true;
        }
    }
    return is_file_pressed;
}

// Returns whether `typed_path` names a folder, which it then enters.
bool EnterTypedFolder(const View& view, FolderBrowser& browser) {
    std::error_code error;
    if (browser.typed_path.empty() || !files::is_directory(browser.path(view), error)) return false;
    browser = {.folder = browser.path(view), .extensions = browser.extensions};
    return true;
}

void DescribeOpenDialog(Form& form) {
    const View& view = form.view;
    FolderBrowser& browser = view.ViewState<FileDialogs>().open;
    if (form.is_new()) browser = {.folder = browser.folder};
    form.Field({}, browser.typed_path,
               {.hint = _("Path to a .raft file, a JSON trace or saved progress"),
                .takes_focus = browser.frames_in_folder == 0 && !view.ui.is_touch_input,
                .id = "path"});
    if (!DescribeFolder(form, browser) && (browser.typed_path.empty() || !form.Entered())) return;
    if (EnterTypedFolder(view, browser)) return;
    // What is not a file of this folder may be a scenario's id, or a link.
    std::error_code error;
    const std::string path = browser.path(view);
    view.Open(Screen::kRun);
    view.PostIntent(OpenScenario{files::is_regular_file(path, error) ? path : browser.typed_path});
}

// Asks for the folder and the name of a file to write. Returns true once they are confirmed.
bool AskForPath(const View& view, const MsgId& title, const MsgId& button_label,
                FolderBrowser& browser) {
    const bool has_folders = !view.app_state.choose_file;  // The web app downloads its files.
    bool is_confirmed = false;
    ShowDialog(view, {"###path-sheet", title, 528, has_folders ? 460.0F : 0.0F}, [&](Form& form) {
        bool takes_focus = form.is_new() || (has_folders && browser.frames_in_folder == 0);
        if (has_folders) {
            takes_focus |= DescribeFolder(form, browser) || browser.frames_in_folder == 0;
            form.Footer();
        }
        form.Field(_("File"), browser.typed_path, {.width = -1, .takes_focus = takes_focus});
        const bool has_name = !WithoutFolder(raft::Trim(browser.typed_path)).empty();
        form.Actions({{"###save", button_label, [&] { is_confirmed = true; }, has_name}});
        if (is_confirmed || form.Entered())
            is_confirmed = !(has_folders && EnterTypedFolder(view, browser)) && has_name;
    });
    return is_confirmed;
}

}  // namespace

void DrawOpenDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {"###open", _("Open file"), 528, 460}, DescribeOpenDialog);
}

void DrawSaveDialog(const View& view, Vec2 /*screen*/) {
    std::optional<FolderBrowser>& browser = view.ui.DialogState<SaveDialog>().browser;
    if (!browser) browser = BrowserAt(view.app_state.default_save_path(".raft", ""), ".raft");
    if (AskForPath(view, _("Save as a script"), _("Save"), *browser))
        view.PostIntent(SaveScript{browser->path(view)});
}

void BrowseButton(Form& form, std::string& path, const std::string& extension) {
    const View& view = form.view;
    FileDialogs& dialogs = view.ViewState<FileDialogs>();
    if (std::exchange(dialogs.has_chosen, false)) {
        const bool is_stem = !path.ends_with(extension);
        path = dialogs.browse.path(view);
        if (is_stem && path.ends_with(extension)) path.resize(path.size() - extension.size());
    }
    if (view.app_state.choose_file || !form.Button(_("Browse…"))) return;
    dialogs.browse = BrowserAt(path, extension);
    if (std::error_code error; !files::is_directory(dialogs.browse.folder, error))
        dialogs.browse.folder = files::path(view.app_state.default_save_path("", "")).parent_path();
    view.ui.Open(Dialog::kBrowse);
}

void DrawBrowseDialog(const View& view, Vec2 /*screen*/) {
    FileDialogs& dialogs = view.ViewState<FileDialogs>();
    dialogs.has_chosen =
        AskForPath(view, _("Choose a folder and a name"), _("Choose"), dialogs.browse);
    if (dialogs.has_chosen) view.ui.Close(Dialog::kBrowse);
}

}  // namespace render::views
