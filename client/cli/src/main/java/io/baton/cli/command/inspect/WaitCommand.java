package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.files.internal.MetadataKeys;
import io.baton.health.GroupHealth;
import io.baton.health.TakeoverText;
import io.baton.operator.ExitCode;
import io.baton.operator.GroupAdmin;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RolloutState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton wait}, with which a deployment script waits between two restarts. */
@Command(
    name = "wait",
    description = {
      "Wait until a group has a working active member, or a member can do the work.",
      "Without MEMBER, print the active members, one per line. With MEMBER, wait until that member works or could take over, and its rollout ID, if any, has passed its trial. The reason for waiting is printed at once, and whenever it changes."
    },
    footer = {
      "",
      "The command exits with 1 if the member's rollout ID has failed, with 5 if --rollout is given but the member cannot get a trial, and with 7 after --timeout (default: 5m)."
    })
public final class WaitCommand extends ClusterSubcommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Set<ExitCode> RETRYABLE =
      Set.of(ExitCode.UNREACHABLE, ExitCode.NO_LEADER, ExitCode.OUTCOME_OPEN);

  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "MEMBER", description = "Member id.")
  String member = "";

  @Option(
      names = "--rollout",
      paramLabel = "ID",
      description =
          "Also wait until MEMBER reports this rollout ID, so that its previous process does not count.")
  String rollout = "";

  /** The result of one poll: the awaited members, or else the reason to keep waiting. */
  private record Poll(List<String> members, String reason) {
    static Poll waiting(String reason) {
      return new Poll(List.of(), reason);
    }
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (member.isEmpty() && !rollout.isEmpty()) {
      throw CommandFailure.usage("--rollout requires MEMBER");
    }
    Duration timeout = context.timeoutOr(TIMEOUT);
    Deadline deadline = Deadline.in(timeout);
    GroupAdmin groups = context.operator(cluster).groups();
    String shown = "";
    Poll poll = poll(groups);
    while (poll.members().isEmpty()) {
      if (deadline.hasPassed()) {
        throw new CommandFailure(
            ExitCode.OUTCOME_OPEN,
            "timed out after " + TimeFormats.setting(timeout.toMillis()) + ": " + poll.reason());
      }
      if (!poll.reason().equals(shown)) {
        shown = poll.reason();
        context.notice("waiting: " + shown + deadline.timeoutSuffix());
      }
      deadline.sleep(POLL_INTERVAL);
      poll = poll(groups);
    }
    List<String> members = poll.members();
    JsonArray json = new JsonArray();
    members.forEach(json::add);
    context.printPlain(
        () -> json,
        display ->
            member.isEmpty() ? String.join("\n", members) : member + " of " + group + " is ready.");
    return ExitCode.OK;
  }

  /** An election or a slow response does not end the wait. */
  private Poll poll(GroupAdmin groups) {
    try {
      return read(groups);
    } catch (CommandFailure failure) {
      if (!RETRYABLE.contains(failure.code())) {
        throw failure;
      }
      return Poll.waiting(String.join("; ", failure.lines()));
    }
  }

  private Poll read(GroupAdmin groups) {
    if (member.isEmpty()) {
      Group found = groups.get(group);
      return new Poll(
          workingHolders(found),
          group + " has no working active member: " + GroupHealth.downReason(found));
    }
    String reason =
        groups.members(group).stream()
            .filter(each -> each.getId().equals(member))
            .min(Comparator.comparing(each -> each.getPresence() != Presence.PRESENCE_PRESENT))
            .map(found -> withDetail(reasonToWait(found, groups.get(group)), found))
            .orElse("has not joined " + group);
    return reason.isEmpty() ? new Poll(List.of(member), "") : Poll.waiting(member + " " + reason);
  }

  private static List<String> workingHolders(Group found) {
    return found.getLeasesList().stream()
        .filter(lease -> GroupHealth.isWorking(lease) && !lease.hasRelease())
        .map(Lease::getMember)
        .distinct()
        .toList();
  }

  /** Returns a phrase that follows the member's name, or an empty string if the wait is over. */
  private String reasonToWait(Member found, Group state) {
    if (found.getPresence() != Presence.PRESENCE_PRESENT) {
      return "has not joined "
          + group
          + " since it was last seen: "
          + EnumNames.of(found.getGoneCause());
    }
    if (!rollout.isEmpty()
        && !rollout.equals(found.getMetadataOrDefault(MetadataKeys.ROLLOUT, ""))) {
      return "does not report the rollout ID " + rollout;
    }
    requirePossibleTrial(found);
    String obstacle = TakeoverText.obstacle(found);
    if (!obstacle.isEmpty() || !found.getExcludedBy().isEmpty()) {
      return obstacle.isEmpty() ? TakeoverText.exclusion(found) : obstacle;
    }
    if (found.getReadiness() != Readiness.READINESS_READY) {
      return "is not ready yet";
    }
    if (found.getRollout() == RolloutState.ROLLOUT_STATE_PENDING) {
      return "has a rollout ID that has not passed its trial yet";
    }
    if (found.getEpoch() == 0 || workingHolders(state).contains(member)) {
      return "";
    }
    return state.getLeasesList().stream()
        .filter(lease -> lease.getMember().equals(member) && lease.getUnconfirmed())
        .findFirst()
        .map(lease ->
            GroupHealth.hasFault(lease)
                ? GroupHealth.describeFault(lease)
                : "has started, but its start has not succeeded yet")
        .orElse("is in a handover");
  }

  /** Adds the member's own explanation, unless the phrase is empty or already has it. */
  private static String withDetail(String phrase, Member found) {
    String detail = found.getReadinessDetail();
    return phrase.isEmpty() || phrase.contains(detail) ? phrase : phrase + " (" + detail + ")";
  }

  private void requirePossibleTrial(Member found) {
    if (found.getRollout() == RolloutState.ROLLOUT_STATE_FAILED) {
      throw new CommandFailure(
          ExitCode.FAILED,
          List.of(
              member
                  + withDetail(" belongs to a failed rollout", found)
                  + "; for the cause, see: baton history "
                  + group,
              "deploy another release, or repeat the trial: baton switchover "
                  + group
                  + " --to "
                  + member));
    }
    if (!rollout.isEmpty()
        && found.getRollout() == RolloutState.ROLLOUT_STATE_UNSPECIFIED
        && found.getReadiness() == Readiness.READINESS_READY) {
      throw CommandFailure.precondition(
          "cannot verify rollout %s, because %s cannot get a trial; that needs a member that may become active, and an unpaused group with automatic failover and without replication. If the member restarted with this ID after another had served, try it with: baton switchover %s --to %s"
              .formatted(rollout, member, group, member));
    }
  }
}
