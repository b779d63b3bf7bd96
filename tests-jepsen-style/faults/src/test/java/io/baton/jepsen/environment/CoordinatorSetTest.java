package io.baton.jepsen.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CoordinatorPlacement;
import io.baton.jepsen.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CoordinatorSetTest {
  @TempDir Path directory;

  /**
   * Regression test for torture seed 9101, in which one storm flipped bits on two of three disks.
   */
  @Test
  void neverRisksAMajorityOfCoordinators() {
    ClusterPlan plan =
        new ClusterPlan(3, directory, List.of(), List.of(), CoordinatorPlacement.LOOPBACK);
    try (LocalCluster cluster = LocalCluster.prepared(plan, directory.resolve("cluster"))) {
      CoordinatorSet coordinators =
          new CoordinatorSet(cluster, new OutageLog(), new UnexpectedExits());
      assertThat(coordinators.canBeLost(0)).isTrue();

      coordinators.markUnrecoverable(0);
      assertThat(coordinators.canBeLost(2)).isFalse();
      coordinators.add(coordinators.planReplacement(0));
      assertThat(coordinators.canBeLost(2)).isFalse();
      coordinators.remove(0);
      assertThat(coordinators.canBeLost(2)).isTrue();
    }
  }

  /**
   * Regression test for torture seed 2026, in which one storm flipped two bits on one disk, and two
   * coordinators replaced the damaged one.
   */
  @Test
  void aCoordinatorGetsOnlyOneReplacement() {
    ClusterPlan plan =
        new ClusterPlan(3, directory, List.of(), List.of(), CoordinatorPlacement.LOOPBACK);
    try (LocalCluster cluster = LocalCluster.prepared(plan, directory.resolve("cluster"))) {
      CoordinatorSet coordinators =
          new CoordinatorSet(cluster, new OutageLog(), new UnexpectedExits());

      int replacement = coordinators.planReplacement(1);

      assertThat(cluster.id(replacement)).isEqualTo("n4");
      assertThatThrownBy(() -> coordinators.planReplacement(1))
          .isInstanceOf(IllegalStateException.class)
          .hasMessage("n2 is already being replaced");
      assertThat(cluster.size()).isEqualTo(4);
    }
  }

  @Test
  void aWipedDiskCountsAsLostUntilItsCoordinatorHasRejoined() {
    ClusterPlan plan =
        new ClusterPlan(3, directory, List.of(), List.of(), CoordinatorPlacement.LOOPBACK);
    try (LocalCluster cluster = LocalCluster.prepared(plan, directory.resolve("cluster"))) {
      CoordinatorSet coordinators =
          new CoordinatorSet(cluster, new OutageLog(), new UnexpectedExits());

      coordinators.beginRejoin(0);
      assertThatThrownBy(() -> coordinators.beginRejoin(0)).hasMessageContaining("cannot wipe n1");
      assertThatThrownBy(() -> coordinators.beginRejoin(1)).hasMessageContaining("cannot wipe n2");
      assertThatThrownBy(() -> coordinators.planReplacement(0)).hasMessage("n1 is rejoining");

      coordinators.endRejoin(0);
      assertThat(coordinators.canBeLost(1)).isTrue();
    }
  }
}
