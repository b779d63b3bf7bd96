package io.baton.run.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * A process's entry in {@code /proc/PID/stat}.
 *
 * @param startTicks when it started; with the PID, this identifies the process
 * @param stopped whether a signal such as SIGSTOP has paused it
 */
public record ProcessInfo(int pid, int parent, int session, long startTicks, boolean stopped) {
  /** Reads the process's entry; empty if the process is gone. */
  public static Optional<ProcessInfo> of(int pid) {
    String stat = read(pid, "stat");
    if (stat.isEmpty()) {
      return Optional.empty();
    }
    // The second field is the program's name, which may contain spaces and parentheses.
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Optional.of(
        new ProcessInfo(
            pid,
            Integer.parseInt(fields[1]),
            Integer.parseInt(fields[3]),
            Long.parseLong(fields[19]),
            fields[0].equals("T")));
  }

  /** Returns a hexadecimal mask of {@code /proc/PID/status}, or 0 if the process is gone. */
  public static long statusMask(int pid, String field) {
    String status = read(pid, "status");
    int start = status.indexOf("\n" + field + ":");
    if (start < 0) {
      return 0;
    }
    String value = status.substring(start + field.length() + 2, status.indexOf('\n', start + 1));
    return Long.parseUnsignedLong(value.strip(), 16);
  }

  /** Returns whether the process's main thread is blocked in {@code sigwait} or a variant of it. */
  public static boolean isWaitingForSignal(int pid) {
    return read(pid, "wchan").contains("sigtimedwait");
  }

  /** Returns a value that no other process has, even one that reuses the PID. */
  public String identity() {
    return pid + "@" + startTicks;
  }

  private static String read(int pid, String file) {
    try (InputStream input = new FileInputStream("/proc/" + pid + "/" + file)) {
      return new String(input.readAllBytes(), ISO_8859_1);
    } catch (IOException processIsGone) {
      return "";
    }
  }
}
