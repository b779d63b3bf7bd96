package io.baton.jepsen.operations.conditions;

import static io.baton.jepsen.operations.conditions.Condition.condition;
import static io.baton.jepsen.operations.conditions.Level.DOWN;
import static io.baton.jepsen.operations.conditions.Level.WARNING;

import io.baton.agent.ReportableException;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The conditions of jobs and of replicated data. */
final class WorkConditions {
  private static final Job INVOICES = Job.named("invoices").maxLateness(Duration.ofSeconds(5));

  private WorkConditions() {}

  static List<Condition> all() {
    AtomicBoolean offline = new AtomicBoolean(true);
    JobTask print =
        run -> {
          if (offline.get()) {
            throw new ReportableException("the printer is offline");
          }
        };
    return List.of(
        condition("a failed job")
            .given(scene -> scene.service("billing", 2))
            .when(scene -> schedule(scene, "billing-1", Duration.ofSeconds(2), print))
            .shows(WARNING, "job-failed", "billing", "failed job: invoices")
            .advises("the printer is offline", scene -> offline.set(false))
            .prints("baton jobs run billing invoices"),
        condition("a missed job")
            .given(scene -> scene.service("tax", 3))
            .when(scene -> {
              schedule(scene, "tax-3", Duration.ofSeconds(10), run -> {});
              scene.waitUntil(
                  "the job is registered", () -> !scene.operator().jobs().list("tax").isEmpty());
              scene.stop("tax-3");
            })
            .shows(WARNING, "job-missed", "tax", "overdue job: invoices")
            .advises(
                "start a member that has the job",
                scene -> {
                  scene.start("tax-3");
                  schedule(scene, "tax-3", Duration.ofHours(1), run -> {});
                })
            .prints("baton jobs run tax invoices"),
        condition("a replica that does not follow")
            .given(scene -> scene.service("stock", 3, "replication: asynchronous"))
            .when(scene -> scene.member("stock-3").reachesPrimary = false)
            .shows(WARNING, "not-following", "stock-3 does not replicate from stock-1")
            .advises("fix the cause", scene -> scene.member("stock-3").reachesPrimary = true),
        condition("a log that is retained for an absent replica")
            .given(scene -> scene.service("audit", 3, "replication: asynchronous"))
            .when(scene -> scene.stop("audit-3"))
            .shows(WARNING, "log-retained", "audit-3 is absent")
            .prints("baton forget audit audit-3"),
        condition("blocked writes")
            .given(scene -> scene.service("bank", 2, "replication: synchronous", "min-in-sync: 2"))
            .when(scene -> scene.stop("bank-2"))
            .shows(DOWN, "writes-blocked", "bank", "writes are blocked: min-in-sync is 2")
            .advises("bring a standby back", scene -> scene.start("bank-2")));
  }

  /** Schedules a job that is due after the delay, and then not for a day. */
  private static void schedule(Scene scene, String member, Duration delay, JobTask task) {
    Instant first = Instant.now().plus(delay).truncatedTo(ChronoUnit.MILLIS);
    Schedule daily =
        Schedule.of(
            "daily",
            after -> Optional.of(after.isBefore(first) ? first : after.plus(Duration.ofDays(1))));
    var _ = scene.member(member).group().jobs().schedule(INVOICES, daily, task);
  }
}
