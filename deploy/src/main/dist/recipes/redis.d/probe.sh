# shellcheck shell=bash disable=SC2154 # client.sh sets $info, $reply, $failure, $cause and $error.
# The action "probe". It fails only if the server does not respond, because a primary loses its lease if failures last.

probe() {
  if [[ ${BATON_SERVICE:-} == stopped ]]; then
    echo role=stopped
  elif try_request "${INFO[@]}" || { [[ $failure == password ]] && retry_with_new_password "${INFO[@]}"; }; then
    parse_info
    report_server
  else
    case $failure in
      stopped) printf '%s\n' role=stopped "detail=the server does not listen on port $BATON_REDIS_PORT yet" ;;
      connection) report_refusal "refuses new connections; check maxclients, or its TLS certificate" ;;
      busy) report_refusal "is busy with a script; wait for it, or end it with SCRIPT KILL" ;;
      password) report_refusal "rejects the password; update requirepass in its configuration file, or set REDISCLI_AUTH" ;;
      rejected) report_refusal "rejects INFO ($cause)" ": ${reply:0:120}" ;;
      *) fail "$error" ;;
    esac
  fi
}

# report_refusal PROBLEM [REPLY]: the server is alive, and may be serving its other clients. Only the log gets the reply.
report_refusal() {
  local problem="the server $1"
  printf '%s\n' role=busy "detail=$problem"
  echo "warning: $problem${2:-}" >&2
}

report_server() {
  if is_loading && ! is_primary; then
    # Without a data ID, the coordinators keep their record of this copy, and do not settle for an empty one.
    printf '%s\n' role=replica 'detail=the server is loading its data'
    return
  fi
  if is_primary; then echo role=primary; else echo role=replica; fi
  print_position
  [[ ${info[master_link_status]:-} != up ]] || echo following=yes

  # Unlike the other refusals, a disk error does not move with the clients, so a primary hands over in an orderly way.
  if has_disk_error; then
    echo 'detail=the server rejects writes, because it cannot write to its disk'
    warn 'the server rejects writes, because it cannot write to its disk'
    return
  fi
  echo ready=yes
  if is_loading; then
    warn 'the server rejects requests while it reloads its data'
  elif ((${info[current_eviction_exceeded_time]:-0} > 1000)); then
    warn 'the server rejects writes, because it is above maxmemory and cannot evict enough keys'
  elif is_primary && [[ ${info[min_slaves_good_slaves]:-} == 0 ]]; then
    warn 'the server rejects writes, because it has min-replicas-to-write and no replica'
  elif [[ ${info[slave_priority]:-} == 0 ]]; then
    warn "replica-priority 0 does not prevent a promotion; replace it by a negative priority in the group's settings"
  elif ! is_primary && has_other_persistence; then
    warn "appendonly differs from the primary's, so a stale copy can win after all servers restart; change it here, or change it there and restart this member"
  fi
}

# An append-only file stores no offset, so it cannot be compared with a snapshot.
has_other_persistence() {
  local file=$BATON_REDIS_DIR/baton-primary-aof
  [[ -s $file && $(<"$file") != "${info[aof_enabled]}" ]]
}

# The configuration determines whether a disk error stops writes. If it does, PING fails too.
has_disk_error() {
  [[ ${info[rdb_last_bgsave_status]} != ok || ${info[aof_last_write_status]} != ok ]] &&
    ! try_request PING && [[ $reply == *MISCONF* ]]
}

# Reports a warning to the coordinators, and logs it.
warn() {
  echo "warning=$1"
  echo "warning: $1" >&2
}
