package io.baton.balancers;

import io.baton.agent.internal.watch.KnownCluster;
import io.baton.agent.internal.watch.RunningGroupWatch;
import io.baton.agent.internal.watch.WatchSettings;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Pushes a group's active members to an external system, such as a load balancer, whenever they
 * change. The full state is also pushed every few seconds, because the external system may have
 * lost it or another party may have changed it. All updates run on one dedicated thread, which
 * skips the views that were superseded during a slow update.
 */
public final class BalancerUpdater implements AutoCloseable {
  private static final long RESYNC_INTERVAL_SECONDS = 5;
  private static final long RETRY_INTERVAL_SECONDS = 1;
  private static final long STALL_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** Applies a group's state to the external system. */
  public interface Target {
    /**
     * Applies the active members of an existing group.
     *
     * @param clusterId the cluster that the view and its revision come from
     * @return a description of any problem that remains after the update, or an empty string
     * @throws IOException if the update failed, and should be retried soon
     */
    String update(GroupSnapshot group, String clusterId) throws IOException;
  }

  private final String targetName;
  private final Target target;
  private final GroupWatch watch;
  private final KnownCluster cluster = new KnownCluster();
  private final Semaphore changes = new Semaphore(0);
  private final Thread thread;
  private volatile long progressNanos = System.nanoTime();
  private volatile boolean closed;
  private volatile String problem = "";

  /**
   * Starts watching the group and pushing updates.
   *
   * @param targetName the name of the external system, for error messages
   */
  public BalancerUpdater(List<String> endpoints, String group, String targetName, Target target) {
    this.targetName = targetName;
    this.target = target;
    this.watch =
        RunningGroupWatch.open(
            new WatchSettings(endpoints, group, view -> changes.release(), null), cluster);
    this.thread = new Thread(this::run, "baton-following");
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    long delaySeconds = RESYNC_INTERVAL_SECONDS;
    try {
      while (!closed) {
        boolean changed = changes.tryAcquire(delaySeconds, TimeUnit.SECONDS);
        changes.drainPermits();
        // The view of a disconnected watch may be older than one that another updater has pushed.
        if (changed || watch.isConnected()) {
          delaySeconds = update(watch.latest()) ? RESYNC_INTERVAL_SECONDS : RETRY_INTERVAL_SECONDS;
        }
        progressNanos = System.nanoTime();
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } finally {
      problem = "the updates of " + targetName + " have stopped; restart this process";
    }
  }

  /** Returns false if the update failed. */
  private boolean update(GroupSnapshot group) {
    if (!group.exists()) {
      problem = group.revision() == 0 ? "" : "group " + group.group() + " does not exist";
      return true;
    }
    try {
      problem = target.update(group, cluster.id());
      return true;
    } catch (IOException | RuntimeException e) {
      problem = "cannot update " + targetName + ": " + e.getMessage();
      return false;
    }
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    Optional<String> ofUpdate = Optional.of(problem).filter(text -> !text.isEmpty());
    return watch.isConnected() ? ofUpdate.or(watch::problem) : watch.problem().or(() -> ofUpdate);
  }

  /** Returns whether a coordinator has recently confirmed the view of the group. */
  public boolean isConnected() {
    return watch.isConnected();
  }

  /** Returns whether the group exists in the latest view. */
  public boolean groupExists() {
    return watch.latest().exists();
  }

  /** Returns false if the update thread has ended or hangs. Failing updates do not count. */
  public boolean isLive() {
    return !isBroken() && System.nanoTime() - progressNanos < STALL_TIMEOUT_NANOS;
  }

  /** Returns whether only a restart of the process can resume the updates. */
  public boolean isBroken() {
    return !thread.isAlive() || watch.isBroken();
  }

  /** Stops updating. The external system keeps its current state. */
  @Override
  public void close() {
    closed = true;
    watch.close();
    thread.interrupt();
  }
}
