package io.baton.health.problem;

import io.baton.health.TimeText;
import io.baton.proto.v1.BackupCondition;
import io.baton.proto.v1.CoordinatorCondition;
import java.time.Duration;
import java.util.function.Consumer;

/** The problems of the coordinators' scheduled backups. */
final class BackupRules {

  /** A coordinator checks its schedule once a minute, and a large backup takes a while. */
  private static final long SLACK_MILLIS = Duration.ofMinutes(3).toMillis();

  private BackupRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (CoordinatorCondition condition : facts.status().getConditionsList()) {
      String id = condition.getCoordinatorId();
      BackupCondition backup = condition.getBackup();
      long overdueAt =
          Math.max(backup.getStartedMillis(), backup.getLastSuccessMillis())
              + 2 * backup.getIntervalMillis()
              + SLACK_MILLIS;
      if (!backup.getFailure().isEmpty()) {
        String text =
            "%s cannot write its backups to %s: %s%s"
                .formatted(id, backup.getDirectory(), backup.getFailure(), lastBackup(condition));
        found.accept(
            Problem.of(ProblemCode.BACKUP_FAILED, id, text, repair(id, backup))
                .since(backup.getFailingSinceMillis()));
      } else if (condition.hasBackup() && condition.getAtMillis() > overdueAt) {
        found.accept(
            Problem.of(
                    ProblemCode.BACKUP_OVERDUE,
                    id,
                    "the backup of %s to %s has neither completed nor failed%s"
                        .formatted(id, backup.getDirectory(), lastBackup(condition)),
                    Remedy.advice("check that the file system of backup.dir responds on " + id))
                .since(overdueAt));
      }
    }
    if (Quorum.of(facts).voters() == 1) {
      facts.currentReports().stream()
          .filter(report -> report.getCoordinatorId().equals(facts.status().getLeaderId()))
          .filter(report -> !report.getSetup().getDevelopment())
          .filter(report -> !report.hasBackup() || report.getBackup().getInDataDirectory())
          .forEach(report -> found.accept(noBackup(report.getCoordinatorId())));
    }
  }

  private static Problem noBackup(String id) {
    return Problem.of(
        ProblemCode.NO_BACKUP,
        id,
        id + " is the only coordinator, and writes no backups outside its data directory",
        Remedy.advice("set backup.dir to a directory on another disk, and restart " + id));
  }

  private static String lastBackup(CoordinatorCondition condition) {
    long last = condition.getBackup().getLastSuccessMillis();
    return last == 0
        ? ""
        : "; the last good one is " + TimeText.span(condition.getAtMillis() - last) + " old";
  }

  private static Remedy repair(String id, BackupCondition backup) {
    if (!backup.getUnwritable()) {
      return Remedy.advice(
          "repair backup.dir on "
              + id
              + ", or free up space there; the coordinator retries by itself");
    }
    String directory =
        backup.getDirectory().matches("/[\\w./@-]+") ? backup.getDirectory() : "DIRECTORY";
    return new Remedy(
        "set backup.dir to a directory that the coordinator may write to, or run as root on " + id,
        "install -d -m 700 -o %s %s"
            .formatted(Remedy.argument(backup.getUser(), "USER"), directory));
  }
}
