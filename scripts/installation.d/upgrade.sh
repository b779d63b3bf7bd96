# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/installation and lib.sh.
# shellcheck disable=SC2016 # The shell on the target machine expands these.
# Upgrades, rolls back and again upgrades a cluster under load, by following docs/operations/upgrading.md.

# This commit predates the packaging scripts, so the current scripts package it.
earlier_commit=ca9e348

# Builds the Debian package of earlier_commit, and sets earlier to its path.
pack_earlier() {
  # shellcheck disable=SC2034 # make_deb uses $work.
  local sources=$root/target/earlier-$earlier_commit work=$dir
  if [[ ! -e $sources/built ]]; then
    git -C "$root" cat-file -e "$earlier_commit^{commit}" 2>/dev/null ||
      fail "commit $earlier_commit is not in this clone; run \"git fetch --unshallow\"."
    echo "Building commit $earlier_commit (once) ..."
    rm -rf "$sources"
    mkdir -p "$sources"
    git -C "$root" archive "$earlier_commit" | tar -x -m -C "$sources"
    # Skip the linter, which takes longer than the compiler and does not affect the classes.
    sed -i '/-Xplugin:ErrorProne/d' "$sources/pom.xml"
    (cd "$sources" && mvn -q -B -ntp -Dmaven.test.skip=true -pl client/cli -am package) ||
      fail "commit $earlier_commit could not be built."
    touch "$sources/built"
  fi
  set_version "$earlier_commit" "$sources/client/cli/target/baton"
  make_deb "$sources/client/cli/target/baton" "$dir"
  earlier=$(echo "$dir"/baton_*.deb)
}

# Starts the load generator on desk, which stays on the earlier version.
start_load() {
  unpack_release
  "$(dirname "$(readlink -f "$java")")/javac" --release 17 -proc:none -d "$dir/load" -cp "$distribution/lib/*" \
    "$root/scripts/installation.d/Load.java"
  tar -c -C "$dir" load | on desk 'tar -x'
  on desk 'java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dslf4j.internal.verbosity=ERROR \
    -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
    -cp "load:/usr/lib/baton/current/lib/*" Load enough' >"$dir/load.log" 2>&1 &
  await "$step_timeout" "the load generator to start" grep -q '^written ' "$dir/load.log"
}

written() { grep -c '^written ' "$dir/load.log"; }
has_written_more_than() { (($(written) > $1)); }
leases() { cli_query '.[] | "\(.group) \(.member) \(.epoch)"' leases | sort; }

# class_path_of MACHINE UNIT: prints the directory of the jars that the unit's process was started with.
class_path_of() {
  on "$1" "tr '\0' '\n' </proc/\$(systemctl show -P MainPID $2)/cmdline" |
    sed -n -e 's,^\(/.*/lib\)/\*$,\1,p' -e 's/^-Dbaton.lib=//p' | grep . ||
    fail "$2 is not running on $1."
}

# files_of MACHINE UNIT: prints the names and current checksums of the jars on the unit's class path.
files_of() {
  local libraries
  libraries=$(class_path_of "$1" "$2")
  on "$1" "cd '$libraries' && find . -name '*.jar' -exec cksum {} + | sort | grep ."
}

# expect_no_disruption WHEN: checks that the load generator has seen no role change or failed write since its first write.
expect_no_disruption() {
  local events
  events=$(sed -nE '/^written /,${/^(role|failed) /p}' "$dir/load.log")
  [[ -z $events ]] || fail "a role changed or a write failed $1 (load average $(cut -d ' ' -f 1 /proc/loadavg)): $events"
}

# replace_all FILE: installs the package on each coordinator and restarts it, one at a time and the leader last.
replace_all() {
  local node before wanted order
  wanted=$(dpkg-deb -f "$1" Version)
  order=$(cli_query 'sort_by(.raftRole == "LEADER")[].id' coordinator list)
  (($(wc -w <<<"$order") == 3)) || fail "expected three coordinators, but found: $order"
  for node in $order; do
    copy_to "$node" "$1"
    before=$(files_of "$node" baton-server)
    run_doc_block "$node" operations/upgrading "Installing another version"
    [[ $(files_of "$node" baton-server) == "$before" ]] || fail "the jars of $node's running coordinator have changed."
    run_doc_block "$node" operations/upgrading "Installing another version" 2
    await "$step_timeout" "$node to be ready" is_serving "$node"
    [[ $(class_path_of "$node" baton-server) == */"$wanted".*/lib ]] || fail "$node is not running version $wanted."
    await "$step_timeout" "more writes" has_written_more_than "$(($(written) + 5))"
    expect_no_disruption "while $node was switched to $wanted"
  done
  ok "all three coordinators run $wanted"
}

# Stops the load generator, and checks that no acknowledged write was lost.
expect_no_loss() {
  local lost
  on desk 'touch enough'
  await "$step_timeout" "the load generator to stop" grep -q '^ended$' "$dir/load.log"
  expect_no_disruption "at the end of the run"
  lost=$(comm -23 <(sed -n 's/^written //p' "$dir/load.log" | sort) <(cli_query '.[].name' groups | sort))
  [[ -z $lost ]] || fail "acknowledged writes were lost: $lost"
}

# Purges and reinstalls n3. The data must survive, because the coordinator would otherwise have to rejoin.
expect_data_after_purge() {
  on n3 'apt-get purge -y baton' >>"$dir/typed.log" 2>&1
  on n3 '! systemctl is-active --quiet baton-server && [ ! -e /usr/lib/baton ]' || fail "Baton is still running or installed after the purge."
  run_doc_block n3 operations/deployment "Debian package"
  run_doc_block n3 operations/deployment "Bootstrapping a cluster" 4
  await "$step_timeout" "n3 to be ready" is_serving n3
  ok "a coordinator keeps its data when it is purged and reinstalled"
}

check_upgrade() {
  local current before supervisor
  current=$(echo "$release"/baton_*.deb)
  [[ -n $earlier ]] || pack_earlier
  dpkg --compare-versions "$(dpkg-deb -f "$earlier" Version)" lt "$(dpkg-deb -f "$current" Version)" ||
    fail "dpkg does not consider $earlier older than $current."
  install_all deb "$earlier"
  start_coordinators
  start_service
  start_load
  before=$(leases)
  grep -q "^jobs n1 " <<<"$before" || fail "n1 does not hold the lease of group jobs: $before"
  supervisor=$(files_of n1 baton-run@jobs)

  replace_all "$current"
  replace_all "$earlier"
  replace_all "$current"

  diff - <(leases) <<<"$before" || fail "the leases have changed."
  [[ $(starts_on n1 | wc -l) == 1 && -z $(starts_on n2) ]] || fail "the service was restarted."
  expect_no_loss
  ok "none of $(wc -l <<<"$before") leases changed; all $(written) writes were acknowledged and are present"
  [[ $(files_of n1 baton-run@jobs) == "$supervisor" ]] || fail "the jars of the running supervisor have changed."
  [[ $(on n3 'ls /usr/lib/baton/versions | wc -l') == 2 ]] || fail "n3 has kept unused versions."
  on n1 'systemctl restart baton-run@jobs'
  await "$step_timeout" "the service to run on n2" has_started_on n2
  ok "the supervisor kept its jars through three installations, and handed over when it was restarted"
  expect_data_after_purge
}
