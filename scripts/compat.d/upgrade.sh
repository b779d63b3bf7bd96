# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/compat and lib.sh.
# `scripts/compat upgrade`: upgrades a cluster of each release, built from this repository's history, to this version.

# Columns: version, commit, feature level, module that builds the distribution
releases="\
0.1.0 5fbe061 1 client/cli
0.2.0 a6e6529 2 client/cli
0.3.0 d039f863 3 deploy"

# find_release VERSION-OR-COMMIT: prints its line of $releases.
find_release() {
  awk -v name="$1" '$1 == name || $2 == name { print; found = 1 } END { exit !found }' <<<"$releases" ||
    fail "unknown release '$1'; --help lists the releases."
}

# export_release VERSION COMMIT DIRECTORY: replaces the directory with the sources of that release.
export_release() {
  local top released_version=$1 released=$2 sources=$3
  git -C "$root" cat-file -e "$released^{commit}" 2>/dev/null ||
    fail "release $released_version is commit $released, which is not in this clone; run \"git fetch --unshallow\"."
  # In a subdirectory of the clone, "git archive" would export only that subdirectory.
  top=$(git -C "$root" rev-parse --show-toplevel)
  rm -rf "$sources"
  mkdir -p "$sources"
  git -C "$top" archive "$released" | tar -x -m -C "$sources"
}

# build_released VERSION: sets old_home to the distribution of that release.
build_released() {
  local sources line released module released_version=$1
  line=$(find_release "$1")
  read -r _ released _ module <<<"$line"
  sources=$root/target/released-$released
  old_home=$sources/$module/target/baton
  [[ ! -e $sources/built ]] || return 0
  echo "Building release $released_version (once) ..."
  export_release "$released_version" "$released" "$sources"
  (cd "$sources" && mvn -q -B -ntp -Dmaven.test.skip=true -pl "$module" -am package) ||
    fail "release $released_version could not be built."
  touch "$sources/built"
}

# class_path FILE...
class_path() (
  IFS=:
  echo "$*"
)

# compile_member VERSION: compiles the members' program for the released agent; both agents run these same classes.
compile_member() {
  local sources=$root/tests-jepsen-style/harness/src/main/java
  "$(dirname "$(readlink -f "$java")")/javac" -nowarn -proc:none --release 17 -d "$dir/member-$1" \
    -cp "$(class_path "$old_home"/lib/{baton-agent,jspecify}-*.jar)" -sourcepath "$sources" \
    "$sources/io/baton/jepsen/cluster/AgentMain.java" ||
    fail "the members' program could not be compiled for the agent of release $1."
}

# upgrade_from VERSION LEVEL: runs the trial; build_released and compile_member have prepared that release.
upgrade_from() {
  local agent old_member member
  agent=$dir/repository/io/baton/baton-agent/$version/baton-agent-$version.jar
  old_member=$dir/member-$1:$(libraries "$old_home")
  member=$(class_path "$dir/member-$1" "$agent" "$distribution"/lib/{slf4j,jspecify}-*.jar)
  echo "Upgrading from release $1:"
  "$java" -Xmx512m -XX:+UseSerialGC -Dslf4j.internal.verbosity=WARN \
    -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider "-Dbaton.home=$distribution" \
    -cp "$tests_classpath" \
    io.baton.jepsen.trials.upgrade.UpgradeMain \
    "$2" "release $1" "$old_home" "$old_member" "this version" "$distribution" "$member"
}

# upgrade [VERSION-OR-COMMIT]
upgrade() {
  local old_home from level chosen=$releases status=0
  (($# <= 1)) || fail "upgrade takes at most one release; see --help."
  (($# == 0)) || chosen=$(find_release "$1")
  build_tests_if_needed
  check_build_tools
  choose_distribution
  create_temp_dir
  install_agent
  while read -r from _ level _ <&3; do
    build_released "$from"
    compile_member "$from"
    upgrade_from "$from" "$level" || status=$?
  done 3<<<"$chosen"
  return "$status"
}
