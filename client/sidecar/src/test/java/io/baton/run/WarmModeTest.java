package io.baton.run;

import static io.baton.run.guard.ScriptDirectory.IDLE;
import static io.baton.run.guard.ScriptDirectory.TIMEOUT;
import static io.baton.run.guard.ScriptDirectory.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.baton.agent.ForcedStopException;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.os.Signal;
import io.baton.run.os.WorkerProcess;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag(Tier.SLOW)
final class WarmModeTest extends RealGuardTest {
  private static final String SERVICE = "trap 'exit 0' TERM; echo $$ >new; mv new pid; " + IDLE;
  private static final String SIGNAL_SERVICE =
      "trap 'echo active >>roles' USR1; trap 'echo passive >>roles' USR2; trap 'echo reload"
          + " >>roles' WINCH; "
          + SERVICE;
  private static final String LOG_ACTIVE = "echo active $BATON_EPOCH >>roles";
  private static final String LOG_PASSIVE = "echo passive $BATON_EPOCH >>roles";
  private static final String STOP_SERVICE =
      "until [ -e pid ]; do sleep 0.01; done; pid=$(cat pid); rm pid; kill $pid";

  private void start(String script, String onActive, String onPassive, Duration startTimeout)
      throws Exception {
    RunSettings.Warm warm = new RunSettings.Warm(onActive, onPassive, startTimeout, false);
    command = new SupervisorFixture(guard, scripts.line(script), warm, null, 3);
  }

  private void startWithSignal(String script, String onActive) throws Exception {
    RunSettings.Warm warm = new RunSettings.Warm(onActive, "SIGUSR2", TIMEOUT, false);
    command = new SupervisorFixture(guard, scripts.line(script), warm, Duration.ofMillis(100), 3);
  }

  private void startWithHooks(String onPassive) throws Exception {
    start(SERVICE, scripts.line(LOG_ACTIVE), scripts.line(onPassive), TIMEOUT);
  }

  @Test
  void theCommandIsMadePassiveFirstAndKeepsRunningThroughBothRoles() throws Exception {
    startWithHooks(LOG_PASSIVE);

    command.promote();
    command.demote();

    assertThat(scripts.lines("roles")).containsExactly("passive", "active 7", "passive 7");
    assertThat(command.workload.isCommandRunning()).isTrue();
    assertThat(command.metrics.starts).hasValue(1);
  }

  @Test
  void workersThatASignalDoesNotReachAreGoneAfterTheDemotion() throws Exception {
    String worker = "(: >>worker-$1; " + IDLE + ") &";
    startWithSignal(
        "work() { " + worker + " }; trap 'work 1; work 2' USR1; trap : USR2; " + IDLE, "SIGUSR1");
    command.promote();
    scripts.awaitFile("worker-1");
    scripts.awaitFile("worker-2");
    List<WorkerProcess> active = WorkerProcess.findAll();
    assertThat(active).hasSizeGreaterThanOrEqualTo(2);

    try {
      command.demote();
    } catch (ForcedStopException tooSlowForTheShortGrace) {
      // The workers must be gone either way.
    }

    assertThat(WorkerProcess.findAll()).doesNotContainAnyElementsOf(active);
    until(() -> command.metrics.starts.get() == 2);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.PROGRAMS)
  void workersThatDoNotServeTheHooksUrlAreGoneAfterTheDemotion() throws Exception {
    HttpServer hooks =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    hooks.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    hooks.start();
    try {
      String url = "http://127.0.0.1:" + hooks.getAddress().getPort();
      String worker = "(" + IDLE + ") & ";
      start(worker + worker + "wait", url + "/promote", url + "/demote", TIMEOUT);
      command.promote();
      until(() -> command.member.has(Source.STOP, Kind.UNCHECKED));
      List<WorkerProcess> active = WorkerProcess.findAll();
      assertThat(active).hasSizeGreaterThanOrEqualTo(2);

      command.demote();

      assertThat(WorkerProcess.findAll()).doesNotContainAnyElementsOf(active);
      until(() -> command.metrics.starts.get() == 2);
    } finally {
      hooks.stop(0);
    }
  }

  @Test
  void theMemberIsNotReadyWhileTheHookFails() throws Exception {
    start(SERVICE, "true", scripts.line("echo try >>tries; [ -e up ]"), Duration.ofMinutes(5));

    until(() -> scripts.lines("tries").size() >= 2);
    assertThat(command.isReady()).isFalse();

    Files.createFile(scripts.file("up"));
    command.awaitReady();
  }

  @Test
  void aCommandThatCannotBeMadePassiveIsStoppedUntilThePromotion() throws Exception {
    start(SERVICE, scripts.line(LOG_ACTIVE), "false", Duration.ofMillis(1));

    until(() -> command.member.has(Source.STANDBY, Kind.UNCHECKED));
    assertThat(command.workload.isCommandRunning()).isFalse();

    command.promote();
    assertThat(command.workload.isCommandRunning()).isTrue();
    assertThat(scripts.lines("roles")).containsExactly("active 7");
  }

  @Test
  void aCommandWhoseHookFailsCanFillAVacancyAtOnce() throws Exception {
    start(SERVICE, scripts.line(LOG_ACTIVE), "false", RunSettings.Warm.DEFAULT_START_TIMEOUT);
    command.awaitReady();

    command.grant();

    assertThat(command.workload.isCommandRunning()).isTrue();
    assertThat(scripts.lines("roles")).containsExactly("active 7");
  }

  @Test
  void aCommandThatIsDeclaredToStartSlowlyIsNotPromotedEarly() throws Exception {
    start(SERVICE, "true", scripts.line("echo try >>tries; false"), Duration.ofMinutes(5));

    until(() -> scripts.lines("tries").size() >= 2);

    assertThat(command.isReady()).isFalse();
  }

  @Test
  void afterAFailedEarlyPromotionTheCommandGetsTimeToStart() throws Exception {
    start(SERVICE, "false", "false", Duration.ofMillis(300));
    command.awaitReady();
    assertThatThrownBy(command::grant).hasMessageContaining("--on-active");
    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);

    until(() -> !command.isReady());
    command.awaitReady();

    assertThat(command.member.has(Source.STANDBY, Kind.UNCHECKED)).isTrue();
  }

  @Test
  void aCommandThatItsDemotionStopsIsRestarted() throws Exception {
    startWithHooks("[ -z \"$BATON_EPOCH\" ] || { " + STOP_SERVICE + "; }");
    command.promote();

    command.demote();

    until(() -> command.metrics.starts.get() == 2 && command.isReady());
    assertThat(command.exit.isDone()).isFalse();
  }

  @Test
  void aHookThatAlwaysStopsTheCommandCausesNoRestartLoop() throws Exception {
    startWithHooks(STOP_SERVICE);

    until(() -> command.isReady() && !command.workload.isCommandRunning());
    command.promote();

    assertThat(command.metrics.starts).hasValue(2);
    assertThat(command.exit.isDone()).isFalse();
  }

  @Test
  void aFailedDemotionKillsAndRestartsTheCommand() throws Exception {
    startWithHooks("[ -z \"$BATON_EPOCH\" ]");
    command.promote();

    assertThatThrownBy(command::demote)
        .isInstanceOf(ForcedStopException.class)
        .hasMessage("the command was killed: --on-passive exited with status 1");

    until(() -> command.metrics.starts.get() == 2 && command.isReady());
  }

  @Test
  void theHookAlsoRunsWhenTheLeaseIsLost() throws Exception {
    startWithHooks(LOG_PASSIVE);
    command.promote();
    command.leaseRemaining = Duration.ZERO;

    assertThatThrownBy(command::demote).isInstanceOf(ForcedStopException.class);

    until(() -> scripts.lines("roles").size() == 4);
    assertThat(scripts.lines("roles"))
        .containsExactly("passive", "active 7", "passive 7", "passive");
  }

  @Test
  void aCommandThatCrashesWhileActiveIsSignalledAgainOnceItHasItsHandler() throws Exception {
    startWithSignal("sleep 0.2; " + SIGNAL_SERVICE, "SIGUSR1");
    until(() -> !scripts.lines("roles").isEmpty());
    command.promote();
    until(() -> scripts.lines("roles").size() == 2 && !scripts.lines("pid").isEmpty());

    ProcessHandle.of(Long.parseLong(scripts.lines("pid").get(0))).orElseThrow().destroyForcibly();

    until(() -> scripts.lines("roles").size() == 3);
    assertThat(scripts.lines("roles")).containsExactly("passive", "active", "active");
    assertThat(command.metrics.starts).hasValue(2);
  }

  @Test
  void aSignalThatSwitchesTheRoleIsNotForwarded() throws Exception {
    startWithSignal(SIGNAL_SERVICE, "USR1");
    until(() -> !scripts.lines("pid").isEmpty() && !scripts.lines("roles").isEmpty());

    command.workload.forward(Signal.USR1);
    command.workload.forward(Signal.WINCH);

    until(() -> scripts.lines("roles").contains("reload"));
    assertThat(scripts.lines("roles")).containsExactly("passive", "reload");
  }

  @Test
  void aDemotionBySignalKillsTheBackgroundJobsOfThePromotion() throws Exception {
    startWithSignal(SIGNAL_SERVICE, scripts.line("(" + IDLE + ") & echo $! >job"));
    command.promote();
    ProcessHandle job = ProcessHandle.of(Long.parseLong(scripts.lines("job").get(0))).orElseThrow();

    command.demote();

    assertThat(job.isAlive()).isFalse();
  }

  @Test
  void theWaitAfterASignalEndsBeforeTheHandoverWouldBeForced() throws Exception {
    RunSettings.Warm warm = new RunSettings.Warm("true", "SIGCONT", TIMEOUT, false);
    command = new SupervisorFixture(guard, scripts.line(SERVICE), warm, null, 3);
    command.demoteDeadline = Duration.ofMillis(100);
    command.promote();

    command.demote();

    assertThat(command.workload.isCommandRunning()).isTrue();
    assertThat(command.metrics.starts).hasValue(1);
  }

  @Test
  void anInterruptedPromotionKillsTheCommandButARefusedOneDoesNot() throws Exception {
    String refusesOnce = "mkdir refused 2>/dev/null && exit 1; :>promoting; " + IDLE;
    start(SERVICE, scripts.line(refusesOnce), "true", TIMEOUT);
    assertThatThrownBy(command::promote).hasMessageStartingWith("--on-active exited with status 1");
    command.demote();
    assertThat(command.metrics.starts).hasValue(1);

    Thread promoting = Thread.currentThread();
    new Thread(
            () -> {
              scripts.awaitFile("promoting");
              promoting.interrupt();
            })
        .start();
    assertThatThrownBy(command::promote).isInstanceOf(InterruptedException.class);
    command.demote();

    until(() -> command.metrics.starts.get() == 2);
  }

  @Test
  void aCommandThatIsRestartedUnderALeaseGetsNoEpoch() throws Exception {
    start("echo epoch=$BATON_EPOCH >>starts; " + SERVICE, "true", "true", TIMEOUT);
    command.promote();
    until(() -> !scripts.lines("pid").isEmpty());

    ProcessHandle.of(Long.parseLong(scripts.lines("pid").get(0))).orElseThrow().destroyForcibly();

    until(() -> scripts.lines("starts").size() == 2);
    assertThat(scripts.lines("starts")).containsOnly("epoch=");
  }

  @Test
  void aHookThatInsistsOnAFormStillGetsOne() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String type = exchange.getRequestHeaders().getFirst("Content-Type");
          exchange.sendResponseHeaders(type.endsWith("form-urlencoded") ? 204 : 415, -1);
          exchange.close();
        });
    server.start();
    try {
      start(SERVICE, "http://127.0.0.1:" + server.getAddress().getPort(), "true", TIMEOUT);

      assertThatCode(command::promote).doesNotThrowAnyException();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aPostCarriesTheEpochAndMustGetASuccessfulResponse() throws Exception {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String epoch = exchange.getRequestHeaders().getFirst("Baton-Epoch");
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + epoch);
          exchange.sendResponseHeaders(requests.size() < 3 ? 204 : 500, -1);
          exchange.close();
        });
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      start(SERVICE, url + "/promote", url + "/demote", TIMEOUT);
      command.promote();

      assertThatThrownBy(command::demote).hasMessageEndingWith("responded with status 500");
      assertThat(requests)
          .startsWith("POST /demote jobs=0", "POST /promote jobs=7", "POST /demote jobs=7");
    } finally {
      server.stop(0);
    }
  }
}
