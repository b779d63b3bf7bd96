package io.baton.health.problem;

import io.baton.proto.v1.OldTokenUser;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Reports the connected clients that will lose access when their replaced token ends. */
final class OldTokenRule {
  private static final Duration WARNING_PERIOD = Duration.ofDays(7);

  private OldTokenRule() {}

  /** Reports a client once, for the token that ends first. The status lists that one first. */
  static void check(ProblemFacts facts, Consumer<Problem> found) {
    Set<Problem.Key> reported = new HashSet<>();
    for (OldTokenUser user : facts.status().getOldTokenUsersList()) {
      Problem problem = problem(user);
      if (reported.add(problem.key())) {
        boolean soon = user.getExpiresAtMillis() - facts.nowMillis() <= WARNING_PERIOD.toMillis();
        found.accept(soon ? problem : problem.withSeverity(Severity.NOTE));
      }
    }
  }

  private static Problem problem(OldTokenUser user) {
    boolean member = !user.getMember().isEmpty();
    String watched = user.getGroup().isEmpty() ? "the cluster" : "group " + user.getGroup();
    return Problem.ofGroup(
        ProblemCode.OLD_TOKEN,
        user.getGroup(),
        member ? user.getMember() : user.getAccount() + "@" + user.getAddress(),
        "%s of %s at %s still uses an old token of account %s, which ends at %s"
            .formatted(
                member ? "member " + user.getMember() : "a proxy or watch",
                watched,
                user.getAddress(),
                user.getAccount(),
                Instant.ofEpochSecond(user.getExpiresAtMillis() / 1_000)),
        Remedy.advice(
            "copy the account's new token over the file \"token\" in that client's credentials"
                + " directory; it needs no restart"));
  }
}
