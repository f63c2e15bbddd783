// Parser, help entry and formatting of each history command.

#include "raft/sim/language/history_commands.h"

#include <vector>

#include "raft/sim/cluster/print.h"
#include "raft/sim/language/table.h"

namespace raft::sim {

namespace {

constexpr Words kABranch = _("the name of a branch");

constexpr Words kTitleParts = _("A name has at most 60 characters.");

// Adds the branch names as completions, quoted where necessary.
void OfferBranches(Reader& reader) {
    for (const std::string& branch : reader.names().branches) reader.Offer(PrintName(branch));
}

void OfferBookmarks(Reader& reader) {
    for (const std::string& text : reader.names().bookmarks) reader.Offer(PrintText(text));
}

}  // namespace

// ---- back ----

static Command ParseBack(Reader& reader) {
    return ReadSteps<GoBack>(reader);
}

constexpr CommandRow kBackCommand{
    .word = "back",
    .chapter = Chapter::kHistory,
    .usage = "back [N] | back stage|message|role|commit|term|violation|bookmark [N]",
    .sentence = _("Goes back by one event, or N; or to where it was before the last such event."),
    .example = "back role",
    .parts = kStepParts,
    .parse = &ParseBack,
};

std::string GoBack::Text() const {
    return PrintSteps("back", unit, count);
}

// ---- goto ----

static Command ParseGoTo(Reader& reader) {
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
        command.event = ReadNumber(reader, _("the number of an event"));
    } else if (BeginsWithDigit(reader.NextWord())) {
        command.at = ReadDuration(reader, 0, kMomentMax);
    } else {
        OfferBookmarks(reader);
        reader.FailExpected(_("a moment like 412.6ms, start, end, event N or a bookmark in quotes"),
                            DidYouMean(NearestOf(kPlaceWords, reader.NextWord())));
    }
    return command;
}

constexpr CommandRow kGotoCommand{
    .word = "goto",
    .chapter = Chapter::kHistory,
    .usage = "goto TIME | goto start|end | goto event N | goto \"BOOKMARK\"",
    .sentence =
        _("Goes to a moment of this branch, an event or a bookmark; nothing that happened is "
          "changed."),
    .example = "goto 412.6ms",
    .parts = _("TIME is when everything due up to and including it has happened. start is right "
               "behind the\n"
               "set-up, end how far this branch has been lived. After event N everything that came "
               "with that\n"
               "event has happened. A bookmark of another branch leads to that branch."),
    .parse = &ParseGoTo,
};

std::string GoTo::Text() const {
    switch (kind) {
        case Kind::kMoment:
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

static Command ParseBranch(Reader& reader) {
    return MakeBranch{ReadBranchName(reader, _("a name for the branch"))};
}

constexpr CommandRow kBranchCommand{
    .word = "branch",
    .chapter = Chapter::kHistory,
    .usage = "branch NAME",
    .sentence = _("Begins another future here, and goes on in it; the one that is there stays."),
    .example = "branch what-if",
    .parts = _(
        "Acting in the past does so by itself, under a name like branch-2. A name has at most 60\n"
        "characters."),
    .parse = &ParseBranch,
};

std::string MakeBranch::Text() const {
    return "branch " + PrintName(name);
}

// ---- switch ----

static Command ParseSwitch(Reader& reader) {
    OfferBranches(reader);
    return SwitchBranch{ReadBranchName(reader, kABranch)};
}

constexpr CommandRow kSwitchCommand{
    .word = "switch",
    .chapter = Chapter::kHistory,
    .usage = "switch NAME",
    .sentence = _("Goes to another branch."),
    .example = "switch main",
    .parts = _("To where one was on it last, else to its end."),
    .parse = &ParseSwitch,
};

std::string SwitchBranch::Text() const {
    return "switch " + PrintName(name);
}

// ---- rename ----

static Command ParseRename(Reader& reader) {
    return RenameBranch{ReadBranchName(reader, _("a new name for this branch"))};
}

constexpr CommandRow kRenameCommand{
    .word = "rename",
    .chapter = Chapter::kHistory,
    .usage = "rename NAME",
    .sentence = _("Gives this branch another name."),
    .example = "rename no-heartbeats",
    .parts = kTitleParts,
    .parse = &ParseRename,
};

std::string RenameBranch::Text() const {
    return "rename " + PrintName(name);
}

// ---- prune ----

static Command ParsePrune(Reader& reader) {
    OfferBranches(reader);
    return PruneBranch{ReadBranchName(reader, kABranch)};
}

constexpr CommandRow kPruneCommand{
    .word = "prune",
    .chapter = Chapter::kHistory,
    .usage = "prune NAME",
    .sentence = _("Deletes a branch that has no branches of its own."),
    .example = "prune what-if",
    .parse = &ParsePrune,
};

std::string PruneBranch::Text() const {
    return "prune " + PrintName(name);
}

// ---- bookmark ----

static Command ParseBookmark(Reader& reader) {
    return SetBookmark{ReadBookmark(reader, _("a text in quotes"))};
}

constexpr CommandRow kBookmarkCommand{
    .word = "bookmark",
    .chapter = Chapter::kHistory,
    .usage = "bookmark TEXT",
    .sentence = _("Marks this moment."),
    .example = "bookmark \"the split vote\"",
    .parts = kTitleParts,
    .parse = &ParseBookmark,
};

std::string SetBookmark::Text() const {
    return "bookmark " + PrintText(text);
}

// ---- unmark ----

static Command ParseUnmark(Reader& reader) {
    OfferBookmarks(reader);
    return RemoveBookmark{ReadBookmark(reader, _("a bookmark in quotes"))};
}

constexpr CommandRow kUnmarkCommand{
    .word = "unmark",
    .chapter = Chapter::kHistory,
    .usage = "unmark TEXT",
    .sentence = _("Takes a bookmark away."),
    .example = "unmark \"the split vote\"",
    .parse = &ParseUnmark,
};

std::string RemoveBookmark::Text() const {
    return "unmark " + PrintText(text);
}

// ---- undo, redo ----

static Command ParseUndo(Reader& /*reader*/) {
    return Undo{};
}

static Command ParseRedo(Reader& /*reader*/) {
    return Redo{};
}

constexpr CommandRow kUndoCommand{
    .word = "undo",
    .chapter = Chapter::kHistory,
    .usage = "undo",
    .sentence = _("Takes back what was done last: goes to right before it."),
    .example = "undo",
    .parse = &ParseUndo,
};

constexpr CommandRow kRedoCommand{
    .word = "redo",
    .chapter = Chapter::kHistory,
    .usage = "redo",
    .sentence = _("Takes the last undo back."),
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

std::vector<CommandRow> HistoryCommandRows() {
    return {kBackCommand,  kGotoCommand,     kBranchCommand, kSwitchCommand, kRenameCommand,
            kPruneCommand, kBookmarkCommand, kUnmarkCommand, kUndoCommand,   kRedoCommand};
}

}  // namespace raft::sim
