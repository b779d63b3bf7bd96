package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.handover.HostCheck;
import io.baton.proto.v1.Member;
import java.util.List;

/**
 * Verifies a host before and after {@code baton drain --host}. With {@code --skip-host-check} a
 * failed check is only a warning.
 *
 * <p>The CLI makes these checks, so that the API call keeps its meaning. The second one is needed
 * because a lease can move to a member that reports no host.
 */
record HostDrainCheck(CliContext context, ClusterClient cluster, boolean skip) {
  private static final String OVERRIDE = "to override this check, add --skip-host-check";

  /** Returns the host name to drain. */
  String before(String host) {
    List<Member> members = members();
    try {
      String name = HostCheck.verify(host, members);
      if (HostCheck.isIdle(host, members)) {
        context.notice("no member is running on host " + name + " at present");
      }
      return name;
    } catch (CommandFailure failure) {
      if (!skip) {
        throw failure.withSuffix("nothing was drained; " + OVERRIDE);
      }
      context.notice("warning: " + failure.getMessage());
      return HostCheck.resolve(host, HostCheck.namesOf(host, members));
    }
  }

  /**
   * Checks the host again, because the drain may have moved a lease to a member on the same machine
   * that reports no host.
   */
  void after(String host) {
    if (skip) {
      return;
    }
    List<Member> members = members();
    try {
      HostCheck.requireHoldersReportHosts(host, members);
    } catch (CommandFailure failure) {
      throw failure.withSuffix("the members that report the host are drained; " + OVERRIDE);
    }
  }

  private List<Member> members() {
    return context.operator(cluster).groups().members("");
  }
}
