package io.baton.health.problem;

import io.baton.files.Quantities;
import java.util.function.Consumer;

/** Reports the leases that live on extensions. A coordinator knows of them without a leader. */
final class ExtensionRule {
  private ExtensionRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    int sessions = facts.status().getExtendedSessions();
    if (sessions > 0 && !isMajorityDown(facts)) {
      found.accept(
          Problem.of(
              ProblemCode.LEASES_EXTENDED,
              "",
              "renewals are overdue, so the leases and locks of %d %s live on extensions, for another %s"
                  .formatted(
                      sessions,
                      sessions == 1 ? "agent" : "agents",
                      Quantities.textOfMillis(
                          facts.status().getExtensionsRemainingMillis() / 1_000 * 1_000)),
              new Remedy(
                  "check the coordinators' disks, and do not restart a majority of them, which ends all extensions; to find the cause",
                  "baton doctor")));
    }
  }

  /** A coordinator counts the extensions that it has agreed to, but each needs a majority. */
  private static boolean isMajorityDown(ProblemFacts facts) {
    long down =
        facts.status().getCoordinatorsList().stream()
            .filter(each -> each.getVoter() && Quorum.isUnreachable(facts, each))
            .count();
    return facts.isLeaderless() && down > 0 && 2 * down >= Quorum.of(facts).voters();
  }
}
