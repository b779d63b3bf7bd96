package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.files.internal.fitness.Fitness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Generates a random command that is plausible in the given state: it refers to sessions, leases
 * and revisions that exist. Occasionally a number is off by one. The set of names is small, so that
 * commands interact.
 */
final class LikelyCommand {
  private static final List<String> GROUPS = List.of("orders", "mail");
  static final List<String> MEMBERS = List.of("a", "b", "c");

  private final ClusterState state;
  private final SeededRandom dice;
  private final int releaseWeight;

  /**
   * Creates a generator. Commands about graceful releases have the weight {@code releaseWeight},
   * and all other commands together have a weight of about 15.
   */
  LikelyCommand(ClusterState state, SeededRandom dice, int releaseWeight) {
    this.releaseWeight = releaseWeight;
    this.state = state;
    this.dice = dice;
  }

  Command draw() {
    List<Supplier<Command>> choices =
        new ArrayList<>(List.of(this::clusterCommand, this::groupCommand, this::operatorCommand));
    if (state.sessions().size() < 5) {
      choices.add(() -> TestCommands.openSession("agent-" + dice.below(3)));
    }
    if (!state.sessions().isEmpty()) {
      choices.addAll(List.of(this::join, this::join, this::join, this::sessionCommand));
    }
    if (state.groups().values().stream().anyMatch(g -> !g.members().isEmpty())) {
      choices.addAll(List.of(this::memberCommand, this::memberCommand));
    }
    if (!leases().isEmpty()) {
      choices.addAll(
          List.of(this::leaseCommand, this::leaseCommand, this::leaseCommand, this::switchover));
    }
    if (!leases().isEmpty() && state.cluster().has(ReplayRule.GRACEFUL_RELEASES)) {
      choices.addAll(
          Collections.nCopies(
              releaseWeight, () -> LikelyReleaseCommand.draw(state, dice, leases())));
    }
    if (state.cluster().featureLevel() >= FeatureLevel.THIRD && !members().isEmpty()) {
      choices.addAll(
          Collections.nCopies(4, () -> LikelyJobCommand.draw(state, dice, dice.pick(members()))));
    }
    if (!state.agreements().isEmpty() && !state.sessions().isEmpty()) {
      choices.addAll(List.of(this::agreementCommand, this::agreementCommand));
    }
    List<Member> replicas =
        members().stream()
            .filter(member -> state.requireGroup(member.group()).replication() != null)
            .toList();
    if (!replicas.isEmpty()) {
      choices.addAll(
          Collections.nCopies(
              45, () -> LikelyReplicationCommand.draw(state, dice, dice.pick(replicas))));
    }
    List<Command> clearingCommands = clearingCommands();
    if (!clearingCommands.isEmpty()) {
      choices.add(() -> dice.pick(clearingCommands));
    }
    return dice.pick(choices).get();
  }

  private Command clusterCommand() {
    String id = dice.pick("n1", "n2");
    CoordinatorInfo coordinator =
        new CoordinatorInfo(
            id, dice.pick("d1", "d2"), id + ":1", dice.pick(id, id, "x") + ":2", "h", false);
    return dice.pick(
        new ClusterCommand.Found("c", 60_000, 5_000, List.of(coordinator)),
        new ClusterCommand.RegisterCoordinator(coordinator),
        new ClusterCommand.RegisterCoordinator(coordinator),
        new ClusterCommand.RetireCoordinator(id),
        accessCommand(id),
        new ClusterCommand.RaiseLevel(1 + dice.below(FeatureLevel.LATEST), "0.2.0"),
        new LeaderCommand.SuspectSelf(id, state.cluster().suspectedTerm() + dice.below(2), 12, 20));
  }

  private Command accessCommand(String token) {
    Account account = state.access().accounts().get("a");
    if (account != null && state.cluster().featureLevel() >= FeatureLevel.FOURTH) {
      return dice.pick(
          account.oldTokens().isEmpty()
              ? new AccessCommand.ChangeToken("a", token + state.revision(), 1)
              : new AccessCommand.ChangeToken("a", "", 0),
          new AccessCommand.ExpireTokens("a"),
          new AccessCommand.RevokeAccess("a"));
    }
    return dice.pick(
        new AccessCommand.GrantAccess(new Account("a", Account.Role.VIEWER, List.of(), "", token)),
        new AccessCommand.RevokeAccess("a"),
        new AccessCommand.EnforceAccess(!state.access().enforced()));
  }

  private Command groupCommand() {
    String name = dice.pick(GROUPS);
    Group group = state.group(name);
    GroupSpec spec = spec(group == null ? newSpec() : group.info().spec());
    if (group == null) {
      return new GroupCommand.CreateGroup(name, spec);
    }
    List<Command> choices = new ArrayList<>();
    long revision = dice.oneIn(2) ? 0 : dice.maybeOffByOne(group.info().specRevision());
    choices.add(new GroupCommand.CreateGroup(name, spec));
    choices.add(new GroupCommand.UpdateGroup(name, spec, revision));
    choices.add(new GroupCommand.UpdateGroup(name, spec, revision));
    if (dice.oneIn(3)) {
      choices.add(new GroupCommand.DeleteGroup(name, revision));
    }
    group
        .info()
        .holds()
        .forEach(
            h -> choices.add(new LeaderCommand.Settle(name, dice.maybeOffByOne(h.specRevision()))));
    return dice.pick(choices);
  }

  private Command sessionCommand() {
    Session session = session();
    long renewal = dice.maybeOffByOne(session.renewalNumber());
    return dice.pick(
        new AgentCommand.CloseSession(session.id()),
        new LeaderCommand.Takeover(session.id(), renewal),
        new LeaderCommand.ExpireSession(session.id(), renewal));
  }

  private Command join() {
    String group = dice.pick(GROUPS);
    String id = dice.pick(MEMBERS);
    Session session = session();
    Group found = state.group(group);
    Member registered = found == null ? null : found.member(id);
    List<String> dead = registered == null ? List.of() : List.of(registered.incarnation());
    return new AgentCommand.Join(
        dice.maybeOffByOne(session.id()),
        group,
        id,
        "i-" + dice.maybeOffByOne(session.id()),
        dice.pick("", "dir", "dir", "elsewhere"),
        dice.oneIn(2) ? dead : List.of("i-1"),
        "host:1",
        Map.of("zone", dice.pick("x", "y")),
        site(id),
        !dice.oneIn(10),
        true,
        dice.pick(MemberReadiness.READY, MemberReadiness.READY, MemberReadiness.SYNCING),
        0,
        state.cluster().has(ReplayRule.GRACEFUL_RELEASES) && !dice.oneIn(4));
  }

  private MemberLocation site(String id) {
    return new MemberLocation(
        dice.pick("", "h1", "h2"),
        dice.pick("", "x", "y"),
        dice.pick(1, 1, 3),
        dice.oneIn(5) ? "" : id + ":7100");
  }

  private Command agreementCommand() {
    PeerAgreement agreement = dice.pick(List.copyOf(state.agreements().values()));
    if (agreement.acknowledged().revision() != agreement.offered().revision()) {
      return new AgentCommand.AcknowledgePeers(
          agreement.session(),
          agreement.group(),
          dice.maybeOffByOne(agreement.epoch()),
          dice.maybeOffByOne(agreement.offered().revision()));
    }
    if (dice.oneIn(5)) {
      return new AgentCommand.Stopped(
          session().id(), agreement.group(), 0, dice.maybeOffByOne(agreement.epoch()), null);
    }
    return dice.oneIn(3)
        ? expiry(agreement.session(), agreement.group())
        : peerJoin(agreement.group(), agreement);
  }

  /**
   * Returns a join of a member that the agreement lists, as either the same or a new incarnation.
   */
  private Command peerJoin(String group, PeerAgreement agreement) {
    List<Peer> listed = new ArrayList<>(agreement.acknowledged().peers());
    listed.add(agreement.holder());
    Peer peer = dice.pick(listed);
    Session session = session();
    boolean returns = dice.oneIn(2);
    return new AgentCommand.Join(
        session.id(),
        group,
        peer.member(),
        returns ? peer.incarnation() : "i-" + session.id(),
        peer.directory(),
        dice.oneIn(5) ? List.of() : List.of(peer.incarnation()),
        "host:1",
        Map.of(),
        site(peer.member()),
        true,
        true,
        dice.pick(MemberReadiness.READY, MemberReadiness.READY, MemberReadiness.SYNCING),
        dice.oneIn(3) ? 0 : dice.maybeOffByOne(agreement.epoch()),
        false);
  }

  private List<Member> members() {
    return state.groups().values().stream().flatMap(g -> g.members().values().stream()).toList();
  }

  private Command memberCommand() {
    Member member = dice.pick(members());
    if (state.cluster().featureLevel() >= FeatureLevel.SECOND && dice.oneIn(2)) {
      return LikelyLockCommand.draw(state, dice, member);
    }
    long joined = dice.maybeOffByOne(member.joinRevision());
    return dice.pick(
        new AgentCommand.SetReadiness(
            member.session(),
            member.group(),
            joined,
            dice.pick(MemberReadiness.values()),
            readinessDetail(),
            null),
        evidence(member, joined),
        new AgentCommand.Leave(member.session(), member.group(), joined),
        new AgentCommand.Returns(member.session(), member.group(), joined),
        expiry(member.session(), member.group()),
        disconnect(member.session(), member.group()));
  }

  private Command evidence(Member member, long joined) {
    Condition condition =
        new Condition(
            dice.pick(Condition.Source.WORK, Condition.Source.CHECK),
            dice.pick(Condition.Kind.values()),
            "disk");
    Fitness fitness = Fitness.of(condition);
    MemberReadiness unready =
        fitness.isUnhealthy() ? MemberReadiness.UNHEALTHY : MemberReadiness.SYNCING;
    Evidence evidence =
        new Evidence(List.of(condition), dice.pick(0, 1, 4), "exit 1", dice.pick(0L, 45_000L));
    return new AgentCommand.SetReadiness(
        member.session(),
        member.group(),
        joined,
        fitness.isReady() ? MemberReadiness.READY : unready,
        DetailCodes.detailOf(evidence.conditions()),
        state.cluster().has(ReplayRule.TRACK_RECORDS) ? evidence : null);
  }

  private String readinessDetail() {
    return state.cluster().has(ReplayRule.HUNG_MEMBERS) && dice.oneIn(2) ? "stuck: run" : "disk";
  }

  private Command disconnect(long sessionId, String groupName) {
    Session session = state.session(sessionId);
    Group group = state.group(groupName);
    return new LeaderCommand.Disconnected(
        sessionId,
        groupName,
        session == null ? 0 : dice.maybeOffByOne(session.renewalNumber()),
        group == null ? 0 : dice.maybeOffByOne(group.info().specRevision()),
        1_000);
  }

  private Command expiry(long sessionId, String groupName) {
    Session session = state.session(sessionId);
    Group group = state.group(groupName);
    return new LeaderCommand.Expire(
        sessionId,
        groupName,
        session == null ? 0 : dice.maybeOffByOne(session.renewalNumber()),
        group == null ? 0 : dice.maybeOffByOne(group.info().specRevision()),
        5_000);
  }

  private Command leaseCommand() {
    Lease lease = dice.pick(leases());
    long epoch = dice.maybeOffByOne(lease.epoch());
    long session = dice.maybeOffByOne(lease.session());
    Lease.Revocation revocation = lease.revocation();
    Group group = state.group(lease.group());
    if (state.cluster().has(ReplayRule.PROBATION) && dice.oneIn(2)) {
      return lease.isLeaving()
          ? new AgentCommand.Stopped(session, lease.group(), lease.slot(), epoch, null)
          : new AgentCommand.Started(session, lease.group(), lease.slot(), epoch, dice.oneIn(2));
    }
    if (!lease.started() && dice.oneIn(3)) {
      return new AgentCommand.Started(
          lease.session(), lease.group(), lease.slot(), lease.epoch(), false);
    }
    return dice.pick(
        new AgentCommand.Started(session, lease.group(), lease.slot(), epoch, false),
        new AgentCommand.Lapsed(
            session,
            lease.group(),
            lease.slot(),
            epoch,
            dice.pick(ChangeCause.LAPSED, ChangeCause.PROMOTION_FAILED, ChangeCause.RESIGNED),
            ""),
        new AgentCommand.Stopped(session, lease.group(), lease.slot(), epoch, null),
        new LeaderCommand.ForceFree(
            lease.group(),
            lease.slot(),
            epoch,
            revocation == null ? 0 : dice.maybeOffByOne(revocation.revision()),
            group == null ? 0 : dice.maybeOffByOne(group.info().specRevision())),
        expiry(lease.session(), lease.group()));
  }

  private Command switchover() {
    Lease lease = dice.pick(leases());
    return new OperatorCommand.Switchover(
        lease.group(),
        lease.slot(),
        dice.pick("", "", lease.member(), dice.pick(MEMBERS)),
        dice.pick("", dice.pick(MEMBERS)),
        dice.pick(0L, 0L, 5_000L));
  }

  /** Returns an operator command other than a switchover. */
  private Command operatorCommand() {
    String group = dice.pick(GROUPS);
    int slot = dice.oneIn(2) ? 0 : dice.below(4);
    List<Command> choices = new ArrayList<>();
    choices.add(
        new OperatorCommand.Failover(
            group, slot, dice.pick("", dice.pick(MEMBERS)), dice.oneIn(4), false));
    choices.add(new OperatorCommand.Failover(group, slot, "", dice.oneIn(4), false));
    choices.add(new OperatorCommand.Revoke(group, slot, ""));
    if (!leases().isEmpty()) {
      Lease lease = dice.pick(leases());
      choices.add(new OperatorCommand.Failover(lease.group(), lease.slot(), "", false, false));
      choices.add(new OperatorCommand.Revoke(lease.group(), lease.slot(), ""));
    }
    choices.add(new OperatorCommand.DrainMember(group, dice.pick(MEMBERS), dice.oneIn(2), 0));
    choices.add(new OperatorCommand.DrainHost(dice.pick("h1", "h2"), dice.oneIn(3), 0, 0));
    if (state.cluster().featureLevel() >= FeatureLevel.THIRD) {
      choices.add(new OperatorCommand.DrainZone(dice.pick("x", "y"), dice.oneIn(3), 0, 0));
    }
    choices.add(new OperatorCommand.Pause(dice.pick("", group), dice.pick(0L, 1_000L)));
    if (state.cluster().featureLevel() >= FeatureLevel.FOURTH) {
      choices.add(
          dice.pick(
              new OperatorCommand.DrainMember(group, dice.pick(MEMBERS), true, 1_000),
              new OperatorCommand.DrainHost(dice.pick("h1", "h2"), true, 1_000, dice.pick(0, 2)),
              new OperatorCommand.DrainZone(dice.pick("x", "y"), true, 1_000, dice.pick(0, 2))));
      choices.add(new OperatorCommand.ForgetAbsent(dice.pick("", group), 0));
      choices.add(new LeaderCommand.Sweep(state.lifetimes().clock().hours() + 1));
    }
    choices.add(new OperatorCommand.Resume(""));
    choices.add(new OperatorCommand.Resume(group));
    choices.add(new OperatorCommand.Resume(group));
    choices.add(new OperatorCommand.Acknowledge(group));
    return dice.pick(choices);
  }

  /** Returns commands that end something pending: a delay, a history page, a drain or flapping. */
  private List<Command> clearingCommands() {
    List<Command> clearingCommands = new ArrayList<>();
    for (PendingDelay delay : state.pendingDelays()) {
      clearingCommands.add(
          new LeaderCommand.WaitOver(
              delay.group(), delay.kind(), delay.number(), dice.maybeOffByOne(delay.revision())));
    }
    if (dice.oneIn(9) && !state.historyRetentions().isEmpty()) {
      HistoryRetention retention = dice.pick(List.copyOf(state.historyRetentions().values()));
      clearingCommands.add(
          new LeaderCommand.Forget(
              retention.group(), dice.maybeOffByOne(retention.oldest().revision())));
    }
    for (Group group : state.groups().values()) {
      String name = group.info().name();
      OperatingState operating = group.info().operating();
      operating
          .drained()
          .keySet()
          .forEach(m -> clearingCommands.add(new OperatorCommand.DrainMember(name, m, false, 0)));
      if (operating.isFlapping()) {
        clearingCommands.add(new OperatorCommand.Acknowledge(name));
      }
    }
    return clearingCommands;
  }

  /**
   * Returns commands that create both groups, or one with replication, and join every open session
   * to each.
   */
  List<Command> populate(boolean replicated) {
    List<Command> commands = new ArrayList<>();
    for (String group : replicated ? GROUPS.subList(0, 1) : GROUPS) {
      GroupSpec spec =
          spec(replicated ? GroupSpec.DEFAULT : newSpec())
              .withTtlMillis(5_000)
              .withSettings(
                  Map.of(
                      GroupSetting.ON_DEMOTE_DEADLINE,
                      dice.pick(1L, 2L),
                      GroupSetting.REPLICATION,
                      replicated ? dice.pick(2L, 3L) : 1L));
      commands.add(new GroupCommand.CreateGroup(group, spec));
      for (Session session : state.sessions()) {
        String id = session.agent();
        commands.add(
            new AgentCommand.Join(
                session.id(),
                group,
                id,
                "i-" + session.id(),
                "dir",
                List.of(),
                "host:1",
                state.cluster().has(ReplayRule.WORKING_SUCCESSORS)
                    ? Map.of(MetadataKeys.ROLLOUT, dice.pick("r1", "r2"))
                    : Map.of(),
                site(id),
                true,
                true,
                MemberReadiness.READY,
                0,
                !dice.oneIn(6)));
      }
    }
    return commands;
  }

  private GroupSpec spec(GroupSpec current) {
    long ttl = dice.pick(500L, 1_000L, 5_000L, 9_000L);
    FailoverPolicy failover =
        new FailoverPolicy(
            dice.oneIn(3) ? dice.pick(FailoverPolicy.Kind.values()) : FailoverPolicy.Kind.AUTOMATIC,
            dice.pick(0L, 500L),
            dice.pick(0L, 0L, 700L),
            dice.pick(0L, 0L, 900L),
            dice.pick(0, 1, 2),
            60_000,
            dice.pick(FailoverPolicy.Failback.values()),
            onCoordinatorLoss(current.mode()));
    TreeMap<String, Preference.MemberPreference> members = new TreeMap<>();
    members.put(
        dice.pick(MEMBERS),
        new Preference.MemberPreference(dice.pick(-1, 0, 7, 7), dice.pick(0, 2)));
    Preference preference =
        new Preference(
            dice.pick(List.of(), List.of("x", "y"), List.of("y")),
            dice.pick(Preference.ANY_LAG, 5L),
            members);
    int slots =
        current.mode() == GroupMode.N_ACTIVE && dice.oneIn(3) ? 1 + dice.below(3) : current.slots();
    return new GroupSpec(
        current.mode(),
        slots,
        dice.below(2),
        ttl,
        0,
        30_000,
        dice.pick(10_000L, 10_000L, 7_200_000L),
        2,
        failover,
        preference,
        List.of(),
        ReplicationMode.of(current) == ReplicationMode.NONE
            ? settings(current.mode())
            : Map.of(GroupSetting.REPLICATION, dice.pick(1L, 2L, 2L, 3L, 3L)),
        "");
  }

  /**
   * Returns random settings. Those that the feature level does not support yet are included only
   * rarely.
   */
  private Map<GroupSetting, Long> settings(GroupMode mode) {
    Map<GroupSetting, Long> settings = new EnumMap<>(GroupSetting.class);
    boolean supported = state.cluster().featureLevel() >= FeatureLevel.SECOND;
    for (GroupSetting setting :
        EnumSet.complementOf(EnumSet.range(GroupSetting.REPLICATION, GroupSetting.SYNC_TIMEOUT))) {
      if (setting == GroupSetting.DEADLINES || setting == GroupSetting.STALL_TIMEOUT) {
        continue; // These have no effect without replication.
      }
      if (setting == GroupSetting.MAX_SILENCE || setting == GroupSetting.LAST_STANDBY_TIMEOUT) {
        continue; // Only members act on these.
      }
      if (setting == GroupSetting.LOCK_DELAY_SCOPE) {
        if (state.cluster().featureLevel() >= setting.level() && dice.oneIn(2)) {
          settings.put(setting, 2L);
        }
      } else if (setting == GroupSetting.ON_DEMOTE_DEADLINE
          || (setting == GroupSetting.CROSS_ZONE_FAILOVER && setting.appliesTo(mode))) {
        if (dice.oneIn(state.cluster().has(ReplayRule.GRACEFUL_RELEASES) ? 2 : 50)) {
          settings.put(setting, 2L);
        }
      } else if (setting.appliesTo(mode) && dice.oneIn(supported ? 3 : 50)) {
        settings.put(setting, dice.pick(1L, 2L, 900L, 3_600_000L));
      }
    }
    return settings;
  }

  private FailoverPolicy.CoordinatorLoss onCoordinatorLoss(GroupMode mode) {
    return mode == GroupMode.ACTIVE_PASSIVE && !dice.oneIn(3)
        ? FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE
        : dice.pick(
            FailoverPolicy.CoordinatorLoss.STOP, FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED);
  }

  private GroupSpec newSpec() {
    return dice.pick(
        GroupSpec.of(GroupMode.ACTIVE_PASSIVE, 1),
        GroupSpec.of(GroupMode.ACTIVE_PASSIVE, 1),
        GroupSpec.of(GroupMode.N_ACTIVE, 2),
        GroupSpec.of(GroupMode.SHARDED, 5),
        GroupSpec.of(GroupMode.ALL_ACTIVE, 0));
  }

  private Session session() {
    return dice.pick(List.copyOf(state.sessions()));
  }

  private List<Lease> leases() {
    return state.groups().values().stream()
        .flatMap(g -> g.slots().values().stream())
        .map(Slot::lease)
        .filter(Objects::nonNull)
        .toList();
  }
}
