{{- /*
Only an installation into a live Kubernetes cluster bootstraps. The lookup finds nothing in "helm template", whose output
is kept and applied again, also after the volumes are lost. The Job is no hook, because "helm install --wait" runs the
hooks only when the coordinators are ready.
*/ -}}
{{- if and .Release.IsInstall (not .Values.maintenance) (lookup "v1" "ConfigMap" .Release.Namespace "") -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "baton.fullname" . }}-bootstrap
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  {{- include "baton.jobSpec" (list . "bootstrap" (include "baton.bootstrapScript" .) (include "baton.fullname" .)) | nindent 2 }}
{{- end }}
