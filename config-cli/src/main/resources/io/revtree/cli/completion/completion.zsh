#compdef revtree
# Completion of revtree for zsh. The program itself finds the values.
_revtree() {
    local line value
    local -a values described
    while IFS= read -r line; do
        value=${line%%$'\t'*}
        values+=("$value")
        [[ $line == *$'\t'* ]] && described+=("${value//:/\\:}:${line#*$'\t'}")
    done < <("${(Q)~words[1]}" __complete -- words "${(@Q)words[2,CURRENT-1]}" "${(Q)PREFIX}" 2>/dev/null)
    if [[ ${values[1]-} == :files ]]; then
        _files
    elif (( $#described )); then
        _describe -V revtree described
    else
        compadd -V revtree -a values
    fi
}
if [[ $funcstack[1] == _revtree ]]; then
    _revtree "$@"
else
    compdef _revtree revtree
fi
