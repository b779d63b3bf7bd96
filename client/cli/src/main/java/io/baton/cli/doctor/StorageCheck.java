package io.baton.cli.doctor;

import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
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
    List<Finding> findings = new ArrayList<>();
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
    if (findings.isEmpty()) {
      facts
          .confirmedStatus()
          .filter(GetStatusResponse::getReadOnly)
          .ifPresent(
              status -> findings.add(diskFullFinding(status.getLeaderId(), "too little space")));
    }
    return new CheckReport("disks", String.join("; ", measured), findings);
  }

  private static long medianFsyncMicros(DiskExamination disk) {
    return MeasurementFormat.median(disk.getFsyncMicrosList());
  }

  private static Optional<Finding> checkLatency(String id, DiskExamination disk) {
    if (!disk.getFailure().isEmpty()) {
      return Optional.of(
          Finding.warning(
              "disk-failing",
              id,
              id + " could not write a file in its data directory: " + disk.getFailure(),
              "check the kernel log on that machine; if the disk is faulty: baton coordinator"
                  + " replace "
                  + id
                  + " NEW"));
    }
    if (disk.getFsyncMicrosCount() == 0) {
      return Optional.of(
          Finding.warning(
              "disk-stalled",
              id,
              "an fsync on " + id + " did not complete within 3 s",
              SLOW_DISK_ADVICE));
    }
    return medianFsyncMicros(disk) > SLOW_MICROS
        ? Optional.of(
            Finding.warning(
                "disk-slow",
                id,
                "an fsync on %s takes %s; it should take well under %s"
                    .formatted(
                        id,
                        MeasurementFormat.micros(medianFsyncMicros(disk)),
                        MeasurementFormat.micros(SLOW_MICROS)),
                SLOW_DISK_ADVICE))
        : Optional.empty();
  }

  private static Optional<Finding> checkFreeSpace(String id, DiskExamination disk) {
    long watermark = disk.getWatermarkBytes();
    if (!disk.hasFreeBytes() || disk.getFreeBytes() / 2 >= watermark) {
      return Optional.empty();
    }
    String free = MeasurementFormat.bytes(disk.getFreeBytes());
    return Optional.of(
        disk.getFreeBytes() < watermark
            ? diskFullFinding(id, free)
            : Finding.warning(
                "disk-low",
                id,
                "%s has %s free; below %s it rejects changes"
                    .formatted(id, free, MeasurementFormat.bytes(watermark)),
                freeSpaceAdvice(id)));
  }

  private static Finding diskFullFinding(String id, String free) {
    return Finding.warning(
        "disk-full",
        id,
        "%s has %s free, below advanced.disk-watermark: it rejects changes while it is the leader, and exits below advanced.disk-floor"
            .formatted(id, free),
        freeSpaceAdvice(id));
  }

  private static String freeSpaceAdvice(String id) {
    return "free up disk space on " + id + ", but do not delete anything in its data directory";
  }
}
