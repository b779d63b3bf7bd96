package io.baton.run.postgres;

import io.baton.run.os.Descendants;
import io.baton.run.os.DiskWaits;
import io.baton.run.os.ProcessInfo;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds out whether the clients of a primary wait for its disk. The agent decides when that is a
 * stall. Used by one probe at a time.
 */
final class PendingWrite {
  /** Whoever writes the WAL holds the lock of the same name, for which the others wait. */
  private static final String WAITS_FOR_WAL =
      """
      SELECT count(*) > 0 FROM pg_stat_get_activity(NULL)
        WHERE backend_type IN ('client backend', 'walwriter') AND wait_event ~* '^wal(init)?(write|sync)$'\
      """;

  /** Matches the titles of the processes that no commit needs to wait for. */
  private static final Pattern BACKGROUND =
      Pattern.compile(": (checkpointer|background writer|autovacuum|archiver|walsender|logger)\\b");

  /** One wait of a process in the kernel. */
  private record Wait(int pid, long number) {}

  private final Node node;
  private Set<Wait> previous = Set.of();
  private long previousOffset;

  PendingWrite(Node node) {
    this.node = node;
  }

  /** Describes such a wait, or returns an empty string. */
  String find(long offset) throws IOException, InterruptedException {
    Set<Wait> current = offset == previousOffset ? uninterruptibleWaits() : Set.of();
    boolean blocked = !Collections.disjoint(current, previous);
    previous = current;
    previousOffset = offset;
    return blocked || node.server.row(WAITS_FOR_WAL).flag(0) ? "PostgreSQL waits for its disk" : "";
  }

  /** On a frozen file system, a session can block before it appears in any view. */
  private Set<Wait> uninterruptibleWaits() throws IOException {
    Set<Wait> waits = new HashSet<>();
    Optional<ServerProcesses.Postmaster> postmaster = node.processes.postmaster();
    if (postmaster.isPresent()) {
      for (ProcessInfo child : Descendants.childrenOf(postmaster.get().pid())) {
        if (DiskWaits.isWaiting(child.pid())
            && !BACKGROUND.matcher(ProcessInfo.read(child.pid(), "cmdline")).find()) {
          waits.add(new Wait(child.pid(), ServerProcesses.waits(child.pid())));
        }
      }
    }
    return waits;
  }
}
