{{- if .Values.podMonitor.enabled -}}
{{- $secret := include "baton.prometheusSecret" . -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "baton.fullname" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels:
      {{- include "baton.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .Values.podMonitor.interval }}
      scheme: https
      tlsConfig:
        # Prometheus connects by IP address. All coordinators share one certificate, which contains this name.
        serverName: {{ include "baton.host" (list . 0) }}
        ca:
          secret: {name: {{ $secret }}, key: ca.crt}
        cert:
          secret: {name: {{ $secret }}, key: tls.crt}
        keySecret: {name: {{ $secret }}, key: tls.key}
      # The alert rules and the dashboard depend on these labels.
      relabelings:
        - {action: replace, targetLabel: job, replacement: baton}
        - {action: replace, targetLabel: cluster, replacement: {{ quote .Values.cluster }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
