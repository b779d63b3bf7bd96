package io.baton.jepsen.inprocess;

import io.baton.coordinator.memory.InMemoryCoordinator;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * An in-process coordinator whose clock advances only when a test advances it. No session or
 * deadline expires, however slow the machine is.
 */
public final class FrozenClockCoordinator implements AutoCloseable {
  private final ExecutorService core = Executors.newSingleThreadExecutor();
  private final InMemoryCoordinator coordinator;
  private final ManagedChannel channel;
  private volatile long nowNanos = 1;

  /** Bootstraps a cluster and serves it on a free loopback port. */
  public FrozenClockCoordinator() throws IOException {
    coordinator = new InMemoryCoordinator(core, () -> nowNanos, node -> node);
    channel = NettyChannelBuilder.forTarget(endpoint()).usePlaintext().build();
  }

  /** Returns the address of the coordinator's gRPC API. */
  public String endpoint() {
    return coordinator.endpoint();
  }

  /** Returns a channel to the coordinator. */
  public ManagedChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    coordinator.close();
    core.shutdownNow();
  }

  /**
   * Advances the clock to the coordinator's next tick and runs it. Renewals are not acknowledged
   * until then.
   */
  public void advanceToNextTick() {
    var _ =
        coordinator.callOnCore(node -> {
          nowNanos = node.nextTickNanos();
          node.tick();
          return node;
        });
  }
}
