package io.baton.jepsen.workload;

import io.baton.jepsen.checker.ObservedEvent;
import io.baton.jepsen.checker.WatchChecker;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Watches the cluster's events on one coordinator, from its own thread. It disconnects at random
 * intervals. It usually resumes where it left off, but occasionally sleeps first or restarts from
 * the beginning of the history.
 */
public final class EventWatcher implements AutoCloseable {
  private static final int MAX_WATCH_MILLIS = 15_000;
  private static final int MAX_SLEEP_MILLIS = 5_000;
  private static final int TIMEOUT_MILLIS = 2_000;

  private final String name;
  private final Supplier<TargetCoordinator> coordinator;
  private final WatchChecker watchChecker;
  private final RandomGenerator random;
  private final Thread thread;
  private volatile long next = 1;
  private final AtomicLong skips = new AtomicLong();
  private volatile boolean closed;

  /** Starts watching. */
  public EventWatcher(
      String name,
      Supplier<TargetCoordinator> coordinator,
      WatchChecker watchChecker,
      RandomGenerator random) {
    this.name = name;
    this.coordinator = coordinator;
    this.watchChecker = watchChecker;
    this.random = random;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the next revision that the watcher expects. */
  public long next() {
    return next;
  }

  /** Returns how often the watcher had to skip events because they had been compacted. */
  public long skips() {
    return skips.get();
  }

  private void run() {
    try {
      while (!closed) {
        watch();
        pauseBeforeReconnect();
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private void watch() {
    WatchRequest request = WatchRequest.newBuilder().setFromRevision(next).build();
    TargetCoordinator watched = coordinator.get();
    try {
      Iterator<WatchResponse> responses =
          WatchServiceGrpc.newBlockingStub(watched.channel())
              .withDeadlineAfter(500 + random.nextInt(MAX_WATCH_MILLIS), TimeUnit.MILLISECONDS)
              .watch(request);
      while (!closed && responses.hasNext()) {
        responses.next().getEventsList().forEach(this::onEvent);
      }
    } catch (StatusRuntimeException end) {
      if (CallResults.isCompacted(end)) {
        skipCompacted(watched);
      }
    }
  }

  private void onEvent(Event event) {
    next =
        watchChecker.delivered(
            name, next, new WatchChecker.ReceivedEvent(toObservedEvent(event), event.hashCode()));
  }

  private static ObservedEvent toObservedEvent(Event event) {
    return new ObservedEvent(
        event.getRevision(),
        event.getType(),
        event.getGroup(),
        event.getMember(),
        event.getSlot(),
        event.getEpoch(),
        cause(event.getCause()),
        event.getDetailsMap());
  }

  private static String cause(Cause cause) {
    return cause == Cause.CAUSE_UNSPECIFIED ? "" : cause.name().substring("CAUSE_".length());
  }

  private void skipCompacted(TargetCoordinator watched) {
    ListEventsRequest request = ListEventsRequest.newBuilder().setLocal(true).setLimit(1).build();
    try {
      long compacted =
          AdminServiceGrpc.newBlockingStub(watched.channel())
              .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
              .listEvents(request)
              .getCompactedRevision();
      if (compacted >= next) {
        next = compacted + 1;
        skips.incrementAndGet();
      }
    } catch (StatusRuntimeException unavailable) {
      // This is retried the next time that the watch is rejected.
    }
  }

  private void pauseBeforeReconnect() throws InterruptedException {
    int choice = random.nextInt(20);
    if (choice == 0) {
      next = 1;
    }
    TimeUnit.MILLISECONDS.sleep(choice == 1 ? random.nextInt(MAX_SLEEP_MILLIS) : 100);
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
