package io.baton.run.cron;

import io.baton.run.job.CronExpression;
import java.util.Map;

/**
 * A line of a crontab that has a command.
 *
 * @param place the file and the line number, for messages
 * @param job the name of the line's job
 * @param text the command as it is written, with its input and its escapes
 * @param variables those that the file has set above this line
 */
public record CrontabLine(
    String place,
    String job,
    CronExpression times,
    UserAccount user,
    String text,
    Map<String, String> variables) {

  public CrontabLine {
    variables = Map.copyOf(variables);
  }

  CrontabLine named(String name) {
    return new CrontabLine(place, name, times, user, text, variables);
  }

  /** Returns the command for the shell, which ends at the first percent sign without an escape. */
  String command() {
    return text.substring(0, endOfCommand()).replaceAll("\\\\([%\\\\])", "$1");
  }

  /** Returns the command's standard input. Each further percent sign in it is a line break. */
  String input() {
    String rest = text.substring(Math.min(text.length(), endOfCommand() + 1));
    String input = rest.replaceAll("(?<!\\\\)%", "\n").replace("\\%", "%");
    return input.isEmpty() || input.endsWith("\n") ? input : input + "\n";
  }

  private int endOfCommand() {
    int end = 0;
    while (end < text.length() && text.charAt(end) != '%') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    return Math.min(end, text.length());
  }

  /** Omits the command and the variables, which may contain passwords. */
  @Override
  public String toString() {
    return "job " + job + " (" + place + ")";
  }
}
