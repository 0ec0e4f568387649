# Completion of grove for fish: grove completion fish > ~/.config/fish/completions/grove.fish
function __grove_complete
    set -l words (commandline -opc)
    set -l lines ($words[1] complete fish -- $words (commandline -ct | string unescape) 2>/dev/null </dev/null)
    if test (count $lines) -eq 0
        __fish_complete_path (commandline -ct)
    else
        string sub -s 2 -- $lines
    end
end
complete -c grove -f -a '(__grove_complete)'
