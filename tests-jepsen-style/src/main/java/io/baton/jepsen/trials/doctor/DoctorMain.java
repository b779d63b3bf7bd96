package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.jepsen.trials.TrialLog;
import java.nio.file.Path;

/** {@code scripts/doctor-faults}: real clusters get one fault after another, for the doctor. */
public final class DoctorMain {
  private static final int SKIPPED = 77;

  private DoctorMain() {}

  /** Takes the distribution of an earlier release. Exits 0 if every fault was found, else 1. */
  public static void main(String[] args) throws InterruptedException {
    TrialLog transcript = new TrialLog(System.out);
    DoctorRunner doctor = new DoctorRunner(transcript);
    try (FaultyCluster cluster = new FaultyCluster()) {
      doctor.during(
          cluster.cluster(),
          () -> new MachineFaults(cluster, doctor, transcript).run(Path.of(args[0])));
    } catch (ShimUnavailableException none) {
      transcript.say("skipped: %s", String.valueOf(none.getMessage()));
      System.exit(SKIPPED);
    }
    CertificateFaults.run(doctor);
    transcript.say("%d of %d faults were found, and nothing else", doctor.found(), doctor.faults());
    System.exit(transcript.conclude("doctor"));
  }
}
