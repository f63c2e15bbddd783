// A Raft server that answers and votes, but never stands for election. See ../README.md.
#include <iostream>
#include <nlohmann/json.hpp>
#include <random>

using nlohmann::json;

struct Server {
    int id = 0;
    std::vector<int> peers;
    std::mt19937 random;
    std::string role = "follower";
    int term = 0, voted_for = 0;  // 0: for nobody.

    json Step(const json& got) {
        json send = json::array();
        if (got.value("term", 0) > term) role = "follower", term = got["term"], voted_for = 0;
        if (got["type"] == "RequestVote") {
            const bool granted =
                got["term"] == term && (voted_for == 0 || got["from"] == voted_for);
            if (granted) voted_for = got["from"];
            send.push_back({{"type", "RequestVoteReply"},
                            {"to", got["from"]},
                            {"term", term},
                            {"voteGranted", granted}});
        } else if (got["type"] == "tick") {
            // Begin here: got["ms"] have passed. Is it time for an election?
        }
        return {{"role", role}, {"term", term}, {"send", send}};
    }
};

int main() {
    Server server;
    for (std::string line; std::getline(std::cin, line);) {
        const json got = json::parse(line);
        if (got["type"] == "start")
            server = {got["id"], got["peers"], std::mt19937(got.value("seed", 0U))};
        std::cout << server.Step(got) << std::endl;
    }
}
