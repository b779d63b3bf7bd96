# Every setting that a group can have. `baton apply -f FILE` makes groups what a file says, one YAML document a group;
# `baton group diff -f FILE` shows first what would change. Only `group` is needed. What a file leaves out takes its
# default, also where the group had another value before. ${VAR} and ${VAR:-default} are taken from the environment.
#
# Durations are written 250ms, 5s, 10m or 1h. docs/concepts/failover.md has the rules that these settings steer.

# ---------------------------------------------------------------------------------------------------------------------
# One member is active, the others stand by. All values of this document are the defaults.

group: orders               # the name that agents join: a-z, 0-9, and . _ - inside it; 63 characters at most
mode: active-passive        # one slot. Or n-active, sharded, all-active: see below
min-active: 1               # drains and other moves that can wait never leave fewer members active

# Time.
ttl: 5s                     # how long a silent member keeps its lease, so what a crash costs; 1s to the cluster's
                            # maximum. Below the safe TTL of `baton status`, losing a coordinator may cost the lease
keepalive: 0s               # how often members renew, from 100ms to a third of ttl; 0s: who is active every fifth of
                            # ttl, who stands by every third
promote-deadline: 30s       # how long onActive may take before the next candidate gets the slot
demote-deadline: 10s        # how long a planned handover waits for the holder to finish its work and stop; at most
                            # 24h, and independent of ttl. Below feature level 3, or with an agent before 0.3.0, the
                            # holder has one ttl at most
on-demote-deadline: force   # what happens then. force: revoke the lease and interrupt the work. abort: the handover
                            # fails, and the holder keeps the role; needs feature level 3

# Failover: what happens when the active fails.
failover: automatic         # manual: an operator decides. observe: the same, and history says what would have been done
lock-delay: 0s              # a slot whose holder did not say that it stopped stays free for so long
disconnect-grace: 0s        # a session lives for so long after its connection broke, instead of ttl. 0s: a broken
                            # connection proves nothing. Otherwise two may be active for a moment: only a fence holds
cool-down: 10s              # after a failover nothing is moved for so long that could stay
flap-budget: 0              # so many failovers are allowed within flap-window. After one more the group waits for
flap-window: 10m            # `baton ack`. 0: as many as there are
failback: stay              # preferred: the lease goes back to the member that is preferred, once that is well
on-coordinator-loss: stop   # what an active does whose lease no coordinator has confirmed in time. hold-if-fenced: it
                            # works on, for resources that refuse an older epoch. hold-if-peers-agree: it works on while
                            # all of its peers promise to start nothing; every member needs a peer port

# Who is preferred among candidates.
max-lag: any                # how far a candidate's position may be behind the furthest that was reported: 0, 500, ...
zones: []                   # the first is preferred; a zone that is not named comes last
members: {}                 # priority and weight by member id; see below

# What every member's agent looks at, beside the checks of its own service; see below.
checks: {}

---
# ---------------------------------------------------------------------------------------------------------------------
# Slots are shared out among all members that are ready. The settings above are the same in each mode, but for
# hold-if-peers-agree, which only an active-passive group can have. The numbers and times are the
# defaults, but for slots.

group: reports
mode: sharded               # n-active: as many members as slots are active, in one role
                            # all-active: every healthy member is active, and slots come by themselves
slots: 64                   # needed for sharded and n-active groups; at most 16384
max-moves: 16               # sharded: so many slots are on the move at a time
return-grace: 10s           # sharded: how long slots are kept for a member that says that it comes back
                            # (AgentBuilder.comesBack), so that a rolling restart moves none
gather: 3s                  # how long a new group waits for its first members where one of them would have many slots,
                            # or is active in another group; not in mode all-active
history: 720h               # how long history keeps who was active and why, and what operators did

zones: [berlin, paris]
members:
  reports-1: {priority: 10} # the highest is chosen first; 0 where nothing is said
  reports-2: {weight: 3}    # its share of the slots; where nothing is said, what the member says itself, or 1
  reports-3: {priority: -1} # below 0: never active

checks:                     # by name, 16 at most. A member is a candidate once all have passed, and unhealthy when one
                            # has failed too often in a row
  web:                      # well where a GET is answered with 200 to 299
    http: "http://127.0.0.1:8080/health"
    interval: 2s            # from the end of one look to the next. These four go with every check, and are the defaults
    timeout: 1s             # how long a look may take
    rise: 1                 # so many successes in a row until it is well
    fall: 3                 # so many failures in a row until it is ill
  database: {tcp: "127.0.0.1:5432"}                    # well where a connection can be opened
  rpc: {grpc: "127.0.0.1:50051", service: reports}     # well where gRPC's health protocol answers SERVING; without
                                                       # service it is asked for the server as a whole
  space: {disk: /var/lib/reports, min-free: 2GB}       # well where the file system has so much left
  script: {command: [/usr/local/bin/check, --quick]}   # well where it ends with 0. Runs only in members whose service has
                                                       # said AgentBuilder.allowSpecCommands(true)
---
# ---------------------------------------------------------------------------------------------------------------------
# Some of the members are active, in one role.
group: gateways
mode: n-active
slots: 2
spread: host                # over what the actives are spread, where there is a choice: host, zone, or none, which is
                            # the default
