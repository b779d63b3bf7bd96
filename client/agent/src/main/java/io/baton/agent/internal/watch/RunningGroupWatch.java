package io.baton.agent.internal.watch;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.Backoff;
import io.baton.agent.internal.runtime.LatestValueMailbox;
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
 * Implements {@link GroupWatch} with one stream at a time, to any coordinator.
 *
 * <p>The watch moves to the next coordinator if the stream is closed, or if it delivers nothing
 * useful for three bookmark intervals. A bookmark is not useful if its coordinator is behind the
 * highest revision seen, or has no leader. Thread-safe. The listener is called on a separate
 * thread.
 */
public final class RunningGroupWatch implements GroupWatch {
  private static final long STALL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long STALL_CHECK_MILLIS = 250;
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final WatchSettings settings;
  private final SharedRuntime runtime;
  private final KnownCluster cluster;
  private final LatestValueMailbox<GroupSnapshot> mailbox;
  private final List<String> endpoints;
  private final GroupViewAssembler assembler;
  private final CountDownLatch firstView = new CountDownLatch(1);
  private final ScheduledFuture<?> stallCheckTask;
  private final Backoff backoff =
      new Backoff(new SplittableRandom(), MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);

  private @Nullable ClientCall<WatchGroupRequest, WatchGroupResponse> call;
  private int endpointIndex;

  /**
   * Whether the next stream must start with a snapshot, because the history has been compacted past
   * the last revision seen.
   */
  private boolean needsSnapshot;

  /** The highest revision of a complete view from any coordinator. */
  private long highestRevision;

  /** Whether the view has changed since it was last published. */
  private boolean unpublished;

  private long lastProgressNanos;

  /** When the next stream is due, while there is none. */
  private long connectAtNanos = System.nanoTime();

  private boolean responded;
  private boolean confirmed;
  private boolean closed;
  private volatile GroupSnapshot latest;
  private volatile @Nullable String problem;

  private RunningGroupWatch(WatchSettings settings, SharedRuntime runtime, KnownCluster cluster) {
    this.settings = settings;
    this.runtime = runtime;
    this.cluster = cluster;
    this.mailbox =
        new LatestValueMailbox<>(
            "a listener",
            (unused, view) -> settings.listener().changed(view),
            runtime.observers(),
            runtime.log());
    this.endpoints = new ArrayList<>(settings.endpoints());
    Collections.shuffle(endpoints);
    this.assembler = new GroupViewAssembler(settings.group());
    this.latest = GroupSnapshot.unknown(settings.group());
    this.stallCheckTask =
        runtime
            .io()
            .scheduleWithFixedDelay(
                runtime.errors().persistent(this::checkForStall),
                STALL_CHECK_MILLIS,
                STALL_CHECK_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  /** Opens a watch, which connects in the background. */
  public static GroupWatch open(WatchSettings settings) {
    return open(settings, new KnownCluster());
  }

  /** Opens one of several watches that are bound to the same cluster. */
  public static GroupWatch open(WatchSettings settings, KnownCluster cluster) {
    SharedRuntime shared = settings.runtime();
    RunningGroupWatch watch =
        new RunningGroupWatch(settings, shared == null ? new AgentRuntime() : shared, cluster);
    WatchWarmUp.runOnce(watch.runtime.blocking());
    watch.connect();
    return watch;
  }

  // ------------------------------------------------------------------ the stream

  private synchronized void connect() {
    if (!closed && call == null) {
      try {
        openStream();
      } catch (Error e) {
        runtime.errors().record(e);
      }
    }
  }

  private void openStream() {
    responded = false;
    String address = endpoints.get(endpointIndex);
    ClientCall<WatchGroupRequest, WatchGroupResponse> next =
        runtime
            .channels()
            .channelTo(address)
            .newCall(WatchServiceGrpc.getWatchGroupMethod(), CallOptions.DEFAULT);
    call = next;
    lastProgressNanos = System.nanoTime();
    next.start(new ResponseListener(next, address), new Metadata());
    next.request(1);
    next.sendMessage(request());
    next.halfClose();
  }

  private WatchGroupRequest request() {
    boolean snapshot = needsSnapshot || assembler.revision() == 0;
    return WatchGroupRequest.newBuilder()
        .setGroup(settings.group())
        .setFromRevision(snapshot ? 0 : assembler.revision() + 1)
        .setClusterId(cluster.id())
        .build();
  }

  private synchronized void onResponse(ClientCall<?, ?> source, WatchGroupResponse message) {
    if (call != source) {
      return;
    }
    responded = true;
    if (!cluster.admit(message.getSnapshot().getClusterId())) {
      switchCoordinator(endpoints.get(endpointIndex) + " belongs to another cluster");
      source.cancel("the coordinator belongs to another cluster", null);
      return;
    }
    boolean fresh = !message.getMore() && message.getRevision() >= highestRevision;
    try {
      if (assembler.accept(message)) {
        needsSnapshot = false;
        unpublished = true;
      }
    } catch (Error e) {
      needsSnapshot = true; // the view may be half updated
      unpublished = false;
      call = null;
      throw e;
    }
    if (fresh) {
      highestRevision = message.getRevision();
      publish();
    }
    if (!message.hasBookmark() || (fresh && message.getBookmark().getLeaderKnown())) {
      lastProgressNanos = System.nanoTime();
      confirmed = message.getMore() ? confirmed : fresh;
      problem = null;
      backoff.reset();
    } else if (!message.getBookmark().getLeaderKnown()) {
      problem = endpoints.get(endpointIndex) + " reports no leader";
    }
  }

  private void publish() {
    if (unpublished) {
      latest = assembler.snapshot();
      firstView.countDown();
      mailbox.changed(latest.group(), latest);
      unpublished = false;
    }
  }

  /**
   * Abandons the stream if it has delivered nothing useful for too long. Also reconnects if an
   * error has prevented that.
   */
  private synchronized void checkForStall() {
    mailbox.retry();
    ClientCall<?, ?> current = call;
    if (current != null && System.nanoTime() - lastProgressNanos > STALL_TIMEOUT_NANOS) {
      if (!responded) {
        runtime.channels().replaceIfOld(endpoints.get(endpointIndex));
      }
      String reason = problem;
      switchCoordinator(
          reason == null
              ? endpoints.get(endpointIndex) + " has stopped sending current updates"
              : reason);
      current.cancel("no current updates within the timeout", null);
    } else if (current == null && System.nanoTime() - connectAtNanos > STALL_TIMEOUT_NANOS) {
      switchCoordinator("an error has interrupted the watch");
    }
  }

  private synchronized void onStreamClosed(
      ClientCall<?, ?> source, String reason, boolean compacted) {
    if (call == source) {
      needsSnapshot |= compacted;
      runtime.channels().stopReconnecting(endpoints.get(endpointIndex));
      switchCoordinator(reason);
    }
  }

  private void switchCoordinator(String reason) {
    call = null;
    confirmed = false;
    problem = reason;
    assembler.discardBuffered();
    endpointIndex = (endpointIndex + 1) % endpoints.size();
    if (!closed) {
      long delayNanos = backoff.next();
      connectAtNanos = System.nanoTime() + delayNanos;
      ScheduledFuture<?> unused =
          runtime.io().schedule(this::connect, delayNanos, TimeUnit.NANOSECONDS);
    }
  }

  /** Forwards the events of a gRPC call to the watch. */
  private final class ResponseListener extends ClientCall.Listener<WatchGroupResponse> {
    private final ClientCall<WatchGroupRequest, WatchGroupResponse> watchCall;
    private final String address;

    ResponseListener(ClientCall<WatchGroupRequest, WatchGroupResponse> watchCall, String address) {
      this.watchCall = watchCall;
      this.address = address;
    }

    @Override
    public void onMessage(WatchGroupResponse message) {
      onResponse(watchCall, message);
      watchCall.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      runtime.errors().record(status.getCause());
      ErrorDetail detail = InboundCodec.detail(trailers);
      boolean compacted = detail != null && detail.getCode() == ErrorCode.ERROR_CODE_COMPACTED;
      String description =
          detail == null
              ? status.getCode() + " " + status.getDescription()
              : InboundCodec.describe(detail);
      onStreamClosed(watchCall, address + ": " + description, compacted);
    }
  }

  // ------------------------------------------------------------------ GroupWatch methods

  @Override
  public GroupSnapshot latest() {
    return latest;
  }

  @Override
  public Optional<GroupSnapshot> await(Duration timeout) throws InterruptedException {
    boolean unused = firstView.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    GroupSnapshot current = latest;
    return current.revision() == 0 ? Optional.empty() : Optional.of(current);
  }

  @Override
  public synchronized boolean isConnected() {
    return confirmed && System.nanoTime() - lastProgressNanos <= STALL_TIMEOUT_NANOS;
  }

  @Override
  public boolean isBroken() {
    return runtime.errors().isBroken();
  }

  @Override
  public Optional<String> problem() {
    String known = runtime.errors().problem().orElse(problem);
    GroupSnapshot current = latest;
    return known == null && current.revision() > 0 && !current.exists()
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
      confirmed = false;
      stallCheckTask.cancel(false);
      if (call != null) {
        call.cancel("closed", null);
        call = null;
      }
    }
    mailbox.close();
    firstView.countDown();
    if (settings.runtime() == null) {
      runtime.close();
    }
  }
}
