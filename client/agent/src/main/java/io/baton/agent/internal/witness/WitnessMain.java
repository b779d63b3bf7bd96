package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.QueuedOutput;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry point of a crash witness process.
 *
 * <p>A witness runs on a bare JVM, without Baton's dependencies, and uses only {@code java.base}.
 * It uses no lambdas, streams or formatting, which add to the resident memory of {@code baton
 * witness}, and to the start of a process's own witness.
 */
public final class WitnessMain {
  /** Selects the mode in which the {@link WitnessLauncher}'s shell starts the JVM after a death. */
  static final String SHELL = "--shell";

  /** The precision of {@code /proc/uptime}. */
  private static final double UPTIME_TICK_SECONDS = 0.01;

  /**
   * How long the witness outlives a SIGTERM. A service manager sends one to all of a unit's
   * processes as soon as the member has died.
   */
  private static final long TERMINATION_DELAY_MILLIS = 1_000;

  private static final long THREAD_CHECK_MILLIS = 500;
  private static final int USAGE_ERROR = 2;

  private WitnessMain() {}

  /** Runs a witness. The arguments are state directories, or {@code --shell PID}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args[0].equals(SHELL)) {
      reportForShell(args[1]);
      Runtime.getRuntime().halt(0);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(new TerminationDelay()));
    try {
      watch(
          List.of(args),
          new PrintStream(new QueuedOutput(System.err), false, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException invalid) {
      System.err.println("baton: " + invalid.getMessage());
      Runtime.getRuntime().halt(USAGE_ERROR);
    }
  }

  /** Returns the top-level classes that a process's own witness needs. */
  static List<Class<?>> classes() {
    return List.of(
        WitnessMain.class,
        DeathProof.class,
        EmptySession.class,
        Evidence.class,
        PendingReport.class,
        PendingReports.class,
        ProcessStat.class,
        Registration.class,
        ReportCall.class,
        ReportDelivery.class,
        RouteCheck.class,
        WatchedProcess.class);
  }

  /** The input is the line of {@code /proc/uptime} at the death, and then one report per line. */
  private static void reportForShell(String pid) throws IOException, InterruptedException {
    String[] lines = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1);
    double secondsSinceDeath =
        uptimeSeconds(WatchedProcess.read("/proc/uptime"))
            - uptimeSeconds(lines[0])
            - UPTIME_TICK_SECONDS;
    long deathNanos = System.nanoTime() - (long) (Math.max(0, secondsSinceDeath) * 1e9);
    List<String> reports = new ArrayList<>();
    for (int i = 1; i < lines.length; i++) {
      if (!lines[i].isEmpty()) {
        reports.add(lines[i]);
      }
    }
    var _ = PendingReports.deliver(reports, deathNanos, pid);
  }

  private static double uptimeSeconds(String line) {
    return Double.parseDouble(line.substring(0, line.indexOf(' ')));
  }

  /**
   * Watches the members in the given state directories, which need not exist yet, until the thread
   * is interrupted.
   *
   * @throws IllegalArgumentException if no member can ever be watched at one of the paths
   * @throws IllegalStateException if an error has ended the watch of a directory
   */
  public static void watch(List<String> directories, PrintStream log) throws InterruptedException {
    if (!new File("/proc/self/ns/pid").exists()) {
      throw new IllegalArgumentException("a crash witness needs Linux, with /proc mounted");
    }
    for (String directory : directories) {
      validate(directory);
    }
    List<Thread> threads = new ArrayList<>();
    try {
      for (String directory : directories) {
        threads.add(startThread(new DirectoryWitness(directory, log)));
      }
      for (int i = 0; ; i = (i + 1) % threads.size()) {
        threads.get(i).join(THREAD_CHECK_MILLIS);
        if (!threads.get(i).isAlive()) {
          throw new IllegalStateException(
              "the witness has stopped watching " + directories.get(i) + "; restart it");
        }
      }
    } finally {
      for (Thread thread : threads) {
        thread.interrupt();
      }
    }
  }

  private static void validate(String directory) {
    File file = new File(directory);
    if (directory.isEmpty() || (file.exists() && !file.isDirectory())) {
      throw new IllegalArgumentException(
          "'" + directory + "' is not a directory; name a member's state directory");
    }
    if (file.getPath().getBytes(StandardCharsets.UTF_8).length
        > WitnessSocket.MAX_DIRECTORY_BYTES) {
      throw new IllegalArgumentException(
          "'"
              + directory
              + "' is too long for a Unix socket; give the witness a path or symbolic link of at most "
              + WitnessSocket.MAX_DIRECTORY_BYTES
              + " bytes");
    }
  }

  static Thread startThread(Runnable task) {
    Thread thread = new Thread(task, "baton-witness");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Sleeps, and returns false if the thread was interrupted. */
  static boolean pause(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static final class TerminationDelay implements Runnable {
    @Override
    public void run() {
      var _ = pause(TERMINATION_DELAY_MILLIS);
    }
  }
}
