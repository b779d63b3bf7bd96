package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.Preference;
import io.baton.proto.v1.MemberPreference;
import java.util.TreeMap;

/**
 * Converts a group's failover policy and placement preference between their protobuf and internal
 * forms.
 */
final class PolicyCodec {
  private static final String FAILOVER = "spec.failover.";
  private static final String PREFERENCE = "spec.preference.";

  private PolicyCodec() {}

  static io.baton.proto.v1.FailoverPolicy encode(FailoverPolicy policy) {
    return io.baton.proto.v1.FailoverPolicy.newBuilder()
        .setKind(WireEnums.kind(policy.kind()))
        .setDisconnectGraceMillis(0)
        .setLockDelayMillis(policy.lockDelayMillis())
        .setCoolDownMillis(policy.coolDownMillis())
        .setFlapBudget(policy.flapBudget())
        .setFlapWindowMillis(policy.flapWindowMillis())
        .setFailback(WireEnums.failback(policy.failback()))
        .setOnCoordinatorLoss(WireEnums.loss(policy.onCoordinatorLoss()))
        .build();
  }

  /** Decodes a failover policy. An unset field keeps its current value. */
  static FailoverPolicy decode(io.baton.proto.v1.FailoverPolicy policy, FailoverPolicy current) {
    return new FailoverPolicy(
        WireEnums.kind(FAILOVER + "kind", policy.getKind(), current.kind()),
        /* disconnectGraceMillis= */ 0,
        policy.hasLockDelayMillis()
            ? millis("lock_delay_millis", policy.getLockDelayMillis())
            : current.lockDelayMillis(),
        policy.hasCoolDownMillis()
            ? millis("cool_down_millis", policy.getCoolDownMillis())
            : current.coolDownMillis(),
        policy.hasFlapBudget()
            ? FieldValidation.number(FAILOVER + "flap_budget", policy.getFlapBudget())
            : current.flapBudget(),
        policy.hasFlapWindowMillis()
            ? millis("flap_window_millis", policy.getFlapWindowMillis())
            : current.flapWindowMillis(),
        WireEnums.failback(FAILOVER + "failback", policy.getFailback(), current.failback()),
        WireEnums.loss(
            FAILOVER + "on_coordinator_loss",
            policy.getOnCoordinatorLoss(),
            current.onCoordinatorLoss()));
  }

  private static long millis(String field, long value) {
    return FieldValidation.number(FAILOVER + field, value);
  }

  /** Encodes a preference. No limit for the lag is left unset only if that is the default. */
  static io.baton.proto.v1.Preference encode(Preference preference, long defaultLag) {
    io.baton.proto.v1.Preference.Builder wire =
        io.baton.proto.v1.Preference.newBuilder().addAllZones(preference.zones());
    if (preference.maxLag() != Preference.ANY_LAG || defaultLag != Preference.ANY_LAG) {
      wire.setMaxLag(preference.maxLag());
    }
    preference
        .members()
        .forEach((member, settings) ->
            wire.putMembers(
                member,
                MemberPreference.newBuilder()
                    .setPriority(settings.priority())
                    .setWeight(settings.weight())
                    .build()));
    return wire.build();
  }

  static Preference decode(io.baton.proto.v1.Preference preference, long defaultLag) {
    TreeMap<String, Preference.MemberPreference> members = new TreeMap<>();
    preference
        .getMembersMap()
        .forEach((member, settings) ->
            members.put(
                member,
                new Preference.MemberPreference(
                    settings.getPriority(),
                    FieldValidation.number(
                        PREFERENCE + "members." + member + ".weight", settings.getWeight()))));
    return new Preference(
        preference.getZonesList(),
        preference.hasMaxLag()
            ? FieldValidation.number(PREFERENCE + "max_lag", preference.getMaxLag())
            : defaultLag,
        members);
  }
}
