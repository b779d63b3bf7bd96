# Unit tests for "promtool test rules". Each assertion lists all firing alerts, so it also verifies that no other alert
# fires. Input series have one sample per minute.
rule_files:
  - alerts.yml
evaluation_interval: 30s

tests:
  - name: losing one coordinator is a warning, and losing the majority is critical for that cluster only
    interval: 1m
    input_series:
      - {series: 'up{job="baton", cluster="a", instance="n1"}', values: 1x9}
      - {series: 'up{job="baton", cluster="a", instance="n2"}', values: 1 0x8}
      - {series: 'up{job="baton", cluster="a", instance="n3"}', values: 1x4 0x4}
      - {series: 'baton_raft_has_leader{cluster="a", instance="n1"}', values: 1x4 0x4}
      - {series: 'baton_raft_is_leader{cluster="a", instance="n1"}', values: 1x4 0x4}
      - {series: 'baton_agent_connected{cluster="a", instance="m"}', values: 1x4 0x4}
      - {series: 'up{job="baton", cluster="b", instance="m1"}', values: 1x9}
      - {series: 'baton_raft_has_leader{cluster="b", instance="m1"}', values: 1x9}
      - {series: 'baton_raft_is_leader{cluster="b", instance="m1"}', values: 1x9}
      - {series: 'baton_problems_by_severity{cluster="b", instance="m1", severity="down"}', values: 0x9}
    promql_expr_test:
      - {expr: &firing 'max without (alertstate, severity, job) (ALERTS{alertstate="firing"})', eval_time: 1m}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="BatonCoordinatorDown", cluster="a", instance="n2"}', value: 1}
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="BatonNoLeader", cluster="a"}', value: 1}
          - {labels: '{alertname="BatonCoordinatorDown", cluster="a", instance="n2"}', value: 1}
          - {labels: '{alertname="BatonCoordinatorDown", cluster="a", instance="n3"}', value: 1}

  - name: BatonNoLeader fires if all coordinators are down
    interval: 1m
    input_series:
      - {series: 'up{job="baton", cluster="a", instance="n1"}', values: 0x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonNoLeader", cluster="a"}', value: 1}
          - {labels: '{alertname="BatonCoordinatorDown", cluster="a", instance="n1"}', value: 1}

  - name: a coordinator or member that cannot reach an existing leader fires an alert
    interval: 1m
    input_series:
      - &scraped {series: 'up{job="baton", cluster="other"}', values: 1x400}
      - &led {series: 'baton_raft_has_leader{cluster="other"}', values: 1x400}
      - {series: 'baton_raft_is_leader{cluster="a", instance="n1"}', values: 1x3}
      - {series: 'baton_raft_has_leader{cluster="a", instance="n1"}', values: 1x3}
      - {series: 'baton_raft_has_leader{cluster="a", instance="n2"}', values: 0x3}
      - {series: 'baton_agent_connected{cluster="a", instance="m"}', values: 0x3}
      - {series: 'baton_agent_connected{cluster="a", instance="healthy"}', values: 1x3}
    promql_expr_test:
      - {expr: *firing, eval_time: 30s}
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonCoordinatorCutOff", cluster="a", instance="n2"}', value: 1}
          - {labels: '{alertname="BatonMemberDisconnected", cluster="a", instance="m"}', value: 1}

  - name: BatonFollowerBehind fires only for a reachable follower
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_raft_peer_lag_entries{cluster="a", instance="n1", peer="n2"}', values: 5000x9}
      - {series: 'baton_raft_peer_silent_seconds{cluster="a", instance="n1", peer="n2"}', values: 0x9}
      - {series: 'baton_raft_peer_lag_entries{cluster="a", instance="n1", peer="dead"}', values: 5000x9}
      - {series: 'baton_raft_peer_silent_seconds{cluster="a", instance="n1", peer="dead"}', values: 60+60x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BatonFollowerBehind", cluster="a", peer="n2"}', value: 1}

  - name: BatonFollowerStuck fires only for a reachable follower that stays behind
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_raft_peer_lagging{cluster="a", instance="n1", peer="n2"}', values: 1 1 0 1x6}
      - {series: 'baton_raft_peer_silent_seconds{cluster="a", instance="n1", peer="n2"}', values: 0x9}
      - {series: 'baton_raft_peer_lagging{cluster="a", instance="n1", peer="dead"}', values: 1x9}
      - {series: 'baton_raft_peer_silent_seconds{cluster="a", instance="n1", peer="dead"}', values: 60+60x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BatonFollowerStuck", cluster="a", peer="n2"}', value: 1}

  - name: BatonStateMismatch names the coordinator whose state differs
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_state_mismatch{cluster="a", instance="n1", peer="n1"}', values: 0x9}
      - {series: 'baton_state_mismatch{cluster="a", instance="n1", peer="n2"}', values: 0 0 1x7}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="BatonStateMismatch", cluster="a", peer="n2"}', value: 1}

  - name: a rolling restart does not fire BatonFrequentElections
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_raft_elections_total{cluster="a", instance="n1"}', values: 0 1 2 3x17}
      - {series: 'baton_raft_elections_total{cluster="b", instance="m1"}', values: 0+1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="BatonFrequentElections", cluster="b"}', value: 1}

  - name: a stuck coordinator, a full disk and a stuck member each fire an alert
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_core_responsive{instance="n1"}', values: 0x3}
      - {series: 'baton_core_responsive{instance="n2"}', values: 1x3}
      - {series: 'baton_read_only{instance="n1"}', values: 0x3}
      - {series: 'baton_read_only{instance="n2"}', values: 1x3}
      - {series: 'baton_agent_stuck{instance="m1"}', values: 1x3}
      - {series: 'baton_agent_stuck{instance="m2"}', values: 0x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonCoordinatorStuck", instance="n1"}', value: 1}
          - {labels: '{alertname="BatonDiskFull", instance="n2"}', value: 1}
          - {labels: '{alertname="BatonMemberStuck", instance="m1"}', value: 1}

  - name: latency alerts fire if 5% of samples are slow, but not if 0.1% are
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_raft_fsync_seconds_bucket{instance="slow", le="0.25"}', values: 0+950x20}
      - {series: 'baton_raft_fsync_seconds_bucket{instance="slow", le="0.5"}', values: 0+1000x20}
      - {series: 'baton_raft_fsync_seconds_bucket{instance="slow", le="+Inf"}', values: 0+1000x20}
      - {series: 'baton_raft_fsync_seconds_bucket{instance="fast", le="0.25"}', values: 0+999x20}
      - {series: 'baton_raft_fsync_seconds_bucket{instance="fast", le="0.5"}', values: 0+1000x20}
      - {series: 'baton_raft_fsync_seconds_bucket{instance="fast", le="+Inf"}', values: 0+1000x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="slow", le="1.0"}', values: 0+950x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="slow", le="2.5"}', values: 0+1000x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="slow", le="+Inf"}', values: 0+1000x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="fast", le="1.0"}', values: 0+999x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="fast", le="2.5"}', values: 0+1000x20}
      - {series: 'baton_agent_renewal_seconds_bucket{instance="fast", le="+Inf"}', values: 0+1000x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="BatonSlowDisk", instance="slow"}', value: 1}
          - {labels: '{alertname="BatonSlowRenewals", instance="slow"}', value: 1}

  - name: overdue backups and expiring certificates fire alerts
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_backup_interval_seconds{instance="n1"}', values: 300x30}
      - {series: 'baton_backup_timestamp_seconds{instance="n1"}', values: 60x30}
      - {series: 'baton_backup_interval_seconds{instance="n2"}', values: 300x30}
      - {series: 'baton_backup_timestamp_seconds{instance="n2"}', values: 0+60x30}
      - {series: 'baton_certificate_end_timestamp_seconds{instance="n1"}', values: 1300000x30}
      - {series: 'baton_certificate_end_timestamp_seconds{instance="n2"}', values: 1200000x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="BatonCertificateEnds", instance="n2"}', value: 1}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="BatonCertificateEnds", instance="n2"}', value: 1}
          - {labels: '{alertname="BatonBackupOverdue", instance="n1"}', value: 1}

  - name: a group fires only its most severe alert, and a paused group fires none for missing active members
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="no-active", severity="down", group="none"}', values: 1x5}
      - {series: 'baton_problems{code="slots-unfilled", severity="warning", group="some"}', values: 1x5}
      - {series: 'baton_problems{code="no-standby", severity="warning", group="some"}', values: 1x5}
      - {series: 'baton_problems{code="no-standby", severity="warning", group="alone"}', values: 1x5}
      - {series: 'baton_problems{code="no-active", severity="down", group="paused"}', values: 1x5}
      - {series: 'baton_problems{code="slots-unfilled", severity="warning", group="paused-some"}', values: 1x5}
      - {series: 'baton_problems{code="no-standby", severity="warning", group="paused-some"}', values: 1x5}
      - {series: 'baton_group_paused{group="none"}', values: 0x5}
      - {series: 'baton_group_paused{group="paused"}', values: 1x5}
      - {series: 'baton_group_paused{group="paused-some"}', values: 1x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 0m}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonGroupWithoutActive", group="none"}', value: 1}
          - {labels: '{alertname="BatonSlotsWithoutActive", group="some"}', value: 1}
          - {labels: '{alertname="BatonNoStandby", group="alone"}', value: 1}

  - name: a crash loop fires one alert in all its phases, and so does a cluster that cannot decide
    interval: 30s
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="no-active", severity="down", group="g"}', values: 1 stale 1 stale}
      - {series: 'baton_problems{code="not-working", severity="down", group="g"}', values: _ 1 stale 1}
      - {series: 'baton_problems{code="cannot-decide", severity="down"}', values: 1x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 90s
        exp_samples:
          - {labels: '{alertname="BatonGroupWithoutActive", group="g"}', value: 1}
          - {labels: '{alertname="BatonCannotDecide"}', value: 1}

  - name: a leader change does not reset a firing group alert
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="no-active", severity="down", instance="n1", group="g"}', values: 1x2 stale}
      - {series: 'baton_problems{code="no-active", severity="down", instance="n2", group="g"}', values: _x3 1x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="BatonGroupWithoutActive", group="g"}', value: 1}

  - name: BatonFailover fires for five minutes, even if the current leader did not count the failover
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_last_failover_timestamp_seconds{instance="n1", group="g"}', values: 0 0 stale}
      - {series: 'baton_group_last_failover_timestamp_seconds{instance="n2", group="g"}', values: _x2 100x8}
      - {series: 'baton_problems{code="flapping", severity="warning", group="f"}', values: _x8 1x2}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonFailover", group="g"}', value: 1}
      - {expr: *firing, eval_time: 7m}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="BatonGroupFlapping", group="f"}', value: 1}

  - name: BatonPausedTooLong fires after four hours, even across a leader change
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_paused{instance="n1", group="g"}', values: 1x99 stale}
      - {series: 'baton_group_paused{instance="n2", group="g"}', values: _x101 1x150}
    promql_expr_test:
      - {expr: *firing, eval_time: 3h59m}
      - expr: *firing
        eval_time: 4h1m
        exp_samples:
          - {labels: '{alertname="BatonPausedTooLong", group="g"}', value: 1}

  - name: BatonTooManyActives fires only if two members stay active
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_slots{instance="n1", group="g"}', values: 1x9}
      - {series: 'baton_agent_leases{instance="m1", group="g"}', values: 1 1 0 0 1x5}
      - {series: 'baton_agent_leases{instance="m2", group="g"}', values: 0 1x8}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m30s}
      - {expr: *firing, eval_time: 2m}
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="BatonTooManyActives", group="g"}', value: 1}

  - name: BatonCommandFailing fires for repeated failures, but not for a single one
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_run_failures_total{instance="often"}', values: 0+1x15}
      - {series: 'baton_run_failures_total{instance="once"}', values: 0x5 1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="BatonCommandFailing", instance="often"}', value: 1}

  - name: BatonForcedStop fires for ten minutes after a forced stop, and never for a clean stop
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_stops_total{cluster="a", instance="n1", kind="forced"}', values: 0x2 1x17}
      - {series: 'baton_stops_total{cluster="a", instance="n2", kind="forced"}', values: 0x20}
      - {series: 'baton_stops_total{cluster="b", instance="m1", kind="clean"}', values: 0+1x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 2m}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="BatonForcedStop", cluster="a"}', value: 1}
      - {expr: *firing, eval_time: 14m}

  - name: BatonCommandDown fires on the active member, but not on a standby or during a restart
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_agent_active{instance="dead", group="g", member="a"}', values: 1x5}
      - {series: 'baton_run_command_up{instance="dead", group="g", member="a"}', values: 1 0x4}
      - {series: 'baton_agent_active{instance="standby", group="g", member="b"}', values: 0x5}
      - {series: 'baton_run_command_up{instance="standby", group="g", member="b"}', values: 0x5}
      - {series: 'baton_agent_active{instance="restarted", group="h", member="a"}', values: 1x5}
      - {series: 'baton_run_command_up{instance="restarted", group="h", member="a"}', values: 1 1 1 0 1 1}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m30s
        exp_samples:
          - {labels: '{alertname="BatonCommandDown", instance="dead", group="g", member="a"}', value: 1}

  - name: BatonJobOverdue fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="missed"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="missed"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="missed"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobOverdue", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobOverdue", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobOverdue", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: BatonJobFailed fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="failed"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="failed"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="failed"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobFailed", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobFailed", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobFailed", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: BatonJobInterrupted fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="interrupted"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="interrupted"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="interrupted"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobInterrupted", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobInterrupted", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobInterrupted", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: BatonJobOverrun fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="overrun"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="overrun"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="overrun"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobOverrun", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobOverrun", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobOverrun", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: BatonJobFutureRecord fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="future_record"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="future_record"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="future_record"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobFutureRecord", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobFutureRecord", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobFutureRecord", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: BatonJobScheduleConflict fires while the problem lasts, and for ten minutes after one that no scrape saw
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="lasting", problem="schedule_conflict"}', values: 0 0 1x13 0x4}
      - {series: 'baton_group_jobs_with_problem{instance="n1", group="brief", problem="schedule_conflict"}', values: 0x20}
      - {series: 'baton_group_last_job_problem_timestamp_seconds{instance="n1", group="brief", problem="schedule_conflict"}', values: 0 0 100x18}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="BatonJobScheduleConflict", group="brief"}', value: 1}
          - {labels: '{alertname="BatonJobScheduleConflict", group="lasting"}', value: 1}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="BatonJobScheduleConflict", group="lasting"}', value: 1}
      - {expr: *firing, eval_time: 17m}

  - name: a lasting problem without an alert of its own fires BatonProblem, but maintenance and notes do not
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="crash-loop", severity="warning", group="g"}', values: 1x9}
      - {series: 'baton_problems{code="cannot-start", severity="warning", group="g", subject="b"}', values: 1 1 stale}
      - {series: 'baton_problems{code="member-drained", severity="warning", subject="h"}', values: 1x9}
      - {series: 'baton_problems{code="other", severity="note"}', values: 1x9}
      - {series: 'baton_problems{code="no-leader", severity="down"}', values: 1x9}
      - {series: 'baton_problems{code="no-quorum", severity="down"}', values: 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BatonProblem", code="crash-loop", group="g"}', value: 1}

  - name: BatonProblemsUnknown fires for a leader that reports no list
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_raft_is_leader{cluster="old"}', values: 1x9}
      - {series: 'baton_raft_is_leader{cluster="new"}', values: 1x9}
      - {series: 'baton_problems_by_severity{cluster="new", severity="down"}', values: 0x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="BatonProblemsUnknown", cluster="old"}', value: 1}

  - name: a replication problem fires one alert
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="no-standby", severity="warning", group="alone"}', values: 1x8}
      - {series: 'baton_problems{code="no-standby-in-sync", severity="warning", group="alone"}', values: 1x8}
      - {series: 'baton_problems{code="not-following", severity="warning", group="alone", subject="b"}', values: 1x8}
      - {series: 'baton_problems{code="not-following", severity="warning", group="stalled", subject="c"}', values: 1x8}
    promql_expr_test:
      - {expr: *firing, eval_time: 30s}
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="BatonNoInSyncStandby", group="alone"}', value: 1}
          - {labels: '{alertname="BatonStandbyNotFollowing", group="stalled"}', value: 1}

  - name: each lasting problem of replicated data fires one alert, and a rolling restart fires none
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="writes-blocked", severity="down", group="blocked"}', values: 1x70}
      - {series: 'baton_problems{code="no-standby", severity="warning", group="blocked"}', values: 1x70}
      - {series: 'baton_problems{code="replay-stopped", severity="warning", group="db", subject="b"}', values: 1x70}
      - {series: 'baton_problems{code="service-warning", severity="warning", group="db", subject="b"}', values: 1x70}
      - {series: 'baton_problems{code="log-retained", severity="warning", group="db", subject="b"}', values: 1x70}
      - {series: 'baton_problems{code="restart-needed", severity="warning", group="db", subject="b"}', values: 1x70}
      - {series: 'baton_problems{code="restart-needed", severity="warning", group="restarted", subject="b"}', values: _x56 1x2 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonWritesBlocked", group="blocked"}', value: 1}
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="BatonWritesBlocked", group="blocked"}', value: 1}
          - {labels: '{alertname="BatonReplayStopped", group="db"}', value: 1}
          - {labels: '{alertname="BatonServiceWarning", group="db"}', value: 1}
          - {labels: '{alertname="BatonLogRetained", group="db"}', value: 1}
          - {labels: '{alertname="BatonRestartNeeded", group="db"}', value: 1}

  - name: a lasting wait to cross zones fires an alert, and a quick restart does not
    interval: 15s
    input_series:
      - *scraped
      - *led
      - {series: 'baton_problems{code="cross-zone-wait", severity="warning", group="lost"}', values: 1x12}
      - {series: 'baton_problems{code="cross-zone-wait", severity="warning", group="restarted"}', values: _x8 1 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonCrossZoneFailoverNeeded", group="lost"}', value: 1}

  - name: a cluster whose coordinators vanish from service discovery fires an alert, even if another cluster remains
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'up{job="baton", cluster="a", instance="n1"}', values: 1 1 stale}
      - {series: 'baton_raft_has_leader{cluster="a", instance="n1"}', values: 1 1 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 2m}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="BatonCoordinatorsMissing", cluster="a"}', value: 1}

  - name: an alert fires if no coordinator was ever discovered
    interval: 1m
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="BatonCoordinatorsMissing"}', value: 1}

  - name: an expiring CA fires one alert per cluster
    interval: 1m
    input_series:
      - *scraped
      - *led
      - {series: 'baton_ca_end_timestamp_seconds{cluster="a", instance="n1"}', values: 2500000x20}
      - {series: 'baton_ca_end_timestamp_seconds{cluster="a", instance="n2"}', values: 2500000x20}
      - {series: 'baton_ca_end_timestamp_seconds{cluster="b", instance="n1"}', values: 2700000x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="BatonCaEnds", cluster="a"}', value: 1}
