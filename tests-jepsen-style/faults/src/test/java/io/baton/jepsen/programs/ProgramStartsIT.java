package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.CommandResult;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.HttpCheck;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How {@code baton run} judges the starts of a server that has one check with default settings. */
@Tag(Tier.SOAK)
@Requires(Need.PYTHON)
final class ProgramStartsIT extends ProgramTestBase {
  /** Longer than the default promote-deadline. */
  private static final Duration SLOW_START = Duration.ofSeconds(45);

  /** Waits while the file {@code starting} exists, and then opens its port. */
  private static final String SERVER =
      """
      import http.server, os, sys, time
      class Handler(http.server.BaseHTTPRequestHandler):
          def do_GET(self):
              redirect = os.path.exists("login") and self.path != "/login"
              self.send_response(302 if redirect else 200)
              self.send_header("Location", "/login")
              self.end_headers()
      open("pids", "a").write(f"{os.getpid()}\\n")
      while os.path.exists("starting"):
          time.sleep(0.1)
      http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
      """;

  private final String port = Integer.toString(FreePorts.one());
  private final List<String> server = List.of("/usr/bin/python3", "server.py", port);

  @BeforeEach
  void install() {
    host.write("server.py", SERVER);
    HttpCheck.Builder http = HttpCheck.newBuilder().setUrl("http://127.0.0.1:" + port + "/");
    spec.getChecksBuilder().addChecks(Check.newBuilder().setName("index").setHttp(http));
  }

  @Test
  void aCrashThatARestartHasRepairedIsInTheHistory() throws Exception {
    member("a").startActive(server);

    killAndAwaitTheRestart();

    awaitSuccessfulStart();
    assertThat(baton("history", GROUP).output()).containsPattern("a restarted .*in place");
  }

  @Test
  void checksThatFailDuringARestartCauseNoFailover() throws Exception {
    member("a").startActive(server);
    member("b").startReady(server);
    host.write("starting", "");

    killAndAwaitTheRestart();

    assertLeftAlone(Duration.ofSeconds(15));
    finishTheStart();
  }

  @Test
  void aSlowFirstStartIsLeftAloneBesideAStandby() throws Exception {
    host.write("starting", "");
    member("a").start(server);
    await("the start").until(() -> pids().size() == 1);
    member("b").startReady(server);

    assertLeftAlone(SLOW_START);

    finishTheStart();
  }

  @Test
  void aSlowRestartIsLeftAloneEvenWithRestartUnhealthy() throws Exception {
    member("a").options("--restart-unhealthy").startActive(server);
    host.write("starting", "");

    killAndAwaitTheRestart();

    assertLeftAlone(SLOW_START);
    finishTheStart();
  }

  @Test
  void aServerThatRedirectsToItsLoginStarts() throws Exception {
    host.write("login", "");

    member("a").start(server);

    await("a request").until(() -> log("a").contains("\"GET / HTTP/1.1\" 302"));
    await("the start")
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(group().actives()).as(log("a")).containsExactly("a"));
    awaitSuccessfulStart();
  }

  @Test
  void aSuccessorThatExitsWithStatusZeroBeforeItsCheckHasPassedNeverCountsAsStarted()
      throws Exception {
    member("a").startActive(server);
    member("b").startReady(List.of("true"));

    CommandResult drain = baton("drain", GROUP, "a");

    group().awaitActive("a");
    assertThat(testbed.operator().history().list(GROUP))
        .filteredOn(event -> event.getType().equals("LEASE_STARTED"))
        .extracting(Event::getMember)
        .as("the members that have started")
        .containsOnly("a");
    assertThat(drain.exitCode()).as(drain.output()).isNotZero();
  }

  /** The supervisor first gets the time to learn that the checked port is the program's own. */
  private void killAndAwaitTheRestart() throws IOException {
    await("three checks").until(() -> log("a").split("\" 200 ", -1).length > 3);
    host.run("kill -KILL " + pids().getFirst());
    await("the restart").until(() -> pids().size() == 2);
  }

  /** Verifies that the latest instance keeps running for that long, and that no other starts. */
  private void assertLeftAlone(Duration time) throws IOException {
    List<String> before = pids();
    ProcessHandle instance = ProcessHandle.of(Long.parseLong(before.getLast())).orElseThrow();
    await("the time of the start")
        .failFast(() -> {
          assertThat(instance.isAlive()).as("the program runs; the log is:%n%s", log("a")).isTrue();
          assertThat(pids()).isEqualTo(before);
        })
        .during(time)
        .until(instance::isAlive);
  }

  private void finishTheStart() throws IOException {
    List<String> before = pids();
    Files.delete(file("starting"));
    awaitSuccessfulStart();
    assertThat(pids()).isEqualTo(before);
  }

  private void awaitSuccessfulStart() {
    await("a's start has succeeded")
        .until(() ->
            group().actives().contains("a")
                && group().isReady("a")
                && group().member("a").orElseThrow().getConditionsCount() == 0);
  }

  private List<String> pids() throws IOException {
    return text("pids").lines().toList();
  }
}
