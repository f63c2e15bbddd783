// Parser, help entry, formatting and execution of each lesson command.

#include "raft/sim/script/lesson_commands.h"

#include <algorithm>

#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/setup_commands.h"

namespace raft::sim {

ScreenTargets ReadRequiredObjectRefs(TokenReader& reader) {
    ScreenTargets things = ReadObjectRefs(reader);
    if (things.empty()) {
        reader.FailExpected(
            _("servers like S1 S3, entries like log S1 2, or messages like "
              "AppendEntries S1 -> S3"));
    }
    return things;
}

// ---- say ----

static Command ParseSay(TokenReader& reader) {
    return Say{ReadLocalizedText(reader)};
}

constexpr CommandSpec kSayCommand{
    .word = "say",
    .category = CommandCategory::kTeaching,
    .usage = "say TEXT [zh TEXT]",
    .sentence = _("Shows a caption or a lesson step."),
    .example = "say \"S1 will time out first.\"",
    .parts =
        _("A string after a language code, such as zh, is the translation into that language."),
    .parse = &ParseSay,
};

std::string Say::Text() const {
    return "say " + PrintPhrase(text);
}

Status Say::Do(Simulation& sim) const {
    sim.Emit(std::nullopt, sim.root, SayEvent{text});
    return Status::Ok();
}

// ---- pause-here ----

static Command ParsePauseHere(TokenReader&) {
    return PauseHere{};
}

constexpr CommandSpec kPauseHereCommand{
    .word = "pause-here",
    .category = CommandCategory::kTeaching,
    .usage = "pause-here",
    .sentence = _("Pauses playback."),
    .example = "pause-here",
    .parse = &ParsePauseHere,
};

std::string PauseHere::Text() const {
    return "pause-here";
}

// ---- show ----

static Command ParseShow(TokenReader& reader) {
    Show show;
    do {
        const std::size_t at = reader.Offset();
        const auto part = reader.TakeEnum<ScreenPart>(_("a part of the screen"));
        const auto& parts = show.parts;
        if (reader.failed()) break;
        if (std::find(parts.begin(), parts.end(), part) != parts.end()) {
            reader.FailDuplicate(at, NameOf(part));
        }
        show.parts.push_back(part);
    } while (!reader.AtEnd());
    return show;
}

constexpr CommandSpec kShowCommand{
    .word = "show",
    .category = CommandCategory::kTeaching,
    .usage = "show PART ...",
    .sentence = _("Shows these parts of the lesson screen and hides all others."),
    .example = "show ring timers",
    .parts =
        _("PART: ring (the servers), logs, clients; timers, links, votes, terms, commit, "
          "progress;\nvalues (the state machines) and disks (disk against memory), which also "
          "work outside lessons;\nfutures (the logs at the end of the first branch, beside the "
          "current logs);\nwaiting (the trade-off of election timeouts, with sliders)."),
    .parse = &ParseShow,
};

std::string Show::Text() const {
    std::string line = "show";
    for (const ScreenPart part : parts) {
        line += std::string(" ") + NameOf(part);
    }
    return line;
}

// ---- focus ----

static Command ParseFocus(TokenReader& reader) {
    return Focus{ReadRequiredObjectRefs(reader)};
}

constexpr CommandSpec kFocusCommand{
    .word = "focus",
    .category = CommandCategory::kTeaching,
    .usage = "focus THING ...",
    .sentence = _("Highlights servers, entries or messages until the next step."),
    .example = "focus S3",
    .parts = _("THING: servers, like S1 S3; entries, like log S1 2; messages, like AppendEntries "
               "S1 -> S3."),
    .parse = &ParseFocus,
};

std::string Focus::Text() const {
    return "focus " + PrintScreenTargets(things);
}

// ---- link ----

static Command ParseLessonLink(TokenReader& reader) {
    LessonLink link{.text = ReadLocalizedText(reader)};
    if (!reader.TakeWord("types")) reader.FailExpected(LocalizedText("types"));
    link.line = reader.TakeText(_("a command in quotes"));
    return link;
}

constexpr CommandSpec kLessonLinkCommand{
    .word = "link",
    .category = CommandCategory::kTeaching,
    .usage = "link TEXT [zh TEXT] types \"LINE\"",
    .sentence = _("Adds a link below the next step. Clicking it runs the given command."),
    .example = "link \"What is a crash?\" types \"help crash\"",
    .parse = &ParseLessonLink,
};

std::string LessonLink::Text() const {
    return "link " + PrintPhrase(text) + " types " + PrintText(line);
}

// ---- ask ----

static Command ParseAsk(TokenReader& reader) {
    return Question{ReadLocalizedText(reader)};
}

constexpr CommandSpec kAskCommand{
    .word = "ask",
    .category = CommandCategory::kTeaching,
    .usage = "ask TEXT [zh TEXT]",
    .sentence = _("Asks a question. Its choices follow."),
    .example = "ask \"Who wins?\"",
    .parse = &ParseAsk,
};

std::string Question::Text() const {
    return "ask " + PrintPhrase(text);
}

Status Question::Do(Simulation& sim) const {
    return Say{text}.Do(sim);
}

// ---- choice ----

static const char* NameOf(Choice::Verdict verdict) {
    switch (verdict) {
        case Choice::Verdict::kRight:
            return "right";
        case Choice::Verdict::kHalf:
            return "half";
        case Choice::Verdict::kWrong:
            return "wrong";
    }
    return nullptr;
}

static Command ParseChoice(TokenReader& reader) {
    Choice choice;
    if (reader.NextIs('"')) {
        choice.text = ReadLocalizedText(reader);
    } else if (!reader.TakeWord("other")) {
        choice.things = ReadObjectRefs(reader);
        if (choice.things.empty()) {
            reader.FailExpected(
                _("a string in double quotes; servers, entries or messages to click; or other"));
        }
    }
    if (reader.TakeWord("breaks")) {
        choice.breaks = ReadBug(reader);
        choice.verdict = Choice::Verdict::kWrong;
        return choice;
    }
    choice.verdict = reader.TakeEnum<Choice::Verdict>();
    if (reader.TakeWord("shows")) choice.scene = reader.TakeText(_("a scene name"));
    if (reader.TakeWord("says")) choice.says = ReadLocalizedText(reader);
    return choice;
}

constexpr CommandSpec kChoiceCommand{
    .word = "choice",
    .category = CommandCategory::kTeaching,
    .usage =
        "choice TEXT [zh TEXT]|THING ...|other right|half|wrong [shows SCENE] [says TEXT [zh "
        "TEXT]] | "
        "choice TEXT [zh TEXT] breaks BUG",
    .sentence = _("Adds a choice to the preceding question: text, or something to click."),
    .example = "choice \"Yes\" wrong shows \"say yes\"",
    .parts = _("The lesson continues after a right choice, or after a wrong one without a scene. "
               "Otherwise the\nquestion is asked again after the scene or text. \"other\" matches "
               "any other click. A choice with\n\"breaks\" is not marked: it injects that bug into "
               "the student's own Raft, which is fuzzed at the end."),
    .parse = &ParseChoice,
};

std::string Choice::Text() const {
    std::string line = "choice ";
    line += !text.empty()    ? PrintPhrase(text)
            : things.empty() ? "other"
                             : PrintScreenTargets(things);
    if (breaks) return line + " breaks " + BugName(*breaks);
    line += std::string(" ") + NameOf(verdict);
    if (!scene.empty()) line += " shows " + PrintText(scene);
    return says.empty() ? line : line + " says " + PrintPhrase(says);
}

// ---- build ----

static const char* NameOf(BuildAnswer::Kind kind) {
    switch (kind) {
        case BuildAnswer::Kind::kOrder:
            return "order";
        case BuildAnswer::Kind::kSteps:
            return "steps";
        case BuildAnswer::Kind::kLog:
            return "log";
        case BuildAnswer::Kind::kCommit:
            return "commit";
    }
    return nullptr;
}

static Command ParseBuild(TokenReader& reader) {
    BuildAnswer build{.kind = reader.TakeEnum<BuildAnswer::Kind>()};
    if (!build.uses_pieces()) build.server = ReadServer(reader);
    if (build.kind == BuildAnswer::Kind::kCommit) return build;
    if (!reader.TakeWord("like")) reader.FailExpected(_("\"like\" and a correct answer"));
    do {
        build.answer.push_back(ReadCount(reader, kANumber));
    } while (BeginsWithDigit(reader.PeekWord()) && build.answer.size() < kAnswerPartsMax);
    if (!build.uses_pieces()) return build;
    if (!reader.TakeWord("until")) reader.FailExpected(_("until CONDITION"));
    build.until = ReadCondition(reader);
    return build;
}

constexpr CommandSpec kBuildCommand{
    .word = "build",
    .category = CommandCategory::kTeaching,
    .usage =
        "build order|steps like N ... until CONDITION | build log SERVER like TERM ... | build "
        "commit SERVER",
    .sentence = _("Lets the student construct the answer to the preceding question, and checks it "
                  "by simulation."),
    .example = "build order like 2 1 until leader",
    .parts = _(
        "order: use each of the following pieces once. steps: use any pieces, but no more than the "
        "answer\nafter \"like\" does. log: give a crashed server a log that cannot coexist with "
        "the others.\ncommit: drag the server's commitIndex. An answer has at most eight parts."),
    .parse = &ParseBuild,
};

std::string BuildAnswer::Text() const {
    std::string line = std::string("build ") + NameOf(kind);
    if (!uses_pieces()) line += " " + PrintServer(server);
    if (!answer.empty()) line += " like";
    for (const std::size_t number : answer) line += " " + std::to_string(number);
    return uses_pieces() ? line + " until " + PrintCondition(until) : line;
}

// ---- piece ----

static Command ParsePiece(TokenReader& reader) {
    AnswerPiece piece{.text = ReadLocalizedText(reader)};
    if (!reader.TakeWord("does")) reader.FailExpected(LocalizedText("does"));
    do {
        const std::size_t at = reader.Offset();
        const std::string line = reader.TakeText(_("a command in quotes"));
        TokenReader inner(line, reader.names());
        const CommandKind kind = KindOf(piece.does.emplace_back(ParseCommand(inner)));
        inner.TakeEnd();
        if (inner.failed()) reader.Fail(at, inner.error()->text);
        if (kind != CommandKind::kAction && kind != CommandKind::kTime &&
            kind != CommandKind::kQuestion) {
            reader.Fail(at, _("a piece may only perform actions, advance time or use expect"));
        }
    } while (!reader.AtEnd());
    return piece;
}

constexpr CommandSpec kPieceCommand{
    .word = "piece",
    .category = CommandCategory::kTeaching,
    .usage = "piece TEXT [zh TEXT] does \"COMMAND\" ...",
    .sentence = _("Adds a button to the preceding build, with the commands that it runs."),
    .example = "piece \"S1 crashes\" does \"crash S1\" \"run 1s\"",
    .parse = &ParsePiece,
};

std::string AnswerPiece::Text() const {
    std::string line = "piece " + PrintPhrase(text) + " does";
    for (const Command& command : does) line += " " + PrintText(Print(command));
    return line;
}

// ---- task ----

static Command ParseTask(TokenReader& reader) {
    Task task{.text = ReadLocalizedText(reader)};
    if (!reader.TakeWord("until")) reader.FailExpected(_("until CONDITION"));
    task.until = ReadCondition(reader);
    return task;
}

constexpr CommandSpec kTaskCommand{
    .word = "task",
    .category = CommandCategory::kTeaching,
    .usage = "task TEXT [zh TEXT] until CONDITION",
    .sentence =
        _("Lets the student act until a condition holds. The lines up to done are the solution."),
    .example = "task \"Make S5 the leader.\" until leader S5",
    .parts = kConditionParts,
    .parse = &ParseTask,
};

std::string Task::Text() const {
    return "task " + PrintPhrase(text) + " until " + PrintCondition(until);
}

Status Task::Do(Simulation& sim) const {
    return Say{text}.Do(sim);
}

// ---- hint ----

static Command ParseHint(TokenReader& reader) {
    return Hint{ReadLocalizedText(reader)};
}

constexpr CommandSpec kHintCommand{
    .word = "hint",
    .category = CommandCategory::kTeaching,
    .usage = "hint TEXT [zh TEXT]",
    .sentence = _("Adds a hint to the preceding task, shown on request."),
    .example = "hint \"Whose time runs out first?\"",
    .parse = &ParseHint,
};

std::string Hint::Text() const {
    return "hint " + PrintPhrase(text);
}

// ---- offer ----

static Command ParseOffer(TokenReader& reader) {
    OptionButton offer{.text = ReadLocalizedText(reader)};
    if (!reader.TakeWord("set")) reader.FailExpected(_("set NAME VALUE"));
    const Command set = ParseSet(reader);
    offer.option = *set.As<SetOption>();
    return offer;
}

constexpr CommandSpec kOfferCommand{
    .word = "offer",
    .category = CommandCategory::kTeaching,
    .usage = "offer TEXT [zh TEXT] set NAME VALUE",
    .sentence = _("Adds a button to the preceding task that changes one option."),
    .example = "offer \"Wait longer\" set election-timeout 1s..2s",
    .parse = &ParseOffer,
};

std::string OptionButton::Text() const {
    return "offer " + PrintPhrase(text) + " " + option.Text();
}

// ---- be ----

static Command ParseBe(TokenReader& reader) {
    return PlayAsServer{ReadServer(reader)};
}

constexpr CommandSpec kBeCommand{
    .word = "be",
    .category = CommandCategory::kTeaching,
    .usage = "be SERVER",
    .sentence = _("Lets the student reply to each message on behalf of a server, up to done."),
    .example = "be S3",
    .parse = &ParseBe,
};

std::string PlayAsServer::Text() const {
    return "be " + PrintServer(server);
}

// ---- done ----

static Command ParseDone(TokenReader& /*reader*/) {
    return EndOfTask{};
}

constexpr CommandSpec kDoneCommand{
    .word = "done",
    .category = CommandCategory::kTeaching,
    .usage = "done",
    .sentence = _("Ends a task or be block. The task's condition must hold here."),
    .example = "done",
    .parse = &ParseDone,
};

std::string EndOfTask::Text() const {
    return "done";
}

// ---- render ----

static Command ParseRender(TokenReader& reader) {
    return RenderCommand{reader.TakeText(_("a file name and options, in quotes"))};
}

constexpr CommandSpec kRenderCommand{
    .word = "render",
    .category = CommandCategory::kTeaching,
    .usage = "render FILE-AND-OPTIONS",
    .sentence = _(
        "Exports an image or a video at this point when the script is passed to raftarium render."),
    .example = "render \"logs.pdf --figure logs --width 88.9mm\"",
    .parts = _("See raftarium render --help for the options. Put 'single quotes' around values "
               "with spaces.\nThe file name may not contain a folder."),
    .parse = &ParseRender,
};

std::string RenderCommand::Text() const {
    return "render " + PrintText(call);
}

// ---- scene ----

static Command ParseScene(TokenReader& reader) {
    return Scene{ReadBookmark(reader, _("a scene name in quotes"))};
}

constexpr CommandSpec kSceneCommand{
    .word = "scene",
    .category = CommandCategory::kTeaching,
    .usage = "scene NAME",
    .sentence = _("Starts a scene, which plays only if a choice refers to it. Scenes go at the end "
                  "of a script."),
    .example = "scene \"say yes\"",
    .parts = _("A scene continues from the question's state, unless it starts with cluster. "
               "Afterwards, the\nquestion is asked again."),
    .parse = &ParseScene,
};

std::string Scene::Text() const {
    return "scene " + PrintText(name);
}

// ---- Command table entries ----

std::vector<CommandSpec> LessonCommandSpecs() {
    return {kSayCommand,        kPauseHereCommand, kShowCommand,   kFocusCommand,
            kLessonLinkCommand, kAskCommand,       kChoiceCommand, kBuildCommand,
            kPieceCommand,      kTaskCommand,      kHintCommand,   kOfferCommand,
            kBeCommand,         kDoneCommand,      kRenderCommand, kSceneCommand};
}

}  // namespace raft::sim
