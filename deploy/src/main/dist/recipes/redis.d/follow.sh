# shellcheck shell=bash disable=SC2154,SC2034 # client.sh sets $info and $reply, and keep.sh and adopt.sh use the primary's state.
# The action "follow". It can be killed and repeated at any point, and does not restart a transfer that is in progress.

follow() {
  if [[ ${BATON_SERVICE:-} == stopped ]]; then
    [[ ${BATON_RECLONE:-} == yes ]] || fail 'the server is not running; see its log, and use "baton reclone" if its files are corrupt'
    inspect_primary
    move_files_aside
    return
  fi

  echo $$ >"$BATON_REDIS_DIR/baton-follow-pid" || true
  inspect_primary
  local primary_id=${info[master_replid]} parent_id=${info[master_replid2]} fork_offset=${info[second_repl_offset]}
  local primary_aof=${info[aof_enabled]} primary_password=${REDISCLI_AUTH:-}
  if needs_no_password; then primary_password=; fi
  local primary_run=${info[run_id]} primary_unwritten=no primary_replicas
  if is_unwritten; then primary_unwritten=yes && primary_replicas=$(list_replicas); fi
  if ((fork_offset < 0)) && on_primary try_request CONFIG GET "$PARENT_SETTING" && [[ $reply =~ $primary_id\.([0-9a-f]+)\.([0-9]+) ]]; then
    parent_id=${BASH_REMATCH[1]} fork_offset=${BASH_REMATCH[2]}
  fi

  await_loaded
  require_replaceable_data
  echo "$primary_aof" >"$BATON_REDIS_DIR/baton-primary-aof" || true # Only a warning depends on it.
  if [[ ${BATON_REDIS_KEEP_DATA:-yes} == yes ]] && may_have_unique_data; then save_aside; fi
  write_origin "replica $primary_id"
  end_adoption

  set_replication_password
  request REPLICAOF "$BATON_PRIMARY_HOST" "$BATON_PRIMARY_PORT"
  await_replication
  refresh_snapshot
}

on_primary() {
  BATON_REDIS_HOST=$BATON_PRIMARY_HOST BATON_REDIS_PORT=$BATON_PRIMARY_PORT "$@"
}

# Fills $info from the primary.
inspect_primary() {
  on_primary request "${INFO[@]}" commandstats
  on_primary parse_info
  is_primary || fail "the server at $BATON_PRIMARY_ADDRESS is not a primary"
}

# A server replicates with the recipe's credentials, which the primary has just accepted, unless it has another user's.
set_replication_password() {
  [[ -n ${REDISCLI_AUTH:-} ]] || return 0
  read_setting masterauth
  [[ $reply != "$primary_password" ]] || return 0
  if [[ -n $reply ]]; then
    read_setting masteruser
    [[ ${reply:-default} == "${BATON_REDIS_USER:-default}" ]] || return 0
  elif [[ -n ${BATON_REDIS_USER:-} ]]; then
    request CONFIG SET masteruser "$BATON_REDIS_USER"
  fi
  # The reply is not logged, because an error can quote the arguments.
  printf %s "$primary_password" | try_request -x CONFIG SET masterauth ||
    fail "CONFIG SET masterauth failed; set masterauth in the server's configuration"
}

# Waits for as long as a transfer takes, but only for about 5 s while none is in progress.
await_replication() {
  local idle_polls=0
  read_info
  until [[ ${info[master_link_status]:-} == up && ${info[master_replid]} == "$primary_id" ]]; do
    is_transferring || ((++idle_polls < 25)) ||
      fail "the server does not replicate from $BATON_PRIMARY_ADDRESS; see its log, and check masterauth and masteruser"
    sleep 0.2
    read_info
  done
}

# The replica's own state is not enough, because Valkey also reports a transfer while it repeats a rejected request.
is_transferring() {
  if is_loading; then return 0; fi
  on_primary request INFO replication
  [[ $reply == *state=@(wait_bgsave|send_bulk|bg_transfer)* ]]
}
