package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class GcPauseAllowanceTest {
  private final CoreSettings settings = withElectionMax(600);

  private static CoreSettings withElectionMax(long millis) {
    return new CoreSettings("test", "n1", millis, 10);
  }

  @Test
  void aTtlThatIsSafeStaysSafeInALargeCluster() {
    for (long ttl = settings.safeTtlMillis(); ttl <= 60_000; ttl += 100) {
      long allowance = settings.gcPauseAllowanceMillis(100_000, LongStream.of(60_000, ttl));

      assertThat(withElectionMax(2 * allowance).safeTtlMillis()).isLessThanOrEqualTo(ttl);
    }
  }

  @Test
  void theStatedCapacityOutlastsAPauseOfOneSecondAlsoBesideATtlThatIsUnsafeAnyway() {
    assertThat(settings.gcPauseAllowanceMillis(30_000, LongStream.of(10_000, 1_000)))
        .isGreaterThanOrEqualTo(1_000);
  }
}
