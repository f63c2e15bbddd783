// Reads assets/data/faq.json.
#include "raft/course/help/faq.h"

#include "raft/base/data_file.h"

namespace raft::course {

namespace {

std::vector<FaqSection> ReadFaq() {
    const DataValue file = ReadDataFile("faq.json");
    std::vector<FaqSection> sections;
    for (const DataValue& section : file.Items()) {
        sections.push_back({.title = section.At("title").Text()});
        for (const DataValue& entry : section.At("questions").Items()) {
            entry.CheckKeys({"question", "answer", "keywords", "scenario", "caption", "source"});
            const DataValue* const scenario = entry.Find("scenario");
            const DataValue* const caption = entry.Find("caption");
            const DataValue* const source = entry.Find("source");
            sections.back().entries.push_back(
                {.id = entry.key(),
                 .question = entry.At("question").Text(),
                 .answer = entry.At("answer").Text(),
                 .keywords = entry.At("keywords").String(),
                 .scenario_id = scenario != nullptr ? scenario->String() : "",
                 .caption_start = caption != nullptr ? caption->String() : "",
                 .source_url = source != nullptr ? source->String() : ""});
        }
    }
    return sections;
}

}  // namespace

std::span<const FaqSection> Faq() {
    static const std::vector<FaqSection> sections = ReadFaq();
    return sections;
}

}  // namespace raft::course
