# Alerts for Baton, for a scrape interval of 15 s or less. One cause makes one alert: what only follows from another
# alert's cause stays silent. Only the leader speaks of groups, so their rules drop the label "instance".
groups:
  - name: baton-coordinators
    rules:
      - alert: BatonNoLeader
        expr: count by (cluster) (up{job="baton"}) unless on (cluster) baton_raft_has_leader == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No coordinator knows a leader: leases run out, and none is granted."
          action: "Start a majority of the coordinators, and see that they reach each other. Try: baton status"

      - alert: BatonCoordinatorDown
        expr: up{job="baton"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} does not answer Prometheus."
          action: "Start it again. If it runs, see the target's error in Prometheus: 403 means a missing role."

      - alert: BatonCoordinatorCutOff
        expr: baton_raft_has_leader == 0 and on (cluster) baton_raft_is_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} does not hear the leader."
          action: "See that the Raft ports of the coordinators reach each other."

      - alert: BatonCoordinatorStuck
        expr: baton_core_responsive == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The core thread of {{ $labels.instance }} does not answer."
          action: "Look at its processor, its heap and its disk. Take a thread dump, and start it again."

      - alert: BatonFollowerBehind
        expr: max by (cluster, peer) (baton_raft_peer_lag_entries > 1000 and baton_raft_peer_silent_seconds < 10)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.peer }} answers the leader, and does not catch up."
          action: "Look at its disk, and at the network to it."

      - alert: BatonFrequentElections
        expr: max by (cluster) (increase(baton_raft_elections_total[15m])) > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "More than five leaders were elected in 15 minutes."
          action: "Look for slow disks, lost packets and starved processors. The logs say why a leader stepped down."

      - alert: BatonSlowDisk
        expr: histogram_quantile(0.99, rate(baton_raft_fsync_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The log of {{ $labels.instance }} waits more than 250 ms for one sync in a hundred."
          action: "Give the data directory a disk of its own, or a faster one."

      - alert: BatonDiskFull
        expr: baton_read_only == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full. As the leader it takes no commands and no new sessions."
          action: "Free space where its data directory is."

      - alert: BatonBackupOverdue
        expr: time() - baton_backup_timestamp_seconds > 2 * baton_backup_interval_seconds + 120
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} has missed two backups."
          action: "Its log says why no backup was written."

      - alert: BatonCertificateEnds
        expr: baton_certificate_end_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends within 14 days."
          action: "Put a new one in its place; it is read without a restart."

  - name: baton-groups
    rules:
      - alert: BatonGroupWithoutActive
        expr: max by (cluster, group) (baton_group_active_slots) == 0 unless on (cluster, group) baton_group_paused == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Nobody is active in group {{ $labels.group }}."
          action: "Try: baton explain {{ $labels.group }}"

      - alert: BatonSlotsWithoutActive
        expr: |
          max by (cluster, group) (baton_group_slots - (baton_group_active_slots > 0)) > 0
          unless on (cluster, group) baton_group_paused == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has slots without an active: {{ $value }}."
          action: "Try: baton group describe {{ $labels.group }}"

      - alert: BatonNoStandby
        expr: max by (cluster, group) (baton_group_standbys and baton_group_active_slots >= baton_group_slots) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Nobody could take over in group {{ $labels.group }}."
          action: "Try: baton members {{ $labels.group }}"

      - alert: BatonFailover
        expr: time() - max by (cluster, group) (baton_group_last_failover_timestamp_seconds > 0) < 300
        labels: {severity: info}
        annotations:
          summary: "Group {{ $labels.group }} has failed over."
          action: "Try: baton history {{ $labels.group }} --handovers"

      - alert: BatonForcedStop
        # The coordinator that leads at that moment counts a stop, so the rule sums over all of them.
        expr: sum by (cluster) (increase(baton_stops_total{kind="forced"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A holder was stopped by force in the last 10 minutes, so its work may be incomplete."
          action: "Find the group and the reason with: baton history --handovers. If it needs more time, raise demote-deadline."

      - alert: BatonGroupFlapping
        expr: max by (cluster, group) (baton_group_flapping) == 1
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has used up its flap budget, and waits for an operator."
          action: "Find out why its members fail. Then: baton ack {{ $labels.group }}"

      - alert: BatonPausedTooLong
        # Over time, so that the gap of a change of leader does not begin the hours anew.
        expr: max by (cluster, group) (max_over_time(baton_group_paused[2m])) == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has been paused for four hours: it would not fail over."
          action: "Try: baton resume {{ $labels.group }}, or baton resume --cluster"

  - name: baton-members
    rules:
      - alert: BatonTooManyActives
        # Members are not read at one instant, so after a handover two may seem active until the next scrape.
        expr: sum by (cluster, group) (baton_agent_leases) > max by (cluster, group) (baton_group_slots)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The members of group {{ $labels.group }} hold more leases than it has slots."
          action: "See that all of them speak with the same cluster, and that Prometheus reads each once."

      - alert: BatonMemberDisconnected
        expr: baton_agent_connected == 0 and on (cluster) baton_raft_is_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.member }} of group {{ $labels.group }} does not reach the leader."
          action: "Its log says why. Look at its endpoints, its credentials and the network."

      - alert: BatonMemberStuck
        expr: baton_agent_stuck == 1
        labels: {severity: critical}
        annotations:
          summary: "A callback of member {{ $labels.member }} of group {{ $labels.group }} does not end. It may work on without a lease."
          action: "Take a thread dump, and kill the process."

      - alert: BatonSlowRenewals
        expr: histogram_quantile(0.99, rate(baton_agent_renewal_seconds_bucket[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One renewal in a hundred of {{ $labels.instance }} takes more than a second."
          action: "Look at the network, the member's pauses and the coordinators' disks, or raise the TTL."

      - alert: BatonCommandDown
        expr: baton_run_command_up == 0 and on (cluster, instance, group, member) baton_agent_active == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Member {{ $labels.member }} of group {{ $labels.group }} is active, but its command is not running."
          action: "Read the supervisor's log. To move the role: baton switchover {{ $labels.group }}"

      - alert: BatonCommandFailing
        expr: increase(baton_run_failures_total[15m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "The command of member {{ $labels.member }} of group {{ $labels.group }} keeps failing."
          action: "The supervisor's output has its last words."
