package io.baton.health.problem;

import io.baton.health.ActorText;
import io.baton.proto.v1.GetStatusResponse;
import java.util.function.Consumer;

/** The conditions of the whole cluster that keep it from granting or moving leases. */
final class ClusterRules {

  private ClusterRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    GetStatusResponse status = facts.status();
    if (status.getGroupsOfOldCopy() > 0) {
      found.accept(
          Problem.of(
              ProblemCode.OLD_COPY,
              "",
              "the coordinators' data was rolled back to an older copy, so no leases are granted in "
                  + status.getGroupsOfOldCopy()
                  + " of the groups",
              Remedy.command("baton recover --help")));
    }
    if (status.hasPaused()) {
      found.accept(
          Problem.of(
              ProblemCode.PAUSED,
              "",
              "the cluster is paused" + ActorText.suffix(status.getPaused()),
              Remedy.command("baton resume --cluster")));
    }
  }
}
