# shellcheck shell=bash disable=SC2154 # client.sh sets $info and $reply, and follow.sh the primary's state.
# Decides whether "follow" may replace the server's data without an order.
#
# The coordinators promote the first member of a new group, even if it is empty, and then prefer any copy that has
# followed it. A server that brings data therefore asks such a primary and its replicas to yield. They report another
# data ID, which ends the lease and their advantage, and the coordinators choose again.

# Succeeds if $info, with the section commandstats, shows a primary that has had no data since it started. A database
# that clients have emptied, such as a queue, must not count. The offset alone cannot tell, because PINGs advance it.
is_unwritten() {
  if has_data || ((info[second_repl_offset] > 1 || info[repl_backlog_first_byte_offset] > 1)); then return 1; fi
  ((info[master_repl_offset] > 1)) || return 0
  local started=$((info[server_time_usec] / 1000000 - info[uptime_in_seconds]))
  ((info[rdb_changes_since_last_save] == 0 && info[rdb_last_save_time] <= started + 1)) &&
    [[ -z ${info[cmdstat_flushall]:-} ]]
}

# Prints "HOST PORT" for each replica in $info.
list_replicas() {
  local key
  for key in "${!info[@]}"; do
    if [[ $key == slave[0-9]* && ${info[$key]} =~ ^ip=([^,]+),port=([0-9]+) ]]; then echo "${BASH_REMATCH[@]:1}"; fi
  done
}

require_replaceable_data() {
  has_data || return 0
  if ! is_foreign; then
    [[ $primary_unwritten == no ]] || refuse "it has data, but nobody has written to the primary"
  elif [[ $primary_unwritten == yes ]] || ! { is_in_primary_history || was_replica_of_primary; }; then
    if awaits_former_primary; then fail "its data has never been in this group, and the primary may lack it"; fi
    # Asking only once keeps a member that cannot be promoted from ending one lease after another.
    if [[ $primary_unwritten == yes && ! -e $BATON_REDIS_DIR/baton-refusal ]]; then ask_to_yield; fi
    refuse "its data has never been in this group"
  fi
}

# An append-only file has no replication ID, so only the configuration shows whose copy it is.
was_replica_of_primary() {
  read_offset
  ((offset == 0)) && awaits_former_primary &&
    BATON_REDIS_HOST=$BATON_REDIS_FORMER_HOST BATON_REDIS_PORT=$BATON_REDIS_FORMER_PORT try_request INFO server &&
    [[ $reply == *"run_id:$primary_run"* ]]
}

# The primary comes last, or one of its replicas would succeed it. If a write has reached it since it was inspected, it
# keeps its data ID, and is promoted again.
ask_to_yield() {
  local host port
  while read -r host port; do
    [[ -z $host ]] || BATON_REDIS_HOST=$host BATON_REDIS_PORT=$port ask_replica_to_yield || {
      echo "Cannot ask a replica of the empty primary to yield: $error" >&2
      return 0
    }
  done <<<"$primary_replicas"
  on_primary request REPLICAOF "${YIELD[@]}"
  echo "Asked the primary at $BATON_PRIMARY_ADDRESS to yield, because nobody has written to it" >&2
}

# A replica without the options of "start" belongs to someone else, and nothing would make it follow again.
ask_replica_to_yield() {
  retry_request CONFIG GET repl-backlog-ttl || return 1
  parse_setting repl-backlog-ttl
  [[ $reply != 0 ]] || retry_request REPLICAOF "${YIELD[@]}"
}

# refuse SITUATION: fails, and leaves a warning for the probe.
refuse() {
  local text="$1, so it does not follow. To replace its data, run \"baton reclone $group $member\". To serve its data"
  text+=" instead, stop the other members, and run \"baton failover $group --to $member --accept-data-loss\""
  echo "$text" >"$BATON_REDIS_DIR/baton-refusal" || true
  fail "$text"
}
