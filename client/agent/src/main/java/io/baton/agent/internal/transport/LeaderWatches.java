package io.baton.agent.internal.transport;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.backoff.Backoff;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.connection.internal.RouteMap;
import io.baton.proto.v1.CoordinatorAddress;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchLeaderRequest;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a leader watch open to every coordinator that any agent of the runtime uses, so that each
 * agent learns of a leader change from whichever coordinator detects it first. The watches also
 * keep the connections open for relays and extensions, and yield the {@link RouteMap}.
 *
 * <p>An unreachable coordinator is retried with exponential backoff, and immediately when a new
 * leader is announced. The connection to an address is closed once no agent uses it. Thread-safe.
 * Listeners are called outside the lock.
 */
@SuppressWarnings("ReferenceEquality") // Calls are compared by identity.
public final class LeaderWatches implements AutoCloseable {
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The maximum backoff, which limits the retries to a removed coordinator or a wrong address. */
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Limits the futile search for more coordinators behind a forwarded port. */
  private static final long MAX_SEARCH_DELAY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Outlasts most elections, which need the CPU time that handshakes would take. */
  private static final long LEADERLESS_SEARCH_DELAY_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final CoordinatorChannels channels;
  private final ScheduledExecutorService io;
  private final Map<String, Watch> watches = new LinkedHashMap<>();
  private volatile RouteMap routes = new RouteMap(List.of());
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
        Watch watch = watches.computeIfAbsent(address, key -> new Watch(key, new HashSet<>()));
        if (watch.listeners.add(listener)) {
          replay.add(watch);
        }
      }
      for (Watch watch : watches.values()) {
        if (!addresses.contains(RouteMap.addressOf(watch.route))) {
          watch.listeners.remove(listener);
        }
      }
      updateRoutes();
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
    for (Watch watch : List.copyOf(watches.values())) {
      channels.onNewConnection(watch.route, watch::reopen);
    }
  }

  /** Restarts every watch if an {@link Error} may have ended it since the last call. */
  public synchronized void repair() {
    long errors = channels.errors().count();
    if (errors != repairedErrors) {
      List.copyOf(watches.values()).forEach(Watch::reopen);
      repairedErrors = errors;
    }
  }

  /** Tests all connections, and restarts the watches of those that are replaced. */
  public synchronized void check(long timeoutNanos) {
    List.copyOf(watches.values()).forEach(watch -> watch.check(timeoutNanos));
  }

  /** Returns the best route to a coordinator of the given cluster. Takes no lock. */
  public String routeTo(String cluster, String address) {
    return routes.routeTo(cluster, address, channels::isConnected);
  }

  RouteMap routes() {
    return routes;
  }

  /** Returns whether there are no subscriptions. */
  public synchronized boolean isEmpty() {
    return watches.isEmpty();
  }

  /** Drops the routes that are not needed, and searches for those that are missing. */
  private void updateRoutes() {
    RouteMap all = currentRoutes();
    for (Watch watch : List.copyOf(watches.values())) {
      if (watch.listeners.isEmpty() || all.isRedundant(watch.route)) {
        watch.drop();
      }
    }
    routes = currentRoutes();
    for (Watch watch : watches.values()) {
      watch.scheduleSearch();
    }
  }

  private RouteMap currentRoutes() {
    List<RouteMap.Link> links = new ArrayList<>();
    for (Watch watch : watches.values()) {
      if (watch.link != null) {
        links.add(watch.link);
      }
    }
    return new RouteMap(links);
  }

  @Override
  public synchronized void close() {
    closed = true;
    watches.values().forEach(Watch::cancel);
    watches.values().forEach(Watch::restartSearch);
    watches.clear();
  }

  /** The leader watch on one route. The routes to one address share their listeners. */
  private final class Watch {
    private final String route;
    private final Set<Consumer<KnownLeader>> listeners;
    private @Nullable ManagedChannel channel;
    private RouteMap.@Nullable Link link;
    private boolean dropped;
    private @Nullable ScheduledFuture<?> search;
    private long searchDelay = MIN_BACKOFF_NANOS;
    private @Nullable ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> call;
    private @Nullable KnownLeader latest;
    private @Nullable ScheduledFuture<?> retry;
    private final Backoff backoff =
        new Backoff(new SplittableRandom(), MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);

    Watch(String route, Set<Consumer<KnownLeader>> listeners) {
      this.route = route;
      this.listeners = listeners;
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
      if (closed || dropped) {
        return;
      }
      channel = channels.channelTo(route);
      ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> next =
          channel.newCall(SessionServiceGrpc.getWatchLeaderMethod(), CallOptions.DEFAULT);
      call = next;
      next.start(new HintListener(this, next), channels.agentHeaders());
      next.request(1);
      next.sendMessage(WatchLeaderRequest.getDefaultInstance());
      next.halfClose();
    }

    void cancel() {
      if (call != null) {
        ClientCall<?, ?> cancelled = call;
        call = null;
        cancelled.cancel("the watch has ended", null);
      }
      if (retry != null) {
        retry.cancel(false);
      }
    }

    private void drop() {
      dropped = true;
      cancel();
      restartSearch();
      watches.remove(route);
      channels.drop(route);
    }

    private void check(long timeoutNanos) {
      channels.check(route, timeoutNanos);
      if (channel != null && channel.isShutdown()) {
        reopen();
      }
    }

    private void restartSearch() {
      searchDelay = MIN_BACKOFF_NANOS;
      if (search != null) {
        search.cancel(false);
        search = null;
      }
    }

    /**
     * A balancer that keeps a client on one coordinator offers another only once that one fails its
     * check, and may leave this connection open. The earlier searches then say nothing about the
     * next.
     */
    private void hastenSearch() {
      if (searchDelay > LEADERLESS_SEARCH_DELAY_NANOS) {
        restartSearch();
        searchDelay = LEADERLESS_SEARCH_DELAY_NANOS;
      }
    }

    private void scheduleSearch() {
      if (search == null && !closed && !dropped && routes.needsExtraRoute(route)) {
        long delay = ThreadLocalRandom.current().nextLong(searchDelay / 2, searchDelay);
        search = io.schedule(this::search, delay, TimeUnit.NANOSECONDS);
        searchDelay = Math.min(MAX_SEARCH_DELAY_NANOS, searchDelay * 3 / 2);
      }
    }

    /** Opens an extra route to this address, unless the last one has yet to respond. */
    private void search() {
      synchronized (LeaderWatches.this) {
        search = null;
        for (int number = 1; !closed && !dropped && routes.needsExtraRoute(route); number++) {
          Watch extra =
              watches.computeIfAbsent(
                  RouteMap.extraRoute(route, number), key -> new Watch(key, listeners));
          if (extra.call == null) {
            extra.start();
          }
          if (extra.link == null) {
            extra.check(0);
            break;
          }
        }
        scheduleSearch();
      }
    }

    private void unlink() {
      if (link != null) {
        link = null;
        watches.values().forEach(Watch::restartSearch);
        updateRoutes();
      }
    }

    private void onHint(ClientCall<?, ?> source, KnownLeader hint, RouteMap.Link responder) {
      Set<Consumer<KnownLeader>> recipients;
      synchronized (LeaderWatches.this) {
        if (call != source) {
          return;
        }
        boolean newLeader =
            !hint.equals(latest) && !hint.address().isEmpty() && !RouteMap.isExtra(route);
        if (hint.address().isEmpty() && !hint.equals(latest) && !RouteMap.isExtra(route)) {
          hastenSearch();
        }
        link = responder;
        updateRoutes();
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
          if (RouteMap.isExtra(route)) {
            drop();
          } else {
            retry = io.schedule(this::restart, backoff.next(), TimeUnit.NANOSECONDS);
          }
          unlink();
        }
      }
    }

    private void reopen() {
      synchronized (LeaderWatches.this) {
        cancel();
        unlink();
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
    private String id = "";

    HintListener(Watch watch, ClientCall<WatchLeaderRequest, io.baton.proto.v1.LeaderHint> call) {
      this.watch = watch;
      this.call = call;
    }

    @Override
    public void onHeaders(Metadata headers) {
      id = Objects.requireNonNullElse(headers.get(Dialer.COORDINATOR), "");
    }

    @Override
    public void onMessage(io.baton.proto.v1.LeaderHint message) {
      Map<String, String> coordinators = new HashMap<>();
      for (CoordinatorAddress each : message.getCoordinatorsList()) {
        coordinators.put(each.getId(), each.getAddress());
      }
      watch.onHint(
          call,
          InboundCodec.hint(message),
          new RouteMap.Link(
              watch.route, message.getClusterId(), id, coordinators, message.getRevision()));
      call.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      watch.onFailure(call, status);
    }
  }
}
