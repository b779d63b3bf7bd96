package io.baton.coordinator.raft;

import io.baton.coordinator.raft.RaftConfig.Elections;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies Ratis with the timeouts of an {@link ElectionTimeoutPolicy}, plus a {@link
 * DiskAllowance}. Ratis has no API for changing them at runtime, so this class replaces the object
 * from which Ratis reads them. Thread-safe.
 */
public final class AdaptiveTimeouts implements DivisionProperties {
  private static final Logger LOGGER = LoggerFactory.getLogger(AdaptiveTimeouts.class);

  /**
   * The minimum that a thread has read last. Ratis reads the minimum and then the maximum, and its
   * election timer would die if the maximum had dropped below that minimum in between.
   */
  private static final ThreadLocal<Integer> LAST_MIN_MILLIS = ThreadLocal.withInitial(() -> 0);

  private final Elections configured;
  private final ElectionTimeoutPolicy policy;
  private final DiskAllowance disk;
  private final DivisionInfo info;
  private final DivisionProperties original;

  /** While this flag is set, Ratis uses its shorter timeout for the first election instead. */
  private final AtomicBoolean firstElection;

  private volatile boolean installed;
  private boolean shortageLogged;

  private AdaptiveTimeouts(Elections configured, DiskAllowance disk, RaftServer.Division division) {
    this.disk = disk;
    this.configured = configured;
    this.policy = new ElectionTimeoutPolicy(configured);
    this.info = division.getInfo();
    this.original = division.properties();
    this.firstElection = RatisField.FIRST_ELECTION.get(division, AtomicBoolean.class);
  }

  /** Replaces the timeouts of a division that has not been started yet. */
  static AdaptiveTimeouts install(
      Elections configured, DiskAllowance disk, RaftServer.Division division) {
    AdaptiveTimeouts timeouts = new AdaptiveTimeouts(configured, disk, division);
    try {
      RatisField.TIMEOUTS.set(division, timeouts);
      timeouts.installed = true;
    } catch (IllegalAccessException e) {
      LOGGER.warn(
          "the election timeout cannot adapt to a shortage of CPU time or to slow disks; {}",
          RatisField.MUTATION_ADVICE);
    }
    return timeouts;
  }

  /** Records how late a sleeping thread of this process has woken up. */
  synchronized void recordSchedulingDelay(long millis) {
    policy.recordSchedulingDelay(millis);
    if (isStarved() && !shortageLogged) {
      shortageLogged = true;
      firstElection.set(false);
      LOGGER.info(
          "this coordinator is short of CPU time (a thread was delayed by {} ms); extending the election timeout",
          millis);
    } else if (shortageLogged && !isCpuContended()) {
      shortageLogged = false;
      LOGGER.info(
          "this coordinator has enough CPU time again; using the configured election timeout");
    }
  }

  /** See {@link ElectionTimeoutPolicy#allowForGcPause}. */
  synchronized void allowForGcPause(long millis) {
    policy.allowForGcPause(millis);
  }

  /** Records for how long the term has been waiting to be stored. Called periodically. */
  void recordTerm(long term, long unstoredMillis) {
    disk.observe(term, unstoredMillis, info.getLeaderId() != null);
    if (diskMillis() > configured.minMillis()) {
      firstElection.set(false);
    }
  }

  /** Returns the allowance for slow disks, which ends when the election is complete. */
  private int diskMillis() {
    boolean complete = info.isLeader() ? info.isLeaderReady() : info.getLeaderId() != null;
    return complete ? 0 : disk.electionMillis(RaftStatusReader.role(info.getCurrentRole()));
  }

  /** Returns whether the timeout is extended because this process is short of CPU time. */
  public synchronized boolean isStarved() {
    return installed && !policy.forLoad().equals(configured);
  }

  synchronized boolean isCpuContended() {
    return policy.isCpuContended();
  }

  /** Returns the timeout for responses that do not wait for a disk. */
  public synchronized Elections current() {
    if (!installed) {
      return configured;
    }
    long term = info.getCurrentTerm();
    return policy.current(
        RaftStatusReader.role(info.getCurrentRole()),
        term,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  @Override
  public TimeDuration minRpcTimeout() {
    // A leader's minimum determines its heartbeat interval.
    int millis = current().minMillis() + (info.isLeader() ? 0 : diskMillis());
    LAST_MIN_MILLIS.set(millis);
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration maxRpcTimeout() {
    int millis = Math.max(current().maxMillis() + diskMillis(), LAST_MIN_MILLIS.get());
    LAST_MIN_MILLIS.set(0);
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return original.rpcSleepTime();
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return original.rpcSlownessTimeout();
  }
}
