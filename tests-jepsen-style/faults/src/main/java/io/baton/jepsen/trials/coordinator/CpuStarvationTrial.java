package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CpuShare;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tests elections while each coordinator is limited to a fifth of a core, and with TLS to a
 * twentieth. A trial starts all coordinators, waits for a leader, and kills it. The other
 * coordinators are killed before the next trial.
 *
 * <p>A leader that then stays for ten seconds must be elected after two coordinators are reachable,
 * since no election is possible before that, and again after the leader is killed. The baseline for
 * both times is the startup time of the coordinators under the same limit.
 */
public final class CpuStarvationTrial {
  private static final int PLAINTEXT_PERCENT = 20;
  private static final int TLS_PERCENT = 5;

  /** A TLS trial takes minutes, so one is run for this many plaintext trials. */
  private static final int TRIALS_PER_TLS_TRIAL = 10;

  private static final int COORDINATORS = 3;

  /** The bound for an election, as a multiple of the time until two coordinators are reachable. */
  private static final int MAX_STARTUPS = 3;

  private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(6);
  private static final int EXIT_SKIPPED = 77;

  /**
   * Matches the lines that a coordinator logs when the first entry of its own term is committed,
   * and when it loses the leadership.
   */
  private static final Pattern LEADERSHIP_LINE = Pattern.compile("leads( no more|): term=([0-9]+)");

  private final TrialLog log;
  private final List<CpuShare> shares;
  private final LocalCluster cluster;

  private CpuStarvationTrial(TrialLog log, List<CpuShare> shares, LocalCluster cluster) {
    this.log = log;
    this.shares = shares;
    this.cluster = cluster;
  }

  /** The leader of a term, and the time at which it was observed. */
  private record Leadership(int index, long term, long sinceNanos) {}

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      int tlsTrials = 1 + (options.trials() - 1) / TRIALS_PER_TLS_TRIAL;
      if (!runLimited(options.trials(), false, log) || !runLimited(tlsTrials, true, log)) {
        out.println("skipped: \"starved\" needs root and the cgroup CPU controller");
        return EXIT_SKIPPED;
      }
      return log.finish("starved");
    };
  }

  /** Runs the trials of one variant. Returns false if the CPU time cannot be limited. */
  private static boolean runLimited(int trials, boolean tls, TrialLog log)
      throws InterruptedException {
    List<CpuShare> shares = new ArrayList<>();
    try {
      for (int i = 0; i < COORDINATORS; i++) {
        Optional<CpuShare> share = CpuShare.of(tls ? TLS_PERCENT : PLAINTEXT_PERCENT);
        if (share.isEmpty()) {
          return false;
        }
        shares.add(share.get());
      }
      runTrials(trials, tls, log, shares);
      return true;
    } finally {
      shares.forEach(CpuShare::close);
    }
  }

  private static void runTrials(int trials, boolean tls, TrialLog log, List<CpuShare> shares)
      throws InterruptedException {
    try (LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(COORDINATORS))) {
      if (tls) {
        requireTls(cluster);
      }
      CpuStarvationTrial starved = new CpuStarvationTrial(log, shares, cluster);
      try {
        for (int i = 1; i <= trials; i++) {
          starved.run((tls ? "TLS" : "plaintext") + " trial " + i);
        }
      } catch (IllegalStateException timeout) {
        log.recordViolation("%s", String.valueOf(timeout.getMessage()));
      }
      if (log.violationCount() > 0) {
        cluster.keepFiles();
        log.print("logs are in %s", cluster.directory());
      }
    }
  }

  private static void requireTls(LocalCluster cluster) throws InterruptedException {
    OperatorShell shell = OperatorShell.of(cluster);
    shell.run("baton certs init");
    for (int i = 0; i < COORDINATORS; i++) {
      String name = "coordinator-" + cluster.id(i);
      shell.run("baton certs issue " + name + " --host 127.0.0.1");
      cluster.configure(i, OperatorShell.tlsFlags(cluster.directory().resolve(name), "require"));
    }
  }

  private void run(String trial) throws InterruptedException {
    for (int i = 0; i < COORDINATORS; i++) {
      if (cluster.isRunning(i)) {
        cluster.kill9(i);
      }
    }
    long before = currentLeadership().term();
    long started = System.nanoTime();
    for (int i = 0; i < COORDINATORS; i++) {
      cluster.start(i);
      shares.get(i).addProcess(cluster.pid(i));
    }
    Await.until("two coordinators to be reachable", START_TIMEOUT, () -> reachable() >= 2);
    long reached = System.nanoTime();
    Leadership first = awaitStableLeader(before);
    double elected = seconds(reached, first.sinceNanos());

    long killed = System.nanoTime();
    cluster.kill9(first.index());
    Leadership second = awaitStableLeader(first.term());
    double replaced = seconds(killed, second.sinceNanos());

    log.print(
        "%s: leader elected %.1f s after two coordinators were reachable (%.1f s after the"
            + " start, %d terms later), next leader %.1f s after the kill (%d terms later)",
        trial,
        elected,
        seconds(started, first.sinceNanos()),
        first.term() - before,
        replaced,
        second.term() - first.term());
    double maxSeconds = MAX_STARTUPS * seconds(started, reached);
    if (Math.max(elected, replaced) > maxSeconds) {
      log.recordViolation(
          "%s: no leader for more than %.1f s, which is %d times the startup time",
          trial, maxSeconds, MAX_STARTUPS);
    }
  }

  private static double seconds(long fromNanos, long toNanos) {
    return (toNanos - fromNanos) / 1e9;
  }

  private int reachable() {
    int reachable = 0;
    for (int i = 0; i < COORDINATORS; i++) {
      reachable += accepts(cluster.raftAddress(i)) ? 1 : 0;
    }
    return reachable;
  }

  private static boolean accepts(String address) {
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.substring(0, colon), port), 100);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private Leadership awaitStableLeader(long before) throws InterruptedException {
    Leadership[] last = {currentLeadership()};
    return Await.value(
        "a stable leader",
        TIMEOUT,
        () -> {
          Leadership now = currentLeadership();
          if (now.term() != last[0].term()) {
            last[0] = now;
          }
          boolean stable = now.sinceNanos() - last[0].sinceNanos() >= STABLE_NANOS;
          return stable && now.term() > before ? Optional.of(last[0]) : Optional.empty();
        });
  }

  /**
   * Returns the leader of the newest term that has not logged the loss of its leadership. A killed
   * leader never logs that. This method reads the logs, because requests would use up the
   * coordinators' CPU share.
   */
  private Leadership currentLeadership() {
    Leadership newest = new Leadership(-1, 0, System.nanoTime());
    for (int i = 0; i < COORDINATORS; i++) {
      long term = 0;
      Matcher matcher = LEADERSHIP_LINE.matcher(readLog(i));
      while (matcher.find()) {
        term = matcher.group(1).isEmpty() ? Long.parseLong(matcher.group(2)) : 0;
      }
      if (term > newest.term()) {
        newest = new Leadership(i, term, newest.sinceNanos());
      }
    }
    return newest;
  }

  private String readLog(int index) {
    try {
      return Files.exists(cluster.log(index)) ? Files.readString(cluster.log(index)) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
