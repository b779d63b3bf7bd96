package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.incident.Recovery;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.health.TimeText;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Describes an incident for people. The CLI and the status page both show these texts. */
public final class IncidentText {
  /** Bounds that are at most this far apart are shown as one duration. */
  private static final long EXACT_MILLIS = 1_000;

  private IncidentText() {}

  public static boolean isExact(long minMillis, OptionalLong maxMillis) {
    return maxMillis.isPresent() && maxMillis.getAsLong() - minMillis <= EXACT_MILLIS;
  }

  /** Returns a duration, a range, or the one bound that says something. */
  public static String downtime(long minMillis, OptionalLong maxMillis) {
    if (maxMillis.isEmpty()) {
      return minMillis == 0 ? "unknown" : "at least " + TimeText.span(minMillis);
    }
    String max = TimeText.span(maxMillis.getAsLong());
    if (isExact(minMillis, maxMillis)) {
      return max;
    }
    return minMillis < EXACT_MILLIS ? "at most " + max : TimeText.span(minMillis) + " to " + max;
  }

  public static String cause(Incident incident) {
    String member = incident.origin().member();
    String first =
        switch (incident.origin().cause()) {
          case HANDOVER -> handover(incident.recovery().leaseCause(), member);
          case WORK_CRASHED -> "the work crashed on " + member;
          case WORK_FAILED -> "the work kept failing on " + member;
          case WORK_HUNG -> "the work hung on " + member;
          case UNHEALTHY -> member + " became unhealthy";
          case MEMBER_DIED -> "the process of " + member + " died, or was replaced";
          case MEMBER_LOST -> member + " went silent (its process, machine or network failed)";
          case LEASE_LAPSED -> member + " could not renew its lease (it was cut off or paused)";
          case OUTAGE -> "the coordinators were unavailable";
          case RESTORE -> "the cluster was restored from a backup";
          case SERVICE_RESTARTED -> "the service restarted on " + member;
        };
    int again = incident.earlier().count();
    return again == 0 ? first : first + "; the work then failed again" + times(again);
  }

  private static String handover(@Nullable ChangeCause cause, String member) {
    return switch (cause) {
      case null -> member + " has not stopped its work for a handover";
      case SWITCHOVER -> "a switchover from " + member;
      case FAILOVER -> "an operator's failover from " + member;
      case REVOKED -> "the lease of " + member + " was revoked";
      case DRAINED -> member + " was drained";
      case LEFT -> member + " shut down";
      case RESIGNED, STOPPED -> member + " gave up the role";
      case FAILBACK -> "a failback from " + member;
      case REBALANCED -> "a rebalancing from " + member;
      case ROLLOUT -> "a rollout's trial replaced " + member;
      case SPEC_CHANGED -> "new settings took the role from " + member;
      case ROLE_UNUSED -> member + " did not use the role";
      case HANDOVER_ABORTED -> "a handover from " + member + " was aborted after its stop";
      default -> "a handover from " + member;
    };
  }

  public static String action(Incident incident) {
    Recovery recovery = incident.recovery();
    List<String> steps = new ArrayList<>();
    if (recovery.restarts() > 0) {
      steps.add("restarted the work in place" + times(recovery.restarts()));
    }
    if (recovery.awaitedOperator()) {
      steps.add("left the failover to an operator");
    }
    if (recovery.failedStarts() > 0) {
      int count = recovery.failedStarts();
      steps.add(
          count == 1 ? "tried a start that failed" : "tried " + count + " starts that failed");
    }
    Recovery.Failure later = recovery.laterFailure();
    if (later != null && !steps.isEmpty()) {
      steps.add(steps.removeLast() + " (last on " + later.member() + ": " + later.detail() + ")");
    }
    String last = outcome(incident);
    if (!last.isEmpty()) {
      steps.add(last);
    }
    String text = String.join(", then ", steps);
    Actor operator = recovery.orderedBy();
    return operator != null && !operator.name().isEmpty()
        ? text + " (ordered by " + operator.name() + ")"
        : text;
  }

  private static String outcome(Incident incident) {
    Recovery recovery = incident.recovery();
    boolean open = incident.gap().isOpen();
    String successor = recovery.successor();
    if (successor.isEmpty() && recovery.leaseCause() != null) {
      return open ? "has no successor yet" : "needed no successor";
    } else if (successor.isEmpty() || recovery.successorEpoch() == incident.origin().epoch()) {
      return recovery.restarts() > 0
          ? ""
          : open ? "has not moved the role" : "kept the role on " + incident.origin().member();
    } else if (incident.slots().bitCount() > 1) {
      return (open ? "is moving " : "moved ") + incident.slots().bitCount() + " slots";
    } else if (open) {
      return "is starting the work on " + successor;
    }
    return successor.equals(incident.origin().member())
        ? "started the work again on " + successor
        : "moved the role to " + successor;
  }

  private static String times(int count) {
    return count == 1 ? "" : " " + count + " times";
  }
}
