// `StoredValue`: reads JSON that a user's files or a browser's storage have supplied.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/os/json_line.h"
#include "raft/course/catalog/student_progress.h"

namespace app::core {

// An untrusted JSON value. One that is missing or has another type is 0 or empty. Nothing is
// copied as JSON, because copying a deeply nested value would overflow the stack.
class StoredValue {
  public:
    explicit StoredValue(const Json* json) : json_(json) {}

    [[nodiscard]] StoredValue Member(const char* key) const {
        return StoredValue(json().contains(key) ? &json()[key] : nullptr);
    }
    [[nodiscard]] StoredValue At(std::size_t i) const {
        return StoredValue(json().is_array() && i < json().size() ? &json()[i] : nullptr);
    }
    [[nodiscard]] std::vector<StoredValue> Elements() const {
        std::vector<StoredValue> elements;
        for (std::size_t i = 0; json().is_array() && i < json().size(); ++i)
            elements.push_back(At(i));
        return elements;
    }

    template <class Unsigned>
    [[nodiscard]] std::optional<Unsigned> IfNumber() const {
        return json().is_number_unsigned() ? std::optional(json().get<Unsigned>()) : std::nullopt;
    }
    [[nodiscard]] std::uint64_t Number() const { return IfNumber<std::uint64_t>().value_or(0); }
    [[nodiscard]] std::size_t Count() const { return IfNumber<std::size_t>().value_or(0); }
    [[nodiscard]] raft::course::Day Day() const {
        return IfNumber<raft::course::Day>().value_or(0);
    }
    [[nodiscard]] bool IsTrue() const { return json() == true; }
    [[nodiscard]] std::string Text() const {
        return json().is_string() ? json().get<std::string>() : "";
    }
    [[nodiscard]] std::vector<std::string> Texts() const {
        std::vector<std::string> texts;
        for (const StoredValue& element : Elements()) texts.push_back(element.Text());
        return texts;
    }

    [[nodiscard]] const Json& json() const {
        static const Json missing;
        return json_ != nullptr ? *json_ : missing;
    }

  private:
    const Json* json_;
};

}  // namespace app::core
