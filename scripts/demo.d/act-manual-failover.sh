# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_manual_failover() {
  local group=ledger reason="a is known to be dead" operator
  title "manual failover: an operator decides"
  create_groups <<SPEC
group: $group
failover: manual
ttl: 4s
SPEC
  start_pair "$group"
  narrate "a is active with epoch $epoch, and b is a ready standby. We kill a with kill -9."
  crash "$group" a
  await 60 "the failover to be withheld" has_event "$group" type=FAILOVER_WITHHELD
  assert "no member holds the lease" is_free "$group"
  assert "baton explain reports the rule MANUAL" is_held_back "$group" MANUAL
  assert "baton status suggests baton failover" status_contains "$group is waiting for a manual failover. Try: baton failover $group"
  assert "b has not become active" never_active "$group" b
  narrate "The lease has ended, but b does not take over. baton explain and baton status report that an operator must decide."
  show failover "$group" --reason "$reason"
  await 60 "b to be active" became_active "$group" b "$epoch"
  operator=$(events_like "$group" type=FAILOVER_APPROVED "actor.reason=$reason" | cell actor.name)
  [[ -n $operator ]] || fail "the history does not record who requested the failover and why."
  verified "b took over only when an operator requested it (epoch $epoch -> $(logged_epoch "$group" b)). The history records $operator and the reason \"$reason\"."
  stop_groups "$group"
}
