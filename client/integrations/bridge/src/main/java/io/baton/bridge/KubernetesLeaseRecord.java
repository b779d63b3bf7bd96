package io.baton.bridge;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpecBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Acquires, renews and releases a Kubernetes Lease. Each write carries the resource version that
 * was read, so only one of two concurrent writes succeeds.
 *
 * <p>The electors of client-go update a Lease, and those of fabric8 patch it. A service's Role may
 * allow only one of these verbs, so this class uses whichever the API server accepts.
 */
final class KubernetesLeaseRecord implements RenewedCandidacy.LeaderRecord {
  private final KubernetesClient client;
  private final String namespace;
  private final String name;
  private final String id;
  private final int termSeconds;
  private @Nullable LeaseSpec seen;
  private long seenNanos;
  private boolean usePatch;
  private boolean writeVerified;

  KubernetesLeaseRecord(
      KubernetesClient client, String namespace, String name, String id, Duration term) {
    this.client = client;
    this.namespace = namespace;
    this.name = name;
    this.id = id;
    this.termSeconds = Math.toIntExact(term.toSeconds());
  }

  @Override
  public boolean tryAcquire() {
    try {
      return acquireOrRenew();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      throw new IllegalStateException(
          "access to Lease %s/%s was denied; the Role must allow get, create, and either update or patch on leases: %s"
              .formatted(
                  namespace,
                  name,
                  e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage()),
          e);
    }
  }

  private boolean acquireOrRenew() {
    Lease found = read();
    if (found == null) {
      create();
      return true;
    }
    LeaseSpec spec = specOf(found);
    if (id.equals(spec.getHolderIdentity())) {
      write(found, renewed(spec).build(), /* dryRun= */ false);
      return true;
    }
    if (isFree(spec)) {
      write(
          found,
          acquired(spec, requireNonNullElse(spec.getLeaseTransitions(), 0) + 1),
          /* dryRun= */ false);
      return true;
    }
    if (!writeVerified) {
      // Report a missing permission now, while an old instance still does the work.
      write(found, spec, /* dryRun= */ true);
    }
    return false;
  }

  private boolean isFree(LeaseSpec spec) {
    if (!spec.equals(seen)) {
      seen = spec;
      seenNanos = System.nanoTime();
    }
    int seconds = requireNonNullElse(spec.getLeaseDurationSeconds(), termSeconds);
    return requireNonNullElse(spec.getHolderIdentity(), "").isEmpty()
        || System.nanoTime() - seenNanos > TimeUnit.SECONDS.toNanos(seconds);
  }

  @Override
  public void release() {
    Lease found = read();
    if (found != null && id.equals(specOf(found).getHolderIdentity())) {
      write(found, renewed(specOf(found)).withHolderIdentity("").build(), /* dryRun= */ false);
    }
  }

  private @Nullable Lease read() {
    return client.resources(Lease.class).inNamespace(namespace).withName(name).get();
  }

  private void create() {
    Lease lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(name)
            .endMetadata()
            .withSpec(acquired(new LeaseSpec(), 0))
            .build();
    var _ = client.resource(lease).create();
  }

  private void write(Lease found, LeaseSpec spec, boolean dryRun) {
    Lease lease = new LeaseBuilder(found).withSpec(spec).build();
    try {
      send(lease, usePatch, dryRun);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      send(lease, !usePatch, dryRun);
      usePatch = !usePatch;
    }
    writeVerified = true;
  }

  private void send(Lease lease, boolean patch, boolean dryRun) {
    var resource = client.resource(lease).dryRun(dryRun);
    var _ = patch ? resource.patch(PatchContext.of(PatchType.JSON_MERGE)) : resource.update();
  }

  private LeaseSpec acquired(LeaseSpec spec, int transitions) {
    LeaseSpecBuilder renewed = renewed(spec);
    return renewed
        .withAcquireTime(renewed.getRenewTime())
        .withLeaseTransitions(transitions)
        .build();
  }

  private LeaseSpecBuilder renewed(LeaseSpec spec) {
    return new LeaseSpecBuilder(spec)
        .withHolderIdentity(id)
        .withLeaseDurationSeconds(termSeconds)
        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
  }

  /** Returns the Lease's spec. A Lease that was created from a manifest may have none. */
  private static LeaseSpec specOf(Lease lease) {
    return requireNonNullElse(lease.getSpec(), new LeaseSpec());
  }
}
