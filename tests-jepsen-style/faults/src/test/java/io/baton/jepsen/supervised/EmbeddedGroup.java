package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentMain;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import java.nio.file.Path;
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

/** Two processes that embed the agent of a distribution. */
public final class EmbeddedGroup implements MemberPair {
  private final Testbed testbed;
  private final Distribution distribution;
  private final TestGroup group;
  private final Duration stopTime;
  private final FencedRegister register;
  private final Map<String, AgentProcess> processes = new LinkedHashMap<>();

  /**
   * Starts the members of the group.
   *
   * @param stopTime how long {@code onPassive} takes unless it is interrupted
   */
  public EmbeddedGroup(Testbed testbed, Path home, TestGroup group, Duration stopTime) {
    this.testbed = testbed;
    this.distribution = new Distribution(home);
    this.group = group;
    this.stopTime = stopTime;
    String host = testbed.machines().network().harnessHost();
    this.register = testbed.closeAfterwards(FencedRegister.open(host, write -> {}));
    MEMBERS.forEach(member -> processes.put(member, start(member)));
  }

  @Override
  public TestGroup group() {
    return group;
  }

  @Override
  public String awaitActiveAndStandby() throws InterruptedException {
    return group.awaitActiveAmong(MEMBERS);
  }

  private AgentProcess start(String member) {
    AgentArguments arguments =
        new AgentArguments(
            testbed.cluster().endpoints(),
            group.name(),
            member,
            member,
            register.address(),
            /* pauseMillis= */ Integer.MAX_VALUE,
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
    ProcessLocation location = testbed.machine(group.name() + "-" + member).location();
    AgentProcess.Plan plan =
        new AgentProcess.Plan(
            arguments, location, testbed.directory(), LongUnaryOperator.identity());
    return testbed.closeAfterwards(
        AgentProcess.start(plan.withClassPath(distribution.classPathFor(AgentMain.class))));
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
    for (AgentProcess successor : processes.values()) {
      for (AgentEvent start : successor.events()) {
        processes.values().stream()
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
}
