{{- /*
Only an installation into a live Kubernetes cluster bootstraps. The lookup finds nothing in "helm template", whose output
is kept and applied again, also after the volumes are lost. The Job is no hook, because "helm install --wait" runs the
hooks only when the coordinators are ready.

The order is given at most once: the Job starts no second pod, and a rollback, which creates the Job again, first creates
the ConfigMap that cancels it.
*/ -}}
{{- if and .Release.IsInstall (not .Values.maintenance) (lookup "v1" "ConfigMap" .Release.Namespace "") -}}
{{- $canceled := printf "%s-bootstrap-canceled-%s" (include "baton.fullname" .) (randAlpha 5 | lower) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $canceled }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-rollback
data:
  canceled: "true"
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "baton.fullname" . }}-bootstrap
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  backoffLimit: 0
  {{- include "baton.jobSpec" (list . "bootstrap" (include "baton.bootstrapScript" .) $canceled) | nindent 2 }}
{{- end }}
