# shellcheck shell=bash disable=SC2034,SC2154
# Messages, SQL, and conversions. The functions that the probe uses return values in variables, which avoids forks.

log() { echo "$*" >&2; }

fail() {
  log "$@"
  exit 1
}

# Sets now_millis from a monotonic clock.
read_clock() {
  local uptime
  read -r uptime _ </proc/uptime
  now_millis=$((10#${uptime/./} * 10))
}

# write_file FILE LINE...: replaces the file atomically.
write_file() {
  printf '%s\n' "${@:2}" >"$1.tmp"
  mv -f "$1.tmp" "$1"
}

# file_is FILE LINE: checks whether the file exists and starts with the line.
file_is() {
  local line
  [[ -e $1 ]] && read -r line <"$1" && [[ $line == "$2" ]]
}

psql_options=(--no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1)

# try_sql SQL: queries the local server, which find_postmaster has found. Sets result to the rows or to the error.
try_sql() {
  result=$(PGOPTIONS+=' -c client_min_messages=error' \
    exec "$bin/psql" "${psql_options[@]}" -h "$local_host" -p "$local_port" -c "$1" 2>&1)
}

sql() { try_sql "$1" || fail "cannot query PostgreSQL: ${result//$'\n'/ }"; }

# Sets the array control to the fields of pg_controldata.
read_control() {
  local output key value
  declare -gA control=()
  output=$("$bin/pg_controldata" -D "$data") || fail "cannot read $data/global/pg_control"
  while IFS=: read -r key value; do
    [[ -z $key ]] || read -r "control[${key//\'/}]" <<<"$value"
  done <<<"$output"
}

# lsn_offset LSN: prints a WAL location such as 0/3000060 as a number.
lsn_offset() { echo $(((16#${1%/*} << 32) + 16#${1#*/})); }

# slot_of MEMBER: sets slot to the name of the member's replication slot, which is also its application_name. Such a name
# has at most 63 characters from a-z, 0-9 and "_", so a hash (FNV-1a) keeps IDs such as db-1 and DB.1 apart.
slot_of() {
  local readable=${1,,} hash=2166136261 code i
  slot=baton_$1
  [[ $1 == *[^a-z0-9]* || ${#1} -gt 48 ]] || return 0
  for ((i = 0; i < ${#1}; i++)); do
    printf -v code %d "'${1:i:1}"
    hash=$(((hash ^ code) * 16777619 & 0xffffffff))
  done
  printf -v slot 'baton_%.48s_%08x' "${readable//[^a-z0-9]/_}" "$hash"
}

# slots_of MEMBERS: sets slots to the comma-separated slot names of the space-separated members.
slots_of() {
  local members member slot
  read -r -a members <<<"$1"
  slots=
  for member in "${members[@]}"; do
    slot_of "$member"
    slots+=${slots:+,}$slot
  done
}
