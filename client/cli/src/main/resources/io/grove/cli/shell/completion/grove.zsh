#compdef grove
# Completion of grove for zsh: source <(grove completion zsh), after compinit
_grove() {
  local -a lines finished others
  lines=("${(@f)$("${(Q)words[1]}" complete zsh -- "${(@Q)words[1,CURRENT-1]}" "${(Q)PREFIX}" 2>/dev/null </dev/null)}")
  finished=("${(@)${(@M)lines:#=*}#=}")
  others=("${(@)${(@M)lines:#+*}#+}")
  if [[ -z "${lines[*]}" ]]; then
    _files
    return
  fi
  [[ -z "${finished[*]}" ]] || compadd -- "${finished[@]}"
  [[ -z "${others[*]}" ]] || compadd -S '' -- "${others[@]}"
}
compdef _grove grove
