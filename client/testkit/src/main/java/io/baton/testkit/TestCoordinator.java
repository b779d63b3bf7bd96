package io.baton.testkit;

import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The coordinator of a {@link TestCluster}, together with its core thread and its clock. All
 * methods that use the core thread block until it has finished.
 */
final class TestCoordinator implements AutoCloseable {
  static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(30);
  private static final long TICK_MILLIS = 5;

  /**
   * The largest clock step between two ticks. A coordinator treats a longer gap as a pause of its
   * own process, and does not count it towards expiry.
   */
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ScheduledExecutorService core =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("baton-test-cluster").factory());
  private final AdjustableClock clock;
  private final FaultInjectingNetwork network = new FaultInjectingNetwork();
  private final InMemoryCoordinator coordinator;

  TestCoordinator(LongSupplier realNanos) {
    clock = new AdjustableClock(realNanos);
    try {
      coordinator = new InMemoryCoordinator(core, clock::nanos, network::wrap);
    } catch (IOException e) {
      core.shutdownNow();
      throw new UncheckedIOException(e);
    }
    var _ =
        core.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    await("the cluster to bootstrap", state -> !state.cluster().id().isEmpty());
  }

  String endpoint() {
    return coordinator.endpoint();
  }

  /** Advances the clock in small steps, and runs a tick after each. */
  void advanceTime(long nanos) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    advanceTime(nanos, done);
    done.join();
  }

  /**
   * Each tick queues the next one, behind the round that it has proposed. That saves two thread
   * switches per tick.
   */
  private void advanceTime(long nanos, CompletableFuture<Void> done) {
    var _ =
        tickAfter(Math.min(nanos, STEP_NANOS))
            .whenCompleteAsync(
                (node, failure) -> {
                  if (failure != null) {
                    done.completeExceptionally(failure);
                  } else if (nanos > STEP_NANOS) {
                    advanceTime(nanos - STEP_NANOS, done);
                  } else {
                    done.complete(null);
                  }
                },
                core);
  }

  private void tick() {
    var _ = tickAfter(0);
  }

  private CompletableFuture<CoordinatorCore> tickAfter(long nanos) {
    return coordinator.callOnCore(node -> {
      clock.advance(nanos);
      node.tick();
      return node;
    });
  }

  void updateNetwork(Consumer<FaultInjectingNetwork> update) {
    CompletableFuture.runAsync(() -> update.accept(network), core).join();
  }

  /**
   * Returns whether a member is partitioned. Call this only on the core thread, from a function
   * passed to {@link #read} or {@link #await}.
   */
  boolean isPartitioned(String member) {
    return network.isPartitioned(member);
  }

  /**
   * Submits a command and waits for its outcome.
   *
   * @throws IllegalStateException with the cluster's message if the command is rejected
   */
  void submit(Command command) {
    Outcome outcome = callCore((node, reply) -> node.submit(CommandRequest.of(command), reply));
    if (outcome instanceof Outcome.Rejected rejected) {
      throw new IllegalStateException(rejected.message());
    }
  }

  /**
   * Runs a query on the core thread. The result must not refer to any part of the mutable state.
   */
  <T> T read(Function<ClusterState, T> query) {
    return callCore((node, reply) -> node.read(false, view -> query.apply(view.state()), reply));
  }

  /**
   * Waits until the condition holds.
   *
   * @throws AssertionError if the timeout expires first
   */
  void await(String description, Predicate<ClusterState> condition) {
    long startNanos = System.nanoTime();
    while (!read(condition::test)) {
      if (System.nanoTime() - startNanos > AWAIT_TIMEOUT.toNanos()) {
        throw new AssertionError(
            "timed out after " + AWAIT_TIMEOUT.toSeconds() + " s waiting for " + description);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  private <T> T callCore(BiConsumer<CoordinatorCore, ResponseHandler<T>> request) {
    CompletableFuture<T> response = new CompletableFuture<>();
    coordinator
        .callOnCore(node -> {
          request.accept(node, ResponseHandler.into(response));
          return node;
        })
        .join();
    return response.join();
  }

  @Override
  public void close() {
    coordinator.close();
    core.shutdownNow();
  }
}
