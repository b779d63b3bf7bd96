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
  private static final int MAX_FILE_BYTES = 8192;

  /** The PID namespace in which the kernel starts. Its number is a constant of the kernel. */
  private static final String ROOT_NAMESPACE = "pid:[4026531836]";

  /** Returns this process. Fails if there is no Linux {@code /proc}. */
  public static WatchedProcess current() throws IOException {
    ProcessStat stat = stat("self");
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
      return !Integer.toString(stat("self").parent()).equals(pid)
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
   * Returns whether a witness could outlive this process, which must be the caller, and see all of
   * its children. A container ends with its main process, which is PID 1, the child of a small init
   * program, or the child of a process outside. The mount option hidepid hides setuid children.
   */
  boolean allowsDefaultWitness() {
    try {
      String init = stat("1").name();
      int parent = stat("self").parent();
      return namespace.equals(ROOT_NAMESPACE)
          || parent > 1
          || (parent == 1 && init.equals("systemd"));
    } catch (IOException hidden) {
      return false;
    }
  }

  /** Interprets {@code /proc/PID/stat}. */
  boolean showsExit(String text) throws IOException {
    ProcessStat stat = ProcessStat.parse(text);
    return !Long.toString(stat.startTicks()).equals(startTime) || stat.hasExited();
  }

  /** Reads the status of a process, given its PID or "self". */
  static ProcessStat stat(String pid) throws IOException {
    return ProcessStat.parse(read("/proc/" + pid + "/stat"));
  }

  static String read(String path) throws IOException {
    try (InputStream in = new FileInputStream(path)) {
      byte[] bytes = new byte[MAX_FILE_BYTES];
      return new String(
          bytes, 0, in.readNBytes(bytes, 0, bytes.length), StandardCharsets.ISO_8859_1);
    }
  }
}
