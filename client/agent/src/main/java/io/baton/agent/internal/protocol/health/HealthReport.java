package io.baton.agent.internal.protocol.health;

import io.baton.agent.Readiness;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Fitness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a member reports about its health.
 *
 * @param conditions with the worst first
 * @param note what the service has said although it is ready, or else its latest failure
 * @param restarts how often the work was restarted without giving up its lease
 * @param startMillis how long the latest successful start took, or 0 if there has been none
 */
public record HealthReport(
    List<Condition> conditions, String note, int restarts, String restartDetail, long startMillis) {
  public static HealthReport of(Condition... conditions) {
    return new HealthReport(List.of(conditions), "", 0, "", 0);
  }

  public Fitness fitness() {
    return conditions.isEmpty() ? Fitness.FIT : Fitness.of(conditions.getFirst());
  }

  public Readiness readiness() {
    if (fitness().isReady()) {
      return Readiness.READY;
    }
    return fitness().isUnhealthy() ? Readiness.UNHEALTHY : Readiness.SYNCING;
  }

  /** Returns the text of the worst condition, or else the note. */
  public String reason() {
    return conditions.isEmpty() ? note : conditions.getFirst().text();
  }

  /** Returns the condition because of which no working holder should be stopped for the member. */
  public Optional<Condition> obstacle() {
    return conditions.stream()
        .filter(each -> Fitness.of(each) == Fitness.DOUBTFUL)
        .min(Comparator.comparing(Condition::source));
  }
}
