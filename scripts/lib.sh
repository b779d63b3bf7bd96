# shellcheck shell=bash
# Functions shared by all scripts. Source this file after `set -euo pipefail`.
#
# The directory $dir holds the entire state of a local cluster: baton.yaml, the file "ports" with one line per
# coordinator, and NAME.pid and NAME.log for each process. A process is signalled only if its command line contains
# that directory, so a process that has reused a PID is never affected.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
baton=$root/deploy/target/baton/bin/baton
example=$root/examples/scheduler/target
dir=${dir:-}

# ------------------------------------------------------------------ utilities

fail() {
  echo "$(basename "$0"): $*" >&2
  exit 1
}

# at_least VERSION MINIMUM: compares two versions such as 3.10.3, ignoring any non-numeric suffix.
at_least() {
  local have want i
  IFS=. read -r -a have <<<"${1%%[!0-9.]*}"
  IFS=. read -r -a want <<<"$2"
  for i in "${!want[@]}"; do
    ((10#0${have[i]:-0} > 10#${want[i]})) && return 0
    ((10#0${have[i]:-0} < 10#${want[i]})) && return 1
  done
  return 0
}

now_millis() {
  if [[ -n ${EPOCHREALTIME:-} ]]; then
    local micros=${EPOCHREALTIME//[!0-9]/}
    echo $((micros / 1000))
  else
    perl -MTime::HiRes=time -e 'printf "%d\n", time * 1000'
  fi
}

# await SECONDS DESCRIPTION COMMAND...: retries the command until it succeeds, and fails the script on timeout.
# DESCRIPTION completes "waiting for ...". $await_pause sets the seconds between attempts.
await() {
  local deadline=$(($(now_millis) + $1 * 1000)) what=$2 seconds=$1
  shift 2
  until "$@"; do
    (($(now_millis) < deadline)) || fail "timed out after $seconds s waiting for $what"
    sleep "${await_pause:-0.05}"
  done
}

# ------------------------------------------------------------------ tools

find_java() {
  if [[ -n ${JAVA_HOME:-} ]]; then
    java=$JAVA_HOME/bin/java
  else
    java=$(command -v java || true)
  fi
  [[ -x $java ]] || fail "no Java found. Install a JDK 25 or later (Debian 13: apt install openjdk-25-jdk), or set JAVA_HOME."
  local version
  version=$("$java" -version 2>&1 | sed -n 's/.* version "\([0-9.]*\).*/\1/p' | head -n 1)
  at_least "${version:-0}" 25 || fail "JDK 25 or later is required, but $java is version ${version:-unknown}. Set JAVA_HOME to a newer JDK."
}

check_build_tools() {
  [[ -x $(dirname "$java")/javac || -x $(dirname "$(readlink -f "$java")")/javac ]] ||
    fail "$java is not part of a JDK: javac is missing. Install a JDK 25 or later (Debian 13: apt install openjdk-25-jdk), or set JAVA_HOME."
  command -v mvn >/dev/null || fail "no Maven found. Install Maven 3.10 or later from https://maven.apache.org/download.cgi."
  local report version
  report=$(mvn -v 2>&1) || fail "mvn -v failed: $report"
  version=$(sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p' <<<"$report")
  at_least "${version:-0}" 3.10 || fail "Maven 3.10 or later is required, but found version ${version:-unknown}."
  version=$(sed -n 's/^Java version: \([0-9.]*\).*/\1/p' <<<"$report")
  at_least "${version:-0}" 25 || fail "Maven runs on Java ${version:-unknown}, but JDK 25 or later is required. Set JAVA_HOME."
}

# is_newer STAMP PATH...: checks whether any source under the paths is newer than the stamp file. Directories are
# included, which detects added and deleted files.
is_newer() {
  local stamp=$1 newer
  shift
  newer=$(find "$@" -name target -prune -o \( -path '*/src/main*' -o -name pom.xml \) -newer "$stamp" -print | head -n 1)
  [[ -n $newer ]]
}

is_built() {
  [[ -x $baton && -e $example/built ]] &&
    ! is_newer "$example/built" "$root/pom.xml" "$root/proto" "$root"/{common,coordinator,client,deploy,examples}
}

# package MODULES STAMP...: builds the modules. The stamp files get the build's start time, so that files edited during
# the build trigger another one.
package() {
  local modules=$1 started_at
  shift
  started_at=$(mktemp)
  (cd "$root" && mvn -q -B -ntp -Dstyle.color=never -Dmaven.test.skip=true -pl "$modules" -am package) || {
    rm -f "$started_at"
    fail "the build failed; see the messages above."
  }
  touch -r "$started_at" "$@"
  rm -f "$started_at"
  # Create the AppCDS archive now. Otherwise the coordinators would create it during their first start, and slow it down.
  [[ ! -x $baton ]] || "$baton" server --prepare || true
}

# Builds the distribution and the scheduler example if they are missing or out of date.
build_if_needed() {
  find_java
  is_built && return
  check_build_tools
  echo "Building Baton (the first build downloads dependencies and takes a few minutes) ..."
  package deploy,examples/scheduler "$example/built"
}

# Like build_if_needed, but also builds the simulation and the fault tests. Sets tests_classpath.
build_tests_if_needed() {
  local tests=$root/tests-jepsen-style
  find_java
  if ! is_built || [[ ! -e $tests/target/built || $example/built -nt $tests/target/built ]] ||
    is_newer "$tests/target/built" "$tests"/{simulation,machines,harness,faults} "$root/common/testing"; then
    check_build_tools
    echo "Building Baton and its test programs (the first build downloads dependencies and takes a few minutes) ..."
    mkdir -p "$tests/target"
    package :baton-tests-simulation,:baton-tests-faults,examples/scheduler "$example/built" "$tests/target/built"
  fi
  tests_classpath=$(printf '%s:' {"$tests"/{simulation,machines,harness,faults},"$root/common/testing"}/target/classes)
  tests_classpath+="$(libraries "$root/deploy/target/baton"):$tests/faults/target/lib/*"
}

# libraries DISTRIBUTION: prints its jars as a class path, without slf4j-simple, which only the CLI uses.
libraries() {
  local jar list=""
  for jar in "$1"/lib/*.jar; do
    [[ $jar == */slf4j-simple-* ]] || list+=${list:+:}$jar
  done
  echo "$list"
}

# ------------------------------------------------------------------ ports

port_is_free() {
  ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

# free_ports COUNT: prints that many consecutive free ports, below the ephemeral port range.
free_ports() {
  local first port try
  for try in {1..200}; do
    first=$((20000 + (RANDOM * 7 + try) % 12000))
    for ((port = first; port < first + $1; port++)); do
      port_is_free "$port" || continue 2
    done
    seq -s ' ' "$first" "$((first + $1 - 1))"
    return
  done
  fail "could not find $1 consecutive free ports between 20000 and 32000."
}

# http_ok PORT PATH: checks whether a GET request returns status 200.
http_ok() (
  exec 3<>"/dev/tcp/127.0.0.1/$1" || exit 1
  printf 'GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n' "$2" >&3
  IFS= read -r -t 3 status <&3 || exit 1
  [[ $status == *" 200 "* ]]
) 2>/dev/null

# ------------------------------------------------------------------ processes

# start NAME COMMAND...: starts a background process that outlives this script.
start() {
  local name=$1
  shift
  nohup "$@" >>"$dir/$name.log" 2>&1 </dev/null &
  echo $! >"$dir/$name.pid"
  disown
}

# pid_of NAME: prints the process's PID, if it is running and belongs to $dir.
pid_of() {
  local pid
  pid=$(cat "$dir/$1.pid" 2>/dev/null) || return 1
  [[ $(ps -ww -o args= -p "$pid" 2>/dev/null) == *"$dir/"* ]] && echo "$pid"
}

is_alive() { pid_of "$1" >/dev/null; }
is_gone() { ! is_alive "$1"; }

# signal NAME SIGNAL
signal() {
  local pid
  pid=$(pid_of "$1") || fail "$1 is not running."
  kill "-$2" "$pid"
}

# Prints the names of all processes that were started in $dir.
processes() {
  local file
  for file in "$dir"/*.pid; do
    [[ ! -e $file ]] || basename "$file" .pid
  done
}

# stop_processes NAME...: sends SIGTERM, then SIGKILL to those that are still running after 8 s. Never fails.
stop_processes() {
  local name deadline
  for name in "$@"; do
    is_alive "$name" && { signal "$name" CONT; signal "$name" TERM; } 2>/dev/null
  done
  deadline=$(($(now_millis) + 8000))
  for name in "$@"; do
    while is_alive "$name" && (($(now_millis) < deadline)); do sleep 0.05; done
    is_alive "$name" && signal "$name" KILL 2>/dev/null
    rm -f "$dir/$name.pid"
  done
  return 0
}

stop_all() {
  local names
  names=$(processes)
  # Word splitting is intended; names contain no spaces.
  # shellcheck disable=SC2086
  stop_processes $names
}

# ------------------------------------------------------------------ coordinators

# write_config CLUSTER API_PORT...: writes one configuration file for all coordinators. Each uses API_PORT and the next
# two ports, for HTTP and Raft.
write_config() {
  local cluster=$1 port number=0
  shift
  : >"$dir/ports"
  {
    echo "# Generated by $0. All coordinators share this file, and read their id from BATON_NODE_ID."
    echo "cluster: $cluster"
    echo "coordinators:"
    for port in "$@"; do
      number=$((number + 1))
      echo "  - {id: n$number, api: \"127.0.0.1:$port\", http: \"127.0.0.1:$((port + 1))\", raft: \"127.0.0.1:$((port + 2))\"}"
      echo "n$number $port $((port + 1)) $((port + 2))" >>"$dir/ports"
    done
  } >"$dir/baton.yaml"
}

# Lets the coordinators create a cluster at their first start. It stores the order that "baton cluster bootstrap" would
# give, which saves a JVM.
order_bootstrap() {
  mkdir -p "$dir/n1"
  : >"$dir/n1/baton.bootstrap"
}

coordinators() { cut -d ' ' -f 1 "$dir/ports"; }
api_port() { sed -n "s/^$1 \([0-9]*\) .*/\1/p" "$dir/ports"; }
http_port() { sed -n "s/^$1 [0-9]* \([0-9]*\) .*/\1/p" "$dir/ports"; }

endpoints() {
  local id list=""
  for id in $(coordinators); do list+=${list:+,}127.0.0.1:$(api_port "$id"); done
  echo "$list"
}

start_coordinator() {
  start "$1" env BATON_HEAP="${BATON_HEAP:-192m}" BATON_NODE_ID="$1" "$baton" server \
    --config "$dir/baton.yaml" "--node.data-dir=$dir/$1"
}

is_ready() { http_ok "$(http_port "$1")" /ready; }

# is_up NAME: checks whether the coordinator is ready. Fails the script immediately if the process has exited.
is_up() {
  is_alive "$1" || fail "$1 exited during startup. End of its log: $(tail -n 3 "$dir/$1.log")"
  is_ready "$1"
}
