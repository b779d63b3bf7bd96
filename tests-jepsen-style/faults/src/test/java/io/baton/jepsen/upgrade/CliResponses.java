package io.baton.jepsen.upgrade;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the JSON output of several CLI subcommands, so that the output of two releases can be
 * compared.
 */
final class CliResponses {
  /** Fields that are not compared, because they change over time or contain text for people. */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(
          "term",
          "appliedIndex",
          "matchIndex",
          "lastContactMillis",
          "renewedMillisAgo",
          "text",
          "rules",
          "warnings");

  /** These describe the running binary, not the data, so an upgrade changes them. */
  private static final Set<String> BINARY_FIELDS = Set.of("version", "latestLevel");

  /**
   * The fields of the status that hold the running process's observations, which a restart resets.
   * In events, {@code atMillis} is the time of the change, and is compared.
   */
  private static final Set<String> OBSERVATIONS = Set.of("atMillis", "conditions", "problemOnsets");

  /** Maps phrases in the problems that earlier releases report to their current wording. */
  private static final Map<String, String> REWORDED_PHRASES =
      Map.of(
          "has no active:",
          "has no active member:",
          "has no stand-by",
          "has no standby",
          "is excluded by DRAINED",
          "is drained",
          "waits for an operator to fail it over",
          "is waiting for a manual failover",
          "two may be at work for a while: an active that no coordinator answers works on; only a"
              + " fence keeps the older one out",
          "two members may be working at once: with hold-if-fenced, the active member keeps working"
              + " when no coordinator responds; only a fence stops the old holder");

  private final Map<String, JsonElement> bySubcommand;

  CliResponses(Map<String, JsonElement> bySubcommand) {
    this.bySubcommand = Map.copyOf(bySubcommand);
    if (bySubcommand.get("status") instanceof JsonObject status) {
      OBSERVATIONS.forEach(status::remove);
      if (status.get("findings") instanceof JsonArray findings) {
        status.add("findings", byIdAndSeverity(findings));
      }
    }
  }

  /** Turns the findings into fields, because a newer version may add some. */
  private static JsonObject byIdAndSeverity(JsonArray findings) {
    JsonObject fields = new JsonObject();
    for (JsonElement each : findings) {
      JsonObject finding = each.getAsJsonObject();
      List.of("sinceMillis", "advice", "command").forEach(finding::remove);
      fields.add(
          finding.get("id").getAsString() + " " + finding.get("severity").getAsString(), finding);
    }
    return fields;
  }

  /**
   * Runs each subcommand, and collects the output. A subcommand is given with its arguments,
   * separated by spaces.
   */
  static CliResponses of(InstalledRelease cli, List<String> subcommands)
      throws InterruptedException {
    Map<String, JsonElement> bySubcommand = new TreeMap<>();
    for (String subcommand : subcommands) {
      bySubcommand.put(
          subcommand, JsonParser.parseString(cli.baton("--output json " + subcommand)));
    }
    return new CliResponses(bySubcommand);
  }

  /**
   * Returns the values that are missing or different in the other responses. The other responses
   * may have additional fields.
   */
  List<String> missingIn(CliResponses others) {
    List<String> missing = new ArrayList<>();
    bySubcommand.forEach(
        (subcommand, response) ->
            compare(subcommand + ":", response, others.bySubcommand.get(subcommand), missing));
    return missing;
  }

  /** A newer version may diagnose more, or add details. It must not lose a problem. */
  private static boolean keepsProblems(JsonArray before, JsonArray after) {
    List<String> remaining = statements(after);
    return statements(before).stream()
        .allMatch(old -> remaining.stream().anyMatch(now -> isSameOrMoreDetailed(now, old)));
  }

  private static boolean isSameOrMoreDetailed(String now, String old) {
    return now.matches(Pattern.quote(old) + "([ ,;:].*)?");
  }

  /** Returns the problems in their current wording, without the advice that follows them. */
  private static List<String> statements(JsonArray problems) {
    List<String> texts = new ArrayList<>();
    problems.forEach(problem -> texts.add(problem.getAsString().replaceFirst("\\. Try: .*", "")));
    REWORDED_PHRASES.forEach((was, now) -> texts.replaceAll(text -> text.replace(was, now)));
    return texts;
  }

  private static void compare(
      String path, JsonElement expected, @Nullable JsonElement actual, List<String> missing) {
    if (expected instanceof JsonObject fields && actual instanceof JsonObject others) {
      fields
          .asMap()
          .forEach(
              (name, value) -> {
                if (name.equals("problems")
                    && value instanceof JsonArray before
                    && others.get(name) instanceof JsonArray after
                    && keepsProblems(before, after)) {
                  return;
                }
                if (!IGNORED_FIELDS.contains(name) && !BINARY_FIELDS.contains(name)) {
                  compare(path + " " + name, value, others.get(name), missing);
                }
              });
    } else if (expected instanceof JsonArray list
        && actual instanceof JsonArray others
        && list.size() == others.size()) {
      for (int i = 0; i < list.size(); i++) {
        compare(path + " [" + i + "]", list.get(i), others.get(i), missing);
      }
    } else if (!expected.equals(actual)) {
      missing.add(path + " was " + expected + ", but is now " + actual);
    }
  }
}
