package io.baton.agent.internal.definition;

import io.baton.agent.ActiveTask;
import io.baton.agent.AsyncRoleListener;
import io.baton.agent.AsyncShardListener;
import io.baton.agent.GroupBuilder;
import io.baton.agent.InvalidSettingException;
import io.baton.agent.Readiness;
import io.baton.agent.Resync;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.base.OptionalRoleWork;
import io.baton.agent.internal.grpc.GroupSpecCodec;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.settings.GroupDefaults;
import io.baton.agent.internal.settings.RolloutSettings;
import io.baton.agent.internal.settings.SettingRules;
import io.baton.agent.replication.ReplicatedService;
import io.baton.files.internal.MetadataKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the settings of one group, and validates them. */
@SuppressWarnings("ReferenceEquality") // Listeners are compared by identity.
public final class GroupDefinition implements GroupBuilder {
  private final String name;
  private final Map<String, String> metadata = new LinkedHashMap<>();
  private String member = "";
  private String address = "";
  private int weight = 1;
  private AsyncShardListener listener = ListenerAdapter.NO_OP;
  private boolean batched;
  private @Nullable ActiveTask slotTask;
  private OptionalRoleWork roleWork = () -> false;
  private BooleanSupplier ownershipCondition = () -> true;
  private @Nullable Readiness readiness;
  private final List<HealthSettings.NamedCheck> checks = new ArrayList<>();
  private final Map<String, Duration> loopMaxAges = new LinkedHashMap<>();
  private @Nullable Resync resync;
  private @Nullable ReplicatedService replicatedService;
  private @Nullable Map<String, String> createGroup;
  private boolean allowSpecCommands;
  private Function<List<String>, Check> commandRunner = HealthSettings.CHILD_PROCESS;
  private boolean checksWhileActive;

  public GroupDefinition(String name) {
    this.name = name;
  }

  /** Returns the validated settings of a group that a running agent joins. */
  public static GroupSettings configure(
      String name, Consumer<GroupBuilder> settings, GroupDefaults defaults) {
    GroupDefinition group = new GroupDefinition(name);
    settings.accept(group);
    return group.settings(defaults);
  }

  @Override
  public GroupBuilder member(String id) {
    member = id;
    return this;
  }

  @Override
  public GroupBuilder createGroup(Map<String, String> settings) {
    Map<String, String> copy = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    try {
      GroupSpecCodec.validate(copy);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("createGroup", String.valueOf(e.getMessage()), name);
    }
    createGroup = copy;
    return this;
  }

  @Override
  public GroupBuilder listener(RoleListener listener) {
    setListener(listener, ListenerAdapter.of(listener), false);
    return this;
  }

  @Override
  public GroupBuilder listener(AsyncRoleListener listener) {
    setListener(listener, ListenerAdapter.of(listener), false);
    return this;
  }

  @Override
  public GroupBuilder shards(ShardListener listener) {
    setListener(listener, ListenerAdapter.of(listener), true);
    return this;
  }

  @Override
  public GroupBuilder shards(AsyncShardListener listener) {
    setListener(listener, listener, true);
    return this;
  }

  @Override
  public GroupBuilder runPerSlot(ActiveTask task) {
    slotTask = Objects.requireNonNull(task, "task");
    return this;
  }

  @Override
  public GroupBuilder address(String address) {
    this.address = address;
    return this;
  }

  @Override
  public GroupBuilder metadata(String key, String value) {
    metadata.put(key, value);
    return this;
  }

  @Override
  public GroupBuilder weight(int weight) {
    this.weight = weight;
    return this;
  }

  @Override
  public GroupBuilder readiness(Readiness readiness) {
    this.readiness = readiness;
    return this;
  }

  @Override
  public GroupBuilder check(String name, Check check, CheckSettings settings) {
    checks.add(new HealthSettings.NamedCheck(name, check, settings));
    return this;
  }

  @Override
  public GroupBuilder checksWhileActive(boolean enabled) {
    checksWhileActive = enabled;
    return this;
  }

  @Override
  public GroupBuilder ownsSlotsOnlyIf(BooleanSupplier condition) {
    ownershipCondition = Objects.requireNonNull(condition, "condition");
    return this;
  }

  @Override
  public GroupBuilder allowSpecCommands(boolean allow) {
    allowSpecCommands = allow;
    return this;
  }

  /** The service has written the checks in its own settings, so the cluster cannot inject them. */
  private Predicate<CheckDefinition> trustedChecks() {
    if (allowSpecCommands) {
      return check -> true;
    }
    List<CheckDefinition> own =
        createGroup == null ? List.of() : GroupSpecCodec.checks(createGroup);
    return check ->
        own.stream()
            .anyMatch(each -> each.kind() == check.kind() && each.target().equals(check.target()));
  }

  @Override
  public GroupBuilder specCommandRunner(Function<List<String>, Check> runner) {
    commandRunner = runner;
    return this;
  }

  @Override
  public GroupBuilder progress(String loop, Duration maxAge) {
    if (maxAge.isNegative() || maxAge.isZero()) {
      throw new InvalidSettingException(
          "progress", "the maximum age of loop " + loop + " must be positive", name);
    }
    loopMaxAges.put(loop, maxAge);
    return this;
  }

  @Override
  public GroupBuilder onResync(Resync resync) {
    this.resync = resync;
    return this;
  }

  @Override
  public GroupBuilder replicatedService(ReplicatedService service) {
    Duration interval = service.probeInterval();
    if (interval.isNegative() || interval.isZero() || interval.compareTo(Duration.ofHours(1)) > 0) {
      throw new InvalidSettingException(
          "replicatedService", "the probe interval must be positive and at most one hour", name);
    }
    replicatedService = service;
    return this;
  }

  private void setListener(Object original, AsyncShardListener adapted, boolean takesBatches) {
    roleWork = original instanceof OptionalRoleWork optional ? optional : () -> true;
    listener = adapted;
    batched = takesBatches;
  }

  /** Returns the validated settings. */
  public GroupSettings settings(GroupDefaults defaults) {
    String id = member == null || member.isEmpty() ? defaults.member() : member;
    RolloutSettings rollout = defaults.rollout();
    SettingRules.validateGroupName(name);
    SettingRules.member(id, name);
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
        id,
        listener,
        batched || (slotTask != null && listener == ListenerAdapter.NO_OP),
        slotTask,
        ownershipCondition,
        address,
        published,
        new ReportedLocation(defaults.host(), defaults.zone(), weight, defaults.peerAddress()),
        Objects.requireNonNullElse(
            readiness, replicatedService == null ? Readiness.SYNCING : Readiness.READY),
        readiness == Readiness.SYNCING,
        new HealthSettings(
            checks, loopMaxAges, resync, trustedChecks(), checksWhileActive, commandRunner),
        replicatedService,
        createGroup != null && defaults.surviveOutages()
            ? GroupSpecCodec.holdingIfPeersAgree(createGroup)
            : createGroup,
        new RoleRequirement(
            createGroup != null && GroupSpecCodec.declaresActivePassive(createGroup),
            slotTask == null ? roleWork : () -> true),
        rollout.trial(),
        defaults.settleTime());
  }
}
