package io.baton.run.postgres.decision;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges a primary's subscriptions from a series of samples. PostgreSQL restarts a worker that has
 * failed, so a single sample can look healthy.
 */
public final class SubscriptionHealth {
  private static final long PATIENCE_MILLIS = SlotHealth.RECONNECT.toMillis();

  /**
   * One sample of a subscription.
   *
   * @param stoppedByError whether {@code disable_on_error} has disabled it
   * @param worker the process that has heard from the publisher, or 0
   * @param applied how far it has applied the publisher's WAL
   * @param copyErrors how often the first copy of a table has failed
   */
  public record Sample(
      String name, boolean stoppedByError, long worker, long applied, long copyErrors) {}

  /** The latest sample, and the first and the last of a series of failures without progress. */
  private record Track(Sample sample, boolean isFailing, long firstMillis, long lastMillis) {}

  private Map<String, Track> tracks = Map.of();

  /** Takes a sample of each subscription that should be running, and returns the warnings. */
  public List<String> warnings(List<Sample> samples, long nowMillis) {
    Map<String, Track> next = new HashMap<>();
    List<String> warnings = new ArrayList<>();
    for (Sample sample : samples) {
      Track track =
          advance(
              tracks.getOrDefault(sample.name(), new Track(sample, false, 0, 0)),
              sample,
              nowMillis);
      next.put(sample.name(), track);
      if (sample.stoppedByError()) {
        warnings.add(
            "the subscription %s is disabled after an error; remove the cause in the server's log, and enable it"
                .formatted(sample.name()));
      } else if (track.lastMillis() - track.firstMillis() >= PATIENCE_MILLIS) {
        warnings.add(
            "the subscription %s keeps failing; remove the cause in the server's log, or disable it"
                .formatted(sample.name()));
      }
    }
    tracks = next;
    return warnings;
  }

  private static Track advance(Track track, Sample sample, long nowMillis) {
    Sample old = track.sample();
    boolean advanced = sample.applied() > old.applied() && sample.copyErrors() == 0;
    boolean failed =
        sample.worker() == 0
            || sample.worker() != old.worker()
            || sample.copyErrors() > old.copyErrors();
    if (failed && !advanced) {
      return new Track(
          sample, true, track.isFailing() ? track.firstMillis() : nowMillis, nowMillis);
    }
    return track.isFailing() && !advanced && nowMillis - track.lastMillis() < PATIENCE_MILLIS
        ? new Track(sample, true, track.firstMillis(), track.lastMillis())
        : new Track(sample, false, 0, 0);
  }
}
