package io.baton.jepsen.sites;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One layout of the site guide, parsed from the code blocks of its section.
 *
 * @param files the contents of the files on every machine, by absolute path
 */
record Drill(Map<String, String> files, List<Step> steps) {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^\\*\\*([^\n]+?)\\.\\*\\*|^```(\\w+)\n(.*?)^```");
  private static final Pattern HOST = Pattern.compile("\\b[a-z][0-9]\\b");

  /** The sentences that a comment in a drill may consist of. */
  enum Action {
    RUN("On HOSTS(?:, as the user baton)?:"),
    POWER_OFF("Cut the power of HOSTS\\."),
    POWER_ON("Switch on HOSTS\\."),
    DISCONNECT("Disconnect site ([a-z])\\."),
    RECONNECT("Reconnect site ([a-z])\\."),
    AWAIT_ACTIVE("Wait until HOST is active\\."),
    AWAIT_STANDBY("Wait until HOST is a standby\\."),
    AWAIT_LEADER("Wait until the leader is HOST(?: or HOST)*\\."),
    AWAIT_LOG("Wait until the logs? of HOSTS asks? for '([a-z ]+)'\\."),
    AWAIT_READY("Wait until coordinators? HOSTS (?:is|are) ready\\."),
    STAYS_ACTIVE("Check that HOST stays active for (\\d+) s\\."),
    STAYS_PASSIVE("Check that HOST stays passive for (\\d+) s\\.");

    private final Pattern pattern;

    Action(String sentence) {
      pattern =
          Pattern.compile(
              "# "
                  + sentence
                      .replace("HOSTS", "HOST(?:(?:,| and) HOST)*")
                      .replace("HOST", HOST.pattern()));
    }
  }

  /**
   * A comment and the commands below it.
   *
   * @param phase the bold title of the paragraph before the code block
   * @param argument the site, the command or the number of seconds that the comment names, or empty
   */
  record Step(String phase, String comment, Action action, String argument, String commands) {
    List<String> hosts() {
      return hostsIn(comment);
    }

    String host() {
      return hosts().get(0);
    }
  }

  /**
   * Parses the common setup and the section with the given heading.
   *
   * @throws IllegalArgumentException if a code block contains anything that a drill would not run
   */
  static Drill parse(String page, String heading) {
    Map<String, String> files = new TreeMap<>();
    List<Step> steps = new ArrayList<>();
    String phase = "";
    Matcher block = BLOCK.matcher(section(page, "Common setup") + section(page, heading));
    while (block.find()) {
      String code = block.group(3);
      if (code == null) {
        phase = block.group(1);
      } else if (block.group(2).equals("sh")) {
        for (String step : Pattern.compile("(?m)^(?=#)").splitAsStream(code).toList()) {
          steps.add(parseStep(phase, step));
        }
      } else if (code.startsWith("# /etc/baton/")) {
        files.merge(code.substring(2, code.indexOf('\n')), code, String::concat);
      } else {
        throw new IllegalArgumentException("this block does not name its file: " + code);
      }
    }
    return new Drill(files, steps);
  }

  /** Returns the headings of the layouts that the guide describes. */
  static List<String> layouts() {
    return List.of(
        "Three sites",
        "Two sites and a tiebreaker",
        "Two machines and a small third",
        "Two sites only");
  }

  /** Returns all machines that the steps name. */
  List<String> hosts() {
    return steps.stream().flatMap(step -> step.hosts().stream()).distinct().sorted().toList();
  }

  /** Returns the machines that the configuration lists as coordinators. */
  List<String> coordinators() {
    return hostsIn(files.getOrDefault("/etc/baton/baton.yaml", ""));
  }

  private static List<String> hostsIn(String text) {
    return HOST.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  private static String section(String page, String heading) {
    int start = page.indexOf("\n## " + heading + "\n");
    if (start < 0) {
      throw new IllegalArgumentException("the guide has no section " + heading);
    }
    int end = page.indexOf("\n## ", start + 1);
    return page.substring(start, end < 0 ? page.length() : end);
  }

  private static Step parseStep(String phase, String text) {
    String comment = text.substring(0, text.indexOf('\n'));
    String commands = text.substring(comment.length() + 1);
    for (Action action : Action.values()) {
      Matcher matcher = action.pattern.matcher(comment);
      if (matcher.matches() && commands.isBlank() != (action == Action.RUN)) {
        return new Step(
            phase, comment, action, matcher.groupCount() == 0 ? "" : matcher.group(1), commands);
      }
    }
    throw new IllegalArgumentException("cannot run this step of the guide: " + text);
  }
}
