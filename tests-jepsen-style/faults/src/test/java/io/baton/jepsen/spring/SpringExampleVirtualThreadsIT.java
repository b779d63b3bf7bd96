package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Like {@link SpringExampleIT}, on virtual threads. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires({
  Need.NAMESPACES,
  Need.ROOT,
  Need.POSTGRES,
  Need.KAFKA,
  Need.RABBITMQ,
  Need.ARTEMIS,
  Need.SPRING_EXAMPLE
})
@WithTestbed
final class SpringExampleVirtualThreadsIT {
  static IntStream boots() {
    return SpringTrialRun.bootVersions(/* virtualThreads= */ true);
  }

  @ParameterizedTest
  @MethodSource("boots")
  void failoversCauseNoDamage(int boot, Testbed testbed) throws Exception {
    SpringTrialResult result = SpringTrialRun.run(testbed, boot, true, true);

    assertThat(result.isClean()).as(result.summary()).isTrue();
  }
}
