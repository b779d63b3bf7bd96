# shellcheck shell=bash disable=SC2154 # client.sh, settings.sh and lines.sh set the variables.
# The action "check". It validates the server's configuration, and tells the other actions how to connect.

declare -A config
provided=()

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
  read_lines
  find_command_names
  read_configuration
  [[ -w ${config[dir]} ]] || refuse_line dir "the data directory ${config[dir]} is not writable; run Baton as the user that owns it"
  find_endpoint
  require_free_port
  require_login
  require_reachable_address
  if [[ ${former_primary[1]:-} == [1-9]* ]]; then
    provide BATON_REDIS_FORMER_HOST "${former_primary[0]}"
    provide BATON_REDIS_FORMER_PORT "${former_primary[1]}"
    provide BATON_REDIS_FORMER_PLACE "${place[replicaof]}"
  fi
  rm -f "${config[dir]}/baton-password"

  # "restart" is not offered. A restarted server cannot prove that it has kept its data, so a primary would lose its lease.
  echo 'operations=detach reclone'
  printf 'env.%s\n' "BATON_REDIS_CLI=$BATON_REDIS_CLI" "BATON_REDIS_HOST=$BATON_REDIS_HOST" \
    "BATON_REDIS_PORT=$BATON_REDIS_PORT" "BATON_REDIS_DIR=${config[dir]}" "${provided[@]}"
  # The first probe reads a password that this output cannot represent.
  local LC_ALL=C
  [[ $uses_requirepass == no || ${config[requirepass]} != +([[:print:]]) ]] ||
    printf 'env.BATON_REDIS_REQUIREPASS=%s\n' "${config[requirepass]}"
}

# provide NAME VALUE: sets a variable for this action and all later ones.
provide() {
  printf -v "$1" %s "$2"
  provided+=("$1=$2")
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

find_command_names() {
  local name LC_ALL=C
  # The server and redis-cli send these commands themselves.
  for name in AUTH PING PSYNC REPLCONF SYNC; do
    [[ ! -v renamed[$name] ]] ||
      refuse_line "command $name" "replication needs the command $name under that name; restrict it with an ACL instead"
  done
  [[ -n ${renamed[REPLICAOF]-REPLICAOF} ]] || renamed[REPLICAOF]=${renamed[SLAVEOF]-SLAVEOF}
  for name in ACL BGSAVE CLIENT CONFIG INFO PUBSUB REPLICAOF; do
    if [[ ${renamed[$name]:-} == [!-]*([[:print:]]) ]]; then
      provide "BATON_REDIS_COMMAND_$name" "${renamed[$name]}"
    elif [[ -v renamed[$name] && $name != @(ACL|PUBSUB) ]]; then
      refuse_line "command $name" "the recipe needs the command $name; give it a name of letters and digits, or restrict it with an ACL"
    fi
  done
}

read_configuration() {
  # shellcheck disable=SC2034 # A scratch server cannot start in cluster mode, and its failure names this place.
  local name without_ports=(--port 0) cluster_place="${place[cluster-enabled]:-the configuration}: "
  start_scratch 8 "${WITHOUT_ADDRESSES[@]}" "${WITHOUT_DATA_FILES[@]}"
  for name in port dir requirepass protected-mode tls-{port,replication,ca-cert-{file,dir},{,client-}{cert-file,key-file{,-pass}}}; do
    read_configured "$name"
    config[$name]=$reply
  done
  stop_scratch

  # A server that was built without TLS rejects the option.
  [[ -z ${config[tls-port]} ]] || without_ports+=(--tls-port 0)
  start_scratch 8 "${without_ports[@]}" "${WITHOUT_DATA_FILES[@]}"
  read_configured bind
  config[bind]=$reply
  stop_scratch
}

# The member's address is not used here, because it can be that of a NAT or a proxy.
find_endpoint() {
  local addresses host setting=port
  read -ra addresses <<<"${config[bind]}"
  ((${#addresses[@]} > 0)) || refuse_line bind 'the server needs a TCP address'
  # An address with a "-" need not exist.
  for host in "${addresses[@]}" "${addresses[0]#-}"; do [[ $host == -* ]] || break; done
  case $host in
    '*' | 0.0.0.0) BATON_REDIS_HOST=127.0.0.1 ;;
    '::*' | ::) BATON_REDIS_HOST=::1 ;;
    *) BATON_REDIS_HOST=$host ;;
  esac

  # The recipe and the replicas connect to the same port of the primary.
  if [[ ${config[tls-replication]} == yes ]]; then
    setting=tls-port
    [[ " ${BATON_REDIS_CLI_OPTIONS:-} " == *' --tls '* ]] || use_server_certificates
  elif [[ ${config[tls-port]:-0} != 0 && (${config[port]} == 0 || " ${BATON_REDIS_CLI_OPTIONS:-} " == *' --tls '*) ]]; then
    refuse_line tls-port 'replicas cannot use this port without "tls-replication yes"'
  fi
  BATON_REDIS_PORT=${config[$setting]}
  [[ $BATON_REDIS_PORT != 0 ]] || refuse_line "${setting/tls-port/tls-replication}" "replication needs a $setting other than 0"
}

# The recipe presents the certificate with which the server itself connects to its primary.
use_server_certificates() {
  local pair file prefix=tls
  [[ -z ${config[tls-client-cert-file]} ]] || prefix=tls-client
  [[ -z ${config[$prefix-key-file-pass]} ]] ||
    refuse_line "$prefix-key-file-pass" 'redis-cli cannot read an encrypted key; set --tls and another key in BATON_REDIS_CLI_OPTIONS'
  for pair in "CERT=$prefix-cert-file" "KEY=$prefix-key-file" CACERT=tls-ca-cert-file CACERTDIR=tls-ca-cert-dir; do
    file=${config[${pair#*=}]}
    [[ -z $file || $file == /* ]] || file=${config[dir]}/$file
    provide "BATON_REDIS_TLS_${pair%=*}" "$file"
  done
  load_cli_options
}

# Otherwise, the other actions would control a server that Baton does not supervise.
require_free_port() {
  if try_request PING || [[ $failure == @(password|busy) || $reply == *@(NOPERM|MASTERDOWN|DENIED|max number)* ]]; then
    fail "another server listens on $BATON_REDIS_HOST:$BATON_REDIS_PORT; stop it, and disable its system service"
  fi
  [[ $failure == stopped ]] || fail "cannot verify that the server's port is free: $error"
}

# A server that admits only loopback connections, as Debian's does by default, needs a proxy at the member's address.
require_reachable_address() {
  local host=${BATON_ADDRESS:-} resolved refusal
  [[ -n $host ]] || return 0
  host=${host%:*} && host=${host//[][]/}
  resolved=$(timeout 3 getent ahosts "$host") || return 0
  if ! is_bound_to "$resolved"; then
    refusal=(bind "the server would not listen on the member's address $BATON_ADDRESS; add that address")
  elif [[ ${config[protected-mode]} == yes && $is_open == yes && $resolved != @(127.|::1\ )* ]]; then
    refusal=(protected-mode 'without a password, the server would reject the other members; set requirepass')
  else
    return 0
  fi
  BATON_REDIS_HOST=$host BATON_REDIS_PORT=${BATON_ADDRESS##*:} try_request PING || [[ $failure != stopped ]] ||
    refuse_line "${refusal[@]}"
}

# is_bound_to HOSTS_ENTRIES: any address other than loopback counts, because the member's can be that of a NAT.
is_bound_to() {
  local addresses address
  read -ra addresses <<<"${config[bind]}"
  for address in "${addresses[@]#-}"; do
    [[ $address == @(127.*|::1) && $'\n'$1 != *$'\n'"$address "* ]] || return 0
  done
  return 1
}

# Tries the recipe's credentials and requests on a scratch server that has the configured users. Sets $is_open to whether
# the default user has no password.
require_login() {
  local request words new_name user=${BATON_REDIS_USER:-default} setting option options=()
  for option in "${cli_options[@]}"; do [[ $option == --tls ]] || options+=("$option"); done
  [[ $uses_requirepass == no ]] || use_password "${config[requirepass]}"
  for setting in aclfile "user $user" requirepass; do [[ ! -v place[$setting] ]] || break; done
  launch_scratch 8 "${WITHOUT_ADDRESSES[@]}" "${WITHOUT_DATA_FILES[@]}"
  for request in 'INFO server' 'CONFIG GET port' "REPLICAOF ${NOBODY[*]}"; do
    read -ra words <<<"$request"
    new_name=BATON_REDIS_COMMAND_${words[0]}
    "$BATON_REDIS_CLI" "${options[@]}" -s "$scratch/socket" -e "${!new_name:-${words[0]}}" "${words[@]:1}" &>/dev/null ||
      refuse_line "$setting" "the user $user cannot log in and run ${words[0]}; set REDISCLI_AUTH and BATON_REDIS_USER for one who can"
  done
  is_open=no
  [[ $("$BATON_REDIS_CLI" -s "$scratch/socket" AUTH any 2>&1) != *'without any password'* ]] || is_open=yes
  stop_scratch
}
