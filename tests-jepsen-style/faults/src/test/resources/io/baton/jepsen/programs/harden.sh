#!/usr/bin/env bash
# Applies the mount options and restrictions of a common hardening baseline to a running guest.
set -euo pipefail
[[ -e /etc/systemd/system/test-shell.service ]] || { echo "harden.sh: this script must run in a guest." >&2 && exit 2; }

for directory in /var /home; do mount --bind -o nosuid,nodev $directory $directory; done
for directory in /tmp /var/tmp /var/log; do mount --bind -o noexec,nosuid,nodev $directory $directory; done
mount -o remount,noexec,nosuid,nodev /dev/shm
mount -o remount,hidepid=2 /proc

# The guest's kernel may be built without Yama or user namespaces.
sysctl -q -e -w kernel.yama.ptrace_scope=3 user.max_user_namespaces=0 fs.suid_dumpable=0
mkdir -p /etc/systemd/system/baton-.service.d
printf '%s\n' '[Service]' UMask=0027 LimitCORE=0 >/etc/systemd/system/baton-.service.d/baseline.conf
