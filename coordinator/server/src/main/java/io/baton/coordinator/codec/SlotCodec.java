package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.disk.v1.Noted;
import io.baton.disk.v1.SlotImage;

/** Encodes and decodes the stored form of a slot and its lease. */
final class SlotCodec {
  private SlotCodec() {}

  static SlotImage encode(Slot slot) {
    SlotImage.Builder image = SlotImage.newBuilder().setGroup(slot.group()).setIndex(slot.index());
    Lease lease = slot.lease();
    if (lease != null) {
      image.setLease(encode(lease));
    }
    Slot.Handover handover = slot.handover();
    if (handover != null) {
      image.setHandover(encode(handover));
    }
    Slot.Planned planned = slot.planned();
    if (planned != null) {
      image.setPlanned(
          SlotImage.Planned.newBuilder()
              .setTo(planned.to())
              .setForce(planned.force())
              .setOrder(EntityCodec.encodeNoted(planned.revision(), planned.actor())));
    }
    HomeZone home = slot.home();
    if (home != null) {
      image.setHome(
          SlotImage.HomeZone.newBuilder()
              .setZone(home.zone())
              .setMember(home.member())
              .setUnverified(home.unverified()));
    }
    PlannedMove move = slot.move();
    if (move != null) {
      image.setMove(TakeoverCodec.encode(move));
    }
    SlotFailures failures = slot.failures();
    if (failures != null) {
      image.setFailures(
          SlotImage.Failures.newBuilder()
              .setCount(failures.count())
              .addAllMembers(failures.members())
              .setDetail(failures.detail()));
    }
    return image.setWithheldRevision(slot.withheldRevision()).build();
  }

  private static SlotImage.Handover encode(Slot.Handover handover) {
    SlotImage.Handover.Builder image =
        SlotImage.Handover.newBuilder()
            .setFrom(handover.from())
            .setSession(handover.session())
            .setEpoch(handover.epoch())
            .setCause(SharedTypeCodec.CAUSE.encode(handover.cause()))
            .setTarget(handover.target())
            .setPosition(handover.position())
            .setApproved(handover.approved())
            .setResumed(handover.resumed());
    HandoverRecord record = handover.record();
    return record == null ? image.build() : image.setRecord(SharedTypeCodec.encode(record)).build();
  }

  static SlotImage.Lease encode(Lease lease) {
    SlotImage.Lease.Builder image =
        SlotImage.Lease.newBuilder()
            .setMember(lease.member())
            .setSession(lease.session())
            .setJoinRevision(lease.joinRevision())
            .setEpoch(lease.epoch())
            .setGrantedAtMillis(lease.grantedAtMillis())
            .setOrdered(lease.ordered())
            .setStarted(lease.started())
            .setUnconfirmed(lease.unconfirmed())
            .setWithdrawn(lease.withdrawn())
            .setAbortedRevision(lease.abortedRevision());
    GracefulRelease release = lease.release();
    if (release != null) {
      image.setRelease(encode(release));
    }
    Lease.Revocation revocation = lease.revocation();
    if (revocation != null) {
      image.setRevocation(encode(revocation));
    }
    return image.build();
  }

  private static SlotImage.Revocation encode(Lease.Revocation revocation) {
    SlotImage.Revocation.Builder image =
        SlotImage.Revocation.newBuilder()
            .setRevision(revocation.revision())
            .setCause(SharedTypeCodec.CAUSE.encode(revocation.cause()))
            .setTarget(revocation.target())
            .setAtMillis(revocation.atMillis())
            .setDetail(revocation.detail())
            .setDetectedMillis(revocation.detectedMillis());
    ChangeCause trigger = revocation.trigger();
    if (trigger != null) {
      image.setTrigger(SharedTypeCodec.CAUSE.encode(trigger));
    }
    Actor orderedBy = revocation.orderedBy();
    return orderedBy == null
        ? image.build()
        : image.setOrderedBy(SharedTypeCodec.encode(orderedBy)).build();
  }

  private static SlotImage.Release encode(GracefulRelease release) {
    SlotImage.Release.Builder image =
        SlotImage.Release.newBuilder()
            .setRevision(release.revision())
            .setAtMillis(release.atMillis())
            .setCause(SharedTypeCodec.CAUSE.encode(release.cause()))
            .setTarget(release.target())
            .setDetail(release.detail())
            .setMissedDeadlines(release.missedDeadlines());
    Actor orderedBy = release.orderedBy();
    return orderedBy == null
        ? image.build()
        : image.setOrderedBy(SharedTypeCodec.encode(orderedBy)).build();
  }

  static Slot decode(SlotImage image) throws CorruptDataException {
    return new Slot(
        image.getGroup(),
        image.getIndex(),
        image.hasLease() ? decode(image.getGroup(), image.getIndex(), image.getLease()) : null,
        image.hasHandover() ? decode(image.getHandover()) : null,
        image.hasPlanned() ? decode(image.getPlanned()) : null,
        image.getWithheldRevision(),
        image.hasHome() ? decode(image.getHome()) : null,
        image.hasMove() ? TakeoverCodec.decode(image.getMove()) : null,
        image.hasFailures() ? decode(image.getFailures()) : null);
  }

  private static SlotFailures decode(SlotImage.Failures failures) {
    return new SlotFailures(failures.getCount(), failures.getMembersList(), failures.getDetail());
  }

  private static HomeZone decode(SlotImage.HomeZone home) {
    return new HomeZone(home.getZone(), home.getMember(), home.getUnverified());
  }

  private static Slot.Handover decode(SlotImage.Handover handover) throws CorruptDataException {
    return new Slot.Handover(
        handover.getFrom(),
        handover.getSession(),
        handover.getEpoch(),
        SharedTypeCodec.CAUSE.decode(handover.getCause()),
        handover.getTarget(),
        handover.getPosition(),
        handover.getApproved(),
        handover.getResumed(),
        handover.hasRecord() ? SharedTypeCodec.decode(handover.getRecord()) : null);
  }

  private static Slot.Planned decode(SlotImage.Planned planned) {
    Noted order = planned.getOrder();
    return new Slot.Planned(
        planned.getTo(),
        order.getRevision(),
        SharedTypeCodec.decode(order.getActor()),
        planned.getForce());
  }

  static Lease decode(String group, int slot, SlotImage.Lease lease) throws CorruptDataException {
    return new Lease(
        group,
        slot,
        lease.getMember(),
        lease.getSession(),
        lease.getJoinRevision(),
        lease.getEpoch(),
        lease.getGrantedAtMillis(),
        lease.getOrdered(),
        lease.getStarted(),
        lease.hasRevocation() ? decode(lease.getRevocation()) : null,
        lease.hasRelease() ? decode(lease.getRelease()) : null,
        lease.getWithdrawn(),
        lease.getAbortedRevision(),
        lease.getUnconfirmed());
  }

  private static Lease.Revocation decode(SlotImage.Revocation revocation)
      throws CorruptDataException {
    return new Lease.Revocation(
        revocation.getRevision(),
        revocation.getAtMillis(),
        SharedTypeCodec.CAUSE.decode(revocation.getCause()),
        revocation.getTarget(),
        revocation.getDetail(),
        revocation.getDetectedMillis(),
        revocation.hasOrderedBy() ? SharedTypeCodec.decode(revocation.getOrderedBy()) : null,
        revocation.getTriggerValue() == 0
            ? null
            : SharedTypeCodec.CAUSE.decode(revocation.getTrigger()));
  }

  private static GracefulRelease decode(SlotImage.Release release) throws CorruptDataException {
    return new GracefulRelease(
        release.getRevision(),
        release.getAtMillis(),
        SharedTypeCodec.CAUSE.decode(release.getCause()),
        release.getTarget(),
        release.getDetail(),
        release.hasOrderedBy() ? SharedTypeCodec.decode(release.getOrderedBy()) : null,
        release.getMissedDeadlines());
  }
}
