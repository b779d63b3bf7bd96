package io.baton.cli.command.sidecar;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes a command line that was given in place of a program, and suggests its list. */
final class UnsplitCommand {
  private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\S)++");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
  private static final Pattern NEEDS_SHELL = Pattern.compile("[;&|<>`*~\\\\\\n]|\\$(?!\\{)|^\\w+=");

  private UnsplitCommand() {}

  /** Returns whether the program's name has whitespace, and is no file, also not in the path. */
  static boolean isLine(String program, String path) {
    return program.chars().anyMatch(Character::isWhitespace)
        && !new File(program).exists()
        && Stream.of(path.split(":")).noneMatch(each -> new File(each, program).exists());
  }

  /** Returns the YAML list for a command whose first item is a command line. */
  static String corrected(List<String> items) {
    String line = items.getFirst().strip();
    Stream<String> words =
        items.size() == 1 && NEEDS_SHELL.matcher(line).find()
            ? Stream.of("sh", "-c", line)
            : WORD.matcher(line)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"));
    return Stream.concat(words, items.stream().skip(1))
        .map(word -> word.matches("[\\w./=-]+") ? word : "'" + word.replace("'", "''") + "'")
        .collect(Collectors.joining(", ", "[", "]"));
  }
}
