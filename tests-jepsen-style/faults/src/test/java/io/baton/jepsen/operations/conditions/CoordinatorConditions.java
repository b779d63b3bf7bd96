package io.baton.jepsen.operations.conditions;

import static io.baton.jepsen.operations.conditions.Condition.condition;
import static io.baton.jepsen.operations.conditions.Level.DOWN;
import static io.baton.jepsen.operations.conditions.Level.WARNING;
import static io.baton.jepsen.operations.conditions.SecuredCluster.IDS;
import static io.baton.jepsen.operations.conditions.SecuredCluster.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.shim.ShimControl;
import java.time.Duration;
import java.util.List;

/** The conditions of the coordinators' processes, disks and backups. */
final class CoordinatorConditions {
  private static final int NO_QUORUM_EXIT_CODE = 4;
  private static final long LOW_BYTES = 400L << 20;
  private static final long FULL_BYTES = 200L << 20;

  private CoordinatorConditions() {}

  static List<Condition> all() {
    return List.of(
        condition("a stopped coordinator")
            .when(scene -> scene.machine("n3").killAll())
            .shows(WARNING, "coordinator-down", "n3", "respond")
            .advises("restart it", CoordinatorConditions::startCoordinators),
        condition("a lost quorum")
            .when(scene -> List.of("n3", "n2").forEach(id -> scene.machine(id).killAll()))
            .shows(DOWN, "no-leader", "n1 has no leader")
            .inDoctor(
                "no quorum: 1 of 3 coordinators are running", "restart the other coordinators")
            .overall(DOWN, NO_QUORUM_EXIT_CODE)
            .advises(
                "a majority of the coordinators are running",
                CoordinatorConditions::startCoordinators),
        condition("a low disk on the leader")
            .when(scene -> disk(scene, LEADER).freeSpace(LOW_BYTES))
            .shows(WARNING, "disk-low", "n2 has 400 MB free")
            .advises("free up disk space on n2", scene -> disk(scene, LEADER).resetFreeSpace()),
        condition("a full disk on the leader")
            .when(scene -> disk(scene, LEADER).freeSpace(FULL_BYTES))
            .shows(WARNING, "disk-full", "n2 has 200 MB free")
            .and(scene -> {
              scene.service("late", 2);
              assertThat(scene.cluster.leader()).isNotEqualTo(LEADER);
            })
            .advises("free up disk space on n2", scene -> disk(scene, LEADER).resetFreeSpace()),
        condition("low disks on all coordinators")
            .when(scene -> IDS.forEach(id -> disk(scene, id).freeSpace(LOW_BYTES)))
            .shows(WARNING, "disk-low", "n3 has 400 MB free")
            .advises("free up disk space on n3", CoordinatorConditions::freeAllDisks),
        condition("full disks on all coordinators")
            .when(scene -> IDS.forEach(id -> disk(scene, id).freeSpace(FULL_BYTES)))
            .shows(WARNING, "disk-full", "read-only", "has 200 MB free")
            .advises("free up disk space", CoordinatorConditions::freeAllDisks),
        condition("a slow disk")
            .when(scene -> disk(scene, "n3").fsyncDelay(Duration.ofMillis(400)))
            .shows(WARNING, "disk-slow", "an fsync on n3 takes")
            .advises("dedicated local SSD", scene -> disk(scene, "n3").fsyncDelay(Duration.ZERO)),
        condition("a failing backup")
            .when(scene -> {
              scene.run("chmod 500 " + scene.cluster.backups("n3"));
              // A state that has not changed needs no backup.
              scene.service("news", 2);
            })
            .shows(WARNING, "backup-failed", "n3 cannot write its backups", "backups-n3")
            .prints("install -d"));
  }

  private static ShimControl disk(Scene scene, String id) {
    return scene.machine(id).shim();
  }

  private static void freeAllDisks(Scene scene) {
    IDS.forEach(id -> disk(scene, id).resetFreeSpace());
  }

  private static void startCoordinators(Scene scene) {
    scene.cluster.testbed().cluster().startAll();
  }
}
