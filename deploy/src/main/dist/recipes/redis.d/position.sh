# shellcheck shell=bash disable=SC2154 # client.sh sets $info and $reply.
# Derives the position of the server's data.
#
# Any restart can lose writes, so the data ID is that of the process. After all servers have restarted, the coordinators
# compare the last primary that each copy was or followed, and then the offsets.
#
# An RDB file stores the replication offset, but an append-only file does not. For data without an offset, the file
# baton-origin in the data directory records where the data came from:
#
#   primary       This server wrote it.
#   demoted       This server wrote it, and was demoted while a replica was connected, which may have succeeded it.
#   replica ID    The primary with that replication ID has it, or it has been saved aside.
#   saved         It has been saved aside. Only release 0.3.0 writes this.

# Sets $origin.
read_origin() {
  origin=
  [[ ! -s $BATON_REDIS_DIR/baton-origin ]] || origin=$(<"$BATON_REDIS_DIR/baton-origin")
}

# A full disk does not fail the action, because data without an origin is only treated with more care.
write_origin() {
  local file=$BATON_REDIS_DIR/baton-origin
  { echo "$1" >"$file" && echo "$group" >"$BATON_REDIS_DIR/baton-group" && sync "$file"; } || true
}

# Forgets what adopt.sh has recorded, because the server restarts or gets a role.
end_adoption() {
  rm -f "$BATON_REDIS_DIR"/baton-{refusal,yielded}
}

# Succeeds if the directory has never held this group's primary or one of its replicas. Release 0.6.0 records no group.
is_foreign() {
  local file=$BATON_REDIS_DIR/baton-group
  [[ ! -e $BATON_REDIS_DIR/baton-origin || (-s $file && $(<"$file") != "$group") ]]
}

# Succeeds if the data is that of another manager's replica. It can be arbitrarily stale, so it must not be promoted.
awaits_former_primary() {
  [[ -n ${BATON_REDIS_FORMER_HOST:-} ]] && has_data && is_foreign
}

# Sets $offset to the replication offset, or to 0 if there is none. A replica's master_repl_offset would be wrong after a
# failed resynchronization, which drops the data but keeps that number.
read_offset() {
  offset=${info[slave_repl_offset]:-${info[master_repl_offset]}}
  ((offset > 1)) || offset=0
}

# Data without an offset gets a rank instead, which is 0 if there is no data. An epoch cannot be that rank: a promotion
# counts from 0 again, and the offset must not go back, so ranks must be smaller than any replicated command.
print_position() {
  read_offset
  if ((offset == 0)); then
    read_origin
    if is_primary || has_backlog; then
      offset=3
    elif has_data; then
      case $origin in
        primary) offset=3 ;;
        demoted) offset=2 ;;
        *) offset=1 ;;
      esac
    fi
  fi
  printf '%s\n' "data=${info[run_id]}" "offset=$offset"
}

# A copy ranks by its last primary, so it must not restart from a snapshot that is much older than that primary's term.
# This starts a new snapshot if the server relies on them. A failure does not affect the role change.
refresh_snapshot() {
  [[ ${info[aof_enabled]} == 0 && ${info[rdb_changes_since_last_save]} != 0 ]] || return 0
  if try_request CONFIG GET save && parse_setting save && [[ -n $reply ]]; then try_request BGSAVE SCHEDULE || true; fi
}
