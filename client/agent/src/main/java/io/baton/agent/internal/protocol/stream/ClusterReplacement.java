package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Establishes that another cluster has taken the place of the one that a client is bound to. An
 * agent then stops its work (protocol rule 42), and only a restart lets it join the new cluster. A
 * restored cluster keeps its ID, and so is no replacement. Not thread-safe.
 *
 * <p>Another cluster must respond at most of the configured endpoints, or at most of those that
 * were the own coordinators'. It must still do so after a delay in which the own cluster was
 * silent. A stray endpoint during an outage is not enough, because a healthy holder would stop, and
 * the restarted process would join the wrong cluster.
 */
public final class ClusterReplacement {
  /** Leaves time to reach the client's own cluster at another address. */
  private static final long DELAY_NANOS = 5 * NanoTimes.SECOND;

  private final List<String> endpoints;

  /** The endpoints at which the own cluster has responded, or which it has named as its own. */
  private final Set<String> own = new HashSet<>();

  private final Set<String> foreign = new HashSet<>();
  private int coordinators;
  private long majoritySince;
  private boolean established;

  public ClusterReplacement(List<String> endpoints) {
    this.endpoints = endpoints;
    this.coordinators = endpoints.size();
  }

  /** Records the own cluster's coordinators, of which there may be fewer than endpoints. */
  public void onCoordinators(List<String> addresses) {
    if (!addresses.isEmpty()) {
      coordinators = addresses.size();
      addresses.stream().filter(endpoints::contains).forEach(own::add);
    }
  }

  /** Records a response of the own cluster at the given address. */
  public void onOwnCluster(String address) {
    if (endpoints.contains(address)) {
      own.add(address);
    }
    reset();
  }

  /** Discards the evidence, because the own cluster is alive, or the client has left it. */
  public void reset() {
    foreign.clear();
    established = false;
  }

  public void onForeignCluster(String address, long now) {
    if (!hasMajority()) {
      majoritySince = now;
    }
    if (endpoints.contains(address)) {
      foreign.add(address);
      established = hasMajority() && now - majoritySince >= DELAY_NANOS;
    }
  }

  public void onUnreachable(String address) {
    foreign.remove(address);
    established &= hasMajority();
  }

  public boolean isEstablished() {
    return established;
  }

  /** Returns when one more response would establish the replacement, or {@link NanoTimes#NEVER}. */
  long confirmableAt() {
    return hasMajority() && !established ? majoritySince + DELAY_NANOS : NanoTimes.NEVER;
  }

  private boolean hasMajority() {
    return foreign.size() > endpoints.size() / 2
        || foreign.stream().filter(own::contains).count() > coordinators / 2;
  }
}
