package io.baton.balancers;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Pushes a group's active members to an external system, such as a load balancer, whenever they
 * change. The full state is also pushed every few seconds, because the external system may have
 * lost it or another party may have changed it. All updates run on one dedicated thread.
 */
public final class BalancerUpdater implements AutoCloseable {
  private static final long RESYNC_INTERVAL_SECONDS = 5;

  /** Applies a group's state to the external system. */
  public interface Target {
    /**
     * Applies the active members of an existing group.
     *
     * @return a description of any problem that remains after the update, or an empty string
     */
    String update(GroupSnapshot group) throws IOException;
  }

  private final String targetName;
  private final Target target;
  private final GroupWatch watch;
  private final ScheduledExecutorService thread;
  private volatile String problem = "";

  /**
   * Starts watching the group and pushing updates.
   *
   * @param targetName the name of the external system, for error messages
   */
  public BalancerUpdater(List<String> endpoints, String group, String targetName, Target target) {
    this.targetName = targetName;
    this.target = target;
    this.thread = Executors.newSingleThreadScheduledExecutor(BalancerUpdater::thread);
    this.watch =
        GroupWatch.builder()
            .endpoints(endpoints.toArray(new String[0]))
            .group(group)
            .listener(snapshot -> thread.execute(() -> update(snapshot)))
            .open();
    var unused =
        thread.scheduleWithFixedDelay(
            this::resync, RESYNC_INTERVAL_SECONDS, RESYNC_INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "baton-following");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Pushes the current view again, but only while the watch is connected. Otherwise the view may be
   * stale and could overwrite a newer one that another updater has pushed.
   */
  private void resync() {
    if (watch.isConnected()) {
      update(watch.latest());
    }
  }

  private void update(GroupSnapshot group) {
    if (!group.exists()) {
      problem = group.revision() == 0 ? "" : "group " + group.group() + " does not exist";
      return;
    }
    try {
      problem = target.update(group);
    } catch (IOException | RuntimeException e) {
      problem = "cannot update " + targetName + ": " + e.getMessage();
    }
  }

  /** Returns the current problem with the updates or the watch, or empty if none is known. */
  public Optional<String> problem() {
    return problem.isEmpty() ? watch.problem() : Optional.of(problem);
  }

  /** Stops updating. The external system keeps its current state. */
  @Override
  public void close() {
    watch.close();
    thread.shutdownNow();
  }
}
