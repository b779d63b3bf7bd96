#!/bin/bash
# An idle service that records each of its starts, and whether a process of another instance was still alive then.
# Every process of an instance inherits a file lock, which the kernel releases when the last of them has exited.
#
# Usage: command.sh DIRECTORY SHAPE STOP_SECONDS
started=$EPOCHREALTIME
cd "$1" || exit 1
exec 9>>lock
state=alone
flock --nonblock 9 || state=overlap

record_start() {
  echo "$started $BATON_MEMBER $BATON_EPOCH $1 $state" >>starts
}

case $2 in
  PLAIN)
    record_start $$
    exec sleep infinity
    ;;
  LEAVES_DAEMON)
    (setsid env -i sleep infinity &)
    record_start $$
    exec sleep infinity
    ;;
  DAEMONIZES)
    setsid env -i bash -c 'sleep infinity & exec sleep infinity' &
    record_start $!
    ;;
  STOPS_SLOWLY)
    trap 'sleep "$3"; echo "$EPOCHREALTIME" >>"stopped-$BATON_MEMBER"; exit 0' TERM
    sleep infinity &
    record_start $$
    wait
    ;;
esac
