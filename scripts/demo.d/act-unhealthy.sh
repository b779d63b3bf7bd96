# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_unhealthy() {
  local group=mail error="read of /dev/sdb failed" failures detail
  title "unhealthy: the active member's health check fails"
  create_groups <<SPEC
group: $group
ttl: 4s
SPEC
  start_pair "$group"
  narrate "a is active with epoch $epoch. Its disk check fails once. It takes three consecutive failures to become unhealthy."
  inject_fault "$group" a stumble
  await 60 "the check to fail once" log_has "$group.a" '^event=looked well=false '
  await 60 "the check to pass again" last_check_passed "$group" a
  assert "a is still active" holds_slot "$group" a "$epoch"
  assert "a is READY" is_member "$group" a readiness=READY
  assert "a never stopped" never_stopped "$group" a
  narrate "The slot did not move. Now the check fails every time: \"$error\"."
  failures=$(count_logged "$group" a '^event=looked well=false ')
  inject_fault "$group" a ill "$error"
  await 60 "b to take over from a" became_active "$group" b "$epoch"
  failures=$(($(failures_before_stop "$group" a) - failures))
  ((failures >= 3)) || fail "a was deactivated after $failures failed checks, but expected at least 3."
  detail=$(events_like "$group" type=LEASE_REVOKED member=a cause=UNHEALTHY | cell details.detail)
  [[ $detail == *disk*"$error"* ]] || fail "expected the history to name the check and its error, but got: $detail"
  assert "a is present and reported as unhealthy" is_member "$group" a presence=PRESENT readiness=UNHEALTHY
  clear_fault "$group" a ill
  await_ready "$group" a b
  verified "One failed check had no effect. After $failures in a row, b took over (epoch $epoch -> $(logged_epoch "$group" b)). The history records the cause: \"$detail\"."
  stop_groups "$group"
}

last_check_passed() { [[ $(last_logged "$1" "$2" looked well) == true ]]; }

# failures_before_stop GROUP MEMBER: prints the number of checks that failed before the member stopped.
failures_before_stop() {
  sed '/^event=passive /q' "$dir/$1.$2.log" | grep -c '^event=looked well=false '
}
