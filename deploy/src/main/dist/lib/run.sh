# shellcheck shell=sh disable=SC2154
# Launcher functions for "baton run", "cron", "once" and "lock". The supervised command must inherit the signal masks,
# file descriptors and environment that the launcher was started with. The shell and the JVM both change that state, so it
# is saved for the supervisor (see InheritedEnvironment.java). bin/baton sources this file after setting $home.

# save_inheritance SIGNAL_MASKS
save_inheritance() {
  BATON_INHERITED=$1
  for descriptor in "/proc/$$/fd/"*; do
    descriptor=${descriptor##*/}
    # Record only descriptors that a child process inherits, not the shell's internal ones.
    if [ "$descriptor" -gt 2 ] && readlink "/proc/self/fd/$descriptor" >/dev/null; then
      BATON_INHERITED="$BATON_INHERITED $descriptor"
    fi
  done
  export BATON_INHERITED

  # The shell drops variables such as spring.profiles.active, but the kernel still has the original environment.
  # It is saved in parts, since one variable cannot exceed 128 KB.
  parts=$(base64 -w 65536 <"/proc/$$/environ") || fail "cannot read the environment from /proc/$$/environ"
  count=0
  for part in $parts; do
    export "BATON_INHERITED_ENVIRONMENT_$count=$part"
    count=$((count + 1))
  done

  # These options are meant for the service's JVM. The locale lets the supervisor use file names that are not ASCII.
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  export LC_ALL=C.UTF-8
}

# exec_supervisor JAVA CLASS_PATH JAVA_ARGUMENT...
# The supervisor reads signals from a signalfd, so they must be blocked before the JVM starts its threads.
exec_supervisor() {
  java=$1
  # The list of jars would make the output of ps unreadable. The command inherits neither of these variables.
  export CLASSPATH="$2" MALLOC_ARENA_MAX=1
  shift 2
  signals=HUP,INT,QUIT,TERM,USR1,USR2,WINCH
  # The JVM would use SIGUSR2 internally.
  export _JAVA_SR_SIGNUM=60
  options=@$home/lib/supervisor.args
  set -- "$java" "$options" "$@"
  if env --block-signal=$signals env >/dev/null 2>&1; then exec env --block-signal=$signals "$@"; fi
  exec "$java" "$options" -XX:+DisableAttachMechanism io.baton.run.os.BlockSignalsMain $signals "$@"
}
