package io.baton.agent.internal.witness;

import io.baton.agent.internal.concurrent.QueuedOutput;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of a crash witness process.
 *
 * <p>A witness runs on a bare JVM, without Baton's dependencies, and uses only {@code java.base}.
 * It uses no lambdas, streams or formatting, which add to the resident memory of {@code baton
 * witness}, and to the start of a process's own witness.
 */
public final class WitnessMain {
  /** Ends an argument of every witness that a process has started for itself. */
  static final String NAME = "baton-witness";

  /** Selects the mode in which the {@link WitnessLauncher} starts the JVM. */
  static final String OWN = "--" + NAME;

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

  /**
   * Runs a witness. The arguments are state directories, or {@link #OWN}, the PID that the member
   * has started, and the {@code /proc/uptime} at which the member died, if it has.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args[0].equals(OWN)) {
      reportAtEndOfInput(args[1], args.length > 2 ? args[2] : null);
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
        Evidence.class,
        NoSurvivors.class,
        PendingReport.class,
        PendingReports.class,
        ProcessStat.class,
        Registration.class,
        ReportCall.class,
        ReportDelivery.class,
        RouteCheck.class,
        WatchedProcess.class);
  }

  /** Each line of the input has a slot and its report, which is empty after a withdrawal. */
  private static void reportAtEndOfInput(String pid, @Nullable String uptimeAtDeath)
      throws IOException, InterruptedException {
    Map<String, String> reports = new HashMap<>();
    boolean rehearse = uptimeAtDeath == null;
    StringBuilder line = new StringBuilder();
    // A line that the death has cut short is ignored.
    for (int c = System.in.read(); c >= 0; c = System.in.read()) {
      if (c != '\n') {
        line.append((char) c);
        continue;
      }
      String[] words = line.toString().split(" ", 0);
      line.setLength(0);
      if (words.length == 1) {
        reports.remove(words[0]);
      } else {
        reports.put(words[0], words[1]);
        if (rehearse) {
          startThread(new Rehearsal(PendingReport.decode(words[1]).member()));
          rehearse = false;
        }
      }
    }
    long elapsedNanos = uptimeAtDeath == null ? 0 : nanosSince(uptimeAtDeath);
    long deathNanos = System.nanoTime() - elapsedNanos;
    var _ = PendingReports.deliver(new ArrayList<>(reports.values()), deathNanos, pid);
  }

  /** Never returns too much. */
  private static long nanosSince(String uptime) throws IOException {
    double seconds = uptimeSeconds(WatchedProcess.read("/proc/uptime")) - uptimeSeconds(uptime);
    return (long) (Math.max(0, seconds - UPTIME_TICK_SECONDS) * 1e9);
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

  /** Reports a process and a secret that do not exist, so that the real report loads no code. */
  private record Rehearsal(Registration real) implements Runnable {
    @Override
    public void run() {
      WatchedProcess none =
          new WatchedProcess(real.process().bootId(), real.process().namespace(), "none", "");
      var member = new Registration(RouteCheck.SECRET, "", none, "", real.coordinators());
      var report = new PendingReport(member, "", 0, PendingReport.NO_SESSION);
      try {
        var _ = PendingReports.deliver(List.of(report.encode()));
      } catch (IOException | InterruptedException e) {
        // The real report is merely slower.
      }
    }
  }

  private static final class TerminationDelay implements Runnable {
    @Override
    public void run() {
      var _ = pause(TERMINATION_DELAY_MILLIS);
    }
  }
}
