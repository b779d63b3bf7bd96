package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.lifetime.Drains;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.proto.v1.AbsentName;
import io.baton.proto.v1.DrainRequest;
import java.util.List;

/** Validates drain requests, and encodes which drained names are absent. */
public final class DrainCodec {
  private DrainCodec() {}

  /** Returns the member, the host or the zone that the request names. */
  public static Name target(DrainRequest request) {
    return switch (request.getWhatCase()) {
      case MEMBER ->
          Name.member(
              FieldValidation.name("member.group", request.getMember().getGroup()),
              FieldValidation.name("member.member", request.getMember().getMember()));
      case HOST -> Name.host(FieldValidation.requiredText("host", request.getHost()));
      case ZONE -> Name.zone(FieldValidation.requiredText("zone", request.getZone()));
      case WHAT_NOT_SET ->
          throw InvalidRequestException.field(
              "what", "is missing; specify a member, a host or a zone");
    };
  }

  public static Command command(DrainRequest request) {
    Name target = target(request);
    boolean drained = !request.getUndrain();
    long millis = FieldValidation.number("millis", request.getMillis());
    if (!drained && millis != 0) {
      throw InvalidRequestException.field(
          "millis", "can be set only when draining, not when undraining");
    }
    int requested = FieldValidation.number("parallel", request.getParallel());
    if (requested != 0 && (!drained || request.hasMember())) {
      throw InvalidRequestException.field(
          "parallel", "can be set only when draining a host or a zone");
    }
    int parallel = requested == 1 ? 0 : requested;
    if (request.hasMember()) {
      return new OperatorCommand.DrainMember(target.group(), target.name(), drained, millis);
    }
    return request.hasHost()
        ? new OperatorCommand.DrainHost(target.name(), drained, millis, parallel)
        : new OperatorCommand.DrainZone(target.name(), drained, millis, parallel);
  }

  /** Encodes the drained hosts, the drained zones or a group's drained members that are absent. */
  public static List<AbsentName> absent(ClusterState state, Name.Type type, String group) {
    return Drains.absent(state, type, group).stream()
        .map(name ->
            AbsentName.newBuilder()
                .setName(name.name())
                .setLongAbsent(Drains.isLongAbsent(state, name))
                .build())
        .toList();
  }
}
