package io.baton.coordinator.rpc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Scenario;
import io.baton.health.GroupHealth;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the status of a real state through failures. Member a is active, and b its standby. */
final class WorkStatusTest {
  private final Scenario scenario = new Scenario();

  @BeforeEach
  void start() {
    play("create g set.GATHER=0", "open A", "join A g a READY", "open B", "join B g b READY");
    play("started A g");
  }

  @Test
  void aRestartInPlaceIsAWarningUntilItHasSucceeded() {
    play("conditions A g WORK/STARTING restarts=1");
    assertThat(problems()).containsExactly("WARNING starting");
    assertThat(GroupHealth.isWorking(status().getGroups(0).getLeases(0))).isFalse();

    play("conditions A g NONE restarts=1");
    assertThat(problems()).isEmpty();
  }

  @Test
  void aLoopIsDownWhileItStartsAndAWarningUntilTheWorkHasProvedItself() {
    play("conditions A g WORK/STARTING restarts=1");
    play("conditions A g WORK/STARTING restarts=4");
    assertThat(problems()).containsExactly("DOWN not-working", "WARNING crash-loop");

    play("conditions A g NONE restarts=4");
    assertThat(problems()).containsExactly("WARNING crash-loop");

    play("over g PROOF of=A");
    assertThat(problems()).isEmpty();
  }

  @Test
  void aDeadlockBesideTheWorkIsOnlyAWarning() {
    play("conditions A g OTHER_WORK/HUNG", "conditions B g OTHER_WORK/HUNG");

    assertThat(problems()).containsExactly("WARNING work-stuck", "WARNING work-stuck");
  }

  @Test
  void workThatFailsEverywhereIsDownUntilItSucceeds() {
    play("conditions B g CHECK/FAILING", "conditions A g WORK/FAILING");
    assertThat(problems()).containsExactly("DOWN not-working", "WARNING member-unhealthy");

    play("conditions A g NONE", "conditions B g NONE");
    assertThat(problems()).isEmpty();
  }

  @Test
  void aHolderThatStaysBecauseItsStandbyWasTriedNamesTheMarkItsEndAndTheCommand() {
    failOnBoth();

    assertThat(lines())
        .contains("keeps the role", "a is marked as tried", "ends in ")
        .endsWith("baton failover g --to a")
        .doesNotContain("fix the cause");

    play("failover g to=a", "stopped B g");
    assertThat(status().getGroups(0).getLeases(0).getMember()).isEqualTo("a");
    assertThat(lines()).doesNotContain("keeps the role");
  }

  @Test
  void explainNamesTheMarkAsTheRuleOfTheStandby() {
    failOnBoth();
    FakeApi api = new FakeApi();
    api.state = scenario.state();
    var query = ExplainQuery.of(ExplainRequest.newBuilder().setGroup("g").build(), GroupScope.ALL);

    assertThat(LocalRead.of(api, view -> String.valueOf(query.apply(view).response()), ""))
        .contains("TRIED", "kept_role", "remaining_millis")
        .doesNotContain("ONLY_CANDIDATE");
  }

  @ParameterizedTest
  @CsvSource({
    "pause g,                      CHECK/FAILING, is paused,         baton failover g --to b",
    "pause g,                      WORK/HUNG,     is paused,         baton failover g --to b",
    "obstacle B g CANNOT_START,    CHECK/FAILING, b is not expected, its log has the details",
    "conditions B g CHECK/FAILING, WORK/HUNG,     no other member,   where the work waits"
  })
  void anyOtherRuleThatKeepsTheRoleIsNamed(
      String command, String condition, String reason, String remedy) {
    play(command, "conditions A g " + condition);

    assertThat(lines().lines().filter(line -> line.contains("keeps the role")))
        .singleElement()
        .asString()
        .contains(reason)
        .endsWith(remedy);
  }

  private void failOnBoth() {
    play("conditions A g CHECK/FAILING", "stopped A g", "started B g");
    play("conditions B g CHECK/FAILING", "conditions A g NONE");
  }

  private String lines() {
    return Problems.of(ProblemFacts.of(status(), List.of())).ofGroup("g").stream()
        .map(Problem::line)
        .collect(Collectors.joining("\n"));
  }

  private void play(String... commands) {
    for (String command : commands) {
      assertThat(scenario.continueWith("> " + command)).doesNotContain("refused");
    }
  }

  private GetStatusResponse status() {
    FakeApi api = new FakeApi();
    api.state = scenario.state();
    return LocalRead.of(api, WorkStatusTest::status, GetStatusResponse.getDefaultInstance());
  }

  private static GetStatusResponse status(StateView view) {
    StateCodec codec = new StateCodec(view, new SpecWarnings(0), GroupScope.ALL);
    Group group = view.state().requireGroup("g");
    return GetStatusResponse.newBuilder()
        .addGroups(codec.encode(group))
        .addAllMembers(group.members().values().stream().map(codec.members(group)).toList())
        .build();
  }

  private List<String> problems() {
    return Problems.of(ProblemFacts.of(status(), List.of())).ofGroup("g").stream()
        .map(problem -> problem.severity() + " " + problem.code().id())
        .toList();
  }
}
