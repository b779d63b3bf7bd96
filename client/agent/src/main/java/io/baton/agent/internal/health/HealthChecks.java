package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.protocol.GroupCheck;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The checks of one group's member, its own and those of the group's spec. Any thread. */
interface HealthChecks extends AutoCloseable {
  /** Begins; none runs before. */
  void start();

  /** The group's spec says this now. Never blocks, and tells nobody before it has returned. */
  void ofSpec(List<GroupCheck> checks);

  /**
   * The service has been told to become active: done when they agree that it has.
   *
   * @param over whether its lease has ended since: then nobody waits for them
   */
  default CompletionStage<?> begun(BooleanSupplier over) {
    return CompletableFuture.completedStage(null);
  }

  /**
   * The service is about to be told to stop, or admits no new work.
   *
   * @param idle whether that is still so; calls may overtake each other
   */
  default void ended(BooleanSupplier idle) {}

  /**
   * A release was withdrawn, and the service admits work again.
   *
   * @param idle whether it has stopped doing so since
   */
  default void resumed(BooleanSupplier idle) {}

  /** What all of them say together, now; never blocks. */
  Verdict verdict();

  /** What the check threw that is ill for this reason; null: nothing, or there is none. */
  @Nullable Throwable causeOf(String why);

  /**
   * A loop has come round.
   *
   * @throws IllegalArgumentException nobody watches a loop of that name
   */
  void moved(String loop);

  @Override
  void close();
}
