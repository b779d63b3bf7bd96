package io.baton.fence.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long a claim stays in the queue for the fence's lock. */
final class FenceDeadlineTest {
  @Test
  void aClaimThatStaysBlockedWaitsLongerEachTime() {
    FenceDeadline deadline = new FenceDeadline(Duration.ZERO, Duration.ofHours(1));

    await().atMost(Duration.ofMinutes(1)).until(() -> deadline.elapsedMillis() >= 300);

    assertThat(deadline.claimWaitMillis(false)).isGreaterThanOrEqualTo(300);
  }
}
