package io.baton.run.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads from {@code /proc} which program a process runs. One that is gone yields empty results. */
public final class ProcessDetails {
  /** The position of the kernel's flags in {@code stat}, counted from the field after the name. */
  private static final int FLAGS = 6;

  private static final long PF_FORKNOEXEC = 0x40;

  private ProcessDetails() {}

  /** Returns the IDs of a process's threads, which {@link ProcessInfo#statusMask} accepts too. */
  public static List<Integer> threads(int pid) {
    String[] names = new File("/proc/" + pid + "/task").list();
    return names == null ? List.of() : Stream.of(names).map(Integer::valueOf).toList();
  }

  /** Returns the path of a process's program, or an empty string if it cannot be read. */
  public static String executable(int pid) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + pid + "/exe")).toString();
    } catch (IOException goneOrHidden) {
      return "";
    }
  }

  /** Returns the arguments, each followed by a NUL character. A zombie has none. */
  static String commandLine(int pid) {
    return read(pid, "cmdline");
  }

  /** Returns whether a process has executed no program since it was forked. */
  static boolean isUnchangedFork(int pid) {
    String stat = read(pid, "stat");
    if (stat.isEmpty()) {
      return false;
    }
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[FLAGS]) & PF_FORKNOEXEC) != 0;
  }

  private static String read(int pid, String file) {
    try {
      return Files.readString(Path.of("/proc/" + pid, file), ISO_8859_1);
    } catch (IOException goneOrHidden) {
      return "";
    }
  }
}
