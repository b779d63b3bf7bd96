package io.baton.run.job;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simple command of a shell line. Nothing is expanded, and a substitution is part of its word.
 *
 * @param operator the operator before the command, such as {@code &&}, or {@code ;} for the first
 * @param depth the number of braces and parentheses around that operator
 * @param words the program and its arguments, without quotes, keywords and assignments
 * @param outputs the redirections of standard output to a file
 */
public record ShellCommand(String operator, int depth, List<String> words, List<Output> outputs) {
  private static final Pattern OPERATOR = Pattern.compile("&&|\\|\\||\\|&|[;&|]");
  private static final Pattern REDIRECTION =
      Pattern.compile("(\\d*|&)(>>|>[|&]?|<[<&>]*)(?!\\()\\s*");
  private static final Pattern NO_PROGRAM =
      Pattern.compile("(?s)if|then|elif|else|fi|while|until|do|done|exec|time|!|\\w+=.*");

  private static final Pattern PROGRAM = Pattern.compile("[\\w./~$-]+");
  private static final Pattern FILE =
      Pattern.compile("(~|\\.*|\\$HOME)/[\\w./-]*|\\w[\\w./-]*\\.(sh|py|php|rb|pl|js|jar|sql)$");

  /** A file that the shell opens for writing before it starts the program. */
  public record Output(String file, boolean truncates) {}

  /** Returns the program's name without its directory, or an empty string if there is none. */
  String program() {
    return words.isEmpty() ? "" : words.getFirst().replaceFirst(".*/", "");
  }

  /**
   * Returns the programs and the files that a line names. Any other argument may be a password, and
   * so may the text that follows a path in the same word.
   */
  public static List<String> programsAndFiles(String line) {
    List<String> names = new ArrayList<>();
    for (ShellCommand command : split(line)) {
      command.words().stream().limit(1).forEach(word -> addStart(PROGRAM, word, names));
      command.words().stream().skip(1).forEach(word -> addStart(FILE, word, names));
      command.outputs().forEach(output -> addStart(PROGRAM, output.file(), names));
    }
    return names;
  }

  private static void addStart(Pattern pattern, String word, List<String> names) {
    Matcher start = pattern.matcher(word);
    if (start.lookingAt()) {
      names.add(start.group());
    }
  }

  /** Splits a line that the shell has accepted into its commands. */
  static List<ShellCommand> split(String line) {
    return new Splitter(line).split();
  }

  private static final class Splitter {
    private final String line;
    private final List<ShellCommand> commands = new ArrayList<>();
    private int position;
    private int depth;

    Splitter(String line) {
      this.line = line;
    }

    List<ShellCommand> split() {
      begin(";");
      while (position < line.length() && line.charAt(position) != '#') {
        char next = line.charAt(position);
        Matcher redirection = REDIRECTION.matcher(line).region(position, line.length());
        Matcher operator = OPERATOR.matcher(line).region(position, line.length());
        if (next == ' ' || next == '\t' || next == '(' || next == ')') {
          depth += next == '(' ? 1 : next == ')' ? -1 : 0;
          position++;
        } else if (redirection.lookingAt()) {
          position = redirection.end();
          addRedirection(redirection.group(1), redirection.group(2), word());
        } else if (operator.lookingAt()) {
          position = operator.end();
          begin(operator.group().equals("|&") ? "|" : operator.group());
        } else {
          addWord(word());
        }
      }
      return commands;
    }

    private void begin(String operator) {
      commands.add(new ShellCommand(operator, depth, new ArrayList<>(), new ArrayList<>()));
    }

    private void addRedirection(String descriptor, String operator, String target) {
      boolean duplicates = operator.equals(">&") && target.matches("\\d+|-");
      if (descriptor.matches("1?|&") && operator.startsWith(">") && !duplicates) {
        commands.getLast().outputs().add(new Output(target, !operator.equals(">>")));
      }
    }

    private void addWord(String word) {
      List<String> words = commands.getLast().words();
      if (!words.isEmpty()) {
        words.add(word);
      } else if (word.equals("{") || word.equals("}")) {
        depth += word.equals("{") ? 1 : -1;
      } else if (word.equals("[[")) {
        words.add(word);
        skipPast("]]");
      } else if (!NO_PROGRAM.matcher(word).matches()) {
        words.add(word);
      }
    }

    private String word() {
      int start = position;
      while (position < line.length()
          && (" \t;&|()<>".indexOf(line.charAt(position)) < 0 || isAtSubstitution())) {
        skipPart();
      }
      return line.substring(start, Math.min(position, line.length())).replaceAll("[\"']", "");
    }

    private boolean isAtSubstitution() {
      return "$<>".indexOf(line.charAt(position)) >= 0 && line.startsWith("(", position + 1);
    }

    /** Skips a character, or the quotation or substitution that begins with it. */
    private void skipPart() {
      if (isAtSubstitution()) {
        position++;
      }
      switch (line.charAt(position++)) {
        case '\\' -> position++;
        case '\'' -> skipPast("'");
        case '`' -> skipPast("`");
        case '(' -> skipUpTo(')', "");
        case '"' -> skipUpTo('"', "'(<>");
        default -> {}
      }
    }

    private void skipUpTo(char end, String literals) {
      while (position < line.length() && line.charAt(position) != end) {
        if (literals.indexOf(line.charAt(position)) >= 0) {
          position++;
        } else {
          skipPart();
        }
      }
      position++;
    }

    private void skipPast(String end) {
      int found = line.indexOf(end, position);
      position = found < 0 ? line.length() : found + end.length();
    }
  }
}
