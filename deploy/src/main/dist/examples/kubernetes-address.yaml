# The Service "jobs" is a stable endpoint for the active member. It has no selector, because "baton lb kubernetes"
# maintains its EndpointSlice.
apiVersion: v1
kind: Service
metadata:
  name: jobs
spec:
  ports:
    - {name: http, port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jobs-address
spec:
  # Two replicas for availability. They write the same endpoints, so they do not conflict.
  replicas: 2
  selector:
    matchLabels: {app: jobs-address}
  template:
    metadata:
      labels: {app: jobs-address}
    spec:
      serviceAccountName: jobs-address
      containers:
        - name: baton
          image: example.org/baton:1
          command: [/opt/baton/bin/baton, lb, kubernetes, jobs, --service=jobs]
          env:
            - name: BATON_ENDPOINTS
              value: baton-0.baton:7000,baton-1.baton:7000,baton-2.baton:7000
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
    resources: [services]
    verbs: [get]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, create, update]
  # Use this rule if you pass --pod-label instead of --service:
  # - apiGroups: [""]
  #   resources: [pods]
  #   verbs: [list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: jobs-address
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: jobs-address}
subjects:
  - {kind: ServiceAccount, name: jobs-address}
