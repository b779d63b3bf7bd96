package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.handover.SwitchoverText;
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
  static void run(CliContext context, ClusterClient cluster, SwitchoverRequest switchover) {
    Optional<Lease> lease =
        context.operator(cluster).groups().leases(switchover.getGroup()).stream()
            .filter(l -> l.getSlot() == switchover.getSlot())
            .findFirst();
    String holder = lease.map(Lease::getMember).orElse("");
    if (!switchover.getFrom().isEmpty() && !switchover.getFrom().equals(holder)) {
      throw nothingAborted(
          switchover,
          lease.isEmpty()
              ? "the slot is free"
              : "the holder is " + holder + ", not " + switchover.getFrom());
    }
    SlotName.Builder slot =
        SlotName.newBuilder().setGroup(switchover.getGroup()).setSlot(switchover.getSlot());
    AbortHandoverRequest request =
        AbortHandoverRequest.newBuilder()
            .setActor(switchover.getActor())
            .setSelector(HandoverSelector.newBuilder().setSlot(slot))
            .build();
    AbortHandoverResponse response = context.operator(cluster).abortHandovers(request);
    if (response.getAborted() == 0) {
      throw nothingAborted(
          switchover, lease.map(SwitchoverAbort::reasonNotAborted).orElse("the slot is free"));
    }
    context.print(
        response,
        () ->
            "Aborted the handover of "
                + new SwitchoverText(switchover).slotLabel()
                + ". "
                + holder
                + " keeps the role. If it had already begun to stop, it gets a new epoch.");
  }

  private static String reasonNotAborted(Lease lease) {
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

  private static CommandFailure nothingAborted(SwitchoverRequest switchover, String reason) {
    return CommandFailure.precondition(
        "no handover of "
            + new SwitchoverText(switchover).slotLabel()
            + " was aborted: "
            + reason
            + "; see: baton leases "
            + switchover.getGroup());
  }
}
