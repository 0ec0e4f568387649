# Fish tab completion for grove, as printed by `grove completion fish`.
# The table below is generated from the command definitions. Completion runs grove itself only for znode paths and
# context names.
set -g __grove_table "
    # TABLE
"

# Prints the words of a row, one per line. Fails if there is no such row.
function __grove_row
    set -l row (string match -r -- "'"(string escape --style=regex -- "$argv")":(.*)'" $__grove_table)
    or return
    string split -n ' ' -- $row[2]
    return 0
end

function __grove_complete
    set -l words (commandline -opc)
    set -l last (commandline -ct | string unescape)
    set -l command grove
    set -l position 0
    set -l option
    for word in $words[2..]
        if test -n "$option"
            set option
        else if test "$word" = --
            __fish_complete_path (commandline -ct)
            return
        else if string match -qr -- '^-.' $word
            contains -- $word (__grove_row $command =); and set option $word
        else if test $position = 0; and __grove_row $command $word - >/dev/null
            set -a command $word
        else
            set position (math $position + 1)
        end
    end

    set -l key $position
    set -l before ''
    if test -n "$option"
        set key $option
    else if string match -q -- '--*=*' "$last"
        set key (string split -m 1 = -- $last)[1]
        set before $key=
    else if string match -qr -- '^[-/]' "$last"
        set key (string sub -l 1 -- $last)
    end

    set -l candidates (__grove_row $command $key)
    if test "$candidates" = @
        set candidates ($words[1] complete fish -- $words "$last" 2>/dev/null </dev/null | string sub -s 2)
    else
        set candidates (string match -er -- '^'(string escape --style=regex -- "$last") $before$candidates)
    end
    if set -q candidates[1]
        printf '%s\n' $candidates
    else
        set -l files (__fish_complete_path (commandline -ct | string sub -s (math (string length -- $before) + 1)))
        printf '%s\n' $before$files
    end
end
complete -c grove -f -a '(__grove_complete)'
