package io.baton.agent.internal.protocol.lock;

import static io.baton.agent.internal.protocol.CoreScript.JOIN_REVISION;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.testing.Tier;
import io.baton.testing.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that an input costs the same for any number of groups, and that no group is forgotten. */
final class ManyGroupsTest {
  @Test
  void becomingActiveAndClosingTakeAFewStepsPerGroup() {
    BusyAgent agent = new BusyAgent(1_000);
    CoreScript script = agent.script;
    assertThat(script.core.leases()).hasSize(1_000).allMatch(script::isValid);
    assertThat(script.evaluations).isLessThan(10_000);

    script.evaluations = 0;
    script.core.close(script.now());
    script
        .core
        .leases()
        .forEach(lease -> agent.returned(lease.group(), lease.epoch(), CallbackType.ON_PASSIVE));
    script.ackUntilAllSent();

    assertThat(script.sent(OutboundMessage.CloseSession.class)).hasSize(1);
    assertThat(script.evaluations).isLessThan(3_000);
  }

  @Test
  void closingWaitsForAsLongAsTheCoordinatorWorksThroughTheGroups() {
    BusyAgent agent = new BusyAgent(3);
    CoreScript script = agent.script;
    script.core.close(script.now());
    script
        .core
        .leases()
        .forEach(lease -> agent.returned(lease.group(), lease.epoch(), CallbackType.ON_PASSIVE));

    for (String group : List.of("g0", "g1")) {
      script.advance(1_500);
      agent.assign(group);
    }
    script.advance(1_999);
    assertThat(script.takeEffects()).doesNotContain("closed");
    script.advance(1);
    assertThat(script.takeEffects()).contains("closed");
  }

  @ParameterizedTest
  @MethodSource("operations")
  @Tag(Tier.SLOW)
  void anOperationTakesNoMoreWorkBeside100TimesTheGroupsAndLocks(
      Consumer<BusyAgent> operation, BusyAgent small, BusyAgent large, TestInfo test) {
    small.script.evaluations = 0;
    large.script.evaluations = 0;

    Work.Ratio ratio = Work.compare(() -> operation.accept(large), () -> operation.accept(small));

    System.out.println(test.getDisplayName() + ": " + ratio);
    assertThat(large.script.evaluations).isEqualTo(small.script.evaluations);
    assertThat(ratio.allocation()).isLessThanOrEqualTo(1.5);
  }

  /** The operations share the agents, which take far longer to set up than to measure. */
  static Stream<Arguments> operations() {
    var small = Named.of("100", new BusyAgent(100).withSupervisedLocks(100));
    var large = Named.of("10,000", new BusyAgent(10_000).withSupervisedLocks(10_000));
    return Stream.<Named<Consumer<BusyAgent>>>of(
            Named.of("a lock with supervised work, as for a job", BusyAgent::lockAndUnlock),
            Named.of("a handover", BusyAgent::handOverAndBack),
            Named.of("a change of the active members", BusyAgent::receiveView),
            Named.of("a tick", agent -> agent.script.core.tick(agent.script.now())))
        .map(operation -> Arguments.of(operation, small, large));
  }

  @Test
  void everyLeaseEndsAtItsDeadlineAlthoughNoInputNamesItsGroup() {
    CoreScript script = new BusyAgent(1_000).script;
    script.takeEffects();

    script.advance(8_899);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onPassive"));
    script.advance(1);
    assertThat(script.takeEffects())
        .filteredOn(line -> line.startsWith("onPassive"))
        .hasSize(1_000);
  }

  @Test
  void anOutageBeginsForEveryGroupWhenTheStreamBreaks() {
    CoreScript script = new BusyAgent(3).script;

    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advanceWithoutTick(7);

    assertThat(List.of("g0", "g1", "g2"))
        .allMatch(group -> script.core.outageNanos(script.now(), group) == 7 * NanoTimes.MILLI);
  }

  /** An agent that is active in all of its groups. The operations use the first group. */
  static final class BusyAgent {
    private static final String FIRST = "g0";

    final CoreScript script;
    private long lastEpoch = 100;
    private long firstEpoch;

    BusyAgent(int groups) {
      script =
          CoreScript.of(IntStream.range(0, groups).mapToObj(i -> "g" + i).toArray(String[]::new));
      script.core.start(script.now());
      script.welcome();
      script.receive(
          new InboundMessage.CompleteSet(SESSION, script.revision, List.of(), List.of()));
      script.ackUntilAllSent();
      List<OutboundMessage.Join> joins = new ArrayList<>(script.sent(OutboundMessage.Join.class));
      for (OutboundMessage.Join join : joins.subList(joins.size() - groups, joins.size())) {
        String group = join.member().group();
        Coverage joined = new Coverage(group, JOIN_REVISION, script.ttlMillis, false);
        script.receive(
            new InboundMessage.JoinAnswer(
                SESSION, script.revision, join.joinId(), group, joined, null, null));
        activate(group);
      }
    }

    private void activate(String group) {
      assign(group, CoreScript.hold(++lastEpoch));
      returned(group, lastEpoch, CallbackType.ON_ACTIVE);
      script.ackUntilAllSent();
      firstEpoch = group.equals(FIRST) ? lastEpoch : firstEpoch;
    }

    private void assign(String group, AssignedLease... leases) {
      script.receive(script.assignment(group, ++script.revision, leases));
    }

    private void returned(String group, long epoch, CallbackType callback) {
      script.core.onCallbackReturned(script.now(), group, 0, epoch, callback, null);
    }

    BusyAgent withSupervisedLocks(int count) {
      for (int i = 0; i < count; i++) {
        superviseUnder("held-" + i);
      }
      return this;
    }

    private SupervisedWork superviseUnder(String name) {
      LockClaim.Terms terms = new LockClaim.Terms(name, 1, Long.MAX_VALUE, 0, true);
      LockClaim claim = script.core.claim(script.now(), FIRST, terms, () -> {});
      respond(claim, true);
      SupervisedWork work = new SupervisedWork(claim, false, () -> {}, () -> false);
      assertThat(script.core.supervise(script.now(), FIRST, work)).isTrue();
      return work;
    }

    private void respond(LockClaim claim, boolean granted) {
      script.receive(
          new InboundMessage.ClaimState(
              SESSION,
              FIRST,
              claim.number(),
              granted,
              granted ? ++lastEpoch : 0,
              null,
              null,
              null));
      script.ackUntilAllSent();
    }

    void lockAndUnlock() {
      SupervisedWork work = superviseUnder("lock");
      script.core.endSupervision(script.now(), FIRST, work);
      script.core.release(script.now(), FIRST, work.claim());
      respond(work.claim(), false);
    }

    void handOverAndBack() {
      assign(FIRST, CoreScript.stop(firstEpoch));
      returned(FIRST, firstEpoch, CallbackType.ON_PASSIVE);
      assign(FIRST);
      activate(FIRST);
    }

    void receiveView() {
      script.receive(new InboundMessage.GroupView(SESSION, ++script.revision, FIRST, 1, List.of()));
    }
  }
}
