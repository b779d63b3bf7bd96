{{- if and (or .Values.groups .Values.accounts) (not .Values.maintenance) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "baton.fullname" . }}-groups
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
data:
  groups.yaml: |
    {{- range $name, $settings := .Values.groups }}
    ---
    group: {{ quote $name }}
    {{- with $settings }}{{ toYaml . | nindent 4 }}{{ end }}
    {{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "baton.fullname" . }}-groups
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    # A failed Job is kept for its log.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  podFailurePolicy:
    rules:
      # A retry does not help with invalid settings (2), a failed precondition (5) or a denied request (8).
      - action: FailJob
        onExitCodes: {operator: In, values: [2, 5, 8]}
  template:
    metadata:
      labels:
        {{- include "baton.labels" . | nindent 8 }}
        {{- /* A sidecar that keeps running would keep the Job from completing. */}}
        {{- $labels := ternary (dict "sidecar.istio.io/inject" "false") (dict) (not (empty .Values.bypassSidecars)) }}
        {{- with mergeOverwrite $labels (.Values.podLabels | default dict) }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- $annotations := ternary (dict "linkerd.io/inject" "disabled") (dict) (not (empty .Values.bypassSidecars)) }}
      {{- with mergeOverwrite $annotations (.Values.podAnnotations | default dict) }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "baton.pod" . | nindent 6 }}
      {{- with .Values.nodeAffinity }}
      affinity:
        nodeAffinity:
          {{- toYaml . | nindent 10 }}
      {{- end }}
      restartPolicy: Never
      containers:
        - name: apply
          {{- include "baton.container" . | nindent 10 }}
          command:
            - sh
            - -exc
            - |
              {{- include "baton.jobScript" . | trim | nindent 14 }}
          env:
            {{- include "baton.cliEnvironment" . | nindent 12 }}
          resources:
            {{- include "baton.jobResources" . | nindent 12 }}
          volumeMounts:
            {{- include "baton.volumeMounts" . | nindent 12 }}
      volumes:
        - name: config
          configMap: {name: {{ include "baton.fullname" . }}-groups}
        {{- include "baton.volumes" . | nindent 8 }}
{{- end }}
