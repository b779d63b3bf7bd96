package io.baton.health.problem;

import io.baton.proto.v1.CoordinatorCondition;
import java.util.function.Consumer;

/** Reports a number of voters that tolerates no failure, or no more than a smaller number would. */
final class VoterCountRule {
  /** The smallest cluster that tolerates a failure. */
  static final int REDUNDANT = 3;

  private VoterCountRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    int voters = Quorum.of(facts).voters();
    if (voters == 1 && !facts.isLeaderless()) {
      facts.currentReports().stream()
          .filter(report -> report.getCoordinatorId().equals(facts.status().getLeaderId()))
          .forEach(report -> found.accept(alone(report)));
    } else if (voters > 0 && voters % 2 == 0) {
      found.accept(even(voters));
    }
  }

  /**
   * The configuration tells whether more were intended. Removed coordinators do not, because a
   * single one may have been replaced, and only a running one can be removed from a pair.
   */
  private static Problem alone(CoordinatorCondition report) {
    String id = report.getCoordinatorId();
    return report.getSetup().getConfiguredCoordinators() >= REDUNDANT
        ? Problem.of(
            ProblemCode.NO_REDUNDANCY,
            "",
            id + " is the only voter left, so the cluster no longer tolerates a failure",
            Remedy.advice("add two coordinators (baton coordinator add)"))
        : Problem.of(
            ProblemCode.SINGLE_COORDINATOR,
            "",
            id + " is the only coordinator, so the cluster tolerates no failure",
            Remedy.advice("run three coordinators in production"));
  }

  private static Problem even(int voters) {
    return Problem.of(
        ProblemCode.EVEN_NUMBER,
        "",
        "there are %d voters, which tolerate the loss of %s, the same as %d voters"
            .formatted(voters, voters == 2 ? "none" : voters / 2 - 1, voters - 1),
        Remedy.advice(
            "add a coordinator (baton coordinator add)"
                + (voters == 2 ? "" : ", or remove one (baton coordinator remove)")));
  }
}
