package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.RecordedLog;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.decision.DrainTurns;
import io.baton.coordinator.state.decision.FollowUpDecisions;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.testing.Tier;
import io.baton.testing.Work;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the order in which groups leave a drained host, which is always derived from the current
 * state. The {@code policy-drain-*} scenarios cover more cases.
 */
final class DrainOrderTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded/level-1.log");
  private static final int GROUPS = 1_000;

  private final StateFixture cluster = new StateFixture();

  @Test
  @Tag(Tier.SLOW)
  void noRecordedRoundLeavesAHostDrainStepPending() throws Exception {
    ClusterState state = ClusterState.empty();
    int drained = 0;
    for (Round round : RecordedLog.rounds(Files.readAllLines(RECORDED))) {
      StateMachine.apply(state, round);
      drained += state.hostDrains().isEmpty() ? 0 : 1;

      DrainTurns turns = new DrainTurns(state, new FollowUpDecisions(state));
      state.groups().keySet().forEach(turns::consider);
      assertThat(turns.next()).as("after %s", round).isEmpty();
    }
    assertThat(drained).isGreaterThan(100);
  }

  @Test
  @Tag(Tier.SLOW)
  void aThousandGroupsLeaveAHostOneAfterAnother() {
    List<String> left = new ArrayList<>();
    populate(cluster, GROUPS);

    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    while (left.size() < GROUPS) {
      List<Lease> revokedLeases = revokedLeases();
      assertThat(revokedLeases).hasSize(1);
      left.add(revokedLeases.get(0).group());
      cluster.accept(StateFixture.stopped(revokedLeases.get(0)));
      assertThat(revokedLeases()).isEmpty();
      cluster.accept(StateFixture.started(cluster.lease(revokedLeases.get(0).group(), 0)));
    }

    assertThat(left).isSorted().doesNotHaveDuplicates();
    assertThat(revokedLeases()).isEmpty();
  }

  @Test
  void aParallelDrainKeepsTheAllowedNumberOfGroupsMoving() {
    populate(cluster, 6);

    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 3));
    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0000", "g0001", "g0002");

    cluster.accept(StateFixture.stopped(cluster.lease("g0001", 0)));
    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0000", "g0002");
    cluster.accept(StateFixture.started(cluster.lease("g0001", 0)));
    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0000", "g0002", "g0003");

    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    finishMove(cluster, "g0000");
    finishMove(cluster, "g0002");
    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0003");
  }

  @Test
  void aDrainGoesNoFurtherWhileASuccessorCannotStart() {
    failFirstMove();
    assertThat(revokedLeases()).isEmpty();

    cluster.ready(cluster.member("g0000", "m2").session(), "g0000", MemberReadiness.READY);
    assertThat(revokedLeases()).isEmpty();
    cluster.accept(StateFixture.started(cluster.lease("g0000", 0)));

    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0001");
  }

  @Test
  void aRepeatedDrainPassesOverTheGroupThatCannotStart() {
    failFirstMove();
    assertThat(revokedLeases()).isEmpty();

    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));

    assertThat(revokedLeases()).extracting(Lease::group).containsExactly("g0001");
  }

  /** The former holder is not ready, so the role cannot return to it. */
  private void failFirstMove() {
    populate(cluster, 3);
    cluster.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    cluster.accept(StateFixture.stopped(cluster.lease("g0000", 0)));
    cluster.ready(cluster.member("g0000", "m1").session(), "g0000", MemberReadiness.SYNCING);
    Lease successor = cluster.lease("g0000", 0);
    cluster.accept(StateFixture.lapsed(successor, ChangeCause.PROMOTION_FAILED));
    cluster.ready(successor.session(), "g0000", MemberReadiness.UNHEALTHY);
    cluster.accept(StateFixture.stopped(successor));
  }

  @Test
  @Tag(Tier.SLOW)
  void aStepOfADrainTakesNoMoreWorkWithTenTimesTheGroups() {
    assertThat(Work.compare(drainSteps(2_500), drainSteps(250)).allocation()).isLessThan(1.5);
  }

  private static Runnable drainSteps(int groups) {
    StateFixture drained = new StateFixture();
    populate(drained, groups);
    drained.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    Iterator<String> names = List.copyOf(drained.state().groups().keySet()).iterator();
    return () -> finishMove(drained, names.next());
  }

  private static void finishMove(StateFixture cluster, String group) {
    cluster.accept(StateFixture.stopped(cluster.lease(group, 0)));
    cluster.accept(StateFixture.started(cluster.lease(group, 0)));
  }

  /** Creates groups that are active on the host h1, and have a standby on h2. */
  private static void populate(StateFixture cluster, int groups) {
    long first = cluster.open("a");
    long second = cluster.open("b");
    for (int i = 0; i < groups; i++) {
      String group = group(i);
      cluster.create(group, GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.GATHER, 0L)));
      cluster.accept(join(first, group, "m1", "h1"));
      cluster.accept(StateFixture.started(cluster.lease(group, 0)));
      cluster.accept(join(second, group, "m2", "h2"));
    }
  }

  private List<Lease> revokedLeases() {
    return cluster.state().groups().values().stream()
        .flatMap(group -> group.slots().values().stream())
        .map(Slot::lease)
        .filter(lease -> lease != null && lease.isRevoked())
        .toList();
  }

  private static Command join(long session, String group, String member, String host) {
    return JoinBuilder.of(session, group, member).on(new MemberLocation(host, "", 1, "")).build();
  }

  private static String group(int number) {
    return "g%04d".formatted(number);
  }
}
