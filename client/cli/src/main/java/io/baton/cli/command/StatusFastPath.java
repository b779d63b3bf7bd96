package io.baton.cli.command;

import io.baton.cli.command.inspect.StatusCommand;
import io.baton.cli.output.ProcessStreams;
import io.baton.files.Ambiguity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;

/**
 * Parses the usual forms of {@code baton status} without picocli, which would take a quarter of the
 * command's CPU time. Monitoring runs this command every few seconds. All other forms, including
 * help and every usage error, are left to picocli.
 */
public final class StatusFastPath {
  private StatusFastPath() {}

  /** Returns the command, or empty if picocli must parse the arguments. */
  public static Optional<StatusCommand> parse(ProcessStreams streams, String... arguments) {
    BatonCommand global = new BatonCommand();
    List<String> operands = new ArrayList<>();
    Set<String> options = new HashSet<>();
    for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext(); ) {
      String word = longName(words.next());
      if (!word.startsWith("-")) {
        operands.add(word);
        continue;
      }
      boolean valid =
          (word.equals("--check") || word.equals("--local"))
              ? !operands.isEmpty()
              : words.hasNext() && set(global, word, words.next());
      if (!valid || !options.add(word)) {
        return Optional.empty();
      }
    }
    if (operands.indexOf("status") != 0 || operands.size() > 2) {
      return Optional.empty();
    }
    return Optional.of(
        new StatusCommand(
            new CliContext(streams, global),
            operands.size() == 2 ? operands.get(1) : "",
            options.contains("--check"),
            options.contains("--local")));
  }

  private static String longName(String word) {
    return switch (word) {
      case "-e" -> "--endpoints";
      case "-o" -> "--output";
      default -> word;
    };
  }

  /**
   * Sets a global option, and returns false if it is unknown or its value is invalid or ambiguous.
   */
  private static boolean set(BatonCommand global, String option, String value) {
    try {
      switch (option) {
        case "--endpoints" -> global.endpoints = value;
        case "--output" -> global.output = BatonCommand.format(value);
        case "--timeout" -> global.timeout = BatonCommand.duration(value, Ambiguity.REJECT);
        default -> {
          return false;
        }
      }
      return !value.startsWith("-") && !BatonCommand.isSubcommand(value);
    } catch (CommandLine.TypeConversionException invalid) {
      return false;
    }
  }
}
