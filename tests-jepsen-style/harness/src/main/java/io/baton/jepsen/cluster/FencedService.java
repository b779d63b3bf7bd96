package io.baton.jepsen.cluster;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The listener of the test service, for both roles and shards. It raises the fence of each slot
 * that it is assigned, and takes a configurable time to stop. A configurable percentage of its
 * callbacks is slow or fails.
 */
final class FencedService implements RoleListener, ShardListener {
  private static final int MAX_DELAY_MILLIS = 8_000;

  private final EventPrinter events;
  private final RegisterClient register;
  private final AgentExtension extension;
  private final long stopMillis;
  private final int faultPercent;
  private final Map<Integer, Lease> newest = new TreeMap<>();
  private final Map<Integer, Lease> held = new TreeMap<>();
  private volatile @Nullable Lease last;

  FencedService(
      EventPrinter events,
      RegisterClient register,
      AgentExtension extension,
      long stopMillis,
      int faultPercent) {
    this.events = events;
    this.register = register;
    this.extension = extension;
    this.stopMillis = stopMillis;
    this.faultPercent = faultPercent;
  }

  /** Returns the most recently granted lease, even if it has ended. */
  @Nullable Lease last() {
    return last;
  }

  /** Returns the most recently granted lease of each slot, even if it has ended. */
  synchronized List<Lease> newest() {
    return List.copyOf(newest.values());
  }

  /**
   * Returns a lease for which no revocation callback has been received, or null if there is none.
   */
  synchronized @Nullable Lease held() {
    return held.values().stream().findFirst().orElse(null);
  }

  private synchronized void addLease(Lease lease) {
    newest.put(lease.slot(), lease);
    held.put(lease.slot(), lease);
    last = lease;
  }

  private synchronized void removeLease(Lease lease) {
    held.remove(lease.slot());
  }

  @Override
  public void onActive(Lease lease) throws IOException, InterruptedException {
    onAssigned(List.of(lease));
  }

  @Override
  public void onAssigned(List<Lease> leases) throws IOException, InterruptedException {
    for (Lease lease : leases) {
      events.print(AgentEvent.Kind.ACTIVATING, lease, Map.of());
      addLease(lease);
    }
    Map<Integer, String> fences = new TreeMap<>();
    for (Lease lease : leases) {
      fences.put(lease.slot(), register.write(lease) ? "accepted" : "refused");
    }
    if (shouldInjectFault()) {
      sleepRandomly();
      if (ThreadLocalRandom.current().nextBoolean()) {
        throw new IOException("simulated activation failure");
      }
    }
    for (Lease lease : leases) {
      String write = fences.getOrDefault(lease.slot(), "");
      events.print(AgentEvent.Kind.ACTIVE, lease, Map.of("write", write));
    }
  }

  @Override
  public void onPassive(Lease lease, Cause cause) throws InterruptedException {
    onRevoked(List.of(lease), cause);
  }

  @Override
  public void onPassive(Cause cause) {
    throw new UnsupportedOperationException("the agent calls onPassive(Lease, Cause) instead");
  }

  @Override
  public void onRevoked(List<Lease> leases, Cause cause) throws InterruptedException {
    Map<String, String> details = Map.of("cause", cause.toString());
    for (Lease lease : leases) {
      events.print(AgentEvent.Kind.PASSIVATING, lease, details);
      removeLease(lease);
    }
    Map<String, String> outcome = new TreeMap<>(details);
    try {
      TimeUnit.MILLISECONDS.sleep(stopMillis);
      extension.stop(leases, events);
      if (shouldInjectFault()) {
        sleepRandomly();
      }
    } catch (InterruptedException e) {
      outcome.put("interrupted", "true");
      outcome.put("failed", "true");
      throw e;
    } catch (RuntimeException e) {
      outcome.put("failed", "true");
      throw e;
    } finally {
      leases.forEach(lease -> events.print(AgentEvent.Kind.PASSIVE, lease, outcome));
    }
  }

  private boolean shouldInjectFault() {
    return ThreadLocalRandom.current().nextInt(100) < faultPercent;
  }

  private static void sleepRandomly() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(MAX_DELAY_MILLIS));
  }
}
