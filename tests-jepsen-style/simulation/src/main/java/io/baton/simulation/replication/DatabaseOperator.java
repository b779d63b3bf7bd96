package io.baton.simulation.replication;

import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaTask;
import io.baton.coordinator.state.spec.Preference;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.ExpectedGrants;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Simulates an operator who accepts data loss. During the faults, the operator is sometimes
 * impatient. Afterwards, the operator acts only after a restore, or if wipes have destroyed every
 * copy that may be promoted, or if the manual leaves the choice to an operator, so that any other
 * group without a primary fails the run.
 *
 * <p>The operator also restarts, clones and forgets copies during the faults.
 */
final class DatabaseOperator {
  private static final long REVIEW_INTERVAL_NANOS = 5 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final DataLedger ledger;

  DatabaseOperator(SimulatedCluster cluster, DataLedger ledger) {
    this.cluster = cluster;
    this.ledger = ledger;
  }

  void begin() {
    cluster
        .scheduler()
        .after(
            REVIEW_INTERVAL_NANOS,
            () -> {
              review();
              begin();
            });
  }

  private void review() {
    if (ledger.records().succession().positionRequest() == 0) {
      maintain();
      return;
    }
    List<SimDatabase> copies =
        ledger.databases().stream().filter(each -> !each.dataId().isEmpty()).toList();
    boolean impatient = !cluster.isSettling() && cluster.random().nextInt(12) == 0;
    if (copies.isEmpty()) {
      ledger.databases().get(0).initialize();
    } else if (impatient
        || ledger.records().succession().unverified()
        || waitsForEmptyHolder()
        || (!ledger.isSynchronous() && ExpectedGrants.needsOperator(ledger.records()))
        || copies.stream().noneMatch(this::mayBePromoted)) {
      String to = copies.get(cluster.random().nextInt(copies.size())).member();
      String group = ledger.records().group();
      // If both overrides are needed, a failover with only one of them is rejected.
      boolean holderIsDead =
          cluster.isSettling() && cluster.administrator().waitsForDeadHolder(group);
      cluster
          .operator()
          .sendWithRetries(new OperatorCommand.Failover(group, 0, to, holderIsDead, true));
    }
  }

  private void maintain() {
    if (cluster.isSettling()) {
      return;
    }
    RandomGenerator random = cluster.random();
    String group = ledger.records().group();
    for (SimDatabase each : ledger.databases()) {
      if (random.nextInt(each.agent().process().alive() ? 40 : 3) == 0) {
        cluster.operator().sendWithRetries(new OperatorCommand.ForgetReplica(group, each.member()));
      } else if (random.nextInt(20) == 0) {
        ReplicaTask.Kind kind =
            random.nextBoolean() ? ReplicaTask.Kind.RESTART : ReplicaTask.Kind.RECLONE;
        cluster
            .operator()
            .sendWithRetries(new OperatorCommand.StartReplicaTask(group, each.member(), kind));
      }
    }
  }

  /**
   * Returns whether an asynchronous handover waits for a former holder that has no data at all. The
   * coordinators cannot tell that from a database that is slow to start.
   */
  private boolean waitsForEmptyHolder() {
    FinalPosition last = ledger.records().succession().finalPosition();
    return !ledger.isSynchronous()
        && last != null
        && last.isPlanned()
        && cluster.replication().database(last.lease().member()).dataId().isEmpty();
  }

  private boolean mayBePromoted(SimDatabase copy) {
    Lineage latest = ledger.records().lineages().latest();
    boolean isLatestPrimary =
        copy.member().equals(latest.primary()) && ledger.lineageOf(copy) == latest.epoch();
    // The setting max-lag counts from the last primary that is known to have served.
    if (latest.epoch() == 0
        || (isLatestPrimary && !latest.unstarted())
        || (!ledger.isSynchronous() && ledger.lineageOf(copy) != 0 && hasEveryWrite(copy))) {
      return true;
    }
    return ledger.isSynchronous()
        ? ledger.isInSync(copy)
        : ledger.lineageOf(copy) != 0 && ledger.spec().preference().maxLag() == Preference.ANY_LAG;
  }

  private boolean hasEveryWrite(SimDatabase copy) {
    Lineage serving = ledger.records().lineages().get(ledger.servingEpoch());
    return serving.exact()
        && !serving.unstarted()
        && ledger.lineageOf(copy) >= serving.epoch()
        && copy.log().contains(ledger.written())
        && ledger.databases().stream().allMatch(each -> each.log().length() <= copy.log().length());
  }
}
