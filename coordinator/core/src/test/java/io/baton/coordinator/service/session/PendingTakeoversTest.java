package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.MemoryCoordinator;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a restarted member replaces its previous incarnation only if that one is silent or
 * proven dead (protocol rule 18). The keepalive interval is one second.
 */
final class PendingTakeoversTest {
  private final Cluster cluster = new Cluster(2);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);
  private final Agent old = cluster.agent("old");

  PendingTakeoversTest() {
    old.directory = "dir";
    old.join(Cluster.GROUP, "m");
    cluster.commit();
  }

  /** Creates a new incarnation of member {@code m} and sends its join request. */
  private Agent successor(String directory, String... dead) {
    Agent agent = cluster.agent("new");
    agent.directory = directory;
    agent.deadIncarnations = List.of(dead);
    agent.join(Cluster.GROUP, "m");
    cluster.commit();
    return agent;
  }

  private static List<ToAgent.JoinAnswer> joinResponses(Agent agent) {
    return agent.stream.all(ToAgent.JoinAnswer.class);
  }

  private void assertJoined(Agent agent) {
    assertThat(joinResponses(agent)).hasSize(1);
    assertThat(agent.joinAnswer().refused()).isNull();
    assertThat(agent.joinAnswer().joined()).isNotNull();
  }

  @Test
  void rule18_theJoinIsHeldAndRefusedOnceTheOldSessionRenews() {
    Agent successor = successor("");
    cluster.run(500, successor);
    assertThat(joinResponses(successor)).isEmpty();
    old.keepAlive();
    cluster.run(200, successor);
    assertThat(successor.joinAnswer().refused())
        .isNotNull()
        .extracting(Outcome.Rejected::code)
        .isEqualTo(Outcome.Code.ALREADY_EXISTS);
    assertThat(old.stream.closed()).isNull();
    assertThat(cluster.requireLease().session()).isEqualTo(old.session());
  }

  @Test
  void rule18_theSuccessorTakesOverAfterTwoSilentKeepaliveIntervals() {
    cluster.run(1_000);
    Agent successor = successor("");
    cluster.run(900, successor);
    assertThat(joinResponses(successor)).as("1.9 s of silence").isEmpty();
    cluster.run(200, successor);
    assertJoined(successor);
    assertThat(old.stream.last(ToAgent.SessionGone.class).cause())
        .isEqualTo(ChangeCause.SUPERSEDED);
  }

  /**
   * A member without a lease renews less often, and a duplicate must not replace it between
   * renewals.
   */
  @Test
  void rule18_aMemberWithoutALeaseMayBeSilentForLonger() {
    Agent passive = cluster.member("passive");
    Agent successor = cluster.agent("another");
    successor.join(Cluster.GROUP, "passive");
    cluster.commit();
    for (int i = 0; i < 3; i++) {
      old.keepAlive();
      cluster.run(1_000, successor);
    }
    assertThat(joinResponses(successor)).as("3 s of silence").isEmpty();
    old.keepAlive();
    cluster.run(500, successor);
    assertJoined(successor);
    assertThat(passive.stream.last(ToAgent.SessionGone.class).cause())
        .isEqualTo(ChangeCause.SUPERSEDED);
  }

  /** An agent that predates the keepalive setting in the spec still renews only once per second. */
  @Test
  void rule18_anOldAgentThatIgnoresAShorterIntervalIsNotConsideredSilent() {
    cluster.accept(
        new GroupCommand.UpdateGroup(
            Cluster.GROUP, TestSpecs.withKeepaliveMillis(GroupSpec.DEFAULT, 100), 0));
    old.keepAlive();
    cluster.run(100);
    Agent successor = successor("");
    cluster.run(1_800, successor);
    assertThat(joinResponses(successor)).as("1.9 s of silence").isEmpty();
    cluster.run(200, successor);
    assertJoined(successor);
  }

  @Test
  void rule18_aSessionThatHasLeftTheGroupKeepsItsOtherRoles() {
    cluster.accept(new GroupCommand.CreateGroup("slow", GroupSpec.DEFAULT.withTtlMillis(30_000)));
    Agent leaving = cluster.member("leaving");
    long joinRevision = leaving.joinRevision();
    leaving.join("slow", "leaving");
    cluster.commit();
    Agent successor = cluster.agent("new");
    successor.join(Cluster.GROUP, "leaving");
    cluster.commit();
    leaving.connection.received(new FromAgent.Leave(Cluster.GROUP, joinRevision));
    cluster.run(5_000, successor, old);
    assertJoined(successor);
    assertThat(cluster.proposed(LeaderCommand.Takeover.class)).isZero();
    assertThat(leaving.stream.closed()).isNull();
  }

  @Test
  void rule18_aNewLeaderCountsSilenceFromWhenItBecameReady() {
    cluster.run(3_000);
    cluster.elect(second);
    Agent successor = successor("");
    cluster.run(1_900, successor);
    assertThat(joinResponses(successor)).isEmpty();
    cluster.run(200, successor);
    assertJoined(successor);
  }

  @Test
  void rule18_withoutProofTheOldLeaseIsFreedAtItsDeadlineNotSooner() {
    cluster.run(2_100);
    Agent successor = successor("");
    cluster.run(100, successor);
    assertJoined(successor);
    cluster.run(2_800, successor);
    assertThat(cluster.requireLease().session()).isEqualTo(old.session());
    cluster.run(200, successor);
    assertThat(cluster.requireLease().session()).isEqualTo(successor.session());
  }

  @Test
  void rule18_withProofOfDeathTheSuccessorJoinsAndGetsTheLeaseImmediately() {
    Agent successor = successor("dir", "other", old.incarnation);
    assertJoined(successor);
    assertThat(cluster.requireLease().session()).isEqualTo(successor.session());
    assertThat(cluster.history(HistoryEvent.Type.SESSION_ENDED))
        .extracting(HistoryEvent::cause)
        .containsExactly(ChangeCause.PROVEN_DEAD);
  }

  @Test
  void rule18_aProofFromAnotherDirectoryOrOfAnotherIncarnationProvesNothing() {
    assertThat(joinResponses(successor("elsewhere", old.incarnation))).isEmpty();
    assertThat(joinResponses(successor("dir", "another"))).isEmpty();
    assertThat(joinResponses(successor("", old.incarnation))).isEmpty();
  }

  @Test
  void rule18_aRenewalAheadOfTheTakeoverInTheLogVoidsIt() {
    Agent successor = successor("");
    cluster.run(1_990, successor);
    cluster.quorum = false;
    old.keepAlive();
    cluster.run(200);
    assertThat(cluster.proposed(LeaderCommand.Takeover.class)).isEqualTo(1);
    cluster.quorum = true;
    cluster.commit();
    assertThat(successor.joinAnswer().refused())
        .isNotNull()
        .extracting(Outcome.Rejected::code)
        .isEqualTo(Outcome.Code.ALREADY_EXISTS);
    assertThat(old.stream.closed()).isNull();
  }

  @Test
  void rule18_theTakeoverCarriesTheSessionAndItsRenewalNumber() {
    cluster.run(2_100);
    successor("");
    cluster.run(50);
    assertThat(
            first.log.proposed.stream()
                .flatMap(r -> r.requests().stream())
                .map(r -> r.command())
                .filter(LeaderCommand.Takeover.class::isInstance))
        .containsExactly(new LeaderCommand.Takeover(old.session(), 1));
  }

  @Test
  void rule18_aSupersededSessionReceivesSessionGone() {
    cluster.run(2_100);
    Agent successor = successor("");
    cluster.run(100, successor);
    old.connect(first);
    cluster.commit();
    assertThat(old.stream.kinds(0)).containsExactly("SessionGone");
    assertThat(old.stream.last(ToAgent.SessionGone.class).cause())
        .isEqualTo(ChangeCause.SUPERSEDED);
  }

  @Test
  void rule18_aHeldJoinIsDroppedWhenItsStreamCloses() {
    Agent successor = successor("");
    successor.connection.closed();
    cluster.run(3_000);
    assertThat(cluster.proposed(LeaderCommand.Takeover.class)).isZero();
    assertThat(cluster.requireLease().session()).isEqualTo(old.session());
  }

  @Test
  void rule18_aHeldJoinIsDroppedOnALeaderChangeAndCanBeResent() {
    Agent successor = successor("");
    cluster.elect(second);
    cluster.elect(first);
    successor.connect(first);
    cluster.run(2_500, successor);
    assertThat(cluster.proposed(LeaderCommand.Takeover.class)).isZero();
    successor.join(Cluster.GROUP, "m");
    cluster.run(100, successor);
    assertJoined(successor);
  }

  @Test
  void rule18_aHeldJoinProceedsWhenTheOldMemberLeaves() {
    Agent successor = successor("");
    old.connection.received(
        new FromAgent.Report(
            Cluster.GROUP,
            old.joinRevision(),
            MemberReadiness.SYNCING,
            "",
            List.of(),
            List.of(),
            List.of(new FromAgent.SlotEpoch(0, cluster.requireLease().epoch())),
            0,
            0,
            false,
            FromAgent.Releases.NONE,
            null,
            null,
            Set.of(),
            null,
            0,
            null,
            null));
    old.connection.received(new FromAgent.Leave(Cluster.GROUP, old.joinRevision()));
    old.connection.received(new FromAgent.Close());
    cluster.commit();
    assertJoined(successor);
    assertThat(cluster.requireLease().session()).isEqualTo(successor.session());
  }

  @Test
  void rule18_twoLiveProcessesNeverDisplaceEachOther() {
    Agent successor = successor("");
    for (int i = 0; i < 20; i++) {
      cluster.run(500, old, successor);
      successor.join(Cluster.GROUP, "m");
      cluster.commit();
    }
    assertThat(cluster.requireLease().session()).isEqualTo(old.session());
    assertThat(joinResponses(successor)).allMatch(a -> a.refused() != null);
    assertThat(joinResponses(successor)).isNotEmpty();
  }
}
