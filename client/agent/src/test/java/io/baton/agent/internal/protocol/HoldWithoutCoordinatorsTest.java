package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the hold-if-fenced policy, under which the active member keeps working while no coordinator
 * responds. With a TTL of 10 s, the deadline is 8.9 s after the last acknowledged message was sent.
 */
class HoldWithoutCoordinatorsTest {
  private static final long OUTAGE_MILLIS = 60_000;

  private final CoreScript script = new CoreScript();
  private LeaseLifecycle lease;

  @BeforeEach
  void active() {
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_FENCED;
    script.joined();
    lease = script.activate(30);
    script.takeEffects();
  }

  @Test
  void theLeaseIsHeldUnconfirmedPastItsDeadline() {
    script.advance(OUTAGE_MILLIS);

    assertThat(script.isValid(lease)).isFalse();
    assertThat(isHeld()).isTrue();
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onPassive"));
  }

  @Test
  void aLaterKeepaliveConfirmsTheLease() {
    script.advance(OUTAGE_MILLIS);
    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));
    assertThat(script.isValid(lease)).isFalse();

    script.ackLatest();

    assertThat(script.isValid(lease)).isTrue();
    script.advance(9_000);
    assertThat(script.isValid(lease)).isFalse();
    assertThat(isHeld()).isTrue();
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("on"));
  }

  @Test
  void theHoldEndsWhenTheClusterNoLongerListsTheLease() {
    script.advance(OUTAGE_MILLIS);

    script.welcome(CoreScript.SESSION);

    assertThat(isHeld()).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
  }

  @Test
  void aLeaseRevokedAfterItsDeadlineGetsTheFullDemoteTime() {
    script.advance(OUTAGE_MILLIS);
    script.welcome(CoreScript.SESSION, script.assignment(stop(30)));
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");

    script.advance(script.demoteMillis - 1);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("interrupt"));
    script.advance(OUTAGE_MILLIS);
    assertThat(script.takeEffects()).contains("interrupt 30", "emergency 30");
  }

  @Test
  void theHoldEndsWhenThePolicyChangesToStop() {
    script.advance(OUTAGE_MILLIS);
    script.lossPolicy = CoordinatorLossPolicy.STOP;

    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));
    script.advance(1);

    assertThat(isHeld()).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void noNewLeaseStartsPastTheDeadline() {
    script.advance(OUTAGE_MILLIS);
    script.welcome(CoreScript.SESSION, script.assignment(hold(30), CoreScript.hold(1, 31)));

    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onActive"));
    script.ackLatest();
    assertThat(script.takeEffects()).contains("onActive 31");
  }

  private boolean isHeld() {
    return lease.isHeldAt(script.now().nanos());
  }
}
