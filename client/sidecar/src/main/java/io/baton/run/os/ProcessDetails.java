package io.baton.run.os;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads from {@code /proc} which program a process runs. One that is gone yields empty results. */
public final class ProcessDetails {
  private static final long PF_FORKNOEXEC = 0x40;

  private ProcessDetails() {}

  /** Returns the IDs of a process's threads, which {@link ProcessInfo#statusMask} accepts too. */
  public static List<Integer> threads(int pid) {
    String[] names = new File("/proc/" + pid + "/task").list();
    return names == null ? List.of() : Stream.of(names).map(Integer::valueOf).toList();
  }

  /** Returns the path of a process's program, or an empty string if it cannot be read. */
  public static String executable(int pid) {
    return link(pid, "exe");
  }

  /** Returns the name of the file behind a descriptor, or an empty string if it cannot be read. */
  public static String openFile(int pid, int descriptor) {
    return link(pid, "fd/" + descriptor);
  }

  private static String link(int pid, String name) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + pid + "/" + name)).toString();
    } catch (IOException goneOrHidden) {
      return "";
    }
  }

  /** Returns the arguments, each followed by a NUL character. A zombie has none. */
  static String commandLine(int pid) {
    return ProcessInfo.read(pid, "cmdline");
  }

  /** Returns whether a process has executed no program since it was forked. */
  static boolean isUnchangedFork(int pid) {
    return ProcessInfo.stat(pid).filter(stat -> (stat.flags() & PF_FORKNOEXEC) != 0).isPresent();
  }
}
