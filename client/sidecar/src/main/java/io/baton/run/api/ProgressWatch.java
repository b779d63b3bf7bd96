package io.baton.run.api;

import io.baton.agent.internal.stuck.Silence;
import io.baton.run.api.HolderReports.Progress;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides from a holder's reports whether the work under one grant has stalled. Does no I/O, and
 * takes a sample per {@link Silence#SAMPLE_INTERVAL}.
 *
 * <p>Signs arrive with the heartbeats, and so are late. A silence therefore only begins an inquiry:
 * the holder responds with a sign, or confirms the silence with a stack. The result does not depend
 * on how often heartbeats are sent.
 */
final class ProgressWatch {
  /** The samples for which an inquiry waits. They cover the 2 s between two heartbeats. */
  private static final int ANSWER_SAMPLES = 4;

  /** The samples in which the coordinators can act on a verdict, before a kill ends it. */
  private static final int VERDICT_SAMPLES = 3;

  /** The samples that a holder has to show that its work can be watched. */
  private static final int UNWATCHED_SAMPLES = 5;

  private static final int NO_INQUIRY = -1;

  enum Finding {
    NONE,
    UNWATCHED,
    UNUSUAL,
    STALLED
  }

  /** How to get the work's stack. */
  enum Request {
    NONE,
    /** Send the event {@code inspect}. */
    INSPECT,
    /** The holder has not responded, so use its {@link FaultHandler}. */
    DUMP
  }

  /**
   * The state of a grant at one moment.
   *
   * @param maxSilence the group's limit, or zero
   * @param overdue whether the holder has missed the heartbeat that it promised
   * @param ending whether the grant is lost or being released. A slow stop is no verdict.
   * @param heard whether the server has read all requests since the previous sample
   */
  record Sample(
      long nowNanos,
      HolderReports reports,
      Duration maxSilence,
      boolean overdue,
      boolean ending,
      boolean heard) {}

  private final boolean role;
  private final Silence silence;
  private Finding finding = Finding.NONE;
  private long signs;
  private OptionalLong reportedAfterNanos = OptionalLong.empty();
  private OptionalLong workedAtNanos = OptionalLong.empty();
  private long stacksBeforeInquiry;
  private int inquirySamples = NO_INQUIRY;
  private int blindSamples;
  private int verdictSamples;
  private boolean ending;
  private boolean resumed;

  /** Under a role, unlike under a lock or a run, a verdict lasts until the grant ends. */
  ProgressWatch(long nowNanos, boolean role) {
    this.role = role;
    this.silence = new Silence(nowNanos);
  }

  Request sample(Sample seen) {
    HolderReports reports = seen.reports();
    boolean sign = reports.signs() != signs;
    signs = reports.signs();
    ending = seen.ending();
    if (role && finding == Finding.STALLED) {
      verdictSamples++;
      resumed |= sign;
      return Request.NONE;
    }
    boolean silent = !sign && !seen.ending() && reports.progress().isPresent();
    Finding suspected = suspect(seen, silence.sample(seen.nowNanos(), !silent, seen.maxSilence()));
    if (sign) {
      workedAtNanos = reportedAfterNanos;
      reportedAfterNanos = silence.signAfterNanos();
    }
    if (suspected == Finding.NONE) {
      inquirySamples = NO_INQUIRY;
      finding = isUnwatched(seen) ? Finding.UNWATCHED : Finding.NONE;
    } else if (suspected != finding) {
      return inquire(seen, suspected);
    }
    return Request.NONE;
  }

  private Finding suspect(Sample seen, Silence.State state) {
    if (state == Silence.State.EXCEEDED
        || (seen.overdue() && !seen.ending() && isJudged(seen.reports(), seen.maxSilence()))) {
      return Finding.STALLED;
    }
    return state == Silence.State.UNUSUAL ? Finding.UNUSUAL : Finding.NONE;
  }

  private boolean isUnwatched(Sample seen) {
    boolean blind = seen.reports().progress().orElse(Progress.UNKNOWN) == Progress.UNKNOWN;
    blindSamples = blind ? Math.min(blindSamples + 1, UNWATCHED_SAMPLES) : 0;
    return role && !seen.maxSilence().isZero() && blindSamples == UNWATCHED_SAMPLES;
  }

  private Request inquire(Sample seen, Finding suspected) {
    if (inquirySamples == NO_INQUIRY) {
      inquirySamples = 0;
      stacksBeforeInquiry = seen.reports().stacks();
      return Request.INSPECT;
    } else if (!seen.heard()) {
      return Request.NONE;
    } else if (seen.reports().stacks() != stacksBeforeInquiry
        || ++inquirySamples == ANSWER_SAMPLES) {
      inquirySamples = NO_INQUIRY;
      finding = suspected;
    }
    return inquirySamples == ANSWER_SAMPLES - 1 ? Request.DUMP : Request.NONE;
  }

  private boolean isJudged(HolderReports reports, Duration maxSilence) {
    return role && !maxSilence.isZero() && reports.progress().isPresent();
  }

  /** Returns a time before the last sign, which can be as old as the report before its own. */
  OptionalLong workedAtNanos() {
    return workedAtNanos;
  }

  Finding finding() {
    return finding;
  }

  /** Returns whether a holder without heartbeats is spared for now, for the sake of a verdict. */
  boolean defersKill(HolderReports reports, Duration maxSilence) {
    return isJudged(reports, maxSilence) && !ending && verdictSamples < VERDICT_SAMPLES;
  }

  /** Returns whether the work under a role has given a sign since its verdict. */
  boolean hasResumed() {
    return resumed;
  }
}
