package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi;
import io.baton.coordinator.rpc.InProcessApi.ViewerPermit;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.http.ResponseStream;
import io.baton.http.RouteResponse;
import io.baton.proto.v1.HelloResponse;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes updates to all open status pages. The state is read once for all subscribers that see the
 * same groups, less often the longer a read takes, and not at all while there are no subscribers.
 * Thread-safe.
 */
final class LiveFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveFeed.class);
  private static final long MIN_PAUSE_MILLIS = 400;
  private static final long MAX_PAUSE_MILLIS = 3_000;

  /** The pause between two updates, as a multiple of the time that the last one took. */
  private static final int PAUSE_FACTOR = 10;

  private final InProcessApi api;
  private final LeaderForwarder leader;
  private final TrustSettings trust;
  private final Set<SseSubscriber> subscribers = ConcurrentHashMap.newKeySet();

  /** Two threads, so that one can read the state while the other writes to subscribers. */
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(2, DaemonThreads.named("baton-ui-feed"));

  private boolean running;

  LiveFeed(InProcessApi api, LeaderForwarder leader, TrustSettings trust) {
    this.api = api;
    this.leader = leader;
    this.trust = trust;
    threads.setKeepAliveTime(1, TimeUnit.MINUTES);
    threads.allowCoreThreadTimeOut(true);
    threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Returns the event stream for an authorized user. The pass is closed when the stream ends. */
  RouteResponse stream(ViewerPermit pass) {
    return RouteResponse.stream("text/event-stream", output -> subscribe(pass, output))
        .withHeader("x-accel-buffering", "no");
  }

  private synchronized void subscribe(ViewerPermit pass, ResponseStream output) {
    SseSubscriber subscriber = new SseSubscriber(pass, output, threads);
    subscribers.add(subscriber);
    output.onClose(() -> {
      subscribers.remove(subscriber);
      pass.close();
    });
    if (!running) {
      running = true;
      threads.execute(() -> tick(new HashMap<>()));
    }
  }

  private synchronized boolean shouldContinue() {
    running = !subscribers.isEmpty();
    return running;
  }

  private void tick(Map<GroupScope, PageStateReader> readers) {
    if (!shouldContinue()) {
      return;
    }
    long startNanos = System.nanoTime();
    publish(readers);
    long scaledPause = PAUSE_FACTOR * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    long pause = Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, scaledPause));
    var _ = threads.schedule(() -> tick(readers), pause, TimeUnit.MILLISECONDS);
  }

  /**
   * Reads and publishes the state of each scope, and keeps its reader for the next update. Failures
   * are not sent to the pages, which detect on their own that updates have stopped.
   */
  private void publish(Map<GroupScope, PageStateReader> readers) {
    try {
      Map<GroupScope, List<SseSubscriber>> byScope =
          subscribers.stream().collect(Collectors.groupingBy(SseSubscriber::scope));
      readers.keySet().retainAll(byScope.keySet());
      HelloResponse own = leader.hello();
      byScope.forEach((scope, pages) -> {
        PageState state =
            readers
                .computeIfAbsent(scope, first -> new PageStateReader(api, scope, own.getRevision()))
                .next(own, leader.status(own, scope));
        // An account may have changed during the read.
        pages.stream()
            .filter(page -> page.scope().equals(scope))
            .forEach(page -> page.publish(state, trust.credentials().isSecure()));
      });
    } catch (StatusRuntimeException startingOrBusy) {
      // The next update catches up.
    } catch (RuntimeException e) {
      // An uncaught exception would stop the updates for all pages permanently.
      LOG.warn("failed to read the state for the status page", e);
      readers.clear();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
