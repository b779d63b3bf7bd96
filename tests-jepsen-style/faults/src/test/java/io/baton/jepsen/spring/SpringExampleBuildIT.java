package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.SpringExample;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example's own tests. It runs alone, because Maven rewrites jars that others use. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Isolated
final class SpringExampleBuildIT {
  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void theExamplesOwnTestsPass(int boot) {
    assertThat(
            SpringExample.build(
                boot,
                "-Dtest=io.baton.example.billing.*Test",
                "-Dsurefire.failIfNoSpecifiedTests=false"))
        .containsPattern("(?m)Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0$");
  }
}
