# Reference for all group settings. A file has one YAML document per group. `baton apply -f FILE` creates or updates the
# groups, and `baton group diff -f FILE` previews the changes. Only `group` is required. An omitted setting is reset to
# its default, but apply refuses the file if that would weaken the setting. `baton group set GROUP KEY=VALUE` changes
# single keys. ${VAR} and ${VAR:-default} are expanded from the environment.
#
# Write durations as 250ms, 5s, 10m or 1h. docs/concepts/failover.md explains the rules that these settings control.

# ---------------------------------------------------------------------------------------------------------------------
# An active-passive group: one member is active and the others stand by. All values in this document are the defaults.

group: orders               # The group's name: up to 63 characters from a-z, 0-9, ".", "_" and "-". It must start with
                            # a letter or digit.
mode: active-passive        # The group has one slot. See below for n-active, sharded and all-active.
min-active: 1               # Drains and other moves that can wait never leave fewer active members than this.

# Timeouts.
ttl: 5s                     # How long a member keeps its lease without renewing it, which determines the failover time
                            # after a crash. From 1s to the cluster's maximum.
keepalive: 0s               # The renewal interval, from 100ms to a third of ttl. More than 20s acts as 20s. With 0s,
                            # active members renew every fifth of ttl, but at least every 2s, and standbys every
                            # third of ttl.
promote-deadline: 30s       # The shortest allowance of a start. A group that starts slowly gets more by itself, up to
                            # 10m, except with replication. docs/reference/health.md has the rules.
demote-deadline: 10s        # How long a planned handover waits for the holder to finish its work and stop. At most 24h,
                            # and independent of ttl.
on-demote-deadline: force   # The action to take when demote-deadline passes.
                            #   force: interrupt or kill the work, and go on once it has stopped.
                            #   abort: fail the handover, so that the holder keeps its role.
max-silence: 0s             # How long work may give no sign of progress before it counts as hung, from 2s to 24h.
                            # With 0s, only proof of a hang counts, such as a deadlock or a stopped process. Not for
                            # groups with replication.

# Failover.
failover: automatic         # The reaction to a failure of the active member.
                            #   automatic: the best candidate takes over.
                            #   manual: the slot waits for an operator.
                            #   observe: like manual, but the history records what automatic would have done.
lock-delay: 0s              # How long a slot, lock or job stays free if its holder did not report that it had stopped.
lock-delay-scope: all       # Neither all nor leases has an effect: lock-delay always covers locks. You can omit it.
disconnect-grace: 0s        # Only 0s is accepted, because a broken connection ends no lease. You can omit it.
cool-down: 10s              # How long optional moves are postponed after a failover.
flap-budget: 0              # The number of failovers allowed within flap-window, or 0 for no limit. Beyond it, the
                            # group waits for `baton ack`.
flap-window: 10m            # How long a failover counts against flap-budget.
failback: stay              # Whether the lease moves back to a preferred member.
                            #   stay: the current holder keeps the lease.
                            #   preferred: the lease moves back once the preferred member is healthy.
on-coordinator-loss: stop   # The behavior of an active member whose lease no coordinator has renewed in time.
                            #   stop: the member stops.
                            #   hold-if-fenced: it stays active. Use this only if the resource rejects older epochs.
                            #   hold-if-peers-agree: it stays active while all its peers promise not to become active.
                            #     Every member needs a peer port.
cross-zone-failover: automatic # Who moves a slot to another zone. Not for all-active groups.
                            #   automatic: zones do not restrict where a slot moves.
                            #   manual: a slot stays in the zone of its last holder, or at first in the first of `zones`.
                            #     Only `baton failover`, `baton switchover` and `baton drain --zone` move it out.

# Replicated data.
replication: none           # The coordinators do not track the members' copies. The last document has the other values.
deadlines: progress         # Neither progress nor fixed has an effect. You can omit it.

# Preferences among candidates.
max-lag: any                # The maximum distance between a candidate's position and the highest reported position,
                            # for example 0 or 500.
zones: []                   # Zones in descending order of preference. Zones that are not listed rank last.
members: {}                 # Priorities and weights by member ID. See the example below.

# Health checks that every member's agent runs in addition to those of its service. See the example below.
checks: {}

---
# ---------------------------------------------------------------------------------------------------------------------
# A sharded group: the slots are distributed over all ready members. The settings above apply to every mode, except that
# hold-if-peers-agree requires active-passive. The values of max-moves, return-grace, gather and history shown here are
# the defaults.

group: reports
mode: sharded               # The other modes with several slots are:
                            #   n-active: one member is active per slot, and all have the same role.
                            #   all-active: every healthy member is active, and slots are added automatically.
slots: 64                   # The number of slots, at most 16384. Required for sharded and n-active groups.
max-moves: 16               # Sharded only: the maximum number of slots that are rebalanced concurrently.
return-grace: 10s           # Sharded only: how long slots are reserved for a member that has announced a restart
                            # (AgentBuilder.expectRestart), so that a rolling restart moves no slots.
gather: 3s                  # How long a new group waits for more members if one member would get many slots, or is
                            # already active in another group. Not available for all-active groups.
history: 720h               # How long the history retains lease changes, their causes and operator actions.

zones: [berlin, paris]
members:
  reports-1: {priority: 10} # Members with a higher priority are chosen first. The default is 0.
  reports-2: {weight: 3}    # The member's relative share of the slots. The default is the weight it reports, or 1.
  reports-3: {priority: -1} # A member with a negative priority never becomes active.

checks:                     # At most 16 checks, keyed by name. A member is a candidate once all checks have passed. It
                            # is unhealthy when one check has failed `fall` times in a row.
  web:                      # Passes if a GET request returns a status from 200 to 399. Redirects to the same scheme,
                            # host and port are followed, at most 10. Each attempt uses a new connection, and no proxy.
    http: "http://127.0.0.1:8080/health"
    # The next four settings apply to every kind of check. The values shown are the defaults.
    interval: 2s            # The delay between the end of one attempt and the start of the next.
    timeout: 1s             # The timeout of one attempt.
    rise: 1                 # The number of consecutive successes after which the check is healthy.
    fall: 3                 # The number of consecutive failures after which the check is unhealthy.
  shop:                     # An http check with all of its optional settings.
    http: "https://127.0.0.1:8443/ready"
    status: "200-299, 429"  # The codes that pass. If this is set, no redirect is followed.
    method: POST            # The default is GET. Any but GET, HEAD and OPTIONS needs the same opt-in as `command`, and
                            # follows no redirect.
    body: '{"deep": true}'  # The request's body.
    headers:                # A header such as Authorization, Cookie or X-Api-Key is refused, because the cluster would
      Host: shop.example.com  # store it. Set BATON_CHECK_AUTHORIZATION on the members instead.
      Content-Type: application/json
    tls-trust: /etc/shop/ca.pem  # A PEM file with the trusted CAs on each member, or `any` to verify nothing, as
                            # Kubernetes does. The default is the CAs that the member's JVM trusts.
    tls-server-name: shop.example.com  # The name for SNI, which the certificate must have. The default is the URL's host.
  database: {tcp: "127.0.0.1:5432"}                    # Passes if a connection can be opened.
  rpc: {grpc: "127.0.0.1:50051", service: reports}     # Passes if the gRPC health service reports SERVING. Omit
                                                       # `service` to check the server as a whole.
  space: {disk: /var/lib/reports, min-free: 2GB}       # Passes if the file system has at least this much free space.
  script: {command: [/usr/local/bin/check, --quick]}   # Passes if the command exits with 0. Runs only on members that
                                                       # call AgentBuilder.allowSpecCommands(true), or that run with
                                                       # baton run --spec-commands.
---
# ---------------------------------------------------------------------------------------------------------------------
# An n-active group: a fixed number of members are active, and all have the same role.
group: gateways
mode: n-active
slots: 2
spread: host                # The failure domain across which active members are spread if there is a choice: host, zone
                            # or none. The default is none.
---
# ---------------------------------------------------------------------------------------------------------------------
# An active-passive group with replicated data. All values after `replication` are its defaults, which suit a database.
# With `baton group set --replication`, each setting that was at its default follows. A file keeps what it states.
group: db
replication: synchronous    # How the members replicate their data.
                            #   asynchronous: a failover can lose writes, but a planned handover does not.
                            #   synchronous: only members that have every acknowledged write are candidates.
ttl: 10s
promote-deadline: 5m        # Both deadlines limit the time without progress, which is measured every 2s. The primary
demote-deadline: 1m         # prepares for a planned stop while it still serves, and is not routed to while it restarts.
max-lag: 1048576            # Asynchronous only. The unit is that of the offsets: bytes for PostgreSQL and Redis.
gather: 10s                 # Asynchronous only: after all members were gone, how long to wait for the latest primary.

# The next durations range up to 24h.
position-wait: 2s           # How long a free slot waits for the members to report fresh positions.
catch-up-deadline: 3s       # How long a planned handover waits for its target to reach the holder's final position.
sync-timeout: 2s            # How long a standby may hold up writes before it is removed from the in-sync set.
last-standby-timeout: 10s   # If no standby keeps up, those in the set stay until they have made no progress for this
                            # long, and writes wait for them. In a file, 0s selects the default.
stall-timeout: 1m           # How long a primary that cannot commit keeps its role. In a file, 0s selects the default.

# Copies of the data. The counts include the primary.
min-in-sync: 1              # Synchronous only: writes wait while fewer copies are in sync.
max-in-sync: 64             # The largest in-sync set, from 2 to 64. A write waits for the whole set.
retain-absent: 30m          # How long the primary retains its log for a member that has left, from 1s to 30d.
