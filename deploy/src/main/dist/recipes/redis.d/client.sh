# shellcheck shell=bash
# Sends requests with redis-cli, which reads the password from REDISCLI_AUTH. The action "check" provides BATON_REDIS_CLI,
# BATON_REDIS_HOST, BATON_REDIS_PORT, BATON_REDIS_TLS_* and, for each renamed command, BATON_REDIS_COMMAND_*.

request_timeout=3 # In seconds.
readonly INFO=(INFO server memory persistence stats replication keyspace)

declare -A info

# Sets $cli_options.
load_cli_options() {
  local option variable
  read -ra cli_options <<<"${BATON_REDIS_CLI_OPTIONS:-}"
  [[ -z ${BATON_REDIS_USER:-} ]] || cli_options+=(--user "$BATON_REDIS_USER")
  [[ -z ${BATON_REDIS_TLS_CERT:-} ]] || cli_options+=(--tls)
  for option in cert key cacert cacertdir; do
    variable=BATON_REDIS_TLS_${option^^}
    [[ -z ${!variable:-} ]] || cli_options+=("--$option" "${!variable}")
  done
}
load_cli_options

# fail TEXT: logs the text. The cluster gets it up to the first ": ", after which it may quote the server.
fail() {
  echo "$1" >&2
  echo "reason=${1%%: *}"
  exit 1
}

# try_request WORD...: sets $reply, and on failure also $failure, $cause and $error. By itself, redis-cli waits forever for a
# frozen server, and without -e, it exits with 0 after an error reply.
try_request() {
  local status=0 from_input=()
  if [[ $1 == -x ]]; then from_input=(-x) && shift; fi
  local new_name=BATON_REDIS_COMMAND_$1
  reply=$(LC_ALL=C exec timeout --foreground "$request_timeout" "$BATON_REDIS_CLI" "${cli_options[@]}" \
    -h "$BATON_REDIS_HOST" -p "$BATON_REDIS_PORT" -e --raw "${from_input[@]}" "${!new_name:-$1}" "${@:2}" 2>&1) || status=$?
  ((status != 0)) || return 0
  ((status != 124)) || reply="no response within $request_timeout s"
  classify_failure "$status"
  describe_failure
  error="$1 failed on $BATON_REDIS_HOST:$BATON_REDIS_PORT ($cause): ${reply//$'\n'/ }"
  [[ $reply != *NOAUTH* ]] || error+=" Set REDISCLI_AUTH, and BATON_REDIS_USER for an ACL user."
  return 1
}

# classify_failure EXIT_STATUS: sets $failure. All values except "stopped" and "silent" show that the server is alive.
# A server at maxclients closes the connection at once, so its error can be lost to a reset, a SIGPIPE or a TLS handshake.
classify_failure() {
  case $1:$reply in
    1:*'Connection refused'*) failure=stopped ;;
    1:*NOAUTH* | 1:*WRONGPASS*) failure=password ;;
    1:*BUSY* | 1:*LOADING*) failure=busy ;;
    1:*'max number of clients'* | 1:*'reset by peer'* | 1:*'closed the connection'*) failure=connection ;;
    141:* | 1:*'Broken pipe'* | 1:*SSL* | 1:*TLS*) failure=connection ;;
    1:*'Could not connect'*) failure=silent ;;
    1:*) failure=rejected ;;
    *) failure=silent ;;
  esac
}

# Sets $cause, which the cluster gets. Of the reply, it has at most the error code, such as NOPERM.
describe_failure() {
  case $failure in
    stopped) cause='connection refused' ;;
    silent) cause='no response' ;;
    password) cause='password rejected' ;;
    connection) cause='connection closed' ;;
    *)
      local code='^([[:upper:]]{3,12}) '
      cause='an error'
      [[ ! ${reply##*$'\n'} =~ $code ]] || cause=${BASH_REMATCH[1]}
      ;;
  esac
}

# Like try_request, but competes with the other clients for a free connection for about a second.
retry_request() {
  local attempts=0
  until try_request "$@"; do
    [[ $failure == connection ]] && ((++attempts < 20)) || return 1
    sleep 0.05
  done
}

request() {
  retry_request "$@" || fail "$error"
}

# read_setting NAME: sets $reply to the setting's current value.
read_setting() {
  request CONFIG GET "$1"
  parse_setting "$1"
}

parse_setting() {
  reply=${reply#*"$1"}
  reply=${reply#$'\n'}
}

# Fills $info from the reply to INFO.
parse_info() {
  local - line IFS=$'\r\n'
  set -f
  info=()
  for line in $reply; do
    [[ $line != ?*:* ]] || info[${line%%:*}]=${line#*:}
  done
  [[ -n ${info[run_id]:-} && -n ${info[role]:-} ]] ||
    fail "unexpected reply to INFO from $BATON_REDIS_HOST:$BATON_REDIS_PORT: ${reply%%$'\n'*}"
}

read_info() {
  request "${INFO[@]}"
  parse_info
}

# Like read_info, but first waits until the server has loaded its data.
await_loaded() {
  read_info
  while is_loading; do
    sleep 0.2
    read_info
  done
}

# Whether the last request has succeeded without the password. An ACL file, for example, makes a server ignore requirepass.
needs_no_password() { [[ $reply == *'AUTH failed'* ]]; }

is_primary() { [[ ${info[role]} == master ]]; }
is_loading() { [[ ${info[loading]} == 1 || ${info[async_loading]:-} == 1 ]]; }
has_backlog() { [[ ${info[repl_backlog_active]} == 1 ]]; }
has_data() { [[ " ${!info[*]}" == *\ db[0-9]* || ${info[number_of_functions]:-0} != 0 ]]; }
