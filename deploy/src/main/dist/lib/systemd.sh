# shellcheck shell=sh
# The steps that the shipped units run around their main process, as "baton --systemd STEP".

# Lets the unit's User= read the credentials that root has installed. This runs as root.
# The files are shared in place, because a copy, such as that of LoadCredential=, would miss renewals. The directory
# remains root's, so that the user cannot redirect the next renewal with a symbolic link.
share_credentials() {
  [ "${USER:-root}" != root ] || return 0
  case ${BATON_CREDENTIALS:-} in /*) ;; *) return 0 ;; esac
  # Leave the files alone that an administrator has given to another user or group.
  find "$BATON_CREDENTIALS/" -maxdepth 0 -user root -group root ! -perm -o=x -exec chmod o+x {} +
  find "$BATON_CREDENTIALS/" -maxdepth 1 -type f -user root -group root ! -perm -o=r \
    \( -name ca.crt -o -name tls.crt -o -name tls.key -o -name token -o -name endpoints \) -exec chown -h -v "$USER" {} +
}

# If the supervisor has died, systemd is about to kill the unit's other processes. Waits until the guard has killed the
# command, run --on-passive (10 s at most), written the proof of death, and reported the crash.
await_guard() {
  [ -z "${MAINPID:-}" ] || return 0
  [ "${EXIT_CODE:-exited}" = exited ] || echo "baton: the supervisor was killed by SIG${EXIT_STATUS:-}" >&2
  own_cgroups=$(cat /proc/self/cgroup)
  polls=0
  # The brackets keep the pattern from matching grep's own command line.
  # shellcheck disable=SC2013
  for command_line in $(grep -ls 'io[.]baton[.]run[.]guard[.]GuardMain' /proc/[0-9]*/cmdline); do
    [ "$(cat "${command_line%/*}/cgroup" 2>/dev/null)" = "$own_cgroups" ] || continue
    while [ $polls -lt 120 ] && grep -qs GuardMain "$command_line"; do
      sleep 0.1
      polls=$((polls + 1))
    done
  done
}
