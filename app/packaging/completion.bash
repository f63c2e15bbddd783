# Bash completion for raftarium. It parses the program's help, so new options need no change here.
_raftarium() {
    local program=$1 word=$2 before=$3 command="" commands help entry value="" words="" files="" IFS=$'\n'
    commands=$(LC_ALL=C "$program" --help | sed -n 's/^  raftarium \([a-z][a-z]*\) .*/\1/p')
    if [ "$COMP_CWORD" -gt 1 ]; then
        command=$(grep -xF -- "${COMP_WORDS[1]}" <<<"$commands")
    fi
    help=$(LC_ALL=C "$program" ${command:+"$command"} --help)
    if [[ $before = -* ]]; then
        # The flag's entry in the help, on one line: "--view VIEW  ..., one of: ring, logs".
        entry=$(awk -v flag="$before" '!/^   / { on = index("," $1 ",", "," flag ",") && /^  -/ }
            on { printf "%s", $0 }' <<<"$help")
        value=$(sed -n 's/^  [^ ]* \([^ ][^ ]*\).*/\1/p' <<<"$entry")
    fi
    case $value:$word in
        [a-z]*:*) words=$(tr '|' '\n' <<<"$value") ;;
        # Without a list of values, the shell completes file names.
        ?*:*) words=$(sed -n 's/.*one of: //p' <<<"$entry" | tr -s ', ' '\n') ;;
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
