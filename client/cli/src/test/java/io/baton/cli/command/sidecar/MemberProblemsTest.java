package io.baton.cli.command.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.operator.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MemberProblemsTest {
  private final List<String> effects = new ArrayList<>();
  private final MemberProblems problems =
      new MemberProblems(effects::add, () -> effects.add("give up"), false);

  @Test
  void aShortOutageIsSilentAndALongOneIsReportedOnce() {
    observe(9, new AgentProblem(ProblemCode.UNAVAILABLE, "no leader"));
    observe(1);
    assertThat(effects).isEmpty();

    observe(100, new AgentProblem(ProblemCode.UNAVAILABLE, "no leader"));
    observe(2);
    assertThat(effects).containsExactly("still trying: no leader", "the problem is resolved");
  }

  @Test
  void onlyARejectionThatPersistsEndsTheWaiting() {
    observe(1, new AgentProblem(ProblemCode.UNAUTHENTICATED, "any wording"));
    observe(1);
    assertThat(effects).isEmpty();

    observe(2, new AgentProblem(ProblemCode.UNAUTHENTICATED, "any wording"));
    assertThat(effects).containsExactly("give up");
    assertThat(problems.failure().orElseThrow().code()).isEqualTo(ExitCode.PERMISSION);
  }

  @Test
  void anOutageIsWaitedOutWhateverItsMessageSays() {
    observe(
        5, new AgentProblem(ProblemCode.UNAVAILABLE, "there is no group at this feature level"));

    assertThat(effects).isEmpty();
  }

  @Test
  void aScheduleOutlastsAQuotaUnlessItsGroupCannotBeCreated() {
    MemberProblems daemon = new MemberProblems(effects::add, () -> {}, true);
    Collections.nCopies(3, limit("limits.jobs-per-account")).forEach(daemon);
    assertThat(daemon.failure()).isEmpty();

    Collections.nCopies(2, limit("limits.groups")).forEach(daemon);
    assertThat(daemon.failure().orElseThrow().code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void onlyAnInvalidSettingOfTheNewGroupIsAUsageError() {
    observe(3, new AgentProblem(ProblemCode.INVALID, "g", "host", "any wording"));
    assertThat(problems.failure()).isEmpty();

    observe(
        2, new AgentProblem(ProblemCode.INVALID, "g", "join.create_group.slots", "any wording"));
    assertThat(problems.failure().orElseThrow().code()).isEqualTo(ExitCode.USAGE);
  }

  private static Optional<AgentProblem> limit(String key) {
    return Optional.of(new AgentProblem(ProblemCode.LIMIT, "g", key, "any wording"));
  }

  private void observe(int seconds, AgentProblem... problem) {
    Collections.nCopies(seconds, Stream.of(problem).findFirst()).forEach(problems);
  }
}
