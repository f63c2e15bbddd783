// Reads the English texts of a summary, and finds what they name in the states of the run.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/types/print.h"
#include "tests/raft/explain/why_not_probes.h"

namespace raft::explain::summary_truth_test {

using why_not_test::Ids;
using why_not_test::IsQuorum;
using why_not_test::Where;

// Reads "S1", "S1, S2 and S4" or "S1 to S4". Returns nothing for any other text.
inline Ids ServersNamed(std::string_view text) {
    Ids ids;
    bool is_range = false;
    for (const std::string_view word : SplitWords(text)) {
        if (word == "and" || word == "to") {
            is_range = word == "to" && !ids.empty();
            continue;
        }
        if (word.size() < 2 || word[0] != 'S' ||
            word.find_first_not_of("0123456789,", 1) != word.npos)
            return {};
        const auto number = static_cast<std::uint32_t>(std::stoul(std::string(word.substr(1))));
        for (auto n = is_range ? Number(ids.back()) + 1 : number; n <= number; ++n)
            ids.push_back(NodeId{n});
        is_range = false;
    }
    return ids;
}

// Consecutive entries of a log, and the term of the last.
struct Stretch {
    Index first = 0;
    Index last = 0;
    Term term = 0;
};

inline const Log& CommittedIn(const Cluster& state) {
    return state.simulation().safety_monitor.committed_log();
}

// Returns the entry, even if it is in a snapshot; or null.
inline const Entry* EntryAt(const Cluster& state, NodeId id, Index index) {
    const Log& own = state.server(id).node().log();
    const Log& log = index < own.first_index() ? CommittedIn(state) : own;
    return index >= log.first_index() && index <= log.last_index() ? &log.At(index) : nullptr;
}

inline bool Holds(const Cluster& state, NodeId id, const Stretch& entries) {
    const Entry* const entry = EntryAt(state, id, entries.last);
    return entry != nullptr && entry->term == entries.term;
}

inline bool IsNameOf(std::string_view name, const Entry& entry) {
    if (entry.is_noop())
        return name == "a no-op" || name == "the no-op of term " + std::to_string(entry.term);
    if (const Configuration* const configuration = entry.configuration())
        return name == (configuration->joint() ? "the joint configuration" : "the configuration");
    if (const OpenSession* const session = entry.open_session())
        return name == PrintClient(session->client) + "'s registration";
    return name == PrintEntryContent(entry);
}

// Returns what "x=1 and y=2", "entries 3 to 5" or "3 entries" can mean in the log of `id`.
inline std::vector<Stretch> StretchesNamed(std::string text, const Cluster& state, NodeId id) {
    if (!state.Has(id)) return {};  // A server can be added during the run.
    for (std::size_t at = 0; (at = text.rfind(" (")) != text.npos;) {
        if (text.find(')', at) == text.npos) return {};
        text.erase(at, text.find(')', at) + 1 - at);
    }
    const std::string list = ReplaceAll(ReplaceAll(text, " and ", "|"), ", ", "|");
    const auto names = SplitAt(list, '|');
    const bool has_numbers = text.starts_with("entr") || text.ends_with(" entries");
    const Index end = state.server(id).node().log().last_index();
    std::vector<Stretch> found;
    for (Index first = 1; first <= end; ++first) {
        for (Index last = first; last <= end; ++last) {
            const Entry* const entry = EntryAt(state, id, last);
            const Index count = last - first + 1;
            if (entry == nullptr ||
                (!has_numbers && (count > names.size() || !IsNameOf(names[count - 1], *entry))))
                break;
            const std::string range =
                count == 1 ? "entry " + std::to_string(first)
                           : "entries " + std::to_string(first) + " to " + std::to_string(last);
            if (has_numbers ? text == range || text == std::to_string(count) + " entries"
                            : count == names.size())
                found.push_back({first, last, entry->term});
        }
    }
    return found;
}

// A sentence, a title or a label, and the state that it may be about.
struct Scene {
    std::span<const Cluster> run;  // After each input, with the input's events.
    std::size_t start = 0;         // The state before the summary's step.
    std::size_t at = 0;
    // Of its placeholders, and of those of the earlier sentences of the step.
    std::map<std::string, std::string> values{};
    // The entries that the step's true sentences have named so far.
    std::vector<Stretch>* named = nullptr;

    [[nodiscard]] const Cluster& now() const { return run[at]; }
    [[nodiscard]] const Cluster& before() const { return run[at - (at > 0 ? 1 : 0)]; }
    [[nodiscard]] std::uint64_t Number(const char* name) const {
        return std::stoull(values.at(name));
    }
    [[nodiscard]] Ids Servers(const char* name = "servers") const {
        return ServersNamed(values.at(name));
    }
    [[nodiscard]] NodeId a() const { return Servers("a").at(0); }
    [[nodiscard]] const Node& Of(NodeId id) const { return now().server(id).node(); }
    [[nodiscard]] const Node& Old(NodeId id) const { return before().server(id).node(); }
    [[nodiscard]] const Node& A() const { return Of(a()); }
    [[nodiscard]] bool Leads(NodeId id) const {
        return now().server(id).up() && Of(id).role() == Role::kLeader;
    }
    [[nodiscard]] Ids Holders(const Stretch& entries) const {
        return Where(now(), [&](NodeId id) { return Holds(now(), id, entries); });
    }
    [[nodiscard]] bool Each(const std::function<bool(NodeId)>& test) const {
        return std::ranges::all_of(Servers(), test);
    }
    // Whether `test` holds now, or did in a state from `first` on.
    [[nodiscard]] bool Once(const std::function<bool(const Scene&)>& test,
                            std::size_t first = 1) const {
        Scene then = *this;
        while (then.at >= first && !test(then)) then.at -= 1;
        return then.at >= first;
    }
    // Whether `test` has held after an input of the step. What a step says has happened needs that.
    [[nodiscard]] bool InStep(const std::function<bool(const Scene&)>& test) const {
        return Once(test, start + 1);
    }
    // Whether `test` has held for each of {servers}, and for one of them within the step.
    [[nodiscard]] bool EachDid(const std::function<bool(const Scene&, NodeId)>& test) const {
        const auto did = [&](NodeId id, std::size_t first) {
            return Once([&](const Scene& then) { return test(then, id); }, first);
        };
        return !Each([&](NodeId id) { return !did(id, start + 1); }) &&
               Each([&](NodeId id) { return did(id, 1); });
    }
    // Whether {entries} names entries of `id` in `state` that pass `test`.
    [[nodiscard]] bool EntriesIn(const Cluster& state, NodeId id,
                                 const std::function<bool(const Stretch&)>& test) const {
        const std::size_t count = named->size();
        std::ranges::copy_if(StretchesNamed(values.at("entries"), state, id),
                             std::back_inserter(*named), test);
        return named->size() > count;
    }
    [[nodiscard]] bool Entries(const std::function<bool(const Stretch&)>& test) const {
        return EntriesIn(now(), a(), test);
    }
    // Whether this input has such an event of `id`, or of {a} and {client}, that passes `test`.
    template <class Body, class Test>
    [[nodiscard]] bool Noted(NodeId id, Test test) const {
        for (const Event& event : now().events()) {
            const Body* const body = NodeEventAs<Body>(event);
            if (body != nullptr && event.server == id && test(*body)) return true;
        }
        return false;
    }
    [[nodiscard]] bool Handled(RequestStep step,
                               const std::function<bool(const RequestEvent&)>& test) const {
        return std::ranges::any_of(now().events(), [&](const Event& event) {
            const auto* const request = std::get_if<RequestEvent>(&event.body);
            return request != nullptr && request->step == step && event.server == a() &&
                   PrintClient(request->client) == values.at("client") && test(*request);
        });
    }
    // Whether such a message has been delivered by now.
    template <class Body, class Test>
    [[nodiscard]] bool Got(NodeId from, NodeId to, Test test) const {
        for (const Cluster& state : run.first(at + 1)) {
            for (const Event& event : state.events()) {
                const auto* const sent = std::get_if<MessageEvent>(&event.body);
                if (sent == nullptr || sent->fate != MessageFate::kDelivered) continue;
                const Message& message = sent->message;
                const auto* const body = std::get_if<Body>(&message.body);
                if (body != nullptr && message.from == from && message.to == to && test(*body))
                    return true;
            }
        }
        return false;
    }
};

}  // namespace raft::explain::summary_truth_test
