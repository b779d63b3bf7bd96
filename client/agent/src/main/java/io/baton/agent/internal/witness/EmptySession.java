package io.baton.agent.internal.witness;

import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that a process that has exited has left no descendant in its Unix session, which
 * includes its process group. Programs such as {@code timeout} leave the group, but not the
 * session. Thread-safe.
 *
 * <p>The session also has the member's ancestors and siblings, such as the script that started it.
 * They differ from its descendants in their parents. The kernel gives orphans to the nearest
 * subreaper or to PID 1, and the witness's shell is such an orphan itself, so its parent shows
 * which process that is. A process counts as left behind if the first of its ancestors that is
 * older than the member is that reaper. An unrelated orphan can therefore count too, which costs
 * the TTL.
 */
final class EmptySession implements Evidence {
  /**
   * A process can fork and exit during a scan, so scans are repeated until none finds a new PID.
   */
  private static final int MAX_SCANS = 20;

  /** More PIDs than are allocated in one clock tick, and fewer than a wraparound skips. */
  private static final int MAX_PIDS_PER_TICK = 10_000;

  private final int memberPid;
  private final long memberStart;
  private final int session;
  private final String shell;
  private @Nullable String survivor;
  private boolean empty;

  /** Takes the PID of the witness's shell, which the member has started. */
  EmptySession(WatchedProcess member, int session, String shell) {
    this.memberPid = Integer.parseInt(member.pid());
    this.memberStart = Long.parseLong(member.startTime());
    this.session = session;
    this.shell = shell;
  }

  /** The caller must have seen that the member has exited. */
  @Override
  public synchronized boolean isComplete() throws IOException {
    if (!empty) {
      int reaper = WatchedProcess.stat(shell).parent();
      empty =
          (survivor == null || !isLeftBehind(survivor, reaper))
              && scan(reaper)
              && WatchedProcess.stat(shell).parent() == reaper;
    }
    return empty;
  }

  private boolean scan(int reaper) throws IOException {
    Set<String> seen = new HashSet<>();
    seen.add(shell);
    seen.add(Integer.toString(WatchedProcess.stat("self").pid()));
    for (int i = 0; i < MAX_SCANS; i++) {
      String[] names = new File("/proc").list();
      if (names == null) {
        throw new IOException("cannot list /proc");
      }
      int known = seen.size();
      for (String name : names) {
        if (Character.isDigit(name.charAt(0)) && seen.add(name) && isLeftBehind(name, reaper)) {
          survivor = name;
          return false;
        }
      }
      if (seen.size() == known) {
        return true;
      }
    }
    return false;
  }

  private boolean isLeftBehind(String pid, int reaper) {
    try {
      ProcessStat process = WatchedProcess.stat(pid);
      if (process.session() != session || process.hasExited()) {
        return false;
      }
      while (!isOlderThanMember(process)) {
        if (process.parent() == reaper || process.parent() <= 1) {
          return true;
        }
        process = WatchedProcess.stat(Integer.toString(process.parent()));
      }
      return false;
    } catch (IOException goneOrHidden) {
      return new File("/proc", pid).exists();
    }
  }

  /** A script often starts the member in the clock tick of its own start. */
  private boolean isOlderThanMember(ProcessStat process) {
    int pidsBefore = memberPid - process.pid();
    return process.startTicks() < memberStart
        || (process.startTicks() == memberStart
            && pidsBefore > 0
            && pidsBefore < MAX_PIDS_PER_TICK);
  }
}
