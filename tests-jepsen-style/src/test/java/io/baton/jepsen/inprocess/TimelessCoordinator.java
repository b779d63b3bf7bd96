package io.baton.jepsen.inprocess;

import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A coordinator whose clock stands still until a test says otherwise: however slow the machine is,
 * nobody is silent for too long, and nothing is late.
 */
public final class TimelessCoordinator implements AutoCloseable {
  private final ExecutorService core = Executors.newSingleThreadExecutor();
  private final InMemoryCoordinator coordinator;
  private final ManagedChannel channel;
  private volatile long nowNanos = 1;

  /** Founds a cluster, and serves it on a free port of the loopback interface. */
  public TimelessCoordinator() throws IOException {
    this(FeatureLevel.FIRST);
  }

  /** The same for a cluster at the given feature level. */
  public TimelessCoordinator(int level) throws IOException {
    coordinator = new InMemoryCoordinator(core, () -> nowNanos, level, node -> node);
    channel = NettyChannelBuilder.forTarget(endpoint()).usePlaintext().build();
  }

  /** Where it answers. */
  public String endpoint() {
    return coordinator.endpoint();
  }

  /** To it. */
  public ManagedChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    coordinator.close();
    core.shutdownNow();
  }

  /** Lets time pass until the coordinator next has something to do: renewals wait for that. */
  public void passTick() {
    var unused =
        coordinator.onNode(
            node -> {
              nowNanos = node.nextTickNanos();
              node.tick();
              return node;
            });
  }
}
