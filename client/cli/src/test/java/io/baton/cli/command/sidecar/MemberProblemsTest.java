package io.baton.cli.command.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberProblemsTest {
  private final List<String> effects = new ArrayList<>();
  private final MemberProblems problems =
      new MemberProblems(effects::add, () -> effects.add("give up"));

  @Test
  void aShortOutageIsSilentAndALongOneIsReportedOnce() {
    observe(9, "no leader");
    observe(1, "");
    assertThat(effects).isEmpty();

    observe(100, "no leader");
    observe(2, "");
    assertThat(effects).containsExactly("still trying: no leader", "the problem is resolved");
  }

  @Test
  void onlyARejectionThatPersistsEndsTheWaiting() {
    observe(1, "the token is unknown or has been revoked");
    observe(1, "");
    assertThat(effects).isEmpty();

    observe(2, "the token is unknown or has been revoked");
    assertThat(effects).containsExactly("give up");
    assertThat(problems.failure().orElseThrow().code()).isEqualTo(ExitCode.PERMISSION);
  }

  @Test
  void aGroupThatCannotBeCreatedIsNotAnOutage() {
    assertThat(
            List.of(
                "join.create_group.ttl_millis: cannot create the group: 5 is not between 1000 and 60000",
                "cannot create the group: web-1 is not authorized to create groups",
                "limits.groups: cannot create the group: the limit of 2 groups has been reached"))
        .extracting(MemberProblems::exitCode)
        .containsExactly(ExitCode.USAGE, ExitCode.PERMISSION, ExitCode.FAILED);
  }

  private void observe(int seconds, String problem) {
    Collections.nCopies(seconds, problem).forEach(problems);
  }
}
