# shellcheck shell=bash disable=SC2154 # The other files set $info, $reply, $error, $offset, $origin and $primary_id.
# Keeps the data that the action "follow" is about to replace.

readonly MAX_SAVED_COPIES=3

is_in_primary_history() {
  [[ ${info[master_replid]} == "$primary_id" ]] ||
    { [[ ${info[master_replid]} == "$parent_id" ]] && ((info[master_repl_offset] < fork_offset)); }
}

# Succeeds unless the server's writes are known to be in the primary's history or in a saved copy.
may_have_unique_data() {
  if ! has_data || is_in_primary_history; then return 1; fi
  read_offset
  if ((offset == 0)); then
    # A replica's snapshot has a replication ID, so one without it has been copied here.
    read_origin
    [[ ${info[aof_enabled]} == 0 || ($origin != saved && $origin != "replica $primary_id") ]]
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
  echo "Saved data that the primary may lack as $saved; delete the file when you no longer need it" >&2
  delete_oldest_copies "$saved"
}

# delete_oldest_copies NEWEST: that file stays even if the clock has gone back.
delete_oldest_copies() {
  local copies copy oldest
  while copies=("$BATON_REDIS_DIR"/baton-diverged-*.rdb) && ((${#copies[@]} > MAX_SAVED_COPIES)); do
    oldest=
    for copy in "${copies[@]}"; do
      if [[ $copy != "$1" && (-z $oldest || $copy -ot $oldest) ]]; then oldest=$copy; fi
    done
    rm "$oldest"
    echo "Deleted $oldest, because only $MAX_SAVED_COPIES copies are kept" >&2
  done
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

# Moves the stopped server's files away, so that it starts empty even if they are corrupt. The manifest goes first,
# because the server does not start if the manifest lists a missing file.
move_files_aside() {
  local snapshot log directory file aside
  aside=$(mktemp -d "$BATON_REDIS_DIR/baton-replaced-XXXXXX")
  start_scratch 30 "${WITHOUT_ADDRESSES[@]}" --dir "$aside"
  read_configured dbfilename && snapshot=$BATON_REDIS_DIR/$reply
  read_configured appenddirname && directory=$BATON_REDIS_DIR/$reply
  read_configured appendfilename && log=$reply
  stop_scratch

  for file in "$directory/$log.manifest" "$directory/$log"* "$BATON_REDIS_DIR/$log" "$snapshot"; do
    [[ ! -f $file ]] || mv "$file" "$aside/"
  done
  if [[ ${BATON_REDIS_KEEP_DATA:-yes} == no ]]; then
    rm -r "$aside"
  elif ! rmdir "$aside" 2>/dev/null; then
    echo "Moved the old data to $aside; delete the directory when you no longer need it" >&2
  fi
}
