package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.core.Policy;
import io.baton.run.core.VirtualSupervisor;
import io.baton.run.guard.Containment;
import io.baton.run.os.Signal;
import io.baton.run.stuck.Instance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** This JVM is the program of a standby, and has just closed a port whose check had passed. */
@EnabledOnOs(OS.LINUX)
final class HangMonitorTest implements WatchedProgram {
  private static final RunSettings EARLY_RESTARTS =
      new RunSettings(
          "web",
          "a",
          List.of("server"),
          false,
          Containment.SUBREAPER,
          new RunSettings.Warm("true", "true", Duration.ofSeconds(30), true),
          new RunSettings.Stop(Signal.TERM, Duration.ZERO, null),
          3,
          null,
          RunSettings.HangRestarts.EARLY,
          null,
          null);

  private final VirtualSupervisor supervisor = new VirtualSupervisor(Policy.Mode.API);
  private final AgentStatus status = new AgentStatus("web", line -> {});
  private final HangMonitor monitor;
  private long startedAtNanos = System.nanoTime() - Duration.ofHours(2).toNanos();

  HangMonitorTest() {
    status.attach(supervisor.member, supervisor.driver);
    monitor = new HangMonitor(EARLY_RESTARTS, this, status, () -> false, () -> false);
  }

  @Override
  public Optional<Instance> instance() {
    return Optional.of(new Instance(startedAtNanos, Instance.Phase.RUNNING));
  }

  @Override
  public List<Integer> processes() {
    return List.of((int) ProcessHandle.current().pid());
  }

  @BeforeEach
  void serveAndThenCloseThePort() throws IOException {
    List<ProbeStatus> probes = supervisor.member.probes;
    OptionalLong passed = OptionalLong.of(startedAtNanos + 1);
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var address = Optional.of((InetSocketAddress) server.getLocalSocketAddress());
      probes.add(new ProbeStatus("index", address, Verdict.HEALTHY, passed, OptionalLong.empty()));
      monitor.run();
      Verdict refused = new Verdict(Verdict.State.ILL, "refused");
      probes.set(0, new ProbeStatus("index", address, refused, passed, passed));
    }
  }

  /** Takes samples for longer than the millisecond that an early restart waits. */
  private boolean isFoundHung() {
    MonotonicDeadline end = MonotonicDeadline.after(Duration.ofMillis(5));
    do {
      monitor.run();
    } while (!end.hasPassed());
    monitor.run();
    return supervisor.member.has(Source.SERVICE, Kind.HUNG);
  }

  @Test
  void aRestartedProgramHasTenMinutesToOpenItsPort() {
    startedAtNanos = System.nanoTime() - Duration.ofMinutes(9).toNanos();
    assertThat(isFoundHung()).isFalse();

    startedAtNanos = System.nanoTime() - Duration.ofMinutes(11).toNanos();
    assertThat(isFoundHung()).isTrue();
  }

  @Test
  void aProgramThatHangsLastWorkedWhenItsCheckPassed() {
    assertThat(isFoundHung()).isTrue();
    assertThat(supervisor.member.workedAt).hasValue(startedAtNanos + 1);
  }

  @Test
  void aProgramThatSaysItIsNotReadyMayCloseItsPort() {
    status.set(AgentStatus.READINESS, Source.SERVICE, Kind.FAILING, "maintenance");
    assertThat(isFoundHung()).isFalse();

    status.clear(AgentStatus.READINESS);
    assertThat(isFoundHung()).isTrue();
  }
}
