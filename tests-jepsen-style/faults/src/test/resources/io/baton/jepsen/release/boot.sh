#!/usr/bin/env bash
# boot.sh SYSTEM CGROUP: runs as PID 1 of a new machine, and executes systemd. The root file system is an overlay on
# SYSTEM, whose writes go to the working directory. The base name of that directory becomes the host name.
set -euo pipefail
(($$ == 1)) || { echo "boot.sh: this script must be a test machine's init process." >&2 && exit 2; }

name=${PWD##*/}
mkdir -p written work root "$2"
echo 0 >"$2/cgroup.procs"
mount -t overlay overlay -o "lowerdir=$1,upperdir=written,workdir=work" root
cd root
echo "$name" | tee etc/hostname >/proc/sys/kernel/hostname
printf '%s\n' "127.0.0.1 localhost" "127.0.1.1 $name" >etc/hosts
: >etc/resolv.conf
# Disable systemd's timers, whose maintenance jobs would take CPU time from the cluster.
ln -sf /dev/null etc/systemd/system/timers.target

# Prevent the machine from changing the host's kernel settings, control groups and devices.
mount -t proc proc proc
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
unshare --cgroup mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
cp -a /dev/{null,zero,full,random,urandom,tty} dev/
mkdir dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx

pivot_root . mnt
umount --lazy /mnt
exec env -i container=other /usr/bin/unshare --cgroup /usr/bin/setpriv \
  --bounding-set=-sys_module,-sys_time,-sys_boot,-sys_rawio,-syslog /lib/systemd/systemd --unit=basic.target
