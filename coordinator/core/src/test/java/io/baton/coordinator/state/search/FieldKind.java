package io.baton.coordinator.state.search;

import java.lang.reflect.Field;
import java.util.Set;
import java.util.regex.Pattern;

/** How a field counts when two states are compared. */
enum FieldKind {
  /** The value must be equal. */
  EXACT,

  /**
   * The field holds revisions or epochs. Decisions compare those only with each other and with 0,
   * and a new one is higher than all others, so only their order counts.
   */
  ORDERED,

  /** The field holds a revision, of which decisions only ask whether it is 0. */
  FLAG,

  /** The value cannot affect a decision in the search. */
  IGNORED;

  /**
   * Fields that are only displayed, and counters that are only compared with a command. The models
   * derive the value in such a command from the current one.
   */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(
          "Handover.record",
          "HistoryRetention.group",
          "HistoryRetention.pages",
          "HistoryRetention.day",
          "HistoryRetention.jobProblems",
          "Gone.revision",
          "Gone.atMillis",
          "JobAttempt.member",
          "JobAttempt.detail",
          "JobAttempt.startedMillis",
          "JobAttempt.endedMillis", // Only a fixed delay depends on it, and no model has one.
          "JobRuns.recent", // It only decides what is displayed, and the time of a review.
          "JobRuns.overrunMillis", // No model reviews a job.
          "JobSupervision.schedulers", // No model sweeps.
          "LockClaimState.restEndMillis", // The leader's timer reads it.
          "ClusterInfo.revision",
          "GracefulRelease.revision",
          "InSyncSet.sequence",
          "ReplicaReport.sequence",
          "Revocation.revision",
          "SessionInfo.aliveMillis",
          "SessionInfo.renewalNumber");

  private static final Set<String> FLAG_FIELDS =
      Set.of("Lease.abortedRevision", "Slot.withheldRevision");

  private static final Pattern ORDERED_FIELDS =
      Pattern.compile(
          "(?i).*(revision|epoch|session|lineage|membership|positionRequest|answersFloor)"
              + "|CopyEvidence.source|ReplicaDetails.endedTask"
              + "|Lineage.parent|LockEpoch.last|SessionInfo.id"
              + "|OperatingState.(flappingSince|failovers|counted)");

  private static final Pattern EXACT_NUMBERS =
      Pattern.compile("(?i).*(millis|offsets?|position|lag|count|number|term|settings)");

  /** Classifies a field. A new {@code long} field fails the search until it is classified here. */
  static FieldKind of(Field field) {
    String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
    if (IGNORED_FIELDS.contains(name)) {
      return IGNORED;
    }
    if (FLAG_FIELDS.contains(name)) {
      return FLAG;
    }
    if (field.getType() != long.class && !field.getGenericType().getTypeName().contains("Long")) {
      return EXACT;
    }
    if (ORDERED_FIELDS.matcher(name).matches()) {
      return ORDERED;
    }
    if (EXACT_NUMBERS.matcher(name).matches()) {
      return EXACT;
    }
    throw new IllegalStateException(
        "cannot tell whether " + name + " holds a revision; classify it in FieldKind");
  }
}
