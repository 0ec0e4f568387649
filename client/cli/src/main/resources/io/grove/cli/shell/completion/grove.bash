# Tab completion of grove for bash. Printed by: grove completion bash
# The table is generated from the commands. Only znode paths and context names start the program.
declare -gA _grove_table=()
_grove_rows=(
  # TABLE
)
for _grove_row in "${_grove_rows[@]}"; do
  _grove_table[${_grove_row%%:*}]=${_grove_row#*:}
done
unset _grove_rows _grove_row

_grove() {
  local IFS=$' \t\n' line=${COMP_LINE:0:COMP_POINT} words=() rest word
  # COMP_WORDS is also split at = and :, so the line is split here, without expanding or running anything.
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
      [[ " ${_grove_table[$command =]-} " != *" $word "* ]] || option=$word
    elif [[ $position == 0 && $word != *[![:alnum:]-]* && -n ${_grove_table[$command $word -]+known} ]]; then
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

  local candidates=${_grove_table[$command $key]-} end=' '
  if [[ $candidates == @ ]]; then
    mapfile -t COMPREPLY < <("$1" complete bash -- "$line" "$2" 2>/dev/null </dev/null)
  else
    # Bash replaces only the end of the word, $2, and closes an open quote itself.
    [[ $rest != *[\"\']"$2" ]] || end=
    for word in $candidates; do
      [[ $before$word != "$last"* ]] || COMPREPLY+=("$2${word:${#last}-${#before}}$end")
    done
  fi
  # A finished word already ends with a space. Without a candidate, bash completes file names.
  ((${#COMPREPLY[@]} == 0)) || compopt -o nospace
}
complete -o bashdefault -o default -F _grove grove
