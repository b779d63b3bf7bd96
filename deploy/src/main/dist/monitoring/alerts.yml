# Prometheus alert rules for Baton. They assume a scrape interval of at most 15 s. Each root cause fires one alert, and
# its consequences do not fire others. Only the leader exports group metrics, so the group rules drop the label
# "instance".
groups:
  - name: baton-coordinators
    rules:
      - alert: BatonNoLeader
        expr: count by (cluster) (up{job="baton"}) unless on (cluster) baton_raft_has_leader == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The cluster has no leader. Leases may expire, and no new leases can be granted."
          action: "Make sure that a majority of the coordinators are running and can reach each other. Run: baton status"

      - alert: BatonCannotDecide
        expr: max by (cluster) (baton_problems{code="cannot-decide"})
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "Too few coordinators can write to their disks, so no failover can happen."
          action: "Repair the disks that baton status --check names. Do not restart a majority of the coordinators, which ends all extensions."

      - alert: BatonCoordinatorsMissing
        # A target that leaves service discovery has no "up" series, so compare with the clusters of the last day.
        expr: |
          count by (cluster) (last_over_time(up{job="baton"}[1d])) unless on (cluster) up{job="baton"}
          or absent_over_time(up{job="baton"}[1d])
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus discovers no coordinator of the cluster, so the alerts for coordinators and groups cannot fire."
          action: "Check that the coordinators exist, and that the scrape job baton selects them. If the cluster was retired, silence this alert."

      - alert: BatonCoordinatorDown
        expr: up{job="baton"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape coordinator {{ $labels.instance }}."
          action: "Restart the coordinator. If it is running, check the target's error in Prometheus. HTTP 403 means that Prometheus lacks the viewer role."

      - alert: BatonCoordinatorCutOff
        expr: baton_raft_has_leader == 0 and on (cluster) baton_raft_is_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} has lost contact with the leader."
          action: "Check that the coordinators can reach each other's Raft ports."

      - alert: BatonCoordinatorStuck
        expr: baton_core_responsive == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The core thread of coordinator {{ $labels.instance }} is unresponsive."
          action: "Check the coordinator's CPU, heap and disk. Take a thread dump, then restart it."

      - alert: BatonFollowerBehind
        expr: max by (cluster, peer) (baton_raft_peer_lag_entries > 1000 and baton_raft_peer_silent_seconds < 10)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.peer }} is reachable, but lags more than 1,000 log entries behind the leader."
          action: "Check the follower's disk and its network connection to the leader."

      - alert: BatonFollowerStuck
        expr: max by (cluster, peer) (baton_raft_peer_lagging == 1 and baton_raft_peer_silent_seconds < 10)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.peer }} responds, but does not catch up, so it does not count for the quorum."
          action: "Do not stop another coordinator. Check the follower's disk and log, and run baton doctor."

      - alert: BatonStateMismatch
        expr: max by (cluster, peer) (baton_state_mismatch) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The state of coordinator {{ $labels.peer }} differs from that of another coordinator."
          action: "Run baton status. If the coordinator has stopped, let it rejoin with an empty data directory."

      - alert: BatonFrequentElections
        expr: max by (cluster) (increase(baton_raft_elections_total[15m])) > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "There were more than five leader elections in the last 15 minutes."
          action: "Check for slow disks, packet loss and CPU starvation. The coordinators' logs show why a leader stepped down."

      - alert: BatonSlowDisk
        expr: histogram_quantile(0.99, rate(baton_raft_fsync_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 fsync latency of the Raft log on {{ $labels.instance }} is above 250 ms."
          action: "Move the data directory to a dedicated or faster disk."

      - alert: BatonDiskFull
        expr: baton_read_only == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of coordinator {{ $labels.instance }} is almost full. If it is the leader, it rejects commands and new sessions."
          action: "Free up space on the file system of the data directory."

      - alert: BatonBackupOverdue
        expr: time() - baton_backup_timestamp_seconds > 2 * baton_backup_interval_seconds + 120
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Coordinator {{ $labels.instance }} has missed two scheduled backups."
          action: "Check the coordinator's log for the backup error."

      - alert: BatonCertificateEnds
        expr: baton_certificate_end_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The TLS certificate of {{ $labels.instance }} expires within 14 days."
          action: "Replace the certificate. It is reloaded without a restart."

      - alert: BatonCaEnds
        expr: min by (cluster) (baton_ca_end_timestamp_seconds) - time() < 30 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A certificate authority that the cluster depends on expires within 30 days."
          action: "Rotate the CA. The metric baton_ca_end_timestamp_seconds shows which processes still depend on the old one."

  # These alerts display the list of problems that baton status prints.
  - name: baton-groups
    rules:
      - alert: BatonProblem
        # The codes that are left out have alerts of their own, or are an operator's own doing.
        expr: |
          max by (cluster, code, group, subject) (baton_problems{
            severity!="note",
            code!~"no-active|not-working|slots-unfilled|no-standby|flapping|cross-zone-wait|manual-failover|job-.*",
            code!~"no-standby-in-sync|not-following|writes-blocked|replay-stopped|service-warning|log-retained|restart-needed",
            code!~"no-leader|no-quorum|cannot-decide|coordinator-(down|behind|diverged)|state-mismatch",
            code!~"disk-(full|slow)|backup-overdue|certificate-ending",
            code!~"paused|group-paused|group-setting|member-drained|handover-pending"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Baton reports the problem {{ $labels.code }}. It concerns: {{ $labels.group }} {{ $labels.subject }}"
          action: "Read the problem and its remedy with: baton status {{ $labels.group }}"

      - alert: BatonProblemsUnknown
        expr: max by (cluster) (baton_raft_is_leader) == 1 unless on (cluster) baton_problems_by_severity
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The leader does not report the list of problems, so most alerts for groups cannot fire."
          action: "Check the leader's log."

      - alert: BatonGroupWithoutActive
        expr: |
          max by (cluster, group) (baton_problems{code=~"no-active|not-working"})
          unless on (cluster, group) baton_group_paused == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} has no active member that works."
          action: "Find the reason with: baton explain {{ $labels.group }}"

      - alert: BatonSlotsWithoutActive
        expr: |
          max by (cluster, group) (baton_problems{code="slots-unfilled"})
          unless on (cluster, group) baton_group_paused == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has slots without an active member."
          action: "Find the affected slots with: baton group describe {{ $labels.group }}"

      - alert: BatonNoStandby
        expr: |
          max by (cluster, group) (baton_problems{code="no-standby"})
          unless on (cluster, group) baton_problems{code=~"slots-unfilled|no-standby-in-sync|writes-blocked"}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has no standby that could take over."
          action: "Check the members with: baton members {{ $labels.group }}"

      - alert: BatonNoInSyncStandby
        expr: max by (cluster, group) (baton_problems{code="no-standby-in-sync"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has no in-sync standby. New writes exist only on its primary, and it cannot fail over."
          action: "Check the standbys and their lag with: baton explain {{ $labels.group }}"

      - alert: BatonStandbyNotFollowing
        expr: |
          count by (cluster, group) (baton_problems{code="not-following"})
          unless on (cluster, group) baton_problems{code="no-standby"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has {{ $value }} standby(s) that do not replicate from its primary."
          action: "Find them with: baton members {{ $labels.group }}. Then check their logs."

      - alert: BatonWritesBlocked
        expr: max by (cluster, group) (baton_problems{code="writes-blocked"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} acknowledges no writes, because fewer copies than min-in-sync are in sync."
          action: "Bring a standby back, or lower min-in-sync. Check the standbys with: baton explain {{ $labels.group }}"

      - alert: BatonReplayStopped
        expr: max by (cluster, group) (baton_problems{code="replay-stopped"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A standby of group {{ $labels.group }} does not apply its log, so its readers see old data."
          action: "Find the standby and the reason with: baton status {{ $labels.group }}"

      - alert: BatonServiceWarning
        expr: max by (cluster, group) (baton_problems{code="service-warning"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A service in group {{ $labels.group }} reports a problem that needs an operator."
          action: "Read the warning with: baton status {{ $labels.group }}"

      - alert: BatonLogRetained
        expr: max by (cluster, group) (baton_problems{code="log-retained"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The primary of group {{ $labels.group }} retains its log for an absent member, which can fill its disk."
          action: "Find the member with: baton status {{ $labels.group }}. Start it, or run: baton forget {{ $labels.group }} MEMBER"

      - alert: BatonRestartNeeded
        expr: max by (cluster, group) (baton_problems{code="restart-needed"})
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "A service in group {{ $labels.group }} needs a restart."
          action: "Find the reason with: baton status {{ $labels.group }}. Then run: baton restart {{ $labels.group }}"

      - alert: BatonFailover
        expr: time() - max by (cluster, group) (baton_group_last_failover_timestamp_seconds > 0) < 300
        labels: {severity: info}
        annotations:
          summary: "Group {{ $labels.group }} failed over in the last 5 minutes."
          action: "Find the cause and the downtime with: baton explain {{ $labels.group }}"

      - alert: BatonForcedStop
        # A stop is counted by whichever coordinator is the leader at the time, so sum over all coordinators.
        expr: sum by (cluster) (increase(baton_stops_total{kind="forced"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A lease holder was forced to stop in the last 10 minutes, so its work may be incomplete."
          action: "Find the group and the reason with: baton history --handovers. If the service needs more time to stop, increase demote-deadline."

      - alert: BatonGroupFlapping
        expr: max by (cluster, group) (baton_problems{code="flapping"})
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has exceeded its flap budget. Automatic failover is suspended until an operator acknowledges it."
          action: "Find out why the members are failing, then run: baton ack {{ $labels.group }}"

      - alert: BatonCrossZoneFailoverNeeded
        expr: max by (cluster, group) (baton_problems{code="cross-zone-wait"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} has no candidate in its zone, and only an operator may move it to another zone."
          action: "Restore a member in that zone, or cross zones with baton failover or baton drain --zone. For the exact command, run: baton status {{ $labels.group }}"

      - alert: BatonPausedTooLong
        # max_over_time bridges the gap in the series during a leader change, which would reset the four-hour timer.
        expr: max by (cluster, group) (max_over_time(baton_group_paused[2m])) == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "Automatic failover for group {{ $labels.group }} has been paused for more than four hours."
          action: "Resume it with: baton resume {{ $labels.group }}. If the whole cluster is paused, run: baton resume --cluster"

  # These alerts fire while a job has the problem, and for at least ten minutes. They therefore also report a problem that
  # began and ended between two scrapes.
  - name: baton-jobs
    rules:
      - alert: BatonJobOverdue
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="missed"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="missed"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "A job of group {{ $labels.group }} missed a due time."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. Check that a member schedules it. If the job was retired, delete its record."

      - alert: BatonJobFailed
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="failed"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="failed"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "A run of a job of group {{ $labels.group }} failed."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. Check the runner's log, and repeat the run with: baton jobs run"

      - alert: BatonJobInterrupted
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="interrupted"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="interrupted"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "A run of a job of group {{ $labels.group }} was interrupted, so its work may be incomplete."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. Check what the run left undone."

      - alert: BatonJobOverrun
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="overrun"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="overrun"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "A run of a job of group {{ $labels.group }} takes far longer than its schedule allows."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. If the run hangs, release its lock, and give the job a maximum run time."

      - alert: BatonJobFutureRecord
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="future_record"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="future_record"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "A job of group {{ $labels.group }} has a record that is far ahead of the leader's clock."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. Correct the clocks of the coordinators and the members. Then take a new backup, because lock epochs have jumped ahead."

      - alert: BatonJobScheduleConflict
        expr: |
          max by (cluster, group) (baton_group_jobs_with_problem{problem="schedule_conflict"}) > 0
          or time() - max by (cluster, group) (baton_group_last_job_problem_timestamp_seconds{problem="schedule_conflict"} > 0) < 600
        labels: {severity: warning}
        annotations:
          summary: "The members of group {{ $labels.group }} disagree about the schedule of a job."
          action: "Find the job with: baton jobs {{ $labels.group }} --problems, or baton history {{ $labels.group }}. Give all of them the same schedule and time zone."

  - name: baton-members
    rules:
      - alert: BatonTooManyActives
        # Members are scraped at different times, so two can appear active after a handover until the next scrape.
        expr: sum by (cluster, group) (baton_agent_leases) > max by (cluster, group) (baton_group_slots)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The members of group {{ $labels.group }} report more leases than the group has slots."
          action: "Check that all members connect to the same cluster, and that Prometheus scrapes each member only once."

      - alert: BatonMemberDisconnected
        expr: baton_agent_connected == 0 and on (cluster) baton_raft_is_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Member {{ $labels.member }} of group {{ $labels.group }} cannot reach the leader."
          action: "Check the member's log, endpoints, credentials and network."

      - alert: BatonMemberStuck
        expr: baton_agent_stuck == 1
        labels: {severity: critical}
        annotations:
          summary: "A callback of member {{ $labels.member }} of group {{ $labels.group }} is stuck. The member may still be working without a lease."
          action: "Take a thread dump, then kill the process."

      - alert: BatonSlowRenewals
        expr: histogram_quantile(0.99, rate(baton_agent_renewal_seconds_bucket[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 lease renewal latency of {{ $labels.instance }} is above 1 second."
          action: "Check the network, the member's GC pauses and the coordinators' disks, or increase the TTL."

      - alert: BatonCommandDown
        expr: baton_run_command_up == 0 and on (cluster, instance, group, member) baton_agent_active == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Member {{ $labels.member }} of group {{ $labels.group }} is active, but its command is not running."
          action: "Check the supervisor's log. To make another member active, run: baton switchover {{ $labels.group }}"

      - alert: BatonCommandFailing
        expr: increase(baton_run_failures_total[15m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "The command of member {{ $labels.member }} of group {{ $labels.group }} failed more than three times in the last 15 minutes."
          action: "Check the supervisor's log for the command's last output."
