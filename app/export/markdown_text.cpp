// Escapes what any of the supported Markdown parsers would interpret.

#include "app/export/markdown_text.h"

#include <algorithm>

#include "raft/base/text.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

std::string WithBackslashes(std::string_view text, std::string_view special) {
    std::string escaped;
    for (const char c : render::PrintableText(text)) {
        if (special.find(c) != std::string_view::npos) escaped += '\\';
        escaped += c;
    }
    return escaped;
}

// Quarto finds a shortcode such as {{< env HOME >}} even after pandoc has removed the escapes. It
// also decodes one from the text after a fixed UUID (its readqmd.lua).
std::string WithoutShortcodes(std::string_view text) {
    const std::string joiner = kWordJoiner;
    std::string plain = raft::ReplaceAll(std::string(text), "b58fc729-", "b58fc729" + joiner + "-");
    if (plain.find("{{") == plain.npos && plain.find("}}") == plain.npos) return plain;
    return raft::ReplaceAll(raft::ReplaceAll(plain, "{", "{" + joiner), "}", joiner + "}");
}

std::string MarkdownText(std::string_view text) {
    constexpr std::string_view kInlineSpecials = "\\`*_{}[]>#|~$^@&";
    const std::string line = WithoutShortcodes(raft::Trim(render::PrintableText(text)));
    // Further characters are special in the first word, where they could start a list ("(a)",
    // "1."), a block (":::") or notes ("Note:").
    const std::size_t first_word_end = std::min(line.find(' '), line.size());
    const std::string escaped =
        WithBackslashes(line.substr(0, first_word_end), std::string(kInlineSpecials) + "().:+-=%") +
        WithBackslashes(line.substr(first_word_end), kInlineSpecials);
    // Pandoc would turn the "--" of a flag into a dash. reveal.js puts the Markdown into a script
    // element, which "\</script " would end.
    return raft::ReplaceAll(raft::ReplaceAll(escaped, "--", "-\\-"), "<", "&lt;");
}

}  // namespace app::exports
