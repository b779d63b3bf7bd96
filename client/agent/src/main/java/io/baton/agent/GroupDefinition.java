package io.baton.agent;

import io.baton.agent.health.Check;
import io.baton.agent.internal.grpc.GroupSpecCodec;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.runtime.GroupSettings;
import io.baton.agent.internal.runtime.ListenerAdapter;
import io.baton.agent.internal.runtime.RoleRequirement;
import io.baton.agent.replication.ReplicatedService;
import io.baton.files.internal.MetadataKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The mutable settings of one group, as collected by {@link AgentBuilder}. */
final class GroupDefinition {
  final String name;
  final Map<String, String> metadata = new LinkedHashMap<>();
  String member = "";
  String address = "";
  int weight = 1;
  AsyncShardListener listener = ListenerAdapter.NO_OP;
  boolean batched;
  OptionalRoleWork roleWork = () -> false;
  BooleanSupplier ownershipCondition = () -> true;
  @Nullable Readiness readiness;
  final List<HealthSettings.NamedCheck> checks = new ArrayList<>();
  final Map<String, Duration> loopMaxAges = new LinkedHashMap<>();
  @Nullable Resync resync;
  @Nullable ReplicatedService replicatedService;
  @Nullable Map<String, String> createGroup;
  boolean allowSpecCommands;
  Function<List<String>, Check> commandRunner = HealthSettings.CHILD_PROCESS;
  boolean checksWhileActive;

  GroupDefinition(String name) {
    this.name = name;
  }

  GroupSettings settings(String host, String zone, String peerAddress, RolloutSettings rollout) {
    SettingRules.validateGroupName(name);
    SettingRules.member(member, name);
    SettingRules.weight(weight, name);
    SettingRules.address(address, name);
    Map<String, String> published = new LinkedHashMap<>(metadata);
    if (!rollout.id().isEmpty()) {
      published.put(MetadataKeys.ROLLOUT, rollout.id());
    }
    SettingRules.metadata(published, name);
    if (replicatedService != null && address.isEmpty()) {
      throw new InvalidSettingException(
          "address", "a replicated service needs an address that its replicas can follow", name);
    }
    return new GroupSettings(
        name,
        member,
        listener,
        batched,
        ownershipCondition,
        address,
        published,
        new ReportedLocation(host, zone, weight, peerAddress),
        Objects.requireNonNullElse(
            readiness, replicatedService == null ? Readiness.SYNCING : Readiness.READY),
        readiness == Readiness.SYNCING,
        new HealthSettings(
            checks, loopMaxAges, resync, allowSpecCommands, checksWhileActive, commandRunner),
        replicatedService,
        createGroup,
        new RoleRequirement(
            createGroup != null && GroupSpecCodec.declaresActivePassive(createGroup), roleWork),
        rollout.trial());
  }
}
