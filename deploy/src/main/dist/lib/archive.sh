# shellcheck shell=sh disable=SC2034,SC2154
# The class-data archive of one Java and these jars, for bin/baton, which has set $home and $java. Beside it lies the
# native library of RocksDB, unpacked: together they save more than half of what a start costs.

# It lies beside the jars, or in the user's cache where the installation is read-only. It is code: never where others
# may write.
cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
cache=${cache:+$cache/baton}

# Sets $key, which names the archive, and $archive: its file, or nothing where there is none. The JVM itself compares
# times and sizes of jars only, and both can be the same after a change: so what is in ours counts, too. A directory
# doesn't count: each build makes it anew.
find_archive() {
  key=$({
    stat -L -c '%n %s %Y' "$java" "$home"/lib/*.* || stat -L -f '%N %z %m' "$java" "$home"/lib/*.*
    cksum "$home"/lib/baton-*.jar
  } 2>/dev/null | cksum)
  key=${key%% *}
  archive=$home/archive/$key.jsa
  if [ -r "$archive" ]; then return; fi
  archive=$cache/$key.jsa
  # Every sh that we know has -O.
  # shellcheck disable=SC3067
  if [ -r "$archive" ] && [ -O "$archive" ]; then return; fi
  archive=
}

# Makes it, or says in $problem why not. It changes this process's traps and environment: nothing else may need them.
make_archive() {
  unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS
  problem="$home/archive can't be written, nor a cache of this user"
  for directory in "$home/archive" ${cache:+"$cache"}; do
    if mkdir -p "$directory" 2>/dev/null && [ -w "$directory" ]; then break; fi
    directory=
  done
  [ -n "$directory" ] || return 1
  if [ "$(df -Pk "$directory" | awk 'NR == 2 { print $4 }')" -lt 1000000 ]; then
    problem="less than 1 GB is free in $directory"
    return 1
  fi

  # The directory that it is made in is the lock, too. After an hour nobody is at work there any more.
  work=$directory/$key.new
  find "$directory" -name '*.new' -mmin +60 -prune -exec rm -rf {} +
  if ! mkdir "$work" 2>/dev/null; then
    problem="another process is making it in $work"
    return 1
  fi
  trap 'rm -rf "$work"' EXIT
  trap 'exit 1' HUP INT TERM

  # Java 17 stores objects with G1 only, and uses them with any collector.
  if ! "$java" -Xshare:dump -XX:SharedClassListFile="$home/lib/classes.txt" -XX:SharedArchiveFile="$work/new.jsa" \
    -XX:+UseG1GC -Xmx256m -cp "$home/lib/*" >"$work/log" 2>&1; then
    problem="Java says: $(tail -n 1 "$work/log")"
    return 1
  fi
  mkdir "$work/lib"
  if ! "$java" -cp "$home/lib/*" io.baton.coordinator.storage.RocksLibrary "$work/lib" >"$work/log" 2>&1; then
    problem="RocksDB's library can't be unpacked: $(head -n 1 "$work/log")"
    return 1
  fi
  rm -rf "$directory/$key.lib"
  mv "$work/lib" "$directory/$key.lib"
  mv "$work/new.jsa" "$directory/$key.jsa"
  # Of older ones the newest stays, for whoever changes between two Javas.
  # shellcheck disable=SC2012
  ls -t "$directory"/*.jsa | tail -n +3 | while IFS= read -r old; do rm -rf "$old" "${old%.jsa}.lib"; done
}

# Has it made at the lowest priority by a process that outlives this one. Not in a container, nor where this process
# has its time or memory rationed: whoever it starts would take from its share.
make_archive_meanwhile() {
  groups=/sys/fs/cgroup
  own=$groups$(sed -n 's/^0:://p' /proc/self/cgroup 2>/dev/null || true)
  if [ $$ -eq 1 ] || grep -qs '^[0-9]' "$own/memory.max" "$own/cpu.max" "$groups/cpu/cpu.cfs_quota_us" ||
    grep -Eqs '^[0-9]{1,15}$' "$groups/memory/memory.limit_in_bytes"; then return; fi
  (cd / && nice -n 19 "$home/bin/baton" server --prepare </dev/null >/dev/null 2>&1 &)
}
