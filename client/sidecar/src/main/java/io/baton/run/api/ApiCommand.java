package io.baton.run.api;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.files.internal.MetadataKeys;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RunSettings;
import io.baton.run.SupervisedCommand;
import io.baton.run.WatchedProgram;
import io.baton.run.Workload;
import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Runs the command of {@code baton run --api}, whatever the member's role. The command asks the
 * {@link LocalApi} for what it needs, so a role change does nothing to it, and each grant has its
 * own deadline at the guard.
 */
public final class ApiCommand implements Workload {
  /** A command that exits this soon after the failure of its holder has failed only once. */
  private static final Duration SAME_FAILURE = Duration.ofSeconds(1);

  private final RunSettings settings;
  private final GuardClient guard;
  private final AgentStatus status;
  private final LocalApi api;
  private final SupervisedCommand command;
  private final Program program;
  private volatile @Nullable GroupHandle group;
  private volatile CompletableFuture<Outcome> holderFailure = new CompletableFuture<>();

  /** Whether the command may be started. An exit must first be reported, as it may be the last. */
  private boolean startDue = true;

  public ApiCommand(
      RunSettings settings,
      ApiSettings apiSettings,
      GuardClient guard,
      AgentStatus status,
      CommandMetrics metrics)
      throws IOException {
    this.settings = settings;
    this.guard = guard;
    this.status = status;
    LocalApi.Member member =
        new LocalApi.Member(
            settings.group(), settings.member(), Optional.ofNullable(settings.stop().grace()));
    api = new LocalApi(member, apiSettings, guard, new Reports());
    Map<String, String> variables = new HashMap<>(LeaseEnvironment.passive(settings).variables());
    variables.put(LocalApi.SOCKET_VARIABLE, api.socketPath().toString());
    command = new SupervisedCommand(settings, guard, metrics);
    program = new Program(settings.command(), variables);
  }

  private final class Reports implements LocalApi.Listener {
    @Override
    public void onReadiness(String notReadyReason) {
      status.set(AgentStatus.READINESS, Source.SERVICE, Kind.FAILING, notReadyReason);
    }

    @Override
    public void onUnusedRole(String explanation) {
      status.warn("role-unused", Source.ROLE_REQUEST, Kind.FAILING, explanation);
    }

    @Override
    public void onRoleFailed(Outcome failure) {
      holderFailure.complete(failure);
    }

    @Override
    public void onRoleDemand(boolean wanted) {
      String text = wanted ? "" : "no process of the command asks for the role";
      status.set("role-wanted", Source.ROLE_REQUEST, Kind.STARTING, text);
    }

    @Override
    public Duration maxSilence() {
      return status.groupTimes().map(GroupTimes::maxSilence).orElse(Duration.ZERO);
    }

    @Override
    public void onCondition(String grantId, Condition condition, OptionalLong workedAtNanos) {
      status.set(grantId, condition, workedAtNanos);
    }

    @Override
    public void onLastWorked(Lease lease, OptionalLong workedAtNanos) {
      status.member().lastWorked(lease.epoch(), workedAtNanos);
    }

    @Override
    public void onConditionEnded(String grantId) {
      status.clear(grantId);
    }

    @Override
    public void onSlotFailed(Lease lease, String reason) {
      status.member().slotCrashed(lease.slot(), lease.epoch(), reason);
    }

    @Override
    public void onDefect(String reason) {
      status.abort("local API: " + reason);
    }

    @Override
    public void log(String line) {
      status.log(line);
    }
  }

  @Override
  public RoleListener listener(RoleListener supervisor) {
    return api.leaseListener(supervisor);
  }

  @Override
  public void listenTo(AgentBuilder agentBuilder, RoleListener supervisor) {
    // A development server would create a sharded group for a member that only has this listener.
    agentBuilder.shards(api.leaseListener(supervisor)).metadata(MetadataKeys.LOCAL_API, "v1");
  }

  @Override
  public void attach(Agent agent) throws IOException {
    group = agent.group(settings.group());
    api.start(agent);
    status.log("serving the local API at " + api.socketPath());
  }

  @Override
  public Outcome standBy() throws IOException, InterruptedException {
    activate();
    Outcome outcome = watch();
    status.syncing(outcome.text());
    return outcome;
  }

  @Override
  public void activate() throws IOException, InterruptedException {
    if (startDue) {
      // The cleanup after an earlier instance's grants may kill the whole command, and a guard
      // whose deadline has passed starts nothing.
      api.awaitNoGrants();
      status.clear(AgentStatus.READINESS);
      command.start(program);
      startDue = false;
    }
    holderFailure = new CompletableFuture<>();
    status.ready();
  }

  /** Returns when the command has exited, or a holder of the role has failed. */
  @Override
  public Outcome watch() throws IOException, InterruptedException {
    while (true) {
      CountDownLatch ended = new CountDownLatch(1);
      var _ =
          CompletableFuture.anyOf(command.latestExit(), holderFailure).thenRun(ended::countDown);
      ended.await();
      Optional<ProgramExit> exit = command.awaitExit(MonotonicDeadline.after(SAME_FAILURE));
      if (exit.isEmpty()) {
        return holderFailure.join();
      }
      startDue = true;
      Outcome outcome = SupervisedCommand.outcomeOf(exit.get());
      if (outcome.kind() != Outcome.Kind.LEASE_EXPIRED) {
        return outcome;
      }
      // This is no crash, and the grant that has expired need not be the role.
      status.log(outcome.text() + "; restarting it");
      status.syncing(outcome.text());
      activate();
    }
  }

  @Override
  public void terminate(Duration grace) {
    startDue = true;
    command.stop(MonotonicDeadline.after(grace));
  }

  @Override
  public void assign(Lease lease) {}

  @Override
  public void arm() {}

  @Override
  public void deactivate(MonotonicDeadline deadline, boolean hung, String reason) {}

  @Override
  public void kill() {}

  @Override
  public void disarm(String reason) {}

  @Override
  public Optional<WatchedProgram> program() {
    return Optional.of(command);
  }

  @Override
  public boolean holdsLease() {
    GroupHandle handle = group;
    return handle != null && handle.peekLease().isPresent();
  }

  @Override
  public boolean isCommandRunning() {
    return command.isRunning();
  }

  @Override
  public void refreshDeadline() {
    api.refreshDeadline();
  }

  @Override
  public void forward(Signal signal) {
    guard.forward(signal);
  }

  /** The agent calls this only after the lease's deadline, which the guard already enforces. */
  @Override
  public void emergencyStop() {}

  @Override
  public void prepareShutdown() {
    api.beginShutdown(shutdownGrace());
  }

  @Override
  public Duration shutdownGrace() {
    Duration grace = settings.stop().grace();
    GroupHandle handle = group;
    return grace != null || handle == null
        ? settings.stop().graceOrDefault()
        : handle.demoteDeadline();
  }

  @Override
  public void close() {
    MonotonicDeadline deadline = MonotonicDeadline.after(shutdownGrace());
    try {
      command.linger(deadline);
      command.stop(deadline);
    } finally {
      api.close();
    }
  }
}
