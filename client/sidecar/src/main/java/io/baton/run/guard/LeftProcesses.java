package io.baton.run.guard;

import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Classifies the processes that a command's main process has left behind at its exit. */
final class LeftProcesses {
  private static final Set<String> KEY_AGENTS =
      Set.of("ssh-agent", "gpg-agent", "dirmngr", "keyboxd", "scdaemon");

  /** Work that detaches, such as the delivery of a mail, usually ends within this time. */
  private static final Duration MAX_DETACHED_WORK = Duration.ofSeconds(10);

  private LeftProcesses() {}

  /**
   * Returns whether the process is an agent of OpenSSH or GnuPG, or a shared SSH connection.
   * Scripts leave those behind without noticing, and they are never the command's work.
   */
  static boolean isKeyAgent(ProcessInfo process) {
    return KEY_AGENTS.contains(process.name())
        || (process.name().equals("ssh")
            && ProcessInfo.read(process.pid(), "cmdline").contains(" [mux]"));
  }

  /**
   * Returns whether the process is a script's background work, as opposed to a daemon, which has
   * left the command's session, has closed the command's output, and stays.
   */
  static boolean isBackgroundWork(ProcessInfo process, int commandSession) {
    // A process that has exited may have forked first, so the decision waits until it is reaped.
    return !isKeyAgent(process)
        && (process.exited()
            || process.session() == commandSession
            || process.age().compareTo(MAX_DETACHED_WORK) < 0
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
