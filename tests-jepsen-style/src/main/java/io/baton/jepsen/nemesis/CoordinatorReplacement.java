package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Replaces a coordinator by following the documented procedure: start the new coordinator, add it,
 * wait for it to catch up, and remove the old one. Each step is retried until it succeeds.
 */
final class CoordinatorReplacement {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final long PAUSE_MILLIS = 250;
  private static final long SMALL_LAG = 200;

  private final TestEnvironment scene;
  private final int old;
  private final int fresh;

  /**
   * Plans the replacement without starting anything.
   *
   * @throws IllegalStateException if the coordinator is already being replaced
   */
  CoordinatorReplacement(TestEnvironment scene, int old) {
    this.scene = scene;
    this.old = old;
    this.fresh = scene.coordinators().planReplacement(old);
  }

  /** Returns a description such as {@code n2 by n5}. */
  String words() {
    return id(old) + " by " + id(fresh);
  }

  private String id(int index) {
    return scene.cluster().id(index);
  }

  /**
   * Performs the replacement, and blocks until it is complete.
   *
   * @param stormOver signals the end of the storm. From then on, coordinators that have exited are
   *     restarted, as an operator would do, because a fault can make a coordinator exit with some
   *     delay.
   * @throws IllegalStateException if a step does not succeed within four minutes
   */
  void run(BackgroundTask.Stop stormOver) throws InterruptedException {
    Runnable meanwhile = () -> revive(stormOver);
    insist("start " + id(fresh), this::start, meanwhile);
    insist("add " + id(fresh), this::add, meanwhile);
    scene.coordinators().added(fresh);
    insist("catch up " + id(fresh), this::catchUp, meanwhile);
    insist("remove " + id(old), this::remove, meanwhile);
    scene.discard(old);
  }

  private void revive(BackgroundTask.Stop stormOver) {
    if (stormOver.wanted()) {
      scene.coordinators().present().forEach(scene.coordinators()::ensureRunning);
    }
  }

  /** One step of the replacement, which returns whether it has succeeded. */
  interface Step {
    boolean done();
  }

  /**
   * Retries a step until it succeeds, and runs {@code betweenAttempts} after each failed attempt.
   */
  static void insist(String what, Step step, Runnable meanwhile) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    String last = "";
    while (System.nanoTime() - deadline < 0) {
      try {
        if (step.done()) {
          return;
        }
      } catch (LeaderAdminClient.FailedException refused) {
        last = String.valueOf(refused.getMessage());
      }
      meanwhile.run();
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    throw new IllegalStateException(what + " did not succeed within " + PATIENCE + ": " + last);
  }

  private boolean start() {
    scene.coordinators().ensureRunning(fresh);
    return true;
  }

  private List<Coordinator> listed() {
    return scene
        .admin()
        .read(stub -> stub.listCoordinators(ListCoordinatorsRequest.getDefaultInstance()))
        .getCoordinatorsList();
  }

  private boolean isListed(int index) {
    return listed().stream().anyMatch(c -> c.getId().equals(id(index)) && c.getVoter());
  }

  /**
   * Returns whether the new coordinator has joined the cluster. If it is the leader, it has joined.
   * In that case the coordinator list cannot be read, because the harness sends requests only to
   * coordinators that it knows have joined.
   */
  static boolean belongs(int fresh, OptionalInt leader, BooleanSupplier listed) {
    return leader.equals(OptionalInt.of(fresh)) || listed.getAsBoolean();
  }

  private boolean add() {
    scene.coordinators().ensureRunning(fresh);
    LocalCluster cluster = scene.cluster();
    if (belongs(fresh, cluster.leader(), () -> isListed(fresh))) {
      return true;
    }
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(id(fresh))
            .setApiAddress(cluster.apiAddress(fresh))
            .setHttpAddress(cluster.advertisedHttpAddress(fresh))
            .setRaftAddress(cluster.raftAddress(fresh))
            .build();
    var unused = scene.admin().once(stub -> stub.addCoordinator(request));
    return isListed(fresh);
  }

  private boolean catchUp() {
    scene.coordinators().ensureRunning(fresh);
    long newest =
        scene
            .admin()
            .read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()))
            .getAppliedIndex();
    return scene
        .cluster()
        .localStatus(fresh)
        .map(status -> newest - status.getAppliedIndex() < SMALL_LAG)
        .orElse(false);
  }

  private boolean remove() {
    if (listed().stream().noneMatch(c -> c.getId().equals(id(old)))) {
      return true;
    }
    RemoveCoordinatorRequest request = RemoveCoordinatorRequest.newBuilder().setId(id(old)).build();
    var unused = scene.admin().once(stub -> stub.removeCoordinator(request));
    return false;
  }
}
