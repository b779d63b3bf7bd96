# Runs three coordinators in the namespace "baton". First create the Secret "baton-coordinators" with ca.crt, tls.crt
# and tls.key, and set the image name to one in your registry. When the pods run, create the cluster once:
#   kubectl -n baton exec baton-0 -- baton cluster bootstrap --timeout 5m
# See docs/operations/kubernetes.md for all commands.
#
# Generated from the Helm chart by scripts/update-reference.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: baton
  namespace: "baton"
  labels:
    app.kubernetes.io/name: baton
    app.kubernetes.io/instance: "baton"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: "baton"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: baton
  namespace: "baton"
  labels:
    app.kubernetes.io/name: baton
    app.kubernetes.io/instance: "baton"
data:
  # A coordinator's advertised addresses are permanently tied to its ID, so choose the namespace before the first start.
  baton.yaml: |
    cluster: prod
    node:
      auto-rejoin: true
      data-dir: /var/lib/baton
    tls:
      ca: /etc/baton/tls/ca.crt
      cert: /etc/baton/tls/tls.crt
      key: /etc/baton/tls/tls.key
    coordinators:
      - id: baton-0
        api: {bind: "0.0.0.0:7000", advertise: "baton-0.baton.baton.svc:7000"}
        http: {bind: "0.0.0.0:7001", advertise: "baton-0.baton.baton.svc:7001"}
        raft: {bind: "0.0.0.0:7002", advertise: "baton-0.baton.baton.svc:7002"}
      - id: baton-1
        api: {bind: "0.0.0.0:7000", advertise: "baton-1.baton.baton.svc:7000"}
        http: {bind: "0.0.0.0:7001", advertise: "baton-1.baton.baton.svc:7001"}
        raft: {bind: "0.0.0.0:7002", advertise: "baton-1.baton.baton.svc:7002"}
      - id: baton-2
        api: {bind: "0.0.0.0:7000", advertise: "baton-2.baton.baton.svc:7000"}
        http: {bind: "0.0.0.0:7001", advertise: "baton-2.baton.baton.svc:7001"}
        raft: {bind: "0.0.0.0:7002", advertise: "baton-2.baton.baton.svc:7002"}
---
apiVersion: v1
kind: Service
metadata:
  name: baton
  namespace: "baton"
  labels:
    app.kubernetes.io/name: baton
    app.kubernetes.io/instance: "baton"
  annotations:
    baton.io/chart: baton
spec:
  clusterIP: None
  # The coordinators must be able to resolve each other before any of them becomes ready.
  publishNotReadyAddresses: true
  selector:
    app: "baton"
  # A mesh must not parse these ports. Each can carry TLS and plaintext: "http" has both plain probes and HTTPS.
  ports:
    - {name: api, port: 7000, targetPort: api, appProtocol: tcp}
    - {name: http, port: 7001, targetPort: http, appProtocol: tcp}
    - {name: raft, port: 7002, targetPort: raft, appProtocol: tcp}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: baton
  namespace: "baton"
  labels:
    app.kubernetes.io/name: baton
    app.kubernetes.io/instance: "baton"
spec:
  serviceName: baton
  # Must match the number of coordinators in baton.yaml. Scaling does not change the Raft membership; use "baton
  # coordinator add" and "baton coordinator remove" for that.
  replicas: 3
  # Bootstrap requires all pods. A rolling update still replaces one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: "baton"
  template:
    metadata:
      labels:
        app: "baton"
        app.kubernetes.io/name: baton
        app.kubernetes.io/instance: "baton"
      annotations:
        checksum/settings: 4a5ea9b3b47eacd97c75d11c025b8577063997c534b62adfbd423d5f578f5b1d
    spec:
      automountServiceAccountToken: false
      # Service links would add BATON_* environment variables, which collide with Baton's settings.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: "baton"
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: "baton"
      containers:
        - name: coordinator
          image: example.org/baton:0.7.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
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
            initialDelaySeconds: 60
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          env:
            - name: BATON_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: BATON_HEAP
              value: 512m
            # Shortens the DNS caches of the JVM and gRPC, so that the coordinators soon find a replaced pod.
            - name: BATON_JAVA_OPTS
              value: "-Dsun.net.inetaddr.ttl=1 -Dnetworkaddress.cache.ttl=1"
            # For running the CLI with "kubectl exec".
            - name: BATON_ENDPOINTS
              value: baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000
            - name: BATON_CREDENTIALS
              value: /etc/baton/tls
          ports:
            - {name: api, containerPort: 7000}
            - {name: http, containerPort: 7001}
            - {name: raft, containerPort: 7002}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          volumeMounts:
            - {name: data, mountPath: /var/lib/baton}
            - {name: config, mountPath: /etc/baton/config, readOnly: true}
            - {name: tls, mountPath: /etc/baton/tls, readOnly: true}
            # Baton unpacks native libraries into /tmp.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: baton}
        - name: tls
          # Decimal 288 is the octal mode 0440.
          secret: {secretName: baton-coordinators, defaultMode: 288}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
