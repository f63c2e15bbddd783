// Pairs the parser of each common type of value with its printer.

#include "raft/sim/script/argument_types.h"

namespace raft::sim {

template <class Integer>
static std::string PrintInteger(const Integer& number) {
    return std::to_string(number);
}

constexpr ArgumentType<NodeId> kServerArg{
    "SERVER", [](TokenReader& reader, NodeId& server) { server = ReadServer(reader); },
    [](const NodeId& server) { return PrintServer(server); }};

constexpr ArgumentType<std::optional<NodeId>> kVoteArg{
    "SERVER|none",
    [](TokenReader& reader, std::optional<NodeId>& vote) {
        if (!reader.TakeWord("none")) vote = ReadServer(reader);
    },
    [](const std::optional<NodeId>& vote) { return vote ? PrintServer(*vote) : "none"; }};

constexpr ArgumentType<ClientId> kClientArg{
    "CLIENT", [](TokenReader& reader, ClientId& client) { client = ReadClient(reader); },
    [](const ClientId& client) { return PrintClient(client); }};

constexpr ArgumentType<std::uint64_t> kNumberArg{
    "N", [](TokenReader& reader, std::uint64_t& number) { number = ReadNumber(reader, kANumber); },
    PrintInteger};

constexpr ArgumentType<Term> kTermArg{
    "N", [](TokenReader& reader, Term& term) { term = ReadNumber(reader, kATerm); }, PrintInteger};

constexpr ArgumentType<Index> kIndexArg{
    "INDEX", [](TokenReader& reader, Index& index) { index = ReadNumber(reader, kAnIndex); },
    PrintInteger};

constexpr ArgumentType<std::uint32_t> kCountArg{
    "N", [](TokenReader& reader, std::uint32_t& count) { count = ReadCount(reader, kANumber); },
    PrintInteger};

constexpr ArgumentType<std::uint32_t> kCountOrZeroArg{
    "N", [](TokenReader& reader, std::uint32_t& count) { count = ReadCount(reader, kANumber, 0); },
    PrintInteger};

constexpr ArgumentType<Micros> kDurationArg{
    "DURATION", [](TokenReader& reader, Micros& duration) { duration = ReadDuration(reader); },
    [](const Micros& duration) { return PrintDuration(duration); }};

constexpr ArgumentType<Micros> kTimeArg{
    "TIME",
    [](TokenReader& reader, Micros& time) { time = ReadDuration(reader, 0, kScriptTimeMax); },
    [](const Micros& time) { return PrintDuration(time); }};

constexpr ArgumentType<Range> kDurationRangeArg{
    "DURATION[..DURATION]", [](TokenReader& reader, Range& range) { range = ReadRange(reader); },
    PrintRange};

constexpr ArgumentType<PartsPerMillion> kPercentArg{
    "PERCENT",
    [](TokenReader& reader, PartsPerMillion& fraction) { fraction = ReadPercentage(reader); },
    [](const PartsPerMillion& fraction) { return PrintPercent(fraction); }};

constexpr ArgumentType<StepUnit> kStepUnitArg{
    "[stage|message|role|commit|term|violation|bookmark]",
    [](TokenReader& reader, StepUnit& unit) {
        if (reader.AtEnd() || BeginsWithDigit(reader.PeekWord())) return;
        unit = reader.TakeEnum<StepUnit>(_("a number, or what to step to"));
    },
    [](const StepUnit& unit) { return std::string(unit == StepUnit::kEvent ? "" : NameOf(unit)); }};

constexpr ArgumentType<std::string> kQuotedArg{
    "TEXT",
    [](TokenReader& reader, std::string& text) { text = reader.TakeText(_("a string in quotes")); },
    [](const std::string& text) { return Quote(text); }};

constexpr ArgumentType<std::string> kQuotedNameArg{
    "TEXT",
    [](TokenReader& reader, std::string& name) {
        name = ReadBookmark(reader, _("a string in quotes"));
    },
    [](const std::string& name) { return Quote(name); }};

constexpr ArgumentType<LocalizedText> kLocalizedArg{
    "TEXT [zh TEXT]",
    [](TokenReader& reader, LocalizedText& text) { text = ReadLocalizedText(reader); },
    PrintPhrase};

constexpr ArgumentType<std::vector<Entry>> kEntriesArg{
    "[ENTRY ...]",
    [](TokenReader& reader, std::vector<Entry>& entries) { entries = ReadEntries(reader); },
    PrintEntries};

constexpr ArgumentType<Condition> kConditionArg{
    "CONDITION",
    [](TokenReader& reader, Condition& condition) { condition = ReadCondition(reader); },
    PrintCondition};

constexpr ArgumentType<ScreenTargets> kTargetsArg{
    "THING ...",
    [](TokenReader& reader, ScreenTargets& targets) {
        targets = ReadScreenTargets(reader);
        if (!targets.empty()) return;
        reader.FailExpected(_(
            "servers like S1 S3, entries like log S1 2, or messages like AppendEntries S1 -> S3"));
    },
    PrintScreenTargets};

}  // namespace raft::sim
