#!/usr/bin/env bash
# The first process of a drill's machine. It runs in new mount, PID and UTS namespaces, in the directory that serves as
# the machine's disk, and reaps orphans. Usage: boot.sh HOST_NAME HOSTS_FILE
set -euo pipefail
(($$ == 1))

hostname "$1"
mount -t tmpfs run /run
mkdir -p /run/etc/{baton,default} /run/work etc/default var/lib/baton var/tmp enabled
cp "$2" /run/etc/hosts
mount -t overlay etc -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
for directory in etc/baton etc/default var/lib var/tmp; do
  mount --bind "$directory" "/$directory"
done
touch /run/booted
sleep infinity &
wait
