package io.baton.simulation.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.health.problem.Severity;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cells of the {@link Matrix}. The system property {@code cells} is a regular expression
 * for their names, such as {@code crash/SERVER/1}, and makes each print its trace.
 */
@Tag(Tier.GATE)
@Tag(Area.SIMULATION)
class FaultMatrixTest {
  private static final String SELECTED = System.getProperty("cells");

  /** Long enough for a slow first start, and for the work to prove itself. */
  private static final int WARM_UP_SECONDS = 120;

  private static final int RECOVERY_SECONDS = 90;

  private final QuietCluster cluster = new QuietCluster();
  private final List<Machine> machines = new ArrayList<>();
  private final List<String> broken = new ArrayList<>();

  static Stream<Cell> cells() {
    return Matrix.CELLS.stream()
        .filter(cell -> SELECTED == null || cell.toString().matches(SELECTED));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cells")
  void theWorkAndTheStatusAreAsTheManualSays(Cell cell) {
    Machine holder = startGroup(cell);

    Observation during = new Observation(cluster, machines);
    during.watch(1);
    cluster.trace("FAULT");
    cell.inject().accept(machines);
    during.watch(cell.faultSeconds());
    checkOutcome(cell, during, holder);
    if (cell.result() != Cell.Result.MERELY_WAITS) {
      checkPromisesOfAllCells(cell, during);
      checkRecovery(cell);
    }

    if (SELECTED != null) {
      cluster.trace().forEach(System.out::println);
    }
    broken.forEach(promise -> System.out.println("BROKEN " + cell + ": " + promise));
    assertThat(broken).as("%s", cell).isEmpty();
  }

  private Machine startGroup(Cell cell) {
    GroupSpec spec =
        cell.way() == Way.SLOTS
            ? GroupSpec.of(GroupMode.SHARDED, Way.SLOTS.slots())
            : GroupSpec.DEFAULT;
    cluster.submit(new GroupCommand.CreateGroup(QuietCluster.GROUP, spec));
    cluster.run(QuietCluster.STEP_MILLIS);
    for (int i = 0; i <= cell.standbys(); i++) {
      Machine machine = new Machine(cluster, String.valueOf((char) ('a' + i)), cell.way());
      cell.prepare().accept(machine);
      machines.add(machine);
      machine.boot();
    }
    cluster.run(WARM_UP_SECONDS * 1_000L);
    machines.sort((one, other) -> Boolean.compare(other.holdsRole(), one.holdsRole()));
    assertThat(machines.getFirst().runs).as("the first start").isNotEmpty().allMatch(Run::works);
    assertThat(cluster.problems()).as("problems before the fault").isEmpty();
    return machines.getFirst();
  }

  private void checkOutcome(Cell cell, Observation seen, Machine holder) {
    int moves = seen.moves();
    boolean expected =
        switch (cell.result()) {
          case STAYS, MERELY_WAITS -> moves == 0;
          case MOVES, STARTS_ELSEWHERE -> moves == 1 && !seen.isHeldBy(holder);
          case RETURNS -> moves == 2 && seen.isHeldOnlyBy(holder);
          case SETTLES -> moves <= cell.standbys();
          case RETRIES, NOBODY_WORKS ->
              moves <= (cell.faultSeconds() < 60 ? cell.standbys() : 2 * cell.standbys() + 1);
        };
    require(expected, "expected %s, but the role moved %d times".formatted(cell.result(), moves));
    if (cell.result() != Cell.Result.NOBODY_WORKS && cell.result() != Cell.Result.MERELY_WAITS) {
      requireDowntime(cell, seen);
    }
  }

  private void checkPromisesOfAllCells(Cell cell, Observation seen) {
    require(!seen.workedTwice, "two members worked at once");
    require(
        seen.idleUnderOkMillis < 60_000,
        "OK after %d ms without work".formatted(seen.idleUnderOkMillis));
    require(
        cell.status() == null || seen.worstStatus.compareTo(cell.status()) >= 0,
        "the worst status was %s instead of %s".formatted(seen.worstStatus, cell.status()));
    for (Machine each : machines) {
      require(
          each.healthyStops == 0
              || (cell.result() == Cell.Result.STARTS_ELSEWHERE && each == machines.getFirst()),
          "healthy work was stopped on %s".formatted(each.id));
      require(
          each.needlessRestarts == 0,
          "a program that responded was restarted on %s".formatted(each.id));
    }
  }

  /** Baton cannot restart a JVM that embeds its agent, so a deadlock has no repair. */
  private void checkRecovery(Cell cell) {
    if (machines.stream().anyMatch(m -> m.runs.stream().anyMatch(r -> r.hang != Run.Hang.NONE))) {
      require(cell.way().mode == null, "a hung program was left running");
      return;
    }
    cluster.trace("REPAIR");
    machines.forEach(Machine::repair);
    Observation after = new Observation(cluster, machines);
    after.watch(RECOVERY_SECONDS + cell.downSeconds());
    requireDowntime(cell, after);
    require(!after.workedTwice, "two members worked at once after the repair");
    require(after.idleUnderOkMillis < 60_000, "OK without work after the repair");
    boolean shared = cell.result() == Cell.Result.NOBODY_WORKS;
    require(
        shared ? after.status() == Severity.NOTE : after.status() != Severity.DOWN,
        "the status stays %s after the repair".formatted(after.status()));
  }

  private void requireDowntime(Cell cell, Observation seen) {
    require(
        seen.longestIdleMillis <= cell.downSeconds() * 1_000L + 2 * QuietCluster.STEP_MILLIS,
        "no work for %d ms instead of %d s".formatted(seen.longestIdleMillis, cell.downSeconds()));
  }

  private void require(boolean promise, String otherwise) {
    if (!promise) {
      broken.add(otherwise);
    }
  }
}
