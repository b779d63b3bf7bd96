package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.runtime.CallbackRun;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A monotonic clock that also counts the time during which the machine was suspended (protocol rule 12). <p>Each call reads a reference clock, which keeps running during a suspension, between two monotonic readings. If the reference has gained more than its tolerance, the gain was a suspension. <p>If the reference clock fails, that counts as a suspension of unknown length, and the wall clock replaces it. A wall clock that jumps ahead of the reference also counts as a suspension of unknown length: when a host pauses a virtual machine, all of the machine's clocks stop until the wall clock is corrected.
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

  /**
   * A boot time source and its offset from agent time.
   */
  private static final class Gauge {
    private final BootTime time;
    private long lead;

    Gauge(BootTime time, long lead) {
      this.time = time;
      this.lead = lead;
    }

    /**
     * Returns how much the source has gained on agent time, or 0 if that is within its tolerance. The gain is measured against the later reading, so that a pause between the readings is not mistaken for a suspension. The earlier reading caps the offset, for clocks that can go backwards.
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
   * Creates a clock that starts at 0.
   * @param measure the reference clock
   * @param witness the wall clock as a cross-check, or null if the reference is the wall clock
   * @param news receives a warning if the reference clock fails; must neither block nor throw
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
      news.accept("cannot read the clock that detects suspensions, " + instead(second));
    }
  }

  public static SuspendAwareClock ofThisMachine(Consumer<String> news) {
    BootTime wall = new BootTime.WallTime(System::currentTimeMillis);
    BootTime uptime = ProcUptime.ofThisMachine();
    return uptime == null
        ? new SuspendAwareClock(System::nanoTime, wall, null, news)
        : new SuspendAwareClock(System::nanoTime, uptime, wall, news);
  }

  /**
   * Measures a source's offset, or returns null if the source cannot be read. A pause between the two readings makes the offset too small, so the largest of several attempts is used.
   */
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
      throw e; // the caller's problem, not the clock's; no state has changed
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
        "the clock that detects suspensions failed, " + instead(measure) + ": " + CallbackRun.describe(failure));
  }

  private static String instead(@Nullable Gauge other) {
    return other == null ? "and there is no fallback" : "falling back to the wall clock";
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
