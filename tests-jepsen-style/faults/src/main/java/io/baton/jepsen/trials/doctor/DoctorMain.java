package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.jepsen.trials.TrialLog;
import java.nio.file.Path;

/**
 * The entry point of {@code scripts/doctor-faults}. Injects one fault after another into real
 * clusters, and checks that {@code baton doctor} diagnoses each.
 */
public final class DoctorMain {
  private static final int EXIT_SKIPPED = 77;

  private DoctorMain() {}

  /**
   * Runs all faults. The only argument is the distribution of an earlier release. Exits with 0 if
   * every fault was diagnosed, and with 1 if not.
   */
  public static void main(String[] args) throws InterruptedException {
    TrialLog log = new TrialLog(System.out);
    DoctorRunner doctor = new DoctorRunner(log);
    try (FaultyCluster cluster = new FaultyCluster()) {
      doctor.runSeries(
          cluster.cluster(), () -> new MachineFaults(cluster, doctor, log).run(Path.of(args[0])));
    } catch (ShimUnavailableException unavailable) {
      log.print("skipped: %s", String.valueOf(unavailable.getMessage()));
      System.exit(EXIT_SKIPPED);
    }
    CertificateFaults.run(doctor);
    log.print(
        "%d of %d faults were diagnosed with exactly the expected findings",
        doctor.diagnosed(), doctor.faults());
    System.exit(log.finish("doctor"));
  }
}
