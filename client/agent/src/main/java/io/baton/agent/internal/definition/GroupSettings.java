package io.baton.agent.internal.definition;

import io.baton.agent.ActiveTask;
import io.baton.agent.AsyncShardListener;
import io.baton.agent.Readiness;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.replication.ReplicatedService;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of one of an agent's groups, as collected by the builder.
 *
 * @param batched whether the listener takes several leases in one call
 * @param slotTask the task to run for each slot, or null
 * @param ownershipCondition must be true for the member to own the slots of its leases
 * @param managed whether the program set SYNCING explicitly, and so manages readiness itself
 * @param replicatedService the service whose data the members replicate, or null
 * @param createGroup the settings with which to create the group if it is missing, or null
 */
public record GroupSettings(
    String group,
    String member,
    AsyncShardListener listener,
    boolean batched,
    @Nullable ActiveTask slotTask,
    BooleanSupplier ownershipCondition,
    String address,
    Map<String, String> metadata,
    ReportedLocation site,
    Readiness readiness,
    boolean managed,
    HealthSettings health,
    @Nullable ReplicatedService replicatedService,
    @Nullable Map<String, String> createGroup,
    RoleRequirement role,
    Duration rolloutTrial,
    Duration settleTime) {

  public GroupSettings {
    metadata = Map.copyOf(metadata);
  }

  /** Returns the reason to report with a readiness, if the service gave {@code reason}. */
  public String reasonFor(Readiness next, String reason) {
    if (!reason.isEmpty()) {
      return reason;
    }
    return switch (next) {
      case READY -> "";
      case UNHEALTHY -> "the service reported itself unhealthy";
      case SYNCING ->
          managed ? "the service is not ready" : "waiting for the service to call ready()";
    };
  }
}
