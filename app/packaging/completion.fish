# Fish completion for raftarium. It delegates to the Bash completion.
set -g __raftarium_bash (status dirname)/../../bash-completion/completions/raftarium
function __raftarium_offers
    bash -c 'source "$0" && COMP_WORDS=("$@") && COMP_CWORD=$(($# - 1))
        _raftarium "$1" "${@: -1}" "${@: -2:1}" && printf "%s\n" "${COMPREPLY[@]}"' \
        $__raftarium_bash (commandline -opc) "$(commandline -ct)"
end
complete -c raftarium -a '(__raftarium_offers)'
