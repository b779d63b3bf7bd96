# Warm standby: the service runs in both pods, and is promoted and demoted through HTTP requests. Its image needs
# neither Java nor Baton.
#
# First create the Secret "jobs-baton", and set the image names. See docs/operations/kubernetes.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: jobs-group
data:
  # The first member creates the group with these settings. To change an existing group, use "baton apply".
  group.yaml: |
    group: jobs
    mode: active-passive
    ttl: 10s
---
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
      initContainers:
        # Copies Baton with its own Java, C library and shell. Both containers must mount the volume at the same path.
        - name: baton
          image: example.org/baton:0.7.0
          command: [/opt/baton/bin/baton-copy, /baton]
          resources:
            requests: {cpu: 200m, memory: 512Mi}
            limits: {cpu: "2", memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: baton, mountPath: /baton}
      containers:
        - name: jobs
          image: example.org/jobs:1
          command:
            - /baton/bin/baton
            - run
            - jobs
            - --create-group=/etc/baton/group/group.yaml
            - --host=$(NODE_NAME)
            - --address=$(POD_IP):8080
            - --http=0.0.0.0:7080
            - --warm
            - --on-active=http://127.0.0.1:8080/promote
            - --on-passive=http://127.0.0.1:8080/demote
            - --
            - /usr/bin/my-service
            - --port=8080
          env:
            - name: BATON_ENDPOINTS
              value: baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000
            - name: BATON_CREDENTIALS
              value: /etc/baton/credentials
            # Identifies the release. Without it, a release that fails only when it is promoted would replace every pod.
            - name: BATON_ROLLOUT
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['pod-template-hash']"}
            - name: NODE_NAME
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
          ports:
            - {name: http, containerPort: 8080}
            - {name: role, containerPort: 7080}
          # The memory includes about 200 MB for Baton. Keep the CPU limit generous: a throttled member can lose its lease.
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
            - {name: baton, mountPath: /baton, readOnly: true}
            - {name: group, mountPath: /etc/baton/group, readOnly: true}
      volumes:
        - name: credentials
          # Decimal 288 is the octal mode 0440.
          secret: {secretName: jobs-baton, defaultMode: 288}
        - name: tmp
          emptyDir: {}
        - name: baton
          emptyDir: {}
        - name: group
          configMap: {name: jobs-group}
