package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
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
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final long RETRY_DELAY_MILLIS = 250;
  private static final long CAUGHT_UP_LAG = 200;

  private final TestEnvironment env;
  private final int oldIndex;
  private final int newIndex;

  /**
   * Plans the replacement without starting anything.
   *
   * @throws IllegalStateException if the coordinator is already being replaced
   */
  CoordinatorReplacement(TestEnvironment env, int oldIndex) {
    this.env = env;
    this.oldIndex = oldIndex;
    this.newIndex = env.coordinators().planReplacement(oldIndex);
  }

  /** Returns a description such as {@code n2 by n5}. */
  String describe() {
    return id(oldIndex) + " by " + id(newIndex);
  }

  private String id(int index) {
    return env.cluster().id(index);
  }

  /**
   * Performs the replacement, and blocks until it is complete.
   *
   * @param stormOver signals the end of the storm. From then on, coordinators that have exited are
   *     restarted, as an operator would do, because a fault can make a coordinator exit with some
   *     delay.
   * @throws IllegalStateException if a step does not succeed within four minutes
   */
  void run(BackgroundTask.StopSignal stormOver) throws InterruptedException {
    Runnable betweenAttempts = () -> restartExited(env, stormOver);
    retry("start " + id(newIndex), this::start, betweenAttempts);
    retry("add " + id(newIndex), this::add, betweenAttempts);
    env.coordinators().add(newIndex);
    retry("catch up " + id(newIndex), this::catchUp, betweenAttempts);
    env.coordinators().onRemovalRequested(oldIndex);
    retry("remove " + id(oldIndex), this::remove, betweenAttempts);
    env.discard(oldIndex);
  }

  static void restartExited(TestEnvironment env, BackgroundTask.StopSignal stormOver) {
    if (stormOver.isRequested()) {
      env.coordinators().present().forEach(env.coordinators()::ensureRunning);
    }
  }

  /** One step of the replacement, which returns whether it has succeeded. */
  interface Step {
    boolean attempt();
  }

  /**
   * Retries a step until it succeeds, and runs {@code betweenAttempts} after each failed attempt.
   */
  static void retry(String description, Step step, Runnable betweenAttempts)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    String lastError = "";
    while (System.nanoTime() - deadline < 0) {
      try {
        if (step.attempt()) {
          return;
        }
      } catch (LeaderAdminClient.FailedException refused) {
        lastError = String.valueOf(refused.getMessage());
      }
      betweenAttempts.run();
      TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
    }
    throw new IllegalStateException(
        description + " did not succeed within " + TIMEOUT + ": " + lastError);
  }

  private boolean start() {
    env.coordinators().ensureRunning(newIndex);
    return true;
  }

  private List<Coordinator> listed() {
    return env.admin()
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
  static boolean hasJoined(int newIndex, OptionalInt leader, BooleanSupplier listed) {
    return leader.equals(OptionalInt.of(newIndex)) || listed.getAsBoolean();
  }

  private boolean add() {
    env.coordinators().ensureRunning(newIndex);
    LocalCluster cluster = env.cluster();
    if (hasJoined(newIndex, cluster.leader(), () -> isListed(newIndex))) {
      return true;
    }
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(id(newIndex))
            .setApiAddress(cluster.apiAddress(newIndex))
            .setHttpAddress(cluster.advertisedHttpAddress(newIndex))
            .setRaftAddress(cluster.raftAddress(newIndex))
            .build();
    var _ = env.admin().commandOnce(stub -> stub.addCoordinator(request));
    return isListed(newIndex);
  }

  private boolean catchUp() {
    env.coordinators().ensureRunning(newIndex);
    long newest =
        env.admin()
            .read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()))
            .getAppliedIndex();
    return env.cluster()
        .localStatus(newIndex)
        .map(status -> newest - status.getAppliedIndex() < CAUGHT_UP_LAG)
        .orElse(false);
  }

  private boolean remove() {
    if (listed().stream().noneMatch(c -> c.getId().equals(id(oldIndex)))) {
      return true;
    }
    // If it is the leader, an election follows.
    env.impairments().note(Impairment.STALLING.of(id(oldIndex)));
    RemoveCoordinatorRequest request =
        RemoveCoordinatorRequest.newBuilder().setId(id(oldIndex)).build();
    var _ = env.admin().commandOnce(stub -> stub.removeCoordinator(request));
    return false;
  }
}
