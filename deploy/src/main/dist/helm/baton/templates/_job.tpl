{{/* The Job's script. Groups come first, so that no member with a new account creates one with other settings. */}}
{{- define "baton.jobScript" -}}
{{- $options := printf "--timeout=2m --reason='Helm release %s'" .Release.Name -}}
{{- if .Values.groups }}
baton apply --file=/etc/baton/config/groups.yaml {{ $options }}
{{- end }}
{{- /* values.schema.json allows no quotes in names and patterns. */}}
{{- range $name, $account := .Values.accounts }}
baton access grant --force {{ $options }}
{{- with $account.groups }} --groups={{ join "," . | squote }}{{ end }}
{{- with $account.members }} --members={{ squote . }}{{ end }}
{{- if get $account "create-groups" }} --create-groups{{ end }} -- {{ squote $name }} {{ $account.role }}
{{- end }}
{{- if .Values.accounts }}
baton access enable {{ $options }}
{{- end }}
{{- end }}

{{/* The Job's resources. A ResourceQuota rejects a pod that omits one which it covers, so the coordinators' fill the gaps. */}}
{{- define "baton.jobResources" -}}
{{- $resources := dict "requests" (dict "cpu" "100m" "memory" "256Mi") "limits" (dict "memory" "256Mi") -}}
{{- range $kind, $own := $resources -}}
{{- $_ := merge $own (pick (get ($.Values.resources | default dict) $kind | default dict) "cpu" "ephemeral-storage") -}}
{{- end -}}
{{ mergeOverwrite $resources (.Values.jobResources | default dict) | toYaml }}
{{- end }}
