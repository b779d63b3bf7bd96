package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.runtime.CallbackRun;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Monotonic time that also counts what the machine slept (rule 12). Each look reads a measure,
 * which goes on meanwhile, between two monotonic readings: what it has gained by more than its
 * tolerance was a suspension.
 *
 * <p>A measure that can't be read any more counts as a suspension of unknown length, and wall time
 * takes its place. So does wall time that runs ahead of the measure: a machine that its host has
 * paused finds all its clocks as they stood, until somebody sets the wall clock.
 */
public final class SuspendAwareClock implements AgentClock {
  private final LongSupplier monotonic;
  private final Consumer<String> news;
  private final long origin;
  private @Nullable Gauge measure;
  private @Nullable Gauge witness;
  private long suspended;
  private int suspensions;
  private int doubts;

  /** A boot time, and by how much it was ahead of agent time. */
  private static final class Gauge {
    private final BootTime time;
    private long lead;

    Gauge(BootTime time, long lead) {
      this.time = time;
      this.lead = lead;
    }

    /**
     * What it has gained; 0 within the tolerance. The later reading bounds the gain from below, so
     * that a pause between the readings is no suspension; the earlier one bounds the lead from
     * above, for clocks that can go back.
     */
    long gained(long value, long before, long after) {
      long gained = value - after - lead;
      if (gained > time.toleranceNanos()) {
        return gained;
      }
      lead = Math.min(lead, value - before);
      return 0;
    }
  }

  SuspendAwareClock(LongSupplier monotonic, BootTime measure) {
    this(monotonic, measure, null, line -> {});
  }

  /**
   * A clock that begins at 0.
   *
   * @param witness wall time, where the measure is not
   * @param news told when the measure has failed; must neither block nor throw
   */
  public SuspendAwareClock(
      LongSupplier monotonic, BootTime measure, @Nullable BootTime witness, Consumer<String> news) {
    this.monotonic = monotonic;
    this.news = news;
    this.origin = monotonic.getAsLong();
    Gauge second = witness == null ? null : gauge(witness);
    Gauge first = gauge(measure);
    this.measure = first == null ? second : first;
    this.witness = first == null ? null : second;
    if (first == null) {
      news.accept("the clock that counts suspensions can't be read, " + instead(second));
    }
  }

  public static SuspendAwareClock ofThisMachine(Consumer<String> news) {
    BootTime wall = new BootTime.WallTime(System::currentTimeMillis);
    BootTime uptime = ProcUptime.ofThisMachine();
    return uptime == null
        ? new SuspendAwareClock(System::nanoTime, wall, null, news)
        : new SuspendAwareClock(System::nanoTime, uptime, wall, news);
  }

  /** A pause between the two looks makes the lead smaller; the largest of some is right. */
  private @Nullable Gauge gauge(BootTime time) {
    try {
      long lead = Long.MIN_VALUE;
      for (int i = 0; i < 3; i++) {
        long value = time.nanos();
        lead = Math.max(lead, value - agentTime());
      }
      return new Gauge(time, lead);
    } catch (Exception e) {
      return null;
    }
  }

  private long agentTime() {
    return monotonic.getAsLong() - origin + suspended;
  }

  @Override
  public synchronized long nanos() {
    return look();
  }

  @Override
  public synchronized AgentInstant reading() {
    long nanos = look();
    hearWitness();
    return new AgentInstant(nanos, suspensions, doubts);
  }

  private long look() {
    Gauge by = measure;
    if (by == null) {
      return agentTime();
    }
    long before = agentTime();
    long value;
    try {
      value = by.time.nanos();
    } catch (StackOverflowError e) {
      throw e; // the caller's own trouble: it learns of nothing, and nothing has changed
    } catch (Throwable e) {
      by.time.close();
      replaceMeasure(e);
      return look();
    }
    long after = agentTime();
    long gained = by.gained(value, before, after);
    if (gained > 0) {
      suspended += gained;
      suspensions++;
    }
    return after + gained;
  }

  private void replaceMeasure(Throwable failure) {
    doubt();
    measure = witness;
    witness = null;
    news.accept(
        "the clock that counts suspensions failed, "
            + instead(measure)
            + ": "
            + CallbackRun.describe(failure));
  }

  private static String instead(@Nullable Gauge other) {
    return other == null ? "there is no other" : "wall time takes its place";
  }

  private void hearWitness() {
    Gauge by = witness;
    if (by == null) {
      return;
    }
    try {
      long before = agentTime();
      long value = by.time.nanos();
      long gained = by.gained(value, before, agentTime());
      if (gained > 0) {
        by.lead += gained;
        doubt();
      }
    } catch (Exception e) {
      witness = null;
    }
  }

  private void doubt() {
    suspensions++;
    doubts++;
  }

  @Override
  public synchronized void close() {
    if (measure != null) {
      measure.time.close();
    }
  }
}
