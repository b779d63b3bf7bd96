# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/installation and lib.sh.
# Manages test machines, each with a fresh Debian and systemd. "desk" is the operator's workstation, at 10.0.0.9, and n1
# to n3 are at 10.0.0.1 to 10.0.0.3. Their bridge is in desk's network namespace, so the host's network is not changed,
# and the bridge disappears with the machines.

# shellcheck disable=SC2034 # Used by the checks.
nodes=(n1 n2 n3)

# Creates the root file systems $roots/bare and $roots/java, with the host's Debian release and apt mirror.
create_roots() {
  local suite mirror log=$scratch/roots.log
  [[ ! -e $roots/made ]] || return 0
  [[ -z $(ls -A "$roots" 2>/dev/null) ]] || fail "$roots must be empty or contain complete root file systems."
  echo "Creating root file systems with debootstrap ..."
  suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  if ! command -v debootstrap >/dev/null || ! command -v ip >/dev/null || [[ -z $(mirror_of "$suite") ]]; then
    { apt-get -q update && apt_get install debootstrap iproute2; } >"$log" 2>&1 || fail "apt-get failed: $(tail -n 5 "$log")"
  fi
  mirror=$(mirror_of "$suite")
  [[ -n $mirror ]] || fail "apt has no mirror configured for Debian $suite."
  mkdir -p "$roots"
  # Use a mount namespace, so that no mounts are left behind.
  # shellcheck disable=SC2016 # The inner shell expands these.
  unshare --mount bash -ec '
    debootstrap --variant=minbase --include=systemd,umoci,man-db,bash-completion "$2" "$1/bare" "$3"
    cp -a "$1/bare" "$1/java"
    mount -t proc proc "$1/java/proc"
    DEBIAN_FRONTEND=noninteractive chroot "$1/java" apt-get -q -y --no-install-recommends satisfy "$4"
    chroot "$1/java" apt-get clean' - "$roots" "$suite" "$mirror" \
    "$(sed -n 's/^Depends: //p' "$root/deploy/debian/control")" >"$log" 2>&1 ||
    fail "could not create the root file systems: $(tail -n 5 "$log")"
  touch "$roots/made"
}

apt_get() { DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends "$@"; }

mirror_of() {
  # shellcheck disable=SC2016 # apt expands this variable.
  apt-get indextargets --format '$(REPO_URI)' "Origin: Debian" "Codename: $1" | sed -n 1p
}

# Prints the parent cgroup of all machines, which is a child of this script's cgroup.
control_group() {
  local mounted
  mounted=$(findmnt -n -t cgroup2 -o TARGET | sed -n 1p)
  [[ -n $mounted ]] || fail "systemd requires cgroup v2, which is not mounted."
  echo "$mounted$(sed -n 's/^0:://p' /proc/$$/cgroup)/${scratch##*/}"
}

# init_of MACHINE: prints the host PID of the machine's systemd.
init_of() {
  local pid
  pid=$(pid_of "$1") && pid=$(cat "/proc/$pid/task/$pid/children") && [[ -n $pid ]] && echo "${pid% }"
}

is_booted() {
  is_alive "$1" || fail "$1 failed to boot."
  [[ $(cat "/proc/$(init_of "$1")/comm") == systemd ]] && on "$1" 'systemctl is-active --quiet basic.target'
} 2>/dev/null

# ip_on MACHINE ARGUMENT...
ip_on() { nsenter -t "$(init_of "$1")" --net ip "${@:2}"; }

# power_on MACHINE SYSTEM: boots a machine. Boot desk first, because it has the bridge.
power_on() {
  local group address=10.0.0.${1#n}
  group=$(control_group)/$1
  mkdir -p "$group"
  echo "$1" >>"$dir/machines"
  # shellcheck disable=SC2016 # The inner shell expands these.
  start "$1" sh -c 'echo $$ >"$0/cgroup.procs" && exec "$@"' "$group" \
    unshare --mount --uts --ipc --net --cgroup --pid --kill-child "$root/scripts/installation.d/boot" "$dir/$1" "$roots/$2"
  await "$step_timeout" "$1 to boot" is_booted "$1"
  if [[ $1 == desk ]]; then
    address=10.0.0.9
    ip_on desk link add eth0 type bridge
  else
    ip_on desk link add "$1" up master eth0 type veth peer name eth0 netns "$(init_of "$1")"
  fi
  ip_on "$1" address add "$address/24" dev eth0
  ip_on "$1" link set eth0 up
  ip_on "$1" link set lo up
}

# power_off MACHINE: kills the machine, like a power failure.
power_off() {
  local init
  if init=$(init_of "$1"); then kill -KILL "$init"; fi
  await "$step_timeout" "$1 to power off" is_gone "$1"
}

power_off_all() {
  local machine
  [[ -e $dir/machines ]] || return 0
  while read -r machine; do power_off "$machine"; done <"$dir/machines"
  find "$(control_group)" -depth -type d -delete
}

# on MACHINE COMMANDS: runs shell commands as root in /root, with the variables that the manual's commands have exported.
on() {
  nsenter -t "$(init_of "$1")" --mount --uts --ipc --net --pid env -i HOME=/root LANG=C.UTF-8 \
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
    bash -euo pipefail -c "cd; [ ! -e exported ] || . ./exported; $2"
}

# run_doc_block MACHINE PAGE HEADING [NUMBER]: runs a code block from the manual verbatim.
run_doc_block() {
  local commands
  commands=$(doc_block "${@:2}")
  printf '%s\n' "--- on $1:" "$commands" >>"$dir/typed.log"
  on "$1" "$commands" >>"$dir/typed.log" 2>&1 || fail "code block ${4:-1} under \"$3\" in docs/$2.md failed on $1."
  [[ $commands != *export\ * ]] || grep '^export ' <<<"$commands" | on "$1" 'cat >>exported'
}

# copy_to MACHINE FILE: copies a package to /root, and removes any other Baton packages there.
copy_to() { on "$1" "rm -f baton[-_]*.{deb,tar,tar.gz}; cat >'${2##*/}'" <"$2"; }

# copy_from_desk DIRECTORY MACHINE: copies a directory from desk to the machine.
copy_from_desk() { on desk "tar -c $1" | on "$2" 'tar -x'; }

# Prints the end of each log and journal, to diagnose a failed check.
print_log_tails() {
  local machine
  tail -n 20 "$dir"/*.log 2>/dev/null || true
  [[ -e $dir/machines ]] || return 0
  while read -r machine; do
    echo "==> journal of $machine <=="
    ! is_alive "$machine" || on "$machine" "journalctl -q --no-pager -u 'baton-*'" </dev/null |
      grep -v event=GROUP_CREATED | tail -n 60 || true
  done <"$dir/machines"
}
