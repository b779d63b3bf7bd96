package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static io.baton.jepsen.upgrade.MixedCluster.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.machine.Await;
import java.util.List;

/**
 * Moves the lease between an old and a new agent at the latest feature level, with {@code
 * switchover} and {@code drain}. Each command must wait for the handover. An agent must get a
 * release request if and only if it supports feature level 3.
 *
 * @param oldMember the only member that runs the old agent
 * @param oldLevel the feature level of that agent
 */
record MixedHandovers(MixedCluster cluster, String oldMember, int oldLevel, InstalledRelease cli) {
  private static final List<String> QUERIES =
      List.of(
          "status",
          "members",
          "leases",
          "history --limit 100",
          "timeline " + GROUP,
          "explain " + GROUP,
          "group describe " + GROUP);

  void run() throws InterruptedException {
    String newMember = cluster.awaitActive();
    switchOverTo(oldMember);
    switchOverTo(newMember);
    drain(GROUP + " " + newMember);
    if (!cluster.awaitActive().equals(oldMember)) {
      switchOverTo(oldMember);
    }
    drain("--host host-of-" + oldMember);
    for (String query : QUERIES) {
      assertThat(cli.baton(query)).as(query).isNotBlank();
    }
  }

  private void switchOverTo(String member) throws InterruptedException {
    handOver("switchover " + GROUP + " --to " + member);
    assertThat(cluster.awaitActive()).isEqualTo(member);
  }

  private void drain(String target) throws InterruptedException {
    handOver("drain " + target);
    cli.baton("undrain " + target);
  }

  private void handOver(String command) throws InterruptedException {
    AdminClient admin = cli.testbed().admin();
    String holder = cluster.awaitActive();
    long epoch = admin.groups().get(GROUP).getLeases(0).getEpoch();
    long expected = cluster.roleChanges() + 2;

    cli.baton(command);

    assertThat(admin.groups().get(GROUP).getLeasesList())
        .as("the leases when %s returns", command)
        .noneMatch(lease -> lease.getEpoch() == epoch);
    Await.until("a successor", TIMEOUT, () -> cluster.roleChanges() >= expected);
    assertThat(cluster.awaitActive()).isNotEqualTo(holder);
    assertThat(cluster.roleChanges()).as("role changes after " + command).isEqualTo(expected);
    boolean requested =
        admin.events(epoch).stream()
            .anyMatch(e -> e.getEpoch() == epoch && e.getType().equals("LEASE_RELEASE_REQUESTED"));
    assertThat(requested)
        .as("whether %s got a release request from %s", holder, command)
        .isEqualTo(!holder.equals(oldMember) || oldLevel >= FeatureLevel.THIRD);
  }
}
