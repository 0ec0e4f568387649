{{/*
The longest time between two runs of backup.schedule, in seconds. Only the coarsest field that is restricted counts, so
the result can be too large by less than one unit of that field.
*/}}
{{- define "grove.backupInterval" -}}
{{- $schedule := regexReplaceAll "\\s+" (trim .Values.backup.schedule) " " -}}
{{- $macros := dict "@hourly" "0 * * * *" "@daily" "0 0 * * *" "@midnight" "0 0 * * *" "@weekly" "0 0 * * 0" "@monthly" "0 0 1 * *" "@yearly" "0 0 1 1 *" "@annually" "0 0 1 1 *" -}}
{{- $fields := get $macros $schedule | default $schedule | lower -}}
{{- range $number, $name := splitList " " "sun mon tue wed thu fri sat" -}}
  {{- $fields = replace $name (toString $number) $fields -}}
{{- end -}}
{{- range $number, $name := splitList " " "jan feb mar apr may jun jul aug sep oct nov dec" -}}
  {{- $fields = replace $name (add1 $number | toString) $fields -}}
{{- end -}}
{{- $part := "([*?]|[0-9]{1,2}(-[0-9]{1,2})?)(/[1-9][0-9]?)?" -}}
{{- if regexMatch "^@every ([0-9]+([.][0-9]+)?[hms])+$" $schedule -}}
  {{- $seconds := 0.0 -}}
  {{- range regexFindAll "[0-9.]+[hms]" $schedule -1 -}}
    {{- $seconds = mulf (regexFind "[0-9.]+" .) (get (dict "h" 3600 "m" 60 "s" 1) (regexFind "[hms]" .)) | addf $seconds -}}
  {{- end -}}
  {{- max 60 (int64 $seconds) -}}
{{- else if regexMatch (printf "^(%s(,%s)* ){5}$" $part $part) (printf "%s " $fields) -}}
  {{- $field := splitList " " $fields -}}
  {{- $minutes := include "grove.longestGap" (list (index $field 0) 0 59) | int -}}
  {{- $hours := include "grove.longestGap" (list (index $field 1) 0 23) | int -}}
  {{- $months := include "grove.longestGap" (list (index $field 3) 1 12) | int -}}
  {{- /* Months differ in length. Where both kinds of days are given, either starts a run. */ -}}
  {{- $gaps := list -}}
  {{- if not (has (index $field 2) (list "*" "?" "*/1")) -}}
    {{- $gap := 0 -}}
    {{- range list 28 30 31 -}}{{- $gap = include "grove.longestGap" (list (index $field 2) 1 .) | max $gap -}}{{- end -}}
    {{- $gaps = append $gaps $gap -}}
  {{- end -}}
  {{- if not (has (index $field 4) (list "*" "?" "*/1")) -}}
    {{- $gaps = append $gaps (include "grove.longestGap" (list (index $field 4) 0 6)) -}}
  {{- end -}}
  {{- $days := min (first $gaps | default 1) (last $gaps | default 1) -}}
  {{- if gt $months 1 -}}{{ mul $months 31 86400 }}
  {{- else if gt $days 1 -}}{{ mul $days 86400 }}
  {{- else if gt $hours 1 -}}{{ mul $hours 3600 }}
  {{- else -}}{{ mul $minutes 60 }}
  {{- end -}}
{{- else -}}
  {{- fail (printf "backup.schedule is %q: use the five fields of cron, such as \"0 3 * * *\" for every night at 3:00." $schedule) -}}
{{- end -}}
{{- end }}

{{/*
The longest step between the values of a field of cron, or two cycles if it has none: call with the field, and its
lowest and highest value.
*/}}
{{- define "grove.longestGap" -}}
{{- $lowest := index . 1 -}}
{{- $highest := index . 2 -}}
{{- $cycle := sub $highest $lowest | add1 -}}
{{- $chosen := list -}}
{{- range splitList "," (first .) -}}
  {{- $parts := splitList "/" . -}}
  {{- $ends := regexReplaceAll "[*?]" (first $parts) (printf "%d-%d" $lowest $highest) | splitList "-" -}}
  {{- $hasStep := contains "/" . -}}
  {{- $end := ternary $highest (last $ends | atoi) (and $hasStep (eq (len $ends) 1)) -}}
  {{- $chosen = concat $chosen (untilStep (first $ends | atoi) (add1 $end | int) (ternary (last $parts | atoi) 1 $hasStep)) -}}
{{- end -}}
{{- $values := list -}}
{{- range untilStep $lowest (add1 $highest | int) 1 -}}
  {{- if has . $chosen -}}{{- $values = append $values . -}}{{- end -}}
{{- end -}}
{{- $gap := ternary (mul 2 $cycle) 0 (empty $values) -}}
{{- $before := sub (last $values) $cycle -}}
{{- range $values -}}
  {{- $gap = max $gap (sub . $before) -}}
  {{- $before = . -}}
{{- end -}}
{{- $gap -}}
{{- end }}
