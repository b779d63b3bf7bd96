package io.baton.coordinator.rpc;

import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.ToAgent;
import io.baton.coordinator.state.Claim;
import io.baton.coordinator.state.Limits;
import io.baton.coordinator.state.Outcome;
import io.baton.proto.v1.Acquire;
import io.baton.proto.v1.ClaimPhase;
import io.baton.proto.v1.ClaimState;
import io.baton.proto.v1.Release;

/** What agents and coordinators say of locks. */
final class ClaimCodec {
  private ClaimCodec() {}

  /** A name that is merely wrong is refused later, and leaves the stream alone. */
  static FromAgent decode(Acquire message) {
    return new FromAgent.Acquire(
        Checks.name("acquire.group", message.getGroup()),
        Checks.number("acquire.join_revision", message.getJoinRevision()),
        Checks.positive("acquire.number", message.getNumber()),
        Checks.text("acquire.name", message.getName(), Limits.MAX_TEXT_CHARS),
        Math.max(1, Checks.number("acquire.permits", message.getPermits())),
        Checks.number("acquire.rest_millis", message.getRestMillis()),
        message.getWaits());
  }

  static FromAgent decode(Release message) {
    return new FromAgent.Release(
        Checks.name("release.group", message.getGroup()),
        Checks.positive("release.number", message.getNumber()),
        Checks.number("release.rest_millis", message.getRestMillis()));
  }

  static ClaimState encode(ToAgent.ClaimState state) {
    ClaimState.Builder wire =
        ClaimState.newBuilder()
            .setSession(state.ref().session())
            .setGroup(state.ref().group())
            .setNumber(state.ref().number());
    Claim claim = state.claim();
    Outcome.Rejected refused = state.refused();
    if (claim != null && claim.phase() == Claim.Phase.HELD) {
      wire.setPhase(ClaimPhase.CLAIM_PHASE_HELD).setEpoch(claim.epoch());
    } else if (claim != null) {
      wire.setPhase(ClaimPhase.CLAIM_PHASE_WAITING);
    } else if (refused != null) {
      wire.setRefused(Errors.detail(refused));
    }
    return wire.build();
  }
}
