package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.JOIN_REVISION;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.testing.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that a renewal does not visit the groups in which nothing happens, and that those groups
 * behave as if it did. A keepalive is sent every 2 s, and a lease lasts for 8.9 s from then.
 */
final class SteadyGroupsTest {
  private static final long LEASE_MILLIS = 8_900;

  private final RenewedAgent agent = new RenewedAgent(4);
  private final CoreScript script = agent.script;

  @Test
  void aRenewalEvaluatesNoGroup() {
    script.evaluations = 0;

    IntStream.range(0, 10).forEach(_ -> agent.renew());

    assertThat(script.evaluations).isZero();
    assertThat(agent.remainingMillis()).containsExactly(LEASE_MILLIS, LEASE_MILLIS);
  }

  @Test
  void aRenewalAllocatesNoMoreFor50TimesTheGroups() {
    RenewedAgent large = new RenewedAgent(200);

    assertThat(Work.compare(large::renew, agent::renew).allocation()).isLessThan(1.5);
  }

  @Test
  void anExtensionEvaluatesNoGroup() {
    script.evaluations = 0;

    script.advance(3_000);
    script.core.onExtended(script.now(), script.extensions.getLast().number());

    assertThat(script.evaluations).isZero();
    assertThat(agent.remainingMillis()).containsExactly(LEASE_MILLIS, LEASE_MILLIS);
  }

  @Test
  void aLateAcknowledgementRevivesNoLease() {
    agent.renew();
    script.advance(2_000);
    script.takeEffects();

    script.advanceWithoutTick(LEASE_MILLIS - 2_000);
    agent.acknowledge();

    assertThat(agent.remainingMillis()).containsOnly(0L);
    assertThat(script.takeEffects()).contains("onPassive 100 DEADLINE", "onPassive 102 DEADLINE");
  }

  @Test
  void aLeaseThatIsNoLongerCoveredEndsAtItsOwnDeadline() {
    agent.renew();
    agent.cover("g0", null);
    IntStream.range(0, 4).forEach(_ -> agent.renew());
    script.takeEffects();

    script.advance(LEASE_MILLIS - 8_001);
    assertThat(agent.remainingMillis()).containsExactly(1L, 8_001L);
    script.advance(1);

    assertThat(script.takeEffects()).contains("onPassive 100 DEADLINE");
  }

  @Test
  void aChangeOfOneGroupsCoverageReachesOnlyThatGroup() {
    agent.cover("g0", new Coverage("g0", JOIN_REVISION, 20_000, true));
    script.evaluations = 0;

    agent.renew();

    assertThat(script.evaluations).isOne();
    assertThat(script.core.isDrained("g0")).isTrue();
    assertThat(agent.remainingMillis()).containsExactly(2 * LEASE_MILLIS, LEASE_MILLIS);
  }

  @Test
  void aStandbyStartsItsLeaseWithTheLatestRenewal() {
    IntStream.range(0, 10).forEach(_ -> agent.renew());

    script.receive(script.assignment("g3", ++script.revision, CoreScript.hold(103)));

    assertThat(script.lease(103).remainingAt(script.now().nanos()))
        .isEqualTo(LEASE_MILLIS * NanoTimes.MILLI);
  }

  @Test
  void progressGoesOutWithTheNextKeepalive() {
    MemberProgress progress = new MemberProgress(5, -1);
    script.advance(2_000);
    script.core.setProgress(script.now(), "g1", progress);
    agent.acknowledge();

    agent.renew();

    assertThat(script.sent(OutboundMessage.KeepAlive.class).getLast().progress())
        .containsEntry("g1", progress);
  }

  /** An agent that has the role in every other group. The lease of group N has epoch 100 + N. */
  private static final class RenewedAgent {
    final CoreScript script;
    private List<Coverage> covered;

    RenewedAgent(int count) {
      List<String> groups = IntStream.range(0, count).mapToObj(i -> "g" + i).toList();
      script = CoreScript.of(groups.toArray(String[]::new));
      covered =
          List.copyOf(
              groups.stream()
                  .map(group -> new Coverage(group, JOIN_REVISION, script.ttlMillis, false))
                  .toList());
      script.core.start(script.now());
      script.welcome(
          SESSION,
          IntStream.range(0, count)
              .mapToObj(i ->
                  i % 2 == 0
                      ? script.assignment("g" + i, script.revision, CoreScript.hold(100 + i))
                      : script.assignment("g" + i, script.revision))
              .toArray(InboundMessage.Assignment[]::new));
      acknowledge();
      for (int i = 0; i < count; i += 2) {
        script.core.onCallbackReturned(
            script.now(), "g" + i, 0, 100 + i, CallbackType.ON_ACTIVE, null);
      }
      IntStream.range(0, 4).forEach(_ -> renew());
    }

    /** Waits for the next keepalive, and acknowledges it at once. */
    void renew() {
      script.advance(2_000);
      acknowledge();
    }

    void acknowledge() {
      long number = script.lastKeepAlive();
      script.receive(
          new InboundMessage.Ack(
              SESSION, script.revision, number, covered, new Ticket(number, 1, 60_000)));
    }

    /** Replaces a group's entry in the acknowledgements, or removes it if the new one is null. */
    void cover(String group, Coverage next) {
      List<Coverage> changed = new ArrayList<>(covered);
      changed.removeIf(each -> each.group().equals(group));
      if (next != null) {
        changed.add(next);
      }
      covered = List.copyOf(changed);
    }

    List<Long> remainingMillis() {
      return script.core.leases().stream()
          .map(lease -> lease.remainingAt(script.now().nanos()) / NanoTimes.MILLI)
          .toList();
    }
  }
}
