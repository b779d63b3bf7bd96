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
    script.demoteMillis = 600_000;
    script.joined().receive(script.assignment(hold(0, 30), hold(1, 31)));
    script.onActiveReturns(30, null);
    script.takeEffects();
  }

  private void slot1Stops() {
    script.core.onCallbackReturned(script.now(), GROUP, 1, 31, CallbackType.ON_PASSIVE, null);
  }

  @Test
  void aSecondRequestWaitsForItsTurnAndIsRenewed() {
    script.receive(script.assignment(requested(0, 30), hold(1, 31)));
    script.advanceRenewing(60_000);
    assertThat(script.isValid(script.lease(31))).isTrue();

    script.receive(script.assignment(requested(0, 30), requested(1, 31)));
    script.advanceRenewing(60_000);
    script.onPassiveReturns(30);
    slot1Stops();

    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("interrupt"));
    assertThat(script.lastReport().stopped()).hasSize(2);
    assertThat(script.lastReport().releases().forced()).isEmpty();
  }

  @Test
  void interruptingASharedOnPassiveForcesTheStopOfAllItsSlots() {
    script.receive(script.assignment(requested(0, 30), requested(1, 31)));

    script.receive(script.assignment(CoreScript.forced(30), requested(1, 31)));
    script.onPassiveReturns(30);

    assertThat(script.takeEffects()).anyMatch(line -> line.startsWith("interrupt"));
    assertThat(script.lastReport().releases().forced()).hasSize(2);
  }

  @Test
  void aSlotWithATaskInFlightDoesNotDelayOtherSlots() {
    script.tasks.add(30L);

    script.receive(script.assignment(requested(0, 30), requested(1, 31)));

    assertThat(script.takeEffects()).contains("onPassive 31 SWITCHOVER");
  }

  @Test
  void aGrantThatCannotStartMeanwhileIsReturnedWithoutAFailure() {
    script.receive(script.assignment(requested(0, 30), hold(1, 31), hold(2, 32)));

    script.advanceRenewing(script.promoteMillis + 2_000);

    assertThat(script.lastReport().lapsed())
        .extracting(Lapse::cause)
        .containsExactly(Cause.RESIGNED);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.core.status(GROUP).problem()).isEmpty();
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("interrupt"));
  }

  @Test
  void aRevokedSlotStopsFirstAndInACallOfItsOwn() {
    script.receive(script.assignment(requested(0, 30), stop(1, 31, Cause.SWITCHOVER)));

    assertThat(script.takeEffects()).contains("onPassive 31 SWITCHOVER");
  }

  @Test
  void theSlowCallIsInterruptedWhileARevokedSlotStillHasHalfOfItsTime() {
    script.receive(script.assignment(requested(0, 30), hold(1, 31)));
    script.receive(script.assignment(requested(0, 30), stop(1, 31, Cause.REVOKED)));

    script.advanceRenewing(8_900 / 2 - 1);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("interrupt"));
    script.advanceRenewing(1);
    assertThat(script.takeEffects()).containsOnlyOnce("interrupt 31");
    script.onPassiveReturns(30);
    slot1Stops();

    assertThat(script.lastReport().releases().forced())
        .extracting(ForcedStop::epoch)
        .containsExactly(30L);
  }
}
