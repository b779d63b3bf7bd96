package io.baton.cli.doctor;

import io.baton.health.AmountText;
import io.baton.health.problem.Area;
import io.baton.health.problem.DiskRules;
import io.baton.health.problem.Problem;
import io.baton.proto.v1.DiskCondition;
import io.baton.proto.v1.DiskExamination;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;

/** Checks the fsync latency and the free space of the coordinators' disks. */
final class StorageCheck {
  /** The time for which a coordinator waits for its test writes. */
  private static final long TIMEOUT_MILLIS = 3_000;

  private StorageCheck() {}

  static CheckReport of(ClusterFacts facts) {
    List<Problem> findings = new ArrayList<>();
    List<String> measured = new ArrayList<>();
    String leader = facts.confirmedStatus().map(GetStatusResponse::getLeaderId).orElse("");
    for (ExamineResponse response : facts.examineResponses()) {
      String id = response.getCoordinatorId();
      DiskExamination disk = response.getDisk();
      DiskRules.check(id, condition(disk), id.equals(leader), findings::add);
      if (disk.getFsyncMicrosCount() > 0) {
        measured.add(
            "%s fsync %s, %s free"
                .formatted(
                    id,
                    AmountText.micros(medianFsyncMicros(disk)),
                    AmountText.bytes(disk.getFreeBytes())));
      }
    }
    return new CheckReport(Area.DISKS, String.join("; ", measured), findings);
  }

  private static long medianFsyncMicros(DiskExamination disk) {
    return MeasurementFormat.median(disk.getFsyncMicrosList());
  }

  private static DiskCondition condition(DiskExamination disk) {
    DiskCondition.Builder condition =
        DiskCondition.newBuilder()
            .setWatermarkBytes(disk.getWatermarkBytes())
            .setFailure(disk.getFailure());
    if (disk.hasFreeBytes()) {
      condition.setFreeBytes(disk.getFreeBytes());
    }
    if (disk.getFsyncMicrosCount() > 0) {
      condition.setFsyncMicros(medianFsyncMicros(disk));
    } else if (disk.getFailure().isEmpty()) {
      condition.setStalledMillis(TIMEOUT_MILLIS);
    }
    return condition.build();
  }
}
