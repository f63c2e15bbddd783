// Tests the themes for readability and unambiguous colors.
//
// Checks the WCAG contrast of all text, CIEDE2000 distances between term colors (also under color
// blindness), that red has only one meaning, and the sizes meant for the back of a room.
#include "render/widgets/theme.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "tests/render/color_metrics.h"

namespace render::views::theme_test {

namespace {

constexpr std::array kThemes{ThemeKind::kLight, ThemeKind::kDark, ThemeKind::kProjector};
constexpr double kReadable = 4.5;
constexpr double kReadableFromAfar = 7;
constexpr double kVisible = 3;
// CIEDE2000 distances: distinguishable at a glance, and side by side.
constexpr double kApart = 10;
constexpr double kDifferent = 6;
constexpr double kFarApart = 15;
// The difference in L* that is distinguishable in grayscale.
constexpr double kGreyApart = 5;

// Runs `body(theme)` for each theme, with its number in what a failing check prints.
template <typename Body>
void ForEachTheme(Body body) {
    for (const ThemeKind kind : kThemes) {
        CAPTURE(static_cast<int>(kind));
        body(MakeTheme(kind));
    }
}

std::vector<Color> Surfaces(const Theme& theme) {
    return {theme.stage_fill,  theme.panel_fill, theme.card_fill,
            theme.button_fill, theme.hover_fill, theme.track_fill};
}

std::vector<TermHue> AllTerms(const Theme& theme) {
    std::vector<TermHue> terms(theme.term_hues.begin(), theme.term_hues.end());
    terms.push_back(theme.no_term_hue);
    return terms;
}

// Returns each text color with a background on which it is drawn.
using Pair = std::pair<Color, Color>;

std::vector<Pair> TextPairs(const Theme& t) {
    std::vector<Pair> pairs{
        {t.text, t.accent_soft},
        {t.text_muted, t.accent_soft},
        {t.text, t.success_soft},
        {t.text, t.alarm_soft},
        {t.text, t.down_fill},
        {t.text_muted, t.down_fill},
        {t.text_on_accent, t.accent},
        {t.text, t.change_fill},
        {t.text_muted, t.change_fill},
        {t.accent, t.accent_soft},
        {t.success, t.success_soft},
        {t.success, t.panel_fill},
        {t.success, t.card_fill},
        {t.success, t.button_fill},
        {t.alarm, t.alarm_soft},
        {t.tooltip_title_text, t.tooltip_fill},
        {t.tooltip_body_text, t.tooltip_fill},
        {t.request_input, t.request_input_fill},
        {t.message_input, t.message_input_fill},
        {t.tick_input, t.tick_input_fill},
        {t.text, t.request_input_fill},
        {t.text, t.message_input_fill},
        {t.text, t.tick_input_fill},
    };
    for (const Color ground : Surfaces(t)) {
        pairs.emplace_back(t.text, ground);
        pairs.emplace_back(t.text_muted, ground);
    }
    for (const Color ground : {t.stage_fill, t.panel_fill, t.card_fill, t.button_fill}) {
        for (const Color ink : {t.accent, t.alarm, t.bug_banner, t.request_input, t.message_input,
                                t.tick_input, t.quorum_old, t.quorum_new}) {
            pairs.emplace_back(ink, ground);
        }
    }
    for (const TermHue& term : AllTerms(t)) pairs.emplace_back(t.text_on_term, term.fill);
    // The text on a leader's disc.
    for (const TermHue& term : t.term_hues) pairs.push_back({t.text_on_accent, term.outline});
    return pairs;
}

// Returns the colors that denote neither a term nor a fault.
std::vector<Color> NonAlarmColors(const Theme& t) {
    return {t.text,
            t.text_muted,
            t.accent,
            t.accent_soft,
            t.accent_border,
            t.change_fill,
            t.success,
            t.success_soft,
            t.request_input,
            t.request_input_fill,
            t.message_input,
            t.tick_input,
            t.tick_input_fill,
            t.quorum_old,
            t.message_input_fill,
            t.quorum_new,
            t.link_color,
            t.timer_color,
            t.control_border,
            t.down_fill,
            t.down_outline,
            t.tooltip_fill,
            t.tooltip_body_text,
            t.hover_fill,
            t.border,
            t.track_fill,
            t.no_term_hue.fill,
            t.no_term_hue.outline,
            t.stage_fill,
            t.panel_fill,
            t.card_fill,
            t.button_fill,
            t.tooltip_title_text,
            t.text_on_accent};
}

bool IsRed(Color color) {
    const Lch polar = LchOf(color);
    return polar.chroma >= 5 && (polar.hue >= 352 || polar.hue <= 48);
}

// Both are drawn wherever a term is: one of them is enough to tell two terms apart.
double TermDistance(const TermHue& a, const TermHue& b, const VisionModel& vision) {
    return std::max(Distance(a.fill, b.fill, vision), Distance(a.outline, b.outline, vision));
}

}  // namespace

TEST_CASE("theme: the color metrics match published values") {
    const Color black{0, 0, 0};
    const Color white{255, 255, 255};
    CHECK(Contrast(black, white) == doctest::Approx(21));
    CHECK(Contrast({118, 118, 118}, white) == doctest::Approx(4.54).epsilon(0.002));
    CHECK(Distance(black, white) == doctest::Approx(100).epsilon(0.001));
    CHECK(Distance(white, white) == doctest::Approx(0));
    CHECK(Distance({255, 0, 0}, {0, 255, 0}) == doctest::Approx(86.61).epsilon(0.001));
    CHECK(Distance({255, 0, 0}, {0, 0, 255}) == doctest::Approx(52.88).epsilon(0.001));
    // Red and green are far apart, but not with deuteranopia.
    const Color red{190, 60, 0};
    const Color green{110, 110, 0};
    CHECK(Distance(red, green) > 3 * Distance(red, green, VisionModels()[2]));
    CHECK(IsRed({255, 0, 0}));
    CHECK_FALSE(IsRed({255, 165, 0}));
    CHECK_FALSE(IsRed({255, 0, 255}));
}

TEST_CASE("theme: every text is readable on every surface that it is put on") {
    ForEachTheme([](const Theme& theme) {
        for (const auto& [ink, ground] : TextPairs(theme)) {
            const auto hue = LchOf(ink).hue;
            const auto lightness = LchOf(ground).lightness;
            CAPTURE(hue);
            CAPTURE(lightness);
            CHECK(Contrast(ink, ground) >= kReadable);
        }
    });
}

TEST_CASE("theme: the projector's ink is readable from afar") {
    const Theme theme = MakeTheme(ThemeKind::kProjector);
    CHECK(theme.text == Color{0, 0, 0});
    for (const Color ground : Surfaces(theme)) {
        CHECK(Contrast(theme.text, ground) >= kReadableFromAfar);
        CHECK(Contrast(theme.text_muted, ground) >= kReadableFromAfar);
    }
    for (const TermHue& term : AllTerms(theme)) {
        CHECK(Contrast(theme.text_on_term, term.fill) >= kReadableFromAfar);
    }
    CHECK(Contrast(theme.accent, theme.panel_fill) >= kReadableFromAfar);
    CHECK(Contrast(theme.alarm, theme.panel_fill) >= kReadableFromAfar);
    CHECK(Contrast(theme.success, theme.success_soft) >= kReadableFromAfar);
    // Unlike in the light and dark themes, even separators have high contrast.
    CHECK(Contrast(theme.border, theme.panel_fill) >= kVisible);
}

TEST_CASE("theme: controls, links and timers have the contrast of WCAG 1.4.11") {
    ForEachTheme([](const Theme& theme) {
        for (const Color ground : Surfaces(theme)) {
            CHECK(Contrast(theme.control_border, ground) >= kVisible);
            CHECK(Contrast(theme.accent, ground) >= kVisible);
        }
        for (const Color line : {theme.link_color, theme.timer_color, theme.down_outline}) {
            for (const Color ground : {theme.stage_fill, theme.panel_fill, theme.card_fill})
                CHECK(Contrast(line, ground) >= kVisible);
        }
        CHECK(Contrast(theme.down_outline, theme.down_fill) >= kVisible);
        CHECK(Contrast(theme.success, theme.track_fill) >= kVisible);  // A lease's gauge.
    });
}

TEST_CASE("theme: rims and marks stand out from what is behind them") {
    ForEachTheme([](const Theme& theme) {
        for (const TermHue& term : AllTerms(theme)) {
            CHECK(Contrast(term.outline, term.fill) >= kVisible);
            for (const Color ground : {theme.stage_fill, theme.panel_fill, theme.track_fill}) {
                CHECK(Contrast(term.outline, ground) >= kVisible);
            }
        }
        for (const Color mark : {theme.alarm, theme.bug_banner, theme.success, theme.accent,
                                 theme.quorum_old, theme.quorum_new}) {
            CHECK(Contrast(mark, theme.stage_fill) >= kVisible);
            CHECK(Contrast(mark, theme.panel_fill) >= kVisible);
        }
    });
}

TEST_CASE("theme: neighboring terms are distinguishable with every kind of color vision") {
    ForEachTheme([](const Theme& theme) {
        const auto& terms = theme.term_hues;
        CHECK(terms.size() >= 8);  // The terms of the paper's Figure 7.
        for (std::size_t a = 0; a < terms.size(); ++a) {
            for (std::size_t b = a + 1; b < terms.size(); ++b) {
                const std::size_t apart = std::min(b - a, terms.size() - (b - a));
                CHECK(TermDistance(terms.at(a), terms.at(b), NormalVision()) >= kApart);
                // In a log, the fills of successive terms stand side by side.
                if (apart <= 2) CHECK(Distance(terms.at(a).fill, terms.at(b).fill) >= kFarApart);
                for (const VisionModel& vision : VisionModels()) {
                    CAPTURE(a);
                    CAPTURE(b);
                    CAPTURE(vision.name);
                    CHECK(TermDistance(terms.at(a), terms.at(b), vision) >=
                          (apart == 1 ? kApart : kDifferent));
                }
            }
        }
    });
}

TEST_CASE("theme: in grayscale, a term differs from the one before it") {
    ForEachTheme([](const Theme& theme) {
        const auto& terms = theme.term_hues;
        const auto lightness = [&](std::size_t term) {
            return LchOf(terms.at(term % terms.size()).fill).lightness;
        };
        for (std::size_t a = 0; a < terms.size(); ++a) {
            CAPTURE(a);
            CHECK(std::abs(lightness(a) - lightness(a + 1)) >= kGreyApart);
        }
    });
}

TEST_CASE("theme: terms and alarms share no colour") {
    ForEachTheme([](const Theme& theme) {
        for (const TermHue& term : theme.term_hues) {
            for (const Color color : {term.fill, term.outline}) {
                CHECK(Distance(color, theme.alarm) >= kFarApart);
                CHECK(Distance(color, theme.bug_banner) >= kFarApart);
                CHECK(Distance(color, theme.alarm_soft) >= kApart);
                CHECK(Distance(color, theme.no_term_hue.fill) >= kDifferent);
                CHECK(Distance(color, theme.no_term_hue.outline) >= kDifferent);
            }
        }
        for (const Color alarm : {theme.alarm, theme.bug_banner}) {
            CHECK(Distance(alarm, theme.down_fill) >= kFarApart);
            CHECK(Distance(alarm, theme.no_term_hue.outline) >= kFarApart);
        }
    });
}

TEST_CASE("theme: red means a violation or a fault, nothing else") {
    ForEachTheme([](const Theme& theme) {
        CHECK(IsRed(theme.alarm));
        CHECK(IsRed(theme.alarm_soft));
        CHECK(IsRed(theme.bug_banner));
        for (const TermHue& term : theme.term_hues) {
            CHECK_FALSE(IsRed(term.fill));
            CHECK_FALSE(IsRed(term.outline));
        }
        for (const Color color : NonAlarmColors(theme)) {
            CAPTURE(LchOf(color).hue);
            CAPTURE(LchOf(color).chroma);
            CHECK_FALSE(IsRed(color));
        }
    });
}

TEST_CASE("theme: no term is green, and on a light background every term is light") {
    const auto is_green = [](Color color) {
        return LchOf(color).hue > 105 && LchOf(color).hue < 205;
    };
    ForEachTheme([&](const Theme& theme) {
        CHECK(is_green(theme.success));
        for (const TermHue& term : theme.term_hues) {
            for (const Color color : {term.fill, term.outline}) {
                CHECK_FALSE(is_green(color));
                CHECK(Distance(color, theme.success) >= kFarApart);
                CHECK(Distance(color, theme.success_soft) >= kApart);
            }
            if (!theme.is_dark) CHECK(LchOf(term.fill).lightness >= 80);
        }
    });
}

TEST_CASE("theme: a server's inputs and the two quorums have hues that no term has") {
    ForEachTheme([](const Theme& theme) {
        const std::array inputs{theme.request_input, theme.message_input, theme.tick_input};
        const std::array quorums{theme.quorum_old, theme.quorum_new};
        for (const TermHue& term : theme.term_hues) {
            for (const Color color : {term.fill, term.outline}) {
                for (const Color input : inputs) CHECK(Distance(color, input) >= kApart);
                for (const Color quorum : quorums) CHECK(Distance(color, quorum) >= kApart);
            }
        }
        for (const VisionModel& vision : VisionModels()) {
            CAPTURE(vision.name);
            CHECK(Distance(inputs[0], inputs[1], vision) >= kApart);
            CHECK(Distance(inputs[0], inputs[2], vision) >= kApart);
            CHECK(Distance(inputs[1], inputs[2], vision) >= kApart);
            CHECK(Distance(quorums[0], quorums[1], vision) >= kApart);
        }
    });
}

TEST_CASE("theme: a hue beyond the palette wraps, and every size grows with the scale") {
    const Theme usual = MakeTheme(ThemeKind::kLight);
    const Theme twice = MakeTheme(ThemeKind::kLight, 2);
    const Theme projector = MakeTheme(ThemeKind::kProjector);
    const Theme projector_twice = MakeTheme(ThemeKind::kProjector, 2);
    CHECK(usual.Term(usual.term_hues.size() + 2).fill == usual.Term(2).fill);
    CHECK(usual.Term(kNoTermHue).fill == usual.no_term_hue.fill);
    constexpr std::array kTypes{&FontSizes::tiny,  &FontSizes::small, &FontSizes::body,
                                &FontSizes::large, &FontSizes::title, &FontSizes::clock};
    constexpr std::array kSpaces{&SpaceScale::hairline, &SpaceScale::tight, &SpaceScale::small,
                                 &SpaceScale::medium,   &SpaceScale::large, &SpaceScale::huge};
    constexpr std::array kLines{&Theme::scale,         &Theme::corner_radius_small,
                                &Theme::corner_radius, &Theme::corner_radius_large,
                                &Theme::thin_stroke,   &Theme::normal_stroke,
                                &Theme::thick_stroke};
    const auto check = [&](auto size_of) {
        CHECK(size_of(twice) == doctest::Approx(2 * size_of(usual)));
        CHECK(size_of(projector) == doctest::Approx(1.5 * size_of(usual)));
        CHECK(size_of(projector_twice) == doctest::Approx(3 * size_of(usual)));
    };
    for (const auto type : kTypes) check([type](const Theme& t) { return t.font_size.*type; });
    for (const auto space : kSpaces) check([space](const Theme& t) { return t.spacing.*space; });
    for (const auto line : kLines) check([line](const Theme& t) { return t.*line; });
}

TEST_CASE("theme: the highlight differs from every surface, and its rim shows in grayscale") {
    ForEachTheme([](const Theme& theme) {
        for (const Color surface : {theme.stage_fill, theme.panel_fill, theme.card_fill}) {
            CHECK(Distance(theme.change_fill, surface) >= kApart);
            CHECK(Contrast(theme.change_outline, surface) >= kVisible);
            for (const VisionModel& vision : VisionModels())
                CHECK(Distance(theme.change_fill, surface, vision) >= kDifferent);
        }
        for (const TermHue& term : AllTerms(theme))
            CHECK(Distance(theme.change_fill, term.fill) >= kApart);
    });
}

}  // namespace render::views::theme_test
