package io.baton.coordinator.service;

import static io.baton.coordinator.service.Cluster.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockClaimState.Phase;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests locks that outlive their session (protocol rule 41). The TTL is 5 s. */
final class PersistentLocksTest {
  private static final long AT_MOST = 20_000;
  private static final long SILENCE = 12_000;

  private final Cluster cluster = new Cluster(2);
  private final Agent waiter = cluster.member("waiter");
  private final Agent holder = start("holder", "holder-1", "directory");

  @BeforeEach
  void takeTheLock() {
    send(holder, new FromAgent.Acquire(GROUP, holder.joinRevision(), 1, "x", 1, 0, false, AT_MOST));
    send(waiter, new FromAgent.Acquire(GROUP, waiter.joinRevision(), 1, "x", 1, 0, true, 0));
  }

  @Test
  void anExpiredSessionKeepsItsLockUntilItsTimeHasElapsed() {
    orphan();

    assertMovesAfter(AT_MOST - SILENCE);
  }

  @Test
  void aNewLeaderNeitherShortensNorProlongsTheTime() {
    orphan();
    MemoryCoordinator next = cluster.servers.get(1);
    cluster.deliver();
    cluster.elect(next);
    waiter.connect(next);
    cluster.commit();

    assertMovesAfter(AT_MOST - SILENCE);
  }

  @Test
  void aRestartedLeaderWaitsAgain() {
    orphan();
    MemoryCoordinator next = cluster.servers.get(1);
    next.restart();
    cluster.elect(next);
    waiter.connect(next);
    cluster.commit();

    assertMovesAfter(AT_MOST);
  }

  @Test
  void theHolderLearnsOfItsLockInANewSessionAndReleasesIt() {
    orphan();
    reconnect(holder);
    assertThat(holder.stream.last(ToAgent.CompleteSet.class).claims())
        .extracting(state -> state.ref().number())
        .containsExactly(1L);

    send(holder, new FromAgent.Release(GROUP, 1, 0));

    assertThat(phases()).containsExactly(Phase.HELD);
  }

  @Test
  void aLateReleaseKeepsTheMinimumHoldTime() {
    orphan();
    reconnect(holder);

    send(holder, new FromAgent.Release(GROUP, 1, 3_000));

    assertThat(phases()).containsExactly(Phase.RESTING, Phase.WAITING);
    assertMovesAfter(3_000);
  }

  @Test
  void anotherAgentCanNeitherReleaseNorExtendIt() {
    orphan();
    Agent other = cluster.member("other");

    send(other, new FromAgent.ExtendLock(GROUP, 1, 1, 10 * AT_MOST, 0));
    send(other, new FromAgent.Release(GROUP, 1, 0));

    assertMovesAfter(AT_MOST - SILENCE);
  }

  @Test
  void anExtensionRestartsTheTimeOnceAndOvertakesAnEarlierEnd() {
    orphan();
    reconnect(holder);
    FromAgent extension = new FromAgent.ExtendLock(GROUP, 1, 1, AT_MOST, 0);

    send(holder, extension);
    cluster.run(1_000, waiter);
    send(holder, extension);

    assertThat(StateMachine.rejectionOf(state(), new LockCommand.ExpireOrphan(head().epoch(), 0)))
        .isNotNull();
    assertMovesAfter(AT_MOST - 1_000);
  }

  @Test
  void aCrashReportFreesItAlthoughNoSessionIsLeft() {
    orphan();

    cluster.accept(new AgentCommand.ReportCrash("holder"));

    assertThat(phases()).containsExactly(Phase.HELD);
  }

  @Test
  void aCrashReportFreesItBeforeTheExpiry() {
    cluster.accept(new AgentCommand.ReportCrash("holder"));

    assertThat(phases()).containsExactly(Phase.HELD);
  }

  @Test
  void aRestartFreesItOnlyWithAProofFromTheSameDirectory() {
    orphan();

    start("without-proof", "holder-2", "directory");
    start("with-a-copy", "holder-3", "copy", "holder-1");
    assertThat(phases()).containsExactly(Phase.ORPHANED, Phase.WAITING);

    start("restarted", "holder-4", "directory", "holder-1");
    assertThat(phases()).containsExactly(Phase.HELD);
  }

  @Test
  void anOperatorFreesAnOrphanedLockAtOnce() {
    orphan();

    cluster.accept(new LockCommand.RevokeLock(GROUP, "x"));

    assertThat(phases()).containsExactly(Phase.HELD);
  }

  @Test
  void anOrphanedLockDoesNotKeepADeletedGroup() {
    orphan();

    cluster.accept(new GroupCommand.DeleteGroup(GROUP, 0));
    waiter.stopped(cluster.requireLease().epoch());
    cluster.commit();

    assertThat(state().groups()).isEmpty();
    assertThat(state().locks().persistentOf("holder")).isEmpty();
  }

  @Test
  void aRestoreOrphansIt() {
    ClusterState restored = StateRestorer.seed(state(), 0, 0);

    assertThat(restored.locks().persistentOf("holder")).containsExactly(head().orphaned());
  }

  @Test
  void belowLevel7AMinimumHoldTimeStandsIn() {
    var request = new LockCommand.Acquire(1, GROUP, 1, 1, "x", 1, 500, false, AT_MOST);

    assertThat(request.atLevel(FeatureLevel.SIXTH))
        .isEqualTo(new LockCommand.Acquire(1, GROUP, 1, 1, "x", 1, AT_MOST, false, 0));
  }

  private Agent start(String id, String incarnation, String directory, String... dead) {
    Agent agent = new Agent(id);
    agent.incarnation = incarnation;
    agent.directory = directory;
    agent.deadIncarnations = List.of(dead);
    reconnect(agent);
    agent.join(GROUP, id);
    cluster.commit();
    return agent;
  }

  private void reconnect(Agent agent) {
    agent.connect(cluster.leader(), ++agent.streamNumber, 0);
    cluster.commit();
  }

  private void orphan() {
    cluster.run(SILENCE, waiter);
    assertThat(state().sessionsOf("holder")).isEmpty();
    assertThat(phases()).containsExactly(Phase.ORPHANED, Phase.WAITING);
  }

  private void assertMovesAfter(long millis) {
    cluster.run(millis - 100, waiter);
    assertThat(phases()).hasSize(2).endsWith(Phase.WAITING);
    cluster.run(200, waiter);
    assertThat(phases()).containsExactly(Phase.HELD);
  }

  private void send(Agent agent, FromAgent message) {
    agent.connection.received(message);
    cluster.commit();
  }

  private ClusterState state() {
    return cluster.leader().state();
  }

  private LockClaimState head() {
    return state().locks().claims().iterator().next();
  }

  private List<Phase> phases() {
    return state().locks().claims().stream().map(LockClaimState::phase).toList();
  }
}
