package io.baton.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.ExitCode;
import org.junit.jupiter.api.Test;

final class CommandFailureTest {
  @Test
  void aSuffixKeepsTheRefusal() {
    CommandFailure.Refusal refusal = new CommandFailure.Refusal("slots", "is too large");

    CommandFailure failure =
        new CommandFailure(ExitCode.USAGE, "invalid", refusal).withSuffix("nothing was changed");

    assertThat(failure.lines()).containsExactly("invalid; nothing was changed");
    assertThat(failure.refusal()).contains(refusal);
  }
}
