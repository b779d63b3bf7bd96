package io.baton.dbscheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.testkit.FakeAgent;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class NodeNameTest {
  /** Below feature level 7, only the time that the lock was granted for outlives a session. */
  @Test
  void aNameIsReplacedLongBeforeTheTimeOfItsGrantRunsOut() {
    AtomicLong nanos = new AtomicLong();
    try (FakeAgent agent = new FakeAgent("g", "a")) {
      NodeName name =
          new NodeName(
              agent.group().locks(),
              new SchedulerName.Fixed("a"),
              Duration.ofMinutes(30),
              nanos::get);
      name.acquire();
      String first = name.getName();
      nanos.set(Duration.ofHours(11).toNanos());
      assertThat(name.needsReplacing()).isFalse();

      nanos.set(Duration.ofHours(12).toNanos());

      assertThat(name.needsReplacing()).isTrue();
      name.giveUp().orElseThrow().close();
      name.acquire();
      assertThat(name.getName()).isNotEqualTo(first).matches(NodeName::isLockName);
      assertThat(name.needsReplacing()).isFalse();
    }
  }
}
