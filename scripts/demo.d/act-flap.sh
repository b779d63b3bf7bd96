# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_flap() {
  local group=sessions active=a standby=b reason="replaced the power supply" next count
  title "flap: a group fails over too often"
  create_groups <<SPEC
group: $group
ttl: 4s
cool-down: 0ms
flap-budget: 2
SPEC
  start_pair "$group"
  narrate "This group's flap budget is two failovers in ten minutes. We kill and restart the active member twice."
  for count in 1 2; do
    crash "$group" "$active"
    slot_node "$group" "$active"
    await 60 "$standby to take over (failover $count)" became_active "$group" "$standby" "$epoch"
    epoch=$(logged_epoch "$group" "$standby")
    await_ready "$group" a b
    next=$active active=$standby standby=$next
  done
  narrate "After two failovers, $active is active with epoch $epoch. We kill it once more."
  crash "$group" "$active"
  await 60 "the group to be marked as flapping" has_event "$group" type=GROUP_FLAPPING
  slot_node "$group" "$active"
  await_ready "$group" a b
  assert "no member holds the lease, although a and b are ready" is_free "$group"
  assert "baton explain reports the rule FLAPPING" is_held_back "$group" FLAPPING
  assert "baton status suggests baton ack" status_contains "Try: baton ack $group"
  narrate "a and b are ready, but neither is active. The group is FLAPPING, and waits for an operator."
  show ack "$group" --reason "$reason"
  await 60 "a or b to become active" either_became_active "$group" "$epoch"
  assert "the history records the reason" has_event "$group" type=GROUP_ACKNOWLEDGED "actor.reason=$reason"
  verified "After 2 failovers, the third was held back as FLAPPING although two candidates were ready. It proceeded after baton ack (epoch $epoch -> $(leases "$group" | cell epoch))."
  stop_groups "$group"
}
