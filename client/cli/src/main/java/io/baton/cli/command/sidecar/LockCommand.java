package io.baton.cli.command.sidecar;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.LockClaim;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.job.LockedCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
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
    },
    footer = {
      "",
      "Waits at least --timeout (default: 30s) for a coordinator to respond. Only --wait limits the wait for the lock."
    })
public final class LockCommand extends LockingSubcommand {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final long RETRY_MILLIS = 200;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for the lock. Default: no limit.")
  @Nullable Duration waitTimeout;

  @Option(names = "--no-wait", description = "Fail immediately if the lock is taken.")
  boolean noWait;

  @Override
  public Integer call() throws InterruptedException {
    if (noWait && waitTimeout != null) {
      throw CommandFailure.usage("--wait and --no-wait cannot be used together");
    }
    Duration timeout =
        noWait ? Duration.ZERO : Objects.requireNonNullElse(waitTimeout, LockRequest.FOREVER);
    LockRequest request = valid("NAME", () -> LockRequest.of(name)).waitTimeout(timeout);
    return withCommand(
        OnShutdown.STOP_COMMAND, (member, locked) -> runLocked(member, locked, request));
  }

  private int runLocked(CommandMember member, LockedCommand locked, LockRequest request)
      throws IOException, InterruptedException {
    AtomicBoolean waiting = new AtomicBoolean(!noWait && waitTimeout == null);
    TimeoutWarning.watch(context, member, waiting::get, "still waiting for the lock", "--wait");
    try (HeldLock lock = acquire(member, request)) {
      waiting.set(false);
      Map<String, String> variables =
          Map.of(
              "BATON_LOCK", name,
              "BATON_RESOURCE", lock.resource(),
              "BATON_EPOCH", Long.toString(lock.epoch()));
      return exitCode(locked.run(variables, lock));
    }
  }

  /** Retries, because a new process on a busy machine may connect later than the agent allows. */
  private HeldLock acquire(CommandMember member, LockRequest request) throws InterruptedException {
    long startNanos = System.nanoTime();
    for (LockRequest next = request; ; next = request.waitTimeout(Duration.ZERO)) {
      try {
        return member.agent().group().locks().acquire(next).orElseThrow(this::taken);
      } catch (LocksUnavailableException e) {
        Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
        if (waited.compareTo(context.timeoutOr(RESPONSE_TIMEOUT)) >= 0
            || member.awaitShutdown(RETRY_MILLIS)) {
          throw e;
        }
      }
    }
  }

  private CommandFailure taken() {
    List<String> holders = holders();
    return CommandFailure.precondition(
        "the lock \""
            + name
            + "\" is taken"
            + (holders.isEmpty()
                ? ", or this host is drained"
                : " by " + String.join(", ", holders))
            + "; see: baton locks "
            + group);
  }

  /** Returns the lock's holders, or an empty list if they cannot be listed with this account. */
  private List<String> holders() {
    try (ClusterClient cluster = context.connect()) {
      return new PagedLister(cluster, false)
          .locks(group).getClaimsList().stream()
              .filter(claim -> claim.getName().equals(name) && !claim.getPhase().equals("WAITING"))
              .map(LockClaim::getMember)
              .filter(member -> !member.isEmpty())
              .toList();
    } catch (CommandFailure unknown) {
      return List.of();
    }
  }
}
