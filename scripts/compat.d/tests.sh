# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by lib.sh and upgrade.sh.
# `scripts/compat tests`: runs each release's own tests against this version's libraries.

runner=$root/tests-jepsen-style/compat/target

# Builds the published libraries, the distribution and the runner, and lists their dependencies, unless that is up to date.
build_libraries() {
  local modules
  if [[ -e $runner/built ]] && ! is_newer "$runner/built" "$root"/{pom.xml,proto,common,coordinator,client,deploy} "${runner%/*}"; then
    return
  fi
  echo "Building the libraries ..."
  modules=$(cd "$root" && grep -rl --include pom.xml --exclude-dir target '<maven.deploy.skip>false' proto common client |
    sed 's/pom.xml$//' | paste -s -d , -)
  mkdir -p "$runner"
  touch "$runner/building"
  (cd "$root" && mvn -q -B -ntp -Dstyle.color=never -Dmaven.test.skip=true \
    -pl "$modules,deploy,:baton-tests-compat" -am package dependency:build-classpath -Dmdep.outputFile=target/test-class-path) ||
    fail "the build failed; see the messages above."
  mv "$runner/building" "$runner/built"
}

# tests [--servers] [VERSION-OR-COMMIT [MODULE]]
tests() {
  local chosen=$releases servers=false from commit sources
  local -a trees=() program
  find_java
  program=("$java")
  if [[ ${1:-} == --servers ]]; then
    servers=true
    program=("$root/scripts/with-servers" kafka rabbitmq artemis -- "$java")
    shift
  fi
  (($# <= 2)) || fail "tests takes at most a release and a module; see --help."
  (($# == 0)) || chosen=$(find_release "$1")
  check_build_tools
  build_libraries
  while read -r from commit _; do
    sources=$root/target/released-tests-$commit
    if [[ ! -e $sources/exported ]]; then
      export_release "$from" "$commit" "$sources"
      touch "$sources/exported"
    fi
    trees+=("$from" "$sources")
  done <<<"$chosen"
  exec "${program[@]}" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$runner/classes:$(<"$runner/test-class-path")" \
    io.baton.compat.ReleasedTestsMain "$root" "$servers" "${2:-}" "${trees[@]}"
}
