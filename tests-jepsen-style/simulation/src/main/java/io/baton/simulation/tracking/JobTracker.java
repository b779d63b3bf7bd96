package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.DueTimesAreAccountedFor;
import io.baton.simulation.invariant.DueTimesAreNotFarAhead;
import io.baton.simulation.invariant.DueTimesStartOnce;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.node.SimJob;
import io.baton.simulation.tracking.JobLedger.Attempt;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Keeps a {@link JobLedger} for each job, and passes its changes to the invariants of jobs. */
public final class JobTracker {
  private final SimulatedCluster cluster;
  private final Map<Key, JobLedger> ledgers = new LinkedHashMap<>();
  private final Map<Long, JobLedger> byEpoch = new HashMap<>();
  private final DueTimesStartOnce starts = new DueTimesStartOnce();
  private final DueTimesAreAccountedFor accounting = new DueTimesAreAccountedFor();
  private final DueTimesAreNotFarAhead farAhead = new DueTimesAreNotFarAhead();

  private record Key(String group, String name) {}

  public JobTracker(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public List<Invariant> invariants() {
    return List.of(starts, accounting, farAhead);
  }

  /** Returns the current ledger of a job, which is empty if the job has no record. */
  public JobLedger ledger(String group, String name) {
    return ledgers.computeIfAbsent(
        new Key(group, name), key -> new JobLedger(group, SimJob.named(name)));
  }

  /** Handles a history event. Called once per event, before {@link #afterRound}. */
  public void onEvent(HistoryEvent event) {
    switch (event.type()) {
      case JOB_MISSED -> {
        cluster.recordCase(CoverageCase.JOB_MISSED);
        ledger(event.group(), detail(event, "job")).missed.add(dueMillis(event));
      }
      case JOB_FAILED -> onReported(event, CoverageCase.JOB_FAILED);
      case JOB_INTERRUPTED -> onReported(event, CoverageCase.JOB_INTERRUPTED);
      case JOB_DELETED -> {
        cluster.recordCase(CoverageCase.JOB_DELETED);
        ledgers.remove(new Key(event.group(), detail(event, "job")));
      }
      case GROUP_REMOVED -> ledgers.keySet().removeIf(key -> key.group().equals(event.group()));
      case LOCK_REVOKED -> cluster.recordCase(CoverageCase.LOCK_REVOKED);
      default -> {}
    }
  }

  /** Starts new ledgers, because run records are as old as the backup and runs may repeat. */
  public void onRestored(ClusterState restored) {
    ledgers.clear();
    for (JobState record : restored.jobs().all().toList()) {
      JobLedger ledger = ledger(record.group(), record.name());
      ledger.update(record);
      ledger.missed.add(record.missedDueMillis());
    }
  }

  private void onReported(HistoryEvent event, CoverageCase coverageCase) {
    cluster.recordCase(coverageCase);
    Attempt attempt = new Attempt(dueMillis(event), Integer.parseInt(detail(event, "attempt")));
    ledger(event.group(), detail(event, "job")).reported.add(attempt);
  }

  private static long dueMillis(HistoryEvent event) {
    return Long.parseLong(detail(event, "due_millis"));
  }

  private static String detail(HistoryEvent event, String key) {
    return Objects.requireNonNull(event.details().get(key), key);
  }

  /** Checks the records that a round has changed. Called once per round. */
  public void afterRound(long leaderMillis, ClusterState state) {
    state.jobs().all().forEach(record -> onRecord(record, leaderMillis));
  }

  private static boolean isAhead(JobState record, long leaderMillis) {
    return Math.max(record.last().dueMillis(), record.missedDueMillis()) > leaderMillis + 180_000;
  }

  private void onRecord(JobState record, long leaderMillis) {
    JobLedger ledger = ledger(record.group(), record.name());
    JobState before = ledger.record();
    if (!record.equals(before)) {
      cluster.trace("record", record::toString);
      cluster.recordCase(
          CoverageCase.JOB_WITHDRAWN, before.last().isRunning() && record.last().attempts() == 0);
      ledger.wasAhead |= isAhead(before, leaderMillis);
      ledger.update(record);
      byEpoch.put(record.last().epoch(), ledger);
      accounting.onRecordChanged(ledger, before);
      farAhead.onRecordChanged(ledger, before, leaderMillis);
    }
  }

  public void onTaskStarted(long epoch, long dueMillis, int attempt) {
    cluster.recordCase(attempt == 1 ? CoverageCase.JOB_STARTED : CoverageCase.JOB_RETRIED);
    JobLedger ledger = byEpoch.get(epoch);
    if (ledger == null) {
      starts.onUnrecordedStart(epoch);
    } else {
      ledger.started.put(epoch, new Attempt(dueMillis, attempt));
      starts.onStart(ledger, epoch, dueMillis);
    }
  }

  public void onTaskSucceeded(long epoch) {
    JobLedger ledger = byEpoch.get(epoch);
    if (ledger != null) {
      ledger.completed.add(ledger.started.get(epoch));
    }
  }

  /** Runs the final checks, long after all members have stopped their jobs. */
  public void checkAtEnd() {
    ledgers.values().forEach(accounting::checkAtEnd);
  }
}
