package io.baton.coordinator.codec;

import io.baton.coordinator.state.job.ClaimedDueTimes;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobControl;
import io.baton.coordinator.state.job.JobRuns;
import io.baton.coordinator.state.job.JobSchedulers;
import io.baton.coordinator.state.job.JobSupervision;
import io.baton.coordinator.state.job.ScheduleChanges;
import io.baton.disk.v1.JobSupervisionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes the part of a stored run record that feature level 4 adds. */
final class JobSupervisionCodec {
  private JobSupervisionCodec() {}

  static JobSupervisionImage.Builder encode(JobSupervision supervision) {
    JobControl control = supervision.control();
    JobSupervisionImage.Builder image =
        JobSupervisionImage.newBuilder()
            .setSuspended(control.suspended())
            .setPassedMillis(control.passedMillis())
            .setRequestedMillis(control.requestedMillis())
            .setRemediedDueMillis(control.remediedDueMillis())
            .setDeferredMillis(supervision.admission().deferredMillis())
            .setTrustedMember(supervision.admission().trustedMember())
            .setOverrunMillis(supervision.runs().overrunMillis())
            .setOverrun(supervision.runs().overrun())
            .setAhead(supervision.claimed().ahead());
    if (!control.requestedRun().equals(JobAttempt.NONE)) {
      image.setRequestedRun(encode(control.requestedRun()));
    }
    supervision.runs().recent().forEach(run -> image.addRecentRuns(encode(run)));
    for (ClaimedDueTimes.Range range : supervision.claimed().ranges()) {
      image.addClaimed(
          JobSupervisionImage.Range.newBuilder()
              .setFromMillis(range.fromMillis())
              .setToMillis(range.toMillis()));
    }
    image.setSharedHours(supervision.schedulers().sharedHours());
    supervision
        .schedulers()
        .processes()
        .forEach((member, hash) ->
            image.addSchedulersBuilder().setMember(member).setIncarnationHash(hash));
    ScheduleChanges changes = supervision.scheduleChanges();
    if (!changes.equals(ScheduleChanges.NONE)) {
      image.setScheduleChanges(
          JobSupervisionImage.ScheduleChanges.newBuilder()
              .setPrevious(changes.previous())
              .setSinceMillis(changes.sinceMillis())
              .setUntilMillis(changes.untilMillis())
              .setCount(changes.count())
              .setLateCount(changes.lateCount()));
    }
    return image;
  }

  private static JobSupervisionImage.Attempt.Builder encode(JobAttempt attempt) {
    return JobSupervisionImage.Attempt.newBuilder()
        .setDueMillis(attempt.dueMillis())
        .setOutcome(StoredJobCodec.OUTCOME.encode(attempt.status()))
        .setAttempts(attempt.attempts())
        .setMember(attempt.member())
        .setEpoch(attempt.epoch())
        .setStartedMillis(attempt.startedMillis())
        .setEndedMillis(attempt.endedMillis())
        .setDetail(attempt.detail());
  }

  private static JobSupervisionImage.Run.Builder encode(JobRuns.Run run) {
    return JobSupervisionImage.Run.newBuilder()
        .setDueMillis(run.dueMillis())
        .setRequested(run.requested())
        .setOutcome(StoredJobCodec.OUTCOME.encode(run.status()))
        .setNotStarted(run.notStarted())
        .setMember(run.member())
        .setStartedMillis(run.startedMillis())
        .setEndedMillis(run.endedMillis());
  }

  static JobSupervision decode(JobSupervisionImage image) throws CorruptDataException {
    List<JobRuns.Run> recent = new ArrayList<>();
    for (JobSupervisionImage.Run run : image.getRecentRunsList()) {
      recent.add(decode(run));
    }
    Map<String, Integer> schedulers = new TreeMap<>();
    image
        .getSchedulersList()
        .forEach(each -> schedulers.put(each.getMember(), each.getIncarnationHash()));
    JobSupervisionImage.ScheduleChanges changes = image.getScheduleChanges();
    return new JobSupervision(
        new JobControl(
            image.getSuspended(),
            image.getPassedMillis(),
            image.getRequestedMillis(),
            image.hasRequestedRun() ? decode(image.getRequestedRun()) : JobAttempt.NONE,
            image.getRemediedDueMillis()),
        new JobSupervision.Admission(image.getDeferredMillis(), image.getTrustedMember()),
        new JobRuns(recent, image.getOverrunMillis(), image.getOverrun()),
        new ClaimedDueTimes(
            image.getClaimedList().stream()
                .map(range -> new ClaimedDueTimes.Range(range.getFromMillis(), range.getToMillis()))
                .toList(),
            image.getAhead()),
        new ScheduleChanges(
            changes.getPrevious(),
            changes.getSinceMillis(),
            changes.getUntilMillis(),
            changes.getCount(),
            changes.getLateCount()),
        new JobSchedulers(schedulers, image.getSharedHours()));
  }

  private static JobAttempt decode(JobSupervisionImage.Attempt attempt)
      throws CorruptDataException {
    return new JobAttempt(
        attempt.getDueMillis(),
        StoredJobCodec.OUTCOME.decode(attempt.getOutcome()),
        attempt.getAttempts(),
        attempt.getMember(),
        attempt.getEpoch(),
        attempt.getStartedMillis(),
        attempt.getEndedMillis(),
        attempt.getDetail());
  }

  private static JobRuns.Run decode(JobSupervisionImage.Run run) throws CorruptDataException {
    return new JobRuns.Run(
        run.getDueMillis(),
        run.getRequested(),
        StoredJobCodec.OUTCOME.decode(run.getOutcome()),
        run.getNotStarted(),
        run.getMember(),
        run.getStartedMillis(),
        run.getEndedMillis());
  }
}
