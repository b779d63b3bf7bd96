# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_resync() {
  local group=ledger-copy bar status=0
  title "resync: a returning member must catch up before it can become active"
  create_groups <<SPEC
group: $group
ttl: 4s
SPEC
  start_pair "$group"
  narrate "a is active with epoch $epoch. We restart b, which has to copy data and stalls halfway."
  stop_processes "$group.b"
  inject_fault "$group" b slow-copy
  slot_node "$group" b
  await 90 "b to be SYNCING at 50%" is_member "$group" b presence=PRESENT \
    readiness=SYNCING progress.resyncPermille=500
  show members "$group"
  bar=$(cli members "$group" | grep -oE '\[#+ +\] 50 %') || fail "expected baton members to show b's progress."
  cli switchover "$group" --to b --reason "too early" >>"$dir/switchover.txt" 2>&1 || status=$?
  ((status == 5)) || fail "expected the switchover to b to be rejected with exit code 5, but got $status."
  narrate "A switchover to b is rejected. We kill a with kill -9. b is now the only member, but is still not eligible."
  crash "$group" a
  await 60 "a's lease to end" is_free "$group"
  [[ $(cli explain "$group" -o json | rows candidates | having member=b | cell rule) == SYNCING ]] ||
    fail "expected baton explain to report b as SYNCING."
  assert "b has not become active" never_active "$group" b
  clear_fault "$group" b slow-copy
  await 60 "b to be active" became_active "$group" b "$epoch"
  assert "b is READY" is_member "$group" b readiness=READY
  verified "At $bar, b was rejected as a switchover target, and was not chosen even after a died. Once READY, it became active (epoch $epoch -> $(logged_epoch "$group" b))."
  stop_groups "$group"
}
