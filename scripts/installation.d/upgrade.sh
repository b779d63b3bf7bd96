# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/installation and lib.sh set.
# shellcheck disable=SC2016 # Commands for another machine's shell.
# A cluster of an earlier package goes up, down and up again under load, by docs/operations/upgrading.md.

# It has no packages of its own, so today's scripts pack it.
earlier_commit=ca9e348

# Sets earlier.
pack_earlier() {
  # shellcheck disable=SC2034 # make_deb works there.
  local sources=$root/target/earlier-$earlier_commit work=$dir
  if [[ ! -e $sources/built ]]; then
    git -C "$root" cat-file -e "$earlier_commit^{commit}" 2>/dev/null ||
      fail "commit $earlier_commit is not in this clone; \"git fetch --unshallow\" gets it."
    echo "Building commit $earlier_commit (once) ..."
    rm -rf "$sources"
    mkdir -p "$sources"
    git -C "$root" archive "$earlier_commit" | tar -x -m -C "$sources"
    # The linter takes more time than the compiler, and changes no class.
    sed -i '/-Xplugin:ErrorProne/d' "$sources/pom.xml"
    (cd "$sources" && mvn -q -B -ntp -Dmaven.test.skip=true -pl client/cli -am package) ||
      fail "commit $earlier_commit could not be built."
    touch "$sources/built"
  fi
  describe "$earlier_commit" "$sources/client/cli/target/baton"
  make_deb "$sources/client/cli/target/baton" "$dir"
  earlier=$(echo "$dir"/baton_*.deb)
}

# At the desk, which stays at the earlier version.
start_load() {
  unpack_release
  "$(dirname "$(readlink -f "$java")")/javac" --release 17 -proc:none -d "$dir/load" -cp "$distribution/lib/*" \
    "$root/scripts/installation.d/Load.java"
  tar -c -C "$dir" load | on desk 'tar -x'
  on desk 'java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dslf4j.internal.verbosity=ERROR \
    -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
    -cp "load:/usr/lib/baton/current/lib/*" Load enough' >"$dir/load.log" 2>&1 &
  await "$patience" "the load to begin" grep -q '^written ' "$dir/load.log"
}

written() { grep -c '^written ' "$dir/load.log"; }
has_written_more_than() { (($(written) > $1)); }
leases() { ask '.[] | "\(.group) \(.member) \(.epoch)"' leases | sort; }

# class_path_of MACHINE UNIT: the directory of the jars that it was started with.
class_path_of() {
  on "$1" "tr '\0' '\n' </proc/\$(systemctl show -P MainPID $2)/cmdline" | sed -n 's,^\(/.*/lib\)/\*$,\1,p' | grep . ||
    fail "$2 does not run on $1."
}

# files_of MACHINE UNIT: with their hashes, as its process would open them now.
files_of() {
  local libraries
  libraries=$(class_path_of "$1" "$2")
  on "$1" "cd '$libraries' && find . -name '*.jar' -exec cksum {} + | sort | grep ."
}

# requires_calm WHEN: since the first write, no role of the load has changed and no write has failed.
requires_calm() {
  local events
  events=$(sed -nE '/^written /,${/^(role|failed) /p}' "$dir/load.log")
  [[ -z $events ]] || fail "the load was disturbed $1, at a load average of $(cut -d ' ' -f 1 /proc/loadavg): $events"
}

# replace_all FILE: one at a time, the leader last.
replace_all() {
  local node before wanted order
  wanted=$(dpkg-deb -f "$1" Version)
  order=$(ask 'sort_by(.raftRole == "LEADER")[].id' coordinator list)
  (($(wc -w <<<"$order") == 3)) || fail "the coordinators are not three: $order"
  for node in $order; do
    copy_to "$node" "$1"
    before=$(files_of "$node" baton-server)
    type_in "$node" operations/upgrading "Installing another version"
    [[ $(files_of "$node" baton-server) == "$before" ]] || fail "the jars of $node's running coordinator have changed."
    type_in "$node" operations/upgrading "Installing another version" 2
    await "$patience" "$node to be ready" is_serving "$node"
    [[ $(class_path_of "$node" baton-server) == */"$wanted".*/lib ]] || fail "$node does not run $wanted."
    await "$patience" "more writes" has_written_more_than "$(($(written) + 5))"
    requires_calm "while $node went to $wanted"
  done
  ok "all three run $wanted"
}

# Ends the load, and judges what it saw.
requires_no_loss() {
  local lost
  on desk 'touch enough'
  await "$patience" "the load to end" grep -q '^ended$' "$dir/load.log"
  requires_calm "at its end"
  lost=$(comm -23 <(sed -n 's/^written //p' "$dir/load.log" | sort) <(ask '.[].name' groups | sort))
  [[ -z $lost ]] || fail "acknowledged, and lost: $lost"
}

# n3 is purged, and comes back with the data that it had: without them it would refuse to start.
requires_data_after_purge() {
  on n3 'apt-get purge -y baton' >>"$dir/typed.log" 2>&1
  on n3 '! systemctl is-active --quiet baton-server && [ ! -e /usr/lib/baton ]' || fail "a purge leaves the program."
  type_in n3 operations/deployment "Debian package"
  type_in n3 operations/deployment "Bootstrapping a cluster" 4
  await "$patience" "n3 to be ready" is_serving n3
  ok "a coordinator that was purged and installed again has its data"
}

check_upgrade() {
  local today before supervisor
  today=$(echo "$release"/baton_*.deb)
  [[ -n $earlier ]] || pack_earlier
  dpkg --compare-versions "$(dpkg-deb -f "$earlier" Version)" lt "$(dpkg-deb -f "$today" Version)" ||
    fail "to dpkg, $earlier is not earlier than $today."
  install_all deb "$earlier"
  start_coordinators
  start_service
  start_load
  before=$(leases)
  grep -q "^jobs n1 " <<<"$before" || fail "n1 has no lease of jobs: $before"
  supervisor=$(files_of n1 baton-run@jobs)

  replace_all "$today"
  replace_all "$earlier"
  replace_all "$today"

  diff - <(leases) <<<"$before" || fail "leases have changed."
  [[ $(starts_on n1 | wc -l) == 1 && -z $(starts_on n2) ]] || fail "the service was started again."
  requires_no_loss
  ok "none of $(wc -l <<<"$before") leases has changed; all of $(written) writes were acknowledged, and are there"
  [[ $(files_of n1 baton-run@jobs) == "$supervisor" ]] || fail "the jars of the running supervisor have changed."
  [[ $(on n3 'ls /usr/lib/baton/versions | wc -l') == 2 ]] || fail "n3 keeps versions that nobody uses."
  on n1 'systemctl restart baton-run@jobs'
  await "$patience" "the service to run on n2" has_started_on n2
  ok "the supervisor kept its jars through three installations, and handed over when it was restarted"
  requires_data_after_purge
}
