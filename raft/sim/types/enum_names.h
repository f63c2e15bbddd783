// Tables with one row per enumerator, and the names of enumerators in scripts and JSON.
//
// An enumeration has a table if `TableOf` is declared for it, either here or (for verdicts) in
// raft/explain/verdicts/verdicts.h. External programs depend on the names, which are never
// translated.
#pragma once

#include <cstddef>
#include <iterator>
#include <span>
#include <string_view>
#include <vector>

#include "raft/sim/types/cluster_event.h"

namespace raft::sim {

// Selects an overload of `TableOf`.
template <class Enum>
struct EnumTag {};

template <class Enum>
struct EnumName {
    Enum value{};
    const char* name = "";
};
template <class Enum>
using NameTable = std::span<const EnumName<Enum>>;

[[nodiscard]] NameTable<Role> TableOf(EnumTag<Role>);
[[nodiscard]] NameTable<ReadMode> TableOf(EnumTag<ReadMode>);
[[nodiscard]] NameTable<ProgressState> TableOf(EnumTag<ProgressState>);
[[nodiscard]] NameTable<ObservedServerState> TableOf(EnumTag<ObservedServerState>);
[[nodiscard]] NameTable<Stage> TableOf(EnumTag<Stage>);
[[nodiscard]] NameTable<DiskFault> TableOf(EnumTag<DiskFault>);
[[nodiscard]] NameTable<StepUnit> TableOf(EnumTag<StepUnit>);
[[nodiscard]] NameTable<Predicate::RoleWord> TableOf(EnumTag<Predicate::RoleWord>);
[[nodiscard]] NameTable<TimeSpec::Kind> TableOf(EnumTag<TimeSpec::Kind>);
[[nodiscard]] NameTable<ScreenPart> TableOf(EnumTag<ScreenPart>);
[[nodiscard]] NameTable<MessageSelector::Which> TableOf(EnumTag<MessageSelector::Which>);

template <class Enum>
concept HasTable = requires {
    TableOf(EnumTag<Enum>{});
};

// Returns the name of `value`, or null if `value` is past the last enumerator.
template <HasTable Enum>
[[nodiscard]] const char* NameOf(Enum value) {
    const auto rows = TableOf(EnumTag<Enum>{});
    const auto index = static_cast<std::size_t>(value);
    return index < rows.size() ? rows[index].name : nullptr;
}

// Returns the names of all enumerators of `Enum`, in order.
template <class Enum>
[[nodiscard]] std::vector<const char*> AllEnumNames() {
    std::vector<const char*> names;
    while (const char* const name = NameOf(static_cast<Enum>(names.size()))) names.push_back(name);
    return names;
}

// ---- Defining a table ----

// Whether `Value` is a named enumerator. C++20 has no reflection, but GCC and Clang end a
// function's signature with its template argument: "Role::kLeader]", or otherwise "(raft::Role)4]".
template <auto Value>
[[nodiscard]] constexpr bool IsEnumerator() {
    const std::string_view signature = __PRETTY_FUNCTION__;
    return signature[signature.rfind(':') + 1] == 'k';
}

// Whether the array `Rows` has one row for each enumerator, in their order.
template <const auto& Rows>
[[nodiscard]] constexpr bool HasRowPerEnumerator() {
    for (std::size_t i = 0; i < std::size(Rows); ++i) {
        if (static_cast<std::size_t>(Rows[i].value) != i) return false;
    }
    constexpr auto kLast = Rows[std::size(Rows) - 1].value;
    return IsEnumerator<kLast>() && !IsEnumerator<static_cast<decltype(kLast)>(std::size(Rows))>();
}

// Returns `Rows`. It does not compile if a row is missing.
template <const auto& Rows>
[[nodiscard]] constexpr const auto& CompleteTable() {
    static_assert(HasRowPerEnumerator<Rows>(), "give each enumerator one row, in their order");
    return Rows;
}

}  // namespace raft::sim

namespace raft {

using sim::NameOf;  // So that argument-dependent lookup finds it for the protocol's enumerations.

}  // namespace raft
