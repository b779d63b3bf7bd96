package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class OwnChecksTest {
  private static final Verdict FAILED = new Verdict(Verdict.State.ILL, "refused");
  private static final ProbeStatus INDEX = failed("index", "127.0.0.1", 80);
  private static final ProbeStatus DATABASE = failed("database", "127.0.0.1", 5432);
  private static final ProbeStatus REMOTE = failed("remote", "192.0.2.77", 80);
  private static final ProbeStatus SCRIPT =
      new ProbeStatus("script", Optional.empty(), FAILED, OptionalLong.of(1));

  private Optional<Set<Integer>> ports = Optional.of(Set.of(80));
  private final OwnChecks checks = new OwnChecks(() -> ports, line -> {});

  @Test
  void onlyACheckOfAnAddressAtWhichTheProgramListensIsItsOwn() {
    assertThat(checks.failing(List.of(DATABASE, REMOTE), 0)).isEmpty();
    assertThat(checks.failing(List.of(DATABASE, INDEX), 0)).contains(INDEX);
  }

  @Test
  void aCheckStaysTheProgramsOwnWhenARestartedInstanceDoesNotListen() {
    assertThat(checks.failing(List.of(passing(INDEX)), 0)).isEmpty();
    ports = Optional.of(Set.of());

    assertThat(checks.failing(List.of(INDEX), 2)).contains(INDEX);
  }

  @Test
  void aCheckThatHasNeverPassedDoesNotCount() {
    ProbeStatus mistyped = new ProbeStatus("index", INDEX.address(), FAILED, OptionalLong.empty());

    assertThat(checks.failing(List.of(mistyped), 0)).isEmpty();
  }

  @Test
  void aCommandCountsUnlessAnotherCheckIsKnownToBeTheProgramsOwn() {
    assertThat(checks.failing(List.of(SCRIPT, DATABASE), 0)).contains(SCRIPT);
    assertThat(checks.failing(List.of(SCRIPT, passing(INDEX)), 0)).isEmpty();
  }

  @Test
  void ifThePortsAreHiddenOnlyALocalAddressCounts() {
    ports = Optional.empty();

    assertThat(checks.failing(List.of(REMOTE), 0)).isEmpty();
    assertThat(checks.failing(List.of(INDEX), 0)).contains(INDEX);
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
    return new ProbeStatus(name, Optional.of(address), FAILED, OptionalLong.of(1));
  }

  private static ProbeStatus passing(ProbeStatus probe) {
    return new ProbeStatus(probe.name(), probe.address(), Verdict.HEALTHY, probe.passedAtNanos());
  }
}
