// Words the alt text of clusters, logs and annotations.

#include "app/export/figures/alt_text.h"

#include <algorithm>

#include "raft/base/text.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/cluster_display.h"

namespace app::exports {

namespace {

// Returns " 1 1 4". A long log is folded, like its picture, into its last terms: " … 3×120 4×80".
std::string TermsInLog(const raft::Log& log) {
    constexpr std::size_t kWordsMax = 16;
    const bool folds = log.last_index() - log.base().index > kWordsMax;
    const auto term_at = [&](raft::Index index) {
        return raft::sim::IsHole(log.At(index)) ? "_" : std::to_string(log.At(index).term);
    };
    std::string text;
    raft::Index last = log.last_index();
    for (std::size_t words = 0; last >= log.first_index() && words < kWordsMax; ++words) {
        raft::Index first = last;
        while (folds && first > log.first_index() && term_at(first - 1) == term_at(last)) --first;
        const std::string count = first < last ? "×" + std::to_string(last - first + 1) : "";
        text.insert(0, " " + term_at(last) + count);
        last = first - 1;
    }
    return last > 0 ? " …" + text : text;
}

// "S1: 1 1 4; S2: 1"
std::string TermsInLogs(const raft::sim::Cluster& cluster, const views::FigureSettings& settings,
                        raft::Language language) {
    std::string text;
    for (const raft::sim::Server& server : cluster.servers()) {
        if (raft::Contains(settings.hidden_servers, server.id())) continue;
        const raft::Log& log = server.node().log();
        text += (text.empty() ? "" : "; ") + raft::PrintServer(server.id()) + ":";
        if (log.last_index() == 0) text.append(" ").append(_("none").In(language));
        text += TermsInLog(log);
    }
    return text;
}

}  // namespace

std::string AltTextOf(const raft::sim::Cluster& cluster, raft::Language language) {
    const raft::explain::Translator translator(language);
    const auto say = [&](const raft::MsgId& text, const raft::Node& node) {
        return translator.Say(text, {{"n", std::to_string(cluster.servers().size())},
                                     {"time", raft::explain::TimeText(cluster.now())},
                                     {"server", raft::PrintServer(node.id())},
                                     {"term", std::to_string(node.current_term())},
                                     {"highest", std::to_string(cluster.highest_term())},
                                     {"last", std::to_string(node.log().last_index())},
                                     {"commit", std::to_string(node.commit_index())}});
    };
    const auto leader = cluster.leader();
    if (!leader) {
        return say(cluster.imported_trace()
                       ? _("A recording of {n} servers at {time}: no leader is known.")
                       : _("A Raft cluster of {n} servers at {time}: there is no leader, and the "
                           "highest term is {highest}."),
                   cluster.servers().front().node());
    }
    std::string text =
        say(cluster.imported_trace()
                ? _("A recording of {n} servers at {time}: {server} is the leader.")
                : _("A Raft cluster of {n} servers at {time}: {server} is the leader of term "
                    "{term} and has committed {commit} of {last} entries."),
            cluster.server(*leader).node());
    for (const raft::sim::Server& server : cluster.servers()) {
        if (views::RoleOf(server) == views::DisplayRole::kLeader && server.id() != *leader)
            text += " " + say(_("{server} is also a leader, in term {term}."), server.node());
    }
    return text;
}

std::string AltTextOfShots(std::span<const Shot> shots,
                           const core::AnnotationLines& omitted_annotations,
                           raft::Language language) {
    std::string text;
    const auto add_verbatim = [&](const std::string& sentence) {
        if (!sentence.empty()) text += (text.empty() ? "" : " ") + sentence;
    };
    const raft::explain::Translator translator(language, false,
                                               &shots.front().settings.server_names);
    const auto add = [&](const std::string& sentence) {
        add_verbatim(translator.Relabel(sentence));
    };
    for (const Shot& shot : shots) {
        const raft::sim::Cluster& cluster = shot.run().cluster();
        if (shot.caption.empty()) {
            const bool has_title = !shot.heading.empty() && !shot.heading.ends_with(')');
            add_verbatim(has_title && !shot.heading.ends_with('.') ? shot.heading + ":"
                                                                   : shot.heading);
            add(AltTextOf(cluster, language));
        } else {
            add_verbatim(shot.heading.empty() ? shot.caption : shot.heading + ": " + shot.caption);
        }
        if (shot.Has(views::ViewById("logs"))) {
            add(raft::FormatText(
                    _("Terms of the log entries: {logs}."),
                    {{"logs", raft::LocalizedText(TermsInLogs(cluster, shot.settings, language))}})
                    .In(language));
        }
        for (const auto* line : shot.annotations) {
            const auto& note = *line->command.template As<raft::sim::Annotation>();
            if (note.text.empty() || std::ranges::count(omitted_annotations, line) > 0) continue;
            add(render::views::SubjectOf(note).In(language) + ": " + note.text.In(language) + ".");
        }
    }
    return text;
}

}  // namespace app::exports
