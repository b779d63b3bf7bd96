# The procedures are in docs/operations/kubernetes.md. A parent chart may also set "enabled", for the condition of its
# dependency, and "global", which this chart does not read.

# The NAME of the objects. With the namespace, it becomes part of the coordinators' IDs and addresses, so it cannot change
# after the first start. Default: the release's name, or RELEASE-baton if a parent chart sets "enabled" and its release is
# not named "baton". An existing installation keeps its name.
fullnameOverride: ""

# The name of the Baton cluster, and the "cluster" label of its metrics. It cannot change after the first start.
cluster: prod

# 3 or 5, or 1 for a test cluster without high availability.
# A later change also requires "baton coordinator add" or "baton coordinator remove".
# Removing an id is permanent, so a changed value or a rollback never does it.
replicas: 3

image:
  # Baton is not in a public registry, so push the image to your own.
  repository: example.org/baton
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

tls:
  # The Secret with the coordinators' ca.crt, tls.crt and tls.key. Default: NAME-coordinators.
  secretName: ""
  # More names or IP addresses for cert-manager's certificate, such as a load balancer's, or localhost for port-forward.
  sharedNames: []
  certManager:
    # Has cert-manager write the Secret. Otherwise, create it before you install the chart.
    enabled: false
    # The issuer must provide ca.crt, as a CA issuer does. Use it for Baton only.
    issuerRef: {name: "", kind: ClusterIssuer, group: cert-manager.io}
    duration: 2160h
    # "baton doctor" warns 30 days before a certificate expires, so renew earlier than that.
    renewBefore: 960h

# One address for all coordinators: NAME-client.NAMESPACE.svc:7000. Their certificate must have that name, as
# cert-manager's then does.
clientService:
  enabled: false
  type: ClusterIP
  annotations: {}

# Groups by name, with the keys of a group file. A Job applies them after each install, upgrade and rollback. Removing a
# group from this map does not delete it. Example:
#   groups:
#     reports: {mode: active-passive, ttl: 10s}
groups: {}

# Accounts by name, with the role and options of "baton access grant". A new cluster enforces access control, and has
# only the account "admin". The Job for groups applies them. If access control is off, the Job then enables it, or fails
# if a connected member would be locked out, or a coordinator is down.
# Removing an account from this map does not revoke it, so set its role to "none". With --wait, Helm runs the Job only
# when all pods of the release are ready, so a parent chart's pods must not depend on it for their readiness. Example:
#   accounts:
#     jobs: {role: agent, groups: [jobs], members: "jobs-*", create-groups: true}
#     prometheus: {role: viewer}
accounts: {}

# Coordinator settings, nested as in baton.yaml. A change restarts the coordinators one at a time, and a mistake stops
# that at the first pod.
config:
  node:
    # A coordinator whose volume was lost rejoins under its old name.
    auto-rejoin: true

# Each coordinator's data volume. Kubernetes does not allow changing this in an existing StatefulSet.
storage:
  size: 2Gi
  # Default: the cluster's default StorageClass.
  className: ""

backup:
  # Each coordinator writes scheduled backups to /var/backups/baton. Otherwise it keeps three on its data volume.
  enabled: true
  interval: 1h
  keep: 48
  # A ReadWriteMany claim that all coordinators share. Without it, each coordinator gets a second volume, which cannot be
  # added to or removed from an existing StatefulSet.
  existingClaim: ""
  storage:
    size: 2Gi
    className: ""

# These two require the Prometheus Operator. Set the labels by which your Prometheus selects such objects.
podMonitor:
  enabled: false
  labels: {}
  # The alert rules assume at most 15s.
  interval: 10s
  # The Secret with Prometheus's client certificate. cert-manager writes it if enabled. Default: NAME-prometheus.
  secretName: ""
prometheusRule:
  # The rules cover all Baton clusters that a Prometheus scrapes, so enable them in one release only.
  enabled: false
  labels: {}

# Starts the pods without their coordinators, for "baton recover" and "baton snapshot restore". The cluster is then down.
maintenance: false

# The earliest time at which a started pod is ready, and thus the pause between two pods in rolling updates and node
# drains. The coordinator already serves meanwhile. A replaced pod has a new IP address, and agents may use the old one
# for as long as the cluster's DNS server and the JVM cache it, which is commonly 30 s each. A single coordinator
# does not wait.
readinessDelaySeconds: 60

podDisruptionBudget:
  enabled: true

# "required" gives each coordinator its own node. "preferred" also fits a test cluster with fewer nodes.
antiAffinity: required
# "required" leaves a pod pending rather than spread the coordinators unevenly over the zones.
zoneSpread: preferred
nodeAffinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""

# There is no CPU limit, because a throttled leader can lose its leadership.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}
# Overrides for the Job that applies groups and accounts. It requests 100m of CPU and 256Mi of memory, which is also its
# limit. To fit the same ResourceQuota, it takes any CPU limit and ephemeral-storage from "resources".
jobResources: {}
# Keep the heap at about half of the memory limit.
heap: 512m
javaOptions: ""
# More environment variables, such as BATON_ON_FAILOVER_AUTHORIZATION from a Secret.
extraEnv: []
# More volumes for the coordinators, such as one with a hook's script, as in a pod's specification.
extraVolumes: []
extraVolumeMounts: []
# An existing ServiceAccount for all pods. Baton does not call the Kubernetes API, so the token is not mounted.
serviceAccountName: ""

# Keeps Baton's ports out of Istio's and Linkerd's sidecars. Baton has its own mTLS, and its leases would otherwise depend
# on the sidecars. Set it in a mesh, together with the same exclusion for the members.
bypassSidecars: false
podLabels: {}
podAnnotations: {}
# If your platform assigns user IDs, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
