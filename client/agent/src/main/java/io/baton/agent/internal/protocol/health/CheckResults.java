package io.baton.agent.internal.protocol.health;

import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import org.jspecify.annotations.Nullable;

/**
 * The combined result of a member's health checks.
 *
 * @param verdict STARTING until all have passed, FAILING if one fails, or else null. The source is
 *     PART_OF_WORK if the checks run only while the member is active, and otherwise CHECK
 * @param skipped why some checks cannot run, or an empty string
 * @param probesWork whether passing them shows that the work has started
 * @param responding whether one of them gets a response, even if that is an error
 * @param passedAt when the failing checks last passed, or {@link WorkTimes#UNKNOWN}
 */
public record CheckResults(
    @Nullable Condition verdict,
    String skipped,
    boolean probesWork,
    boolean responding,
    long passedAt) {
  public static final CheckResults NONE =
      new CheckResults(null, "", false, false, WorkTimes.UNKNOWN);

  public boolean is(Source source, Kind kind) {
    return verdict != null && verdict.is(source, kind);
  }

  /** Returns whether checks that run only while the member is active have yet to pass. */
  public boolean holdBackWork() {
    return verdict != null && verdict.source().needsRole();
  }

  public String text() {
    return verdict == null ? "" : verdict.text();
  }
}
