// Parses and prints experiment plans, and converts their parameters to cluster commands.

#include "raft/verify/experiment/experiment_plan.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/base/check.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/verify/experiment/figure_16.h"

namespace raft::verify {

namespace {

// Indexed by `Metric`.
constexpr MetricSpec kMetricSpecs[] = {
    {"failover", _("Failover"), _("Time from a crash to the first new leader"), true, 1000, ""},
    {"split-votes", _("Split votes"), _("Elections without a winner after a crash"), false, 1000,
     ""},
    {"commit-latency", _("Commit latency"), _("Time until a client's write is acknowledged"), true,
     1000, ""},
    {"read-latency", _("Read latency"), _("Time until a client's read is answered"), true, 1000,
     ""},
    {"throughput", _("Throughput"), _("Entries committed per second"), false, 30, "load 1000/s"},
    {"messages", _("Messages per commit"), _("Messages delivered per committed entry"), false, 100,
     "load 100/s"},
    {"traffic", _("Messages per second"), _("Messages delivered per second"), false, 100, ""},
    {"advice", _("Recommended settings"), _("Seconds without a leader per month"), false, 100,
     "load 2/s"},
};

// ---- Parameters that are not commands ----

struct TrialParam {
    const char* name;
    void (*read)(sim::TokenReader& value, TrialSetup& setup);
};

constexpr TrialParam kTrialParams[] = {
    {"servers",
     [](sim::TokenReader& value, TrialSetup& setup) {
         constexpr std::uint32_t kServersMax = 25;
         setup.server_count = sim::ReadCount(value, sim::kANumber);
         if (setup.server_count > kServersMax)
             value.Fail(0, FormatText(_("{servers} servers are too many; the maximum is {most}"),
                                      {{"servers", setup.server_count}, {"most", kServersMax}}));
     }},
    {"down",
     [](sim::TokenReader& value, TrialSetup& setup) {
         setup.down_follower_count = sim::ReadCount(value, sim::kANumber, 0);
     }},
    {"logs",
     [](sim::TokenReader& value, TrialSetup& setup) {
         constexpr const char* kWords[] = {"equal", "unequal"};
         setup.unequal_logs = value.TakeOneOf(kWords) == 1;
     }},
    {"leader-latency", [](sim::TokenReader& value,
                          TrialSetup& setup) { setup.leader_latency = sim::ReadRange(value); }},
    {"clock-drift", [](sim::TokenReader& value,
                       TrialSetup& setup) { setup.clock_drift = sim::ReadPercentage(value); }},
    {"read", [](sim::TokenReader& value,
                TrialSetup& setup) { setup.read_mode = value.TakeEnum<ReadMode>(); }},
    {"stall", [](sim::TokenReader& value,
                 TrialSetup& setup) { setup.disk_stall_duration = sim::ReadDuration(value); }},
    {"pause", [](sim::TokenReader& value,
                 TrialSetup& setup) { setup.process_pause_duration = sim::ReadDuration(value); }},
    {"every",
     [](sim::TokenReader& value, TrialSetup& setup) {
         setup.stall_period = sim::ReadDuration(value, 10 * kMillisecond);
     }},
    {"crashes",
     [](sim::TokenReader& value, TrialSetup& setup) {
         setup.crashes_per_month = sim::ReadCount(value, sim::kANumber, 0);
     }},
};

// Returns all parameter names in the order in which they are applied.
std::vector<const char*> ParamNames() {
    std::vector<const char*> names;
    for (const TrialParam& param : kTrialParams) names.push_back(param.name);
    for (const sim::OptionSpec& option : sim::kOptions) {
        if (option.syntax.kind != sim::OptionKind::kDriveMode) names.push_back(option.name);
    }
    names.insert(names.end(), {"break", "load"});
    return names;
}

// ---- From a configuration to commands ----

// Returns the command line for a parameter that is not in `kTrialParams`.
std::string CommandForParam(const std::string& name, std::string value,
                            const sim::ClusterOptions& options) {
    if (name == "heartbeat" && value.starts_with("1/")) {
        const Micros divisor =
            sim::ParseExactNumber<Micros>(std::string_view(value).substr(2)).value_or(0);
        if (divisor > 0) value = sim::PrintDuration(options.node.election_timeout_min / divisor);
    }
    return (sim::FindOption(name) != nullptr ? "set " : "") + name + " " + value;
}

// Fills in `setup`. Returns why the configuration is invalid, or an empty text on success.
LocalizedText FillSetup(const ExperimentConfig& config, TrialSetup& setup) {
    const auto error_in = [](const ExperimentParam& param, const LocalizedText& reason) {
        return FormatText(_("\"{command}\": {why}"),
                          {{"command", param.name + " " + param.values.front()}, {"why", reason}});
    };
    for (const TrialParam& row : kTrialParams) {
        const ExperimentParam* const param = config.Find(row.name);
        if (param == nullptr) continue;
        sim::TokenReader value_reader(param->values.front(), {});
        row.read(value_reader, setup);
        if (value_reader.failed()) return error_in(*param, value_reader.error()->text);
    }
    if (setup.down_follower_count >= setup.server_count) return _("at least one server must be up");
    sim::Cluster cluster({setup.server_count}, /*seed=*/1, sim::ClusterOptions());
    const std::vector<const char*> names = ParamNames();
    for (std::size_t i = std::size(kTrialParams); i < names.size(); ++i) {
        const ExperimentParam* const param = config.Find(names[i]);
        if (param == nullptr) continue;
        const std::string line =
            CommandForParam(param->name, param->values.front(), cluster.options());
        sim::TokenReader reader(line, {setup.server_count});
        const sim::Command command = sim::ParseCommand(reader);
        if (reader.failed()) return error_in(*param, reader.error()->text);
        if (const sim::Status status = cluster.Do(command); !status.ok())
            return error_in(*param, status.error());
        if (const auto* const load = command.As<sim::Load>()) {
            setup.commands_per_second = load->commands_per_second;
        } else {
            setup.setup_commands.push_back(command);
        }
    }
    setup.options = cluster.options();
    return {};
}

// ---- Parsing ----

void CheckConfig(sim::TokenReader& reader, std::size_t at, const ExperimentConfig& config) {
    const ExperimentParam* const varied_param = config.varied_param();
    for (std::size_t i = 0; i < (varied_param != nullptr ? varied_param->values.size() : 1); ++i) {
        ExperimentConfig variant = config;
        if (varied_param != nullptr) variant.Set({varied_param->name, {varied_param->values[i]}});
        TrialSetup setup;
        if (LocalizedText error = FillSetup(variant, setup); !error.empty())
            reader.Fail(at, std::move(error));
    }
}

ExperimentParam ReadParam(sim::TokenReader& reader) {
    constexpr std::size_t kValuesMax = 10;
    const std::vector<const char*> names = ParamNames();
    const auto name = std::ranges::find_if(
        names, [&](const char* candidate) { return reader.TakeWord(candidate); });
    if (name == names.end()) {
        reader.FailExpected(_("an option, like servers or loss"),
                            sim::DidYouMean(sim::ClosestMatch(names, reader.PeekWord())));
        return {};
    }
    ExperimentParam param{*name};
    if (reader.TakeWord("default")) return param;
    do {
        if (param.values.size() == kValuesMax)
            reader.Fail(reader.Offset(), FormatText(_("at most {most} variants can be compared"),
                                                    {{"most", kValuesMax}}));
        if (reader.PeekWord().empty()) reader.FailExpected(sim::kAValue);
        param.values.emplace_back(reader.TakeAnyWord());
    } while (reader.TakeSymbol(","));
    return param;
}

// Reads parameters up to the next `vs` and applies them to the configurations from `first_config`
// on.
void ReadParams(sim::TokenReader& reader, ExperimentPlan& plan, std::size_t first_config) {
    const std::size_t begin = reader.Offset();
    bool has_varied_param = false;
    while (!reader.AtEnd() && !EqualsIgnoreCase(reader.PeekWord(), "vs")) {
        const std::size_t at = reader.Offset();
        if (reader.TakeWord("runs")) {
            plan.run_count = sim::ReadCount(reader, sim::kANumber);
        } else if (reader.TakeWord("medians")) {
            plan.plot_medians = true;
        } else if (reader.TakeWord("linear")) {
            plan.use_linear_axes = true;
        } else if (reader.TakeWord("paper")) {
            plan.show_paper_curves = true;
        } else {
            const ExperimentParam param = ReadParam(reader);
            if (param.values.size() > 1 && std::exchange(has_varied_param, true)) {
                reader.Fail(
                    at, _("only one option can have several values; use \"vs\" to add a variant"));
            }
            // The limit on `down` depends on `servers`, which may come later.
            if (param.name != "down")
                CheckConfig(
                    reader, at,
                    {param.values.empty() ? std::vector<ExperimentParam>{} : std::vector{param}});
            for (std::size_t i = first_config; i < plan.configs.size(); ++i)
                plan.configs[i].Set(param);
        }
    }
    for (const ExperimentConfig& config : plan.configs) CheckConfig(reader, begin, config);
}

ExperimentPlan DefaultPlan(Metric metric) {
    ExperimentPlan plan{metric, {ExperimentConfig{}}, RowOf(metric).default_run_count};
    sim::TokenReader params_reader(RowOf(metric).default_params, {});
    while (!params_reader.AtEnd()) plan.configs.front().Set(ReadParam(params_reader));
    return plan;
}

}  // namespace

const MetricSpec& RowOf(Metric metric) {
    return kMetricSpecs[static_cast<std::size_t>(metric)];
}

const char* NameOf(Metric metric) {
    return static_cast<std::size_t>(metric) < std::size(kMetricSpecs) ? RowOf(metric).keyword
                                                                      : nullptr;
}

const ExperimentParam* ExperimentConfig::Find(std::string_view name) const {
    const auto found = std::ranges::find(params, name, &ExperimentParam::name);
    return found == params.end() ? nullptr : &*found;
}

const ExperimentParam* ExperimentConfig::varied_param() const {
    const auto found = std::ranges::find_if(
        params, [](const ExperimentParam& parameter) { return parameter.values.size() > 1; });
    return found == params.end() ? nullptr : &*found;
}

void ExperimentConfig::Set(const ExperimentParam& param) {
    std::erase_if(params, [&](const ExperimentParam& parameter) {
        return parameter.name == param.name ||
               (parameter.values.size() > 1 && param.values.size() > 1);
    });
    // Sort by name, so that equivalent configurations compare equal.
    if (!param.values.empty())
        params.insert(std::ranges::lower_bound(params, param.name, {}, &ExperimentParam::name),
                      param);
}

std::string ExperimentConfig::TextRelativeTo(const ExperimentConfig& other) const {
    std::string text;
    for (const ExperimentParam& param : other.params) {
        if (Find(param.name) == nullptr) text += " " + param.name + " default";
    }
    for (const ExperimentParam& param : params) {
        if (std::ranges::count(other.params, param) > 0) continue;
        text += " " + param.name;
        for (const std::string& value : param.values)
            text += (&value == param.values.data() ? " " : ",") + value;
    }
    return text;
}

TrialSetup TrialSetupOf(const ExperimentConfig& config) {
    TrialSetup setup;
    const LocalizedText error = FillSetup(config, setup);
    RAFT_CHECK(error.empty());
    return setup;
}

std::string ExperimentPlan::Text() const {
    const std::string plot_flags =
        std::string(plot_medians ? " medians" : "") + (use_linear_axes ? " linear" : "");
    const auto runs_after = [&](const ExperimentPlan& other) {
        return run_count == other.run_count ? "" : " runs " + std::to_string(run_count);
    };
    if (show_paper_curves && metric == Metric::kFailover) {
        const ExperimentPlan figure_16_plan = ParseValidPlan(kFigure16PlanText);
        if (configs == figure_16_plan.configs)
            return "figure-16" + runs_after(figure_16_plan) + plot_flags;
    }
    const ExperimentPlan defaults = DefaultPlan(metric);
    std::string text = NameOf(metric) + configs.front().TextRelativeTo(defaults.configs.front());
    for (std::size_t i = 1; i < configs.size(); ++i)
        text += " vs" + configs[i].TextRelativeTo(configs.front());
    return text + runs_after(defaults) + plot_flags + (show_paper_curves ? " paper" : "");
}

ExperimentPlan ReadPlan(sim::TokenReader& reader) {
    std::vector<const char*> keywords;
    for (const MetricSpec& row : kMetricSpecs) keywords.push_back(row.keyword);
    keywords.push_back("figure-16");
    const std::size_t position = reader.AtEnd() ? 0 : reader.TakeOneOf(keywords);
    ExperimentPlan plan = position < std::size(kMetricSpecs)
                              ? DefaultPlan(static_cast<Metric>(position))
                              : ParseValidPlan(kFigure16PlanText);
    ReadParams(reader, plan, 0);
    while (reader.TakeWord("vs")) {
        if (plan.configs.size() == kConfigsMax)
            reader.Fail(reader.Offset(), FormatText(_("at most {most} variants can be compared"),
                                                    {{"most", kConfigsMax}}));
        plan.configs.push_back(plan.configs.front());
        ReadParams(reader, plan, plan.configs.size() - 1);
    }
    return plan;
}

ExperimentPlan ParseValidPlan(std::string_view line) {
    sim::TokenReader reader(line, {});
    ExperimentPlan plan = ReadPlan(reader);
    RAFT_CHECK(!reader.failed());
    return plan;
}

}  // namespace raft::verify
