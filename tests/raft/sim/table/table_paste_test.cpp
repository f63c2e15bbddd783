// Tests pasting into the state editor, with text as spreadsheets, slides, Markdown and LaTeX give
// it.
#include "raft/sim/table/table_paste.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "tests/seeds.h"

namespace raft::sim::table_paste_test {

namespace {

// Returns "FIRST_INDEX; name|log|term|vote|commit|role; ...", without blank cells at a row's end.
std::string TextOf(const StateTable& table) {
    std::string text = table.first_index;
    for (const TableRow& row : table.rows) {
        std::string cells;
        for (const std::string& cell : row.cells) cells += cell + "|";
        cells += row.role == Role::kLeader ? "L" : row.role == Role::kCandidate ? "C" : "";
        text += (text.empty() ? "" : "; ") + cells.substr(0, cells.find_last_not_of('|') + 1);
    }
    return text;
}

// Pastes `text`, and checks the table and that there is one warning for each of `named`. It has all
// the parts that line breaks separate there.
void CheckPaste(const std::string& text, const std::string& wanted,
                const std::vector<std::string>& named = {}, StateTable table = {},
                TableColumn column = TableColumn::kLog, std::size_t row = 0) {
    const auto report = PasteIntoTable(table, row, column, text);
    CAPTURE(text);
    REQUIRE(report.has_value());
    CHECK(TextOf(table) == wanted);
    std::string warnings;
    for (const LocalizedText& warning : report->warnings) warnings += warning.english() + "\n";
    CAPTURE(warnings);
    CHECK(report->warnings.size() == named.size());
    CHECK_FALSE(report->has_failed);
    for (const std::string& parts : named) {
        CHECK(std::ranges::any_of(report->warnings, [&](const LocalizedText& warning) {
            return std::ranges::all_of(SplitAt(parts, '\n'), [&](std::string_view part) {
                return HasSubstring(warning.english(), part);
            });
        }));
    }
}

const StateTable kEarlier{"10", {{{"A", "1 2", "5"}, Role::kLeader}, {{"B", "1"}}, {{"C", "1"}}}};

}  // namespace

TEST_CASE("paste: a table is pasted in spite of a warning, but not if its servers are columns") {
    StateTable table;
    const PasteReport warned =
        PasteIntoTable(table, 0, TableColumn::kLog, "Figure 7\nP1 1 1 4\nP2 1\n").value();
    CHECK(warned.warnings.size() == 1);
    CHECK_FALSE(warned.has_failed);
    CHECK(PasteIntoTable(table, 0, TableColumn::kLog, "Index\tS1\tS2\n1\t7\t7\n2\t8\t9\n")
              .value()
              .has_failed);
}

TEST_CASE("paste: the usual ways to write logs give the same table") {
    for (const char* const text : {
             "S1 1 1 2\nS2 1 _ 2",
             "S1: [1, 1, 2]\r\nS2: [1, _, 2]\r\n",
             "S1: 1, 1, 2\rS2: 1, _, 2",
             "\uFEFF•\tS1: 1 1 2\n•\tS2: 1 _ 2",
             "- S1: 1 1 2\n- S2: 1 _ 2",
             "> S1: 1 1 2\n>\n> S2: 1 _ 2",
             "S1: 1 1 2   S2: 1 _ 2",
             "```text\nS1 log = [1 1 2]\nS2 log = [1 _ 2]\n```",
             "1 2 3\nS1 1 1 2\nS2 1 _ 2",
             "Server 1 2 3\nS1 1,1,2\nS2 1,,2",
             "log index 1 2 3\n\nS1： 1，1，2\nS2：1，_，2",
             "S1\t1\t1\t2\t\nS2\t1\t\t2\t\n",
             "\t\t1\t2\t3\n\tS1\t1\t1\t2\n\tS2\t1\t\t2\n",
             "Server\tLog\t\t\nS1\t1\t1\t2\nS2\t1\t\t2",
             "Node\tLog\t\t\n\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t2",
             "\tIndex 1\tIndex 2\tIndex 3\nS1\t1\t1\t2\nS2\t1\t\t2",
             "S1,1,1,2\nS2,1,,2",
             "Server;Log\nS1;1 1 2\nS2;1 _ 2",
             "Server,Log\nS1,\"1,1,2\"\nS2,\"1,_,2\"",
             "| | 1 | 2 | 3 |\n|--|:-:|--|--|\n| **S1** | 1 | 1 | `2` |\n| $S_2$ | *1* | | 2 |",
             "┌────┬───┐\n│ S1 │ 1 │ 1 │ 2 │\n├────┼───┤\n│ S2 │ 1 │   │ 2 │\n└────┴───┘",
             "S1 & 1 & 1 & 2 \\\\\nS2 & 1 & & 2 \\\\ \\hline",
             R"(\begin{table}[ht]\centering\caption{Logs in term 2}\label{t:logs}
                \begin{tabular}{|l|c|c|c|} \toprule % The heading
                  & \multicolumn{3}{c}{\textbf{Log}} \\ \cmidrule(lr){2-4}
                  Index & 1 & 2 & 3 \\[2pt] \midrule
                  $S_1$ & \cellcolor[gray]{0.9}1 & 1 &
                      \textcolor{red}{2} \\
                  $S_{2}$ & 1 & \_ & {\bf 2} \\ \bottomrule
                \end{tabular}\end{table})",
         })
        CheckPaste(text, "S1|1 1 2; S2|1 _ 2");
}

TEST_CASE("paste: headings and labels name the other columns") {
    const std::string wanted = "S1|1 2|3|S1|2|L; S2|1|4|S2|0|C";
    for (const char* const text : {
             "Server\tCurrent term\tVoted for\tLog\tCommit index\tState\n"
             "S1\t3\tS1\t1 2\t2\tLeader\nS2\t4\tS2\t1\t0\tcandidate",
             "role,id,current_term,votedFor,commitIndex,log[]\n"
             "leader,S1,3,S1,2,[1,2]\ncandidate,S2,4,S2,0,[1]",
             "|Peer|1|2|**Term**|Vote|Commit|\n|-|-|\n|S1 (leader)|1|2|3|S1|2|\n"
             "|S2 (Candidate)|1||4|S2|0|",
             "服务器|日志|当前任期|投票|提交索引|角色\nS1|1 2|3|S1|2|领导者\nS2|1|4|S2|0|候选人",
             "S1 (leader): term=3, votedFor=S1, log=[1,2], commit index 2\n"
             "S2: candidate, term 4, voted for S2, log: 1 (commitIndex = 0)",
         })
        CheckPaste(text, wanted);
    CheckPaste(
        "Server Role Current term Log Vote Commit index\nS1 leader 3 1 2 S1 2\n"
        "S2 candidate 4 1 S2 0",
        wanted, {"Only spaces"});
    CheckPaste("日志索引|10|11\nP1|1|2", "10; P1|1 2");
}

TEST_CASE("paste: names and commands") {
    CheckPaste("Server 1: 1 2\nServer 2: 1", "Server 1|1 2; Server 2|1");
    CheckPaste("Node 1 1 2\nNode 2 1\nNode 3", "Node 1|1 2; Node 2|1; Node 3");
    CheckPaste("1: 1 2\n2: 1", "1|1 2; 2|1");
    CheckPaste("Server\tLog\n1\t1 2\n2\t1", "1|1 2; 2|1");
    CheckPaste("\t5\t6\n1\t1\t2\n2\t1", "5; 1|1 2; 2|1");
    CheckPaste("Log\t5\t6\nP\t1\t2\nQ\t1", "5; P|1 2; Q|1");
    CheckPaste("Alice 1 1\nBob 1\nCarol", "Alice|1 1; Bob|1; Carol", {"“Carol”"});
    CheckPaste("leader 1 1\n(a) 1\n(b)", "leader|1 1||||L; (a)|1; (b)");
    CheckPaste("S1\t\"1\nadd\"\t2 mov\nS2\t1\t\nS3\t\t", "S1|1:add 2:mov; S2|1; S3");
    CheckPaste("S1 & \\makecell{1\\\\add} & 2 $x\\gets3$\\\\ S2 & -- & 2",
               "S1|1:add 2:x←3; S2|- 2");
    CheckPaste("P\"\t3 x：y", "P\"|3:\"x:y\"; B|1; C|1", {}, {"", kEarlier.rows});
}

TEST_CASE("paste: a line, column or role that is not understood is named") {
    const std::string wanted = "S1|1 2; S2|1";
    for (const std::string caption :
         {"Figure 7", "Fig. 7: the logs of 2 servers", "Quiz 3", "Logs after the crash", "图7",
          "Leader election", "Term 3", "commitIndex = 2", "nextIndex 3 2", "12"}) {
        CheckPaste(caption + "\nS1 1 2\nS2 1", wanted, {caption});
        CheckPaste("S1 1 2\nS2 1\n" + caption, wanted, {caption});
        CheckPaste(caption + "\t\t\nServer\t1\t2\nS1\t1\t2\nS2\t1\t", wanted, {caption});
    }
    CheckPaste("Figure 7\t\t\n1\t1\t2\n1\t1\t", "|1 1 2; |1 1", {"Figure 7"});
    CheckPaste("S1\t1\t2\nS2\t1\nmatchIndex\t2\t1", wanted, {"matchIndex"});
    CheckPaste("Server\t1\t2\tnextIndex\nS1\t1\t2\t3\nS2\t1\t\t2", wanted, {"“nextIndex”"});
    CheckPaste("S1\t5\t1 2\nS2\t6\t1", wanted, {"“5”"});
    CheckPaste("Server|Log|Term|Term\nS1|1|2|3", "S1|1|2", {"“Term”"});
    CheckPaste("Server|Log|Role\nS1|1 2|Crashed\nS2|1|follower", wanted, {"“Crashed”"});
    CheckPaste("Server|Log\nS1|1 2\nS2|1\n\nServer|Log\nS3|1", wanted, {"second table"});
    CheckPaste("||1|2|\n|S1|1|2|\n|S2|1|\n||1|2|\n|S3|1|", wanted, {"second table"});
    CheckPaste("S1 1 1 | 2\nS2 t=3 | 1", "S1 1 1|2; S2 t=3|1", {"“S1 1 1”\n“S2 t=3”"});
    CheckPaste("S1\n1\n2\nS2\n3", "S1; S2; ; ; ", {"“1”\n“2”\n“3”"});
    CheckPaste("1 2 3\n1 2", "|1 2 3; |1 2", {"“1 2 3” was read as a log"});
    CheckPaste("1\t1\t1\n2\t1", "|1 1 1; |2 1", {"first column"});
    std::string rows;
    for (std::size_t i = 1; i <= kTableRowsMax + 1; ++i) rows += "P" + std::to_string(i) + " 1\n";
    StateTable table;
    CHECK(PasteIntoTable(table, 0, TableColumn::kLog, rows)->warnings.size() == 1);
    CHECK(table.rows.size() == kTableRowsMax);
}

TEST_CASE("paste: the headings and side labels of lecture notes and slides") {
    for (const std::string label : {"<- log entry #", "← index", "(log index)"})
        CheckPaste("    10 11 12  " + label + "\nS1:  3\nS2:  3  3  4", "10; S1|3; S2|3 3 4");
    CheckPaste(
        "leader for term 7 1 1 4\npossible\nfollowers\n(a) 1 1\nMissing\n(b) 1\nExtraneous",
        "leader|1 1 4|7|||L; (a)|1 1; (b)|1",
        {"“possible” was left out\nThe same applies to “followers”, “Missing”, “Extraneous”."});
    CheckPaste("Alice 1 1\nMissing\nBob 1", "Alice|1 1; Missing; Bob|1",
               {"“Missing” was read as a server"});
}

TEST_CASE("paste: a comment is left out and named, and changes no value") {
    const std::string wanted = "S1|1 1 2; S2|1";
    for (const std::string comment :
         {"<-- lacks committed entry 4", "← leader", "// term 9", "# 3 entries",
          "(last: Term=2 Index=3)", "(unaware of commit 3)", "(2 behind)", "has commit 3",
          "lost in T2", "✓ wins term 4"}) {
        CheckPaste("S1: [1][1][2] " + comment + "\nS2: [1]", wanted,
                   {"“" + comment.substr(0, comment.find(' '))});
        CheckPaste("S1: log=[1,1,2], commitIndex=2 " + comment + "\nS2: 1", "S1|1 1 2|||2; S2|1",
                   {"The comment"});
    }
    CheckPaste("S1: 1 1 2, commit 2 (commit 3)\nS2: 1", "S1|1 1 2|||2; S2|1", {"“(commit 3)”"});
    CheckPaste("S1 (slow): 1 1 2\nS2 (down) 1", wanted, {"such as “(slow):”"});
    CheckPaste("Server Log\nS1 1 1 2 <- 3 entries\nS2 1", wanted, {"“<- 3 entries”"});
    CheckPaste("|S1|1|1|2|<- 3 entries|\n|S2|1|", wanted, {"“<- 3 entries”"});
    CheckPaste(
        "Term: 1 2 each term has at most one leader\nS1: 1 1 2\nS2: 1\n  ^ last term differs\n  "
        "leader",
        wanted, {"“Term: 1 2\n“^ last\n“leader”"});
    CheckPaste("S1: 1 1      1 1 2\nS2: 1", "S1|1 1 1 1 2; S2|1", {"wide gap"});
    CheckPaste("Node (a) 1 1 2\nNode (b) 1", "Node (a)|1 1 2; Node (b)|1");
}

TEST_CASE("paste: other notations for entries are converted, with an example") {
    for (const char* const text :
         {"S1: 1.1 1.2 2.1\nS2: 1.1", "S1: [T1, T1, T2]\nS2: [T1]",
          "S1: [1:1][2:1][3:2]\nS2: [1:1]", "S1: (1,1) (2,1) (3,2)\nS2: (1,1)",
          "S1|1:t1|2:t1|3:t2\nS2|1:t1"})
        CheckPaste(text, "S1|1 1 2; S2|1", {"were converted"});
    for (const char* const text : {"S1: [p(T1), q(T2)]\nS2: [p(T1)]",
                                   "S1: [T1:p][T2:q]\nS2: [T1:p]", "S1 1(p) 2(q)\nS2 1(p)"})
        CheckPaste(text, "S1|1:p 2:q; S2|1:p", {"were converted"});
    CheckPaste("S1: [(1, p), (2, q)]\nS2: [(1, p)]", "S1|1:p 2:q; S2|1:p");
    CheckPaste("S1: [1: set p] [2,q]\nS2: [1:set p]", "S1|1:\"set p\" 2:q; S2|1:\"set p\"");
    CheckPaste("S1: [1,1][2,1][3,2]\nS2: [1,1][2,1]", "S1|1 1 2; S2|1 1", {"“2:1 → 1”"});
    CheckPaste("T1 1 2 vote T2\nT2 1:f(2)", "T1|1 2||T2; T2|1:f(2)");
}

TEST_CASE("paste: what surrounds a table in notes and source files is not a part of it") {
    const std::string wanted = "S1|1 1 2; S2|1";
    for (const char* const text :
         {"// S1: 1 1 2\n// S2: 1", "  * S1: 1 1 2\n  * S2: 1",
          "&emsp;S1: 1 1 2<br>\n&emsp;S2: 1<br>", "│ S1: 1 1 2 │\n│ S2: 1     │",
          "   1 2 3\nS1 | 1 | 1 | <span class=x>2</span>\nS2 | 1"})
        CheckPaste(text, wanted);
    CheckPaste("Servers and their logs:\nS1: 1 1 2\nS2: 1", wanted, {"“Servers and"});
    CheckPaste("Case1: the follower is behind\nS1: 1 1 2\nS2: 1", wanted, {"“Case1"});
    CheckPaste("S1: 1 1 2\nS2: 1\nS3: (empty)", wanted + "; S3", {"“(empty)”"});
    CheckPaste("S1: [1,1,2] - complete\nS2: [1]", wanted, {"“complete”"});
    CheckPaste("after some crashes: see 10 11 12 <- log entry #\nS1: 1 1 2\nS2: 1",
               "10; " + wanted);
    CheckPaste("S1: [0] [1] [1] [2]\nS2: [0] [1]", wanted, {"index 0"});
    CheckPaste("S1 | 1-1 1-2 2-3\nS2 | 1-1", wanted, {"were converted"});
    CheckPaste("S1: [1:p] [2:q] [3:r]\nS2: [1:p]", "S1|1:p 2:q 3:r; S2|1:p", {"equals its index"});
    CheckPaste("Node A: [T1] [T2]\nNode B: [T1]", "Node A|1 2; Node B|1", {"were converted"});
    CheckPaste("S1 log: 1 1 2\n  prevLogTerm=2\nS2 log: 1\n  ↑", wanted, {"“prevLog\n“↑”"});
    CheckPaste("Leader日志: 1 1 2\nS2: 1", "Leader日志|1 1 2||||L; S2|1");
}

TEST_CASE("paste: a table that cannot be read changes nothing, and gets one sentence") {
    const std::pair<std::string, const char*> cases[] = {
        {"Index\tS1\tS2\n1\t1\t1\n2\t1\t2", "one row for each server"},
        {"\tS1\tS2\nterm\t3\t3\nlog\t1 2\t1", "one row for each server"},
        {"index 1 2\nterm 1 1\n", "one row for each server"},
        {"Server\t1\t2\t4\nS1\t1\t1\t2", "“4”"},
        {"Server Log lastApplied\nS1 1 1 2", "“lastApplied”"},
        {std::string(300'000, '1'), "too long"}};
    for (const auto& [text, reason] : cases) {
        StateTable table = kEarlier;
        const PasteReport report = PasteIntoTable(table, 0, TableColumn::kLog, text).value();
        const std::string summary = report.summary.english();
        CHECK_MESSAGE(HasSubstring(summary, reason), summary);
        CHECK(summary.find('.') == summary.size() - 1);
        CHECK(report.has_failed);
        CHECK(report.warnings.empty());
        CHECK(table == kEarlier);
    }
}

TEST_CASE("paste: similar warnings become one") {
    std::string text = "S1: 1 2\nS2: 1";
    for (int i = 1; i <= 20; ++i) text += "\nFigure " + std::to_string(i);
    CheckPaste(text, "S1|1 2; S2|1",
               {"“Figure 1” was left out\nto “Figure 2”, “Figure 3”, “Figure 4” and 16 more."});
}

TEST_CASE("paste: no comment changes a table, in any form, style or position") {
    // In these, "@" marks the places for a comment. At the start of a line, it gets its own line.
    constexpr const char* kForms[] = {
        "@S1: 1 1 2@\n@S2: 1 1@\nS3: 1@\n@",
        "S1 1 1 2@\n@S2 1 1@\nS3 1@",
        "S1: [1, 1, 2]@\n@S2: [1, 1]@\nS3: [1]@",
        "S1 (leader): term 3, log 1 1 2@\n@S2: log 1, vote S1@\nS3: 1 leader@",
        "1 1 2@\n@1 1@\n1@",
        "index 5 6 7@\n@S1 1 1 2@\nS2 1 1@",
        "Server Log Commit@\nS1 1 1 2 2@\n@S2 1 1 0@",
        "Server Term Log Vote Role\nS1 3 1 1 2 S1 leader@\nS2 3 1 1 S1 follower@",
        "// S1: 1 1 2@\n// S2: 1 1@",
        "- S1: 1 1 2@\n- S2: 1 1@",
        "@S1,1,1,2@\n@S2,1,1@\nS3,1,1,@\n@",
        "S1;1;1;2@\n@S2;1;1@\nS3;1;1;@",
        "Server,Log,Commit@\nS1,\"1,1,2@\",2@\n@S2,\"1,1\",0@",
        "@S1@\t1@\t1\t2@\n@S2\t1\t1@\nS3\t1\t@\n@",
        "Server\tLog\tTerm\tVote\tRole@\nS1@\t1 1 2@\t3@\tS1@\tleader@\n@S2\t1\t3\tS1\tfollower\t@",
        "@| | 1 | 2 | 3 |@\n|-|-|-|-|\n| S1@ | 1 | 1@ | 2@ |@\n@| S2 | 1 | 1 |@ |\n@",
        "S1 | 1 | 1 | 2@\n@S2 | 1@ | 1@",
        "│ S1 │ 1 │ 1 │ 2@ │@\n│ S2 │ 1 │ 1 │   │@",
        "@S1 & 1 & 1@ & 2@ \\\\@\n@S2 & 1 & 1@ \\\\@\n@"};
    constexpr const char* kStyles[] = {"// @",  "//@", "# @",     "#@",         "<- @",
                                       "<-- @", "← @", "/* @ */", "<!-- @ -->", "(see @)"};
    constexpr const char* kTexts[] = {"slow",      "commit 3",    "leader", "3 behind", "T2",
                                      "term=9, 2", "S4: 1; 2; 3", "entry",  "落后 2"};
    std::size_t turn = 0;
    for (const std::string form : kForms) {
        StateTable wanted;
        REQUIRE_FALSE(PasteIntoTable(wanted, 0, TableColumn::kLog, ReplaceAll(form, "@", ""))
                          .value()
                          .has_failed);
        REQUIRE_MESSAGE(ParseTable(wanted).errors.empty(), form);
        for (std::size_t at = 0; (at = form.find('@', at)) != std::string::npos; ++at) {
            const bool has_own_line = at == 0 || form[at - 1] == '\n';
            const std::string before = form.substr(0, at);
            const bool follows_title = before.ends_with(",Commit") || before.ends_with("\tRole");
            for (const std::string style : kStyles) {
                // Parentheses are part of a column's title, as in "Term (last)".
                if (follows_title && style.starts_with('(')) continue;
                // The texts take turns, which keeps the test quick.
                const char* const words = kTexts[turn++ % std::size(kTexts)];
                const std::string comment = ReplaceAll(style, "@", words);
                const std::string text = ReplaceAll(
                    before + (has_own_line ? comment + "\n" : " " + comment) + form.substr(at), "@",
                    "");
                CAPTURE(text);
                StateTable table;
                const auto report = PasteIntoTable(table, 0, TableColumn::kLog, text);
                CHECK(TextOf(table) == TextOf(wanted));
                CHECK_FALSE(report.value().warnings.empty());
            }
        }
    }
}

TEST_CASE("paste: other ways to write a comment") {
    for (const std::string comment :
         {"-- commit 3", "- commit 3", "— commit 3", "-> commit 3", "% commit 3"}) {
        for (const std::string separator : {" ", ",", "\t", "|"}) {
            CheckPaste(ReplaceAll("S1@1@2 " + comment + "\nS2@1", "@", separator), "S1|1 2; S2|1",
                       {"commit 3”"});
        }
    }
    CheckPaste("S1: 1 2#commit 3\nS2: 1//slow", "S1|1 2; S2|1", {"“#commit 3”"});
    CheckPaste("S1: 1 2\t// slow\nS2: 1 // a | b & c & d", "S1|1 2; S2|1", {"“// slow”"});
    CheckPaste("// S3: 1\n// S4: 1\n// S5: 1\nS1: 1 2\nS2: 1", "S1|1 2; S2|1", {"“// S3: 1”"});
    CheckPaste("Server Log Commit\nS1 1 2 2 lost in 3\nS2 1 0", "S1|1 2|||2; S2|1|||0",
               {"Only spaces", "“lost in 3”"});
    CheckPaste("3 3 // slow", "10; A|3 3|5|||L; B|1; C|1", {"“// slow”"}, kEarlier);
}

TEST_CASE("paste: the sign of a comment can be part of a heading, a name or a command") {
    CheckPaste("Server,#5,#6\nS1,1,2\nS2,1", "5; S1|1 2; S2|1");
    CheckPaste("#\tLog\tTerm\nS1\t1 2\t3\nS2\t1", "S1|1 2|3; S2|1");
    CheckPaste("Server #\tLog\nNode #1\t1 2\nNode #2\t1", "Node #1|1 2; Node #2|1");
    for (const char* const text : {"Server,1,2,# of entries\nS1,1,2,2\nS2,1,,1",
                                   "Server|1|2|# of entries\nS1|1|2|2\nS2|1||1"})
        CheckPaste(text, "S1|1 2; S2|1", {"column “# of entries”"});
    CheckPaste("Server|Log|Term (last)\nS1|1 2|2", "S1|1 2", {"column “Term (last)”"});
    CheckPaste("S1\t1 x ← 3\t2 y<-1\nS2\t1 set (x)", "S1|1:\"x ← 3\" 2:y<-1; S2|1:\"set (x)\"");
    CheckPaste("S1: 1:\"a // b\" 2:op#3 2:x←3\nS2: 1", "S1|1:\"a // b\" 2:op#3 2:x←3; S2|1");
}

TEST_CASE("paste: a second table keeps nothing of the first, and a part changes only its cells") {
    CheckPaste("S1 1 1\nS2 1", "S1|1 1; S2|1", {}, kEarlier);
    CheckPaste("1 1\n1", "|1 1; |1", {}, kEarlier);
    CheckPaste("index 5 6\nS1 1 1", "5; S1|1 1", {}, kEarlier, TableColumn::kVote, 2);
    CheckPaste("D 3 3", "10; D|3 3; B|1; C|1", {}, kEarlier);
    CheckPaste("3\n4\n", "10; A|1 2|3|||L; B|1|4; C|1", {}, kEarlier, TableColumn::kTerm);
    CheckPaste("3\tB\n4\tC", "10; A|1 2|5|||L; B|1|3|B; C|1|4|C", {}, kEarlier, TableColumn::kTerm,
               1);
    CheckPaste("Commit index\n10\n9", "10; A|1 2|5||10|L; B|1|||9; C|1", {}, kEarlier);
    CheckPaste("P\nQ", "10; P|1 2|5|||L; Q|1; C|1", {}, kEarlier, TableColumn::kName);
    StateTable table = kEarlier;
    for (const char* const cell : {"", "1 1 1 4 4 5\n", "1:\"a|b\" 2", "Server 1", "[1, 2]"})
        CHECK_FALSE(PasteIntoTable(table, 0, TableColumn::kLog, cell));
    CHECK(table == kEarlier);
}

TEST_CASE("paste: any text leaves a table that can be parsed") {
    constexpr const char* kPieces[] = {
        "\n", "\n", "\n",     "\t",   "\t",     " ",      " ",     "|",  ",",       " & ",
        "1",  "2",  "S1",     "Log",  "Server", "term",   "index", "\"", "leader",  "\\\\",
        "{",  "}",  "[",      ":",    "=",      "-",      "(",     "\\", "\\begin", "\\multicolumn",
        "$",  "%",  "Figure", "\xE4", "*",      "commit", "]",     ")",  "<-",      "T2",
        ".",  "#",  "//",     "←"};
    std::mt19937_64 random(1);
    for (std::uint64_t round = 0; round < Scaled(5000); ++round) {
        std::string text;
        for (auto count = random() % 24; count > 0; --count)
            text += kPieces[random() % std::size(kPieces)];
        CAPTURE(text);
        StateTable table = kEarlier;
        const auto column = static_cast<TableColumn>(random() % kTableColumnCount);
        (void)PasteIntoTable(table, random() % 4, column, text);
        REQUIRE_FALSE(table.rows.empty());
        CHECK(ParseTable(table).servers.size() == table.rows.size());
    }
}

}  // namespace raft::sim::table_paste_test
