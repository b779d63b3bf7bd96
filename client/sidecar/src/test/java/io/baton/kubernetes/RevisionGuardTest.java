package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RevisionGuardTest {
  private static final RouteStamp VIEW = new RouteStamp("jobs/0", "one", 10, 7);

  private final AtomicLong clock = new AtomicLong();
  private final RevisionGuard guard = new RevisionGuard(clock::get);

  private RouteStamp admitAfterDelay(RouteStamp found) {
    clock.addAndGet(RevisionGuard.TAKEOVER_DELAY.toNanos());
    return guard.admit(VIEW, List.of(found), "the route");
  }

  @Test
  void aRepairFromAnOlderViewOfTheSameLeaseKeepsTheHigherRevision() {
    RouteStamp newer = new RouteStamp("jobs/0", "one", 20, 7);
    assertThat(admitAfterDelay(newer)).isEqualTo(newer);
  }

  @Test
  void aTakeoverIsRetriedUntilItIsWrittenAndThenNotRepeated() {
    RouteStamp foreign = new RouteStamp("jobs/0", "two", 20, 7);
    assertThatThrownBy(() -> admitAfterDelay(foreign)).hasMessageContaining("taking it over");
    assertThat(admitAfterDelay(foreign)).isEqualTo(VIEW);
    assertThat(admitAfterDelay(foreign)).isEqualTo(VIEW);
    guard.onWritten();
    assertThatThrownBy(() -> admitAfterDelay(foreign)).hasMessageContaining("Baton cluster two");
  }

  @Test
  void theDelayRestartsIfTheOtherWriterMakesProgress() {
    for (int revision = 20; revision < 23; revision++) {
      RouteStamp foreign = new RouteStamp("", "", revision, 0);
      assertThatThrownBy(() -> admitAfterDelay(foreign)).hasMessageContaining("taking it over");
    }
  }
}
