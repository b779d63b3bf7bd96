package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.simulation.tracking.OperatorCommands;
import io.baton.simulation.tracking.Roster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the history tells the truth about why things happened. An event that names an
 * operator needs the matching command, a move needs the condition that it names, and a grant names
 * the member that really lost the slot, and how.
 *
 * <p>Work that is stopped for a reason that does not exist is stopped needlessly. The check
 * therefore compares the history with the commands that were sent, and with what the simulated
 * processes did.
 *
 * <p>A false cause is reported at the end of the run. If it also breaks a promise, that violation
 * is reported instead.
 */
public final class CausesAreTrue extends Invariant {
  /** The tolerance for clocks, which run up to 0.5% fast. */
  private static final double CLOCK_TOLERANCE = 0.99;

  private final SimulatedCluster cluster;
  private final OperatorCommands commands;
  private final Roster roster;

  /** When the pause of each group ends by itself. The empty name stands for the cluster. */
  private final Map<String, Long> pauseEnds = new HashMap<>();

  /** When each drain ends by itself, by the command that would end it earlier. */
  private final Map<Command, Long> drainEnds = new HashMap<>();

  private final Map<String, Integer> regrantsSinceAcknowledgement = new HashMap<>();
  private final Set<Long> epochsWithSwitchover = new HashSet<>();
  private final Set<Long> epochsWithAbort = new HashSet<>();
  private final Map<Long, ChangeCause> revocations = new HashMap<>();
  private final Map<SimSlot, Loss> losses = new HashMap<>();

  /** The members to which each slot may return, until its next holder has started. */
  private final Map<SimSlot, Set<String>> returning = new HashMap<>();

  private @Nullable String firstFalsehood;

  private record Loss(String member, @Nullable ChangeCause cause) {}

  public CausesAreTrue(SimulatedCluster cluster, OperatorCommands commands, Roster roster) {
    this.cluster = cluster;
    this.commands = commands;
    this.roster = roster;
  }

  /**
   * Checks a history event.
   *
   * @param lease the lease that the event refers to, in its state before the event, or null if
   *     there is none
   */
  public void onEvent(HistoryEvent event, @Nullable LeaseHistory lease) {
    boolean isTrue =
        switch (event.type()) {
          case LEASE_GRANTED -> isTrueGrant(event);
          case LEASE_RELEASE_REQUESTED, LEASE_REVOKED -> lease != null && isTrueMove(event, lease);
          case LEASE_RELEASE_ABORTED -> lease != null && isTrueAbort(event, lease);
          case LEASE_ENDED -> lease != null && isTrueEnd(event, lease);
          case GROUP_FLAPPING -> hasUsedFlapBudget(event.group());
          default -> matchesCommand(event);
        };
    if (!isTrue && firstFalsehood == null) {
      firstFalsehood =
          "at %d ms, nothing accounts for %s (%s) of %s in %s with %s; its command is %s"
              .formatted(
                  cluster.scheduler().now() / SimScheduler.MILLI,
                  event.type(),
                  event.cause(),
                  event.member(),
                  new SimSlot(event.group(), event.slot()),
                  event.details(),
                  commands.of(event));
    }
    record(event);
  }

  /** Continues from a backup, which has no last holders, and may have an older flap budget. */
  public void onRestored() {
    losses.clear();
    pauseEnds.clear();
    drainEnds.clear();
    cluster
        .groups()
        .forEach(group -> regrantsSinceAcknowledgement.put(group, Integer.MAX_VALUE / 2));
  }

  public void checkAtEnd() {
    if (firstFalsehood != null) {
      recordViolation(firstFalsehood);
    }
  }

  private boolean matchesCommand(HistoryEvent event) {
    Command command = commands.of(event);
    String group = event.group();
    HistoryEvent.Type type = event.type();
    return switch (type) {
      case MEMBER_DRAINED, HOST_DRAINED, ZONE_DRAINED ->
          Objects.equals(command, drainCommand(event, true, durationMillis(event)));
      case MEMBER_UNDRAINED, HOST_UNDRAINED, ZONE_UNDRAINED ->
          event.cause() == ChangeCause.DEADLINE_PASSED
              ? cluster.scheduler().now()
                      >= drainEnds.getOrDefault(drainCommand(event, false, 0), 0L)
                  || !cluster.isWithinDriftBound()
              : Objects.equals(command, drainCommand(event, false, 0));
      case GROUP_PAUSED, CLUSTER_PAUSED ->
          command instanceof OperatorCommand.Pause pause && pause.group().equals(group);
      case GROUP_RESUMED, CLUSTER_RESUMED ->
          Objects.equals(command, new OperatorCommand.Resume(group))
              || cluster.scheduler().now() >= pauseEnds.getOrDefault(group, 0L)
              || !cluster.isWithinDriftBound();
      case GROUP_ACKNOWLEDGED -> Objects.equals(command, new OperatorCommand.Acknowledge(group));
      case SWITCHOVER_PLANNED -> isSwitchover(event);
      case FAILOVER_APPROVED -> isFailover(event);
      case DATA_LOSS_ACCEPTED ->
          command instanceof OperatorCommand.Failover failover
              && failover.acceptDataLoss()
              && failover.to().equals(event.member());
      case GROUP_CREATED, GROUP_CHANGED -> commands.specOf(event) != null;
      case GROUP_DELETED -> isDeletion(event);
      case JOB_DELETED ->
          Objects.equals(command, new JobCommand.DeleteJob(group, detail(event, "job")));
      case LOCK_REVOKED ->
          Objects.equals(command, new LockCommand.RevokeLock(group, detail(event, "lock")));
      default -> true;
    };
  }

  private static Command drainCommand(HistoryEvent event, boolean drained, long millis) {
    int parallel = drained ? Integer.parseInt(event.details().getOrDefault("parallel", "0")) : 0;
    return switch (event.type()) {
      case HOST_DRAINED, HOST_UNDRAINED ->
          new OperatorCommand.DrainHost(detail(event, "host"), drained, millis, parallel);
      case ZONE_DRAINED, ZONE_UNDRAINED ->
          new OperatorCommand.DrainZone(detail(event, "zone"), drained, millis, parallel);
      default -> new OperatorCommand.DrainMember(event.group(), event.member(), drained, millis);
    };
  }

  private static long durationMillis(HistoryEvent event) {
    return Long.parseLong(event.details().getOrDefault("millis", "0"));
  }

  /** Returns the earliest end of a pause or a drain that begins now. A duration of 0 has no end. */
  private long earliestEnd(long millis) {
    return millis == 0
        ? Long.MAX_VALUE
        : cluster.scheduler().now() + (long) (millis * SimScheduler.MILLI * CLOCK_TOLERANCE);
  }

  private boolean isSwitchover(HistoryEvent event) {
    return commands.of(event) instanceof OperatorCommand.Switchover switchover
        && switchover.group().equals(event.group())
        && switchover.slot() == event.slot()
        && (switchover.to().isEmpty() || switchover.to().equals(detail(event, "target")));
  }

  /** The slot is not compared, because one command approves all of a zone's waiting shards. */
  private boolean isFailover(HistoryEvent event) {
    return commands.of(event) instanceof OperatorCommand.Failover failover
        && failover.group().equals(event.group())
        && failover.to().equals(detail(event, "target"));
  }

  private boolean isDeletion(HistoryEvent event) {
    return commands.of(event) instanceof GroupCommand.DeleteGroup delete
        && delete.group().equals(event.group());
  }

  private boolean isTrueMove(HistoryEvent event, LeaseHistory lease) {
    ChangeCause cause = Objects.requireNonNull(event.cause());
    if (!LeaseMoveClassifier.startsMove(event) && cause == lease.release) {
      return true; // checked when the release was requested
    }
    String group = event.group();
    GroupSpec spec = roster.spec(group);
    LeaseWork work = lease.work;
    return switch (cause) {
      case SWITCHOVER -> isSwitchover(event) || epochsWithSwitchover.contains(lease.epoch);
      case REVOKED ->
          commands.of(event) instanceof OperatorCommand.Revoke revoke
              && revoke.group().equals(group)
              && revoke.slot() == event.slot();
      case FAILOVER -> isFailover(event);
      case GROUP_DELETED -> isDeletion(event);
      case DRAINED -> roster.isDrained(group, event.member());
      case UNHEALTHY -> roster.is(MemberReadiness.UNHEALTHY, group, event.member());
      case FAILBACK -> spec.failover().failback() == FailoverPolicy.Failback.PREFERRED;
      case ROLLOUT -> cluster.has(Feature.BROKEN_MEMBERS) || cluster.has(Feature.FAILING_WORK);
      case ROLE_UNUSED -> !roster.wantsRole(group, event.member());
      case REBALANCED -> spec.mode() == GroupMode.SHARDED;
      case SPEC_CHANGED ->
          Roster.hasNegativePriority(spec, event.member()) || event.slot() >= spec.slots();
      case HANDOVER_ABORTED -> epochsWithAbort.contains(lease.epoch);
      // An agent also gives up a lease whose start is held up by the stop of another.
      case RESIGNED -> !lease.started || work == null || work.isGivenUp();
      case LEFT -> work == null || work.isGivenUp();
      case LAPSED, PROMOTION_FAILED -> !isActive(lease);
      case SERVICE_FAILED -> !isActive(lease) || cluster.isReplicated(group);
      case SUPERSEDED -> true; // NoEarlyExpiry checks the takeover
      default -> false;
    };
  }

  private boolean isActive(LeaseHistory lease) {
    return cluster.agents().stream().anyMatch(agent -> agent.isActiveUnder(lease.epoch));
  }

  private boolean isTrueAbort(HistoryEvent event, LeaseHistory lease) {
    return switch (detail(event, "reason")) {
      case "operator" -> commands.of(event) instanceof OperatorCommand.AbortHandover;
      case "deadline" -> event.cause() == ChangeCause.DEADLINE_PASSED;
      case "not_stopped" ->
          event.cause() == ChangeCause.DEADLINE_PASSED
              && lease.release != ChangeCause.SWITCHOVER
              && lease.release != ChangeCause.DRAINED
              && lease.release != ChangeCause.SPEC_CHANGED;
      case "undrained" ->
          lease.release == ChangeCause.DRAINED && !roster.isDrained(event.group(), event.member());
      case "spec_changed" ->
          lease.release == ChangeCause.SPEC_CHANGED && commands.specOf(event) != null;
      case "no_successor" -> keepsLastHolders(roster.spec(event.group()));
      default -> false;
    };
  }

  /** Returns whether the group withdraws a move once no other member can take over. */
  private static boolean keepsLastHolders(GroupSpec spec) {
    return spec.minActive() > 0 || spec.mode() == GroupMode.SHARDED;
  }

  private boolean isTrueEnd(HistoryEvent event, LeaseHistory lease) {
    LeaseWork work = lease.work;
    return switch (Objects.requireNonNull(event.cause())) {
      case STOPPED, LEFT -> work == null || work.lifecycle.phase() == LeaseLifecycle.Phase.STOPPED;
      case PROVEN_DEAD, CRASHED ->
          cluster.agents().stream()
              .noneMatch(agent -> agent.process().alive() && agent.session() == lease.session);
      case SESSION_EXPIRED, FORCED -> true; // ValidLeaseIsCovered checks that the TTL has passed
      default -> false;
    };
  }

  private boolean isTrueGrant(HistoryEvent event) {
    SimSlot slot = new SimSlot(event.group(), event.slot());
    Loss named = new Loss(detail(event, "previous"), event.cause());
    boolean returns =
        named.equals(new Loss(event.member(), ChangeCause.HANDOVER_ABORTED))
            && returning.getOrDefault(slot, Set.of()).contains(event.member());
    return returns || named.equals(losses.getOrDefault(slot, new Loss("", ChangeCause.FREE_SLOT)));
  }

  private boolean hasUsedFlapBudget(String group) {
    int budget = roster.spec(group).failover().flapBudget();
    return budget > 0 && regrantsSinceAcknowledgement.getOrDefault(group, 0) >= budget;
  }

  private void record(HistoryEvent event) {
    String group = event.group();
    SimSlot slot = new SimSlot(group, event.slot());
    switch (event.type()) {
      case GROUP_PAUSED, CLUSTER_PAUSED -> {
        long millis =
            commands.of(event) instanceof OperatorCommand.Pause pause ? pause.millis() : 0;
        pauseEnds.put(group, earliestEnd(millis));
      }
      case MEMBER_DRAINED, HOST_DRAINED, ZONE_DRAINED ->
          drainEnds.put(drainCommand(event, false, 0), earliestEnd(durationMillis(event)));
      case GROUP_ACKNOWLEDGED -> regrantsSinceAcknowledgement.remove(group);
      case SWITCHOVER_PLANNED -> epochsWithSwitchover.add(event.epoch());
      case LEASE_RELEASE_ABORTED -> epochsWithAbort.add(event.epoch());
      case LEASE_REVOKED -> revocations.put(event.epoch(), Objects.requireNonNull(event.cause()));
      case LEASE_GRANTED ->
          regrantsSinceAcknowledgement.merge(group, losses.containsKey(slot) ? 1 : 0, Integer::sum);
      case LEASE_STARTED, LEASE_RESUMED -> returning.remove(slot);
      case LEASE_ENDED -> onLeaseEnded(event, slot);
      case GROUP_REMOVED -> losses.keySet().removeIf(each -> each.group().equals(group));

      default -> {}
    }
  }

  private void onLeaseEnded(HistoryEvent event, SimSlot slot) {
    ChangeCause revocation = revocations.remove(event.epoch());
    ChangeCause cause = revocation != null ? revocation : event.cause();
    GroupSpec spec = roster.spec(event.group());
    if (spec.mode() == GroupMode.ALL_ACTIVE || event.slot() >= spec.slots()) {
      losses.remove(slot); // the slot ends with its lease
    } else {
      losses.put(slot, new Loss(event.member(), cause));
    }
    // With replication, a planned move also returns if no successor catches up.
    if (cause == ChangeCause.HANDOVER_ABORTED
        || ((LeaseMoveClassifier.isPlanned(cause) || epochsWithAbort.contains(event.epoch()))
            && cluster.isReplicated(event.group()))) {
      returning.computeIfAbsent(slot, first -> new HashSet<>()).add(event.member());
    }
  }

  private static String detail(HistoryEvent event, String key) {
    return event.details().getOrDefault(key, "");
  }
}
