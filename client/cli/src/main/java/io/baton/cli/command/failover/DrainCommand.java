package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.DryRunOption;
import io.baton.cli.command.InterruptNotice;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.DrainText;
import io.baton.operator.Drain;
import io.baton.operator.ExitCode;
import io.baton.operator.ForcedStop;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.TimeFormats;
import io.baton.operator.internal.handover.DrainProgress;
import io.baton.operator.internal.handover.GrantEvents;
import io.baton.operator.internal.handover.MoveText;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Move;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code baton drain}, which moves all leases off a member, a host or a zone. */
@Command(
    name = "drain",
    description = {
      "Move all leases off a member, a host or a zone, and wait until they have moved.",
      "%n  baton drain GROUP MEMBER%n  baton drain --host HOST%n  baton drain --zone ZONE%n",
      "A drained member hands over its leases, and is granted none until it is undrained. The"
          + " groups on a host or in a zone move one after another, unless --parallel is given. A drain never reduces a group's active"
          + " members below its min-active. A zone drain also moves groups whose cross-zone failover is manual."
    },
    footer = {
      "",
      "--timeout limits the whole wait. By default the command waits as long as a holder is "
          + "finishing its work (up to its group's demote-deadline), and gives up after 1m without "
          + "progress, plus up to 10m for a successor's start. After a timeout (exit code 7) or Ctrl-C the drain continues. An aborted "
          + "handover exits with 1. So does one whose holder has not stopped after a second demote-deadline, but it stays pending. A host or zone that cannot be verified exits with 5, and a stop that was forced without --force with 10.",
      "",
      "The command also waits until every successor works. It exits with 1 if a role returns to the drained member, because no successor started or caught up. If all successors are known to fail, the holder keeps working, and the command exits with 1, also with --dry-run."
    })
public final class DrainCommand extends ClusterSubcommand {
  private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(1);
  private static final String LATER_NOT_FORCED =
      "handovers that begin after this command exits are not forced";

  @Mixin DrainTarget target = new DrainTarget();

  @Mixin DryRunOption dryRun = new DryRunOption();

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description =
          "Undrain automatically after this duration, at most 30d. Repeating a drain replaces its duration. Default: never.")
  Duration duration = Duration.ZERO;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description =
          "Move up to N groups of the host or zone at once. A group whose successor fails to start still counts, so the drain takes at most N groups down. Repeating a drain replaces this number, also with the default. Default: 1.")
  int parallel = 1;

  @Option(
      names = "--force",
      description =
          "Revoke each lease without waiting for its holder to finish its work. The successor starts after one TTL even if that work still runs. Except in a sharded group, move it even to a member that is known to fail.")
  boolean force;

  @Option(
      names = "--abort",
      description = "Abort the pending handovers, and undrain the member, host or zone.")
  boolean abort;

  @Option(
      names = "--skip-host-check",
      description =
          "Drain the host even if its name is unknown, or if a lease holder reports no host.")
  boolean skipHostCheck;

  @Option(
      names = "--skip-zone-check",
      description =
          "Drain the zone even if its name is unknown, or if a lease holder reports no zone.")
  boolean skipZoneCheck;

  @Option(
      names = "--no-wait",
      negatable = true,
      description =
          "With --no-wait, return at once instead of waiting until all leases have moved.")
  boolean wait = true;

  @Override
  public ExitCode run(ClusterClient cluster) {
    DrainRequest.Builder request = target.request(context).setMillis(duration.toMillis());
    validateOptions();
    if (parallel > 1) {
      request.setParallel(parallel);
    }
    Duration timeout = context.timeoutOr(Duration.ZERO);
    if (!timeout.isZero()) {
      cluster.setOverallDeadline(Deadline.in(timeout));
    }
    Operator operator = context.operator(cluster);
    if (abort) {
      abort(operator, request);
      return ExitCode.OK;
    }
    HostDrainCheck check = new HostDrainCheck(context, cluster, skipHostCheck);

    ZoneDrainCheck zoneCheck = new ZoneDrainCheck(context, operator, skipZoneCheck);
    try {
      if (target.isHost()) {
        target.useHost(check.before(target.host), request, context);
      }
      if (target.isZone()) {
        zoneCheck.before(target.zone);
      }
    } catch (CommandFailure failure) {
      throw failure.code() == ExitCode.PRECONDITION ? explainIfLimited(cluster, failure) : failure;
    }
    DrainRequest drainRequest = request.build();
    if (dryRun.isEnabled()) {
      return preview(cluster, drainRequest);
    }
    Drain drain = force ? operator.forceDrain(drainRequest) : operator.drain(drainRequest);
    if (!wait) {
      context.print(
          drain.response(),
          () -> target.name() + " is being drained. To see its remaining leases: baton leases");
      if (force) {
        context.notice(LATER_NOT_FORCED);
      }
      return ExitCode.OK;
    }
    List<ForcedStop> stops =
        InterruptNotice.during(context, interruptNotice(drainRequest), () -> await(drain, timeout));
    if (target.isHost()) {
      check.after(target.host);
    }
    if (target.isZone()) {
      zoneCheck.after(target.zone);
    }
    report(drain, stops);
    return stops.isEmpty() || force ? ExitCode.OK : ExitCode.WARNING;
  }

  private ExitCode preview(ClusterClient cluster, DrainRequest request) {
    DryRunResult result = context.operator(cluster).previewDrain(request);
    Set<String> keepers =
        result.getImpact().getMembersList().stream()
            .map(member -> MoveText.holder(member.getGroup(), member.getMember()))
            .collect(Collectors.toSet());
    GetDrainRequest query = GetDrainRequest.newBuilder().setDrain(request).build();
    List<Move> blocked =
        cluster.readFromLeader(null, stub -> stub.getDrain(query)).getRemainingList().stream()
            .filter(move -> move.getBlockedSuccessorsCount() > 0)
            .filter(move -> keepers.contains(MoveText.holder(move.getGroup(), move.getFrom())))
            .toList();
    ExitCode code = DryRunOption.print(context, result);
    if (blocked.stream().anyMatch(move -> !force || move.getForcedTarget().isEmpty())) {
      throw new CommandFailure(ExitCode.FAILED, DrainProgress.explain(request, blocked));
    }
    blocked.forEach(move ->
        context.notice("--force would override this: " + DrainProgress.describeBlocked(move)));
    return code;
  }

  /** An account that is limited to groups sees too few members to verify a host or a zone. */
  private static CommandFailure explainIfLimited(ClusterClient cluster, CommandFailure unverified) {
    GetStatusRequest request = GetStatusRequest.newBuilder().setWithoutGroups(true).build();
    List<String> groups;
    try {
      groups = cluster.read(false, stub -> stub.getStatus(request)).getLimitedToGroupsList();
    } catch (CommandFailure unknown) {
      return unverified;
    }
    return groups.isEmpty()
        ? unverified
        : new CommandFailure(
            ExitCode.PERMISSION,
            "cannot drain a host or a zone: this account is limited to the groups "
                + String.join(", ", groups)
                + "; use: baton drain GROUP MEMBER");
  }

  private void validateOptions() {
    if (force && abort) {
      throw CommandFailure.usage("--abort cannot be combined with --force");
    }
    if (abort && (dryRun.isEnabled() || !duration.isZero())) {
      throw CommandFailure.usage("--abort cannot be combined with --dry-run or --for");
    }
    if (parallel < 1) {
      throw CommandFailure.usage("--parallel must be at least 1, but is " + parallel);
    }
    if (parallel > 1 && (abort || !(target.isHost() || target.isZone()))) {
      throw CommandFailure.usage(
          "--parallel requires --host or --zone, and cannot be combined with --abort");
    }
    if (skipHostCheck && !target.isHost()) {
      throw CommandFailure.usage("--skip-host-check requires --host");
    }
    if (skipZoneCheck && !target.isZone()) {
      throw CommandFailure.usage("--skip-zone-check requires --zone");
    }
  }

  private List<String> interruptNotice(DrainRequest drainRequest) {
    return List.of(
        "interrupted; the drain continues. To see the remaining leases: baton leases",
        force ? LATER_NOT_FORCED : DrainProgress.options(drainRequest));
  }

  private List<ForcedStop> await(Drain drain, Duration timeout) {
    if (timeout.isZero()) {
      drain.awaitWhileLeasesLeave(PROGRESS_TIMEOUT, context::notice);
    } else {
      drain.await(timeout, context::notice);
    }
    return drain.forcedStops();
  }

  private void report(Drain drain, List<ForcedStop> stops) {
    if (context.isMachineReadable()) {
      HandoverJson.print(context, PlainJson.of(drain.response()), stops, drain.discarded());
    } else {
      context.printText(DrainText.drained(target.name(), stops));
      if (!duration.isZero()) {
        context.printText("The drain ends after " + TimeFormats.setting(duration.toMillis()) + ".");
      }
      drain.discarded().forEach(log -> context.printText(GrantEvents.describe(log)));
    }
  }

  private void abort(Operator operator, DrainRequest.Builder request) {
    GetStatusResponse before = operator.status();
    target.useDrainedHost(before, request, context);
    AbortHandoverResponse response = operator.abortDrain(request.build());
    String state = target.stillDrained(before).orElse(target.name() + " is no longer drained.");
    context.print(response, () -> DrainText.aborted(response.getAborted()) + " " + state);
  }
}
