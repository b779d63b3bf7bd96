package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.ClaimState;
import io.baton.agent.internal.protocol.InboundMessage.Persisted;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the agent's side of locks that outlive their session (protocol rule 41). */
final class PersistentClaimsTest {
  private static final long HOUR = 3_600 * NanoTimes.SECOND;

  private final CoreScript script = new CoreScript().joined();
  private final LockClaim claim =
      script.core.claim(script.now(), GROUP, LockClaim.Terms.ofPersistent("x", HOUR, 0), () -> {});

  @Test
  void anOrphanedClaimIsInvalidButIsReleasedOnlyByTheService() {
    script.receive(held(0));

    completeSet();
    completeSet(orphaned(0));

    assertThat(claim.isValidAt(script.now().nanos())).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).isEmpty();
    script.core.release(script.now(), GROUP, claim);
    assertThat(script.sent(OutboundMessage.Release.class)).hasSize(1);
  }

  @Test
  void anOrphanedClaimWhoseGrantWasLostIsReleasedAtOnce() {
    completeSet(orphaned(0));

    assertThat(claim.wasHeld()).isFalse();
    assertThat(script.sent(OutboundMessage.Release.class)).hasSize(1);
  }

  @Test
  void anExtensionIsRepeatedUntilTheClusterConfirmsIt() {
    script.receive(held(0));
    script.receive(orphaned(0));

    assertThat(extend()).isTrue();
    completeSet(orphaned(0));
    assertThat(claim.awaitsExtension()).isTrue();
    script.receive(orphaned(1));
    completeSet(orphaned(1));

    assertThat(claim.awaitsExtension()).isFalse();
    var sent = new OutboundMessage.ExtendLock(GROUP, claim.number(), 1, 7_200_000, 0);
    assertThat(script.sent(OutboundMessage.ExtendLock.class)).containsExactly(sent, sent);
  }

  @Test
  void aClusterThatDoesNotKnowPersistenceGetsNoExtension() {
    script.receive(new ClaimState(SESSION, GROUP, claim.number(), true, 500, null, null, null));

    assertThat(extend()).isTrue();

    assertThat(claim.awaitsExtension()).isFalse();
    assertThat(script.sent(OutboundMessage.ExtendLock.class)).isEmpty();
  }

  private boolean extend() {
    return script.core.extend(script.now(), GROUP, claim, 2 * HOUR, 0);
  }

  private ClaimState held(long extension) {
    return new ClaimState(
        SESSION, GROUP, claim.number(), true, 500, null, null, new Persisted(extension, false));
  }

  private ClaimState orphaned(long extension) {
    return new ClaimState(
        SESSION, GROUP, claim.number(), true, 0, null, null, new Persisted(extension, true));
  }

  private void completeSet(ClaimState... claims) {
    script.receive(
        new InboundMessage.CompleteSet(
            SESSION, ++script.revision, List.of(script.assignment()), List.of(claims)));
  }
}
