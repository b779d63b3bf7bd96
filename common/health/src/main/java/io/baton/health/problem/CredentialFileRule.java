package io.baton.health.problem;

import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.UnusableCredentials;
import java.util.function.Consumer;

/** Reports the processes that work only because they have loaded their credentials earlier. */
final class CredentialFileRule {

  private static final String CONDITION =
      " could not restart, because its credentials are unusable";
  private static final String ADVICE =
      "install its bundle again, or restore a matching set of files";

  private CredentialFileRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (CoordinatorCondition condition : facts.status().getConditionsList()) {
      String id = condition.getCoordinatorId();
      if (!condition.getTlsFilesProblem().isEmpty()) {
        found.accept(
            Problem.of(
                ProblemCode.CREDENTIALS_UNUSABLE,
                id,
                id + CONDITION + ": " + condition.getTlsFilesProblem(),
                Remedy.advice(ADVICE)));
      }
    }
    for (UnusableCredentials each : facts.status().getUnusableCredentialsList()) {
      found.accept(
          Problem.ofGroup(
              ProblemCode.CREDENTIALS_UNUSABLE,
              each.getGroup(),
              each.getMember(),
              each.getMember() + " of " + each.getGroup() + CONDITION,
              Remedy.advice(ADVICE + "; its log names the file")));
    }
  }
}
