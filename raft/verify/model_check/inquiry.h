// "Can this happen?", from the question to the answer in words: for window, drive and `explore`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/verify/model_check/counterexample.h"
#include "raft/verify/model_check/omissions.h"

namespace raft::sim {

struct Query {
    Cluster cluster{};
    ScriptLines set_up{};              // Done on it first.
    std::string sought = "violation";  // For ReadSought.
    Bounds bounds{};
    std::uint64_t memory = std::uint64_t{256} << 20U;
    bool narrows = false;  // If there are too many states, again with few messages in flight.
    bool cycles = false;   // A cycle without progress is harm, too.
    SearchShard shard{};   // Not together with `narrows`.
};

// Whether a new cluster comes to harm.
[[nodiscard]] Query QueryOfCase(const SearchCase& one, const Rules& broken);
// What stands behind `explore`: a condition, to be reached from here; or "break G2" or "mend G2",
// the small case of that rule, without it or with it.
[[nodiscard]] Query QueryOfText(std::string_view text, const Cluster& here);

class Inquiry {
  public:
    enum class Answer : std::uint8_t {
        kSearching,
        kYes,
        kNo,         // Within the bounds, and with no omissions.
        kUndecided,  // Stopped, out of memory, or not found by a search with omissions.
        kRefused,
    };

    explicit Inquiry(Query query);

    // One piece, as in Explorer::Work.
    Answer Work(std::size_t blocks, const ForEachTask& for_each = nullptr);
    void Cancel();

    [[nodiscard]] const Query& query() const { return query_; }
    [[nodiscard]] Answer answer() const { return answer_; }
    // One sentence: how far it has come, the answer, or why there is none.
    [[nodiscard]] LocalizedText Headline() const;
    // What was searched, and within which bounds.
    [[nodiscard]] std::vector<std::string> SmallPrint(Language language) const;
    [[nodiscard]] const std::optional<Counterexample>& found() const { return found_; }
    // What the cluster has and the search does not model. Complete once the search has ended.
    [[nodiscard]] const std::vector<Omission>& omissions() const { return omissions_; }
    [[nodiscard]] std::uint32_t states() const { return states_; }
    [[nodiscard]] std::uint32_t depth() const { return depth_; }

  private:
    void Conclude(Answer answer, LocalizedText headline);
    void Found(Counterexample example, const LocalizedText& headline);
    void TryCycle();
    void OnEnd();
    void OnExhausted();
    void OnFound();

    Query query_;
    InHand hand_{Cluster()};
    Sought sought_{};
    std::optional<Explorer> explorer_{};
    Answer answer_ = Answer::kSearching;
    LocalizedText headline_{};
    std::optional<Counterexample> found_{};
    std::vector<Omission> omissions_{};
    bool headline_names_omissions_ = false;
    std::size_t waiting_requests_ = 0;  // That the search models.
    std::uint32_t states_ = 0;
    std::uint32_t depth_ = 0;
    std::uint32_t cycles_tried_ = 0;             // From this many states.
    std::optional<std::uint32_t> wide_depth_{};  // How far it came before it narrowed.
};

// "yes", "no", "undecided": for programs.
[[nodiscard]] const char* WordOfAnswer(Inquiry::Answer answer);

}  // namespace raft::sim
