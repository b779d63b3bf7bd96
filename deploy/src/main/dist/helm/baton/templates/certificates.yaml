{{- if .Values.tls.certManager.enabled -}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "baton.fullname" . }}-coordinators
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  secretName: {{ include "baton.tlsSecret" . }}
  commonName: coordinator-{{ include "baton.fullname" . }}
  # Always five names, so that scaling needs no new certificate.
  dnsNames:
    {{- range until 5 }}
    - {{ include "baton.host" (list $ .) }}
    {{- end }}
    {{- if (.Values.clientService).enabled }}
    - {{ include "baton.fullname" . }}-client.{{ .Release.Namespace }}.svc
    {{- end }}
    {{- $addresses := list }}
    {{- range .Values.tls.sharedNames }}
    {{- if regexMatch "^[0-9.]+$|:" . }}
    {{- $addresses = append $addresses . }}
    {{- else }}
    - {{ quote . }}
    {{- end }}
    {{- end }}
  {{- with $addresses }}
  ipAddresses: {{ toJson . }}
  {{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  {{- omit .Values.tls.certManager "enabled" | toYaml | nindent 2 }}
{{- if .Values.podMonitor.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "baton.fullname" . }}-prometheus
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  secretName: {{ include "baton.prometheusSecret" . }}
  commonName: prometheus
  usages: [digital signature, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
  {{- omit .Values.tls.certManager "enabled" | toYaml | nindent 2 }}
{{- end }}
{{- end }}
