#compdef grove
# Zsh tab completion for grove, as printed by `grove completion zsh`.
# The table below is generated from the command definitions. Completion runs grove itself only for znode paths and
# context names.
typeset -gA _grove_table=()
() {
  local row
  local -a rows=(
    # TABLE
  )
  for row in "${rows[@]}"; do
    _grove_table[${row%%:*}]=${row#*:}
  done
}

_grove() {
  local command=grove position=0 option= last=${(Q)PREFIX} word key
  for word in "${(@Q)words[2,CURRENT-1]}"; do
    key="$command $word -"
    if [[ -n $option ]]; then
      option=
    elif [[ $word == -- ]]; then
      _files
      return
    elif [[ $word == -?* ]]; then
      key="$command ="
      [[ " ${_grove_table[$key]-} " != *" $word "* ]] || option=$word
    elif [[ $position == 0 && -n ${_grove_table[$key]+known} ]]; then
      command+=" $word"
    else
      position=$((position + 1))
    fi
  done

  if [[ -n $option ]]; then
    key="$command $option"
  elif [[ $last == --*=* ]]; then
    key="$command ${last%%=*}"
  elif [[ $last == [-/]* ]]; then
    key="$command ${last[1]}"
  else
    key="$command $position"
  fi

  local -a lines finished others
  if [[ ${_grove_table[$key]-} == @ ]]; then
    lines=("${(@f)$("${(Q)words[1]}" complete zsh -- "${(@Q)words[1,CURRENT-1]}" "$last" 2>/dev/null </dev/null)}")
    finished=("${(@)${(@M)lines:#=*}#=}")
    others=("${(@)${(@M)lines:#+*}#+}")
  else
    [[ -n $option ]] || compset -P 1 '--*='
    finished=(${(s: :)_grove_table[$key]-})
  fi
  [[ -z "${others[*]}" ]] || compadd -S '' -- "${others[@]}" || others=()
  [[ -z "${finished[*]}" ]] || compadd -- "${finished[@]}" || finished=()
  [[ -n "${others[*]}${finished[*]}" ]] || _files
}
compdef _grove grove
# When zsh loads this file from fpath, the first Tab runs the file instead of the function.
[[ ${funcstack[1]-} != _grove ]] || _grove "$@"
