package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the agent considers a lock to be held, including with late and reordered messages. */
final class LockClaimsTest {
  private static final long EPOCH = 500;

  private final CoreScript script = new CoreScript().joined();

  @BeforeEach
  void theCoordinatorKnowsLocks() {
    completeSet();
  }

  private void completeSet(InboundMessage.ClaimState... claims) {
    script.receive(
        new InboundMessage.CompleteSet(
            SESSION, ++script.revision, List.of(script.set()), List.of(claims)));
  }

  private LockClaim ask(long atMostNanos) {
    return script.core.claim(
        script.now(), GROUP, new LockClaim.Terms("Job", 1, atMostNanos, 0, true), () -> {});
  }

  private static InboundMessage.ClaimState granted(long number) {
    return new InboundMessage.ClaimState(SESSION, GROUP, number, true, EPOCH, null);
  }

  private LockClaim held(long atMostNanos) {
    LockClaim claim = ask(atMostNanos);
    script.receive(granted(claim.number()));
    assertThat(valid(claim)).isTrue();
    return claim;
  }

  private boolean valid(LockClaim claim) {
    return claim.isValidAt(script.now().nanos());
  }

  @Test
  void aLockEndsWithItsMembershipsDeadlineThoughNobodyWakesTheCore() {
    LockClaim claim = held(Long.MAX_VALUE);

    script.sleepThrough(8_899);
    assertThat(valid(claim)).isTrue();
    script.sleepThrough(1);
    assertThat(valid(claim)).isFalse();
  }

  @Test
  void aLateAcknowledgementRevivesNothing() {
    LockClaim claim = held(Long.MAX_VALUE);
    script.pass(2_000);

    script.sleepThrough(7_000);
    script.ackLatest();

    assertThat(valid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).isEmpty();
  }

  @Test
  void aGrantThatComesAfterTheDeadlineIsNotHeld() {
    LockClaim claim = ask(Long.MAX_VALUE);

    script.sleepThrough(9_000);
    script.receive(granted(claim.number()));

    assertThat(claim.wasHeld()).isFalse();
  }

  @Test
  void itIsReleasedAfterItsLongestTime() {
    LockClaim claim = held(1_000 * NanoTimes.MILLI);

    script.pass(1_000);

    assertThat(valid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).hasSize(1);
  }

  @Test
  void whatACompleteSetLacksIsLostAndWhatIsUnknownIsReleased() {
    LockClaim claim = held(Long.MAX_VALUE);

    completeSet(granted(77));

    assertThat(valid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class))
        .containsExactly(new OutboundMessage.Release(GROUP, 77, 0));
  }

  @Test
  void aGrantThatCrossesItsReleaseIsNotHeld() {
    LockClaim claim = ask(Long.MAX_VALUE);

    script.core.release(script.now(), GROUP, claim);
    script.receive(granted(claim.number()));

    assertThat(claim.wasHeld()).isFalse();
  }

  @Test
  void claimsThatAreGivenUpBeforeTheirAnswersAreAllReleased() {
    List<LockClaim> claims = Stream.generate(() -> ask(Long.MAX_VALUE)).limit(48).toList();
    claims.forEach(claim -> script.core.release(script.now(), GROUP, claim));

    claims.forEach(claim -> script.receive(granted(claim.number())));

    assertThat(script.sent(OutboundMessage.Release.class)).hasSameSizeAs(claims);
  }
}
