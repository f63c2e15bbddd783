// Arguments, help and execution of each lesson command.

#include "raft/sim/commands/lesson_commands.h"

#include "raft/base/text.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/script/argument_types.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

template <class Struct>
static Arguments TextArgument(Struct& command) {
    return {Required(command.text, kLocalizedArg)};
}

constexpr ArgumentType<std::vector<ScreenPart>> kScreenPartListArg{
    "PART ...",
    [](TokenReader& reader, std::vector<ScreenPart>& parts) {
        parts = ReadDistinct<ScreenPart>(
            reader, [&] { return reader.TakeEnum<ScreenPart>(_("a part of the screen")); });
    },
    [](const std::vector<ScreenPart>& parts) {
        return Join(parts, " ", [](ScreenPart part) { return NameOf(part); });
    }};

// ---- say ----

static Arguments SayArguments(Say& say) {
    return {Required(say.text, kLocalizedArg),
            OptionalFlag("main", say.is_main_page),
            OptionalFlag("question", say.is_question),
            OptionalFlag("invitation", say.is_invitation),
            OptionalFlag("not-raft", say.departs_from_raft),
            Optional("about", say.subjects, kScreenPartListArg)};
}

constexpr CommandSpec kSayCommand{
    .keyword = "say",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .is_unrestricted = true,
    .description = _("Shows a caption or a lesson step."),
    .example = "say \"S1 will time out first.\"",
    .details = _(
        "A string after a language code, such as zh, is the translation into that language.\n"
        "main: the end of the lesson returns to the picture of this step.\n"
        "question: the text ends with a question, so the picture omits the marks that answer it.\n"
        "invitation: the text asks the reader to experiment, so slides and videos omit it.\n"
        "not-raft: from here on, a note says that this cluster's run is not correct Raft.\n"
        "about comes last, and names the parts of the picture that the text refers to. It turns "
        "on the\nmarks of show for this step. With commit, a question hides the commit marks. "
        "With clients,\na lesson keeps finished requests in view. Exported slides use clients, "
        "logs and progress to\nchoose what they draw."),
    .forms = {Form<SayArguments>()},
};

Status Say::Do(Simulation& sim) const {
    if (!text.english().empty()) sim.Emit(std::nullopt, sim.command_event, SayEvent{text});
    return Status::Ok();
}

// ---- pause-here ----

constexpr CommandSpec kPauseHereCommand{
    .keyword = "pause-here",
    .category = CommandCategory::kTeaching,
    .description = _("Pauses playback."),
    .example = "pause-here",
    .forms = {Form<NoArguments<PauseHere>>()},
};

// ---- show ----

static Arguments ShowArguments(Show& show) {
    return {Required(show.parts, kScreenPartListArg)};
}

constexpr CommandSpec kShowCommand{
    .keyword = "show",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kDisplay,
    .description = _("Shows these parts of the lesson screen and hides all others."),
    .example = "show ring timers",
    .details =
        _("PART: ring (the servers), logs, clients; timers, links, votes, terms, commit, "
          "progress, leases;\nvalues (the state machines), disks (disk against memory) and "
          "sessions (serial numbers),\nwhich also "
          "work outside lessons;\nwaiting (the trade-off of election timeouts; in a task, its "
          "slider sets the timeout).\nMarks: tally (the replicas that a leader has counted), "
          "majorities (of "
          "a partition's sides),\nlost (lost messages), check (the latest message, and how its "
          "receiver compared the logs)."),
    .forms = {Form<ShowArguments>()},
};

// ---- focus ----

static Arguments FocusArguments(Focus& focus) {
    return {Required(focus.targets, kTargetsArg)};
}

constexpr CommandSpec kFocusCommand{
    .keyword = "focus",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Highlights servers, entries or messages until the next step."),
    .example = "focus S3",
    .details = _("THING: servers, like S1 S3; entries, like log S1 2; messages, like AppendEntries "
                 "S1 -> S3."),
    .forms = {Form<FocusArguments>()},
};

// ---- link ----

static Arguments LessonLinkArguments(LessonLink& link) {
    return {Required(link.text, kLocalizedArg), Keyword("types"),
            Required(link.command_line, kQuotedArg)
                .Named("\"LINE\"")
                .Expecting(_("a command in quotes"))};
}

constexpr CommandSpec kLessonLinkCommand{
    .keyword = "link",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds a link below the next step. Clicking it runs the given command."),
    .example = "link \"What is a crash?\" types \"help crash\"",
    .details = _("A LINE such as \"#figure-8\" opens that built-in lesson or scenario."),
    .forms = {Form<LessonLinkArguments>()},
};

// ---- slide, point, speaker-note ----

const char* NameOf(SlideTitle::View view) {
    switch (view) {
        case SlideTitle::View::kRoles:
            return "roles";
        case SlideTitle::View::kTerms:
            return "terms";
        case SlideTitle::View::kMembers:
            return "members";
        case SlideTitle::View::kArchitecture:
            return "architecture";
        case SlideTitle::View::kJointConsensus:
            return "joint-consensus";
        case SlideTitle::View::kRecap:
            return "recap";
    }
    return nullptr;
}

constexpr auto kSlideViewArg =
    EnumArg<SlideTitle::View>("roles|terms|members|architecture|joint-consensus|recap");

static Arguments SlideArguments(SlideTitle& slide) {
    return {Required(slide.text, kLocalizedArg), Optional("view", slide.view, kSlideViewArg)};
}

constexpr CommandSpec kSlideCommand{
    .keyword = "slide",
    .category = CommandCategory::kTeaching,
    .description = _("Sets the slide title of the following steps."),
    .example = "slide \"Leader election\"",
    .details = _("In exported slides and in Present mode, these steps show only the parts that "
                 "show names.\nWith view, they show that view instead of the cluster and the logs."
                 "\nrecap shows the logs of up to six earlier slides of this cluster, side by side."
                 "\nA slide without a say or an ask is a step without a caption."),
    .forms = {Form<SlideArguments>()},
};

constexpr CommandSpec kPointCommand{
    .keyword = "point",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds an item to a text slide. The items replace the picture until the next "
                     "slide."),
    .example = "point \"Election Safety: A term has at most one leader.\"",
    .details = _("If every item begins with a short heading and a colon, they form a table."),
    .forms = {Form<TextArgument<SlidePoint>>()},
};

constexpr CommandSpec kSpeakerNoteCommand{
    .keyword = "speaker-note",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kPageDetail,
    .description = _("Adds a paragraph to the speaker notes of the next step's slide."),
    .example = "speaker-note \"Let the class vote first.\"",
    .forms = {Form<TextArgument<SpeakerNote>>()},
};

// ---- ask ----

static Arguments AskArguments(Question& question) {
    return {Required(question.text, kLocalizedArg), OptionalFlag("all", question.is_multi_select),
            OptionalFlag("step", question.is_step),
            Optional("about", question.subjects, kScreenPartListArg)};
}

constexpr CommandSpec kAskCommand{
    .keyword = "ask",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .description = _("Asks a question. Its choices follow."),
    .example = "ask \"Who wins?\"",
    .details =
        _("With all, several choices may be right, and the student must select exactly those.\n"
          "With step, the student chooses what the script does next, and a wrong choice allows\n"
          "another try.\n"
          "With about commit, the picture omits the commit marks, unless show names commit."),
    .forms = {Form<AskArguments>()},
};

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

// The fields `text` and `targets`.
constexpr ArgumentType<Choice> kChosenArg{
    "TEXT [zh TEXT]|THING ...|other",
    [](TokenReader& reader, Choice& choice) {
        if (reader.NextIs('"')) {
            choice.text = ReadLocalizedText(reader);
        } else if (!reader.TakeWord("other")) {
            choice.targets = ReadScreenTargets(reader);
            if (!choice.targets.empty()) return;
            reader.FailExpected(
                _("a string in double quotes; servers, entries or messages to click; or other"));
        }
    },
    [](const Choice& choice) {
        if (!choice.text.empty()) return PrintPhrase(choice.text);
        return choice.targets.empty() ? std::string("other") : PrintScreenTargets(choice.targets);
    }};

// The fields `verdict` and `injected_bug`.
constexpr ArgumentType<Choice> kGradeArg{
    "right|half|wrong|breaks BUG",
    [](TokenReader& reader, Choice& choice) {
        if (!reader.TakeWord("breaks")) {
            choice.verdict = reader.TakeEnum<Choice::Verdict>();
            return;
        }
        choice.injected_bug = ReadBug(reader);
        choice.verdict = Choice::Verdict::kWrong;
        reader.TakeEnd();  // A choice of a rule has neither a scene nor feedback.
    },
    [](const Choice& choice) {
        return choice.injected_bug ? std::string("breaks ") + BugName(*choice.injected_bug)
                                   : NameOf(choice.verdict);
    }};

static Arguments ChoiceArguments(Choice& choice) {
    return {Required(choice, kChosenArg), Required(choice, kGradeArg),
            Optional("shows", choice.scene_name, kQuotedArg)
                .Named("SCENE")
                .Expecting(_("a scene name")),
            Optional("says", choice.feedback, kLocalizedArg)};
}

constexpr CommandSpec kChoiceCommand{
    .keyword = "choice",
    .category = CommandCategory::kTeaching,
    .description = _("Adds a choice to the preceding question: text, or something to click."),
    .example = "choice \"Yes\" wrong shows \"say yes\"",
    .details =
        _("A choice ends the question, after its scene or text. Only a click that is half, or "
          "\"other\" with a\ntext, allows another try, unless it has a scene. \"other\" matches "
          "any other click. A choice with\n\"breaks\" is not marked: it injects that bug into "
          "the student's own Raft, which is tested at the end."),
    .forms = {Form<ChoiceArguments>()},
};

// ---- task ----

constexpr ArgumentType<std::vector<std::string>> kWordListArg{
    "COMMAND ...",
    [](TokenReader& reader, std::vector<std::string>& words) {
        do {
            if (reader.PeekWord().empty()) return reader.FailExpected(_("a command"));
            words.emplace_back(reader.PeekWord());
            reader.TakeAnyWord();
        } while (!reader.AtEnd());
    },
    [](const std::vector<std::string>& words) { return Join(words, " "); }};

static Arguments TaskArguments(Task& task) {
    return {Required(task.text, kLocalizedArg), OptionalFlag("playing", task.opens_playing),
            Required("until", task.goal, kConditionArg),
            Optional("allows", task.allowed_keywords, kWordListArg)};
}

constexpr CommandSpec kTaskCommand{
    .keyword = "task",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .description =
        _("Lets the student act until a condition holds. The lines up to done are the solution."),
    .example = "task \"Make S5 the leader.\" until leader S5 allows crash restart",
    .details = _("The student may use the commands of the solution, and those after allows. With "
                 "playing,\nthe clock runs before the first action. Skipping the task plays the "
                 "solution.\nSee run for CONDITION."),
    .forms = {Form<TaskArguments>()},
};

Status Task::Do(Simulation& sim) const {
    return Say{text}.Do(sim);
}

// ---- goal ----

static Arguments ChallengeGoalArguments(ChallengeGoal& goal) {
    return {Required(goal.text, kLocalizedArg), Required("until", goal.condition, kConditionArg),
            Optional("allows", goal.allowed_keywords, kWordListArg)};
}

constexpr CommandSpec kChallengeGoalCommand{
    .keyword = "goal",
    .category = CommandCategory::kTeaching,
    .description = _("Makes the script a challenge, and adds a goal for the student to reach."),
    .example = "goal \"Leave S2 behind.\" until log S1 [1] and log S2 [] allows timeout put crash",
    .details =
        _("The lines before the first goal are the start. Only goal, hint, fail and done may "
          "follow.\nThe goals are met in order. Their log conditions are drawn as a table, and "
          "must last for 1s.\nallows applies to the whole challenge. Its default is timeout put "
          "crash restart isolate\npartition cut heal drop delay. A crash at a stage, or a torn "
          "one, also needs disk.\nSee run for CONDITION."),
    .forms = {Form<ChallengeGoalArguments>()},
};

// ---- act ----

constexpr CommandSpec kActCommand{
    .keyword = "act",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .description =
        _("Asks the student to perform the action on the next line, and marks its target."),
    .example = "act \"Crash the leader, S3.\"",
    .details = _("Continue performs the action too. Videos and exported slides omit its text."),
    .forms = {Form<TextArgument<ActionPrompt>>()},
};

// ---- hint ----

constexpr CommandSpec kHintCommand{
    .keyword = "hint",
    .category = CommandCategory::kTeaching,
    .description = _("Adds a hint to the preceding task or goal, shown on request."),
    .example = "hint \"Whose time runs out first?\"",
    .forms = {Form<TextArgument<Hint>>()},
};

// ---- fail ----

static Arguments FailArguments(TaskFailure& failure) {
    return {Required(failure.condition, kConditionArg),
            Required("says", failure.feedback, kLocalizedArg)};
}

constexpr CommandSpec kFailCommand{
    .keyword = "fail",
    .category = CommandCategory::kTeaching,
    .description = _("Ends an attempt at a task or goal when a condition holds, and says why."),
    .example = "fail S4 voted S1 says \"S4 has spent its vote.\"",
    .forms = {Form<FailArguments>()},
};

// ---- offer ----

static Arguments OfferArguments(OptionButton& offer) {
    return {Required(offer.text, kLocalizedArg), Required("set", offer.option, kOptionAndValueArg),
            Optional("says", offer.feedback, kLocalizedArg)};
}

constexpr CommandSpec kOfferCommand{
    .keyword = "offer",
    .category = CommandCategory::kTeaching,
    .description = _("Adds a button to the preceding task that changes one option."),
    .example = "offer \"Wait longer\" set election-timeout 1s..2s",
    .details = _("The text after \"says\" explains why this setting does not solve the task."),
    .forms = {Form<OfferArguments>()},
};

// ---- be ----

constexpr CommandSpec kBeCommand{
    .keyword = "be",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .description = _("Lets the student reply to each message on behalf of a server, up to done."),
    .example = "be S3",
    .forms = {Form<ServerArgument<PlayAsServer>>()},
};

// ---- done ----

static Arguments DoneArguments(EndOfTask& done) {
    return {Optional("says", done.feedback, kLocalizedArg)};
}

constexpr CommandSpec kDoneCommand{
    .keyword = "done",
    .category = CommandCategory::kTeaching,
    .effect = CommandEffect::kNarration,
    .description = _("Ends a task, goal or be block. A task's condition must hold here."),
    .example = "done",
    .details = _("The text after \"says\" explains the solution, whether it was found or played."),
    .forms = {Form<DoneArguments>()},
};

// ---- render ----

static Arguments RenderArguments(RenderCommand& render) {
    return {Required(render.arguments, kQuotedArg)
                .Named("FILE-AND-OPTIONS")
                .Expecting(_("a file name and options, in quotes"))};
}

constexpr CommandSpec kRenderCommand{
    .keyword = "render",
    .category = CommandCategory::kTeaching,
    .description =
        _("Exports an image or a video here when raftarium render (desktop only) runs the script."),
    .example = "render \"logs.pdf --figure logs --width 88.9mm\"",
    .details = _("See raftarium render --help for the options. Put 'single quotes' around values "
                 "with spaces.\nThe file name may not contain a folder. It replaces only an "
                 "unchanged figure or video of Raftarium.\nAny other file, or a symbolic link, is "
                 "kept as NAME-kept-1."),
    .forms = {Form<RenderArguments>()},
};

// ---- scene ----

static Arguments SceneArguments(Scene& scene) {
    return {
        Required(scene.name, kQuotedNameArg).Named("NAME").Expecting(_("a scene name in quotes"))};
}

constexpr CommandSpec kSceneCommand{
    .keyword = "scene",
    .category = CommandCategory::kTeaching,
    .description =
        _("Starts a scene, which plays only if a choice refers to it. Scenes go at the end "
          "of a script."),
    .example = "scene \"say yes\"",
    .details = _("A scene continues from the question's state, unless it starts with cluster. "
                 "Afterwards, the\nquestion shows its answer."),
    .forms = {Form<SceneArguments>()},
};

// ---- Command table entries ----

std::vector<CommandSpec> LessonCommandSpecs() {
    return {kSayCommand,    kPauseHereCommand, kShowCommand,  kFocusCommand, kLessonLinkCommand,
            kAskCommand,    kChoiceCommand,    kActCommand,   kTaskCommand,  kChallengeGoalCommand,
            kHintCommand,   kFailCommand,      kOfferCommand, kBeCommand,    kDoneCommand,
            kRenderCommand, kSceneCommand,     kSlideCommand, kPointCommand, kSpeakerNoteCommand};
}

}  // namespace raft::sim
