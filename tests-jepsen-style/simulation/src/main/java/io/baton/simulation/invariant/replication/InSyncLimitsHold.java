package io.baton.simulation.invariant.replication;

import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.WriteLog;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that {@code min-in-sync} databases have a write when it is acknowledged, and that no
 * holder commits a set of more than {@code max-in-sync} members. A holder learns of a new setting
 * only after a while, so it is held to the weakest one since its grant.
 */
public final class InSyncLimitsHold extends Invariant {
  private record Limits(long min, long max) {
    static Limits of(GroupSpec spec) {
      return new Limits(
          spec.setting(GroupSetting.MIN_IN_SYNC), spec.setting(GroupSetting.MAX_IN_SYNC));
    }

    Limits weakest(Limits other) {
      return new Limits(Math.min(min, other.min), Math.max(max, other.max));
    }
  }

  private static final Limits NONE = new Limits(1, Long.MAX_VALUE);

  /** The limits of each epoch, by group. */
  private final Map<String, Map<Long, Limits>> limits = new HashMap<>();

  private final Map<String, GroupSpec> specs = new HashMap<>();

  public void onGranted(DataGrant grant, DataLedger ledger) {
    Limits given = Limits.of(ledger.spec()).weakest(Limits.of(grant.group().info().spec()));
    limitsOf(ledger).put(grant.event().epoch(), given);
  }

  public void onCommitted(DataLedger ledger, SimulatedCluster cluster) {
    if (!ledger.spec().equals(specs.put(ledger.records().group(), ledger.spec()))) {
      limitsOf(ledger).replaceAll((epoch, old) -> old.weakest(Limits.of(ledger.spec())));
    }
    InSyncSet set = ledger.records().inSync();
    Lineage latest = ledger.records().lineages().latest();
    if (set.epoch() != latest.epoch()) {
      return;
    }
    long max = limitsOf(ledger).getOrDefault(set.epoch(), NONE).max;
    cluster.recordCase(
        CoverageCase.SET_WAS_FULL, set.members().size() == max && ledger.databases().size() > max);
    if (set.members().size() > max) {
      recordViolation(set + " has more members than max-in-sync, which is " + max);
    }
  }

  public void onAcknowledged(
      SimDatabase primary, WriteLog writes, DataLedger ledger, SimulatedCluster cluster) {
    long min = limitsOf(ledger).getOrDefault(primary.primaryEpoch(), NONE).min;
    long copies = ledger.databases().stream().filter(each -> each.log().contains(writes)).count();
    cluster.recordCase(CoverageCase.WAITED_FOR_COPIES, min > 1);
    if (copies < min) {
      recordViolation(
          "%s acknowledged %s with %d copies, but min-in-sync is %d"
              .formatted(primary, writes, copies, min));
    }
  }

  private Map<Long, Limits> limitsOf(DataLedger ledger) {
    return limits.computeIfAbsent(ledger.records().group(), group -> new HashMap<>());
  }
}
