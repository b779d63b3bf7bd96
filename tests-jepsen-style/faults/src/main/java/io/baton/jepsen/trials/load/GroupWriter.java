package io.baton.jepsen.trials.load;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.trials.TrialLog;
import io.baton.operator.internal.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates one group after another on its own thread, and records the revision of each acknowledged
 * creation.
 */
public final class GroupWriter implements AutoCloseable {
  private final String name;
  private final AdminClient adminClient;
  private final TrialLog log;
  private final boolean tolerant;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final Thread thread;
  private volatile boolean stopped;

  /** Starts a writer that reports every failed command as a violation. */
  public GroupWriter(String name, List<String> endpoints, TrialLog log) {
    this(name, endpoints, log, false);
  }

  /** Starts a writer whose commands are allowed to fail. */
  public static GroupWriter tolerant(String name, List<String> endpoints, TrialLog log) {
    return new GroupWriter(name, endpoints, log, true);
  }

  private GroupWriter(String name, List<String> endpoints, TrialLog log, boolean tolerant) {
    this.name = name;
    this.tolerant = tolerant;
    this.adminClient = new AdminClient(endpoints);
    this.log = log;
    this.thread = new Thread(this::write, "writer-" + name);
    thread.start();
  }

  private void write() {
    for (int n = 1; !stopped; n++) {
      String group = name + "-" + n;
      try {
        acknowledged.put(group, adminClient.create(group, 5_000));
      } catch (CommandFailure failure) {
        if (!stopped && !tolerant) {
          log.recordViolation("could not create group %s: %s", group, failure.lines());
        }
      }
    }
  }

  /** Returns the acknowledged creation revision of each group. */
  public Map<String, Long> acknowledged() {
    return Map.copyOf(acknowledged);
  }

  /** Stops the writer after the command that is in flight. */
  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    adminClient.close();
  }
}
