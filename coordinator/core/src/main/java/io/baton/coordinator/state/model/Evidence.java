package io.baton.coordinator.state.model;

import io.baton.files.internal.fitness.Condition;
import java.util.List;

/**
 * What a member reports about its work, from feature level 7 on. An agent of 0.6.0 reports none.
 *
 * @param restarts how often the process has restarted its work without giving up its lease
 * @param restartDetail the reason for the latest of those restarts
 * @param startMillis how long the process's latest successful start took, or 0 if it has had none
 */
public record Evidence(
    List<Condition> conditions, int restarts, String restartDetail, long startMillis) {
  public static final int MAX_CONDITIONS = 16;

  public Evidence {
    conditions = List.copyOf(conditions);
  }

  /** Returns the conditions' types and the number of restarts. */
  public Evidence withoutTexts() {
    List<Condition> types =
        conditions.stream().map(c -> new Condition(c.source(), c.kind(), "")).toList();
    return new Evidence(types, restarts, "", 0);
  }

  public int textLength() {
    return restartDetail.length() + conditions.stream().mapToInt(c -> c.text().length()).sum();
  }
}
