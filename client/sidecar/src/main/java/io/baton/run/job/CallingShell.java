package io.baton.run.job;

import io.baton.run.os.NativeText;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThisProcess;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shell that has started this process as part of one line, as cron's {@code sh -c LINE} does.
 * Scripts and interactive shells do not show what they will run.
 */
public final class CallingShell {
  /** Programs such as {@code flock}, {@code timeout} and {@code sudo} may stand in between. */
  private static final int MAX_GENERATIONS = 6;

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
    Path shellError = Path.of("/proc/" + processes.getFirst().pid() + "/fd/2");
    try {
      new FileOutputStream(FileDescriptor.err).write(message);
      if (!Files.isSameFile(shellError, Path.of("/proc/" + ThisProcess.PID + "/fd/2"))) {
        Files.write(shellError, message, StandardOpenOption.APPEND);
      }
    } catch (IOException notWritable) {
      // The shell's exit status still shows the failure.
    }
    processes.forEach(ProcessHandle::destroy);
  }
}
