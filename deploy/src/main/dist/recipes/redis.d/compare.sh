# shellcheck shell=bash disable=SC2154,SC2034 # client.sh sets $info, $reply and $failure, and reads $request_timeout.
# Compares what a replica does not get by replication with its primary's, to find why a promotion would do harm.

readonly COMPARE_SECONDS=5

# The file has the time and the result of the latest comparison. That result remains while the primary does not respond.
report_obstacle() {
  local file=$BATON_REDIS_DIR/baton-obstacle compared_at=0 obstacle=''
  [[ ! -s $file ]] || read -r compared_at obstacle <"$file" || true
  if [[ ${info[master_link_status]:-} == up ]] && ((${compared_at:-0} / COMPARE_SECONDS != EPOCHSECONDS / COMPARE_SECONDS)); then
    find_obstacle
    echo "$EPOCHSECONDS $obstacle" >"$file" || true
  fi
  [[ -z $obstacle ]] || echo "obstacle=$obstacle"
}

# Sets $obstacle. A frozen primary must not delay the probe, whose result the failover needs.
find_obstacle() {
  local request_timeout=0.5 user
  if ! ask_primary INFO memory; then
    [[ $failure != password ]] || obstacle="a promotion could lock out clients: the primary has another password"
  elif would_evict; then
    obstacle="a promotion would evict keys or reject writes: its data exceeds its maxmemory, which is lower than the primary's"
  elif user=$(find_rejected_user); then
    obstacle=${user:+"a promotion could lock out clients: it would reject a login of the primary's user ${user:0:64}"}
  fi
}

ask_primary() {
  BATON_REDIS_HOST=${info[master_host]} BATON_REDIS_PORT=${info[master_port]} try_request "$@"
}

# A replica ignores its maxmemory until it is promoted. $reply has the primary's section "memory".
would_evict() {
  local own=${info[maxmemory]} limit=$'\nmaxmemory:([0-9]+)'
  [[ $reply =~ $limit ]] &&
    ((own > 0 && (BASH_REMATCH[1] == 0 || BASH_REMATCH[1] > own) && info[used_memory] - info[mem_not_counted_for_evict] > own))
}

# Prints a user who can log in to the primary in a way that this server rejects, if there is one. Permissions are not
# compared, because each version prints them differently. Without the right to list the users, nothing is compared.
find_rejected_user() {
  local - own name rules rule line
  set -f
  try_request ACL LIST || { [[ $failure == rejected ]] && return 0; } || return 1
  own=$'\n'$reply
  ask_primary ACL LIST || { [[ $failure == rejected ]] && return 0; } || return 1
  while read -r _ name rules; do
    [[ " $rules " == *' on '* ]] || continue
    line=''
    [[ $own != *$'\n'"user $name "* ]] || line=${own#*$'\n'"user $name"}
    line="${line%%$'\n'*} "
    for rule in $rules; do
      [[ $rule == @(nopass|\#*) ]] || continue
      [[ $line == *' on '* && ($line == *' nopass '* || $line == *" $rule "*) ]] || { echo "$name" && return 0; }
    done
  done <<<"$reply"
}
