{{- if (.Values.clientService).enabled -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "baton.fullname" . }}-client
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
  {{- with .Values.clientService.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.clientService.type | default "ClusterIP" }}
  # No coordinator is ready while there is no leader, but holders need them then to extend their leases.
  publishNotReadyAddresses: true
  selector:
    {{- include "baton.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 7000, targetPort: api, appProtocol: tcp}
{{- end }}
