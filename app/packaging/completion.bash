# Bash completion for raftarium. It parses the program's help, so new options need no change here.
_raftarium() {
    local program=$1 word=$2 before=$3 command="" commands help value="" words="" files="" IFS=$'\n'
    commands=$(LC_ALL=C "$program" --help | sed -n 's/^  raftarium \([a-z][a-z]*\) .*/\1/p')
    if [ "$COMP_CWORD" -gt 1 ]; then
        command=$(grep -xF -- "${COMP_WORDS[1]}" <<<"$commands")
    fi
    help=$(LC_ALL=C "$program" ${command:+"$command"} --help)
    case $before in
        -o | --out | --into) value=FILE ;;
        --*) value=$(sed -n "s/^  $before \([^ ][^ ]*\).*/\1/p" <<<"$help" | head -n 1) ;;
    esac
    case $value:$word in
        [A-Z][A-Z]*:*) ;;  # A placeholder such as FILE: use the shell's default completion.
        ?*:*)  # Alternatives such as "light|dark", an example value, or a "one of:" list.
            words=$(tr -d '\n' <<<"$help" |
                sed -n "s/.*  $before [^:-]* one of: \([a-z, ]*\).*/\1/p")
            words=$(tr -s '|, ' '\n' <<<"${words:-$value}")
            ;;
        :-*) words=$(grep -oE -- '--[a-z][a-z-]+' <<<"$help") ;;
        *)
            if [ -z "$command" ]; then words=$commands; fi
            if grep -q "^  raftarium ${command:+$command }FILE" <<<"$help"; then
                words+=$IFS$(LC_ALL=C "$program" list --json | grep -o '"id":"[^"]*' |
                    cut -d '"' -f 4)
                files=$(compgen -f -- "$word")
            fi
            ;;
    esac
    # shellcheck disable=SC2206,SC2207  # Split on purpose; bash 3.2 on macOS has no mapfile.
    COMPREPLY=($(compgen -W "$words" -- "$word") $files)
}
complete -o default -o filenames -F _raftarium raftarium
