package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.RequestId;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * What an operator orders, and takes back after a while. In a thread of its own: in the middle of
 * other faults an answer may take long.
 */
final class TemporaryCommand {
  /** A request of an operator. */
  interface Command extends BiFunction<AdminServiceBlockingStub, RequestId, Object> {}

  private static final long PAUSE_MILLIS = 50;

  private final TestEnvironment scene;
  private final String detail;

  private TemporaryCommand(TestEnvironment scene, String detail) {
    this.scene = scene;
    this.detail = detail;
  }

  /** One that stands until it is done. */
  static ActiveFault inBackground(TestEnvironment scene, String detail, Command command) {
    TemporaryCommand order = new TemporaryCommand(scene, detail);
    BackgroundTask work = BackgroundTask.start("operator", stop -> order.give(command));
    return ActiveFault.settling(detail, work::close);
  }

  /** One that is taken back after so long, or when all else is mended. */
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

  /** Does something else than to send one command. */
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
