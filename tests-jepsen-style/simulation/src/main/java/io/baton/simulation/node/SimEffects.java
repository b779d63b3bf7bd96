package io.baton.simulation.node;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.WorkFacts;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.MachineSuspension;
import io.baton.simulation.platform.SimNetwork;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.supervised.SimSupervisor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the effects of one process's core on the simulated network, or passes them to the
 * membership that they concern. It owns the process's stream.
 */
final class SimEffects implements CoreEffects, WorkFacts {
  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final SimAgent agent;
  private final SimProcess owner;
  private final MachineSuspension suspension;
  private SimNetwork.@Nullable Stream stream;
  private long streamNumber;

  SimEffects(SimulatedCluster cluster, SimAgent agent, MachineSuspension suspension) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.agent = agent;
    this.owner = agent.process();
    this.suspension = suspension;
  }

  SimNetwork.@Nullable Stream stream() {
    return stream;
  }

  boolean isOpen(long number) {
    return number == streamNumber && stream != null && !stream.hasEnded();
  }

  boolean isReplaced(long number) {
    return number < streamNumber;
  }

  private SimMembership of(LeaseLifecycle lifecycle) {
    return agent.membership(lifecycle.group());
  }

  @Override
  public void openStream(long number, String address, OutboundMessage.Open open) {
    cluster.trace(agent.id(), () -> "opens " + open + " to " + address);
    cluster.recordCase(CoverageCase.RESUMED, open.session() != 0 && !agent.validLeases().isEmpty());
    streamNumber = number;
    stream = cluster.network().open(agent, cluster.coordinator(address), number, open);
  }

  @Override
  public void send(long number, OutboundMessage message) {
    agent.memberships().forEach(each -> each.onSent(message));
    cluster.releases().onSent(agent, message);
    cluster.observer().starts().onSent(agent, message);
    long nanos = suspension.sent(message);
    if (nanos > 0) {
      scheduler.after(0, () -> agent.sleep(nanos));
    }
    SimNetwork.Stream current = stream;
    if (current != null && number == streamNumber) {
      current.sendToCoordinator(message);
    }
  }

  @Override
  public void closeStream(long number) {
    SimNetwork.Stream current = stream;
    if (current != null && number == streamNumber) {
      current.closedByAgent();
      stream = null;
    }
  }

  @Override
  public void requestExtension(String address, ExtensionRequest request) {
    int suspensionsAtRequest = suspension.count();
    long sentAt = scheduler.now();
    Runnable confirm =
        () -> {
          suspension.onResponse(suspensionsAtRequest);
          agent
              .memberships()
              .forEach(each -> each.renewals().onExtended(request.session(), sentAt));
          agent.core().onExtended(agent.currentInstant(), request.number());
        };
    cluster.trace(agent.id(), () -> "asks " + address + " to extend " + request.ticket().index());
    agent
        .connections()
        .extend(cluster.coordinator(address), request, () -> agent.runStep(owner, confirm));
  }

  @Override
  public void runOnActive(List<LeaseLifecycle> lifecycles) {
    agent.threads().acquire();
    SimMembership membership = of(lifecycles.get(0));
    lifecycles.forEach(membership.service()::begin);
    lifecycles.forEach(membership.work()::begin);
    membership.callbacks().begin(lifecycles, CallbackType.ON_ACTIVE);
    if (membership.supervisor().isEmpty()) {
      lifecycles.forEach(lifecycle -> membership.service().keepWriting(owner, lifecycle));
    }
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> lifecycles, Cause cause) {
    agent.threads().acquire();
    SimMembership membership = of(lifecycles.get(0));
    lifecycles.stream()
        .filter(lifecycle -> !membership.work().hasStopFailed(lifecycle))
        .forEach(lifecycle -> cluster.observer().onEnded(agent, lifecycle, cause));
    membership.failures().beforeStop(lifecycles.get(0));
    membership.callbacks().begin(lifecycles, CallbackType.ON_PASSIVE);
  }

  @Override
  public void requestPromise(long number, PeerMember peer, PromiseRequest ask) {
    int suspensionsAtRequest = suspension.count();
    cluster
        .network()
        .requestPromise(
            agent,
            cluster.peer(peer.address()),
            ask,
            reply ->
                agent.runStep(
                    owner,
                    () -> {
                      suspension.onResponse(suspensionsAtRequest);
                      agent
                          .core()
                          .onPromiseResponse(agent.currentInstant(), ask.group(), number, reply);
                    }));
  }

  @Override
  public boolean hasTasksInFlight(LeaseLifecycle lifecycle) {
    return of(lifecycle).work().hasTask(lifecycle);
  }

  @Override
  public boolean isSlotTaskRunning(LeaseLifecycle lifecycle) {
    return of(lifecycle).work().stopsAlone(lifecycle);
  }

  @Override
  public @Nullable String hangingPredecessor(LeaseLifecycle lifecycle) {
    return of(lifecycle).hangs().obstacleTo(lifecycle.slot());
  }

  @Override
  public long lastStartProgress(LeaseLifecycle lifecycle) {
    return of(lifecycle).startProgressAt();
  }

  @Override
  public void admissionChanged(LeaseLifecycle lifecycle) {
    cluster.trace(
        agent.id(),
        () -> lifecycle + (lifecycle.isReleaseRequested() ? " is being released" : " resumes"));
    of(lifecycle).work().admissionChanged(lifecycle);
  }

  @Override
  public void interruptTasks(LeaseLifecycle lifecycle) {
    of(lifecycle).work().interruptTask(lifecycle);
  }

  @Override
  public void interrupt(LeaseLifecycle lifecycle) {
    cluster.trace(agent.id(), () -> "interrupts " + lifecycle);
    of(lifecycle).callbacks().interrupt(lifecycle);
  }

  @Override
  public void runEmergencyHook(LeaseLifecycle lifecycle) {
    cluster.recordCase(CoverageCase.EMERGENCY);
    of(lifecycle).supervisor().ifPresent(SimSupervisor::onEmergency);
  }

  @Override
  public void halt(LeaseLifecycle lifecycle) {
    agent.crash();
  }

  @Override
  public void phaseChanged(LeaseLifecycle lifecycle) {
    if (lifecycle.phase() == LeaseLifecycle.Phase.STOPPED) {
      of(lifecycle).work().onStopped(lifecycle);
    }
    boolean ending = lifecycle.phase() == LeaseLifecycle.Phase.STOPPING;
    cluster.recordCase(
        CoverageCase.ENDED_WHILE_STARTING,
        ending && of(lifecycle).callbacks().isStarting(lifecycle));
    boolean neverStarted =
        lifecycle.phase() == LeaseLifecycle.Phase.STOPPED
            && !of(lifecycle).service().hasStarted(lifecycle);
    cluster.recordCase(
        CoverageCase.REPEATED_GRANT, neverStarted && lifecycle.cause() == Cause.LOST);
    cluster.trace(agent.id(), lifecycle::toString);
  }

  @Override
  public void groupJoined(String group) {
    agent.onJoined(group);
  }

  @Override
  public void groupLeft(String group) {
    cluster.trace(agent.id(), () -> "has left " + group);
    agent.membership(group).onLeft();
  }

  @Override
  public void membershipEnded(String group) {
    agent.membership(group).onEnded();
  }

  @Override
  public void replicationAssigned(String group, @Nullable ReplicationView view) {
    agent.membership(group).onView(view);
  }

  @Override
  public void viewChanged(String viewedGroup, int slots, List<ActiveMember> active) {}

  @Override
  public void reportProblem(@Nullable String inGroup, @Nullable AgentProblem problem) {
    cluster.trace(agent.id(), () -> "problem: " + problem);
  }

  @Override
  public void log(String line) {
    cluster.trace(agent.id(), () -> line);
  }

  @Override
  public void closeTimedOut(String unfinished) {
    cluster.recordCase(CoverageCase.CLOSE_GAVE_UP, !agent.unfinishedWork().isEmpty());
  }

  @Override
  public void closed() {
    agent.onClosed();
  }
}
