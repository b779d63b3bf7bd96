package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.Acquire;
import io.baton.proto.v1.ClaimPhase;
import io.baton.proto.v1.ClaimState;
import io.baton.proto.v1.ExtendLock;
import io.baton.proto.v1.Persisted;
import io.baton.proto.v1.Release;

/** Converts the lock messages of a session stream between their protobuf and internal forms. */
final class ClaimCodec {
  private ClaimCodec() {}

  /**
   * Decodes an acquire request. Only the length of the lock name is checked here. An otherwise
   * invalid name is rejected later, without ending the stream.
   */
  static FromAgent decode(Acquire message) {
    if (message.hasPersistent() && message.hasJob()) {
      throw InvalidRequestException.field("acquire.persistent", "must not be set for a job");
    }
    long restMillis = FieldValidation.number("acquire.rest_millis", message.getRestMillis());
    long minHoldMillis =
        FieldValidation.number(
            "acquire.persistent.rest_millis", message.getPersistent().getRestMillis());
    FromAgent.Acquire lock =
        new FromAgent.Acquire(
            FieldValidation.name("acquire.group", message.getGroup()),
            FieldValidation.number("acquire.join_revision", message.getJoinRevision()),
            FieldValidation.positive("acquire.number", message.getNumber()),
            FieldValidation.text("acquire.name", message.getName(), StateLimits.MAX_TEXT_CHARS),
            Math.max(1, FieldValidation.number("acquire.permits", message.getPermits())),
            message.hasPersistent() ? minHoldMillis : restMillis,
            message.getWaits(),
            message.hasPersistent() ? restMillis : 0);
    return message.hasJob() ? JobCodec.decode(lock, message.getJob()) : lock;
  }

  static FromAgent decode(ExtendLock message) {
    return new FromAgent.ExtendLock(
        FieldValidation.name("extend_lock.group", message.getGroup()),
        FieldValidation.positive("extend_lock.number", message.getNumber()),
        FieldValidation.positive("extend_lock.extension", message.getExtension()),
        FieldValidation.number("extend_lock.persist_millis", message.getPersistMillis()),
        FieldValidation.number("extend_lock.rest_millis", message.getRestMillis()));
  }

  static FromAgent decode(Release message) {
    FromAgent.Release lock =
        new FromAgent.Release(
            FieldValidation.name("release.group", message.getGroup()),
            FieldValidation.positive("release.number", message.getNumber()),
            FieldValidation.number("release.rest_millis", message.getRestMillis()));
    return message.hasResult() ? JobCodec.decode(lock, message.getResult()) : lock;
  }

  static ClaimState encode(ToAgent.ClaimState state) {
    ClaimState.Builder wire =
        ClaimState.newBuilder()
            .setSession(state.ref().session())
            .setGroup(state.ref().group())
            .setNumber(state.ref().number());
    LockClaimState claim = state.claim();
    Outcome.Rejected refused = state.refused();
    if (claim != null && claim.persistence() != null) {
      wire.setPersisted(Persisted.newBuilder().setExtension(claim.persistence().extension()));
    }
    if (claim != null && claim.session() != state.ref().session()) {
      wire.setPhase(ClaimPhase.CLAIM_PHASE_ORPHANED);
    } else if (claim != null && claim.phase() == LockClaimState.Phase.HELD) {
      wire.setPhase(ClaimPhase.CLAIM_PHASE_HELD).setEpoch(claim.epoch());
    } else if (claim != null) {
      wire.setPhase(ClaimPhase.CLAIM_PHASE_WAITING);
    } else if (refused != null) {
      wire.setRefused(GrpcErrors.detail(refused));
    }
    ToAgent.JobStatus job = state.job();
    if (job != null) {
      wire.setJob(JobCodec.encode(job));
    }
    return wire.build();
  }
}
