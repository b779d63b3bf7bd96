# shellcheck shell=bash disable=SC2154 # client.sh sets $info, $reply, $failure, $cause and $error.
# The action "probe". It fails only if the server does not respond, because a primary loses its lease if failures last.

# For this long, a server that has yielded is no candidate, so that the member with data is promoted.
readonly YIELD_SECONDS=30

warnings=

probe() {
  if [[ ${BATON_SERVICE:-} == stopped ]]; then
    echo role=stopped
  elif try_request "${INFO[@]}" || { [[ $failure == password ]] && retry_with_new_password "${INFO[@]}"; }; then
    parse_info
    report_server
    warn_of_sentinel
    warn_of_saved_data
    [[ -z $warnings ]] || echo "warning=$warnings"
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
  if has_yielded; then
    printf '%s\n' "data=${info[run_id]}-yielded" offset=0 'detail=it is empty, and yields to a member that has data'
    return
  fi
  print_position
  if [[ ${info[master_link_status]:-} == up ]]; then echo following=yes; else stop_reconnecting; fi

  if ! is_primary && awaits_former_primary; then
    echo 'detail=it waits for its former primary'
    warn "its data has never been in this group, and was a replica of $BATON_REDIS_FORMER_HOST:$BATON_REDIS_FORMER_PORT; \
start Baton on that server. To replace this copy, run \"baton reclone $group $member\". To let it be promoted, remove \
$BATON_REDIS_FORMER_PLACE, and restart this member"
    return
  fi
  [[ ! -s $BATON_REDIS_DIR/baton-refusal ]] || warn "$(<"$BATON_REDIS_DIR/baton-refusal")"

  # Unlike the other refusals, a disk error does not move with the clients, so a primary hands over in an orderly way.
  if has_disk_error; then
    echo 'detail=the server rejects writes, because it cannot write to its disk'
    warn 'the server rejects writes, because it cannot write to its disk'
    return
  fi
  echo ready=yes
  is_primary || report_obstacle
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

# The file outlasts the request, which the next "detach" or "demote" overwrites.
has_yielded() {
  local file=$BATON_REDIS_DIR/baton-yielded
  if is_primary || has_data; then return 1; fi
  if [[ ${info[master_host]} == "${YIELD[0]}" && ${info[master_port]} == 0 && ! -s $file ]]; then
    echo "${info[uptime_in_seconds]}" >"$file" || true
  fi
  [[ -s $file ]] && ((info[uptime_in_seconds] < $(<"$file") + YIELD_SECONDS))
}

# A replica that reconnects by itself accepts whatever its primary has by then, even nothing. Once the link is down, only
# "follow" may restore it, because that action first saves what would be lost.
stop_reconnecting() {
  local file=$BATON_REDIS_DIR/baton-follow-pid
  [[ ${info[master_port]:-0} != 0 && ${info[master_sync_in_progress]} == 0 && -s $file ]] || return 0
  kill -0 "$(<"$file")" 2>/dev/null || try_request REPLICAOF "${NOBODY[@]}" || true
}

# Each Sentinel subscribes to this channel on every server that it monitors.
warn_of_sentinel() {
  [[ ${info[pubsub_channels]} != 0 ]] && try_request PUBSUB NUMSUB __sentinel__:hello || return 0
  [[ ${reply##*$'\n'} != [1-9]* ]] ||
    warn 'a Sentinel still monitors the server, and can promote a second primary; stop and disable every Sentinel'
}

warn_of_saved_data() {
  local copy newest='' count=0
  for copy in "$BATON_REDIS_DIR"/baton-{diverged,replaced}-*; do
    [[ -e $copy ]] || continue
    ((++count))
    [[ -n $newest && $copy -ot $newest ]] || newest=$copy
  done
  ((count < 2)) || newest+=" and $((count - 1)) more beside it"
  ((count == 0)) || warn "data that the primary may lack is saved in $newest; recover what you need, and then delete it"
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
  warnings+=${warnings:+; }$1
  echo "warning: $1" >&2
}
