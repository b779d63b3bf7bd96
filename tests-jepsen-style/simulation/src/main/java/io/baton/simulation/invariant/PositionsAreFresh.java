package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.simulation.replication.DataGrant;
import io.baton.simulation.replication.DataLedger;
import io.baton.simulation.replication.SimDatabase;
import io.baton.simulation.replication.WriteLog;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a member is chosen on a position that covers what it really had when the previous
 * lease ended, and that a member with more data gets {@code position-wait} to report it.
 */
public final class PositionsAreFresh extends Invariant {
  private record Copy(String dataId, long rewoundFor, WriteLog log) {}

  private final Map<String, Copy> atLeaseEnd = new HashMap<>();

  public void onLeaseEnded(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      atLeaseEnd.put(each.member(), new Copy(each.dataId(), each.rewoundFor(), each.log()));
    }
  }

  public void onGranted(DataGrant grant, DataLedger ledger) {
    SimDatabase holder = grant.holder();
    Copy before = atLeaseEnd.get(holder.member());
    if (before == null) {
      return;
    }
    Candidate chosen = grant.chosen();
    if (before.dataId.equals(holder.dataId())
        && before.rewoundFor == holder.rewoundFor()
        && chosen.position() < before.log.length()) {
      recordViolation(
          grant
              + " at position "
              + chosen.position()
              + ", but it had "
              + before.log
              + " when the previous lease ended");
    }
    boolean compared =
        chosen.rule() != FailoverRule.TARGET && chosen.rule() != FailoverRule.FORMER_HOLDER;
    if (compared
        && grant.isBefore(GroupSetting.POSITION_WAIT)
        && ledger.spec().equals(grant.group().info().spec())) {
      checkOthersWereAwaited(grant, ledger);
    }
  }

  private void checkOthersWereAwaited(DataGrant grant, DataLedger ledger) {
    for (Candidate other : grant.event().candidates()) {
      Copy copy = atLeaseEnd.get(other.member());
      if (other.rule() == FailoverRule.STALE_POSITION
          && copy != null
          && !grant.holder().log().contains(copy.log.commonPrefix(ledger.acknowledged()))) {
        recordViolation(
            grant + " without waiting for " + other.member() + ", which had " + copy.log);
      }
    }
  }
}
