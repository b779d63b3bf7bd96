package io.baton.run.os;

import java.io.IOException;

/** Decides which of this process's Linux capabilities its children inherit. */
public final class Capabilities {
  private static final int VERSION_3 = 0x20080522;
  private static final int NET_ADMIN = 1 << 12;
  private static final int NET_RAW = 1 << 13;

  /** The index of the inheritable set's lower half, after the effective and the permitted one. */
  private static final int INHERITABLE = 2;

  private Capabilities() {}

  /**
   * Keeps {@code CAP_NET_ADMIN} and {@code CAP_NET_RAW} for this process, but passes them to no
   * program that it starts. The kernel also removes from the ambient set what is not inheritable.
   * Other capabilities were granted for the program, and stay. A program that runs as root regains
   * all of them.
   *
   * <p>Capabilities belong to a thread, so call this before any thread that starts programs is
   * created, and from the thread that creates them.
   */
  public static void withholdNetworkCapabilities() throws IOException {
    int[] header = {VERSION_3, 0};
    int[] sets = new int[6];
    Libc.check("capget", Libc.capget(header, sets));
    if ((sets[INHERITABLE] & (NET_ADMIN | NET_RAW)) != 0) {
      sets[INHERITABLE] &= ~(NET_ADMIN | NET_RAW);
      Libc.check("capset", Libc.capset(header, sets));
    }
  }
}
