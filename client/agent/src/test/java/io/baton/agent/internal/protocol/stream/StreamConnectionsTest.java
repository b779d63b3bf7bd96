package io.baton.agent.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the state of the connections affects a stream's address and timeout. */
final class StreamConnectionsTest {
  private final CoreScript script = new CoreScript();
  private final Set<String> connected = new HashSet<>(Set.of("n1:1", "n2:1", "n3:1"));
  private String leader = "";
  private int checks;

  private void join(long ttlMillis) {
    script.connections =
        new Connections() {
          @Override
          public boolean isConnected(String address) {
            return connected.contains(address);
          }

          @Override
          public boolean isRelayed() {
            return !script.address.equals(leader);
          }

          @Override
          public void check(long timeoutNanos) {
            checks++;
          }
        };
    script.ttlMillis = ttlMillis;
    leader = script.joined().address;
    script.activate(30);
    script.ackLatest();
  }

  private void welcome() {
    KnownLeader hint = new KnownLeader(1, leader, List.of());
    script.receive(
        new InboundMessage.Welcome("cluster", CoreScript.SESSION, 10, 5_000, hint, false));
    var assignments = List.of(script.assignment(CoreScript.hold(30)));
    script.receive(
        new InboundMessage.CompleteSet(
            CoreScript.SESSION, script.revision, assignments, List.of()));
  }

  @Test
  void aStreamOutlastsCommitsThatTakeLongerThanTheTtl() {
    join(1_000);
    script.advance(3_000);
    long stream = script.stream;
    script.advance(3_000);
    welcome();

    for (int i = 0; i < 30; i++) {
      long number = script.lastKeepAlive();
      script.advance(i % 5 == 0 ? 3_000 : 1_000);
      leader = script.address;
      script.ack(number);
    }

    assertThat(script.stream).isEqualTo(stream);
  }

  @Test
  void aLongStallCostsFewStreams() {
    join(5_000);
    script.advance(45_000);

    assertThat(script.stream).isLessThanOrEqualTo(5);
  }

  @Test
  void aLongTimeoutEndsWhenTheConnectionFails() {
    join(5_000);
    script.advance(10_000);
    String failed = script.address;
    connected.remove(failed);
    script.advance(500);

    assertThat(script.address).isNotEqualTo(failed);
  }

  @Test
  void testsTheConnectionsOnlyWhileAResponseIsOverdue() {
    join(5_000);
    script.advanceRenewing(10_000);
    assertThat(checks).isZero();

    script.advance(1_300);
    assertThat(checks).isOne();
  }

  @Test
  void returnsFromARelayWithoutClosingItsStream() {
    join(5_000);
    connected.remove(leader);
    script.advance(2_000);
    welcome();
    script.advanceRenewing(10_000);
    assertThat(script.address).isNotEqualTo(leader);
    script.takeEffects();

    connected.add(leader);
    script.ackLatest();

    assertThat(script.address).isEqualTo(leader);
    assertThat(script.takeEffects()).containsExactly("open stream 3, session 7", "send KeepAlive");
    assertThat(script.core.isConnected()).isTrue();
  }

  @Test
  void retriesASilentLeaderThatTheFollowersStillName() {
    join(5_000);
    connected.clear();
    script.advance(2_000);

    for (int i = 0; i < 2; i++) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.NotLeader(new KnownLeader(1, leader, List.of())));
      script.advance(100);
    }

    assertThat(script.address).isEqualTo(leader);
  }
}
