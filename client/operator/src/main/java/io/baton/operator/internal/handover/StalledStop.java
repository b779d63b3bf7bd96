package io.baton.operator.internal.handover;

import io.baton.health.ReadinessCode;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.Member;
import java.util.List;

/** Builds the error of a switchover or a drain whose holder has not confirmed its stop. */
final class StalledStop {
  private StalledStop() {}

  /**
   * Returns the error, with the holder's evidence if it can be read.
   *
   * @param command the command line that addresses the handover, without {@code --force}
   */
  static CommandFailure failure(
      ClusterClient cluster, String group, String member, String command) {
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            RemainingLeases.holder(group, member)
                + " has not confirmed its stop, although its work was interrupted"
                + evidence(cluster, group, member),
            "the handover stays pending, and the successor starts once that work has stopped or "
                + member
                + " has exited",
            "to start the successor now, beside that work: " + command + " --force"));
  }

  private static String evidence(ClusterClient cluster, String group, String id) {
    try {
      return new PagedLister(cluster, false)
          .members(group).stream()
              .filter(member -> member.getId().equals(id))
              .map(Member::getReadinessDetail)
              .filter(ReadinessCode.NOT_STOPPED::isCodeOf)
              .map(detail -> " (" + EnumNames.printable(detail) + ")")
              .findFirst()
              .orElse("");
    } catch (CommandFailure unavailable) {
      return ""; // The outcome is known, and matters more.
    }
  }
}
