# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/installation and lib.sh.
# shellcheck disable=SC2016 # The shell on the target machine expands these.
# Tests the three installation methods of docs/operations/deployment.md. The commands are read from that page. Steps that
# the page describes only in prose, such as copying files, are implemented here.

# install_by METHOD MACHINE FILE
install_by() {
  copy_to "$2" "$3"
  case $1 in
    deb) run_doc_block "$2" operations/deployment "Debian package" ;;
    archive)
      run_doc_block "$2" operations/deployment "Tar archive"
      run_doc_block "$2" operations/deployment "Tar archive" 2
      ;;
    image) run_doc_block "$2" operations/deployment "Container image" ;;
  esac
}

is_serving() { on desk "$(declare -f http_ok | sed "s/127\.0\.0\.1/10.0.0.${1#n}/"); http_ok 7001 /ready"; }

# cli_query FILTER ARGUMENT...: runs the CLI on desk, and applies the jq filter to its output.
cli_query() { on desk "baton ${*:2} -o json=v2 --timeout 1m" | jq -r "$1"; }

start_coordinators() {
  local node
  run_doc_block desk operations/deployment "Bootstrapping a cluster"
  for node in "${nodes[@]}"; do
    copy_from_desk "coordinator-$node" "$node"
    run_doc_block "$node" operations/deployment "Bootstrapping a cluster" 2
    doc_block operations/deployment "Bootstrapping a cluster" 3 | on "$node" 'cat >/etc/baton/baton.yaml'
    run_doc_block "$node" operations/deployment "Bootstrapping a cluster" 4
  done
  run_doc_block desk operations/deployment "Bootstrapping a cluster" 5
  for node in "${nodes[@]}"; do
    await "$step_timeout" "$node to be ready" is_serving "$node"
    [[ $(on "$node" 'stat -c %U "/proc/$(systemctl show -P MainPID baton-server)"') == baton ]] ||
      fail "the coordinator on $node does not run as the user baton."
  done
  [[ $(cli_query '[.[] | select(.voter) | .id] | sort | join(" ")' coordinator list) == "${nodes[*]}" ]] ||
    fail "the cluster's voters are not ${nodes[*]}."
}

# starts_on MACHINE: prints the epoch of each start of the service on that machine.
starts_on() { on "$1" 'journalctl -q -o cat -u baton-run@jobs' | sed -n 's/^scheduler under epoch //p'; }

has_started_on() { [[ -n $(starts_on "$1") ]]; }

is_standby() { [[ $(cli_query ".[] | select(.id == \"$1\") | .readiness" members jobs) == READY ]]; }

# start_service [ROOT]: starts the service, with n1 active and n2 as the standby. ROOT is the units' root directory.
start_service() {
  local node
  run_doc_block desk operations/deployment "Running a service under systemd"
  for node in n1 n2; do
    printf '%s\n' '#!/bin/sh' 'echo "scheduler under epoch $BATON_EPOCH"' 'exec sleep infinity' |
      on "$node" "cat >${1:-}/usr/bin/my-scheduler; chmod +x ${1:-}/usr/bin/my-scheduler"
    copy_from_desk jobs "$node"
    run_doc_block "$node" operations/deployment "Running a service under systemd" 2
    await "$step_timeout" "the service to run on n1" has_started_on n1
  done
  await "$step_timeout" "n2 to become a standby" is_standby n2
  ! has_started_on n2 || fail "the service is also running on n2."
}

# run_cluster [ROOT]
run_cluster() {
  local first second
  start_coordinators
  ok "three coordinators bootstrapped the cluster under systemd"
  start_service "$@"
  first=$(starts_on n1 | tail -n 1)
  power_off n1
  await "$step_timeout" "the service to run on n2" has_started_on n2
  second=$(starts_on n2 | tail -n 1)
  ((second > first)) || fail "the new epoch $second is not greater than $first."
  ok "n1 was powered off, and the service failed over to n2"
}

# expect_manual: checks on desk that each subcommand's man page renders without warnings, and that completion works.
expect_manual() {
  on desk '
    subcommands=$(baton --help | sed -n "/^Subcommands:/,/^$/s/^  \([a-z][a-z-]*\) .*/\1/p")
    [ -n "$subcommands" ]
    for subcommand in $subcommands group-create; do
      MANWIDTH=100 man --warnings "baton-$subcommand" >page 2>warnings
      grep -q "baton-$subcommand - " page
      ! grep . warnings || exit 1
    done
    set +eu
    . /usr/share/bash-completion/bash_completion
    __load_completion baton
    COMP_LINE="baton switchover --rea" COMP_WORDS=(baton switchover --rea) COMP_CWORD=2
    "$(complete -p baton | sed "s/.* -F \([^ ]*\) .*/\1/")" 2>/dev/null
    [[ ${COMPREPLY[*]} == --reason ]]' || fail "a man page or the shell completion does not work."
  ok "every subcommand has a man page, and bash completion works"
}

# expect_contents MACHINE INSTALL-DIR DOC-DIR: checks that the SBOM lists exactly the installed jars with their hashes,
# and that the license index lists them too.
expect_contents() {
  local jars
  jars=$(on "$1" "cd $2; find lib -name '*.jar' -exec sha256sum {} +" | sort)
  diff - <(on "$1" "cat $3/sbom.cdx.json" | jq -r '.components[] | select(.evidence)
    | "\(.hashes[0].content)  \(.evidence.occurrences[0].location | ltrimstr("/opt/baton/"))"' | sort) <<<"$jars" ||
    fail "the SBOM does not match the installed jars."
  diff <(cut -d ' ' -f 3 <<<"$jars" | sort) <(on "$1" "grep '^lib/' $3/licenses/INDEX.txt" | sort) ||
    fail "the license index does not match the installed jars."
  ok "the SBOM and the license index list the $(wc -l <<<"$jars") installed jars"
}

# install_all METHOD FILE: boots all four machines with Java, and installs Baton on them.
install_all() {
  local machine
  for machine in desk "${nodes[@]}"; do
    power_on "$machine" java
    install_by "$1" "$machine" "$2"
  done
}

check_deb() {
  local faults
  install_all deb "$release"/baton_*.deb
  faults=$(on n1 'dpkg --verify baton; systemd-analyze verify baton-server.service baton-run@jobs.service' 2>&1) || true
  [[ -z $faults ]] || fail "dpkg or systemd reports problems with the package: $faults"
  expect_manual
  expect_contents n1 /usr/lib/baton/current /usr/share/doc/baton
  run_cluster
}

check_archive() {
  install_all archive "$release"/baton-*.tar.gz
  expect_manual
  expect_contents n1 /opt/baton /opt/baton
  run_cluster
}

image_config() {
  tar -xOf "$release"/baton-*.oci.tar "$(tar -xOf "$release"/baton-*.oci.tar manifest.json | jq -r '.[0].Config')"
}

# as_container MOUNTS USER ARGUMENT...: runs the image on n3 like a container engine, with its entry point as PID 1.
# MOUNTS are commands that run first, in the image's root directory. An empty USER selects the image's default user.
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

# Runs the image's default command on a read-only root, as in a pod. Only the documented directories are writable.
expect_default_command() {
  on n3 'mkdir -p /srv/alone; cat >/srv/alone/baton.yaml' <<'END'
cluster: alone
node: {id: alone, data-dir: /var/lib/baton}
coordinators:
  - {id: alone, api: "127.0.0.1:7100", http: "127.0.0.1:7101", raft: "127.0.0.1:7102"}
END
  as_container "mount --bind -o ro /srv/alone etc/baton; mount --bind var/lib/baton var/lib/baton
    mount -t tmpfs tmpfs tmp; mount -o remount,bind,ro /opt/baton-image" \
    "" "$(image_config | jq -r '.config.Cmd | join(" ")')" >>"$dir/typed.log" 2>&1 &
  await "$step_timeout" "the container to be ready" is_container_serving
  [[ $(on n3 'stat -c %u /opt/baton-image/var/lib/baton/baton.marker') == 10001 ]] ||
    fail "the container's data is not owned by user 10001."
  ok "the image's default command runs as user 10001 on a read-only root"
}

check_image() {
  local node
  power_on desk java
  install_by archive desk "$release"/baton-*.tar.gz
  for node in "${nodes[@]}"; do
    power_on "$node" bare
    install_by image "$node" "$release"/baton-*.oci.tar
  done
  expect_contents n1 /opt/baton-image/opt/baton /opt/baton-image/opt/baton
  run_cluster /opt/baton-image
  expect_default_command
  as_container "" "" certs init --ca /var/lib/baton/ca >>"$dir/typed.log" 2>&1 || fail "the image's user cannot run the CLI."
  as_container "" 0:0 server --prepare >>"$dir/typed.log" 2>&1 || fail "could not create the AppCDS archive in the image."
  ok "the image's entry point runs the CLI and creates the AppCDS archive as PID 1"
}
