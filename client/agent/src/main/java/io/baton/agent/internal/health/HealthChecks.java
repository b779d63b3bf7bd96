package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.protocol.CheckDefinition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * The health checks of a member in one group: its own, and those in the group's spec. Thread-safe.
 */
interface HealthChecks extends AutoCloseable {
  /** Starts the checks. None runs before this call. */
  void start();

  /**
   * Replaces the checks that the group's spec defines. Never blocks, and does not invoke the result
   * callback before it returns.
   */
  void setSpecChecks(List<CheckDefinition> checks);

  /**
   * Called when the service has been activated.
   *
   * @param leaseEnded returns whether the lease has ended since, in which case there is nothing to
   *     wait for
   * @return a stage that completes when the checks confirm that the service is active
   */
  default CompletionStage<?> onActivated(BooleanSupplier leaseEnded) {
    return CompletableFuture.completedStage(null);
  }

  /**
   * Called when the service is about to be stopped, or admits no new work.
   *
   * @param idle returns whether that is still the case, because calls may arrive out of order
   */
  default void onDeactivated(BooleanSupplier idle) {}

  /**
   * Called when a release was withdrawn, and the service admits work again.
   *
   * @param idle returns whether the service has stopped admitting work again since
   */
  default void onResumed(BooleanSupplier idle) {}

  /** Returns which check keeps an activation from completing, or an empty string if none does. */
  default String awaitedCheck() {
    return "";
  }

  /** Returns the current combined verdict of all checks. Never blocks. */
  Verdict verdict();

  /** Returns the running checks of the spec that probe the service itself. */
  List<ProbeStatus> probes();

  /**
   * Records a heartbeat of the named loop.
   *
   * @throws IllegalArgumentException if no loop of that name is registered
   */
  void recordHeartbeat(String loop);

  @Override
  void close();
}
