{{- /* Rejects mistakes that values.schema.json cannot detect or explain. Renders nothing. */ -}}

{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" (include "baton.fullname" .)) }}
{{- fail (printf "the name %q cannot be used in host names; choose a release name or fullnameOverride that starts with a letter, and has at most 52 characters from a-z, 0-9 and -" (include "baton.fullname" .)) }}
{{- end }}

{{- if and (hasKey .Values "enabled") (not .Values.enabled) }}
{{- fail (printf "enabled is false, but only a parent chart can disable this one, with \"condition: %s.enabled\" in its dependency" .Chart.Name) }}
{{- end }}

{{- range list "cluster" "coordinators" "backup" "node.id" "node.data-dir" "tls.ca" "tls.cert" "tls.key" }}
{{- $path := splitList "." . }}
{{- $section := $.Values.config | default dict }}
{{- if rest $path }}{{ $section = get $section (first $path) | default dict }}{{ end }}
{{- if hasKey $section (last $path) }}
{{- fail (printf "config.%s is set by the chart; remove it, and see values.yaml for the chart's own values" .) }}
{{- end }}
{{- end }}

{{- range $label, $_ := printf "%s\n%s" (include "baton.selector" .) (include "baton.labels" .) | fromYaml }}
{{- if hasKey ($.Values.podLabels | default dict) $label }}
{{- fail (printf "the label %s is set by the chart; remove it from podLabels" $label) }}
{{- end }}
{{- end }}

{{- range $name, $settings := .Values.groups }}
{{- if hasKey $settings "group" }}
{{- fail (printf "groups.%s.group is not allowed, because the key %s is the group's name" $name $name) }}
{{- end }}
{{- end }}

{{- range $name, $account := .Values.accounts }}
{{- if and (eq $account.role "agent") (not $account.groups) }}
{{- fail (printf "accounts.%s.groups must list the groups that this agent may join" $name) }}
{{- end }}
{{- end }}

{{- range .Values.extraVolumes }}
{{- if has .name (list "data" "backups" "config" "tls" "tmp") }}
{{- fail (printf "the volume %s is set by the chart; choose another name in extraVolumes" .name) }}
{{- end }}
{{- end }}

{{- if and .Values.tls.certManager.enabled (not .Values.tls.certManager.issuerRef.name) }}
{{- fail "tls.certManager.enabled requires tls.certManager.issuerRef.name" }}
{{- end }}

{{- if and .Values.tls.sharedNames (not .Values.tls.certManager.enabled) }}
{{- fail "tls.sharedNames requires tls.certManager.enabled; for your own Secret, run 'baton certs renew --shared-name'" }}
{{- end }}

{{- /* The lookups find nothing in "helm template". A restore may change the cluster's size and name. */ -}}
{{- if not .Values.maintenance }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "baton.fullname" .) }}
{{- if gt (int .spec.replicas) (int $.Values.replicas) }}
{{- fail (printf "replicas is %v, but the StatefulSet has %v, and stopped coordinators still count towards the quorum; to shrink the cluster, first run 'baton coordinator remove' for the last pods, and then 'kubectl scale'" $.Values.replicas .spec.replicas) }}
{{- end }}
{{- end }}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (include "baton.fullname" .) }}
{{- $current := (dig "data" "baton.yaml" "" . | fromYaml).cluster }}
{{- if and $current (ne (toString $current) $.Values.cluster) }}
{{- fail (printf "cluster is %q, but the existing cluster is named %q and cannot be renamed" $.Values.cluster (toString $current)) }}
{{- end }}
{{- end }}
{{- end }}
