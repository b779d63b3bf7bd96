# shellcheck shell=bash disable=SC2034,SC2154
# The start, promote and demote actions.

start() {
  has_database || fail "$data has no database; run initdb on one member, and the others will clone it"
  [[ -r $user_config ]] || fail "cannot read the configuration file $user_config"
  clean_up_after_crash
  create_state_directory
  identify_data
  : >"$data/standby.signal"
  : >"$state/repair"
  write_initial_settings
  exec "${server_command[@]}" "${required_options[@]}"
}

promote() {
  accepts_connections || fail "cannot promote PostgreSQL: it does not accept connections"
  apply_synchronous_standbys
  detach
  record_promotion
  sql "SELECT pg_promote(wait => false) WHERE pg_is_in_recovery()"
  while sql "SELECT pg_is_in_recovery()" && [[ $result == t ]]; do
    terminate walreceiver
    reload
    sleep 0.02
  done
}

# A primary can only become a standby by a restart. A fast shutdown ends all sessions, writes a checkpoint, and sends the
# remaining WAL to the standbys. The slots are kept, so a standby that misses some WAL can fetch it after the restart.
demote() {
  if ! find_postmaster; then
    if find_children; then signal KILL "${children[@]}"; fi
    return
  fi
  local phase='' since_millis
  signal INT "$postmaster"
  while sleep 0.02 && is_server_process "$postmaster"; do
    read_control
    read_clock
    if [[ $phase != "${control[Database cluster state]}" ]]; then
      phase=${control[Database cluster state]}
      since_millis=$now_millis
    fi
    unblock_shutdown "$phase" $((now_millis - since_millis))
  done
}

# unblock_shutdown PHASE MILLIS: ends the processes that have delayed this phase of the shutdown for too long. The WAL
# sender of a stalled standby blocks it before and after the checkpoint, and a stalled archiver blocks it afterwards.
unblock_shutdown() {
  case $1 in
    'shutting down') ;;
    'shut down')
      (($2 < 300)) || terminate walsender
      (($2 < 5000)) || signal QUIT "$postmaster"
      ;;
    *)
      (($2 >= 1000)) || return 0
      terminate walsender
      if find_children; then signal CONT "${children[@]}"; fi
      ;;
  esac
}
