package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.DiskCondition;
import io.baton.proto.v1.GetStatusResponse;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The problems of the coordinators' disks. The leader applies the same limits to decide on a
 * handover.
 */
public final class DiskRules {

  /** Every renewal waits for an fsync. A spinning disk takes about a third of this. */
  private static final long SLOW_MICROS = 50_000;

  private static final Remedy FASTER_DISK =
      Remedy.advice(
          "put its data directory on a dedicated local SSD; every renewal and command waits for the disks of a majority");

  private DiskRules() {}

  public static boolean isSlow(long fsyncMicros) {
    return fsyncMicros > SLOW_MICROS;
  }

  public static boolean isFull(DiskCondition disk) {
    return disk.hasFreeBytes() && disk.getFreeBytes() < disk.getWatermarkBytes();
  }

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    GetStatusResponse status = facts.status();
    for (CoordinatorCondition condition : status.getConditionsList()) {
      String id = condition.getCoordinatorId();
      check(id, condition.getDisk(), id.equals(status.getLeaderId()), found);
    }
  }

  /** Reports the problems of one coordinator's disk, whoever has measured it. */
  public static void check(String id, DiskCondition disk, boolean leader, Consumer<Problem> found) {
    checkWrites(id, disk).map(problem -> problem.since(disk.getSinceMillis())).ifPresent(found);
    checkSpace(id, disk, leader).ifPresent(found);
  }

  private static Optional<Problem> checkWrites(String id, DiskCondition disk) {
    if (disk.getStalledMillis() > 0) {
      return Optional.of(
          Problem.of(
              ProblemCode.DISK_FAILING,
              id,
              "an fsync on %s did not complete within %d s"
                  .formatted(id, disk.getStalledMillis() / 1_000),
              FASTER_DISK));
    } else if (!disk.getFailure().isEmpty()) {
      return Optional.of(
          Problem.of(
              ProblemCode.DISK_FAILING,
              id,
              id + " could not write a file in its data directory: " + disk.getFailure(),
              Remedy.advice(
                  "free up space and inodes, and check the kernel log on that machine; if the disk is faulty: baton coordinator replace "
                      + id
                      + " NEW")));
    }
    return isSlow(disk.getFsyncMicros())
        ? Optional.of(
            Problem.of(
                ProblemCode.DISK_SLOW,
                id,
                "an fsync on %s takes %s; it should take well under %s"
                    .formatted(
                        id,
                        AmountText.micros(disk.getFsyncMicros()),
                        AmountText.micros(SLOW_MICROS)),
                FASTER_DISK))
        : Optional.empty();
  }

  private static Optional<Problem> checkSpace(String id, DiskCondition disk, boolean leader) {
    String free = id + " has " + AmountText.bytes(disk.getFreeBytes()) + " free";
    if (isFull(disk)) {
      String text =
          "%s%s, below advanced.disk-watermark: it rejects changes while it is the leader, and exits below %s"
              .formatted(
                  leader ? "read-only: " : "",
                  free,
                  disk.getFloorBytes() == 0
                      ? "advanced.disk-floor"
                      : AmountText.bytes(disk.getFloorBytes()));
      return Optional.of(
          Problem.of(ProblemCode.DISK_FULL, id, text, freeSpace(id)).since(disk.getSinceMillis()));
    }
    return disk.hasFreeBytes() && disk.getFreeBytes() / 2 < disk.getWatermarkBytes()
        ? Optional.of(
            Problem.of(
                ProblemCode.DISK_LOW,
                id,
                free
                    + "; below "
                    + AmountText.bytes(disk.getWatermarkBytes())
                    + " it rejects changes",
                freeSpace(id)))
        : Optional.empty();
  }

  private static Remedy freeSpace(String id) {
    return Remedy.advice(
        "free up disk space on " + id + ", but do not delete anything in its data directory");
  }
}
