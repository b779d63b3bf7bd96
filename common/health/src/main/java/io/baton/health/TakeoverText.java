package io.baton.health;

import io.baton.proto.v1.KeptRole;
import io.baton.proto.v1.Member;
import java.util.stream.Collectors;

/** Says in words why a member cannot take over. Each phrase follows the member's name. */
public final class TakeoverText {
  private TakeoverText() {}

  /** Describes the member's obstacle, or returns an empty string if it has none. */
  public static String obstacle(Member member) {
    String detail = member.getObstacleDetail();
    return switch (member.getObstacle()) {
      case OBSTACLE_UNSPECIFIED -> "";
      case OBSTACLE_ROLE_NOT_REQUESTED -> "does not ask for the role";
      case OBSTACLE_CANNOT_START -> withDetail("cannot start", detail);
      case OBSTACLE_ROLLOUT_FAILED -> "belongs to a failed rollout";
      case UNRECOGNIZED -> withDetail("is not expected to work", detail);
    };
  }

  /** Describes the rule that excludes the member, or returns an empty string if none does. */
  public static String exclusion(Member member) {
    String detail = member.getReadinessDetail();
    return switch (member.getExcludedBy()) {
      case "" -> "";
      // The rule applies to every member that is not ready yet, also to one without any data.
      case RuleNames.SYNCING -> withDetail("is not ready yet", detail);
      case RuleNames.UNHEALTHY, RuleNames.HUNG -> withDetail("is unhealthy", detail);
      case RuleNames.DRAINED -> "is drained";
      case RuleNames.NEVER -> "has a negative priority";
      case RuleNames.LAGS -> "lags by more than max-lag";
      case RuleNames.NOT_IN_SYNC -> "is not in the in-sync set";
      case RuleNames.NO_POSITION -> "does not report the position of its data";
      default -> "is excluded by the rule " + member.getExcludedBy();
    };
  }

  /** Says why an unhealthy holder keeps its role, and for how long. */
  public static String keptRole(KeptRole kept) {
    return kept.getReasonsList().stream()
        .map(reason ->
            reason.hasRemainingMillis()
                ? "%s (ends in %s)"
                    .formatted(reason.getText(), TimeText.span(reason.getRemainingMillis()))
                : reason.getText())
        .collect(Collectors.joining(", and ", "keeps the role because ", ""));
  }

  /** Returns the command that moves a kept role to its successor, which must be set. */
  public static String failoverCommand(String group, KeptRole kept) {
    return "baton failover %s%s --to %s"
        .formatted(
            group, kept.getSlot() == 0 ? "" : " --slot " + kept.getSlot(), kept.getSuccessor());
  }

  private static String withDetail(String phrase, String detail) {
    return detail.isEmpty() ? phrase : phrase + ": " + detail;
  }
}
