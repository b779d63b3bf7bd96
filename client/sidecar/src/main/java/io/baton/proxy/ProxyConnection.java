package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client connection together with its connection to a member. Owned by the client socket's event
 * loop.
 *
 * <p>A connection whose first attempt reaches a member promptly is relayed as it is, so clients may
 * half-close. Any other connection is held, and reaches a member only if its {@link HeldRequest} is
 * still awaited. The same applies to a request that has arrived during a pause of the proxy.
 */
final class ProxyConnection implements ConnectionRouter.Connection, ProxySocket.Reader {
  private static final long RETRY_MILLIS = 20;

  /** A first attempt that takes longer, as with a slow name server, counts as a hold. */
  private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ProxySocket client;
  private final EventLoop loop;
  private final BackendResolver resolver;
  private final ProxyCounters counters;
  private final ConnectionRouter router;
  private final Set<Backend> tried = new HashSet<>();
  private final Semaphore heldBytes;
  private final PauseDetector pauses;
  private final Future<?> holdTimer;
  private final long acceptedNanos = System.nanoTime();
  private @Nullable HeldRequest held;
  private @Nullable ProxySocket server;
  private int attempt;
  private boolean retired;

  /** The direction from the client to the member. The router's thread reads this field too. */
  private volatile @Nullable Relay requests;

  /**
   * Creates the handler for a newly accepted connection.
   *
   * @param holdTimeoutNanos how long the client may wait for a connection to a member
   * @param heldBytes the free memory for the data of held connections
   */
  ProxyConnection(
      ProxySocket client,
      ConnectionRouter router,
      long holdTimeoutNanos,
      BackendResolver resolver,
      ProxyCounters counters,
      Semaphore heldBytes) {
    this.client = client;
    this.loop = client.loop().events();
    this.pauses = client.loop().pauses();
    this.router = router;
    this.resolver = resolver;
    this.counters = counters;
    this.heldBytes = heldBytes;
    counters.held.increment();
    holdTimer = loop.schedule(this::onHoldTimeout, holdTimeoutNanos, TimeUnit.NANOSECONDS);
    client.setReader(this);
    client.onClose(this::onClosed);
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
    if (held == null && client.isOpen()) {
      held = new HeldRequest(client, heldBytes, counters);
      client.setReading(true);
    }
  }

  private boolean isClientWaiting() {
    if (System.nanoTime() - acceptedNanos >= PROMPT_NANOS) {
      hold();
    }
    return held == null ? client.isOpen() : held.isAwaited();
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
    client.close();
    if (server != null) {
      server.close();
    }
  }

  @Override
  public void routeTo(Backend target) {
    loop.execute(() -> connect(target));
  }

  @Override
  public void disconnect() {
    loop.execute(this::onBackendInactive);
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
    loop.execute(this::onBackendStopped);
  }

  private void onBackendStopped() {
    Relay established = requests;
    if (established == null) {
      registerAgain();
    } else if (!retired) {
      retired = true;
      counters.disconnects.increment();
      established.refuseData();
      LastResponse.await(established.opposite(), loop, this::closeBoth);
    }
  }

  private void connect(Backend target) {
    if (!client.isOpen()) {
      return;
    }
    int attemptNumber = ++attempt;
    new BackendConnector(
            client.loop(),
            resolver,
            target,
            opened -> onConnected(opened, target, attemptNumber),
            reason -> onConnectFailed(reason, target, attemptNumber))
        .start();
  }

  /** Starts to forward data, unless the member was requested to stop during the attempt. */
  private void onConnected(ProxySocket opened, Backend target, int attemptNumber) {
    if (attemptNumber != attempt || !isClientWaiting()) {
      opened.close();
    } else if (router.onConnected(target)) {
      startRelaying(opened);
    } else {
      opened.close();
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

  private void startRelaying(ProxySocket opened) {
    server = opened;
    holdTimer.cancel(false);
    counters.held.decrement();
    counters.routed.increment();
    Relay established = Relay.between(client, opened, counters);
    requests = established;
    forwardHeldRequest(established);
    // The request has usually arrived by now.
    client.readNow();
  }

  private void forwardHeldRequest(Relay established) {
    HeldRequest request = held;
    held = null;
    if (request != null) {
      request.release().forEach(established::onData);
    }
  }

  /** Holds a new request on an established connection, if it may have waited during a pause. */
  @Override
  public void onData(ByteBuffer data) {
    Relay established = requests;
    if (held == null
        && established != null
        && !established.hasSentLast()
        && !client.hasOutputEnded()
        && pauses.isCatchingUp()) {
      HeldRequest request = new HeldRequest(client, heldBytes, counters);
      held = request;
      loop.execute(() -> {
        if (request.isAwaited()) {
          forwardHeldRequest(established);
        }
      });
    }
    reader().onData(data);
  }

  @Override
  public void onEnd(boolean clean) {
    reader().onEnd(clean);
  }

  /** The client is read only while it is held or relayed. */
  private ProxySocket.Reader reader() {
    return held != null ? held : Objects.requireNonNull(requests);
  }

  /**
   * Schedules another attempt. The member may not be listening yet, or may have stopped listening.
   */
  private void scheduleRetry() {
    hold();
    router.unregister(this);
    int failedAttempt = attempt;
    var _ = loop.schedule(() -> retry(failedAttempt), RETRY_MILLIS, TimeUnit.MILLISECONDS);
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
    if (client.isOpen()) {
      router.register(this, tried);
    }
  }

  private void onClosed() {
    router.unregister(this);
    // A pending timer would keep the closed connection in memory, and every garbage collection
    // would have to copy it.
    holdTimer.cancel(false);
    if (held != null) {
      var _ = held.release();
    }
    if (server == null) {
      counters.held.decrement();
    }
  }
}
