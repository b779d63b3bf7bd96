package io.baton.jepsen.jobs;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.database.DatabaseServer;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.jepsen.trials.TrialLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Entry point of {@code scripts/job-faults}, which provides the namespaces and checks the options.
 */
public final class JobFaultsMain {
  private static final int MACHINES = 3;

  private JobFaultsMain() {}

  /** Runs the trial. Arguments: {@code DUE_TIMES MINUTES SOURCES LIBRARIES OUTPUT}. */
  public static void main(String[] args) throws Exception {
    int minutes = Integer.parseInt(args[1]);
    List<TrialJob> jobs = TrialJob.plan(Integer.parseInt(args[0]), minutes);
    JobPrograms programs = new JobPrograms(Path.of(args[2]), Path.of(args[3]), Path.of(args[4]));
    programs.compile(jobs);

    TrialLog log = new TrialLog(System.out);
    log.print("the logs are in %s", programs.output());
    TestNetwork network = new NamespaceNetwork();
    List<ProcessLocation> locations = createMachines(network, programs.output());
    // A dozen JVMs start at once, which must not keep the coordinators from electing a leader.
    ClusterPlan plan =
        ClusterPlan.of(MACHINES)
            .withFlags("--timing.election-timeout=800ms..1600ms")
            .withPlacement(ids -> locations);
    try (DatabaseServer server = DatabaseServer.startPostgresql(network.harnessHost());
        RunDatabase database = new RunDatabase(server);
        LocalCluster cluster = LocalCluster.started(plan, programs.output().resolve("cluster"));
        AdminClient admin = new AdminClient(cluster.endpoints())) {
      cluster.keepFiles();
      List<JobMachine> machines =
          locations.stream()
              .map(
                  location -> new JobMachine(location, programs, cluster.endpoints(), server.url()))
              .toList();
      try {
        new JobFaultsRun(new JobNemesis(cluster, network, machines, database), admin, log)
            .run(jobs, Duration.ofMinutes(minutes));
      } finally {
        machines.forEach(JobMachine::kill);
      }
    }
    System.exit(log.finish("job-faults"));
  }

  /** Gives each machine a network namespace and a wall clock, which all of its processes share. */
  private static List<ProcessLocation> createMachines(TestNetwork network, Path directory)
      throws ShimUnavailableException {
    Shim shim = Shim.build(directory);
    List<ProcessLocation> locations = new ArrayList<>();
    for (int i = 0; i < MACHINES; i++) {
      String name = "n" + (i + 1);
      ShimControl clock = shim.control(directory.resolve(name + ".clock"), null);
      clock.wallOffset(JobFaultsRun.CLOCK_OFFSET.multipliedBy(1L - i));
      locations.add(network.coordinator(name).withEnvironment(clock.environment()));
    }
    return locations;
  }
}
