package io.baton.jepsen.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The faults of {@link WitnessedPair}. Each one hits the active member. */
enum WitnessFault {
  KILL(7),
  SEGFAULT(2),
  /** Kills a member that also holds a lock and runs a job. The time includes the lock. */
  KILL_WITH_LOCK_AND_JOB(3),
  /** Kills the witness, waits for its restart, and then kills the member. */
  KILL_AFTER_WITNESS_RESTART(1),
  /** Kills the coordinator leader first, so that the report has to wait for an election. */
  KILL_WITH_LEADER(1),
  KILL_WITH_WITNESS(1),
  FREEZE(2),
  PARTITION(1),
  SLOW(1),
  /** The application opens and closes the lock file, which releases its lock. */
  CLOSE_LOCK_FILE(1);

  private final int weight;

  WitnessFault(int weight) {
    this.weight = weight;
  }

  /** Returns random faults. Every fault occurs in every twenty. */
  static List<WitnessFault> draw(int count, Random random) {
    List<WitnessFault> faults = new ArrayList<>();
    while (faults.size() < count) {
      int from = faults.size();
      for (WitnessFault fault : values()) {
        faults.addAll(Collections.nCopies(fault.weight, fault));
      }
      Collections.shuffle(faults.subList(from, faults.size()), random);
    }
    return faults.subList(0, count);
  }

  /**
   * Returns whether the coordinators must accept a crash report. Otherwise they must not get one.
   */
  boolean isReported() {
    return isQuick() || this == KILL_WITH_LEADER;
  }

  /** Returns whether the failover waits for nothing. */
  boolean isQuick() {
    return switch (this) {
      case KILL, SEGFAULT, KILL_WITH_LOCK_AND_JOB, KILL_AFTER_WITNESS_RESTART -> true;
      default -> false;
    };
  }
}
