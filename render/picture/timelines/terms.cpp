// The terms view: each term with its election and leader, as in Figure 5 of the Raft paper, and the
// term that each server was in.
#include <algorithm>
#include <cmath>
#include <span>
#include <string>

#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/picture.h"

namespace render::views {

namespace {

using raft::sim::StateBand;

// More terms never fit at a readable width.
constexpr std::size_t kTermsMax = 48;
// A server's row omits spans older than this many.
constexpr std::ptrdiff_t kTermSpansMax = 20'000;
// Dragging by this many pixels scrolls by one term.
constexpr float kTermDragStep = 48;
// A step ends at the instant of a timeout or a vote. To make its result visible, the current
// instant is given a duration of `kInstantMicros` and a width of `kInstantWidth` pixels.
constexpr double kInstantMicros = 0.25;
constexpr float kInstantWidth = 26;
// The height of the legend and the buttons above the terms, in unscaled pixels.
constexpr float kTermsHeadHeight = 30;

struct TermLeader {
    std::size_t slot = 0;  // S1 is 0.
    StateBand election_band{};
};

struct TermRecord {
    StateBand first_band{};  // The first band of any server in this term.
    std::size_t candidate_count = 0;
    // In order of election. A second one violates Election Safety.
    std::vector<TermLeader> leaders{};
};

struct TermHistory {
    BandReader reader{};
    std::vector<TermRecord> terms{};                 // Ascending; the first is the initial term.
    std::vector<raft::Term> last_candidacy_terms{};  // The term of each server's last candidacy.
};

void NoteTerm(TermHistory& term_history, std::size_t server, const StateBand& band) {
    auto term =
        std::ranges::lower_bound(term_history.terms, band.term, {},
                                 [](const TermRecord& record) { return record.first_band.term; });
    if (term == term_history.terms.end() || term->first_band.term != band.term) {
        term = term_history.terms.insert(term, {.first_band = band});
    }
    if (band.at < term->first_band.at) term->first_band = band;
    if (band.state == DisplayRole::kCandidate &&
        term_history.last_candidacy_terms[server] != band.term) {
        term_history.last_candidacy_terms[server] = band.term;
        term->candidate_count += 1;
    }
    std::vector<TermLeader>& leaders = term->leaders;
    if (band.state != DisplayRole::kLeader ||
        std::ranges::count(leaders, server, &TermLeader::slot) > 0)
        return;
    leaders.push_back({server, band});
    std::ranges::sort(leaders, {}, [](const TermLeader& element) {
        return element.election_band.previous_event;
    });
}

const std::vector<TermRecord>& TermsOf(const PictureView& view) {
    const raft::sim::History& history = view.past.history;
    TermHistory& term_history = view.ScriptViewState<TermHistory>();
    if (!term_history.reader.CanContinue(history)) term_history = {};
    term_history.last_candidacy_terms.resize(history.cluster().servers().size());
    term_history.reader.Read(history, [&](std::size_t server, const StateBand& band) {
        NoteTerm(term_history, server, band);
    });
    return term_history.terms;
}

// Returns the terms that were the highest in the cluster when they began, in order.
std::vector<const TermRecord*> HighestOf(const std::vector<TermRecord>& terms) {
    std::vector<const TermRecord*> highest;
    const auto start_of = [](const TermRecord& term) {
        return std::pair(term.first_band.at, term.first_band.previous_event);
    };
    for (auto term = terms.rbegin(); term != terms.rend(); ++term) {
        if (highest.empty() || start_of(*term) < start_of(*highest.back()))
            highest.push_back(&*term);
    }
    std::reverse(highest.begin(), highest.end());
    return highest;
}

struct TermsViewState {
    bool shows_whole_run = false;  // Show all terms to scale.
    // The last term shown unless `shows_whole_run`; nullopt for the newest.
    std::optional<raft::Term> last_shown_term{};
    std::optional<raft::Term> hovered_term{};
};

// Draws an election as a hatched area, as in the paper's figure.
void DrawElection(Canvas& canvas, const Theme& theme, const Rect& rect, const TermHue& hue) {
    if (rect.width() <= 0) return;
    canvas.FillRect(rect, 0, theme.card_fill);
    Hatch(canvas, rect, 6 * theme.scale, {hue.outline, theme.normal_stroke});
}

class TermStrip {
  public:
    TermStrip(const PictureView& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          canvas_(WindowCanvas(view)),
          state_(view.ViewState<TermsViewState>()),
          bounds_(area.Inset(view.theme.spacing.small)),
          terms_(HighestOf(TermsOf(view))) {
        const TextStyle style{theme_.text, theme_.font_size.tiny, FontKind::kSemiBold};
        names_width_ = Px(24);
        for (const auto& server : view.cluster.servers()) {
            const float width = canvas_.MeasureText(view.translator.Server(server.id()), style).x;
            names_width_ = std::max(names_width_, width + theme_.spacing.small);
        }
        names_width_ = std::min(names_width_, Px(84));
        const float top = bounds_.min.y + Px(kTermsHeadHeight) + theme_.spacing.tight;
        const float height = Clamp(bounds_.height() * 0.26F, Px(44), Px(90));
        strip_ = {{bounds_.min.x + names_width_, top}, {bounds_.max.x, top + height}};
        if (terms_.empty()) return;
        if (state_.shows_whole_run) {
            LayOutAll();
        } else {
            LayOutNewest();
        }
        if (first_shown_index_ == 0 || view.style.shows_controls) return;
        // Without controls, nobody can scroll to earlier terms, so show all of them.
        blocks_.clear();
        first_shown_index_ = 0;
        LayOutAll();
    }

    void Draw() {
        if (blocks_.empty()) return;
        if (view_.style.shows_key) DrawHead();
        HandlePointer();
        for (const Block& block : blocks_) {
            if (block.first >= first_shown_index_) DrawBlock(block);
        }
        if (first_shown_index_ > 0 && !state_.shows_whole_run) DrawEarlier();
        DrawRows();
        if (blocks_.back().last + 1 < terms_.size() || view_.style.time_range) return;
        canvas_.Line({strip_.max.x, strip_.min.y}, {strip_.max.x, bounds_.max.y},
                     {theme_.accent, theme_.normal_stroke});
    }

  private:
    // A term, or several merged ones that share a few pixels. Times are in microseconds.
    struct Block {
        std::size_t first = 0;  // Indices into `terms_`, inclusive.
        std::size_t last = 0;
        double from = 0;
        double elected_at = 0;  // When its leader was elected; `to` if it has none.
        double to = 0;

        [[nodiscard]] bool merged() const { return first < last; }
    };
    // A phase of a term: its end time, its minimum width, and its weight for spare width.
    struct Part {
        double to = 0;
        float min_width = 0;
        float weight = 0;
    };
    struct Knot {
        double at = 0;
        float x = 0;
    };

    [[nodiscard]] float Px(float logical) const { return logical * theme_.scale; }
    [[nodiscard]] std::string Say(const MsgId& text, const Placeholders& placeholders = {}) const {
        return view_.translator.Say(text, placeholders);
    }

    [[nodiscard]] double Now() const { return static_cast<double>(view_.past.history.now()); }
    [[nodiscard]] Block BlockOf(std::size_t i) const {
        const TermRecord& term = *terms_[i];
        const double to = i + 1 < terms_.size() ? static_cast<double>(terms_[i + 1]->first_band.at)
                                                : Now() + kInstantMicros;
        return {
            .first = i,
            .last = i,
            .from = static_cast<double>(term.first_band.at),
            .elected_at = term.leaders.empty()
                              ? to
                              : std::min(static_cast<double>(term.leaders[0].election_band.at), to),
            .to = to};
    }
    // Returns the normal operation of `block`: the times at which its leader was running as such.
    [[nodiscard]] std::vector<LaneSpan> LeadingSpans(const Block& block) const {
        if (!HasLeader(block)) return {};
        const TermRecord& term = *terms_[block.last];
        const Lanes lanes(view_.past.history, Lanes::Until::kNow);
        std::vector<LaneSpan> leading;
        for (const TermLeader& leader : term.leaders) {
            std::vector<LaneSpan> spans = lanes.Spans(leader.slot, block.from, block.to);
            if (!spans.empty()) spans.back().end_time = block.to;  // With the current instant.
            for (const LaneSpan& span : spans) {
                if (span.role == DisplayRole::kLeader && span.term == term.first_band.term)
                    leading.push_back(span);
            }
        }
        return leading;
    }
    [[nodiscard]] double EndOfLeadership(const Block& block) const {
        double end = block.elected_at;
        for (const LaneSpan& span : LeadingSpans(block)) end = std::max(end, span.end_time);
        return end;
    }
    // Returns whether `block` is term 0, the time before the first election.
    [[nodiscard]] bool IsTermZero(const Block& block) const {
        return terms_[block.last]->first_band.term == 0;
    }
    [[nodiscard]] bool HasLeader(const Block& block) const {
        return !block.merged() && !terms_[block.last]->leaders.empty();
    }
    [[nodiscard]] bool HasSeveralLeaders(const Block& block) const {
        return std::ranges::any_of(
            std::span(terms_).subspan(block.first, block.last + 1 - block.first),
            [](const TermRecord* term) { return term->leaders.size() > 1; });
    }
    [[nodiscard]] std::string NameOf(const Block& block) const {
        const std::string number = TermNumber(view_, terms_[block.last]->first_band.term);
        if (block.merged()) {
            const std::string first = std::to_string(terms_[block.first]->first_band.term);
            return Say(_("terms {a}–{b}"), {{"a", first}, {"b", number}});
        }
        if (IsTermZero(block) && view_.cluster.Knows(Knowledge::kInternals))
            return Say(_("no term yet"));
        return Say(_("term {n}"), {{"n", number}});
    }
    // Returns the names of the leaders, or why there is none.
    [[nodiscard]] std::string OutcomeOf(const Block& block) const {
        if (block.merged() || IsTermZero(block)) return {};
        const TermRecord& term = *terms_[block.last];
        std::string names;
        for (const TermLeader& leader : term.leaders)
            names += (names.empty() ? "" : " + ") + view_.translator.Server(NodeAt(leader.slot));
        if (!names.empty()) return names;
        return Say(block.last + 1 < terms_.size() ? _("no leader") : _("election", "under way"));
    }

    [[nodiscard]] float XOf(double time) const {
        if (time <= knots_.front().at) return knots_.front().x;
        for (std::size_t i = 1; i < knots_.size(); ++i) {
            const Knot& a = knots_[i - 1];
            const Knot& b = knots_[i];
            if (time > b.at) continue;
            const double fraction = b.at > a.at ? (time - a.at) / (b.at - a.at) : 1;
            return a.x + (b.x - a.x) * static_cast<float>(fraction);
        }
        return knots_.back().x;
    }

    // Lays out all terms to scale, merging those that share a few pixels.
    void LayOutAll() {
        constexpr double kBlockWidthMin = 4;  // In pixels.
        const auto from = static_cast<double>(terms_.front()->first_band.at);
        const double to = Now() + kInstantMicros;
        micros_per_pixel_ = (to - from) / std::max(1.0F, strip_.width());
        const double min_duration = kBlockWidthMin * std::max(micros_per_pixel_, 1e-9);
        for (std::size_t i = 0; i < terms_.size(); ++i) {
            const Block block = BlockOf(i);
            const bool merges_with_previous =
                !blocks_.empty() && !IsTermZero(blocks_.back()) &&
                (blocks_.back().to - blocks_.back().from < min_duration ||
                 (blocks_.back().merged() && block.to - block.from < min_duration));
            if (merges_with_previous) {
                blocks_.back().last = i;
                blocks_.back().to = block.to;
            } else {
                blocks_.push_back(block);
            }
        }
        knots_ = {{from, strip_.min.x}, {to, strip_.max.x}};
    }

    // Lays out the latest terms that fit, each at a readable width and longer ones wider.
    void LayOutNewest() {
        std::size_t last = terms_.size() - 1;
        while (state_.last_shown_term && last > 0 &&
               terms_[last]->first_band.term > *state_.last_shown_term)
            --last;
        for (std::size_t i = last + 1 - std::min(last + 1, kTermsMax); i <= last; ++i) {
            blocks_.push_back(BlockOf(i));
        }
        MeasureParts();
        const float width = strip_.width();
        std::vector<Part> parts;
        float used_width = 0;
        for (auto block = blocks_.rbegin(); block != blocks_.rend(); ++block) {
            const std::vector<Part> block_parts = PartsOf(*block);
            float min_width = 0;
            for (const Part& part : block_parts) min_width += part.min_width;
            if (!parts.empty() && used_width + min_width > width) break;
            used_width += min_width;
            parts.insert(parts.begin(), block_parts.begin(), block_parts.end());
            first_shown_index_ = block->first;
        }
        float total_weight = 0;
        for (const Part& part : parts) total_weight += part.weight;
        const float spare_width = std::max(width - used_width, 0.0F);
        const float shrink_factor = used_width > width ? width / used_width : 1;
        float x = strip_.min.x;
        knots_.push_back({static_cast<double>(terms_[first_shown_index_]->first_band.at), x});
        for (const Part& part : parts) {
            x += part.min_width * shrink_factor +
                 (total_weight > 0 ? spare_width * part.weight / total_weight : 0);
            if (knots_.back().at < Now() && Now() < part.to)
                knots_.push_back({Now(), std::max(knots_.back().x, x - Px(kInstantWidth))});
            knots_.push_back({part.to, x});
        }
    }

    // Computes the minimum width of each kind of phase from its widest label.
    void MeasureParts() {
        const TextStyle style{theme_.text, theme_.font_size.tiny, FontKind::kSemiBold};
        const float pad = 2 * theme_.spacing.tight + theme_.thin_stroke + 1;
        const auto width_of = [&](const std::string& text) {
            return canvas_.MeasureText(text, style).x + pad;
        };
        election_min_width_ = Px(16);
        normal_min_width_ = no_leader_min_width_ = Px(40);
        term_zero_min_width_ = Px(30);
        for (const Block& block : blocks_) {
            const float name_width = width_of(NameOf(block));
            if (IsTermZero(block)) {
                term_zero_min_width_ = std::max(term_zero_min_width_, name_width);
            } else if (!HasLeader(block)) {
                no_leader_min_width_ =
                    std::max({no_leader_min_width_, name_width, width_of(OutcomeOf(block))});
            } else {
                const float election_width =
                    block.elected_at > block.from ? election_min_width_ : 0;
                normal_min_width_ = std::max(
                    {normal_min_width_, name_width - election_width, width_of(OutcomeOf(block))});
            }
        }
    }

    [[nodiscard]] std::vector<Part> PartsOf(const Block& block) const {
        const auto weight = [](double from, double to) {
            return static_cast<float>(std::sqrt(std::max(to - from, 0.0)));
        };
        // Omit term 0 if it has no duration.
        if (IsTermZero(block) && block.to == block.from && terms_.size() > 1) return {};
        if (!HasLeader(block)) {
            const float min_width = IsTermZero(block) ? term_zero_min_width_ : no_leader_min_width_;
            return {{block.to, min_width, weight(block.from, block.to)}};
        }
        std::vector<Part> parts;
        // Elections are short, so they get no spare width.
        if (block.elected_at > block.from)
            parts.push_back({block.elected_at, election_min_width_, 0});
        const double led_until = EndOfLeadership(block);
        parts.push_back({led_until, normal_min_width_, weight(block.elected_at, led_until)});
        if (led_until < block.to)
            parts.push_back({block.to, election_min_width_, weight(led_until, block.to)});
        return parts;
    }

    // Draws the legend on the left, and the switch between newest and all terms on the right.
    void DrawHead() {
        const Rect head{bounds_.min, {bounds_.max.x, bounds_.min.y + Px(kTermsHeadHeight)}};
        const float y = head.center().y;
        const float button_size = Px(22);
        float right = head.max.x;
        const char* const toggle_label =
            view_.Say(state_.shows_whole_run ? _("Latest terms") : _("Whole run"));
        const float width = ButtonLabelWidth(view_, toggle_label) + 2 * theme_.spacing.small;
        if (TextButton(view_, "###terms-whole", toggle_label,
                       {{right - width, y - button_size / 2}, {right, y + button_size / 2}})) {
            state_.shows_whole_run = !state_.shows_whole_run;
            state_.last_shown_term.reset();
        }
        TooltipForLastItem(
            view_,
            view_.Say(state_.shows_whole_run
                          ? _("Show only the latest terms, wide enough to read")
                          : _("Show all terms, with widths proportional to their duration")));
        if (view_.style.shows_controls) right -= width + theme_.spacing.tight;
        if (!state_.shows_whole_run && blocks_.back().last + 1 < terms_.size()) {
            if (IconButton(
                    view_, "###terms-later", Icon::kCaretRight,
                    {{right - button_size, y - button_size / 2}, {right, y + button_size / 2}},
                    {.borderless = true})) {
                LookBack(-1);
            }
            TooltipForLastItem(view_, view_.Say(_("Show later terms")));
            right -= button_size + theme_.spacing.tight;
        }
        float x = head.min.x;
        const TextStyle legend_style{theme_.text_muted, theme_.font_size.tiny};
        for (const bool is_election : {true, false}) {
            const char* text = view_.Say(is_election ? _("election") : _("normal operation"));
            const float needed_width = canvas_.MeasureText(text, legend_style).x + Px(24);
            if (x + needed_width > right) return;
            const Rect sample{{x, y - Px(6)}, {x + Px(18), y + Px(6)}};
            if (is_election) DrawElection(canvas_, theme_, sample, theme_.no_term_hue);
            if (!is_election) canvas_.FillRect(sample, 0, theme_.no_term_hue.fill);
            canvas_.StrokeRect(sample, 0, {theme_.no_term_hue.outline, theme_.thin_stroke});
            canvas_.Text({sample.max.x + Px(6), y}, text, legend_style);
            x += needed_width + theme_.spacing.medium;
        }
    }

    // Draws the button that scrolls to earlier terms.
    void DrawEarlier() {
        const float side = Px(18);
        const Vec2 corner{strip_.min.x - side - Px(2), strip_.center().y - side / 2};
        if (IconButton(view_, "###terms-earlier", Icon::kCaretLeft,
                       {corner, corner + Vec2{side, side}}, {.borderless = true})) {
            LookBack(1);
        }
        TooltipForLastItem(view_, view_.Say(_("Show earlier terms")));
    }

    // Scrolls back by `term_count` terms, or forward if negative. Reaching the newest resumes
    // following it.
    void LookBack(int term_count) {
        if (state_.shows_whole_run || term_count == 0) return;
        const int newest_index = static_cast<int>(terms_.size()) - 1;
        const int new_last_index =
            Clamp(static_cast<int>(blocks_.back().last) - term_count, 0, newest_index);
        state_.last_shown_term.reset();
        if (new_last_index < newest_index)
            state_.last_shown_term =
                terms_[static_cast<std::size_t>(new_last_index)]->first_band.term;
    }

    void HandlePointer() {
        constexpr float kClickSlop = 6;  // A pointer that has moved more pixels has dragged.
        const bool clicked = PointerAreaAt("###term-strip", strip_);
        const ImGuiIO& io = ImGui::GetIO();
        const Block* block_under_pointer = nullptr;
        const Block* tooltip_block = nullptr;
        for (const Block& block : blocks_) {
            const bool contains_pointer =
                io.MousePos.x >= XOf(block.from) && io.MousePos.x < XOf(block.to);
            if (contains_pointer && block.first >= first_shown_index_ &&
                block_under_pointer == nullptr)
                block_under_pointer = &block;
            if (state_.hovered_term == terms_[block.last]->first_band.term) tooltip_block = &block;
        }
        const bool hovered = ImGui::IsItemHovered();
        state_.hovered_term.reset();
        if (hovered && block_under_pointer != nullptr)
            state_.hovered_term = terms_[block_under_pointer->last]->first_band.term;
        if (hovered) LookBack(static_cast<int>(std::round(io.MouseWheel + io.MouseWheelH)));
        if (ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left)) {
            const float distance = ImGui::GetMouseDragDelta(ImGuiMouseButton_Left).x;
            const int steps = static_cast<int>(distance / Px(kTermDragStep));
            LookBack(steps);
            if (steps != 0) ImGui::ResetMouseDragDelta(ImGuiMouseButton_Left);
        }
        const bool was_dragged =
            io.MouseDragMaxDistanceSqr[ImGuiMouseButton_Left] > kClickSlop * kClickSlop;
        if (clicked && !was_dragged && block_under_pointer != nullptr) {
            view_.PostIntent(GoToTime{static_cast<std::int64_t>(block_under_pointer->from)});
        }
        const bool shows_hint = hovered && !ImGui::IsMouseDown(ImGuiMouseButton_Left);
        if (shows_hint && tooltip_block != nullptr) DrawTooltip(view_, HintOf(*tooltip_block));
    }

    [[nodiscard]] std::vector<std::string> HintOf(const Block& block) const {
        std::vector<std::string> lines{NameOf(block)};
        if (block.merged()) {
            const auto terms_with_leader = std::ranges::count_if(
                std::span(terms_).subspan(block.first, block.last + 1 - block.first),
                [](const TermRecord* term) { return !term->leaders.empty(); });
            lines.push_back(Say(_("{n} terms, {led} of them with a leader."),
                                {{"n", std::to_string(block.last + 1 - block.first)},
                                 {"led", std::to_string(terms_with_leader)}}));
        } else if (IsTermZero(block)) {
            lines.push_back(
                Say(_("Every server starts as a follower in term 0. There is no leader "
                      "before the first election.")));
        } else {
            DescribeElection(block, lines);
            const bool has_ended = block.last + 1 < terms_.size();
            lines.push_back(
                Say(has_ended ? _("It was the highest term for {length}.")
                              : _("It has been the highest term for {length}."),
                    {{"length", DurationText(static_cast<Micros>(block.to - block.from))}}));
            lines.push_back(
                Say(_("Terms act as a logical clock. Each begins with an election, and a server "
                      "that sees a higher term adopts it.")));
        }
        lines.push_back(Say(_("paper §5.1, Fig. 5 · dissertation §3.3, Fig. 3.4")));
        lines.push_back(Say(_("Click to go to the start of this term.")));
        return lines;
    }

    void DescribeElection(const Block& block, std::vector<std::string>& lines) const {
        const TermRecord& term = *terms_[block.last];
        lines.push_back(Say(
            term.candidate_count == 0   ? _("Began at {time}.")
            : term.candidate_count == 1 ? _("Began at {time}, with {n} candidate.")
                                        : _("Began at {time}, with {n} candidates."),
            {{"time", TimeText(term.first_band.at)}, {"n", std::to_string(term.candidate_count)}}));
        for (const TermLeader& leader : term.leaders) {
            lines.push_back(
                Say(_("{server} was elected at {time}, after {length}."),
                    {{"server", view_.translator.Server(NodeAt(leader.slot))},
                     {"time", TimeText(leader.election_band.at)},
                     {"length", TimeText(leader.election_band.at - term.first_band.at)}}));
            const std::string votes = VotesOf(leader);
            if (!votes.empty()) lines.push_back(votes);
            if (static_cast<double>(leader.election_band.at) > block.to) {
                lines.push_back(
                    Say(_("By then, another server had already started a higher term.")));
            }
        }
        if (term.leaders.size() > 1)
            lines.push_back(Say(_("More than one leader in a term violates Election Safety.")));
        if (term.leaders.empty() && block.last + 1 < terms_.size())
            lines.push_back(Say(_("No candidate won a majority before the next election began.")));
    }

    // Describes the vote count that elected `leader`; empty if it is unavailable.
    [[nodiscard]] std::string VotesOf(const TermLeader& leader) const {
        const raft::sim::EventId election_event_id = EventStartingBand(
            view_.past.history, leader.election_band, 0, leader.slot, raft::sim::DigestKind::kRole);
        // The deciding vote is the event just before the role change.
        const raft::sim::Event* const event =
            election_event_id == 0 ? nullptr : view_.past.find_event(election_event_id - 1);
        const auto* const vote_counted =
            event == nullptr ? nullptr : raft::sim::NodeEventAs<raft::VoteCounted>(*event);
        if (vote_counted == nullptr) return {};
        return Say(
            vote_counted->outgoing_votes_needed > 0
                ? _("Votes: {n} in C_new ({needed} required) and {m} in C_old ({wanted} required).")
                : _("Votes: {n} ({needed} required)."),
            {{"n", std::to_string(vote_counted->vote_count)},
             {"needed", std::to_string(vote_counted->votes_needed)},
             {"m", std::to_string(vote_counted->outgoing_vote_count)},
             {"wanted", std::to_string(vote_counted->outgoing_votes_needed)}});
    }

    // Draws a term: the hatched election, the period with a leader, and its name above.
    void DrawBlock(const Block& block) {
        const float name_height = theme_.font_size.tiny * 1.35F;
        const float left = XOf(block.from);
        const Rect block_rect{
            {left, strip_.min.y},
            {std::max(XOf(block.to) - theme_.thin_stroke, left + 1), strip_.max.y}};
        const Rect body{{block_rect.min.x, block_rect.min.y + name_height}, block_rect.max};
        const float elected_x = std::min(XOf(block.elected_at), block_rect.max.x);
        const raft::Term term = terms_[block.last]->first_band.term;
        const TermHue& hue = theme_.Term(HueOf(term));
        const bool is_term_zero = IsTermZero(block);
        const bool has_leader = HasLeader(block);
        if (is_term_zero) {
            canvas_.FillRect(body, 0, theme_.track_fill);
        } else if (block.merged()) {
            canvas_.FillRect(body, 0, theme_.no_term_hue.fill);
        } else {
            DrawElection(canvas_, theme_, {body.min, {elected_x, body.max.y}}, hue);
            for (const LaneSpan& span : LeadingSpans(block)) {
                canvas_.FillRect({{XOf(span.start_time), body.min.y},
                                  {std::min(XOf(span.end_time), body.max.x), body.max.y}},
                                 0, hue.fill);
            }
        }
        Stroke outline{is_term_zero ? theme_.border : hue.outline, theme_.thin_stroke};
        if (HasSeveralLeaders(block)) outline = {theme_.alarm, theme_.thick_stroke};
        if (state_.hovered_term == term) {
            outline.color = theme_.accent;
            outline.width = theme_.normal_stroke * 1.4F;
        }
        canvas_.StrokeRect(body, 0, outline);
        const TextStyle title_style{theme_.text, theme_.font_size.tiny, FontKind::kSemiBold,
                                    Align::kCenter};
        const std::string number = TermNumber(view_, term);
        const std::string label = NameOf(block);
        const Vec2 title_position{block_rect.center().x, block_rect.min.y + name_height / 2};
        if (canvas_.MeasureText(label, title_style).x <= block_rect.width()) {
            canvas_.Text(title_position, label, title_style);
        } else if (canvas_.MeasureText(number, title_style).x + 2 <= block_rect.width() &&
                   !block.merged()) {
            canvas_.Text(title_position, number, title_style);
        }
        const Rect led{{elected_x, body.min.y}, {XOf(EndOfLeadership(block)), body.max.y}};
        DrawOutcome(block, has_leader ? led : body, hue);
    }

    void DrawOutcome(const Block& block, const Rect& bounds, const TermHue& hue) {
        constexpr float kIconRoom = 17;  // In unscaled pixels.
        const std::string text = OutcomeOf(block);
        const float pad = theme_.spacing.tight;
        TextStyle style{theme_.text_on_term, theme_.font_size.tiny, FontKind::kSemiBold,
                        Align::kCenter};
        const float width = canvas_.MeasureText(text, style).x;
        if (text.empty() || width + 2 * pad > bounds.width()) return;
        Vec2 at = bounds.center();
        if (!HasLeader(block)) {
            const Vec2 half{width / 2 + pad, theme_.font_size.tiny * 0.65F};
            canvas_.FillRect({at - half, at + half}, theme_.corner_radius_small, theme_.card_fill);
            style.color = theme_.text;
        } else if (width + Px(kIconRoom) + 2 * pad <= bounds.width()) {
            const bool has_several_leaders = HasSeveralLeaders(block);
            DrawIcon(canvas_, has_several_leaders ? Icon::kWarning : Icon::kCrown,
                     at - Vec2{width / 2 + Px(2), 0}, Px(13),
                     has_several_leaders ? theme_.alarm : hue.outline);
            at.x += Px(kIconRoom) / 2;
        }
        canvas_.Text(at, text, style);
    }

    void DrawRows() {
        const Rect rows{{bounds_.min.x, strip_.max.y + theme_.spacing.small}, bounds_.max};
        const std::vector<Slot> slots = ShownSlots(view_);
        const auto count = static_cast<float>(slots.size());
        const float pitch = Clamp(rows.height() / count, Px(15), Px(34));
        BeginPanel("###term-rows", rows, theme_.panel_fill, true);
        ImguiCanvas canvas = WindowCanvas(view_);
        const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
        ImGui::Dummy({1, std::max(pitch * count - 1, 1.0F)});
        const Lanes lanes(view_.past.history, Lanes::Until::kNow);
        for (std::size_t row = 0; const Slot slot : slots) {
            const float y = start.y + pitch * (static_cast<float>(row++) + 0.5F);
            DrawEllipsized(canvas, {start.x, y}, view_.translator.Server(NodeAt(slot)),
                           {theme_.text, theme_.font_size.tiny, FontKind::kSemiBold},
                           names_width_ - theme_.spacing.tight);
            view_.AnchorAt({{start.x, y - Px(6)}, {start.x + names_width_, y + Px(6)}},
                           NodeAt(slot));
            std::optional<raft::Term> previous_term;
            std::optional<raft::Term> labeled_term;
            for (const LaneSpan& span : VisibleSpans(lanes, slot)) {
                DrawSpan(canvas, span, y, previous_term != span.term);
                if (labeled_term != span.term && WriteTerm(canvas, span, y))
                    labeled_term = span.term;
                previous_term = span.term;
            }
        }
        EndPanel();
    }

    // Returns a server's spans within the terms that are laid out. A span that is too short to see
    // is merged into the next one, but a brief leader stays visible.
    [[nodiscard]] std::vector<LaneSpan> VisibleSpans(const Lanes& lanes, std::size_t server) const {
        const auto too_short = [&](const LaneSpan& span) {
            return span.end_time - span.start_time < 2 * micros_per_pixel_;
        };
        std::vector<LaneSpan> visible;
        for (const LaneSpan& span :
             lanes.Spans(server, blocks_.front().from, blocks_.back().to, kTermSpansMax)) {
            if (visible.empty() || !too_short(visible.back())) {
                visible.push_back(span);
            } else if (visible.back().role == DisplayRole::kLeader && too_short(span)) {
                visible.back().end_time = span.end_time;
            } else {
                visible.back() = {visible.back().start_time, span.end_time, span.role, span.term};
            }
        }
        if (!visible.empty() && visible.back().end_time == Now())
            visible.back().end_time = blocks_.back().to;
        return visible;
    }

    // Thick for a leader, hatched for a candidate, and faint while the server is down.
    void DrawSpan(Canvas& canvas, const LaneSpan& span, float y, bool is_new_term) const {
        constexpr float kHalfThickness = 3.5F;  // In unscaled pixels.
        const float from = std::max(XOf(span.start_time), strip_.min.x);
        const float to = XOf(span.end_time);
        if (to < from || (to == from && span.end_time > span.start_time)) return;
        const Color color = theme_.Term(HueOf(span.term)).outline;
        switch (span.role) {
            case DisplayRole::kLeader:
                canvas.FillRect({{from, y - Px(kHalfThickness)},
                                 {std::max(to, from + 1), y + Px(kHalfThickness)}},
                                0, color);
                break;
            case DisplayRole::kCandidate:
            case DisplayRole::kPreCandidate:
                Hatch(canvas, {{from, y - Px(kHalfThickness)}, {to, y + Px(kHalfThickness)}}, Px(4),
                      {color, theme_.normal_stroke});
                break;
            case DisplayRole::kUnknown:
                return DrawUnknownInterval(canvas, theme_, from, to, y);
            case DisplayRole::kDown:
                canvas.Line({from, y}, {to, y},
                            {theme_.text_muted.WithAlpha(0.3F), theme_.thin_stroke});
                return;
            default:
                canvas.Line({from, y}, {to, y}, {color, theme_.normal_stroke * 1.4F});
                break;
        }
        // A tick marks a change of term.
        if (!is_new_term) return;
        canvas.Line({from, y - Px(5)}, {from, y + Px(5)}, {color, theme_.normal_stroke});
    }

    // Returns false if the span is too short for the term number.
    bool WriteTerm(Canvas& canvas, const LaneSpan& span, float y) const {
        const float from = std::max(XOf(span.start_time), strip_.min.x);
        const TextStyle style{theme_.text, theme_.font_size.tiny, FontKind::kSemiBold};
        if (span.role == DisplayRole::kUnknown) return false;
        const std::string term = TermNumber(view_, span.term);
        const float width = canvas.MeasureText(term, style).x;
        if (span.role == DisplayRole::kDown || width + Px(10) > XOf(span.end_time) - from)
            return false;
        const Vec2 corner{from + Px(3), y - theme_.font_size.tiny * 0.55F};
        canvas.FillRect({corner, corner + Vec2{width + Px(4), theme_.font_size.tiny * 1.1F}}, 0,
                        theme_.panel_fill);
        canvas.Text({from + Px(5), y}, term, style);
        return true;
    }

    const PictureView& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    TermsViewState& state_;
    Rect bounds_;
    std::vector<const TermRecord*> terms_;
    Rect strip_{};           // The row of terms; the servers' rows are below it.
    float names_width_ = 0;  // Width of the name column on its left.
    std::vector<Block> blocks_{};
    std::size_t first_shown_index_ = 0;  // Index of the first term that fits.
    std::vector<Knot> knots_{};          // Ascending points of the piecewise linear time axis.
    double micros_per_pixel_ = 0;        // 0 unless drawn to scale.
    float term_zero_min_width_ = 0;
    float election_min_width_ = 0;
    float normal_min_width_ = 0;
    float no_leader_min_width_ = 0;
};

}  // namespace

void DrawTerms(const PictureView& view, const Rect& area) {
    BeginPanel("###terms", area, view.theme.panel_fill);
    TermStrip(view, area).Draw();
    EndPanel();
}

}  // namespace render::views
