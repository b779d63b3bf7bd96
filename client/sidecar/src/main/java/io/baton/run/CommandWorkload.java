package io.baton.run;

import io.baton.agent.Lease;
import io.baton.run.core.Outcome;
import io.baton.run.core.Policy;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the cold, warm and recipe modes share: one command under the guard, and one lease. */
public abstract class CommandWorkload implements Workload {
  protected final RunSettings settings;
  protected final SupervisedCommand command;
  protected final GuardClient guard;
  protected final AgentStatus status;
  private final GuardDeadline guardDeadline;
  private volatile @Nullable Lease lease;

  /** The time for stopping a command at shutdown. It follows the group's once that is known. */
  private volatile Duration shutdownGrace;

  protected CommandWorkload(
      RunSettings settings, SupervisedCommand command, GuardClient guard, AgentStatus status) {
    this.settings = settings;
    this.command = command;
    this.guard = guard;
    this.status = status;
    guardDeadline = new GuardDeadline(guard);
    shutdownGrace = settings.stop().graceOrDefault();
  }

  /** Returns when the command is no longer active. If this is interrupted, it kills the command. */
  protected abstract void makePassive(MonotonicDeadline deadline);

  /** Describes for the log what {@link #makePassive} does. */
  protected abstract String deactivationStep();

  /** Returns the program that the guard runs after it has killed the active command, if any. */
  protected @Nullable Program cleanup() {
    return null;
  }

  protected final Lease lease() {
    return Objects.requireNonNull(lease, "the member holds no lease");
  }

  protected final LeaseEnvironment environment() {
    return LeaseEnvironment.of(settings, lease());
  }

  @Override
  public void assign(Lease granted) {
    lease = granted;
  }

  @Override
  public void arm() throws IOException {
    if (!guardDeadline.begin(lease(), cleanup())) {
      throw new IOException("the lease has expired");
    }
    if (settings.epochFile() != null) {
      new EpochFileWriter(settings.epochFile()).write(environment().variables());
    }
    status.log("active under epoch " + lease().epoch());
    Duration grace = settings.stop().grace();
    if (grace != null && grace.compareTo(lease().demoteDeadline()) > 0) {
      status.log(
          "warning: --stop-grace exceeds the group's demote-deadline of "
              + lease().demoteDeadline().toSeconds()
              + " s, which limits a planned handover; raise it with: baton group set "
              + settings.group()
              + " --demote-deadline DURATION");
    }
  }

  @Override
  public Outcome watch() throws InterruptedException {
    status.ready();
    return SupervisedCommand.outcomeOf(command.awaitExit());
  }

  @Override
  public void terminate(Duration grace) {
    command.stop(MonotonicDeadline.after(grace));
  }

  @Override
  public void deactivate(MonotonicDeadline deadline, boolean hung, String reason) {
    if (command.isRunning()) {
      String step = hung ? "stopping the command, which hangs" : deactivationStep();
      status.log("giving up the lease (" + reason + "): " + step);
    }
    try {
      if (hung) {
        command.stop(deadline.atMost(Policy.HUNG_STOP_GRACE));
      }
    } finally {
      makePassive(deadline);
    }
  }

  @Override
  public void kill() {
    if (command.isRunning()) {
      command.kill();
    }
  }

  @Override
  public void disarm(String reason) {
    shutdownGrace = Objects.requireNonNullElse(settings.stop().grace(), lease().demoteDeadline());
    guardDeadline.closeAll();
    lease = null;
    Path file = settings.epochFile();
    try {
      if (file != null) {
        new EpochFileWriter(file).delete();
      }
    } catch (IOException e) {
      status.log("cannot delete the epoch file " + file + ": " + e.getMessage());
    }
    status.log("passive: " + reason);
  }

  @Override
  public void close() {
    command.stop(MonotonicDeadline.after(shutdownGrace));
  }

  @Override
  public Duration shutdownGrace() {
    return shutdownGrace;
  }

  @Override
  public boolean holdsLease() {
    return lease != null;
  }

  @Override
  public boolean hasLeaseExpired() {
    return guard.hasExpired();
  }

  @Override
  public void refreshDeadline() {
    guardDeadline.refresh();
  }

  @Override
  public void emergencyStop() {
    guardDeadline.expireNow();
  }

  @Override
  public Optional<WatchedProgram> program() {
    return Optional.of(command);
  }

  @Override
  public boolean isCommandRunning() {
    return command.isRunning();
  }

  @Override
  public void forward(Signal signal) {
    guard.forward(signal);
  }
}
