# shellcheck shell=bash disable=SC2154 # client.sh sets $info.
# Derives the position of the server's data.
#
# An RDB file stores the replication offset, but an append-only file does not. For data without an offset, the file
# baton-origin in the data directory records where the data came from:
#
#   primary       This server wrote it.
#   replica ID    It was received from the primary with that replication ID.
#   saved         It has been saved aside, and is about to be replaced.

# Sets $origin.
read_origin() {
  origin=
  [[ ! -s $BATON_REDIS_DIR/baton-origin ]] || origin=$(<"$BATON_REDIS_DIR/baton-origin")
}

# The origin is only a hint, so a full disk does not fail the action.
write_origin() {
  echo "$1" >"$BATON_REDIS_DIR/baton-origin" || true
}

# Sets $offset to the replication offset, or to 0 if there is none. A replica's master_repl_offset would be wrong after a
# failed resynchronization, which drops the data but keeps that number.
read_offset() {
  offset=${info[slave_repl_offset]:-${info[master_repl_offset]}}
  ((offset > 1)) || offset=0
}

# Any restart can lose writes, so the data ID is that of the process. Copies without an offset are ranked by numbers that
# are smaller than any replicated command: 0 if empty, 1 with data, and 2 with the data of a primary.
print_position() {
  read_offset
  if ((offset == 0)); then
    read_origin
    if is_primary || has_backlog; then
      offset=2
    elif has_keys; then
      if [[ $origin == primary ]]; then offset=2; else offset=1; fi
    fi
  fi
  printf '%s\n' "data=${info[run_id]}" "offset=$offset"
}
