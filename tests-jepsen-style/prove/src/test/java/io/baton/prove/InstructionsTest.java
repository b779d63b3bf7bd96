package io.baton.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the workflow and the contributors' page in line with the tests. */
final class InstructionsTest {
  @Test
  void theScheduledWorkflowRunsEveryAreaOfTheSoak() throws Exception {
    assertThat(Files.readString(Checkout.root().resolve(".github/workflows/soak.yml")))
        .contains(Area.ALL.stream().map(area -> "- soak " + area + "\n").toList());
  }

  @Test
  void thePagesExampleIsATestOfTheGate() throws Exception {
    Path tests = Checkout.root().resolve("tests-jepsen-style");
    Path example =
        tests.resolve("faults/src/test/java/io/baton/jepsen/programs/PowerFailureIT.java");

    assertThat(Files.readString(example))
        .contains(Page.of(tests.resolve("README.md")).blocks("java").get(0));
  }
}
