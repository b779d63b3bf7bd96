package io.baton.agent.internal.runtime;

import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.transport.HintSubscription;
import io.baton.agent.internal.witness.CrashWitnesses;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds, starts and stops the parts of an agent around its {@link AgentEngine}: the groups, ports,
 * meters, leader hints and crash witness. It keeps them up to date with the core. Thread-safe; the
 * mutable state is guarded by the engine's lock.
 */
final class AgentWiring implements AgentEngine.Listener {
  private final SharedRuntime runtime;
  private final @Nullable StateDirectory directory;
  private final SerialExecutor housekeeping;
  private final WitnessLink witness;
  private final AgentIdentity identity;
  private final AgentEngine engine;
  private final HintSubscription hints;
  private final AgentMeters meters;
  private final AgentPorts ports;

  /** The groups that the agent was built with. */
  private final List<GroupEngine> configured;

  /** The groups that have been left, and whose membership the coordinators have yet to end. */
  private final List<GroupEngine> departing = new ArrayList<>();

  private int unjoined;

  AgentWiring(AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    this.runtime = runtime;
    this.directory = directory;
    this.housekeeping = new SerialExecutor(runtime.blocking(), runtime.log());
    this.witness = new WitnessLink(settings, runtime, directory, housekeeping);
    this.identity = AgentIdentity.of(witness.agentId(), directory);
    this.engine = new AgentEngine(settings, runtime, identity, housekeeping, this);
    this.configured = engine.groups().all();
    this.unjoined = configured.size();
    this.hints = new HintSubscription(runtime.leaderWatches(), housekeeping, this::onLeaderHint);
    this.meters =
        new AgentMeters(configured, engine.effects().counters(), runtime.channels().credentials());
    this.ports = new AgentPorts(engine, meters, settings, runtime, identity.incarnation());
  }

  AgentEngine engine() {
    return engine;
  }

  CrashWitnesses witnesses() {
    return witness.witnesses();
  }

  AgentMeters meters() {
    return meters;
  }

  /** Returns the groups that the agent was built with, and still belongs to. */
  List<GroupEngine> configuredGroups() {
    return configured.stream().filter(group -> !group.departure().hasLeft()).toList();
  }

  void start() {
    witnesses().start();
    engine.drive((c, now) -> {
      c.start(now);
      configured.forEach(group -> group.declare(c, now));
    });
    configured.forEach(GroupEngine::start);
  }

  /** See {@link io.baton.agent.Agent#join}. */
  GroupEngine join(GroupSettings settings) {
    GroupEngine group = new GroupEngine(engine, runtime, settings);
    MemberConfig config = identity.memberConfig(group);
    String refusal =
        engine.driveAndGet((c, now) -> {
          String reason = refusalToJoin(group.name());
          if (reason.isEmpty()) {
            engine.groups().add(group);
            housekeeping.execute(() -> meters.add(group));
            c.join(now, config);
            group.declare(c, now);
          }
          return reason;
        });
    if (!refusal.isEmpty()) {
      throw new IllegalStateException("cannot join group " + group.name() + ": " + refusal);
    }
    group.start();
    return group;
  }

  private String refusalToJoin(String name) {
    GroupEngine existing = engine.groups().find(name);
    if (engine.isHandingOver()) {
      return "the agent is shutting down";
    } else if (existing == null) {
      return "";
    }
    return existing.isLeaving()
        ? "the agent is still leaving it; wait until its work there has stopped"
        : "the agent belongs to it; get its handle with group(name)";
  }

  /** Frees the agent's resources. */
  void stop() {
    engine.stop();
    synchronized (engine) {
      hints.close();
      departing.forEach(group -> group.departure().done().complete(null));
    }
    engine.subscriptions().close();
    witnesses().close();
    for (GroupEngine group : engine.groups().all()) {
      group.stop();
      group.departure().done().complete(null);
    }
    engine.effects().stop();
    ports.close();
    meters.close();
  }

  private void onLeaderHint(KnownLeader leaderHint) {
    engine.drive((c, now) -> c.onLeaderHint(now, leaderHint));
  }

  @Override
  public void afterInput(AgentCore core) {
    if (!engine.isLocal()) {
      hints.update(core.coordinators(), core.streamAddress());
    }
    if (!departing.isEmpty()) {
      completeDepartures(core);
    }
    witness.afterInput(core, hints.coordinators(), engine.longestTtlMillis());
  }

  /** Completes the departures that need no more from the coordinators, or cannot get it now. */
  private void completeDepartures(AgentCore core) {
    for (Iterator<GroupEngine> all = departing.iterator(); all.hasNext(); ) {
      GroupEngine group = all.next();
      if (!core.isDeparting(group.name()) || !core.isConnected()) {
        housekeeping.execute(() -> group.departure().done().complete(null));
        all.remove();
      }
    }
  }

  @Override
  public void repair() {
    hints.repair();
  }

  @Override
  public void streamClosed(Status status) {
    ports.accessWatch().clearIfDenied(status);
  }

  /**
   * The predecessors stay in the state directory until the last configured group has been joined.
   */
  @Override
  public void groupJoined(GroupEngine group) {
    if (ports.accessWatch().isAwaitingPolicy()) {
      housekeeping.execute(ports.accessWatch()::poll);
    }
    if (group.onJoined()
        && unjoined > 0
        && configured.contains(group)
        && --unjoined == 0
        && directory != null) {
      housekeeping.execute(directory::forgetPredecessors);
    }
  }

  /** The meters are removed in order, so they are gone before a new membership adds its own. */
  @Override
  public void groupLeft(GroupEngine group) {
    departing.add(group);
    housekeeping.execute(() -> {
      engine.subscriptions().closeAllOf(group);
      group.stop();
      meters.remove(group);
    });
  }
}
