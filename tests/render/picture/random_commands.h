// Random commands, for the tests that draw generated states of a cluster.
#pragma once

#include <array>
#include <random>
#include <string>
#include <vector>

#include "raft/sim/script/script.h"
#include "tests/render/headless.h"

namespace render::views {

// Returns a few commands: faults, requests, snapshots and changes of membership, and then a wait.
inline std::string RandomStep(std::mt19937_64& random, std::uint64_t server_count) {
    const auto server = [&] { return "S" + std::to_string(random() % server_count + 1); };
    const auto client = [&] { return " as C" + std::to_string(random() % 3 + 1); };
    const auto groups = [&](std::size_t group_count) {
        std::vector<std::string> texts(group_count);
        for (std::uint64_t i = 1; i <= server_count; ++i)
            texts[random() % group_count] += " S" + std::to_string(i);
        std::erase(texts, "");
        return texts;
    };
    std::string script;
    for (std::uint64_t count = random() % 3 + 1; count > 0; --count) {
        const std::uint64_t choice = random() % 16;
        if (choice < 3) {
            script += "partition";
            for (const std::string& side : groups(choice == 0 ? 3 : 2))
                script += " {" + side + " }";
        } else if (choice < 7) {
            script += "put x " + std::to_string(count) + " to " + server();
            script += client();
        } else if (choice == 7) {
            script += "get x from " + server();
            script += client();
        } else if (choice == 8) {
            script += "change {" + groups(2).front() + " }";
        } else if (choice == 9) {
            script += "heal";
        } else {
            constexpr std::array kVerbs{"snapshot ", "crash ",  "restart ",
                                        "timeout ",  "remove ", "isolate "};
            script += kVerbs.at(choice - 10) + server();
        }
        script += "\n";
    }
    const std::uint64_t milliseconds_max = random() % 2 == 0 ? 25 : 300;
    return script + "run " + std::to_string(random() % milliseconds_max + 1) + "ms\n";
}

// Like `HeadlessScreen::Play`, but the cluster may reject a command.
inline void TryToPlay(HeadlessScreen& screen, const std::string& script) {
    const auto parsed = raft::sim::ParseScript(script);
    if (const auto* const valid = std::get_if<raft::sim::Script>(&parsed)) {
        for (const auto& line : valid->lines) static_cast<void>(screen.history.Do(line.command));
    }
    screen.Play("run 1us\n");
}

}  // namespace render::views
