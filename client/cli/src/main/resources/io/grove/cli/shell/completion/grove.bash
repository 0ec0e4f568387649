# Bash tab completion for grove, as printed by `grove completion bash`.
# The table below is generated from the command definitions. Completion runs grove itself only for znode paths and
# context names. The table is a plain array, because macOS's bash 3.2 has no associative arrays.
_grove_rows=(
  # TABLE
)

# Looks up the key $1 in the table, and sets the caller's $row to its value. If the key is missing, empties $row and
# fails.
_grove_find_row() {
  for row in "${_grove_rows[@]}"; do
    if [[ $row == "$1:"* ]]; then
      row=${row#*:}
      return 0
    fi
  done
  row=
  return 1
}

_grove() {
  local IFS=$' \t\n' line=${COMP_LINE:0:COMP_POINT} words=() rest word row
  # Split the line into words here, without expanding or running anything. COMP_WORDS is unsuitable, because bash also
  # splits it at = and :.
  local next=$'^[[:space:]]*((\\\\.|"(\\\\.|[^"\\\\])*"|\'[^\']*\'|[^[:space:]"\'\\\\])*)([[:space:]].*)$'
  rest=$line
  while [[ $rest =~ $next && -n ${BASH_REMATCH[1]} ]]; do
    words+=("${BASH_REMATCH[1]}")
    rest=${BASH_REMATCH[4]}
  done
  rest=${rest#"${rest%%[![:space:]]*}"}
  COMPREPLY=()

  local command=grove position=0 option='' last=${rest//[\"\'\\]/}
  for word in "${words[@]:1}"; do
    word=${word//[\"\'\\]/}
    if [[ -n $option ]]; then
      option=
    elif [[ $word == -- ]]; then
      return 0
    elif [[ $word == -?* ]]; then
      if _grove_find_row "$command =" && [[ " $row " == *" $word "* ]]; then
        option=$word
      fi
    elif [[ $position == 0 && $word != *[![:alnum:]-]* ]] && _grove_find_row "$command $word -"; then
      command+=" $word"
    else
      position=$((position + 1))
    fi
  done

  local key=$position before=
  if [[ -n $option ]]; then
    key=$option
  elif [[ $last == --*=* ]]; then
    key=${last%%=*} before=$key=
    [[ $key != *[![:alnum:]-]* ]] || return 0
  elif [[ $last == -* ]]; then
    key=-
  elif [[ $last == /* ]]; then
    key=/
  fi

  local end=' '
  _grove_find_row "$command $key" || return 0
  if [[ $row == @ ]]; then
    while IFS='' read -r word; do
      COMPREPLY+=("$word")
    done < <("$1" complete bash -- "$line" "$2" 2>/dev/null </dev/null)
  else
    # Bash replaces only $2, the last part of the current word. After an open quote, add no trailing space, because bash
    # closes the quote itself.
    [[ $rest != *[\"\']"$2" ]] || end=
    for word in $row; do
      [[ $before$word != "$last"* ]] || COMPREPLY+=("$2${word:${#last}-${#before}}$end")
    done
  fi
  # Stop bash from appending a space, because complete candidates already end with one. If there are no candidates, bash
  # falls back to completing file names.
  ((${#COMPREPLY[@]} == 0 || BASH_VERSINFO[0] < 4)) || compopt -o nospace # compopt needs bash 4 or newer.
}
if ((BASH_VERSINFO[0] < 4)); then
  complete -o bashdefault -o default -o nospace -F _grove grove
else
  complete -o bashdefault -o default -F _grove grove
fi
