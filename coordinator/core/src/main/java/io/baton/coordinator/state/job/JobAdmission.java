package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.job.JobSupervision.Admission;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.ReplayRule;

/**
 * Leaves a run to a fit member for a bounded time. The time counts from the first claim that was
 * deferred, across due times, so a slow member also wins a job that is due every second. The rule
 * applies from feature level 4 on.
 *
 * <p>Counting from the due time would let an unfit member win after an outage.
 */
final class JobAdmission {
  /** The readiness detail by which a member of {@code baton once} before 0.4.0 is recognized. */
  static final String COMMAND_MEMBER_DETAIL = "runs a command under a lock, and takes no lease";

  private static final long MAX_WAIT_MILLIS = 10_000;

  private JobAdmission() {}

  /** Returns whether the claim must wait: its member hangs, or a fit one may claim the run. */
  static boolean defers(
      ClusterState state, JobState job, JobCommand.RequestJob claim, Member member, long now) {
    if (member.reportsHang() && state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      return true;
    }
    Admission admission = job.supervision().admission();
    if (isFit(claim, member) || admission.trustedMember().equals(member.id())) {
      return false;
    }
    JobTiming schedule = claim.schedule();
    long lateness = schedule == null ? job.latenessMillis() : schedule.maxLatenessMillis();
    // An agent doubles the interval between its claims, so the one after the wait needs room too.
    long waitMillis = Math.min(MAX_WAIT_MILLIS, lateness / 3);
    long deferred = admission.deferredMillis();
    return (deferred == 0 || Math.abs(now - deferred) < waitMillis)
        && now < claimableSince(job, claim) + lateness - 2 * waitMillis
        && hasOtherReadyMember(state, member);
  }

  /** Returns the record after a deferred claim. */
  static JobState deferred(JobState job, long now) {
    Admission admission = job.supervision().admission();
    return admission.deferredMillis() != 0
        ? job
        : job.with(job.supervision().with(new Admission(now, admission.trustedMember())));
  }

  /**
   * Returns the record after a granted claim. An unfit member that has waited in vain need not wait
   * again, because the group's fit members may not run this job at all.
   */
  static JobState granted(JobState job, JobCommand.RequestJob claim, Member member) {
    Admission admission = job.supervision().admission();
    boolean trusted =
        !isFit(claim, member)
            && (admission.deferredMillis() != 0 || admission.trustedMember().equals(member.id()));
    return job.with(job.supervision().with(new Admission(0, trusted ? member.id() : "")));
  }

  /** Returns the record in which every unfit member waits again. */
  static JobState reset(JobState job) {
    return job.with(job.supervision().with(Admission.NONE));
  }

  private static boolean isFit(JobCommand.RequestJob claim, Member member) {
    return !claim.unfit()
        && (member.readiness() == MemberReadiness.READY || isCommandMember(member));
  }

  /** Returns whether the member belongs to {@code baton once}, which is never READY on purpose. */
  static boolean isCommandMember(Member member) {
    return member.isForOneCommand()
        || (member.reported() == null && member.readinessDetail().equals(COMMAND_MEMBER_DETAIL));
  }

  /** Returns the time from which the claim's lateness counts. */
  private static long claimableSince(JobState job, JobCommand.RequestJob claim) {
    if (claim.requested()) {
      return claim.dueMillis();
    }
    return claim.dueMillis() == job.last().dueMillis()
        ? job.last().endedMillis()
        : Math.max(claim.dueMillis(), job.scheduledMillis());
  }

  private static boolean hasOtherReadyMember(ClusterState state, Member member) {
    Group group = state.requireGroup(member.group());
    return group.nonSyncingMembers().stream()
        .anyMatch(other ->
            other.readiness() == MemberReadiness.READY
                && !other.id().equals(member.id())
                && !MemberRules.isDrained(state, group, other));
  }
}
