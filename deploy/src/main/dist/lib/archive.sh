# shellcheck shell=sh disable=SC2034,SC2154
# Finds and builds the AppCDS archive for the current JVM and jars. bin/baton sources this file after setting $home,
# $java, $native_access and $tls_options. The archive cuts the startup time by more than half. It is a directory with
# RocksDB's unpacked native library, and one file for each kind of process, because nearly all of a mapped file becomes
# resident: server.jsa, cli.jsa, supervisor.jsa and guard.jsa. server.args has the class path of server.jsa.

# Sets $client_jars to the class path of the CLI, and $metrics_jars to what sidecars append to it. Every service lookup
# opens all jars, and their directories then stay in the heap, so the server's jars and unused ones are left out.
find_client_jars() {
  client_jars=
  metrics_jars=
  for jar in "$home"/lib/*.jar; do
    case ${jar##*/} in
      baton-coordinator-* | ratis-* | rocksdbjni-* | logback-* | proto-google-common-protos-*) ;;
      *annotations-* | jspecify-* | jsr305-* | listenablefuture-* | grpc-context-*) ;;
      micrometer-* | prometheus-* | HdrHistogram-*) metrics_jars=$metrics_jars:$jar ;;
      *) client_jars=${client_jars:+$client_jars:}$jar ;;
    esac
  done
}

# The archive is stored in the installation directory, or in the user's cache if the installation is read-only. It
# contains executable code, so it must never be stored in a directory that other users can write to.
cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
cache=${cache:+$cache/baton}

# Sets $key to the archive's name, and $archive to its path, or to an empty string if it does not exist. The JVM
# validates only the sizes and modification times of jars, which can stay the same after a change, so the key also
# covers the contents of Baton's own jars. It ignores directories, because every build recreates them.
find_archive() {
  key=$({
    stat -L -c '%n %s %Y' "$java" "$home"/lib/*.* || stat -L -f '%N %z %m' "$java" "$home"/lib/*.*
    cksum "$home"/lib/baton-*.jar
  } 2>/dev/null | cksum)
  key=${key%% *}
  archive=$home/archive/$key.cds
  if [ -r "$archive" ]; then return; fi
  archive=$cache/$key.cds
  # -O is not POSIX, but all common shells support it.
  # shellcheck disable=SC3067
  if [ -r "$archive" ] && [ -O "$archive" ]; then return; fi
  archive=
}

# Sets $directory to the place for a new archive, or returns 1 if there is none.
choose_directory() {
  for directory in "$home/archive" ${cache:+"$cache"}; do
    if mkdir -p "$directory" 2>/dev/null && [ -w "$directory" ]; then return; fi
  done
  return 1
}

# Builds the archive, or returns 1 and sets $archive_error. This function changes the shell's traps and environment, so
# the caller must exit afterwards.
build_archive() {
  unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS
  archive_error="neither $home/archive nor the user's cache directory is writable"
  choose_directory || return 1
  if [ "$(df -Pk "$directory" | awk 'NR == 2 { print $4 }')" -lt 1000000 ]; then
    archive_error="less than 1 GB is free in $directory"
    return 1
  fi

  # The work directory also serves as a lock. One that is older than an hour is considered abandoned.
  work=$directory/$key.new
  find "$directory" -name '*.new' -mmin +60 -prune -exec rm -rf {} +
  if ! mkdir "$work" 2>/dev/null; then
    archive_error="another process is already building it in $work"
    return 1
  fi
  trap 'rm -rf "$work"' EXIT
  trap 'rm -f "$directory/$key.attempt"; exit 1' HUP INT TERM

  mkdir -p "$work/new/lib"
  if ! "$java" "$native_access" -cp "$home/lib/*" io.baton.coordinator.storage.RocksLibrary "$work/new/lib" >"$work/log" 2>&1; then
    archive_error="cannot unpack the RocksDB native library: $(head -n 1 "$work/log")"
    return 1
  fi
  if ! list_classes; then
    archive_error="the training run failed: $(tail -n 1 "$work/log")"
    return 1
  fi
  find_client_jars
  cat "$work/training/lock.classes" "$work/training/once.classes" >>"$work/training/cli.classes" 2>/dev/null || true
  # The JVM expands lib/* in the file system's order, which changes when a container image is unpacked.
  server_jars=$(printf '%s:' "$home"/lib/*.jar)
  printf '%s\n' "${server_jars%:}" | sed -e 's/[\\"]/\\&/g' -e 's/.*/-cp "&"/' >"$work/new/server.args"
  dump server "${server_jars%:}" && dump cli "$client_jars" || return 1
  # The training run has a supervisor only on Linux. Its file omits TLS, which would be resident even if it is not used.
  if [ -e "$work/training/guard.classes" ]; then
    set -- "$home"/lib/baton-run-*.jar "$home"/lib/jna-*.jar
    dump guard "$1:$2" && dump supervisor "$client_jars" '/ssl/|/tcnative/|crypto/|sun/security/|/security/(cert|spec)/' || return 1
  fi
  rm -rf "$directory/$key.cds" "$directory"/*.attempt
  mv "$work/new" "$directory/$key.cds"
  # Keep the previous archive too, for users who switch between two JVMs, and delete the older ones. Up to release
  # 0.2.0, an archive was KEY.jsa and KEY.lib.
  # shellcheck disable=SC2012
  ls -dt "$directory"/*.cds "$directory"/*.jsa 2>/dev/null | tail -n +3 |
    while IFS= read -r old; do rm -rf "$old" "${old%.*}.lib"; done
}

# Writes the classes that each process of a short training run loads to $work/training/NAME.classes. The run has a
# private directory and an empty environment, so that it cannot reach the user's cluster, data or systemd.
# shellcheck disable=SC2086
list_classes() (
  mkdir -m 700 "$work/training" && cd "$work/training" &&
    env -i ${LANG:+"LANG=$LANG"} ${LC_ALL:+"LC_ALL=$LC_ALL"} BATON_CREDENTIALS=admin \
      "$java" "@$home/lib/training.args" $tls_options -XX:DumpLoadedClassList=cli.classes \
      -Duser.home="$PWD" -Djava.io.tmpdir="$PWD" -Djava.library.path="$PWD/../new/lib" \
      -cp "$home/lib/*:$home/lib/certs/*" io.baton.cli.training.TrainingRun io.baton.coordinator.Main >/dev/null 2>../log
)

# dump NAME CLASS_PATH [PATTERN]: archives the classes of a process, except for those that match the pattern.
dump() {
  # Omit generated classes and those in lib/certs, which are not on the class path. Also omit the lambdas and resolved
  # constants that would link picocli's classes, which would then be excluded because of their old class file version.
  picocli='^@lambda-proxy (.*picocli|io/baton/cli/(Main|command/BatonCommand) )|^@cp (picocli|io/baton/cli)'
  grep -Ev "^#| source:|[$]Proxy[0-9]|0x|org/bouncycastle|$picocli${3:+|$3}" "$work/training/$1.classes" |
    sed 's/ id:.*//' | awk '!seen[$0]++' >"$work/classes"
  # The JVM uses the archived module graph only if native access is the same as at run time. The collector may differ.
  "$java" -Xshare:dump -XX:SharedClassListFile="$work/classes" -XX:SharedArchiveFile="$work/new/$1.jsa" \
    "$native_access" -XX:+UseSerialGC -Xmx256m -cp "$2" >"$work/log" 2>&1 && return
  archive_error="java -Xshare:dump failed: $(tail -n 1 "$work/log")"
  return 1
}

# Builds the archive in a detached process at the lowest priority. Does nothing in a container or under a cgroup CPU or
# memory limit, because the build would use up resources that the service needs. Nor does it under a supervisor, which would
# take the build for a process that its command has left behind.
build_archive_in_background() {
  cgroup_root=/sys/fs/cgroup
  own_cgroup=$cgroup_root$(sed -n 's/^0:://p' /proc/self/cgroup 2>/dev/null || true)
  if [ $$ -eq 1 ] || [ -n "${BATON_GROUP:-}" ] ||
    grep -qs '^[0-9]' "$own_cgroup/memory.max" "$own_cgroup/cpu.max" "$cgroup_root/cpu/cpu.cfs_quota_us" ||
    grep -Eqs '^[0-9]{1,15}$' "$cgroup_root/memory/memory.limit_in_bytes"; then return; fi
  choose_directory || return 0
  # Every command comes here, so a build that has failed is repeated only after a day.
  [ -z "$(find "$directory/$key.attempt" -mmin -1440 2>/dev/null)" ] || return 0
  echo 2>/dev/null >"$directory/$key.attempt" || return 0
  set -- nice -n 19 "$home/bin/baton" server --prepare
  # In the caller's session, the build would look like work that a crashed member has left behind.
  ! command -v setsid >/dev/null || set -- setsid "$@"
  # The build must not keep the caller's pipes or locks open. Other shells cannot close descriptors above 9.
  # shellcheck disable=SC2016 # The inner shell expands these.
  ! command -v bash >/dev/null ||
    set -- bash -c 'for n in /dev/fd/??*; do [ ! -e "$n" ] || eval "exec ${n##*/}>&-"; done; exec "$@"' build "$@"
  (cd / && exec "$@" &) </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
}
