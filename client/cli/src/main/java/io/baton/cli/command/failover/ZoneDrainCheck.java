package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.handover.ZoneCheck;
import io.baton.proto.v1.Member;
import java.util.List;

/**
 * Verifies a zone before and after {@code baton drain --zone}. With {@code --skip-zone-check} a
 * failed check is only a warning.
 */
record ZoneDrainCheck(CliContext context, Operator operator, boolean skip) {
  private static final String OVERRIDE = "to override this check, add --skip-zone-check";

  void before(String zone) {
    try {
      operator.verifyZone(zone);
    } catch (CommandFailure failure) {
      if (failure.code() != ExitCode.PRECONDITION) {
        throw failure;
      }
      if (!skip) {
        throw failure.withSuffix("nothing was drained; " + OVERRIDE);
      }
      context.notice("warning: " + failure.getMessage());
    }
  }

  /** Checks again, because the drain may have moved a lease to a member that reports no zone. */
  void after(String zone) {
    if (skip) {
      return;
    }
    List<Member> members = operator.groups().members("");
    try {
      ZoneCheck.requireHoldersReportZones(zone, members);
    } catch (CommandFailure failure) {
      throw failure.withSuffix("the members that report the zone are drained; " + OVERRIDE);
    }
  }
}
