package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.JOIN_REVISION;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.testing.Size;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that an agent's own messages never make its session expire (protocol rule 30). The leader
 * handles them in order, and needs several TTLs for all of them.
 */
final class BacklogTest {
  private static final int GROUPS = Size.of(700, 1_000);
  private static final long STEP_MILLIS = 100;

  private final Map<String, List<AssignedLease>> granted = new TreeMap<>();
  private CoreScript script;
  private int messagesPerStep;
  private int handled;
  private int budget;
  private long renewedAt;
  private long lastEpoch = 100;
  private int lockRequests;
  private boolean sessionClosed;

  @ParameterizedTest
  @CsvSource({"2000, 20", "10000, 3"})
  void closingHandsOverEveryRoleHoweverLongThatTakes(long ttlMillis, int rate) {
    activate(GROUPS, 1, ttlMillis, rate);

    script.core.close(script.now());
    returnFromCallbacks(Phase.STOPPING, CallbackType.ON_PASSIVE);
    runUntil(() -> script.lines.contains("closed"));

    assertThat(granted.values()).allMatch(List::isEmpty);
    assertThat(sessionClosed).isTrue();
  }

  @Test
  void theReportAboutManySlotsOfOneGroupIsPacedToo() {
    script = CoreScript.batched();
    join(1, 2_000, 60);
    grant(8_000);
    returnFromBatch(CallbackType.ON_ACTIVE);
    runUntilIdle();

    script.core.close(script.now());
    returnFromBatch(CallbackType.ON_PASSIVE);
    runUntil(() -> script.lines.contains("closed"));

    assertThat(granted.values()).allMatch(List::isEmpty);
  }

  @Test
  void leavingManyGroupsKeepsTheRoleInAnother() {
    activate(GROUPS, 1, 2_000, 20);
    LeaseLifecycle kept = script.core.leases().get(0);

    IntStream.range(1, GROUPS).forEach(i -> script.core.leave(script.now(), "g" + i, 0));
    returnFromCallbacks(Phase.STOPPING, CallbackType.ON_PASSIVE);
    runUntil(() -> granted.size() == 1);

    assertThat(script.isValid(kept)).isTrue();
  }

  @Test
  void lockRequestsInManyGroupsCostNoRole() {
    activate(50, 1, 2_000, 20);

    for (int i = 0; i < 1_000; i++) {
      LockClaim.Terms terms = new LockClaim.Terms("lock-" + i, 1, Long.MAX_VALUE, 0, true);
      script.core.claim(script.now(), "g" + i % 50, terms, () -> {});
    }
    runUntil(() -> lockRequests == 1_000);

    assertThat(script.core.leases()).hasSize(50).allMatch(script::isValid);
  }

  @Test
  void theProgressOfManyGroupsIsSplitBecauseTheLeaderRefusesLargeMessages() {
    activate(GROUPS, 1, 10_000, 200);

    granted
        .keySet()
        .forEach(g -> script.core.setProgress(script.now(), g, new MemberProgress(7, -1)));
    script.advance(2_000);

    List<OutboundMessage.KeepAlive> keepAlives = script.sent(OutboundMessage.KeepAlive.class);
    assertThat(keepAlives)
        .flatMap(keepAlive -> keepAlive.progress().keySet())
        .containsAll(granted.keySet());
    // With a long name and a replica's report, a group takes up to 400 of a message's 262,144
    // bytes.
    assertThat(keepAlives).allMatch(keepAlive -> keepAlive.progress().size() < 655);
  }

  @Test
  void aBacklogCausesNoMoreRenewalsThanAnIdleAgentMakes() {
    activate(GROUPS, 1, 10_000, 200);
    LeaseLifecycle lease = script.core.leases().get(0);
    Set<Long> deadlines = new HashSet<>();
    long start = script.millis();

    granted.keySet().forEach(g -> script.core.setReadiness(script.now(), g, Readiness.SYNCING, ""));
    runUntil(() -> {
      deadlines.add(script.now().nanos() + lease.remainingAt(script.now().nanos()));
      return handled == script.sent.size();
    });

    assertThat(script.millis() - start).as("the time for the backlog").isLessThan(2_000);
    assertThat(deadlines).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void aHandoverIsCompleteOnlyWhenItsReportsHaveBeenSent() {
    activate(GROUPS, 1, 10_000, 20);

    script.core.handOver(script.now(), NanoTimes.SECOND);
    returnFromCallbacks(Phase.STOPPING, CallbackType.ON_PASSIVE);
    runUntil(script.core::isHandedOver);

    assertThat(script.sent(OutboundMessage.Report.class))
        .filteredOn(report -> !report.stopped().isEmpty())
        .extracting(OutboundMessage.Report::group)
        .containsAll(granted.keySet());
  }

  @Test
  void aShutdownSurvivesAChangeOfTheLeader() {
    activate(GROUPS, 1, 10_000, 20);
    script.core.close(script.now());
    returnFromCallbacks(Phase.STOPPING, CallbackType.ON_PASSIVE);
    runUntil(() -> granted.values().stream().filter(List::isEmpty).count() > 100);

    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.advance(3_000);
    handled = script.sent.size();
    script.welcome(
        SESSION, granted.keySet().stream().map(this::assignment).toArray(Assignment[]::new));
    runUntil(() -> script.lines.contains("closed"));

    assertThat(granted.values()).allMatch(List::isEmpty);
  }

  @Test
  void aShutdownEndsIfTheLeaderStaysSilent() {
    activate(GROUPS, 1, 10_000, 20);
    script.core.close(script.now());
    returnFromCallbacks(Phase.STOPPING, CallbackType.ON_PASSIVE);
    runUntil(() -> granted.values().stream().filter(List::isEmpty).count() > 100);

    script.advance(10_000);

    assertThat(script.lines).contains("closed");
  }

  @Test
  void repeatedReportsAboutStuckWorkDoNotProlongTheCloseTimeoutForever() {
    activate(GROUPS, 1, 10_000, 20);

    script.core.close(script.now());
    runUntil(() -> script.lines.stream().anyMatch(line -> line.startsWith("close timed out")));

    assertThat(script.lines).doesNotContain("closed");
  }

  @Test
  void aFewMessagesAreSentAtOnceAndNeedNoAdditionalKeepAlive() {
    activate(10, 1, 10_000, 20);
    script.takeEffects();

    granted.keySet().forEach(g -> script.core.setReadiness(script.now(), g, Readiness.SYNCING, ""));

    assertThat(script.takeEffects()).hasSize(10).containsOnly("send Report");
  }

  // ------------------------------------------------------------------ the service

  private void activate(int groups, int slots, long ttlMillis, int rate) {
    script =
        CoreScript.of(IntStream.range(0, groups).mapToObj(i -> "g" + i).toArray(String[]::new));
    join(groups, ttlMillis, rate);
    grant(slots);
    returnFromCallbacks(Phase.STARTING, CallbackType.ON_ACTIVE);
    runUntilIdle();
    assertThat(script.core.leases()).hasSize(groups * slots).allMatch(script::isValid);
  }

  private void join(int groups, long ttlMillis, int rate) {
    script.ttlMillis = ttlMillis;
    messagesPerStep = rate;
    renewedAt = script.millis();
    script.core.start(script.now());
    script.welcome();
    script.receive(new InboundMessage.CompleteSet(SESSION, script.revision, List.of(), List.of()));
    runUntil(() -> granted.size() == groups);
    runUntilIdle();
  }

  private void returnFromCallbacks(Phase phase, CallbackType callback) {
    for (LeaseLifecycle lease : script.core.leases()) {
      if (lease.phase() == phase) {
        script.core.onCallbackReturned(
            script.now(), lease.group(), lease.slot(), lease.epoch(), callback, null);
      }
    }
  }

  private void returnFromBatch(CallbackType callback) {
    LeaseLifecycle first = script.core.leases().get(0);
    script.core.onCallbackReturned(script.now(), first.group(), 0, first.epoch(), callback, null);
  }

  // ------------------------------------------------------------------ the leader

  private void grant(int slots) {
    granted.forEach((group, leases) -> {
      IntStream.range(0, slots).forEach(slot -> leases.add(CoreScript.hold(slot, ++lastEpoch)));
      script.receive(assignment(group));
    });
  }

  private Assignment assignment(String group) {
    return script.assignment(
        group, ++script.revision, granted.get(group).toArray(AssignedLease[]::new));
  }

  private void runUntilIdle() {
    runUntil(() -> handled == script.sent.size());
  }

  private void runUntil(BooleanSupplier done) {
    long end = script.millis() + 300_000;
    while (!done.getAsBoolean()) {
      assertThat(script.millis()).as("the time").isLessThan(end);
      script.advance(STEP_MILLIS);
      assertThat(script.millis() - renewedAt)
          .as("the time since the last renewal")
          .isLessThan(script.ttlMillis);
      budget = Math.min(budget, 0) + messagesPerStep;
      while (budget > 0 && handled < script.sent.size() && !script.lines.contains("closed")) {
        handle(script.sent.get(handled++));
      }
      script.lines.removeIf(line -> !line.equals("closed") && !line.startsWith("close timed out"));
    }
  }

  private void handle(OutboundMessage message) {
    budget--;
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      renewedAt = script.millis();
      List<Coverage> covered = granted.keySet().stream().map(this::coverage).toList();
      script.receive(
          new InboundMessage.Ack(SESSION, script.revision, keepAlive.number(), covered, null));
    } else if (message instanceof OutboundMessage.Join join) {
      String group = join.member().group();
      granted.putIfAbsent(group, new ArrayList<>());
      script.receive(
          new InboundMessage.JoinAnswer(
              SESSION, script.revision, join.joinId(), group, coverage(group), null, null));
    } else if (message instanceof OutboundMessage.Report report && !report.stopped().isEmpty()) {
      budget -= report.stopped().size() / 4;
      int first = report.stopped().get(0).slot();
      int end = first + report.stopped().size();
      if (granted
          .getOrDefault(report.group(), new ArrayList<>())
          .removeIf(lease -> lease.slot() >= first && lease.slot() < end)) {
        script.receive(assignment(report.group()));
      }
    } else if (message instanceof OutboundMessage.Leave leave) {
      granted.remove(leave.group(), List.of());
    } else if (message instanceof OutboundMessage.Acquire) {
      lockRequests++;
    } else if (message instanceof OutboundMessage.CloseSession) {
      sessionClosed = granted.values().stream().allMatch(List::isEmpty);
      if (sessionClosed) {
        script.receive(new InboundMessage.SessionGone(SESSION, ++script.revision, "LEFT"));
      }
    }
  }

  private Coverage coverage(String group) {
    return new Coverage(group, JOIN_REVISION, script.ttlMillis, false);
  }
}
