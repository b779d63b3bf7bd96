package io.baton.run.os;

import java.io.File;
import java.util.Arrays;
import java.util.Objects;

/**
 * Finds uninterruptible waits, which tell a disk that does not respond from a service that hangs.
 * It touches no disk itself.
 */
public final class DiskWaits {
  private DiskWaits() {}

  /** Returns whether the process or thread is in such a wait. */
  public static boolean isWaiting(int id) {
    return ProcessInfo.read(id, "status").contains("\nState:\tD");
  }

  /** Returns whether a thread of this process, or a descendant, is in such a wait. */
  public static boolean existInThisTree() {
    String[] threads = new File("/proc/self/task").list();
    return Arrays.stream(Objects.requireNonNullElse(threads, new String[0]))
            .anyMatch(thread -> isWaiting(Integer.parseInt(thread)))
        || ProcessHandle.current().descendants().anyMatch(each -> isWaiting((int) each.pid()));
  }
}
