package io.baton.simulation.matrix;

import static io.baton.health.problem.Severity.DOWN;
import static io.baton.health.problem.Severity.WARNING;
import static io.baton.simulation.matrix.Cell.Result.MERELY_WAITS;
import static io.baton.simulation.matrix.Cell.Result.MOVES;
import static io.baton.simulation.matrix.Cell.Result.NOBODY_WORKS;
import static io.baton.simulation.matrix.Cell.Result.RETRIES;
import static io.baton.simulation.matrix.Cell.Result.RETURNS;
import static io.baton.simulation.matrix.Cell.Result.SETTLES;
import static io.baton.simulation.matrix.Cell.Result.STARTS_ELSEWHERE;
import static io.baton.simulation.matrix.Cell.Result.STAYS;
import static io.baton.simulation.matrix.Way.API;
import static io.baton.simulation.matrix.Way.BARE;
import static io.baton.simulation.matrix.Way.LISTENER;
import static io.baton.simulation.matrix.Way.SCHEDULED;
import static io.baton.simulation.matrix.Way.SERVER;
import static io.baton.simulation.matrix.Way.SLOTS;
import static io.baton.simulation.matrix.Way.TASK;
import static io.baton.simulation.matrix.Way.UNIT;
import static io.baton.simulation.matrix.Way.WARM;

import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.health.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The expected outcome, downtime and status of every cell. A time is a sum of the manual's
 * defaults, and never comes from the product's code or from a run.
 */
final class Matrix {
  /** The model's start, and the interval of the check that may have to see it. */
  private static final int START = 2 + 2;

  private static final int SLOW_START = 45 + 2;
  private static final int CHECK_FAILS = 3 * 2;
  private static final int RETRY = 4;
  private static final int TTL = 5;
  private static final int DEMOTE_DEADLINE = 10;
  private static final int ALLOWANCE = 30;
  private static final int HANG = 30;

  /** The wait for a failover, the stop of a hung program, and a sample before and after. */
  private static final int HUNG_RESTART = 2 + 2 + 2;

  private static final int RESUMES = 10;
  private static final int MAX_ALLOWANCE = 600;

  private static final Way[] ALL = Way.values();
  private static final Way[] UNSHARDED = {TASK, LISTENER, SCHEDULED, BARE, SERVER, UNIT, WARM, API};
  private static final Way[] JAVA = {TASK, SLOTS, LISTENER, SCHEDULED};
  private static final Way[] TASKS = {TASK, SLOTS, LISTENER};
  private static final Way[] RUN = {BARE, SERVER, UNIT, WARM, API};
  private static final Way[] COLD = {BARE, SERVER, UNIT};
  private static final Way[] SERVERS = {SERVER, UNIT, WARM};
  private static final Way[] UNCHECKED = {TASK, SLOTS, BARE, API};
  private static final Way[] CHECKED = {LISTENER, SCHEDULED, SERVER, UNIT, WARM};

  static final List<Cell> CELLS = new Matrix().table();

  private final List<Cell> cells = new ArrayList<>();

  private List<Cell> table() {
    crashes();
    starts();
    dependencies();
    releases();
    hangs();
    return List.copyOf(cells);
  }

  private void crashes() {
    row("crash", onHolder(Matrix::crash))
        .both(STAYS, START, null, RUN)
        .both(STAYS, 2, null, SCHEDULED)
        .alone(STAYS, 1 + START, null, TASKS)
        .standby(MOVES, START, null, TASK, LISTENER)
        .standby(SETTLES, 1 + START, null, SLOTS);
    row("crash-loop", onHolder(holder -> holder.crashAfterMillis = 9_000))
        .alone(STAYS, RETRY + START, WARNING, TASKS)
        .alone(STAYS, RETRY + 2 * START, WARNING, RUN)
        .alone(NOBODY_WORKS, RESUMES, DOWN, SCHEDULED)
        .standby(MOVES, RETRY + START, null, UNSHARDED)
        .standby(RETRIES, RETRY + START, null, SLOTS);
    row("poison-record", onAll(each -> each.crashAfterMillis = 1_000))
        .lasting(50)
        .shared(NOBODY_WORKS, RESUMES, DOWN, ALL);
    row("exit-0", onHolder(Matrix::exitWithZeroAtEachStart))
        .alone(NOBODY_WORKS, RESUMES, DOWN, TASK, SLOTS)
        .alone(NOBODY_WORKS, RESUMES, DOWN, RUN)
        .standby(MOVES, 2 * START, null, TASK)
        .standby(RETRIES, 2 * START, null, SLOTS)
        .standby(MOVES, 2 * START, null, RUN);
  }

  private void starts() {
    Consumer<Machine> slow = each -> each.startMillis = 45_000;
    row("slow-restart", onHolder(Matrix::crash))
        .prepared(slow)
        .alone(STAYS, SLOW_START + 1, null, RUN)
        .standby(STAYS, SLOW_START + 1, null, COLD)
        .standby(MOVES, ALLOWANCE + 1, null, WARM, API)
        .alone(STAYS, SLOW_START + 1, null, TASKS)
        .standby(SETTLES, SLOW_START + 1, null, TASK, LISTENER)
        .standby(RETRIES, SLOW_START + 1, null, SLOTS);
    row("slow-successor", onHolder(Machine::powerOff))
        .prepared(slow)
        .standby(MOVES, TTL + SLOW_START + 1, null, ALL);
    row(
            "slower-start",
            onHolder(slow.andThen(each -> each.busyStart = true).andThen(Matrix::crash)))
        .both(STAYS, SLOW_START + 1, null, RUN);
    row(
            "slower-start-everywhere",
            onAll(each -> each.startMillis = 70_000).andThen(onHolder(Matrix::crash)))
        .standby(STARTS_ELSEWHERE, ALLOWANCE + 70 + START, WARNING, SERVER, UNIT);
    row("endless-start", onHolder(holder -> holder.startMillis = Machine.NEVER, Matrix::crash))
        .alone(NOBODY_WORKS, MAX_ALLOWANCE, WARNING, LISTENER, SERVER, UNIT, WARM, API)
        .standby(MOVES, ALLOWANCE + START + 1, null, LISTENER, SERVER, UNIT, WARM, API)
        .alone(MERELY_WAITS, 0, null, TASK, SLOTS)
        .both(MERELY_WAITS, 0, null, BARE);
  }

  private void dependencies() {
    row("database-lost-on-holder", onHolder(holder -> holder.database = false))
        .alone(NOBODY_WORKS, RESUMES, DOWN, UNCHECKED)
        .alone(NOBODY_WORKS, RESUMES, WARNING, CHECKED)
        .standby(MOVES, CHECK_FAILS + START, null, UNSHARDED)
        .standby(RETRIES, CHECK_FAILS + START, null, SLOTS);
    row("database-down-40s", onAll(each -> each.database = false))
        .lasting(40)
        .shared(NOBODY_WORKS, RESUMES, WARNING, ALL);
    row("database-down-5m", onAll(each -> each.database = false))
        .lasting(300)
        .shared(NOBODY_WORKS, RESUMES, WARNING, ALL);
    row("mistyped-check", onAll(each -> each.checkMistyped = true))
        .both(SETTLES, START, WARNING, LISTENER, SCHEDULED)
        .both(RETRIES, START, WARNING, SERVERS);
  }

  private void releases() {
    row("bad-release", drainForRelease(1_000))
        .standby(RETURNS, 2 * START, WARNING, TASK, LISTENER, BARE, SERVER, UNIT)
        .standby(RETRIES, 2 * START, WARNING, SLOTS)
        .standby(RETURNS, RETRY + START, WARNING, SCHEDULED)
        .standby(STAYS, 0, WARNING, WARM, API);
    row("release-that-fails-later", drainForRelease(20_000))
        .standby(RETURNS, RETRY + START, WARNING, TASK, LISTENER)
        .standby(RETRIES, RETRY + START, WARNING, SLOTS)
        .standby(RETURNS, RETRY + START, WARNING, COLD);
  }

  private void hangs() {
    row("deadlock", onHolder(hang(Run.Hang.DEADLOCK)))
        .alone(NOBODY_WORKS, Integer.MAX_VALUE, DOWN, JAVA)
        .standby(MOVES, 3 + TTL + START, WARNING, JAVA);
    row("stopped", onHolder(hang(Run.Hang.STOPPED)))
        .alone(STAYS, HANG + HUNG_RESTART + START, DOWN, RUN)
        .standby(MOVES, HANG + 2 + START, null, BARE, API)
        .standby(MOVES, CHECK_FAILS + START, null, SERVERS);
    row("no-response", onHolder(hang(Run.Hang.DEAF)))
        .alone(STAYS, 2 + HANG + HUNG_RESTART + START, DOWN, SERVERS)
        .standby(MOVES, CHECK_FAILS + DEMOTE_DEADLINE + START, null, SERVERS)
        .both(MERELY_WAITS, 0, null, BARE, API);
  }

  private static void crash(Machine machine) {
    machine.runs.forEach(run -> run.crashed = true);
  }

  private static void exitWithZeroAtEachStart(Machine machine) {
    crash(machine);
    machine.crashAfterMillis = 1_000;
    machine.exitsWithZero = true;
  }

  private static Consumer<Machine> hang(Run.Hang hang) {
    return machine -> machine.runs.forEach(run -> run.hang = hang);
  }

  /** The standby gets a release that crashes, and then the holder is drained for its own. */
  private static Consumer<List<Machine>> drainForRelease(long crashAfterMillis) {
    return machines -> {
      Machine holder = machines.getFirst();
      machines.getLast().crashAfterMillis = crashAfterMillis;
      machines.getLast().boot();
      holder.cluster.after(
          10_000,
          () -> {
            holder.drained = true;
            holder.cluster.submit(
                new OperatorCommand.DrainMember(QuietCluster.GROUP, holder.id, true, 0));
          });
    };
  }

  private static Consumer<List<Machine>> onHolder(Consumer<Machine> fault) {
    return machines -> fault.accept(machines.getFirst());
  }

  private static Consumer<List<Machine>> onHolder(Consumer<Machine> flaw, Consumer<Machine> then) {
    return onHolder(flaw.andThen(then));
  }

  private static Consumer<List<Machine>> onAll(Consumer<Machine> fault) {
    return machines -> machines.forEach(fault);
  }

  private Row row(String fault, Consumer<List<Machine>> inject) {
    return new Row(fault, inject);
  }

  private final class Row {
    private final String fault;
    private final Consumer<List<Machine>> inject;
    private Consumer<Machine> prepare = _ -> {};
    private int seconds = 150;

    Row(String fault, Consumer<List<Machine>> inject) {
      this.fault = fault;
      this.inject = inject;
    }

    Row prepared(Consumer<Machine> beforeTheFirstStart) {
      prepare = beforeTheFirstStart;
      return this;
    }

    Row lasting(int faultSeconds) {
      seconds = faultSeconds;
      return this;
    }

    Row alone(Cell.Result result, int downSeconds, Severity status, Way... ways) {
      return add(0, result, downSeconds, status, ways);
    }

    Row standby(Cell.Result result, int downSeconds, Severity status, Way... ways) {
      return add(1, result, downSeconds, status, ways);
    }

    Row both(Cell.Result result, int downSeconds, Severity status, Way... ways) {
      return alone(result, downSeconds, status, ways).standby(result, downSeconds, status, ways);
    }

    /** Like {@link #both}, and also with two standbys, between which the role could go round. */
    Row shared(Cell.Result result, int downSeconds, Severity status, Way... ways) {
      return both(result, downSeconds, status, ways).add(2, result, downSeconds, status, ways);
    }

    private Row add(int standbys, Cell.Result result, int down, Severity status, Way... ways) {
      for (Way way : ways) {
        cells.add(new Cell(fault, way, standbys, prepare, inject, seconds, result, down, status));
      }
      return this;
    }
  }
}
