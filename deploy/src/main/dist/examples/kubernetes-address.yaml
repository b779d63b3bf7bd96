# The Service "jobs" is a stable endpoint for the active member. It selects a label that "baton lb kubernetes" keeps on
# the active pod. Apply this file together with the cold, warm or embedded example.
#
# If the Service was routed with --service before, delete its old slice once these pods have replaced the old ones:
#   kubectl delete endpointslice jobs-baton-ipv4
#
# First create the Secret "jobs-baton", and set the image name. See docs/operations/kubernetes.md.
apiVersion: v1
kind: Service
metadata:
  name: jobs
spec:
  selector: {app: jobs, role: active}
  ports:
    - {name: http, port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jobs-address
spec:
  # Two replicas for availability. They write the same labels, so they do not conflict.
  replicas: 2
  selector:
    matchLabels: {app: jobs-address}
  template:
    metadata:
      labels: {app: jobs-address}
    spec:
      serviceAccountName: jobs-address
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
                  matchLabels: {app: jobs-address}
      containers:
        - name: baton
          image: example.org/baton:0.7.0
          args: [lb, kubernetes, jobs, --pod-label=role=active, "--http=:8081"]
          env:
            - name: BATON_ENDPOINTS
              value: baton-0.baton.baton.svc:7000,baton-1.baton.baton.svc:7000,baton-2.baton.baton.svc:7000
            - name: BATON_CREDENTIALS
              value: /etc/baton/credentials
          ports:
            - {name: http, containerPort: 8081}
          resources:
            requests: {cpu: 50m, memory: 384Mi}
            limits: {cpu: "2", memory: 384Mi}
          startupProbe:
            httpGet: {path: /live, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /live, port: http}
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
      volumes:
        - name: credentials
          # Decimal 288 is the octal mode 0440.
          secret: {secretName: jobs-baton, defaultMode: 288}
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: jobs-address
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: jobs-address
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: jobs-address
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: jobs-address}
subjects:
  - {kind: ServiceAccount, name: jobs-address}
