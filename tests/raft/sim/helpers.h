// Helpers for simulator tests: running commands given as text, and querying events.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/script/script.h"
#include "tests/translation_checks.h"

namespace raft::sim {

constexpr NodeId kS1{1};
constexpr NodeId kS2{2};
constexpr NodeId kS3{3};
constexpr NodeId kS4{4};
constexpr NodeId kS5{5};

// Runs one command and returns its status. Fails the test if `line` does not parse, or if an error
// message is not correctly translated.
inline Status Try(Cluster& cluster, std::string_view line) {
    const auto parsed = ParseLine(line, {static_cast<std::uint32_t>(cluster.servers().size())});
    REQUIRE(parsed.has_value());
    const auto* const error = std::get_if<SyntaxError>(&*parsed);
    REQUIRE_MESSAGE(error == nullptr, line);
    Status status = cluster.Do(std::get<Command>(*parsed));
    if (!status.ok()) CheckChinese(status.error());
    return status;
}

// Runs commands that must all succeed.
inline void Do(Cluster& cluster, const std::vector<std::string_view>& lines) {
    for (const std::string_view line : lines) {
        const Status status = Try(cluster, line);
        const std::string error = status.error().english();
        CHECK_MESSAGE(error.empty(), line << ": " << error);
    }
}

// Like `Do`, for commands separated by semicolons: "crash S1; run 1s".
inline void DoAll(Cluster& cluster, std::string_view script) {
    for (std::size_t from = 0; from < script.size();) {
        const std::size_t end = std::min(script.find("; ", from), script.size());
        Do(cluster, {script.substr(from, end - from)});
        from = end + 2;
    }
}

// Runs one command and returns its English error message, or "" if it succeeds.
inline std::string ErrorFrom(Cluster& cluster, std::string_view line) {
    const Status status = Try(cluster, line);
    return status.error().english();
}

// Returns all events of type `Body`, in order.
template <class Body>
std::vector<Body> All(const Cluster& cluster) {
    std::vector<Body> found;
    for (const Event& event : cluster.events()) {
        if (const auto* body = std::get_if<Body>(&event.body)) found.push_back(*body);
    }
    return found;
}

// Returns all events of type `Noted` that a `Node` emitted, in order.
template <class Noted>
std::vector<Noted> AllNodeEvents(const Cluster& cluster) {
    std::vector<Noted> found;
    for (const raft::NodeEvent& event : All<raft::NodeEvent>(cluster)) {
        if (const auto* noted = std::get_if<Noted>(&event)) found.push_back(*noted);
    }
    return found;
}

// Counts the messages with the given fate.
inline std::size_t Count(const Cluster& cluster, MessageFate fate) {
    std::size_t count = 0;
    for (const MessageEvent& event : All<MessageEvent>(cluster)) {
        if (event.fate == fate) ++count;
    }
    return count;
}

// Serializes a run for comparison: every event with its time and cause, and every server's state.
inline std::string Trace(const Cluster& cluster) {
    std::string text;
    for (const Event& event : cluster.events()) {
        text += std::to_string(event.id) + " " + std::to_string(event.cause) + " " +
                std::to_string(event.at) + " " + std::to_string(event.body.index());
        if (const auto* message = std::get_if<MessageEvent>(&event.body)) {
            text += " #" + std::to_string(message->id) + " " +
                    std::to_string(message->due_at.value_or(-1));
        }
        if (const auto* noted = std::get_if<raft::NodeEvent>(&event.body)) {
            text += " " + std::to_string(noted->index());
        }
        text += "\n";
    }
    for (const Server& server : cluster.servers()) {
        const Node& node = server.node();
        text += PrintServer(server.id()) + " " + std::to_string(node.current_term()) + " " +
                std::to_string(node.log().last_index()) + " " +
                std::to_string(node.commit_index()) + " " +
                std::to_string(static_cast<int>(node.role())) + "\n";
    }
    return text + std::to_string(cluster.now());
}

// Returns a cluster with manual clocks and manual message delivery.
inline Cluster ManualCluster(std::uint32_t voters) {
    ClusterOptions options = ExtendedOptions();
    options.clock_mode = DriveMode::kManual;
    options.delivery_mode = DriveMode::kManual;
    return Cluster({.voter_count = voters, .learner_count = 0, .spare_count = 0}, 1, options);
}

}  // namespace raft::sim
