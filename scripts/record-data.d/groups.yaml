# The groups of a recorded cluster. A line with a level is left out for the releases below that level.
# The TTLs outlast the restarts of the recording, and the tests, in which no agent renews a lease.
group: orders
ttl: 60s
promote-deadline: 20s
min-active: 0
lock-delay: 100ms
flap-budget: 5
zones: [berlin, paris]
members:
  orders-1: {priority: 3}
  orders-2: {priority: 2}
checks:
  space: {disk: /, min-free: 1MB, interval: 10s}
history: 2160h # level 2
demote-deadline: 2h # level 3
on-demote-deadline: abort # level 3
---
group: reports
mode: sharded
slots: 4
ttl: 60s
members:
  reports-1: {weight: 3}
return-grace: 20s # level 2
lock-delay-scope: all # level 4
---
group: manual
mode: n-active
slots: 2
failover: manual
on-coordinator-loss: hold-if-fenced
spread: host # level 2
cross-zone-failover: manual # level 3
max-silence: 5m # level 6
---
group: passing
--- # level 2
group: tasks # level 2
mode: all-active # level 2
ttl: 60s # level 2
--- # level 3
group: db # level 3
ttl: 60s # level 3
replication: synchronous # level 3
min-in-sync: 2 # level 4
max-in-sync: 3 # level 4
retain-absent: 1h # level 4
deadlines: progress # level 5
stall-timeout: 45s # level 5
last-standby-timeout: 30s # level 6
