package io.baton.simulation.platform;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Simulates the partitions and latency of every directed link between nodes. A cut link either
 * drops messages, or delays them until the link is restored, as retransmission would.
 */
public final class SimLinks {
  /** The arrival time of a message that is dropped. */
  public static final long LOST = -1;

  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final long[][] cutUntil;
  private final boolean[][] holds;
  private final long[][] lastArrival;
  private final long[][] disturbedUntil;
  private final long[][] apiBlockedUntil;
  private boolean spikes;
  private long lagUntil;

  /**
   * Creates the links between the given number of nodes.
   *
   * @param spikes whether any message can be hit by a random latency spike
   */
  public SimLinks(SimScheduler scheduler, RandomGenerator random, int nodes, boolean spikes) {
    this.spikes = spikes;
    this.scheduler = scheduler;
    this.random = random;
    this.cutUntil = new long[nodes][nodes];
    this.disturbedUntil = new long[nodes][nodes];
    this.apiBlockedUntil = new long[nodes][nodes];
    this.holds = new boolean[nodes][nodes];
    this.lastArrival = new long[nodes][nodes];
  }

  public void cut(int from, int to, long nanos, boolean hold) {
    cutUntil[from][to] = Math.max(cutUntil[from][to], scheduler.now() + nanos);
    holds[from][to] = hold;
    disturb(from, to, cutUntil[from][to]);
  }

  private void disturb(int from, int to, long until) {
    disturbedUntil[from][to] = Math.max(disturbedUntil[from][to], until);
  }

  /**
   * Returns the time since which a link has been neither cut nor slow in either direction. It may
   * be in the future.
   */
  public long workingSince(int one, int other) {
    return Math.max(disturbedUntil[one][other], disturbedUntil[other][one]);
  }

  /** Drops the calls from one coordinator to another's API port, which relays need. */
  public void blockApiPort(int from, int to, long nanos) {
    long until = scheduler.now() + nanos;
    apiBlockedUntil[from][to] = Math.max(apiBlockedUntil[from][to], until);
  }

  /** Returns whether no call to the API port has been blocked since the given time. */
  public boolean carriesRelaysSince(int from, int to, long time) {
    return apiBlockedUntil[from][to] <= time;
  }

  /** Raises the latency of all links for the given duration. */
  public void lag(long nanos) {
    lagUntil = Math.max(lagUntil, scheduler.now() + nanos);
  }

  /** Returns whether any message can be hit by a random latency spike. */
  boolean spikes() {
    return spikes;
  }

  /** Restores all links and ends lag and latency spikes. */
  public void repair() {
    for (long[] row : cutUntil) {
      Arrays.fill(row, 0);
    }
    for (long[] row : apiBlockedUntil) {
      Arrays.setAll(row, i -> Math.min(row[i], scheduler.now()));
    }
    lagUntil = 0;
    spikes = false;
  }

  boolean isCut(int from, int to) {
    return scheduler.now() < cutUntil[from][to];
  }

  /** Returns whether the link between two nodes is cut in either direction. */
  public boolean isCutBetween(int one, int other) {
    return isCut(one, other) || isCut(other, one);
  }

  /** Returns the arrival time of a message that is sent now, or {@link #LOST}. */
  public long arrival(int from, int to) {
    if (isCut(from, to) && !holds[from][to]) {
      return LOST;
    }
    long at = Math.max(scheduler.now(), cutUntil[from][to]) + delay();
    if (at - scheduler.now() > 2 * SimScheduler.MILLI) {
      disturb(from, to, at);
    }
    return at;
  }

  /** Like {@link #arrival}, but preserves the order of the messages on the link. */
  public long arrivalInOrder(int from, int to) {
    long at = arrival(from, to);
    if (at != LOST) {
      at = Math.max(at, lastArrival[from][to] + 1);
      lastArrival[from][to] = at;
    }
    return at;
  }

  /**
   * Runs a message in the receiver's process, unless it is lost. It may overtake other messages.
   */
  public void deliver(int from, int to, SimProcess receiver, Runnable message) {
    long at = arrival(from, to);
    if (at != LOST) {
      scheduler.at(at, () -> receiver.run(message));
    }
  }

  long delay() {
    long latency = 100_000L + random.nextInt(1_000_000);
    if (scheduler.now() < lagUntil || (spikes && random.nextInt(1_000) == 0)) {
      latency += random.nextInt(600) * SimScheduler.MILLI;
    }
    return latency;
  }
}
