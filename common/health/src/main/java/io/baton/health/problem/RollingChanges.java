package io.baton.health.problem;

import java.time.Duration;

/**
 * Lowers the problems that are normal while coordinators are upgraded, reconfigured or replaced, or
 * a release is rolled out, to notes, because scripts pace such changes with {@code baton status
 * --check}. A change that lasts for an hour counts as unfinished.
 */
final class RollingChanges {
  private static final long MAX_MILLIS = Duration.ofHours(1).toMillis();

  private RollingChanges() {}

  static Problem excuse(Problem problem, ProblemFacts facts) {
    boolean normal =
        switch (problem.code()) {
          case VERSIONS_DIFFER, SETTINGS_DIFFER, ROLLOUT_DIFFERS -> true;
          case EVEN_NUMBER -> Quorum.of(facts).voters() > VoterCountRule.REDUNDANT;
          default -> false;
        };
    boolean recent =
        problem.sinceMillis() == 0 || facts.nowMillis() - problem.sinceMillis() < MAX_MILLIS;
    return normal && recent ? problem.withSeverity(Severity.NOTE) : problem;
  }
}
