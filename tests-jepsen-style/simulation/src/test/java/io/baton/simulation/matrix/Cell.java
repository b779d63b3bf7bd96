package io.baton.simulation.matrix;

import io.baton.health.problem.Severity;
import java.util.List;
import java.util.function.Consumer;

/**
 * One fault under one way to run work, and what the manual promises for it.
 *
 * @param inject gets the machines, of which the first is the holder
 * @param faultSeconds after this time, all machines are repaired
 * @param downSeconds the longest time without work. For {@link Result#NOBODY_WORKS}, it counts from
 *     the repair
 * @param status the status must reach this severity during the fault, or null if it need not
 */
record Cell(
    String fault,
    Way way,
    int standbys,
    Consumer<Machine> prepare,
    Consumer<List<Machine>> inject,
    int faultSeconds,
    Result result,
    int downSeconds,
    Severity status) {

  /** Who works at the end of the fault. */
  enum Result {
    /** The holder does, and the role has never moved. */
    STAYS,
    /** A standby does, after one move. */
    MOVES,
    /** Like MOVES, but a start that looked endless was cut short, although it was only slow. */
    STARTS_ELSEWHERE,
    /** The holder does, after a standby has been tried. */
    RETURNS,
    /** Somebody does, after at most one move per standby. */
    SETTLES,
    /** Like SETTLES, but a member that has failed once gets a second try after a minute. */
    RETRIES,
    /** Nobody does until the repair, and the role moves as for RETRIES. */
    NOBODY_WORKS,
    /** The work waits, which only {@code max-silence} tells from idle work. Nothing is promised. */
    MERELY_WAITS
  }

  @Override
  public String toString() {
    return fault + "/" + way + "/" + standbys;
  }
}
