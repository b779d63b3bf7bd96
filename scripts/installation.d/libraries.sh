# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/installation and lib.sh set.
# Another project builds against the libraries, and runs a failover beside coordinators of the release.

published=(baton-agent baton-fence-jdbc baton-grpc)
further=(baton-bridge baton-db-scheduler baton-operator baton-shedlock baton-spring-boot-4-starter
  baton-spring-boot-starter baton-testkit)

# A local repository without Baton, which borrows everything else from the user's.
make_local_repository() {
  local theirs=${MAVEN_REPOSITORY:-$HOME/.m2/repository} group
  mkdir -p "$theirs/io" "$dir/local/io"
  for group in "$theirs"/* "$theirs"/io/*; do
    case ${group#"$theirs/"} in
      io | io/baton | '*' | 'io/*') ;;
      *) ln -s "$group" "$dir/local/${group#"$theirs/"}" ;;
    esac
  done
}

maven() {
  mvn -B -ntp -Dstyle.color=never "-Dmaven.repo.local=$dir/local" "$@" >>"$dir/maven.log" 2>&1 || fail "mvn $* fails."
}

# build_service [XML]: the project of scripts/compat with all libraries, and that in its POM.
build_service() {
  local sources=$dir/service/src/main/java/service library more=""
  local pom=$root/scripts/compat.d/pom.xml
  version=$("$distribution/bin/baton" version | cut -d ' ' -f 2)
  for library in "${published[@]:1}"; do
    more+="<dependency><groupId>io.baton</groupId><artifactId>$library</artifactId><version>$version</version></dependency>"
  done
  # A client of gRPC brings its own.
  more+="<dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>$(
    sed -n 's,.*<grpc.version>\(.*\)</.*,\1,p' "$root/pom.xml")</version></dependency>"
  mkdir -p "$sources"
  cp "$root/scripts/compat.d/Member.java" "$root/scripts/installation.d/Service.java" "$sources/"
  {
    sed "/^  <\/dependencies>/i $more" "$pom" | grep -v '^</project>'
    echo "${1:-}</project>"
  } >"$dir/service/pom.xml"
  maven -f "$dir/service/pom.xml" "-Dbaton.version=$version" package
  [[ $(cd "$dir/service/target/lib" && echo baton-*) == "$(printf "%s-$version.jar\n" "${published[@]}" | paste -sd ' ')" ]] ||
    fail "the service has other jars of Baton than those that are published."
}

# run_tools [XML]: another project gets the further libraries with all that they need, and uses two of them.
run_tools() {
  local library more=""
  for library in "${further[@]}"; do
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
    fail "the test kit and the operators' client do not work together."
  ok "another is built against ${further[*]}"
}

start_member() {
  start "$1" "$java" -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -cp "$dir/service/target/service.jar:$dir/service/target/lib/*" service.Service "$(endpoints)" service "$1"
}

epoch_of() { sed -n 's/^active under epoch //p' "$dir/$1.log" | tail -n 1; }

is_active() {
  is_alive "$1" || fail "$1 ended."
  [[ -n $(epoch_of "$1") ]]
}

is_ready_member() {
  is_alive "$1" || fail "$1 ended."
  [[ $("$baton" members service -e "$(endpoints)" --timeout 1m -o json=v2 |
    jq -r ".[] | select(.id == \"$1\") | .readiness") == READY ]]
}

run_failover() {
  local name baton=$distribution/bin/baton
  # Unquoted on purpose: three ports.
  # shellcheck disable=SC2046
  write_config libraries $(free_ports 9 | cut -d ' ' -f 1,4,7)
  "$baton" server --prepare || true
  for name in $(coordinators); do start_coordinator "$name"; done
  for name in $(coordinators); do await "$patience" "coordinator $name to be ready" is_up "$name"; done
  "$baton" group create service -e "$(endpoints)" --timeout 1m >/dev/null
  start_member a
  await "$patience" "a to be active" is_active a
  start_member b
  await "$patience" "b to stand by" is_ready_member b
  ! is_active b || fail "b is active beside a."
  signal a KILL
  await "$patience" "b to take over" is_active b
  (($(epoch_of b) > $(epoch_of a))) || fail "epoch $(epoch_of b) follows $(epoch_of a)."
  ok "a was killed, and b took over"
}

# requires_attached CLASSIFIER PATTERN: Maven finds that jar of each library, and it holds such a file.
requires_attached() {
  local library
  maven -f "$dir/service/pom.xml" "-Dbaton.version=$version" dependency:copy-dependencies -DincludeGroupIds=io.baton \
    "-Dclassifier=$1" "-DoutputDirectory=$dir/attached"
  for library in "${published[@]}"; do
    unzip -Z1 "$dir/attached/$library-$version-$1.jar" "$2" >/dev/null || fail "$library has no $1."
  done
}

check_repository() {
  unpack_release
  make_local_repository
  build_service "$(block operations/deployment "Java libraries" | sed "s,/srv/baton,$release,")"
  requires_attached sources 'io/baton/*.java'
  requires_attached javadoc '*io/baton/*.html'
  ok "the service is built against ${published[*]}, which have sources and Javadoc"
  run_tools "$(block operations/deployment "Java libraries" | sed "s,/srv/baton,$release,")"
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
  read -r -a words < <(block operations/deployment "Java libraries" 2)
  [[ ${words[0]} == mvn ]] || fail "docs/operations/deployment.md does not say how Maven installs the libraries."
  (cd "$dir/clone" && maven "${words[@]:1}")
  build_service
  ok "the service is built against what \"mvn install\" has left"
  run_tools
  run_failover
}
