// Tests which pasted tables the state editor accepts, and what it says about the others.
#include "raft/verify/reconstruct/table_paste.h"

#include <doctest/doctest.h>

#include <random>
#include <string>

#include "raft/base/text.h"
#include "tests/seeds.h"

namespace raft::sim::table_paste_test {

namespace {

// Returns "FIRST_INDEX; name|log|term|vote|commit|role; ...", without blank cells at a row's end.
std::string TextOf(const verify::StateTable& table) {
    std::string text = table.first_index;
    for (const verify::TableRow& row : table.rows) {
        std::string cells;
        for (const std::string& cell : row.cells) cells += cell + "|";
        cells += row.role == Role::kLeader ? "L" : row.role == Role::kCandidate ? "C" : "";
        text += (text.empty() ? "" : "; ") + cells.substr(0, cells.find_last_not_of('|') + 1);
    }
    return text;
}

void CheckAccepted(const std::string& text, const std::string& wanted) {
    const verify::PasteResult result = verify::ReadPastedTable(text);
    INFO(text, "\n", result.message.english());
    REQUIRE(result.table.has_value());
    CHECK(TextOf(*result.table) == wanted);
}

void CheckRefused(const std::string& text, const std::string& line, const std::string& reason) {
    const verify::PasteResult result = verify::ReadPastedTable(text);
    INFO(text, "\n", result.message.english());
    CHECK_FALSE(result.table.has_value());
    CHECK(HasSubstring(result.message.english(), line));
    CHECK(HasSubstring(result.message.english(), reason));
}

}  // namespace

TEST_CASE("paste: spaces, tabs, commas and bars separate the entries") {
    for (const char* const text : {
             "S1 1 1 2\nS2 1 _ 2\nS3",
             "\n  S1   1 1 2\r\n  S2   1 _ 2\r\n  S3\r\n\r\n",
             "S1\t1\t1\t2\t\nS2\t1\t_\t2\t\nS3\t\t\t\t\n",
             "S1,1,1,2\nS2, 1, _, 2\nS3,,,",
             "| S1 | 1 | 1 | 2 |\n| S2 | 1 | _ | 2 |\n| S3 | | | |",
             "S1： 1，1，2\nS2： 1，_，2\nS3：",
         })
        CheckAccepted(text, "S1|1 1 2; S2|1 _ 2; S3");
}

TEST_CASE("paste: names, roles and commands") {
    CheckAccepted("leader 1 1\n(a) 1\n(b)", "leader|1 1||||L; (a)|1; (b)");
    CheckAccepted("P1|1:add|2:x=1\nP2|1|3:\"a|b,, \\\"|c: \"",
                  "P1|1:add 2:x=1; P2|1 3:\"a|b,, \\\"|c: \"");
    CheckAccepted(verify::kPastedTableExample, "leader|1 1 2:x=1||||L; S2|1 1; S3|1");
    // A state that breaks a rule of Raft can still be drawn.
    CheckAccepted("S1 2 1\nS2 1", "S1|2 1; S2|1");
}

TEST_CASE("paste: a table that was copied with its answer key") {
    const std::string wanted = "10; leader|1 2|3|leader|10|L; Server 2||4|Server 2||C; 3|1||-";
    const std::string english =
        "leader: [1 2], Term 3, Vote leader, Commit 10, Leader\n"
        "Server 2: [], Term 4, Vote Server 2, Candidate\n3: [1], Vote -\nFirst index: 10\n";
    CheckAccepted(english, wanted);
    CheckAccepted(
        "leader: [1 2], 任期 3, 投票 leader, 提交 10, 领导者\n"
        "Server 2: [], 任期 4, 投票 Server 2, 候选人\n3: [1], 投票 -\n起始索引: 10\n",
        wanted);
    const std::string with_key = english + "\n1. Is this log possible?\nReachable.\n";
    CheckAccepted(with_key, wanted);
    CHECK(HasSubstring(verify::ReadPastedTable(with_key).message.english(), "Skipped line 6"));
    CHECK_FALSE(HasSubstring(verify::ReadPastedTable(english).message.english(), "Skipped"));
}

TEST_CASE("paste: headings give the first index, holes and other columns") {
    CheckAccepted("\t10\t11\t12\nS1\t1\t\t2\nS2\t1\t\t", "10; S1|1 _ 2; S2|1");
    CheckAccepted(
        "| Server | currentTerm | Role | Log |\n|-|-|-|-|\n| S1 | 3 | leader | 1, 3 |\n"
        "| S2 | 2 | | (empty) |",
        "S1|1 3|3|||L; S2||2");
    CheckAccepted("Server,1,2,3\n0,1,1,2\n1,1,NA,NA", "0|1 1 2; 1|1");
    CheckAccepted("1\t1\t2\n1\t1", "|1 1 2; |1 1");
    CheckAccepted("S1 (leader, term 4): log=[1, 4]\nS2: T1 commit=1", "S1|1 4|4|||L; S2|1|||1");
    CheckAccepted("1 2 3 log index\nleader for term 8 1 1 4\n(a) 1 1\n(b) 1",
                  "leader|1 1 4|8|||L; (a)|1 1; (b)|1");
    CheckAccepted("Rechner\t1.\t2.\nR1\t1\t1\nR2\t1", "R1|1 1; R2|1");
    CheckAccepted("Figure\t7\nS1\t1\t1\nS2\t1\ncommitIndex\t2\t3", "S1|1 1; S2|1");
    CheckAccepted("L 1 2 3\nF1 1 2\nF2 1", "L|1 2 3; F1|1 2; F2|1");
    CheckAccepted("Server,Log,[]\nS1,1,1\nS2,1,1", "S1|1 1; S2|1 1");
    CheckAccepted("$S_1$ & 1\\;2 \\\\\n$S_2$ & 1 \\\\", "S1|1 2; S2|1");
    CheckAccepted("\t1\t2\nChef\t1\t3\nS2\t1\nS3\t1", "Chef|1 3; S2|1; S3|1");
    CheckAccepted("old leader 1 2\nS2 1\nS3 1", "old|1 2||||L; S2|1; S3|1");
    CheckAccepted("Peer 1 2 3\npeer0 9 9\npeer1 9 10", "peer0|9 9; peer1|9 10");
    CheckAccepted("领导者：1、3；\n跟随者A：1；\n跟随者B：1、2。",
                  "领导者|1 3||||L; 跟随者A|1; 跟随者B|1 2");
    CheckAccepted("\tLog index\nID\tEntry #1\tEntry #2\n0\t1\t1\n1\t1\nCS 425 - week 3",
                  "0|1 1; 1|1");
    CheckAccepted("Logs\nS1\n1\n1\n2\nS2\n1\nS3", "S1|1 1 2; S2|1; S3");
}

TEST_CASE("paste: a table gives the same logs whatever its markup, title and names") {
    struct Markup {
        const char* row_start;
        const char* after_name;
        const char* separator;
        const char* row_end;
        bool pads;  // Short rows have blank cells.
        const char* top = "";
        const char* rule = "";
        const char* bottom = "";
    };
    constexpr Markup kMarkups[] = {
        {"", " ", " ", "", false},
        {"> ", "\u00A0 ", "  ", "", false},
        {"\t", "\t", "\t", "", true},
        {"", ";", ";", "", true},
        {"\"", "\",\"", "\",\"", "\"", true},
        {"• ", "：", "，", "", false},
        {"- ", ": [", ", ", "]", false},
        {"| **", "** | ", " | ", " |", true, "", "|---|:-:|"},
        {"│ ", " │ ", " │ ", " │", true, "┌──┬──┐", "├──┼──┤", "└──┴──┘"},
        {"  \\textbf{", "} & ", " & ", " \\\\ \\hline", true, "\\begin{tabular}{l|cc}", "\\midrule",
         "\\end{tabular}"}};
    constexpr const char* kStems[] = {"S", "Server ", "node-", "节点", "Узел "};
    constexpr const char* kTitles[] = {"Figure 7", "图 3", "Aufgabe 12", "Logs after the crash",
                                       "Exercise 2: who can win term 9?"};
    constexpr const char* kIndexLabels[] = {"Log index", "Server", "索引", "Eintrag"};
    std::mt19937_64 random(1);
    const auto one_of = [&](const auto& items) { return items[random() % std::size(items)]; };
    for (std::uint64_t round = 0; round < Scaled(3000); ++round) {
        const Markup markup = one_of(kMarkups);
        const std::string line_end = random() % 2 == 0 ? "\n" : "\r\n";
        constexpr std::size_t kWidth = 5;
        std::string text;
        const auto add_line = [&](const std::string& line) {
            text += line.empty() ? "" : line + line_end;
        };
        const auto add_row = [&](const std::string& name, std::vector<std::string> cells) {
            if (markup.pads) cells.resize(kWidth);
            add_line(markup.row_start + name + markup.after_name + Join(cells, markup.separator) +
                     markup.row_end);
        };
        const std::string title = random() % 2 == 0 ? one_of(kTitles) : "";
        const bool is_title_below = random() % 4 == 0;
        if (!is_title_below) add_line(title);
        add_line(markup.top);
        if (random() % 2 == 0) add_row(one_of(kIndexLabels), {"1", "2", "3", "4", "5"});
        add_line(markup.rule);
        const std::string stem = one_of(kStems);
        std::string wanted;
        for (std::uint64_t server = 1, count = 2 + random() % 4; server <= count; ++server) {
            std::vector<std::string> log;
            for (std::uint64_t term = 1, length = 1 + random() % kWidth; log.size() < length;)
                log.push_back(std::to_string(term += random() % 2));
            add_row(stem + std::to_string(server), log);
            wanted +=
                (server > 1 ? "; " : "") + stem + std::to_string(server) + "|" + Join(log, " ");
        }
        add_line(markup.bottom);
        if (is_title_below) add_line(title);
        CheckAccepted(text, wanted);
        CHECK(HasSubstring(verify::ReadPastedTable(text).message.english(), title));
    }
}

TEST_CASE("paste: a row can be marked as down") {
    const auto rows = verify::ReadPastedTable("leader 1 down\nS2: [1], Crashed\nS3 1 已崩溃\nS4 1")
                          .table.value()
                          .rows;
    for (std::size_t row = 0; row < 4; ++row) {
        CHECK(rows.at(row).is_down == (row < 3));
        CHECK(rows.at(row).role == Role::kFollower);
    }
}

TEST_CASE("paste: a refusal names the line at fault and the reason") {
    CheckRefused("1 2 3\n1 2", "line 1, “1 2 3”", "name of its server");
    CheckRefused("1 1 2\n2 1 1\n3 1", "line 1", "name of its server");
    CheckRefused("1\n1\n2", "line 1", "name of its server");
    CheckRefused("S1 1\n1:add 2", "line 2, “1:add 2”", "name of a server");
    CheckRefused("First index: 10", "no line", "name of a server");
    CheckRefused("Übung 7\nAlice 1 2\nBob 1", "line 1", "may be a title");
    CheckRefused("Index\tS1\tS2\n1\t1\t1", "line 1", "Transpose");
    CheckRefused("index 0 1 2\nS1 1 1\nS2 1", "line 1", "begin at 0");
    CheckRefused("S1 1 - 1 - 2\nS2 1 - 1", "line 1", "hole or a separator");
    CheckRefused("S1 1112\nS2 11", "line 1", "one term or several");
    CheckRefused("S1\t\"1\nx\"\t2\nS2\t1", "line 1", "several lines");
    CheckRefused("Klausur 2\nAlice 1 1 3\nBob 1 3", "line 1", "may be a title");
    CheckRefused("Index 1 2 3 5\nS1 1 1\nS2 1", "line 1", "may be a title");
    CheckRefused("S1 1 1\nS2 1\nCopies 2 1", "line 3", "may be a title");
    CheckRefused("S1 S2 S3\n1 1 1\n1 1 2", "line 1", "Transpose");
    for (const std::string heading : {"Server Log commitIndex", "Server 1 2 3 currentTerm"})
        CheckRefused(heading + "\nS1 1 1 2 3\nS2 1 1 2 3", "line 1", "where its columns end");
    for (const std::string log : {"[(1, 5), (1, 7)]", "1:x ← 3", "1₁ 1₂"})
        CheckRefused("S1: " + log + "\nS2: 1", "line 1", "is not an entry");
    CheckRefused("S1 & \\multicolumn{2}{c}{1} & 2 \\\\\nS2 & 1", "line 1", "multicolumn");
    CheckRefused("S1 - 1 1\nS2 - 1", "line 1", "hole or a separator");
    CheckRefused("S1\t2\t1 1\nS2\t2\t1", "line 1", "Add headings");
    CheckRefused("Server\tLog\tnextIndex\nS1\t1\t2\nS2\t1\t2", "line 2", "“nextIndex”");
    CheckRefused("S1 1\nS2 1 2.1", "line 2", "“2.1” is not an entry");
    CheckRefused(std::string(verify::kPastedBytesMax + 1, '\n'), "Nothing", "200 kB");
    CheckRefused("S1 1 // slow\nS2 1", "line 1", "“//” is not an entry");
    CheckRefused("S1 0 1\nS2 0", "line 1", "terms begin at 1");
    CheckRefused("S1\t1\t1\nS2\t\t1", "line 2", "blank cell");
    CheckRefused("| S1 | 1:\"a\" | | 2 |\n| S2 |", "line 1", "blank cell");
    CheckRefused("First index: 5\nS1 1\nS1 2", "line 3", "Two servers are named");
    CheckRefused("S1 1\nFirst index: ten", "line 2", "not a whole number");
    CheckRefused("S1 1, Vote S9\nS2 1", "line 1", "No server is named");
    CheckRefused("S1 " + std::string(100, 'x') + "\nS2", "xx…”", "not an entry");
    std::string rows;
    for (std::size_t i = 1; i <= verify::kTableRowsMax + 1; ++i)
        rows += "P" + std::to_string(i) + " 1\n";
    CheckRefused(rows, "line " + std::to_string(verify::kTableRowsMax + 1), "at most");
}

TEST_CASE("paste: one line without tabs is the text of a cell") {
    for (const char* const cell : {"", "1 1 1 4 4 5\n", "1:\"a|b\" 2", "Server 1", "[1, 2]"})
        CHECK_FALSE(verify::IsPastedTable(cell));
    for (const char* const table : {"S1 1\nS2 1", "S1\t1\t2"}) CHECK(verify::IsPastedTable(table));
}

TEST_CASE("paste: any text is refused, or gives a table without errors") {
    constexpr const char* kPieces[] = {
        "\n",     "\n",           "\t",     " ",  " ", "|", ",", "1", "2",    "S1", "S2 ", "Term",
        "leader", "First index:", "\"",     "\\", "{", "[", ":", "_", "\xE4", "&",  "=",   "-",
        "(",      "index",        "Server", "3"};
    std::mt19937_64 random(1);
    for (std::uint64_t round = 0; round < Scaled(20'000); ++round) {
        std::string text;
        for (auto count = random() % 24; count > 0; --count)
            text += kPieces[random() % std::size(kPieces)];
        CAPTURE(text);
        const verify::PasteResult result = verify::ReadPastedTable(text);
        CHECK_FALSE(result.message.empty());
        if (result.table) CHECK(verify::ParseTable(*result.table).errors.empty());
    }
}

}  // namespace raft::sim::table_paste_test
