# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_hung() {
  local group=reports detail
  title "hung: the active member is alive but makes no progress"
  create_groups <<SPEC
group: $group
ttl: 4s
SPEC
  start_job_pair "$group"
  narrate "a runs the jobs with epoch $epoch. Its work loop hangs between two jobs, while its session stays alive."
  inject_fault "$group" a hung
  await 90 "b to take over from a" became_active "$group" b "$epoch"
  detail=$(events_like "$group" type=LEASE_REVOKED member=a cause=UNHEALTHY | cell details.detail)
  [[ $detail == *work* ]] || fail "expected the history to name the stalled loop, but got: $detail"
  assert "a's session never ended" has_no_event "$group" type=MEMBER_GONE
  assert "a is alive" is_alive "$group.a"
  narrate "The cluster revoked the lease: \"$detail\". b runs the jobs. Now a's loop resumes where it hung."
  clear_fault "$group" a hung
  await 60 "a's stale work to be rejected" log_has "$group.a" "^event=refused .* epoch=$epoch "
  await_ready "$group" a b
  assert "b is still active" holds_slot "$group" b "$(logged_epoch "$group" b)"
  audit_jobs
  verified "b took over (epoch $epoch -> $(logged_epoch "$group" b)) although a's session never ended. When a resumed, its work was rejected. Of $jobs jobs, none ran twice and none was lost."
  stop_groups "$group"
}
