package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Attempt;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import org.junit.jupiter.api.Test;

/** Tests how an agent starts slots that have failed before. */
final class SlotRetriesTest {
  private final CoreScript script = CoreScript.batched().joined();

  private static AssignedLease retry(int slot, long epoch) {
    return new AssignedLease(slot, epoch, null, null, Attempt.LATER_RETRY, null);
  }

  private static AssignedLease firstRetry(int slot, long epoch) {
    return new AssignedLease(slot, epoch, null, null, Attempt.FIRST_RETRY, null);
  }

  @Test
  void firstRetriesShareACallWithNoOtherSlot() {
    script.receive(
        script.assignment(hold(0, 13), firstRetry(1, 11), firstRetry(2, 12), retry(3, 10)));

    assertThat(script.lease(11).phase()).isEqualTo(Phase.WAITING);
    script.onActiveReturns(13, null);
    assertThat(script.lease(10).phase()).isEqualTo(Phase.WAITING);
    assertThat(script.lease(11).phase()).isEqualTo(Phase.STARTING);
    assertThat(script.lease(12).phase()).isEqualTo(Phase.STARTING);
  }

  @Test
  void healthySlotsStartFirstAndEachLaterRetryStartsAlone() {
    script.receive(script.assignment(hold(0, 12), retry(1, 10), retry(2, 11), hold(3, 13)));

    assertThat(script.lease(10).phase()).isEqualTo(Phase.WAITING);
    assertThat(script.lease(12).phase()).isEqualTo(Phase.STARTING);
    assertThat(script.lease(13).phase()).isEqualTo(Phase.STARTING);
    script.onActiveReturns(12, null);
    assertThat(script.lease(10).phase()).isEqualTo(Phase.STARTING);
    assertThat(script.lease(11).phase()).isEqualTo(Phase.WAITING);
  }

  @Test
  void aRetryThatHangsIsInterruptedOnlyOnceItDelaysAHealthySlot() {
    script.receive(script.assignment(retry(0, 10)));
    script.advanceRenewing(4_000);
    assertThat(script.lease(10).phase()).isEqualTo(Phase.STARTING);

    script.receive(script.assignment(retry(0, 10), hold(1, 11)));
    script.advanceRenewing(3_100);

    assertThat(script.lease(10).phase()).isEqualTo(Phase.STOPPING);
    assertThat(script.takeEffects()).anyMatch(effect -> effect.startsWith("interrupt"));
  }
}
