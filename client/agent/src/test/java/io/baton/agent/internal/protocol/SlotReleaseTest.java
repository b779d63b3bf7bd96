package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.requested;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.OutboundMessage.ForcedStop;
import io.baton.agent.internal.protocol.OutboundMessage.Lapse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the slow release of slot 0 affects the other slots of the same member. */
class SlotReleaseTest {
  private final CoreScript script = CoreScript.releasing(true);

  @BeforeEach
  void twoSlotsAreActive() {
    script.demote = 600_000;
    script.joined().receive(script.set(hold(0, 30), hold(1, 31)));
    script.onActiveReturns(30, null);
    script.news();
  }

  private void slot1Stops() {
    script.core.callbackReturned(script.now(), GROUP, 1, 31, CallbackType.ON_PASSIVE, null);
  }

  @Test
  void aSecondRequestWaitsForItsTurnAndIsRenewed() {
    script.receive(script.set(requested(0, 30), hold(1, 31)));
    script.passRenewed(60_000);
    assertThat(script.valid(script.tenure(31))).isTrue();

    script.receive(script.set(requested(0, 30), requested(1, 31)));
    script.passRenewed(60_000);
    script.onPassiveReturns(30);
    slot1Stops();

    assertThat(script.news()).noneMatch(line -> line.startsWith("interrupt"));
    assertThat(script.lastReport().stopped()).hasSize(2);
    assertThat(script.lastReport().forced()).isEmpty();
  }

  @Test
  void aSlotWithATaskInFlightHoldsUpNoOtherSlot() {
    script.tasks.add(30L);

    script.receive(script.set(requested(0, 30), requested(1, 31)));

    assertThat(script.news()).contains("onPassive 31 SWITCHOVER");
  }

  @Test
  void aGrantThatCannotStartMeanwhileIsReturnedWithoutAFailure() {
    script.receive(script.set(requested(0, 30), hold(1, 31), hold(2, 32)));

    script.passRenewed(script.promote + 2_000);

    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.RESIGNED);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.core.obstacle(GROUP)).isEqualTo(ReadinessBlocker.NONE);
    assertThat(script.news()).noneMatch(line -> line.startsWith("interrupt"));
  }

  @Test
  void aRevokedSlotStopsFirstAndInACallOfItsOwn() {
    script.receive(script.set(requested(0, 30), stop(1, 31, Cause.SWITCHOVER)));

    assertThat(script.news()).contains("onPassive 31 SWITCHOVER");
  }

  @Test
  void theSlowCallIsInterruptedWhileARevokedSlotStillHasHalfOfItsTime() {
    script.receive(script.set(requested(0, 30), hold(1, 31)));
    script.receive(script.set(requested(0, 30), stop(1, 31, Cause.REVOKED)));

    script.passRenewed(8_900 / 2 - 1);
    assertThat(script.news()).noneMatch(line -> line.startsWith("interrupt"));
    script.passRenewed(1);
    assertThat(script.news()).containsOnlyOnce("interrupt 31");
    script.onPassiveReturns(30);
    slot1Stops();

    assertThat(script.lastReport().forced()).extracting(ForcedStop::epoch).containsExactly(30L);
  }
}
