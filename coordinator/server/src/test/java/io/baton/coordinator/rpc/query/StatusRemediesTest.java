package io.baton.coordinator.rpc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupFormatter;
import io.baton.coordinator.backup.RestoreOptions;
import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.auth.PeerReports;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.StateRestorer;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Derives the problems from a real state, and checks that the commands that they name suffice. */
final class StatusRemediesTest {
  private static final String WAIT = "wait;";

  private Scenario scenario = new Scenario();

  private void play(String... commands) {
    for (String command : commands) {
      assertThat(scenario.continueWith("> " + command)).doesNotContain("refused");
    }
  }

  private void startHolderWithPeer(String settings) {
    play("create g set.GATHER=0 on-loss=hold-if-peers-agree " + settings);
    play("open A", "join A g a READY releases=1 peer=a:1");
    if (!settings.isEmpty()) {
      play("replica A g 10");
    }
    play("started A g", "open B", "join B g b READY releases=1 peer=b:1", "peers A g");
  }

  private void restore() {
    ClusterState seed = StateRestorer.seed(scenario.state(), 0, 0);
    scenario = new Scenario(new Scenario.Checkpoint(seed.entities().toList(), Map.of(), 1_000_000));
    play("restore seconds=1000", "open B", "join B g b READY releases=1 peer=b:1");
  }

  private Group group() {
    FakeApi api = new FakeApi();
    api.state = scenario.state();
    GroupQueries queries =
        new GroupQueries(
            new SpecWarnings(0), new SurvivalForecast(new PeerReports()), GroupScope.ALL);
    return LocalRead.of(api, view -> queries.find(view, "g"), Optional.<Group>empty())
        .orElseThrow();
  }

  private List<Problem> problems() {
    GetStatusResponse status = GetStatusResponse.newBuilder().addGroups(group()).build();
    return Problems.of(ProblemFacts.of(status, List.of())).ofGroup("g");
  }

  private List<String> remedies() {
    return problems().stream()
        .filter(problem -> problem.code() != ProblemCode.GROUP_SETTING)
        .map(problem -> problem.remedy().text())
        .distinct()
        .toList();
  }

  private String holder() {
    return scenario.state().requireGroup("g").lease(0).member();
  }

  @Test
  void aReplicatedGroupWithTheDefaultsOfTheLastReleaseIsToldTheCommand() {
    play("create g set.REPLICATION=2 demote=20000");

    assertThat(problems())
        .filteredOn(problem -> problem.code() == ProblemCode.GROUP_SETTING)
        .singleElement()
        .returns(Severity.WARNING, Problem::severity)
        .returns(
            "baton group set g --stall-timeout 1m --max-lag 1048576 --ttl 10s --promote-deadline 5m --gather 10s",
            problem -> problem.remedy().command());
    play("update g max-lag=100");
    assertThat(problems())
        .filteredOn(problem -> problem.code() == ProblemCode.GROUP_SETTING)
        .extracting(Problem::severity)
        .as("no write is at risk")
        .containsExactly(Severity.NOTE);
    play("update g set.STALL_TIMEOUT=60000");
    assertThat(problems()).extracting(Problem::code).doesNotContain(ProblemCode.GROUP_SETTING);
  }

  @Test
  void aSlotThatWaitsForASilentPeerNeedsNoCommand() {
    startHolderWithPeer("");
    play("expire A g");

    assertThat(remedies())
        .singleElement()
        .asString()
        .startsWith(WAIT)
        .endsWith("without a command");
    play("renew B");
    assertThat(holder()).isEqualTo("b");
  }

  @Test
  void ifAllMembersAreGoneOnlyADeadHolderNeedsACommand() {
    startHolderWithPeer("");
    play("expire A g", "expire B g");

    assertThat(problems().get(0).text()).endsWith("a may be working on its peers' promises");
    assertThat(remedies())
        .containsExactly(
            "let a reconnect, and it resumes its lease without a command; or, if it is dead, start"
                + " a member and run: baton failover g --holder-is-dead");
    play("open C", "join C g c READY", "failover g holder-is-dead=1");
    assertThat(remedies())
        .containsExactly("wait; the last promises to the previous holder end within seconds");
    play("over g LAST_PROMISE");
    assertThat(holder()).isEqualTo("c");
  }

  @Test
  void aRestoredGroupNeedsACommandOnlyIfNoClaimFollowsTheWait() {
    startHolderWithPeer("");
    restore();
    assertThat(remedies()).singleElement().asString().startsWith(WAIT);

    play("over - RESTORE");
    assertThat(remedies())
        .singleElement()
        .asString()
        .endsWith("or that one of its peers has joined, and run: baton resume g");
    play("resume g", "over g LAST_PROMISE");
    assertThat(remedies()).singleElement().asString().startsWith("wait for b to stop promising");
    play("promises-ended B g");
    assertThat(holder()).isEqualTo("b");
  }

  @Test
  void aRestoredGroupSaysHowLongItStillWaits() {
    startHolderWithPeer("");
    assertThat(group().getRestoreWaitMillis()).isZero();
    restore();
    assertThat(group().getRestoreWaitMillis()).isPositive();
    play("over - RESTORE");
    assertThat(group().getRestoreWaitMillis()).isZero();
  }

  @Test
  void aMemberIsLostUntilItReturnsUnlessItLeftByItself() {
    play("create g", "open A", "join A g a READY", "open B", "join B g b READY");
    play("leave B g", "expire A g");
    assertThat(group().getLostMembersList()).extracting(Member::getId).containsExactly("a");
    play("open A2", "join A2 g a READY");
    assertThat(group().getLostMembersList()).isEmpty();
  }

  @Test
  void restoredDataWithoutAClaimAlsoNeedsAPrimary() {
    startHolderWithPeer("set.REPLICATION=2");
    restore();
    play("replica B g 10");
    play("over - RESTORE");

    assertThat(remedies())
        .singleElement()
        .asString()
        .endsWith("baton failover g --to MEMBER --accept-data-loss && baton resume g");
    play("failover g to=b accept-data-loss=1", "resume g");
    play("promises-ended B g", "over g LAST_PROMISE");
    assertThat(holder()).isEqualTo("b");
    assertThat(problems()).extracting(Problem::code).doesNotContain(ProblemCode.GROUP_PAUSED);
  }

  @Test
  void aRestoreAsksForNoCommandThatWouldRuleOutAClaim() {
    startHolderWithPeer("set.REPLICATION=2");
    Backup backup = new Backup("prod", 0, scenario.state(), List.of(), "");

    assertThat(
            String.join(
                "\n",
                BackupFormatter.describeRestoreEffects(backup, RestoreOptions.DEFAULT, 1_000)))
        .contains("Resuming:  1 (g), ")
        .doesNotContain("baton resume", "baton failover");
  }

  @Test
  void aHungHolderThatIsSupersededStillDoesNotWork() {
    play("create g set.GATHER=0", "open A", "join A g a READY", "started A g");
    play("ready A g UNHEALTHY detail=stuck:_Worker.run", "takeover A");
    play("open A2", "join A2 g a READY");

    assertThat(problems()).extracting(Problem::code).contains(ProblemCode.NOT_WORKING);
  }

  @Test
  void aHolderWhoseWorkHasCrashedDoesNotWorkButOneWithAFailingCheckMay() {
    play("create g set.GATHER=0", "open A", "join A g a READY", "started A g");

    play("ready A g UNHEALTHY detail=check_db:_timeout");
    assertThat(problems()).extracting(Problem::code).doesNotContain(ProblemCode.NOT_WORKING);

    play("ready A g UNHEALTHY detail=crashed:_exit_status_1");
    assertThat(problems()).extracting(Problem::code).contains(ProblemCode.NOT_WORKING);
  }
}
