package io.baton.run.api;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.files.internal.MetadataKeys;
import io.baton.health.MemberWarning;
import io.baton.run.AgentStatus;
import io.baton.run.CommandKeeper;
import io.baton.run.CommandMetrics;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import io.baton.run.RestartPolicy;
import io.baton.run.RunSettings;
import io.baton.run.SupervisedCommand;
import io.baton.run.TakeoverReporter;
import io.baton.run.Workload;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import io.baton.run.stuck.Verdict;
import io.baton.run.stuck.WatchedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the command of {@code baton run --api}, whatever the member's role. The command asks the
 * {@link LocalApi} for what it needs, so a role change does nothing to it.
 */
public final class ApiCommand implements Workload {
  private final RunSettings settings;
  private final GuardClient guard;
  private final AgentStatus status;
  private final LocalApi api;
  private final SupervisedCommand command;
  private final CommandKeeper keeper;
  private volatile @Nullable GroupHandle group;
  private volatile @Nullable Lease addressLease;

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
    RestartPolicy failures =
        new RestartPolicy(settings.restarts(), settings.restartWindow().toNanos());
    api = new LocalApi(member, apiSettings, guard, new StatusReporter(status, failures));
    Map<String, String> variables = new HashMap<>(LeaseEnvironment.passive(settings).variables());
    variables.put(LocalApi.SOCKET_VARIABLE, api.socketPath().toString());
    command = new SupervisedCommand(settings, guard, metrics);
    ApiMode mode = new ApiMode(new Program(settings.command(), variables), command, api, status);
    keeper = new CommandKeeper(settings, mode, command, status, metrics);
  }

  private record StatusReporter(AgentStatus status, RestartPolicy failures)
      implements LocalApi.Listener {
    @Override
    public void onReadiness(String notReadyReason) {
      status.setProgramProblem(notReadyReason);
    }

    @Override
    public void onUnusedRole(String explanation) {
      if (explanation.isEmpty()) {
        status.clearWarning(MemberWarning.ROLE_UNUSED);
      } else {
        status.warn(MemberWarning.ROLE_UNUSED, explanation);
      }
    }

    /** The role's work gets as many tries on this member as a command does. */
    @Override
    public synchronized void onRoleFailed(String reason) {
      status.takeover().suspendConfirmation();
      if (failures.nextDelayNanos(System.nanoTime()).isEmpty() || status.isOnTrial()) {
        status.log("giving up the lease, because the active work keeps failing: " + reason);
        status.giveUpLease(reason);
      }
    }

    @Override
    public void onRoleGranted() {
      status.takeover().resumeConfirmation();
    }

    @Override
    public void onRoleDemand(boolean wanted) {
      String detail = wanted ? "" : "no process of the command asks for the role";
      status.takeover().set(TakeoverReporter.Reason.ROLE_NOT_REQUESTED, detail);
    }

    @Override
    public Duration maxSilence() {
      return status.groupTimes().map(GroupTimes::maxSilence).orElse(Duration.ZERO);
    }

    @Override
    public void onVerdict(String grantId, Verdict verdict) {
      status.setVerdict(grantId, verdict);
    }

    @Override
    public void onVerdictEnded(String grantId) {
      status.clearVerdict(grantId);
    }

    @Override
    public void onSlotStalled(Lease lease, String reason) {
      status.giveUpSlot(lease, reason);
    }

    @Override
    public void onDefect(String reason) {
      status.abort("local API: " + reason + "; restart baton run");
    }

    @Override
    public void log(String line) {
      status.log(line);
    }
  }

  @Override
  public void listenTo(AgentBuilder agentBuilder) {
    // A development server would create a sharded group for a member that only has this listener.
    agentBuilder.shards(api.leaseListener()).metadata(MetadataKeys.LOCAL_API, "v1");
  }

  @Override
  public void onActive(Lease lease) throws Exception {
    addressLease = lease;
    api.leaseListener().onAssigned(List.of(lease));
  }

  @Override
  public void onPassive(Cause cause) throws Exception {
    api.leaseListener().onRevoked(List.of(Objects.requireNonNull(addressLease)), cause);
  }

  @Override
  public void attach(Agent agent) throws IOException {
    group = agent.group(settings.group());
    api.start(agent);
  }

  @Override
  public void start() {
    status.log("serving the local API at " + api.socketPath());
    keeper.keepPassive();
  }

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
  public void beginShutdown() {
    keeper.close();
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
    } catch (ForcedStopException e) {
      status.log("forced stop: " + e.getMessage());
    } finally {
      api.close();
    }
  }
}
