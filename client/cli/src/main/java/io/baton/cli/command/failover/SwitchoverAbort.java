package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.HandoverTracker;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.SlotName;
import io.baton.proto.v1.SwitchoverRequest;
import java.util.Optional;

/** Implements {@code baton switchover --abort}. */
final class SwitchoverAbort {
  private SwitchoverAbort() {}

  /** Fails if no handover was aborted, so that a script does not assume that the holder stays. */
  static void run(CliContext context, ClusterClient cluster, SwitchoverRequest order) {
    Optional<Lease> lease =
        context.operator(cluster).groups().leases(order.getGroup()).stream()
            .filter(l -> l.getSlot() == order.getSlot())
            .findFirst();
    String holder = lease.map(Lease::getMember).orElse("nobody");
    if (!order.getFrom().isEmpty() && !order.getFrom().equals(holder)) {
      throw nothingAborted(order, "the holder is " + holder + ", not " + order.getFrom());
    }
    SlotName.Builder slot =
        SlotName.newBuilder().setGroup(order.getGroup()).setSlot(order.getSlot());
    AbortHandoverRequest request =
        AbortHandoverRequest.newBuilder()
            .setActor(order.getActor())
            .setSelector(HandoverSelector.newBuilder().setSlot(slot))
            .build();
    AbortHandoverResponse reply = context.operator(cluster).abortHandovers(request);
    if (reply.getAborted() == 0) {
      throw nothingAborted(order, lease.map(SwitchoverAbort::whyNot).orElse("the slot is free"));
    }
    context.print(
        reply,
        () ->
            "Aborted the handover of "
                + HandoverTracker.where(order)
                + ". "
                + holder
                + " keeps the role, under a new epoch if it had begun to stop.");
  }

  private static String whyNot(Lease lease) {
    if (lease.getRevokedAtRevision() != 0) {
      return "the lease of " + lease.getMember() + " is already revoked";
    }
    return switch (lease.getRelease().getCause()) {
      case CAUSE_HANDOVER_ABORTED -> "it was already aborted";
      case CAUSE_LEFT, CAUSE_RESIGNED ->
          lease.getMember()
              + " is stopping voluntarily ("
              + EnumNames.of(lease.getRelease().getCause())
              + ")";
      default -> "none is pending";
    };
  }

  private static CommandFailure nothingAborted(SwitchoverRequest order, String reason) {
    return new CommandFailure(
        ExitCode.PRECONDITION,
        "no handover of "
            + HandoverTracker.where(order)
            + " was aborted: "
            + reason
            + "; see: baton leases "
            + order.getGroup());
  }
}
