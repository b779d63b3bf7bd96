package io.baton.agent.internal.witness;

import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that a process that has exited has left no descendant. Thread-safe.
 *
 * <p>Linux does not record whose child an orphan was, and a daemon leaves its process group, its
 * session and often its environment. So every younger orphan counts, together with its descendants,
 * unless it has provably come from elsewhere. An unrelated orphan can count too, which costs the
 * TTL.
 *
 * <p>The kernel gives orphans to the nearest subreaper or to PID 1. The witness is such an orphan
 * itself, so its parent shows which process that is. It also has the member's cgroup.
 */
final class NoSurvivors implements Evidence {
  /**
   * A process can fork and exit during a scan, so scans are repeated until none finds a new PID.
   */
  private static final int MAX_SCANS = 20;

  /** More PIDs than are allocated in one clock tick, and fewer than a wraparound skips. */
  private static final int MAX_PIDS_PER_TICK = 10_000;

  private final int memberPid;
  private final long memberStart;
  private final int session;
  private final String witness;
  private @Nullable String survivor;
  private boolean empty;

  /** Takes the member's session, and the PID of the witness that the member has started. */
  NoSurvivors(WatchedProcess member, int session, String witness) {
    this.memberPid = Integer.parseInt(member.pid());
    this.memberStart = Long.parseLong(member.startTime());
    this.session = session;
    this.witness = witness;
  }

  /** The caller must have seen that the member has exited. */
  @Override
  public synchronized boolean isComplete() throws IOException {
    if (!empty) {
      int reaper = WatchedProcess.stat(witness).parent();
      empty =
          (survivor == null || !isLeftBehind(survivor, reaper))
              && scan(reaper)
              && WatchedProcess.stat(witness).parent() == reaper;
    }
    return empty;
  }

  private boolean scan(int reaper) throws IOException {
    Set<String> seen = new HashSet<>();
    seen.add(witness);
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
      if (isOlderThanMember(process) || process.hasExited() || isFromElsewhere(process)) {
        return false;
      }
      while (process.parent() != reaper && process.parent() > 1) {
        process = WatchedProcess.stat(Integer.toString(process.parent()));
        if (isOlderThanMember(process)) {
          return false;
        }
      }
      // The parent 0 is outside the PID namespace. Two witnesses must not wait for each other.
      return process.parent() != 0
          && !WatchedProcess.read("/proc/" + process.pid() + "/cmdline")
              .contains(WitnessMain.NAME + '\0');
    } catch (IOException goneOrHidden) {
      return new File("/proc", pid).exists();
    }
  }

  /**
   * A descendant can start a session, but cannot join one. It stays in or below the member's
   * cgroup, unless it asks the service manager for another one.
   */
  private boolean isFromElsewhere(ProcessStat process) throws IOException {
    if (process.session() == session) {
      return false;
    }
    String leader = Integer.toString(process.session());
    return process.session() == 0
        || (new File("/proc", leader).exists() && isOlderThanMember(WatchedProcess.stat(leader)))
        || !cgroupOf(Integer.toString(process.pid())).startsWith(cgroupOf(witness));
  }

  private static String cgroupOf(String pid) throws IOException {
    return new File("/proc/self/cgroup").exists()
        ? managedCgroup(WatchedProcess.read("/proc/" + pid + "/cgroup"))
        : "/";
  }

  /**
   * Returns the path in the service manager's hierarchy, with a slash at its end. That is the named
   * hierarchy of version 1 or the unified one. If both exist, the other one has every process in
   * its root, or repeats the path.
   */
  static String managedCgroup(String cgroupFile) {
    for (String line : cgroupFile.split("\n", -1)) {
      if ((line.startsWith("0::") || line.contains(":name=systemd:")) && !line.endsWith(":/")) {
        return line.split(":", 3)[2] + "/";
      }
    }
    return "/";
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
