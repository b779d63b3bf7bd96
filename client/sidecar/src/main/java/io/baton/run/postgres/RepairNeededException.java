package io.baton.run.postgres;

import io.baton.run.postgres.decision.Repair;

/** The running standby cannot follow its primary without a repair. The message has the evidence. */
final class RepairNeededException extends Exception {
  private static final long serialVersionUID = 1;

  final Repair repair;

  RepairNeededException(Repair repair, String reason) {
    super(reason);
    this.repair = repair;
  }
}
