#compdef raftarium
# Completion of raftarium in zsh: that of bash, which zsh understands.
autoload -U +X bashcompinit && bashcompinit
source "${functions_source[_raftarium]:A:h}/../../bash-completion/completions/raftarium"
_bash_complete -o default -o filenames -F _raftarium
