package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.command.Outcome.Rejected;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates the policy fields of a group spec, individually and in combination. */
public final class SpecValidation {
  private SpecValidation() {}

  /** Returns a rejection for the first invalid field, or null if the policy is valid. */
  static @Nullable Rejected policy(GroupSpec spec, int clusterLevel) {
    Rejected slots = slots(spec);
    if (slots != null) {
      return slots;
    }
    Rejected active = range("spec.min_active", spec.minActive(), 0, Math.max(1, maxActive(spec)));
    if (active != null) {
      return active;
    }
    Rejected moves = range("spec.max_moves", spec.maxMoves(), 1, StateLimits.MAX_SLOTS);
    if (moves != null) {
      return moves;
    }
    Rejected keepalive = keepalive(spec);
    if (keepalive != null) {
      return keepalive;
    }
    Rejected failover = failover(spec.failover());
    if (failover != null) {
      return failover;
    }
    Rejected loss = coordinatorLoss(spec);
    if (loss != null) {
      return loss;
    }
    Rejected preference = preference(spec.preference());
    if (preference != null) {
      return preference;
    }
    Rejected checks = CheckValidation.checks(spec.checks(), clusterLevel);
    return checks != null ? checks : settings(spec, clusterLevel);
  }

  private static @Nullable Rejected settings(GroupSpec spec, int clusterLevel) {
    return spec.settings().entrySet().stream()
        .map(each -> each.getKey().validateValue(each.getValue(), spec.mode(), clusterLevel))
        .filter(Objects::nonNull)
        .findFirst()
        .or(() -> Optional.ofNullable(maxSilence(spec)))
        .orElse(inSyncLimits(spec));
  }

  /** Members sample their work once per second, so a shorter limit would stop healthy work. */
  private static @Nullable Rejected maxSilence(GroupSpec spec) {
    String field = "spec.max_silence_millis";
    long millis = spec.setting(GroupSetting.MAX_SILENCE);
    if (millis == 0) {
      return null;
    }
    return ReplicationMode.of(spec) == ReplicationMode.NONE
        ? range(field, millis, 2_000, StateLimits.MAX_POLICY_MILLIS)
        : InputValidation.invalid(field, "does not apply with replication; use stall-timeout");
  }

  private static @Nullable Rejected inSyncLimits(GroupSpec spec) {
    long min = spec.setting(GroupSetting.MIN_IN_SYNC);
    long max = spec.setting(GroupSetting.MAX_IN_SYNC);
    if (min > 1 && ReplicationMode.of(spec) != ReplicationMode.SYNCHRONOUS) {
      return InputValidation.invalid(
          "spec.min_in_sync", "above 1 requires synchronous replication");
    }
    return min > max
        ? InputValidation.invalid(
            "spec.min_in_sync", min + " is above max-in-sync, which is " + max)
        : null;
  }

  /**
   * Returns a rejection if the update changes a field that is fixed when the group is created, and
   * null otherwise.
   */
  public static @Nullable Rejected validateUpdate(GroupSpec from, GroupSpec to) {
    if (from.mode() != to.mode()) {
      return InputValidation.invalid(
          "spec.mode",
          "cannot be changed after the group is created; the current mode is " + from.mode());
    }
    return from.mode().isSharded() && from.slots() != to.slots()
        ? InputValidation.invalid(
            "spec.slots",
            "cannot be changed for a sharded group, because keys would map to different slots; the"
                + " group has "
                + from.slots()
                + " slots")
        : null;
  }

  private static int maxActive(GroupSpec spec) {
    return spec.mode().hasSlotPerMember() ? StateLimits.MAX_SLOTS : spec.slots();
  }

  private static @Nullable Rejected slots(GroupSpec spec) {
    return switch (spec.mode()) {
      case ACTIVE_PASSIVE -> range("spec.slots", spec.slots(), 1, 1);
      case N_ACTIVE, SHARDED -> range("spec.slots", spec.slots(), 1, StateLimits.MAX_SLOTS);
      case ALL_ACTIVE -> range("spec.slots", spec.slots(), 0, 0);
    };
  }

  /**
   * Validates the keepalive interval. Two keepalives must fit into one TTL, or a single lost
   * keepalive would cost the lease.
   */
  private static @Nullable Rejected keepalive(GroupSpec spec) {
    long millis = spec.keepaliveMillis();
    return millis == 0 ? null : range("spec.keepalive_millis", millis, 100, spec.ttlMillis() / 3);
  }

  private static @Nullable Rejected failover(FailoverPolicy policy) {
    String field = "spec.failover.";
    Rejected grace =
        policyDuration(field + "disconnect_grace_millis", policy.disconnectGraceMillis());
    if (grace != null) {
      return grace;
    }
    Rejected delay = policyDuration(field + "lock_delay_millis", policy.lockDelayMillis());
    if (delay != null) {
      return delay;
    }
    Rejected coolDown = policyDuration(field + "cool_down_millis", policy.coolDownMillis());
    if (coolDown != null) {
      return coolDown;
    }
    Rejected budget = range(field + "flap_budget", policy.flapBudget(), 0, 1_000);
    return budget != null
        ? budget
        : range(
            field + "flap_window_millis",
            policy.flapWindowMillis(),
            1_000,
            StateLimits.MAX_POLICY_MILLIS);
  }

  private static @Nullable Rejected coordinatorLoss(GroupSpec spec) {
    return spec.failover().onCoordinatorLoss() == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE
            && spec.mode() != GroupMode.ACTIVE_PASSIVE
        ? InputValidation.invalid(
            "spec.failover.on_coordinator_loss",
            "hold-if-peers-agree requires an active-passive group, but the mode is " + spec.mode())
        : null;
  }

  private static @Nullable Rejected policyDuration(String field, long millis) {
    return range(field, millis, 0, StateLimits.MAX_POLICY_MILLIS);
  }

  private static @Nullable Rejected preference(Preference preference) {
    String field = "spec.preference.";
    if (preference.zones().size() > StateLimits.MAX_PREFERENCES) {
      return InputValidation.invalid(
          field + "zones", "must not have more than " + StateLimits.MAX_PREFERENCES + " entries");
    }
    for (String zone : preference.zones()) {
      if (zone.isEmpty() || zone.length() > StateLimits.MAX_SITE_CHARS) {
        return InputValidation.invalid(
            field + "zones",
            "each zone must have 1 to " + StateLimits.MAX_SITE_CHARS + " characters");
      }
    }
    if (preference.zones().stream().distinct().count() < preference.zones().size()) {
      return InputValidation.invalid(field + "zones", "must not contain duplicates");
    }
    if (preference.maxLag() < 0) {
      return InputValidation.invalid(field + "max_lag", "must not be negative");
    }
    if (preference.members().size() > StateLimits.MAX_PREFERENCES) {
      return InputValidation.invalid(
          field + "members", "must not have more than " + StateLimits.MAX_PREFERENCES + " entries");
    }
    return members(field + "members", preference.members());
  }

  private static @Nullable Rejected members(
      String field, Map<String, Preference.MemberPreference> members) {
    for (Map.Entry<String, Preference.MemberPreference> each : members.entrySet()) {
      Rejected name = InputValidation.name(field, each.getKey());
      if (name != null) {
        return name;
      }
      String memberField = field + "." + each.getKey();
      Rejected priority =
          range(
              memberField + ".priority",
              each.getValue().priority(),
              -StateLimits.MAX_PRIORITY,
              StateLimits.MAX_PRIORITY);
      Rejected rejection =
          priority != null
              ? priority
              : range(memberField + ".weight", each.getValue().weight(), 0, StateLimits.MAX_WEIGHT);
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  /** Validates a range. The CLI matches the wording of the message to print durations in units. */
  static @Nullable Rejected range(String field, long value, long min, long max) {
    return value < min || value > max
        ? InputValidation.invalid(
            field,
            min == max
                ? value + " is not " + min
                : value + " is not between " + min + " and " + max)
        : null;
  }
}
