package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.TemporaryDirectories;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.UnaffectedMembers;

/**
 * Wipes a coordinator of a cluster that an old release has founded, after the feature level has
 * been raised. The coordinator must rejoin under its name, and then count as a voter.
 */
final class RejoinStep {
  private RejoinStep() {}

  static void run(
      TrialCluster trialCluster,
      InstalledRelease old,
      InstalledRelease current,
      GuaranteeReport report)
      throws InterruptedException {
    LocalCluster cluster = trialCluster.cluster();
    UnaffectedMembers members = new UnaffectedMembers(trialCluster.members());
    int leader = cluster.awaitLeader(TrialCluster.TIMEOUT);
    int wiped = (leader + 1) % 3;
    int other = (leader + 2) % 3;
    String id = cluster.id(wiped);

    cluster.kill9(wiped);
    TemporaryDirectories.delete(cluster.dataDirectory(wiped));
    cluster.start(wiped);
    String command = "coordinator rejoin " + id;
    Await.until(
        id + " to ask for baton " + command,
        TrialCluster.TIMEOUT,
        () -> cluster.countInLog(wiped, command) > 0);
    var unused = CliResponses.run(current.home(), String.join(",", cluster.endpoints()), command);
    cluster.awaitServing(wiped, TrialCluster.TIMEOUT);

    cluster.kill9(other);
    try (RetryingAdminClient adminClient = new RetryingAdminClient(cluster.endpoints())) {
      long revision = adminClient.updatePromoteDeadline(TrialCluster.GROUP, 21_000);
      Await.until(
          id + " to apply revision " + revision,
          TrialCluster.TIMEOUT,
          () -> cluster.localStatus(wiped).filter(s -> s.getRevision() >= revision).isPresent());
    }
    cluster.start(other);
    cluster.awaitServing(other, TrialCluster.TIMEOUT);
    report.check(
        "%s, a founder under %s, rejoined with an empty disk and completed a majority, and no role changed"
            .formatted(id, old.name()),
        members.roleChanges());
  }
}
