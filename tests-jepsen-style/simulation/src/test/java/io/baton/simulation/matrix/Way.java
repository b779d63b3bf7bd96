package io.baton.simulation.matrix;

import io.baton.run.core.Policy;

/** A way to run work, with default settings and at most one check. */
enum Way {
  /** {@code runWhileActive}. The task throws if it has no database. */
  TASK(null, Check.NONE),
  /** {@code runPerSlot}, with four slots. */
  SLOTS(null, Check.NONE),
  /** A {@code RoleListener} that calls {@code fail}, with a check of its database. */
  LISTENER(null, Check.OF_DATABASE),
  /** A guarded method that Spring calls every second, with the starter's default check. */
  SCHEDULED(null, Check.OF_DATABASE),
  /** {@code baton run} with a command that exits if it has no database. */
  BARE(Policy.Mode.COLD, Check.NONE),
  /** {@code baton run} with a server that responds with 503 if it has no database. */
  SERVER(Policy.Mode.COLD, Check.WHILE_ACTIVE),
  UNIT(Policy.Mode.UNIT, Check.WHILE_ACTIVE),
  WARM(Policy.Mode.WARM, Check.IN_BOTH_ROLES),
  API(Policy.Mode.API, Check.NONE);

  enum Check {
    NONE,
    OF_DATABASE,
    WHILE_ACTIVE,
    IN_BOTH_ROLES
  }

  /** Null for work in the agent's JVM. */
  final Policy.Mode mode;

  final Check check;

  Way(Policy.Mode mode, Check check) {
    this.mode = mode;
    this.check = check;
  }

  boolean runsOnStandby() {
    return this == WARM || this == API;
  }

  int slots() {
    return this == SLOTS ? 4 : 1;
  }
}
