#compdef raftarium
# Zsh completion for raftarium. It loads the Bash completion through bashcompinit.
autoload -U +X bashcompinit && bashcompinit
source "${functions_source[_raftarium]:A:h}/../../bash-completion/completions/raftarium"
_bash_complete -o default -o filenames -F _raftarium
