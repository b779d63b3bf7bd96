package io.baton.agent.internal.protocol.health;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.OutboundMessage.SlotEpoch;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.takeover.Standing.Rollout;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettlingTest {
  private static final SlotEpoch LEASE = new SlotEpoch(0, 30);
  private static final List<Condition> UNUSED =
      List.of(new Condition(Source.ROLE_REQUEST, Kind.STARTING, "no request"));

  private final CoreScript script = CoreScript.releasing(false);

  @Test
  void aCallbackConfirmsItsStartByReturning() {
    activate(Rollout.PASSED);
    assertConfirmed();
  }

  @Test
  void aBareCommandMustSurviveItsTime() {
    script.core.requireSettling(script.now(), GROUP, 2_100_000_000L, true);
    activate(Rollout.NONE);
    assertConfirmedAfter(2_100);
  }

  @Test
  void aStartAfterAFailedTrialIsATrialAndItsConfirmationIsFinal() {
    activate(Rollout.FAILED);
    assertConfirmedAfter(10_000);
    script.core.setReadiness(script.now(), GROUP, Readiness.UNHEALTHY, "ill");
    assertConfirmed();
  }

  @Test
  void theTimeCountsAnewWhenDeadWorkIsRestarted() {
    activate(Rollout.PENDING);
    script.advanceRenewing(9_000);
    script.core.setWorking(script.now(), GROUP, false);
    script.advanceRenewing(20_000);
    script.core.setWorking(script.now(), GROUP, true);
    assertConfirmedAfter(10_000);
  }

  @Test
  void anUnhealthyMemberDoesNotPassItsTrial() {
    activate(Rollout.PENDING);
    script.core.setReadiness(script.now(), GROUP, Readiness.UNHEALTHY, "ill");
    script.advanceRenewing(20_000);
    script.core.setReadiness(script.now(), GROUP, Readiness.READY, "");
    assertConfirmedAfter(10_000);
  }

  @Test
  void aProgramThatDoesNotAskForTheRoleDoesNotPassItsTrial() {
    activate(Rollout.PENDING);
    script.core.setConditions(script.now(), GROUP, "api", UNUSED);
    script.advanceRenewing(20_000);
    script.core.setConditions(script.now(), GROUP, "api", List.of());
    assertConfirmedAfter(10_000);
    assertThat(script.lastReport().health().startMillis()).as("without that wait").isOne();
  }

  @Test
  void aFailedTaskIsNotConfirmedWhileOtherTasksFinish() {
    script.demoteMillis = 60_000;
    activate(Rollout.PENDING);
    script.tasks.add(LEASE.epoch());
    script.core.resign(script.now(), GROUP, true, "crashed");
    script.advanceRenewing(20_000);
    assertThat(script.lastReport().unconfirmed()).containsExactly(LEASE);
  }

  @Test
  void aMemberWithAnObstacleBecomesReadyOnlyTogetherWithIt() {
    script.core.setConditions(script.now(), GROUP, "api", UNUSED);
    script.joined();
    assertThat(script.lastJoin().readiness()).isEqualTo(Readiness.SYNCING);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.lastReport().health().conditions()).isEqualTo(UNUSED);
  }

  @Test
  void aMemberThatHangsIsUnhealthyOnlyTogetherWithItsCondition() {
    script.core.setConditions(
        script.now(), GROUP, "hangs", List.of(new Condition(Source.WORK, Kind.HUNG, "stuck")));
    script.joined();
    assertThat(script.lastJoin().readiness()).isEqualTo(Readiness.SYNCING);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.UNHEALTHY);
  }

  @Test
  void anObstacleIsRepeatedOnceTheClusterCanRecordIt() {
    script.core.setConditions(script.now(), GROUP, "api", UNUSED);
    script.joined();
    script.receive(script.assignment());
    script.advanceRenewing(5_000);
    var ignored = script.lastReport();

    script.receive(script.assignment());

    assertThat(script.lastReport()).isNotSameAs(ignored);
  }

  private void activate(Rollout rollout) {
    script.standing = new Standing(Obstacle.NONE, rollout, false, false, false);
    script.joined().activate(LEASE.epoch());
  }

  private void assertConfirmedAfter(long millis) {
    script.advanceRenewing(millis - 1);
    assertThat(script.lastReport().unconfirmed()).containsExactly(LEASE);
    script.advance(1);
    assertConfirmed();
  }

  private void assertConfirmed() {
    assertThat(script.lastReport().started()).containsExactly(LEASE);
    assertThat(script.lastReport().unconfirmed()).isEmpty();
  }
}
