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
  private static final Duration LONG = Duration.ofMinutes(1);

  private final FailoverNotification notice = Notices.of("web", 100);

  @Test
  void aCommandGetsTheNoticeInVariablesAndOnItsInput(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("told");
    String names = "$BATON_CLUSTER $BATON_GROUP $BATON_SLOT $BATON_FROM $BATON_TO $BATON_EPOCH";

    new CommandHook("{ echo " + names + " $BATON_CAUSE; cat; } >'" + file + "'", LONG).tell(notice);

    assertThat(Files.readAllLines(file))
        .containsExactly(
            "prod web 0 a b 100 SESSION_EXPIRED",
            "{\"cluster\":\"prod\",\"group\":\"web\",\"slot\":0,\"from\":\"a\",\"to\":\"b\",\"epoch\":100,\"cause\":\"SESSION_EXPIRED\",\"detail\":\"said"
                + " \\\"no\\\"\\n"
                + "$(true)\",\"planned\":false,\"detectedMillis\":100,\"activeMillis\":109,\"text\":\"b"
                + " is it.\"}");
  }

  @Test
  void oneThatFailsIsQuotedByItsLastWordsHoweverMuchItSays() {
    CommandHook talkative = new CommandHook("seq 50000; echo no route >&2; exit 3", LONG);

    assertThatThrownBy(() -> talkative.tell(notice))
        .isInstanceOf(IOException.class)
        .message()
        .startsWith("exit code 3: ")
        .endsWith("50000 no route")
        .hasSizeLessThan(400);
  }

  @Test
  void oneThatHangsIsKilled() {
    assertThatThrownBy(() -> new CommandHook("sleep 600", Duration.ofMillis(50)).tell(notice))
        .hasMessage("killed after 50ms");
  }

  @Test
  void whatItHasStartedEndsWithIt(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("pid");
    CommandHook parent = new CommandHook("sleep 600 & echo $! >'" + file + "'; wait", LONG);
    ExecutorService caller = Executors.newSingleThreadExecutor();
    var unused =
        caller.submit(
            () -> {
              parent.tell(notice);
              return notice;
            });
    await().atMost(LONG).until(() -> Files.exists(file) && Files.readString(file).endsWith("\n"));
    ProcessHandle child = ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).get();

    caller.shutdownNow();

    // A killed process that has not been reaped yet has no command.
    await().atMost(LONG).until(() -> child.info().command().isEmpty());
  }
}
