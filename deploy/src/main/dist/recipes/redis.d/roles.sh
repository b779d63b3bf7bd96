# shellcheck shell=bash disable=SC2154 # client.sh sets $reply, $failure and $error.
# The actions "start", "detach", "promote" and "demote".

# These options override the configuration file, including a role that CONFIG REWRITE has stored there. The backlog must
# not expire, because the offset of a primary does not advance without one.
start() {
  echo $$ >"$BATON_REDIS_DIR/baton-pid" || true
  rm -f "$BATON_REDIS_DIR/baton-follow-pid"
  end_adoption
  exec "$@" --daemonize no --supervised no --replica-read-only yes --repl-backlog-ttl 0 --replicaof "${NOBODY[@]}"
}

detach() {
  retry_request REPLICAOF "${NOBODY[@]}" && return
  [[ $reply == *LOADING* ]] || fail "$error"
  await_loaded
  request REPLICAOF "${NOBODY[@]}"
}

# The server's state is read first, because clients can take all connections as soon as it accepts writes.
promote() {
  read_info
  if needs_no_password; then use_password ''; fi
  request REPLICAOF NO ONE
  if ! has_backlog; then
    local parent=${info[master_replid]}.$((info[master_repl_offset] + 1))
    create_backlog
    if has_data; then try_request CONFIG SET "$PARENT_SETTING" "${info[master_replid]}.$parent" || true; fi
  fi
  write_origin primary
  end_adoption
  rm -f "$BATON_REDIS_DIR/baton-obstacle"
  refresh_snapshot
}

# The offset counts writes only once there is a backlog, which the server creates for its first replica. This function
# briefly acts as that replica, and requests no keys.
create_backlog() {
  local client
  timeout --foreground 10 "$BATON_REDIS_CLI" "${cli_options[@]}" -h "$BATON_REDIS_HOST" -p "$BATON_REDIS_PORT" \
    --functions-rdb - &>/dev/null &
  client=$!
  while ! has_backlog && kill -0 "$client" 2>/dev/null; do
    sleep 0.02
    read_info
  done
  kill "$client" 2>/dev/null || true
  wait "$client" || true
  read_info
  has_backlog || fail "cannot create the replication backlog; allow the user to run SYNC and REPLCONF"
}

# REPLICAOF ends writes, expirations and replication PINGs in one step, so the offset is final. The replicas stay connected
# and receive the rest of the stream, while the coordinators wait for them until the group's catch-up-deadline.
demote() {
  [[ ${BATON_SERVICE:-} != stopped ]] || return 0
  demote_and_disconnect
  until retry_request REPLICAOF "${NOBODY[@]}"; do
    case $failure in
      busy) sleep 0.2 ;;
      connection | password) shut_down && return ;;
      *) fail "$error" ;;
    esac
  done
  # Most clients look for the new primary only when they reconnect.
  retry_request CLIENT KILL TYPE normal || echo "$error" >&2
  retry_request CLIENT KILL TYPE pubsub || echo "$error" >&2
  if try_request INFO replication && [[ $reply == *state=online* ]]; then write_origin demoted; fi
}

# Outside a transaction, REPLICAOF sends each blocked client an error, which ends the workers of some job queues. The caller
# repeats both commands, and handles their errors.
demote_and_disconnect() {
  printf '%s\n' MULTI "\"${BATON_REDIS_COMMAND_REPLICAOF:-REPLICAOF}\" ${NOBODY[*]}" \
    "\"${BATON_REDIS_COMMAND_CLIENT:-CLIENT}\" KILL TYPE normal" EXEC |
    timeout --foreground "$request_timeout" "$BATON_REDIS_CLI" "${cli_options[@]}" -h "$BATON_REDIS_HOST" \
      -p "$BATON_REDIS_PORT" &>/dev/null || true
}

# A signal needs no connection. The server pauses writes, lets its replicas catch up, and saves its data before it exits.
shut_down() {
  local pid file=$BATON_REDIS_DIR/baton-pid
  # A file that "start" could not write may have the PID of an earlier process.
  [[ -s $file && -w $file ]] || fail "$error"
  pid=$(<"$file")
  echo "Shutting the server down, because it cannot be made a replica: $error" >&2
  kill -TERM "$pid" || fail "$error"
  while kill -0 "$pid" 2>/dev/null; do sleep 0.05; done
}
