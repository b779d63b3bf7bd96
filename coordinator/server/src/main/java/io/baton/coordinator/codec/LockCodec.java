package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.Persistence;
import io.baton.disk.v1.AcquireCommand;
import io.baton.disk.v1.ClaimImage;
import io.baton.disk.v1.ExpireOrphanCommand;
import io.baton.disk.v1.ExtendLockCommand;
import io.baton.disk.v1.FreeLockCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.NameInGroup;
import io.baton.disk.v1.PersistenceImage;
import io.baton.disk.v1.ReleaseCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes stored lock claims, and lock commands in log requests. */
final class LockCodec {
  private static final EnumCodec<LockClaimState.Phase, ClaimImage.Phase> PHASE =
      new EnumCodec<>(LockClaimState.Phase.class, ClaimImage.Phase.class, "PHASE_");

  private LockCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(LockCommand command, LogRequest.Builder request) {
    return switch (command) {
      case LockCommand.Acquire c -> request.setAcquire(encode(c));
      case LockCommand.Release c -> request.setRelease(encode(c));
      case LockCommand.ExtendLock c ->
          request.setExtendLock(
              ExtendLockCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setNumber(c.number())
                  .setExtension(c.extension())
                  .setPersistMillis(c.persistMillis())
                  .setRestMillis(c.restMillis()));
      case LockCommand.ExpireOrphan c ->
          request.setExpireOrphan(
              ExpireOrphanCommand.newBuilder().setEpoch(c.epoch()).setExtension(c.extension()));
      case LockCommand.Rested c -> request.setRested(c.epoch());
      case LockCommand.RevokeLock c ->
          request.setRevokeLock(NameInGroup.newBuilder().setGroup(c.group()).setName(c.name()));
      case LockCommand.FreeLock c ->
          request.setFreeLock(
              FreeLockCommand.newBuilder().setEpoch(c.epoch()).setSpecRevision(c.specRevision()));
    };
  }

  /** Returns the request's lock command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) {
    return switch (request.getCommandCase()) {
      case ACQUIRE -> decode(request.getAcquire());
      case RELEASE -> decode(request.getRelease());
      case EXTEND_LOCK -> decode(request.getExtendLock());
      case EXPIRE_ORPHAN ->
          new LockCommand.ExpireOrphan(
              request.getExpireOrphan().getEpoch(), request.getExpireOrphan().getExtension());
      case RESTED -> new LockCommand.Rested(request.getRested());
      case REVOKE_LOCK ->
          new LockCommand.RevokeLock(
              request.getRevokeLock().getGroup(), request.getRevokeLock().getName());
      case FREE_LOCK ->
          new LockCommand.FreeLock(
              request.getFreeLock().getEpoch(), request.getFreeLock().getSpecRevision());
      default -> null;
    };
  }

  static AcquireCommand.Builder encode(LockCommand.Acquire command) {
    return AcquireCommand.newBuilder()
        .setSession(command.session())
        .setGroup(command.group())
        .setJoinRevision(command.joinRevision())
        .setNumber(command.number())
        .setName(command.name())
        .setPermits(command.permits())
        .setRestMillis(command.restMillis())
        .setWaits(command.waits())
        .setPersistMillis(command.persistMillis());
  }

  static ReleaseCommand.Builder encode(LockCommand.Release command) {
    return ReleaseCommand.newBuilder()
        .setSession(command.session())
        .setGroup(command.group())
        .setNumber(command.number())
        .setRestMillis(command.restMillis());
  }

  static ClaimImage.Builder encode(LockClaimState claim) {
    ClaimImage.Builder image = ClaimImage.newBuilder();
    if (claim.persistence() != null) {
      image.setPersistence(encode(claim.persistence()));
    }
    return image
        .setGroup(claim.group())
        .setName(claim.name())
        .setAccount(claim.account())
        .setEpoch(claim.epoch())
        .setSession(claim.session())
        .setNumber(claim.number())
        .setPermits(claim.permits())
        .setRestMillis(claim.restMillis())
        .setRestEndMillis(claim.restEndMillis())
        .setPhase(PHASE.encode(claim.phase()));
  }

  private static PersistenceImage.Builder encode(Persistence persistence) {
    return PersistenceImage.newBuilder()
        .setAgent(persistence.agent())
        .setMember(persistence.member())
        .setDirectory(persistence.directory())
        .setIncarnation(persistence.incarnation())
        .setMillis(persistence.millis())
        .setEndMillis(persistence.endMillis())
        .setExtension(persistence.extension());
  }

  private static Persistence decode(PersistenceImage image) {
    return new Persistence(
        image.getAgent(),
        image.getMember(),
        image.getDirectory(),
        image.getIncarnation(),
        image.getMillis(),
        image.getEndMillis(),
        image.getExtension());
  }

  private static LockCommand.ExtendLock decode(ExtendLockCommand c) {
    return new LockCommand.ExtendLock(
        c.getSession(),
        c.getGroup(),
        c.getNumber(),
        c.getExtension(),
        c.getPersistMillis(),
        c.getRestMillis());
  }

  static LockCommand.Acquire decode(AcquireCommand c) {
    return new LockCommand.Acquire(
        c.getSession(),
        c.getGroup(),
        c.getJoinRevision(),
        c.getNumber(),
        c.getName(),
        c.getPermits(),
        c.getRestMillis(),
        c.getWaits(),
        c.getPersistMillis());
  }

  static LockCommand.Release decode(ReleaseCommand c) {
    return new LockCommand.Release(c.getSession(), c.getGroup(), c.getNumber(), c.getRestMillis());
  }

  static LockClaimState decode(ClaimImage image) throws CorruptDataException {
    return new LockClaimState(
        image.getGroup(),
        image.getName(),
        image.getEpoch(),
        image.getSession(),
        image.getNumber(),
        image.getPermits(),
        image.getRestMillis(),
        image.getRestEndMillis(),
        PHASE.decode(image.getPhase()),
        image.getAccount(),
        image.hasPersistence() ? decode(image.getPersistence()) : null);
  }
}
