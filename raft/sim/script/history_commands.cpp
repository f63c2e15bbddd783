// Parser, help entry and formatting of each history command.

#include "raft/sim/script/history_commands.h"

#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

namespace {

constexpr MsgId kABranch = _("a branch name");

constexpr MsgId kTitleParts = _("A name may have up to 60 characters.");

// Adds the branch names as completions, quoted where necessary.
void OfferBranches(TokenReader& reader) {
    for (const std::string& branch : reader.names().branches)
        reader.AddCompletion(PrintName(branch));
}

void OfferBookmarks(TokenReader& reader) {
    for (const std::string& text : reader.names().bookmarks) reader.AddCompletion(PrintText(text));
}

}  // namespace

// ---- back ----

static Command ParseBack(TokenReader& reader) {
    return ReadSteps<GoBack>(reader);
}

constexpr CommandSpec kBackCommand{
    .word = "back",
    .category = CommandCategory::kHistory,
    .usage = "back [N] | back stage|message|role|commit|term|violation|bookmark [N]",
    .sentence = _("Steps back by one event, by N events, or to before the last event of a kind."),
    .example = "back role",
    .parts = kStepParts,
    .parse = &ParseBack,
};

std::string GoBack::Text() const {
    return PrintSteps("back", unit, count);
}

// ---- goto ----

static Command ParseGoTo(TokenReader& reader) {
    GoTo command;
    if (reader.NextIs('"')) {
        command.kind = GoTo::Kind::kBookmark;
        command.bookmark = ReadBookmark(reader, _("a bookmark"));
    } else if (reader.TakeWord("start")) {
        command.kind = GoTo::Kind::kStart;
    } else if (reader.TakeWord("end")) {
        command.kind = GoTo::Kind::kEnd;
    } else if (reader.TakeWord("event")) {
        command.kind = GoTo::Kind::kEvent;
        command.event = ReadNumber(reader, _("an event number"));
    } else if (BeginsWithDigit(reader.PeekWord())) {
        command.at = ReadDuration(reader, 0, kScriptTimeMax);
    } else {
        OfferBookmarks(reader);
        reader.FailExpected(_("a time like 412.6ms, start, end, event N or a bookmark in quotes"),
                            DidYouMean(ClosestMatch(kGotoKeywords, reader.PeekWord())));
    }
    return command;
}

constexpr CommandSpec kGotoCommand{
    .word = "goto",
    .category = CommandCategory::kHistory,
    .usage = "goto TIME | goto start|end | goto event N | goto \"BOOKMARK\"",
    .sentence = _("Goes to a time, an event or a bookmark without changing the history."),
    .example = "goto 412.6ms",
    .parts = _("At TIME, everything due up to and including that time has happened. \"start\" is "
               "just after the\nsetup, and \"end\" is the furthest point simulated on this branch. "
               "\"event N\" includes the events that\noccurred together with it. A bookmark on "
               "another branch switches to that branch."),
    .parse = &ParseGoTo,
};

std::string GoTo::Text() const {
    switch (kind) {
        case Kind::kTime:
            return "goto " + PrintDuration(at);
        case Kind::kStart:
            return "goto start";
        case Kind::kEnd:
            return "goto end";
        case Kind::kBookmark:
            return "goto " + PrintText(bookmark);
        case Kind::kEvent:
            return "goto event " + std::to_string(event);
    }
    return "";
}

// ---- branch ----

static Command ParseBranch(TokenReader& reader) {
    return MakeBranch{ReadBranchName(reader, _("a name for the branch"))};
}

constexpr CommandSpec kBranchCommand{
    .word = "branch",
    .category = CommandCategory::kHistory,
    .usage = "branch NAME",
    .sentence = _("Starts a new branch here and switches to it. The existing branch is kept."),
    .example = "branch what-if",
    .parts = _("An action in the past starts a branch automatically, with a name like branch-2. A "
               "name may have\nup to 60 characters."),
    .parse = &ParseBranch,
};

std::string MakeBranch::Text() const {
    return "branch " + PrintName(name);
}

// ---- switch ----

static Command ParseSwitch(TokenReader& reader) {
    OfferBranches(reader);
    return SwitchBranch{ReadBranchName(reader, kABranch)};
}

constexpr CommandSpec kSwitchCommand{
    .word = "switch",
    .category = CommandCategory::kHistory,
    .usage = "switch NAME",
    .sentence = _("Switches to another branch."),
    .example = "switch main",
    .parts = _("Goes to the position last visited on that branch, or else to its end."),
    .parse = &ParseSwitch,
};

std::string SwitchBranch::Text() const {
    return "switch " + PrintName(name);
}

// ---- rename ----

static Command ParseRename(TokenReader& reader) {
    return RenameBranch{ReadBranchName(reader, _("a new name for this branch"))};
}

constexpr CommandSpec kRenameCommand{
    .word = "rename",
    .category = CommandCategory::kHistory,
    .usage = "rename NAME",
    .sentence = _("Renames the current branch."),
    .example = "rename no-heartbeats",
    .parts = kTitleParts,
    .parse = &ParseRename,
};

std::string RenameBranch::Text() const {
    return "rename " + PrintName(name);
}

// ---- prune ----

static Command ParsePrune(TokenReader& reader) {
    OfferBranches(reader);
    return PruneBranch{ReadBranchName(reader, kABranch)};
}

constexpr CommandSpec kPruneCommand{
    .word = "prune",
    .category = CommandCategory::kHistory,
    .usage = "prune NAME",
    .sentence = _("Deletes a branch that has no child branches."),
    .example = "prune what-if",
    .parse = &ParsePrune,
};

std::string PruneBranch::Text() const {
    return "prune " + PrintName(name);
}

// ---- bookmark ----

static Command ParseBookmark(TokenReader& reader) {
    return SetBookmark{ReadBookmark(reader, _("a string in quotes"))};
}

constexpr CommandSpec kBookmarkCommand{
    .word = "bookmark",
    .category = CommandCategory::kHistory,
    .usage = "bookmark TEXT",
    .sentence = _("Adds a bookmark at the current position."),
    .example = "bookmark \"the split vote\"",
    .parts = kTitleParts,
    .parse = &ParseBookmark,
};

std::string SetBookmark::Text() const {
    return "bookmark " + PrintText(text);
}

// ---- unmark ----

static Command ParseUnmark(TokenReader& reader) {
    OfferBookmarks(reader);
    return RemoveBookmark{ReadBookmark(reader, _("a bookmark in quotes"))};
}

constexpr CommandSpec kUnmarkCommand{
    .word = "unmark",
    .category = CommandCategory::kHistory,
    .usage = "unmark TEXT",
    .sentence = _("Deletes a bookmark."),
    .example = "unmark \"the split vote\"",
    .parse = &ParseUnmark,
};

std::string RemoveBookmark::Text() const {
    return "unmark " + PrintText(text);
}

// ---- undo, redo ----

static Command ParseUndo(TokenReader& /*reader*/) {
    return Undo{};
}

static Command ParseRedo(TokenReader& /*reader*/) {
    return Redo{};
}

constexpr CommandSpec kUndoCommand{
    .word = "undo",
    .category = CommandCategory::kHistory,
    .usage = "undo",
    .sentence = _("Undoes the last action by going to the position just before it."),
    .example = "undo",
    .parse = &ParseUndo,
};

constexpr CommandSpec kRedoCommand{
    .word = "redo",
    .category = CommandCategory::kHistory,
    .usage = "redo",
    .sentence = _("Redoes the action that was last undone."),
    .example = "redo",
    .parse = &ParseRedo,
};

std::string Undo::Text() const {
    return "undo";
}

std::string Redo::Text() const {
    return "redo";
}

// ---- Command table entries ----

std::vector<CommandSpec> HistoryCommandSpecs() {
    return {kBackCommand,  kGotoCommand,     kBranchCommand, kSwitchCommand, kRenameCommand,
            kPruneCommand, kBookmarkCommand, kUnmarkCommand, kUndoCommand,   kRedoCommand};
}

}  // namespace raft::sim
