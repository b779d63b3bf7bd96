package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection together with its connection to a member. Owned by the client channel's event
 * loop.
 *
 * <p>A connection whose first attempt reaches a member promptly is relayed as it is, so clients may
 * half-close. Any other connection is held, and reaches a member only if its {@link HeldRequest} is
 * still awaited. The same applies to a request that has arrived during a pause of the proxy.
 */
final class ProxyConnection extends ChannelInboundHandlerAdapter
    implements ConnectionRouter.Connection {
  private static final long RETRY_MILLIS = 20;

  /** A first attempt that takes longer, as with a slow name server, counts as a hold. */
  private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final DuplexChannel client;
  private final BackendResolver resolver;
  private final ProxyCounters counters;
  private final ConnectionRouter router;
  private final ChannelGroup openChannels;
  private final Set<Backend> tried = new HashSet<>();
  private final Semaphore heldBytes;
  private final PauseDetector pauses;
  private final long acceptedNanos = System.nanoTime();
  private @Nullable HeldRequest held;
  private @Nullable Channel server;
  private int attempt;
  private boolean retired;

  /** The direction from the client to the member. The router's thread reads this field too. */
  private volatile @Nullable Relay requests;

  /**
   * Creates the handler for a newly accepted connection.
   *
   * @param holdTimeoutNanos how long the client may wait for a connection to a member
   * @param openChannels the group that tracks all open channels
   * @param heldBytes the free memory for the data of held connections
   * @param pauses that of the client channel's event loop
   */
  ProxyConnection(
      DuplexChannel client,
      ConnectionRouter router,
      long holdTimeoutNanos,
      ChannelGroup openChannels,
      BackendResolver resolver,
      ProxyCounters counters,
      Semaphore heldBytes,
      PauseDetector pauses) {
    this.pauses = pauses;
    this.heldBytes = heldBytes;
    this.resolver = resolver;
    this.counters = counters;
    counters.held.increment();
    this.openChannels = openChannels;
    openChannels.add(client);
    this.client = client;
    this.router = router;
    Future<?> timer =
        client.eventLoop().schedule(this::onHoldTimeout, holdTimeoutNanos, TimeUnit.NANOSECONDS);
    // A pending timer would keep the closed connection in memory, and every garbage collection
    // would have to copy it.
    var _ = client.closeFuture().addListener(closed -> timer.cancel(false));
  }

  /**
   * Routes the connection, or holds it if no member qualifies.
   *
   * @param delayed whether the connection may have waited for this process to accept it
   */
  void start(boolean delayed) {
    router.register(this);
    if (delayed || pauses.isCatchingUp() || router.isWaiting(this)) {
      hold();
    }
  }

  private void hold() {
    if (held == null && client.isActive()) {
      held = HeldRequest.read(client.pipeline().context(this), heldBytes, counters);
    }
  }

  private boolean isClientWaiting() {
    if (System.nanoTime() - acceptedNanos >= PROMPT_NANOS) {
      hold();
    }
    return held == null ? client.isActive() : held.isAwaited();
  }

  private void onHoldTimeout() {
    if (server == null) {
      counters.timedOut.increment();
      closeBoth();
    }
  }

  /**
   * Closes both sides without flushing, because a stalled member would never read the remaining
   * data.
   */
  private void closeBoth() {
    router.unregister(this);
    drop(client);
    if (server != null) {
      drop(server);
    }
  }

  @Override
  public void routeTo(Backend target) {
    client.eventLoop().execute(() -> connect(target));
  }

  @Override
  public void disconnect() {
    client.eventLoop().execute(this::onBackendInactive);
  }

  /**
   * Handles the loss of the backend. If the connection to it was not established yet, no data has
   * been forwarded, so the client can be routed to another member.
   */
  private void onBackendInactive() {
    if (server == null) {
      registerAgain();
    } else {
      counters.disconnects.add(retired ? 0 : 1);
      closeBoth();
    }
  }

  @Override
  public void retire() {
    // The event loop reads its sockets before it runs its tasks, so the task alone would be late.
    Relay established = requests;
    if (established != null) {
      established.refuseData();
    }
    client.eventLoop().execute(this::onBackendStopped);
  }

  private void onBackendStopped() {
    Relay established = requests;
    if (established == null) {
      registerAgain();
    } else if (!retired) {
      retired = true;
      counters.disconnects.increment();
      established.refuseData();
      LastResponse.await(established.opposite(), client.eventLoop(), this::closeBoth);
    }
  }

  private void connect(Backend target) {
    if (!client.isActive()) {
      return;
    }
    int attemptNumber = ++attempt;
    new BackendConnector(
            client.eventLoop(),
            resolver,
            target,
            opened -> onConnected(opened, target, attemptNumber),
            reason -> onConnectFailed(reason, target, attemptNumber))
        .start();
  }

  /** Starts to forward data, unless the member was requested to stop during the attempt. */
  private void onConnected(DuplexChannel opened, Backend target, int attemptNumber) {
    if (attemptNumber != attempt || !isClientWaiting()) {
      drop(opened);
    } else if (router.onConnected(target)) {
      startRelaying(opened);
    } else {
      drop(opened);
      scheduleRetry();
    }
  }

  private void onConnectFailed(String reason, Backend target, int attemptNumber) {
    if (attemptNumber == attempt) {
      tried.add(target);
      counters.connectFailures.increment();
      router.onConnectFailed(target, reason);
      scheduleRetry();
    }
  }

  private static void drop(Channel channel) {
    var _ = channel.close();
  }

  private void startRelaying(DuplexChannel opened) {
    server = opened;
    openChannels.add(opened);
    counters.held.decrement();
    counters.routed.increment();
    requests = Relay.between(client, opened, counters);
    forwardHeldRequest();
  }

  private void forwardHeldRequest() {
    if (held != null) {
      held.forward();
      held = null;
    }
  }

  /** Holds a new request on an established connection, if it may have waited during a pause. */
  @Override
  public void channelRead(ChannelHandlerContext context, Object data) {
    Relay established = requests;
    if (held == null
        && established != null
        && !established.hasSentLast()
        && !client.isOutputShutdown()
        && pauses.isCatchingUp()) {
      HeldRequest request = HeldRequest.read(context, heldBytes, counters);
      held = request;
      client
          .eventLoop()
          .execute(() -> {
            if (request.isAwaited()) {
              forwardHeldRequest();
            }
          });
    }
    context.fireChannelRead(data);
  }

  /**
   * Schedules another attempt. The member may not be listening yet, or may have stopped listening.
   */
  private void scheduleRetry() {
    hold();
    router.unregister(this);
    int failedAttempt = attempt;
    var _ =
        client
            .eventLoop()
            .schedule(() -> retry(failedAttempt), RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Retries the connection, unless a handover has already started a newer attempt. */
  private void retry(int failedAttempt) {
    if (failedAttempt == attempt) {
      registerAgain();
    }
  }

  private void registerAgain() {
    attempt++;
    hold();
    if (client.isActive()) {
      router.register(this, tried);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    router.unregister(this);
    if (server == null) {
      counters.held.decrement();
    }
    context.fireChannelInactive();
  }
}
