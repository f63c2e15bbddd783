// Merges the work in memory with the store's, limits it, and saves it in the background.

#include "app/session/workspace/recent_work.h"

#include <algorithm>
#include <chrono>

#include "app/session/scripts/link.h"

namespace app::session {

constexpr std::size_t kClosedWorkMax = 50;

void RecentWork::UseStore(const std::string& last_path) {
    if (!last_path.empty()) store_.emplace(last_path);
}

void RecentWork::AddEarlier(WorkRecord record) {
    if (earlier_records_.size() < kClosedWorkMax) earlier_records_.push_back(std::move(record));
}

// ---- Work in memory ----

Work& RecentWork::Add(std::unique_ptr<Work> work) {
    if (Find(work->id()) != nullptr) Finish();  // The older version may be being written.
    Work* added = Find(work->id());
    if (added == nullptr) {
        added = works_.emplace_back(std::move(work)).get();
    } else {
        work->SetOrigin(added->origin_id());
        *added = std::move(*work);
    }
    MarkUsed(*added);
    return *added;
}

std::uint64_t RecentWork::NextTimeMs() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    clock_ms_ =
        std::max(clock_ms_ + 1, static_cast<std::uint64_t>(now / std::chrono::milliseconds(1)));
    return clock_ms_;
}

void RecentWork::MarkUsed(Work& work) {
    work.MarkUsed(NextTimeMs());
    const auto found = std::ranges::find(works_, &work, &std::unique_ptr<Work>::get);
    std::rotate(works_.begin(), found, found + 1);
}

void RecentWork::Trim(const std::vector<Work*>& open) {
    constexpr std::size_t kBytesMax = std::size_t{256} << 20U;
    const auto bytes_of = [](const Work* work) { return work->run().history().retained_bytes(); };
    std::vector<Work*> closed;  // The oldest first.
    std::vector<Work*> dropped;
    for (const auto& work : works_) {
        if (std::ranges::count(open, work.get()) > 0) continue;
        const bool is_from_scene = work->run().document().starts_from_cluster_copy();
        const bool has_content =
            is_from_scene ? work->effort() != Effort::kNone : work->is_storable();
        std::vector<Work*>& list = has_content ? closed : dropped;
        list.insert(list.begin(), work.get());
    }
    if (!closed.empty()) closed.pop_back();  // The previous run always stays.
    std::size_t bytes = 0;
    for (const Work* const work : closed) bytes += bytes_of(work);
    while (bytes > kBytesMax || closed.size() >= kClosedWorkMax) {
        const auto work = bytes > kBytesMax ? std::ranges::max_element(closed, {}, bytes_of)
                                            : std::ranges::min_element(closed, {}, &Work::effort);
        bytes -= bytes_of(*work);
        dropped.push_back(*work);
        closed.erase(work);
    }
    for (const Work* const work : dropped) {
        if (work->needs_autosave() || std::ranges::count(pending_, work, &PendingWrite::work) > 0)
            Flush();
        // While saving fails, memory is the only place that has it.
        if (store_ && work->needs_autosave() && work->effort() != Effort::kNone) continue;
        works_.erase(std::ranges::find(works_, work, &std::unique_ptr<Work>::get));
    }
}

Work* RecentWork::Find(WorkId id) const {
    const auto found = std::ranges::find(works_, id, &Work::id);
    return found == works_.end() ? nullptr : found->get();
}

Work* RecentWork::FindIf(bool (*is_wanted)(const Work&)) const {
    for (const auto& work : works_) {
        if (is_wanted(*work) && FindCurrent(work->id()) != nullptr) return work.get();
    }
    return nullptr;
}

Work* RecentWork::FindCurrent(WorkId id) const {
    Work* const work = Find(id);
    const auto stored = work != nullptr && store_ ? store_->Find(id) : std::nullopt;
    return stored && work->IsSupersededBy(*stored) ? nullptr : work;
}

// ---- All work ----

std::vector<WorkRecord> RecentWork::List() const {
    std::vector<WorkRecord> records = store_ ? store_->List() : std::vector<WorkRecord>();
    for (const auto& work : works_) {
        const auto stored = std::ranges::find(records, work->id(), &WorkRecord::id);
        if (stored != records.end()) {
            if (work->is_storable() && !work->IsSupersededBy(*stored)) *stored = work->Record();
        } else if (work->is_storable() || work->effort() != Effort::kNone ||
                   RecordKindOf(work->run()) == WorkRecord::Kind::kOwnLecture) {
            records.push_back(work->Record());
        }
    }
    std::ranges::sort(records, std::greater(), &WorkRecord::used_at_ms);
    return records;
}

std::vector<WorkId> RecentWork::ids() const {
    std::vector<WorkId> ids;
    for (const auto& work : works_) {
        if (work->is_storable()) ids.push_back(work->id());
    }
    for (const WorkRecord& record : earlier_records_) {
        if (std::ranges::count(ids, record.id) == 0) ids.push_back(record.id);
    }
    return ids;
}

WorkId RecentWork::FindBySource(const std::function<bool(std::string_view)>& is_wanted) const {
    for (const auto& work : works_) {
        const Run& run = work->run();
        if (!run.lesson().has_origin() && !run.document().starts_from_cluster_copy() &&
            is_wanted(SourceOf(run.script())))
            return work->id();
    }
    for (const WorkRecord& record : earlier_records_) {
        if (is_wanted(record.source) && Find(record.id) == nullptr) return record.id;
    }
    return 0;
}

// ---- Autosave ----

void RecentWork::RestoreLostAutosaves() {
    if (!store_ || std::ranges::none_of(works_, &Work::depends_on_autosave)) return;
    Finish();
    for (const auto& work : works_) {
        if (!work->depends_on_autosave()) continue;
        const std::optional<WorkRecord> stored = store_->Find(work->id());
        if (!work->HasLostAutosave(stored)) continue;
        // Evicted work must not be the next to go, but a copy must not pass for the newer version.
        if (!stored) work->MarkUsed(NextTimeMs());
        // One that is only out of reach may return, and must not pass for another window's then.
        if (stored) work->ForgetAutosave();
        pending_.push_back({.work = work.get(), .result = store_->Write(work->BeginAutosave())});
    }
    Finish();
}

void RecentWork::BeginSave() {
    if (!store_) return;
    RestoreLostAutosaves();
    if (works_.front()->needs_autosave()) MarkUsed(*works_.front());  // It is on screen.
    const auto last = std::ranges::find_if(works_, &Work::is_storable);
    // The oldest first, so that the store has a run before it has the one that replaced it.
    for (auto work = works_.rbegin(); work != works_.rend(); ++work) {
        if (!(*work)->needs_autosave()) continue;
        pending_.push_back({work->get(), (*work)->BeginAutosave()});
        pending_.back().write.is_last = *work == *last;
    }
    if (pending_.empty()) return;
    background_save_.Begin([this]() -> Result<Done> {
        Result<Done> result = Done{};
        // After Start over, a script's autosave has the old actions until their own is written.
        std::vector<std::uint64_t> failed_text_hashes;
        for (PendingWrite& pending : pending_) {
            const std::uint64_t text_hash = pending.write.record.text_hash;
            if (std::ranges::count(failed_text_hashes, text_hash) > 0) continue;
            pending.result = store_->Write(std::move(pending.write));
            if (pending.result.ok()) continue;
            failed_text_hashes.push_back(text_hash);
            result = Error{pending.result.error()};
        }
        return result;
    });
}

void RecentWork::Finish() {
    background_save_.Finish();
    for (const PendingWrite& pending : std::exchange(pending_, {})) {
        const WorkId old_id = pending.work->id();
        pending.work->EndAutosave(pending.result);
        if (pending.work->id() == old_id) continue;
        for (const auto& work : works_) {
            if (work->origin_id() == old_id) work->SetOrigin(pending.work->id());
        }
        conflict_ = raft::FormatText(
            _("\"{title}\" was also changed in another window. Both versions are in Menu > Recent "
              "work."),
            {{"title", pending.work->run().script().title}});
    }
}

void RecentWork::SaveIfDue(raft::Micros elapsed) {
    if (!background_save_.Due(elapsed)) return;
    Finish();
    BeginSave();
}

void RecentWork::Flush() {
    Finish();
    BeginSave();
    Finish();
}

bool RecentWork::has_unsaved_changes() const {
    return store_ && (!pending_.empty() || std::ranges::any_of(works_, &Work::needs_autosave));
}

raft::LocalizedText RecentWork::save_error() const {
    if (store_) return background_save_.last_error();
    return _("cannot save: neither HOME nor XDG_STATE_HOME is set to a folder");
}

}  // namespace app::session
