package io.baton.run.os;

import java.util.OptionalInt;

/**
 * A number that is attached to another process, and that its later descendants inherit, whoever
 * adopts them. It is stored in the soft limit on file locks, which Linux does not enforce.
 */
public final class ProcessMark {
  /** The mark of a process that has none. */
  public static final int NONE = 0;

  private static final int RLIMIT_LOCKS = 10;

  /** The upper half of a limit that holds a mark. */
  private static final long TAG = 0x62746e00L;

  private ProcessMark() {}

  /** Returns the mark of a process; empty if the process is gone or belongs to another user. */
  public static OptionalInt of(int pid) {
    long[] limit = new long[2];
    if (Libc.prlimit(pid, RLIMIT_LOCKS, null, limit) != 0) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(limit[0] >>> Integer.SIZE == TAG ? (int) limit[0] : NONE);
  }

  /** Marks a process with a positive number, and returns whether that was possible. */
  public static boolean set(int pid, int mark) {
    long[] limit = new long[2];
    if (Libc.prlimit(pid, RLIMIT_LOCKS, null, limit) != 0) {
      return false;
    }
    limit[0] = (TAG << Integer.SIZE) | mark;
    return Libc.prlimit(pid, RLIMIT_LOCKS, limit, null) == 0;
  }
}
