package io.baton.jepsen.idle;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The README's worker without its output, in a JVM of its own. */
final class QuietWorker {
  /** What happens to the monitor that the task takes once per second. */
  enum Monitor {
    FREE,
    /** Another thread holds the monitor for five seconds at a time. */
    CONTENDED,
    /** The monitor's owner waits for a monitor that the task holds. */
    DEADLOCKED
  }

  private QuietWorker() {}

  /** Starts a member with the published agent of that build, and does not wait. */
  static ProcessHandle start(
      Testbed testbed, Path sources, String group, String member, String... jvmOptions)
      throws IOException {
    Path classes = Checkout.root().resolve("tests-jepsen-style/faults/target/test-classes");
    List<String> classPath = new ArrayList<>(List.of(classes.toString()));
    classPath.add(jar(sources.resolve("client/agent-shaded/target"), "baton-agent"));
    classPath.add(jar(sources.resolve("deploy/target/baton/lib"), "slf4j-api"));
    classPath.add(jar(sources.resolve("deploy/target/baton/lib"), "slf4j-simple"));
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of(jvmOptions));
    line.addAll(List.of("-cp", String.join(":", classPath), Main.class.getName()));
    line.addAll(List.of(String.join(",", testbed.cluster().endpoints()), group, member));
    ChildProcess process = testbed.machine(member).start(group, line);
    testbed.<AutoCloseable>closeAfterwards(process::kill9);
    return process.process().toHandle();
  }

  private static String jar(Path directory, String artifact) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(Path::toString)
          .filter(file -> file.matches(".*/" + artifact + "-[\\d.]+(-SNAPSHOT)?\\.jar"))
          .findAny()
          .orElseThrow(() -> new IOException(directory + " has no jar of " + artifact));
    }
  }

  /** The program. It reads the system properties {@code parkedThreads} and {@code monitor}. */
  static final class Main {
    private static final Object OUTER = new Object();
    private static final Object INNER = new Object();

    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
      for (int i = Integer.getInteger("parkedThreads", 0); i > 0; i--) {
        startDaemon("parked", LockSupport::park);
      }
      Monitor monitor = Monitor.valueOf(System.getProperty("monitor", "FREE"));
      if (monitor != Monitor.FREE) {
        Thread task = Thread.currentThread();
        startDaemon("owner", () -> holdMonitor(monitor, task));
      }
      try (Agent agent =
          Agent.builder()
              .endpoints(arguments[0])
              .group(arguments[1])
              .member(arguments[2])
              .start()) {
        GroupHandle group = agent.group();
        group.ready();
        group.runWhileActive(lease -> {
          while (lease.isValid()) {
            synchronized (OUTER) {
              synchronized (INNER) {
                Thread.onSpinWait();
              }
            }
            Thread.sleep(1_000);
          }
        });
      }
    }

    private static void holdMonitor(Monitor monitor, Thread task) {
      synchronized (INNER) {
        LockSupport.parkNanos(5_000_000_000L);
        System.out.println("the task is " + task.getState());
        if (monitor == Monitor.DEADLOCKED) {
          synchronized (OUTER) {
            Thread.onSpinWait();
          }
        }
      }
      LockSupport.parkNanos(100_000_000); // monitors are not fair
    }

    private static void startDaemon(String name, Runnable step) {
      Runnable loop =
          () -> {
            while (true) {
              step.run();
            }
          };
      Thread thread = new Thread(loop, name);
      thread.setDaemon(true);
      thread.start();
    }
  }
}
