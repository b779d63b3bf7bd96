package io.baton.agent.internal.protocol.stream;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.GroupMembership;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests batched callbacks, in which a listener receives all leases that start or end together in
 * one call.
 */
final class BatchedCallbacksTest {
  private final CoreScript script = CoreScript.batched();

  @BeforeEach
  void joined() {
    script.joined();
    script.takeEffects();
  }

  @Test
  void leasesGrantedTogetherStartInOneCall() {
    script.receive(script.assignment(hold(0, 30), hold(1, 31), hold(2, 32)));

    assertThat(script.takeEffects()).contains("onActive 30, 31, 32");
    assertThat(script.isValid(script.lease(32))).isTrue();
    script.onActiveReturns(30, null);
    assertThat(script.lastReport().started())
        .containsExactly(new SlotEpoch(0, 30), new SlotEpoch(1, 31), new SlotEpoch(2, 32));
  }

  @Test
  void leasesGrantedDuringACallWaitForItToReturn() {
    script.receive(script.assignment(hold(0, 30)));
    script.takeEffects();
    script.receive(script.assignment(hold(0, 30), hold(1, 31), hold(2, 32)));
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onActive"));

    script.onActiveReturns(30, null);

    assertThat(script.takeEffects()).contains("onActive 31, 32");
  }

  @Test
  void leasesWithTheSameCauseEndInOneCall() {
    active(30, 31, 32);

    script.receive(
        script.assignment(
            stop(0, 30, Cause.SWITCHOVER),
            stop(1, 31, Cause.REVOKED),
            stop(2, 32, Cause.SWITCHOVER)));

    assertThat(script.takeEffects()).contains("onPassive 30, 32 SWITCHOVER");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped())
        .containsExactly(new SlotEpoch(0, 30), new SlotEpoch(2, 32));
    assertThat(script.takeEffects()).contains("onPassive 31 REVOKED");
  }

  @Test
  void aFailedCallForSeveralLeasesCountsAsOneFailure() {
    script.receive(script.assignment(hold(0, 30), hold(1, 31), hold(2, 32), hold(3, 33)));
    script.onActiveReturns(30, "no disk");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);

    script.receive(script.assignment());
    script.advance(1_000);

    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void aMemberThatFailsToStartOneSlotKeepsTheOthersAndStaysReady() {
    script.receive(script.assignment(hold(0, 30)));
    script.onActiveReturns(30, null);

    script.receive(script.assignment(hold(0, 30), hold(1, 31)));
    script.core.onCallbackReturned(
        script.now(), CoreScript.GROUP, 1, 31, CallbackType.ON_ACTIVE, "no disk");

    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.lease(30).phase()).isEqualTo(Phase.ACTIVE);
  }

  @Test
  void aFailedCallReleasesAllItsLeases() {
    script.receive(script.assignment(hold(0, 30), hold(1, 31)));
    script.takeEffects();

    script.onActiveReturns(30, "no disk");

    assertThat(script.takeEffects()).contains("onPassive 30, 31 PROMOTION_FAILED");
    script.onPassiveReturns(30);
    assertThat(script.lastReport().lapsed()).hasSize(2);
    assertThat(script.lastReport().stopped()).hasSize(2);
  }

  @Test
  void aCallInterruptedBecauseOfAnotherLeaseIsNotAFailure() {
    active(30, 31, 32);
    script.receive(script.assignment(hold(0, 30), hold(1, 31), hold(2, 32), hold(3, 33)));
    script.receive(
        script.assignment(stop(0, 30, Cause.SWITCHOVER), hold(1, 31), hold(2, 32), hold(3, 33)));
    script.advance(1_900);
    script.ackLatest();
    script.advance(script.demoteMillis - 1_900);
    assertThat(script.takeEffects()).contains("interrupt 30");

    script.core.onCallbackReturned(
        script.now(), CoreScript.GROUP, 3, 33, CallbackType.ON_ACTIVE, "interrupted");

    assertThat(script.lease(33).cause()).isEqualTo(Cause.RESIGNED);
    script.advance(GroupMembership.REPORT_DELAY / NanoTimes.MILLI);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
    script.ackLatest();
    script.receive(script.assignment());
    script.advance(1_000);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void aReportForManySlotsIsSplit() {
    int slots = 2_500;
    AssignedLease[] leases = new AssignedLease[slots];
    for (int slot = 0; slot < slots; slot++) {
      leases[slot] = hold(slot, 1_000 + slot);
    }
    script.revision = 10_000;
    script.receive(script.assignment(leases));
    int before = script.sent(OutboundMessage.Report.class).size();

    script.onActiveReturns(1_000, "x".repeat(2_000));
    script.onPassiveReturns(1_000);
    script.ackUntilAllSent();

    List<OutboundMessage.Report> reports = script.sent(OutboundMessage.Report.class);
    List<OutboundMessage.Report> parts = reports.subList(before, reports.size());
    assertThat(parts).allSatisfy(BatchedCallbacksTest::assertWithinLimits);
    assertThat(parts.stream().flatMap(p -> p.stopped().stream()).distinct()).hasSize(slots);
    assertThat(parts)
        .filteredOn(p -> !p.stopped().isEmpty())
        .allSatisfy(p ->
            assertThat(p.stopped())
                .extracting(SlotEpoch::epoch)
                .isEqualTo(p.lapsed().stream().map(OutboundMessage.Lapse::epoch).toList()));
  }

  private static void assertWithinLimits(OutboundMessage.Report part) {
    int chars = part.lapsed().stream().mapToInt(lapse -> lapse.detail().length()).sum();
    assertThat(part.lapsed()).hasSizeLessThanOrEqualTo(ReportSplitter.MAX_LEASES);
    assertThat(3 * chars).isLessThanOrEqualTo(ReportSplitter.MAX_BYTES);
  }

  @Test
  void aLeaseRevokedWhileStartingIsStoppedAfterwardsAndTheOthersStayActive() {
    script.receive(script.assignment(hold(0, 30), hold(1, 31)));
    script.receive(script.assignment(hold(0, 30), stop(1, 31, Cause.SWITCHOVER)));
    script.takeEffects();

    script.onActiveReturns(30, null);

    assertThat(script.lease(30).phase()).isEqualTo(Phase.ACTIVE);
    assertThat(script.takeEffects()).contains("onPassive 31 SWITCHOVER");
  }

  @Test
  void ignoresTheReturnOfACallThatIsNotRunning() {
    script.receive(script.assignment(hold(0, 30), hold(1, 31)));

    script.onActiveReturns(31, null);
    script.onPassiveReturns(30);

    assertThat(script.lease(30).phase()).isEqualTo(Phase.STARTING);
    assertThat(script.lease(31).phase()).isEqualTo(Phase.STARTING);
  }

  private void active(long... epochs) {
    script.receive(script.assignment(hold(0, epochs[0]), hold(1, epochs[1]), hold(2, epochs[2])));
    script.onActiveReturns(epochs[0], null);
    script.takeEffects();
  }
}
