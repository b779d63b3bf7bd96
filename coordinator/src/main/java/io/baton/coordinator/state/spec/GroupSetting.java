package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.command.Outcome;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a group may say beside the first fields of its spec. Codecs, files and checks go by this
 * list: a new setting is a line here, a field of that name in the wire's GroupSpec, and the rule
 * that asks for it. Names are on disk: they stay.
 */
public enum GroupSetting {
  /** Over what the actives of an n-active group are spread, a {@link SpreadPolicy}. */
  SPREAD("spread", FeatureLevel.SECOND, 1, 1, 3, EnumSet.of(GroupMode.N_ACTIVE)),
  /**
   * How long a new group waits for its first members where whoever is there would get too much:
   * many slots, or one more lease beside those of other groups.
   */
  GATHER(
      "gather_millis",
      FeatureLevel.SECOND,
      3_000,
      0,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.complementOf(EnumSet.of(GroupMode.ALL_ACTIVE))),
  /** How long slots that are shared out are kept for a member that says that it comes back. */
  RETURN_GRACE(
      "return_grace_millis",
      FeatureLevel.SECOND,
      10_000,
      0,
      StateLimits.MAX_POLICY_MILLIS,
      EnumSet.of(GroupMode.SHARDED)),
  /** How long what lasts of its history is kept. */
  HISTORY(
      "history_millis",
      FeatureLevel.SECOND,
      30 * StateLimits.DAY_MILLIS,
      3_600_000,
      3_650 * StateLimits.DAY_MILLIS,
      EnumSet.allOf(GroupMode.class)),
  /** What happens if a holder has not released its lease in time, an {@link OnDemoteDeadline}. */
  ON_DEMOTE_DEADLINE(
      "on_demote_deadline", FeatureLevel.THIRD, 1, 1, 2, EnumSet.allOf(GroupMode.class));

  private final String field;
  private final int level;
  private final long otherwise;
  private final long least;
  private final long most;

  @SuppressWarnings("ImmutableEnumChecker") // a copy that can't be changed
  private final Set<GroupMode> modes;

  /**
   * One that groups of some modes have.
   *
   * @param field of the wire's GroupSpec
   * @param level the first at which it may be said
   * @param otherwise what holds where nothing is said; part of what is decided, so never changed
   */
  GroupSetting(
      String field, int level, long otherwise, long least, long most, Set<GroupMode> modes) {
    this.field = field;
    this.level = level;
    this.otherwise = otherwise;
    this.least = least;
    this.most = most;
    this.modes = Set.copyOf(modes);
  }

  /** Its field in the wire's GroupSpec. */
  public String field() {
    return field;
  }

  /** What holds where a group says nothing. */
  public long otherwise() {
    return otherwise;
  }

  /** Whether it means anything for groups of that mode. */
  public boolean isFor(GroupMode mode) {
    return modes.contains(mode);
  }

  int level() {
    return level;
  }

  /** Why a group can't say that now; null: it can. */
  Outcome.@Nullable Rejected refusal(long value, GroupMode mode, int clusterLevel) {
    String name = "spec." + field;
    if (clusterLevel < level) {
      return new Outcome.Rejected(
          Outcome.Code.PRECONDITION,
          name,
          "needs feature level %d, and the cluster's is %d: upgrade all coordinators, then raise it"
              .formatted(level, clusterLevel));
    }
    return isFor(mode)
        ? SpecValidation.range(name, value, least, most)
        : InputValidation.invalid(name, "means nothing in mode " + mode);
  }
}
