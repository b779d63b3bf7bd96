package io.baton.proxy;

import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupWatch;
import io.baton.http.ProbePort;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy that routes connections to the members of a group, at the addresses that their agents
 * advertise. Connections that arrive during a handover are held until it completes.
 */
public final class TcpProxy implements AutoCloseable {
  /**
   * The longest time to wait for the warm-up and the first view of the group before opening the
   * port anyway.
   */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(5);

  private static final long POLL_MILLIS = 500;
  private static final long REFRESH_MILLIS = 100;

  private final MultiThreadIoEventLoopGroup threads;
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("baton-proxy-lag", true));
  private final List<Future<?>> periodicTasks = new ArrayList<>();
  private final RouteUpdater updater;
  private final ProxyListener port;
  private final GroupWatch watch;
  private final ConnectionRouter router;
  private final Duration holdTimeout;
  private @Nullable ProbePort statusPort;

  /**
   * Opens a proxy that uses the given watch.
   *
   * @param watchFactory opens the watch on the group
   */
  TcpProxy(
      Function<GroupListener, GroupWatch> watchFactory,
      ProxyTarget target,
      InetSocketAddress bind,
      Duration holdTimeout,
      int maxConnections)
      throws IOException {
    this.holdTimeout = holdTimeout;
    router =
        target instanceof ProxyTarget.Passives passives
            ? new ConnectionRouter(passives.drainTimeout(), System::nanoTime)
            : new ConnectionRouter();
    updater = new RouteUpdater(target, router, System::nanoTime);
    watch = watchFactory.apply(updater::onGroupChanged);
    threads =
        new MultiThreadIoEventLoopGroup(
            Runtime.getRuntime().availableProcessors(),
            new DefaultThreadFactory("baton-proxy", true),
            NioIoHandler.newFactory());
    try {
      prepare(
          target instanceof ProxyTarget.Passives passives
              ? startPolling(passives.lags())
              : new CountDownLatch(0));
      port =
          new ProxyListener(
              threads,
              bind,
              router,
              holdTimeout,
              Math.min(maxConnections, ConnectionLimit.allowedByDescriptors()));
    } catch (IOException | RuntimeException e) {
      stop();
      throw e;
    }
  }

  /** Starts to poll the lag, and returns a latch that opens after the first attempt. */
  private CountDownLatch startPolling(ProxyTarget.LagSource source) {
    CountDownLatch firstPoll = new CountDownLatch(1);
    Runnable poll =
        () -> {
          updater.poll(source);
          firstPoll.countDown();
        };
    periodicTasks.add(poller.scheduleWithFixedDelay(poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS));
    // Timeouts must also take effect while a poll is blocked.
    periodicTasks.add(
        threads.scheduleWithFixedDelay(updater::refresh, 0, REFRESH_MILLIS, TimeUnit.MILLISECONDS));
    return firstPoll;
  }

  /**
   * Warms up and waits for the first view of the group. This happens before the port opens, because
   * probes take an open port as ready and early clients would pile up.
   */
  private void prepare(CountDownLatch firstPoll) {
    long startNanos = System.nanoTime();
    int unusedResponses = ProxyWarmUp.run(threads, STARTUP_TIMEOUT);
    try {
      var unusedView = watch.await(STARTUP_TIMEOUT.minusNanos(System.nanoTime() - startNanos));
      long leftNanos = STARTUP_TIMEOUT.toNanos() - (System.nanoTime() - startNanos);
      boolean unusedPolled = firstPoll.await(leftNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Opens a proxy. Blocks until the state of the group is known and the warm-up has finished, but
   * for at most 5 seconds, and then opens the port.
   *
   * @param target the members to route to
   * @param holdTimeout how long a connection waits for a member to qualify
   * @param maxConnections the limit on client connections, if the file descriptors allow as many
   * @throws IOException if the port cannot be opened
   */
  public static TcpProxy open(
      List<String> endpoints,
      String group,
      ProxyTarget target,
      InetSocketAddress bind,
      Duration holdTimeout,
      int maxConnections)
      throws IOException {
    return new TcpProxy(
        listener -> MultiCoordinatorWatch.open(endpoints, group, listener),
        target,
        bind,
        holdTimeout,
        maxConnections);
  }

  /**
   * Turns off the JVM's DNS cache, which would hide a member's new address for 30 s. The proxy has
   * a shorter cache of its own. Takes effect only before the process's first lookup.
   */
  public static void disableJvmDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /**
   * Serves {@code /live}, {@code /ready}, {@code /routable} and {@code /metrics} until the proxy is
   * closed.
   *
   * @param memberPort the port of the members' role endpoints, without which {@code /routable}
   *     fails
   * @throws IOException if the port cannot be opened
   */
  public void serveStatus(InetSocketAddress bind, OptionalInt memberPort, Consumer<String> log)
      throws IOException {
    Supplier<CompletionStage<String>> routable =
        () -> CompletableFuture.completedFuture("this check requires --member-http-port");
    if (memberPort.isPresent()) {
      RoleQuery roles = new RoleQuery(memberPort.getAsInt());
      RoutableCheck check =
          new RoutableCheck(
              watch, router, roles::ask, port::tryConnect, holdTimeout, System::nanoTime);
      routable = () -> isBroken() ? CompletableFuture.completedFuture("broken") : check.run();
    }
    statusPort = new ProbePort(bind, new ProxyProbes(port, router, watch, this::isBroken), log);
    statusPort.addProbe("/routable", routable);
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
   * Returns the reason why the proxy cannot find or use a member, or empty if no problem is known.
   */
  public Optional<String> problem() {
    List<String> problems = new ArrayList<>();
    watch.problem().or(updater::problem).ifPresent(problems::add);
    problems.addAll(router.failures());
    port.limit().problem().ifPresent(problems::add);
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  /**
   * Returns whether the proxy needs a restart. A periodic task that has thrown never runs again.
   */
  public boolean isBroken() {
    return watch.isBroken() || !port.isOpen() || periodicTasks.stream().anyMatch(Future::isDone);
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    if (statusPort != null) {
      statusPort.close();
    }
    port.close();
    stop();
  }

  private void stop() {
    poller.shutdownNow();
    watch.close();
    var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
