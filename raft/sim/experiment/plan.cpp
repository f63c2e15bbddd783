// Parses and prints experiment plans, and converts their parameters to cluster commands.

#include "raft/sim/experiment/plan.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/check.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/experiment/figure_16.h"
#include "raft/sim/language/client_commands.h"
#include "raft/sim/language/table.h"

namespace raft::sim {

namespace {

// Indexed by `Measure`.
constexpr MeasureRow kMeasureRows[] = {
    {"failover", _("Failover"), _("Time without a leader after a crash"), true, 1000, ""},
    {"split-votes", _("Split votes"), _("Elections that nobody won, after a crash"), false, 1000,
     ""},
    {"commit-latency", _("Commit latency"), _("Time until a client's write is answered"), true,
     1000, ""},
    {"read-latency", _("Read latency"), _("Time until a client's read is answered"), true, 1000,
     ""},
    {"throughput", _("Throughput"), _("Entries committed a second"), false, 30, "load 1000/s"},
    {"messages", _("Messages a commit"), _("Messages that arrive, for each committed entry"), false,
     100, "load 100/s"},
    {"traffic", _("Messages a second"), _("Messages that arrive in a second"), false, 100, ""},
    {"advice", _("What should I set?"), _("Seconds without a leader a month"), false, 100,
     "load 2/s"},
};

// ---- Parameters that are not commands ----

struct TrialKnob {
    const char* name;
    void (*read)(Reader& value, TrialSetup& setup);
};

constexpr TrialKnob kTrialKnobs[] = {
    {"servers",
     [](Reader& value, TrialSetup& setup) {
         constexpr std::uint32_t kMost = 25;
         setup.servers = ReadCount(value, kANumber);
         if (setup.servers > kMost)
             value.Fail(0, Fill(_("{servers} servers are too many; {most} are the most"),
                                {{"servers", setup.servers}, {"most", kMost}}));
     }},
    {"down", [](Reader& value, TrialSetup& setup) { setup.down = ReadCount(value, kANumber, 0); }},
    {"logs",
     [](Reader& value, TrialSetup& setup) {
         constexpr const char* kWords[] = {"equal", "unequal"};
         setup.unequal_logs = value.TakeOneOf(kWords) == 1;
     }},
    {"leader-latency",
     [](Reader& value, TrialSetup& setup) { setup.leader_latency = ReadRange(value); }},
    {"clock-drift", [](Reader& value, TrialSetup& setup) { setup.clock_drift = ReadShare(value); }},
    {"read", [](Reader& value, TrialSetup& setup) { setup.read = value.TakeNameOf<ReadMode>(); }},
    {"stall", [](Reader& value, TrialSetup& setup) { setup.stall = ReadDuration(value); }},
    {"pause", [](Reader& value, TrialSetup& setup) { setup.pause = ReadDuration(value); }},
    {"every", [](Reader& value,
                 TrialSetup& setup) { setup.every = ReadDuration(value, 10 * kMillisecond); }},
    {"crashes",
     [](Reader& value, TrialSetup& setup) { setup.crashes = ReadCount(value, kANumber, 0); }},
};

// Returns all parameter names in the order in which they are applied, so options override `like`.
std::vector<const char*> KnobNames() {
    std::vector<const char*> names;
    for (const TrialKnob& knob : kTrialKnobs) names.push_back(knob.name);
    names.push_back("like");
    for (const OptionRow& option : kOptions) {
        if (option.kind != OptionKind::kAutoManual) names.push_back(option.name);
    }
    names.insert(names.end(), {"break", "load"});
    return names;
}

// ---- From a configuration to commands ----

// Returns the command line for a parameter that is not in `kTrialKnobs`.
std::string LineOfKnob(const std::string& name, std::string value, const ClusterOptions& so_far) {
    if (name == "heartbeat" && value.starts_with("1/")) {
        const Micros parts = ParseWhole<Micros>(std::string_view(value).substr(2)).value_or(0);
        if (parts > 0) value = PrintDuration(so_far.node.election_timeout_min / parts);
    }
    return (FindOption(name) != nullptr ? "set " : "") + name + " " + value;
}

// Fills in `setup`. Returns why the configuration is invalid, or an empty text on success.
Phrase FillSetup(const Setting& setting, TrialSetup& setup) {
    const auto about = [](const Knob& knob, const Phrase& why) {
        return Fill(_("\"{command}\": {why}"),
                    {{"command", knob.name + " " + knob.values.front()}, {"why", why}});
    };
    for (const TrialKnob& row : kTrialKnobs) {
        const Knob* const knob = setting.Find(row.name);
        if (knob == nullptr) continue;
        Reader value(knob->values.front(), {});
        row.read(value, setup);
        if (value.failed()) return about(*knob, value.error()->text);
    }
    if (setup.down >= setup.servers)
        return _("fewer servers must be down than there are: one has to lead");
    Cluster cluster({setup.servers});
    const std::vector<const char*> names = KnobNames();
    for (std::size_t i = std::size(kTrialKnobs); i < names.size(); ++i) {
        const Knob* const knob = setting.Find(names[i]);
        if (knob == nullptr) continue;
        const std::string line = LineOfKnob(knob->name, knob->values.front(), cluster.options());
        Reader reader(line, {setup.servers});
        const Command command = ParseCommand(reader);
        if (reader.failed()) return about(*knob, reader.error()->text);
        if (const Outcome refused = cluster.Do(command)) return about(*knob, refused->error);
        if (const auto* const load = command.As<Load>()) {
            setup.load = load->per_second;
        } else {
            setup.commands.push_back(command);
        }
    }
    setup.options = cluster.options();
    return {};
}

// ---- Parsing ----

void CheckSetting(Reader& reader, std::size_t at, const Setting& setting) {
    const Knob* const varied = setting.varied();
    for (std::size_t i = 0; i < (varied != nullptr ? varied->values.size() : 1); ++i) {
        Setting one = setting;
        if (varied != nullptr) one.Set({varied->name, {varied->values[i]}});
        TrialSetup setup;
        if (Phrase why = FillSetup(one, setup); !why.empty()) reader.Fail(at, std::move(why));
    }
}

Knob ReadKnob(Reader& reader) {
    constexpr std::size_t kValuesMax = 10;
    const std::vector<const char*> names = KnobNames();
    const auto name =
        std::ranges::find_if(names, [&](const char* one) { return reader.TakeWord(one); });
    if (name == names.end()) {
        reader.FailExpected(_("what to set, like servers or loss"),
                            DidYouMean(NearestOf(names, reader.NextWord())));
        return {};
    }
    Knob knob{*name};
    if (reader.TakeWord("default")) return knob;
    do {
        if (knob.values.size() == kValuesMax)
            reader.Fail(reader.Here(),
                        Fill(_("at most {most} can be compared"), {{"most", kValuesMax}}));
        if (reader.NextWord().empty()) reader.FailExpected(kAValue);
        knob.values.emplace_back(reader.TakeAnyWord());
    } while (reader.TakeSign(","));
    return knob;
}

// Reads parameters up to the next `vs` and applies them to the configurations from `first` on.
void ReadKnobs(Reader& reader, ExperimentPlan& plan, std::size_t first) {
    const std::size_t begin = reader.Here();
    bool varies = false;
    while (!reader.AtEnd() && !SameWord(reader.NextWord(), "vs")) {
        const std::size_t at = reader.Here();
        if (reader.TakeWord("runs")) {
            plan.runs = ReadCount(reader, kANumber);
        } else if (reader.TakeWord("medians")) {
            plan.medians = true;
        } else if (reader.TakeWord("linear")) {
            plan.linear = true;
        } else if (reader.TakeWord("paper")) {
            plan.paper = true;
        } else {
            const Knob knob = ReadKnob(reader);
            if (knob.values.size() > 1 && std::exchange(varies, true)) {
                reader.Fail(at,
                            _("only one thing can have several values; vs begins another setting"));
            }
            // The limit on `down` depends on `servers`, which may come later.
            if (knob.name != "down")
                CheckSetting(reader, at,
                             {knob.values.empty() ? std::vector<Knob>{} : std::vector{knob}});
            for (std::size_t i = first; i < plan.settings.size(); ++i) plan.settings[i].Set(knob);
        }
    }
    for (const Setting& setting : plan.settings) CheckSetting(reader, begin, setting);
}

ExperimentPlan PlainPlan(Measure measure) {
    ExperimentPlan plan{measure, {Setting{}}, RowOf(measure).runs};
    Reader knobs(RowOf(measure).knobs, {});
    while (!knobs.AtEnd()) plan.settings.front().Set(ReadKnob(knobs));
    return plan;
}

}  // namespace

const MeasureRow& RowOf(Measure measure) {
    return kMeasureRows[static_cast<std::size_t>(measure)];
}

const char* NameOf(Measure measure) {
    return static_cast<std::size_t>(measure) < std::size(kMeasureRows) ? RowOf(measure).word
                                                                       : nullptr;
}

const Knob* Setting::Find(std::string_view name) const {
    const auto found = std::ranges::find(knobs, name, &Knob::name);
    return found == knobs.end() ? nullptr : &*found;
}

const Knob* Setting::varied() const {
    const auto found =
        std::ranges::find_if(knobs, [](const Knob& one) { return one.values.size() > 1; });
    return found == knobs.end() ? nullptr : &*found;
}

void Setting::Set(const Knob& knob) {
    std::erase_if(knobs, [&](const Knob& one) {
        return one.name == knob.name || (one.values.size() > 1 && knob.values.size() > 1);
    });
    // Sort by name, so that equivalent configurations compare equal.
    if (!knob.values.empty())
        knobs.insert(std::ranges::lower_bound(knobs, knob.name, {}, &Knob::name), knob);
}

std::string Setting::TextAfter(const Setting& other) const {
    std::string text;
    for (const Knob& knob : other.knobs) {
        if (Find(knob.name) == nullptr) text += " " + knob.name + " default";
    }
    for (const Knob& knob : knobs) {
        if (std::ranges::count(other.knobs, knob) > 0) continue;
        text += " " + knob.name;
        for (const std::string& value : knob.values)
            text += (&value == knob.values.data() ? " " : ",") + value;
    }
    return text;
}

TrialSetup SetupOf(const Setting& setting) {
    TrialSetup setup;
    const Phrase why_not = FillSetup(setting, setup);
    RAFT_CHECK(why_not.empty());
    return setup;
}

std::string ExperimentPlan::Text() const {
    const std::string looks = std::string(medians ? " medians" : "") + (linear ? " linear" : "");
    const auto runs_after = [&](const ExperimentPlan& other) {
        return runs == other.runs ? "" : " runs " + std::to_string(runs);
    };
    if (paper && measure == Measure::kFailover) {
        const ExperimentPlan figure = PlanOf(kFigure16Line);
        if (settings == figure.settings) return "figure-16" + runs_after(figure) + looks;
    }
    const ExperimentPlan plain = PlainPlan(measure);
    std::string text = NameOf(measure) + settings.front().TextAfter(plain.settings.front());
    for (std::size_t i = 1; i < settings.size(); ++i)
        text += " vs" + settings[i].TextAfter(settings.front());
    return text + runs_after(plain) + looks + (paper ? " paper" : "");
}

ExperimentPlan ReadPlan(Reader& reader) {
    std::vector<const char*> words;
    for (const MeasureRow& row : kMeasureRows) words.push_back(row.word);
    words.push_back("figure-16");
    const std::size_t which = reader.AtEnd() ? 0 : reader.TakeOneOf(words);
    ExperimentPlan plan = which < std::size(kMeasureRows) ? PlainPlan(static_cast<Measure>(which))
                                                          : PlanOf(kFigure16Line);
    ReadKnobs(reader, plan, 0);
    while (reader.TakeWord("vs")) {
        if (plan.settings.size() == kSettingsMax)
            reader.Fail(reader.Here(),
                        Fill(_("at most {most} can be compared"), {{"most", kSettingsMax}}));
        plan.settings.push_back(plan.settings.front());
        ReadKnobs(reader, plan, plan.settings.size() - 1);
    }
    return plan;
}

ExperimentPlan PlanOf(std::string_view line) {
    Reader reader(line, {});
    ExperimentPlan plan = ReadPlan(reader);
    RAFT_CHECK(!reader.failed());
    return plan;
}

}  // namespace raft::sim
