apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "baton.fullname" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "baton.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "baton.fullname" . }}
  # Must match the number of coordinators in baton.yaml. Scaling does not change the Raft membership; use "baton
  # coordinator add" and "baton coordinator remove" for that.
  replicas: {{ .Values.replicas }}
  # Bootstrap requires all pods. A rolling update still replaces one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "baton.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "baton.selector" . | nindent 8 }}
        {{- include "baton.labels" . | nindent 8 }}
        {{- if and .Values.bypassSidecars (not (hasKey (.Values.podLabels | default dict) "security.istio.io/tlsMode")) }}
        # Otherwise a client's Istio sidecar would send its own TLS to ports that have no sidecar to end it.
        security.istio.io/tlsMode: disabled
        {{- end }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        {{- /* A changed setting restarts the pods. Scaling does not, because the membership is replicated. */}}
        checksum/settings: {{ include "baton.settings" . | sha256sum }}
        {{- with include "baton.podAnnotations" . }}{{ nindent 8 . }}{{ end }}
    spec:
      {{- include "baton.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 30
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "baton.selector" . | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "baton.selector" . | nindent 20 }}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ eq .Values.zoneSpread "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels:
              {{- include "baton.selector" . | nindent 14 }}
      containers:
        - name: coordinator
          {{- include "baton.container" . | nindent 10 }}
          {{- if .Values.maintenance }}
          # PID 1 ignores SIGTERM unless it has a handler.
          command: [sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
          {{- else }}
          args: [server, --config, /etc/baton/config/baton.yaml]
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /ready, port: http}
            # Gives agents time to resolve a replaced pod's new IP address before the next pod is stopped. Evictions
            # would ignore minReadySeconds.
            initialDelaySeconds: {{ eq (int .Values.replicas) 1 | ternary 0 .Values.readinessDelaySeconds }}
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          {{- end }}
          env:
            - name: BATON_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: BATON_HEAP
              value: {{ .Values.heap }}
            # Shortens the DNS caches of the JVM and gRPC, so that the coordinators soon find a replaced pod.
            - name: BATON_JAVA_OPTS
              value: {{ cat "-Dsun.net.inetaddr.ttl=1 -Dnetworkaddress.cache.ttl=1" .Values.javaOptions | trim | quote }}
            # For running the CLI with "kubectl exec".
            {{- include "baton.cliEnvironment" . | nindent 12 }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: api, containerPort: 7000}
            - {name: http, containerPort: 7001}
            - {name: raft, containerPort: 7002}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/baton}
            {{- if .Values.backup.enabled }}
            - {name: backups, mountPath: /var/backups/baton}
            {{- end }}
            {{- include "baton.volumeMounts" . | nindent 12 }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: config
          configMap: {name: {{ include "baton.fullname" . }}}
        {{- include "baton.volumes" . | nindent 8 }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if and .Values.backup.enabled .Values.backup.existingClaim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote .Values.backup.existingClaim }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        {{- include "baton.claim" .Values.storage | nindent 8 }}
    {{- if and .Values.backup.enabled (not .Values.backup.existingClaim) }}
    - metadata: {name: backups}
      spec:
        {{- include "baton.claim" .Values.backup.storage | nindent 8 }}
    {{- end }}
