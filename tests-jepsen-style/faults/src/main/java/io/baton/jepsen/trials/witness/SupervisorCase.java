package io.baton.jepsen.trials.witness;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Signals;
import io.baton.proto.v1.Cause;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Kills {@code baton run} while its guard is frozen, so that the command lives on. The witness must
 * report the supervisor only once the guard has resumed and killed the command.
 */
final class SupervisorCase {
  private static final String GROUP = "supervised";
  private static final long TTL_MILLIS = 30_000;
  private static final long OBSERVE_MILLIS = 1_000;

  private SupervisorCase() {}

  /** Throws {@link IllegalStateException} if the report is early or missing. */
  static void run(LocalCluster cluster, AdminClient admin) throws InterruptedException {
    long revision = admin.create(GROUP, TTL_MILLIS);
    BooleanSupplier reported =
        () ->
            admin.events(revision).stream()
                .anyMatch(
                    event ->
                        event.getGroup().equals(GROUP) && event.getCause() == Cause.CAUSE_CRASHED);
    OperatorShell shell = OperatorShell.of(cluster);
    String baton = shell.home().resolve("bin/baton").toString();
    String state = cluster.directory().resolve(GROUP).toString();
    Path log = Path.of(state + ".witness.log");
    ChildProcess witness =
        ChildProcess.start(
            "witness", new ProcessBuilder(baton, "witness", state).redirectError(log.toFile()));
    ChildProcess supervisor =
        ChildProcess.start(
            "supervisor",
            new ProcessBuilder(
                    baton,
                    "run",
                    "-e",
                    String.join(",", cluster.endpoints()),
                    GROUP,
                    "--member",
                    "s",
                    "--state-directory",
                    state,
                    "--",
                    "sleep",
                    "600")
                .redirectError(new File(state + ".log")));
    try {
      ProcessHandle command =
          Await.value(
              "the command",
              WitnessedHost.TIMEOUT,
              () ->
                  supervisor
                      .process()
                      .descendants()
                      .filter(
                          process -> process.info().commandLine().orElse("").endsWith("/sleep 600"))
                      .findFirst());
      Await.until("the supervisor's witness", WitnessedHost.TIMEOUT, () -> isWatching(log));
      long guard = command.parent().orElseThrow().pid();
      Signals.send("STOP", guard);
      try {
        supervisor.kill9();
        TimeUnit.MILLISECONDS.sleep(OBSERVE_MILLIS);
        if (WitnessedHost.hasExited(command)) {
          throw new IllegalStateException(
              "the command did not outlive its supervisor, so nothing was tested");
        } else if (reported.getAsBoolean()) {
          throw new IllegalStateException(
              "a supervisor was reported while its command was running");
        }
      } finally {
        Signals.send("CONT", guard);
      }
      Await.until("the report of the supervisor", WitnessedHost.TIMEOUT, reported);
    } finally {
      supervisor.kill9();
      witness.kill9();
    }
  }

  private static boolean isWatching(Path log) {
    try {
      return Files.readString(log).contains("watching");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
