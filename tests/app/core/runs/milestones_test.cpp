// Tests the milestones of a run, and the suggestions that follow from them.
#include <doctest/doctest.h>

#include <algorithm>
#include <span>
#include <string>

#include "raft/course/help/suggestion.h"
#include "raft/explain/facts/fact_log.h"
#include "tests/app/helpers.h"

namespace app::milestones_test {

namespace {

namespace facts = raft::explain::facts;
namespace views = render::views;
using core::Workspace;
using raft::explain::Fact;
using raft::sim::kSecond;

std::string TextOf(std::span<const Fact> milestones) {
    std::string text;
    for (const Fact& milestone : milestones)
        text += raft::explain::DescribeFact(milestone).WithExplanation().english() + "\n";
    return text;
}

raft::explain::BranchMilestones MilestonesOf(Workspace& workspace) {
    raft::explain::BranchMilestones milestones;
    milestones.Update(workspace.run().history(), workspace.run().document().recent_events());
    return milestones;
}

std::string TextAfter(const std::string& script) {
    Workspace workspace = PlayedToEnd(script);
    return TextOf(MilestonesOf(workspace).all());
}

constexpr const char* kElected = "cluster 3\ntimeout S1\nrun until leader\nrun 100ms\n";
constexpr const char* kTwoLeaders =
    "seed 2\ncluster 5\ntimeout S1\nrun 100ms\nput x 1 to S1\nrun 100ms\n"
    "partition {S1 S2} {S3 S4 S5}\nput x 2 to S1\ntimeout S3\nrun 50ms\nput x 3 to S3 as C2\nrun "
    "250ms\nheal\nrun 200ms\n";

}  // namespace

TEST_CASE("milestones: a partition, two leaders and an overwritten entry, in plain words") {
    CHECK(TextAfter(kTwoLeaders) ==
          "S1 started an election for term 1.\n"
          "S1 was elected leader of term 1 by S1, S3 and S5.\n"
          "C1 asked S1 to write x=1.\n"
          "S1 committed x=1, known to be stored on S1, S2 and S4.\n"
          "The network was partitioned: S1 and S2 on one side, S3, S4 and S5 on the other.\n"
          "C1 asked S1 to write x=2.\n"
          "S3 started an election for term 2.\n"
          "S3 was elected leader of term 2 by S3, S4 and S5. It was a second leader: S1 had not "
          "stepped down.\n"
          "C2 asked S3 to write x=3.\n"
          "S3 committed x=3, known to be stored on S3, S4 and S5.\n"
          "S1 could not commit x=2: it was connected to only 2 of the voters, itself included, and "
          "a majority is 3.\n"
          "The network was healed.\n"
          "S3 overwrote x=2 in S2's log. No server had committed the removed entry.\n"
          "S2 caught up by appending x=3 from S3.\n"
          "S1 learned of term 2 and stepped down.\n"
          "S3 overwrote x=2 in S1's log. No server had committed the removed entry.\n"
          "S1 caught up by appending x=3 from S3.\n");
}

TEST_CASE("milestones: a snapshot and a membership change") {
    CHECK(
        TextAfter("seed 2\ncluster 3\ntimeout S1\nrun 100ms\ncrash S3\nput x 1 to S1\n"
                  "put y 2 to S1 as C2\nrun 100ms\nsnapshot S1\nrestart S3\nrun 200ms\n"
                  "add S4\nrun 500ms\n")
            .ends_with("S1 replaced entries 1 to 2 with a snapshot.\n"
                       "S3 restarted.\n"
                       "S3 installed S1's snapshot of entries 1 to 2.\n"
                       "S1 started a membership change to add S4; new servers first catch up as "
                       "learners.\n"
                       "S4 installed S1's snapshot of entries 1 to 2.\n"
                       "S1 committed the configuration that adds S4 as a learner.\n"
                       "S1 committed the joint configuration (old: S1, S2 and S3; new: S1 to S4).\n"
                       "S1 committed the new configuration (voters: S1 to S4).\n"));
}

TEST_CASE("milestones: a drag across several links is one line") {
    CHECK(TextAfter("cluster 4\ncut S1 S3\ncut S4 S1\ncut S2 S3\ncut S2 S4\n") ==
          "The links from S1 and S2 to S3 and S4 were cut in both directions.\n");
    CHECK(TextAfter("cluster 5\ncut S1 S2\ncut S1 S3\ncut S1 S4\ncut S1 S5\n") ==
          "The links from S1 to S2, S3, S4 and S5 were cut in both directions.\n");
    CHECK(TextAfter("cluster 4\ncut S1 S3\ncut S2 S4\nrun 1ms\ncut S1 S2\n") ==
          "2 links were cut.\nThe link between S1 and S2 was cut.\n");
}

TEST_CASE("milestones: neither load nor an isolated server fills the list") {
    Workspace workspace =
        PlayedToEnd("cluster 5\nrun until leader\nisolate S5\nload 200/s\nrun 5s\n");
    CHECK(MilestonesOf(workspace).all().size() < 15);
}

TEST_CASE("milestones: an entry is stuck only if it lacks a majority, whatever the cause") {
    const auto is_stuck = [](const std::string& fault) {
        return TextAfter(kElected + fault + "run 60ms\nput x 1\nrun 500ms\n")
                   .find("could not commit x=1") != std::string::npos;
    };
    CHECK(is_stuck("pause S2\npause S3\n"));
    CHECK(is_stuck("crash S2\ncrash S3\n"));
    CHECK_FALSE(is_stuck("crash S3\nset heartbeat 10ms\n"));
    CHECK_FALSE(is_stuck("crash S3\nset latency 50ms..60ms\n"));
}

TEST_CASE("milestones: a stuck entry gets the cause that was found, or none") {
    const auto says = [](const std::string& script, const char* text) {
        const std::string told = TextAfter(script);
        CHECK_MESSAGE(told.find(text) != std::string::npos, told);
    };
    const std::string write = "put x 1 to S1\nrun 250ms\n";
    says(kElected + ("crash S2\ncrash S3\n" + write), "x=1: only 1 of the voters was running");
    says(kElected + ("hold AppendEntriesReply\n" + write), "x=1: necessary messages were being");
    says(kElected + ("set persist manual\n" + write), "S1 had not committed x=1 yet.");
    says(
        "cluster 3\ngiven S1 log [1 1 1 1 1 1 1 1 1 1 1 1]\n"
        "given S2 log [1]\ngiven S3 log [1]\ntimeout S1\nrun until leader\nput x 1\nrun 155ms\n",
        "first needed log repair");
}

TEST_CASE("milestones: a commit is reported when it happens, and an overwrite in full") {
    const auto has = [](const std::string& script, const char* text) {
        return TextAfter(kElected + script).find(text) != std::string::npos;
    };
    CHECK(has("set apply manual\nput x 1\nrun 100ms\n", "S1 committed x=1"));
    CHECK(
        has("isolate S1\nload 200/s for 100ms\nrun 30ms\nput x 1 to S1\nrun 1s\nheal\nrun "
            "100ms\nput y 2 as C99\nrun 100ms\n",
            "(including x=1) in S1's log"));
    CHECK_FALSE(has("transfer S2\nrun 300ms\n", "matchIndex"));
}

TEST_CASE("milestones: they do not depend on how a position was reached") {
    Workspace workspace = PlayedToEnd(kTwoLeaders);
    raft::explain::BranchMilestones followed = MilestonesOf(workspace);
    const std::string whole_run = TextOf(followed.all());
    const auto update = [&] {
        followed.Update(workspace.run().history(), workspace.run().document().recent_events());
    };
    for (std::size_t i = followed.all().size(); i-- > 0;) {
        workspace.Apply(views::GoToEvent{followed.all()[i].event});
        update();
        CHECK(TextOf(followed.all()) == whole_run);
        CHECK(TextOf(MilestonesOf(workspace).all()) == whole_run);
        CHECK(followed.past().size() > i);
    }
    // An action in the past leaves the old future behind, and so does one after Undo.
    for (const char* const line : {"crash S1", "undo", "crash S2", "run 1s"}) {
        workspace.Apply(views::RunCommandText{line});
        update();
        CHECK(TextOf(followed.all()) == TextOf(MilestonesOf(workspace).all()));
    }
    CHECK(TextOf(followed.all()).find("x=1") == std::string::npos);
}

TEST_CASE("suggestions: following them shows all of Raft within five minutes") {
    for (int seed = 1; seed <= 30; ++seed) {
        const std::string servers = seed % 3 != 0 ? "5" : seed % 2 == 0 ? "3" : "7";
        const bool has_noop = seed % 5 < 2;
        CAPTURE(seed);
        Workspace workspace{ScriptOf("seed " + std::to_string(seed) + "\ncluster " + servers +
                                     "\nset noop " + (has_noop ? "on\n" : "off\n"))};
        workspace.run().document().Play();
        raft::explain::BranchMilestones milestones;
        const auto count = [&](bool (Fact::*is_counted)() const) {
            return std::ranges::count_if(milestones.past(), is_counted);
        };
        raft::sim::Micros real_time = 0;
        int step_count = 0;
        // The user looks at the button every two seconds.
        for (; real_time < 400 * kSecond && count(&Fact::commits_configuration) < 2;
             real_time += 2 * kSecond) {
            for (int frame = 0; frame < 10; ++frame) workspace.Advance(kSecond / 5);
            milestones.Update(workspace.run().history(),
                              workspace.run().document().recent_events());
            const auto suggestion =
                raft::course::Suggest(workspace.run().cluster(), milestones.past());
            if (suggestion) workspace.Apply(suggestion->command);
            step_count += suggestion ? 1 : 0;
        }
        INFO(TextOf(milestones.past()));
        CHECK(real_time < 300 * kSecond);
        CHECK(step_count == (has_noop ? 8 : 10));
        CHECK(count(&Fact::Is<facts::Elected>) >= 3);
        CHECK(count(&Fact::Is<facts::SnapshotInstalled>) >= 1);
        CHECK(count(&Fact::Is<facts::Stuck>) == 1);
        CHECK(TextOf(milestones.past()).find(has_noop ? "overwrote x=2 in" : "overwrote x=3 in") !=
              std::string::npos);
    }
}

TEST_CASE("suggestions: nothing is offered that would not work") {
    const auto label_after = [](const std::string& script) {
        Workspace workspace = PlayedToEnd(script);
        const auto suggestion =
            raft::course::Suggest(workspace.run().cluster(), MilestonesOf(workspace).past());
        return suggestion ? suggestion->label.english() : "";
    };
    const std::string written = "\ntimeout S1\nrun 100ms\nput x 1 to S1\nrun 100ms\n";
    CHECK(label_after("cluster 3" + written) == "Crash the leader, S1");
    // No other server could be elected.
    CHECK(label_after("cluster 2" + written) == "Add a server");
    CHECK(label_after("cluster 3" + written + "pause S2\n") != "Crash the leader, S1");
    // The election needs no help.
    CHECK(label_after("cluster 3" + written + "crash S1\n").empty());
    CHECK(label_after("cluster 3" + written + "crash S1\ncrash S2\n") ==
          "Restart S1, to regain a majority");
    CHECK(label_after("cluster 3" + written + "crash S1\ncut S2 S3\n") == "Heal the network");
    CHECK(label_after("cluster 3" + written + "cut S2 S3\n") == "Heal the network");
    CHECK(label_after("cluster 3" + written + "crash S1\ncrash S2\ncrash S3\n") == "Restart S1");
    // S1's extra entry stays until the next write, so there is no repair to wait for.
    CHECK(
        label_after("cluster 3" + written +
                    "isolate S1\nput x 2 to S1\nrun 20ms\ntimeout S2\nrun 100ms\nheal\nrun 1s\n") ==
        "Crash the leader, S2");
    // A restart would last only until the next write.
    const std::string full = "cluster 3" + written + "disk S2 full\n";
    CHECK(label_after(full + "crash S3\nput x 2 to S1\nrun 1s\ndisk S3 full\n") ==
          "Repair S2's disk");
    CHECK(label_after(full + "put x 2 to S1\nrun 100ms\nsnapshot S1\nrun 100ms\n") ==
          "Repair S2's disk");
    // A server that cannot start does not hide the others.
    CHECK(label_after("cluster 3" + written + "crash S1\ncrash S2\ncrash S3\ndisk S1 damaged\n") ==
          "Restart S2");
}

TEST_CASE("suggestions: a failover that the user has seen is not suggested again") {
    Workspace workspace = PlayedToEnd(std::string(kElected) +
                                      "put x 1\nrun 100ms\ncrash S1\nrun 1s\nrestart S1\nrun 1s\n");
    const auto next =
        raft::course::Suggest(workspace.run().cluster(), MilestonesOf(workspace).past());
    CHECK(next.value().label.english() == "Crash a follower, S1");
}

TEST_CASE("suggestions: a partition is not suggested right after one") {
    const auto suggests_partition = [](const std::string& ending) {
        Workspace workspace =
            PlayedToEnd(std::string(kElected) + "put x 1\nrun 100ms\ncrash S2\nrestart S2\n" +
                        "crash S1\nrun 1s\nrestart S1\nrun 1s\n" + ending);
        const auto next =
            raft::course::Suggest(workspace.run().cluster(), MilestonesOf(workspace).past());
        return next.value().label.english().starts_with("Cut the leader");
    };
    const std::string healed = "isolate leader\nrun 1s\nheal\nrun 1s\n";
    CHECK(suggests_partition(""));
    CHECK(!suggests_partition(healed));
    CHECK(suggests_partition(healed + "put x 2\nrun 1s\n"));
}

}  // namespace app::milestones_test
