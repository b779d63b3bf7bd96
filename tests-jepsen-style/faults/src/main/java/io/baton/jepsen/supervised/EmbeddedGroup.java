package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentMain;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Two processes that embed the agent of the stage's distribution. */
public final class EmbeddedGroup implements MemberPair {
  private final SupervisedCluster stage;
  private final GroupOperator admin;
  private final long ttlMillis;
  private final Duration stopTime;
  private final FencedRegister register = FencedRegister.open();
  private final Map<String, AgentProcess> processes = new LinkedHashMap<>();
  private final List<AgentProcess> started = new ArrayList<>();

  /**
   * Creates the group. {@link #awaitActiveAndStandby} starts its members.
   *
   * @param stopTime how long {@code onPassive} takes unless it is interrupted
   */
  public EmbeddedGroup(SupervisedCluster stage, String name, GroupSpec spec, Duration stopTime) {
    this.stage = stage;
    this.admin = stage.createGroup(name, spec);
    this.ttlMillis = spec.getTtlMillis();
    this.stopTime = stopTime;
  }

  @Override
  public GroupOperator admin() {
    return admin;
  }

  @Override
  public String awaitActiveAndStandby() throws InterruptedException {
    for (String member : MEMBERS) {
      AgentProcess present = processes.get(member);
      if (present == null || !present.isRunning()) {
        processes.put(member, start(member));
      }
    }
    return Await.value(
        admin.name() + ": an active member and a ready standby",
        SupervisedCluster.TIMEOUT,
        POLL_INTERVAL,
        () ->
            MEMBERS.stream().allMatch(admin::isReady)
                ? admin.actives().stream().findFirst()
                : Optional.empty());
  }

  private AgentProcess start(String member) {
    AgentArguments arguments =
        new AgentArguments(
            stage.endpoints(),
            admin.name(),
            member,
            member,
            register.address(),
            ttlMillis,
            /* writeMillis= */ 0,
            /* stateDirectory= */ "",
            stopTime.toMillis(),
            /* faultPercent= */ 0,
            /* shardWeight= */ 0,
            /* machine= */ "",
            /* zone= */ "",
            /* peerHost= */ "",
            /* replica= */ false,
            /* checked= */ false);
    AgentProcess process =
        AgentProcess.start(
            new AgentProcess.Plan(
                arguments,
                stage.site(admin.name(), member),
                stage.directory().resolve(admin.name()),
                LongUnaryOperator.identity(),
                stage.distribution().classPathFor(AgentMain.class)));
    started.add(process);
    return process;
  }

  @Override
  public Optional<Instant> startAfter(String member, Instant time) {
    return times(member, Kind.ACTIVATING).filter(time::isBefore).findFirst();
  }

  @Override
  public Optional<Instant> stopOf(String member) {
    return times(member, Kind.PASSIVE).findFirst();
  }

  /** Converts the events' monotonic times, which are more precise than their wall-clock times. */
  private Stream<Instant> times(String member, Kind kind) {
    List<AgentEvent> events = process(member).events();
    long nowNanos = System.nanoTime();
    Instant now = Instant.now();
    return events.stream()
        .filter(event -> event.kind() == kind)
        .map(event -> now.minusNanos(nowNanos - event.nanos()));
  }

  private AgentProcess process(String member) {
    return Objects.requireNonNull(processes.get(member));
  }

  @Override
  public void kill(String member) {
    process(member).kill9();
  }

  /**
   * Work lasts from the call of {@code onActive} until {@code onPassive} returns or the JVM dies.
   */
  @Override
  public List<String> overlaps() {
    List<String> overlaps = new ArrayList<>();
    for (AgentProcess successor : started) {
      for (AgentEvent start : successor.events()) {
        started.stream()
            .filter(other -> start.kind() == Kind.ACTIVATING && other != successor)
            .filter(other -> isWorking(other, start.nanos()))
            .map(other -> successor.member() + " started while " + other.member() + " was working")
            .forEach(overlaps::add);
      }
    }
    return overlaps;
  }

  private static boolean isWorking(AgentProcess process, long nanos) {
    boolean working = false;
    for (AgentEvent event : process.events()) {
      if (event.nanos() < nanos
          && (event.kind() == Kind.ACTIVATING || event.kind() == Kind.PASSIVE)) {
        working = event.kind() == Kind.ACTIVATING;
      }
    }
    return working && process.endNanos() > nanos;
  }

  @Override
  public void close() {
    started.forEach(AgentProcess::close);
    register.close();
  }
}
