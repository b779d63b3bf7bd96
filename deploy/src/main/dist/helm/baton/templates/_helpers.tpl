{{/* The labels that select the coordinators. A StatefulSet's selector is immutable, so these must never change. */}}
{{- define "baton.selector" -}}
app: {{ include "baton.fullname" . | quote }}
{{- end }}

{{- define "baton.labels" -}}
app.kubernetes.io/name: baton
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The host name of a coordinator. Takes a list of the root context and the pod's ordinal. */}}
{{- define "baton.host" -}}
{{- $name := include "baton.fullname" (first .) -}}
{{ $name }}-{{ last . }}.{{ $name }}.{{ (first .).Release.Namespace }}.svc
{{- end }}

{{/* The API addresses of the first three coordinators, so that growing to five restarts no pod. */}}
{{- define "baton.endpoints" -}}
{{ range until (min 3 .Values.replicas | int) }}{{ if . }},{{ end }}{{ include "baton.host" (list $ .) }}:7000{{ end }}
{{- end }}

{{- define "baton.tlsSecret" -}}
{{ .Values.tls.secretName | default (printf "%s-coordinators" (include "baton.fullname" .)) }}
{{- end }}

{{- define "baton.prometheusSecret" -}}
{{ .Values.podMonitor.secretName | default (printf "%s-prometheus" (include "baton.fullname" .)) }}
{{- end }}

{{/* The contents of baton.yaml, except for the list of coordinators. */}}
{{- define "baton.settings" -}}
{{- $settings := dict "cluster" .Values.cluster "node" (dict "data-dir" "/var/lib/baton") -}}
{{- $_ := set $settings "tls" (dict "ca" "/etc/baton/tls/ca.crt" "cert" "/etc/baton/tls/tls.crt" "key" "/etc/baton/tls/tls.key") -}}
{{- if .Values.backup.enabled -}}
{{- $_ := set $settings "backup" (dict "dir" "/var/backups/baton" "interval" .Values.backup.interval "keep" .Values.backup.keep) -}}
{{- end -}}
{{ mergeOverwrite (deepCopy (.Values.config | default dict)) $settings | toYaml }}
{{- end }}

{{/* Pod annotations that keep Baton's connections out of a mesh's sidecars, followed by the user's own. */}}
{{- define "baton.podAnnotations" -}}
{{- $annotations := dict -}}
{{- if .Values.bypassSidecars -}}
{{- range list "traffic.sidecar.istio.io/excludeInboundPorts" "traffic.sidecar.istio.io/excludeOutboundPorts" "config.linkerd.io/skip-inbound-ports" "config.linkerd.io/skip-outbound-ports" -}}
{{- $_ := set $annotations . "7000,7001,7002" -}}
{{- end -}}
{{- end -}}
{{- with mergeOverwrite $annotations (.Values.podAnnotations | default dict) }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* The pod settings that the coordinators and the Job share. */}}
{{- define "baton.pod" -}}
automountServiceAccountToken: false
# Service links would add BATON_* environment variables, which collide with Baton's settings.
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" "serviceAccountName" }}
{{- if $value }}
{{ dict $key $value | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{/* The container settings that the coordinators and the Job share. */}}
{{- define "baton.container" -}}
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* The environment with which the CLI acts as an admin. */}}
{{- define "baton.cliEnvironment" -}}
- name: BATON_ENDPOINTS
  value: {{ include "baton.endpoints" . }}
- name: BATON_CREDENTIALS
  value: /etc/baton/tls
{{- end }}

{{- define "baton.volumes" -}}
- name: tls
  # Decimal 288 is the octal mode 0440.
  secret: {secretName: {{ include "baton.tlsSecret" . }}, defaultMode: 288}
- name: tmp
  emptyDir: {}
{{- end }}

{{- define "baton.volumeMounts" -}}
- {name: config, mountPath: /etc/baton/config, readOnly: true}
- {name: tls, mountPath: /etc/baton/tls, readOnly: true}
# Baton unpacks native libraries into /tmp.
- {name: tmp, mountPath: /tmp}
{{- end }}

{{/* The spec of a volume claim. Takes a "storage" value. */}}
{{- define "baton.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
resources:
  requests: {storage: {{ .size }}}
{{- end }}
