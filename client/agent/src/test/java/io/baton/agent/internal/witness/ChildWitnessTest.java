package io.baton.agent.internal.witness;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.tls.Tokens;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Isolated("it counts the children of this process")
final class ChildWitnessTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long MAX_RESIDENT_KILOBYTES = 5_000;

  private final AsyncLog log = new AsyncLog(RuntimeThreads.named("log"));
  private final List<ProcessHandle> earlier = ProcessHandle.current().children().toList();
  private final ChildWitness child = new ChildWitness();
  private final String secret = Tokens.create();

  /** Never responds. */
  private final ServerSocket coordinator = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  ChildWitnessTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    coordinator.close();
    log.close();
  }

  private PendingReport report() throws IOException {
    List<String> addresses = List.of("127.0.0.1:" + coordinator.getLocalPort());
    return new PendingReport(
        new Registration(secret, "m", WatchedProcess.current(), "", addresses),
        "",
        600,
        PendingReport.NO_SESSION);
  }

  private int add() throws IOException {
    return child.put(ChildWitness.NO_SLOT, new ChildWitness.AgentReport(report(), false, log));
  }

  private List<ProcessHandle> newChildren() {
    return ProcessHandle.current().children().filter(each -> !earlier.contains(each)).toList();
  }

  /** Waits for a shell that has begun its script. */
  private ProcessHandle awaitShell() {
    return await()
        .atMost(TIMEOUT)
        .until(
            () ->
                newChildren().stream()
                    .filter(each -> each.info().commandLine().orElse("").contains("sh -c"))
                    .filter(each -> !each.info().command().orElse("").endsWith("setsid"))
                    .filter(each -> Files.exists(Path.of("/proc/" + each.pid(), "fd/3")))
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static String read(ProcessHandle process, String file) throws IOException {
    return Files.readString(Path.of("/proc/" + process.pid(), file));
  }

  @Test
  void agentsShareOneSmallShellWithoutFilesThatEndsWithTheLastOfThem() throws Exception {
    List<Integer> slots = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      slots.add(add());
    }
    ProcessHandle shell = awaitShell();

    slots.subList(1, slots.size()).forEach(child::remove);

    assertThat(newChildren()).containsExactly(shell);
    assertThat(read(shell, "cmdline") + read(shell, "environ"))
        .doesNotContain(secret, report().encode());
    assertThat(read(shell, "cmdline")).doesNotContain("java");
    assertThat(Files.readSymbolicLink(Path.of("/proc/" + shell.pid(), "fd/3")).toString())
        .endsWith(" (deleted)");
    String status = read(shell, "status");
    assertThat(status).contains("NSsid:\t" + shell.pid());
    assertThat(Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1")))
        .isLessThan(MAX_RESIDENT_KILOBYTES);

    child.remove(slots.getFirst());

    await().atMost(TIMEOUT).until(() -> newChildren().isEmpty());
  }

  @Test
  void aShellThatDiesIsRestarted() throws Exception {
    int slot = add();
    ProcessHandle first = awaitShell();

    first.destroyForcibly();
    await().atMost(TIMEOUT).until(() -> !first.isAlive());

    assertThat(awaitShell()).isNotEqualTo(first);
    child.remove(slot);
  }

  @Test
  void aJvmReplacesTheShellWhileAnAgentHasAnExplicitWitness() throws Exception {
    int plain = add();
    ProcessHandle first = awaitShell();

    int explicit =
        child.put(ChildWitness.NO_SLOT, new ChildWitness.AgentReport(report(), true, log));
    await().atMost(TIMEOUT).until(() -> !first.isAlive() && newPrograms().equals(List.of("java")));

    child.remove(explicit);
    awaitShell();
    await().atMost(TIMEOUT).until(() -> newPrograms().size() == 1);
    assertThat(newPrograms()).doesNotContain("java");
    child.remove(plain);
    await().atMost(TIMEOUT).until(() -> newChildren().isEmpty());
  }

  private List<String> newPrograms() {
    return newChildren().stream()
        .map(each -> each.info().command().orElse("").replaceFirst(".*/", ""))
        .toList();
  }

  @Test
  void aMarkerMustBeAnEmptyFileInTheStateDirectory(@TempDir Path directory) throws IOException {
    AgentBuilder builder = Agent.builder().endpoints("127.0.0.1:1").group("g").member("m");
    assertThatThrownBy(builder.crashWitnessMarker("new")::start)
        .hasMessageContaining("requires a state directory");

    Files.writeString(directory.resolve("used"), "\n");
    for (String name : List.of("", "missing", "used")) {
      assertThatThrownBy(builder.stateDirectory(directory).crashWitnessMarker(name)::start)
          .hasMessageContaining("is not the name of an empty file");
    }
  }
}
