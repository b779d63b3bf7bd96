#!/usr/bin/env bash
# The service of a drill. Appends its host, its epoch and the kernel's uptime to a shared file every 20 ms.
set -eu
exec 3<> <(:)
while :; do
  read -r uptime _ </proc/uptime
  echo "$HOSTNAME ${BATON_EPOCH:?} $uptime" >>"$1"
  read -r -t 0.02 -u 3 || true
done
