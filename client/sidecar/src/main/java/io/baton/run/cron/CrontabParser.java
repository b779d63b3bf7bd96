package io.baton.run.cron;

import io.baton.run.job.CronExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the text of one crontab by the rules of Debian's cron. It also accepts what editors add or
 * omit: a byte order mark, Windows line endings, and a last line without a line break.
 */
final class CrontabParser {
  private static final Pattern VARIABLE =
      Pattern.compile("(?s)([\"']?)(?<name>[^\\s=\"'#]+)\\1\\s*=\\s*(?<value>.*)");
  private static final Pattern QUOTED = Pattern.compile("(?s)([\"'])(.*)\\1");
  private static final Pattern TIMES =
      Pattern.compile("(?s)(?<times>@\\S*|\\S+(?:\\s+\\S+){0,4})\\s*(?<rest>.*)");
  private static final Pattern NAME_COMMENT = Pattern.compile("#\\s*baton-job:(.*)");
  private static final Pattern UNUSUAL_CHARACTER = Pattern.compile("[^\\t -~]");

  private final String file;
  private final boolean hasUserField;
  private final Function<String, UserAccount> users;
  private final Map<String, String> variables = new HashMap<>();
  private final List<CrontabLine> lines = new ArrayList<>();
  private String nextName = "";

  private CrontabParser(String file, boolean hasUserField, Function<String, UserAccount> users) {
    this.file = file;
    this.hasUserField = hasUserField;
    this.users = users;
  }

  /**
   * Returns the lines that have a command. Their job's name is empty, unless a comment gives it.
   *
   * @param users looks up the user field
   * @throws IllegalArgumentException for the first invalid line, with the file and its number
   */
  static List<CrontabLine> parse(
      String file, String text, boolean hasUserField, Function<String, UserAccount> users) {
    CrontabParser parser = new CrontabParser(file, hasUserField, users);
    String[] lines =
        text.replaceFirst("^\\x{FEFF}", "").split(text.contains("\n") ? "\r*\n" : "\r", -1);
    for (int index = 0; index < lines.length; index++) {
      parser.parseLine(lines[index], index + 1);
    }
    return parser.lines;
  }

  private void parseLine(String line, int number) {
    String place = file + ":" + number;
    try {
      parseLine(line.replaceFirst("^\\s+", ""), place);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
    }
  }

  private void parseLine(String line, String place) {
    Matcher name = NAME_COMMENT.matcher(line);
    if (line.contains("\0")) {
      throw new IllegalArgumentException("the line has a NUL byte; save the file as UTF-8");
    } else if (name.matches()) {
      nextName = name.group(1).strip();
      if (!nextName.matches("[\\w.-]{1,100}")) {
        throw new IllegalArgumentException(
            "the name after baton-job: must have 1 to 100 letters, digits, '.', '_' or '-'");
      }
    } else if (!line.isEmpty() && !line.startsWith("#")) {
      variable(line)
          .ifPresentOrElse(
              variable -> variables.put(variable.getKey(), variable.getValue()),
              () -> lines.add(commandLine(line, place)));
    }
    if (!name.matches()) {
      // A name must not pass to another line when its own line is commented out.
      nextName = "";
    }
  }

  /** Returns the name and the value if the line sets a variable. Nothing in a value is expanded. */
  static Optional<Map.Entry<String, String>> variable(String line) {
    Matcher variable = VARIABLE.matcher(line);
    if (!variable.matches()) {
      return Optional.empty();
    }
    String name = variable.group("name");
    String value = variable.group("value").stripTrailing();
    requirePlain(name);
    if (value.matches("(?s)[\"'].*") && value.indexOf(value.charAt(0), 1) != value.length() - 1) {
      throw new IllegalArgumentException(
          "the value of " + name + " begins with a quote, so it must end at the matching quote");
    }
    // Cron drops blanks before a closing quote, and then a second pair of quotes.
    return Optional.of(Map.entry(name, unquote(unquote(value).stripTrailing())));
  }

  private static String unquote(String value) {
    Matcher quoted = QUOTED.matcher(value);
    return quoted.matches() ? quoted.group(2) : value;
  }

  private CrontabLine commandLine(String line, String place) {
    requirePlain(line.substring(0, line.offsetByCodePoints(0, 1)));
    Matcher fields = TIMES.matcher(line);
    if (!fields.matches() || !line.matches("(?s)[0-9*@].*")) {
      throw new IllegalArgumentException(
          "expected NAME=VALUE, or five time fields and a command; cron has no export, and no continuation lines");
    }
    String times = fields.group("times");
    requirePlain(times);
    if (times.equals("@reboot")) {
      throw new IllegalArgumentException(
          "@reboot has no due time that machines share; leave the line in each machine's own crontab, or start a service with baton run");
    }
    String rest = fields.group("rest");
    String firstWord = rest.split("\\s", 2)[0];
    String text = hasUserField ? rest.substring(firstWord.length()).stripLeading() : rest;
    if (text.isBlank() || firstWord.startsWith("*")) {
      throw new IllegalArgumentException(
          hasUserField
              ? "expected five time fields, a user and a command"
              : "expected five time fields and a command");
    }
    if (!hasUserField && firstWord.equals("root")) {
      throw new IllegalArgumentException("the line has a user field; add --system");
    }
    CronExpression expression = CronExpression.parse(times);
    UserAccount user = hasUserField ? users.apply(firstWord) : UserAccount.current();
    return new CrontabLine(place, nextName, expression, user, text, variables);
  }

  /** Such a character, which comes from a web page, would shift the fields or change a name. */
  private static void requirePlain(String text) {
    Matcher unusual = UNUSUAL_CHARACTER.matcher(text);
    if (unusual.find()) {
      throw new IllegalArgumentException(
          "the character U+%04X is allowed only in a command, a value or a comment; type the line again"
              .formatted(unusual.group().codePointAt(0)));
    }
  }
}
