package io.baton.simulation.replication;

import io.baton.coordinator.state.model.Lineage;
import io.baton.coordinator.state.model.LineageHistory;
import io.baton.coordinator.state.model.ReplicaRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the copies of one group for which no report can tell which primary's writes they have. An
 * offset does not say that, so a copy at 490 can have the last writes of the old primary or the
 * first of the new one. That is undecidable only if the copy:
 *
 * <ul>
 *   <li>followed a primary, or received writes after its own grant, and could not detach first,
 *   <li>received a later primary's writes by reconnecting to its old source,
 *   <li>was rewound, and lost its agent before the next report, or
 *   <li>has a record that was restored from a backup of the coordinators.
 * </ul>
 *
 * <p>It lasts until the copy is recorded in the lineage that it follows. If such a copy is
 * promoted, the point at which its lineage begins is uncertain as well.
 */
public final class UnseenWrites {
  private final Set<String> members = new HashSet<>();
  private final Set<String> reconnected = new HashSet<>();
  private final TreeSet<Long> uncertainEpochs = new TreeSet<>();
  private String grantee = "";
  private long grantedEpoch;

  /** Returns whether the reports cannot show that a rival has more than the chosen copy. */
  public boolean hidesDifference(DataGrant grant, SimDatabase rival) {
    LineageHistory lineages = grant.records().lineages();
    ReplicaRecord record = grant.records().replica(rival.member());
    return isUncertain(grant)
        || isUncertain(rival, record.lineage(), record.offset(), lineages)
        || hasUncertainEpochAfter(Math.min(record.lineage(), grant.chosen().lineage()));
  }

  /** Returns whether the reports cannot show how much of the served log the chosen copy has. */
  public boolean hidesLoss(DataGrant grant, long servingEpoch) {
    return isUncertain(grant)
        || hasUncertainEpochAfter(Math.min(grant.chosen().lineage() - 1, servingEpoch));
  }

  private boolean hasUncertainEpochAfter(long lineage) {
    return uncertainEpochs.higher(lineage) != null;
  }

  private boolean isUncertain(DataGrant grant) {
    return isUncertain(
        grant.holder(),
        grant.chosen().lineage(),
        grant.chosen().position(),
        grant.records().lineages());
  }

  private boolean isUncertain(
      SimDatabase copy, long lineage, long offset, LineageHistory lineages) {
    long writer = copy.log().prefix(offset).lastEpoch();
    boolean misplaced = writer != lineage && offset > lineages.get(lineage).forkOffset();
    return misplaced
        && (members.contains(copy.member())
            || (reconnected.contains(copy.member()) && !isResumed(lineage, writer, lineages)));
  }

  /** If a primary was simply promoted again, only it can have written beyond its earlier log. */
  private static boolean isResumed(long lineage, long writer, LineageHistory lineages) {
    List<Lineage> all = lineages.all();
    Lineage latest = lineages.latest();
    return latest.epoch() == writer
        && latest.exact()
        && latest.parent() == lineage
        && all.size() > 1
        && all.get(all.size() - 2).epoch() == lineage
        && lineages.get(lineage).primary().equals(latest.primary());
  }

  /** Records that a copy may change in a way that its reports cannot explain. */
  void add(SimDatabase copy) {
    members.add(copy.member());
  }

  /** Records a grant. Call this after all queries about it. */
  void onGranted(DataGrant grant) {
    grantee = grant.holder().member();
    grantedEpoch = grant.event().epoch();
    boolean beganAtGrant = grant.records().lineages().latest().epoch() == grantedEpoch;
    if (isUncertain(grant)
        || (beganAtGrant && grant.holder().log().length() != grant.chosen().position())) {
      uncertainEpochs.add(grantedEpoch);
    }
  }

  void onReceived(SimDatabase copy, DataLedger ledger) {
    if (copy.log().lastEpoch() > copy.sourceEpoch()) {
      reconnected.add(copy.member());
    }
    Lineage own = ledger.records().lineages().get(ledger.lineageOf(copy));
    if (own.primary().equals(copy.member()) && own.epoch() > copy.sourceEpoch() && !own.exact()) {
      uncertainEpochs.add(own.epoch());
      add(copy);
    } else if (copy.member().equals(grantee)
        && copy.sourceEpoch() < grantedEpoch
        && members.contains(grantee)) {
      uncertainEpochs.add(grantedEpoch);
    }
  }

  void onCommitted(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      if (ledger.records().succession().unverified()) {
        add(each);
      } else if (ledger.lineageOf(each) == each.sourceEpoch()
          && each.log().lastEpoch() <= each.sourceEpoch()) {
        members.remove(each.member());
        reconnected.remove(each.member());
      }
    }
  }
}
