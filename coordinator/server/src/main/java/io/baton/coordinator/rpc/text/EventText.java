package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.SpecDifference;
import io.baton.files.Quantities;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the human-readable description of a history event. The description omits the actor, which
 * is a separate field of the event.
 *
 * <p>The CLI shortens descriptions by removing {@code " of group NAME"} and by replacing {@code
 * "group NAME slot "} with {@code "slot "}. Every description must still read correctly after that.
 */
public final class EventText {
  private EventText() {}

  /** Returns the description of the event. */
  public static String of(HistoryEvent event) {
    String member = event.member();
    String group = event.group();
    return switch (event.type()) {
      case CLUSTER_FOUNDED -> "The cluster was bootstrapped.";
      case COORDINATOR_REGISTERED ->
          "Coordinator "
              + detail(event, "coordinator")
              + (event.details().containsKey("generation")
                  ? " rejoined with a new data directory."
                  : " was registered.");
      case COORDINATOR_RETIRED ->
          "Coordinator " + detail(event, "coordinator") + " was removed" + ".";
      case LEADER_SUSPECTED_ITSELF ->
          "Coordinator leader "
              + detail(event, "coordinator")
              + " lost contact with "
              + detail(event, "lost")
              + " of "
              + detail(event, "renewed")
              + " sessions at once. The fault may be its own, so it is transferring leadership"
              + " before any of them expire.";
      case GROUP_CREATED -> "Group " + group + " was created with a TTL of " + ttl(event) + ".";
      case GROUP_CHANGED -> settingsChanged(event);
      case TTL_SETTLED -> "The lowered TTL of group " + group + " is now in effect.";
      case GROUP_DELETED -> "Group " + group + " is being deleted" + "; its leases were revoked.";
      case GROUP_REMOVED -> "Group " + group + " was removed after its last lease ended.";
      case SESSION_OPENED ->
          "Agent " + detail(event, "agent") + " opened session " + event.session() + ".";
      case SESSION_SUPERSEDED ->
          "Session " + event.session() + " was superseded because its agent restarted.";
      case SESSION_ENDED ->
          "Session "
              + event.session()
              + " ended"
              + (event.cause() == ChangeCause.LEFT
                  ? " because its agent closed it"
                  : causeClause(event.cause()))
              + ".";
      case MEMBER_JOINED ->
          "Member "
              + member
              + " joined group "
              + group
              + " with readiness "
              + detail(event, "readiness")
              + ".";
      case MEMBER_GONE ->
          "Member " + member + " of group " + group + " is gone" + causeClause(event.cause()) + ".";
      case READINESS_CHANGED ->
          "Member "
              + member
              + " of group "
              + group
              + " is now "
              + detail(event, "readiness")
              + (event.details().containsKey("detail") ? " (" + detail(event, "detail") + ")" : "")
              + ".";
      case OBSTACLE_CHANGED ->
          "Member "
              + member
              + " of group "
              + group
              + (event.details().containsKey("obstacle")
                  ? " is not expected to do the work: " + detail(event, "detail")
                  : " no longer reports an obstacle")
              + ".";
      default -> aboutLeases(event, member, group);
    };
  }

  private static String aboutLeases(HistoryEvent event, String member, String group) {
    return switch (event.type()) {
      case LEASE_GRANTED ->
          member
              + " was granted "
              + lease(event)
              + previousHolderClause(event)
              + causeClause(event.cause())
              + "."
              + ReplicationText.discarded(event);
      case LEASE_STARTED -> member + " is active for " + slot(event) + "." + handover(event);
      case LEASE_RELEASE_REQUESTED -> ReleaseText.begun(event);
      case LEASE_RELEASE_ABORTED -> ReleaseText.aborted(event);
      case LEASE_REVOKED ->
          event.details().containsKey("trigger")
              ? ReleaseText.revoked(event)
              : member
                  + " was ordered to give up "
                  + slot(event)
                  + causeClause(event.cause())
                  + ".";
      case LEASE_ENDED ->
          member
              + " no longer holds "
              + lease(event)
              + causeClause(event.cause())
              + "."
              + ReleaseText.stop(event);
      case GROUP_PAUSED -> "Group " + group + " was paused" + durationClause(event) + ".";
      case GROUP_RESUMED -> "Group " + group + " was resumed" + causeClause(event.cause()) + ".";
      case CLUSTER_PAUSED -> "The cluster was paused" + durationClause(event) + ".";
      case CLUSTER_RESUMED -> "The cluster was resumed" + causeClause(event.cause()) + ".";
      case GROUP_FLAPPING ->
          "Group "
              + group
              + " is flapping: it has used up its flap budget with "
              + detail(event, "failovers")
              + " failovers. An operator must acknowledge them before automatic failover"
              + " continues.";
      case GROUP_ACKNOWLEDGED -> "The failovers of group " + group + " were acknowledged.";
      case MEMBER_DRAINED -> drained("Member " + member + " of group " + group, event);
      case MEMBER_UNDRAINED -> undrained("Member " + member + " of group " + group, event);
      case HOST_DRAINED -> drained("Host " + detail(event, "host"), event);
      case HOST_UNDRAINED -> undrained("Host " + detail(event, "host"), event);
      case ZONE_DRAINED -> drained("Zone " + detail(event, "zone"), event);
      case ZONE_UNDRAINED -> undrained("Zone " + detail(event, "zone"), event);
      case SWITCHOVER_PLANNED ->
          "A switchover of "
              + slot(event)
              + " from "
              + member
              + targetClause(event)
              + " is pending. It waits up to "
              + Quantities.textOfMillis(Long.parseLong(detail(event, "millis")))
              + (detail(event, "target").isEmpty() ? " for another member" : " for the target")
              + " to become eligible.";
      case SWITCHOVER_DROPPED ->
          "The pending switchover of "
              + slot(event)
              + " was cancelled"
              + causeClause(event.cause())
              + ".";
      case FAILOVER_APPROVED ->
          "An operator requested a failover of " + slot(event) + targetClause(event) + ".";
      case FAILOVER_WITHHELD ->
          detail(event, "previous")
              + " would have been replaced on "
              + slot(event)
              + causeClause(event.cause())
              + ", but the group's failover policy leaves that decision to an operator."
              + candidateSentence(event);
      case WAIT_PASSED ->
          (group.isEmpty() ? "The " : "In group " + group + ", the ")
              + WaitText.of(PendingDelay.Kind.valueOf(detail(event, "wait")))
              + " ended after "
              + Quantities.textOfMillis(Long.parseLong(detail(event, "millis")))
              + ".";
      default -> aboutPeersJobsAndReplicas(event, member, group);
    };
  }

  private static String aboutPeersJobsAndReplicas(HistoryEvent event, String member, String group) {
    return switch (event.type()) {
      case PEERS_OFFERED ->
          member
              + " was sent a new peer list for hold-if-peers-agree ("
              + peers(event)
              + "). The list takes effect once the member acknowledges it.";
      case PEERS_ACKNOWLEDGED ->
          member + " acknowledged its peer list for hold-if-peers-agree (" + peers(event) + ").";
      case PEER_SUCCEEDED ->
          "Peer "
              + member
              + " of group "
              + group
              + " restarted; its new process replaces the old one in the peer list.";
      case AGREEMENT_ENDED ->
          member
              + " of group "
              + group
              + " is confirmed to be passive"
              + causeClause(event.cause())
              + ".";
      case JOB_MISSED -> jobRun(event, "was missed") + " Later runs may be missing too.";
      case JOB_FAILED -> jobRun(event, "failed on " + member + attemptClause(event));
      case JOB_INTERRUPTED ->
          jobRun(
              event,
              event.details().containsKey("not_started")
                  ? "could not start on " + member
                  : "was interrupted on " + member + attemptClause(event));
      case JOB_FUTURE_RECORD ->
          jobRun(
              event, "is recorded, but far ahead of the leader's clock; one clock is or was wrong");
      case IN_SYNC_CHANGED -> ReplicationText.inSyncChanged(event);
      case REPLICA_DATA_CHANGED -> ReplicationText.dataChanged(event);
      case CATCH_UP_TIMED_OUT -> ReplicationText.catchUpTimedOut(event);
      case DATA_LOSS_ACCEPTED -> ReplicationText.dataLossAccepted(event);
      default -> fromTemplate(event);
    };
  }

  /** Fills the description template of the event's type with the event's values. */
  private static String fromTemplate(HistoryEvent event) {
    String sentence =
        event
            .type()
            .sentence()
            .replace("{group}", event.group())
            .replace("{member}", event.member())
            .replace("{slot}", Integer.toString(event.slot()));
    for (Map.Entry<String, String> detail : event.details().entrySet()) {
      sentence = sentence.replace("{" + detail.getKey() + "}", detail.getValue());
    }
    return sentence;
  }

  private static String settingsChanged(HistoryEvent event) {
    Map<String, String> details = event.details();
    String changes =
        details.keySet().stream()
            .filter(key -> key.startsWith(SpecDifference.OLD) || key.startsWith(SpecDifference.NEW))
            .map(key -> key.substring(key.indexOf('.') + 1))
            .distinct()
            .sorted()
            .map(key ->
                "%s: %s -> %s"
                    .formatted(
                        key,
                        details.getOrDefault(SpecDifference.OLD + key, "(unset)"),
                        details.getOrDefault(SpecDifference.NEW + key, "(unset)")))
            .collect(Collectors.joining("; "));
    String omitted = details.get(SpecDifference.OMITTED);
    return changes.isEmpty()
        ? "The spec of group " + event.group() + " was changed; its TTL is " + ttl(event) + "."
        : "The settings of group %s were changed: %s%s."
            .formatted(event.group(), changes, omitted == null ? "" : "; and " + omitted + " more");
  }

  private static String drained(String subject, HistoryEvent event) {
    String parallel = event.details().get("parallel");
    return subject
        + " was marked as drained"
        + durationClause(event)
        + (parallel == null ? "." : ", with up to " + parallel + " groups moving at once.");
  }

  private static String undrained(String subject, HistoryEvent event) {
    String why =
        event.details().containsKey("reason")
            ? ", because it has long been absent and the limit of drains was reached"
            : event.cause() == ChangeCause.DEADLINE_PASSED ? causeClause(event.cause()) : "";
    return subject + " is no longer drained" + why + ".";
  }

  private static String jobRun(HistoryEvent event, String outcome) {
    Instant due =
        Instant.ofEpochMilli(Long.parseLong(event.details().getOrDefault("due_millis", "0")));
    String reason = event.details().get("reason");
    return "The run of job %s of group %s %s at %s %s%s."
        .formatted(
            detail(event, "job"),
            event.group(),
            event.details().containsKey("requested") ? "requested" : "due",
            due,
            outcome,
            reason == null ? "" : " (" + reason + ")");
  }

  private static String attemptClause(HistoryEvent event) {
    String attempt = event.details().get("attempt");
    return attempt == null ? "" : " in attempt " + attempt;
  }

  private static String handover(HistoryEvent event) {
    HandoverRecord record = event.handover();
    return record == null ? "" : " " + HandoverText.of(record);
  }

  private static String durationClause(HistoryEvent event) {
    String millis = event.details().getOrDefault("millis", "");
    return millis.isEmpty() ? "" : " for " + Quantities.textOfMillis(Long.parseLong(millis));
  }

  private static String peers(HistoryEvent event) {
    String peers = event.details().getOrDefault("peers", "");
    return peers.isEmpty() ? "no peers" : peers.replace(",", ", ");
  }

  static String targetClause(HistoryEvent event) {
    String target = event.details().getOrDefault("target", "");
    return target.isEmpty() ? "" : " to " + target;
  }

  private static String candidateSentence(HistoryEvent event) {
    return event.candidates().stream()
        .filter(c -> c.rule().choosesMember())
        .map(c -> " The best candidate was " + c.member() + ".")
        .findFirst()
        .orElse("");
  }

  private static String lease(HistoryEvent event) {
    return "the lease on " + slot(event) + " (epoch " + event.epoch() + ")";
  }

  static String slot(HistoryEvent event) {
    return "group " + event.group() + " slot " + event.slot();
  }

  private static String ttl(HistoryEvent event) {
    return Quantities.textOfMillis(Long.parseLong(detail(event, "ttl_millis")));
  }

  private static String previousHolderClause(HistoryEvent event) {
    String previous = event.details().getOrDefault("previous", "");
    return previous.isEmpty() ? "" : " after " + previous + " lost the slot";
  }

  private static String detail(HistoryEvent event, String name) {
    return event.details().getOrDefault(name, "?");
  }

  static String causeClause(@Nullable ChangeCause cause) {
    return cause == null ? "" : describeCause(cause);
  }

  private static String describeCause(ChangeCause cause) {
    return switch (cause) {
      case REQUESTED -> " on request";
      case SWITCHOVER -> " because of a switchover";
      case SESSION_EXPIRED -> " because the session was not renewed within the TTL";
      case LAPSED -> " because its agent reported that it was no longer active";
      case PROMOTION_FAILED -> " because it failed to become active";
      case RESIGNED -> " because it resigned";
      case LEFT -> " because it left the group";
      case GROUP_DELETED -> " because the group is being deleted";
      case SUPERSEDED -> " because a new process joined with the same member id";
      case PROVEN_DEAD -> " because a restarted process proved that the old one is dead";
      case CRASHED -> " because a crash witness reported that its process had exited";
      case STOPPED -> " because it stopped";
      case FORCED -> " because it did not confirm within the TTL that it had stopped";
      case FREE_SLOT -> " because the slot was free";
      case JOINED -> " because it joined";
      case CLUSTER_FORMED -> " because the cluster was bootstrapped";
      case SELF_SUSPICION ->
          " because the coordinator leader lost contact with most of its sessions";
      case DISCONNECTED -> " because its connection was lost for longer than disconnect-grace";
      case UNHEALTHY -> " because it was unhealthy";
      case DRAINED -> " because it was drained";
      case REVOKED -> " because an operator revoked the lease";
      case FAILOVER -> " because an operator requested a failover";
      case FAILBACK -> " because of a failback to a preferred member";
      case ROLLOUT -> " because a new rollout ID gets its trial";
      case ROLE_UNUSED -> " because the holder's program does not ask for the role";
      case REBALANCED -> " because the slots were rebalanced";
      case SPEC_CHANGED -> " because the group's spec changed";
      case FLAPPING -> " because the group is flapping";
      case DEADLINE_PASSED -> " because its time limit was reached";
      case SERVICE_FAILED -> " because its service failed";
      case HANDOVER_ABORTED -> " because a handover was aborted after it had begun to stop";
    };
  }
}
