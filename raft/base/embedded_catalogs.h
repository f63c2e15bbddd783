// Translation catalogs compiled from assets/translations and embedded in the program.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace raft {

// The catalog of one language.
struct EmbeddedCatalog {
    std::string_view code{};   // Language code, such as "zh".
    std::string_view bytes{};  // In gettext's .mo format.
};

// Returns all catalogs, sorted by code. Defined in a generated source file. A catalog with empty
// `bytes` is not embedded and is supplied at run time by `LoadTranslationCatalog`.
[[nodiscard]] std::span<const EmbeddedCatalog> EmbeddedCatalogs();

// Supplies the .mo contents of a catalog that is not embedded, replacing any earlier contents. The
// web app calls this after downloading the file.
void LoadTranslationCatalog(std::string_view code, std::string file);

}  // namespace raft
