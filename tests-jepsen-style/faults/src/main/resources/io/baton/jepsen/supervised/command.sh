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
# Reading this FIFO blocks until the harness closes it, so that a process that Baton loses does not outlive the trial.
exec 8<lifeline

record_start() {
  echo "$started $BATON_MEMBER $BATON_EPOCH $1 $state" >>starts
}

case $2 in
  PLAIN)
    record_start $$
    exec cat <&8
    ;;
  LEAVES_DAEMON)
    (setsid env -i cat <&8 &)
    record_start $$
    exec cat <&8
    ;;
  DAEMONIZES)
    setsid env -i bash -c 'cat <&8 & exec cat <&8' &
    record_start $!
    ;;
  STOPS_SLOWLY)
    trap 'sleep "$3"; echo "$EPOCHREALTIME" >>"stopped-$BATON_MEMBER"; exit 0' TERM
    cat <&8 &
    record_start $$
    wait
    ;;
esac
