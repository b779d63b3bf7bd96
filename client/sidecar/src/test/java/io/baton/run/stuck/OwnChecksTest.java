package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.run.stuck.StallRule.Port;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class OwnChecksTest {
  private static final Verdict FAILED = new Verdict(Verdict.State.ILL, "refused");
  private static final ProbeStatus INDEX = failed("index", "127.0.0.1", 80);
  private static final ProbeStatus DATABASE = failed("database", "127.0.0.1", 5432);
  private static final ProbeStatus REMOTE = failed("remote", "192.0.2.77", 80);
  private static final ProbeStatus SCRIPT =
      new ProbeStatus("script", Optional.empty(), FAILED, OptionalLong.of(1), OptionalLong.of(2));

  private Optional<Set<Integer>> ports = Optional.of(Set.of(80));
  private final OwnChecks checks = new OwnChecks(() -> ports, false, line -> {});

  private Port sample(boolean limited, ProbeStatus... probes) {
    return checks.sample(List.of(probes), 0, limited, false);
  }

  @Test
  void onlyACheckOfAnAddressAtWhichTheProgramListensIsItsOwn() {
    assertThat(sample(true, DATABASE, REMOTE)).isEqualTo(Port.INCONCLUSIVE);
    assertThat(sample(true, DATABASE, INDEX)).isEqualTo(Port.SILENT);
    assertThat(sample(true, DATABASE, passing(INDEX))).isEqualTo(Port.PASSING);
  }

  @Test
  void aCheckStaysTheProgramsOwnWhenARestartedInstanceDoesNotListen() {
    assertThat(sample(true, passing(INDEX))).isEqualTo(Port.PASSING);
    ports = Optional.of(Set.of());

    assertThat(checks.sample(List.of(INDEX), 2, true, false)).isEqualTo(Port.SILENT);
  }

  @Test
  void aCheckThatGetsAnErrorResponseIsNotSilent() {
    ProbeStatus unavailable =
        new ProbeStatus("index", INDEX.address(), FAILED, OptionalLong.of(1), OptionalLong.empty());

    assertThat(sample(true, unavailable)).isEqualTo(Port.INCONCLUSIVE);
  }

  @Test
  void withEarlyRestartsAFailedCheckWithoutAResponseIsEnough() {
    OwnChecks early = new OwnChecks(() -> ports, true, line -> {});
    ProbeStatus unavailable =
        new ProbeStatus("index", INDEX.address(), FAILED, OptionalLong.of(1), OptionalLong.empty());

    assertThat(early.sample(List.of(INDEX), 0, true, false)).isEqualTo(Port.DEAD);
    assertThat(early.sample(List.of(unavailable, DATABASE), 0, true, false))
        .isEqualTo(Port.INCONCLUSIVE);
  }

  @Test
  void aCheckProvesAStartOnlyIfThatInstanceListensAtItsAddress() {
    assertThat(checks.reachesProgram(List.of(passing(DATABASE), passing(SCRIPT)), 0)).isFalse();
    assertThat(sample(false, passing(INDEX))).isEqualTo(Port.PASSING);
    assertThat(checks.reachesProgram(List.of(passing(INDEX)), 0)).isTrue();

    ports = Optional.of(Set.of());

    assertThat(checks.reachesProgram(List.of(passing(INDEX)), 0)).isFalse();
  }

  @Test
  void aCheckThatHasNeverPassedDoesNotCount() {
    ProbeStatus mistyped =
        new ProbeStatus(
            "index", INDEX.address(), FAILED, OptionalLong.empty(), OptionalLong.empty());

    assertThat(sample(true, mistyped)).isEqualTo(Port.INCONCLUSIVE);
  }

  @Test
  void aCommandCountsOnlyWithMaxSilenceAndUnlessAnotherCheckIsKnownToBeTheProgramsOwn() {
    assertThat(sample(false, SCRIPT, DATABASE)).isEqualTo(Port.INCONCLUSIVE);
    assertThat(sample(true, SCRIPT, DATABASE)).isEqualTo(Port.SILENT);
    assertThat(sample(true, SCRIPT, passing(INDEX))).isEqualTo(Port.PASSING);
  }

  @Test
  void ifThePortsAreHiddenOnlyALocalAddressCounts() {
    ports = Optional.empty();

    assertThat(sample(true, REMOTE)).isEqualTo(Port.INCONCLUSIVE);
    assertThat(sample(true, INDEX)).isEqualTo(Port.SILENT);
  }

  @Test
  void aServerWhoseHandlerWaitsForItsDatabaseStillRespondsToATrivialRequest() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    try {
      int port = server.getAddress().getPort();
      assertThat(fiveSamples(port, "health")).contains(Port.INCONCLUSIVE);
      assertThat(fiveSamples(port, "health", "ready")).contains(Port.INCONCLUSIVE);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aPortAtWhichOnlyTheKernelAcceptsIsSilent() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(fiveSamples(server.getLocalPort(), "health")).containsOnly(Port.SILENT);
    }
  }

  private List<Port> fiveSamples(int port, String... names) {
    ports = Optional.of(Set.of(port));
    ProbeStatus[] timedOut =
        Stream.of(names).map(name -> failed(name, "127.0.0.1", port)).toArray(ProbeStatus[]::new);
    return Stream.generate(() -> sample(false, timedOut)).limit(5).toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theKernelTellsWhichProcessListens() throws Exception {
    List<Integer> self = List.of((int) ProcessHandle.current().pid());
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(ListeningPorts.ofTrees(self).orElseThrow()).contains(server.getLocalPort());
      assertThat(ListeningPorts.ofTrees(List.of(Integer.MAX_VALUE))).contains(Set.of());
    }
  }

  private static ProbeStatus failed(String name, String host, int port) {
    InetSocketAddress address = InetSocketAddress.createUnresolved(host, port);
    return new ProbeStatus(
        name, Optional.of(address), FAILED, OptionalLong.of(1), OptionalLong.of(2));
  }

  private static ProbeStatus passing(ProbeStatus probe) {
    return new ProbeStatus(
        probe.name(),
        probe.address(),
        Verdict.HEALTHY,
        probe.passedAtNanos(),
        OptionalLong.empty());
  }
}
