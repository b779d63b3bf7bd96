package io.baton.agent.internal.watch;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.Backoff;
import io.baton.agent.internal.runtime.SharedRuntime;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link GroupWatch} with one stream at a time, to any coordinator. <p>The watch moves to the next coordinator if the stream is closed, or if it delivers nothing useful for three bookmark intervals. A bookmark is not useful if its coordinator is behind the highest revision seen, or has no leader. Thread-safe. The listener is called on a separate thread.
 */
public final class RunningGroupWatch implements GroupWatch {
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long LOOK_MILLIS = 250;
  private static final long SHORTEST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long LONGEST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final WatchSettings settings;
  private final SharedRuntime runtime;
  private final KnownCluster cluster;
  private final ListenerMailbox lane;
  private final List<String> endpoints;
  private final GroupViewAssembler states;
  private final CountDownLatch first = new CountDownLatch(1);
  private final ScheduledFuture<?> looks;
  private final Backoff backoff =
      new Backoff(new SplittableRandom(), SHORTEST_RETRY_NANOS, LONGEST_RETRY_NANOS);

  private @Nullable ClientCall<WatchGroupRequest, WatchGroupResponse> call;
  private int turn;

  /**
   * Whether the next stream must start with a snapshot, because the history has been compacted past the last revision seen.
   */
  private boolean anew;

  /**
   * The highest revision of a complete view from any coordinator.
   */
  private long highest;

  /**
   * Whether the view has changed since it was last published.
   */
  private boolean unshown;

  private long countedNanos;
  private boolean counts;
  private boolean closed;
  private volatile GroupSnapshot latest;
  private volatile @Nullable String problem;

  private RunningGroupWatch(WatchSettings settings, SharedRuntime runtime, KnownCluster cluster) {
    this.settings = settings;
    this.runtime = runtime;
    this.cluster = cluster;
    this.lane = new ListenerMailbox(settings.listener(), runtime.observers(), runtime.log());
    this.endpoints = new ArrayList<>(settings.endpoints());
    Collections.shuffle(endpoints);
    this.states = new GroupViewAssembler(settings.group());
    this.latest = GroupSnapshot.unknown(settings.group());
    this.looks =
        runtime
            .io()
            .scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Opens a watch, which connects in the background.
   */
  public static GroupWatch open(WatchSettings settings) {
    return open(settings, new KnownCluster());
  }

  /**
   * Opens one of several watches that are bound to the same cluster.
   */
  public static GroupWatch open(WatchSettings settings, KnownCluster cluster) {
    SharedRuntime shared = settings.runtime();
    RunningGroupWatch watch =
        new RunningGroupWatch(settings, shared == null ? new AgentRuntime() : shared, cluster);
    WatchWarmUp.hold(watch.runtime.blocking());
    watch.connect();
    return watch;
  }

  // ------------------------------------------------------------------ the stream

  private synchronized void connect() {
    if (closed) {
      return;
    }
    String address = endpoints.get(turn);
    ClientCall<WatchGroupRequest, WatchGroupResponse> next =
        runtime
            .channels()
            .to(address)
            .newCall(WatchServiceGrpc.getWatchGroupMethod(), CallOptions.DEFAULT);
    call = next;
    countedNanos = System.nanoTime();
    next.start(new Messages(next, address), new Metadata());
    next.request(1);
    next.sendMessage(request());
    next.halfClose();
  }

  private WatchGroupRequest request() {
    boolean snapshot = anew || states.revision() == 0;
    return WatchGroupRequest.newBuilder()
        .setGroup(settings.group())
        .setFromRevision(snapshot ? 0 : states.revision() + 1)
        .setClusterId(cluster.id())
        .build();
  }

  private synchronized void heard(ClientCall<?, ?> which, WatchGroupResponse message) {
    if (call != which) {
      return;
    }
    if (!cluster.admits(message.getSnapshot().getClusterId())) {
      leave(endpoints.get(turn) + " belongs to another cluster");
      which.cancel("the coordinator belongs to another cluster", null);
      return;
    }
    boolean fresh = !message.getMore() && message.getRevision() >= highest;
    if (states.take(message)) {
      anew = false;
      unshown = true;
    }
    if (fresh) {
      highest = message.getRevision();
      show();
    }
    if (!message.hasBookmark() || (fresh && message.getBookmark().getLeaderKnown())) {
      countedNanos = System.nanoTime();
      counts = message.getMore() ? counts : fresh;
      problem = null;
      backoff.reset();
    } else if (!message.getBookmark().getLeaderKnown()) {
      problem = endpoints.get(turn) + " reports no leader";
    }
  }

  private void show() {
    if (unshown) {
      unshown = false;
      latest = states.snapshot();
      first.countDown();
      lane.changed(latest);
    }
  }

  /**
   * Abandons the stream if it has delivered nothing useful for too long.
   */
  private synchronized void look() {
    lane.retry();
    ClientCall<?, ?> present = call;
    if (present != null && System.nanoTime() - countedNanos > SILENCE_NANOS) {
      String why = problem;
      leave(why == null ? endpoints.get(turn) + " has stopped sending current updates" : why);
      present.cancel("no current updates within the timeout", null);
    }
  }

  private synchronized void ended(ClientCall<?, ?> which, String why, boolean compacted) {
    if (call == which) {
      anew |= compacted;
      runtime.channels().rest(endpoints.get(turn));
      leave(why);
    }
  }

  private void leave(String why) {
    call = null;
    counts = false;
    problem = why;
    states.forgetUnfinished();
    turn = (turn + 1) % endpoints.size();
    if (!closed) {
      ScheduledFuture<?> unused =
          runtime.io().schedule(this::connect, backoff.next(), TimeUnit.NANOSECONDS);
    }
  }

  /**
   * Forwards the events of a gRPC call to the watch.
   */
  private final class Messages extends ClientCall.Listener<WatchGroupResponse> {
    private final ClientCall<WatchGroupRequest, WatchGroupResponse> own;
    private final String address;

    Messages(ClientCall<WatchGroupRequest, WatchGroupResponse> own, String address) {
      this.own = own;
      this.address = address;
    }

    @Override
    public void onMessage(WatchGroupResponse message) {
      heard(own, message);
      own.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      ErrorDetail detail = InboundCodec.detail(trailers);
      boolean compacted = detail != null && detail.getCode() == ErrorCode.ERROR_CODE_COMPACTED;
      String words =
          detail == null
              ? status.getCode() + " " + status.getDescription()
              : InboundCodec.describe(detail);
      ended(own, address + ": " + words, compacted);
    }
  }

  // ------------------------------------------------------------------ GroupWatch methods

  @Override
  public GroupSnapshot latest() {
    return latest;
  }

  @Override
  public Optional<GroupSnapshot> await(Duration timeout) throws InterruptedException {
    boolean unused = first.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    GroupSnapshot present = latest;
    return present.revision() == 0 ? Optional.empty() : Optional.of(present);
  }

  @Override
  public synchronized boolean isConnected() {
    return counts && System.nanoTime() - countedNanos <= SILENCE_NANOS;
  }

  @Override
  public Optional<String> problem() {
    String known = problem;
    GroupSnapshot present = latest;
    return known == null && present.revision() > 0 && !present.exists()
        ? Optional.of("there is no group " + settings.group())
        : Optional.ofNullable(known);
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      counts = false;
      looks.cancel(false);
      if (call != null) {
        call.cancel("closed", null);
        call = null;
      }
    }
    lane.close();
    first.countDown();
    if (settings.runtime() == null) {
      runtime.close();
    }
  }
}
