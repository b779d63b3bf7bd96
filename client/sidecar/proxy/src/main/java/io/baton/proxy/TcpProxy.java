package io.baton.proxy;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A TCP proxy that routes connections to the active member of a slot, at the address that the
 * member's agent advertises. Connections that arrive during a handover are held until it completes.
 */
public final class TcpProxy implements AutoCloseable {
  /**
   * The longest time to wait for the warm-up and the first view of the group before opening the
   * port anyway.
   */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(5);

  private final MultiThreadIoEventLoopGroup threads;
  private final ConnectionRouter router = new ConnectionRouter();
  private final int slot;
  private final ProxyListener port;
  private final GroupWatch watch;

  /**
   * Opens a proxy that uses the given watch.
   *
   * @param watchFactory opens the watch on the group
   */
  TcpProxy(
      Function<GroupListener, GroupWatch> watchFactory,
      int slot,
      InetSocketAddress bind,
      Duration holdTimeout)
      throws IOException {
    this.slot = slot;
    watch = watchFactory.apply(this::onGroupChanged);
    threads =
        new MultiThreadIoEventLoopGroup(
            0, new DefaultThreadFactory("baton-proxy", true), NioIoHandler.newFactory());
    try {
      prepare();
      port = new ProxyListener(threads, bind, router, holdTimeout);
    } catch (IOException | RuntimeException e) {
      stop();
      throw e;
    }
  }

  /**
   * Warms up and waits for the first view of the group. This happens before the port opens, because
   * probes take an open port as ready and early clients would pile up.
   */
  private void prepare() {
    long startNanos = System.nanoTime();
    int unusedResponses = ProxyWarmUp.run(threads, STARTUP_TIMEOUT);
    try {
      var unusedView = watch.await(STARTUP_TIMEOUT.minusNanos(System.nanoTime() - startNanos));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Opens a proxy. Blocks until the state of the group is known and the warm-up has finished, but
   * for at most 5 seconds, and then opens the port.
   *
   * @param slot the slot to route to; 0 in an active-passive group
   * @param holdTimeout how long a connection waits for a member to become active
   * @throws IOException if the port cannot be opened
   */
  public static TcpProxy open(
      List<String> endpoints, String group, int slot, InetSocketAddress bind, Duration holdTimeout)
      throws IOException {
    return new TcpProxy(
        listener -> MultiCoordinatorWatch.open(endpoints, group, listener),
        slot,
        bind,
        holdTimeout);
  }

  private void onGroupChanged(GroupSnapshot snapshot) {
    router.setActive(snapshot.ownerOf(slot).flatMap(TcpProxy::target));
  }

  private static Optional<ActiveBackend> target(ActiveMember active) {
    return active.socketAddress().map(address -> new ActiveBackend(address, active.epoch()));
  }

  /** Returns the number of open connections, to clients and to members. */
  int connections() {
    return port.connections();
  }

  /** Returns the port that the proxy listens on. */
  public int port() {
    return port.address().getPort();
  }

  /**
   * Returns the reason why the proxy cannot find the active member, or empty if no problem is
   * known.
   */
  public Optional<String> problem() {
    GroupSnapshot latest = watch.latest();
    return watch
        .problem()
        .or(
            () ->
                latest
                    .ownerOf(slot)
                    .filter(active -> target(active).isEmpty())
                    .map(
                        active ->
                            "active member "
                                + active.member()
                                + " does not advertise an address with a port: '"
                                + active.address()
                                + "'"));
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    port.close();
    stop();
  }

  private void stop() {
    watch.close();
    Future<?> unused = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
