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

/** What the verbs of a release's command answer, as JSON. */
final class CliResponses {
  /** What differs from one moment to the next, and what is said for people. */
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

  private final Map<String, JsonElement> byVerb;

  CliResponses(Map<String, JsonElement> byVerb) {
    this.byVerb = Map.copyOf(byVerb);
  }

  /** Asks each; verbs come with their arguments, as one types them. */
  static CliResponses of(Path home, String endpoint, List<String> verbs)
      throws InterruptedException {
    Map<String, JsonElement> byVerb = new TreeMap<>();
    for (String verb : verbs) {
      byVerb.put(verb, JsonParser.parseString(run(home, endpoint, verb)));
    }
    // The moment of the answer; of events it is that of the change.
    JsonElement status = byVerb.get("status");
    if (status != null) {
      status.getAsJsonObject().remove("atMillis");
    }
    return new CliResponses(byVerb);
  }

  /**
   * Runs a verb; returns what it printed.
   *
   * @throws IllegalStateException it failed
   */
  static String run(Path home, String endpoint, String verb) throws InterruptedException {
    return run(home, endpoint, "json", verb);
  }

  /** The same with the given value of {@code --output}. */
  static String run(Path home, String endpoint, String format, String verb)
      throws InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(home.resolve("bin/baton").toString());
    command.addAll(List.of("--endpoints", endpoint, "--output", format, "--timeout", "60s"));
    command.addAll(List.of(verb.split(" ", -1)));
    try {
      Process process = new ProcessBuilder(command).start();
      process.getOutputStream().close();
      // A few lines at most go to the other stream: nobody waits for it to be read.
      String printed = text(process.getInputStream());
      String said = text(process.getErrorStream());
      int status = process.waitFor();
      if (status != 0) {
        throw new IllegalStateException("baton " + verb + " ended with " + status + ": " + said);
      }
      return printed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(InputStream stream) throws IOException {
    return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
  }

  /** What these say and the others don't, or say otherwise; the others may say more. */
  List<String> missingIn(CliResponses others) {
    List<String> missing = new ArrayList<>();
    byVerb.forEach((verb, answer) -> compare(verb + ":", answer, others.byVerb.get(verb), missing));
    return missing;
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
                    && after.asList().containsAll(before.asList())) {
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
      missing.add(where + " was " + one + ", and is " + other);
    }
  }
}
