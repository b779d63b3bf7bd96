package io.baton.cli.command.sidecar;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a command while this process holds a distributed lock. */
@Command(
    name = "lock",
    description = {
      "Run a command under a lock, like flock across machines.",
      "baton lock GROUP NAME -- COMMAND...",
      "Exits with the command's exit code, with 5 if the lock is taken, and with 7 if the lock was"
          + " lost while the command ran."
    })
public final class LockCommand extends LockingSubcommand {
  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for the lock. Default: no limit.")
  @Nullable Duration waitTimeout;

  @Option(names = "--no-wait", description = "Fail immediately if the lock is taken.")
  boolean noWait;

  public LockCommand(CliContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    if (noWait && waitTimeout != null) {
      throw new CommandFailure(ExitCode.USAGE, "--wait and --no-wait cannot be used together");
    }
    Duration timeout =
        noWait ? Duration.ZERO : Objects.requireNonNullElse(waitTimeout, LockRequest.FOREVER);
    LockRequest request = valid("NAME", () -> LockRequest.of(name)).waitTimeout(timeout);
    return asMember(OnShutdown.STOP_COMMAND, member -> runLocked(member, request));
  }

  private int runLocked(CommandMember member, LockRequest request)
      throws IOException, InterruptedException {
    try (HeldLock lock = member.agent().locks().acquire(request).orElseThrow(this::taken)) {
      Map<String, String> variables =
          Map.of("BATON_LOCK", name, "BATON_EPOCH", Long.toString(lock.epoch()));
      return exitCode(member.command().run(variables, lock::remaining));
    }
  }

  private CommandFailure taken() {
    return new CommandFailure(
        ExitCode.PRECONDITION,
        "the lock " + name + " is taken, or this host is drained; see: baton locks " + group);
  }
}
