apiVersion: v1
kind: Service
metadata:
  name: {{ include "baton.fullname" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
  annotations:
    baton.io/chart: {{ .Chart.Name }}
spec:
  clusterIP: None
  # The coordinators must be able to resolve each other before any of them becomes ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "baton.selector" . | nindent 4 }}
  # A mesh must not parse these ports. Each can carry TLS and plaintext: "http" has both plain probes and HTTPS.
  ports:
    - {name: api, port: 7000, targetPort: api, appProtocol: tcp}
    - {name: http, port: 7001, targetPort: http, appProtocol: tcp}
    - {name: raft, port: 7002, targetPort: raft, appProtocol: tcp}
