package io.baton.cli.command.failover;

import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.InterruptNotice;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ExplanationText;
import io.baton.health.ReleaseDescriptions;
import io.baton.health.ReplicationHealth;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.TimeFormats;
import io.baton.operator.internal.handover.GrantEvents;
import io.baton.operator.internal.handover.SwitchoverText;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton switchover}, a planned handover from the active member to another healthy
 * member.
 */
@Command(
    name = "switchover",
    description = {
      "Hand the active role over to another member.",
      "The holder first finishes its work, for up to the group's demote-deadline. Then the group's "
          + "on-demote-deadline setting interrupts that work or aborts the handover. The successor starts only once the work has stopped."
    },
    footer = {
      "",
      "--timeout limits the whole wait. By default the command waits as long as the holder is finishing its work, "
          + "up to 10m for the successor's start, and otherwise 1m plus --deadline without progress. After a timeout (exit code 7) or "
          + "Ctrl-C the handover continues. An aborted handover exits with 1. So does one whose holder has not stopped after a second demote-deadline, but it stays pending. A stop that was forced without --force exits with 10.",
      "",
      "The command succeeds only when the successor works. A member that is known to fail is skipped, unless --to names it or --force is given. In a group with replication, the target must catch up within catch-up-deadline. The command exits with 1 if the role returns to the holder, or goes to another member than --to."
    })
public final class SwitchoverCommand extends ClusterSubcommand {
  private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(30);

  @Parameters(paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--to",
      paramLabel = "MEMBER",
      description = "Member to promote. Default: the best candidate.")
  String to = "";

  @Option(
      names = "--from",
      paramLabel = "MEMBER",
      description = "Fail unless this member is the active member.")
  String from = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot to hand over, if the group has several. Default: 0.")
  int slot;

  @Option(
      names = "--deadline",
      paramLabel = "DURATION",
      description =
          "How long to wait for the --to member (or any member) to become a candidate before the"
              + " switchover is canceled. Default: do not wait, or 30s for a standby that only max-in-sync keeps out of the in-sync set.")
  Duration deadline = Duration.ZERO;

  @Option(
      names = "--force",
      description =
          "Revoke the lease without waiting for the holder to finish its work. The successor starts after one TTL even if that work still runs. If a handover is"
              + " pending, force that one.")
  boolean force;

  @Option(names = "--abort", description = "Abort the pending handover; the holder keeps the role.")
  boolean abort;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Option(
      names = "--no-wait",
      negatable = true,
      description =
          "With --no-wait, return at once instead of waiting until the new active member has"
              + " started.")
  boolean wait = true;

  @Override
  public ExitCode run(ClusterClient cluster) {
    validateOptions();
    Duration timeout = context.timeoutOr(Duration.ZERO);
    if (!timeout.isZero()) {
      cluster.setOverallDeadline(Deadline.in(timeout));
    }
    if (abort) {
      SwitchoverAbort.run(context, cluster, request());
      return ExitCode.OK;
    }
    Switchover switchover = start(context.operator(cluster));
    SwitchoverRequest request = request();
    SwitchoverResponse begun = switchover.response();
    warnOfTarget(context.operator(cluster), begun.getTo());
    if (!wait) {
      context.print(begun, () -> announcement(request, begun));
      return ExitCode.OK;
    }
    Consumer<Switchover.Step> steps = step -> printStep(cluster, step);
    Switchover.Result result =
        InterruptNotice.during(
            context,
            interruptNotice(request, begun),
            () ->
                timeout.isZero()
                    ? switchover.awaitWhileHolderFinishes(defaultTimeout(deadline), steps)
                    : switchover.await(timeout, steps));
    if (context.isMachineReadable()) {
      HandoverJson.print(
          context,
          resultJson(begun, result, switchover.incident()),
          result.forcedStop().stream().toList(),
          switchover.discarded().stream().toList());
    } else {
      context.printText(new SwitchoverText(request).summary(result, switchover.incident()));
      if (!begun.getTo().isEmpty() && !begun.getTo().equals(result.active())) {
        context.printText(
            "The role went to %s, not to the intended %s. To see why: baton explain %s --at %d"
                .formatted(result.active(), begun.getTo(), group, result.epoch()));
      }
      switchover.discarded().ifPresent(log -> context.printText(GrantEvents.describe(log)));
    }
    return result.forcedStop().isPresent() && !force ? ExitCode.WARNING : ExitCode.OK;
  }

  private SwitchoverRequest request() {
    return SwitchoverRequest.newBuilder()
        .setActor(context.actor(reason))
        .setGroup(group)
        .setSlot(slot)
        .setFrom(from)
        .setTo(to)
        .setWaitMillis(deadline.toMillis())
        .setForce(force)
        .build();
  }

  /** A standby that {@code max-in-sync} keeps out gets a place only for a waiting switchover. */
  private Switchover start(Operator operator) {
    try {
      return operator.switchover(request());
    } catch (CommandFailure refused) {
      boolean targetRefused =
          refused.code() == ExitCode.PRECONDITION
              && refused.refusal().filter(refusal -> refusal.field().equals("to")).isPresent();
      if (!targetRefused || to.isEmpty() || !deadline.isZero() || !lacksOnlyAPlace(operator)) {
        throw refused;
      }
      deadline = ADMISSION_TIMEOUT;
      return operator.switchover(request());
    }
  }

  /** A standby's warning may say what a promotion breaks, and then ends with the promotion. */
  private void warnOfTarget(Operator operator, String target) {
    try {
      operator.groups().get(group).getReplication().getReplicasList().stream()
          .filter(copy -> copy.getMember().equals(target) && !copy.getWarning().isEmpty())
          .forEach(copy -> context.notice("warning: " + target + " reports: " + copy.getWarning()));
    } catch (CommandFailure unavailable) {
      // The handover has begun, and its outcome matters more.
    }
  }

  private boolean lacksOnlyAPlace(Operator operator) {
    Group found = operator.groups().get(group);
    return ReplicationHealth.isInSyncSetFull(found)
        && ReplicationHealth.standbys(found.getReplication()).stream()
            .filter(copy -> copy.getMember().equals(to) && copy.getReplayProblem().isEmpty())
            .anyMatch(copy -> copy.getFollowing() && !copy.getInSync());
  }

  private static List<String> interruptNotice(SwitchoverRequest request, SwitchoverResponse begun) {
    return List.of(
        "interrupted; the handover of "
            + new SwitchoverText(request).slotLabel()
            + " continues: "
            + new SwitchoverText(request).watchCommand(begun),
        ReleaseDescriptions.options(new SwitchoverText(request).command(begun)));
  }

  /** Returns the machine-readable result of a completed switchover. */
  private JsonObject resultJson(
      SwitchoverResponse begun, Switchover.Result result, Optional<Incident> incident) {
    JsonObject json = new JsonObject();
    json.addProperty("group", group);
    json.addProperty("slot", slot);
    json.addProperty("from", begun.getFrom());
    json.addProperty("to", result.active());
    json.addProperty("epoch", result.epoch());
    json.addProperty("tookMillis", result.took().toMillis());
    json.addProperty("withoutActiveMillis", result.withoutActive().toMillis());
    incident.ifPresent(record -> json.add("incident", PlainJson.of(record)));
    return json;
  }

  private void validateOptions() {
    if (abort && (force || !to.isEmpty() || !deadline.isZero())) {
      throw CommandFailure.usage("--abort cannot be combined with --force, --to or --deadline");
    }
    if (slot < 0) {
      throw CommandFailure.usage("--slot: " + slot + " must not be negative");
    }
  }

  /** Returns the default timeout: the wait for a candidate, plus the usual time for a handover. */
  static Duration defaultTimeout(Duration deadline) {
    return deadline.plus(HANDOVER_TIMEOUT);
  }

  /**
   * Returns the message for {@code --no-wait}. It is not yet known whether the switchover must wait
   * for a candidate, so the wording covers both cases.
   */
  private String announcement(SwitchoverRequest request, SwitchoverResponse begun) {
    String action =
        deadline.isZero()
            ? " is stepping down"
                + (slot == 0 ? "" : " from " + new SwitchoverText(request).slotLabel())
            : " will hand over "
                + new SwitchoverText(request).slotLabel()
                + " if "
                + (to.isEmpty() ? "another member" : to)
                + " is a candidate within "
                + TimeFormats.setting(deadline.toMillis());
    return begun.getFrom()
        + action
        + ". Follow the handover: "
        + new SwitchoverText(request).watchCommand(begun);
  }

  private void printStep(ClusterClient cluster, Switchover.Step step) {
    if (!context.isMachineReadable()) {
      context.printText(step.waits() ? step.text() + waitReason(cluster) : step.text());
    }
  }

  /**
   * Returns why the switchover is waiting. This is informational, so a failed request returns an
   * empty string.
   */
  private String waitReason(ClusterClient cluster) {
    ExplainRequest request = ExplainRequest.newBuilder().setGroup(group).setSlot(slot).build();
    try {
      String why =
          ExplanationText.exclusionReasons(
              to, context.operator(cluster).failovers().explain(request));
      return why.isEmpty() ? "" : ": " + why;
    } catch (CommandFailure unknown) {
      return "";
    }
  }
}
