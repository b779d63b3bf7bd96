# shellcheck shell=bash
# Reads the configuration by asking a scratch server, which parses the same command line and files as the real one. It
# listens only on a private Unix socket, and neither loads nor writes any data.

# Each scratch server hides the settings that it overrides, so the callers choose how to keep it off the network and the data.
readonly WITHOUT_ADDRESSES=(--bind '')
readonly WITHOUT_DATA_FILES=(--dbfilename baton-scratch.rdb --appenddirname baton-scratch)

# find_server_command COMMAND...: sets $server_command, without a wrapper such as numactl.
find_server_command() {
  while (($# > 0)) && [[ ${1##*/} != @(redis|valkey)-server* ]]; do shift; done
  (($# > 0)) || fail "the command must run redis-server or valkey-server"
  server_command=("$@")
}

# start_scratch LIFETIME_SECONDS OPTION...: the server has a user who may do everything.
start_scratch() {
  launch_scratch "$1" --aclfile '' --user baton-scratch on nopass +@all "${@:2}"
}

# Like start_scratch, but with the configured users.
launch_scratch() {
  local lifetime=$1
  shift
  scratch=$(mktemp -d) || fail "cannot create a temporary directory; set TMPDIR"
  (
    ulimit -c 0
    exec timeout --foreground -k 1 "$lifetime" "${server_command[@]}" --daemonize no --supervised no --pidfile '' \
      --logfile '' --syslog-enabled no --hz 100 --appendonly no --save '' --shutdown-on-sigterm nosave \
      --replicaof "${NOBODY[@]}" --unixsocket "$scratch/socket" --unixsocketperm 700 "$@"
  ) &>"$scratch/log" </dev/null &
  scratch_pid=$!
  trap stop_scratch EXIT
  until [[ -S $scratch/socket ]] && ask_scratch PING; do
    kill -0 "$scratch_pid" 2>/dev/null || fail_with_scratch_log
    sleep 0.01
  done
}

stop_scratch() {
  trap - EXIT
  kill "$scratch_pid" 2>/dev/null || true
  wait "$scratch_pid" 2>/dev/null || true
  rm -rf "$scratch"
}

# The server quotes the line that it rejects. Only the setting's name is kept, because its value can be a password.
fail_with_scratch_log() {
  local status=0 reason
  wait "$scratch_pid" 2>/dev/null || status=$?
  reason=$(tail -n 2 "$scratch/log" | sed -E "s/^>>> '([^ ']*).*/\1:/")
  case $status:$reason in
    *'cluster mode'*) fail "${cluster_place:-}cluster mode has its own failover; set \"cluster-enabled no\"" ;;
    124:* | 137:*) reason="it does not start in time" ;;
  esac
  fail "${server_command[0]} cannot use its configuration: ${reason//$'\n'/ }"
}

# ask_scratch WORD...: sets $reply. It succeeds even if that is an error reply.
ask_scratch() {
  local new_name=BATON_REDIS_COMMAND_$1
  reply=$(REDISCLI_AUTH=any "$BATON_REDIS_CLI" -s "$scratch/socket" --user baton-scratch --raw "${!new_name:-$1}" "${@:2}" 2>&1)
}

# read_configured NAME: sets $reply to the setting's value, which is empty if the server has no such setting.
read_configured() {
  if ! ask_scratch CONFIG GET "$1" || [[ -n $reply && $reply != "$1"* ]]; then
    fail "cannot read the setting $1: $reply"
  fi
  parse_setting "$1"
}

# Unless the operator has set REDISCLI_AUTH, the password is requirepass. The action "check" passes on its first value, and
# the file baton-password has a later one.
load_password() {
  uses_requirepass=no
  [[ -z ${REDISCLI_AUTH:-} ]] || return 0
  uses_requirepass=yes
  if [[ -n ${BATON_REDIS_DIR:-} && -f $BATON_REDIS_DIR/baton-password ]]; then
    use_password "$(<"$BATON_REDIS_DIR/baton-password")"
  else
    use_password "${BATON_REDIS_REQUIREPASS:-}"
  fi
}

use_password() {
  if [[ -n $1 ]]; then export REDISCLI_AUTH=$1; else unset REDISCLI_AUTH; fi
}

# retry_with_new_password WORD...: reads requirepass again, and keeps it if the request succeeds with it.
retry_with_new_password() {
  local password file=$BATON_REDIS_DIR/baton-password
  [[ $uses_requirepass == yes ]] || return 1
  password=$(
    start_scratch 2 "${WITHOUT_ADDRESSES[@]}" "${WITHOUT_DATA_FILES[@]}"
    read_configured requirepass
    printf %s "$reply"
  ) && [[ $password != "${REDISCLI_AUTH:-}" ]] || return 1
  use_password "$password"
  try_request "$@" || return 1
  (umask 077 && printf %s "$password" >"$file.tmp" && mv "$file.tmp" "$file") || true
}
