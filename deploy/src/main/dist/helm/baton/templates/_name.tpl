{{/*
The name of the objects, which is also part of the coordinators' IDs and addresses. Another name would start a new, empty
cluster, so an existing Service decides; the StatefulSet may have been deleted to change its volumes. The result is
cached, because finding it takes a request.
*/}}
{{- define "baton.fullname" -}}
{{- if not (hasKey .Values "resolvedName") -}}
{{- $_ := set .Values "resolvedName" (include "baton.resolveName" .) -}}
{{- end -}}
{{ .Values.resolvedName }}
{{- end }}

{{- define "baton.resolveName" -}}
{{- $wanted := .Values.fullnameOverride | default "" -}}
{{- /* Empty only in "helm template", which cannot see the cluster. */ -}}
{{- $list := lookup "v1" "Service" .Release.Namespace "" -}}
{{- $existing := "" -}}
{{- range $list.items -}}
{{- $ofRelease := and (eq (dig "labels" "app.kubernetes.io/name" "" .metadata) "baton") (eq (dig "labels" "app.kubernetes.io/instance" "" .metadata) $.Release.Name) -}}
{{- /* The annotation tells aliases of this chart apart. Version 0.3.0 did not set it. */ -}}
{{- $chart := dig "annotations" "baton.io/chart" "" .metadata -}}
{{- if and $ofRelease (or (eq $chart $.Chart.Name) (and (not $chart) (eq .metadata.name $.Release.Name))) -}}
{{- $existing = .metadata.name -}}
{{- end -}}
{{- end -}}

{{- $prefixed := printf "%s-%s" .Release.Name (lower .Chart.Name) -}}
{{- if and $existing $wanted (ne $existing $wanted) -}}
{{- fail (printf "fullnameOverride is %q, but the existing coordinators are named %q and cannot be renamed" $wanted $existing) -}}
{{- else if or $existing $wanted -}}
{{ $existing | default $wanted }}
{{- else if or (not (contains "/charts/" .Template.BasePath)) (eq .Release.Name .Chart.Name) -}}
{{ .Release.Name }}
{{- else if hasKey .Values "enabled" -}}
{{- /* Version 0.3.0 rejected "enabled", so these values are not from one of its installations. */ -}}
{{ $prefixed }}
{{- else -}}
{{ .Release.Name }}
{{- end -}}
{{- end }}
