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
 * A port that leads to whoever is active for a slot of a group, by the address that its agent
 * advertises. Connections that come during a handover are held until it is over.
 */
public final class TcpProxy implements AutoCloseable {
  /** The port opens after so long, whatever is missing. */
  private static final Duration PREPARATION = Duration.ofSeconds(5);

  private final MultiThreadIoEventLoopGroup threads;
  private final ConnectionRouter destination = new ConnectionRouter();
  private final int slot;
  private final ProxyListener port;
  private final GroupWatch watch;

  /**
   * The same for any watch.
   *
   * @param opening of the group's
   */
  TcpProxy(
      Function<GroupListener, GroupWatch> opening,
      int slot,
      InetSocketAddress bind,
      Duration patience)
      throws IOException {
    this.slot = slot;
    watch = opening.apply(this::changed);
    threads =
        new MultiThreadIoEventLoopGroup(
            0, new DefaultThreadFactory("baton-proxy", true), NioIoHandler.newFactory());
    try {
      prepare();
      port = new ProxyListener(threads, bind, destination, patience);
    } catch (IOException | RuntimeException e) {
      stop();
      throw e;
    }
  }

  /** An open port says "ready" to whoever looks: clients that came earlier would pile up. */
  private void prepare() {
    long begun = System.nanoTime();
    int unusedAnswers = ProxyWarmUp.hold(threads, PREPARATION);
    try {
      var unusedPicture = watch.await(PREPARATION.minusNanos(System.nanoTime() - begun));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Opens the port as soon as it knows the group and has rehearsed a handover, and after 5 s at the
   * latest; blocks until then.
   *
   * @param slot 0 in an active-passive group
   * @param patience how long a connection waits for somebody to be active
   * @throws IOException the port can't be opened
   */
  public static TcpProxy open(
      List<String> endpoints, String group, int slot, InetSocketAddress bind, Duration patience)
      throws IOException {
    return new TcpProxy(
        listener -> MultiCoordinatorWatch.open(endpoints, group, listener), slot, bind, patience);
  }

  private void changed(GroupSnapshot snapshot) {
    destination.changed(snapshot.ownerOf(slot).flatMap(TcpProxy::target));
  }

  private static Optional<ActiveBackend> target(ActiveMember active) {
    return active.socketAddress().map(address -> new ActiveBackend(address, active.epoch()));
  }

  /** Connections that are open, to clients and to members. */
  int connections() {
    return port.connections();
  }

  /** The port it listens on. */
  public int port() {
    return port.address().getPort();
  }

  /** What keeps it from knowing who is active; empty if nothing is known. */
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
                            active.member()
                                + " is active and advertises no address with a port: '"
                                + active.address()
                                + "'"));
  }

  /** Ends all connections. */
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
