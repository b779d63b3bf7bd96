# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/installation and lib.sh set.
# shellcheck disable=SC2016 # Commands for another machine's shell.
# The three ways to install, by docs/operations/deployment.md. What its sentences say to copy and to write is done here.

# install_by WAY MACHINE FILE
install_by() {
  copy_to "$2" "$3"
  case $1 in
    deb) type_in "$2" operations/deployment "Debian package" ;;
    archive)
      type_in "$2" operations/deployment "Tar archive"
      type_in "$2" operations/deployment "Tar archive" 2
      ;;
    image) type_in "$2" operations/deployment "Container image" ;;
  esac
}

is_serving() { on desk "$(declare -f http_ok | sed "s/127\.0\.0\.1/10.0.0.${1#n}/"); http_ok 7001 /ready"; }

# ask FILTER ARGUMENT...: what jq makes of the command's answer at the desk.
ask() { on desk "baton ${*:2} -o json=v2 --timeout 1m" | jq -r "$1"; }

start_coordinators() {
  local node
  type_in desk operations/deployment "Bootstrapping a cluster"
  for node in "${nodes[@]}"; do
    carry "coordinator-$node" "$node"
    type_in "$node" operations/deployment "Bootstrapping a cluster" 2
    block operations/deployment "Bootstrapping a cluster" 3 | on "$node" 'cat >/etc/baton/baton.yaml'
    type_in "$node" operations/deployment "Bootstrapping a cluster" 4
  done
  type_in desk operations/deployment "Bootstrapping a cluster" 5
  for node in "${nodes[@]}"; do
    await "$patience" "$node to be ready" is_serving "$node"
    [[ $(on "$node" 'stat -c %U "/proc/$(systemctl show -P MainPID baton-server)"') == baton ]] ||
      fail "the coordinator of $node is not the user baton's."
  done
  [[ $(ask '[.[] | select(.voter) | .id] | sort | join(" ")' coordinator list) == "${nodes[*]}" ]] ||
    fail "the three are not the cluster's voters."
}

# starts_on MACHINE: the epochs under which the service was started there.
starts_on() { on "$1" 'journalctl -q -o cat -u baton-run@jobs' | sed -n 's/^scheduler under epoch //p'; }

has_started_on() { [[ -n $(starts_on "$1") ]]; }

is_standing_by() { [[ $(ask ".[] | select(.id == \"$1\") | .readiness" members jobs) == READY ]]; }

# start_service [ROOT]: active on n1, and standing by on n2. ROOT is where the units see their files.
start_service() {
  local node
  type_in desk operations/deployment "Running a service under systemd"
  for node in n1 n2; do
    printf '%s\n' '#!/bin/sh' 'echo "scheduler under epoch $BATON_EPOCH"' 'exec sleep infinity' |
      on "$node" "cat >${1:-}/usr/bin/my-scheduler; chmod +x ${1:-}/usr/bin/my-scheduler"
    carry jobs "$node"
    type_in "$node" operations/deployment "Running a service under systemd" 2
    await "$patience" "the service to run on n1" has_started_on n1
  done
  await "$patience" "n2 to stand by" is_standing_by n2
  ! has_started_on n2 || fail "the service runs on n2, too."
}

# run_cluster [ROOT]
run_cluster() {
  local first second
  start_coordinators
  ok "three coordinators have founded the cluster, under systemd"
  start_service "$@"
  first=$(starts_on n1 | tail -n 1)
  switch_off n1
  await "$patience" "the service to run on n2" has_started_on n2
  second=$(starts_on n2 | tail -n 1)
  ((second > first)) || fail "epoch $second follows $first."
  ok "n1 was switched off, and the service went to n2"
}

# requires_manual: at the desk, each verb has a page that man shows without a warning, and the shell completes.
requires_manual() {
  on desk '
    verbs=$(baton --help | sed -n "/^Subcommands:/,/^$/s/^  \([a-z][a-z-]*\) .*/\1/p")
    [ -n "$verbs" ]
    for verb in $verbs group-create; do
      MANWIDTH=100 man --warnings "baton-$verb" >page 2>warnings
      grep -q "baton-$verb - " page
      ! grep . warnings || exit 1
    done
    set +eu
    . /usr/share/bash-completion/bash_completion
    __load_completion baton
    COMP_LINE="baton switchover --rea" COMP_WORDS=(baton switchover --rea) COMP_CWORD=2
    "$(complete -p baton | sed "s/.* -F \([^ ]*\) .*/\1/")" 2>/dev/null
    [[ ${COMPREPLY[*]} == --reason ]]' || fail "a man page or the completion does not work."
  ok "man shows every verb, and bash completes"
}

# requires_contents MACHINE PROGRAM DOCUMENTS: the SBOM has each jar there with its hash, and the licences name each.
requires_contents() {
  local jars
  jars=$(on "$1" "cd $2; find lib -name '*.jar' -exec sha256sum {} +" | sort)
  diff - <(on "$1" "cat $3/sbom.cdx.json" | jq -r '.components[] | select(.evidence)
    | "\(.hashes[0].content)  \(.evidence.occurrences[0].location | ltrimstr("/opt/baton/"))"' | sort) <<<"$jars" ||
    fail "the SBOM is not that of the jars."
  diff <(cut -d ' ' -f 3 <<<"$jars" | sort) <(on "$1" "grep '^lib/' $3/licenses/INDEX.txt" | sort) ||
    fail "the licences are not those of the jars."
  ok "the SBOM and the licences name the $(wc -l <<<"$jars") jars that are installed"
}

# install_all WAY FILE: on four machines with Java.
install_all() {
  local machine
  for machine in desk "${nodes[@]}"; do
    switch_on "$machine" java
    install_by "$1" "$machine" "$2"
  done
}

check_deb() {
  local faults
  install_all deb "$release"/baton_*.deb
  faults=$(on n1 'dpkg --verify baton; systemd-analyze verify baton-server.service baton-run@jobs.service' 2>&1) || true
  [[ -z $faults ]] || fail "dpkg or systemd finds fault with the package: $faults"
  requires_manual
  requires_contents n1 /usr/lib/baton/current /usr/share/doc/baton
  run_cluster
}

check_archive() {
  install_all archive "$release"/baton-*.tar.gz
  requires_manual
  requires_contents n1 /opt/baton /opt/baton
  run_cluster
}

image_config() {
  tar -xOf "$release"/baton-*.oci.tar "$(tar -xOf "$release"/baton-*.oci.tar manifest.json | jq -r '.[0].Config')"
}

# as_container MOUNTS USER ARGUMENT...: on n3, as an engine starts the image: its entry point is process 1.
# MOUNTS are commands that are run in the image's root before.
as_container() {
  local config
  config=$(image_config)
  on n3 "unshare --mount --pid --fork sh -ec '
    mount --bind /opt/baton-image /opt/baton-image
    cd /opt/baton-image; mount -t proc proc proc; mount --rbind /dev dev; $1
    exec env -i $(jq -r '.config.Env | join(" ")' <<<"$config") /usr/sbin/chroot \
      --userspec=${2:-$(jq -r .config.User <<<"$config")} . $(jq -r '.config.Entrypoint | join(" ")' <<<"$config") ${*:3}'"
}

is_container_serving() { on n3 "$(declare -f http_ok); http_ok 7101 /ready"; }

# With nothing but what the manual names to write to, as in a pod with a read-only root.
requires_default_command() {
  on n3 'mkdir -p /srv/alone; cat >/srv/alone/baton.yaml' <<'END'
cluster: alone
node: {id: alone, data-dir: /var/lib/baton}
coordinators:
  - {id: alone, api: "127.0.0.1:7100", http: "127.0.0.1:7101", raft: "127.0.0.1:7102"}
END
  as_container "mount --bind -o ro /srv/alone etc/baton; mount --bind var/lib/baton var/lib/baton
    mount -t tmpfs tmpfs tmp; mount -o remount,bind,ro /opt/baton-image" \
    "" "$(image_config | jq -r '.config.Cmd | join(" ")')" >>"$dir/typed.log" 2>&1 &
  await "$patience" "the container to be ready" is_container_serving
  [[ $(on n3 'stat -c %u /opt/baton-image/var/lib/baton/baton.marker') == 10001 ]] ||
    fail "the container's data are not those of user 10001."
  ok "as user 10001 and on a read-only root, the image's own command serves"
}

check_image() {
  local node
  switch_on desk java
  install_by archive desk "$release"/baton-*.tar.gz
  for node in "${nodes[@]}"; do
    switch_on "$node" bare
    install_by image "$node" "$release"/baton-*.oci.tar
  done
  requires_contents n1 /opt/baton-image/opt/baton /opt/baton-image/opt/baton
  run_cluster /opt/baton-image
  requires_default_command
  as_container "" "" certs init --ca /var/lib/baton/ca >>"$dir/typed.log" 2>&1 || fail "the image's user can't run the command."
  as_container "" 0:0 server --prepare >>"$dir/typed.log" 2>&1 || fail "no archive of classes can be made in the image."
  ok "as process 1, the image's entry point runs the command and makes the archive of classes"
}
