package io.baton.jepsen.trials.witness;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CoordinatorPlacement;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.trials.CommandBaseline;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.TrialResult;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Injects random faults into members with crash witnesses. Half of the trials use a plaintext
 * cluster, and half one that requires mutual TLS. There is no warm-up, and most successors become
 * active for the first time.
 */
public final class WitnessTrial implements Experiment {
  /** Short, because a quarter of the trials wait for it. */
  private static final Duration TTL = Duration.ofSeconds(2);

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    long ttlMillis = options.ttl().orElse(TTL).toMillis();
    List<String> namespace = namespacePrefix();
    out.printf(
        "seed %d, TTL %d ms, sidecars in %s PID namespace%n",
        options.seed(), ttlMillis, namespace.isEmpty() ? "the members'" : "their own");
    Run run = new Run(ttlMillis, namespace, new Random(options.seed()), out);
    List<WitnessFault> faults = WitnessFault.draw(options.trials(), run.random());
    int half = faults.size() / 2;
    ClusterPlan plan = ClusterPlan.of(3).withPlacement(WitnessTrial::advertiseByName);
    int plain = run.on(plan, false, faults.subList(0, half));

    Path keys = TemporaryDirectories.create("baton-keys.");
    try {
      new OperatorShell(plan.home(), keys, Map.of())
          .run(
              "baton certs init; baton certs issue client; baton certs issue coordinator-any --host 127.0.0.1 --host localhost");
      System.setProperty(Credentials.PROPERTY, keys.resolve("client").toString());
      List<String> flags = OperatorShell.tlsFlags(keys.resolve("coordinator-any"), "require");
      return Experiment.worse(
          plain,
          run.on(
              plan.withFlags(flags.toArray(String[]::new)),
              true,
              faults.subList(half, faults.size())));
    } finally {
      System.clearProperty(Credentials.PROPERTY);
      TemporaryDirectories.delete(keys);
    }
  }

  /** A member's hosts file can then route its connections through its own links. */
  private static List<ProcessLocation> advertiseByName(List<String> ids) {
    return CoordinatorPlacement.LOOPBACK.locations(ids).stream()
        .map(
            at ->
                new ProcessLocation(
                    at.bindHost(),
                    "localhost",
                    at.harnessHost(),
                    at.apiPort(),
                    at.httpPort(),
                    at.raftPort(),
                    at.prefix(),
                    at.environment(),
                    at.jvmOptions()))
        .toList();
  }

  /**
   * Returns the command prefix for a new PID namespace, or an empty list if this user cannot create
   * one.
   */
  private static List<String> namespacePrefix() throws InterruptedException {
    for (String user : List.of("", " --user --map-root-user")) {
      String prefix = "unshare --pid --mount-proc --kill-child" + user;
      if (ChildProcess.start("unshare", new ProcessBuilder("sh", "-c", prefix + " true"))
              .process()
              .waitFor()
          == 0) {
        return List.of(prefix.split(" ", -1));
      }
    }
    return List.of();
  }

  private record Run(long ttlMillis, List<String> namespace, Random random, PrintStream out) {
    int on(ClusterPlan plan, boolean tls, List<WitnessFault> faults) throws InterruptedException {
      out.println(tls ? "with mutual TLS" : "without TLS");
      try (LocalCluster cluster = LocalCluster.started(plan);
          AdminClient admin = new AdminClient(cluster.endpoints())) {
        int status;
        try {
          status = inject(cluster, admin, faults);
          if (!tls) {
            SupervisorCase.run(cluster, admin);
            out.println("a killed supervisor was reported only after its command had ended");
          }
        } catch (IOException | IllegalStateException failure) {
          out.println("VIOLATION: " + failure.getMessage());
          status = FAILED;
        }
        if (status == FAILED) {
          cluster.keepFiles();
          out.println("logs are in " + cluster.directory());
        }
        return status;
      }
    }

    private int inject(LocalCluster cluster, AdminClient admin, List<WitnessFault> faults)
        throws IOException, InterruptedException {
      // An expiry takes at least four fifths of the TTL.
      TrialEvaluation quick = new TrialEvaluation(new TimeBounds(0, ttlMillis / 4.0, 1));
      TrialEvaluation others =
          new TrialEvaluation(TimeBounds.maximum(TimeBounds.MAX_FAILOVER_TTLS * ttlMillis));
      CommandBaseline baseline = new CommandBaseline(cluster);
      admin.create(WitnessedMain.GROUP, ttlMillis);
      try (SchedulingDelayProbe delays = SchedulingDelayProbe.start();
          WitnessedHost first = new WitnessedHost(cluster, 1, namespace, true);
          WitnessedHost second = new WitnessedHost(cluster, 2, namespace, false)) {
        WitnessedPair pair = new WitnessedPair(cluster, admin, ttlMillis, first, second);
        for (WitnessFault fault : faults) {
          TrialEvaluation evaluation = fault.isQuick() ? quick : others;
          pair.recover(random.nextBoolean());
          evaluation.addBaseline(baseline.sample());
          TimeUnit.MILLISECONDS.sleep(
              random.nextLong(ttlMillis / 5)); // anywhere between two keepalives
          delays.reset();
          TrialResult result = pair.run(fault);
          out.println(evaluation.add(result, delays.maxDelayMillis()));
          if (evaluation.hasViolations()) {
            break;
          }
        }
      }
      out.println("witnessed crashes: " + String.join("; ", quick.summary()));
      out.println("other faults: " + String.join("; ", others.summary()));
      return Experiment.worse(quick.exitStatus(), others.exitStatus());
    }
  }
}
