package io.baton.run.job;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the part of a shell line that would act on the machines on which its {@code baton once}
 * runs nothing. There, {@code baton once} prints nothing and exits with 0, and the shell goes on.
 *
 * <p>Nobody can tell what an arbitrary program does, so only known ones count as harmless.
 */
final class UnguardedCommands {
  /** These only test something, print something, or set up the shell. */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(
          "",
          ":",
          "[",
          "[[",
          "cat",
          "cd",
          "date",
          "echo",
          "exit",
          "export",
          "false",
          "for",
          "grep",
          "hostname",
          "logger",
          "mountpoint",
          "pgrep",
          "printf",
          "set",
          "sleep",
          "test",
          "true",
          "type",
          "ulimit",
          "umask",
          "unset",
          "wait",
          "which");

  /** These are harmless before the job, because every machine needs them. */
  private static final Set<String> PREPARATIONS = Set.of(".", "source", "mkdir");

  /** These do nothing without input. */
  private static final Set<String> FILTERS =
      Set.of("awk", "cut", "head", "ifne", "sed", "systemd-cat", "tail", "tr", "ts", "uniq");

  private static final Pattern LOG_OR_DEVICE =
      Pattern.compile(
          "(?i)^/dev/(?!shm/)|^/proc/|\\.log\\b|(^|/)logs?/|(^|/)\\$?\\{?log(_?file)?}?$");

  private final String job;

  private UnguardedCommands(String job) {
    this.job = job;
  }

  /**
   * Describes the first such part. Returns empty if there is none, or if the line has no {@code
   * baton once} for the job.
   */
  static Optional<String> find(String line, String job) {
    return new UnguardedCommands(job).findIn(ShellCommand.split(line));
  }

  private Optional<String> findIn(List<ShellCommand> commands) {
    if (commands.stream().noneMatch(this::mayBeThisProcess)) {
      return Optional.empty();
    }
    boolean isBeforeJob = true;
    boolean followsJob = false;
    int handlerDepth = Integer.MAX_VALUE;
    for (ShellCommand command : commands) {
      // What follows "baton once ||" runs only where the job has failed.
      if (followsJob && command.operator().equals("||")) {
        handlerDepth = Math.min(handlerDepth, command.depth());
      } else if (command.depth() <= handlerDepth && !command.operator().startsWith("|")) {
        handlerDepth = Integer.MAX_VALUE;
      }
      if (handlerDepth != Integer.MAX_VALUE) {
        continue;
      }
      Optional<String> effect = effectOf(command, isBeforeJob);
      if (effect.isPresent()) {
        return effect;
      }
      isBeforeJob &= !isOnce(command);
      followsJob = isOnce(command) || (followsJob && command.words().isEmpty());
    }
    return Optional.empty();
  }

  private Optional<String> effectOf(ShellCommand command, boolean isBeforeJob) {
    if (!isHarmless(command, isBeforeJob)) {
      return Optional.of("run \"" + command.program() + "\"");
    }
    boolean printsNothing =
        isOnce(command) || command.operator().equals("|") || command.words().isEmpty();
    return command.outputs().stream()
        .filter(output -> output.truncates() || !printsNothing)
        .filter(output -> !isLogOrDevice(output.file()))
        .map(output -> (output.truncates() ? "overwrite " : "append to ") + output.file())
        .findFirst();
  }

  private boolean isHarmless(ShellCommand command, boolean isBeforeJob) {
    String program = command.program();
    List<String> arguments = command.words().stream().skip(1).toList();
    if (isOnce(command)) {
      // A second job would not wait for the first, which may run on another machine.
      return isBeforeJob || !List.of("&&", "|").contains(command.operator());
    }
    return switch (program) {
      case "command" -> arguments.contains("-v");
      case "mail", "mailx" -> command.operator().equals("|") && arguments.contains("-E");
      case "tee" ->
          arguments.contains("-a")
              || arguments.contains("--append")
              || arguments.stream().allMatch(UnguardedCommands::isLogOrDevice);
      default ->
          WITHOUT_EFFECT.contains(program)
              || (isBeforeJob && PREPARATIONS.contains(program))
              || (command.operator().equals("|") && FILTERS.contains(program));
    };
  }

  /** The nearest shell may belong to another program, such as a container's entry point. */
  private boolean mayBeThisProcess(ShellCommand command) {
    return isOnce(command)
        && command.words().stream().noneMatch(word -> word.startsWith("--cron"))
        && command.words().stream().anyMatch(word -> word.equals(job) || word.contains("$"));
  }

  /** Also recognizes {@code $ONCE JOB -- COMMAND}. */
  private boolean isOnce(ShellCommand command) {
    List<String> words = command.words();
    return (words.contains(job) && words.contains("--"))
        || words.subList(0, Math.max(0, words.indexOf("once"))).stream()
            .anyMatch(word -> word.matches("(?i).*baton.*"));
  }

  private static boolean isLogOrDevice(String file) {
    return LOG_OR_DEVICE.matcher(file).find();
  }
}
