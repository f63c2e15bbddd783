// Parser, help entry and formatting of the commands that annotate and configure figures.

#include "raft/sim/script/figure_commands.h"

#include <algorithm>
#include <array>

#include "raft/sim/cluster/print.h"
#include "raft/sim/script/command_table.h"

namespace raft::sim {

// ---- note, arrow, box, brace ----

static const char* NameOf(Annotation::Kind kind) {
    switch (kind) {
        case Annotation::Kind::kNote:
            return "note";
        case Annotation::Kind::kArrow:
            return "arrow";
        case Annotation::Kind::kBox:
            return "box";
        case Annotation::Kind::kBrace:
            return "brace";
    }
    return nullptr;
}

template <Annotation::Kind kind>
static Command ParseAnnotation(TokenReader& reader) {
    using enum Annotation::Kind;
    const std::size_t at = reader.Offset();
    Annotation annotation{.kind = kind, .at = ReadRequiredObjectRefs(reader)};
    if (kind == kBrace && annotation.at.messages)
        reader.Fail(at, _("a brace spans servers or entries; use note or box for a message"));
    if (kind != kArrow && !annotation.at.servers.empty() && reader.TakeWord("at"))
        annotation.during = ReadRange(reader);
    if (kind == kArrow && reader.TakeWord("to")) {
        annotation.to = ReadRequiredObjectRefs(reader);
    } else if (kind == kArrow && !annotation.at.messages) {
        reader.FailExpected(LocalizedText("to"));
    }
    if (kind == kNote || !reader.AtEnd()) annotation.text = ReadLocalizedText(reader);
    return annotation;
}

constexpr MsgId kAnnotatedParts =
    _("THING: servers, like S1 S3; entries or empty slots, like log S1 2 or log S1 2..5; messages, "
      "like\nAppendEntries S1 -> S3. In a sequence diagram, servers may be followed by a time or a "
      "time range:\nS2 at 100ms..250ms.");

constexpr CommandSpec kNoteCommand{
    .word = "note",
    .category = CommandCategory::kTeaching,
    .usage = "note THING ... TEXT [zh TEXT]",
    .sentence = _("Adds an annotation to the figure of the next bookmark or render."),
    .example = "note log S3 2 \"on a majority\"",
    .parts = kAnnotatedParts,
    .parse = &ParseAnnotation<Annotation::Kind::kNote>,
};

constexpr CommandSpec kArrowCommand{
    .word = "arrow",
    .category = CommandCategory::kTeaching,
    .usage = "arrow THING to THING ... [TEXT [zh TEXT]] | arrow MESSAGE [TEXT [zh TEXT]]",
    .sentence = _("Adds arrows to the figure of the next bookmark or render."),
    .example = "arrow log S1 2 to log S3 2",
    .parts = _("THING: as for note. MESSAGE: a message in flight, like AppendEntries S1 -> S3. Its "
               "arrow leads from\nthe sender to the receiver and, without TEXT, shows the RPC's "
               "fields."),
    .parse = &ParseAnnotation<Annotation::Kind::kArrow>,
};

constexpr CommandSpec kBoxCommand{
    .word = "box",
    .category = CommandCategory::kTeaching,
    .usage = "box THING ... [TEXT [zh TEXT]]",
    .sentence = _("Draws a box around things in the figure of the next bookmark or render."),
    .example = "box log S1 2..3 log S2 2..3 \"identical\"",
    .parts = kAnnotatedParts,
    .parse = &ParseAnnotation<Annotation::Kind::kBox>,
};

constexpr CommandSpec kBraceCommand{
    .word = "brace",
    .category = CommandCategory::kTeaching,
    .usage = "brace THING ... [TEXT [zh TEXT]]",
    .sentence = _("Adds a brace to the figure of the next bookmark or render."),
    .example = "brace log S3 1..4 \"committed entries\"",
    .parts = _("THING: entries, like log S1 2..5, or a time range, like S2 at 100ms..250ms, for a "
               "brace below them;\nservers, like S1 S2 S3, for a brace on their right."),
    .parse = &ParseAnnotation<Annotation::Kind::kBrace>,
};

std::string Annotation::Text() const {
    std::string line = std::string(NameOf(kind)) + " " + PrintScreenTargets(at);
    if (during) line += " at " + PrintRange(*during);
    if (!to.empty()) line += " to " + PrintScreenTargets(to);
    return text.empty() && kind != Kind::kNote ? line : line + " " + PrintPhrase(text);
}

// ---- footnote ----

static Command ParseFootnote(TokenReader& reader) {
    Footnote footnote{.server = ReadServer(reader)};
    if (!reader.TakeWord("at")) reader.FailExpected(LocalizedText("at"));
    footnote.at = ReadDuration(reader, 0, kScriptTimeMax);
    footnote.text = ReadLocalizedText(reader);
    return footnote;
}

constexpr CommandSpec kFootnoteCommand{
    .word = "footnote",
    .category = CommandCategory::kTeaching,
    .usage = "footnote SERVER at TIME TEXT [zh TEXT]",
    .sentence = _("Adds a numbered mark to sequence diagrams, with its text below the figure."),
    .example = "footnote S1 at 150ms \"S1 has a majority of the votes.\"",
    .parts = _("It appears in every figure whose time range includes TIME. raftarium explain "
               "writes one for each\nchange of leader."),
    .parse = &ParseFootnote,
};

std::string Footnote::Text() const {
    return "footnote " + PrintServer(server) + " at " + PrintDuration(at) + " " + PrintPhrase(text);
}

// ---- name ----

static Command ParseNameServer(TokenReader& reader) {
    NameServer command{.server = ReadServer(reader)};
    const std::size_t at = reader.Offset();
    command.name = ReadLocalizedText(reader);
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        const std::string name = command.name.In(static_cast<Language>(i));
        if (name.empty() || name.find_first_of("\n\r\t") != std::string::npos)
            reader.Fail(at, _("a server's name must be one line of text, and not empty"));
    }
    return command;
}

constexpr CommandSpec kNameCommand{
    .word = "name",
    .category = CommandCategory::kTeaching,
    .usage = "name SERVER TEXT [zh TEXT]",
    .sentence = _("Sets the name under which a server is shown."),
    .example = "name S1 \"leader\"",
    .parts = _("Commands still refer to the server as S1, S2 and so on."),
    .parse = &ParseNameServer,
};

std::string NameServer::Text() const {
    return "name " + PrintServer(server) + " " + PrintPhrase(name);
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

static Command ParseHide(TokenReader& reader) {
    Hide hide{.what = reader.TakeOptionalEnum<Hide::What>()};
    if (hide.what) return hide;
    if (reader.PeekWord() != "log") hide.things = ReadObjectRefs(reader);
    if (hide.things.empty() || !hide.things.entries.empty()) {
        reader.FailExpected(
            _("servers like S4 S5, messages like AppendEntriesReply, commands, footnotes or none"));
    }
    return hide;
}

constexpr CommandSpec kHideCommand{
    .word = "hide",
    .category = CommandCategory::kTeaching,
    .usage = "hide SERVER ...|MESSAGES|commands|footnotes|none",
    .sentence = _("Leaves servers, messages or details out of the picture."),
    .example = "hide S4 S5",
    .parts = _("Hidden servers keep running. MESSAGES: a type, like AppendEntriesReply or "
               "AppendEntries S1 -> S3.\ncommands: log entries show only their terms. none: "
               "cancels all earlier hide commands."),
    .parse = &ParseHide,
};

std::string Hide::Text() const {
    return "hide " + (what ? NameOf(*what) : PrintScreenTargets(things));
}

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

static Command ParseFields(TokenReader& reader) {
    SelectFields command;
    if (reader.TakeWord("none")) return command;
    do {
        const std::size_t at = reader.Offset();
        const auto field = reader.TakeEnum<RpcField>(_("an RPC field"));
        if (reader.failed()) break;
        if (std::ranges::count(command.fields, field) > 0) reader.FailDuplicate(at, NameOf(field));
        command.fields.push_back(field);
    } while (!reader.AtEnd());
    return command;
}

constexpr CommandSpec kFieldsCommand{
    .word = "fields",
    .category = CommandCategory::kTeaching,
    .usage = "fields FIELD ...|none",
    .sentence = _("Selects the RPC fields that are shown for messages."),
    .example = "fields prevLogIndex prevLogTerm success",
    .parts = _("FIELD, shown by default: term, prevLogIndex, prevLogTerm, entries, leaderCommit, "
               "success,\nlastLogIndex, lastLogTerm, voteGranted, lastIncludedIndex, "
               "lastIncludedTerm.\nOn request: offset, done, matchIndex, conflictTerm, "
               "conflictIndex."),
    .parse = &ParseFields,
};

std::string SelectFields::Text() const {
    std::string line = fields.empty() ? "fields none" : "fields";
    for (const RpcField field : fields) line.append(" ").append(NameOf(field));
    return line;
}

std::vector<CommandSpec> FigureCommandSpecs() {
    return {kNoteCommand,     kArrowCommand, kBoxCommand,  kBraceCommand,
            kFootnoteCommand, kNameCommand,  kHideCommand, kFieldsCommand};
}

}  // namespace raft::sim
