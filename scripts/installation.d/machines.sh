# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/installation and lib.sh set.
# Machines with a fresh Debian and its systemd: the desk at 10.0.0.9, and n1 to n3 at 10.0.0.1 to 10.0.0.3. The bridge
# between them is in the desk's namespace, so nothing of their network is on the host, and all of it ends with them.

# shellcheck disable=SC2034 # For the checks.
nodes=(n1 n2 n3)

# Makes $roots/bare and $roots/java, of the Debian and from the mirror that this machine's apt has.
make_roots() {
  local suite mirror log=$scratch/roots.log
  [[ ! -e $roots/made ]] || return 0
  [[ -z $(ls -A "$roots" 2>/dev/null) ]] || fail "$roots is neither empty nor complete."
  echo "Making fresh systems by debootstrap ..."
  suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  if ! command -v debootstrap >/dev/null || ! command -v ip >/dev/null || [[ -z $(mirror_of "$suite") ]]; then
    { apt-get -q update && apt_get install debootstrap iproute2; } >"$log" 2>&1 || fail "apt-get fails: $(tail -n 5 "$log")"
  fi
  mirror=$(mirror_of "$suite")
  [[ -n $mirror ]] || fail "this machine's apt knows no mirror of Debian $suite."
  mkdir -p "$roots"
  # What is mounted meanwhile ends with the namespace.
  # shellcheck disable=SC2016 # They are the inner shell's arguments.
  unshare --mount bash -ec '
    debootstrap --variant=minbase --include=systemd,umoci,man-db,bash-completion "$2" "$1/bare" "$3"
    cp -a "$1/bare" "$1/java"
    mount -t proc proc "$1/java/proc"
    DEBIAN_FRONTEND=noninteractive chroot "$1/java" apt-get -q -y --no-install-recommends satisfy "$4"
    chroot "$1/java" apt-get clean' - "$roots" "$suite" "$mirror" \
    "$(sed -n 's/^Depends: //p' "$root/deploy/debian/control")" >"$log" 2>&1 ||
    fail "no system could be made: $(tail -n 5 "$log")"
  touch "$roots/made"
}

apt_get() { DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends "$@"; }

mirror_of() {
  # shellcheck disable=SC2016 # The variable is apt's.
  apt-get indextargets --format '$(REPO_URI)' "Origin: Debian" "Codename: $1" | sed -n 1p
}

# The control group below this script's in which the machines' systemds make theirs.
control_group() {
  local mounted
  mounted=$(findmnt -n -t cgroup2 -o TARGET | sed -n 1p)
  [[ -n $mounted ]] || fail "systemd needs control groups of version 2, and none are mounted."
  echo "$mounted$(sed -n 's/^0:://p' /proc/$$/cgroup)/${scratch##*/}"
}

# init_of MACHINE: its systemd, by the host's number.
init_of() {
  local pid
  pid=$(pid_of "$1") && pid=$(cat "/proc/$pid/task/$pid/children") && [[ -n $pid ]] && echo "${pid% }"
}

is_booted() {
  is_alive "$1" || fail "$1 does not boot."
  [[ $(cat "/proc/$(init_of "$1")/comm") == systemd ]] && on "$1" 'systemctl is-active --quiet basic.target'
} 2>/dev/null

# ip_on MACHINE ARGUMENT...
ip_on() { nsenter -t "$(init_of "$1")" --net ip "${@:2}"; }

# switch_on MACHINE SYSTEM: the desk first.
switch_on() {
  local group address=10.0.0.${1#n}
  group=$(control_group)/$1
  mkdir -p "$group"
  echo "$1" >>"$dir/machines"
  # shellcheck disable=SC2016 # They are the inner shell's arguments.
  start "$1" sh -c 'echo $$ >"$0/cgroup.procs" && exec "$@"' "$group" \
    unshare --mount --uts --ipc --net --cgroup --pid --kill-child "$root/scripts/installation.d/boot" "$dir/$1" "$roots/$2"
  await "$patience" "$1 to boot" is_booted "$1"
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

# switch_off MACHINE: as a power cut does.
switch_off() {
  local init
  if init=$(init_of "$1"); then kill -KILL "$init"; fi
  await "$patience" "$1 to be off" is_gone "$1"
}

switch_all_off() {
  local machine
  [[ -e $dir/machines ]] || return 0
  while read -r machine; do switch_off "$machine"; done <"$dir/machines"
  find "$(control_group)" -depth -type d -delete
}

# on MACHINE COMMANDS: as root, in root's home. At the desk, what the page has exported is set.
on() {
  nsenter -t "$(init_of "$1")" --mount --uts --ipc --net --pid env -i HOME=/root LANG=C.UTF-8 \
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
    bash -euo pipefail -c "cd; [ ! -e exported ] || . ./exported; $2"
}

# type_in MACHINE PAGE HEADING [NUMBER]: a block of the manual, word for word.
type_in() {
  local commands
  commands=$(block "${@:2}")
  printf '%s\n' "--- on $1:" "$commands" >>"$dir/typed.log"
  on "$1" "$commands" >>"$dir/typed.log" 2>&1 || fail "$1 fails at block ${4:-1} below \"$3\" of docs/$2.md."
  [[ $commands != *export\ * ]] || grep '^export ' <<<"$commands" | on "$1" 'cat >>exported'
}

# copy_to MACHINE FILE: into root's home, in place of other packages.
copy_to() { on "$1" "rm -f baton[-_]*.{deb,tar,tar.gz}; cat >'${2##*/}'" <"$2"; }

# carry DIRECTORY MACHINE: from the desk.
carry() { on desk "tar -c $1" | on "$2" 'tar -x'; }

# Of a check that has failed.
last_words() {
  local machine
  tail -n 20 "$dir"/*.log 2>/dev/null || true
  [[ -e $dir/machines ]] || return 0
  while read -r machine; do
    echo "==> the journal of $machine <=="
    ! is_alive "$machine" || on "$machine" "journalctl -q --no-pager -u 'baton-*'" </dev/null |
      grep -v event=GROUP_CREATED | tail -n 60 || true
  done <"$dir/machines"
}
