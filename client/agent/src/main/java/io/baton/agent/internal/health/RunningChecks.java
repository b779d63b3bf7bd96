package io.baton.agent.internal.health;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Movement;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs all health checks of a member in one group: its own, and those in the group's spec. Thread-safe.
 */
final class RunningChecks implements HealthChecks {
  /**
   * How often a loop is checked per maximum age. A stall is detected at most that fraction of the maximum age late.
   */
  private static final int LOOKS_AN_AGE = 5;

  private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(20);

  private final Map<String, Movement> movements = new LinkedHashMap<>();
  private final List<CheckLoop> own = new ArrayList<>();
  private final SharedRuntime runtime;
  private final boolean commandsAllowed;
  private final Function<List<String>, Check> commandRunner;
  private final Runnable told;
  private Map<GroupCheck, CheckLoop> ofSpec = Map.of();
  private boolean closed;
  private volatile List<CheckLoop> loops;
  private volatile String notRun = "";

  /**
   * Creates the checks, which do not run until {@link #start}.
   * @param told called after each run of a check
   */
  RunningChecks(HealthSettings settings, SharedRuntime runtime, Runnable told) {
    this.runtime = runtime;
    this.commandsAllowed = settings.specCommands();
    this.commandRunner = settings.commandRunner();
    this.told = told;
    for (HealthSettings.NamedCheck check : settings.checks()) {
      own.add(loop(check));
    }
    settings
        .movements()
        .forEach(
            (loop, maxAge) -> {
              Movement movement = new Movement(maxAge, System::nanoTime);
              movements.put(loop, movement);
              own.add(loop(new HealthSettings.NamedCheck(loop, movement, looks(maxAge))));
            });
    loops = List.copyOf(own);
  }

  private CheckLoop loop(HealthSettings.NamedCheck check) {
    return new CheckLoop(
        check.name(), check.check(), check.settings(), runtime.io(), runtime.observers(), told);
  }

  private static CheckSettings looks(Duration maxAge) {
    Duration interval = maxAge.dividedBy(LOOKS_AN_AGE);
    return CheckSettings.DEFAULT
        .every(interval.compareTo(SHORTEST_INTERVAL) < 0 ? SHORTEST_INTERVAL : interval)
        .counts(1, 1);
  }

  @Override
  public void start() {
    own.forEach(CheckLoop::start);
  }

  /**
   * Replaces the checks that the group's spec defines. Unchanged checks keep running, new ones start, and removed ones stop. Never blocks, and does not invoke the result callback before it returns.
   */
  @Override
  public synchronized void ofSpec(List<GroupCheck> checks) {
    if (closed) {
      return;
    }
    Map<GroupCheck, CheckLoop> next = new LinkedHashMap<>();
    List<CheckLoop> begun = new ArrayList<>();
    List<String> left = new ArrayList<>();
    for (GroupCheck check : checks) {
      String obstacle = SpecChecks.obstacle(check, commandsAllowed);
      CheckLoop present = ofSpec.get(check);
      if (!obstacle.isEmpty()) {
        left.add("check " + SpecChecks.nameOf(check) + " is not run: " + obstacle);
      } else if (present != null) {
        next.put(check, present);
      } else {
        CheckLoop loop = loop(SpecChecks.of(check, commandRunner));
        next.put(check, loop);
        begun.add(loop);
      }
    }
    ofSpec.forEach(
        (check, loop) -> {
          if (!next.containsKey(check)) {
            loop.close();
          }
        });
    ofSpec = next;
    List<CheckLoop> all = new ArrayList<>(own);
    all.addAll(next.values());
    loops = List.copyOf(all);
    say(String.join("; ", left));
    runtime
        .io()
        .execute(
            () -> {
              begun.forEach(CheckLoop::start);
              told.run();
            });
  }

  private void say(String obstacles) {
    if (!obstacles.isEmpty() && !obstacles.equals(notRun)) {
      runtime.log().warn(obstacles);
    }
    notRun = obstacles;
  }

  @Override
  public Verdict verdict() {
    Verdict all = Verdict.WELL;
    for (CheckLoop loop : loops) {
      all = all.and(loop.verdict());
    }
    return all.state() == Verdict.State.WELL ? new Verdict(Verdict.State.WELL, notRun) : all;
  }

  @Override
  public @Nullable Throwable causeOf(String why) {
    for (CheckLoop loop : loops) {
      if (loop.verdict().why().equals(why)) {
        return loop.cause();
      }
    }
    return null;
  }

  @Override
  public void moved(String loop) {
    Movement movement = movements.get(loop);
    if (movement == null) {
      throw new IllegalArgumentException("progress: no loop named " + loop + " is registered");
    }
    movement.moved();
  }

  @Override
  public synchronized void close() {
    closed = true;
    loops.forEach(CheckLoop::close);
  }
}
