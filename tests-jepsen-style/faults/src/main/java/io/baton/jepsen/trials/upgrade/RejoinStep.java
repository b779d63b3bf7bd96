package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TrialCluster;
import java.util.List;

/**
 * Wipes a coordinator of a cluster that an old release has founded. The coordinator must wait below
 * feature level 3. After the raise, it must rejoin under its name and count as a voter.
 */
final class RejoinStep {
  private final LocalCluster cluster;
  private final InstalledRelease current;
  private final GuaranteeReport report;
  private final int wiped;
  private final int otherFollower;
  private final String command;

  RejoinStep(LocalCluster cluster, int leader, InstalledRelease current, GuaranteeReport report) {
    this.cluster = cluster;
    this.current = current;
    this.report = report;
    this.otherFollower = (leader + 1) % 3;
    this.wiped = (leader + 2) % 3;
    this.command = "coordinator rejoin " + cluster.id(wiped);
  }

  void wipe() throws InterruptedException {
    cluster.kill9(wiped);
    TemporaryDirectories.delete(cluster.dataDirectory(wiped));
    cluster.start(wiped);
    Await.until(
        cluster.id(wiped) + " to ask for baton " + command,
        TrialCluster.TIMEOUT,
        () -> cluster.countInLog(wiped, command) > 0);
  }

  void checkRefused() throws InterruptedException {
    String response;
    try {
      response = rejoin();
    } catch (IllegalStateException refused) {
      response = String.valueOf(refused.getMessage());
    }
    report.check(
        cluster.id(wiped) + " was wiped, and cannot rejoin before the level is raised",
        response.contains("requires feature level 3") ? List.of() : List.of(response));
  }

  void checkRejoins() throws InterruptedException {
    var unused = rejoin();
    cluster.awaitServing(wiped, TrialCluster.TIMEOUT);
    cluster.kill9(otherFollower);
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      long revision = adminClient.updatePromoteDeadline(TrialCluster.GROUP, 21_000);
      Await.until(
          cluster.id(wiped) + " to apply revision " + revision,
          TrialCluster.TIMEOUT,
          () -> cluster.localStatus(wiped).filter(s -> s.getRevision() >= revision).isPresent());
    }
    cluster.start(otherFollower);
    cluster.awaitServing(otherFollower, TrialCluster.TIMEOUT);
    report.check(
        cluster.id(wiped) + " rejoins after the raise, and completes a majority", List.of());
  }

  private String rejoin() throws InterruptedException {
    return CliResponses.run(current.home(), String.join(",", cluster.endpoints()), command);
  }
}
