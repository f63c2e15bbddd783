// Round-trip test: 10,000 random commands of every type are printed, parsed, compared and printed
// again. The same commands test the sentences of the actions, and that a refusal changes nothing.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "raft/explain/events/describe.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/command_generator.h"
#include "tests/raft/sim/random_values.h"
#include "tests/raft/sim/script_syntax.h"
#include "tests/raft/sim/state_text.h"
#include "tests/seeds.h"
#include "tests/translation_checks.h"

namespace raft::sim::script_random_test {

namespace {

Command AnyFault(ValueGenerator& draw) {
    const auto [from, to] = draw.Two();
    switch (draw.In(0, 15)) {
        case 0:
            return Crash{draw.Server(), draw.MaybeValue(draw.OneOf(Stage::kAdvance))};
        case 1:
            return Restart{draw.Server()};
        case 2:
            return Pause{draw.Server()};
        case 3:
            return Resume{draw.Server()};
        case 4:
            return Wipe{draw.Server()};
        case 5:
            if (draw.Maybe()) return Cut{from, to, draw.Maybe()};
            return draw.Maybe() ? Cut{{}, to, draw.Maybe(), ClientId{3}}
                                : Cut{from, {}, draw.Maybe(), ClientId{3}};
        case 6:
            return Heal{draw.MaybeValue(Cut{from, to, draw.Maybe()})};
        case 7:
            return draw.Maybe() ? Partition{{draw.Set(1, 4), draw.Set(5, 9)}}
                                : Partition{{draw.Set(1, 9)}};
        case 8:
            return Isolate{draw.Server()};
        case 9:
            return SetLinkLatency{from, to, draw.Between()};
        case 10:
            if (draw.Maybe())
                return SetLinkBandwidth{from, to, static_cast<Bandwidth>(draw.In(0, kSizeMax))};
            return SetLinkLoss{from, to, draw.Fraction()};
        case 11:
            return SetClockRate{draw.Server(), draw.In(1'000, 3'000'000)};
        case 12:
            return Crash{.server = draw.Server(), .torn = true};
        case 13:
            return draw.Maybe() ? SetDiskFault{draw.Server(), draw.OneOf(DiskFault::kNoSnapshot)}
                                : SetDiskFault{draw.Server(), DiskFault::kDamaged, Index{3}};
        case 14:
            return RandomFaults{draw.Maybe()};
        default:
            return SetServerFsync{draw.Server(), draw.Between()};
    }
}

Command AnyOfProtocol(ValueGenerator& draw) {
    ChangeMembers change{{draw.OneOf(ChangeKind::kReplace), {}, {}},
                         draw.MaybeValue(draw.Server()),
                         draw.In(0, 1) == 1};
    switch (draw.In(0, 6)) {
        case 0:
            return FireTimeout{draw.Server()};
        case 1:
            return SendHeartbeats{draw.Server()};
        case 2:
            return TransferLeadershipCommand{draw.Server(), draw.MaybeValue(draw.Server())};
        case 3:
            return TakeSnapshot{draw.Server(), draw.MaybeValue(draw.Number())};
        case 4:
            return SetBug{draw.OneOf(Bug::kReadBeforeCommit), draw.Maybe()};
        default:
            if (change.change.kind == ChangeKind::kReplace) {
                change.change.voters = draw.Set(1, ValueGenerator::kServers);
            } else {
                change.change.server = draw.Server();
            }
            return change;
    }
}

Command AnyCheck(ValueGenerator& draw) {
    switch (draw.In(0, 7)) {
        case 0:
        case 1:
            return ExpectCondition{draw.AnyCondition()};
        case 2:
            return ExpectState{draw.Server(), draw.Text(), draw.MaybeValue(draw.Text())};
        case 3:
            return ExpectMembers{draw.Server(), draw.Members(true)};
        case 4:
            return ExpectVoteRejected{draw.Server(), draw.AnyServerId(),
                                      static_cast<VoteVerdict>(draw.In(1, 6))};
        case 5:
            return Say{.text = Bilingual(draw.Text(), draw.Text()),
                       .is_question = draw.Maybe(),
                       .is_invitation = draw.Maybe(),
                       .departs_from_raft = draw.Maybe(),
                       .subjects = draw.Maybe()
                                       ? std::vector{ScreenPart::kLogs, ScreenPart::kCommit}
                                       : std::vector<ScreenPart>{}};
        case 6:
            return ExpectRead{draw.Client(), draw.Text(), draw.MaybeValue(draw.Text())};
        default:
            return PauseHere{};
    }
}

GoTo AnyPlace(ValueGenerator& draw) {
    GoTo position{.kind = draw.OneOf(GoTo::Kind::kEvent)};
    if (position.kind == GoTo::Kind::kTime) position.at = draw.In(0, 1'000'000 * kSecond);
    if (position.kind == GoTo::Kind::kBookmark) position.bookmark = draw.Title();
    if (position.kind == GoTo::Kind::kEvent) position.event = draw.Number();
    return position;
}

Command AnyOfHistory(ValueGenerator& draw) {
    switch (draw.In(0, 9)) {
        case 0:
            return GoBack{draw.OneOf(StepUnit::kBookmark), draw.Count()};
        case 1:
            return AnyPlace(draw);
        case 2:
            return MakeBranch{draw.Title()};
        case 3:
            return SwitchBranch{draw.Title()};
        case 4:
            return RenameBranch{draw.Title()};
        case 5:
            return PruneBranch{draw.Title()};
        case 6:
            if (draw.Maybe()) return SetBookmark{draw.Title()};
            return SetBookmark{draw.Title(), LocalizedText(draw.Title()),
                               LocalizedText(draw.Title())};
        case 7:
            return RemoveBookmark{draw.Title()};
        case 8:
            return Undo{};
        default:
            return Redo{};
    }
}

LocalizedText AnyPhrase(ValueGenerator& draw) {
    return Bilingual(draw.Text() + "x", draw.Text() + "x");
}

Command AnyOfFigures(ValueGenerator& draw) {
    Annotation annotation{.kind = draw.OneOf(Annotation::Kind::kBrace),
                          .targets = draw.AnyScreenTargets()};
    switch (draw.In(0, 9)) {
        case 0:
            return Footnote{draw.Server(), draw.AnyDuration(), AnyPhrase(draw)};
        case 1:
            return NameServer{draw.Server(), LocalizedText("db \"1\"")};
        case 2:
            if (annotation.targets.entries.empty()) return Hide{.targets = annotation.targets};
            return Hide{draw.OneOf(Hide::What::kNone)};
        case 3:
            if (draw.Maybe()) return SelectFields{};
            return SelectFields{{RpcField::kConflictIndex, draw.OneOf(RpcField::kConflictTerm)}};
        case 4:
            return BeginTrace{draw.Maybe(), {draw.Title()}, draw.Maybe()};
        case 5:
            return Annotation{.kind = Annotation::Kind::kGroup,
                              .targets = {.servers = {draw.Server()}},
                              .text = AnyPhrase(draw)};
        default:
            break;
    }
    if (annotation.targets.message_filter && annotation.kind == Annotation::Kind::kBrace)
        annotation.kind = Annotation::Kind::kBox;
    if (annotation.kind == Annotation::Kind::kArrow) {
        if (!annotation.targets.message_filter || draw.Maybe())
            annotation.arrow_targets = draw.AnyScreenTargets();
        if (annotation.targets.servers.size() == 1 && draw.Maybe())
            annotation.arrow_targets = {.clients = {ClientId{2}}};
        annotation.is_lost = draw.Maybe();
    } else if (!annotation.targets.servers.empty() && draw.Maybe()) {
        annotation.time_range = {{kMillisecond}, {draw.In(1, 500) * kMillisecond}};
        if (draw.Maybe())
            annotation.time_range->from = {draw.In(-2, 2) * kMillisecond, TimeSpec::Kind::kCrash,
                                           2};
        if (draw.Maybe())
            annotation.time_range->to = {0, TimeSpec::Kind::kBookmark, 0, "re-elected"};
    }
    // A range of entries, sometimes longer than one `log` may be.
    if (!annotation.targets.entries.empty() && draw.Maybe()) {
        const auto last = static_cast<Index>(draw.In(2, 450));
        for (Index index = 1; index <= last; ++index)
            annotation.targets.entries.push_back({NodeId{1}, index});
    }
    if (annotation.kind == Annotation::Kind::kNote || draw.Maybe())
        annotation.text = AnyPhrase(draw);
    return annotation;
}

Command AnyOfLesson(ValueGenerator& draw) {
    switch (draw.In(0, 13)) {
        case 0: {
            Show show;
            for (int part = 0; part < 11; ++part) {
                if (part == 3 || draw.Maybe()) show.parts.push_back(static_cast<ScreenPart>(part));
            }
            return show;
        }
        case 1:
            return Focus{draw.AnyScreenTargets()};
        case 2:
            return Question{AnyPhrase(draw), draw.Maybe(), draw.Maybe()};
        case 3: {
            Choice choice{.verdict = draw.OneOf(Choice::Verdict::kWrong)};
            if (draw.Maybe()) {
                choice.text = AnyPhrase(draw);
            } else if (draw.Maybe()) {
                choice.targets = draw.AnyScreenTargets();
            }
            if (draw.Maybe()) choice.scene_name = draw.Title();
            if (draw.Maybe()) choice.feedback = AnyPhrase(draw);
            return choice;
        }
        case 4:
            return Task{AnyPhrase(draw), draw.AnyCondition(),
                        std::vector<std::string>(draw.Maybe() ? 2 : 0, "put"), draw.Maybe()};
        case 5:
            if (draw.Maybe()) return TaskFailure{draw.AnyCondition(), AnyPhrase(draw)};
            return Hint{AnyPhrase(draw)};
        case 6:
            return PlayAsServer{draw.Server()};
        case 7:
            return EndOfTask{draw.Maybe() ? AnyPhrase(draw) : LocalizedText()};
        case 8:
            return OptionButton{AnyPhrase(draw), draw.Option()};
        case 9:
            return RenderCommand{draw.Title()};
        case 10:
        case 11:
            return AnyOfFigures(draw);
        case 12:
            return LessonLink{AnyPhrase(draw), draw.Title()};
        default:
            return Scene{draw.Title()};
    }
}

Command AnyEdit(ValueGenerator& draw) {
    Edit edit{.server = draw.Server(), .term = draw.MaybeValue(draw.Number())};
    if (draw.Maybe()) edit.vote = draw.MaybeValue(draw.Server());
    edit.has_log = draw.Maybe() || (!edit.term.has_value() && !edit.vote.has_value());
    if (edit.has_log) edit.log = draw.Entries();
    return edit;
}

Command AnyForLater(ValueGenerator& draw) {
    if (draw.In(0, 9) == 0) return Cancel{draw.Number()};
    return AnyFault(draw);
}

// NOLINTNEXTLINE(readability-function-size): a table with one case per command.
Command Any(ValueGenerator& draw) {
    switch (draw.In(0, 30)) {
        case 0:
            return MakeCluster{{static_cast<std::uint32_t>(draw.In(1, 60)),
                                static_cast<std::uint32_t>(draw.In(0, 20)),
                                static_cast<std::uint32_t>(draw.In(0, 19))},
                               draw.Maybe()};
        case 1:
            return SetSeed{draw.Number()};
        case 2:
            return draw.Option();
        case 3:
            return SetInitialState{{draw.Server(), draw.Number(), draw.MaybeValue(draw.Server()),
                                    draw.Entries(), draw.Number(), draw.Number(),
                                    draw.OneOf(Role::kLeader)}};
        case 4:
            return RunFor{draw.AnyDuration()};
        case 5:
            return RunUntilHolds{draw.AnyCondition(), draw.AnyDuration()};
        case 6:
            return StepOnce{draw.OneOf(StepUnit::kBookmark), draw.Count()};
        case 7:
            return TickServer{draw.Server(), draw.Count()};
        case 8:
            return SetFixedTimeout{draw.Server(), draw.MaybeValue(draw.AnyDuration(100))};
        case 9:
            return PersistNow{draw.Server()};
        case 10:
            return ApplyNow{draw.Server(), draw.Count()};
        case 11:
            return Inject{{draw.AnyServerId(), draw.Server(), draw.Number(), draw.Body()}};
        case 12:
            return Deliver{draw.Selector()};
        case 13:
            return Drop{draw.Selector()};
        case 14:
            return Duplicate{draw.Selector()};
        case 15:
            return Delay{draw.Selector(), draw.AnyDuration()};
        case 16:
            return Hold{draw.Filter()};
        case 17:
            return Release{draw.Filter()};
        case 18:
            return ClientCommand{draw.Change(), draw.MaybeValue(draw.Server()),
                                 draw.MaybeValue(draw.Client()), draw.Maybe(), draw.Maybe()};
        case 19:
            return Register{draw.Client(), draw.MaybeValue(draw.Server())};
        case 20:
            return Retry{draw.Client(), draw.MaybeValue(draw.Server())};
        case 21:
            return Load{draw.Count(), draw.MaybeValue(draw.AnyDuration())};
        case 22:
            return AnyOfProtocol(draw);
        case 23:
            return At{draw.AnyDuration(), AnyForLater(draw)};
        case 24:
            return AnyCheck(draw);
        case 25:
            return GetValue{draw.Text(), draw.MaybeValue(draw.Server()),
                            draw.MaybeValue(draw.Client()), draw.OneOf(ReadMode::kLocal)};
        case 26:
            return Cancel{draw.Number()};
        case 27:
            return AnyOfHistory(draw);
        case 28:
            return AnyEdit(draw);
        case 29:
            return AnyOfLesson(draw);
        default:
            return AnyFault(draw);
    }
}

// Checks the sentence of the action's event in both languages, and returns the English one.
std::string CheckedSentence(const Command& command) {
    const LocalizedText text = explain::DescribeInAllLanguages({.body = CommandEvent{command}});
    INFO(Print(command), " -> ", text.english());
    CheckChinese(text);
    CheckChineseWording(text.In(kChinese));
    CHECK(text.english().ends_with('.'));
    for (const std::string& sentence : {text.english(), text.In(kChinese)}) {
        CHECK(ScriptSyntaxIn(sentence) == "");
        // A keyword alone, and "add S6", are also English.
        if (Print(command).find(' ') != std::string::npos && !command.Is<ChangeMembers>())
            CHECK(sentence.find(Print(command)) == std::string::npos);
    }
    return text.english();
}

}  // namespace

TEST_CASE("sentences: every action has one, without script syntax") {
    std::set<const Command::Type*> untested;
    for (const CommandSpec& row : CommandSpecs()) {
        for (const CommandForm& form : row.forms) {
            if (form.type != nullptr && form.type->kind == CommandKind::kAction)
                untested.insert(form.type);
        }
    }
    const auto check = [&](const Command& command) {
        if (KindOf(command) == CommandKind::kAction) CheckedSentence(command);
        untested.erase(&command.type());
    };
    for (const CommandSpec& row : CommandSpecs()) {
        if (!row.is_query()) check(std::get<Command>(*ParseLine(row.example)));
    }
    for (const char* const line :
         {"hold election timers S2", "release leader timers", "load 0/s", "deliver request 1 to S2",
          "break forget-vote on S2", "partition {S1} {S2 S3} {S4}", "bandwidth S1 S2 0"})
        check(std::get<Command>(*ParseLine(line)));
    ValueGenerator draw(7);
    for (int i = 0; i < 3000; ++i) {
        const Command command = Any(draw);
        // Their random keys and values are quoted as they are. The examples have covered them.
        if (!command.Is<ClientCommand, GetValue>()) check(command);
    }
    CHECK(untested.empty());
}

TEST_CASE("sentences: every option and every choice has its own") {
    std::set<std::string> sentences;
    for (const OptionSpec& spec : kOptions) {
        std::vector<std::string> values(spec.Choices().begin(), spec.Choices().end());
        if (values.empty()) values = {spec.syntax.example, "0", "0ms", "0%"};
        for (const std::string& value : values) {
            const auto parsed = ParseLine("set " + std::string(spec.name) + " " + value);
            const auto* const command = std::get_if<Command>(&*parsed);
            REQUIRE((command != nullptr || value.starts_with('0')));
            if (command == nullptr) continue;
            const std::string sentence = CheckedSentence(*command);
            INFO(sentence);
            const std::string_view name = spec.name;
            if (name.find('-') != name.npos && name != "catch-up")
                CHECK(sentence.find(name) == std::string::npos);
            if (!value.starts_with('0')) CHECK(sentences.insert(sentence).second);
        }
    }
    const auto sentence_of = [](const char* line) {
        return CheckedSentence(std::get<Command>(*ParseLine(line)));
    };
    CHECK(sentence_of("set membership single") ==
          "Membership changes were set to go one server at a time.");
    CHECK(sentence_of("set checkquorum on") == "CheckQuorum was turned on.");
    CHECK(sentence_of("set delivery manual") == "The delivery of messages was made manual.");
    CHECK(sentence_of("set snapshot-every 0") == "Automatic snapshots were turned off.");
    CHECK(sentence_of("set latency 0ms..5ms") ==
          "The network latency was set to between 0ms and 5ms.");
}

TEST_CASE("commands: one that is refused changes nothing, in any state") {
    // Hidden state, such as a random generator or a client's hint, shows only in what follows.
    const auto future_of = [](Cluster cluster) {
        std::string text = StateText(cluster);
        const EventId since = cluster.last_event();
        for (const char* const line : {"run 200ms", "put z 1", "get z as C2", "run 100ms"})
            (void)cluster.Do(std::get<Command>(*ParseLine(line)));
        return text + EventsText(cluster, since);
    };
    std::set<std::string> refused_keywords;
    for (std::uint64_t seed = 1; seed <= Scaled(60); ++seed) {
        CommandGenerator generator(seed);
        History history;
        std::vector<std::string> lines = generator.SetUp();
        if (seed % 2 == 0) lines.insert(lines.end(), {"random-faults", "run 1s"});
        for (std::size_t i = 0; i < lines.size() + 4 * (seed % 8); ++i) {
            const auto parsed = ParseLine(i < lines.size() ? lines[i] : generator.Next(history));
            if (const auto* command = std::get_if<Command>(&*parsed)) (void)history.Do(*command);
        }
        std::vector<Command> commands;
        for (const CommandSpec& row : CommandSpecs()) {
            if (!row.is_query()) commands.push_back(std::get<Command>(*ParseLine(row.example)));
        }
        ValueGenerator draw(seed);
        for (int i = 0; i < 100; ++i) commands.push_back(Any(draw));
        const std::string future = future_of(history.cluster());
        for (const Command& command : commands) {
            // A wait that fails has let its time pass, and a history command needs a `History`.
            if (KindOf(command) == CommandKind::kTime || KindOf(command) == CommandKind::kHistory)
                continue;
            Cluster cluster = history.cluster();
            if (cluster.Do(command).ok()) continue;
            INFO("seed ", seed, ": ", Print(command));
            refused_keywords.insert(CommandSpecOf(command).keyword);
            CHECK(static_cast<bool>(future_of(cluster) == future));
        }
    }
    CHECK(refused_keywords.contains("retry"));
    CHECK(refused_keywords.size() >= 40);
}

TEST_CASE("script: whatever is printed parses to the same, and prints the same again") {
    ValueGenerator draw(42);
    std::set<const Command::Type*> kinds;
    for (int i = 0; i < 10'000; ++i) {
        const Command command = Any(draw);
        kinds.insert(&command.type());
        const std::string printed = Print(command);
        CAPTURE(printed);
        CHECK(printed.find('\n') == std::string::npos);
        const auto parsed = ParseLine(printed, {.server_count = 9});
        REQUIRE(parsed);
        if (const auto* error = std::get_if<SyntaxError>(&*parsed)) FAIL(error->error.english());
        const Command& again = std::get<Command>(*parsed);
        CHECK(command == again);
        CHECK(Print(again) == printed);
    }
    // Commands without a generator above are tested only with their example.
    CHECK(kinds.size() >= 78);
    for (const CommandSpec& row : CommandSpecs()) {
        if (row.is_query()) continue;
        const Command example = std::get<Command>(*ParseLine(row.example));
        CHECK_MESSAGE(std::get<Command>(*ParseLine(Print(example))) == example, row.example);
    }
}

}  // namespace raft::sim::script_random_test
