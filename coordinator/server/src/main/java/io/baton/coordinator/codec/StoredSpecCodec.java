package io.baton.coordinator.codec;

import com.google.protobuf.ByteString;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.disk.v1.CheckKind;
import io.baton.disk.v1.CoordinatorLoss;
import io.baton.disk.v1.Failback;
import io.baton.disk.v1.FailoverKind;
import io.baton.disk.v1.MemberPreference;
import io.baton.disk.v1.Policy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes a group spec, for both log entries and snapshots. */
final class StoredSpecCodec {
  private static final EnumCodec<FailoverPolicy.Kind, FailoverKind> KIND =
      new EnumCodec<>(FailoverPolicy.Kind.class, FailoverKind.class, "FAILOVER_KIND_");
  private static final EnumCodec<FailoverPolicy.Failback, Failback> FAILBACK =
      new EnumCodec<>(FailoverPolicy.Failback.class, Failback.class, "FAILBACK_");

  private static final EnumCodec<FailoverPolicy.CoordinatorLoss, CoordinatorLoss> LOSS =
      new EnumCodec<>(
          FailoverPolicy.CoordinatorLoss.class, CoordinatorLoss.class, "COORDINATOR_LOSS_");

  private static final EnumCodec<GroupCheck.Kind, CheckKind> CHECK =
      new EnumCodec<>(GroupCheck.Kind.class, CheckKind.class, "CHECK_KIND_");

  private StoredSpecCodec() {}

  static io.baton.disk.v1.GroupSpec encode(GroupSpec spec) {
    return io.baton.disk.v1.GroupSpec.newBuilder()
        .addAllSettings(settings(spec))
        .setMode(SharedTypeCodec.MODE.encode(spec.mode()))
        .setTtlMillis(spec.ttlMillis())
        .setPromoteMillis(spec.promoteMillis())
        .setDemoteMillis(spec.demoteMillis())
        .setNewerFields(ByteString.copyFrom(spec.unknownFields(), StandardCharsets.ISO_8859_1))
        .setPolicy(
            Policy.newBuilder()
                .setSlots(spec.slots())
                .setMinActive(spec.minActive())
                .setKeepaliveMillis(spec.keepaliveMillis())
                .setMaxMoves(spec.maxMoves())
                .setFailover(encode(spec.failover()))
                .setPreference(encode(spec.preference()))
                .addAllChecks(spec.checks().stream().map(StoredSpecCodec::encode).toList()))
        .build();
  }

  static GroupSpec decode(io.baton.disk.v1.GroupSpec spec) throws CorruptDataException {
    String newerFields = spec.getNewerFields().toString(StandardCharsets.ISO_8859_1);
    GroupSpec defaults = GroupSpec.DEFAULT;
    Policy policy = spec.getPolicy();
    boolean noPolicy = !spec.hasPolicy();
    List<GroupCheck> checks = new ArrayList<>();
    for (io.baton.disk.v1.GroupCheck check : policy.getChecksList()) {
      checks.add(decode(check));
    }
    return new GroupSpec(
        SharedTypeCodec.MODE.decode(spec.getMode()),
        noPolicy ? defaults.slots() : policy.getSlots(),
        noPolicy ? defaults.minActive() : policy.getMinActive(),
        spec.getTtlMillis(),
        policy.getKeepaliveMillis(),
        spec.getPromoteMillis(),
        spec.getDemoteMillis(),
        noPolicy ? defaults.maxMoves() : policy.getMaxMoves(),
        noPolicy ? defaults.failover() : decode(policy.getFailover()),
        noPolicy ? defaults.preference() : decode(policy.getPreference()),
        checks,
        settings(spec.getSettingsList()),
        newerFields);
  }

  private static List<io.baton.disk.v1.Setting> settings(GroupSpec spec) {
    return spec.settings().entrySet().stream()
        .map(each ->
            io.baton.disk.v1.Setting.newBuilder()
                .setName(each.getKey().name())
                .setValue(each.getValue())
                .build())
        .sorted(Comparator.comparing(io.baton.disk.v1.Setting::getName))
        .toList();
  }

  private static Map<GroupSetting, Long> settings(List<io.baton.disk.v1.Setting> stored)
      throws CorruptDataException {
    Map<GroupSetting, Long> settings = new EnumMap<>(GroupSetting.class);
    for (io.baton.disk.v1.Setting each : stored) {
      settings.put(setting(each.getName()), each.getValue());
    }
    return settings;
  }

  private static GroupSetting setting(String name) throws CorruptDataException {
    for (GroupSetting setting : GroupSetting.values()) {
      if (setting.name().equals(name)) {
        return setting;
      }
    }
    throw new CorruptDataException(
        "group spec has unknown setting " + name + "; it was written by a newer version");
  }

  private static io.baton.disk.v1.GroupCheck encode(GroupCheck check) {
    return io.baton.disk.v1.GroupCheck.newBuilder()
        .setName(check.name())
        .setKind(CHECK.encode(check.kind()))
        .addAllTarget(check.target())
        .setMinFreeBytes(check.minFreeBytes())
        .setIntervalMillis(check.intervalMillis())
        .setTimeoutMillis(check.timeoutMillis())
        .setRise(check.rise())
        .setFall(check.fall())
        .build();
  }

  private static GroupCheck decode(io.baton.disk.v1.GroupCheck check) throws CorruptDataException {
    return new GroupCheck(
        check.getName(),
        CHECK.decode(check.getKind()),
        check.getTargetList(),
        check.getMinFreeBytes(),
        check.getIntervalMillis(),
        check.getTimeoutMillis(),
        check.getRise(),
        check.getFall());
  }

  private static io.baton.disk.v1.FailoverPolicy encode(FailoverPolicy policy) {
    return io.baton.disk.v1.FailoverPolicy.newBuilder()
        .setKind(KIND.encode(policy.kind()))
        .setDisconnectGraceMillis(policy.disconnectGraceMillis())
        .setLockDelayMillis(policy.lockDelayMillis())
        .setCoolDownMillis(policy.coolDownMillis())
        .setFlapBudget(policy.flapBudget())
        .setFlapWindowMillis(policy.flapWindowMillis())
        .setFailback(FAILBACK.encode(policy.failback()))
        .setOnCoordinatorLoss(LOSS.encode(policy.onCoordinatorLoss()))
        .build();
  }

  private static FailoverPolicy decode(io.baton.disk.v1.FailoverPolicy policy)
      throws CorruptDataException {
    return new FailoverPolicy(
        KIND.decode(policy.getKind()),
        policy.getDisconnectGraceMillis(),
        policy.getLockDelayMillis(),
        policy.getCoolDownMillis(),
        policy.getFlapBudget(),
        policy.getFlapWindowMillis(),
        FAILBACK.decode(policy.getFailback()),
        LOSS.decode(policy.getOnCoordinatorLoss()));
  }

  private static io.baton.disk.v1.Preference encode(Preference preference) {
    io.baton.disk.v1.Preference.Builder builder =
        io.baton.disk.v1.Preference.newBuilder()
            .addAllZones(preference.zones())
            .setMaxLag(preference.maxLag());
    preference
        .members()
        .forEach((member, entry) ->
            builder.addMembers(
                MemberPreference.newBuilder()
                    .setMember(member)
                    .setPriority(entry.priority())
                    .setWeight(entry.weight())));
    return builder.build();
  }

  private static Preference decode(io.baton.disk.v1.Preference preference) {
    TreeMap<String, Preference.MemberPreference> members = new TreeMap<>();
    for (MemberPreference entry : preference.getMembersList()) {
      members.put(
          entry.getMember(),
          new Preference.MemberPreference(entry.getPriority(), entry.getWeight()));
    }
    return new Preference(preference.getZonesList(), preference.getMaxLag(), members);
  }
}
