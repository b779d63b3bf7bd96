# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_drain() {
  local cart=cart search=search old new
  title "drain: a host is drained for maintenance"
  create_groups <<SPEC
group: $cart
mode: n-active
slots: 2
ttl: 4s
---
group: $search
ttl: 4s
SPEC
  slot_node "$cart" a --host h1
  slot_node "$cart" b --host h1
  slot_node "$search" a --host h1
  await 90 "a of $cart to be active" became_active "$cart" a 0
  await 90 "b of $cart to be active" became_active "$cart" b 0
  await 90 "a of $search to be active" became_active "$search" a 0
  slot_node "$cart" c --host h2
  slot_node "$cart" d --host h2
  await_ready "$cart" a b c d
  old=$(logged_epoch "$search" a)
  narrate "Host h1 runs both active members of $cart, and the only member of $search. The standbys of $cart, c and d, are on h2."
  show drain --host h1 --reason "new kernel" --no-wait
  await 60 "$cart to move off h1" has_left "$cart" a b
  assert "the slots moved one at a time" moved_sequentially "$cart"
  assert "the only member of $search stays active, because no other member can take over" holds_slot "$search" a "$old"
  narrate "The slots of $cart moved one at a time. The drain of $search waits for a member that can take over, so we start b on h2."
  stop_processes "$cart.a" "$cart.b"
  slot_node "$search" b --host h2
  await 60 "b of $search to take over" became_active "$search" b "$old"
  await 60 "$search to move off h1" has_left "$search" a
  new=$(logged_epoch "$search" b)
  show undrain --host h1 --reason "kernel upgraded"
  assert "a of $search is no longer drained" is_member "$search" a drained=false readiness=READY
  cli switchover "$search" --to a --reason "back on h1" >>"$dir/switchover.txt" ||
    fail "the switchover of $search back to a failed."
  await 60 "a of $search to be active again" became_active "$search" a "$new"
  verified "Both slots of $cart moved off the host one at a time, and $search moved as soon as it had a standby (epoch $old -> $new). After the undrain, a became active again (epoch $(logged_epoch "$search" a))."
  stop_groups "$cart" "$search"
}

# has_left GROUP MEMBER...: checks that none of these members is active, and that the same number of other members are.
has_left() {
  local group=$1 id all
  shift
  all=$(leases "$group" | having started=true)
  (($(grep -c . <<<"$all") == $#)) || return 1
  for id in "$@"; do [[ -z $(having member="$id" <<<"$all") ]] || return 1; done
}

# moved_sequentially GROUP: checks that the drain revoked two leases, and revoked the second only after the new holder
# of the first slot had started.
moved_sequentially() {
  events "$1" | having group="$1" | awk -F '\t' '
    { type = slot = cause = "" }
    {
      for (i = 1; i <= NF; i++) {
        if ($i ~ /^type=/) type = $i
        if ($i ~ /^slot=/) slot = $i
        if ($i ~ /^cause=/) cause = $i
      }
    }
    type == "type=LEASE_REVOKED" && cause == "cause=DRAINED" {
      if (moving != "") exit 1
      moving = slot
      moves++
    }
    type == "type=LEASE_STARTED" && slot == moving { moving = "" }
    END { if (moves != 2 || moving != "") exit 1 }'
}
