package io.baton.agent.internal.witness;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Identifies a Linux process. The start time tells it from a later process with the same PID.
 *
 * @param namespace the PID namespace
 * @param pid the name of the process's directory in its own {@code /proc}
 */
public record WatchedProcess(String bootId, String namespace, String pid, String startTime) {
  private static final int MAX_FILE_BYTES = 2048;

  /** Returns this process. Fails if there is no Linux {@code /proc}. */
  public static WatchedProcess current() throws IOException {
    ProcessStat stat = ownStat();
    return new WatchedProcess(
        read("/proc/sys/kernel/random/boot_id").trim(),
        Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString(),
        Integer.toString(stat.pid()),
        Long.toString(stat.startTicks()));
  }

  /**
   * Returns whether no thread of the process is left. The caller must be in the same PID namespace.
   * The result is false if in doubt.
   */
  boolean hasExited() {
    try {
      // The mount option hidepid can hide a process, but not the fact that it is the caller's
      // parent.
      return !Integer.toString(ownStat().parent()).equals(pid)
          && (!new File("/proc/" + pid).exists() || showsExit(read("/proc/" + pid + "/stat")));
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Returns whether the process is running, and is not the caller. False if in doubt. */
  boolean isAnotherRunningProcess() {
    try {
      WatchedProcess self = current();
      return self.namespace.equals(namespace)
          && !self.pid.equals(pid)
          && !showsExit(read("/proc/" + pid + "/stat"));
    } catch (IOException goneOrHidden) {
      return false;
    }
  }

  /**
   * Interprets {@code /proc/PID/stat}. A process is shown as a zombie as soon as its first thread
   * has exited, even if others still run.
   */
  boolean showsExit(String text) throws IOException {
    ProcessStat stat = ProcessStat.parse(text);
    return !Long.toString(stat.startTicks()).equals(startTime)
        || (stat.state() == 'Z' && stat.threads() == 1);
  }

  private static ProcessStat ownStat() throws IOException {
    return ProcessStat.parse(read("/proc/self/stat"));
  }

  private static String read(String path) throws IOException {
    try (InputStream in = new FileInputStream(path)) {
      byte[] bytes = new byte[MAX_FILE_BYTES];
      return new String(
          bytes, 0, in.readNBytes(bytes, 0, bytes.length), StandardCharsets.ISO_8859_1);
    }
  }
}
