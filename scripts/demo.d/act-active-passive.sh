# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_active_passive() {
  local group=billing killed took
  title "active-passive: the active member is killed"
  create_groups <<SPEC
group: $group
mode: active-passive
ttl: 4s
SPEC
  start_job_pair "$group"
  narrate "a runs the jobs with epoch $epoch, and b is the standby. We kill a with kill -9."
  killed=$(now_millis)
  crash "$group" a
  await 60 "b to take over from a" became_active "$group" b "$epoch"
  took=$(($(last_logged "$group" b active at) - killed))
  assert "the cluster reports b as active" holds_slot "$group" b "$(logged_epoch "$group" b)"
  audit_jobs
  verified "b took over $took ms after the kill (epoch $epoch -> $(logged_epoch "$group" b)). Of $jobs jobs, none ran twice and none was lost."
  stop_groups "$group"
}
