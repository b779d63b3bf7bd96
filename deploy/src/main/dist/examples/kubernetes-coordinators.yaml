# Runs three coordinators in the namespace "baton". First create the Secret "baton-coordinators" with ca.crt, tls.crt
# and tls.key, and set the image name to one in your registry. See docs/operations/deployment.md for the commands.
apiVersion: v1
kind: ConfigMap
metadata: {name: baton, namespace: baton}
data:
  # A coordinator's advertised addresses are permanently tied to its ID, so choose the namespace before the first start.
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
  # The coordinators must be able to resolve each other before any of them becomes ready.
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
  # Must match the number of coordinators in baton.yaml. Scaling does not change the Raft membership; use "baton
  # coordinator add" and "baton coordinator remove" for that.
  replicas: 3
  # Bootstrap requires all three pods. A rolling update still replaces one pod at a time.
  podManagementPolicy: Parallel
  # Gives agents time to reconnect to a restarted coordinator before the next one is stopped.
  minReadySeconds: 10
  selector:
    matchLabels: {app: baton}
  template:
    metadata:
      labels: {app: baton}
    spec:
      automountServiceAccountToken: false
      # Service links would add BATON_* environment variables, which collide with the coordinator's settings.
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
          image: example.org/baton:0.3.0
          args: [server, --config, /etc/baton/config/baton.yaml]
          env:
            - name: BATON_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          ports:
            - {name: api, containerPort: 7000}
            - {name: http, containerPort: 7001}
            - {name: raft, containerPort: 7002}
          # There is no CPU limit, because a throttled leader can lose its leadership.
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
            # The coordinator unpacks native libraries into /tmp.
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
