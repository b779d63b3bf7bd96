package io.baton.run.guard;

import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies the processes that a command's main process has left behind at its exit. */
final class LeftProcesses {
  private static final Set<String> KEY_AGENTS =
      Set.of("ssh-agent", "gpg-agent", "dirmngr", "keyboxd", "scdaemon");

  /** The master of {@code ControlPersist}, and its connection through a jump host. */
  private static final Pattern SHARED_SSH_CONNECTION =
      Pattern.compile(" \\[mux]|\0-[a-zA-Z]?W\0[^\0]+:\\d+\0");

  private static final Pattern GIT_DAEMON =
      Pattern.compile("\0(credential-cache|fsmonitor)--daemon\0");
  private static final Pattern GIT_HOUSEKEEPING = Pattern.compile("\0(gc|maintenance)\0");

  /** Work that detaches, such as the delivery of a mail, usually ends within this time. */
  private static final Duration MAX_DETACHED_WORK = Duration.ofSeconds(10);

  private LeftProcesses() {}

  /**
   * Returns whether OpenSSH, GnuPG or Git keeps the process for later calls. Scripts leave such a
   * process behind without noticing, and it is never the command's work.
   */
  static boolean isToolDaemon(ProcessInfo process) {
    return KEY_AGENTS.contains(process.name())
        || runs(process, "ssh", SHARED_SSH_CONNECTION)
        || runs(process, "git", GIT_DAEMON);
  }

  /**
   * Returns whether the process is the housekeeping that commands such as {@code git pull} detach.
   * It ends by itself, and leaves temporary files and locks behind if it is killed.
   */
  static boolean isHousekeeping(ProcessInfo process) {
    return runs(process, "git", GIT_HOUSEKEEPING);
  }

  private static boolean runs(ProcessInfo process, String program, Pattern arguments) {
    return process.name().equals(program)
        && arguments.matcher(ProcessInfo.read(process.pid(), "cmdline")).find();
  }

  /**
   * Returns whether the process is a script's background work, as opposed to a daemon, which has
   * left the command's session, has closed the command's output, and stays.
   */
  static boolean isBackgroundWork(ProcessInfo process, int commandSession) {
    // A process that has exited may have forked first, so the decision waits until it is reaped.
    return !isToolDaemon(process)
        && (process.exited()
            || process.session() == commandSession
            || process.age().compareTo(MAX_DETACHED_WORK) < 0
            || isHousekeeping(process)
            || sharesOutput(process));
  }

  private static boolean sharesOutput(ProcessInfo process) {
    Set<String> shared = outputs(process.pid());
    shared.retainAll(outputs(ThisProcess.PID));
    shared.removeAll(List.of("", "/dev/null"));
    return !shared.isEmpty();
  }

  private static Set<String> outputs(int pid) {
    return new HashSet<>(List.of(ProcessDetails.openFile(pid, 1), ProcessDetails.openFile(pid, 2)));
  }
}
