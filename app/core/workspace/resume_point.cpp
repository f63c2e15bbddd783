// Takes the point of a run, and converts points to and from JSON.

#include "app/core/workspace/resume_point.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/link.h"
#include "app/core/storage/stored_value.h"
#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/enum_names.h"

namespace app::core {

// ---- Taking a point ----

namespace {

#ifdef __EMSCRIPTEN__  // A browser has only a copy of a file, which a reload discards.
constexpr bool kCanReadFilesAgain = false;
#else
constexpr bool kCanReadFilesAgain = true;
#endif

RunPoint::Kind PointKindOf(const Run& run) {
    if (run.lesson().has_left_page()) return RunPoint::Kind::kSideRun;
    if (run.script().kind == RunKind::kCounterexample) return RunPoint::Kind::kCounterexample;
    if (run.lesson().is_scene()) return RunPoint::Kind::kScene;
    return run.script().kind == RunKind::kSandbox ? RunPoint::Kind::kSandbox
                                                  : RunPoint::Kind::kScript;
}

void NoteScript(const LoadedScript& script, RunPoint& point) {
    const std::string& name = script.path_or_id;
    point.is_file = !script.file_path.empty();
    point.source = point.is_file                    ? script.file_path
                   : name.starts_with(kStoryPrefix) ? std::string(kStoryPrefix)
                                                    : name;
    if (point.is_file ? kCanReadFilesAgain : IsBuiltin(name) || IsAddress(name)) return;
    point.is_too_large = script.source_text.size() > kKeptTextMax;
    if (point.is_too_large) return;
    // A counterexample and the valid part of a damaged file have only their lines.
    point.script_text = !script.source_text.empty()
                            ? script.source_text
                            : raft::Join(script.script.lines, "\n", [](const auto& line) {
                                  return raft::sim::Print(line.command);
                              });
}

}  // namespace

RunPoint PointOf(const OpenRun& open) {
    const Run& run = *open.run;
    const LoadedScript& script = run.script();
    RunPoint point{.kind = PointKindOf(run),
                   .seed = script.seed,
                   .link = open.link,
                   .is_lookup = open.is_lookup,
                   .position = PositionOf(run),
                   .places = open.places};
    const bool is_copy = point.kind == RunPoint::Kind::kSideRun;
    const bool has_script = !IsFreeRun(script.kind) || !script.source_text.empty();
    if (has_script && !is_copy && point.kind != RunPoint::Kind::kScene) NoteScript(script, point);
    if (HasAutosave(open)) {
        point.autosave_id = open.autosave.id;
        point.saved_at_ms = open.autosave.saved_at_ms;
        point.first_autosave_id = open.first_autosave_id;
    }
    if (is_copy || !has_script || HasAutosave(open))
        point.saved_run = SavedRunText(run, SavedPosition::kCursor);
    if (point.saved_run.size() > kKeptTextMax) point.saved_run.clear();
    return point;
}

Result<Autosave> SavedRunAt(const RunPoint& point, const Autosaves& autosaves) {
    Result<Autosave> stored = autosaves.Read(point.autosave_id);
    if (!stored.ok() && point.saved_run.empty()) return stored;
    const raft::MsgId title = point.link.empty() ? kNewClusterTitle : kSharedRunTitle;
    Autosave saved = stored.ok() ? std::move(stored.value())
                                 : Autosave{{.id = point.autosave_id, .origin_title = title}};
    // The first line of an autosave is its record.
    if (!point.saved_run.empty() && saved.record.saved_at_ms <= point.saved_at_ms)
        saved.text = "#\n" + point.saved_run;
    if (point.kind == RunPoint::Kind::kSandbox) saved.record.origin_title = {};
    return saved;
}

// ---- JSON ----

namespace {

using raft::sim::EnumName;

constexpr EnumName<RunPoint::Kind> kKindNames[] = {
    {RunPoint::Kind::kScript, "script"},
    {RunPoint::Kind::kSandbox, "sandbox"},
    {RunPoint::Kind::kSideRun, "side-run"},
    {RunPoint::Kind::kScene, "scene"},
    {RunPoint::Kind::kCounterexample, "counterexample"},
};
// `Screen::kFailure` is no place to return to.
constexpr EnumName<views::Screen> kScreenNames[] = {
    {views::Screen::kRun, "run"},
    {views::Screen::kStart, "start"},
    {views::Screen::kMockExam, "exam"},
    {views::Screen::kTakeaways, "learned"},
    {views::Screen::kRules, "rules"},
    {views::Screen::kScenarios, "scenarios"},
    {views::Screen::kModelChecker, "model-checker"},
    {views::Screen::kExperiments, "experiments"},
    {views::Screen::kStateEditor, "state-editor"},
    {views::Screen::kDiskEditor, "disk-editor"},
};

template <class Enum, std::size_t kCount>
const char* NameIn(const EnumName<Enum> (&rows)[kCount], Enum value) {
    const auto* const row = std::ranges::find(rows, value, &EnumName<Enum>::value);
    return row == std::end(rows) ? "" : row->name;
}

template <class Enum, std::size_t kCount>
std::optional<Enum> ValueIn(const EnumName<Enum> (&rows)[kCount], const StoredValue& stored) {
    const std::string name = stored.Text();
    for (const EnumName<Enum>& row : rows) {
        if (name == row.name) return row.value;
    }
    return std::nullopt;
}

Json JsonOfMoment(const std::optional<Moment>& moment) {
    if (!moment) return nullptr;
    return {{"at-us", moment->at}, {"moves", moment->move_count}};
}

std::optional<Moment> MomentFrom(const StoredValue& stored) {
    if (!stored.json().is_object()) return std::nullopt;
    const auto at = static_cast<raft::sim::Micros>(stored.Member("at-us").Number());
    return Moment{std::max<raft::sim::Micros>(at, 0), stored.Member("moves").Number()};
}

Json JsonOfPlaces(const views::PlaceStack& places) {
    Json json = Json::array();
    for (const views::Place& place : places) {
        json.push_back({{"screen", NameIn(kScreenNames, place.screen)},
                        {"present", place.in_present_mode},
                        {"title-slide", place.shows_title_slide},
                        {"all-panels", place.shows_all_panels}});
    }
    return json;
}

views::PlaceStack PlacesFrom(const StoredValue& stored) {
    views::PlaceStack places;
    for (const StoredValue& place : stored.Elements()) {
        const auto screen = ValueIn(kScreenNames, place.Member("screen"));
        if (!screen) continue;
        places.push_back({.screen = *screen,
                          .in_present_mode = place.Member("present").IsTrue(),
                          .shows_title_slide = place.Member("title-slide").IsTrue(),
                          .shows_all_panels = place.Member("all-panels").IsTrue()});
    }
    if (places.empty()) places.emplace_back();
    return places;
}

Json JsonOfRunPoint(const RunPoint& point) {
    return {{"kind", NameIn(kKindNames, point.kind)},
            {"page", point.position.page},
            {"source", point.source},
            {"file", point.is_file},
            {"script", point.script_text},
            {"too-large", point.is_too_large},
            {"seed", point.seed ? Json(*point.seed) : Json()},
            {"link", point.link},
            {"lookup", point.is_lookup},
            {"choices", point.position.choices},
            {"script-hash", point.position.script_hash},
            {"commands", point.position.commands},
            {"branch", point.position.branch},
            {"end", JsonOfMoment(point.position.end)},
            {"cursor", JsonOfMoment(point.position.cursor)},
            {"saved-run", point.saved_run},
            {"autosave", point.autosave_id},
            {"saved-at-ms", point.saved_at_ms},
            {"first-autosave", point.first_autosave_id},
            {"places", JsonOfPlaces(point.places)}};
}

RunPoint RunPointFrom(const StoredValue& stored) {
    RunPosition position{.page = stored.Member("page").Count(),
                         .script_hash = stored.Member("script-hash").Number(),
                         .commands = stored.Member("commands").Texts(),
                         .branch = stored.Member("branch").Text(),
                         .end = MomentFrom(stored.Member("end")),
                         .cursor = MomentFrom(stored.Member("cursor"))};
    for (const StoredValue& choice : stored.Member("choices").Elements())
        position.choices.push_back(choice.Count());
    return {.kind = ValueIn(kKindNames, stored.Member("kind")).value_or(RunPoint::Kind::kScript),
            .source = stored.Member("source").Text(),
            .is_file = stored.Member("file").IsTrue(),
            .script_text = stored.Member("script").Text(),
            .is_too_large = stored.Member("too-large").IsTrue(),
            .seed = stored.Member("seed").IfNumber<std::uint64_t>(),
            .link = stored.Member("link").Text(),
            .is_lookup = stored.Member("lookup").IsTrue(),
            .position = std::move(position),
            .saved_run = stored.Member("saved-run").Text(),
            .autosave_id = stored.Member("autosave").Number(),
            .saved_at_ms = stored.Member("saved-at-ms").Number(),
            .first_autosave_id = stored.Member("first-autosave").Number(),
            .places = PlacesFrom(stored.Member("places"))};
}

Json JsonOfBounds(const std::optional<raft::verify::Bounds>& bounds) {
    Json json;
    if (!bounds) return json;
    for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs())
        json[spec.name] = *bounds.*spec.field;
    return json;
}

std::optional<raft::verify::Bounds> BoundsFrom(const StoredValue& stored) {
    if (!stored.json().is_object()) return std::nullopt;
    raft::verify::Bounds bounds;
    for (const raft::verify::BoundSpec& spec : raft::verify::BoundSpecs()) {
        const auto limit = stored.Member(spec.name).IfNumber<std::uint32_t>();
        bounds.*spec.field = std::min(limit.value_or(bounds.*spec.field), raft::verify::kNoBound);
    }
    return bounds;
}

}  // namespace

std::string TextOf(const RunPoint& point) {
    return ToJsonLine(JsonOfRunPoint(point));
}

std::string TextOf(const ResumePoint& point) {
    Json runs = Json::array();
    for (const RunPoint& run : point.runs) runs.push_back(JsonOfRunPoint(run));
    return ToJsonLine({{"runs", std::move(runs)},
                       {"scenario-query", point.scenario_query},
                       {"experiment", point.experiment_arguments},
                       {"changed-rules", raft::sim::BugNames(point.changed_rules.List(), ",")},
                       {"question", point.model_checker.question},
                       {"bounds", JsonOfBounds(point.model_checker.bounds)},
                       {"exam-page", point.exam_page ? Json(*point.exam_page) : Json()},
                       {"link-look", point.link_look}});
}

RunPoint ParseRunPoint(std::string_view text) {
    const Json json = Json::parse(text, nullptr, false);
    return RunPointFrom(StoredValue(&json));
}

ResumePoint ParseResumePoint(std::string_view text) {
    const Json json = Json::parse(text, nullptr, false);
    const StoredValue stored(&json);
    ResumePoint point{
        .scenario_query = stored.Member("scenario-query").Text(),
        .experiment_arguments = stored.Member("experiment").Text(),
        .model_checker = {stored.Member("question").Text(), BoundsFrom(stored.Member("bounds"))},
        .exam_page = stored.Member("exam-page").IfNumber<std::size_t>(),
        .link_look = stored.Member("link-look").Text()};
    for (const StoredValue& run : stored.Member("runs").Elements())
        point.runs.push_back(RunPointFrom(run));
    if (!point.runs.empty() && point.runs.front().needs_run_below()) return {};
    const std::string rules = stored.Member("changed-rules").Text();
    for (const std::string_view name : raft::SplitAt(rules, ',')) {
        if (const auto bug = raft::sim::BugNamed(name))
            raft::sim::ChooseBug(point.changed_rules, *bug);
    }
    return point;
}

}  // namespace app::core
