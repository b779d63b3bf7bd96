package catalog;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** What the Java programs share: the guide's ways to run work, the work log and the trigger. */
final class Work {
  static final String MEMBER = System.getenv("MEMBER");

  /** A piece of work. */
  interface Step {
    void run() throws Exception;
  }

  private Work() {}

  /** Returns the README's loop around a step. */
  static ActiveTask loop(Step step) {
    return lease -> {
      while (lease.isValid()) {
        step.run();
        record(lease);
        Thread.sleep(500);
      }
    };
  }

  static void whileActive(ActiveTask task) throws InterruptedException {
    try (Agent agent = agent().start()) {
      GroupHandle group = agent.group();
      group.ready();
      group.runWhileActive(task);
    }
  }

  /** Runs a step twice a second, if the member is active. */
  static void onTimer(Step step) {
    GroupHandle group = agent().readiness(Readiness.READY).start().group();
    LeaseTask<Exception> task =
        lease -> {
          step.run();
          record(lease);
        };
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(
            logged(() -> group.runIfActive(task)), 0, 500, TimeUnit.MILLISECONDS);
  }

  static void perSlot(ActiveTask task) throws InterruptedException {
    agent().readiness(Readiness.READY).runPerSlot(task).start();
    Thread.currentThread().join();
  }

  static void withListener(RoleListener listener) throws InterruptedException {
    agent().readiness(Readiness.READY).listener(listener).start();
    Thread.currentThread().join();
  }

  private static AgentBuilder agent() {
    return Agent.builder()
        .endpoints(System.getenv("BATON_ENDPOINTS"))
        .group(System.getenv("GROUP"))
        .member(MEMBER);
  }

  static void record(Lease lease) throws IOException {
    record(lease.epoch(), lease.slot());
  }

  static void record(long epoch, int slot) throws IOException {
    long pid = ProcessHandle.current().pid();
    String line =
        "%d %s %d %d %d\n".formatted(System.currentTimeMillis(), MEMBER, epoch, slot, pid);
    Files.writeString(Path.of(System.getenv("WORK_LOG")), line, CREATE, APPEND);
  }

  /** Returns true once for each trigger. */
  static boolean triggered() {
    return new File("trigger").delete();
  }

  /** Loses a race at the trigger: the rival runs on another thread until it has to wait. */
  static void raceWith(Step rival) throws InterruptedException {
    if (triggered()) {
      Thread thread = background(rival);
      do {
        Thread.sleep(100);
      } while (thread.getState() == Thread.State.RUNNABLE);
    }
  }

  /** Sends a request with the JDK's default timeouts, which are infinite. */
  static void fetchFromPeer() throws IOException {
    try (InputStream response = URI.create(System.getenv("PEER")).toURL().openStream()) {
      response.readAllBytes();
    }
  }

  static Thread background(Step step) {
    Thread thread = new Thread(logged(step));
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private static Runnable logged(Step step) {
    return () -> {
      try {
        step.run();
      } catch (Exception e) {
        e.printStackTrace();
      }
    };
  }
}
