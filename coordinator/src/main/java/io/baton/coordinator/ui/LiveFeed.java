package io.baton.coordinator.ui;

import io.baton.coordinator.rpc.InProcessApi.Pass;
import io.baton.coordinator.security.TrustSettings;
import io.baton.http.ResponseStream;
import io.baton.http.RouteResponse;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes updates to all open status pages. The state is read once for all subscribers, less often the longer a read takes, and not at all while there are no subscribers. Thread-safe.
 */
final class LiveFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveFeed.class);
  private static final long SHORTEST_PAUSE_MILLIS = 400;
  private static final long LONGEST_PAUSE_MILLIS = 3_000;

  /**
   * The pause between two updates, as a multiple of the time that the last one took.
   */
  private static final int REST = 10;

  private final Supplier<PageStateReader> readers;
  private final TrustSettings trust;
  private final Set<SseSubscriber> onlookers = ConcurrentHashMap.newKeySet();

  /**
   * Two threads, so that one can read the state while the other writes to subscribers.
   */
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(2, StatusPage.threads("baton-ui-feed"));

  private boolean running;

  LiveFeed(Supplier<PageStateReader> readers, TrustSettings trust) {
    this.readers = readers;
    this.trust = trust;
    threads.setKeepAliveTime(1, TimeUnit.MINUTES);
    threads.allowCoreThreadTimeOut(true);
    threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
  }

  /**
   * Returns the event stream for an authorized user. The pass is closed when the stream ends.
   */
  RouteResponse stream(Pass pass) {
    return RouteResponse.stream("text/event-stream", outlet -> join(pass, outlet))
        .with("x-accel-buffering", "no");
  }

  private synchronized void join(Pass pass, ResponseStream outlet) {
    SseSubscriber onlooker = new SseSubscriber(pass, outlet, threads);
    onlookers.add(onlooker);
    outlet.whenEnded(
        () -> {
          onlookers.remove(onlooker);
          pass.close();
        });
    if (!running) {
      running = true;
      threads.execute(() -> tick(null));
    }
  }

  private synchronized boolean goesOn() {
    running = !onlookers.isEmpty();
    return running;
  }

  private void tick(@Nullable PageStateReader earlier) {
    if (!goesOn()) {
      return;
    }
    long began = System.nanoTime();
    PageStateReader reader = show(earlier);
    long rest = REST * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    long pause = Math.max(SHORTEST_PAUSE_MILLIS, Math.min(LONGEST_PAUSE_MILLIS, rest));
    var unused = threads.schedule(() -> tick(reader), pause, TimeUnit.MILLISECONDS);
  }

  /**
   * Reads the state, publishes it, and returns the reader to use for the next update. Failures are not sent to the pages, which detect on their own that updates have stopped.
   */
  private @Nullable PageStateReader show(@Nullable PageStateReader earlier) {
    try {
      PageStateReader reader = earlier == null ? readers.get() : earlier;
      PageState frame = reader.next();
      onlookers.forEach(onlooker -> onlooker.show(frame, trust.credentials().isSecure()));
      return reader;
    } catch (StatusRuntimeException startingOrBusy) {
      return earlier;
    } catch (RuntimeException e) {
      // An uncaught exception would stop the updates for all pages permanently.
      LOG.warn("failed to read the state for the status page", e);
      return null;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
