#!/bin/bash
# Gives the PID of a command that has crashed to an unrelated process, kills the supervisor, and prints whether the
# unrelated process has survived the guard's cleanup. Must be PID 1 of a new PID namespace.
#
# Usage: pid-reuse.sh BATON run GROUP OPTION...
set -eu
(($$ == 1))

await() {
  until "$@"; do sleep 0.05; done
}
has_started() { (($(wc -l <pids) >= $1)); }
is_gone() { [[ ! -e /proc/$1 ]]; }
has_own_session() { [[ $(cut -d ' ' -f 6 "/proc/$1/stat") == "$1" ]]; }
no_jvm_is_left() { ! grep -qsx java /proc/[0-9]*/comm; }

: >pids
# shellcheck disable=SC2016 # The command expands it.
"$@" -- sh -c 'echo $$ >>pids; exec sleep 600' &
supervisor=$!
await has_started 1
old_pid=$(head -n 1 pids)
kill -KILL "$old_pid"
await has_started 2
await is_gone "$old_pid"

# A new thread of a JVM can take the PID first.
while true; do
  echo $((old_pid - 1)) >/proc/sys/kernel/ns_last_pid
  setsid sleep 600 &
  bystander=$!
  ((bystander != old_pid)) || break
  kill "$bystander"
  sleep 0.05
done
await has_own_session "$bystander"

kill -KILL "$supervisor"
await is_gone "$(tail -n 1 pids)"
await no_jvm_is_left
# The exit code tells which signal came first.
kill -USR1 "$bystander" 2>/dev/null || true
status=0
wait "$bystander" || status=$?
echo "the bystander ended by SIG$(kill -l "$status")"
