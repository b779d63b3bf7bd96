package io.baton.agent.internal.protocol.stream;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Detects that another cluster has taken the place of the one that a client is bound to, which only
 * a restart of the client ends. Not thread-safe.
 *
 * <p>Most of the configured endpoints must respond for another cluster, while the client's own is
 * silent. One stray endpoint during an outage is not enough, because the restarted process would
 * join the wrong cluster.
 */
public final class ClusterReplacement {
  /** Leaves time to reach the client's own cluster at another address. */
  private static final long DELAY_NANOS = 5_000_000_000L;

  private final List<String> endpoints;
  private final Set<String> foreign = new HashSet<>();
  private int expected;
  private long majoritySince;

  public ClusterReplacement(List<String> endpoints) {
    this.endpoints = endpoints;
    this.expected = endpoints.size();
  }

  /** Records the own cluster's coordinators, of which there may be fewer than endpoints. */
  public void onCoordinators(List<String> coordinators) {
    if (!coordinators.isEmpty()) {
      expected = Math.min(endpoints.size(), coordinators.size());
    }
  }

  public void onOwnCluster() {
    foreign.clear();
  }

  public void onForeignCluster(String address, long now) {
    if (!hasMajority()) {
      majoritySince = now;
    }
    if (endpoints.contains(address)) {
      foreign.add(address);
    }
  }

  public void onUnreachable(String address) {
    foreign.remove(address);
  }

  public boolean isDetected(long now) {
    return hasMajority() && now - majoritySince >= DELAY_NANOS;
  }

  private boolean hasMajority() {
    return foreign.size() > expected / 2;
  }
}
