package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the agent considers a lock to be held, including with late and reordered messages. */
final class LockClaimsTest {
  private static final long EPOCH = 500;

  private final CoreScript script = new CoreScript().joined();

  @BeforeEach
  void receiveAssignment() {
    completeSet();
  }

  private void completeSet(InboundMessage.ClaimState... claims) {
    script.receive(
        new InboundMessage.CompleteSet(
            SESSION, ++script.revision, List.of(script.assignment()), List.of(claims)));
  }

  private LockClaim requestLock(long atMostNanos) {
    return script.core.claim(
        script.now(), GROUP, new LockClaim.Terms("Job", 1, atMostNanos, 0, true), () -> {});
  }

  private static InboundMessage.ClaimState granted(long number) {
    return new InboundMessage.ClaimState(SESSION, GROUP, number, true, EPOCH, null, null, null);
  }

  private LockClaim acquire(long atMostNanos) {
    LockClaim claim = requestLock(atMostNanos);
    script.receive(granted(claim.number()));
    assertThat(isValid(claim)).isTrue();
    return claim;
  }

  private boolean isValid(LockClaim claim) {
    return claim.isValidAt(script.now().nanos());
  }

  @Test
  void aLockExpiresAtTheMembershipDeadlineWithoutATick() {
    LockClaim claim = acquire(Long.MAX_VALUE);

    script.advanceWithoutTick(8_899);
    assertThat(isValid(claim)).isTrue();
    script.advanceWithoutTick(1);
    assertThat(isValid(claim)).isFalse();
  }

  @Test
  void anExpiredLockAsksForNoExtensionThatWouldDelayItsSuccessor() {
    script.ticket = new Ticket(40, 1, 60_000);
    script.ackLatest();
    LockClaim claim = acquire(Long.MAX_VALUE);
    script.advance(9_000);
    assertThat(isValid(claim)).isFalse();
    assertThat(script.extensions).isNotEmpty();

    script.extensions.clear();
    script.advance(5_000);
    assertThat(script.extensions).isEmpty();
  }

  /** The coordinators reject a request that names a membership which has ended. */
  @Test
  void aRequestUnderALostLockIsNotSentForTheNextMembership() {
    LockClaim lock = acquire(Long.MAX_VALUE);
    script.receive(
        new InboundMessage.CompleteSet(SESSION, ++script.revision, List.of(), List.of()));
    script.joinRevision = ++script.revision;
    script.acceptJoin();
    completeSet();

    LockClaim.Terms terms = LockClaim.Terms.ofJob("Job", JobRequest.READ, Long.MAX_VALUE);
    script.core.claim(script.now(), GROUP, terms.under(lock), () -> {});
    script.core.claim(script.now(), GROUP, terms, () -> {});

    assertThat(script.sent(OutboundMessage.Acquire.class))
        .filteredOn(request -> request.job() != null)
        .extracting(OutboundMessage.Acquire::joinRevision)
        .containsExactly(CoreScript.JOIN_REVISION, script.joinRevision);
  }

  private SupervisedWork supervise(LockClaim claim, boolean halts) {
    SupervisedWork work = new SupervisedWork(claim, halts, () -> {}, () -> false);
    assertThat(script.core.supervise(script.now(), GROUP, work)).isTrue();
    return work;
  }

  /** Ticks the core only when it asks for that, as the watchdog does. */
  private void wakeUntil(long millis) {
    long end = script.now().nanos() + millis * NanoTimes.MILLI;
    while (script.now().nanos() < end) {
      long next = Math.min(end, script.core.nextWakeNanos());
      script.advance(Math.max(1, (next - script.now().nanos()) / NanoTimes.MILLI));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stuckWorkIsInterruptedAndOnRequestHaltedBeforeTheTtlHasPassed(boolean halts) {
    SupervisedWork work = supervise(acquire(Long.MAX_VALUE), halts);

    wakeUntil(8_950);
    assertThat(isValid(work.claim())).isFalse();
    assertThat(script.lines).doesNotContain("interrupt " + work);
    wakeUntil(1_000);

    assertThat(script.lines).containsOnlyOnce("interrupt " + work);
    assertThat(script.lines.contains("halt for " + work)).isEqualTo(halts);
  }

  @Test
  void workThatStopsByItselfIsNeitherInterruptedNorHalted() {
    SupervisedWork work = supervise(acquire(Long.MAX_VALUE), true);
    wakeUntil(8_950);

    script.core.endSupervision(script.now(), GROUP, work);
    wakeUntil(2_000);

    assertThat(script.lines).noneMatch(line -> line.contains(work.toString()));
  }

  @Test
  void workThatIgnoresItsMaximumTimeLosesItsLockAfterTheInterrupt() {
    SupervisedWork work = supervise(acquire(1_000 * NanoTimes.MILLI), false);

    wakeUntil(1_500);
    assertThat(script.lines).contains("interrupt " + work);
    assertThat(script.sent(OutboundMessage.Release.class)).isEmpty();
    wakeUntil(500);

    assertThat(script.sent(OutboundMessage.Release.class)).hasSize(1);
  }

  @Test
  void aLateAckDoesNotReviveALock() {
    LockClaim claim = acquire(Long.MAX_VALUE);
    script.advance(2_000);

    script.advanceWithoutTick(7_000);
    script.ackLatest();

    assertThat(isValid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).isEmpty();
  }

  @Test
  void aGrantThatComesAfterTheDeadlineIsNotHeld() {
    LockClaim claim = requestLock(Long.MAX_VALUE);

    script.advanceWithoutTick(9_000);
    script.receive(granted(claim.number()));

    assertThat(claim.wasHeld()).isFalse();
  }

  @Test
  void aLockIsReleasedAfterItsMaximumHoldTime() {
    LockClaim claim = acquire(1_000 * NanoTimes.MILLI);

    script.advance(1_000);

    assertThat(isValid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).hasSize(1);
  }

  @Test
  void aCompleteSetDropsUnlistedClaimsAndReleasesUnknownOnes() {
    LockClaim claim = acquire(Long.MAX_VALUE);

    completeSet(granted(77));

    assertThat(isValid(claim)).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class))
        .containsExactly(new OutboundMessage.Release(GROUP, 77, 0, null));
  }

  @Test
  void aReleaseThatIsRepeatedStaysAheadOfALaterRequest() {
    LockClaim first = acquire(Long.MAX_VALUE);
    script.core.release(script.now(), GROUP, first);
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    var _ = requestLock(Long.MAX_VALUE);
    script.advance(1_500);
    var _ = script.takeEffects();

    script.welcome(SESSION, script.assignment());

    assertThat(script.takeEffects()).containsSubsequence("send Release", "send Acquire");
  }

  @Test
  void aGrantThatArrivesAfterTheReleaseIsNotHeld() {
    LockClaim claim = requestLock(Long.MAX_VALUE);

    script.core.release(script.now(), GROUP, claim);
    script.receive(granted(claim.number()));

    assertThat(claim.wasHeld()).isFalse();
  }

  @Test
  void claimsAbandonedBeforeTheirResponsesAreAllReleased() {
    List<LockClaim> claims = Stream.generate(() -> requestLock(Long.MAX_VALUE)).limit(48).toList();
    claims.forEach(claim -> script.core.release(script.now(), GROUP, claim));

    claims.forEach(claim -> script.receive(granted(claim.number())));

    assertThat(script.sent(OutboundMessage.Release.class)).hasSameSizeAs(claims);
  }
}
