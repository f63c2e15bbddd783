// The non-template members of `Command`.

#include "raft/sim/types/command.h"

namespace raft::sim {

namespace {

struct NoCommand {
    static constexpr CommandKind kKind = CommandKind::kQuestion;
    bool operator==(const NoCommand&) const = default;
};

}  // namespace

Command::Command() : Command(NoCommand{}) {}
Command::Command(const Type& type, const void* owned) : type_(&type), value_(owned, type.destroy) {}
Command::Command(const Command& other) noexcept = default;
Command& Command::operator=(const Command& other) noexcept = default;
Command::~Command() = default;

Command Command::Owned() const {
    return value_.use_count() == 0 ? Command(*type_, type_->copy(value_.get())) : *this;
}

Status Command::DoOn(Simulation& sim) const {
    if (type_->kind == CommandKind::kHistory) {
        return Refused(_("this cluster has no history to navigate"));
    }
    return type_->execute(value_.get(), sim);
}

void Command::SetUnresolved(Unresolved unresolved) {
    unresolved_ = std::make_shared<const Unresolved>(std::move(unresolved));
}

Status NameLeader(const Simulation& sim, Command& command) {
    const Command::Unresolved* const unresolved = command.unresolved();
    return unresolved == nullptr ? Status::Ok() : unresolved->parse(unresolved->text, sim, command);
}

bool Command::operator==(const Command& other) const {
    return type_ == other.type_ && type_->equal(value_.get(), other.value_.get());
}

}  // namespace raft::sim
