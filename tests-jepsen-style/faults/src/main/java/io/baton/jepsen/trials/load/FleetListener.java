package io.baton.jepsen.trials.load;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.jepsen.trials.TrialLog;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Records the role callbacks of a fleet of agents, which all share one instance. Thread-safe. */
public final class FleetListener implements RoleListener {
  private final Map<String, Long> newestEpochs = new ConcurrentHashMap<>();
  private final Map<Cause, AtomicInteger> losses = new ConcurrentHashMap<>();
  private final TrialLog log;

  public FleetListener(TrialLog log) {
    this.log = log;
  }

  @Override
  public void onActive(Lease lease) {
    newestEpochs.merge(
        lease.group(),
        lease.epoch(),
        (before, now) -> {
          if (now <= before) {
            log.recordViolation(
                "group %s: epoch %d was granted after epoch %d", lease.group(), now, before);
          }
          return Math.max(before, now);
        });
  }

  @Override
  public void onPassive(Cause cause) {
    losses.computeIfAbsent(cause, c -> new AtomicInteger()).incrementAndGet();
  }

  /** Returns the newest epoch that was granted in each group. */
  public Map<String, Long> newestEpochs() {
    return Map.copyOf(newestEpochs);
  }

  /** Resets the counts of {@code onPassive} calls. */
  public void resetLosses() {
    losses.clear();
  }

  /** Returns the number of {@code onPassive} calls by cause. */
  public Map<Cause, AtomicInteger> losses() {
    return Map.copyOf(losses);
  }
}
