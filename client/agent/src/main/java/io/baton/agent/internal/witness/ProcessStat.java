package io.baton.agent.internal.witness;

import java.io.IOException;

/**
 * The fields of Linux's {@code /proc/PID/stat} that Baton uses. The crash witness and the guard
 * load this class, so it must depend only on the JDK.
 *
 * @param name the first 15 bytes of the program's name
 * @param state a letter, such as {@code T} for a stopped process and {@code Z} for a zombie
 * @param flags the kernel's {@code PF_} flags
 * @param startTicks when the process started; with the PID, this identifies it
 */
public record ProcessStat(
    int pid,
    String name,
    char state,
    int parent,
    int session,
    long flags,
    int threads,
    long startTicks) {
  // Positions, counted from the field after the name.
  private static final int STATE = 0;
  private static final int PARENT = 1;
  private static final int SESSION = 3;
  private static final int FLAGS = 6;
  private static final int THREADS = 17;
  private static final int START_TIME = 19;

  /**
   * Returns whether no thread of the process is left. A process is shown as a zombie as soon as its
   * first thread has exited, even if others still run.
   */
  boolean hasExited() {
    return state == 'Z' && threads == 1;
  }

  /**
   * Parses the text of the file.
   *
   * @throws IOException if the text is empty or incomplete
   */
  public static ProcessStat parse(String text) throws IOException {
    // The name may contain spaces and parentheses.
    int nameStart = text.indexOf('(');
    int nameEnd = text.lastIndexOf(')');
    String[] fields = text.substring(nameEnd + 1).trim().split(" ", -1);
    // The last field that is used is complete only if another one follows it.
    if (nameStart < 0 || nameEnd < nameStart || fields.length <= START_TIME + 1) {
      throw new IOException("the process status in /proc is incomplete");
    }
    try {
      return new ProcessStat(
          Integer.parseInt(text.substring(0, nameStart).trim()),
          text.substring(nameStart + 1, nameEnd),
          fields[STATE].charAt(0),
          Integer.parseInt(fields[PARENT]),
          Integer.parseInt(fields[SESSION]),
          Long.parseLong(fields[FLAGS]),
          Integer.parseInt(fields[THREADS]),
          Long.parseLong(fields[START_TIME]));
    } catch (NumberFormatException e) {
      throw new IOException("the process status in /proc is invalid", e);
    }
  }
}
