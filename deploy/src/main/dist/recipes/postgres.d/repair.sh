# shellcheck shell=bash disable=SC2034,SC2154
# The follow action while the server is stopped: rewinds or clones the database.

repair() {
  create_state_directory
  clean_up_after_crash
  if [[ -e $incoming ]]; then
    finish_installation
    return
  fi
  inspect_primary
  if ! has_database; then
    [[ ! -e $outgoing ]] || file_is "$state/system" "$primary_system" ||
      fail "refusing to follow $primary_name: its system identifier differs from that of the files in $outgoing"
    clone
    return
  fi
  require_same_system
  if file_is "$state/repair" "clone $BATON_PRIMARY_EPOCH" || timelines_collide; then
    clone
  elif file_is "$state/repair" "rewind $BATON_PRIMARY_EPOCH" || has_diverged "$(control_offset)"; then
    rewind
  else
    log "The data in $data needs no rewind. If PostgreSQL does not start, its log has the reason"
  fi
}

begin_repair() {
  write_file "$state/system" "$primary_system"
  sync "$state/system"
  prepare_slot
}

# finish_repair DIRECTORY
finish_repair() {
  : >"$state/repair"
  save_promotions "$primary_promotions"
  install_database "$1"
}

rewind() {
  log "Rewinding $data to the history of $primary_name"
  begin_repair
  # pg_rewind takes the primary's timeline from its last checkpoint.
  ((primary_checkpoint_timeline == primary_timeline)) || primary_sql CHECKPOINT 3600
  read_timelines
  [[ ${control[Database cluster state]} == 'shut down'* &&
    ${control[Latest checkpoints TimeLineID]} == "$wal_timeline" ]] || write_shutdown_checkpoint
  # A failed rewind leaves the files unusable, so a dry run comes first.
  if run_pg_rewind "$data" --dry-run; then
    take_out_database
    if run_pg_rewind "$outgoing" && can_replay_after_rewind; then
      finish_repair "$outgoing"
      log "Rewound $data"
      return
    fi
  fi
  inspect_primary
  log "Cannot rewind $data; falling back to a base backup"
  clone
}

# run_pg_rewind DIRECTORY [OPTION]: returns 1 if pg_rewind fails, or does not see the divergence.
run_pg_rewind() {
  local output
  if output=$("$bin/pg_rewind" --no-ensure-shutdown --source-server "$primary_conninfo" -D "$@" 2>&1); then
    [[ $output == *'no rewind required'* ]] || return 0
  fi
  log "$output"
  return 1
}

# pg_rewind requires a clean shutdown, and a checkpoint on the local timeline. Its own crash recovery would remove the WAL
# that it needs afterwards.
write_shutdown_checkpoint() {
  forget_data_id
  write_initial_settings
  rm -f "$data/standby.signal"
  "$bin/postgres" --single "${server_command[@]:1}" "${required_options[@]}" -c wal_keep_size=1TB template1 \
    </dev/null >/dev/null || log "Crash recovery of $data failed"
  : >"$data/standby.signal"
}

# A rewound copy replays the primary's WAL from the last common checkpoint.
can_replay_after_rewind() {
  local lsn
  read -r _ _ _ lsn _ <"$outgoing/backup_label" || return 1
  inspect_primary
  ! primary_lacks_wal "$(lsn_offset "$lsn")"
}

# The present files stay in place until the base backup is complete, because the primary can fail meanwhile.
clone() {
  local output unused=no
  log "Cloning $primary_name into $data"
  begin_repair
  rm -rf "$download"
  output=$("$bin/pg_basebackup" --no-password -d "$primary_conninfo" -D "$download" --slot "$own_slot" \
    --checkpoint fast --no-manifest 2>&1) || fail "cannot clone $primary_name: ${output//$'\n'/ }"
  [[ ! -L $data/pg_wal ]] || log "The clone has its WAL in $data/pg_wal, which is no longer a symbolic link"
  if has_database && file_is "$state/unused-clone" "$(fingerprint)"; then unused=yes; fi
  take_out_database
  # An earlier attempt's base backup that never got to follow has no data of its own. Retries must not accumulate them.
  if [[ $unused == yes ]]; then rm -rf "$outgoing"; else keep_old_database; fi
  finish_repair "$download"
  fingerprint >"$state/unused-clone"
  log "Cloned $primary_name"
}
