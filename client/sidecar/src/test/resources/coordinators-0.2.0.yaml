# The manifest of Baton 0.2.0, without its comments.
apiVersion: v1
kind: ConfigMap
metadata: {name: baton, namespace: baton}
data:
  baton.yaml: |
    cluster: prod
    node:
      data-dir: /var/lib/baton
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
    tls: {ca: /etc/baton/tls/ca.crt, cert: /etc/baton/tls/tls.crt, key: /etc/baton/tls/tls.key}
---
apiVersion: v1
kind: Service
metadata: {name: baton, namespace: baton}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: baton}
  ports:
    - {name: api, port: 7000, targetPort: api}
    - {name: http, port: 7001, targetPort: http}
    - {name: raft, port: 7002, targetPort: raft}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: baton, namespace: baton}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: baton}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: baton, namespace: baton}
spec:
  serviceName: baton
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app: baton}
  template:
    metadata:
      labels: {app: baton}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: baton}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: baton}
      containers:
        - name: coordinator
          image: example.org/baton:0.2.0
          args: [server, --config, /etc/baton/config/baton.yaml]
          env:
            - name: BATON_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          ports:
            - {name: api, containerPort: 7000}
            - {name: http, containerPort: 7001}
            - {name: raft, containerPort: 7002}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /var/lib/baton}
            - {name: config, mountPath: /etc/baton/config, readOnly: true}
            - {name: tls, mountPath: /etc/baton/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: baton}
        - name: tls
          secret: {secretName: baton-coordinators, defaultMode: 288}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 2Gi}
