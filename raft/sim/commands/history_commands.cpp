// Arguments and help of each history command.

#include "raft/sim/commands/history_commands.h"

#include <array>
#include <vector>

#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

constexpr MsgId kNameLengthDetails = _("A name may have up to 60 characters.");

constexpr ArgumentType<std::string> kBranchNameArg{
    "NAME",
    [](TokenReader& reader, std::string& name) {
        name = ReadBranchName(reader, _("a branch name"));
    },
    [](const std::string& name) { return QuoteIfNeeded(name); }};

// The same, with the existing branches as completions.
constexpr ArgumentType<std::string> kExistingBranchArg{
    "NAME",
    [](TokenReader& reader, std::string& name) {
        for (const std::string& branch : reader.context().branches)
            reader.AddCompletion(QuoteIfNeeded(branch));
        kBranchNameArg.read(reader, name);
    },
    [](const std::string& name) { return QuoteIfNeeded(name); }};

void OfferBookmarks(TokenReader& reader) {
    for (const std::string& text : reader.context().bookmarks) reader.AddCompletion(Quote(text));
}

}  // namespace

// ---- back ----

static Arguments BackArguments(GoBack& back) {
    return {Required(back.unit, kStepUnitArg), Optional(back.count, kCountArg)};
}

constexpr CommandSpec kBackCommand{
    .keyword = "back",
    .category = CommandCategory::kHistory,
    .effect = CommandEffect::kJump,
    .description =
        _("Steps back by one event, by N events, or to before the last event of a kind."),
    .example = "back role",
    .details = kStepDetails,
    .forms = {Form<BackArguments>()},
};

// ---- goto ----

static void ReadTimeOrBookmark(TokenReader& reader, GoTo& command) {
    constexpr std::array kKeywords = {"start", "end", "event"};
    if (reader.NextIs('"')) {
        command.kind = GoTo::Kind::kBookmark;
        command.bookmark = ReadBookmark(reader, _("a bookmark"));
    } else if (BeginsWithDigit(reader.PeekWord())) {
        kTimeArg.read(reader, command.at);
    } else {
        OfferBookmarks(reader);
        reader.FailExpected(_("a time like 412.6ms, start, end, event N or a bookmark in quotes"),
                            DidYouMean(ClosestMatch(kKeywords, reader.PeekWord())));
    }
}

constexpr ArgumentType<GoTo> kTimeOrBookmarkArg{
    "TIME|\"BOOKMARK\"", ReadTimeOrBookmark, [](const GoTo& command) {
        return command.kind == GoTo::Kind::kBookmark ? Quote(command.bookmark)
                                                     : PrintDuration(command.at);
    }};

static Arguments GotoArguments(GoTo& command) {
    return {Required(command, kTimeOrBookmarkArg)};
}

static Arguments GotoStartArguments(GoTo& command) {
    return {Fixed<GoTo::Kind::kStart>(command.kind), Keyword("start")};
}

static Arguments GotoEndArguments(GoTo& command) {
    return {Fixed<GoTo::Kind::kEnd>(command.kind), Keyword("end")};
}

static Arguments GotoEventArguments(GoTo& command) {
    return {Fixed<GoTo::Kind::kEvent>(command.kind), Keyword("event"),
            Required(command.event, kNumberArg).Expecting(_("an event number"))};
}

constexpr CommandSpec kGotoCommand{
    .keyword = "goto",
    .category = CommandCategory::kHistory,
    .effect = CommandEffect::kJump,
    .description = _("Goes to a time, an event or a bookmark without changing the history."),
    .example = "goto 412.6ms",
    .details =
        _("At TIME, everything due up to and including that time has happened. \"start\" is "
          "just after the\nsetup, and \"end\" is the furthest point simulated on this branch. "
          "\"event N\" includes the events that\noccurred together with it. A bookmark on "
          "another branch switches to that branch."),
    .forms = {Form<GotoArguments>(), Form<GotoStartArguments>(), Form<GotoEndArguments>(),
              Form<GotoEventArguments>()},
};

// ---- branch ----

static Arguments BranchArguments(MakeBranch& command) {
    return {Required(command.name, kBranchNameArg).Expecting(_("a name for the branch"))};
}

constexpr CommandSpec kBranchCommand{
    .keyword = "branch",
    .category = CommandCategory::kHistory,
    .description = _("Starts a new branch here and switches to it. The existing branch is kept."),
    .example = "branch what-if",
    .details =
        _("An action in the past starts a branch automatically, with a name like branch-2. A "
          "name may have\nup to 60 characters."),
    .forms = {Form<BranchArguments>()},
};

// ---- switch ----

static Arguments SwitchArguments(SwitchBranch& command) {
    return {Required(command.name, kExistingBranchArg)};
}

constexpr CommandSpec kSwitchCommand{
    .keyword = "switch",
    .category = CommandCategory::kHistory,
    .effect = CommandEffect::kJump,
    .description = _("Switches to another branch."),
    .example = "switch main",
    .details = _("Goes to the position last visited on that branch, or else to its end."),
    .forms = {Form<SwitchArguments>()},
};

// ---- rename ----

static Arguments RenameArguments(RenameBranch& command) {
    return {Required(command.name, kBranchNameArg).Expecting(_("a new name for this branch"))};
}

constexpr CommandSpec kRenameCommand{
    .keyword = "rename",
    .category = CommandCategory::kHistory,
    .description = _("Renames the current branch."),
    .example = "rename no-heartbeats",
    .details = kNameLengthDetails,
    .forms = {Form<RenameArguments>()},
};

// ---- prune ----

static Arguments PruneArguments(PruneBranch& command) {
    return {Required(command.name, kExistingBranchArg)};
}

constexpr CommandSpec kPruneCommand{
    .keyword = "prune",
    .category = CommandCategory::kHistory,
    .description = _("Deletes a branch that has no child branches."),
    .example = "prune what-if",
    .forms = {Form<PruneArguments>()},
};

// ---- bookmark ----

static Arguments BookmarkArguments(SetBookmark& command) {
    return {Required(command.name, kQuotedNameArg), Optional("title", command.title, kLocalizedArg),
            Optional("caption", command.caption, kLocalizedArg)};
}

constexpr CommandSpec kBookmarkCommand{
    .keyword = "bookmark",
    .category = CommandCategory::kHistory,
    .description = _("Adds a bookmark at the current position."),
    .example = "bookmark \"the split vote\"",
    .details = _("A name may have up to 60 characters. In a figure, the title stands above the "
                 "bookmark's panel,\nin place of the name, and the caption below it."),
    .forms = {Form<BookmarkArguments>()},
};

// ---- unmark ----

constexpr ArgumentType<std::string> kExistingBookmarkArg{
    "TEXT",
    [](TokenReader& reader, std::string& text) {
        OfferBookmarks(reader);
        text = ReadBookmark(reader, _("a bookmark in quotes"));
    },
    [](const std::string& text) { return Quote(text); }};

static Arguments UnmarkArguments(RemoveBookmark& command) {
    return {Required(command.name, kExistingBookmarkArg)};
}

constexpr CommandSpec kUnmarkCommand{
    .keyword = "unmark",
    .category = CommandCategory::kHistory,
    .description = _("Deletes a bookmark."),
    .example = "unmark \"the split vote\"",
    .forms = {Form<UnmarkArguments>()},
};

// ---- undo, redo ----

constexpr CommandSpec kUndoCommand{
    .keyword = "undo",
    .category = CommandCategory::kHistory,
    .effect = CommandEffect::kJump,
    .description = _("Undoes the last action by going to the position just before it."),
    .example = "undo",
    .details = _("From an earlier position, it undoes the action without moving."),
    .forms = {Form<NoArguments<Undo>>()},
};

constexpr CommandSpec kRedoCommand{
    .keyword = "redo",
    .category = CommandCategory::kHistory,
    .effect = CommandEffect::kJump,
    .description = _("Redoes the action that was last undone."),
    .example = "redo",
    .forms = {Form<NoArguments<Redo>>()},
};

// ---- Command table entries ----

std::vector<CommandSpec> HistoryCommandSpecs() {
    return {kBackCommand,  kGotoCommand,     kBranchCommand, kSwitchCommand, kRenameCommand,
            kPruneCommand, kBookmarkCommand, kUnmarkCommand, kUndoCommand,   kRedoCommand};
}

}  // namespace raft::sim
