// Tests that error and help messages are translated into Chinese, with the same servers and numbers
// and no unfilled placeholder.
//
// Covers cluster and history errors, word-by-word corruptions of the fuzzer's script, and all help
// texts. `Try` checks the errors in other tests.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/command_table.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/history_helpers.h"

namespace raft::sim::chinese_test {

namespace {

struct Row {
    const char* before;  // Commands that run first.
    const char* line;    // The command that is rejected.
    const char* chinese;
};

// For five servers with manual clocks and delivery.
constexpr Row kByHand[] = {
    {"crash S2", "tick S2", "S2 没有运行；请先重启它"},
    {"", "restart S2", "S2 正在运行；请先让它崩溃"},
    {"pause S2", "pause S2", "S2 已经暂停了"},
    {"", "resume S2", "S2 没有暂停"},
    {"set persist manual", "persist S1", "S1 没有待处理的磁盘写入"},
    {"pause S1", "apply S1", "S1 已暂停"},
    {"", "apply S1", "S1 没有可以应用的条目"},
    {"", "heartbeat S1", "S1 不是领导者，不能发送心跳"},
    {"", "deliver #17", "没有符合 #17 的在途消息"},
    {"", "deliver", "没有在途的消息"},
    {"", "drop AppendEntries S1 -> S3", "没有符合 AppendEntries S1 -> S3 的在途消息"},
    {"", "release", "当前没有任何扣留"},
    {"", "release S1 -> S2", "S1 -> S2 没有涵盖任何扣留"},
    {"", "inject TimeoutNow S1 -> S1", "服务器不能给自己发消息"},
    {"", "cancel 7", "没有编号为 7 的待执行定时命令"},
    {"", "transfer S2", "当前没有领导者"},
    {"", "transfer S2 via S1", "S1 不是领导者，不能转移领导权"},
    {"", "add S2 via S1", "S1 不是领导者，不能变更成员"},
    {"", "snapshot S1", "S1 还没有应用任何条目"},
    {"", "snapshot S1 4", "S1 只应用到索引 0"},
    {"", "fix forget-vote", "缺陷 forget-vote 没有注入"},
    {"break forget-vote", "break forget-vote", "缺陷 forget-vote 已经注入"},
    {"", "retry C2",
     "C2 没有可重试的请求；retry 只重发你发出的写入，不重发读取，也不重发 load 或 random-faults "
     "的写入"},
    {"", "step", "没有待发生的事件"},
    {"", "step bookmark", "这个集群不保存历史，所以没有书签"},
    {"", "goto 5ms", "这个集群不保存历史，无法前后跳转"},
    {"tick S1", "given S1 term 4", "“given”必须在第一个事件之前使用；请先用“cluster”创建新集群"},
    {"", "given S1 term 0 role leader",
     "S1 的状态无效：S1 处于任期 0，而该任期没有领导者或候选人。"
     "要画出这个状态或查看它的参考答案，请加上 draw-only"},
    {"", "given S1 term 4 log [2:x=1 1:x=2]",
     "S1 的状态无效：在 S1 上，索引 2 处的任期 1 跟在任期 2 之后。日志中的任期不能递减。"
     "要画出这个状态或查看它的参考答案，请加上 draw-only"},
    {"", "given S1 term 4 commit 3",
     "S1 的状态无效：在 S1 上，commitIndex 3 超出了最后的日志索引 0。"
     "要画出这个状态或查看它的参考答案，请加上 draw-only"},
    {"", "given S1 term 4 snapshot 3", "S1 的状态无效：snapshot 3 超出了最后的日志索引 0"},
    {"", "given S1 term 1 log [2:x=1]",
     "S1 的状态无效：S1 的日志含有任期 2，因此 currentTerm 不能小于它。"
     "要画出这个状态或查看它的参考答案，请加上 draw-only"},
    {"", "expect leader", "应为“leader”，但是当前没有领导者"},
    {"", "expect S1 leader", "应为“S1 leader”，但是 S1 是跟随者"},
    {"crash S1", "expect S1 follower", "应为“S1 follower”，但是 S1 已宕机"},
    {"", "expect term 4", "应为“term 4”，但是最高的任期是 0"},
    {"", "expect S2 term 4", "应为“S2 term 4”，但是 S2 在任期 0"},
    {"", "expect S2 commit 4", "应为“S2 commit 4”，但是 S2 提交到索引 0"},
    {"", "expect S2 applied 4", "应为“S2 applied 4”，但是 S2 应用到索引 0"},
    {"", "expect commit 1",
     "应为“commit 1”，但是各服务器的 commitIndex 是 S1 0 S2 0 S3 0 S4 0 S5 0"},
    {"timeout S1", "expect idle", "应为“idle”，但是有 4 条消息在途"},
    {"", "expect sent TimeoutNow", "应为“sent TimeoutNow”，但是没有出现过这样的消息"},
    {"timeout S1", "expect not sent RequestVote",
     "应为“not sent RequestVote”，但是出现过这样的消息"},
    {"", "expect violation", "应为“violation”，但是没有违反任何性质"},
    {"", "expect violation \"Liveness\"", "应为“violation \"Liveness\"”，但是没有检测到停滞"},
    {"", "expect log S1 [1 1]", "S1 的日志是 []"},
    {"", "expect state S1 x=1", "S1 的状态机里 x 是 none"},
    {"", "expect members S1 {S1}", "S1 的配置是 {S1 S2 S3 S4 S5}"},
    {"", "expect refused S1 S2 because log", "S1 从未拒绝投票给 S2"},
    {"timeout S1\ntimeout S2\ndeliver S1 -> S2", "expect refused S2 S1 because log",
     "S2 拒绝了 S1，因为它已经投过票"},
    {"", "expect read C1 x=1", "C1 还没有完成过对 x 的读取"},
    {"", "run until leader within 5ms", "“leader”没有成立，也没有待发生的事件了：当前没有领导者"},
    {"set clock auto", "run until leader within 5ms", "“leader”在 5ms 内没有成立：当前没有领导者"},
    {"run 5ms", "at 2ms crash S1", "2ms 已经过去；当前时间是 5ms"},
    {"at 5ms restart S2", "run 10ms", "“at 5ms restart S2”：S2 正在运行；请先让它崩溃"},
};

constexpr Row kHistory[] = {
    {"", "switch what-if", "没有名为 what-if 的分支"},
    {"", "switch main", "当前已在分支 main 上"},
    {"", "branch main", "名为 main 的分支已存在"},
    {"branch other", "rename main", "名为 main 的分支已存在"},
    {"branch other", "prune main", "main 是根分支，不能删除"},
    {"branch other", "prune other", "当前位于分支 other；请先切换到其他分支"},
    {"run 1ms\nbranch b\nrun 1ms\nbranch c\nswitch main", "prune b",
     "分支 c 从 b 分出；请先删除 c"},
    {"bookmark \"here\"", "bookmark \"here\"", "名为 \"here\" 的书签已存在，位于 0ms"},
    {"", "unmark \"here\"", "没有书签 \"here\""},
    {"", "goto \"here\"", "没有书签 \"here\""},
    {"", "goto event 100000", "这个分支上没有事件 100000；最后一个事件是 "},
    {"", "step bookmark", "此分支上没有更晚的书签"},
    {"", "back", "这里已是本次运行的起点"},
    {"", "back message", "此前没有消息到达"},
    {"", "back role", "此前没有角色变化"},
    {"", "back commit", "此前没有条目被提交"},
    {"", "back term", "此前没有开始新的任期"},
    {"", "back violation", "此前没有违反安全性质"},
    {"", "back bookmark", "此前没有书签"},
    {"", "undo", "只能在窗口或 raftarium drive 中撤销"},
    {"", "redo", "只能在窗口或 raftarium drive 中重做"},
    {"crash S1", "expect leader", "应为“leader”，但是当前没有领导者"},
};

std::vector<std::string> LinesIn(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        lines.emplace_back(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
    }
    return lines;
}

// Checks the error of a command that the parser would never produce.
void CheckOutOfRange(const Command& command) {
    Cluster cluster = ManualCluster(3);
    const Status status = cluster.Do(command);
    REQUIRE(!status.ok());
    CheckChinese(status.error());
}

constexpr const char* kEveryCommand =
    "cluster 5 learners 1 spare 1 extended\nseed 42\nset loss 5%\n"
    "given S1 term 4 vote S1 log [1:x=1 2:n+=5 2:-x 3:noop 4:config{S1 S2}] commit 1 snapshot 1\n"
    "run until leader S1 and not idle within 5s\nstep message 3\nat 250ms crash S3\ncancel 1\n"
    "back role 2\ngoto event 7\ngoto \"here\"\nbranch a\nbookmark \"here\"\ncrash S3 at persist\n"
    "cut S1 -> S2\nheal S1 S2\npartition {S1 S2} {S3 S4}\nlatency S1 S2 5ms..10ms\nloss S1 S2 5%\n"
    "clock S2 1.5\nfsync S2 20ms\ntick S1 12\ntimer S1 12ms\napply S1 2\n"
    "inject AppendEntries S3 -> S1 term=2 entries=[2:x=1]\ndeliver #17\n"
    "drop AppendEntries S1 -> S3 all\ndelay S1 -> S3 50ms\nput x 1 to S2 as C1\nincrement n 5\n"
    "get x from S2 mode lease\nregister C1 to S2\nload 200/s for 2s\ntransfer S3 via S1\n"
    "snapshot S2 5\nadd S6 learner via S1\nchange {S1 S4} via S1\nbreak count-old-terms\n"
    "expect log S1 [1:x=1 2]\nexpect state S1 x=1\nexpect members S1 {S1}+{S2}\n"
    "expect refused S1 S2 because log\nexpect read C1 x=1\nsay \"S1\"\n";

void CheckParsed(const std::string& line) {
    const auto parsed = ParseLine(line, {.server_count = 5});
    if (!parsed.has_value()) return;
    const auto* const error = std::get_if<SyntaxError>(&*parsed);
    if (error != nullptr) CheckChinese(error->error);
}

}  // namespace

TEST_CASE("chinese: every error of a cluster command is translated") {
    for (const Row& row : kByHand) {
        CAPTURE(row.line);
        Cluster cluster = ManualCluster(5);
        for (const std::string& line : LinesIn(row.before)) Do(cluster, {line});
        const Status status = Try(cluster, row.line);
        REQUIRE(!status.ok());
        CHECK(status.error().In(kChinese) == row.chinese);
    }
}

TEST_CASE("chinese: errors for out-of-range arguments are translated") {
    CheckOutOfRange(MakeCluster{{.voter_count = 0}});
    CheckOutOfRange(MakeCluster{{.voter_count = 1000}});
    CheckOutOfRange(RunFor{3601 * kSecond});
    CheckOutOfRange(StepOnce{.count = 1'000'000});
    CheckOutOfRange(TickServer{kS1, 1'000'000});
    CheckOutOfRange(SetFixedTimeout{kS1, 0});
    CheckOutOfRange(SetClockRate{kS1, -1});
    CheckOutOfRange(Partition{{{kS1, kS2}, {kS2, kS3}}});
    CheckOutOfRange(Cut{kS1, kS1, false});
    CheckOutOfRange(Crash{NodeId{9}, {}});
    CheckOutOfRange(Load{.commands_per_second = 1'000'000});
    CheckOutOfRange(SetOption{.name = OptionName::kLatency, .range = {5, 4}});
    CheckOutOfRange(SetOption{.name = OptionName::kElectionTimeout, .range = {0, 4}});
    CheckOutOfRange(SetOption{.name = OptionName::kLease, .range = {3, 4}});
    CheckOutOfRange(SetOption{.name = OptionName::kHeartbeat, .range = {0, 0}});
    CheckOutOfRange(SetOption{.name = OptionName::kLoss, .fraction = 2 * kRatioOne});
    CheckOutOfRange(SetOption{.name = OptionName::kClockDriftBound, .fraction = 0});
    CheckOutOfRange(Undo{});
}

TEST_CASE("chinese: every error of a history command is translated") {
    for (const Row& row : kHistory) {
        CAPTURE(std::string(row.line));
        History history;
        Do(history, LinesIn(row.before));
        const Status status = Try(history, row.line);
        REQUIRE(!status.ok());
        CHECK(status.error().In(kChinese).substr(0, std::string_view(row.chinese).size()) ==
              std::string(row.chinese));
    }
}

TEST_CASE("chinese: membership, transfer and snapshot errors are translated") {
    Cluster cluster({.voter_count = 3, .learner_count = 1, .spare_count = 1}, 1, {});
    Do(cluster, {"timeout S1", "run until leader S1 and idle within 5s", "put x 1", "run 1s"});
    constexpr std::pair<const char*, const char*> kRows[] = {
        {"transfer S1", "S1 已经是领导者"},
        {"transfer S4", "S4 不是投票成员，不能成为领导者"},
        {"add S2", "S2 已经是投票成员"},
        {"add S4 learner", "S4 已经是学习者"},
        {"remove S5", "S5 不是成员"},
        {"promote S2", "S2 已经是投票成员"},
        {"change {S1 S2 S3}", "这些服务器已经是当前的投票成员"},
        {"timeout S1", "S1 是领导者，没有选举计时器"},
        {"timeout S4", "S4 不是投票成员，没有选举计时器"},
        {"snapshot S1 99", "S1 只应用到索引 1"},
        {"snapshot S1 0", "快照至少要包含一个条目"},
        {"tick S1", "时钟正在自动运行；请先执行“set clock manual”"},
        {"expect state S1 x=2", "S1 的状态机里 x 是 1"},
        {"expect not leader", "应为“no leader”，但是 S1 是任期 1 的领导者"},
    };
    for (const auto& row : kRows) {
        CAPTURE(row.first);
        const Status status = Try(cluster, row.first);
        REQUIRE(!status.ok());
        CHECK(status.error().In(kChinese) == row.second);
    }
    Do(cluster, {"snapshot S1 1"});
    CHECK(Try(cluster, "snapshot S1 1").error().In(kChinese) == "S1 已经把日志压缩到索引 1");
}

TEST_CASE("chinese: every command with a word left out, changed or added") {
    for (const std::string& line : LinesIn(kEveryCommand)) {
        CAPTURE(line);
        REQUIRE(std::holds_alternative<Command>(*ParseLine(line, {.server_count = 7})));
        for (std::size_t at = 0; at < line.size();
             at = std::min(line.find(' ', at), line.size() - 1) + 1) {
            const std::size_t end = std::min(line.find(' ', at), line.size());
            CheckParsed(line.substr(0, at));
            CheckParsed(line.substr(0, at) + line.substr(end));
            for (const char* other :
                 {"zzz", "S9", "#17", "\"", "}", "99999999999999999999", "5%"}) {
                CheckParsed(line.substr(0, at) + other + line.substr(end));
            }
        }
        CheckParsed(line + " zzz");
    }
}

TEST_CASE("chinese: the exact text of syntax errors") {
    const auto chinese_of = [](std::string_view line) {
        const auto parsed = ParseLine(line, {.server_count = 5});
        return std::get<SyntaxError>(*parsed).error.In(kChinese);
    };
    CHECK(chinese_of("crash S9") == "第 7 列：没有服务器 S9；这个集群有 S1 到 S5");
    CHECK(chinese_of("cras S3") == "第 1 列：未知命令“cras”；是不是“crash”？");
    CHECK(chinese_of("crash") == "第 6 列：应为一台服务器（S1 到 S5），却是行尾");
    CHECK(chinese_of("crash S3 at lunch") ==
          "第 13 列：应为阶段（take、step、persist、send、apply 或 advance），却是“lunch”");
    CHECK(chinese_of("put x 1 2") ==
          "第 9 列：应为 size SIZE、to SERVER、as CLIENT、no-session、at-once 或行尾，却是“2”");
    CHECK(chinese_of("set loss 101%") == "第 10 列：101% 超过了 100%");
    CHECK(chinese_of("clock S1 0") == "第 10 列：0 超出了范围；速率必须在 0.001 到 1000 之间");

    const auto script = ParseScript("cluster 5 extended\n\ncrash S9");
    CHECK(std::get<SyntaxError>(script).error.In(kChinese) ==
          "第 3 行第 7 列：没有服务器 S9；这个集群有 S1 到 S5");
}

TEST_CASE("chinese: the help explains every command and every option") {
    const std::string all = Help(kChinese);
    CHECK(all.starts_with("初始设置\n"));
    for (const CommandSpec& row : CommandSpecs()) {
        CAPTURE(row.keyword);
        const auto help = Help(row.keyword, kChinese);
        REQUIRE(help.has_value());
        CHECK(help->starts_with(UsageOf(row, "\n")));
        CHECK(all.find(row.description.In(kChinese)) != std::string::npos);
        CHECK(help->find(row.description.In(kChinese)) != std::string::npos);
        CHECK(std::string(row.description.In(kChinese)).ends_with("。"));
        CHECK_FALSE(LacksCjkSpacing(*help));
        CheckChinese(row.description);
        if (!row.details.empty()) CheckChinese(row.details);
        CHECK(help->find(std::string("示例：") + row.example) != std::string::npos);
    }
    for (const OptionSpec& row : kOptions) {
        CAPTURE(row.name);
        const auto help = Help(row.name, kChinese);
        REQUIRE(help.has_value());
        CHECK(help->find("默认值：") != std::string::npos);
        CHECK(help->find(row.description.In(kChinese)) != std::string::npos);
        CHECK_FALSE(LacksCjkSpacing(*help));
        CheckChinese(row.description);
    }
    CHECK_FALSE(Help("frobnicate", kChinese).has_value());
}

TEST_CASE("chinese: a violation's name and detail are translated") {
    const Event event{.body = ViolationEvent{raft::Property::kElectionSafety,
                                             Bilingual("S1 and S3 both lead term 2.",
                                                       "S1 和 S3 都是任期 2 的领导者。")}};
    CHECK(explain::Describe(event, kChinese).text ==
          "违反了选举安全性：S1 和 S3 都是任期 2 的领导者。");

    Cluster cluster = ManualCluster(5);
    Do(cluster, {"timeout S1", "deliver RequestVote S1 -> S2", "deliver RequestVote S1 -> S3",
                 "deliver RequestVoteReply S2 -> S1", "deliver RequestVoteReply S3 -> S1",
                 "timeout S4", "inject RequestVoteReply S2 -> S4 term=1 granted=true",
                 "inject RequestVoteReply S3 -> S4 term=1 granted=true",
                 "deliver RequestVoteReply S2 -> S4", "deliver RequestVoteReply S3 -> S4"});
    const auto violations = All<ViolationEvent>(cluster);
    REQUIRE(violations.size() == 1);
    CHECK(violations[0].detail.In(kChinese) == "S4 和 S1 都在任期 1 当选");
    CHECK(Try(cluster, "expect not violation").error().In(kChinese) ==
          "应为“not violation”，但是违反了选举安全性：S4 和 S1 都在任期 1 当选");
}

}  // namespace raft::sim::chinese_test
