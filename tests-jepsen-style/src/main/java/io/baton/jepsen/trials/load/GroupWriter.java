package io.baton.jepsen.trials.load;

import io.baton.jepsen.trials.RetryingAdminClient;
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
  private final RetryingAdminClient commands;
  private final TrialLog transcript;
  private final boolean tolerant;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final Thread thread;
  private volatile boolean ended;

  /** Starts a writer that reports every failed command as a violation. */
  public GroupWriter(String name, List<String> endpoints, TrialLog transcript) {
    this(name, endpoints, transcript, false);
  }

  /** Starts a writer whose commands are allowed to fail. */
  public static GroupWriter tolerant(String name, List<String> endpoints, TrialLog transcript) {
    return new GroupWriter(name, endpoints, transcript, true);
  }

  private GroupWriter(String name, List<String> endpoints, TrialLog transcript, boolean tolerant) {
    this.name = name;
    this.tolerant = tolerant;
    this.commands = new RetryingAdminClient(endpoints);
    this.transcript = transcript;
    this.thread = new Thread(this::write, "writer-" + name);
    thread.start();
  }

  private void write() {
    for (int n = 1; !ended; n++) {
      String group = name + "-" + n;
      try {
        acknowledged.put(group, commands.create(group, 5_000));
      } catch (CommandFailure failure) {
        if (!ended && !tolerant) {
          transcript.broken("could not create group %s: %s", group, failure.lines());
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
    ended = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    commands.close();
  }
}
