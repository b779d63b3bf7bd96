# shellcheck shell=bash disable=SC2034,SC2154
# The probe action. It runs every second, so for a running server it starts only one process.

probe() {
  if accepts_connections; then
    if inspect_server; then
      if [[ $in_recovery == t ]]; then report_replica; else report_primary; fi
      return
    fi
    ! accepts_connections || fail "cannot query PostgreSQL: ${result//$'\n'/ }"
  fi
  if find_postmaster; then
    printf '%s\n' role=stopped "detail=PostgreSQL is $postmaster_status"
  elif [[ ${BATON_SERVICE:-} != running ]] && ! has_database; then
    printf '%s\n' role=empty "detail=$data has no database yet; waiting for a primary to clone"
  else
    report_stopped
  fi
}

# Sets the variables that are read below. The wait event is sampled before the offsets.
inspect_server() {
  try_sql "
    SELECT pg_is_in_recovery(), extract(epoch FROM pg_postmaster_start_time()),
      (SELECT wait_event FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'),
      pg_last_wal_receive_lsn() - '0/0', pg_last_wal_replay_lsn() - '0/0',
      CASE WHEN pg_is_in_recovery() THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
           ELSE pg_current_wal_flush_lsn() END - '0/0',
      (SELECT received_tli FROM pg_stat_get_wal_receiver() WHERE status = 'streaming'),
      current_setting('is_superuser'),
      (SELECT string_agg(slot_name || '=' || (flush_lsn - '0/0'), ' ')
        FROM pg_get_replication_slots() JOIN pg_stat_get_wal_senders() ON pid = active_pid WHERE state = 'streaming')
    " || return 1
  local superuser
  IFS='|' read -r in_recovery started_at recovery_wait received replayed flushed streaming_timeline superuser \
    confirmed <<<"${result##*$'\n'}"
  [[ $superuser == on ]] || fail "the postgres recipe must connect as a superuser; set PGUSER"
}

is_out_of_wal() { [[ $recovery_wait == RecoveryRetrieveRetryInterval ]]; }

# A standby accepts connections before it has replayed its local WAL, and its offset is too low until then. It has
# finished once it has asked for more. That is remembered, because the wait event disappears during each retry.
has_replayed_local_wal() {
  if [[ -n $received ]] || file_is "$state/replayed" "$started_at"; then return 0; fi
  is_out_of_wal || return 1
  echo "$started_at" >"$state/replayed" || true
}

report_replica() {
  echo role=replica
  if ! read_data_id; then
    echo "detail=this standby has not followed a primary under Baton yet"
    return
  fi
  if ! has_replayed_local_wal; then
    echo "detail=PostgreSQL is replaying its local WAL"
    return
  fi
  # If recovery waits for more WAL, then the rest is an incomplete record, which a promotion discards.
  local offset=$flushed following=no
  if is_out_of_wal || [[ $recovery_wait == RecoveryWalStream ]]; then offset=$replayed; fi
  [[ -z $streaming_timeline ]] || following=yes
  printf '%s\n' "data=$data_id" "offset=$offset" ready=yes "following=$following"
}

report_primary() {
  local members member
  echo role=primary
  read_data_id || return 0
  printf '%s\n' "data=$data_id" "offset=$flushed" ready=yes
  read -r -a members <<<"${BATON_STANDBYS:-}"
  for member in "${members[@]}"; do
    slot_of "$member"
    [[ ! " $confirmed" =~ \ $slot=([0-9]+) ]] || echo "standby.$member=${BASH_REMATCH[1]}"
  done
}

# After a primary's clean shutdown, its last record is the checkpoint. A replica past that record's start has everything.
report_stopped() {
  printf '%s\n' role=stopped "detail=PostgreSQL is not running"
  has_database && has_own_data_id || return 0
  read_control
  [[ ${control[Database cluster state]} != 'shut down' ]] || printf '%s\n' "data=$data_id" "offset=$(control_offset)"
}
