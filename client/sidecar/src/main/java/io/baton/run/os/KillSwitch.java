package io.baton.run.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Makes the kernel kill a process group when this process ends, even by SIGKILL.
 *
 * <p>This process holds both ends of a socket pair that is never used. Each end has signal-driven
 * I/O, with the group as its owner and SIGKILL as its signal. Whichever end the kernel closes first
 * is a hangup at the other. The kernel refers to the group itself and not to its number, so a group
 * that reuses the number is safe.
 *
 * <p>A parent-death signal would do less. It reaches no child or daemon of the process, is cleared
 * by a change of user or a setuid program, follows the parent's thread, and cannot be set through
 * {@code posix_spawn}.
 */
public final class KillSwitch {
  /** The number of file descriptors that each switch takes. */
  public static final int DESCRIPTORS = 2;

  private static final int AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int F_SETFL = 4;
  private static final int F_SETOWN = 8;
  private static final int F_SETSIG = 10;
  private static final int F_DUPFD_CLOEXEC = 1030;
  private static final int O_ASYNC = 0x2000;

  /** The descriptors below this one stay free for everything else, however many groups exist. */
  private static final int FIRST_DESCRIPTOR = Math.min(512, ThisProcess.openFileLimit() / 2);

  private final int group;
  private final int[] ends = new int[DESCRIPTORS];

  private KillSwitch(int group) throws IOException {
    this.group = group;
    int[] low = new int[DESCRIPTORS];
    Libc.check("socketpair", Libc.socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, low));
    Spawner.withMostOpenFiles(() ->
        Arrays.setAll(
            ends, end -> Libc.fcntl(low[end], F_DUPFD_CLOEXEC, new NativeLong(FIRST_DESCRIPTOR))));
    Arrays.stream(low).forEach(Libc::close);
    if (ends[0] < 0 || ends[1] < 0) {
      release();
      throw new IOException("the hard limit on open files is too low for so many process groups");
    }
  }

  /**
   * Arms a switch, or returns empty if the group is gone.
   *
   * @param isIntendedGroup is asked once the number is bound to a group, and before that can be
   *     killed
   */
  public static Optional<KillSwitch> arm(int group, BooleanSupplier isIntendedGroup)
      throws IOException {
    KillSwitch created = new KillSwitch(group);
    boolean armed = false;
    try {
      if (created.set(F_SETOWN, -group) == 0 && isIntendedGroup.getAsBoolean()) {
        Libc.check("fcntl", created.set(F_SETSIG, Signal.KILL.number()));
        Libc.check("fcntl", created.set(F_SETFL, O_ASYNC));
        armed = true;
      }
      return armed ? Optional.of(created) : Optional.empty();
    } finally {
      if (!armed) {
        created.release();
      }
    }
  }

  /** Changes both ends, and returns -1 if that fails. */
  private int set(int command, int value) {
    NativeLong argument = new NativeLong(value);
    return Math.min(Libc.fcntl(ends[0], command, argument), Libc.fcntl(ends[1], command, argument));
  }

  /** Returns whether the group has no process left. */
  public boolean isGroupEmpty() {
    return !ProcessInfo.exists(-group);
  }

  /** Frees the switch without killing anything. Must be called once only. */
  public void release() {
    var _ = set(F_SETFL, 0);
    Libc.close(ends[0]);
    Libc.close(ends[1]);
  }
}
