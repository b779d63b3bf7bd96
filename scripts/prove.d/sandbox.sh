#!/usr/bin/env bash
# Runs a command as root of private network, mount, PID and IPC namespaces. The command cannot reach any other network,
# and the kernel kills whatever it leaves running. Exits with the command's exit code.
set -euo pipefail

if [[ $1 != --init ]]; then
  options=(--net --mount --ipc --pid --kill-child --mount-proc)
  ((EUID == 0)) || options+=(--user --map-root-user)
  PATH=$PATH:/usr/sbin:/sbin exec unshare "${options[@]}" "$BASH" "$0" --init "$@"
fi

# This shell is PID 1, and reaps orphans.
shift
mount -t tmpfs sandbox /run
# JVMs name these files by PID, so two sandboxes must not share the directory.
mkdir -p /tmp/hsperfdata_root
mount -t tmpfs sandbox /tmp/hsperfdata_root
ip link set lo up
trap 'exit 130' INT
# The kernel cannot kill a process that waits for a frozen file system (see FreezableDisk).
trap '! mountpoint -q /run/freezable || fsfreeze --unfreeze /run/freezable || true' EXIT
TEST_SANDBOX=1 "$@"
exit
