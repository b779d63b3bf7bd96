package io.baton.jepsen.trials.upgrade;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON output of a set of subcommands of one release's CLI. */
final class CliResponses {
  /** Fields that are not compared, because they change over time or contain text for people. */
  private static final Set<String> PASSING =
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
  private static final Set<String> OF_THE_BINARY = Set.of("version", "latestLevel");

  /** Maps phrases in the problems that release 0.2.0 reports to their current wording. */
  private static final Map<String, String> REWORDED_PHRASES =
      Map.of(
          "has no active:",
          "has no active member:",
          "has no stand-by",
          "has no standby",
          "waits for an operator to fail it over",
          "is waiting for a manual failover",
          "two may be at work for a while: an active that no coordinator answers works on; only a"
              + " fence keeps the older one out",
          "two members may be working at once: with hold-if-fenced, the active member keeps working"
              + " when no coordinator responds; only a fence stops the old holder");

  private final Map<String, JsonElement> byVerb;

  CliResponses(Map<String, JsonElement> byVerb) {
    this.byVerb = Map.copyOf(byVerb);
  }

  /**
   * Runs each subcommand, and collects the output. A subcommand is given with its arguments,
   * separated by spaces.
   */
  static CliResponses of(Path home, String endpoint, List<String> verbs)
      throws InterruptedException {
    Map<String, JsonElement> byVerb = new TreeMap<>();
    for (String verb : verbs) {
      byVerb.put(verb, JsonParser.parseString(run(home, endpoint, verb)));
    }
    // In the status, atMillis is the time of the response. In events it is the time of the change,
    // and is compared.
    JsonElement status = byVerb.get("status");
    if (status != null) {
      status.getAsJsonObject().remove("atMillis");
    }
    return new CliResponses(byVerb);
  }

  /**
   * Runs a subcommand, and returns its JSON output.
   *
   * @throws IllegalStateException if the subcommand fails
   */
  static String run(Path home, String endpoint, String verb) throws InterruptedException {
    return run(home, endpoint, "json", verb);
  }

  /** Runs a subcommand with the given value of {@code --output}, and returns its output. */
  static String run(Path home, String endpoint, String format, String verb)
      throws InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(home.resolve("bin/baton").toString());
    command.addAll(List.of("--endpoints", endpoint, "--output", format, "--timeout", "60s"));
    command.addAll(List.of(verb.split(" ", -1)));
    try {
      Process process = new ProcessBuilder(command).start();
      process.getOutputStream().close();
      // Standard error gets a few lines at most, so the process cannot block before it is read.
      String printed = text(process.getInputStream());
      String said = text(process.getErrorStream());
      int status = process.waitFor();
      if (status != 0) {
        throw new IllegalStateException(
            "baton " + verb + " exited with status " + status + ": " + said);
      }
      return printed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(InputStream stream) throws IOException {
    return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
  }

  /**
   * Returns the values that are missing or different in the other responses. The other responses
   * may have additional fields.
   */
  List<String> missingIn(CliResponses others) {
    List<String> missing = new ArrayList<>();
    byVerb.forEach((verb, answer) -> compare(verb + ":", answer, others.byVerb.get(verb), missing));
    return missing;
  }

  private static List<String> inCurrentWording(JsonArray problems) {
    List<String> texts = new ArrayList<>();
    problems.forEach(problem -> texts.add(problem.getAsString()));
    REWORDED_PHRASES.forEach((was, now) -> texts.replaceAll(text -> text.replace(was, now)));
    return texts;
  }

  private static void compare(
      String where, JsonElement one, @Nullable JsonElement other, List<String> missing) {
    if (one instanceof JsonObject fields && other instanceof JsonObject others) {
      fields
          .asMap()
          .forEach(
              (name, value) -> {
                if (name.equals("problems")
                    && value instanceof JsonArray before
                    && others.get(name) instanceof JsonArray after
                    && inCurrentWording(after).containsAll(inCurrentWording(before))) {
                  return; // A newer version may diagnose more, but must not lose a problem.
                }
                if (!PASSING.contains(name) && !OF_THE_BINARY.contains(name)) {
                  compare(where + " " + name, value, others.get(name), missing);
                }
              });
    } else if (one instanceof JsonArray list
        && other instanceof JsonArray others
        && list.size() == others.size()) {
      for (int i = 0; i < list.size(); i++) {
        compare(where + " [" + i + "]", list.get(i), others.get(i), missing);
      }
    } else if (!one.equals(other)) {
      missing.add(where + " was " + one + ", but is now " + other);
    }
  }
}
