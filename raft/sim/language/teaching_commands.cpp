// Parser, help entry, formatting and execution of each lesson command.

#include "raft/sim/language/teaching_commands.h"

#include <algorithm>

#include "raft/sim/cluster/print.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/language/setup_commands.h"
#include "raft/sim/language/table.h"

namespace raft::sim {

namespace {

constexpr Words kThingParts =
    _("THING: servers, like S1 S3; entries, like log S1 2; messages, like AppendEntries S1 -> S3.");

// Like `ReadThings`, but fails if there are none.
Things ReadSomeThings(Reader& reader) {
    Things things = ReadThings(reader);
    if (things.empty()) {
        reader.FailExpected(
            _("servers like S1 S3, entries like log S1 2, or messages like "
              "AppendEntries S1 -> S3"));
    }
    return things;
}

}  // namespace

// ---- say ----

static Command ParseSay(Reader& reader) {
    return Say{ReadPhrase(reader)};
}

constexpr CommandRow kSayCommand{
    .word = "say",
    .chapter = Chapter::kTeaching,
    .usage = "say TEXT [zh TEXT]",
    .sentence = _("Shows a text."),
    .example = "say \"S1 will time out first.\"",
    .parts = _(
        "What follows the code of a language, like zh, is shown instead where that one is spoken."),
    .parse = &ParseSay,
};

std::string Say::Text() const {
    return "say " + PrintPhrase(text);
}

Outcome Say::Do(Simulation& sim) const {
    sim.Note(std::nullopt, sim.root, SayEvent{text});
    return std::nullopt;
}

// ---- pause-here ----

static Command ParsePauseHere(Reader&) {
    return PauseHere{};
}

constexpr CommandRow kPauseHereCommand{
    .word = "pause-here",
    .chapter = Chapter::kTeaching,
    .usage = "pause-here",
    .sentence = _("Stops playing, so that one can look."),
    .example = "pause-here",
    .parse = &ParsePauseHere,
};

std::string PauseHere::Text() const {
    return "pause-here";
}

// ---- show ----

static Command ParseShow(Reader& reader) {
    Show show;
    do {
        const std::size_t at = reader.Here();
        const auto part = reader.TakeNameOf<ScreenPart>(_("a part of the screen"));
        const auto& parts = show.parts;
        if (reader.failed()) break;
        if (std::find(parts.begin(), parts.end(), part) != parts.end()) {
            reader.FailSaidTwice(at, NameOf(part));
        }
        show.parts.push_back(part);
    } while (!reader.AtEnd());
    return show;
}

constexpr CommandRow kShowCommand{
    .word = "show",
    .chapter = Chapter::kTeaching,
    .usage = "show PART ...",
    .sentence = _("Puts these parts on a lesson's screen, and takes all others off it."),
    .example = "show ring timers",
    .parts = _("PART: ring (the servers), logs, clients; timers, links, votes, terms, commit, "
               "progress, values;\nfutures (all logs as they were at the end of the first branch, "
               "beside those of now);\nwaiting (what an election timeout costs, with sliders)."),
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

static Command ParseFocus(Reader& reader) {
    return Focus{ReadSomeThings(reader)};
}

constexpr CommandRow kFocusCommand{
    .word = "focus",
    .chapter = Chapter::kTeaching,
    .usage = "focus THING ...",
    .sentence = _("Draws the eye to servers, entries or messages, until the next text."),
    .example = "focus S3",
    .parts = kThingParts,
    .parse = &ParseFocus,
};

std::string Focus::Text() const {
    return "focus " + PrintThings(things);
}

// ---- link ----

static Command ParsePageLink(Reader& reader) {
    PageLink link{.text = ReadPhrase(reader)};
    if (!reader.TakeWord("types")) reader.FailExpected(Phrase("types"));
    link.line = reader.TakeText(_("a command in quotes"));
    return link;
}

constexpr CommandRow kPageLinkCommand{
    .word = "link",
    .chapter = Chapter::kTeaching,
    .usage = "link TEXT [zh TEXT] types \"LINE\"",
    .sentence =
        _("Puts a link below the text that follows; a click does what typing the line would."),
    .example = "link \"What is a crash?\" types \"help crash\"",
    .parse = &ParsePageLink,
};

std::string PageLink::Text() const {
    return "link " + PrintPhrase(text) + " types " + PrintText(line);
}

// ---- ask ----

static Command ParseAsk(Reader& reader) {
    return Question{ReadPhrase(reader)};
}

constexpr CommandRow kAskCommand{
    .word = "ask",
    .chapter = Chapter::kTeaching,
    .usage = "ask TEXT [zh TEXT]",
    .sentence = _("Asks a question; its choices follow."),
    .example = "ask \"Who wins?\"",
    .parse = &ParseAsk,
};

std::string Question::Text() const {
    return "ask " + PrintPhrase(text);
}

Outcome Question::Do(Simulation& sim) const {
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

static Command ParseChoice(Reader& reader) {
    Choice choice;
    if (reader.NextIs('"')) {
        choice.text = ReadPhrase(reader);
    } else if (!reader.TakeWord("other")) {
        choice.things = ReadThings(reader);
        if (choice.things.empty()) {
            reader.FailExpected(
                _("a text in double quotes, servers, entries or messages to click, "
                  "or other"));
        }
    }
    if (reader.TakeWord("breaks")) {
        choice.breaks = ReadRule(reader);
        choice.verdict = Choice::Verdict::kWrong;
        return choice;
    }
    choice.verdict = reader.TakeNameOf<Choice::Verdict>();
    if (reader.TakeWord("shows")) choice.scene = reader.TakeText(_("the name of a scene"));
    if (reader.TakeWord("says")) choice.says = ReadPhrase(reader);
    return choice;
}

constexpr CommandRow kChoiceCommand{
    .word = "choice",
    .chapter = Chapter::kTeaching,
    .usage =
        "choice TEXT [zh TEXT]|THING ...|other right|half|wrong [shows SCENE] [says TEXT [zh "
        "TEXT]] | "
        "choice TEXT [zh TEXT] breaks G1",
    .sentence = _("One answer to the question above: a text, or something to click."),
    .example = "choice \"Yes\" wrong shows \"say yes\"",
    .parts = _("A right answer goes on, also one that is wrong without a scene; else the question "
               "comes back "
               "after\nthe scene or the text. other is whatever else can be clicked. One that "
               "breaks a rule "
               "is not\n"
               "judged: it becomes a rule of the reader's own Raft, which goes into random runs at "
               "the end."),
    .parse = &ParseChoice,
};

std::string Choice::Text() const {
    std::string line = "choice ";
    line += !text.empty() ? PrintPhrase(text) : things.empty() ? "other" : PrintThings(things);
    if (breaks) return line + " breaks " + RowOf(*breaks);
    line += std::string(" ") + NameOf(verdict);
    if (!scene.empty()) line += " shows " + PrintText(scene);
    return says.empty() ? line : line + " says " + PrintPhrase(says);
}

// ---- build ----

static const char* NameOf(Build::Kind kind) {
    switch (kind) {
        case Build::Kind::kOrder:
            return "order";
        case Build::Kind::kSteps:
            return "steps";
        case Build::Kind::kLog:
            return "log";
        case Build::Kind::kCommit:
            return "commit";
    }
    return nullptr;
}

static Command ParseBuild(Reader& reader) {
    Build build{.kind = reader.TakeNameOf<Build::Kind>()};
    if (!build.of_pieces()) build.server = ReadServer(reader);
    if (build.kind == Build::Kind::kCommit) return build;
    if (!reader.TakeWord("like")) reader.FailExpected(_("like, and a right answer"));
    do {
        build.answer.push_back(ReadCount(reader, kANumber));
    } while (BeginsWithDigit(reader.NextWord()) && build.answer.size() < kBuiltMax);
    if (!build.of_pieces()) return build;
    if (!reader.TakeWord("until")) reader.FailExpected(_("until CONDITION"));
    build.until = ReadCondition(reader);
    return build;
}

constexpr CommandRow kBuildCommand{
    .word = "build",
    .chapter = Chapter::kTeaching,
    .usage =
        "build order|steps like N ... until CONDITION | build log SERVER like TERM ... | build "
        "commit SERVER",
    .sentence = _("Lets the reader build the answer to the question above; the cluster judges it."),
    .example = "build order like 2 1 until leader",
    .parts = _("order: all the pieces that follow, each once. steps: any of them, but no more than "
               "in your\nanswer, which stands behind like. log: one for a crashed server that "
               "cannot stand beside the\nothers. commit: the reader drags the server's commit "
               "line. Eight parts at most."),
    .parse = &ParseBuild,
};

std::string Build::Text() const {
    std::string line = std::string("build ") + NameOf(kind);
    if (!of_pieces()) line += " " + PrintServer(server);
    if (!answer.empty()) line += " like";
    for (const std::size_t number : answer) line += " " + std::to_string(number);
    return of_pieces() ? line + " until " + PrintCondition(until) : line;
}

// ---- piece ----

static Command ParsePiece(Reader& reader) {
    Piece piece{.text = ReadPhrase(reader)};
    if (!reader.TakeWord("does")) reader.FailExpected(Phrase("does"));
    do {
        const std::size_t at = reader.Here();
        const std::string line = reader.TakeText(_("a command in quotes"));
        Reader inner(line, reader.names());
        const CommandKind kind = KindOf(piece.does.emplace_back(ParseCommand(inner)));
        inner.TakeEnd();
        if (inner.failed()) reader.Fail(at, inner.error()->text);
        if (kind != CommandKind::kAct && kind != CommandKind::kTime &&
            kind != CommandKind::kQuestion) {
            reader.Fail(at, _("a piece can act, let time pass, or expect something, and no more"));
        }
    } while (!reader.AtEnd());
    return piece;
}

constexpr CommandRow kPieceCommand{
    .word = "piece",
    .chapter = Chapter::kTeaching,
    .usage = "piece TEXT [zh TEXT] does \"COMMAND\" ...",
    .sentence =
        _("A button for the answer that is built above, and the commands that it stands for."),
    .example = "piece \"S1 crashes\" does \"crash S1\" \"run 1s\"",
    .parse = &ParsePiece,
};

std::string Piece::Text() const {
    std::string line = "piece " + PrintPhrase(text) + " does";
    for (const Command& command : does) line += " " + PrintText(Print(command));
    return line;
}

// ---- task ----

static Command ParseTask(Reader& reader) {
    Task task{.text = ReadPhrase(reader)};
    if (!reader.TakeWord("until")) reader.FailExpected(_("until CONDITION"));
    task.until = ReadCondition(reader);
    return task;
}

constexpr CommandRow kTaskCommand{
    .word = "task",
    .chapter = Chapter::kTeaching,
    .usage = "task TEXT [zh TEXT] until CONDITION",
    .sentence = _(
        "Lets the reader act until a condition holds; the lines up to done are the author's way."),
    .example = "task \"Make S5 the leader.\" until leader S5",
    .parts = kConditionParts,
    .parse = &ParseTask,
};

std::string Task::Text() const {
    return "task " + PrintPhrase(text) + " until " + PrintCondition(until);
}

Outcome Task::Do(Simulation& sim) const {
    return Say{text}.Do(sim);
}

// ---- hint ----

static Command ParseHint(Reader& reader) {
    return Hint{ReadPhrase(reader)};
}

constexpr CommandRow kHintCommand{
    .word = "hint",
    .chapter = Chapter::kTeaching,
    .usage = "hint TEXT [zh TEXT]",
    .sentence = _("Helps with the task above, when asked for."),
    .example = "hint \"Whose time runs out first?\"",
    .parse = &ParseHint,
};

std::string Hint::Text() const {
    return "hint " + PrintPhrase(text);
}

// ---- offer ----

static Command ParseOffer(Reader& reader) {
    Offer offer{.text = ReadPhrase(reader)};
    if (!reader.TakeWord("set")) reader.FailExpected(_("set NAME VALUE"));
    const Command set = ParseSet(reader);
    offer.option = *set.As<SetOption>();
    return offer;
}

constexpr CommandRow kOfferCommand{
    .word = "offer",
    .chapter = Chapter::kTeaching,
    .usage = "offer TEXT [zh TEXT] set NAME VALUE",
    .sentence = _("A button for the task above, which changes one setting."),
    .example = "offer \"Wait longer\" set election-timeout 1s..2s",
    .parse = &ParseOffer,
};

std::string Offer::Text() const {
    return "offer " + PrintPhrase(text) + " " + option.Text();
}

// ---- be ----

static Command ParseBe(Reader& reader) {
    return BeServer{ReadServer(reader)};
}

constexpr CommandRow kBeCommand{
    .word = "be",
    .chapter = Chapter::kTeaching,
    .usage = "be SERVER",
    .sentence = _("Lets the reader answer for a server, message by message, up to done."),
    .example = "be S3",
    .parse = &ParseBe,
};

std::string BeServer::Text() const {
    return "be " + PrintServer(server);
}

// ---- done ----

static Command ParseDone(Reader& /*reader*/) {
    return EndOfTask{};
}

constexpr CommandRow kDoneCommand{
    .word = "done",
    .chapter = Chapter::kTeaching,
    .usage = "done",
    .sentence = _("Ends what task or be began; the task's condition holds here."),
    .example = "done",
    .parse = &ParseDone,
};

std::string EndOfTask::Text() const {
    return "done";
}

// ---- render ----

static Command ParsePicture(Reader& reader) {
    return Picture{reader.TakeText(_("a file's name and options, in quotes"))};
}

constexpr CommandRow kRenderCommand{
    .word = "render",
    .chapter = Chapter::kTeaching,
    .usage = "render FILE-AND-OPTIONS",
    .sentence = _(
        "Makes a picture or a film of this moment, when the script is given to raftarium render."),
    .example = "render \"logs.pdf --figure logs --width 88.9mm\"",
    .parts =
        _("The options are those of raftarium render --help, with 'single quotes' around several "
          "words; the file's name has no folder."),
    .parse = &ParsePicture,
};

std::string Picture::Text() const {
    return "render " + PrintText(call);
}

// ---- note, arrow ----

static Command ParseNote(Reader& reader) {
    return Annotation{.at = ReadSomeThings(reader), .text = ReadPhrase(reader)};
}

static Command ParseArrow(Reader& reader) {
    Annotation arrow{.at = ReadSomeThings(reader)};
    if (!reader.TakeWord("to")) reader.FailExpected(Phrase("to"));
    arrow.to = ReadSomeThings(reader);
    if (!reader.AtEnd()) arrow.text = ReadPhrase(reader);
    return arrow;
}

constexpr CommandRow kNoteCommand{
    .word = "note",
    .chapter = Chapter::kTeaching,
    .usage = "note THING ... TEXT [zh TEXT]",
    .sentence =
        _("Writes beside something in a figure: that of the next bookmark, or of the next render."),
    .example = "note log S3 2 \"on a majority\"",
    .parts = kThingParts,
    .parse = &ParseNote,
};

constexpr CommandRow kArrowCommand{
    .word = "arrow",
    .chapter = Chapter::kTeaching,
    .usage = "arrow THING to THING ... [TEXT [zh TEXT]]",
    .sentence = _("Draws arrows in a figure: that of the next bookmark, or of the next render."),
    .example = "arrow log S1 2 to log S3 2",
    .parts = kThingParts,
    .parse = &ParseArrow,
};

std::string Annotation::Text() const {
    if (to.empty()) return "note " + PrintThings(at) + " " + PrintPhrase(text);
    return "arrow " + PrintThings(at) + " to " + PrintThings(to) +
           (text.empty() ? "" : " " + PrintPhrase(text));
}

// ---- scene ----

static Command ParseScene(Reader& reader) {
    return Scene{ReadBookmark(reader, _("the name of a scene, in quotes"))};
}

constexpr CommandRow kSceneCommand{
    .word = "scene",
    .chapter = Chapter::kTeaching,
    .usage = "scene NAME",
    .sentence =
        _("Begins a scene, which only a choice leads to; scenes stand at the end of a script."),
    .example = "scene \"say yes\"",
    .parts = _("It goes on from the question, or, beginning with cluster, anywhere. The question "
               "comes back "
               "after it."),
    .parse = &ParseScene,
};

std::string Scene::Text() const {
    return "scene " + PrintText(name);
}

// ---- Command table entries ----

std::vector<CommandRow> TeachingCommandRows() {
    return {kSayCommand,  kPauseHereCommand, kShowCommand,  kFocusCommand, kPageLinkCommand,
            kAskCommand,  kChoiceCommand,    kBuildCommand, kPieceCommand, kTaskCommand,
            kHintCommand, kOfferCommand,     kBeCommand,    kDoneCommand,  kRenderCommand,
            kNoteCommand, kArrowCommand,     kSceneCommand};
}

}  // namespace raft::sim
