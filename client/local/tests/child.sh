#!/usr/bin/env bash
# A subprocess of the test programs that does guarded work until it is killed. Its argument is the line to record.
while :; do
  echo "$1" >>"$WORK_LOG"
  sleep 0.1
done
