// Tests the search with the built-in course, and the references of the frequently asked questions.
#include "render/course/search.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/learning.h"
#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/translation_checks.h"

namespace app::search_test {

namespace {

using render::views::SearchResult;
using Kind = SearchResult::Kind;

std::vector<SearchResult> Find(std::string_view query) {
    static const render::views::CourseSearch search(core::Scenarios());
    return search.Find(query);
}

SearchResult First(std::string_view query) {
    const std::vector<SearchResult> results = Find(query);
    REQUIRE_FALSE(results.empty());
    return results.front();
}

// Returns the position of the frequently asked question `id` among the results, from 0.
std::size_t RankOf(std::string_view id, std::string_view query) {
    const std::vector<SearchResult> results = Find(query);
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        const auto entry = std::ranges::find(section.entries, id, &raft::course::FaqEntry::id);
        if (entry == section.entries.end()) continue;
        const auto found = std::ranges::find(results, entry->question, &SearchResult::title);
        if (found != results.end()) return static_cast<std::size_t>(found - results.begin());
    }
    return SIZE_MAX;
}

}  // namespace

TEST_CASE("search: the words that students use lead first to the run that explains them") {
    for (const auto& [query, id] :
         {std::pair{"commit entries from previous terms", "lesson-10-figure-8"},
          {"lastApplied", "lesson-04-log-replication"},
          {"odd number of nodes", "lesson-05-fault-tolerance"},
          {"split brain", "minority-partition"},
          {"脑裂", "minority-partition"},
          {"rollback", "minority-partition"},
          {"one-way network", "symptom-deaf-leader"},
          {"torn write", "torn-write"},
          {"disk full", "symptom-disk-full"},
          {"lesson 7", "lesson-07-log-repair"}}) {
        const std::string typed = query;
        INFO(typed);
        const SearchResult first = First(query);
        REQUIRE(first.scenario != nullptr);
        CHECK(first.scenario->id == id);
    }
}

TEST_CASE("search: a subject finds its lesson first, before scenarios and the FAQ") {
    for (const auto& [query, number] : {std::pair{"Figure 8", "10"},
                                        {"snapshots", "16"},
                                        {"snapshot", "16"},
                                        {"快照", "16"},
                                        {"split vote", "2"},
                                        {"log replication", "4"},
                                        {"Joint consensus", "20"},
                                        {"read index", "17"},
                                        {"lease", "18"},
                                        {"learners", "21"},
                                        {"pre-vote", "23"}}) {
        const std::string typed = query;
        INFO(typed);
        const SearchResult first = First(query);
        REQUIRE(first.kind == Kind::kLesson);
        CHECK(first.scenario->lesson_number == number);
    }
}

TEST_CASE("search: a student's question about a table of logs leads to its answer key") {
    for (const char* query : {"is this log possible", "can these logs occur", "这些日志可能出现吗"})
        CHECK_MESSAGE(RankOf("possible-logs", query) == 0, std::string(query));
    CHECK(RankOf("safe-entries", "which entries are safe") == 0);
}

TEST_CASE("search: questions from the lab find their answers") {
    CHECK(RankOf("set-match-index", "What should I set matchIndex to after a successful reply") ==
          0);
    CHECK(RankOf("lab-no-op", "Do I need a no-op in my lab") == 0);
    CHECK(RankOf("lab-tester", "test my lab") < 3);
    CHECK(RankOf("lab-apply-error", "apply error: commit index=7 server=1 111 != server=2 222") ==
          0);
    CHECK(RankOf("lab-apply-order", "apply error: server 2 apply out of order 7") == 0);
}

TEST_CASE("search: everyday words find an answer or an action") {
    CHECK(RankOf("snapshots", "日志太长了怎么办") == 0);
    CHECK(RankOf("split-brain", "脑裂会不会丢数据") == 0);
    CHECK(RankOf("single-server-changes", "怎么增加一台机器") == 0);
    for (const auto& [query, title] : {std::pair{"dark mode", "Dark theme"},
                                       {"font size", "Zoom"},
                                       {"how do I kill a node", "Crash"},
                                       {"export to PowerPoint", "Export"},
                                       {"slow down the animation", "Slower"},
                                       {"修改节点数量", "Options"}}) {
        const std::string first = First(query).title.english();
        CHECK_MESSAGE(first.starts_with(title), first);
    }
}

TEST_CASE("search: the FAQ leaves room for other results") {
    for (const char* query : {"snapshots", "membership", "leader election", "lost reply"}) {
        const std::vector<SearchResult> results = Find(query);
        REQUIRE(results.size() >= 8);
        const auto first_page = std::span(results).first(8);
        CHECK_MESSAGE(std::ranges::count(first_page, Kind::kQuestion, &SearchResult::kind) <= 5,
                      std::string(query));
    }
    CHECK(RankOf("lost-reply", "lost reply") == 0);
    CHECK(RankOf("large-entries", "large entries") == 0);
}

TEST_CASE("search: a question in other words finds its answer among the first three results") {
    for (const auto& [query, id] :
         {std::pair{"Is the master a single point of failure?", "leader-failure"},
          {"Can a node vote for multiple candidates in one term", "voted-for"},
          {"what if all peers reboot at once", "full-restart"},
          {"Why doesn't my 2-node cluster fail over?", "two-servers"},
          {"m_next_index vs m_match_index", "next-and-match"},
          {"TestFigure8Unreliable2C: one(42) failed to reach agreement",
           "failed-to-reach-agreement"},
          {"Raft算法中，为什么leader不能直接提交之前任期的日志？", "previous-terms"},
          {"多个候选人得票相同怎么办", "split-vote"},
          {"超过半数节点挂了怎么办", "lost-quorum"},
          {"commit和apply的区别", "last-applied"},
          {"Question: lease read safty when transfer leader?", "lease-and-transfer"},
          {"why using current log index instead of commit idx?", "vote-by-last-entry"},
          {"什么特殊情况下会出现同一个任期 两个不同的leader呢？", "two-leaders-one-term"},
          {"Is it safe to clear all entries when apply snapshot?", "entries-after-snapshot"},
          {"could the follower get the newest commitIndex of leader, and wait util the log with "
           "the commitIndex applied to follower, then get the data from the store ?",
           "follower-reads"},
          {"节点会给不在组成员列表中的其他节点投票", "non-member-votes"},
          {"日志没有复制到多数节点，leader会把它删掉吗", "leader-append-only"},
          {"What is lastApplied and matchIndex for volatile state in a server?", "state-variables"},
          {"is the matchIndex on leader just the commitIndex on followers?", "match-and-commit"},
          {"What if follower loses its leader in a two-node situation?", "two-servers"},
          {"如果宕机是有可能丢数据吗？", "data-loss"},
          {"kvstore get 操作 是不是从日志的最后往前搜索", "where-reads"},
          {"上一轮已经投过票的节点，下一轮选举还能投吗", "voted-for"},
          {"byzantin falts", "byzantine"},
          {"splti brain", "split-brain"},
          {"split bra", "split-brain"}}) {
        const std::string typed = query;
        CHECK_MESSAGE(RankOf(id, query) < 3, typed);
    }
}

TEST_CASE("search: a query that names only terms finds their definitions among the first three") {
    const auto defines = [](std::string_view query, std::string_view word) {
        const std::vector<SearchResult> results = Find(query);
        REQUIRE(results.size() >= 3);
        return std::any_of(results.begin(), results.begin() + 3, [&](const SearchResult& result) {
            return result.kind == Kind::kGlossary && result.title.english() == word;
        });
    };
    CHECK(defines("partition", "network partition"));
    CHECK(defines("分区", "network partition"));
    for (const char* word : {"term", "index"})
        CHECK(defines("What is the difference between a term and an index?", word));
    for (const char* word : {"snapshot", "log"}) CHECK(defines("快照和日志的区别", word));
    // These words describe one event, and not two things.
    CHECK_FALSE(defines("leader crash", "leader"));
}

TEST_CASE("search: an id or a whole title comes first, and a question finds no command") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        const std::vector<SearchResult> results = Find(scenario.id);
        auto script = std::ranges::find_if(results, &SearchResult::is_script);
        // An id of one word, such as "snapshot", is also the subject of a lesson.
        if (scenario.id.find('-') == std::string::npos && script != results.end() &&
            script->kind == Kind::kLesson)
            script = std::find_if(script + 1, results.end(), std::mem_fn(&SearchResult::is_script));
        REQUIRE(script != results.end());
        CHECK(script->scenario == &scenario);
    }
    CHECK(First("copy link").kind == Kind::kAction);
    CHECK(First("set 心跳").title.english() == "set heartbeat");
    const raft::LocalizedText bug("break lease-without-drift-bound");
    CHECK(std::ranges::count(Find("break drift"), bug, &SearchResult::title) == 1);
    for (const SearchResult& result : Find("Why crash the leader?"))
        CHECK(result.kind < Kind::kCommand);
}

TEST_CASE("search: a question \"what if\" finds the changed rule, and no other query does") {
    const auto finds = [](const char* query, raft::Bug bug) {
        return std::ranges::any_of(Find(query), [&](const SearchResult& result) {
            return result.changed_rules && result.changed_rules->Has(bug);
        });
    };
    CHECK(finds("What if the leader waits for all servers?", raft::Bug::kCommitUnanimously));
    CHECK(finds("what happens if a heartbeat clears votedFor", raft::Bug::kHeartbeatClearsVote));
    CHECK(finds("如果候选人不计自己的一票", raft::Bug::kNoSelfVote));
    CHECK_FALSE(finds("a heartbeat clears votedFor", raft::Bug::kHeartbeatClearsVote));
}

TEST_CASE("search: nonsense and invalid UTF-8 find nothing") {
    for (const char* query : {"", " ", "?", "_", "the xyzzy", "\xFF\xE4\xB8", "-"})
        CHECK(Find(query).empty());
    CHECK(Find(std::string(100'000, 'z')).empty());
}

TEST_CASE("search: word forms and languages match each other, but not parts of words") {
    const std::vector<raft::course::SearchDocument> documents{
        {.text = "The servers voted."}, {.text = "它的租约到期。"}, {.text = "Release the 蝴蝶."}};
    const raft::course::SearchIndex index(documents);
    for (const auto& [query, document] :
         {std::pair{"VOTING", 0U}, {"节点", 0U}, {"leases", 1U}, {"一只蝴蝶", 2U}}) {
        const auto hits = index.Find(query);
        REQUIRE(hits.size() == 1);
        CHECK(hits[0].document_index == document);
    }
}

TEST_CASE("search: words count for more within one wording than scattered over several") {
    const std::vector<raft::course::SearchDocument> documents{
        {.keywords = "slow clock, full disk"}, {.keywords = "slow disk, full clock"}};
    // The words of the query are not neighbors, so they do not count as a pair.
    const auto hits = raft::course::SearchIndex(documents).Find("disk, slow");
    REQUIRE(hits.size() == 2);
    CHECK(hits[1].score > hits[0].score);
}

TEST_CASE("search: a related word matches, but less than the word itself") {
    const std::vector<raft::course::SearchDocument> documents{{.text = "fsync"},
                                                              {.text = "persist"}};
    const auto hits = raft::course::SearchIndex(documents).Find("持久化");
    REQUIRE(hits.size() == 2);
    CHECK(hits[0].score < hits[1].score);
    CHECK_FALSE(hits[0].matches_all_words);
}

TEST_CASE("search: a name from the Cambridge lecture notes finds its meaning in the paper") {
    for (const std::string name :
         {"ackedLength", "sentLength", "commitLength", "prefixLen", "LogRequest"})
        CHECK_MESSAGE(RankOf("kleppmann-names", name) == 0, name);
    // In a question, it also stands for the paper's name.
    CHECK(RankOf("next-and-match", "why does the leader keep both sentLength and ackedLength?") <
          5);
}

TEST_CASE("search: a page is found by its text and opened, also after a role play") {
    for (const char* id : {"lesson-12-follower-commit", "figure-8"}) {
        const core::LoadedScript loaded = core::LoadBuiltin(id).value();
        const auto& lines = loaded.script.lines;
        const auto last = std::find_if(lines.rbegin(), lines.rend(), [](const auto& line) {
            return line.command.template Is<raft::sim::Say>();
        });
        const raft::LocalizedText& text = last->command.As<raft::sim::Say>()->text;
        const std::vector<SearchResult> results = Find(text.In(kChinese));
        const auto found = std::ranges::find(results, text, &SearchResult::text);
        REQUIRE(found != results.end());
        CHECK(found->script_line == last->line_number);

        const std::string link =
            core::ForStudent({.path = id, .script_line = found->script_line}, {}).path;
        core::Run opened(loaded);
        opened.GoToPage(std::stoul(link.substr(link.find('=') + 1)));
        CHECK(opened.narration().text == text);
    }
}

TEST_CASE("faq: a lesson opens at the page that answers the question") {
    std::set<std::string> answered_by_whole_lesson;
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        for (const raft::course::FaqEntry& entry : section.entries) {
            INFO(entry.id);
            if (entry.caption_start.empty()) {
                if (entry.scenario_id.starts_with("lesson-"))
                    answered_by_whole_lesson.insert(entry.id);
                continue;
            }
            const int line = render::views::ResultFor(entry, core::Scenarios()).script_line;
            const std::string link = core::LinkToLine(entry.scenario_id, line);
            core::Run opened(core::LoadBuiltin(entry.scenario_id).value());
            opened.GoToPage(std::stoul(link.substr(link.find('=') + 1)));
            CHECK(opened.narration().text.english().starts_with(entry.caption_start));
        }
    }
    CHECK(answered_by_whole_lesson == std::set<std::string>{"roles", "what-is-raft"});
}

TEST_CASE("faq: each question names only an existing run, and is found in both languages") {
    std::set<std::string> ids;
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        for (const raft::course::FaqEntry& entry : section.entries) {
            INFO(entry.id);
            CHECK(ids.insert(entry.id).second);
            // A source is the site on which the question was asked, never a mirror of it.
            const auto is_on = [&](const char* site) { return entry.source_url.starts_with(site); };
            CHECK((entry.source_url.empty() || is_on("https://github.com/") ||
                   is_on("https://stackoverflow.com/") || is_on("https://www.zhihu.com/") ||
                   is_on("https://news.ycombinator.com/")));
            CHECK((entry.scenario_id.empty() || core::FindScenario(entry.scenario_id)));
            // With another word, so that the query is not the exact title.
            CHECK(RankOf(entry.id, "Raft: " + entry.question.english()) < 3);
            CHECK(RankOf(entry.id, "Raft " + entry.question.In(kChinese)) < 3);
        }
    }
    CHECK(ids.size() >= 40);
}

}  // namespace app::search_test
