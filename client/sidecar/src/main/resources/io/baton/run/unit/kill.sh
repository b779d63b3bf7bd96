# shellcheck shell=sh disable=SC2154
# Kills the units of a group, and returns when they are inactive and no process is left. systemd runs this script when
# the lease service ends, and so does the guard. The supervisor prepends $lease, $cgroup, $mark and $units.

# The first two steps need no new process, so they are prompt even on an overloaded machine.
kill_all() {
  [ ! -d "$lease" ] || true >"$lease/gate"
  [ ! -d "$cgroup" ] || echo 1 >"$cgroup/cgroup.kill"
  marked=$(grep -lsx "$mark" /proc/[0-9]*/timerslack_ns)
  for file in $marked; do
    process=${file%/*}
    kill -KILL "${process#/proc/}"
  done
  rm -rf "$lease"
} 2>/dev/null

kill_all
# shellcheck disable=SC2086
systemctl --no-ask-password stop -- $units &
stopping=$!
# Until the units are inactive, systemd may start their next commands, such as ExecStop=.
while kill -0 $stopping 2>/dev/null || [ -n "$marked" ] || grep -qs 'populated 1' "$cgroup/cgroup.events"; do
  sleep 0.1
  kill_all
done
exit 0
