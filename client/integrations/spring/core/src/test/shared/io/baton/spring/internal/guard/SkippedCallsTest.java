package io.baton.spring.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SkippedCallsTest {
  @Test
  void everyCallIsCountedButEachMethodLogsOnceInTenMinutes() {
    AtomicLong clock = new AtomicLong();
    SkippedCalls calls = new SkippedCalls(clock::get);
    SkippedCalls.GuardedMethod send = new SkippedCalls.GuardedMethod("reports", "Reports.send");
    int logged = 0;

    for (int second = 0; second < 3600; second++) {
      clock.set(TimeUnit.SECONDS.toNanos(second));
      logged += calls.record(send, "passive") ? 1 : 0;
    }

    assertThat(logged).isEqualTo(6);
    assertThat(calls.record(new SkippedCalls.GuardedMethod("reports", "Mail.send"), "passive"))
        .isTrue();
    Map<String, Long> counts = new HashMap<>();
    calls.observe((method, count) -> counts.put(method.name(), count.get()));
    assertThat(counts).isEqualTo(Map.of("Reports.send", 3600L, "Mail.send", 1L));
  }
}
