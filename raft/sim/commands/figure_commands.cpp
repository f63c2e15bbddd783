// Arguments and help of the commands that annotate and configure figures.

#include "raft/sim/commands/figure_commands.h"

#include <algorithm>
#include <array>

#include "raft/base/text.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// ---- note, arrow, box, brace, group ----

// Reads a time or two, as in "100ms..250ms" or "crash:1..election:2".
static Annotation::TimeRange ReadTimeRange(TokenReader& reader) {
    const std::string_view rest = reader.line().substr(reader.Offset());
    const std::string text(rest.substr(0, rest.find_first_of(" \t\"#")));
    if (!HasSubstring(text, ":")) {
        const Range range = ReadRange(reader);
        return {{range.low}, {range.high}};
    }
    const std::size_t dots = text.find("..");
    const std::optional<TimeSpec> from = ParseTimeSpec(text.substr(0, dots));
    const std::optional<TimeSpec> to =
        dots == std::string::npos ? from : ParseTimeSpec(text.substr(dots + 2));
    const TimeSpec all_bookmarks{.kind = TimeSpec::Kind::kBookmark};
    if (from && to && from != all_bookmarks && to != all_bookmarks && reader.TakeSymbol(text))
        return {*from, *to};
    reader.FailExpected(_("a time range like 100ms..250ms or crash:1..election:2"));
    return {};
}

static std::string PrintTimeRange(const Annotation::TimeRange& range) {
    const std::string from = PrintTimeSpec(range.from);
    return range.from == range.to ? from : from + ".." + PrintTimeSpec(range.to);
}

// The fields `targets` and `time_range`.
constexpr ArgumentType<Annotation> kAnnotatedArg{
    "THING ...",
    [](TokenReader& reader, Annotation& annotation) {
        kTargetsArg.read(reader, annotation.targets);
        if (!annotation.targets.servers.empty() && reader.TakeWord("at"))
            annotation.time_range = ReadTimeRange(reader);
    },
    [](const Annotation& annotation) {
        const std::string targets = PrintScreenTargets(annotation.targets);
        return annotation.time_range ? targets + " at " + PrintTimeRange(*annotation.time_range)
                                     : targets;
    }};

static void ReadArrowEnd(TokenReader& reader, ScreenTargets& end) {
    while (!reader.failed() && !NextIsServer(reader) && NextIsClient(reader)) {
        const ClientId client = ReadClient(reader);
        if (std::ranges::count(end.clients, client) == 0) end.clients.push_back(client);
    }
    if (end.clients.empty()) kTargetsArg.read(reader, end);
}

// The fields `targets` and `arrow_targets`.
constexpr ArgumentType<Annotation> kArrowEndsArg{
    "MESSAGE|THING to THING ...",
    [](TokenReader& reader, Annotation& arrow) {
        ReadArrowEnd(reader, arrow.targets);
        if (reader.TakeWord("to")) {
            ReadArrowEnd(reader, arrow.arrow_targets);
        } else if (!arrow.targets.message_filter) {
            reader.FailExpected(LocalizedText("to"));
        }
    },
    [](const Annotation& arrow) {
        const std::string from = PrintScreenTargets(arrow.targets);
        return arrow.arrow_targets.empty()
                   ? from
                   : from + " to " + PrintScreenTargets(arrow.arrow_targets);
    }};

static LocalizedText WhyArrowIsInvalid(const Annotation& arrow) {
    if (!arrow.has_clients() ||
        arrow.targets.servers.size() + arrow.arrow_targets.servers.size() == 1)
        return {};
    return _("an arrow joins clients to one server, like C1 to S2 or S2 to C1");
}

static LocalizedText WhyBraceIsInvalid(const Annotation& brace) {
    if (!brace.targets.message_filter) return {};
    return _("a brace spans servers or entries; use note or box for a message");
}

static Arguments NoteArguments(Annotation& note) {
    return {Fixed<Annotation::Kind::kNote>(note.kind), Required(note, kAnnotatedArg),
            Required(note.text, kLocalizedArg)};
}

static Arguments ArrowArguments(Annotation& arrow) {
    return {Fixed<Annotation::Kind::kArrow>(arrow.kind), Required(arrow, kArrowEndsArg),
            Validated<WhyArrowIsInvalid>(arrow), OptionalFlag("lost", arrow.is_lost),
            Optional(arrow.text, kLocalizedArg)};
}

static Arguments BoxArguments(Annotation& box) {
    return {Fixed<Annotation::Kind::kBox>(box.kind), Required(box, kAnnotatedArg),
            Optional(box.text, kLocalizedArg)};
}

static Arguments BraceArguments(Annotation& brace) {
    return {Fixed<Annotation::Kind::kBrace>(brace.kind), Required(brace, kAnnotatedArg),
            Validated<WhyBraceIsInvalid>(brace), Optional(brace.text, kLocalizedArg)};
}

static LocalizedText WhyGroupIsInvalid(const Annotation& group) {
    if (group.targets.entries.empty() && !group.targets.message_filter) return {};
    return _("a group consists of servers; use box for entries or a message");
}

static Arguments GroupArguments(Annotation& group) {
    return {Fixed<Annotation::Kind::kGroup>(group.kind),
            Required(group.targets, kTargetsArg).Named("SERVER ..."),
            Validated<WhyGroupIsInvalid>(group), Optional(group.text, kLocalizedArg)};
}

constexpr MsgId kAnnotatedDetails =
    _("THING: servers, like S1 S3; entries or empty slots, like log S1 2 or log S1 2..5; messages, "
      "like\nAppendEntries S1 -> S3. In a sequence diagram, servers may be followed by a time or a "
      "time range:\nS2 at 100ms..250ms, or with events as for render --from, S2 at "
      "crash:1..election:2.");

constexpr CommandSpec kNoteCommand{
    .keyword = "note",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds an annotation to the next slide, bookmark or render."),
    .example = "note log S3 2 \"on a majority\"",
    .details = kAnnotatedDetails,
    .forms = {Form<NoteArguments>()},
};

constexpr CommandSpec kArrowCommand{
    .keyword = "arrow",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds arrows to the next slide, bookmark or render."),
    .example = "arrow log S1 2 to log S3 2",
    .details =
        _("THING: as for note. MESSAGE: a message in flight, like AppendEntries S1 -> S3. Its "
          "arrow leads from\nthe sender to the receiver and, without TEXT, shows the RPC's "
          "fields. One end may be clients, as in\nS2 to C1; they are drawn after the server's log. "
          "lost: the arrow ends in a cross."),
    .forms = {Form<ArrowArguments>()},
};

constexpr CommandSpec kBoxCommand{
    .keyword = "box",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Draws a box around things in the next slide, bookmark or render."),
    .example = "box log S1 2..3 log S2 2..3 \"identical\"",
    .details = kAnnotatedDetails,
    .forms = {Form<BoxArguments>()},
};

constexpr CommandSpec kBraceCommand{
    .keyword = "brace",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds a brace to the next slide, bookmark or render."),
    .example = "brace log S3 1..4 \"committed entries\"",
    .details = _("THING: entries, like log S1 2..5, or a time range, like S2 at 100ms..250ms "
                 "or\nS2 at crash:1..election:2, for a "
                 "brace below them; servers, like S1 S2 S3, for a brace on their right."),
    .forms = {Form<BraceArguments>()},
};

constexpr CommandSpec kGroupCommand{
    .keyword = "group",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Shades a set of servers in the next slide, bookmark or render."),
    .example = "group S1 S2 S3 \"a majority\"",
    .details = _("Two groups have different colors, and show which servers they share."),
    .forms = {Form<GroupArguments>()},
};

// ---- footnote ----

static Arguments FootnoteArguments(Footnote& footnote) {
    return {Required(footnote.server, kServerArg), Required("at", footnote.at, kTimeArg),
            Required(footnote.text, kLocalizedArg)};
}

constexpr CommandSpec kFootnoteCommand{
    .keyword = "footnote",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kDisplay,
    .description = _("Adds a numbered mark to sequence diagrams, with its text below the figure."),
    .example = "footnote S1 at 150ms \"S1 has a majority of the votes.\"",
    .details = _("It appears in every figure whose time range includes TIME."),
    .forms = {Form<FootnoteArguments>()},
};

// ---- name ----

static void ReadServerName(TokenReader& reader, LocalizedText& name) {
    const std::size_t at = reader.Offset();
    name = ReadLocalizedText(reader);
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        const std::string text = name.In(static_cast<Language>(i));
        if (text.empty() || text.find_first_of("\n\r\t") != std::string::npos)
            reader.Fail(at, _("a server's name must be one line of text, and not empty"));
    }
}

constexpr ArgumentType<LocalizedText> kServerNameArg{"TEXT [zh TEXT]", ReadServerName, PrintPhrase};

static Arguments NameArguments(NameServer& command) {
    return {Required(command.server, kServerArg), Required(command.name, kServerNameArg)};
}

constexpr CommandSpec kNameCommand{
    .keyword = "name",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kFigureStyle,
    .description = _("Sets the name under which a server is shown."),
    .example = "name S1 \"leader\"",
    .details = _("Later commands accept the name too, in quotes unless it is one word. In scripts "
                 "and in drive,\nS1, S2 and so on always mean the first, second and later servers; "
                 "write \"S1\" for such a name."),
    .forms = {Form<NameArguments>()},
};

void NameServer::StoreIn(std::vector<LocalizedText>& names) const {
    names.resize(std::max<std::size_t>(names.size(), Number(server)));
    names[Number(server) - 1] = name;
}

Status NameServer::Do(Simulation& sim) const {
    StoreIn(sim.server_names);
    return Status::Ok();
}

// ---- hide ----

static const char* NameOf(Hide::What what) {
    switch (what) {
        case Hide::What::kCommands:
            return "commands";
        case Hide::What::kFootnotes:
            return "footnotes";
        case Hide::What::kNone:
            return "none";
    }
    return nullptr;
}

static void ReadHidden(TokenReader& reader, Hide& hide) {
    hide.category = reader.TakeOptionalEnum<Hide::What>();
    if (hide.category) return;
    if (reader.PeekWord() != "log") hide.targets = ReadScreenTargets(reader);
    if (hide.targets.empty() || !hide.targets.entries.empty()) {
        reader.FailExpected(
            _("servers like S4 S5, messages like AppendEntriesReply, commands, footnotes or none"));
    }
}

constexpr ArgumentType<Hide> kHiddenArg{
    "SERVER ...|MESSAGES|commands|footnotes|none", ReadHidden, [](const Hide& hide) {
        return hide.category ? NameOf(*hide.category) : PrintScreenTargets(hide.targets);
    }};

static Arguments HideArguments(Hide& hide) {
    return {Required(hide, kHiddenArg)};
}

constexpr CommandSpec kHideCommand{
    .keyword = "hide",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kFigureStyle,
    .description = _("Leaves servers, messages or details out of the picture."),
    .example = "hide S4 S5",
    .details = _("Hidden servers keep running. MESSAGES: a type, like AppendEntriesReply or "
                 "AppendEntries S1 -> S3.\ncommands: log entries show only their terms. none: "
                 "cancels all earlier hide commands."),
    .forms = {Form<HideArguments>()},
};

// ---- fields ----

const char* NameOf(RpcField field) {
    constexpr std::array kNames{
        "term",         "prevLogIndex",      "prevLogTerm",      "entries",
        "leaderCommit", "success",           "lastLogIndex",     "lastLogTerm",
        "voteGranted",  "lastIncludedIndex", "lastIncludedTerm", "offset",
        "done",         "matchIndex",        "conflictTerm",     "conflictIndex"};
    static_assert(kNames.size() == static_cast<std::size_t>(RpcField::kConflictIndex) + 1);
    const auto index = static_cast<std::size_t>(field);
    return index < kNames.size() ? kNames.at(index) : nullptr;
}

constexpr ArgumentType<std::vector<RpcField>> kRpcFieldsArg{
    "FIELD ...|none",
    [](TokenReader& reader, std::vector<RpcField>& fields) {
        if (reader.TakeWord("none")) return;
        fields = ReadDistinct<RpcField>(
            reader, [&] { return reader.TakeEnum<RpcField>(_("an RPC field")); });
    },
    [](const std::vector<RpcField>& fields) {
        return fields.empty() ? "none"
                              : Join(fields, " ", [](RpcField field) { return NameOf(field); });
    }};

static Arguments FieldsArguments(SelectFields& command) {
    return {Required(command.fields, kRpcFieldsArg)};
}

constexpr CommandSpec kFieldsCommand{
    .keyword = "fields",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kFigureStyle,
    .description = _("Selects the RPC fields that are shown for messages."),
    .example = "fields prevLogIndex prevLogTerm success",
    .details =
        _("FIELD, shown by default: term, prevLogIndex, prevLogTerm, entries, leaderCommit, "
          "success,\nlastLogIndex, lastLogTerm, voteGranted, lastIncludedIndex, "
          "lastIncludedTerm.\nOn request: offset, done, matchIndex, conflictTerm, "
          "conflictIndex.\nThe last three are Raftarium's additions to the reply of Figure 2."),
    .forms = {Form<FieldsArguments>()},
};

std::vector<CommandSpec> FigureCommandSpecs() {
    return {kNoteCommand,     kArrowCommand, kBoxCommand,  kBraceCommand, kGroupCommand,
            kFootnoteCommand, kNameCommand,  kHideCommand, kFieldsCommand};
}

}  // namespace raft::sim
