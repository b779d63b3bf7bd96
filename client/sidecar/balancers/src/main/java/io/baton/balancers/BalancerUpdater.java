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
 * Has somebody outside told who is active in a group, from the moment when that changes. All of it
 * is said again every few seconds, since whoever was told may have forgotten it, or others have
 * changed it. One thread of its own tells.
 */
public final class BalancerUpdater implements AutoCloseable {
  private static final long AGAIN_SECONDS = 5;

  /** Tells it. */
  public interface Teller {
    /**
     * Says who is active in a group that exists.
     *
     * @return what is wrong all the same; empty if nothing is
     */
    String tell(GroupSnapshot group) throws IOException;
  }

  private final String told;
  private final Teller teller;
  private final GroupWatch watch;
  private final ScheduledExecutorService thread;
  private volatile String problem = "";

  /**
   * Begins at once.
   *
   * @param told who is told, for people
   */
  public BalancerUpdater(List<String> endpoints, String group, String told, Teller teller) {
    this.told = told;
    this.teller = teller;
    this.thread = Executors.newSingleThreadScheduledExecutor(BalancerUpdater::thread);
    this.watch =
        GroupWatch.builder()
            .endpoints(endpoints.toArray(new String[0]))
            .group(group)
            .listener(snapshot -> thread.execute(() -> tell(snapshot)))
            .open();
    var unused =
        thread.scheduleWithFixedDelay(
            this::tellAgain, AGAIN_SECONDS, AGAIN_SECONDS, TimeUnit.SECONDS);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "baton-following");
    thread.setDaemon(true);
    return thread;
  }

  /** Only what is sure to be the latest: others may have a newer picture. */
  private void tellAgain() {
    if (watch.isConnected()) {
      tell(watch.latest());
    }
  }

  private void tell(GroupSnapshot group) {
    if (!group.exists()) {
      problem = group.revision() == 0 ? "" : "there is no group " + group.group();
      return;
    }
    try {
      problem = teller.tell(group);
    } catch (IOException | RuntimeException e) {
      problem = told + " can't be told: " + e.getMessage();
    }
  }

  /** What is wrong; empty if nothing is known. */
  public Optional<String> problem() {
    return problem.isEmpty() ? watch.problem() : Optional.of(problem);
  }

  /** Whoever was told stays as it is. */
  @Override
  public void close() {
    watch.close();
    thread.shutdownNow();
  }
}
