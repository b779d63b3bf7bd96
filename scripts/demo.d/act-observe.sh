# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_observe() {
  local group=trial text records count
  title "observe: failovers are recorded, but not performed"
  create_groups <<SPEC
group: $group
failover: observe
ttl: 4s
SPEC
  start_pair "$group"
  narrate "This group is in observe mode. a is active with epoch $epoch. We kill a with kill -9."
  crash "$group" a
  await 60 "the withheld failover to be recorded" has_event "$group" type=FAILOVER_WITHHELD
  text=$(events_like "$group" type=FAILOVER_WITHHELD | cell text)
  [[ $text == *"a would have been replaced on "*"The best candidate was b."* ]] ||
    fail "expected the history to name b as the best candidate to replace a, but got: $text"
  assert "no member holds the lease" is_free "$group"
  assert "baton explain reports the rule OBSERVE" is_held_back "$group" OBSERVE
  assert "baton status counts the withheld failover" status_contains "Only observed: a lease would have moved once at "
  narrate "History: $text" "baton status: $(cli status | grep '^Only observed: ')" "We restart a."
  slot_node "$group" a
  await 60 "a to become active again" became_active "$group" a "$epoch"
  assert "b has never been active" never_active "$group" b
  records=$(events_like "$group" type=FAILOVER_WITHHELD | wc -l)
  ((records == 1)) || fail "expected 1 withheld failover in the history, but found $records."
  count=$(cli groups -o json | rows . | having name="$group" | cell failoversWithheld)
  [[ $count == 1 ]] || fail "expected the group to count 1 withheld failover, but got \"$count\"."
  verified "The slot did not move. The history has $records record of a withheld failover from a to b, and the group's counter is $count. After its restart, a became active again (epoch $epoch -> $(logged_epoch "$group" a))."
  stop_groups "$group"
}
