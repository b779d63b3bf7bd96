package io.baton.bridge;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An {@link OldElection} for services whose old instances hold a Kubernetes Lease, as the leader
 * elections of client-go and fabric8 do. This instance takes over another holder's Lease after it
 * has observed no change for the lease duration. It never compares wall clocks.
 */
public final class KubernetesElection implements OldElection {
  private final KubernetesClient client;
  private final String namespace;
  private final String name;
  private final String id;
  private final Duration term;

  /**
   * Creates an election on a Kubernetes Lease.
   *
   * @param client the Kubernetes client; the caller remains responsible for closing it
   * @param namespace the namespace of the Lease
   * @param name the name of the Lease
   * @param id the holder identity of this instance, which must be unique
   * @param term the lease duration of the old instances, in whole seconds
   * @throws IllegalArgumentException if {@code term} is not a positive whole number of seconds
   */
  public KubernetesElection(
      KubernetesClient client, String namespace, String name, String id, Duration term) {
    if (term.toSeconds() < 1 || term.toNanosPart() != 0) {
      throw new IllegalArgumentException("term: must be a positive whole number of seconds");
    }
    this.client = client;
    this.namespace = namespace;
    this.name = name;
    this.id = id;
    this.term = term;
  }

  @Override
  public Candidacy enter() {
    return RenewedCandidacy.start(new LeaseRecord(), term);
  }

  /**
   * Acquires and renews the Lease. Each update carries the resource version that was read, so only
   * one of two concurrent updates succeeds.
   */
  private final class LeaseRecord implements RenewedCandidacy.LeaderRecord {
    private final LeaseLock lock = new LeaseLock(namespace, name, id);
    private @Nullable LeaderElectionRecord seen;
    private long seenNanos;

    @Override
    public boolean tryAcquire() {
      LeaderElectionRecord found = lock.get(client);
      ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
      if (found == null) {
        lock.create(client, new LeaderElectionRecord(id, term, now, now, 0));
      } else if (id.equals(found.getHolderIdentity())) {
        lock.update(client, record(id, found.getAcquireTime(), now, found.getLeaderTransitions()));
      } else if (isFree(found)) {
        lock.update(client, record(id, now, now, found.getLeaderTransitions() + 1));
      } else {
        return false;
      }
      return true;
    }

    private boolean isFree(LeaderElectionRecord found) {
      if (!found.equals(seen)) {
        seen = found;
        seenNanos = System.nanoTime();
      }
      return Objects.requireNonNullElse(found.getHolderIdentity(), "").isEmpty()
          || System.nanoTime() - seenNanos > found.getLeaseDuration().toNanos();
    }

    @Override
    public void release() {
      LeaderElectionRecord found = lock.get(client);
      if (found != null && id.equals(found.getHolderIdentity())) {
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        lock.update(client, record("", now, now, found.getLeaderTransitions()));
      }
    }

    private LeaderElectionRecord record(
        String holder, ZonedDateTime acquired, ZonedDateTime renewed, int transitions) {
      return new LeaderElectionRecord(holder, term, acquired, renewed, transitions);
    }
  }
}
