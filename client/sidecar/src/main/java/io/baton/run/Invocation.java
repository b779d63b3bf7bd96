package io.baton.run;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program that a command runs, as far as the command's arguments show it: directly, through a
 * wrapper such as {@code env}, or in a shell line. Variables are not resolved.
 */
record Invocation(String path, List<String> arguments) {
  /**
   * A program that runs its arguments.
   *
   * @param optionsWithValue its options that take a separate value
   * @param operands how many arguments come between its options and the command
   */
  private record Wrapper(String names, String optionsWithValue, int operands) {}

  private static final List<Wrapper> WRAPPERS =
      List.of(
          new Wrapper("sudo|doas|pkexec", "-[A-Za-z]*[ugCDhpRT]|--user|--group|--chdir", 0),
          new Wrapper("env", "-[uC]|--unset|--chdir", 0),
          new Wrapper("nice|ionice", "-[nc]|--adjustment|--class|--classdata", 0),
          new Wrapper("runuser|setpriv", "-[ug]|--user|--group|--reuid|--regid|--groups", 0),
          new Wrapper("stdbuf", "-[ioe]", 0),
          new Wrapper("time", "-[fo]", 0),
          new Wrapper("xargs", "-[adEILnPs]", 0),
          new Wrapper("sshpass", "-[fdpP]", 0),
          new Wrapper("systemd-cat|systemd-run", "-[tpuE]", 0),
          new Wrapper("timeout", "-[sk]|--signal|--kill-after", 1),
          new Wrapper("flock", "-[wE]|--wait|--timeout", 1),
          new Wrapper("chroot|chrt|taskset|gosu|su-exec|setuidgid", "", 1),
          new Wrapper("nohup|setsid|prlimit|unshare|chronic|tini|dumb-init|busybox", "", 0),
          new Wrapper("exec|command|eval|if|then|elif|else|while|until|do|!|\\{", "", 0));

  private static final String SHELLS = "(a|ba|da|k|z)?sh";

  private static final int MAX_SCRIPT_BYTES = 64 << 10;

  /** Commands that may follow a script's work: they print, idle, exit or end a construct. */
  private static final String EPILOGUE =
      "echo|printf|logger|sleep|tail|exit|true|:|test|\\[|fi|done|esac|}";

  private static final Pattern SHELL_TOKEN =
      Pattern.compile(
          "(?<separator>[;&|()`\\n])|(?<ignored>#[^\\n]*+|\\d*+[<>]&[\\d-])|(?<output>\\d*+>++)"
              + "|(?:'[^']*+'|\"[^\"]*+\"|[^\\s;&|()`>'\"]++)++");

  /** Returns the program's name without its directory. */
  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns the command's programs, each before those that it runs. */
  static List<Invocation> allIn(List<String> command) {
    List<String> words = command.stream().dropWhile(word -> word.matches("(?s)\\w+=.*")).toList();
    if (words.isEmpty()) {
      return List.of();
    }
    Invocation first = new Invocation(words.getFirst(), from(1, words));
    List<Invocation> all = new ArrayList<>(List.of(first));
    first.innerCommands().forEach(inner -> all.addAll(allIn(inner)));
    return all;
  }

  /** Returns the text of the shell script that this program is, or that this shell runs. */
  Optional<String> script(UnaryOperator<String> locate) {
    return name().matches(SHELLS)
        ? skipOptions(arguments, "-[a-z]*o").stream().findFirst().flatMap(Invocation::read)
        : read(locate.apply(path))
            .filter(text -> text.matches("(?s)#![^\\n]*[/ ]" + SHELLS + "\\s.*"));
  }

  private static Optional<String> read(String name) {
    File file = new File(name);
    try {
      return file.isFile() && file.length() <= MAX_SCRIPT_BYTES
          ? Optional.of(Files.readString(file.toPath(), StandardCharsets.ISO_8859_1))
          : Optional.empty();
    } catch (IOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the last command of a shell script that does some work, or an empty list. */
  static List<String> lastStepOf(String script) {
    return split(script, List.of("$@")).reversed().stream()
        .filter(step -> !allIn(step).isEmpty() && !allIn(step).getLast().name().matches(EPILOGUE))
        .findFirst()
        .orElse(List.of());
  }

  private List<List<String>> innerCommands() {
    List<List<String>> commands = new ArrayList<>();
    for (int i = 0; i + 1 < arguments.size(); i++) {
      if (precedesShellLine(arguments.get(i))) {
        List<String> rest = skipOptions(from(i + 1, arguments), "");
        // The line is followed by $0, and then by its parameters.
        rest.stream().findFirst().ifPresent(line -> commands.addAll(split(line, from(2, rest))));
        break;
      }
    }
    // "command -v ssh" runs nothing.
    if (!(name().equals("command") && arguments.indexOf("-v") == 0)) {
      for (Wrapper wrapper : WRAPPERS) {
        if (name().matches(wrapper.names())) {
          commands.add(
              from(wrapper.operands(), skipOptions(arguments, wrapper.optionsWithValue())));
        }
      }
    }
    return commands;
  }

  private boolean precedesShellLine(String option) {
    return switch (name()) {
      case "env" -> option.equals("-S");
      case "su", "runuser", "flock" -> option.matches("-[a-z]*c|--command");
      default -> name().matches(SHELLS) && option.matches("-[a-z]*c[a-z]*");
    };
  }

  /** Returns the arguments from the first one that is neither an option nor an option's value. */
  static List<String> skipOptions(List<String> arguments, String optionsWithValue) {
    int start = 0;
    while (start < arguments.size() && arguments.get(start).startsWith("-")) {
      start += arguments.get(start).matches(optionsWithValue) ? 2 : 1;
    }
    return from(start, arguments);
  }

  /** Splits a shell line into its simple commands, without comments and redirections of output. */
  private static List<List<String>> split(String line, List<String> parameters) {
    List<List<String>> commands = new ArrayList<>();
    List<String> words = new ArrayList<>();
    boolean isOutputFile = false;
    for (Matcher token = SHELL_TOKEN.matcher(line.replace("\\\n", "") + "\n"); token.find(); ) {
      if (token.group("separator") != null) {
        commands.add(List.copyOf(words));
        words.clear();
      } else if (token.group("ignored") == null && token.group("output") == null && !isOutputFile) {
        String word = token.group().replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2");
        words.addAll(word.equals("$@") ? parameters : List.of(word));
      }
      isOutputFile = token.group("output") != null;
    }
    return commands;
  }

  private static List<String> from(int index, List<String> words) {
    return words.subList(Math.min(index, words.size()), words.size());
  }
}
