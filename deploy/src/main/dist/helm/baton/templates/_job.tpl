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

{{/* The spec of a Job that runs the CLI. Takes a list of the root context, the container's name, a script and a ConfigMap. */}}
{{- define "baton.jobSpec" -}}
{{- $container := index . 1 -}}
{{- $script := index . 2 -}}
{{- $configMap := index . 3 -}}
{{- with first . -}}
template:
  metadata:
    labels:
      {{- include "baton.labels" . | nindent 6 }}
      {{- /* A sidecar that keeps running would keep the Job from completing. */}}
      {{- $labels := ternary (dict "sidecar.istio.io/inject" "false") (dict) (not (empty .Values.bypassSidecars)) }}
      {{- with mergeOverwrite $labels (.Values.podLabels | default dict) }}{{ toYaml . | nindent 6 }}{{ end }}
    {{- $annotations := ternary (dict "linkerd.io/inject" "disabled") (dict) (not (empty .Values.bypassSidecars)) }}
    {{- with mergeOverwrite $annotations (.Values.podAnnotations | default dict) }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    {{- include "baton.pod" . | nindent 4 }}
    {{- with .Values.nodeAffinity }}
    affinity:
      nodeAffinity:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    restartPolicy: Never
    containers:
      - name: {{ $container }}
        {{- include "baton.container" . | nindent 8 }}
        command:
          - sh
          - -exc
          - |
            {{- $script | trim | nindent 12 }}
        env:
          {{- include "baton.cliEnvironment" . | nindent 10 }}
        resources:
          {{- include "baton.jobResources" . | nindent 10 }}
        volumeMounts:
          {{- include "baton.volumeMounts" . | nindent 10 }}
    volumes:
      - name: config
        configMap: {name: {{ $configMap }}, optional: true}
      {{- include "baton.volumes" . | nindent 6 }}
{{- end }}
{{- end }}

{{/* Orders the bootstrap. The order expires, because other tools can create the Job again from the stored manifest. */}}
{{- define "baton.bootstrapScript" -}}
if [ ! -e /etc/baton/config/canceled ] && [ "$(date +%s)" -lt {{ now | dateModify "+1h" | unixEpoch }} ]; then
  baton cluster bootstrap --timeout=15m
fi
{{- end }}
