// Argument lists, from which each script command's parser, printer, completions and usage follow.
//
// A command binds the fields of its struct to arguments, in the order in which they are written:
//
//     // crash SERVER [at STAGE]
//     static Arguments CrashArguments(Crash& crash) {
//         return {Required(crash.server, kServerArg), Optional("at", crash.stage, kStageArg)};
//     }
//
// argument_types.h has the common types of values, such as `kServerArg`.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/sim/script/token_reader.h"
#include "raft/sim/types/command.h"

namespace raft::sim {

// How a value of type `T` is written in a script. For a syntax that spans several fields, `T` is
// the command's struct. An `Argument` points to its type, so define each type as a constant.
template <class T>
struct ArgumentType {
    const char* usage;                            // Stands for the value in the help: "SERVER".
    void (*read)(TokenReader& reader, T& value);  // On bad input, makes the reader fail.
    std::string (*print)(const T& value);         // Returns text that `read` reads back.
};

// One element of an argument list. Create it with the functions below.
struct Argument {
    enum class Kind : std::uint8_t { kRequired, kOptional, kFixed, kCheck };

    Kind kind = Kind::kRequired;
    const char* keyword = "";  // The word before the value; may be empty.
    const char* usage = "";    // Stands for the value in the help; empty if there is no value.
    MsgId expected_text{};
    bool always_printed = false;
    bool reports_error_at_end = false;

    // The bound field and its `ArgumentType`. Only the functions below know their C++ types.
    void* field = nullptr;
    const void* type = nullptr;
    void (*read)(TokenReader& reader, const Argument& self) = nullptr;
    std::string (*print)(const Argument& self) = nullptr;
    bool (*matches)(const Argument& self) = nullptr;         // Only for `kFixed`.
    LocalizedText (*check)(const Argument& self) = nullptr;  // Only for `kCheck`.

    // Modifiers, as in `Required(seed, kNumberArg).Expecting(_("a seed"))`:

    // Replaces the type's name for the value in the help.
    [[nodiscard]] Argument Named(const char* name) const;
    // Replaces WHAT in the error "expected WHAT, found ..." at the start of the argument.
    [[nodiscard]] Argument Expecting(const MsgId& what) const;
    // Prints an optional argument even if it has its default value.
    [[nodiscard]] Argument AlwaysPrinted() const;
    // Makes the error of `Validated` point behind the preceding arguments, if something is missing.
    [[nodiscard]] Argument ReportedAtEnd() const;
};
using Arguments = std::vector<Argument>;

// ---- The elements of a list ----

// `VALUE` or, with a keyword, `keyword VALUE`.
template <class T>
Argument Required(const char* keyword, T& field, const ArgumentType<T>& type) {
    using Type = const ArgumentType<T>;
    return {.keyword = keyword,
            .usage = type.usage,
            .field = &field,
            .type = &type,
            .read =
                [](TokenReader& reader, const Argument& self) {
                    static_cast<Type*>(self.type)->read(reader, *static_cast<T*>(self.field));
                },
            .print =
                [](const Argument& self) {
                    return static_cast<Type*>(self.type)->print(*static_cast<T*>(self.field));
                }};
}
template <class T>
Argument Required(T& field, const ArgumentType<T>& type) {
    return Required("", field, type);
}

// `[keyword VALUE]` or, without a keyword, `[VALUE]` at the end of the line. If it is omitted, the
// field keeps the default of its struct, and a default is not printed. Consecutive optional
// arguments with keywords, including flags, may be given in any order.
template <class T>
Argument Optional(const char* keyword, T& field, const ArgumentType<T>& type) {
    Argument argument = Required(keyword, field, type);
    argument.kind = Argument::Kind::kOptional;
    return argument;
}
template <class T>
Argument Optional(const char* keyword, std::optional<T>& field, const ArgumentType<T>& type) {
    using Type = const ArgumentType<T>;
    return {.kind = Argument::Kind::kOptional,
            .keyword = keyword,
            .usage = type.usage,
            .field = &field,
            .type = &type,
            .read =
                [](TokenReader& reader, const Argument& self) {
                    auto& value = *static_cast<std::optional<T>*>(self.field);
                    static_cast<Type*>(self.type)->read(reader, value.emplace());
                },
            .print =
                [](const Argument& self) {
                    const auto& value = *static_cast<std::optional<T>*>(self.field);
                    return value ? static_cast<Type*>(self.type)->print(*value) : std::string();
                }};
}
template <class Field, class T>
Argument Optional(Field& field, const ArgumentType<T>& type) {
    return Optional("", field, type);
}

// `[keyword]`, which sets `field` to true.
[[nodiscard]] Argument OptionalFlag(const char* keyword, bool& field);

// A required word without a value.
[[nodiscard]] Argument Keyword(const char* keyword);

// For a struct that has several forms, such as `put` and `delete`: in this form, `field` is
// `kValue`. Nothing is written for it.
template <auto kValue>
Argument Fixed(decltype(kValue)& field) {
    using T = decltype(kValue);
    return {
        .kind = Argument::Kind::kFixed,
        .field = &field,
        .read = [](TokenReader&, const Argument& self) { *static_cast<T*>(self.field) = kValue; },
        .matches = [](const Argument& self) { return *static_cast<T*>(self.field) == kValue; }};
}

// Rejects the line if `kWhyInvalid(value)` returns a text that is not empty. The error points to
// the first argument. Nothing is written for it.
template <auto kWhyInvalid, class T>
Argument Validated(T& value) {
    return {.kind = Argument::Kind::kCheck, .field = &value, .check = [](const Argument& self) {
                return kWhyInvalid(*static_cast<T*>(self.field));
            }};
}

// The list of a command without arguments, as in `Form<NoArguments<Undo>>()`.
template <class Struct>
Arguments NoArguments(Struct& /*command*/) {
    return {};
}

// ---- Forms ----

// One way to write a command: a struct and an argument list for it. If a command has several forms,
// each but one starts with a keyword, by which the parser selects it.
struct CommandForm {
    const Command::Type* type = nullptr;
    Command (*create)() = nullptr;  // Returns the struct with its defaults.
    // Binds the list to the fields of `command`. REQUIRES: the command is of `type`.
    Arguments (*bind)(const Command& command) = nullptr;
};

// Only declared, to deduce the struct from an argument list.
template <class Struct>
Struct StructOfList(Arguments (*list)(Struct&));

// Returns the form whose argument list is the function `kList`.
template <auto kList>
constexpr CommandForm Form() {
    using Struct = decltype(StructOfList(kList));
    return {
        &Command::TypeOf<Struct>(), [] { return Command(Struct{}); },
        // Only `ParseForm` writes to the fields, of a command that it has just created.
        [](const Command& command) { return kList(const_cast<Struct&>(*command.As<Struct>())); }};
}

// Returns the keyword that the form starts with, or an empty string.
[[nodiscard]] const char* LeadingKeyword(const CommandForm& form);

// Parses the rest of the line as one of `forms`, which must not be empty. The caller checks for the
// end of the line. If the reader fails, the result is meaningless.
[[nodiscard]] Command ParseForm(TokenReader& reader, std::span<const CommandForm> forms);

// How well a form suits a command.
enum class FormMatch : std::uint8_t {
    kNone,
    kStruct,  // It is for the command's struct, and has no `Fixed` argument.
    kFixed,   // It is for the command's struct, and its `Fixed` arguments match.
};
[[nodiscard]] FormMatch MatchForm(const CommandForm& form, const Command& command);

// Appends the arguments of `command` to `line`, each after a space. REQUIRES: the form matches.
void AppendArguments(std::string& line, const CommandForm& form, const Command& command);

// Appends the form's usage to `line`, as in " SERVER [at STAGE]".
void AppendUsage(std::string& line, const CommandForm& form);

}  // namespace raft::sim
