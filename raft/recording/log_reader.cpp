// Splits input into lines, parses lines into log events, and groups the events into traces.
#include "raft/recording/log_reader.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "raft/recording/clocks.h"
#include "raft/recording/stamps.h"
#include "raft/sim/cluster/options.h"

namespace raft::recording {

namespace {

constexpr std::size_t kLineKept = 1U << 20U;  // A JSONL line can hold a whole Raft log.
constexpr std::size_t kLineOfSystem = 4096;   // Only this prefix of a system's line is matched.
constexpr std::uint64_t kLineLongest = 64U << 20U;
constexpr std::size_t kLoggedNamesMax = 20'000;
constexpr std::size_t kPassagesMax = 1000;
constexpr std::size_t kGroupsMax = 20;

bool Mentions(std::string_view line, std::string_view text) {
    return line.find(text) != std::string_view::npos;
}

// Returns the kind of connection error, or nullopt if it is local or unrecognized.
std::optional<Says> TroubleIn(std::string_view line) {
    using enum Says;
    constexpr std::pair<std::string_view, Says> kErrors[] = {
        {"refused", kRefused},  {"timeout", kUnheard},       {"EOF", kClosed},
        {"by peer", kClosed},   {"timed out", kUnheard},     {"time limit", kUnheard},
        {"deadline", kUnheard}, {"route to host", kUnheard}, {"no such host", kUnheard}};
    for (const auto& [words, says] : kErrors) {
        if (Mentions(line, words)) return says;
    }
    return std::nullopt;
}

// Docker's files escape the line once more, and hclog's JSON has "term":4 for term=4.
std::string_view Unwrapped(std::string_view line, std::string& room) {
    const bool docker = line.starts_with("{\"log\":");
    const bool hclog = Mentions(line, "@message");
    if (!docker && !hclog) return line;
    room.clear();
    if (docker) line = line.substr(0, line.rfind("\\n\""));
    for (const char c : line) {
        if (hclog && c == ':' && room.ends_with('"')) {
            room.back() = '=';
        } else if (c != '\\') {
            room += c;
        }
    }
    return room;
}

// Returns whether a server logs this repeatedly for as long as a peer is unreachable.
bool IsComplaint(const Remark& remark) {
    return remark.Is(Says::kRefused, Says::kUnheard) && remark.length == 0;
}

// Rotated files overlap, and collectors deliver a line twice.
void DropCopies(std::vector<Remark>& remarks) {
    const auto what = [](const Remark& one) {
        return std::tie(one.at, one.says, one.peer, one.term, one.length);
    };
    std::vector<Remark> once;
    for (const Remark& remark : remarks) {
        auto before = once.rbegin();
        const auto near = [&] {
            return before != once.rend() && before->at == remark.at && before - once.rbegin() < 60;
        };
        while (near() && what(*before) != what(remark)) ++before;
        const bool copy = near() && (!remark.whole_seconds || before->file != remark.file ||
                                     before->line + 1 == remark.line);
        if (!copy) once.push_back(remark);
    }
    remarks = std::move(once);
}

void FindElectionTimeout(std::vector<std::vector<Remark>>& by_server, Recording& recording) {
    Micros set = 0;
    Micros shortest = 0;  // Of the timeouts that expired.
    for (auto& remarks : by_server) {
        for (const Remark& one : remarks) {
            if (one.length < 10 * kMillisecond || one.length > 600 * kSecond) continue;
            if (one.Is(Says::kTimeoutIs)) set = std::max(set, one.length);
            if (one.Is(Says::kTimesOut) && (shortest == 0 || one.length < shortest))
                shortest = one.length;
        }
        std::erase_if(remarks, [](const Remark& one) { return one.Is(Says::kTimeoutIs); });
    }
    if (set == 0) set = shortest < kSecond ? shortest : shortest / kSecond * kSecond;
    recording.timeout_logged = set > 0;
    if (set > 0) recording.election_timeout = set;
}

}  // namespace

void LogReader::BeginFile(std::string name) {
    EndFile();
    files_.push_back(std::move(name));
    file_ = {.first_passage = passages_.size()};
}

void LogReader::EndFile() {
    if (files_.empty()) return;
    if (!file_.unfinished.empty()) ReadLine(file_.unfinished);
    if (file_.backwards >= 3 && 3 * file_.backwards > 2 * file_.forwards) {
        for (; passages_.size() > file_.first_passage; passages_.pop_back())
            kept_ -= passages_.back().remarks.size();
        caveats_.push_back(Fill(_("{file} was left out, since its lines are not in the order of "
                                  "time (tac turns a file round)"),
                                {{"file", files_.back()}}));
    }
    if (file_.problems == 1) caveats_.push_back(file_.first_problem);
    if (file_.problems > 1) {
        caveats_.push_back(Fill(_("{sentence} ({n} lines were left out)"),
                                {{"sentence", file_.first_problem}, {"n", file_.problems}}));
    }
    if (file_.known || file_.problems > 0) return;
    caveats_.push_back(
        Fill(_("{file}: no line about Raft was found in it"), {{"file", files_.back()}}));
}

bool LogReader::Feed(std::string_view bytes) {
    const auto keep = [&](std::string_view part) {
        file_.unfinished += part.substr(0, kLineKept - file_.unfinished.size());
        file_.unfinished_size += part.size();
    };
    for (auto end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
        if (file_.unfinished.empty()) {
            ReadLine(bytes.substr(0, std::min(end, kLineKept)));
        } else {
            keep(bytes.substr(0, end));
            ReadLine(std::exchange(file_.unfinished, {}));
            file_.unfinished_size = 0;
        }
        bytes.remove_prefix(end + 1);
    }
    keep(bytes);
    return file_.unfinished_size < kLineLongest;
}

void LogReader::ReadLine(std::string_view line) {
    file_.line += 1;
    if (line.size() < 12) return;
    // Test output may precede the first JSONL line. Detection is slow, so give up eventually.
    const bool may_be_own = file_.own_form || (!file_.known && file_.line < 100'000);
    if (may_be_own && OwnFormReader::Meant(line)) return ReadOwnLine(line);
    if (!file_.own_form) ReadSystemLine(Unwrapped(line.substr(0, kLineOfSystem), plain_));
}

void LogReader::ReadSystemLine(std::string_view line) {
    patterns_.Match(line, matches_);
    if (matches_.empty()) return;
    file_.known = true;
    const System& system = *matches_[0].system;
    const LineHead head = HeadOf(line, now_);
    Passage& passage = PassageOf(&system, NameOf(head.host), NameOf(head.program),
                                 head.stamp ? std::optional(head.stamp->at) : std::nullopt);
    const Stamp stamp = head.stamp.value_or(Stamp{.zone = passage.zone, .whole_seconds = true});
    passage.zone = stamp.zone;
    // Timestamps of different hosts are not comparable.
    if (head.stamp && passage.host == passages_[file_.first_passage].host) {
        const Micros step = stamp.at - std::exchange(file_.last_at, stamp.at);
        if (step > 0) file_.forwards += 1;
        if (step <= (stamp.whole_seconds ? -kSecond : -20 * kMillisecond)) file_.backwards += 1;
    }
    const NameId group = GroupOf(system, line);
    std::uint64_t said = 0;
    for (const LineMatch& match : matches_) {
        const std::uint64_t kind = std::uint64_t{1} << static_cast<unsigned>(match.row->says);
        if ((std::exchange(said, said | kind) & kind) != 0 && match.row->says != Says::kNames)
            continue;
        const auto says = match.row->says == Says::kTrouble ? TroubleIn(line) : match.row->says;
        const NameId peer = NameOf(match.peer);
        const NameId alias = NameOf(match.alias);
        const NameId label = NameOf(match.label);
        if (peer != 0 && alias != 0 && names_.aliases.size() < kLoggedNamesMax)
            names_.aliases.insert({peer, alias});
        if (peer != 0 && label != 0) names_.labels[peer] = label;
        if (!says || says == Says::kAlias) continue;
        Keep(passage, {{.at = stamp.at,
                        .length = match.length,
                        .term = match.term,
                        .says = *says,
                        .whole_seconds = stamp.whole_seconds},
                       NameOf(match.self),
                       peer,
                       label,
                       group});
    }
}

void LogReader::ReadOwnLine(std::string_view text) {
    // Old JSONL lines cannot be dropped, because later lines are deltas against them.
    OwnLine line = kept_ < kRemarksMax / 4
                       ? own_form_.Read(text)
                       : OwnLine{.problem = _("the logs have become too long; give a shorter run")};
    if (!line.problem.empty()) {
        if (file_.problems++ > 0) return;
        file_.first_problem =
            Fill(_("{file}: line {line}: {sentence}"),
                 {{"file", files_.back()}, {"line", file_.line}, {"sentence", line.problem}});
        return;
    }
    file_.known = file_.own_form = true;
    Passage& passage = PassageOf(&kOwnForm, 0, 0, line.at);
    const Micros by_order =
        passage.stamped ? 0 : static_cast<Micros>(file_.line) * 10 * kMillisecond;
    for (Remark& remark : line.remarks) {
        remark.at = line.at.value_or(by_order);
        const NameId peer = remark.Is(Says::kVotes) ? NameOf(line.vote) : 0;
        Keep(passage, {std::move(remark), NameOf(line.server), peer});
    }
}

NameId LogReader::NameOf(std::string_view text) {
    if (text.empty()) return 0;
    if (const auto known = name_ids_.find(text); known != name_ids_.end()) return known->second;
    // Names are printed, so reject control characters and terminal escape sequences.
    const bool plain = std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
    if (!plain || names_.texts.size() == kLoggedNamesMax) return 0;
    const auto id = static_cast<NameId>(names_.texts.size());
    return name_ids_[names_.texts.emplace_back(text)] = id;
}

NameId LogReader::GroupOf(const System& system, std::string_view line) {
    if (system.group_of != nullptr) return NameOf(system.group_of(line));
    for (const Product& product : system.products) {
        if (!product.mark.empty() && Mentions(line, product.mark)) return NameOf(product.name);
    }
    return 0;
}

// Returns the segment for the next line. A jump back in time starts a new segment, since it means
// that another server's log was concatenated.
Passage& LogReader::PassageOf(const System* system, NameId host, NameId program,
                              std::optional<Micros> at) {
    const bool full = passages_.size() >= kPassagesMax;
    for (std::size_t i = passages_.size(); i-- > file_.first_passage;) {
        Passage& passage = passages_[i];
        if (passage.system != system) continue;
        if (!full && (passage.host != host || passage.program != program)) continue;
        if (at && !passage.stamped) {
            for (NamedRemark& named : passage.remarks) named.remark.at = *at;
            passage.stamped = true;
        }
        const bool back =
            at && !passage.remarks.empty() && *at < passage.remarks.back().remark.at - 2 * kSecond;
        if (!back || full) return passage;
        break;
    }
    const auto file = static_cast<std::uint32_t>(files_.size() - 1);
    return passages_.emplace_back(Passage{system, file, host, program, at.has_value()});
}

void LogReader::Keep(Passage& passage, NamedRemark named) {
    Remark& remark = named.remark;
    auto& remarks = passage.remarks;
    remark.file = passage.file;
    remark.line = file_.line;
    if (!remarks.empty()) remark.at = std::max(remark.at, remarks.back().remark.at);
    // Keep only the first and the last of a run of repeated connection errors.
    for (std::size_t back = 1;
         IsComplaint(remark) && back <= std::min<std::size_t>(remarks.size(), 8); ++back) {
        const auto before = remarks.end() - static_cast<std::ptrdiff_t>(back);
        if (!IsComplaint(before->remark) || remark.at - before->remark.at > 12 * kSecond) break;
        if (before->peer != named.peer || before->remark.says != remark.says) continue;
        remark.repeats = before->remark.repeats + remark.at - before->remark.at + 1;
        if (before->remark.repeats == 0) break;
        remarks.erase(before);
        kept_ -= 1;
        break;
    }
    remarks.push_back(std::move(named));
    if (++kept_ < kRemarksMax) return;
    auto& most = std::ranges::max_element(passages_, {}, [](const Passage& one) {
                     return one.remarks.size();
                 })->remarks;
    const std::size_t oldest = most.size() / 4;
    most.erase(most.begin(), most.begin() + static_cast<std::ptrdiff_t>(oldest));
    kept_ -= oldest;
    forgot_ = true;
}

Recording LogReader::RecordingOf(const System& system, NameId group) const {
    const std::string& name = names_.texts[group];
    const auto named = std::ranges::find(system.products, name, &Product::name);
    const Product& product = named == system.products.end() ? system.products.back() : *named;
    Recording recording{.system = &system,
                        .product = std::string(product.name),
                        .group = product.name == name ? "" : name,
                        .files = files_,
                        .election_timeout = product.election_timeout};
    std::vector<Passage> passages;
    for (const Passage& passage : passages_) {
        if (passage.system != &system) continue;
        if (std::ranges::find(passage.remarks, group, &NamedRemark::group) == passage.remarks.end())
            continue;
        if (passages.empty()) recording.zone = passage.zone;
        recording.stamped &= passage.stamped;
        std::erase_if(passages.emplace_back(passage).remarks,
                      [&](const NamedRemark& one) { return one.group != 0 && one.group != group; });
    }
    auto by_server = FindWriters(std::move(passages), names_, recording);
    FindElectionTimeout(by_server, recording);
    for (std::size_t server = 1; server < by_server.size(); ++server) {
        // JSONL lines are deltas, so keep their order regardless of their timestamps.
        for (std::size_t i = 1; &system == &kOwnForm && i < by_server[server].size(); ++i) {
            by_server[server][i].at =
                std::max(by_server[server][i].at, by_server[server][i - 1].at);
        }
        std::ranges::stable_sort(by_server[server], {}, &Remark::at);
        if (system.read_between_lines == nullptr) continue;
        DropCopies(by_server[server]);
        system.read_between_lines(by_server[server], recording.election_timeout);
    }
    PutOnOneClock(std::move(by_server), recording);
    return recording;
}

Reading LogReader::Finish() {
    EndFile();
    struct Group {
        const System* system = nullptr;
        NameId name = 0;
        std::size_t lines = 0;  // Number of election events.
    };
    std::map<std::pair<std::string_view, NameId>, Group> found;
    for (const Passage& passage : passages_) {
        for (const NamedRemark& named : passage.remarks) {
            if (!IsAboutElection(named.remark.says)) continue;
            Group& group = found[{passage.system->products[0].name, named.group}];
            group = {passage.system, named.group, group.lines + 1};
        }
    }
    std::vector<Group> groups;
    for (const auto& [key, group] : found) {
        // Lines that name no group belong to those that are named.
        if (!groups.empty() && groups.back().system == group.system && groups.back().name == 0)
            groups.pop_back();
        groups.push_back(group);
    }
    std::ranges::stable_sort(groups, std::greater(), &Group::lines);
    if (groups.size() > kGroupsMax) {
        caveats_.push_back(Fill(_("of {n} Raft groups only the {most} most restless are told; pick "
                                  "the lines of another with grep"),
                                {{"n", groups.size()}, {"most", kGroupsMax}}));
        groups.resize(kGroupsMax);
    }
    if (forgot_) {
        caveats_.emplace_back(
            _("the logs say more than is kept, so their beginnings were left out; give them alone "
              "to see those"));
    }
    Reading reading{.caveats = std::move(caveats_)};
    for (const Group& group : groups) {
        Recording recording = RecordingOf(*group.system, group.name);
        if (recording.servers.size() == sim::kServersMax && group.system != &kOwnForm) {
            reading.caveats.emplace_back(
                _("these logs name 99 servers or more, which cannot be one cluster"));
            continue;
        }
        if (!recording.servers.empty()) reading.recordings.push_back(std::move(recording));
    }
    return reading;
}

}  // namespace raft::recording
