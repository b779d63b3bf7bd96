package io.baton.simulation.matrix;

import io.baton.health.problem.Problem;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import java.util.Arrays;
import java.util.List;

/** What the work of a group has done since a given time, and what the status has said. */
final class Observation {
  private final QuietCluster cluster;
  private final List<Machine> machines;
  private final Machine[] holders;
  private final int[] moves;
  private final long[] idleMillisBySlot;
  private long idleMillis;
  private List<Problem> problems = List.of();

  long longestIdleMillis;
  Severity worstStatus = Severity.NOTE;

  /** The longest time without work after which the status has said OK. */
  long idleUnderOkMillis;

  boolean workedTwice;

  Observation(QuietCluster cluster, List<Machine> machines) {
    this.cluster = cluster;
    this.machines = machines;
    this.holders = new Machine[machines.getFirst().way.slots()];
    this.moves = new int[holders.length];
    this.idleMillisBySlot = new long[holders.length];
  }

  void watch(long seconds) {
    for (long step = 0; step < seconds * 1_000 / QuietCluster.STEP_MILLIS; step++) {
      sample();
      cluster.run(QuietCluster.STEP_MILLIS);
    }
  }

  private void sample() {
    int[] workers = new int[holders.length];
    for (Machine machine : machines) {
      for (Run run : machine.runs) {
        workers[run.slot] += run.works() ? 1 : 0;
        if (run.active && run.hang == Run.Hang.NONE && holders[run.slot] != machine) {
          moves[run.slot] += holders[run.slot] == null ? 0 : 1;
          holders[run.slot] = machine;
        }
      }
    }
    workedTwice |= Arrays.stream(workers).anyMatch(count -> count > 1);
    boolean works = Arrays.stream(workers).allMatch(count -> count > 0);
    if (works == (idleMillis > 0)) {
      cluster.trace(works ? "work runs" : "work has stopped");
    }
    Arrays.setAll(
        idleMillisBySlot,
        slot -> workers[slot] > 0 ? 0 : idleMillisBySlot[slot] + QuietCluster.STEP_MILLIS);
    idleMillis = Arrays.stream(idleMillisBySlot).max().orElseThrow();
    longestIdleMillis = Math.max(longestIdleMillis, idleMillis);
    if (cluster.millis() % 500 == 0) {
      readStatus();
    }
  }

  private void readStatus() {
    List<Problem> next = cluster.problems();
    if (!codes(next).equals(codes(problems))) {
      cluster.trace("status: " + codes(next));
    }
    problems = next;
    worstStatus = status().compareTo(worstStatus) > 0 ? status() : worstStatus;
    idleUnderOkMillis = Math.max(idleUnderOkMillis, status() == Severity.NOTE ? idleMillis : 0);
  }

  private static List<?> codes(List<Problem> problems) {
    return problems.stream().map(Problem::code).toList();
  }

  /** Returns the latest status, which is NOTE for OK. */
  Severity status() {
    return Problems.worst(problems).orElse(Severity.NOTE);
  }

  /** Returns how often the slot that has moved most has changed its member. */
  int moves() {
    return Arrays.stream(moves).max().orElseThrow();
  }

  boolean isHeldOnlyBy(Machine machine) {
    return Arrays.stream(holders).allMatch(holder -> holder == machine);
  }

  boolean isHeldBy(Machine machine) {
    return Arrays.asList(holders).contains(machine);
  }
}
