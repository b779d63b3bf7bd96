#!/usr/bin/env bash
# Runs a Docker engine with the socket DIRECTORY/docker.sock until standard input ends. Usage: docker.sh DIRECTORY
# The engine is enclosed like a node of scripts/kubernetes. It shares only the network of the test's sandbox, which has
# no route out, so that the test reaches published ports.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"
# shellcheck source-path=SCRIPTDIR source=../kubernetes.d/enclosure.sh
source "$root/scripts/kubernetes.d/enclosure.sh"

dir=$1

if (($$ == 1)); then
  seal engine
  # The engine reads its settings from the first directory, and writes to both.
  mount -t tmpfs none /etc/docker
  mount -t tmpfs none /opt
  dockerd --host "unix://$dir/docker.sock" --data-root /var/lib/docker --exec-opt native.cgroupdriver=cgroupfs --dns 127.0.0.1 &
  # The end of PID 1 ends every container and mount.
  read -r _ || exit 0
else
  [[ -n ${TEST_SANDBOX:-} ]] || fail "the engine changes the firewall, so it runs only in scripts/prove.d/sandbox.sh."
  check_cgroups
  cgroup=baton-docker.$(now_millis)
  trap 'for parent in $(parent_cgroups); do remove_cgroups "$parent/$cgroup"; done' EXIT
  (enclose "$cgroup" env -i PATH=/usr/sbin:/usr/bin "$0" "$dir")
fi
