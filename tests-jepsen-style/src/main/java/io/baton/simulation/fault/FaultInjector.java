package io.baton.simulation.fault;

import io.baton.agent.Readiness;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimMachine;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Injects the faults of a schedule, and repairs the cluster when the schedule ends.
 */
public final class FaultInjector {
  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final boolean slowCallbacks;
  private boolean quiet;
  private long depositions;

  public FaultInjector(SimulatedCluster world, boolean slowCallbacks) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.slowCallbacks = slowCallbacks;
  }

  public void plan(FaultSchedule schedule) {
    for (FaultSchedule.Timed each : schedule.faults()) {
      scheduler.at(each.atMillis() * SimScheduler.MILLI, () -> strike(each.fault()));
    }
  }

  /**
   * Stops injecting faults and repairs all links, disks and processes.
   */
  public void stop() {
    quiet = true;
    depositions = 0;
    world.links().mend();
    for (SimCoordinator each : world.coordinators()) {
      each.disk().mend();
      each.restart();
    }
    for (SimAgent each : world.agents()) {
      if (world.isTwin(each)) {
        each.crash();
      } else {
        each.restart();
        each.say(Readiness.READY);
      }
    }
    world.administrator().tidyUp();
  }

  /**
   * Returns a random callback duration. It is usually short, but can exceed the lease's TTL.
   */
  public long callbackNanos() {
    if (quiet || !slowCallbacks || random.nextInt(12) != 0) {
      return (1 + random.nextInt(30)) * SimScheduler.MILLI;
    }
    return random.nextInt(9_000) * SimScheduler.MILLI;
  }

  /**
   * Returns whether tasks and graceful stops may take many TTLs.
   */
  public boolean allowsSlowWork() {
    return slowCallbacks && !quiet;
  }

  public boolean callbackFails() {
    return slowCallbacks && random.nextInt(40) == 0;
  }

  // ------------------------------------------------------------------ fault kinds

  private void strike(Fault fault) {
    world.trace("fault", fault::toString);
    world.coverage().struck(fault.kind());
    long nanos = fault.lasts() * SimScheduler.MILLI;
    switch (fault.kind()) {
      case PAUSE -> machine(fault).pause(nanos);
      case SUSPEND -> machine(fault).suspend(nanos);
      case CRASH -> crash(machine(fault), nanos);
      case POWER_OFF -> powerOff(coordinator(fault.target()), nanos);
      case CUT -> cut(fault.target(), nanos);
      case UNPLUG -> unplug(fault.target(), nanos);
      case RESET -> world.network().reset(agent(fault.target()));
      case LAG -> world.links().lag(nanos);
      case STALL -> coordinator(fault.target()).disk().stall(nanos);
      case TWIN -> twin(world.twinOf(agent(fault.target())), nanos);
      case SWITCHOVER -> world.operator().switchover();
      case TTL -> changeTtl(fault.amount());
      case RECREATE -> world.operator().recreateGroup(fault.amount());
      case RESIGN -> agent(fault.target()).resign();
      case CLOSE -> close(agent(fault.target()), nanos);
      case TRANSFER -> changeLeader(true);
      case DEPOSE -> depose(fault.amount());
      case BLACKOUT -> blackout(nanos);
      case UNFIT -> unfit(agent(fault.target()), Readiness.UNHEALTHY, nanos);
      case UNFIT_ALL -> unfitAll(nanos);
      case CATCH_UP -> unfit(agent(fault.target()), Readiness.SYNCING, nanos);
      case DRAIN -> world.administrator().drain(agent(fault.target()), nanos);
      case DRAIN_HOST -> world.administrator().drainHost(agent(fault.target()), nanos);
      case HOLD_STILL -> world.administrator().pause(nanos);
      case FAILOVER -> world.administrator().failover();
      case REVOKE -> world.administrator().revoke();
      case POLICY -> world.operator().changePolicy();
      case LOSE_CLOCK -> agent(fault.target()).loseClock(nanos);
      case STARVE -> agent(fault.target()).threads().refuse(fault.amount());
      case FORCE -> world.administrator().handovers().intervene(true);
      case ABORT -> world.administrator().handovers().intervene(false);
      case FORCE_SWITCHOVER -> world.administrator().switchover(true);
      case FAIL -> agent(fault.target()).fail();
    }
  }

  /**
   * Changes the TTL. Sometimes lowers it again shortly afterwards, before the first change has settled.
   */
  private void changeTtl(long millis) {
    world.operator().changeTtl(millis);
    if (millis > 1_000 && random.nextInt(3) == 0) {
      long soon = random.nextInt(1_500) * SimScheduler.MILLI;
      scheduler.after(soon, () -> world.operator().changeTtl(millis - 1_000));
    }
  }

  /**
   * Schedules leader changes, and sends several switchover commands while they happen.
   */
  private void depose(long times) {
    depositions += times;
    for (int i = 0; i < 3; i++) {
      scheduler.after(
          random.nextInt(200) * SimScheduler.MILLI, () -> world.operator().switchover());
    }
  }

  private void crash(SimMachine machine, long nanos) {
    if (machine.life().alive()) {
      machine.crash();
      scheduler.after(nanos, machine::restart);
      if (slowCallbacks && machine instanceof SimAgent agent && random.nextInt(3) == 0) {
        crashAgain(agent, nanos);
      }
    }
  }

  /**
   * Crashes the agent again right after its restart, and delays some of the messages that it has sent.
   */
  private void crashAgain(SimAgent agent, long nanos) {
    long late = random.nextInt(4_000) * SimScheduler.MILLI;
    scheduler.after(
        nanos + random.nextInt(10) * SimScheduler.MILLI, () -> world.network().holdUp(agent, late));
    long dies = nanos + (10 + random.nextInt(100)) * SimScheduler.MILLI;
    scheduler.after(dies, agent::crash);
    scheduler.after(dies + random.nextInt(1_000) * SimScheduler.MILLI, agent::restart);
  }

  private void powerOff(SimCoordinator coordinator, long nanos) {
    if (coordinator.life().alive()) {
      coordinator.crash(true);
      scheduler.after(nanos, coordinator::restart);
    }
  }

  private void unfit(SimAgent agent, Readiness why, long nanos) {
    agent.say(why);
    scheduler.after(nanos, () -> agent.say(Readiness.READY));
  }

  /**
   * Makes all members of a random group unhealthy, and revokes a lease halfway through.
   */
  private void unfitAll(long nanos) {
    List<String> groups = world.groups();
    String group = groups.get(random.nextInt(groups.size()));
    for (SimAgent each : world.agents()) {
      if (each.group().equals(group)) {
        unfit(each, Readiness.UNHEALTHY, nanos);
      }
    }
    scheduler.after(nanos / 2, world.administrator()::revoke);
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
   * Pauses all coordinators, stalls all their disks, or cuts the power to all or all but one of them.
   */
  private void blackout(long nanos) {
    world.observer().allStruck(scheduler.now() + nanos);
    int how = random.nextInt(4);
    int left = how < 3 ? -1 : random.nextInt(world.coordinatorCount());
    for (SimCoordinator each : world.coordinators()) {
      if (each.index() != left) {
        switch (how) {
          case 0 -> each.pause(nanos);
          case 1 -> each.disk().stall(nanos);
          default -> powerOff(each, nanos);
        }
      }
    }
  }

  /**
   * Handles the first application of a log entry. Changes the leader if a {@code depose} fault is pending.
   */
  public void applied() {
    if (depositions > 0) {
      depositions--;
      boolean orderly = random.nextBoolean();
      scheduler.after(0, () -> changeLeader(orderly));
    }
  }

  private void changeLeader(boolean orderly) {
    SimCoordinator leader = world.raft().leader();
    if (leader != null && orderly) {
      leader.life().run(leader.raft()::transfer);
    } else if (leader != null) {
      leader.life().run(leader.raft()::stepDown);
    }
  }

  // ------------------------------------------------------------------ links

  private void unplug(String link, long nanos) {
    if (link.startsWith("agents") && link.endsWith("leader")) {
      world.observer().leaderUnheard(scheduler.now() + nanos);
    }
    cut(link, nanos);
  }

  private void cut(String link, long nanos) {
    boolean both = link.indexOf('-') > 0;
    String[] ends = link.split("[->]", -1);
    boolean hold = random.nextBoolean();
    for (int from : nodes(ends[0])) {
      for (int to : nodes(ends[1])) {
        if (from != to) {
          world.links().cut(from, to, nanos, hold);
          if (both) {
            world.links().cut(to, from, nanos, hold);
          }
        }
      }
    }
  }

  private List<Integer> nodes(String name) {
    List<Integer> found = new ArrayList<>();
    if (name.equals("*")) {
      world.coordinators().forEach(c -> found.add(c.index()));
    } else if (name.equals("agents")) {
      world.agents().forEach(a -> found.add(a.index()));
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

  private static boolean isAgent(String name) {
    return name.equals("holder") || name.startsWith("m");
  }

  private SimCoordinator coordinator(String name) {
    if (!name.equals("leader")) {
      return world.coordinator(name);
    }
    SimCoordinator leader = world.raft().leader();
    world.covered(CoverageCase.LEADER_LOST, leader != null && !slowCallbacks);
    return leader != null ? leader : world.coordinators().get(0);
  }

  private SimAgent agent(String name) {
    if (!name.equals("holder")) {
      return world.agent(name);
    }
    for (SimAgent each : world.agents()) {
      if (each.isReleasing() && !world.isTwin(each) && random.nextBoolean()) {
        return each;
      }
    }
    SimAgent found = null;
    for (SimAgent each : world.agents()) {
      boolean holds = !each.beliefs().isEmpty() && !world.isTwin(each);
      found = found == null && holds ? each : found;
    }
    return found != null ? found : world.agents().get(0);
  }
}
