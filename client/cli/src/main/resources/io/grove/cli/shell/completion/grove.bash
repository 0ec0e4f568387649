# Completion of grove for bash: source <(grove completion bash)
_grove() {
  mapfile -t COMPREPLY < <("$1" complete bash -- "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null </dev/null)
  # Finished words end with a blank of their own. Without a candidate, files are completed as usual.
  ((${#COMPREPLY[@]} == 0)) || compopt -o nospace
}
complete -o bashdefault -o default -F _grove grove
