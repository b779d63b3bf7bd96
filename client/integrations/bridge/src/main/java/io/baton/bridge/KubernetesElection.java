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
 * Old instances hold a Lease of Kubernetes, as client-go's and fabric8's elections do. Another's is
 * taken when it has been seen unchanged for its duration; no wall clocks are compared.
 */
public final class KubernetesElection implements OldElection {
  private final KubernetesClient client;
  private final String namespace;
  private final String name;
  private final String id;
  private final Duration term;

  /**
   * The Lease of that name.
   *
   * @param client it stays the caller's
   * @param term the lease duration of the old instances, in whole seconds
   */
  public KubernetesElection(
      KubernetesClient client, String namespace, String name, String id, Duration term) {
    if (term.toSeconds() < 1 || term.toNanosPart() != 0) {
      throw new IllegalArgumentException("term: has to be whole seconds");
    }
    this.client = client;
    this.namespace = namespace;
    this.name = name;
    this.id = id;
    this.term = term;
  }

  @Override
  public Candidacy enter() {
    return RenewedCandidacy.start(new Holding(), term);
  }

  /** An update names the version that was read: of two who try, one fails. */
  private final class Holding implements RenewedCandidacy.Seat {
    private final LeaseLock lock = new LeaseLock(namespace, name, id);
    private @Nullable LeaderElectionRecord seen;
    private long seenNanos;

    @Override
    public boolean hold() {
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
    public void leave() {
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
