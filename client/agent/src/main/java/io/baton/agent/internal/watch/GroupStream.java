package io.baton.agent.internal.watch;

import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.backoff.Backoff;
import io.baton.agent.internal.protocol.stream.ClusterReplacement;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.connection.internal.AddressSelector;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows a group for one or more {@link RunningGroupWatch}es, with one call at a time, to any
 * coordinator.
 *
 * <p>The stream moves to the next coordinator if the call is closed, or if it delivers nothing that
 * {@link WatchedView} finds useful for three bookmark intervals. After its first view, the stream
 * follows the runtime's leader watches, which discover coordinators and keep connections to them.
 *
 * <p>Each watch begins with a stream of its own, so its first view is as new as a coordinator's.
 * Once an equal stream of the runtime has the same view, that one takes the watch over.
 * Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // Calls are compared by identity.
final class GroupStream {
  private static final long STALL_TIMEOUT_NANOS = WatchedView.STALL_TIMEOUT_NANOS;
  private static final long STALL_CHECK_MILLIS = 250;
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A larger update is applied on an I/O thread, so that it delays no renewal. */
  private static final int MAX_QUICK_BYTES = 4 * 1024;

  private static final CallOptions ON_NETWORK_THREAD =
      CallOptions.DEFAULT.withExecutor(Runnable::run);

  private final WatchSettings settings;
  private final RuntimeServices runtime;
  private final SharedStreams sharedStreams;
  private final KnownCluster cluster;
  private final @Nullable WatchOwner owner;
  private final Set<RunningGroupWatch> watches = new LinkedHashSet<>();
  private final AddressSelector selector;
  private final ClusterReplacement replacement;
  private final Consumer<KnownLeader> hintListener = this::onHint;

  /** The address to which the watch returns whenever it can, or an empty string. */
  private final String home;

  private final WatchedView view;
  private final ScheduledFuture<?> stallCheckTask;
  private final Backoff backoff =
      new Backoff(new SplittableRandom(), MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);

  private @Nullable ClientCall<WatchGroupRequest, WatchGroupResponse> call;
  private String address = "";
  private String route = "";
  private List<String> subscribed = List.of();
  private long openedAtNanos;
  private long lastReceivedNanos;

  /** When the next stream is due, while there is none. */
  private long connectAtNanos = System.nanoTime();

  private boolean closed;

  /** Whether the watch has no stream, because its owner has no cluster. */
  private volatile boolean paused;

  private volatile @Nullable String problem;

  GroupStream(
      WatchSettings settings, KnownCluster cluster, String home, @Nullable WatchOwner owner) {
    RuntimeServices shared = settings.runtime();
    this.owner = owner;
    this.paused = owner != null;
    this.home = home;
    this.settings = settings;
    this.runtime = shared == null ? new AgentRuntime() : shared;
    this.sharedStreams = runtime.singleton(SharedStreams.class, SharedStreams::new);
    this.cluster = cluster;
    this.selector =
        new AddressSelector(
            settings.endpoints(),
            new SplittableRandom().nextInt(settings.endpoints().size()),
            this::hasConnection);
    this.replacement = new ClusterReplacement(settings.endpoints());
    this.view = new WatchedView(settings.group(), this::publish, System.nanoTime());
    this.stallCheckTask =
        runtime
            .io()
            .scheduleWithFixedDelay(
                runtime.errors().persistent(this::check),
                STALL_CHECK_MILLIS,
                STALL_CHECK_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  // ------------------------------------------------------------------ the stream

  /**
   * Adopts the owner's cluster, which changes when a development server is restarted. The watch
   * also does this periodically, so a call only saves time.
   */
  synchronized void followOwner() {
    String followed = paused ? "" : cluster.id();
    String wanted = owner == null ? followed : owner.clusterId();
    if (closed || wanted.equals(followed)) {
      return;
    }
    endStream("the agent has changed its cluster");
    paused = wanted.isEmpty();
    if (!paused && !wanted.equals(cluster.id())) {
      view.startOver();
      selector.reset();
      replacement.reset();
      cluster.bind(wanted);
    }
    connect();
  }

  private void endStream(String reason) {
    ClientCall<?, ?> ended = call;
    call = null;
    view.onStreamEnded();
    if (ended != null) {
      ended.cancel(reason, null);
    }
  }

  synchronized void connect() {
    if (!closed && !paused && call == null) {
      try {
        openStream(address.isEmpty() && !home.isEmpty() ? home : selector.any());
      } catch (Error e) {
        runtime.errors().record(e);
      }
    }
  }

  private void openStream(String to) {
    address = to;
    route = runtime.leaderWatches().routeTo(cluster.id(), to);
    openedAtNanos = System.nanoTime();
    lastReceivedNanos = openedAtNanos;
    ClientCall<WatchGroupRequest, WatchGroupResponse> next =
        runtime
            .channels()
            .channelTo(route)
            .newCall(WatchServiceGrpc.getWatchGroupMethod(), ON_NETWORK_THREAD);
    call = next;
    WatchGroupRequest request = view.beginStream(cluster.id(), openedAtNanos);
    next.start(new ResponseListener(next), new Metadata());
    next.request(1);
    next.sendMessage(request);
    next.halfClose();
  }

  private synchronized void onResponse(ClientCall<?, ?> source, WatchGroupResponse message) {
    if (call != source) {
      return;
    }
    lastReceivedNanos = System.nanoTime();
    if (!cluster.admit(message.getSnapshot().getClusterId())) {
      replacement.onForeignCluster(address, lastReceivedNanos);
      switchCoordinator(address + " belongs to another cluster");
      source.cancel("the coordinator belongs to another cluster", null);
      return;
    }
    replacement.onOwnCluster(address);
    WatchedView.Verdict verdict;
    try {
      verdict = view.onMessage(message, lastReceivedNanos);
    } catch (Error e) {
      call = null;
      throw e;
    }
    if (verdict == WatchedView.Verdict.USEFUL) {
      problem = null;
      backoff.reset();
      selector.onSuccess();
    } else if (verdict == WatchedView.Verdict.NO_LEADER) {
      problem = address + " reports no leader";
    }
  }

  private void publish(AssembledView next) {
    List<Runnable> deliveries = new ArrayList<>(watches.size());
    watches.forEach(watch -> deliveries.add(watch.onView(next)));
    FanOut.start(deliveries, runtime.observers(), runtime.io());
  }

  private void check() {
    checkForStall();
    if (sharedStreams.offer(this)) {
      unregister();
    }
  }

  /**
   * Abandons the stream if it has delivered nothing useful for too long. Also reconnects if an
   * error has prevented that.
   */
  private synchronized void checkForStall() {
    if (closed) {
      return;
    }
    watches.forEach(watch -> watch.notifier().retry());
    followOwner();
    followCoordinators();
    reportConnection();
    if (paused) {
      return;
    }
    if (System.nanoTime() - lastReceivedNanos > STALL_TIMEOUT_NANOS / 2) {
      runtime.channels().check(route, 0);
      runtime.leaderWatches().check(0);
    }
    ClientCall<?, ?> current = call;
    if (current != null && view.isStalled(System.nanoTime())) {
      if (subscribed.isEmpty() && settings.runtime() == null) {
        // Before the first view, there is no other route through a balancer.
        runtime.channels().reconnect(route, STALL_TIMEOUT_NANOS / 3);
      }
      String reason = problem;
      switchCoordinator(reason == null ? address + " has stopped sending current updates" : reason);
      current.cancel("no current updates within the timeout", null);
    } else if (current == null && System.nanoTime() - connectAtNanos > STALL_TIMEOUT_NANOS) {
      switchCoordinator("an error has interrupted the watch");
    } else if (current != null
        && !address.equals(home)
        && System.nanoTime() - openedAtNanos > STALL_TIMEOUT_NANOS
        && runtime.channels().isConnected(home)) {
      openStream(home);
      current.cancel("returning to " + home, null);
    }
  }

  private boolean hasConnection(String to) {
    return runtime.channels().isConnected(runtime.leaderWatches().routeTo(cluster.id(), to));
  }

  private synchronized void onHint(KnownLeader hint) {
    if (hint.clusterId().equals(cluster.id())) {
      replacement.onCoordinators(hint.coordinators());
      selector.discover(hint.coordinators(), hint.revision());
    }
  }

  /** Waits for the first view, which tells the cluster whose hints count. */
  private void followCoordinators() {
    List<String> known = selector.known();
    if (view.hasView() && !known.equals(subscribed)) {
      runtime.leaderWatches().subscribe(hintListener, Set.copyOf(known));
      subscribed = known;
    }
    runtime.leaderWatches().repair();
  }

  private void reportConnection() {
    if (!view.updateStaleness(System.nanoTime())) {
      return;
    }
    String subject = "the watch of group " + settings.group();
    if (view.isStale()) {
      runtime
          .log()
          .warn(
              subject
                  + " has no current view; check the coordinators at "
                  + String.join(", ", selector.known())
                  + ". Last error: "
                  + problem().orElse("no response"));
    } else {
      runtime.log().info(subject + " is connected to " + address);
    }
    watches.forEach(watch -> watch.notifier().onConnection(!view.isStale()));
  }

  private synchronized void onStreamClosed(
      ClientCall<?, ?> source, String reason, @Nullable ErrorCode code) {
    if (call == source) {
      if (code == ErrorCode.ERROR_CODE_COMPACTED) {
        view.onCompacted();
      } else if (code == ErrorCode.ERROR_CODE_WRONG_CLUSTER) {
        replacement.onForeignCluster(address, System.nanoTime());
      } else if (code == null) {
        replacement.onUnreachable(address);
      }
      switchCoordinator(address + ": " + reason);
    }
  }

  private void switchCoordinator(String reason) {
    call = null;
    problem = reason;
    view.onStreamEnded();
    selector.onFailure(address);
    if (!closed) {
      long delayNanos = backoff.next();
      connectAtNanos = System.nanoTime() + delayNanos;
      ScheduledFuture<?> _ = runtime.io().schedule(this::connect, delayNanos, TimeUnit.NANOSECONDS);
    }
  }

  /** Forwards the events of a gRPC call to the watch. */
  private final class ResponseListener extends ClientCall.Listener<WatchGroupResponse> {
    private final ClientCall<WatchGroupRequest, WatchGroupResponse> watchCall;
    private boolean continued;

    ResponseListener(ClientCall<WatchGroupRequest, WatchGroupResponse> watchCall) {
      this.watchCall = watchCall;
    }

    @Override
    public void onMessage(WatchGroupResponse message) {
      boolean quick =
          !continued && !message.getMore() && message.getSerializedSize() <= MAX_QUICK_BYTES;
      continued = message.getMore();
      if (quick) {
        handle(message);
      } else {
        runtime.io().execute(() -> handle(message));
      }
    }

    private void handle(WatchGroupResponse message) {
      try {
        onResponse(watchCall, message);
        watchCall.request(1);
      } catch (RuntimeException | Error e) {
        watchCall.cancel("failed to apply an update", e);
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      runtime.errors().record(status.getCause());
      ErrorDetail detail = InboundCodec.detail(trailers);
      String description =
          detail == null
              ? status.getCode() + " " + status.getDescription()
              : InboundCodec.describe(detail);
      onStreamClosed(watchCall, description, detail == null ? null : detail.getCode());
    }
  }

  // ------------------------------------------------------------------ the watches

  synchronized void add(RunningGroupWatch watch) {
    watches.add(watch);
  }

  /** Returns false if another stream has taken the watch over. The last watch ends the stream. */
  boolean remove(RunningGroupWatch watch) {
    synchronized (this) {
      if (!watches.remove(watch)) {
        return false;
      }
      if (!watches.isEmpty()) {
        return true;
      }
      stop();
    }
    unregister();
    return true;
  }

  private void stop() {
    closed = true;
    stallCheckTask.cancel(false);
    endStream("closed");
  }

  private void unregister() {
    runtime.leaderWatches().unsubscribe(hintListener);
    sharedStreams.remove(this);
  }

  /** Returns null if the stream must not be shared now. */
  synchronized SharedStreams.@Nullable Kind shareableKind() {
    return closed || !home.isEmpty() || !isConnected()
        ? null
        : new SharedStreams.Kind(settings.group(), settings.endpoints(), cluster.id(), owner);
  }

  /** Ends this stream if the other one can serve its watches, and returns whether it can. */
  synchronized boolean handOverTo(GroupStream other) {
    boolean taken = isConnected() && other.takeOver(this);
    if (taken) {
      stop();
    }
    return taken;
  }

  private synchronized boolean takeOver(GroupStream other) {
    if (!isConnected() || !cluster.id().equals(other.cluster.id()) || !view.isSameAs(other.view)) {
      return false;
    }
    watches.addAll(other.watches);
    other.watches.forEach(watch -> watch.moveTo(this));
    other.watches.clear();
    return true;
  }

  synchronized boolean isConnected() {
    return view.isConnected(System.nanoTime());
  }

  synchronized boolean isClusterReplaced() {
    return replacement.isEstablished();
  }

  RuntimeServices runtime() {
    return runtime;
  }

  Optional<String> problem() {
    return runtime
        .errors()
        .problem()
        .or(() ->
            Optional.ofNullable(paused ? "the agent has not reached a coordinator" : problem));
  }
}
