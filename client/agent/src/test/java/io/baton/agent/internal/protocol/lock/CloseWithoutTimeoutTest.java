package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.junit.jupiter.api.Test;

/**
 * Tests the shutdown protocol of {@code closeAsync}, with a TTL of 10 s and a demote deadline of 5
 * s.
 */
class CloseWithoutTimeoutTest {
  private static final long INTERRUPT_AFTER = 30_000;
  private static final long TEN_MINUTES = 600_000;

  private final CoreScript script = CoreScript.releasing(false);

  private void close() {
    script.core.closeWithoutTimeout(script.now(), INTERRUPT_AFTER * NanoTimes.MILLI);
    script.takeEffects();
  }

  @Test
  void aLeaseIsRenewedUntilItsInterruptedTaskReturns() {
    LeaseLifecycle lease = script.joined().activate(30);
    script.tasks.add(30L);
    close();

    script.advanceRenewing(INTERRUPT_AFTER - 1_001);
    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.takeEffects()).allMatch(line -> line.startsWith("send"));

    script.advanceRenewing(TEN_MINUTES);
    assertThat(script.takeEffects())
        .filteredOn(line -> !line.equals("send KeepAlive") && !line.equals("send Report"))
        .containsExactly("onPassive 30 CLOSING", "interrupt tasks 30");
    assertThat(lease.remainingToStopAt(script.now().nanos())).isPositive();
    assertThat(script.sent(OutboundMessage.Report.class))
        .allMatch(report -> report.lapsed().isEmpty() && report.stopped().isEmpty());

    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(new SlotEpoch(0, 30));
    assertThat(script.takeEffects()).contains("send CloseSession");
  }

  @Test
  void theOnPassiveAfterATaskThatEndsInItsGracePeriodIsNotInterrupted() {
    LeaseLifecycle lease = script.joined().activate(30);
    script.tasks.add(30L);
    close();
    script.advanceRenewing(INTERRUPT_AFTER - 1_000);
    assertThat(script.isValid(lease)).isFalse();

    script.tasks.clear();
    script.advanceRenewing(2_000);

    assertThat(script.takeEffects())
        .contains("onPassive 30 CLOSING")
        .doesNotContain("interrupt 30");
  }

  @Test
  void aLockIsRenewedUntilItIsReleasedEvenIfABlockingCloseFollows() {
    script.joined();
    LockClaim.Terms terms = new LockClaim.Terms("job", 1, Long.MAX_VALUE, 0, false);
    LockClaim lock = script.core.claim(script.now(), GROUP, terms, () -> {});
    script.receive(
        new InboundMessage.ClaimState(SESSION, GROUP, lock.number(), true, 500, null, null, null));
    close();
    script.core.close(script.now());

    script.advanceRenewing(TEN_MINUTES);
    assertThat(lock.isValidAt(script.now().nanos())).isTrue();
    assertThat(script.takeEffects()).containsOnly("send KeepAlive");

    script.core.release(script.now(), GROUP, lock);
    assertThat(script.takeEffects())
        .containsExactly("send Release", "send Leave", "send CloseSession");
    script.advance(2_000);
    assertThat(script.takeEffects()).contains("closed");
  }
}
