package io.baton.simulation.invariant.replication;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.UnseenWrites;
import io.baton.simulation.replication.WriteLog;
import io.baton.simulation.tracking.ReplicaReports;
import io.baton.simulation.tracking.Vacancy;
import io.baton.testing.checks.KeepsWrites;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks that "the highest position wins, and preferences break ties": no copy is promoted while an
 * available one has reported more acknowledged writes, unless an operator has accepted the loss.
 * Also checks that an unhealthy member is not tried as a last resort, and that a failover loses no
 * more of the reported writes than {@code max-lag}.
 *
 * <p>A copy with more of the last primary's writes must also win against a longer one, if the
 * reports show that. See {@link UnseenWrites}.
 */
public final class BestCopyIsPromoted extends Invariant {
  private static final Comparator<Candidate> BY_POSITION =
      Comparator.comparingLong(Candidate::lineage).thenComparingLong(Candidate::position);

  public void onGranted(
      DataGrant grant, Vacancy vacancy, DataLedger ledger, SimulatedCluster cluster) {
    for (SimDatabase other : vacancy.rivals(grant, ledger)) {
      checkRival(grant, other, vacancy, ledger, cluster);
    }
    checkLag(grant, ledger);
    checkExplanation(grant, cluster);
  }

  private void checkRival(
      DataGrant grant,
      SimDatabase other,
      Vacancy vacancy,
      DataLedger ledger,
      SimulatedCluster cluster) {
    ReplicaReports reports = cluster.observer().replicaReports();
    ReplicaReport report = reports.before(grant.event(), other.member());
    if (!vacancy.isFresh(report)
        || !report.dataId().equals(other.dataId())
        || !reports.latest(grant.event().group(), other.member()).hasData()) {
      return;
    }
    WriteLog reported = other.log().prefix(report.offset());
    Optional<String> stale =
        KeepsWrites.checkRival(
            grant.copyAgainst(ledger.served()),
            new KeepsWrites.Copy(other.member(), reported.countLacking(ledger.served())));
    cluster.recordCase(
        CoverageCase.COPIES_COMPARED,
        !other.log().contains(grant.holder().log().commonPrefix(ledger.served())));
    boolean hasMore =
        ledger.countAcknowledged(reported) > ledger.countAcknowledged(grant.holder().log());
    boolean undecidable = ledger.unseen().hidesDifference(grant, other);
    if (stale.isPresent() && undecidable && !hasMore) {
      cluster.recordCase(CoverageCase.UNSEEN_WRITES_LOST);
    } else {
      recordIfPresent(stale);
    }
  }

  private void checkLag(DataGrant grant, DataLedger ledger) {
    long maxLag =
        Math.max(
            ledger.spec().preference().maxLag(), grant.group().info().spec().preference().maxLag());
    // The manual lets the highest offset win if no copy has a lineage.
    boolean isKnownCopy = grant.chosen().lineage() != 0;
    if (isKnownCopy && !isLagUnknown(ledger)) {
      recordIfPresent(KeepsWrites.checkLoss(grant.copyAgainst(ledger.reported()), maxLag));
    }
  }

  /** The last primary's first report cannot show that it wrote, unless it had detached. */
  private static boolean isLagUnknown(DataLedger ledger) {
    Lineage last = ledger.records().lineages().get(ledger.servingEpoch());
    return !last.exact()
        && last.unstarted()
        && last.highestOffset() <= last.startOffset().orElse(0);
  }

  /** Checks what {@code baton explain} says about the grant. No rule excuses anything. */
  private void checkExplanation(DataGrant grant, SimulatedCluster cluster) {
    Candidate chosen = grant.chosen();
    if (chosen.rule() == FailoverRule.LEAST_BAD) {
      recordViolation(grant + " as a last resort");
    }
    if (chosen.rule() == FailoverRule.MOST_CAUGHT_UP) {
      List<Candidate> outranked =
          grant.event().candidates().stream()
              .filter(each ->
                  each.rule() == FailoverRule.BEHIND_OTHER_COPY
                      || (each.rule() == FailoverRule.NOT_FIRST
                          && BY_POSITION.compare(each, chosen) < 0))
              .toList();
      cluster.recordCase(
          CoverageCase.LINEAGE_DECIDED,
          outranked.stream().anyMatch(each -> each.position() > chosen.position()));
      if (outranked.isEmpty()) {
        recordViolation(grant + ", which outranks none of " + grant.event().candidates());
      }
    }
  }
}
