// Reads the cells of a state table, and fills in the blank ones.

#include "raft/verify/reconstruct/state_table.h"

#include <algorithm>
#include <map>
#include <memory>
#include <span>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/given/table_completion.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/script/token_reader.h"

namespace raft::verify {

namespace {

// Leaves room for the higher terms that are filled in.
constexpr Term kTableTermMax = kNumberMax - kTableRowsMax - 1;

// ---- Logs ----

Entry LabeledEntry(Term term, std::string_view label) {
    return {term, std::make_shared<const Payload>(EntryLabel{std::string(label)})};
}

// Parses "3", "3:mov" or "3:x=1". On an error, sets `error` and returns a hole.
Entry ParseTableEntry(std::string_view word, std::uint32_t server_count, LocalizedText& error) {
    if (MeansHole(word)) return {};
    const std::size_t colon = word.find(':');
    const auto term = sim::ParseExactNumber<Term>(word.substr(0, colon));
    if (!term || *term == 0 || *term > kTableTermMax || colon == word.size() - 1) {
        error = FormatText(
            term == Term{0}
                ? _("“{text}” has term 0, but terms begin at 1. Write _ for a hole.")
                : _("“{text}” is not an entry. Write a term such as 3, a term and a command such "
                    "as 3:mov, or _ for a hole."),
            {{"text", word}});
        return {};
    }
    if (colon == std::string_view::npos) return {*term};
    const std::string_view content = word.substr(colon + 1);
    sim::TokenReader reader(content, {.server_count = server_count});
    Entry entry = sim::ReadEntryAfterTerm(reader, *term);
    if (!reader.failed() && reader.Offset() == content.size()) return entry;
    // Whatever is not a command of the key-value store is a label, such as x:=3.
    if (content.find_first_of("\"{") == std::string_view::npos) return LabeledEntry(*term, content);
    reader.TakeEnd();
    error = FormatText(_("“{text}” is not an entry: {why}."),
                       {{"text", word},
                        {"why", reader.failed() ? reader.error()->text
                                                : LocalizedText(_("it has text after its end"))}});
    return {};
}

// Gives each bare entry the command of an entry with the same index and term, if there is one.
void FillInCommands(ParsedTable& parsed) {
    std::map<EntryId, Entry> explicit_entries;
    for (const sim::GivenServer& given : parsed.servers) {
        for (std::size_t i = 0; i < given.log.size(); ++i) {
            const Entry& entry = given.log[i];
            if (!entry.is_bare()) explicit_entries.emplace(EntryId{entry.term, i}, entry);
        }
    }
    parsed.has_only_terms = parsed.has_only_terms && explicit_entries.empty();
    for (sim::GivenServer& given : parsed.servers) {
        for (std::size_t i = 0; i < given.log.size(); ++i) {
            const auto same = explicit_entries.find({given.log[i].term, i});
            if (given.log[i].is_bare() && same != explicit_entries.end())
                given.log[i] = same->second;
        }
    }
}

// ---- Names, numbers and votes ----

void ReadTableNames(const StateTable& table, ParsedTable& parsed) {
    const auto is_taken = [&](const std::string& name) {
        return std::ranges::count(parsed.names, name) > 0 ||
               std::ranges::any_of(table.rows, [&](const TableRow& row) {
                   return Trim(row[TableColumn::kName]) == name;
               });
    };
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        std::string name(Trim(table.rows[row][TableColumn::kName]));
        if (name.empty()) {
            if (row > 0) name = sim::NextInSeries(parsed.names.back());
            if (name.empty()) name = PrintServer(parsed.servers[row].server);
            while (is_taken(name))
                name = sim::NextInSeries(name).empty() ? "S1" : sim::NextInSeries(name);
        } else if (std::ranges::count(parsed.names, name) > 0) {
            parsed.errors.push_back(
                {row, TableColumn::kName, std::nullopt,
                 FormatText(_("Two servers are named “{name}”. Rename one."), {{"name", name}})});
        }
        parsed.names.push_back(std::move(name));
    }
}

// Returns nullopt for a blank cell. Other text must be a number in [`min`, `max`], or is an error.
std::optional<std::uint64_t> ReadTableNumber(std::string_view cell, std::uint64_t min,
                                             std::uint64_t max, TableError error,
                                             std::vector<TableError>& errors) {
    cell = Trim(cell);
    const auto number = sim::ParseExactNumber<std::uint64_t>(cell);
    if (cell.empty() || (number && *number >= min && *number <= max)) return number;
    error.message = FormatText(!number         ? _("“{text}” is not a whole number.")
                               : *number < min ? _("{text} is too small; the minimum is {least}.")
                                               : _("{text} is too large; the maximum is {most}."),
                               {{"text", cell}, {"least", min}, {"most", max}});
    errors.push_back(std::move(error));
    return std::nullopt;
}

// Sets the vote of `row` to the server that its cell names, if any.
void ReadTableVote(const StateTable& table, std::size_t row, ParsedTable& parsed) {
    const std::string_view cell = Trim(table.rows[row][TableColumn::kVote]);
    if (cell.empty()) return;
    auto matching_name = std::ranges::find(parsed.names, cell);
    if (matching_name == parsed.names.end()) {
        matching_name = std::ranges::find_if(
            parsed.names, [&](const std::string& name) { return EqualsIgnoreCase(name, cell); });
    }
    if (matching_name != parsed.names.end()) {
        parsed.servers[row].vote =
            NodeId{static_cast<std::uint32_t>(matching_name - parsed.names.begin()) + 1};
    } else if (!MeansHole(cell) && !EqualsIgnoreCase(cell, "none")) {
        parsed.errors.push_back(
            {row, TableColumn::kVote, std::nullopt,
             FormatText(_("No server is named “{text}”. Write a name such as {example}, or - for "
                          "no vote."),
                        {{"text", cell}, {"example", parsed.names.front()}})});
    }
}

}  // namespace

std::string WithAsciiLookalikes(std::string_view text, bool keeps_labels) {
    std::string ascii;
    bool in_quotes = false;
    bool in_label = false;
    for (const Utf8Char& character : Utf8Chars(text)) {
        in_quotes = in_quotes != (character.code_point == U'"');
        const auto lookalike = in_quotes ? std::nullopt : AsciiLookalike(character.code_point);
        const std::string_view plain = lookalike.value_or(character.bytes);
        in_label = in_label && plain.find_first_of(" \t,[]\"") == std::string_view::npos;
        ascii += in_label ? character.bytes : plain;
        in_label = in_label || (keeps_labels && plain == ":");
    }
    return ascii;
}

std::vector<std::string> SplitEntries(std::string_view log) {
    std::vector<std::string> words(1);
    char closing_delimiter = 0;
    bool escaped = false;
    for (const char c : WithAsciiLookalikes(log, /*keeps_labels=*/true)) {
        if (closing_delimiter == 0 &&
            std::string_view(" \t,[]").find(c) != std::string_view::npos) {
            if (!words.back().empty()) words.emplace_back();
            continue;
        }
        words.back() += c;
        if (std::exchange(escaped, !escaped && closing_delimiter == '"' && c == '\\')) continue;
        if (closing_delimiter != 0) {
            if (c == closing_delimiter) closing_delimiter = 0;
        } else if (c == '"' || c == '{') {
            closing_delimiter = c == '"' ? '"' : '}';
        }
    }
    if (words.back().empty()) words.pop_back();
    return words;
}

bool MeansHole(std::string_view word) {
    return word == "_" || word == "-" || word == "--" || word == "–" || word == "—";
}

std::vector<Entry> ParseLogCell(const StateTable& table, std::size_t row,
                                std::vector<TableError>& errors) {
    std::vector<Entry> log;
    for (const std::string& word : SplitEntries(table.rows[row][TableColumn::kLog])) {
        if (log.size() == kTableEntriesMax) {
            errors.push_back({row, TableColumn::kLog, std::nullopt,
                              FormatText(_("A log in this table has at most {most} entries."),
                                         {{"most", kTableEntriesMax}})});
            break;
        }
        LocalizedText error;
        log.push_back(ParseTableEntry(word, static_cast<std::uint32_t>(table.rows.size()), error));
        if (!error.empty()) errors.push_back({row, TableColumn::kLog, log.size() - 1, error});
    }
    return log;
}

ParsedTable ParseTable(const StateTable& table) {
    ParsedTable parsed;
    const Index first_log_index =
        ReadTableNumber(table.first_index, 1, sim::kFirstIndexMax, {}, parsed.errors).value_or(1);
    for (std::uint32_t number = 1; number <= table.rows.size(); ++number)
        parsed.servers.push_back({.server = NodeId{number}, .first_index = first_log_index});
    ReadTableNames(table, parsed);
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        const TableRow& cells = table.rows[row];
        sim::GivenServer& given = parsed.servers[row];
        const auto number = [&](TableColumn column, std::uint64_t min, std::uint64_t max) {
            return ReadTableNumber(cells[column], min, max, {row, column}, parsed.errors);
        };
        given.role = cells.role;
        given.is_down = cells.is_down;
        given.log = ParseLogCell(table, row, parsed.errors);
        // Blanks at the end of a row are not holes.
        const auto is_error_in_row = [&](const TableError& error) { return error.row == row; };
        while (!given.log.empty() && sim::IsHole(given.log.back()) &&
               std::ranges::none_of(parsed.errors, is_error_in_row))
            given.log.pop_back();
        const auto term = number(TableColumn::kTerm, 0, kTableTermMax);
        given.term = term.value_or(0);
        ReadTableVote(table, row, parsed);
        given.commit = number(TableColumn::kCommit, first_log_index - 1,
                              given.last_index() + sim::kCommitBeyondLogMax)
                           .value_or(first_log_index - 1);
        const auto is_typed = [&](TableColumn column) { return !Trim(cells[column]).empty(); };
        // The role cannot be left blank, so "follower" counts only along with a term.
        given.stated = {term.has_value(), is_typed(TableColumn::kVote),
                        is_typed(TableColumn::kCommit), term.has_value()};
        if (term || given.vote || given.role != Role::kFollower) parsed.has_only_terms = false;
    }
    FillInCommands(parsed);
    parsed.entered = parsed.servers;
    for (sim::GivenServer& entered : parsed.entered) {
        if (!entered.stated.commit) entered.commit = 0;
    }
    parsed.servers = sim::CompleteTable(std::move(parsed.servers));
    if (parsed.errors.empty()) parsed.broken_rules = sim::BrokenRules(parsed.servers);
    return parsed;
}

// Returns the lines of a script that come before `given`.
static std::string ScriptHeadOfTable(const ParsedTable& parsed, bool has_extensions) {
    constexpr MsgId kTitle = _("Custom state");
    std::string script = std::string("# title: ") + kTitle.english() + "\n";
    for (std::size_t i = 1; i < Languages().size(); ++i) {
        script.append("# title-").append(Languages()[i]).append(": ");
        script.append(kTitle.In(static_cast<Language>(i))).append("\n");
    }
    const auto add = [&](const sim::Command& command) { script += sim::Print(command) + "\n"; };
    add(sim::MakeCluster{{.voter_count = static_cast<std::uint32_t>(parsed.servers.size())}});
    if (has_extensions) script += "set noop on\nset backoff fast\n";
    for (const sim::GivenServer& given : parsed.servers) {
        const std::string& name = parsed.names[Number(given.server) - 1];
        if (name != PrintServer(given.server))
            add(sim::NameServer{given.server, LocalizedText(name)});
    }
    const auto has_entries = [](const sim::GivenServer& given) { return !given.log.empty(); };
    if (parsed.has_only_terms && std::ranges::any_of(parsed.servers, has_entries))
        add(sim::Hide{sim::Hide::What::kCommands});
    return script;
}

std::string ScriptOfTable(const ParsedTable& parsed, bool optimized) {
    const bool has_extensions = optimized && parsed.broken_rules.empty();
    std::string script = ScriptHeadOfTable(parsed, has_extensions);
    std::string action_lines;
    for (sim::GivenServer given : parsed.servers) {
        // A given candidate would never send its vote requests.
        if (given.role == Role::kCandidate && parsed.broken_rules.empty()) {
            given.role = Role::kFollower;
            given.term -= 1;
            given.vote.reset();
            action_lines += "timeout " + PrintServer(given.server) + "\n";
        }
        if (given.is_down && parsed.broken_rules.empty())
            action_lines += "crash " + PrintServer(given.server) + "\n";
        script += sim::Print(sim::SetInitialState{given, !parsed.broken_rules.empty()}) + "\n";
    }
    return script + action_lines;
}

static std::string EntriesText(std::span<const Entry> entries) {
    return Join(entries, " ", sim::PrintEntryWithClient);
}

static std::vector<Entry> StoredEntries(const Log& log) {
    const Entries entries = log.Slice(log.first_index(), log.last_index() - log.base().index);
    return {entries.begin(), entries.end()};
}

std::string LogCellText(const Log& log) {
    return EntriesText(StoredEntries(log));
}

std::vector<sim::GivenServer> StatesOf(const sim::Cluster& cluster) {
    const std::vector<sim::GivenServer>& given_servers = cluster.simulation().given_servers;
    std::vector<sim::GivenServer> states;
    for (const sim::Server& server : cluster.servers()) {
        const Node& node = server.node();
        const Index base_index = node.log().base().index;
        if (!given_servers.empty()) {
            const auto given =
                std::ranges::find(given_servers, server.id(), &sim::GivenServer::server);
            states.push_back(given == given_servers.end() ? sim::GivenServer{server.id()} : *given);
            sim::GivenServer& state = states.back();
            state.next_index.reset();
            state.is_down = !server.up();
            if (state.is_down) state.role = Role::kFollower;
            continue;
        }
        states.push_back({.server = server.id(),
                          .term = node.current_term(),
                          .vote = node.voted_for(),
                          .log = StoredEntries(node.log()),
                          .commit = node.commit_index(),
                          .snapshot = base_index > cluster.omitted_entry_count() ? base_index : 0,
                          .role = node.role(),
                          .first_index = base_index + 1,
                          .stated = {true, true, true, true},
                          .is_down = !server.up()});
        if (sim::GivenServer& state = states.back(); state.snapshot > 0) {
            state.log.insert(state.log.begin(), Entry{node.log().base().term});
            state.first_index = base_index;
        }
    }
    return states;
}

std::optional<StateTable> TableOf(const sim::Cluster& cluster,
                                  const std::vector<std::string>& names) {
    if (cluster.imported_trace() ||
        cluster.servers().size() != cluster.initial_membership().voter_count)
        return std::nullopt;
    const Index first_index = cluster.omitted_entry_count() + 1;
    StateTable table{first_index == 1 ? "" : std::to_string(first_index), {}};
    for (const sim::GivenServer& given : StatesOf(cluster)) {
        if (given.first_index != first_index || given.snapshot >= first_index ||
            given.log.size() > kTableEntriesMax)
            return std::nullopt;
        const bool names_vote = given.vote && Number(*given.vote) <= names.size();
        const std::string vote = names_vote ? names[Number(*given.vote) - 1] : "-";
        table.rows.push_back(
            {{names[Number(given.server) - 1], EntriesText(given.log),
              given.has_term() ? std::to_string(given.term) : "", given.has_vote() ? vote : "",
              given.has_commit() ? std::to_string(std::max(given.commit, first_index - 1)) : ""},
             given.role == Role::kPreCandidate ? Role::kFollower : given.role,
             given.is_down});
    }
    return table;
}

}  // namespace raft::verify
