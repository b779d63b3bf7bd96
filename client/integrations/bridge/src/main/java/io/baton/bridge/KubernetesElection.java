package io.baton.bridge;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;

/**
 * An {@link OldElection} for services whose old instances hold a Kubernetes Lease, as the leader
 * elections of client-go and fabric8 do. This instance takes over another holder's Lease after it
 * has observed no change for the lease duration. It never compares wall clocks.
 *
 * <p>The client needs the same permissions on {@code leases} as the old instances: {@code get},
 * {@code create}, and either {@code update} or {@code patch}. Failed requests are logged as
 * warnings, and retried.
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
    return RenewedCandidacy.start(
        new KubernetesLeaseRecord(client, namespace, name, id, term), term);
  }
}
