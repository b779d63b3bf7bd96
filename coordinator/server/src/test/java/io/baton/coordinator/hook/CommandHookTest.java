package io.baton.coordinator.hook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandHookTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final FailoverNotification notification = SampleNotifications.of("web", 100);

  @Test
  void passesTheNotificationInEnvironmentVariablesAndOnStdin(@TempDir Path directory)
      throws Exception {
    Path file = directory.resolve("told");
    String names = "$BATON_CLUSTER $BATON_GROUP $BATON_SLOT $BATON_FROM $BATON_TO $BATON_EPOCH";

    new CommandHook("{ echo " + names + " $BATON_CAUSE; cat; } >'" + file + "'", TIMEOUT)
        .deliver(notification);

    assertThat(Files.readAllLines(file))
        .containsExactly(
            "prod web 0 a b 100 SESSION_EXPIRED",
            "{\"cluster\":\"prod\",\"group\":\"web\",\"slot\":0,\"from\":\"a\",\"to\":\"b\",\"epoch\":100,\"cause\":\"SESSION_EXPIRED\",\"detail\":\"said"
                + " \\\"no\\\"\\n"
                + "$(true)\",\"planned\":false,\"detectedMillis\":100,\"activeMillis\":109,\"text\":\"b"
                + " is it.\"}");
  }

  @Test
  void reportsOnlyTheOutputTailOfAFailedCommand() {
    CommandHook verbose = new CommandHook("seq 50000; echo no route >&2; exit 3", TIMEOUT);

    assertThatThrownBy(() -> verbose.deliver(notification))
        .isInstanceOf(IOException.class)
        .message()
        .startsWith("exit code 3: ")
        .endsWith("50000 no route")
        .hasSizeLessThan(400);
  }

  @Test
  void killsACommandThatTimesOut() {
    assertThatThrownBy(
            () -> new CommandHook("sleep 600", Duration.ofMillis(50)).deliver(notification))
        .hasMessage("killed after 50ms");
  }

  @Test
  void killsChildProcessesWithTheCommand(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("pid");
    CommandHook parent = new CommandHook("sleep 600 & echo $! >'" + file + "'; wait", TIMEOUT);
    ExecutorService caller = Executors.newSingleThreadExecutor();
    var _ =
        caller.submit(() -> {
          parent.deliver(notification);
          return notification;
        });
    await()
        .atMost(TIMEOUT)
        .until(() -> Files.exists(file) && Files.readString(file).endsWith("\n"));
    ProcessHandle child = ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).get();

    caller.shutdownNow();

    // A killed process that has not been reaped yet has no command.
    await().atMost(TIMEOUT).until(() -> child.info().command().isEmpty());
  }

  @Test
  void removesColorsFromTheOutputOfAFailedCommand() {
    CommandHook colored = new CommandHook("printf '\\033[31mERROR\\033[0m'; exit 3", TIMEOUT);
    assertThatThrownBy(() -> colored.deliver(notification)).hasMessage("exit code 3: ERROR");
  }
}
