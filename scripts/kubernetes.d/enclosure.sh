# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/kubernetes and machine.sh.
# Protects this machine from the cluster in $dir. An unconfined kubelet changes kernel settings such as kernel.panic, and
# takes over the top-level cgroups. The control plane and each node therefore get their own namespaces, new cgroups below
# the caller's, and a read-only /sys and /proc/sys (except for the settings of their own network).

has_cgroup_v2() { [[ -e /sys/fs/cgroup/cgroup.controllers ]]; }

# Prints "CONTROLLERS PATH" for this process in each hierarchy of cgroup v1.
v1_hierarchies() { sed -n 's/^[0-9]*:\([a-z_,]\+\):/\1 /p' /proc/self/cgroup; }

# Prints the directories in which new cgroups are created.
parent_cgroups() {
  if has_cgroup_v2; then echo "${TEST_CGROUP:-}"; else v1_hierarchies | sed 's,^,/sys/fs/cgroup/,; s, ,,'; fi
}

# With cgroup v2, the caller's own cgroup cannot give controllers to its children, because it contains processes.
check_cgroups() {
  local controller
  has_cgroup_v2 || return 0
  for controller in cpu cpuset memory pids; do
    grep -qsw "$controller" "${TEST_CGROUP:-}/cgroup.subtree_control" ||
      fail "with cgroup v2, set TEST_CGROUP to the directory of a cgroup whose cgroup.subtree_control has cpu, cpuset, memory and pids."
  done
}

# enclose NAME [OPTION...] COMMAND...: replaces this process by "unshare", which runs the command as PID 1.
enclose() {
  local parent group file
  for parent in $(parent_cgroups); do
    group=$parent/$1
    mkdir "$group"
    for file in cpuset.cpus cpuset.mems; do
      [[ ! -e $parent/$file ]] || cat "$parent/$file" >"$group/$file"
    done
    # The default of 1024 is the weight of one busy thread or session. Much more would starve other tests.
    [[ ! -e $group/cpu.shares ]] || echo 2048 >"$group/cpu.shares"
    echo $BASHPID >"$group/cgroup.procs"
  done
  set -- unshare --mount --pid --uts --ipc --kill-child --mount-proc "${@:2}"
  # shellcheck disable=SC2016 # The inner shell expands these.
  ! has_cgroup_v2 || set -- sh -ec 'mkdir "$0/init"; echo $$ >"$0/init/cgroup.procs"
    sed "s/[a-z_]\+/+&/g" "$0/cgroup.controllers" >"$0/cgroup.subtree_control"; exec "$@"' "$group" "$@"
  exec setsid unshare --cgroup "$@"
}

# seal NAME: completes the enclosure from the inside.
seal() {
  local controllers unified=false
  (($$ == 1)) || fail "$1 is not in its own namespaces."
  [[ -z $(ip -o link show up | sed '/ lo: /d') ]] || fail "$1 is connected to another network."
  ! has_cgroup_v2 || unified=true
  hostname "$1"
  ip link set lo up
  mount --bind /proc/sys/net /proc/sys/net
  mount --rbind /proc/sys /proc/sys
  mount -o remount,bind,ro /proc/sys
  umount -l /sys
  mount -t sysfs -o ro none /sys
  if $unified; then
    mount -t cgroup2 none /sys/fs/cgroup
    export TEST_CGROUP=/sys/fs/cgroup
  else
    mount -t tmpfs none /sys/fs/cgroup
    while read -r controllers _; do
      mkdir "/sys/fs/cgroup/$controllers"
      mount -t cgroup -o "$controllers" none "/sys/fs/cgroup/$controllers"
    done < <(v1_hierarchies)
  fi
  mkdir -p "$dir/$1"/{lib,log}
  mount -t tmpfs none /run
  mount --bind "$dir/$1/lib" /var/lib
  mount --bind "$dir/$1/log" /var/log
  echo 1 >/proc/sys/net/ipv4/ip_forward
  touch "$dir/$1/sealed"
}

# Replaces the resolver's configuration. The caller must have a mount namespace of its own.
use_cluster_dns() {
  local file
  # With systemd-resolved, the file is a link into /run, which is empty here.
  file=$(readlink -m /etc/resolv.conf)
  [[ -e $file || $file != /run/* ]] || install -D /dev/null "$file"
  mount --bind "$root/scripts/kubernetes.d/config/resolv.conf" "$file"
}

# remove_cgroups DIRECTORY...: fails while one of them contains a process.
remove_cgroups() {
  local group
  for group; do
    [[ ! -e $group ]] || find "$group" -depth -type d -delete 2>/dev/null || return
  done
}

# A cluster's processes end with a test that is killed, but its empty cgroups remain. Their name has their creation time.
remove_abandoned_cgroups() {
  local parent group other
  for parent in $(parent_cgroups); do
    for group in "$parent"/baton-kubernetes.*; do
      if grep -qsx 0 "$group/pids.current" && ((${group##*.} < $(now_millis) - 60000)); then
        for other in $(parent_cgroups); do remove_cgroups "$other/${group##*/}" || true; done
      fi
    done
  done
}
