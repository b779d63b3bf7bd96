# kubernetes-embedded.yaml with a crash witness: if the application's container dies, the other pod takes over without
# waiting for the TTL. Both containers run as the same user, and share the state directory.
#
# First create the Secret "jobs-baton", and set the image names. See docs/reference/crash-witness.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jobs
spec:
  replicas: 2
  # A new release gets the active role for a trial of 10 s (see BATON_ROLLOUT), and no old pod is removed meanwhile. If the
  # trial fails, an old pod takes the role back, and the rollout stalls until "kubectl rollout undo" or the next release.
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  # Must exceed the trial (BATON_ROLLOUT_TRIAL) plus the time until the readiness probe reports a failure (3 times 2 s).
  minReadySeconds: 25
  # "kubectl rollout status" fails after this time without progress. It must cover an image pull and a pod's start.
  progressDeadlineSeconds: 300
  selector:
    matchLabels: {app: jobs}
  template:
    metadata:
      labels: {app: jobs}
    spec:
      # Must exceed the time that the application needs to finish its work and hand over.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: jobs}
      containers:
        - name: jobs
          image: example.org/jobs-spring:1
          env:
            - name: BATON_ENDPOINTS
              value: baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000
            - name: BATON_CREDENTIALS
              value: /etc/baton/credentials
            # Identifies the release. Without it, a release that fails only when it is promoted would replace every pod.
            - name: BATON_ROLLOUT
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['pod-template-hash']"}
            - name: BATON_GROUP
              value: jobs
            # The first member creates the group with these settings. To change an existing group, use "baton apply".
            - name: BATON_CREATEGROUP_MODE
              value: active-passive
            - name: BATON_CREATEGROUP_TTL
              value: 10s
            - name: BATON_MEMBER
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: BATON_HOST
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: BATON_ADDRESS
              value: $(POD_IP):8080
            - name: BATON_HTTP
              value: 0.0.0.0:7080
            - name: BATON_STATEDIRECTORY
              value: /run/baton
          ports:
            - {name: http, containerPort: 8080}
            - {name: role, containerPort: 7080}
          # Keep the CPU limit generous: a throttled member can lose its lease.
          resources:
            requests: {cpu: 200m, memory: 512Mi}
            limits: {cpu: "2", memory: 512Mi}
          startupProbe:
            httpGet: {path: /live, port: role}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          # /ready succeeds on a healthy member, active or passive. Standbys of a new release first wait for its trial.
          # A container that starts while the coordinators are down stays unready until they return. To keep it in a Service
          # that needs no role, set "publishNotReadyAddresses: true" there. That Service then also reaches failing pods.
          readinessProbe:
            httpGet: {path: /ready, port: role}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          livenessProbe:
            httpGet: {path: /live, port: role}
            periodSeconds: 10
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: credentials, mountPath: /etc/baton/credentials, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: state, mountPath: /run/baton}
        - name: witness
          image: example.org/baton:0.7.0
          args: [witness, /run/baton]
          resources:
            requests: {cpu: 10m, memory: 40Mi}
            limits: {cpu: "1", memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: state, mountPath: /run/baton, readOnly: true}
      volumes:
        - name: state
          emptyDir: {}
        - name: credentials
          # Decimal 288 is the octal mode 0440.
          secret: {secretName: jobs-baton, defaultMode: 288}
        - name: tmp
          emptyDir: {}
