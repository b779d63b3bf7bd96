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

  private void observe(int seconds, String problem) {
    Collections.nCopies(seconds, problem).forEach(problems);
  }
}
