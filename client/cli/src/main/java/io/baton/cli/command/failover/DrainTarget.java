package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.cli.text.RemainingDrains;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.handover.HostCheck;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.MemberName;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The target of a drain or an undrain: one member, or a host or a zone with all its members. */
final class DrainTarget {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "GROUP",
      description = "Group of the member.")
  String group = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "MEMBER", description = "Member id.")
  String member = "";

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description =
          "Select every member that reports this host, in all groups. Case is ignored, and a short"
              + " name matches a fully qualified one.")
  String host = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Select every member that reports exactly this zone, in all groups.")
  String zone = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  boolean isHost() {
    return !host.isEmpty();
  }

  boolean isZone() {
    return !zone.isEmpty();
  }

  /** Returns the target's name for use at the start of a sentence. */
  String name() {
    if (isZone()) {
      return "Zone " + zone;
    }
    return isHost() ? "Host " + host : member + " of " + group;
  }

  /** Replaces the host name that the user typed with the name that is registered in the cluster. */
  void useHost(String known, DrainRequest.Builder request, CliContext context) {
    if (!known.equals(host)) {
      context.notice("host " + host + " is registered in the cluster as " + known);
      host = known;
      request.setHost(known);
    }
  }

  /** If the target is a host, matches it against the hosts that are drained. */
  void useDrainedHost(GetStatusResponse status, DrainRequest.Builder request, CliContext context) {
    if (isHost()) {
      useHost(HostCheck.resolve(host, status.getDrainedHostsList()), request, context);
    }
  }

  /** Explains why undraining the target does not let it become active; empty if it does. */
  Optional<String> stillDrained(GetStatusResponse before) {
    if (isZone()) {
      return RemainingDrains.zone(before, zone);
    }
    return isHost()
        ? RemainingDrains.host(before, host)
        : RemainingDrains.member(before, group, member);
  }

  /**
   * Builds the request. Throws {@link CommandFailure} unless the arguments name one member, one
   * host or one zone.
   */
  DrainRequest.Builder request(CliContext context) {
    boolean oneMember = !group.isEmpty() && !member.isEmpty() && !isHost() && !isZone();
    boolean hostOrZone = group.isEmpty() && isHost() != isZone();
    if (!oneMember && !hostOrZone) {
      throw CommandFailure.usage(
          "specify either GROUP and MEMBER, or one of --host and --zone, which apply to all groups");
    }
    DrainRequest.Builder request = DrainRequest.newBuilder().setActor(context.actor(reason));
    if (isZone()) {
      return request.setZone(zone);
    }
    return isHost()
        ? request.setHost(host)
        : request.setMember(MemberName.newBuilder().setGroup(group).setMember(member));
  }
}
