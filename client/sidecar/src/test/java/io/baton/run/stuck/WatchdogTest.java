package io.baton.run.stuck;

import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.UnixDatagrams;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class WatchdogTest {
  @Test
  void aCommandGetsNoSocketWithoutMaxSilence() {
    try (Watchdog watchdog = new Watchdog(() -> Duration.ZERO, line -> {})) {
      assertThat(watchdog.onStart()).isEmpty();
    }
  }

  @Test
  void otherMessagesAreIgnoredAndALaterInstanceOwesKeepalivesFromItsStart() throws Exception {
    try (Watchdog watchdog = new Watchdog(() -> Duration.ofSeconds(30), line -> {})) {
      Map<String, String> variables = watchdog.onStart();
      assertThat(variables).hasSize(2).containsEntry("WATCHDOG_USEC", "30000000");
      String socket = variables.getOrDefault("NOTIFY_SOCKET", "").replace('@', '\0');

      for (String message : new String[] {"", "x".repeat(10_000), "\0=\u00ff", "WATCHDOG=1"}) {
        UnixDatagrams.send(socket, message);
      }

      until(() -> watchdog.signs().keepalives() == 1);
      assertThat(watchdog.onStart()).isNotEqualTo(variables);
      assertThat(watchdog.signs().keepalives()).isZero();
      assertThat(watchdog.signs().due()).isTrue();
    }
  }
}
