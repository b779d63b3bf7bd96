apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "baton.fullname" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
data:
  # A coordinator's advertised addresses are permanently tied to its ID, so choose the namespace before the first start.
  baton.yaml: |
    {{- include "baton.settings" . | nindent 4 }}
    coordinators:
      {{- range until (int .Values.replicas) }}
      {{- $host := include "baton.host" (list $ .) }}
      - id: {{ include "baton.fullname" $ }}-{{ . }}
        api: {bind: "0.0.0.0:7000", advertise: "{{ $host }}:7000"}
        http: {bind: "0.0.0.0:7001", advertise: "{{ $host }}:7001"}
        raft: {bind: "0.0.0.0:7002", advertise: "{{ $host }}:7002"}
      {{- end }}
