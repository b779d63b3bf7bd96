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
  {{- $configMap := printf "%s-groups" (include "baton.fullname" .) }}
  {{- include "baton.jobSpec" (list . "apply" (include "baton.jobScript" .) $configMap) | nindent 2 }}
{{- end }}
