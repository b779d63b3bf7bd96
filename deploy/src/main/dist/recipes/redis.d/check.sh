# shellcheck shell=bash disable=SC2154 # client.sh sets $reply.
# The action "check". It reads the server's command line and configuration once, and tells the other actions how to connect.

declare -A config=([port]=6379 [tls-port]=0 [bind]='*' [dir]=$PWD [requirepass]='' [cluster-enabled]=no)

check() {
  # Skip a wrapper such as numactl.
  while (($# > 0)) && [[ ${1##*/} != @(redis|valkey)-server* ]]; do shift; done
  (($# > 0)) || fail "the command must run redis-server or valkey-server"
  find_programs "$1"
  shift
  read_arguments "$@"

  [[ ${config[cluster-enabled],,} == no ]] || fail 'cluster mode has its own failover; set "cluster-enabled no"'
  [[ -d ${config[dir]} && -w ${config[dir]} ]] ||
    fail "the data directory ${config[dir]} is missing or not writable; run Baton as the user that owns it"
  [[ ${BATON_REDIS_KEEP_DATA:-yes} == @(yes|no) ]] ||
    fail "BATON_REDIS_KEEP_DATA must be yes or no, but is \"$BATON_REDIS_KEEP_DATA\""
  [[ -z ${BATON_REDIS_USER:-} || -n ${REDISCLI_AUTH:-} ]] || fail "BATON_REDIS_USER requires a password in REDISCLI_AUTH"
  find_endpoint
  require_free_port

  printf 'env.%s\n' "BATON_REDIS_CLI=$BATON_REDIS_CLI" "BATON_REDIS_HOST=$BATON_REDIS_HOST" \
    "BATON_REDIS_PORT=$BATON_REDIS_PORT" "BATON_REDIS_DIR=${config[dir]}"
  [[ -n ${REDISCLI_AUTH:-} || -z ${config[requirepass]} ]] || printf 'env.REDISCLI_AUTH=%s\n' "${config[requirepass]}"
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

read_arguments() {
  if (($# > 0)) && [[ $1 != -* ]]; then read_file "$1" 0; fi
  while (($# > 0)); do
    case $1 in
      -) fail "the configuration cannot come from standard input; use a file" ;;
      --sentinel) fail "Baton replaces Sentinel; remove --sentinel" ;;
      --*' '*) read_line "${1#--}" 0 ;;
      --?*) apply_setting "${1#--}" "${2:-}" 0 ;;
    esac
    shift
  done
}

# read_file FILE INCLUDE_DEPTH
read_file() {
  local line lines
  [[ -f $1 && -r $1 ]] || fail "cannot read the configuration file $1"
  (($2 < 16)) || fail "the configuration file $1 includes itself"
  mapfile -t lines <"$1"
  for line in "${lines[@]}"; do
    [[ -z $line || $line == '#'* ]] || read_line "$line" "$2"
  done
}

# read_line LINE INCLUDE_DEPTH: applies a setting's first value, which may be quoted.
read_line() {
  local name value double_quoted='^"(([^"\]|\\.)*)"' single_quoted="^'(([^']|\\\\')*)'"
  read -r name value <<<"${1%$'\r'}"
  if [[ $value =~ $double_quoted ]]; then
    printf -v value %b "${BASH_REMATCH[1]//'\"'/'"'}"
  elif [[ $value =~ $single_quoted ]]; then
    value=${BASH_REMATCH[1]//"\\'"/"'"}
  else
    value=${value%%[[:space:]]*}
  fi
  apply_setting "$name" "$value" "$2"
}

# apply_setting NAME VALUE INCLUDE_DEPTH
apply_setting() {
  local name=${1,,} path=$2 file
  # The server changes its working directory as soon as it reads "dir".
  [[ $path == /* ]] || path=${config[dir]}/$path
  case $name in
    include) while read -r file; do read_file "$file" $(($3 + 1)); done < <(compgen -G "$path" | sort) ;;
    dir) config[dir]=$path ;;
    port | tls-port | bind | requirepass | cluster-enabled) config[$name]=$2 ;;
    rename-command)
      [[ ${2^^} != @(INFO|REPLICAOF|CLIENT|CONFIG|BGSAVE|SYNC) ]] ||
        fail "the recipe needs the command $2; restrict it with an ACL instead of rename-command"
      ;;
  esac
}

# The member's address is not used here, because it can be that of a NAT or a proxy.
find_endpoint() {
  local host=${config[bind]%% *} setting=port
  case ${host#-} in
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
  if try_request PING || [[ $reply == *@(NOAUTH|NOPERM|LOADING|MASTERDOWN|DENIED)* ]]; then
    fail "another server listens on $BATON_REDIS_HOST:$BATON_REDIS_PORT; stop it, and disable its system service"
  fi
  [[ $reply == *'Connection refused'* ]] || fail "cannot verify that the server's port is free: $error"
}
