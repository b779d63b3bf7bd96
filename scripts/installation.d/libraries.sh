# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/installation and lib.sh.
# Builds a separate project against the libraries, and runs a failover with the release's coordinators.

core_libraries=(baton-agent baton-fence-jdbc baton-grpc)
other_libraries=(baton-bridge baton-db-scheduler baton-operator baton-shedlock baton-spring-boot-4-starter
  baton-spring-boot-starter baton-testkit)

# Creates a local Maven repository without Baton, which links to the user's repository for all other groups.
make_local_repository() {
  local user_repository=${MAVEN_REPOSITORY:-$HOME/.m2/repository} group
  mkdir -p "$user_repository/io" "$dir/local/io"
  for group in "$user_repository"/* "$user_repository"/io/*; do
    case ${group#"$user_repository/"} in
      io | io/baton | '*' | 'io/*') ;;
      *) ln -s "$group" "$dir/local/${group#"$user_repository/"}" ;;
    esac
  done
}

maven() {
  mvn -B -ntp -Dstyle.color=never "-Dmaven.repo.local=$dir/local" "$@" >>"$dir/maven.log" 2>&1 || fail "mvn $* failed."
}

# build_service [XML]: builds the project from scripts/compat.d with the core libraries. XML is added to its POM.
build_service() {
  local sources=$dir/service/src/main/java/service library more=""
  local pom=$root/scripts/compat.d/pom.xml
  version=$("$distribution/bin/baton" version | cut -d ' ' -f 2)
  for library in "${core_libraries[@]:1}"; do
    more+="<dependency><groupId>io.baton</groupId><artifactId>$library</artifactId><version>$version</version></dependency>"
  done
  # An application that uses baton-grpc provides gRPC itself.
  more+="<dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>$(
    sed -n 's,.*<grpc.version>\(.*\)</.*,\1,p' "$root/pom.xml")</version></dependency>"
  mkdir -p "$sources"
  cp "$root/scripts/compat.d/Member.java" "$root/scripts/installation.d/Service.java" "$sources/"
  {
    sed "/^  <\/dependencies>/i $more" "$pom" | grep -v '^</project>'
    echo "${1:-}</project>"
  } >"$dir/service/pom.xml"
  maven -f "$dir/service/pom.xml" "-Dbaton.version=$version" package
  [[ $(cd "$dir/service/target/lib" && echo baton-*) == "$(printf "%s-$version.jar\n" "${core_libraries[@]}" | paste -sd ' ')" ]] ||
    fail "the service's Baton jars are not exactly: ${core_libraries[*]}."
}

# run_tools [XML]: builds a second project with the other libraries, and runs a program that uses two of them.
run_tools() {
  local library more=""
  for library in "${other_libraries[@]}"; do
    more+="<dependency><groupId>io.baton</groupId><artifactId>$library</artifactId><version>$version</version></dependency>"
  done
  mkdir -p "$dir/tools/src/main/java/service"
  cp "$root/scripts/installation.d/Tools.java" "$dir/tools/src/main/java/service/"
  {
    sed "/^  <\/dependencies>/i $more" "$root/scripts/compat.d/pom.xml" | grep -v '^</project>'
    echo "${1:-}</project>"
  } >"$dir/tools/pom.xml"
  maven -f "$dir/tools/pom.xml" "-Dbaton.version=$version" package
  [[ $("$java" -cp "$dir/tools/target/service.jar:$dir/tools/target/lib/*" service.Tools 2>"$dir/tools.log") == *"a is active" ]] ||
    fail "the test kit and the admin client do not work together."
  ok "a second project builds against ${other_libraries[*]}"
}

start_member() {
  start "$1" "$java" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -cp "$dir/service/target/service.jar:$dir/service/target/lib/*" service.Service "$(endpoints)" service "$1"
}

epoch_of() { sed -n 's/^active under epoch //p' "$dir/$1.log" | tail -n 1; }

is_active() {
  is_alive "$1" || fail "$1 exited."
  [[ -n $(epoch_of "$1") ]]
}

is_ready_member() {
  is_alive "$1" || fail "$1 exited."
  [[ $("$baton" members service -e "$(endpoints)" --timeout 1m -o json=v2 |
    jq -r ".[] | select(.id == \"$1\") | .readiness") == READY ]]
}

run_failover() {
  local name baton=$distribution/bin/baton
  # Word splitting is intended: there are three ports.
  # shellcheck disable=SC2046
  write_config libraries $(free_ports 9 | cut -d ' ' -f 1,4,7)
  "$baton" server --prepare || true
  for name in $(coordinators); do start_coordinator "$name"; done
  for name in $(coordinators); do await "$step_timeout" "coordinator $name to be ready" is_up "$name"; done
  "$baton" group create service -e "$(endpoints)" --timeout 1m >/dev/null
  start_member a
  await "$step_timeout" "a to be active" is_active a
  start_member b
  await "$step_timeout" "b to become a standby" is_ready_member b
  ! is_active b || fail "a and b are both active."
  signal a KILL
  await "$step_timeout" "b to take over" is_active b
  (($(epoch_of b) > $(epoch_of a))) || fail "the new epoch $(epoch_of b) is not greater than $(epoch_of a)."
  ok "a was killed, and b took over"
}

# expect_attached CLASSIFIER PATTERN: checks that each core library has a jar with this classifier and a matching file.
expect_attached() {
  local library
  maven -f "$dir/service/pom.xml" "-Dbaton.version=$version" dependency:copy-dependencies -DincludeGroupIds=io.baton \
    "-Dclassifier=$1" "-DoutputDirectory=$dir/attached"
  for library in "${core_libraries[@]}"; do
    unzip -Z1 "$dir/attached/$library-$version-$1.jar" "$2" >/dev/null || fail "the $1 jar of $library is missing or incomplete."
  done
}

check_repository() {
  unpack_release
  make_local_repository
  build_service "$(doc_block guides/libraries "Java libraries" | sed "s,/srv/baton,$release,")"
  expect_attached sources 'io/baton/*.java'
  expect_attached javadoc '*io/baton/*.html'
  ok "the service builds against ${core_libraries[*]}, which have sources and Javadoc"
  run_tools "$(doc_block guides/libraries "Java libraries" | sed "s,/srv/baton,$release,")"
  run_failover
}

check_clone() {
  local history commit words
  commit=$(released_commit)
  history=$(git -C "$root" rev-parse --absolute-git-dir)
  unpack_release
  make_local_repository
  unset GIT_DIR
  git clone -q --no-checkout "$history" "$dir/clone"
  git -C "$dir/clone" checkout -q --detach "$commit"
  read -r -a words < <(doc_block guides/libraries "Java libraries" 2)
  [[ ${words[0]} == mvn ]] || fail "docs/guides/libraries.md does not have the expected mvn command for installing the libraries."
  (cd "$dir/clone" && maven "${words[@]:1}")
  build_service
  ok "the service builds against the artifacts from \"mvn install\""
  run_tools
  run_failover
}
