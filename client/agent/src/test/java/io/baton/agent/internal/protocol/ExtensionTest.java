package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests protocol rules 21 and 28. A TTL of 10 s gives a deadline of 8.9 s, and a keepalive every 2
 * s.
 */
class ExtensionTest {
  private static final long MILLI = 1_000_000;

  private final CoreScript script = new CoreScript().joined();

  @BeforeEach
  void receiveATicket() {
    script.ticket = new Ticket(40, 1, 60_000);
    script.ackLatest();
  }

  @Test
  void aRequestGoesToDifferentCoordinatorsAndPrefersOpenConnections() {
    script.activate(30);
    script.connections =
        new Connections() {
          @Override
          public boolean isConnected(String address) {
            return !address.equals("n3:1");
          }
        };
    script.advance(3_000);
    assertThat(script.extendedAt).containsExactlyInAnyOrder("n1:1", "n2:1");

    script.advance(1_000);
    assertThat(script.extendedAt).as("after a retry").contains("n3:1");
  }

  @Test
  void aHolderAsksForNoExtensionWhileRenewalsAreOnTime() {
    script.activate(30);
    script.advanceRenewing(30_000);
    assertThat(script.extensions).isEmpty();
  }

  @Test
  void aStandbyAsksOnlyOnceAGrantWaitsForItsDeadline() {
    script.advance(3_500);
    assertThat(script.extensions).isEmpty();
    script.advanceWithoutTick(5_300);
    script.receive(script.assignment(CoreScript.hold(30)));
    assertThat(script.isValid(script.lease(30))).isFalse();
    confirm();
    assertThat(script.isValid(script.lease(30))).isTrue();
  }

  @Test
  void anExtensionCountsFromItsSendTimeWithTheAcknowledgedTtl() {
    LeaseLifecycle lease = script.activate(30);
    script.ttlMillis = 20_000;
    script.receive(script.assignment(CoreScript.hold(30)));
    script.advance(3_400);
    assertThat(script.extensions).hasSize(2);
    confirm();
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(8_500 * MILLI);
  }

  @Test
  void extensionsKeepALeaseUntilNearlyTheMaximumTtl() {
    LeaseLifecycle lease = script.activate(30);
    long acknowledged = script.millis();
    script.advance(3_000);
    while (script.isValid(lease) && script.millis() < 100_000) {
      confirm();
      script.advance(100);
    }
    assertThat(script.millis() - acknowledged).isEqualTo(60_000 - 600 - 1_000);
  }

  @Test
  void aTicketThatArrivesLateIsExtendedBeforeTheLimitOfTheEarlierOne() {
    GroupMembership membership = new GroupMembership("g", 1, 10_000, new LeaseDurations(0));
    membership.renew(0, 10_000, new Ticket(40, 1, 20_000), true);

    membership.extend(17_000 * MILLI, membership.extendable());
    membership.renew(8_000 * MILLI, 10_000, new Ticket(41, 1, 20_000), true);

    assertThat(membership.deadline()).isEqualTo(18_800 * MILLI);
    assertThat(membership.extensionDueAt()).isLessThan(17_000 * MILLI);
  }

  @Test
  void aLateConfirmationDoesNotReviveALease() {
    LeaseLifecycle lease = script.activate(30);
    script.advance(8_000);
    script.advanceWithoutTick(900);
    confirm();
    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void aRequestFromBeforeASuspensionDoesNotCount() {
    LeaseLifecycle lease = script.activate(30);
    script.advance(3_000);
    script.suspend(900);
    confirm();
    assertThat(lease.remainingAt(script.now().nanos())).isEqualTo(5_000 * MILLI);
  }

  @Test
  void aSuspensionOfUnknownLengthEndsTheTicket() {
    script.activate(30);
    script.advance(2_900);
    script.suspendUnmeasured();
    script.advance(500);
    assertThat(script.extensions).isEmpty();
  }

  @Test
  void anAgentThatLivesOnExtensionsReconnectsSlowlyUntilALeaderIsAnnounced() {
    script.activate(30);
    script.advance(3_000);
    long first = script.stream;
    for (int i = 0; i < 200; i++) {
      confirm();
      script.advance(100);
      script.core.onStreamClosed(
          script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    }
    assertThat(script.stream - first).isBetween(4L, 6L);

    long last = script.stream;
    script.core.onLeaderHint(script.now(), new KnownLeader(9, "n2:1", List.of()));
    assertThat(script.stream).isEqualTo(last + 1);
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advance(1_000);
    assertThat(script.stream).isEqualTo(last + 1);
  }

  @Test
  void aLateConfirmationMakesRetriesLessFrequent() {
    script.activate(30);
    script.advance(4_500);
    script.core.onExtended(script.now(), 1);
    script.advance(3_000);
    assertThat(script.extensions).extracting(ExtensionRequest::number).containsOnly(1L, 2L, 3L);
  }

  @Test
  void aHealthyHolderHasNoFailureToReport() {
    script.activate(30);
    assertThat(nextRequest().unreportedFailure()).isFalse();
  }

  @Test
  void poorHealthIsUnreportedUntilALaterKeepaliveIsAcknowledged() {
    script.activate(30);
    script.advance(2_000);
    script.core.setReadiness(script.now(), "g", Readiness.UNHEALTHY, "disk full");
    script.ackLatest();
    assertThat(nextRequest().unreportedFailure()).as("after an earlier keepalive").isTrue();

    script.ackLatest();
    assertThat(nextRequest().unreportedFailure()).isFalse();
  }

  @Test
  void aKeepaliveOnANewStreamDoesNotProveThatAnEarlierReportHasArrived() {
    script.activate(30);
    script.core.setReadiness(script.now(), "g", Readiness.UNHEALTHY, "disk full");
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advance(500);
    script.welcome(script.core.session(), script.assignment(CoreScript.hold(30)));
    script.ackLatest();
    assertThat(nextRequest().unreportedFailure()).isTrue();
  }

  @Test
  void aStopIsUnreportedUntilTheLeaseIsRevoked() {
    script.activate(30);
    script.receive(script.assignment(CoreScript.hold(30), CoreScript.hold(1, 31)));
    script.core.resign(script.now(), "g", 31, false, "");
    assertThat(nextRequest().unreportedFailure()).isTrue();

    script.receive(script.assignment(CoreScript.hold(30), CoreScript.stop(1, 31, Cause.REVOKED)));
    assertThat(nextRequest().unreportedFailure()).isFalse();
  }

  private ExtensionRequest nextRequest() {
    script.extensions.clear();
    script.advance(3_100);
    return script.extensions.get(0);
  }

  private void confirm() {
    script.core.onExtended(
        script.now(), script.extensions.get(script.extensions.size() - 1).number());
  }
}
