package io.baton.agent.internal.transport;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.Backoff;
import io.baton.agent.internal.protocol.KnownLeader;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchLeaderRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a leader watch open to every coordinator that any agent of the runtime uses, so that each
 * agent learns of a leader change from whichever coordinator detects it first.
 *
 * <p>An unreachable coordinator is retried with exponential backoff, and immediately when a new
 * leader is announced. The connection to an address is closed once no agent uses it. Thread-safe.
 * Listeners are called outside the lock.
 */
public final class LeaderWatches implements AutoCloseable {
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The maximum backoff, which limits the retries to a removed coordinator or a wrong address. */
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final CoordinatorChannels channels;
  private final ScheduledExecutorService io;
  private final Map<String, Watch> watches = new HashMap<>();
  private boolean closed;
  private long repairedErrors;

  public LeaderWatches(CoordinatorChannels channels, ScheduledExecutorService io) {
    this.channels = channels;
    this.io = io;
  }

  /**
   * Subscribes a listener to the hints of the given coordinators, and replaces its previous
   * subscriptions.
   */
  public void subscribe(Consumer<KnownLeader> listener, Set<String> addresses) {
    Set<Watch> replay = new HashSet<>();
    synchronized (this) {
      for (String address : addresses) {
        Watch watch = watches.computeIfAbsent(address, Watch::new);
        if (watch.listeners.add(listener)) {
          replay.add(watch);
        }
      }
      for (Watch watch : watches.values()) {
        if (!addresses.contains(watch.address)) {
          watch.listeners.remove(listener);
        }
      }
      dropUnused();
    }
    for (Watch watch : replay) {
      watch.startOrReplay(listener);
    }
  }

  public void unsubscribe(Consumer<KnownLeader> listener) {
    subscribe(listener, Set.of());
  }

  /**
   * Restarts every watch on a new connection, which shows a renewed certificate to the
   * coordinators. Session streams stay on their connections, so an unusable certificate puts no
   * lease at risk.
   */
  public synchronized void reconnect() {
    for (Watch watch : watches.values()) {
      channels.onNewConnection(watch.address, watch::reopen);
    }
  }

  /** Restarts every watch if an {@link Error} may have ended it since the last call. */
  public synchronized void repair() {
    long errors = channels.errors().count();
    if (errors != repairedErrors) {
      watches.values().forEach(Watch::reopen);
      repairedErrors = errors;
    }
  }

  /** Returns whether there are no subscriptions. */
  public synchronized boolean isEmpty() {
    return watches.isEmpty();
  }

  private void dropUnused() {
    watches
        .values()
        .removeIf(
            watch -> {
              boolean unused = watch.listeners.isEmpty();
              if (unused) {
                watch.cancel();
                channels.drop(watch.address);
              }
              return unused;
            });
  }

  @Override
  public synchronized void close() {
    closed = true;
    watches.values().forEach(Watch::cancel);
    watches.clear();
  }

  /** The leader watch on one coordinator. */
  private final class Watch {
    private final String address;
    private final Set<Consumer<KnownLeader>> listeners = new HashSet<>();
    private @Nullable ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> call;
    private @Nullable KnownLeader latest;
    private @Nullable ScheduledFuture<?> retry;
    private final Backoff backoff =
        new Backoff(new SplittableRandom(), MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);

    Watch(String address) {
      this.address = address;
    }

    void startOrReplay(Consumer<KnownLeader> listener) {
      KnownLeader hint;
      synchronized (LeaderWatches.this) {
        hint = latest;
        if (call == null) {
          start();
        }
      }
      if (hint != null) {
        listener.accept(hint);
      }
    }

    private void start() {
      if (closed || listeners.isEmpty()) {
        return;
      }
      ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> next =
          channels
              .channelTo(address)
              .newCall(SessionServiceGrpc.getWatchLeaderMethod(), CallOptions.DEFAULT);
      call = next;
      next.start(new HintListener(this, next), channels.agentHeaders());
      next.request(1);
      next.sendMessage(WatchLeaderRequest.getDefaultInstance());
      next.halfClose();
    }

    void cancel() {
      if (call != null) {
        call.cancel("no listeners remain", null);
        call = null;
      }
      if (retry != null) {
        retry.cancel(false);
      }
    }

    private void onHint(KnownLeader hint) {
      Set<Consumer<KnownLeader>> recipients;
      synchronized (LeaderWatches.this) {
        boolean newLeader = !hint.equals(latest) && !hint.address().isEmpty();
        latest = hint;
        backoff.reset();
        if (newLeader) {
          watches.values().forEach(Watch::retryNow);
        }
        recipients = new HashSet<>(listeners);
      }
      recipients.forEach(listener -> listener.accept(hint));
    }

    private void onFailure(ClientCall<?, ?> failedCall, Status status) {
      channels.errors().record(status.getCause());
      synchronized (LeaderWatches.this) {
        if (call == failedCall && !closed) {
          channels.stopReconnecting(address);
          retry = io.schedule(this::restart, backoff.next(), TimeUnit.NANOSECONDS);
        }
      }
    }

    private void reopen() {
      synchronized (LeaderWatches.this) {
        cancel();
        backoff.reset();
        start();
      }
    }

    private void restart() {
      synchronized (LeaderWatches.this) {
        retry = null;
        if (call != null) {
          start();
        }
      }
    }

    /** Retries immediately, because a new leader was announced and it may be this coordinator. */
    private void retryNow() {
      if (retry != null && retry.cancel(false)) {
        backoff.reset();
        restart();
      }
    }
  }

  /** Forwards the events of a gRPC call to its watch. */
  private static final class HintListener
      extends ClientCall.Listener<io.baton.proto.v1.LeaderHint> {
    private final Watch watch;
    private final ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> call;

    HintListener(Watch watch, ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> call) {
      this.watch = watch;
      this.call = call;
    }

    @Override
    public void onMessage(io.baton.proto.v1.LeaderHint message) {
      watch.onHint(InboundCodec.hint(message));
      call.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      watch.onFailure(call, status);
    }
  }
}
