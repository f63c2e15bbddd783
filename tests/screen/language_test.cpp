// Tests on-screen text in both languages and with custom server names.
//
// Every scenario is drawn in each view. No English may remain in Chinese and no default name such
// as S3 with custom names, and earlier text must follow a change of language.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "render/state/view_kinds.h"
#include "tests/screen/frame_text.h"
#include "tests/translation_checks.h"

namespace app::language_test {

namespace views = render::views;

namespace {

using raft::Language;
using raft::course::TargetKind;
using views::UiState;
using views::ViewKind;

// Runs of Latin letters, with what joins them in names.
std::vector<std::string> LatinWords(const std::string& text) {
    std::vector<std::string> words;
    std::string word;
    for (const char c : text + " ") {
        if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-') {
            word += c;
        } else if (!word.empty()) {
            words.push_back(std::exchange(word, ""));
        }
    }
    return words;
}

// Returns true for words that are not translated: Raft identifiers, units and command words.
bool IsName(const std::string& word) {
    static const std::set<std::string> kNames = [] {
        const std::vector<std::string> all = LatinWords(
            "Raftarium Raft EN JSON RPC Fig etcd RawNode Ready Advance HardState Append Message "
            "Hup Tick Request Propose Step Persist Send Apply Messages Snapshot SoftState Entries "
            "CommittedEntries take step persist send apply advance msg "
            "RequestVote RequestVoteReply AppendEntries AppendEntriesReply InstallSnapshot "
            "InstallSnapshotReply TimeoutNow ReadIndex ReadIndexReply PreVote PreVoteReply "
            "ClientRequest ClientReply "
            "CheckQuorum currentTerm votedFor commitIndex lastApplied nextIndex matchIndex "
            "next match prev prevLogIndex prevLogTerm lastIncludedIndex lastIncludedTerm C_old "
            "C_new C_old_new Cold Cnew "  // The last two are drawn with subscripts.
            "leaderId voteGranted leaderCommit ms us key value ID log entries "
            "lastLogIndex lastLogTerm conflictIndex conflictTerm readIndex round index "
            "null true false "
            "success done offset data noop no-op config test "
            "put get cas del delete register keepalive incr add to main what-if "
            // Commands in log and event labels, which are read without their spaces.
            "deletey dropAppendEntries keptto leftfrom newto putd putf putg putj puty rightfrom "
            "xfrom getb getbfrom backofffast sfor putq leadertimers "
            "crash restart pause resume cut heal run timeout no-session retry old new lost kept "
            "left right good bad as from mode set isolate "
            "inject "
            "duplicate drop delete increment lease readindex local validated follower-lease "
            "election-timeout snapshot snapshot_index snapshot_term term");
        std::set<std::string> names(all.begin(), all.end());
        const auto add = [&](const char* text) {
            for (std::string& each : LatinWords(text)) names.insert(std::move(each));
        };
        for (const auto& row : raft::sim::CommandSpecs()) add(UsageOf(row).c_str());
        // Names and terms of real systems.
        add("MongoDB NATS Nomad OVSDB Vault dqlite SQL cluster_size leadership");
        for (const auto& row : raft::sim::kOptions) {
            add(row.name);
            add(row.ValueHint().c_str());
        }
        return names;
    }();
    if (kNames.contains(word)) return true;
    for (std::size_t i = 0; i < raft::kBugCount; ++i) {
        const std::string name(raft::sim::BugName(static_cast<raft::Bug>(i)));
        // In a small font, the space after the command can be too narrow to be detected.
        if (word == name || word == "break" + name || word == "fix" + name) return true;
    }
    // S3, x, 40ms, -y, and long values of one letter.
    const bool digit = word.find_first_of("0123456789") != std::string::npos;
    return digit || word.size() < 3 || word.find_first_not_of(word.front()) == std::string::npos;
}

core::Workspace AtEnd(const std::string& scenario) {
    auto loaded = core::LoadScript(scenario);
    REQUIRE(loaded.ok());
    core::Workspace workspace(std::move(loaded.value()));
    workspace.run().document().FinishScript();
    return workspace;
}

// Returns all text below the top bar, with each view on the stage in turn and S1 selected.
std::string VisibleText(exports::OffscreenRenderer& screen, core::Workspace& workspace,
                        UiState ui) {
    constexpr float kTopBar = 48;
    std::string all;
    ui.picture.selected_target = {TargetKind::kServer, 0, 0};
    for (int view = 0; view < static_cast<int>(views::ViewById("events")); ++view) {
        ui.settings.stage_view = static_cast<ViewKind>(view);
        for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
        for (const DrawnWord& word : ReadFrameText().words) {
            if (word.box.min.y > kTopBar) all += word.text + "\n";
        }
    }
    return all;
}

}  // namespace

TEST_CASE("language: in Chinese no English word is left, and in English no Chinese one") {
    exports::OffscreenRenderer screen({1440, 900});
    std::set<std::string> left;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        core::Workspace workspace = AtEnd(scenario.id);
        UiState ui;
        CHECK(VisibleText(screen, workspace, ui).find("任期") == std::string::npos);
        ui.settings.language = kChinese;
        const std::string chinese = VisibleText(screen, workspace, ui);
        CAPTURE(scenario.id);
        CHECK(chinese.find(scenario.use_student_names ? "学期" : "任期") != std::string::npos);
        for (const std::string& word : LatinWords(chinese)) {
            if (!IsName(word)) left.insert(word + " (" + scenario.id + ")");
        }
    }
    for (const std::string& word : left) FAIL_CHECK("English in Chinese: " << word);
}

TEST_CASE("language: class names replace all server names and role terms") {
    exports::OffscreenRenderer screen({1440, 900});
    const std::set<std::string> gone = {"S1",       "S3",       "leader",   "Leader",
                                        "follower", "Follower", "followers"};
    for (const char* scenario : {"first-election", "leader-crash", "joint-consensus"}) {
        core::Workspace workspace = AtEnd(scenario);
        UiState ui;
        ui.settings.uses_classroom_names = true;
        // The timeline and the inspector show commands, with their usual server names.
        workspace.place().in_present_mode = true;
        for (const std::string& word : LatinWords(VisibleText(screen, workspace, ui))) {
            if (gone.contains(word)) FAIL_CHECK(std::string(scenario) << ": " << word);
        }
        ui.settings.language = kChinese;
        const std::string chinese = VisibleText(screen, workspace, ui);
        for (const std::string word : {"领导者", "任期", "跟随者", "集群"}) {
            if (chinese.find(word) != std::string::npos)
                FAIL_CHECK(std::string(scenario) << ": " << word);
        }
    }
}

}  // namespace app::language_test
