# shellcheck shell=bash disable=SC2034,SC2154
# The standbys action: maintains the replication slots and synchronous_standby_names.
#
# Each server process reloads the configuration in its own time. Until the checkpointer has, commits may not wait at
# all. Until a WAL sender has, it releases commits by the old list. So the action waits for evidence from each.

standbys() {
  accepts_connections || fail "cannot set the standbys: PostgreSQL does not accept connections"
  apply_synchronous_standbys
  # A lack of slots must not prevent a promotion. The standby that is affected reports it when it follows.
  keep_slots "${BATON_STANDBYS:-}" || log "Cannot update the replication slots: ${result//$'\n'/ }"
}

# keep_slots MEMBERS: creates the members' slots, and drops Baton's other slots unless they are in use.
keep_slots() {
  slots_of "$1"
  try_sql "
    SELECT pg_drop_replication_slot(slot_name) FROM $baton_slots AND NOT active AND slot_name <> ALL ('{$slots}');
    SELECT pg_create_physical_replication_slot(name, true) FROM unnest('{$slots}'::name[]) AS name
      WHERE name NOT IN (SELECT slot_name FROM pg_replication_slots)"
}

baton_slots="pg_replication_slots WHERE slot_type = 'physical' AND starts_with(slot_name, 'baton_')"

apply_synchronous_standbys() {
  local members names='' value=''
  read -r -a members <<<"${BATON_SYNC_STANDBYS:-}"
  ! file_is "$state/standbys-in-effect" "(${members[*]})" || return 0
  if ((${#members[@]} > 0)); then
    choose_names "${members[*]}"
    value="FIRST ${#members[@]} ($names)"
  fi
  write_standby_names "$value"
  reload
  await_reload "$value" "$names"
  echo "(${members[*]})" >"$state/standbys-in-effect"
}

# choose_names MEMBERS: sets names. The only visible effect of a reload on a WAL sender is its priority, which is its
# position in the list. Unused names at the front make every position differ from the current one.
choose_names() {
  slots_of "$1"
  sql "
    SELECT repeat('$no_standby,', min(shift)) || '$slots' FROM generate_series(0, 100) AS shift WHERE NOT EXISTS (
      SELECT FROM pg_stat_replication WHERE sync_priority = shift + array_position('{$slots}', application_name))"
  names=$result
}

# await_reload VALUE NAMES
await_reload() {
  local checkpointer was_asleep loaded idle senders stale started_millis
  find_children checkpointer || fail "cannot set the standbys: PostgreSQL has no checkpointer process"
  checkpointer=${children[0]}
  kill -HUP "$checkpointer"
  read_clock
  started_millis=$now_millis
  while true; do
    was_asleep=f
    if is_asleep "$checkpointer"; then was_asleep=t; fi
    # The transaction ID causes a commit record. The standbys' replies release commits that waited for a removed one.
    sql "
      SELECT current_setting('synchronous_standby_names') = '$1',
        (SELECT wait_event IN ('CheckpointerMain', 'CheckpointWriteDelay') FROM pg_stat_get_activity($checkpointer)),
        (SELECT string_agg(pid::text, ' ') FROM pg_stat_replication
          WHERE NOT pg_is_in_recovery() AND flush_lsn IS NOT NULL
            AND sync_priority <> coalesce(array_position('{$2}', application_name), 0)),
        CASE WHEN NOT pg_is_in_recovery() THEN pg_current_xact_id() END"
    IFS='|' read -r loaded idle senders _ <<<"$result"
    if [[ $loaded == t && -z $senders ]]; then
      # With an empty list, a busy checkpointer only delays commits. It always reloads before it becomes idle.
      if [[ -z $1 ]] || { [[ $was_asleep$idle == tt ]] && is_asleep "$checkpointer"; }; then return; fi
    fi
    read_clock
    if ((now_millis - started_millis > 8000)); then
      [[ $loaded == t ]] || fail "PostgreSQL did not reload its configuration; look for errors in $user_config"
      fail "synchronous_standby_names is not in effect yet: process ${senders:-$checkpointer} has not reloaded it"
    elif [[ $loaded == t && -n $senders ]] && ((now_millis - started_millis > 1000)); then
      read -r -a stale <<<"$senders"
      signal TERM "${stale[@]}"
    fi
    sleep 0.02
  done
}
