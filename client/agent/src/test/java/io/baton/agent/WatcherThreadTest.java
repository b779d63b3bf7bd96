package io.baton.agent;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the threads of the whole JVM, which only the gate gives to a single class. */
@Tag(Tier.GATE)
@Tag(Area.MEMBERS)
final class WatcherThreadTest {
  private static long watchers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("baton-work-watcher"))
        .count();
  }

  @Test
  void theWatchersThreadRunsOnlyFromTheFirstWorkUntilTheAgentIsClosed() throws Exception {
    try (Agent agent = Agent.builder().local(true).group("g").member("a").start()) {
      assertThat(watchers()).isZero();

      agent.group().ready();
      assertThat(agent.group().awaitActive(Duration.ofMinutes(1))).isPresent();

      assertThat(watchers()).isOne();
    }
    await().until(() -> watchers() == 0);
  }
}
