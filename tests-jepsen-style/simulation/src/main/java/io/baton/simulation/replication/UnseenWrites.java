package io.baton.simulation.replication;

import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.LineageHistory;
import io.baton.coordinator.state.replica.ReplicaRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the copies of one group whose reports do not show which primary's writes they have. An
 * offset does not say that, so a copy at 490 can have the last writes of the old primary or the
 * first of the new one. That can be open only if the copy:
 *
 * <ul>
 *   <li>has changed since a later primary was chosen, and has not confirmed that source, or
 *   <li>continues a primary that was promoted in that state, or without having detached.
 * </ul>
 */
public final class UnseenWrites {
  private final Map<String, Long> offsets = new HashMap<>();
  private final Set<String> changed = new HashSet<>();
  private final TreeSet<Long> uncertainEpochs = new TreeSet<>();
  private long latestLineage;

  /** Returns whether the reports leave open how much of a rival's log the chosen copy has. */
  public boolean hidesDifference(DataGrant grant, SimDatabase rival) {
    ReplicaRecord record = grant.records().replica(rival.member());
    return hasChanged(rival, record.lineage(), record.offset())
        || hidesLoss(grant, record.lineage());
  }

  /** Returns whether the reports leave open how much of a lineage the chosen copy has. */
  public boolean hidesLoss(DataGrant grant, long epoch) {
    long ancestor = commonAncestor(grant.chosen().lineage(), epoch, grant.records().lineages());
    return hasChanged(grant) || uncertainEpochs.higher(ancestor) != null;
  }

  private static long commonAncestor(long one, long other, LineageHistory lineages) {
    return one == other
        ? one
        : commonAncestor(
            Math.min(one, other), lineages.get(Math.max(one, other)).parent(), lineages);
  }

  private boolean hasChanged(DataGrant grant) {
    return hasChanged(grant.holder(), grant.chosen().lineage(), grant.chosen().position());
  }

  private boolean hasChanged(SimDatabase copy, long lineage, long offset) {
    return lineage < latestLineage
        && (changed.contains(copy.member()) || offset != offsets.getOrDefault(copy.member(), 0L));
  }

  /** Records a grant. Call this after all queries about it. */
  void onGranted(DataGrant grant) {
    if (hasChanged(grant)) {
      uncertainEpochs.add(grant.event().epoch());
    }
  }

  void onCommitted(DataLedger ledger) {
    LineageHistory lineages = ledger.records().lineages();
    Lineage latest = lineages.latest();
    for (SimDatabase each : ledger.databases()) {
      ReplicaRecord record = ledger.records().replica(each.member());
      boolean begins = latest.epoch() > latestLineage && latest.primary().equals(each.member());
      if (begins && (!latest.exact() || hasChanged(each, latest.parent(), latest.forkOffset()))) {
        uncertainEpochs.add(latest.epoch());
      }
      if (hasChanged(each, record.lineage(), record.offset())
          && !isUntouchedPrimary(each, record, lineages)) {
        changed.add(each.member());
      } else {
        changed.remove(each.member());
      }
      offsets.put(each.member(), record.offset());
    }
    latestLineage = latest.epoch();
  }

  /** A former primary often returns with more than it had reported. */
  private boolean isUntouchedPrimary(
      SimDatabase copy, ReplicaRecord record, LineageHistory lineages) {
    return lineages.get(record.lineage()).primary().equals(copy.member())
        && copy.sourceEpoch() == record.lineage()
        && record.lastReport().reportedDetails() != null
        && record.lastReport().details().nextSourceEpoch() <= record.lineage()
        && !changed.contains(copy.member());
  }
}
