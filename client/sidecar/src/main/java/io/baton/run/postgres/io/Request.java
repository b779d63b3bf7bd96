package io.baton.run.postgres.io;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One call of an action.
 *
 * @param environment the inherited variables, and those that {@code baton run} sets for the action
 */
public record Request(Map<String, String> environment, Consumer<String> log) {
  /** Returns a variable, or an empty string if it is not set. */
  public String get(String name) {
    return environment.getOrDefault(name, "");
  }

  /** Returns the words of a variable. */
  public List<String> words(String name) {
    return Arrays.stream(get(name).split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }

  /** Returns whether {@code baton run} has started the server. */
  public boolean isRunning() {
    return get("BATON_SERVICE").equals("running");
  }

  public void log(String line) {
    log.accept(line);
  }
}
