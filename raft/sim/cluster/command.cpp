// The non-template members of `Command`.

#include "raft/sim/cluster/command.h"

namespace raft::sim {

namespace {

struct NoCommand {
    static constexpr CommandKind kKind = CommandKind::kQuestion;
    [[nodiscard]] static std::string Text() { return {}; }
    bool operator==(const NoCommand&) const = default;
};

}  // namespace

Command::Command() : Command(NoCommand{}) {}
Command::Command(const Type& type, const void* owned) : type_(&type), one_(owned, type.destroy) {}
Command::Command(const Command& other) noexcept = default;
Command& Command::operator=(const Command& other) noexcept = default;
Command::~Command() = default;

Status Command::DoOn(Simulation& sim) const {
    if (type_->kind == CommandKind::kHistory) {
        return Refused(_("this cluster has no history to navigate"));
    }
    return type_->act(one_.get(), sim);
}

bool Command::operator==(const Command& other) const {
    return type_ == other.type_ && type_->equal(one_.get(), other.one_.get());
}

std::string Print(const Command& command) {
    return command.type_->text(command.one_.get());
}

}  // namespace raft::sim
