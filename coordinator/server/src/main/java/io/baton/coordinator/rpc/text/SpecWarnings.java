package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.Quantities;
import java.util.ArrayList;
import java.util.List;

/** Builds warnings about settings in a group spec that weaken Baton's guarantees. Pure. */
public record SpecWarnings(long safeTtlMillis) {

  /**
   * Returns the warnings about the spec itself, followed by the {@link MemberWarnings} for the
   * group. Clients rely on the order to tell the kinds apart.
   */
  public List<String> of(ClusterState state, String group, GroupSpec spec) {
    FailoverPolicy failover = spec.failover();
    List<String> warnings = new ArrayList<>();
    if (spec.ttlMillis() < safeTtlMillis) {
      warnings.add(
          "leases may expire when the coordinator leader changes: TTL "
              + Quantities.textOfMillis(spec.ttlMillis())
              + " is below the safe TTL of "
              + Quantities.textOfMillis(safeTtlMillis)
              + "; this affects only agents that use no extensions");
    }
    if (failover.onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED) {
      warnings.add(
          "two members may be working at once: with hold-if-fenced, the active member keeps working"
              + " when no coordinator responds; only a fence stops the old holder");
    }
    warnings.addAll(MemberWarnings.of(state, group, spec));
    return warnings;
  }
}
