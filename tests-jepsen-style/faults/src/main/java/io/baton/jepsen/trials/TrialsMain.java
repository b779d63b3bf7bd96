package io.baton.jepsen.trials;

import static java.util.Map.entry;

import io.baton.jepsen.cluster.BusyLoops;
import io.baton.jepsen.trials.coordinator.CpuStarvationTrial;
import io.baton.jepsen.trials.coordinator.DeposedLeaderTrial;
import io.baton.jepsen.trials.coordinator.DiskFullTrial;
import io.baton.jepsen.trials.coordinator.DiskLossTrial;
import io.baton.jepsen.trials.coordinator.LeaderLossTrial;
import io.baton.jepsen.trials.coordinator.ReplacementTrial;
import io.baton.jepsen.trials.coordinator.RestartTrial;
import io.baton.jepsen.trials.coordinator.RestoreTrial;
import io.baton.jepsen.trials.coordinator.SecurityRolloutTrial;
import io.baton.jepsen.trials.member.AllActiveTrial;
import io.baton.jepsen.trials.member.AllModesTrial;
import io.baton.jepsen.trials.member.CrashTrial;
import io.baton.jepsen.trials.member.DoubleFailureTrial;
import io.baton.jepsen.trials.member.DrainTrial;
import io.baton.jepsen.trials.member.FreezeTrial;
import io.baton.jepsen.trials.member.ManualFailoverTrial;
import io.baton.jepsen.trials.member.ManyAgentsTrial;
import io.baton.jepsen.trials.member.ManyJobsTrial;
import io.baton.jepsen.trials.member.ManyLocksTrial;
import io.baton.jepsen.trials.member.NActiveTrial;
import io.baton.jepsen.trials.member.PeerAgreementTrial;
import io.baton.jepsen.trials.member.ShardsDrainTrial;
import io.baton.jepsen.trials.member.ShardsTrial;
import io.baton.jepsen.trials.member.SwitchoverTrial;
import io.baton.jepsen.trials.member.UnhealthyTrial;
import io.baton.jepsen.trials.witness.WitnessTrial;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The entry point of {@code scripts/trials EXPERIMENT [-n N] [--ttl DURATION] [--busy-loops N]}.
 */
public final class TrialsMain {
  private static final int EXIT_USAGE = 2;

  private static final Map<String, Supplier<Experiment>> EXPERIMENTS =
      new TreeMap<>(
          Map.ofEntries(
              entry("crash", CrashTrial::experiment),
              entry("witness", WitnessTrial::new),
              entry("switchover", SwitchoverTrial::experiment),
              entry("leader", LeaderLossTrial::experiment),
              entry("both", DoubleFailureTrial::experiment),
              entry("freeze", FreezeTrial::experiment),
              entry("deposed", DeposedLeaderTrial::experiment),
              entry("deposed-selfcheck", DeposedLeaderTrial::selfCheck),
              entry("many", ManyAgentsTrial::experiment),
              entry("locks", ManyLocksTrial::experiment),
              entry("jobs", ManyJobsTrial::experiment),
              entry("wipe", DiskLossTrial::experiment),
              entry("full", DiskFullTrial::experiment),
              entry("restart", RestartTrial::experiment),
              entry("starved", CpuStarvationTrial::experiment),
              entry("shards", ShardsTrial::experiment),
              entry("modes", AllModesTrial::experiment),
              entry("n-active", NActiveTrial::experiment),
              entry("all-active", AllActiveTrial::experiment),
              entry("shards-drain", ShardsDrainTrial::experiment),
              entry("drain", DrainTrial::experiment),
              entry("unhealthy", UnhealthyTrial::experiment),
              entry("manual", ManualFailoverTrial::experiment),
              entry("peers", PeerAgreementTrial::experiment),
              entry("secured", SecurityRolloutTrial::new),
              entry("restored", RestoreTrial::experiment),
              entry("replaced", ReplacementTrial::new)));

  private TrialsMain() {}

  /**
   * Runs one experiment. Exits with 0 if it passed, 1 if a guarantee was violated or a time bound
   * exceeded, 75 if the machine was too busy to check the bounds, and 2 on a usage error.
   */
  public static void main(String[] args) throws InterruptedException {
    Supplier<Experiment> experiment = args.length == 0 ? null : EXPERIMENTS.get(args[0]);
    if (experiment == null) {
      System.err.println(
          "usage: trials "
              + String.join("|", EXPERIMENTS.keySet())
              + " [-n N] [--ttl DURATION] [--busy-loops N]");
      System.exit(EXIT_USAGE);
      return;
    }
    TrialOptions options;
    try {
      options = TrialOptions.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println("trials: " + e.getMessage());
      System.exit(EXIT_USAGE);
      return;
    }
    BusyLoops loops = BusyLoops.perCore(options.busyLoops());
    int exitCode;
    try (loops) {
      exitCode = experiment.get().run(options, System.out);
    }
    System.exit(exitCode);
  }
}
