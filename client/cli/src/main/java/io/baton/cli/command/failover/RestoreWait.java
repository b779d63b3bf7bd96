package io.baton.cli.command.failover;

import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.ClaimWait;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;

/**
 * Guards the commands that give up a restored group's last holder. During the restore's wait, they
 * would stop a holder that works on its peers' promises, long before a successor can start.
 */
final class RestoreWait {
  private RestoreWait() {}

  static void requireOver(GetStatusResponse status, String group) {
    for (Group each : status.getGroupsList()) {
      if (each.getName().equals(group) && each.getClaimWait() == ClaimWait.CLAIM_WAIT_DEFERRED) {
        throw CommandFailure.precondition(
            ("the last holder of %s may still work, and no other member can start during the"
                    + " restore's wait; the holder resumes the group by itself afterwards, so repeat"
                    + " this command only if baton status then advises it")
                .formatted(group));
      }
    }
  }
}
