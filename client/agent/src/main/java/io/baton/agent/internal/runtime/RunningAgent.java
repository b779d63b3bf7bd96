package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.job.GroupJobs;
import io.baton.agent.internal.lock.ClusterJobStore;
import io.baton.agent.internal.lock.GroupLocks;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Implements {@link Agent} by delegating to an {@link AgentEngine}. */
public final class RunningAgent implements Agent {
  private final AgentEngine engine;
  private final AgentShutdown shutdown;
  private final Map<String, Locks> locks = new ConcurrentHashMap<>();
  private final Map<String, Jobs> jobs = new ConcurrentHashMap<>();

  private RunningAgent(AgentEngine engine, AgentShutdown shutdown) {
    this.engine = engine;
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
        runtime = own = new SharedRuntime(Math.max(4, settings.groups().size() + 1));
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
    AgentEngine engine = new AgentEngine(settings, runtime, directory);
    boolean ownsRuntime = settings.runtime() == null;
    AgentShutdown shutdown = new AgentShutdown(engine, runtime, ownsRuntime, directory);
    try {
      runtime.add(shutdown);
      if (settings.shutdownHook()) {
        shutdown.registerShutdownHook();
      }
      engine.start();
    } catch (RuntimeException | Error e) {
      engine.stop();
      runtime.remove(shutdown);
      throw e;
    }
    if (settings.isLocal()) {
      engine
          .log()
          .warn(
              "local mode: this instance is always active, and does not coordinate with any other."
                  + " Use it only for development and tests");
    }
    if (settings.groups().stream().noneMatch(GroupSettings::managed)) {
      engine
          .log()
          .info("the agent's threads are daemon threads, so they do not keep the process alive");
    }
    return new RunningAgent(engine, shutdown);
  }

  AgentEngine engine() {
    return engine;
  }

  @Override
  public Set<String> groups() {
    return engine.groupRuntimes().names();
  }

  @Override
  public Role role(String group) {
    return lease(group).isPresent() ? Role.ACTIVE : Role.PASSIVE;
  }

  @Override
  public Optional<Lease> lease(String group) {
    return engine.groupRuntimes().get(group).active().held().map(lease -> lease);
  }

  @Override
  public List<Lease> leases(String group) {
    return List.copyOf(engine.groupRuntimes().get(group).heldLeases());
  }

  @Override
  public Optional<Lease> lease(String group, int slot) {
    return engine.groupRuntimes().get(group).heldLeases(slot).map(lease -> lease);
  }

  @Override
  public Lease assertOwns(String group, int slot) {
    HeldLease lease = engine.groupRuntimes().get(group).leaseOf(slot);
    if (lease == null) {
      throw new NotActiveException(group, slot, 0);
    }
    lease.assertActive();
    return lease;
  }

  @Override
  public Optional<ActiveMember> ownerOf(String group, String key) {
    return engine.groupRuntimes().get(group).membersView().ownerOf(key);
  }

  @Override
  public Optional<Lease> awaitActive(String group, Duration timeout) throws InterruptedException {
    long timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    return engine.groupRuntimes().get(group).active().await(timeoutNanos).map(lease -> lease);
  }

  @Override
  public void runWhileActive(String group, ActiveTask task) throws InterruptedException {
    new TaskLoop(
            engine.groupRuntimes().get(group),
            engine.log(),
            (lease, failed, detail) ->
                engine.drive((c, now) -> c.resign(now, group, lease.epoch(), failed, detail)))
        .run(group, task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    GroupRuntime groupRuntime = engine.groupRuntimes().get(group);
    return groupRuntime.runUnder(groupRuntime.active().held().orElse(null), task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(String group, int slot, LeaseTask<E> task)
      throws E {
    GroupRuntime groupRuntime = engine.groupRuntimes().get(group);
    return groupRuntime.runUnder(groupRuntime.heldLeases(slot).orElse(null), task);
  }

  @Override
  public void resign(String group, String detail) {
    engine.drive((c, now) -> c.resign(now, group, false, detail));
  }

  @Override
  public void fail(String group, String reason) {
    engine.drive((c, now) -> c.fail(now, group, reason));
  }

  @Override
  public void setReadiness(String group, Readiness readiness, String detail) {
    String reason = engine.groupRuntimes().get(group).settings().reasonFor(readiness, detail);
    engine.updateReadiness(group, evaluator -> evaluator.serviceReadiness(readiness, reason));
  }

  @Override
  public void progress(String group, String loop) {
    engine.healthOf(group).recordHeartbeat(loop);
  }

  @Override
  public void position(String group, long position) {
    engine.position(group, position);
  }

  @Override
  public void resyncing(String group, double done) {
    engine.resyncing(group, done);
  }

  @Override
  public Locks locks(String group) {
    String own = engine.groupRuntimes().get(group).settings().group();
    return locks.computeIfAbsent(own, name -> new GroupLocks(engine, name));
  }

  @Override
  public Jobs jobs(String group) {
    String own = engine.groupRuntimes().get(group).settings().group();
    return jobs.computeIfAbsent(own, this::createJobs);
  }

  private Jobs createJobs(String group) {
    GroupJobs created = new GroupJobs(new ClusterJobStore(engine, group));
    shutdown.whenClosed(created::shutDown);
    return created;
  }

  @Override
  public List<ActiveMember> activeMembers(String group) {
    return engine.groupRuntimes().get(group).membersView().active();
  }

  @Override
  public void observe(ActiveObserver observer) {
    synchronized (engine) {
      engine.effects().observe(observer);
    }
  }

  @Override
  public boolean isConnected() {
    return engine.isConnected();
  }

  @Override
  public Optional<String> problem() {
    return engine.problem();
  }

  @Override
  public List<AgentProblem> problems() {
    return engine.problems();
  }

  @Override
  public void close() {
    shutdown.close();
  }

  @Override
  public CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    return shutdown.closeAsync(interruptAfter);
  }
}
