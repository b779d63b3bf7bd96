package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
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

  private static final long PAUSE_MILLIS = 50;

  private final TestEnvironment scene;
  private final String detail;

  private TemporaryCommand(TestEnvironment scene, String detail) {
    this.scene = scene;
    this.detail = detail;
  }

  /** Sends a command that is not undone. The fault lasts until the request completes. */
  static ActiveFault inBackground(TestEnvironment scene, String detail, Command command) {
    TemporaryCommand order = new TemporaryCommand(scene, detail);
    BackgroundTask work = BackgroundTask.start("operator", stop -> order.give(command));
    return ActiveFault.settling(detail, work::close);
  }

  /**
   * Sends a command, and undoes it after {@code millis} or when the storm is over, whichever comes
   * first.
   */
  static ActiveFault takenBack(
      TestEnvironment scene, String detail, long millis, Command command, Command... takeBack) {
    TemporaryCommand order = new TemporaryCommand(scene, detail);
    BackgroundTask work =
        BackgroundTask.start(
            "operator",
            stop -> {
              order.give(command);
              long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
              while (!stop.wanted() && System.nanoTime() - until < 0) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
              }
              for (Command each : takeBack) {
                order.give(each);
              }
            });
    return ActiveFault.settling("%s for %d ms".formatted(detail, millis), work::close);
  }

  /** Runs an action that consists of more than a single command. */
  static ActiveFault done(TestEnvironment scene, String detail, Runnable deed) {
    TemporaryCommand order = new TemporaryCommand(scene, detail);
    BackgroundTask work = BackgroundTask.start("operator", stop -> order.attempt(deed));
    return ActiveFault.settling(detail, work::close);
  }

  private void give(Command command) {
    attempt(
        () -> {
          var unused = scene.admin().command(command);
        });
  }

  private void attempt(Runnable deed) {
    try {
      deed.run();
    } catch (LeaderAdminClient.FailedException refused) {
      scene.history().add("note", System.nanoTime(), BackgroundTask.note(detail, refused));
    }
  }
}
