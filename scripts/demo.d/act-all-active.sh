# shellcheck shell=bash
act_all_active() {
  local group=edge id epoch_a epoch_b epoch_c
  title "all-active: unhealthy members are deactivated, except for the last one"
  create_groups <<SPEC
group: $group
mode: all-active
min-active: 1
ttl: 4s
SPEC
  for id in a b c; do slot_node "$group" "$id"; done
  for id in a b c; do await 90 "$id of $group to be active" became_active "$group" "$id" 0; done
  epoch_a=$(logged_epoch "$group" a)
  epoch_b=$(logged_epoch "$group" b)
  epoch_c=$(logged_epoch "$group" c)
  narrate "All three members are active. a becomes unhealthy, then b, then c."
  inject_fault "$group" a ill "the disk is full"
  await 60 "a to be deactivated" stopped_as_unhealthy "$group" a
  assert "b and c are still active" are_active "$group" "b $epoch_b" "c $epoch_c"
  inject_fault "$group" b ill "the disk is full"
  await 60 "b to be deactivated" stopped_as_unhealthy "$group" b
  inject_fault "$group" c ill "the disk is full"
  await 60 "c to be reported as unhealthy" is_member "$group" c readiness=UNHEALTHY
  assert "c, the last active member, stays active although it is unhealthy" are_active "$group" "c $epoch_c"
  narrate "c is unhealthy too, but stays active because it is the last active member. Now a recovers."
  clear_fault "$group" a ill
  await 60 "a to be active again" became_active "$group" a "$epoch_a"
  await 60 "c to be deactivated now that a is active" stopped_as_unhealthy "$group" c
  assert "only a is active" are_active "$group" "a $(logged_epoch "$group" a)"
  verified "The unhealthy members were deactivated one by one. With min-active 1, the last of the 3 stayed active until another recovered (epoch $epoch_a -> $(logged_epoch "$group" a))."
  stop_groups "$group"
}

stopped_as_unhealthy() { log_has "$1.$2" '^event=passive .* cause=REVOKED'; }

# are_active GROUP "MEMBER EPOCH"...: checks that exactly these members are active, with these epochs.
are_active() {
  local all
  all=$(leases "$1" | having revokedAtRevision=0)
  [[ $(paste -d ' ' <(cell member <<<"$all") <(cell epoch <<<"$all") | sort) == "$(printf '%s\n' "${@:2}")" ]]
}
