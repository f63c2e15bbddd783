// A bounded cache of recent events, their sentences and recently lost messages.
// It is updated as events arrive, so that no frame has to scan the whole history.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <vector>

#include "raft/explain/events/translator.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::explain {

// A status message for the user.
struct Notice {
    LocalizedText text{};  // Empty if there is none.
    Tone tone = Tone::kPlain;
    // True if it reports the result of a user request rather than an event.
    bool is_user_response = false;
    // True once the run has moved on, so that the caption describes the current event instead.
    bool is_outdated = false;
    Micros shown_duration = 0;  // For how much real time of playback it has been shown.
    // True if it may contain a file path, which must not appear in the large caption.
    bool may_contain_path = false;
    std::optional<Micros> at{};  // The time of its event, if it is about one.
};

// One event, formatted for display.
struct EventLine {
    Event event{};            // A copy, because a line can outlast the event in its `RecentEvents`.
    std::string time_text{};  // "412.6 ms"
    std::string sentence{};   // "S3 grants its vote to S1: its log is as up to date."
    Tone tone = Tone::kPlain;
    // Copies of the same message sent to other servers at the same time, collapsed into this line
    // until it is expanded, and a sentence that names their receivers.
    std::vector<EventLine> broadcast_copies{};
    std::string other_receivers_text{};
};

// A message that was lost or dropped at time `at`, kept so that the ring can fade it out.
struct LostMessage {
    MessageEvent message{};
    Micros at = 0;
    EventId event = 0;
};

// The recent events of the current branch, up to the current position. Major and minor events are
// stored separately, so that a flood of minor ones does not evict the major ones.
class RecentEvents {
  public:
    // Limits on the stored major and minor events, which bound memory in a long run.
    static constexpr std::size_t kMaxMajorEvents = 20'000;
    static constexpr std::size_t kMaxMinorEvents = 50'000;
    // The maximum number of lines that `Lines` returns.
    static constexpr std::size_t kLinesMax = 200;
    static constexpr std::size_t kMaxLostMessages = 500;
    // `GoBack` fails if older events are missing and fewer major events than this would remain.
    static constexpr std::size_t kMinMajorEvents = 50;

    // Appends `events`, which are ordered oldest first.
    void Add(const std::vector<Event>& events);
    void Clear();
    // Replaces the content with `events`; `omitted_count` is the number of events before them.
    void Load(const std::vector<Event>& events, std::size_t omitted_count);
    // Rewinds to event `last_event_id`. Returns false and changes nothing if too
    // little would remain; the caller must then call `Load`.
    [[nodiscard]] bool GoBack(EventId last_event_id);

    [[nodiscard]] bool empty() const { return last_event_id_ == 0; }
    // The id of the last event added, or 0.
    [[nodiscard]] EventId last_event_id() const { return last_event_id_; }
    // The stored major events (see `IsMajorEvent`), oldest first.
    [[nodiscard]] const std::deque<Event>& major_events() const { return major_events_; }
    // Returns the event with this id, or null if it is not stored.
    [[nodiscard]] const Event* Find(EventId id) const;
    // Returns the latest major events as sentences, and the minor ones too if `include_minor` is
    // set. Only new events are formatted, unless `translator` has changed since the last call.
    [[nodiscard]] const std::deque<EventLine>& Lines(bool include_minor,
                                                     const Translator& translator = Translator());
    // Returns the number of events, major or minor, before the first line of
    // `Lines(include_minor)`, or 0 if no line is missing.
    [[nodiscard]] std::size_t OmittedEventCount(bool include_minor) const;
    // Oldest first.
    [[nodiscard]] const std::deque<LostMessage>& lost_messages() const { return lost_messages_; }
    // The latest major event, or null.
    [[nodiscard]] const Event* last_major_event() const;

  private:
    // The formatted lines for one level of detail.
    struct LineCache {
        std::deque<EventLine> lines{};
        EventId last_formatted_id = 0;
        Translator translator{};
    };

    std::deque<Event> major_events_{};  // By ascending id.
    std::deque<Event> minor_events_{};  // Minor events, by ascending id.
    // Where `Find` last ended in each deque. Only a hint: any value gives the right result.
    mutable std::size_t major_position_ = 0;
    mutable std::size_t minor_position_ = 0;
    std::deque<LostMessage> lost_messages_{};
    LineCache major_lines_{};
    LineCache all_lines_{};
    EventId last_event_id_ = 0;
    std::size_t omitted_count_ = 0;  // Events before the last `Load`.
    std::size_t added_count_ = 0;    // Events added since.
};

// Returns whether `event` is listed even when details are hidden. This follows the event's
// importance, except that heartbeats lost to a cut link or a crashed receiver are minor: there are
// too many.
[[nodiscard]] bool IsMajorEvent(const Event& event);

}  // namespace raft::explain
