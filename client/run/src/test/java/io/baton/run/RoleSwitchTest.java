package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How real processes are told of their role. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RoleSwitchTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Map<String, String> TOLD =
      Map.of(Told.GROUP, "jobs", Told.MEMBER, "a", Told.EPOCH, "17");

  private final String supervisor = UUID.randomUUID().toString().replace('-', '_');
  @TempDir Path directory;
  private int runs;

  @AfterEach
  void killAll() {
    assertThat(new Family(Mark.ofAllRuns(supervisor)).kill(PATIENCE.toNanos())).isTrue();
  }

  private Child start(List<String> line, Map<String, String> environment) throws IOException {
    return Child.start(line, environment, supervisor, ++runs);
  }

  private Child shell(String line) throws IOException {
    return start(List.of("/bin/sh", "-c", line), Map.of());
  }

  private static long soon() {
    return System.nanoTime() + PATIENCE.toNanos();
  }

  private String said() throws IOException {
    Path file = directory.resolve("said");
    return Files.exists(file) ? Files.readString(file).strip() : "";
  }

  @Test
  void aSignalReachesTheCommand() throws Exception {
    Child command =
        shell(
            "trap 'echo active >said' USR1; echo up >said; while :; do sleep 0.02; done"
                .replace("said", directory.resolve("said").toString()));
    await().atMost(PATIENCE).until(() -> said().equals("up"));

    new SignalSwitch("SIGUSR1", false).tell(command, TOLD, soon());
    await().atMost(PATIENCE).until(() -> said().equals("active"));
  }

  @Test
  void aSignalWhoseEffectCannotBeSeenTakesAllOfItsTime() throws Exception {
    Path said = directory.resolve("said");
    Child command = shell("trap '' USR2; echo up >" + said + "; while :; do sleep 0.02; done");
    await().atMost(PATIENCE).until(() -> said().equals("up"));
    long until = System.nanoTime() + Duration.ofMillis(300).toNanos();
    new SignalSwitch("SIGUSR2", true).tell(command, TOLD, until);
    assertThat(System.nanoTime() - until).isGreaterThanOrEqualTo(0);
  }

  @Test
  void aLineOfShellIsToldTheEpochAndSaysWhyItFailed() throws Exception {
    Child command = shell("sleep 100");
    String file = directory.resolve("said").toString();
    new ProgramSwitch("echo $BATON_GROUP $BATON_EPOCH >" + file, this::start)
        .tell(command, TOLD, soon());
    assertThat(said()).isEqualTo("jobs 17");

    assertThatThrownBy(
            () ->
                new ProgramSwitch("echo no disk >&2; exit 4", this::start)
                    .tell(command, TOLD, soon()))
        .hasMessageContaining("ended with 4");
    assertThat(command.isAlive()).isTrue();
  }

  @Test
  void oneThatTakesTooLongIsKilledAndFails() throws Exception {
    Child command = shell("sleep 100");
    assertThatThrownBy(
            () ->
                new ProgramSwitch("sleep 100", this::start)
                    .tell(command, TOLD, System.nanoTime() + Duration.ofMillis(200).toNanos()))
        .hasMessageContaining("took too long");
    assertThat(new Family(Mark.of(supervisor, runs)).living()).isEmpty();
  }

  @Test
  void aPostCarriesTheEpochAndHasToBeAnsweredWell() throws Exception {
    AtomicReference<String> heard = new AtomicReference<>("");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          heard.set(
              exchange.getRequestMethod()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Baton-Epoch"));
          exchange.sendResponseHeaders(
              exchange.getRequestURI().getPath().equals("/on") ? 204 : 500, -1);
          exchange.close();
        });
    server.start();
    try {
      Child command = shell("sleep 100");
      String base = "http://127.0.0.1:" + server.getAddress().getPort();
      new HttpSwitch(URI.create(base + "/on")).tell(command, TOLD, soon());
      assertThat(heard.get()).isEqualTo("POST jobs=17");
      assertThatThrownBy(() -> new HttpSwitch(URI.create(base + "/no")).tell(command, TOLD, soon()))
          .hasMessageContaining("answered 500");
    } finally {
      server.stop(0);
    }
  }
}
