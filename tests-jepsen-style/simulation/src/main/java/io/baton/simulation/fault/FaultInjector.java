package io.baton.simulation.fault;

import io.baton.agent.Readiness;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.replication.SimDatabase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** Injects the faults of a schedule, and repairs the cluster when the schedule ends. */
public final class FaultInjector {
  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final boolean slowCallbacks;
  private boolean stopped;
  private long pendingLeaderChanges;
  private long nextCallbackNanos;
  private long nextTaskNanos;

  public FaultInjector(SimulatedCluster cluster, boolean slowCallbacks) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.slowCallbacks = slowCallbacks;
  }

  public void scheduleAll(FaultSchedule schedule) {
    for (FaultSchedule.TimedFault each : schedule.faults()) {
      scheduler.at(each.atMillis() * SimScheduler.MILLI, () -> inject(each.fault()));
    }
  }

  /** Stops injecting faults and repairs all links, disks and processes. */
  public void stop() {
    stopped = true;
    pendingLeaderChanges = 0;
    cluster.links().repair();
    for (SimCoordinator each : cluster.coordinators()) {
      each.disk().repair();
      each.restart();
    }
    for (SimAgent each : cluster.agents()) {
      if (cluster.isTwin(each)) {
        each.crash();
      } else {
        each.restart();
        each.memberships().forEach(membership -> membership.report(Readiness.READY));
      }
    }
    cluster.administrator().undoDrainsAndPauses();
  }

  /** Returns a random callback duration. It is usually short, but can exceed the lease's TTL. */
  public long callbackNanos() {
    if (nextCallbackNanos > 0) {
      long nanos = nextCallbackNanos;
      nextCallbackNanos = 0;
      return nanos;
    }
    if (stopped || !slowCallbacks || random.nextInt(12) != 0) {
      return (1 + random.nextInt(30)) * SimScheduler.MILLI;
    }
    return random.nextInt(9_000) * SimScheduler.MILLI;
  }

  /** Returns the duration of a pending {@code long-task} once, and otherwise 0. */
  public long takeLongTask() {
    long nanos = nextTaskNanos;
    nextTaskNanos = 0;
    return nanos;
  }

  /** Returns whether tasks and graceful stops may take many TTLs. */
  public boolean allowsSlowWork() {
    return slowCallbacks && !stopped;
  }

  public boolean shouldFailCallback() {
    return !stopped && slowCallbacks && random.nextInt(40) == 0;
  }

  // ------------------------------------------------------------------ fault kinds

  private void inject(Fault fault) {
    cluster.trace("fault", fault::toString);
    cluster.coverage().recordFault(fault.kind());
    long nanos = fault.durationMillis() * SimScheduler.MILLI;
    switch (fault.kind()) {
      case PAUSE -> machine(fault).pause(nanos);
      case SUSPEND -> machine(fault).suspend(nanos);
      case CRASH -> crash(machine(fault), nanos);
      case POWER_OFF -> powerOff(coordinator(fault.target()), nanos);
      case WIPE_DISK -> cluster.diskLosses().wipe(coordinator(fault.target()), nanos);
      case OLD_DISK -> cluster.diskLosses().returnOldDisk(coordinator(fault.target()), nanos);
      case RESTORE -> cluster.restores().restore(nanos);
      case LOSE_DISK -> cluster.loneDiskLoss().inject(nanos);
      case OVERLOAD -> coordinator(fault.target()).cpuShortage().begin(nanos);
      case CUT, CUT_LINK -> cut(fault.target(), nanos);
      case UNPLUG -> unplug(fault.target(), nanos);
      case RESET -> cluster.network().reset(agent(fault.target()));
      case LAG -> cluster.links().lag(nanos);
      case STALL -> coordinator(fault.target()).disk().stall(nanos);
      case STALL_DISKS -> coordinators(fault).forEach(each -> each.disk().stall(nanos));
      case FREEZE_DISKS -> coordinators(fault).forEach(each -> each.freezeDisk(nanos));
      case SLOW_DISKS -> coordinators(fault).forEach(each -> each.disk().slowDown(nanos));
      case DROP -> cluster.network().drop(agent(fault.target()));
      case TWIN -> twin(cluster.twinOf(agent(fault, false)), nanos);
      case SWITCHOVER -> cluster.operator().switchover();
      case TTL -> changeTtl(fault.amount());
      case RECREATE -> cluster.operator().recreateGroup(fault.amount());
      case RESIGN -> membership(fault).resign();
      case CLOSE -> close(agent(fault.target()), nanos);
      case TRANSFER -> changeLeader(true);
      case DEPOSE -> depose(fault.amount());
      case BLACKOUT -> blackout(nanos);
      case UNFIT -> setReadinessFor(membership(fault), Readiness.UNHEALTHY, nanos);
      case UNFIT_ALL -> makeGroupUnhealthy(nanos);
      case CATCH_UP -> setReadinessFor(membership(fault), Readiness.SYNCING, nanos);
      case DRAIN -> cluster.administrator().drain(agent(fault.target()), nanos);
      case DRAIN_HOST -> cluster.administrator().drainHost(agent(fault.target()), nanos);
      case DRAIN_ZONE -> cluster.administrator().drainZone(agent(fault.target()), nanos);
      case HOLD_STILL -> cluster.administrator().pause(nanos);
      case FAILOVER -> cluster.administrator().failover();
      case REVOKE -> cluster.administrator().revoke();
      case POLICY -> cluster.operator().changePolicy();
      case LOSE_CLOCK -> agent(fault.target()).loseClock(nanos);
      case STARVE -> agent(fault.target()).threads().failNext(fault.amount());
      case FORCE -> cluster.administrator().handovers().intervene(true);
      case ABORT -> cluster.administrator().handovers().intervene(false);
      case FORCE_SWITCHOVER -> cluster.administrator().switchover(true);
      case FAIL -> membership(fault).fail();
      case STALL_REPLICA -> database(fault).stall(nanos);
      case ISOLATE -> cut(agent(fault.target()).id() + "-agents", nanos);
      case CRASH_DATABASE -> database(fault).crash(nanos, random.nextBoolean());
      case WIPE -> database(fault).wipe(nanos);
      case REPLICATION_MODE -> cluster.operator().switchReplicationMode();
      case DEPLOY -> cluster.badSlots().deploy(agent(fault.target()), nanos);
      case LEAVE -> agent(fault.target()).leaveGroup(nanos);
      case SLOW_CALLBACK -> nextCallbackNanos = nanos;
      case LONG_TASK -> nextTaskNanos = nanos;
      case LOSE_SITE -> loseSite(agent(fault.target()), nanos);
      case BLOCK_PORT ->
          forEachLink(fault.target(), (from, to) -> cluster.links().blockApiPort(from, to, nanos));
      case DETOUR -> detour(agent(fault.target()), nanos);
      case ROTATE -> rotate(nanos);
      case OUTAGE -> outage(nanos);
      case GIVE_UP -> cluster.rashOperator().giveUpHolders();
    }
  }

  private void outage(long nanos) {
    boolean uneven = !cluster.isSettling() && random.nextBoolean();
    for (SimAgent each : cluster.agents()) {
      long extraNanos = uneven ? random.nextLong(nanos / 2 + 1) : 0;
      boolean hold = random.nextBoolean();
      for (SimCoordinator coordinator : cluster.coordinators()) {
        cluster.links().cut(each.index(), coordinator.index(), nanos + extraNanos, hold);
        cluster.links().cut(coordinator.index(), each.index(), nanos + extraNanos, hold);
      }
    }
  }

  private void rotate(long nanos) {
    if (nanos > 0 && !stopped) {
      changeLeader(true);
      scheduler.after(SimScheduler.SECOND, () -> rotate(nanos - SimScheduler.SECOND));
    }
  }

  private void detour(SimAgent agent, long nanos) {
    SimCoordinator leader = coordinator("leader");
    SimCoordinator follower =
        cluster.coordinators().get((leader.index() + 1) % cluster.coordinatorCount());
    cut(follower.id() + "-" + leader.id(), nanos);
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != follower) {
        cut(agent.id() + "-" + each.id(), nanos);
      }
    }
    if (!cluster.isSettling()) {
      scheduler.after(random.nextLong(nanos / 2 + 1), () -> failSomehow(agent, nanos / 2));
    }
  }

  private void failSomehow(SimAgent agent, long nanos) {
    SimMembership membership = agent.membership(agent.randomGroup());
    switch (stopped ? -1 : random.nextInt(4)) {
      case 0 -> setReadinessFor(membership, Readiness.UNHEALTHY, nanos);
      case 1 -> membership.resign();
      case 2 -> membership.fail();
      default -> {}
    }
  }

  private void loseSite(SimAgent first, long nanos) {
    int members = cluster.setup().agents();
    List<SimAgent> agents = new ArrayList<>(cluster.agents().subList(0, members));
    Collections.rotate(agents, -agents.indexOf(first));
    List<SimAgent> site = agents.subList(0, members * 2 / 3);
    for (SimAgent each : site) {
      if (each.process().alive()) {
        cluster.network().machineLost(each);
        each.crash();
        scheduler.after(nanos, each::restart);
      }
    }
  }

  /**
   * Changes the TTL. Sometimes lowers it again shortly afterwards, before the first change has
   * settled.
   */
  private void changeTtl(long millis) {
    cluster.operator().changeTtl(millis);
    if (millis > 1_000 && random.nextInt(3) == 0) {
      long delayNanos = random.nextInt(1_500) * SimScheduler.MILLI;
      scheduler.after(delayNanos, () -> cluster.operator().changeTtl(millis - 1_000));
    }
  }

  /** Schedules leader changes, and sends several switchover commands while they happen. */
  private void depose(long times) {
    pendingLeaderChanges += times;
    for (int i = 0; i < 3; i++) {
      scheduler.after(
          random.nextInt(200) * SimScheduler.MILLI, () -> cluster.operator().switchover());
    }
  }

  private void crash(SimMachine machine, long nanos) {
    if (machine.process().alive()) {
      machine.crash();
      scheduler.after(nanos, machine::restart);
      if (slowCallbacks && machine instanceof SimAgent agent && random.nextInt(3) == 0) {
        crashAgain(agent, nanos);
      }
    }
  }

  /**
   * Crashes the agent again right after its restart, and delays some of the messages that it has
   * sent.
   */
  private void crashAgain(SimAgent agent, long nanos) {
    long delayNanos = random.nextInt(4_000) * SimScheduler.MILLI;
    scheduler.after(
        nanos + random.nextInt(10) * SimScheduler.MILLI,
        () -> cluster.network().retransmissionDelay(agent, delayNanos));
    long crashAfterNanos = nanos + (10 + random.nextInt(100)) * SimScheduler.MILLI;
    scheduler.after(crashAfterNanos, agent::crash);
    scheduler.after(crashAfterNanos + random.nextInt(1_000) * SimScheduler.MILLI, agent::restart);
  }

  /** Cuts the power of a running coordinator for the given time. */
  public void powerOff(SimCoordinator coordinator, long nanos) {
    if (coordinator.process().alive()) {
      coordinator.crash(true);
      scheduler.after(nanos, coordinator::restart);
    }
  }

  private void setReadinessFor(SimMembership membership, Readiness readiness, long nanos) {
    membership.report(readiness);
    // The agent may have restarted or rejoined by then.
    scheduler.after(
        nanos, () -> membership.agent().membership(membership.group()).report(Readiness.READY));
  }

  /** Makes all members of a random group unhealthy, and revokes a lease halfway through. */
  private void makeGroupUnhealthy(long nanos) {
    List<String> groups = cluster.groups();
    String group = groups.get(random.nextInt(groups.size()));
    cluster.memberships(group).forEach(each -> setReadinessFor(each, Readiness.UNHEALTHY, nanos));
    scheduler.after(nanos / 2, cluster.administrator()::revoke);
  }

  private void close(SimAgent agent, long nanos) {
    agent.close();
    scheduler.after(nanos, agent::restartWhenClosed);
  }

  private void twin(SimAgent twin, long nanos) {
    twin.restart();
    scheduler.after(nanos, twin::crash);
  }

  /**
   * Pauses all coordinators, stalls all their disks, or cuts the power to all or all but one of
   * them.
   */
  private void blackout(long nanos) {
    cluster.observer().onBlackout(scheduler.now() + nanos);
    int variant = random.nextInt(4);
    int spared = variant < 3 ? -1 : random.nextInt(cluster.coordinatorCount());
    for (SimCoordinator each : cluster.coordinators()) {
      if (each.index() != spared) {
        switch (variant) {
          case 0 -> each.pause(nanos);
          case 1 -> each.disk().stall(nanos);
          default -> powerOff(each, nanos);
        }
      }
    }
  }

  /**
   * Handles the first application of a log entry. Changes the leader if a {@code depose} fault is
   * pending.
   */
  public void onEntryApplied() {
    if (pendingLeaderChanges > 0) {
      pendingLeaderChanges--;
      boolean graceful = random.nextBoolean();
      scheduler.after(0, () -> changeLeader(graceful));
    }
  }

  /**
   * Sometimes stalls disks right after a change, while voters and agents differ in what they know.
   */
  public void onEvent(HistoryEvent event) {
    boolean critical =
        switch (event.type()) {
          case MEMBER_JOINED, LEASE_GRANTED, LEASE_REVOKED, LOCK_REVOKED, GROUP_CHANGED -> true;
          default -> false;
        };
    if (critical
        && cluster.has(Feature.GRAY_FAILURES)
        && !cluster.isSettling()
        && random.nextInt(30) == 0) {
      Fault fault =
          new Fault(
              Fault.Kind.FREEZE_DISKS,
              random.nextBoolean() ? "*" : "followers",
              random.nextInt(6_000));
      scheduler.after(0, () -> inject(fault));
    }
  }

  private void changeLeader(boolean graceful) {
    SimCoordinator leader = cluster.raft().leader();
    if (leader != null && graceful) {
      leader.process().run(leader.raft()::transferLeadership);
    } else if (leader != null) {
      leader.process().run(leader.raft()::stepDown);
    }
  }

  // ------------------------------------------------------------------ links

  private void unplug(String link, long nanos) {
    if (link.startsWith("agents") && link.endsWith("leader")) {
      cluster.observer().onLeaderCutOff(scheduler.now() + nanos);
    }
    cut(link, nanos);
  }

  private void cut(String link, long nanos) {
    boolean hold = random.nextBoolean();
    forEachLink(link, (from, to) -> cluster.links().cut(from, to, nanos, hold));
  }

  private void forEachLink(String link, BiConsumer<Integer, Integer> action) {
    boolean both = link.indexOf('-') > 0;
    String[] ends = link.split("[->]", -1);
    for (int from : nodes(ends[0])) {
      for (int to : nodes(ends[1])) {
        if (from != to) {
          action.accept(from, to);
          if (both) {
            action.accept(to, from);
          }
        }
      }
    }
  }

  private List<Integer> nodes(String name) {
    List<Integer> found = new ArrayList<>();
    if (name.equals("*")) {
      cluster.coordinators().forEach(c -> found.add(c.index()));
    } else if (name.equals("agents")) {
      cluster.agents().forEach(a -> found.add(a.index()));
    } else if (isAgent(name)) {
      found.add(agent(name).index());
    } else {
      found.add(coordinator(name).index());
    }
    return found;
  }

  // ------------------------------------------------------------------ target resolution

  private SimMachine machine(Fault fault) {
    String name = fault.target();
    if (isAgent(name)) {
      return agent(name);
    }
    return coordinator(name);
  }

  private SimMembership membership(Fault fault) {
    SimAgent target = agent(fault.target());
    return target.membership(target.randomGroup());
  }

  private SimDatabase database(Fault fault) {
    return cluster.replication().database(agent(fault, true).member());
  }

  /** Returns the fault's target, or a neighbor if the target is in the wrong kind of group. */
  private SimAgent agent(Fault fault, boolean replicated) {
    SimAgent target = agent(fault.target());
    if (cluster.isReplicated(target.mainGroup()) == replicated) {
      return target;
    }
    // Agents alternate between the two main groups.
    int number = cluster.agents().indexOf(target);
    return cluster.agents().get(number == 0 ? 1 : number - 1);
  }

  private static boolean isAgent(String name) {
    return name.equals("holder") || name.equals("standby") || name.startsWith("m");
  }

  private List<SimCoordinator> coordinators(Fault fault) {
    return switch (fault.target()) {
      case "*" -> cluster.coordinators();
      case "followers" ->
          cluster.coordinators().stream().filter(each -> each != cluster.raft().leader()).toList();
      default -> Arrays.stream(fault.target().split("\\+", -1)).map(this::coordinator).toList();
    };
  }

  private SimCoordinator coordinator(String name) {
    if (!name.equals("leader")) {
      return cluster.coordinator(name);
    }
    SimCoordinator leader = cluster.raft().leader();
    cluster.recordCase(CoverageCase.LEADER_LOST, leader != null && !slowCallbacks);
    return leader != null ? leader : cluster.coordinators().get(0);
  }

  private SimAgent agent(String name) {
    if (name.equals("standby")) {
      return cluster.agents().stream()
          .filter(each -> each.validLeases().isEmpty())
          .findFirst()
          .orElseThrow();
    } else if (!name.equals("holder")) {
      return cluster.agent(name);
    }
    for (SimAgent each : cluster.agents()) {
      if (each.isReleasing() && !cluster.isTwin(each) && random.nextBoolean()) {
        return each;
      }
    }
    SimAgent found = null;
    for (SimAgent each : cluster.agents()) {
      boolean holds = !each.validLeases().isEmpty() && !cluster.isTwin(each);
      found = found == null && holds ? each : found;
    }
    return found != null ? found : cluster.agents().get(0);
  }
}
