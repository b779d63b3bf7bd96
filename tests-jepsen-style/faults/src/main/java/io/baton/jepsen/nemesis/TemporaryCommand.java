package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.RequestId;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Sends an operator command as a fault, and optionally undoes it later. It runs on a background
 * thread, because a response can take a long time while other faults are active.
 */
final class TemporaryCommand {
  /** An operator's request to the admin API. */
  interface Command extends BiFunction<AdminServiceBlockingStub, RequestId, Object> {}

  private static final long POLL_INTERVAL_MILLIS = 50;

  private final TestEnvironment env;
  private final String detail;

  private TemporaryCommand(TestEnvironment env, String detail) {
    this.env = env;
    this.detail = detail;
  }

  /** Sends a command that is not undone. The fault lasts until the request completes. */
  static ActiveFault inBackground(TestEnvironment env, String detail, Command command) {
    TemporaryCommand sender = new TemporaryCommand(env, detail);
    BackgroundTask work = BackgroundTask.start("operator", stop -> sender.send(command));
    return ActiveFault.selfEnding(detail, work::close);
  }

  /**
   * Sends a drain or a pause, and undoes it after {@code millis} or when the storm is over,
   * whichever comes first. The command may be applied after its undo, so it can block failovers
   * until the recovery.
   *
   * @param group the affected group, or empty for all
   */
  static ActiveFault withUndo(
      TestEnvironment env,
      String group,
      String detail,
      long millis,
      Command command,
      Command... undo) {
    env.groupPlans().stream()
        .filter(plan -> group.isEmpty() || plan.name().equals(group))
        .forEach(plan -> env.impairUntilRecovery(Impairment.OVERRIDE.of(plan.name())));
    TemporaryCommand sender = new TemporaryCommand(env, detail);
    BackgroundTask work =
        BackgroundTask.start(
            "operator",
            stop -> {
              sender.send(command);
              long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
              while (!stop.isRequested() && System.nanoTime() - until < 0) {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
              }
              for (Command each : undo) {
                sender.send(each);
              }
            });
    return ActiveFault.selfEnding("%s for %d ms".formatted(detail, millis), work::close);
  }

  /** Runs an action that consists of more than a single command. */
  static ActiveFault runInBackground(TestEnvironment env, String detail, Runnable action) {
    TemporaryCommand sender = new TemporaryCommand(env, detail);
    BackgroundTask work = BackgroundTask.start("operator", stop -> sender.attempt(action));
    return ActiveFault.selfEnding(detail, work::close);
  }

  /** Returns a command that records at each attempt that it may revoke the lease of a slot. */
  static Command revoking(TestEnvironment env, String group, int slot, Command command) {
    return revoking(
        env,
        member -> member.group().equals(group) && member.service().epochs().containsKey(slot),
        command);
  }

  /** Returns a command that records at each attempt that it may revoke these members' leases. */
  static Command revoking(TestEnvironment env, Predicate<MemberProcess> affected, Command command) {
    Runnable note =
        () ->
            env.members().stream()
                .filter(affected)
                .forEach(member -> env.impairments().note(Impairment.REVOCATION.of(member.id())));
    return (stub, id) -> {
      note.run();
      try {
        return command.apply(stub, id);
      } finally {
        // The holder may have changed during the call.
        note.run();
      }
    };
  }

  private void send(Command command) {
    attempt(() -> {
      var _ = env.admin().command(command);
    });
  }

  private void attempt(Runnable action) {
    try {
      action.run();
    } catch (LeaderAdminClient.FailedException refused) {
      env.history().add("note", System.nanoTime(), BackgroundTask.noteFields(detail, refused));
    }
  }
}
