# shellcheck shell=bash
act_n_active() {
  local group=gateways id killed stays standby killed_epoch stays_epoch
  title "n-active: one of two active members is killed"
  create_groups <<SPEC
group: $group
mode: n-active
slots: 2
ttl: 4s
SPEC
  for id in a b c; do slot_node "$group" "$id"; done
  await_ready "$group" a b c
  await 60 "both slots of $group to be held" has_two_actives "$group"
  killed=$(holder "$group" 0)
  stays=$(holder "$group" 1)
  standby=$(printf '%s\n' a b c | grep -v -e "$killed" -e "$stays")
  killed_epoch=$(logged_epoch "$group" "$killed")
  stays_epoch=$(logged_epoch "$group" "$stays")
  narrate "$killed holds slot 0 (epoch $killed_epoch), $stays holds slot 1 (epoch $stays_epoch), and $standby is the standby. We kill $killed with kill -9."
  crash "$group" "$killed"
  await 60 "$standby to take over from $killed" became_active "$group" "$standby" "$killed_epoch"
  assert "$standby holds slot 0" holds_slot "$group" "$standby" "$(logged_epoch "$group" "$standby")" 0
  assert "$stays still holds slot 1" holds_slot "$group" "$stays" "$stays_epoch" 1
  assert "$stays never stopped" never_stopped "$group" "$stays"
  verified "$standby took over slot 0 only (epoch $killed_epoch -> $(logged_epoch "$group" "$standby")). $stays kept slot 1 with epoch $stays_epoch."
  stop_groups "$group"
}

has_two_actives() { (($(leases "$1" | having started=true | wc -l) == 2)); }
