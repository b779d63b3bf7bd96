package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.rpc.text.IncidentText;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.IncidentTable;
import io.baton.coordinator.state.incident.Recovery;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.IncidentCause;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Encodes incidents for the admin API. Call it on the core thread. */
public final class IncidentCodec {
  private static final int MAX_LISTED_SLOTS = 32;
  private static final long RECENT_CHANGE_MILLIS = Duration.ofHours(1).toMillis();

  private IncidentCodec() {}

  /** Encodes a group's latest incident that was not planned. */
  public static Optional<io.baton.proto.v1.Incident> latest(StateView view, String group) {
    IncidentTable table = view.state().incidents();
    return table.latestFailure(group).map(each -> encode(each, table.nowMillis()).build());
  }

  /** Encodes an incident together with the change of settings that preceded it. */
  public static io.baton.proto.v1.Incident withSettingsChange(StateView view, Incident incident) {
    io.baton.proto.v1.Incident.Builder wire =
        encode(incident, view.state().incidents().nowMillis());
    Incident.Origin origin = incident.origin();
    view.store().retainedFrom(incident.group(), origin.specRevision(), 1).stream()
        .filter(event -> event.revision() == origin.specRevision())
        .filter(event -> event.type() == HistoryEvent.Type.GROUP_CHANGED)
        .filter(event -> origin.detectedMillis() - event.atMillis() <= RECENT_CHANGE_MILLIS)
        .forEach(event -> wire.setSettingsChange(EventCodec.encode(event)));
    return wire.build();
  }

  /** Encodes an incident without its change of settings, which needs the stored history. */
  public static io.baton.proto.v1.Incident.Builder encode(Incident incident, long nowMillis) {
    Incident.Origin origin = incident.origin();
    Recovery recovery = incident.recovery();
    OptionalLong max = incident.maxDowntimeMillis(nowMillis);
    long min = Math.min(incident.minDowntimeMillis(nowMillis), max.orElse(Long.MAX_VALUE));
    io.baton.proto.v1.Incident.Builder wire =
        io.baton.proto.v1.Incident.newBuilder()
            .setGroup(incident.group())
            .setId(incident.id())
            .setSlotsOmitted(Math.max(0, incident.slots().bitCount() - MAX_LISTED_SLOTS))
            .setPlanned(incident.isPlanned(nowMillis))
            .setCause(IncidentCause.valueOf("INCIDENT_CAUSE_" + origin.cause().name()))
            .setMember(origin.member())
            .setEpoch(origin.epoch())
            .setDetail(origin.detail())
            .setLastWorkedAtMillis(incident.lastWorkedMillis())
            .setStoppedAtMillis(incident.stoppedMillis())
            .setDetectedAtMillis(origin.detectedMillis())
            .setResumedAtMillis(incident.gap().resumedMillis())
            .setMinDowntimeMillis(min)
            .setExact(IncidentText.isExact(min, max))
            .setStops(incident.earlier().count() + 1)
            .setRestarts(recovery.restarts())
            .setFailedStarts(recovery.failedStarts())
            .setAwaitedOperator(recovery.awaitedOperator())
            .setSuccessor(recovery.successor())
            .setSuccessorEpoch(recovery.successorEpoch())
            .setDowntimeText(IncidentText.downtime(min, max))
            .setCauseText(IncidentText.cause(incident))
            .setActionText(IncidentText.action(incident));
    max.ifPresent(wire::setMaxDowntimeMillis);
    IntStream.range(0, incident.slots().bitLength())
        .filter(incident.slots()::testBit)
        .limit(MAX_LISTED_SLOTS)
        .forEach(wire::addSlots);
    ChangeCause cause = recovery.leaseCause();
    if (cause != null) {
      wire.setLeaseCause(Cause.valueOf("CAUSE_" + cause.name()));
    }
    Actor operator = recovery.orderedBy();
    if (operator != null) {
      wire.setOrderedBy(EventCodec.actor(operator));
    }
    return wire;
  }
}
