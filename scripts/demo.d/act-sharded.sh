# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.
act_sharded() {
  local group=orders full without_c before after moved
  title "sharded: 24 slots are distributed over three nodes by weight"
  create_groups <<SPEC
group: $group
mode: sharded
slots: 24
ttl: 4s
cool-down: 0ms
SPEC
  slot_node "$group" a --weight 2
  slot_node "$group" b
  slot_node "$group" c
  full="a=12 b=6 c=6"
  without_c="a=16 b=8"
  await 90 "the slots of $group to be distributed as $full" has_shares "$group" "$full"
  narrate "a has weight 2 and holds 12 slots. b and c have weight 1 and hold 6 each. We kill c with kill -9."
  before=$(layout "$group")
  crash "$group" c
  await 60 "the slots to be redistributed as $without_c" has_shares "$group" "$without_c"
  after=$(layout "$group")
  moved=$(moved_slots "$before" "$after")
  [[ $(cut -d ' ' -f 2 <<<"$moved" | sort | uniq -c | xargs) == "6 c" ]] ||
    fail "expected only the 6 slots of c to move, but these moved (slot, from, to): $moved"
  narrate "Only the 6 slots of c moved. They went to a and b, with new epochs. We restart c."
  slot_node "$group" c
  await 60 "c to regain its share ($full)" has_shares "$group" "$full"
  moved=$(moved_slots "$after" "$(layout "$group")")
  [[ $(cut -d ' ' -f 3 <<<"$moved" | sort | uniq -c | xargs) == "6 c" ]] ||
    fail "expected exactly 6 slots to move, all to c, but these moved (slot, from, to): $moved"
  assert "no slot had two owners at once" has_one_owner_per_slot "$group" c
  verified "The slots were distributed by weight ($full). Only c's 6 slots moved when it died ($without_c), and only 6 when it returned. No slot had two owners at once."
  stop_groups "$group"
}

# has_shares GROUP SHARES: checks the number of slots that each member serves. SHARES is like "a=16 b=8".
has_shares() {
  local now
  now=$(leases "$1" | having started=true revokedAtRevision=0 | cell member | sort | uniq -c |
    awk '{ printf "%s%s=%d", separator, $2, $1; separator = " " }')
  [[ $now == "$2" ]]
}

# layout GROUP: prints "SLOT MEMBER EPOCH" for each slot.
layout() {
  local all
  all=$(leases "$1")
  paste -d ' ' <(cell slot <<<"$all") <(cell member <<<"$all") <(cell epoch <<<"$all") | sort -k 1,1
}

# moved_slots BEFORE AFTER: prints "SLOT FROM TO" for each slot whose lease changed. Fails if its epoch did not increase.
moved_slots() {
  join <(echo "$1") <(echo "$2") | awk '
    $3 != $5 { print $1, $2, $4; if ($5 < $3) exit 1 }
    $3 == $5 && $2 != $4 { exit 1 }' || fail "a slot moved, but its epoch did not increase."
}

# has_one_owner_per_slot GROUP KILLED: checks in the nodes' logs that no slot had two owners at once, and fails if they
# show no activation. The first process of KILLED is exempt, because it could not log a stop. Its second one is not.
has_one_owner_per_slot() {
  cat "$dir/$1".*.log |
    sed -nE -e 's/^event=(active|passive) .* member=([^ ]*) slot=([0-9]*) .* nanos=([0-9]*)$/\4 \1 \2 \3/p' \
      -e 's/^event=(ready) .* member=([^ ]*) .* nanos=([0-9]*)$/\3 \1 \2/p' | sort -n |
    awk -v killed="$2" '
      $2 == "ready" && $3 == killed { starts++ }
      $2 == "active" {
        seen = 1
        exempt = owner[$4] == killed && starts < 2
        if (owner[$4] != "" && owner[$4] != $3 && !exempt) { failed = 1; exit }
        owner[$4] = $3
      }
      $2 == "passive" && owner[$4] == $3 { owner[$4] = "" }
      END { exit failed || !seen || starts != 2 }'
}
