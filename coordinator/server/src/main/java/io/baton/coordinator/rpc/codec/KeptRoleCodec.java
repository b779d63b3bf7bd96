package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.policy.KeptRole;
import io.baton.health.GroupHealth;
import java.util.Optional;

/** Encodes why an unhealthy holder keeps its role, for the admin API. */
public final class KeptRoleCodec {
  private KeptRoleCodec() {}

  /** Returns the message, or empty if the holder is not unhealthy or the lease is ending. */
  public static Optional<io.baton.proto.v1.KeptRole> encode(
      StateView view, Group group, Lease lease) {
    return KeptRole.of(view.state(), group, lease).map(kept -> encode(view, lease, kept));
  }

  private static io.baton.proto.v1.KeptRole encode(StateView view, Lease lease, KeptRole kept) {
    var wire =
        io.baton.proto.v1.KeptRole.newBuilder()
            .setSlot(lease.slot())
            .setSuccessor(kept.successor());
    for (KeptRole.Reason reason : kept.reasons()) {
      var entry = wire.addReasonsBuilder().setRule(reason.rule().name()).setText(text(reason));
      reason.timers().stream()
          .mapToLong(view::remainingMillis)
          .min()
          .ifPresent(entry::setRemainingMillis);
    }
    return wire.build();
  }

  private static String text(KeptRole.Reason reason) {
    String subject =
        GroupHealth.names(reason.members()) + (reason.members().size() == 1 ? " is" : " are");
    return switch (reason.rule()) {
      case NO_CANDIDATE -> "no other member is a candidate";
      case CROSS_ZONE -> "all candidates are in other zones";
      case TRIED -> subject + " marked as tried after a failure";
      case OBSTACLE -> subject + " not expected to work";
      case PAUSED -> "failover is paused, until the pause ends or an operator resumes it";
      case MANUAL -> "failover is manual";
      case OBSERVE -> "failover is only observed";
      case FLAPPING -> "the flap budget is exhausted, until an operator resets it";
      case COOL_DOWN -> "the group is in its cool-down";
      case RECOVERY -> "it has time to recover from an aborted handover";
      case OTHER_MOVE -> "another slot's handover must finish first";
      case MIN_ACTIVE -> "too few other members would be active for min-active";
    };
  }
}
