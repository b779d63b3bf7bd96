package io.baton.health;

import io.baton.proto.v1.Survival;
import io.baton.proto.v1.SurvivalGap;
import java.util.stream.Collectors;

/** Describes whether a hold-if-peers-agree group would survive the loss of all coordinators. */
public final class SurvivalText {
  private SurvivalText() {}

  /** Returns a phrase such as {@code would survive}, with the reasons if that is not certain. */
  public static String summary(Survival survival) {
    return survival.getSurvives() ? "would survive" : verdict(survival) + ": " + reasons(survival);
  }

  /** Distinguishes a known gap from missing evidence, for a group that is not known to survive. */
  public static String verdict(Survival survival) {
    return survival.getGapsList().stream().allMatch(SurvivalText::isLackOfEvidence)
        ? "is not known to survive"
        : "would not survive";
  }

  /** Lists the gaps in one phrase. */
  public static String reasons(Survival survival) {
    return survival.getGapsList().stream()
        .map(SurvivalText::describe)
        .collect(Collectors.joining("; "));
  }

  private static boolean isLackOfEvidence(SurvivalGap gap) {
    return switch (gap.getCause()) {
      case GAP_CAUSE_LIST_PENDING, GAP_CAUSE_NOT_PROBED, GAP_CAUSE_PEER_TOO_OLD -> true;
      default -> false;
    };
  }

  private static String describe(SurvivalGap gap) {
    String member = gap.getMember() + (gap.getAddress().isEmpty() ? "" : " at " + gap.getAddress());
    String text =
        switch (gap.getCause()) {
          case GAP_CAUSE_NO_HOLDER -> "no member is active";
          case GAP_CAUSE_SINGLE_MEMBER -> member + " is the only member";
          case GAP_CAUSE_NO_PEER_ADDRESS -> member + " has no peer address";
          case GAP_CAUSE_LIST_PENDING -> member + " has not acknowledged its peer list yet";
          case GAP_CAUSE_NOT_PROBED -> "there is no result yet of the probes by " + member;
          case GAP_CAUSE_UNREACHABLE -> "the holder cannot reach " + member;
          case GAP_CAUSE_CERTIFICATE ->
              "a certificate is missing or rejected between the holder and " + member;
          case GAP_CAUSE_PERMISSION -> member + " denies the holder's requests";
          case GAP_CAUSE_WRONG_PROCESS -> "another process responds instead of " + member;
          case GAP_CAUSE_PEER_TOO_OLD -> member + " responds, but is too old to confirm a probe";
          case GAP_CAUSE_HOLDER_TOO_OLD ->
              member + " is too old to resume its lease after the outage";
          case GAP_CAUSE_LEVEL_TOO_LOW ->
              "the feature level is too low for the holder to resume its lease after the outage";
          case GAP_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "a cause that this version does not know";
        };
    return gap.getDetail().isEmpty() ? text : text + " (" + gap.getDetail() + ")";
  }
}
