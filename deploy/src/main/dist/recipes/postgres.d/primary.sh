# shellcheck shell=bash disable=SC2034,SC2154
# A replica's queries to its primary. libpq takes the user, the password and the TLS settings from the environment, also
# in the WAL receiver, so they appear in no file or command line.

# Sets primary_conninfo, primary_name and own_slot.
locate_primary() {
  local host=${BATON_PRIMARY_HOST:-} port=${BATON_PRIMARY_PORT:-}
  host=${host//[][]/}
  primary_name="the primary ${BATON_PRIMARY_MEMBER:-} at ${BATON_PRIMARY_ADDRESS:-}"
  [[ $host == +([[:alnum:]._:%-]) && $port == +([0-9]) ]] ||
    fail "cannot follow $primary_name: its --address must be HOST:PORT"
  primary_conninfo="host=$host port=$port keepalives_idle=5 keepalives_interval=2 keepalives_count=5"
  slot_of "$BATON_MEMBER"
  own_slot=$slot
}

# primary_sql SQL [TIMEOUT_SECONDS]: sets result. A frozen primary cannot enforce a timeout, so the client does.
primary_sql() {
  result=$(PGOPTIONS+=' -c client_min_messages=error' \
    timeout --foreground "${2:-10}" "$bin/psql" "${psql_options[@]}" -d "$primary_conninfo" -c "$1" 2>&1) && return
  result=${result:-timed out}
  fail "cannot query $primary_name: ${result//$'\n'/ }"
}

# Sets the primary_* variables, segment_bytes, and timeline_ends, which has the last offset of each timeline in the
# primary's history. Fails if the server is not a primary.
inspect_primary() {
  local timeline lsn
  primary_sql "
    SELECT (pg_control_system()).system_identifier, timeline, (pg_control_checkpoint()).timeline_id,
      (pg_control_init()).bytes_per_wal_segment,
      (SELECT min(substr(name, 9) COLLATE \"C\") FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'),
      (SELECT CASE WHEN flush_lsn IS NOT NULL THEN 'streaming' WHEN active THEN 'active'
                   WHEN restart_lsn IS NULL OR wal_status = 'lost' THEN 'lost' ELSE 'idle' END
        FROM pg_replication_slots LEFT JOIN pg_stat_replication ON pid = active_pid WHERE slot_name = '$own_slot'),
      concat(pg_read_file('$state_name/promotions', 0, 10000000, true), chr(10),
             pg_read_file('pg_wal/' || timeline || '.history', 0, 10000000, true))
    FROM left(pg_walfile_name(pg_current_wal_lsn()), 8) AS timeline WHERE NOT pg_is_in_recovery()"
  [[ -n $result ]] || fail "cannot follow $primary_name: it is in recovery"
  {
    IFS='|' read -r primary_system timeline primary_checkpoint_timeline segment_bytes primary_oldest_segment \
      primary_slot primary_promotions
    primary_timeline=$((16#$timeline))
    timeline_ends=([primary_timeline]=$((1 << 62)))
    while read -r timeline lsn _; do
      [[ $timeline == +([0-9]) && $lsn == +([0-9A-F])/+([0-9A-F]) ]] || continue
      timeline_ends[timeline]=$(((16#${lsn%/*} << 32) + 16#${lsn#*/}))
    done
  } <<<"$result"
}

require_same_system() {
  read_control
  local system=${control[Database system identifier]}
  [[ $system == "$primary_system" ]] ||
    fail "refusing to follow $primary_name: its system identifier is $primary_system, but $data has $system." \
      "Run initdb on one member only. To clone the primary, start this member with an empty data directory"
}

# Makes this member's slot on the primary usable. A connection that the primary has not yet found dead can occupy it.
prepare_slot() {
  [[ $primary_slot != idle ]] || return 0
  local own="FROM pg_replication_slots WHERE slot_name = '$own_slot'"
  primary_sql "
    SELECT pg_terminate_backend(active_pid, 2000) $own;
    SELECT pg_drop_replication_slot(slot_name) $own AND (restart_lsn IS NULL OR wal_status = 'lost');
    SELECT pg_create_physical_replication_slot('$own_slot', true) WHERE NOT EXISTS (SELECT $own)"
}
