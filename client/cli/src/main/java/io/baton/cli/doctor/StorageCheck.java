package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.ExamineResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the fsync latency and the free space of the coordinators' disks. */
final class StorageCheck {
  /**
   * The fsync latency that causes a warning, since every renewal waits for an fsync. A spinning
   * disk takes about a third of this.
   */
  private static final long SLOW_MICROS = 50_000;

  private static final String SLOW_DISK_ADVICE =
      "put its data directory on a dedicated local SSD; every renewal and command waits for the"
          + " disks of a majority";

  private StorageCheck() {}

  static CheckReport of(ClusterFacts facts) {
    List<Problem> findings = new ArrayList<>();
    List<String> measured = new ArrayList<>();
    for (ExamineResponse response : facts.examineResponses()) {
      String id = response.getCoordinatorId();
      DiskExamination disk = response.getDisk();
      checkLatency(id, disk).ifPresent(findings::add);
      checkFreeSpace(id, disk).ifPresent(findings::add);
      if (disk.getFsyncMicrosCount() > 0) {
        measured.add(
            "%s fsync %s, %s free"
                .formatted(
                    id,
                    MeasurementFormat.micros(medianFsyncMicros(disk)),
                    MeasurementFormat.bytes(disk.getFreeBytes())));
      }
    }
    return new CheckReport(Area.DISKS, String.join("; ", measured), findings);
  }

  private static long medianFsyncMicros(DiskExamination disk) {
    return MeasurementFormat.median(disk.getFsyncMicrosList());
  }

  private static Optional<Problem> checkLatency(String id, DiskExamination disk) {
    if (!disk.getFailure().isEmpty()) {
      return Optional.of(
          Problem.of(
              ProblemCode.DISK_FAILING,
              id,
              id + " could not write a file in its data directory: " + disk.getFailure(),
              Remedy.advice(
                  "check the kernel log on that machine; if the disk is faulty: baton coordinator"
                      + " replace "
                      + id
                      + " NEW")));
    }
    if (disk.getFsyncMicrosCount() == 0) {
      return Optional.of(
          Problem.of(
              ProblemCode.DISK_STALLED,
              id,
              "an fsync on " + id + " did not complete within 3 s",
              Remedy.advice(SLOW_DISK_ADVICE)));
    }
    return medianFsyncMicros(disk) > SLOW_MICROS
        ? Optional.of(
            Problem.of(
                ProblemCode.DISK_SLOW,
                id,
                "an fsync on %s takes %s; it should take well under %s"
                    .formatted(
                        id,
                        MeasurementFormat.micros(medianFsyncMicros(disk)),
                        MeasurementFormat.micros(SLOW_MICROS)),
                Remedy.advice(SLOW_DISK_ADVICE)))
        : Optional.empty();
  }

  private static Optional<Problem> checkFreeSpace(String id, DiskExamination disk) {
    long watermark = disk.getWatermarkBytes();
    if (!disk.hasFreeBytes() || disk.getFreeBytes() / 2 >= watermark) {
      return Optional.empty();
    }
    String free = MeasurementFormat.bytes(disk.getFreeBytes());
    return Optional.of(
        disk.getFreeBytes() < watermark
            ? diskFullFinding(id, free)
            : Problem.of(
                ProblemCode.DISK_LOW,
                id,
                "%s has %s free; below %s it rejects changes"
                    .formatted(id, free, MeasurementFormat.bytes(watermark)),
                Remedy.advice(freeSpaceAdvice(id))));
  }

  private static Problem diskFullFinding(String id, String free) {
    return Problem.of(
        ProblemCode.DISK_FULL,
        id,
        "%s has %s free, below advanced.disk-watermark: it rejects changes while it is the leader, and exits below advanced.disk-floor"
            .formatted(id, free),
        Remedy.advice(freeSpaceAdvice(id)));
  }

  private static String freeSpaceAdvice(String id) {
    return "free up disk space on " + id + ", but do not delete anything in its data directory";
  }
}
