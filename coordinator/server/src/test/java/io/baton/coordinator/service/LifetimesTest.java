package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.codec.DrainCodec;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lifetime.Drains;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lifetime;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the end of life of names with the leader's timers, across restarts and with wrong clocks.
 * The {@code names-*} scenarios cover the single rules.
 */
final class LifetimesTest {
  private static final long START_MILLIS = 20_000 * StateLimits.DAY_MILLIS;
  private static final int DAY = 24;

  private SimulatedLeader leader;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    leader = new SimulatedLeader(directory, START_MILLIS);
    leader.accept(new GroupCommand.CreateGroup("g", GroupSpec.DEFAULT));
  }

  @AfterEach
  void stop() {
    leader.close();
  }

  @Test
  void aRestartDoesNotBeginTheDurationOfADrainAgain() throws IOException {
    leader.accept(new OperatorCommand.DrainHost("h", true, 48 * StateLimits.HOUR_MILLIS, 0));
    leader.advanceHours(40);
    leader.restart();

    leader.advanceHours(8);
    assertThat(leader.state().hostDrains()).containsKey("h");
    leader.advanceHours(2);
    assertThat(leader.state().hostDrains()).isEmpty();
  }

  @Test
  @Tag(Tier.SLOW)
  void onlyALongAbsentHostMakesRoomAtTheLimit() {
    join("present", "h0");
    leader.accept(new OperatorCommand.DrainHost("h0", true, 0, 0));
    leader.accept(new OperatorCommand.DrainHost("h1", true, 0, 0));
    leader.advanceHours(3 * DAY);
    for (int i = 2; i < StateLimits.MAX_DRAINED; i++) {
      leader.accept(new OperatorCommand.DrainHost("h" + i, true, 0, 0));
    }
    assertThat(leader.operate(new OperatorCommand.DrainHost("live", true, 0, 0)))
        .isInstanceOfSatisfying(
            Outcome.Rejected.class,
            why -> assertThat(why.message()).contains("limit of 1000", "baton forget --absent"));

    leader.advanceHours(7 * DAY + 1);

    leader.accept(new OperatorCommand.DrainHost("live", true, 0, 0));
    assertThat(leader.state().hostDrains())
        .containsKeys("h0", "h2", "live")
        .doesNotContainKey("h1");
    assertThat(leader.operate(new OperatorCommand.DrainHost("next", true, 0, 0)))
        .isInstanceOf(Outcome.Rejected.class);
  }

  @Test
  void aMachineThatReturnsIsStillDrainedAndNoLongerAbsent() {
    leader.accept(new OperatorCommand.DrainHost("h", true, 0, 0));
    leader.advanceHours(60 * DAY);
    assertThat(Drains.isLongAbsent(leader.state(), Name.host("h"))).isTrue();

    join("a", "h");

    assertThat(leader.state().requireGroup("g").hasLeases()).isFalse();
    assertThat(Drains.isLongAbsent(leader.state(), Name.host("h"))).isFalse();
  }

  @Test
  void aDrainedHostWithoutMembersIsReportedAsAbsent() {
    leader.accept(new OperatorCommand.DrainHost("h", true, 0, 0));

    assertThat(DrainCodec.absent(leader.state(), Name.Type.HOST, "")).hasSize(1);
  }

  @Test
  void aWallClockThatIsYearsAheadWipesNothing() {
    join("a", "");
    leader.accept(new AgentCommand.CloseSession(join("former", "").session()));
    leader.accept(new OperatorCommand.DrainHost("h", true, StateLimits.MAX_PAUSE_MILLIS, 0));
    leader.advanceHours(2);

    leader.clockErrorMillis = 3_650 * StateLimits.DAY_MILLIS;
    leader.advanceHours(6 * DAY);

    assertThat(leader.state().requireGroup("g").formerMember("former")).isNotNull();
    assertThat(leader.state().hostDrains()).containsKey("h");
    assertThat(leader.history())
        .noneMatch(event -> event.type() == HistoryEvent.Type.HISTORY_FORGOTTEN);
  }

  @Test
  void aFormerMemberIsKeptFor30DaysAndWhileItsGroupIsEmpty() throws IOException {
    leader.terminate(join("a", "").session());
    leader.advanceHours(40 * DAY);
    assertThat(leader.state().requireGroup("g").formerMember("a")).isNotNull();

    join("b", "");
    leader.advanceHours(20 * DAY);
    leader.restart();
    leader.advanceHours(10 * DAY);
    assertThat(leader.state().requireGroup("g").formerMember("a")).isNotNull();
    leader.advanceHours(2);
    assertThat(leader.state().requireGroup("g").formerMembers()).isEmpty();
  }

  @Test
  void aRestoreKeepsAgesAndDurations() {
    leader.accept(new OperatorCommand.DrainHost("h", true, StateLimits.MAX_PAUSE_MILLIS, 0));
    leader.advanceHours(5);

    ClusterState restored = StateRestorer.seed(leader.state(), leader.wallMillis(), 0);

    assertThat(restored.lifetimes().absentHours(Name.host("h"))).isEqualTo(4);
    assertThat(restored.pendingDelays())
        .singleElement()
        .extracting(PendingDelay::elapsedHours)
        .isEqualTo(4);
  }

  @Test
  void aRetryIsRefusedOnceItsResponseHasExpired() {
    RequestId id = new RequestId("cli", 1, leader.state().revision(), 0);
    CommandRequest drain =
        new CommandRequest(id, Actor.SYSTEM, new OperatorCommand.DrainHost("h", true, 0, 0));
    Round round =
        TestCommands.round(new RoundId(new UUID(0, 2), 1), START_MILLIS, List.of(), List.of(drain));
    List<Outcome> first = StateMachine.apply(leader.state(), round).outcomes();
    leader.accept(new OperatorCommand.DrainHost("h", false, 0, 0));

    leader.advanceHours(1);
    assertThat(StateMachine.apply(leader.state(), round).outcomes()).isEqualTo(first);
    leader.advanceHours(1);
    assertThat(StateMachine.apply(leader.state(), round).outcomes())
        .singleElement()
        .isInstanceOfSatisfying(
            Outcome.Rejected.class,
            why -> assertThat(why.code()).isEqualTo(Outcome.Code.STALE_REQUEST));
  }

  @Test
  @Tag(Tier.SLOW)
  void noDueTimeOfAForgottenJobRunsAgainEvenIfItsNameIsGone() {
    Member member = join("a", "");
    int jobs = StateLimits.RETIRED_JOBS_KEPT + 20;
    for (int i = 1; i <= jobs; i++) {
      leader.accept(claim(member, i, START_MILLIS - jobs + i));
      leader.accept(
          new JobCommand.FinishJob(
              new LockCommand.Release(member.session(), "g", i, 0),
              new JobAttempt.Result(JobAttempt.Status.SUCCEEDED, "", false)));
    }
    leader.advanceHours(31 * DAY);
    assertThat(leader.state().jobs().size()).isZero();
    assertThat(leader.state().lifetimes().all())
        .filteredOn(Lifetime.RetiredJob.class::isInstance)
        .hasSize(StateLimits.RETIRED_JOBS_KEPT + 1);

    for (int i = 1; i <= jobs; i++) {
      leader.operate(claim(member, i, START_MILLIS - jobs + i));
    }
    assertThat(leader.state().locks().claims()).isEmpty();

    leader.accept(claim(member, 1, leader.wallMillis()));
    assertThat(leader.state().locks().claims()).hasSize(1);
  }

  private static Command claim(Member member, int number, long dueMillis) {
    return TestCommands.requestJob(
        new LockCommand.Acquire(
            member.session(), "g", member.joinRevision(), number, "job-" + number, 1, 0, false, 0),
        JobCommand.Action.CLAIM,
        dueMillis,
        1,
        null);
  }

  private Member join(String id, String host) {
    long session = ((Outcome.Opened) leader.accept(TestCommands.openSession(id))).session();
    leader.accept(JoinBuilder.of(session, "g", id).on(new MemberLocation(host, "", 1, "")).build());
    leader.cooperate();
    return leader.state().requireGroup("g").member(id);
  }
}
