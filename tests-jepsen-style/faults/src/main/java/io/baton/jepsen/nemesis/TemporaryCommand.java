package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.RequestId;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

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
   * Sends a command, and undoes it after {@code millis} or when the storm is over, whichever comes
   * first.
   */
  static ActiveFault withUndo(
      TestEnvironment env, String detail, long millis, Command command, Command... undo) {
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

  /** Returns a command that records at each attempt that it may revoke a lease of the group. */
  static Command revoking(TestEnvironment env, String group, Command command) {
    return (stub, id) -> {
      env.impairments().note(Impairment.REVOCATION.of(group));
      return command.apply(stub, id);
    };
  }

  private void send(Command command) {
    attempt(
        () -> {
          var unused = env.admin().command(command);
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
