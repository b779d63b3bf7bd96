package io.baton.jepsen.environment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records the periods in which each process was frozen or down. Thread-safe. */
public final class OutageLog {
  /**
   * A period in which a process did not run.
   *
   * @param frozen true if the process was frozen, false if it was down
   * @param untilNanos the end of the outage, or {@link Long#MAX_VALUE} if it is ongoing
   */
  public record Outage(String host, boolean frozen, long fromNanos, long untilNanos) {}

  private final List<Outage> past = new ArrayList<>();
  private final Map<String, Outage> ongoing = new HashMap<>();

  synchronized void recordKill(String host) {
    recordExit(host, System.nanoTime());
  }

  /** Records that the host's process exited at the given time. */
  synchronized void recordExit(String host, long nanos) {
    recordRunning(host);
    ongoing.put(host, new Outage(host, false, nanos, Long.MAX_VALUE));
  }

  /** Returns whether the host's process is already recorded as down. */
  synchronized boolean isDown(String host) {
    Outage outage = ongoing.get(host);
    return outage != null && !outage.frozen();
  }

  synchronized boolean isFrozen(String host) {
    return ongoing.containsKey(host) && !isDown(host);
  }

  synchronized void frozen(String host) {
    ongoing.putIfAbsent(host, new Outage(host, true, System.nanoTime(), Long.MAX_VALUE));
  }

  /** Records the end of a freeze. Does nothing if the host was not frozen. */
  synchronized void recordThaw(String host) {
    Outage outage = ongoing.get(host);
    if (outage != null && outage.frozen()) {
      recordRunning(host);
    }
  }

  synchronized void recordRunning(String host) {
    Outage finished = ongoing.remove(host);
    if (finished != null) {
      past.add(new Outage(host, finished.frozen(), finished.fromNanos(), System.nanoTime()));
    }
  }

  /** Returns all outages of the host. */
  public synchronized List<Outage> of(String host) {
    List<Outage> all = new ArrayList<>(past);
    all.addAll(ongoing.values());
    return all.stream().filter(outage -> outage.host().equals(host)).toList();
  }
}
