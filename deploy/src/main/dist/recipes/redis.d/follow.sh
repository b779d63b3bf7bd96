# shellcheck shell=bash disable=SC2154 # client.sh and position.sh set $info, $reply, $offset and $origin.
# The action "follow". It can be killed and repeated at any point, and does not restart a transfer that is in progress.

follow() {
  [[ ${BATON_SERVICE:-} != stopped ]] || fail "the server is not running; see its log for the reason"

  on_primary read_info
  is_primary || fail "the server at $BATON_PRIMARY_ADDRESS is not a primary"
  local primary_id=${info[master_replid]} parent_id=${info[master_replid2]} fork_offset=${info[second_repl_offset]}

  read_info
  while is_loading; do
    sleep 0.2
    read_info
  done
  if [[ ${BATON_REDIS_KEEP_DATA:-yes} == yes ]] && may_have_unique_data; then save_aside; fi

  set_replication_password
  request REPLICAOF "$BATON_PRIMARY_HOST" "$BATON_PRIMARY_PORT"
  await_replication
  write_origin "replica $primary_id"
}

on_primary() {
  BATON_REDIS_HOST=$BATON_PRIMARY_HOST BATON_REDIS_PORT=$BATON_PRIMARY_PORT "$@"
}

# Succeeds unless the server's writes are known to be in the primary's history or in a saved copy.
may_have_unique_data() {
  has_keys || return 1
  [[ ${info[master_replid]} != "$primary_id" ]] || return 1
  read_offset
  if ((offset == 0)); then
    read_origin
    [[ $origin != saved && $origin != "replica $primary_id" ]]
  elif [[ ${info[master_replid]} == "$parent_id" ]] && ((offset < fork_offset)); then
    return 1
  else
    [[ ! -e $(saved_file) ]]
  fi
}

# The name identifies the content, so that retries make no further copies.
saved_file() {
  echo "$BATON_REDIS_DIR/baton-diverged-${info[master_replid]}-$offset.rdb"
}

# Saves a snapshot under a name that the server does not overwrite.
save_aside() {
  local snapshot saved
  request REPLICAOF "${NOBODY[@]}"
  await_background_saves
  start_snapshot
  await_background_saves
  [[ ${info[rdb_last_bgsave_status]} == ok ]] ||
    fail "cannot save the diverged data in $BATON_REDIS_DIR; see the server's log, or set BATON_REDIS_KEEP_DATA=no"

  read_setting dbfilename
  snapshot=$BATON_REDIS_DIR/$reply
  read_offset
  saved=$(saved_file)
  # A hard link is enough, because the server replaces its snapshot by renaming a new file.
  if ! ln -f "$snapshot" "$saved" 2>/dev/null; then
    cp -p "$snapshot" "$BATON_REDIS_DIR/baton-copy.tmp"
    mv "$BATON_REDIS_DIR/baton-copy.tmp" "$saved"
  fi
  sync "$saved" "$BATON_REDIS_DIR"
  write_origin saved
  echo "Saved data that the primary may lack as $saved; delete the file when you no longer need it" >&2
}

start_snapshot() {
  try_request BGSAVE && return
  [[ $reply == *MASTERDOWN* ]] || fail "$error"
  # "replica-serve-stale-data no" also rejects BGSAVE.
  (
    trap 'request CONFIG SET replica-serve-stale-data no' EXIT
    request CONFIG SET replica-serve-stale-data yes
    request BGSAVE
  )
}

await_background_saves() {
  read_info
  while [[ ${info[rdb_bgsave_in_progress]} == 1 || ${info[aof_rewrite_in_progress]} == 1 ]]; do
    sleep 0.1
    read_info
  done
}

# A server without masterauth replicates with the recipe's credentials.
set_replication_password() {
  [[ -n ${REDISCLI_AUTH:-} ]] || return 0
  read_setting masterauth
  [[ -z $reply ]] || return 0
  [[ -z ${BATON_REDIS_USER:-} ]] || request CONFIG SET masteruser "$BATON_REDIS_USER"
  # The reply is not logged, because an error can quote the arguments.
  printf %s "$REDISCLI_AUTH" | try_request -x CONFIG SET masterauth ||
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
