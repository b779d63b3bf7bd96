package io.baton.run.job;

import io.baton.run.os.Descriptor;
import io.baton.run.os.NativeText;
import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The shell that has started this process as part of one line, as cron's {@code sh -c LINE} does.
 * Scripts and interactive shells do not show what they will run.
 */
public final class CallingShell {
  /** Programs such as {@code flock}, {@code timeout} and {@code sudo} may stand in between. */
  private static final int MAX_GENERATIONS = 6;

  /** Dash redirects its own output for a command, and keeps the original from this number on. */
  private static final int FIRST_SAVED_DESCRIPTOR = 10;

  private static final int O_ACCMODE = 3;
  private static final int O_CLOEXEC = 0x80000;

  private final String line;

  /** The shell, and then its subshells down to this process. */
  private final List<ProcessHandle> processes;

  private CallingShell(String line, List<ProcessHandle> processes) {
    this.line = line;
    this.processes = processes;
  }

  /** Returns the nearest shell above this process, if it runs a single line. */
  public static Optional<CallingShell> find() {
    List<ProcessHandle> ancestors =
        Stream.iterate(
                ProcessHandle.current().parent(), Optional::isPresent, each -> each.get().parent())
            .limit(MAX_GENERATIONS)
            .map(Optional::get)
            .dropWhile(each -> !arguments(each).getFirst().matches("(.*/)?-?(a|ba|da|k|mk|z)?sh"))
            .toList();
    if (ancestors.isEmpty()) {
      return Optional.empty();
    }
    List<String> arguments = arguments(ancestors.getFirst());
    List<ProcessHandle> shells =
        ancestors.stream().takeWhile(each -> arguments(each).equals(arguments)).toList();
    return lineOf(arguments).map(line -> new CallingShell(line, shells.reversed()));
  }

  /** Returns the argument of a shell's {@code -c}, unless it is a script of several lines. */
  static Optional<String> lineOf(List<String> arguments) {
    boolean hasLine = false;
    int index = 1;
    while (index < arguments.size() && arguments.get(index).matches("[-+][\\w-]*")) {
      hasLine |= arguments.get(index).matches("-[a-z]*c[a-z]*");
      index += arguments.get(index).matches("[-+][a-z]*o") ? 2 : 1;
    }
    return hasLine && index < arguments.size()
        ? Optional.of(arguments.get(index).strip()).filter(line -> !line.contains("\n"))
        : Optional.empty();
  }

  private static List<String> arguments(ProcessHandle process) {
    String bytes = ProcessInfo.read((int) process.pid(), "cmdline");
    return List.of(NativeText.decode(bytes.getBytes(StandardCharsets.ISO_8859_1)).split("\0", -1));
  }

  /** Describes what the line would do on the machines that do not get the job, if anything. */
  public Optional<String> unguardedEffect(String job) {
    return UnguardedCommands.find(line, job);
  }

  /**
   * Prints an error, and terminates the shell, which would otherwise run the rest of the line. The
   * error also goes to the shell's standard error, because the line may discard that of this
   * process. It bypasses the log's queue, because cron mails the output when the shell ends.
   */
  public void abort(String error) {
    byte[] message = NativeText.encode(error + "\n");
    ThisProcess.loadNativeLibrary();
    int shell = (int) processes.getFirst().pid();
    Set<String> files = new HashSet<>();
    write(message, ThisProcess.PID, Descriptor.STDERR.number(), files);
    write(message, shell, Descriptor.STDERR.number(), files);
    IntStream.range(FIRST_SAVED_DESCRIPTOR, 2 * FIRST_SAVED_DESCRIPTOR)
        .filter(descriptor -> isSavedOutput(shell, descriptor))
        .forEach(descriptor -> write(message, shell, descriptor, files));
    processes.forEach(ProcessHandle::destroy);
  }

  private static boolean isSavedOutput(int shell, int descriptor) {
    return ProcessInfo.read(shell, "fdinfo/" + descriptor)
        .lines()
        .filter(field -> field.startsWith("flags:"))
        .map(field -> Integer.parseInt(field.replaceAll("\\D", ""), 8))
        .anyMatch(flags -> (flags & O_CLOEXEC) != 0 && (flags & O_ACCMODE) != 0);
  }

  /** Writes to a process's open file, unless that is among the files that have the message. */
  private static void write(byte[] message, int pid, int descriptor, Set<String> files) {
    if (!files.add(ProcessDetails.openFile(pid, descriptor))) {
      return;
    }
    try {
      // Cron opens a line's output as root, so the line's user cannot open it again.
      Optional<Descriptor> copy = Descriptor.copyFrom(pid, descriptor);
      if (copy.isPresent()) {
        copy.get().write(message, message.length);
        copy.get().close();
      } else if (pid == ThisProcess.PID) {
        Descriptor.STDERR.write(message, message.length);
      } else {
        Files.write(
            Path.of("/proc/" + pid + "/fd/" + descriptor), message, StandardOpenOption.APPEND);
      }
    } catch (IOException notWritable) {
      // The shell's exit status still shows the failure.
    }
  }
}
