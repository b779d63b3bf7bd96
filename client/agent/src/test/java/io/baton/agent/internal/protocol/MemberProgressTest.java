package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member's progress is sent with keepalives, and that unchanged progress is sent again
 * only if it may have been lost.
 */
final class MemberProgressTest {
  private static final MemberProgress HALF = new MemberProgress(50, 500);

  private final CoreScript script = new CoreScript().joined();

  @BeforeEach
  void sendInitialProgress() {
    script.core.setProgress(script.now(), CoreScript.GROUP, HALF);
    nextKeepAlive();
  }

  private void nextKeepAlive() {
    long last = script.lastKeepAlive();
    script.ackLatest();
    script.advance(2_000);
    assertThat(script.lastKeepAlive()).isGreaterThan(last);
  }

  @Test
  void progressIsSentWithTheNextKeepAlive() {
    assertThat(script.lastProgress()).isEqualTo(HALF);
  }

  @Test
  void unchangedProgressIsNotSentAgain() {
    nextKeepAlive();
    assertThat(script.lastProgress()).isNull();
    script.core.setProgress(script.now(), CoreScript.GROUP, new MemberProgress(51, -1));
    nextKeepAlive();
    assertThat(script.lastProgress()).isEqualTo(new MemberProgress(51, -1));
  }

  @Test
  void progressIsSentAgainOnANewStream() {
    nextKeepAlive();
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advance(200);
    script.welcome(CoreScript.SESSION, script.assignment());
    nextKeepAlive();
    assertThat(script.lastProgress()).isEqualTo(HALF);
  }
}
