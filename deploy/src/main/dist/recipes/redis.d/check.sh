# shellcheck shell=bash disable=SC2154 # client.sh and settings.sh set $reply, $failure, $error and $server_command.
# The action "check". It validates the server's configuration, and tells the other actions how to connect.

declare -A config

check() {
  local argument
  for argument in "${server_command[@]}"; do
    [[ $argument != - ]] || fail "the configuration cannot come from standard input; use a file"
    [[ $argument != --sentinel ]] || fail "Baton replaces Sentinel; remove --sentinel"
  done
  [[ ${BATON_REDIS_KEEP_DATA:-yes} == @(yes|no) ]] ||
    fail "BATON_REDIS_KEEP_DATA must be yes or no, but is \"$BATON_REDIS_KEEP_DATA\""
  [[ -z ${BATON_REDIS_USER:-} || $uses_requirepass == no ]] || fail "BATON_REDIS_USER requires a password in REDISCLI_AUTH"
  find_programs "${server_command[0]}"
  read_configuration
  [[ -w ${config[dir]} ]] || fail "the data directory ${config[dir]} is not writable; run Baton as the user that owns it"
  find_endpoint
  require_free_port
  rm -f "${config[dir]}/baton-password"

  # "restart" is not offered. A restarted server cannot prove that it has kept its data, so a primary would lose its lease.
  echo 'operations=detach reclone'
  printf 'env.%s\n' "BATON_REDIS_CLI=$BATON_REDIS_CLI" "BATON_REDIS_HOST=$BATON_REDIS_HOST" \
    "BATON_REDIS_PORT=$BATON_REDIS_PORT" "BATON_REDIS_DIR=${config[dir]}"
  # The first probe reads a password that this output cannot represent.
  local LC_ALL=C
  [[ $uses_requirepass == no || ${config[requirepass]} != +([[:print:]]) ]] ||
    printf 'env.BATON_REDIS_REQUIREPASS=%s\n' "${config[requirepass]}"
}

find_programs() {
  local server version name=${1##*/}
  name=${name%%-*}-cli
  server=$(command -v "$1") || fail "cannot find $1"
  version=$("$server" --version)
  [[ $version =~ v=([0-9]+) && ${BASH_REMATCH[1]} -ge 7 ]] || fail "version 7 or later is required, but $1 is: $version"
  BATON_REDIS_CLI=$(PATH=${server%/*}:$PATH command -v "$name") || fail "cannot find $name next to $server or in PATH"
  command -v timeout >/dev/null || fail 'cannot find the program "timeout"; install coreutils'
}

read_configuration() {
  local name without_ports=(--port 0)
  start_scratch 14 "${WITHOUT_ADDRESSES[@]}" "${WITHOUT_DATA_FILES[@]}"
  for name in INFO REPLICAOF CLIENT CONFIG BGSAVE SYNC; do
    ask_scratch COMMAND INFO "$name" || fail "cannot look up the command $name: $reply"
    [[ -n $reply ]] || fail "the recipe needs the command $name; restrict it with an ACL instead of rename-command"
  done
  for name in port tls-port dir requirepass; do
    read_configured "$name"
    config[$name]=$reply
  done
  stop_scratch

  # A server that was built without TLS rejects the option.
  [[ -z ${config[tls-port]} ]] || without_ports+=(--tls-port 0)
  start_scratch 14 "${without_ports[@]}" "${WITHOUT_DATA_FILES[@]}"
  read_configured bind
  config[bind]=$reply
  stop_scratch
}

# The member's address is not used here, because it can be that of a NAT or a proxy.
find_endpoint() {
  local host=${config[bind]%% *} setting=port
  case ${host#-} in
    '') fail 'the server needs a TCP address, but bind is ""' ;;
    '*' | 0.0.0.0) BATON_REDIS_HOST=127.0.0.1 ;;
    '::*' | ::) BATON_REDIS_HOST=::1 ;;
    *) BATON_REDIS_HOST=${host#-} ;;
  esac
  [[ " ${BATON_REDIS_CLI_OPTIONS:-} " != *' --tls '* ]] || setting=tls-port
  BATON_REDIS_PORT=${config[$setting]}
  [[ $BATON_REDIS_PORT =~ ^[1-9][0-9]*$ ]] ||
    fail "the server needs a TCP port, but $setting is \"$BATON_REDIS_PORT\"; --tls in BATON_REDIS_CLI_OPTIONS selects tls-port"
}

# Otherwise, the other actions would control a server that Baton does not supervise.
require_free_port() {
  if try_request PING || [[ $failure == @(password|busy) || $reply == *@(NOPERM|MASTERDOWN|DENIED|max number)* ]]; then
    fail "another server listens on $BATON_REDIS_HOST:$BATON_REDIS_PORT; stop it, and disable its system service"
  fi
  [[ $failure == stopped ]] || fail "cannot verify that the server's port is free: $error"
}
