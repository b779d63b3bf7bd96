package io.baton.kubernetes;

import io.baton.kubernetes.RouteStatus.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a view may replace objects that were written from a higher revision.
 *
 * <p>Within one Baton cluster, the higher revision always wins. A revision of another cluster may
 * never be reached, so it is replaced after a delay. The delay covers objects of version 0.2.0,
 * which name no cluster and may be just ahead of this view. If the replaced revision returns, its
 * writer is still running, and this process yields so that the traffic does not alternate.
 *
 * <p>Not thread-safe.
 */
final class RevisionGuard {
  static final Duration TAKEOVER_DELAY = Duration.ofSeconds(10);

  private static final Comparator<RouteStamp> BY_REVISION =
      Comparator.comparingLong(RouteStamp::revision);

  private final LongSupplier nanoClock;
  private @Nullable RouteStamp awaited;
  private long awaitedSinceNanos;
  private @Nullable RouteStamp replaced;

  RevisionGuard(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Returns the stamp to write.
   *
   * @param found the stamps of the route's own objects
   * @param subject names the objects in messages
   * @throws RouteException if the objects must not be written now
   */
  RouteStamp admit(RouteStamp view, List<RouteStamp> found, String subject) {
    List<RouteStamp> higher =
        found.stream().filter(stamp -> stamp.revision() > view.revision()).toList();
    RouteStamp newest = higher.stream().filter(view::isSameCluster).max(BY_REVISION).orElse(view);
    if (!newest.isSameLease(view)) {
      throw new RouteException(
          Result.WAITING,
          "%s was written from revision %s, but this process has only seen revision %s; waiting for its coordinator to catch up"
              .formatted(subject, newest.revision(), view.revision()));
    }
    higher.stream()
        .filter(stamp -> !stamp.isSameCluster(view))
        .max(BY_REVISION)
        .ifPresentOrElse(foreign -> admitTakeover(foreign, subject), () -> awaited = null);
    return newest;
  }

  private void admitTakeover(RouteStamp foreign, String subject) {
    if (replaced != null && !foreign.clusterId().isEmpty() && foreign.isSameCluster(replaced)) {
      throw new RouteException(
          Result.CONFLICT,
          "%s is also updated from Baton cluster %s; stop that cluster's 'baton lb kubernetes', and restart this one"
              .formatted(subject, foreign.clusterId()));
    }
    long nowNanos = nanoClock.getAsLong();
    if (!foreign.equals(awaited)) {
      awaited = foreign;
      awaitedSinceNanos = nowNanos;
    }
    if (nowNanos - awaitedSinceNanos < TAKEOVER_DELAY.toNanos()) {
      throw new RouteException(
          Result.WAITING,
          "%s was written from revision %s, which this Baton cluster has not reported; taking it over after %s s"
              .formatted(subject, foreign.revision(), TAKEOVER_DELAY.toSeconds()));
    }
  }

  /** Records that all objects were written with the stamp that was last admitted. */
  void onWritten() {
    if (awaited != null) {
      replaced = awaited;
      awaited = null;
    }
  }
}
