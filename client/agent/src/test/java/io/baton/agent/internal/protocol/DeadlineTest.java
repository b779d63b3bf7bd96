package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how long a lease is valid, with and without suspensions of the machine (protocol rules 11
 * and 12). With a TTL of 10 s, the deadline is 8.9 s after the last acknowledged message was sent.
 */
class DeadlineTest {
  private static final long VALID_MILLIS = 8_900;

  private final CoreScript script = new CoreScript().joined();

  @Test
  void theDeadlineCountsFromWhenTheJoinWasSent() {
    CoreScript slow = new CoreScript();
    slow.core.start(slow.now());
    slow.welcome();
    slow.advanceWithoutTick(700);
    slow.acceptJoin();
    LeaseLifecycle lease = slow.activate(30);
    assertThat(lease.remainingAt(slow.now().nanos())).isEqualTo((VALID_MILLIS - 700) * 1_000_000);
  }

  @Test
  void theDeadlineCountsFromWhenTheAcknowledgedKeepaliveWasSent() {
    LeaseLifecycle lease = script.activate(30);
    script.advance(2_000);
    long echoed = script.lastKeepAlive();
    long sentAt = script.millis();
    script.advance(2_000);
    assertThat(script.lastKeepAlive()).isGreaterThan(echoed);
    script.ack(echoed);
    assertThat(script.millis() * 1_000_000 + lease.remainingAt(script.now().nanos()))
        .isEqualTo((sentAt + VALID_MILLIS) * 1_000_000);
  }

  @Test
  void aLateAckOfAnOlderKeepaliveDoesNotShortenTheLease() {
    LeaseLifecycle lease = script.activate(30);
    long older = script.lastKeepAlive();
    script.advance(2_000);
    script.ackLatest();
    long remaining = lease.remainingAt(script.now().nanos());
    script.ack(older);
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(remaining);
    script.advanceWithoutTick(VALID_MILLIS - 1);
    script.core.tick(script.now());
    assertThat(script.isValid(lease)).isTrue();
  }

  @Test
  void theLeaseBecomesInvalidAndOnPassiveRunsAtTheDeadline() {
    LeaseLifecycle lease = script.activate(30);
    script.takeEffects();
    script.advanceWithoutTick(VALID_MILLIS - 1);
    assertThat(script.isValid(lease)).isTrue();
    script.advanceWithoutTick(1);
    assertThat(script.isValid(lease)).isFalse();
    script.core.tick(script.now());
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void anAckAfterTheDeadlineDoesNotReviveTheLease() {
    LeaseLifecycle lease = script.activate(30);
    script.advanceWithoutTick(VALID_MILLIS);
    script.ackLatest();
    assertThat(script.isValid(lease)).isFalse();
    assertThat(lease.cause()).isEqualTo(Cause.DEADLINE);
  }

  @Test
  void anAckRenewsTheLeaseByTheTtlThatItContains() {
    LeaseLifecycle lease = script.activate(30);
    script.advance(2_000);
    long sentAt = script.millis();
    script.ttlMillis = 20_000;
    script.ackLatest();
    assertThat(script.millis() * 1_000_000 + lease.remainingAt(script.now().nanos()))
        .isEqualTo((sentAt + 20_000 - 200 - 2_000) * 1_000_000);
  }

  @Test
  void aRaisedTtlSlowsTheKeepalivesOnlyOnceItIsAcknowledged() {
    CoreScript brief = new CoreScript();
    brief.ttlMillis = 1_000;
    brief.joined().activate(30);
    brief.ackLatest();
    long before = brief.lastKeepAlive();

    brief.ttlMillis = 10_000;
    brief.receive(brief.assignment(CoreScript.hold(30)));
    brief.advance(200);
    assertThat(brief.lastKeepAlive()).isEqualTo(before + 1);

    brief.ackLatest();
    brief.advance(1_900);
    assertThat(brief.lastKeepAlive()).isEqualTo(before + 1);
  }

  @Test
  void anAcknowledgementThatDoesNotCoverTheMembershipRenewsNothing() {
    LeaseLifecycle lease = script.activate(30);
    long remaining = lease.remainingAt(script.now().nanos());
    script.advance(2_000);
    script.receive(
        new InboundMessage.Ack(
            CoreScript.SESSION,
            script.revision,
            script.lastKeepAlive(),
            List.of(new InboundMessage.Coverage(CoreScript.GROUP, 19, 10_000, false)),
            null));
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(remaining - 2_000_000_000L);
  }

  @Test
  void keepaliveNumbersKeepIncreasingInANewSession() {
    script.advance(4_500);
    long last = script.lastKeepAlive();
    script.receive(new InboundMessage.SessionGone(CoreScript.SESSION, script.revision, "expired"));
    script.advance(200);
    script.welcome(8);
    assertThat(script.lastKeepAlive()).isGreaterThan(last);
  }

  @Test
  void theDefaultMarginIsAtLeast250Millis() {
    LeaseDurations durations = new LeaseDurations(0);
    assertThat(durations.deadline(0, 1_000)).isEqualTo(740_000_000L);
    assertThat(new LeaseDurations(50_000_000).deadline(0, 1_000)).isEqualTo(940_000_000L);
  }

  @Test
  void theKeepaliveIntervalIsAFifthOfTheTtlAndAtMostTwoSeconds() {
    CoreScript brief = new CoreScript();
    brief.ttlMillis = 1_000;
    brief.joined();
    int before = brief.sent(OutboundMessage.KeepAlive.class).size();
    brief.advance(200);
    assertThat(brief.sent(OutboundMessage.KeepAlive.class)).hasSize(before + 1);
    int slow = script.sent(OutboundMessage.KeepAlive.class).size();
    script.advance(1_999);
    assertThat(script.sent(OutboundMessage.KeepAlive.class)).hasSize(slow);
  }

  // ------------------------------------------------------------------ suspensions

  @Test
  void suspendedTimeCountsAgainstTheLease() {
    LeaseLifecycle lease = script.activate(30);
    script.suspend(VALID_MILLIS);
    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void aKeepaliveSentBeforeASuspensionDoesNotRenewTheLease() {
    LeaseLifecycle lease = script.activate(30);
    script.advance(2_000);
    long before = script.lastKeepAlive();
    long remaining = lease.remainingAt(script.now().nanos());
    script.suspend(1_000);
    script.ack(before);
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(remaining - 1_000_000_000L);
  }

  @Test
  void aKeepaliveIsSentImmediatelyAfterASuspensionAndRenewsTheLease() {
    LeaseLifecycle lease = script.activate(30);
    long before = script.lastKeepAlive();
    script.suspend(1_000);
    script.core.tick(script.now());
    assertThat(script.lastKeepAlive()).isEqualTo(before + 1);
    script.ackLatest();
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(VALID_MILLIS * 1_000_000);
  }

  @Test
  void aJoinSentBeforeASuspensionGrantsNoTime() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    fresh.welcome();
    fresh.suspend(100);
    fresh.acceptJoin();
    fresh.takeEffects();
    fresh.receive(fresh.assignment(hold(30)));
    assertThat(fresh.takeEffects()).doesNotContain("onActive 30");
    fresh.ackLatest();
    assertThat(fresh.takeEffects()).contains("onActive 30");
  }

  // ------------------------------------------------------------------ a suspension of unknown
  // length

  @Test
  void anUnmeasuredSuspensionInvalidatesTheLeaseUntilANewKeepaliveIsAcknowledged() {
    LeaseLifecycle lease = script.activate(30);
    long before = script.lastKeepAlive();
    script.takeEffects();
    script.suspendUnmeasured();
    script.core.tick(script.now());
    assertThat(script.isValid(lease)).isFalse();
    script.ack(before);
    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.lastKeepAlive()).isEqualTo(before + 1);

    script.ackLatest();

    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(VALID_MILLIS * 1_000_000);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onPassive"));
  }

  @Test
  void aLeaseThatIsNotReconfirmedWithinTheMarginEnds() {
    LeaseLifecycle lease = script.activate(30);
    script.takeEffects();
    script.suspendUnmeasured();
    script.core.tick(script.now());
    script.advance(999);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onPassive"));
    script.advance(1);
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
    assertThat(lease.cause()).isEqualTo(Cause.DEADLINE);
  }

  @Test
  void anUnmeasuredSuspensionNeverExtendsTheLease() {
    script.activate(30);
    script.advanceWithoutTick(VALID_MILLIS - 100);
    script.takeEffects();
    script.suspendUnmeasured();
    script.core.tick(script.now());
    script.advance(100);
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }
}
