// Tests `Network`: options, link states and manual commands determine each message's fate.
#include "raft/sim/cluster/network.h"

#include <doctest/doctest.h>

#include <set>

#include "tests/raft/sim/helpers.h"

namespace raft::sim::network_test {

namespace {

Message Heartbeat(NodeId from, NodeId to) {
    return {from, to, 1, AppendEntries{}};
}

ClusterOptions Fixed(Micros latency) {
    ClusterOptions options = ExtendedOptions();
    options.latency = {latency, latency};
    return options;
}

}  // namespace

TEST_CASE("network: latency is drawn from the range, deterministically") {
    ClusterOptions options = ExtendedOptions();
    options.latency = {100, 200};
    options.allow_reordering = true;
    Network one(3, 7);
    Network same(3, 7);
    Network other(3, 8);
    std::set<Micros> dues;
    int different = 0;
    for (int i = 0; i < 200; ++i) {
        const Micros due = *one.at(one.Send(Heartbeat(kS1, kS2), 1000, options)).arrival_time();
        CHECK(due >= 1100);
        CHECK(due <= 1200);
        CHECK(due == *same.at(same.Send(Heartbeat(kS1, kS2), 1000, options)).arrival_time());
        if (due != *other.at(other.Send(Heartbeat(kS1, kS2), 1000, options)).arrival_time())
            ++different;
        dues.insert(due);
    }
    CHECK(dues.size() > 50);
    CHECK(different > 150);
}

TEST_CASE("network: without reordering, each link is FIFO") {
    ClusterOptions options = ExtendedOptions();
    options.latency = {0, 1000};
    Network free(3, 1);
    Network ordered(3, 1);
    bool overtaken = false;
    Micros last_free = 0;
    Micros last_ordered = 0;
    for (Micros now = 0; now < 100; ++now) {
        options.allow_reordering = true;
        const Micros due = *free.at(free.Send(Heartbeat(kS1, kS2), now, options)).arrival_time();
        overtaken = overtaken || due < last_free;
        last_free = due;
        options.allow_reordering = false;
        const Micros in_order =
            *ordered.at(ordered.Send(Heartbeat(kS1, kS2), now, options)).arrival_time();
        CHECK(in_order >= last_ordered);
        last_ordered = in_order;
        // The opposite direction is a separate link.
        ordered.Send(Heartbeat(kS2, kS1), now, options);
    }
    CHECK(overtaken);
}

TEST_CASE("network: the fraction of lost messages matches the option") {
    ClusterOptions options = Fixed(1000);
    options.loss_rate = 100'000;  // 10 %.
    Network network(3, 3);
    int will_be_lost = 0;
    for (int i = 0; i < 10'000; ++i) {
        const Network::Slot slot = network.Send(Heartbeat(kS1, kS2), 0, options);
        if (network.at(slot).will_be_lost) {
            will_be_lost += 1;
            CHECK(network.at(slot).arrival_or_loss_time() == 500);  // It is lost halfway.
        }
        network.Remove(slot);
    }
    CHECK(will_be_lost > 900);
    CHECK(will_be_lost < 1100);
    CHECK(network.empty());
}

TEST_CASE("network: a delayed message is still lost halfway") {
    ClusterOptions options = Fixed(1000);
    options.loss_rate = kRatioOne;
    Network network(3, 3);
    const Network::Slot slot = network.Send(Heartbeat(kS1, kS2), 100, options);
    network.Delay(slot, 5000, /*is_reordered=*/false, options);
    CHECK(network.at(slot).arrival_or_loss_time() == 3100);
}

TEST_CASE("network: a link's latency and loss apply only to that link") {
    Network network(3, 1);
    network.SetLatency(kS1, kS2, {7000, 7000});
    network.SetLoss(kS1, kS3, kRatioOne);
    const ClusterOptions options = Fixed(1000);
    CHECK(network.at(network.Send(Heartbeat(kS1, kS2), 0, options)).arrival_time() == 7000);
    CHECK(network.at(network.Send(Heartbeat(kS2, kS1), 0, options)).arrival_time() == 1000);
    CHECK(network.at(network.Send(Heartbeat(kS1, kS3), 0, options)).will_be_lost);
    network.SetLoss(kS1, kS3, 0);
    CHECK_FALSE(network.at(network.Send(Heartbeat(kS1, kS3), 0, options)).will_be_lost);
    CHECK(network.link_settings().size() == 2);
}

TEST_CASE("network: a hold applies to current and future messages until it is released") {
    Network network(3, 1);
    const ClusterOptions options = Fixed(1000);
    const Network::Slot early = network.Send(Heartbeat(kS1, kS2), 0, options);
    const Network::Slot other = network.Send(Heartbeat(kS1, kS3), 0, options);
    CHECK(network.Hold({{}, {}, kS2}) == std::vector<Network::Slot>{early});
    CHECK(network.Hold({MessageType::kAppendEntries, kS1, kS2}).empty());
    const Network::Slot late = network.Send(Heartbeat(kS3, kS2), 10, options);
    CHECK_FALSE(network.at(early).arrival_time().has_value());
    CHECK_FALSE(network.at(late).arrival_time().has_value());
    CHECK(network.at(other).arrival_time() == 1000);

    // "AppendEntries S1 -> S2" lies inside "-> S2", not the other way round: the wider hold stays.
    CHECK(network.Release({MessageType::kAppendEntries, kS1, kS2}, 20)->empty());
    CHECK_FALSE(network.at(early).arrival_time().has_value());
    CHECK_FALSE(network.Release({MessageType::kAppendEntries, kS1, kS2}, 20).has_value());

    const auto released = network.Release({}, 5000);
    REQUIRE(released.has_value());
    CHECK(*released == std::vector<Network::Slot>{early, late});
    CHECK(network.at(early).arrival_time() == 5000);  // Its original arrival time has passed.
    CHECK(network.hold_filters().empty());
}

TEST_CASE("network: manual delivery holds all messages until it is automatic again") {
    Network network(3, 1);
    ClusterOptions options = Fixed(1000);
    const Network::Slot before = network.Send(Heartbeat(kS1, kS2), 0, options);
    options.delivery_mode = DriveMode::kManual;
    CHECK(network.SetDelivery(DriveMode::kManual, 10, options).size() == 1);
    const Network::Slot during = network.Send(Heartbeat(kS1, kS3), 20, options);
    const Network::Slot made_up = network.Inject(Heartbeat(NodeId{9}, kS1), 30);
    CHECK_FALSE(network.at(before).arrival_time().has_value());
    CHECK_FALSE(network.at(during).arrival_time().has_value());

    options.delivery_mode = DriveMode::kAuto;
    CHECK(network.SetDelivery(DriveMode::kAuto, 100, options).size() == 2);
    CHECK(network.at(before).arrival_time() == 1100);
    CHECK(network.at(during).arrival_time() == 1100);
    // An injected message always waits for "deliver".
    CHECK_FALSE(network.at(made_up).arrival_time().has_value());
}

TEST_CASE("network: cuts and heals apply to one direction") {
    Network network(3, 1);
    CHECK(network.Cut(kS1, kS2));
    CHECK_FALSE(network.Cut(kS1, kS2));
    CHECK(network.Cut(kS3, kS1));
    CHECK(network.IsCut(kS1, kS2));
    CHECK_FALSE(network.IsCut(kS2, kS1));
    CHECK_FALSE(network.IsCut(NodeId{9}, kS1));
    CHECK(network.cut_links() == std::vector<Network::Direction>{{kS1, kS2}, {kS3, kS1}});
    CHECK(network.Heal(kS1, kS2));
    CHECK_FALSE(network.Heal(kS1, kS2));
    CHECK(network.cut_links() == std::vector<Network::Direction>{{kS3, kS1}});
}

TEST_CASE("network: messages are listed oldest first, regardless of their slots") {
    Network network(3, 1);
    const ClusterOptions options = Fixed(1000);
    const Network::Slot first = network.Send(Heartbeat(kS1, kS2), 0, options);
    network.Send(Heartbeat(kS2, kS3), 0, options);
    network.Remove(first);
    network.Send(Heartbeat(kS3, kS1), 0, options);  // Reuses the first slot.
    const auto flights = network.InFlight();
    REQUIRE(flights.size() == 2);
    CHECK(flights[0]->id == 2);
    CHECK(flights[1]->id == 3);
    CHECK(network.Find(1) == nullptr);
    CHECK(network.Find(3)->message.to == kS1);
    CHECK(network.at(*network.Oldest({}, true)).id == 2);
    CHECK(network.Matching({{}, kS3, {}}).size() == 1);
}

TEST_CASE("network: a message to a server that is added later joins the new link") {
    Network network(3, 1);
    const Network::Slot slot = network.Inject(Heartbeat(kS1, NodeId{4}), 0);
    CHECK(network.at(slot).link_index == kNoLink);
    network.AddServer();
    CHECK_FALSE(network.IsCut(network.at(slot).link_index));
    network.Cut(kS1, NodeId{4});
    CHECK(network.IsCut(network.at(slot).link_index));
}

}  // namespace raft::sim::network_test
