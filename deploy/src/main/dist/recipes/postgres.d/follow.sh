# shellcheck shell=bash disable=SC2034,SC2154
# The follow action. Only evidence leads to a rewind or a clone; a timeout merely fails the action, which is retried.

follow() {
  locate_primary
  if [[ $BATON_SERVICE == stopped ]]; then
    repair
    return
  fi
  local upstream="$primary_conninfo application_name=$own_slot"
  inspect_primary
  require_same_system
  await_postmaster
  ! timelines_collide || request_repair clone "this copy and the primary have different timelines with the same number"
  if upstream_is "$upstream" && is_streaming && ((streaming_timeline == primary_timeline)); then
    save_promotions "$primary_promotions"
  else
    # The comparison comes first, because a diverged standby would confirm offsets of WAL that it does not have.
    detach
    until ! find_children walreceiver && compare_wal; do
      terminate walreceiver
      sleep 0.05
    done
    save_promotions "$primary_promotions"
    prepare_slot
    write_upstream "$upstream" "$own_slot"
    await_streaming
  fi
  # The slots of a former primary would retain WAL forever.
  sql "SELECT pg_terminate_backend(active_pid, 2000) FROM $baton_slots;
       SELECT pg_drop_replication_slot(slot_name) FROM $baton_slots"
  read_data_id || assign_data_id
}

await_postmaster() {
  local deadline=$((SECONDS + 10))
  until find_postmaster && find_children; do
    ((SECONDS < deadline)) || fail "cannot follow $primary_name: the local server is not running"
    sleep 0.05
  done
}

# Returns 1 if the server does not accept connections yet.
inspect_standby() {
  find_postmaster || fail "cannot follow $primary_name: the local server has stopped"
  [[ $postmaster_status == ready ]] || return 1
  inspect_server || fail "cannot query PostgreSQL: ${result//$'\n'/ }"
  [[ $in_recovery == t ]] || fail "cannot follow $primary_name: the local server is a primary"
}

is_streaming() { [[ $primary_slot == streaming ]] && inspect_standby && [[ -n $streaming_timeline ]]; }

# Returns 0 if the standby can stream from the primary, and 1 if that is not known yet. Otherwise requests a repair.
compare_wal() {
  local offset diverged="this copy has WAL that the primary lacks"
  local removed="the primary has removed WAL that this copy needs"
  if inspect_standby; then
    ! has_diverged "$replayed" || request_repair rewind "$diverged"
    if is_out_of_wal; then
      ! primary_lacks_wal "$replayed" || request_repair clone "$removed"
    else
      has_replayed_local_wal && ! has_diverged "$flushed"
    fi
  else
    # A rewound or restored copy can need WAL from the primary before it accepts connections.
    read_control
    [[ ${control[Database cluster state]} == 'in archive recovery' ]] || return 1
    offset=$(control_offset)
    ! has_diverged "$offset" || request_repair rewind "$diverged"
    has_local_wal "$offset" || ! primary_lacks_wal "$offset" || request_repair clone "$removed"
  fi
}

await_streaming() {
  local deadline=$((SECONDS + 10)) pause=0.05
  reload
  while true; do
    sleep "$pause"
    inspect_primary
    if is_streaming && ! has_diverged "$replayed"; then return; fi
    compare_wal || true
    ((SECONDS >= deadline)) || continue
    # A standby connects only after it has replayed the WAL that it has, which can take long.
    pause=1
    [[ $primary_slot != @(lost|) ]] || prepare_slot
    primary_conninfo="$primary_conninfo replication=true" primary_sql IDENTIFY_SYSTEM
    if inspect_standby && is_out_of_wal; then
      fail "PostgreSQL does not stream from $primary_name; its log has the reason"
    fi
  done
}

# request_repair rewind|clone REASON: asks `baton run` to stop the server, and to call the follow action again.
request_repair() {
  detach
  echo "$1 $BATON_PRIMARY_EPOCH" >"$state/repair"
  log "A $1 is needed to follow $primary_name: $2"
  exit 10
}
