# shellcheck shell=bash disable=SC2034,SC2154
# Finds and signals the server's processes. A PID counts only if it runs PostgreSQL in this data directory.

is_server_process() {
  local name
  [[ /proc/$1/cwd -ef $data ]] && read -r name 2>/dev/null <"/proc/$1/comm" && [[ $name == @(postgres|postmaster) ]]
}

# Sets postmaster, postmaster_status, local_host and local_port from postmaster.pid. Returns 1 if no server is running.
find_postmaster() {
  local lines=()
  mapfile -t lines 2>/dev/null <"$data/postmaster.pid" || true
  postmaster=${lines[0]:-0}
  local_port=${lines[3]:-}
  local_host=${lines[4]:-${lines[5]:-}}
  [[ $local_host != @(\*|0.0.0.0|::) ]] || local_host=localhost
  postmaster_status=${lines[7]:-starting}
  postmaster_status=${postmaster_status%% *}
  is_server_process "$postmaster"
}

accepts_connections() { find_postmaster && [[ $postmaster_status == ready ]]; }

# find_children [TYPE]: sets children to the PIDs of the server's child processes. Returns 1 if there are none.
find_children() {
  local process title
  children=()
  for process in /proc/[0-9]*; do
    is_server_process "${process#/proc/}" || continue
    read -r -d '' title 2>/dev/null <"$process/cmdline" || true
    [[ "${title:-} " != postgres*": "${1:+"$1 "}* ]] || children+=("${process#/proc/}")
  done
  ((${#children[@]} > 0))
}

# signal SIGNAL PID...: also resumes the processes, because a stopped process does not handle signals.
signal() {
  kill "-$1" "${@:2}" 2>/dev/null || true
  kill -CONT "${@:2}" 2>/dev/null || true
}

# terminate TYPE: asks the child processes of that type to exit.
terminate() {
  if find_children "$1"; then signal TERM "${children[@]}"; fi
}

# Reloads the configuration. This also ends a standby's wait for wal_retrieve_retry_interval.
reload() { kill -HUP "$postmaster"; }

# is_asleep PID: checks whether the process is waiting, and has handled every SIGHUP that was sent to it.
is_asleep() {
  local status
  status=$(<"/proc/$1/status")
  [[ $status == *$'State:\tS'* && ! $status =~ Pnd:.[0-9a-f]*[13579bdf]$'\n' ]]
}

# Removes what a killed postmaster leaves behind. Its children can still commit, and keep the shared memory in use. Its
# lock files prevent a start if another process has reused the PID.
clean_up_after_crash() {
  ! find_postmaster || fail "PostgreSQL is already running in $data with PID $postmaster; stop it first"
  while find_children; do
    signal KILL "${children[@]}"
    sleep 0.02
  done
  local socket_lock=$local_host/.s.PGSQL.$local_port.lock
  if file_is "$socket_lock" "$postmaster"; then rm -f "$socket_lock"; fi
  [[ ! -e $data/postmaster.pid ]] || rm "$data/postmaster.pid"
}
