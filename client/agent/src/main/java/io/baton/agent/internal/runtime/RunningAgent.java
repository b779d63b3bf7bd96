package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveObserver;
import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.GroupBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.internal.base.LastShutdownHook;
import io.baton.agent.internal.definition.GroupDefinition;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.settings.GroupDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link Agent} by delegating to an {@link AgentEngine}. */
public final class RunningAgent implements Agent {
  private final AgentWiring wiring;
  private final AgentEngine engine;
  private final AgentProblems problems;
  private final AgentShutdown shutdown;
  private final GroupDefaults defaults;
  private volatile BiConsumer<String, GroupBuilder> onJoin = (_, _) -> {};

  /** The name of the only group that the agent was built with, or null. */
  private final @Nullable String mainGroup;

  private RunningAgent(AgentWiring wiring, AgentShutdown shutdown, AgentSettings settings) {
    this.defaults = settings.defaults();
    this.mainGroup = settings.groups().size() == 1 ? settings.groups().get(0).group() : null;
    this.wiring = wiring;
    this.engine = wiring.engine();
    this.problems = new AgentProblems(engine);
    this.shutdown = shutdown;
  }

  /** Starts an agent; see {@link io.baton.agent.AgentBuilder#start}. */
  public static Agent start(AgentSettings settings) {
    StateDirectory directory =
        settings.stateDirectory() == null
            ? null
            : StateDirectory.open(
                settings.stateDirectory(),
                settings.detectDeadPredecessors(),
                settings.witness().marker());
    SharedRuntime shared = settings.runtime();
    SharedRuntime own = null;
    try {
      SharedRuntime runtime = shared;
      if (runtime == null) {
        // The calls of a group run one at a time, so the number of groups limits the threads.
        runtime = own = new SharedRuntime(Integer.MAX_VALUE);
      }
      return start(settings, runtime, directory);
    } catch (RuntimeException | Error e) {
      if (own != null) {
        own.close();
      }
      if (directory != null) {
        directory.close();
      }
      throw e;
    }
  }

  private static Agent start(
      AgentSettings settings, SharedRuntime runtime, @Nullable StateDirectory directory) {
    AgentWiring wiring = new AgentWiring(settings, runtime, directory);
    boolean ownsRuntime = settings.runtime() == null;
    AgentShutdown shutdown = new AgentShutdown(wiring, runtime, ownsRuntime, directory);
    RunningAgent agent = new RunningAgent(wiring, shutdown, settings);
    try {
      runtime.add(shutdown);
      LastShutdownHook.add(shutdown, settings.shutdownHook());
      // Initializes the probes' classes, which would fail for good if the heap were full later.
      var _ = agent.isBroken();
      wiring.start();
    } catch (RuntimeException | Error e) {
      wiring.stop();
      runtime.remove(shutdown);
      LastShutdownHook.remove(shutdown);
      throw e;
    }
    if (settings.isLocal()) {
      runtime
          .log()
          .warn(
              "local mode: this instance is always active, and does not coordinate with any other."
                  + " Use it only for development and tests");
    }
    if (settings.groups().stream().noneMatch(GroupSettings::managed)) {
      runtime
          .log()
          .info("the agent's threads are daemon threads, so they do not keep the process alive");
    }
    return agent;
  }

  AgentEngine engine() {
    return engine;
  }

  AgentWiring wiring() {
    return wiring;
  }

  AgentMeters meters() {
    return wiring.meters();
  }

  @Override
  public Set<String> groups() {
    return engine.groups().names();
  }

  @Override
  public GroupHandle group(String name) {
    return engine.groups().get(name).handle();
  }

  @Override
  public GroupHandle group() {
    GroupEngine main = mainGroup == null ? null : engine.groups().find(mainGroup);
    return main == null ? Agent.super.group() : main.handle();
  }

  @Override
  public GroupHandle join(String name, Consumer<GroupBuilder> settings) {
    Consumer<GroupBuilder> all = settings.andThen(group -> onJoin.accept(name, group));
    return wiring.join(GroupDefinition.configure(name, all, defaults)).handle();
  }

  /** Lets a framework add settings to each group that is joined from now on, given its name. */
  public void configureJoins(BiConsumer<String, GroupBuilder> settings) {
    onJoin = settings;
  }

  @Override
  public void observe(ActiveObserver observer) {
    synchronized (engine) {
      engine.effects().observe(observer);
    }
  }

  @Override
  public boolean isConnected() {
    return engine.read(AgentCore::isConnected);
  }

  @Override
  public boolean isBroken() {
    return problems.isBroken();
  }

  @Override
  public boolean isRolloutBlocked() {
    return wiring.configuredGroups().stream()
        .map(GroupEngine::snapshot)
        .anyMatch(RoleSnapshot::isRolloutBlocked);
  }

  @Override
  public Optional<String> problem() {
    return problems.problem();
  }

  @Override
  public List<AgentProblem> problems() {
    return problems.problems();
  }

  @Override
  public void withdraw(String reason) {
    engine.setWithdrawal(Objects.requireNonNull(reason, "reason"));
  }

  @Override
  public void resume() {
    engine.setWithdrawal(null);
  }

  @Override
  public void close() {
    shutdown.close();
  }

  @Override
  public CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    return shutdown.closeAsync(interruptAfter);
  }

  @Override
  public CompletableFuture<Void> handOver(Duration interruptAfter) {
    return shutdown.handOver(interruptAfter);
  }
}
