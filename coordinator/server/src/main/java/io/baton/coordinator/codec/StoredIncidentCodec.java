package io.baton.coordinator.codec;

import com.google.protobuf.ByteString;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.Gap;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentCause;
import io.baton.coordinator.state.incident.Recovery;
import io.baton.coordinator.state.incident.WorkTimes;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.disk.v1.AvailabilityImage;
import io.baton.disk.v1.IncidentImage;
import io.baton.disk.v1.ReportWorkTimesCommand;
import java.math.BigInteger;

/** Encodes and decodes the stored form of incidents, and of what they are derived from. */
final class StoredIncidentCodec {
  private static final EnumCodec<IncidentCause, IncidentImage.IncidentCause> CAUSE =
      new EnumCodec<>(IncidentCause.class, IncidentImage.IncidentCause.class, "INCIDENT_CAUSE_");

  private StoredIncidentCodec() {}

  static IncidentImage.Builder encode(Incident incident) {
    Incident.Origin origin = incident.origin();
    Incident.EarlierGaps earlier = incident.earlier();
    Recovery recovery = incident.recovery();
    IncidentImage.Builder image =
        IncidentImage.newBuilder()
            .setGroup(incident.group())
            .setId(incident.id())
            .setSlots(ByteString.copyFrom(incident.slots().toByteArray()))
            .setDownSlots(ByteString.copyFrom(incident.downSlots().toByteArray()))
            .setCause(CAUSE.encode(origin.cause()))
            .setMember(origin.member())
            .setEpoch(origin.epoch())
            .setDetail(origin.detail())
            .setDetectedMillis(origin.detectedMillis())
            .setSpecRevision(origin.specRevision())
            .setGap(encode(incident.gap()))
            .setEarlierGaps(earlier.count())
            .setEarlierMinMillis(earlier.minMillis())
            .setEarlierMaxMillis(earlier.maxMillis())
            .setFirstLastWorkedMillis(earlier.lastWorkedMillis())
            .setFirstStoppedMillis(earlier.stoppedMillis())
            .setRestarts(recovery.restarts())
            .setFailedStarts(recovery.failedStarts())
            .setAwaitedOperator(recovery.awaitedOperator())
            .setSuccessor(recovery.successor())
            .setSuccessorEpoch(recovery.successorEpoch());
    ChangeCause cause = recovery.leaseCause();
    if (cause != null) {
      image.setLeaseCause(SharedTypeCodec.CAUSE.encode(cause));
    }
    Actor operator = recovery.orderedBy();
    if (operator != null) {
      image.setOrderedBy(SharedTypeCodec.encode(operator));
    }
    Recovery.Failure later = recovery.laterFailure();
    if (later != null) {
      image.getLaterFailureBuilder().setMember(later.member()).setDetail(later.detail());
    }
    return image;
  }

  static Incident decode(IncidentImage image) throws CorruptDataException {
    return new Incident(
        image.getGroup(),
        image.getId(),
        new BigInteger(1, image.getSlots().toByteArray()),
        new BigInteger(1, image.getDownSlots().toByteArray()),
        new Incident.Origin(
            CAUSE.decode(image.getCause()),
            image.getMember(),
            image.getEpoch(),
            image.getDetail(),
            image.getDetectedMillis(),
            image.getSpecRevision()),
        decode(image.getGap()),
        new Incident.EarlierGaps(
            image.getEarlierGaps(),
            image.getEarlierMinMillis(),
            image.getEarlierMaxMillis(),
            image.getFirstLastWorkedMillis(),
            image.getFirstStoppedMillis()),
        new Recovery(
            image.getLeaseCauseValue() == 0
                ? null
                : SharedTypeCodec.CAUSE.decode(image.getLeaseCause()),
            image.hasOrderedBy() ? SharedTypeCodec.decode(image.getOrderedBy()) : null,
            image.getRestarts(),
            image.getFailedStarts(),
            image.getAwaitedOperator(),
            image.getSuccessor(),
            image.getSuccessorEpoch(),
            image.hasLaterFailure()
                ? new Recovery.Failure(
                    image.getLaterFailure().getMember(), image.getLaterFailure().getDetail())
                : null));
  }

  private static IncidentImage.Gap.Builder encode(Gap gap) {
    return IncidentImage.Gap.newBuilder()
        .setMember(gap.member())
        .setMinEpoch(gap.minEpoch())
        .setMaxEpoch(gap.maxEpoch())
        .setLastWorkedMillis(gap.lastWorkedMillis())
        .setStoppedMillis(gap.stoppedMillis())
        .setStopReported(gap.stopReported())
        .setStillDownMillis(gap.stillDownMillis())
        .setResumedMillis(gap.resumedMillis())
        .setStartReported(gap.startReported());
  }

  private static Gap decode(IncidentImage.Gap image) {
    return new Gap(
        image.getMember(),
        image.getMinEpoch(),
        image.getMaxEpoch(),
        image.getLastWorkedMillis(),
        image.getStoppedMillis(),
        image.getStopReported(),
        image.getStillDownMillis(),
        image.getResumedMillis(),
        image.getStartReported());
  }

  static AvailabilityImage.Builder encode(Availability availability) {
    return AvailabilityImage.newBuilder()
        .setLastRoundMillis(availability.lastRoundMillis())
        .setOutageFromMillis(availability.outageFromMillis())
        .setOutageToMillis(availability.outageToMillis());
  }

  static Availability decode(AvailabilityImage image) {
    return new Availability(
        image.getLastRoundMillis(), image.getOutageFromMillis(), image.getOutageToMillis());
  }

  static ReportWorkTimesCommand.Builder encode(AgentCommand.ReportWorkTimes command) {
    WorkTimes times = command.times();
    return ReportWorkTimesCommand.newBuilder()
        .setGroup(command.group())
        .setMember(command.member())
        .setStopEpoch(times.stopEpoch())
        .setLastWorkedMillis(times.lastWorkedMillis())
        .setStoppedMillis(times.stoppedMillis())
        .setStartEpoch(times.startEpoch())
        .setStartUncertaintyMillis(times.startUncertaintyMillis())
        .setStartedMillis(times.startedMillis());
  }

  static AgentCommand.ReportWorkTimes decode(ReportWorkTimesCommand command) {
    return new AgentCommand.ReportWorkTimes(
        command.getGroup(),
        command.getMember(),
        new WorkTimes(
            command.getStopEpoch(),
            command.getLastWorkedMillis(),
            command.getStoppedMillis(),
            command.getStartEpoch(),
            command.getStartedMillis(),
            command.getStartUncertaintyMillis()));
  }
}
