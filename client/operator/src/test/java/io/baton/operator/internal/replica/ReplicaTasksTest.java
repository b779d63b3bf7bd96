package io.baton.operator.internal.replica;

import static io.baton.proto.v1.ReplicaTaskKind.REPLICA_TASK_KIND_RESTART;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the decisions about a synchronous group with the primary a and the replicas b and c. */
final class ReplicaTasksTest {
  private final Group.Builder group = Group.newBuilder().setName("db");
  private final List<Member.Builder> members = new ArrayList<>();

  ReplicaTasksTest() {
    group.addLeasesBuilder().setMember("a").setEpoch(7).setStarted(true);
    for (String id : List.of("a", "b", "c")) {
      members.add(Member.newBuilder().setId(id).setReadiness(Readiness.READINESS_READY));
      group
          .getReplicationBuilder()
          .setMode(Replication.REPLICATION_SYNCHRONOUS)
          .addReplicasBuilder()
          .setMember(id)
          .setInSync(true)
          .setFollowing(!id.equals("a"))
          .addSupportedTasks(REPLICA_TASK_KIND_RESTART);
    }
  }

  @Test
  void replicasOutsideTheSetRestartFirstAndThePrimaryLast() {
    copy("c").setInSync(false);

    assertThat(order(restarted -> {})).containsExactly("c", "b", "a");
  }

  @Test
  void aReplicaThatStillHasAReasonRestartsOnceMore() {
    copy("c").setRestartReason("max_connections");
    copy("a").setRestartReason("never satisfied");

    assertThat(order(restarted -> {})).containsExactly("b", "c", "a", "c");
  }

  @Test
  void afterAFailoverTheFormerPrimaryRestartsAsAReplica() {
    assertThat(order(restarted -> group.getLeasesBuilder(0).setMember("b")))
        .containsExactly("b", "a", "c");
  }

  @Test
  void aPromotedReplicaRestartsAgainIfItStillHasAReason() {
    copy("b").setRestartReason("max_connections");

    assertThat(order(restarted -> group.getLeasesBuilder(0).setMember("b")))
        .containsExactly("b", "a", "c", "b");
  }

  @Test
  void membersThatCannotRestartAreLeftOut() {
    copy("b").clearSupportedTasks();

    assertThat(order(restarted -> {})).containsExactly("c", "a");
    assertThat(RollingRestart.unsupported(observe())).containsExactly("b");
  }

  @Test
  void aReplicaMustHaveAppliedTheRestartUnlessItsReplayHasStopped() {
    copy("b").setOffset(90).setLag(10).setAppliedLag(10);
    copy("c").setOffset(100).setLag(0).setAppliedLag(30);

    assertThat(RollingRestart.replaying(observe(), 70)).isEmpty();
    assertThat(RollingRestart.replaying(observe(), 90)).contains("c");
    copy("c").setReplayProblem("paused");
    assertThat(RollingRestart.replaying(observe(), 90)).isEmpty();
  }

  @Test
  void aStandbyOutsideTheSetIsASubstituteOnlyIfTheLimitKeepsItOut() {
    group.getSpecBuilder().setMinInSync(2);
    assertThat(TaskHarm.blockedWrites(observe(), "b")).isEmpty();

    copy("c").setInSync(false);
    assertThat(TaskHarm.blockedWrites(observe(), "b")).isPresent();
    assertThat(TaskHarm.blockedWrites(observe(), "c")).isEmpty();

    group.getSpecBuilder().setMaxInSync(2);
    assertThat(TaskHarm.blockedWrites(observe(), "b")).isEmpty();
  }

  @Test
  void theReplicaThatBlocksWritesCanBeRepaired() {
    group.getSpecBuilder().setMinInSync(3);
    copy("b").setFollowing(false);

    assertThat(TaskHarm.blockedWrites(observe(), "b")).isEmpty();
    assertThat(TaskHarm.blockedWrites(observe(), "c")).isPresent();
  }

  @Test
  void aReplicaServesOnceItIsReadyFollowsAndIsBackInSync() {
    StartedTask task = start("b");
    members.get(1).setReadiness(Readiness.READINESS_SYNCING);
    copy("b").setFollowing(false).setInSync(false);
    assertThat(task.pending(observe())).contains("the restart of b to end");

    copy("b").getTaskBuilder().setEnded(true);
    assertThat(task.pending(observe())).contains("b to be ready");
    members.get(1).setReadiness(Readiness.READINESS_READY);
    assertThat(task.pending(observe())).contains("b to follow the primary");
    copy("b").setFollowing(true);
    assertThat(task.pending(observe())).contains("b to be in sync");
    copy("b").setInSync(true);
    assertThat(task.pending(observe())).isEmpty();
  }

  @Test
  void aPrimaryServesOnceItsReplicasAreBackAndFailsWithoutItsLease() {
    StartedTask task = start("a");
    copy("a").getTaskBuilder().setEnded(true);
    copy("c").setFollowing(false);
    assertThat(task.pending(observe())).contains("c to follow the primary");

    group.getLeasesBuilder(0).setEpoch(12);
    assertThatThrownBy(() -> task.pending(observe())).hasMessageContaining("lost its lease");
  }

  @Test
  void theEndOfALaterTaskOrMembershipIsNoSuccess() {
    StartedTask task = start("b");
    copy("b").getTaskBuilder().setRevision(11).setEnded(true);
    assertThatThrownBy(() -> task.pending(observe())).hasMessageContaining("unknown result");

    members.get(1).setJoinRevision(11);
    assertThatThrownBy(() -> task.pending(observe())).hasMessageContaining("has left");
  }

  private StartedTask start(String member) {
    StartedTask task = new StartedTask(observe(), member, REPLICA_TASK_KIND_RESTART, 10);
    copy(member).getTaskBuilder().setRevision(10);
    return task;
  }

  private List<String> order(Consumer<String> afterEach) {
    List<RollingRestart.Step> done = new ArrayList<>();
    for (var next = RollingRestart.next(observe(), done);
        next.isPresent();
        next = RollingRestart.next(observe(), done)) {
      done.add(next.get());
      afterEach.accept(next.get().member());
    }
    return done.stream().map(RollingRestart.Step::member).toList();
  }

  private Replica.Builder copy(String member) {
    return group.getReplicationBuilder().getReplicasBuilder(member.charAt(0) - 'a');
  }

  private ReplicaGroup observe() {
    return new ReplicaGroup(group.build(), members.stream().map(Member.Builder::build).toList());
  }
}
