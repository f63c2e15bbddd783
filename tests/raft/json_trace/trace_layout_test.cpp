// Tests traces as programs really print them: other layouts, clocks, alphabets and shapes.
#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/json_trace/trace_reader.h"
#include "raft/json_trace/trace_replay.h"
#include "raft/json_trace/trace_report.h"
#include "tests/seeds.h"

namespace raft::json_trace::trace_layout_test {

namespace {

// Single quotes in `text` stand for double ones. Without a file name, the reports cite no lines.
Trace Read(std::string text, const std::string& file = "") {
    std::ranges::replace(text, '\'', '"');
    CHECK(LooksLikeTrace(text));
    TraceReader reader;
    reader.BeginFile(file);
    reader.FeedWholeFile(text);
    return reader.Finish();
}

std::string WarningsOf(const Trace& trace) {
    return Join(trace.warnings, "\n", &LocalizedText::english);
}

constexpr const char* kLeader = "{'at':0.1,'server':0,'term':1,'role':'leader'}";

}  // namespace

TEST_CASE("trace layout: a value of another shape is an error, which the replay names too") {
    for (const std::string keys :
         {"'server':1,'log':[[1,1,'x=1']]", "'server':1,'log':[{'term':1}]",
          "'server':[1],'term':1", "'server':1,'vote':true", "'members':[[0],[1]]",
          "'verdict':true", "'server':1,'send':{'id':1,'to':[0],'type':'PreVote'}"}) {
        const Trace trace = Read(kLeader + ("\n{'at':0.2," + keys) + "}\n", "out");
        INFO(keys, "\n", WarningsOf(trace));
        CHECK(trace.has_unchecked_input);
        CHECK(WarningsOf(trace).starts_with("out: line 2: \""));
        const std::string replay = ReplayScript(trace.runs.at(0));
        CHECK(HasSubstring(replay.substr(replay.rfind("\nsay ")), "out: line 2: "));
    }
}

TEST_CASE("trace layout: other layouts and encodings are named") {
    const std::string pretty = "{\n  'at': 0.2,\n  'server': 1,\n  'term': 1\n}\n";
    for (const std::string& text :
         {pretty, kLeader + ("\n" + pretty), "{'events':[" + std::string(kLeader) + "]}",
          std::string("{at: 1, server: 0}")})
        CHECK_MESSAGE(HasSubstring(WarningsOf(Read(text)), "object per line"), text);
    CHECK(HasSubstring(WarningsOf(Read("{'at':0,'server':'Z\xFCrich','term':1}")), "as UTF-8"));
    CHECK(HasSubstring(WarningsOf(Read("{'at':0,'server':0,'term':1,'log':[[1,1],[2,1]]}")),
                       "begins with its index"));
}

TEST_CASE("trace layout: other JSON between the lines is not a part of the trace") {
    const Trace trace =
        Read(kLeader + std::string("\ncfg {'Test':'A'}\nDEBUG {'Term':1,'Role':'Leader'}\n") +
             "{'at':0.2,'server':1.0,'term':1,'role':'leader'}");
    CHECK(trace.HasFailure());
    CHECK(trace.warnings.empty());
    CHECK(trace.runs.at(0).server_names == std::vector<std::string>{"S1", "S0"});
}

TEST_CASE("trace layout: a vote for an unknown name gets a warning") {
    const Trace trace = Read("{'members':[0,1]}\n{'at':0,'server':0,'term':1,'vote':'Some(1)'}");
    CHECK(HasSubstring(WarningsOf(trace), "line 2: the vote is for \"Some(1)\""));
}

TEST_CASE("trace layout: an error in an array names its line, or else its position") {
    const std::string bad = "{'server':1,\n'term':'one'}";
    CHECK(WarningsOf(Read("[\n\n" + std::string(kLeader) + ",\n\n" + bad + "]", "out"))
              .starts_with("out: line 5: "));
    const std::string warnings = WarningsOf(Read("[" + std::string(kLeader) + ",7]", "out"));
    CHECK(warnings.starts_with("out: line 2: "));
    CHECK(HasSubstring(warnings, "count its objects"));
}

TEST_CASE(
    "trace layout: any layout, clock and spelling give the report and replay of a clean trace") {
    std::mt19937_64 random(1);
    const auto one_of = [&](std::initializer_list<const char*> items) {
        return std::string(std::data(items)[random() % items.size()]);
    };
    int violation_count = 0;
    for (std::uint64_t round = 0; round < Scaled(200); ++round) {
        const std::uint64_t clock = std::array{0U, 7U, 904U, 1'790'000'000U}[random() % 4];
        const bool is_array = random() % 2 == 0;
        std::string clean;
        std::vector<std::string> objects;
        for (int i = 0; i < 20; ++i) {
            const std::string state =
                ",'server':'" + one_of({"节点甲", "Zürich", "узел"}) +
                "','term':" + std::to_string(1 + i / 2) + ",'role':'" +
                one_of({"follower", "follower", "leader"}) +
                "','vote':null,'log':[[1,'名字=" + (random() % 30 == 0 ? "李四" : "张三") + "']]}";
            const std::string fraction = "." + std::to_string(100 + i).substr(1);
            clean += "{'at':0" + fraction + state + "\n";
            std::string object = "{'at':" + std::to_string(clock) + fraction + state;
            object = ReplaceAll(object, "null", one_of({"null", "-1", "'None'", "''"}));
            object = ReplaceAll(object, "'server':", one_of({"'server' : ", "'Server':"}));
            if (HasSubstring(object, "Server")) object = ReplaceAll(object, "'at'", "'At'");
            object = ReplaceAll(object, "leader", one_of({"Leader", "LEADER"}));
            objects.push_back(is_array
                                  ? ReplaceAll(object, ",'", one_of({",'", ",\n  '"}))
                                  : one_of({"", "  ", "12:00:01 INFO ", "starting\n\n"}) + object);
        }
        const std::string text = is_array ? "[" + Join(objects, one_of({",", ",\r\n"})) + "]"
                                          : Join(objects, one_of({"\n", "\r\n"}));
        CAPTURE(text);
        const TraceRun wanted = Read(clean).runs.at(0);
        TraceRun run = Read(text).runs.at(0);
        const std::string report = RunReport(run, Language::kEnglish);
        CHECK(report == RunReport(wanted, Language::kEnglish));
        CHECK(std::ranges::count(run.server_names, "Zürich") ==
              (HasSubstring(clean, "Zürich") ? 1 : 0));
        violation_count += HasSubstring(report, "李四") ? 1 : 0;
        run.caveats = wanted.caveats;  // They cite lines.
        CHECK(ReplayScript(run) == ReplayScript(wanted));
    }
    CHECK(violation_count > 0);
}

}  // namespace raft::json_trace::trace_layout_test
