// Reads a figure's settings from its script, and places its notes, arrows, boxes, braces and
// groups.
#include "render/picture/parts/annotations.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <variant>

#include "raft/base/text.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/script/display_settings.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/symbols.h"
#include "render/picture/picture.h"
#include "render/widgets/icons.h"

namespace render::views {

// ---- Settings ----

static void ApplyHide(const raft::sim::Hide& hide, FigureSettings& settings,
                      bool& shows_footnotes) {
    using enum raft::sim::Hide::What;
    for (const raft::NodeId id : hide.targets.servers) settings.hidden_servers.push_back(id);
    if (hide.targets.message_filter)
        settings.hidden_messages.push_back(*hide.targets.message_filter);
    if (hide.category == kCommands) settings.hides_commands = true;
    if (hide.category == kFootnotes) shows_footnotes = false;
    if (hide.category != kNone) return;
    settings.hidden_servers.clear();
    settings.hidden_messages.clear();
    settings.hides_commands = false;
    shows_footnotes = true;
}

FigureSettings FigureSettingsOf(const raft::sim::Script& script, raft::Language language,
                                std::size_t line_count) {
    using raft::sim::RpcField;
    FigureSettings settings;
    for (int field = 0; field <= static_cast<int>(RpcField::kLastIncludedTerm); ++field)
        settings.message_fields.push_back(static_cast<RpcField>(field));
    bool shows_footnotes = true;
    std::vector<raft::LocalizedText> names;
    std::size_t server_count = raft::sim::kServersMax;  // From which a series of names continues.
    for (const auto* const line : raft::sim::LinesInForce(script, line_count)) {
        const raft::sim::Command& command = line->command;
        if (const auto* cluster = command.As<raft::sim::MakeCluster>()) {
            server_count = cluster->initial_membership.server_count();
        } else if (const auto* given = command.As<raft::sim::SetInitialState>()) {
            settings.given_log_length = std::max(settings.given_log_length, given->log.size());
        } else if (const auto* trace = command.As<raft::sim::BeginTrace>()) {
            server_count = raft::sim::kServersMax;
            names = std::vector<raft::LocalizedText>(trace->server_names.begin(),
                                                     trace->server_names.end());
        } else if (const auto* name = command.As<raft::sim::NameServer>()) {
            name->StoreIn(names);
        } else if (const auto* hide = command.As<raft::sim::Hide>()) {
            ApplyHide(*hide, settings, shows_footnotes);
        } else if (const auto* select_fields = command.As<raft::sim::SelectFields>()) {
            settings.message_fields = select_fields->fields;
            settings.has_explicit_fields = true;
        } else if (const auto* footnote = command.As<raft::sim::Footnote>()) {
            const auto insert_position = std::ranges::upper_bound(settings.footnotes, footnote->at,
                                                                  {}, &raft::sim::Footnote::at);
            settings.footnotes.insert(insert_position, *footnote);
        }
    }
    settings.server_names = raft::sim::ServerNamesIn(language, names, server_count);
    std::ranges::sort(settings.hidden_servers);
    if (!shows_footnotes) settings.footnotes.clear();
    return settings;
}

static bool FilterCovers(const raft::sim::MessageFilter& filter,
                         const raft::sim::MessageFilter& message) {
    return filter.type == message.type && (!filter.from || filter.from == message.from) &&
           (!filter.to || filter.to == message.to);
}

const FigureSettings& SettingsOf(const PictureView& view) {
    static const FigureSettings default_settings = FigureSettingsOf({}, raft::Language::kEnglish);
    return view.style.settings != nullptr ? *view.style.settings : default_settings;
}

bool IsHidden(const PictureView& view, raft::NodeId server) {
    return raft::Contains(SettingsOf(view).hidden_servers, server);
}

bool IsHidden(const PictureView& view, raft::MessageType type, raft::NodeId from, raft::NodeId to) {
    return IsHidden(view, from) || IsHidden(view, to) ||
           std::ranges::any_of(SettingsOf(view).hidden_messages, [&](const auto& filter) {
               return FilterCovers(filter, {type, from, to});
           });
}

bool IsHidden(const PictureView& view, const raft::Message& message) {
    return IsHidden(view, raft::TypeOf(message), message.from, message.to);
}

std::vector<Slot> ShownSlots(const PictureView& view) {
    std::vector<Slot> slots;
    for (Slot slot = 0; slot < view.cluster.servers().size(); ++slot) {
        if (!IsHidden(view, NodeAt(slot))) slots.push_back(slot);
    }
    return slots;
}

// ---- RPC fields ----

bool OmitsField(const PictureView& view, raft::sim::RpcField field) {
    const FigureSettings& settings = SettingsOf(view);
    return settings.has_explicit_fields && std::ranges::count(settings.message_fields, field) == 0;
}

// Returns "[4:x=1, 4:y=2]", or "[4, 4]" without commands. The middle of a long list is elided.
static std::string EntryListText(const raft::Entries& entries, bool with_commands) {
    const std::size_t max_entries = with_commands ? 3 : 8;
    std::string text;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (i > 0) text += ", ";
        if (entries.size() > max_entries && i + 1 == max_entries - 1) {
            text += "…, ";
            i = entries.size() - 1;
        }
        text += with_commands ? raft::sim::PrintEntry(entries[i]) : std::to_string(entries[i].term);
    }
    return "[" + text + "]";
}

std::vector<std::string> RpcFieldTexts(const raft::Message& message,
                                       const FigureSettings& settings) {
    using enum raft::sim::RpcField;
    std::map<raft::sim::RpcField, std::string> values;
    const auto set_number = [&](raft::sim::RpcField field, std::uint64_t value) {
        values[field] = std::to_string(value);
    };
    const auto set_flag = [&](raft::sim::RpcField field, bool value) {
        values[field] = value ? "true" : "false";
    };
    set_number(kTerm, message.term);
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        set_number(kPrevLogIndex, append->prev_log.index);
        set_number(kPrevLogTerm, append->prev_log.term);
        values[kEntries] = EntryListText(append->entries, !settings.hides_commands);
        set_number(kLeaderCommit, append->leader_commit);
    } else if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) {
        set_flag(kSuccess, reply->success);
        if (reply->success) set_number(kMatchIndex, reply->match_index);
        if (reply->conflict_index > 0) set_number(kConflictTerm, reply->conflict_term);
        if (reply->conflict_index > 0) set_number(kConflictIndex, reply->conflict_index);
    } else if (const auto* request = std::get_if<raft::RequestVote>(&message.body)) {
        set_number(kLastLogIndex, request->last_log.index);
        set_number(kLastLogTerm, request->last_log.term);
    } else if (const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body)) {
        set_flag(kVoteGranted, vote->vote_granted);
    } else if (const auto* chunk = std::get_if<raft::InstallSnapshot>(&message.body)) {
        set_number(kLastIncludedIndex, chunk->last_included.index);
        set_number(kLastIncludedTerm, chunk->last_included.term);
        set_number(kOffset, chunk->offset);
        set_flag(kDone, chunk->done);
    } else if (const auto* receipt = std::get_if<raft::InstallSnapshotReply>(&message.body)) {
        set_flag(kDone, receipt->done);
    }
    std::vector<std::string> texts;
    for (const raft::sim::RpcField field : settings.message_fields) {
        if (values.contains(field)) texts.push_back(NameOf(field) + ("=" + values[field]));
    }
    return texts;
}

// ---- Annotations ----

namespace {

using raft::sim::Annotation;
using raft::sim::ScreenTargets;

constexpr float kBraceDepth = 7;
constexpr float kNoteWidthMax = 140;
constexpr float kSideTextWidthMax = 80;
constexpr float kRowLabelGap = 5;
constexpr float kRowBraceGap = 3;     // In addition, after a brace that joins rows.
constexpr float kRowArrowWidth = 18;  // Of an arrow from the end of one log to that of another.
constexpr float kLoopRadius = 6;      // Of an arrow from a server to itself.
constexpr float kGroupOpacity = 0.11F;
constexpr float kGroupStrokeWeight = 1.4F;  // In normal strokes.
constexpr float kLogEndGap = 2;      // Between the end of a log and a line or an arrow after it.
constexpr float kNoteClearance = 2;  // Around a text with a leader line (a line to its target).

// "entries 1 to 3 on S1 and S2"
raft::LocalizedText TargetsInWords(const ScreenTargets& targets) {
    std::vector<raft::LocalizedText> items;
    for (const raft::NodeId server : targets.servers) items.emplace_back(raft::PrintServer(server));
    for (const raft::ClientId client : targets.clients)
        items.emplace_back(raft::PrintClient(client));
    std::map<std::pair<raft::Index, raft::Index>, std::vector<raft::LocalizedText>>
        servers_by_range;
    for (auto entry = targets.entries.begin(); entry != targets.entries.end();) {
        const auto [server, first] = *entry;
        raft::Index last = first;
        while (++entry != targets.entries.end() && entry->server == server &&
               entry->index == last + 1)
            last += 1;
        servers_by_range[{first, last}].emplace_back(raft::PrintServer(server));
    }
    for (const auto& [range, servers] : servers_by_range) {
        items.push_back(raft::FormatText(range.first == range.second
                                             ? _("entry {first} on {servers}")
                                             : _("entries {first} to {last} on {servers}"),
                                         {{"first", range.first},
                                          {"last", range.second},
                                          {"servers", raft::explain::JoinWithAnd(servers)}}));
    }
    if (targets.message_filter)
        items.emplace_back(raft::ReplaceAll(PrintFilter(*targets.message_filter), "->", "→"));
    return raft::explain::JoinWithAnd(items);
}

// A panel that its view has drawn, or is drawing.
struct Panel {
    const PanelRequest& request;
    const PanelReport& report;
};

// Returns the anchors of `targets`, or none if one is missing. If several messages match, uses the
// last.
std::vector<const Anchor*> AnchorsOf(const ScreenTargets& targets, const Panel& panel) {
    std::vector<const Anchor*> anchors;
    const auto find = [&](const auto& matches) {
        const auto anchor =
            std::find_if(panel.report.anchors.rbegin(), panel.report.anchors.rend(),
                         [&](const Anchor& candidate) { return matches(candidate.target); });
        anchors.push_back(anchor == panel.report.anchors.rend() ? nullptr : &*anchor);
    };
    for (const raft::NodeId id : targets.servers)
        find([&](const auto& candidate) {
            return !candidate.servers.empty() && candidate.servers[0] == id;
        });
    // A box can hold thousands of entries.
    std::map<std::pair<raft::NodeId, raft::Index>, const Anchor*> by_entry;
    for (const Anchor& anchor : panel.report.anchors) {
        const auto& entries = anchor.target.entries;
        if (!targets.entries.empty() && !entries.empty())
            by_entry[{entries[0].server, entries[0].index}] = &anchor;
    }
    for (const auto& entry : targets.entries)
        anchors.push_back(by_entry[{entry.server, entry.index}]);
    if (const auto& filter = targets.message_filter)
        find([&](const auto& candidate) {
            return candidate.message_filter && FilterCovers(*filter, *candidate.message_filter);
        });
    if (std::ranges::count(anchors, nullptr) > 0) anchors.clear();
    return anchors;
}

// Returns a rectangle for each server, message or range of consecutive entries in `targets`, or
// none if the panel does not show them all.
std::vector<Rect> RectsOf(const ScreenTargets& targets, const Panel& panel) {
    std::vector<Rect> rects;
    ScreenTargets::EntryOf next_entry;
    for (const Anchor* anchor : AnchorsOf(targets, panel)) {
        const Rect& box = anchor->box;
        const auto& entries = anchor->target.entries;
        if (!entries.empty() && entries[0] == next_entry) {
            rects.back() = Union(rects.back(), box);
        } else {
            rects.push_back(box);
        }
        if (!entries.empty()) next_entry = {entries[0].server, entries[0].index + 1};
    }
    return rects;
}

// The same for the targets of `annotation`, narrowed to its time range if it has one.
std::vector<Rect> RectsOf(const Annotation& annotation, const Panel& panel) {
    std::vector<Rect> rects = RectsOf(annotation.targets, panel);
    if (!annotation.time_range) return rects;
    if (!panel.report.time_axis_rect) return {};
    const raft::sim::Range times = panel.request.annotation_times.at(&annotation);
    if (times.low < panel.report.time_axis_start || times.high > panel.request.end_time) return {};
    for (Rect& rect : rects) {
        rect.min.x = panel.report.x_of_time(times.low);
        rect.max.x = panel.report.x_of_time(times.high);
    }
    return rects;
}

// Like `RectsOf`, but merges rectangles as long as that encloses nothing else of their kind.
std::vector<Rect> GroupsOf(const Annotation& annotation, const Panel& panel) {
    std::vector<Rect> groups = RectsOf(annotation, panel);
    const std::vector<const Anchor*> anchors = AnchorsOf(annotation.targets, panel);
    const std::set<const Anchor*> targets(anchors.begin(), anchors.end());
    std::vector<Rect> other_boxes;
    for (const Anchor& other : panel.report.anchors) {
        if (other.target.servers.empty() != annotation.targets.servers.empty() ||
            other.target.message_filter || targets.contains(&other))
            continue;
        other_boxes.push_back(other.box.Inset(1));
        if (annotation.time_range && panel.report.time_axis_rect)
            other_boxes.back().max.x = panel.report.time_axis_rect->max.x + 1;
    }
    for (std::size_t a = 0; a < groups.size(); ++a) {
        for (std::size_t b = a + 1; b < groups.size(); ++b) {
            const Rect merged_rect = Union(groups[a], groups[b]);
            if (std::ranges::any_of(other_boxes,
                                    [&](const Rect& one) { return one.Overlaps(merged_rect); }))
                continue;
            groups[a] = merged_rect;
            groups.erase(groups.begin() + static_cast<std::ptrdiff_t>(b));
            b = a;
        }
    }
    return groups;
}

// Returns whether a server is anchored at its disc, not at a row or a token.
bool IsDisc(const Anchor& anchor) {
    return !anchor.target.servers.empty() &&
           std::abs(anchor.box.width() - anchor.box.height()) < 0.1F;
}

// The wrapped text of an annotation.
struct NoteText {
    std::vector<std::string> lines{};
    Vec2 size{};
};

TextStyle NoteStyle(const Theme& theme, Align align = Align::kLeft) {
    return {theme.alarm, theme.font_size.tiny, FontKind::kSemiBold, align};
}

// Returns the parts of `text` up to its first comma and after it, or all of it if it has none.
std::vector<std::string_view> SplitAfterComma(std::string_view text) {
    for (const std::string_view comma : {", ", "，"}) {
        const std::size_t at = text.find(comma);
        if (at == text.npos) continue;
        const std::size_t rest = at + comma.size();
        return {text.substr(0, comma.ends_with(' ') ? rest - 1 : rest), text.substr(rest)};
    }
    return {text};
}

// Wraps `text` to `width`. Two lines break after a comma if they can.
NoteText WrapNote(const UiContext& ui_context, Canvas& canvas, const std::string& text,
                  float width) {
    const TextStyle style = NoteStyle(ui_context.theme);
    auto lines = WrapLines(FontOf(ui_context.fonts, style.font), style.size, text, width);
    const auto fits = [&](std::string_view line) {
        return canvas.MeasureText(line, style).x <= width;
    };
    if (const auto clauses = SplitAfterComma(text);
        lines.size() == clauses.size() && std::ranges::all_of(clauses, fits))
        lines = clauses;
    NoteText note;
    for (const auto line : lines) {
        note.lines.emplace_back(line);
        note.size = {std::max(note.size.x, canvas.MeasureText(line, style).x),
                     note.size.y + style.size};
    }
    return note;
}

// Wraps `text` into two lines that are as narrow as possible, or into more if it is long. A break
// after a comma stays.
NoteText NarrowNote(const UiContext& ui_context, Canvas& canvas, const std::string& text) {
    const TextStyle style = NoteStyle(ui_context.theme);
    NoteText note = WrapNote(ui_context, canvas, text, kNoteWidthMax);
    if (note.lines.size() == 2 && note.lines[0] == SplitAfterComma(text)[0]) {
        const NoteText rest = WrapNote(ui_context, canvas, note.lines[1], kNoteWidthMax);
        note = NarrowNote(ui_context, canvas, note.lines[0]);
        note.lines.insert(note.lines.end(), rest.lines.begin(), rest.lines.end());
        note.size = {std::max(note.size.x, rest.size.x), note.size.y + rest.size.y};
        return note;
    }
    for (std::size_t at = text.find(' '); at != text.npos; at = text.find(' ', at + 1)) {
        const std::vector lines{text.substr(0, at), text.substr(at + 1)};
        const float width =
            std::max(canvas.MeasureText(lines[0], style).x, canvas.MeasureText(lines[1], style).x);
        if (width < note.size.x) note = {lines, {width, 2 * style.size}};
    }
    return note;
}

// Returns whether the text of `annotation` can stand beside `server` or its log.
bool IsLabelOf(const Annotation& annotation, raft::NodeId server) {
    const ScreenTargets& targets = annotation.targets;
    return (annotation.kind == Annotation::Kind::kNote ||
            annotation.kind == Annotation::Kind::kBox) &&
           !annotation.text.empty() && !annotation.time_range &&
           (std::ranges::count(targets.servers, server) > 0 ||
            std::ranges::count(targets.entries, server, &ScreenTargets::EntryOf::server) > 0);
}

// Returns whether `box` covers nothing in `display_list`, and ends within `width`.
bool IsBlank(const DisplayList& display_list, float width, const Rect& box) {
    return box.max.x <= width &&
           std::ranges::none_of(display_list.bounding_boxes(),
                                [&](const Rect& other) { return other.Overlaps(box); });
}

// The parts of an arrow between a log and clients, from left to right: a level shaft with the text
// above it, a fork if there are several clients, and a column of their cards.
struct ClientArrow {
    raft::NodeId server{};
    std::vector<raft::ClientId> clients{};
    NoteText text{};
    float shaft_length = 0;
    Vec2 card_size{};
    float card_pitch = 0;  // From the middle of one card to that of the next.
    Vec2 size{};
};

// REQUIRES: `arrow.has_clients()`.
ClientArrow MeasureClientArrow(const UiContext& ui_context, Canvas& canvas, const Annotation& arrow,
                               const std::string& text) {
    const TextStyle style = NoteStyle(ui_context.theme);
    const bool is_reply = arrow.targets.clients.empty();
    ClientArrow parts{.server = (is_reply ? arrow.targets : arrow.arrow_targets).servers.front(),
                      .clients = (is_reply ? arrow.arrow_targets : arrow.targets).clients,
                      .text = WrapNote(ui_context, canvas, text, kNoteWidthMax)};
    parts.shaft_length = std::max(parts.text.size.x, kRowArrowWidth) + 4 * kRowLabelGap;
    for (const raft::ClientId client : parts.clients) {
        const float width = canvas.MeasureText(raft::PrintClient(client), style).x;
        parts.card_size = {std::max(parts.card_size.x, width + style.size), 1.6F * style.size};
    }
    parts.card_pitch = parts.card_size.y + 3;
    const float fork_width = parts.clients.size() > 1 ? kRowArrowWidth : 0;
    parts.size = {parts.shaft_length + fork_width + parts.card_size.x,
                  parts.card_pitch * static_cast<float>(parts.clients.size())};
    return parts;
}

struct BraceBelow {
    Rect brace{};
    NoteText text{};
    Rect text_box{};
};

bool IsSideBrace(const Annotation& annotation) {
    return annotation.kind == Annotation::Kind::kBrace && !annotation.targets.servers.empty() &&
           !annotation.time_range;
}

std::string AnnotationText(const Annotation& annotation, const Panel& panel,
                           raft::Language language) {
    const auto* const names =
        panel.request.settings != nullptr ? &panel.request.settings->server_names : nullptr;
    return raft::explain::Translator(language, false, names).Say(annotation.text);
}

// Lays out the braces below entries and time ranges. One that would touch an earlier one goes
// below it.
std::vector<BraceBelow> LayOutBracesBelow(const UiContext& ui_context, Canvas& canvas,
                                          const Panel& panel, float width,
                                          raft::Language language) {
    std::vector<BraceBelow> braces;
    for (const Annotation* annotation : panel.request.annotations) {
        if (annotation->kind != Annotation::Kind::kBrace || IsSideBrace(*annotation)) continue;
        const std::string text = AnnotationText(*annotation, panel, language);
        for (const Rect& target_rect : RectsOf(*annotation, panel)) {
            float top = target_rect.max.y + 2;
            for (const Rect& background : panel.report.background_rects) {
                // A brace goes below its row, but may lie on a band that spans several rows.
                if (background.Overlaps(target_rect) &&
                    background.height() < 2 * target_rect.height())
                    top = std::max(top, background.max.y + 1);
            }
            NoteText note = WrapNote(ui_context, canvas, text,
                                     std::min(width, std::max(target_rect.width(), kNoteWidthMax)));
            const float left =
                Clamp(target_rect.center().x - note.size.x / 2, 0.0F, width - note.size.x);
            const float pad = note.lines.empty() ? 0 : 3;
            const auto touches = [&](const BraceBelow& other) {
                const Rect brace{{target_rect.min.x, top}, {target_rect.max.x, top + kBraceDepth}};
                const Rect label_box{{left - pad, brace.max.y},
                                     Vec2{left + pad, brace.max.y} + note.size};
                return brace.Overlaps(other.brace) || brace.Overlaps(other.text_box) ||
                       label_box.Overlaps(other.brace) || label_box.Overlaps(other.text_box);
            };
            while (std::ranges::any_of(braces, touches)) top += 2;
            const Vec2 corner{left, top + kBraceDepth};
            braces.push_back({{{target_rect.min.x, top}, {target_rect.max.x, corner.y}},
                              note,
                              {corner, corner + note.size}});
        }
    }
    return braces;
}

// Draws a curly brace from `from` to `to`. `depth` leads from its ends to the level of its tip.
void DrawBrace(Canvas& canvas, const Theme& theme, Vec2 from, Vec2 to, Vec2 depth) {
    constexpr int kSteps = 5;
    const float length = std::max(Distance(from, to), 1.0F);
    const Vec2 tip = Lerp(from, to, 0.5F) + depth;
    for (const auto& [end, other_end] : {std::pair(from, to), {to, from}}) {
        const Vec2 inward = (other_end - end) * (std::min(kBraceDepth * 0.7F, length / 4) / length);
        const Vec2 half_depth = depth * 0.5F;
        std::vector<Vec2> points;
        for (const auto& [a, b, c] :
             {std::array{end, end + half_depth, end + half_depth + inward},
              std::array{tip - half_depth - inward, tip - half_depth, tip}}) {
            for (int i = 0; i <= kSteps; ++i) {
                const float t = static_cast<float>(i) / kSteps;
                points.push_back(Lerp(Lerp(a, b, t), Lerp(b, c, t), t));
            }
        }
        canvas.Polyline(points, {theme.alarm, theme.thin_stroke * 1.2F});
    }
}

// Returns where the line from the center of `box` to `point` leaves the box.
Vec2 EdgeTowards(const Rect& box, Vec2 point) {
    const auto clipped_segment = ClipSegment(box.center(), point, box);
    return clipped_segment ? clipped_segment->second : box.center();
}

// Whether there is room for another row between two of `rows`, which are entries or logs.
bool SkipsRow(std::vector<Rect> rows) {
    std::ranges::sort(rows, {}, [](const Rect& row) { return row.min.y; });
    const auto are_apart = [](const Rect& upper, const Rect& lower) {
        return lower.min.y - upper.max.y > std::min(upper.height(), lower.height()) / 2;
    };
    return std::ranges::adjacent_find(rows, are_apart) != rows.end();
}

// Returns the free rectangle of `size` whose leader lines to `targets` are shortest and cross the
// fewest boxes. Its top left corner is within `corner_range`, and at the start of that range if
// every place overlaps `occupied_boxes`. The search tries places that are `step` apart. With
// `prefers_level`, it strongly prefers places at the same height as a target.
Rect PlaceForNote(const Rect& corner_range, std::span<const Rect> occupied_boxes, float step,
                  Vec2 size, std::span<const Rect> targets, bool prefers_level) {
    constexpr float kCrossingCost = 30;  // In pixels of length.
    constexpr float kOtherRowCost = 200;
    constexpr float kOffAxisCost = 0.5F;  // Per pixel from the target's row or column, the nearer.
    constexpr float kVerticalCost = 0.25F;  // Per pixel above or below the target.
    constexpr float kLeaderLineLengthMin = 12;
    Rect best_rect{corner_range.min, corner_range.min + size};
    float min_cost = std::numeric_limits<float>::max();
    // Align the search grid so that one row is level with the first target.
    const float aligned_y = targets.front().center().y - size.y / 2;
    const float top =
        aligned_y - std::floor(std::max(aligned_y - corner_range.min.y, 0.0F) / step) * step;
    for (float y = top; y < corner_range.max.y; y += step) {
        const auto is_level = [&](const Rect& target) {
            return 2 * std::abs(y + size.y / 2 - target.center().y) <=
                   std::max(target.height() - size.y, step);
        };
        const bool is_at_other_row = prefers_level && std::ranges::none_of(targets, is_level);
        for (float x = corner_range.min.x; x <= std::max(corner_range.max.x, corner_range.min.x);
             x += step) {
            const Rect candidate{{x, y}, Vec2{x, y} + size};
            float cost = is_at_other_row ? kOtherRowCost : 0;
            for (const Rect& target : targets) {
                const Vec2 end = NearestIn(target, candidate.center());
                const Vec2 offset = candidate.center() - target.center();
                cost += Distance(NearestIn(candidate, end), end) +
                        std::min(std::abs(offset.x), std::abs(offset.y)) * kOffAxisCost +
                        std::abs(offset.y) * kVerticalCost;
            }
            const auto within = [&](float margin) {
                return [padded_rect = candidate.Inset(-margin)](const Rect& box) {
                    return padded_rect.Overlaps(box);
                };
            };
            if (cost >= min_cost || std::ranges::any_of(targets, within(kLeaderLineLengthMin)) ||
                std::ranges::any_of(occupied_boxes, within(kNoteClearance)))
                continue;
            for (const Rect& target : targets) {
                const Vec2 end = NearestIn(target, candidate.center());
                for (const Rect& box : occupied_boxes) {
                    if (!box.Overlaps(target) && ClipSegment(NearestIn(candidate, end), end, box))
                        cost += kCrossingCost;
                }
            }
            if (cost >= min_cost) continue;
            min_cost = cost;
            best_rect = candidate;
        }
    }
    return best_rect;
}

// Draws the annotations of one panel: first all shapes, and then the texts, which avoid them.
class Annotator {
  public:
    Annotator(const UiContext& ui_context, DisplayList& display_list, float width,
              const Panel& panel, raft::Language language, Color fault_color,
              std::span<const Rect> labels = {})
        : ui_context_(ui_context),
          theme_(ui_context.theme),
          display_list_(display_list),
          width_(width),
          panel_(panel),
          language_(language),
          fault_color_(fault_color),
          labels_(labels) {}

    // Returns false and draws nothing if the panel does not show a target.
    bool DrawShapes(const Annotation& annotation, const raft::sim::Cluster& cluster) {
        const std::string text = AnnotationText(annotation, panel_, language_);
        is_arrow_lost_ = annotation.is_lost;
        if (annotation.has_clients()) return DrawClientArrow(annotation, text);
        if (annotation.kind == Annotation::Kind::kArrow && annotation.arrow_targets.empty())
            return DrawMessages(*annotation.targets.message_filter, text, cluster);
        std::vector<Rect> target_rects = RectsOf(annotation, panel_);
        const std::vector<Rect> destination_rects = RectsOf(annotation.arrow_targets, panel_);
        if (target_rects.empty() || destination_rects.empty() != annotation.arrow_targets.empty())
            return false;
        OutlineVacantSlots(annotation.targets);
        OutlineVacantSlots(annotation.arrow_targets);
        switch (annotation.kind) {
            case Annotation::Kind::kNote:
                // A leader line alone would not show the extent of a range.
                if (target_rects.size() < annotation.targets.entries.size() ||
                    (panel_.report.labels_in_place && !annotation.targets.entries.empty()) ||
                    (annotation.time_range && target_rects.front().width() > 0))
                    DrawBoxes(target_rects);
                break;
            case Annotation::Kind::kArrow:
                if (panel_.report.labels_in_place && JoinsDiscs(annotation) &&
                    (!annotation.is_lost || annotation.targets == annotation.arrow_targets)) {
                    DrawLoops(annotation, text);  // The ring draws the rest with its other arrows.
                    return true;
                }
                if (DrawArrowsAfterRows(annotation, text)) return true;
                for (const Rect& from : std::exchange(target_rects, {})) {
                    for (const Rect& end : destination_rects)
                        target_rects = {DrawArrow(from, end,
                                                  !annotation.arrow_targets.servers.empty(),
                                                  JoinsDiscs(annotation))};
                }
                break;
            case Annotation::Kind::kBox:
                target_rects = GroupsOf(annotation, panel_);
                DrawBoxes(target_rects);
                break;
            case Annotation::Kind::kBrace:
                return true;  // See `DrawBraces`.
            case Annotation::Kind::kGroup:
                DrawGroup(annotation, text);
                return true;
        }
        if (panel_.report.labels_in_place && LabelInPlace(annotation, text)) return true;
        if (text.empty()) return true;
        const auto is_disc = [](const Anchor* anchor) { return IsDisc(*anchor); };
        notes_.push_back(
            {.text = text,
             .targets = target_rects,
             .width_max = kNoteWidthMax,
             .is_on_rows = !panel_.report.time_axis_rect &&
                           std::ranges::none_of(AnchorsOf(annotation.targets, panel_), is_disc)});
        return true;
    }

    void DrawBraces() {
        for (const BraceBelow& brace :
             LayOutBracesBelow(ui_context_, display_list_, panel_, width_, language_)) {
            DrawBrace(display_list_, theme_, brace.brace.min,
                      {brace.brace.max.x, brace.brace.min.y}, {0, kBraceDepth});
            // Arrows may pass behind the text.
            if (panel_.report.time_axis_rect)
                display_list_.FillRect(brace.text_box, 0, theme_.panel_fill);
            Write(brace.text, brace.text_box, Align::kCenter, theme_.alarm);
        }
        for (const Annotation* annotation : panel_.request.annotations) {
            if (!IsSideBrace(*annotation)) continue;
            for (const Rect& group : GroupsOf(*annotation, panel_))
                DrawSideBrace(group, AnnotationText(*annotation, panel_, language_));
        }
    }

    void DrawNotes() {
        for (const Note& note : notes_) {
            const NoteText text = WrapNote(ui_context_, display_list_, note.text,
                                           std::min(width_, note.width_max * theme_.scale));
            std::vector<Rect> boxes = display_list_.bounding_boxes();
            std::erase_if(boxes, [&](const Rect& box) {
                return std::ranges::count(panel_.report.background_rects, box) +
                           std::ranges::count(shaded_group_bounds_, box) >
                       0;
            });
            // A text may lie on a background, but not across its edge.
            for (const Rect& background : panel_.report.background_rects) {
                for (const float y : {background.min.y, background.max.y})
                    boxes.push_back({{background.min.x, y}, {background.max.x, y}});
            }
            if (WriteInsideGroup(note, boxes)) continue;
            // A figure grows, so there always is a free place below it.
            constexpr float kSpaceBelow = 36;
            const Rect drawn_bounds = display_list_.Bounds();
            const Rect corner_range =
                panel_.report.bounds
                    ? Rect{panel_.report.bounds->min, panel_.report.bounds->max - text.size}
                    : Rect{{0, drawn_bounds.min.y},
                           {width_ - text.size.x, drawn_bounds.max.y + kSpaceBelow}};
            // The window searches in every frame, so it tries fewer places.
            const float step =
                panel_.report.bounds ? std::max(panel_.report.bounds->width() / 100, 4.0F) : 4;
            // A note beside a row that is not a target would seem to describe that row.
            const bool prefers_level = note.is_on_rows && SkipsRow(note.targets);
            const Rect note_box =
                PlaceForNote(corner_range, boxes, step, text.size, note.targets, prefers_level);
            note_boxes_.push_back(note_box);
            if (panel_.report.bounds)
                display_list_.FillRect(note_box.Inset(-kNoteClearance), theme_.corner_radius_small,
                                       theme_.panel_fill);
            const Color color = note.group_color.value_or(theme_.alarm);
            Write(text, note_box, Align::kLeft, color);
            for (const Rect& target : note.targets) {
                const Vec2 end = NearestIn(target, note_box.center());
                display_list_.Line(NearestIn(note_box.Inset(-kNoteClearance), end), end,
                                   {color, theme_.thin_stroke});
                display_list_.Disc(end, theme_.normal_stroke, color);
            }
        }
    }

    // Where `DrawNotes` has put the texts that have a leader line.
    [[nodiscard]] const std::vector<Rect>& note_boxes() const { return note_boxes_; }

  private:
    struct Note {
        std::string text{};
        std::vector<Rect> targets{};  // Where its leader lines end.
        float width_max = 0;
        std::optional<Color> group_color{};  // That of its group, if it names one.
        std::vector<Vec2> group_outline{};   // If not empty, the text goes within it.
        bool is_on_rows = false;             // The targets are logs or their entries.
    };

    // Writes `text` just right of the logs that `group` spans. Returns false if there is no room.
    bool WriteAfterRows(const Rect& group, const std::string& text, bool joins_rows) {
        std::vector<Rect> rows;
        std::vector levels{group.center().y};
        float left = group.max.x;
        for (const Anchor& row : panel_.report.anchors) {
            // In the column of an index, a note on a server would be read as an entry.
            if (joins_rows && !row.target.servers.empty()) left = std::max(left, row.box.max.x);
            if (row.target.servers.empty() || !row.box.Overlaps({{0, group.min.y}, group.max}))
                continue;
            rows.push_back(row.box);
            levels.push_back(row.box.center().y);
        }
        const bool has_brace = joins_rows && rows.size() > 1;
        // Three lines need the height of two rows.
        for (std::size_t i = 1; i < rows.size(); ++i)
            levels.push_back(Union(rows[i - 1], rows[i]).center().y);
        std::optional<std::pair<NoteText, Rect>> best;
        for (const NoteText& note : {WrapNote(ui_context_, display_list_, text, kNoteWidthMax),
                                     NarrowNote(ui_context_, display_list_, text)}) {
            for (const float y : levels) {
                Vec2 corner{left + kRowLabelGap + (has_brace ? kRowBraceGap : 0),
                            y - note.size.y / 2};
                for (const Rect& row : rows) {
                    if (row.min.y < corner.y + note.size.y && row.max.y > corner.y)
                        corner.x = std::max(corner.x, row.max.x + kRowLabelGap);
                }
                const Rect box{corner, corner + note.size};
                const bool is_nearer = !best || corner.x + kRowLabelGap < best->second.min.x;
                if (is_nearer && IsBlank(display_list_, width_, box)) best = {note, box};
            }
        }
        if (!best) return false;
        Write(best->first, best->second, Align::kLeft, theme_.alarm);
        if (has_brace)
            DrawBrace(display_list_, theme_, {left, group.min.y}, {left, group.max.y},
                      {kRowLabelGap - 1, 0});
        return true;
    }

    // Returns whether `arrow` leads from servers to servers in the ring.
    [[nodiscard]] bool JoinsDiscs(const Annotation& arrow) const {
        const auto are_discs = [&](const ScreenTargets& targets) {
            return std::ranges::all_of(AnchorsOf(targets, panel_),
                                       [](const Anchor* anchor) { return IsDisc(*anchor); });
        };
        return are_discs(arrow.targets) && are_discs(arrow.arrow_targets);
    }

    // Draws the arrows from a disc to itself, each on a free side if there is one.
    void DrawLoops(const Annotation& arrow, const std::string& text) {
        for (const Anchor* disc : AnchorsOf({.servers = arrow.targets.servers}, panel_)) {
            if (std::ranges::count(arrow.arrow_targets.servers, disc->target.servers[0]) == 0)
                continue;
            const float radius = disc->box.width() / 2;
            Vec2 outward{1, 0};
            for (const Vec2 side : {Vec2{0, -1}, Vec2{0, 1}, Vec2{-1, 0}, Vec2{1, 0}}) {
                const Vec2 middle = disc->box.center() + side * (radius + 11);
                if (IsBlank(display_list_, width_, Rect{middle, middle}.Inset(-7))) outward = side;
            }
            const Vec2 rim = disc->box.center() + outward * radius;
            const Vec2 bend = rim + outward * kRowArrowWidth;
            const Vec2 across = Vec2{-outward.y, outward.x} * kLoopRadius;
            const Rect tip =
                DrawCurvedArrow(rim - across, bend - across * 2, bend + across * 2, rim + across);
            if (!text.empty()) notes_.push_back({text, {tip}, kNoteWidthMax});
        }
    }

    // Draws an arrow that leaves x = `left` at y = `start`, and returns there at y = `end`. Several
    // share their vertical part, so that they branch and do not cross.
    void DrawRowArrow(float left, float start, float end) {
        const float right = left + kRowArrowWidth - 2;
        const Vec2 back{-kLoopRadius, 0};
        const Vec2 along{0, std::copysign(kLoopRadius, end - start)};
        std::vector<Vec2> points{{left, start}};
        const auto turn = [&](Vec2 corner, Vec2 before, Vec2 after) {
            const auto arc = BezierPoints(corner + before, corner + before * 0.45F,
                                          corner + after * 0.45F, corner + after, 4);
            points.insert(points.end(), arc.begin(), arc.end());
        };
        turn({right, start}, back, along);
        turn({right, end}, along * -1, back);
        points.push_back({left, end});
        DrawArrowAlong(std::move(points));
    }

    // Draws arrows between servers, and `text`, after their logs. Returns false for other arrows.
    bool DrawArrowsAfterRows(const Annotation& arrow, const std::string& text) {
        const auto is_entry = [](const Anchor& anchor) { return !anchor.target.entries.empty(); };
        if (panel_.report.time_axis_rect || std::ranges::none_of(panel_.report.anchors, is_entry))
            return false;
        std::vector<float> starts;
        std::vector<float> ends;
        float left = 0;
        for (const Anchor& row : panel_.report.anchors) {
            if (row.target.servers.empty()) continue;
            if (IsDisc(row)) return false;
            left = std::max(left, row.box.max.x + kLogEndGap);
            const raft::NodeId id = row.target.servers[0];
            if (std::ranges::count(arrow.targets.servers, id) > 0)
                starts.push_back(row.box.center().y);
            if (std::ranges::count(arrow.arrow_targets.servers, id) > 0)
                ends.push_back(row.box.center().y);
        }
        if (starts.empty() || ends.empty()) return false;
        const NoteText note = NarrowNote(ui_context_, display_list_, text);
        const float top = std::min(starts.front(), ends.front()) - kLoopRadius;
        const float bottom = std::max(starts.back(), ends.back()) + kLoopRadius;
        const auto area_at = [&](float x) {
            return Rect{{x, top}, {x + kRowArrowWidth + kRowLabelGap + note.size.x, bottom}};
        };
        // Arrows along the same rows stand side by side, if there is room.
        float free_left = left;
        while (std::ranges::any_of(row_arrow_areas_, [&](const Rect& other) {
            return other.Overlaps(area_at(free_left));
        }))
            free_left += kRowLabelGap;
        if (IsBlank(display_list_, width_, area_at(free_left))) left = free_left;
        row_arrow_areas_.push_back(area_at(left));
        for (const float start : starts) {
            for (const float end : ends) {
                const float spread = start == end ? kLoopRadius : 0;
                DrawRowArrow(left, start - spread, end + spread);
            }
        }
        const Vec2 middle{left + kRowArrowWidth, (top + bottom) / 2};
        const Vec2 corner = middle + Vec2{3, -note.size.y / 2};
        if (const Rect box{corner, corner + note.size}; IsBlank(display_list_, width_, box)) {
            Write(note, box, Align::kLeft, theme_.alarm);
        } else if (!text.empty()) {
            notes_.push_back({text, {Rect{middle, middle}}, kNoteWidthMax});
        }
        return true;
    }

    // Draws the clients of `arrow` after the logs, level with their server. Where there are no logs
    // or there is no room, a note says the same. Returns false if the server is not shown.
    bool DrawClientArrow(const Annotation& arrow, const std::string& text) {
        const ClientArrow parts = MeasureClientArrow(ui_context_, display_list_, arrow, text);
        const std::vector<const Anchor*> anchors = AnchorsOf({.servers = {parts.server}}, panel_);
        if (anchors.empty()) return false;
        const Rect& row = anchors.front()->box;
        const Vec2 log_end{row.max.x + kLogEndGap, row.center().y};
        float left = log_end.x;
        for (const Anchor& other : panel_.report.anchors) {
            if (!other.target.servers.empty()) left = std::max(left, other.box.max.x + kLogEndGap);
        }
        const Vec2 fork{left + parts.shaft_length, log_end.y};
        const Vec2 text_corner{left + (parts.shaft_length - parts.text.size.x) / 2,
                               log_end.y - parts.text.size.y - 2};
        const Rect text_box{text_corner, text_corner + parts.text.size};
        const Rect cards{{left + parts.size.x - parts.card_size.x, log_end.y - parts.size.y / 2},
                         {left + parts.size.x, log_end.y + parts.size.y / 2}};
        if (IsDisc(*anchors.front()) || panel_.report.time_axis_rect ||
            !IsBlank(display_list_, width_, cards) || !IsBlank(display_list_, width_, text_box)) {
            const std::string subject =
                AnnotationText({.text = SubjectOf(arrow)}, panel_, language_);
            notes_.push_back(
                {text.empty() ? subject : subject + "\n" + text, {row}, kNoteWidthMax});
            return true;
        }
        Write(parts.text, text_box, Align::kCenter, theme_.alarm);
        Vec2 center{cards.center().x, cards.min.y + parts.card_pitch / 2};
        for (const raft::ClientId client : parts.clients) {
            const Rect card{center - parts.card_size * 0.5F, center + parts.card_size * 0.5F};
            display_list_.StrokeRect(card, card.height() / 2, {theme_.alarm, theme_.normal_stroke});
            display_list_.Text(center, raft::PrintClient(client),
                               NoteStyle(theme_, Align::kCenter));
            std::vector points{log_end, Vec2{card.min.x - 1, center.y}};
            if (parts.clients.size() > 1) points.insert(points.begin() + 1, fork);
            if (!arrow.targets.clients.empty()) std::reverse(points.begin(), points.end());
            DrawArrowAlong(std::move(points));
            center.y += parts.card_pitch;
        }
        return true;
    }

    // Labels the highest box of `annotation`, or each group of its servers, without a leader line.
    // Groups without room for a label get a note instead. Returns false if nothing was labeled.
    bool LabelInPlace(const Annotation& annotation, const std::string& text) {
        const auto server = std::ranges::find_if(panel_.report.anchors, [&](const Anchor& anchor) {
            return !anchor.target.servers.empty() &&
                   IsLabelOf(annotation, anchor.target.servers[0]);
        });
        if (server == panel_.report.anchors.end()) return false;
        if (IsDisc(*server)) return true;  // See `NoteLinesOf`.
        std::vector<Rect> groups = GroupsOf(annotation, panel_);
        std::ranges::stable_sort(groups, std::greater(), &Rect::height);
        const bool is_on_servers = annotation.targets.entries.empty();
        const auto write = [&](const Rect& group) {
            return WriteAfterRows(group, text, is_on_servers);
        };
        if (!is_on_servers) return std::ranges::any_of(groups, write);
        std::vector<Rect> unlabeled;
        for (const Rect& group : groups) {
            if (!write(group)) unlabeled.push_back(group);
        }
        if (unlabeled.size() == groups.size()) return false;
        if (!unlabeled.empty()) notes_.push_back({text, unlabeled, kNoteWidthMax});
        return true;
    }

    // Writes a group's name in the middle of the free space within its outline, as large as fits.
    // Returns false if there is no such place.
    bool WriteInsideGroup(const Note& note, std::span<const Rect> occupied_boxes) {
        if (note.group_outline.empty()) return false;
        constexpr int kSteps = 24;
        const Rect bounds = BoundsOf(note.group_outline);
        TextStyle style = NoteStyle(theme_, Align::kCenter);
        style.color = note.group_color.value_or(style.color);
        for (const float factor : {1.5F, 1.3F, 1.15F, 1.0F}) {
            style.size = NoteStyle(theme_).size * factor;
            const Vec2 half_size = display_list_.MeasureText(note.text, style) * 0.5F;
            std::vector<Vec2> free_centers;
            for (int i = 0; i < kSteps * kSteps; ++i) {
                const int row = i / kSteps;
                const Vec2 center =
                    bounds.min + Vec2{bounds.width() * static_cast<float>(i % kSteps),
                                      bounds.height() * static_cast<float>(row)} *
                                     (1.0F / kSteps);
                const Rect box = Rect{center - half_size, center + half_size}.Inset(-1);
                if (Encloses(note.group_outline, center) &&
                    std::ranges::none_of(occupied_boxes,
                                         [&](const Rect& one) { return one.Overlaps(box); }))
                    free_centers.push_back(center);
            }
            if (free_centers.empty()) continue;
            Vec2 mean;
            for (const Vec2 center : free_centers)
                mean = mean + center * (1 / static_cast<float>(free_centers.size()));
            const auto off_center = [&](Vec2 at) { return Distance(at, mean); };
            DrawWithSubscripts(display_list_,
                               *std::ranges::min_element(free_centers, {}, off_center), note.text,
                               style);
            return true;
        }
        return false;
    }

    void Write(const NoteText& text, const Rect& box, Align align, Color color) {
        TextStyle style = NoteStyle(theme_, align);
        style.color = color;
        Vec2 at = box.min + Vec2{box.width() * AlignFraction(align), style.size / 2};
        for (const std::string& line : text.lines) {
            DrawWithSubscripts(display_list_, at, line, style);
            at.y += style.size;
        }
    }

    // The outline is dotted, because dashes mean "not committed".
    void OutlineVacantSlots(const ScreenTargets& targets) {
        for (const Anchor* anchor : AnchorsOf(targets, panel_)) {
            if (!anchor->is_empty_slot) continue;
            display_list_.StrokeRect(anchor->box.Inset(1.5F), theme_.corner_radius_small,
                                     {theme_.text_muted, theme_.thin_stroke, 1, 1.5F});
        }
    }

    // Draws a box around each of `rects`, and grows the rectangle to that box. Except in print, the
    // box is the pointer.
    void DrawBoxes(std::vector<Rect>& rects) {
        // Servers on the ring are discs, with a timer around them.
        for (Rect& rect : rects) {
            float margin = 1.8F;
            for (const Anchor& anchor : panel_.report.anchors) {
                if (IsDisc(anchor) && rect.Overlaps(anchor.box))
                    margin = std::max(margin, anchor.box.width() * (kTimerRadiusFactor - 1) * 0.7F);
            }
            rect = rect.Inset(-margin);
            if (theme_.alarm == theme_.accent) {
                DrawPointer(display_list_, theme_, rect, theme_.corner_radius);
            } else {
                display_list_.StrokeRect(rect, theme_.corner_radius_small,
                                         {theme_.alarm, theme_.normal_stroke});
            }
        }
    }

    // Shades the servers of `group` in the ring and in the logs, and labels the one drawn last.
    // Each group's outline is wider than the previous one, so that overlapping groups are visible.
    void DrawGroup(const Annotation& group, const std::string& text) {
        const Color color = group_count_ % 2 == 0 ? theme_.quorum_new : theme_.quorum_old;
        const auto nesting_level = static_cast<float>(group_count_++);
        std::vector<Vec2> outline;
        std::vector<Rect> label_targets =
            ShadeDiscs(group.targets.servers, nesting_level, color, outline);
        if (!panel_.request.names_groups_inside) outline.clear();
        if (!IsDisc(*AnchorsOf(group.targets, panel_).front())) {
            label_targets.clear();
            for (const Rect& rows : GroupsOf(group, panel_)) {
                const float side_padding = theme_.spacing.tight * (1 + nesting_level);
                const Rect box{rows.min - Vec2{side_padding, theme_.spacing.hairline},
                               rows.max + Vec2{3 * side_padding, theme_.spacing.hairline}};
                FramedRect(display_list_, box, theme_.corner_radius, color.WithAlpha(kGroupOpacity),
                           {color, theme_.normal_stroke * kGroupStrokeWeight});
                const Vec2 edge{box.max.x, box.center().y};
                label_targets.push_back({edge, edge});
            }
        }
        if (!text.empty() && !label_targets.empty())
            notes_.push_back({text, label_targets, kNoteWidthMax, color, outline});
    }

    // Draws one outline around the discs of `servers`, or one around each if that would enclose
    // another server. Returns where a label should point; empty if no discs are drawn. Sets
    // `first_outline`.
    std::vector<Rect> ShadeDiscs(const std::vector<raft::NodeId>& servers, float nesting_level,
                                 Color color, std::vector<Vec2>& first_outline) {
        constexpr float kTimerGap = 0.04F;  // In disc radii.
        constexpr float kNestingGap = 0.12F;
        std::vector<Vec2> member_centers;
        std::vector<Obstacle> others;
        float outline_radius = 0;
        for (const Anchor& anchor : panel_.report.anchors) {
            if (!IsDisc(anchor)) continue;
            const float radius = anchor.box.width() / 2;
            if (std::ranges::count(servers, anchor.target.servers[0]) > 0) {
                member_centers.push_back(anchor.box.center());
            } else {
                others.push_back({anchor.box.center(), radius * kTimerRadiusFactor});
            }
            outline_radius =
                radius * (kTimerRadiusFactor + kTimerGap + kNestingGap * nesting_level);
        }
        if (member_centers.empty()) return {};
        std::vector<Outline> outlines = OutlinesAround(member_centers, outline_radius, others);
        for (std::vector<Vec2>& outline : outlines) {
            display_list_.Polygon(outline, color.WithAlpha(kGroupOpacity));
            shaded_group_bounds_.push_back(display_list_.bounding_boxes().back());
            outline.push_back(outline.front());
            display_list_.Polyline(outline, {color, theme_.normal_stroke * kGroupStrokeWeight});
        }
        first_outline = outlines.front();
        // Put the label on the side farthest from the other servers, where no other group is. For a
        // group of all servers, use the side farthest from the groups within it.
        if (others.empty()) others = DiscsOfGroups();
        const auto distance_from_others = [&](Vec2 at) {
            float sum = 0;
            for (const Obstacle& other : others) sum += Distance(at, other.center);
            // A line that leads outward from there must not run through a card or a tally.
            const Vec2 middle = BoundsOf(outlines.front()).center();
            const Vec2 end = at + (at - middle) * (2 * outline_radius / Distance(at, middle));
            const auto is_crossed = [&](const Rect& label) {
                return ClipSegment(at, end, label.Inset(-theme_.spacing.small)).has_value();
            };
            return std::ranges::any_of(labels_, is_crossed) ? 0 : sum;
        };
        const Vec2 edge = *std::ranges::max_element(outlines.front(), {}, distance_from_others);
        return {{edge, edge}};
    }

    // Returns the servers' discs, each once for every group that it is in.
    [[nodiscard]] std::vector<Obstacle> DiscsOfGroups() const {
        std::vector<Obstacle> discs;
        for (const Annotation* annotation : panel_.request.annotations) {
            if (annotation->kind != Annotation::Kind::kGroup) continue;
            for (const Anchor* anchor : AnchorsOf(annotation->targets, panel_)) {
                if (IsDisc(*anchor)) discs.push_back({anchor->box.center(), 0});
            }
        }
        return discs;
    }

    // Returns the right edge of everything drawn between the top and the bottom of `rows`.
    [[nodiscard]] float RightEdgeBeside(const Rect& rows) const {
        float right = rows.max.x;
        for (const Rect& box : display_list_.bounding_boxes()) {
            if (box.min.y < rows.max.y && box.max.y > rows.min.y)
                right = std::max(right, box.max.x);
        }
        return right;
    }

    void DrawSideBrace(const Rect& group, const std::string& text) {
        const float x = RightEdgeBeside(group) + theme_.spacing.tight;
        DrawBrace(display_list_, theme_, {x, group.min.y}, {x, group.max.y}, {kBraceDepth, 0});
        const Vec2 tip{x + kBraceDepth, group.center().y};
        const float left = tip.x + theme_.spacing.tight;
        const NoteText note = WrapNote(ui_context_, display_list_, text,
                                       Clamp(width_ - left, kSideTextWidthMax, kNoteWidthMax));
        const Vec2 corner{left, tip.y - note.size.y / 2};
        const Rect box{corner, corner + note.size};
        const auto overlaps_text = [&](const Rect& other) { return other.Overlaps(box.Inset(1)); };
        if (box.max.x <= width_ &&
            std::ranges::none_of(display_list_.bounding_boxes(), overlaps_text))
            return Write(note, box, Align::kLeft, theme_.alarm);
        if (!text.empty()) notes_.push_back({text, {{tip, tip}}, kNoteWidthMax});
    }

    // Draws an arrow for the latest matching message in flight on each link.
    bool DrawMessages(const raft::sim::MessageFilter& filter, const std::string& text,
                      const raft::sim::Cluster& cluster) {
        if (panel_.report.time_axis_rect) return false;  // A sequence diagram has its own arrows.
        std::map<std::pair<raft::NodeId, raft::NodeId>, const raft::sim::InFlightMessage*>
            latest_by_link;
        for (const raft::sim::InFlightMessage* in_flight_message : cluster.network().InFlight()) {
            const raft::Message& message = in_flight_message->message;
            if (!FilterCovers(filter, {raft::TypeOf(message), message.from, message.to})) continue;
            auto& latest_on_link = latest_by_link[{message.from, message.to}];
            if (latest_on_link == nullptr || latest_on_link->id < in_flight_message->id)
                latest_on_link = in_flight_message;
        }
        bool drew_any = false;
        for (const auto& [link, in_flight_message] : latest_by_link) {
            const std::vector<Rect> ends = RectsOf({.servers = {link.first, link.second}}, panel_);
            if (ends.empty()) continue;
            std::string label = raft::NameOf(raft::TypeOf(in_flight_message->message));
            if (cluster.Knows(Knowledge::kInternals)) {
                for (const std::string& field :
                     RpcFieldTexts(in_flight_message->message, *panel_.request.settings))
                    label += "\n" + field;
            }
            notes_.push_back(
                {text.empty() ? label : text, {DrawArrow(ends[0], ends[1], true)}, kNoteWidthMax});
            drew_any = true;
        }
        return drew_any;
    }

    // Returns the control points of a cubic curve between two items of one column. It curves to
    // the right, around the items in between.
    [[nodiscard]] std::array<Vec2, 4> CurveInColumn(const Rect& from, const Rect& to,
                                                    bool ends_are_rows) const {
        const Rect bounds = Union(from, to);
        const float y_direction = to.center().y > from.center().y ? 1 : -1;
        Vec2 begin{from.max.x, from.center().y};
        Vec2 end{to.max.x, to.center().y};
        float right = bounds.max.x;
        for (const Anchor& anchor : panel_.report.anchors) {
            if (anchor.is_empty_slot || anchor.target.entries.empty()) continue;
            if (ends_are_rows && anchor.box.Overlaps({bounds.min, {1e6F, bounds.max.y}}))
                right = std::max(right, anchor.box.max.x);
            // Use a corner rather than cross the next entry.
            if (anchor.box.Contains(begin + Vec2{8, 0})) begin.y += y_direction * from.height() / 2;
            if (anchor.box.Contains(end + Vec2{8, 0})) end.y -= y_direction * to.height() / 2;
        }
        const float height = std::abs(end.y - begin.y);
        const float x = right + (right - std::min(begin.x, end.x)) / 3 + 10 + height * 0.15F;
        const float curvature = ends_are_rows ? 0 : (end.y - begin.y) / 3;
        return {begin, Vec2{x, begin.y + curvature}, Vec2{x, end.y - curvature}, end};
    }

    // Returns the control points of a cubic curve that bends toward the emptier side. Between
    // discs, it stays close to their link, where there is no other server and no card.
    [[nodiscard]] std::array<Vec2, 4> CurveAcross(const Rect& from, const Rect& to,
                                                  bool joins_discs) const {
        const Vec2 direction = to.center() - from.center();
        const Vec2 middle = Lerp(from.center(), to.center(), 0.5F);
        const Vec2 side_offset = Vec2{direction.y, -direction.x} * (joins_discs ? 0.1F : 0.25F);
        const auto covered_area = [&](float side) {
            float area = 0;
            for (const Anchor& anchor : panel_.report.anchors) {
                if (!anchor.is_empty_slot &&
                    anchor.box.Inset(-4).Contains(middle + side_offset * side))
                    area += anchor.box.width() * anchor.box.height();
            }
            return area;
        };
        const Vec2 bend =
            covered_area(0.5F) <= covered_area(-0.5F) ? middle + side_offset : middle - side_offset;
        const auto edge_of = [&](const Rect& box) {
            if (!joins_discs) return EdgeTowards(box, bend);
            return Lerp(box.center(), bend, box.width() / 2 / Distance(box.center(), bend));
        };
        const Vec2 begin = edge_of(from);
        const Vec2 end = edge_of(to);
        return {begin, Lerp(begin, bend, 2.0F / 3), Lerp(end, bend, 2.0F / 3), end};
    }

    // Draws an arrow, curved so that it differs from messages and links. Returns its midpoint, as
    // an empty rectangle.
    Rect DrawArrow(const Rect& from, const Rect& to, bool ends_are_servers,
                   bool joins_discs = false) {
        const bool side_by_side =
            std::abs(from.center().x - to.center().x) > std::max(from.width(), to.width()) / 2;
        const auto [a, b, c, d] = side_by_side || (joins_discs && from.center() != to.center())
                                      ? CurveAcross(from, to, joins_discs)
                                      : CurveInColumn(from, to, ends_are_servers);
        return DrawCurvedArrow(a, b, c, d);
    }
    Rect DrawCurvedArrow(Vec2 a, Vec2 b, Vec2 c, Vec2 d) {
        constexpr int kSteps = 16;
        const std::vector<Vec2> points = BezierPoints(a, b, c, d, kSteps);
        DrawArrowAlong(points);
        return {points[kSteps / 2], points[kSteps / 2]};
    }
    // Draws a line along `points` that ends early, in a cross.
    void DrawLostArrowAlong(std::vector<Vec2> points) {
        constexpr float kCrossSize = 9;
        const Vec2 target = points.back();
        const auto shorten_to = [&](float gap) {
            while (points.size() > 1 && Distance(points.back(), target) <= gap) points.pop_back();
            points.push_back(
                Lerp(target, points.back(), gap / std::max(Distance(points.back(), target), gap)));
        };
        shorten_to(0.7F * kCrossSize);
        DrawIcon(display_list_, Icon::kCross, points.back(), kCrossSize, fault_color_);
        shorten_to(1.3F * kCrossSize);
        display_list_.Polyline(points, {theme_.alarm, theme_.normal_stroke});
    }
    void DrawArrowAlong(std::vector<Vec2> points) {
        if (is_arrow_lost_) return DrawLostArrowAlong(std::move(points));
        constexpr float kHeadLength = 7;
        const Vec2 tip = points.back();
        // End the line inside the head, so that the tip stays sharp.
        while (points.size() > 1 && Distance(points.back(), tip) < kHeadLength) points.pop_back();
        const Vec2 head_base = points.back();
        points.push_back(Lerp(tip, head_base,
                              kHeadLength / 2 / std::max(Distance(head_base, tip), kHeadLength)));
        display_list_.Polyline(points, {theme_.alarm, theme_.normal_stroke});
        DrawArrowHead(display_list_, head_base, tip, kHeadLength, 0.4F, theme_.alarm);
    }

    const UiContext& ui_context_;
    const Theme& theme_;
    DisplayList& display_list_;
    const float width_;
    const Panel panel_;
    const raft::Language language_;
    const Color fault_color_;  // `theme_.alarm`, the color of all marks, need not be red.
    const std::span<const Rect> labels_;  // The ring's labels; empty in a figure.
    bool is_arrow_lost_ = false;          // Of the annotation that `DrawShapes` is drawing.
    std::vector<Note> notes_{};
    std::vector<Rect> note_boxes_{};
    std::vector<Rect> row_arrow_areas_{};  // Of the arrows after the logs, with their texts.
    std::size_t group_count_ = 0;
    // The bounds of the groups of discs, whose corners are free.
    std::vector<Rect> shaded_group_bounds_{};
};

}  // namespace

raft::LocalizedText SubjectOf(const Annotation& annotation) {
    raft::LocalizedText subject = TargetsInWords(annotation.targets);
    if (!annotation.arrow_targets.empty()) {
        subject =
            raft::FormatText(_("{from} → {to}"),
                             {{"from", subject}, {"to", TargetsInWords(annotation.arrow_targets)}});
    }
    return annotation.is_lost ? raft::FormatText(_("{arrow} (lost)"), {{"arrow", subject}})
                              : subject;
}

std::vector<Rect> AreasOfBracesBelow(const PictureView& view, Canvas& canvas, float width) {
    std::vector<Rect> areas;
    for (const BraceBelow& brace : LayOutBracesBelow(view, canvas, {*view.request, *view.report},
                                                     width, view.translator.language()))
        areas.push_back(Union(brace.brace, brace.text_box));
    return areas;
}

float WidthOfSideBraces(const PictureView& view, Canvas& canvas) {
    std::map<raft::NodeId, float> widths;  // Braces that share a server stand side by side.
    float max_width = 0;
    for (const Annotation* annotation : view.request->annotations) {
        if (!IsSideBrace(*annotation) && annotation->kind != Annotation::Kind::kGroup) continue;
        const std::string text =
            AnnotationText(*annotation, {*view.request, *view.report}, view.translator.language());
        const float brace_size = kBraceDepth + view.theme.spacing.medium +
                                 WrapNote(view, canvas, text, kSideTextWidthMax).size.x;
        for (const raft::NodeId id : annotation->targets.servers)
            max_width = std::max(max_width, widths[id] += brace_size);
    }
    return max_width;
}

float WidthOfRowLabel(const PictureView& view, Canvas& canvas, raft::NodeId server) {
    float width = 0;
    for (const Annotation* annotation : view.request->annotations) {
        const std::string text =
            AnnotationText(*annotation, {*view.request, *view.report}, view.translator.language());
        if (annotation->has_clients()) {
            width = std::max(
                width, kRowLabelGap + MeasureClientArrow(view, canvas, *annotation, text).size.x);
            continue;
        }
        // The label of a box can stand after the shortest of its logs.
        const auto is_in_shorter_log = [&](const ScreenTargets::EntryOf& entry) {
            return view.cluster.Has(entry.server) &&
                   view.cluster.server(entry.server).node().log().last_index() <
                       view.cluster.server(server).node().log().last_index();
        };
        const bool is_arrow =
            !annotation->targets.servers.empty() && !annotation->arrow_targets.servers.empty();
        const auto& servers = annotation->targets.servers;
        if (!(is_arrow || IsLabelOf(*annotation, servers.empty() ? server : servers.front())) ||
            std::ranges::any_of(annotation->targets.entries, is_in_shorter_log))
            continue;
        const float brace_gap = annotation->targets.servers.size() > 1 ? kRowBraceGap : 0;
        width = std::max(width, (is_arrow ? kRowArrowWidth : brace_gap) + kRowLabelGap +
                                    NarrowNote(view, canvas, text).size.x);
    }
    return width;
}

std::vector<std::string> NoteLinesOf(const PictureView& view, raft::NodeId server) {
    constexpr float kWidthMax = 68;
    std::vector<std::string> lines;
    for (const Annotation* annotation : view.request->annotations) {
        if (!IsLabelOf(*annotation, server) || !annotation->targets.entries.empty()) continue;
        const std::string text =
            AnnotationText(*annotation, {*view.request, *view.report}, view.translator.language());
        const NoteText note = WrapNote(view, *view.export_canvas, text, kWidthMax);
        lines.insert(lines.end(), note.lines.begin(), note.lines.end());
    }
    return lines;
}

std::vector<const Annotation*> Annotate(const UiContext& ui_context, DisplayList& display_list,
                                        float width, const PanelRequest& request,
                                        const PanelReport& report,
                                        const raft::sim::Cluster& cluster, raft::Language language,
                                        Color color) {
    Theme theme = ui_context.theme;
    theme.alarm = color;
    const UiContext inked_context{theme, ui_context.fonts};
    Annotator annotator(inked_context, display_list, width, {request, report}, language,
                        ui_context.theme.alarm);
    std::vector<const Annotation*> omitted_annotations;
    std::vector<const Annotation*> ordered = request.annotations;
    // A label can avoid an arrow, but an arrow cannot avoid a label.
    if (report.labels_in_place)
        std::stable_partition(ordered.begin(), ordered.end(), [](const Annotation* one) {
            return one->kind == Annotation::Kind::kArrow;
        });
    for (const Annotation* annotation : ordered) {
        if (!annotator.DrawShapes(*annotation, cluster)) omitted_annotations.push_back(annotation);
    }
    annotator.DrawBraces();
    annotator.DrawNotes();
    return omitted_annotations;
}

void DrawAnnotated(PictureView& view, Theme theme, const std::function<void()>& draw) {
    view.ViewState<PictureBoxes>() = {};
    if (view.subject.annotations.empty()) return draw();
    ImguiCanvas measuring_canvas(*ImGui::GetWindowDrawList(), view.fonts);
    DisplayList display_list(measuring_canvas);
    PanelRequest request{.settings = &SettingsOf(view)};
    PanelReport report;
    Canvas* const outer_canvas = std::exchange(view.recording_canvas, &display_list);
    const PanelRequest* const outer_request = std::exchange(view.request, &request);
    PanelReport* const outer_report = std::exchange(view.report, &report);
    draw();
    view.recording_canvas = outer_canvas;
    view.request = outer_request;
    view.report = outer_report;
    CopyToRecording(view, display_list);
    if (!report.bounds) return;
    display_list.ForgetShapes();
    // Whatever is much larger than a server or an entry is a background, unless it is a label.
    const std::vector<Rect>& labels = view.ViewState<PictureBoxes>().labels;
    float largest_anchor_area = 0;
    for (const Anchor& anchor : report.anchors)
        largest_anchor_area =
            std::max(largest_anchor_area, anchor.box.width() * anchor.box.height());
    for (const Rect& box : display_list.bounding_boxes()) {
        const auto is_around = [&](const Rect& label) {
            return label.Inset(-3).Contains(box.min) && label.Inset(-3).Contains(box.max);
        };
        if (box.width() * box.height() > 2 * largest_anchor_area &&
            std::ranges::none_of(labels, is_around))
            report.background_rects.push_back(box);
    }
    // The window's rows leave no room for braces.
    std::vector<Annotation> annotations;
    for (const Annotation* annotation : view.subject.annotations) {
        Annotation& copy = annotations.emplace_back(*annotation);
        if (copy.kind == Annotation::Kind::kBrace) copy.kind = Annotation::Kind::kBox;
    }
    for (const Annotation& annotation : annotations) request.annotations.push_back(&annotation);
    const PictureStyle& style = view.style;
    theme.font_size.tiny =
        style.has_small_annotations ? theme.font_size.small : theme.font_size.large;
    if (style.annotation_font_size > 0) {
        theme.font_size.tiny = style.annotation_font_size;
        // Notes wrap at a width that is proportional to the scale.
        theme.scale = theme.font_size.tiny / FontSizes().body;
    }
    theme.alarm = theme.accent;  // The color of the pointer. Red would be read as a fault.
    // A target that is scrolled out of view or in a closed panel is no error here.
    const UiContext ui_context{theme, view.fonts};
    Annotator annotator(ui_context, display_list, report.bounds->max.x, {request, report},
                        view.translator.language(), view.theme.alarm, labels);
    for (const Annotation& annotation : annotations) annotator.DrawShapes(annotation, view.cluster);
    annotator.DrawNotes();
    view.ViewState<PictureBoxes>().notes = annotator.note_boxes();
    ImGui::SetCursorScreenPos({0, 0});
    ImGui::BeginChild("###notes", ImGui::GetIO().DisplaySize, 0,
                      ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoBackground);
    ImguiCanvas canvas = WindowCanvas(view);
    display_list.DrawOn(canvas);
    ImGui::EndChild();
}

}  // namespace render::views
