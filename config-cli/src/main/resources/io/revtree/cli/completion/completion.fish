# Completion of revtree for fish. The program itself finds the values.
function __revtree_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l values ($words[1] __complete -- words $words[2..-1] "$(string unescape -- "$current")" 2>/dev/null)
    if test "$values[1]" = :files
        __fish_complete_path $current
    else
        printf '%s\n' $values
    end
end
complete -c revtree -f -k -a '(__revtree_complete)'
