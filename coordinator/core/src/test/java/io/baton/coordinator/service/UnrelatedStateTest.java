package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.testing.Tier;
import io.baton.testing.Work;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the leader's work for an operation does not grow with the number of other groups,
 * sessions, locks, jobs, delays and watches. {@code -Dunrelated=N} sets the smaller number of each.
 * The test also prints the ratio of the CPU times.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SLOW)
final class UnrelatedStateTest {
  private static final int SMALL = Integer.getInteger("unrelated", 20);

  private final Leader small = new Leader(SMALL);
  private final Leader large = new Leader(100 * SMALL);

  @ParameterizedTest
  @MethodSource("operations")
  void anOperationTakesNoMoreWorkBeside100TimesTheState(Consumer<Leader> operation, TestInfo test) {
    Work.Ratio ratio = Work.compare(() -> operation.accept(large), () -> operation.accept(small));
    System.out.println(test.getDisplayName() + ": " + ratio);
    assertThat(ratio.allocation()).isLessThanOrEqualTo(1.5);
  }

  static Stream<Named<Consumer<Leader>>> operations() {
    return Stream.of(
        Named.of("a renewal", Leader::renew),
        Named.of("a lock", Leader::lockAndUnlock),
        Named.of("a job run", Leader::runJob),
        Named.of("a handover, and its events for a watch", Leader::handOver),
        Named.of("a join", Leader::joinAndLeave));
  }

  /**
   * A leader with one group for the operations. Each unrelated group has a session of its own, a
   * held lock, a job, a pending delay and a watch, and the two busy agents are members of it too.
   */
  static final class Leader {
    private static final String GROUP = "busy";
    private static final long GATHER_MILLIS = GroupSetting.GATHER.defaultValue();
    private static final JobAttempt.Result SUCCEEDED =
        new JobAttempt.Result(JobAttempt.Status.SUCCEEDED, "", false);

    private final LargeCluster large = new LargeCluster(1);
    private final Cluster cluster = large.cluster;
    private final GroupViewReader watch = new GroupViewReader();
    private final ObedientAgent first;
    private final ObedientAgent second;
    private final ObedientAgent visitor;
    private final ObedientAgent renewer;

    Leader(int unrelated) {
      List<String> groups = IntStream.range(0, unrelated).mapToObj(i -> "g" + i).toList();
      for (String group : groups) {
        large.createGroup(group);
        ObedientAgent agent = large.agent(group, List.of(group));
        agent.send(acquire(agent, group, "lock"));
        runJob(agent, group);
        cluster.node().watchGroup(group, 0, "", new GroupViewReader());
      }
      large.createGroup(GROUP);
      first = large.agent("first", List.of(GROUP));
      second = large.agent("second", List.of(GROUP));
      renewer = large.agent("renewer", List.of(GROUP));
      visitor = large.agent("visitor", List.of());
      for (String group : groups) {
        first.join(group);
        second.join(group);
        large.settle();
      }
      large.run(GATHER_MILLIS + 500);
      groups.forEach(group -> cluster.accept(new OperatorCommand.Pause(group, 3_600_000)));
      cluster.node().watchGroup(GROUP, 0, "", watch);
    }

    private static FromAgent.Acquire acquire(ObedientAgent agent, String group, String name) {
      return new FromAgent.Acquire(
          group, agent.joinRevision(group), agent.nextNumber(), name, 1, 0, false, 0);
    }

    /** The read starts the round, for which a renewal alone would wait. */
    void renew() {
      renewer.keepAlive();
      cluster.leader().read();
      large.settle();
      assertThat(cluster.leader().log.lastProposed().renewals()).hasSize(1);
    }

    void lockAndUnlock() {
      FromAgent.Acquire lock = acquire(first, GROUP, "lock");
      first.send(lock);
      large.settle();
      assertThat(cluster.leader().state().locks().queue(GROUP, "lock")).hasSize(1);
      first.send(new FromAgent.Release(GROUP, lock.number(), 0));
      large.settle();
    }

    void runJob() {
      runJob(first, GROUP);
    }

    private void runJob(ObedientAgent agent, String group) {
      FromAgent.Acquire lock = acquire(agent, group, "job");
      long dueMillis = ++cluster.leader().wallMillis;
      agent.send(
          new FromAgent.RequestJob(
              lock, JobCommand.Action.CLAIM, dueMillis, 1, null, false, false));
      large.settle();
      assertThat(cluster.leader().state().locks().queue(group, "job")).hasSize(1);
      agent.send(
          new FromAgent.FinishJob(new FromAgent.Release(group, lock.number(), 0), SUCCEEDED));
      large.settle();
    }

    void handOver() {
      ObedientAgent next = first.activeEpochs().containsKey(GROUP) ? second : first;
      cluster.accept(new OperatorCommand.Switchover(GROUP, 0, "", next.id, 0));
      large.settle();
      assertThat(watch.latest().active(0).member()).isEqualTo(next.id);
    }

    void joinAndLeave() {
      visitor.join(GROUP);
      large.settle();
      assertThat(watch.latest().members()).containsKey(visitor.id);
      visitor.send(new FromAgent.Leave(GROUP, visitor.joinRevision(GROUP)));
      large.settle();
    }
  }
}
