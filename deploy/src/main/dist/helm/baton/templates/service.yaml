apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # The coordinators must be able to resolve each other before any of them becomes ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "baton.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 7000, targetPort: api}
    - {name: http, port: 7001, targetPort: http}
    - {name: raft, port: 7002, targetPort: raft}
