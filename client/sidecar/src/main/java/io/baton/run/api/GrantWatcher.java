package io.baton.run.api;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.agent.internal.stuck.Silence;
import io.baton.files.Quantities;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.run.api.ProgressWatch.Finding;
import io.baton.run.os.ProcessInfo;
import io.baton.run.stuck.ProcessEvidence;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs the {@link ProgressWatch} of one grant: collects the evidence, and reports the findings
 * until it is closed. Used by the grant's thread.
 */
final class GrantWatcher implements AutoCloseable {
  private static final int MAX_FRAMES_LENGTH = 400;

  /**
   * What all watchers share.
   *
   * @param heardUntilNanos the time up to which the server has read its requests
   */
  record Context(MemberSlots slots, LongSupplier heardUntilNanos, LocalApi.Listener listener) {}

  private final Context context;
  private final String id;
  private final GrantRequest request;
  private final Grant grant;
  private final ProgressWatch watch;
  private long sampledAtNanos = System.nanoTime();
  private Duration maxSilence;
  private Finding reported = Finding.NONE;

  GrantWatcher(Context context, String id, GrantRequest request, Grant grant) {
    this.context = context;
    this.id = id;
    this.request = request;
    this.grant = grant;
    this.maxSilence = context.listener().maxSilence();
    this.watch = new ProgressWatch(sampledAtNanos, grant instanceof Lease);
  }

  /** Takes a sample if one is due. */
  void step(HolderReports reports, boolean overdue, boolean ending) {
    long nowNanos = System.nanoTime();
    if (nowNanos - sampledAtNanos < Silence.SAMPLE_INTERVAL.toNanos()) {
      return;
    }
    boolean heard = context.heardUntilNanos().getAsLong() - sampledAtNanos > 0;
    sampledAtNanos = nowNanos;
    maxSilence = context.listener().maxSilence();
    ProgressWatch.Request next =
        watch.sample(
            new ProgressWatch.Sample(nowNanos, reports, maxSilence, overdue, ending, heard));
    if (next == ProgressWatch.Request.INSPECT) {
      var _ = request.exchange().send(GrantKeeper.event("inspect"));
    } else if (next == ProgressWatch.Request.DUMP) {
      reports.faultHandler().ifPresent(handler -> handler.trigger(request.holder().process()));
    }
    if (watch.finding() != reported) {
      reported = watch.finding();
      report(
          reports,
          overdue
              ? "no heartbeat for " + Quantities.text(request.heartbeat().orElseThrow())
              : "no progress for " + Quantities.text(maxSilence));
    }
  }

  boolean defersKill(HolderReports reports) {
    return watch.defersKill(reports, maxSilence);
  }

  boolean hasResumed() {
    return watch.hasResumed();
  }

  private void report(HolderReports reports, String exceeded) {
    switch (reported) {
      case NONE -> context.listener().onConditionEnded(id);
      case UNWATCHED ->
          set(
              Source.WORK,
              Kind.UNCHECKED,
              reports.progress().isEmpty()
                  ? "the program's client sends no signs of progress; upgrade it"
                  : "the work does not check its grant regularly; let it report its progress");
      case UNUSUAL ->
          set(
              Source.SILENCE,
              Kind.HUNG,
              "stalled: " + investigate(reports, "silent for unusually long"));
      case STALLED -> reportStall(investigate(reports, exceeded));
    }
  }

  private void reportStall(String evidence) {
    if (!(grant instanceof Lease lease)) {
      set(Source.OTHER_WORK, Kind.HUNG, "stuck: " + evidence);
    } else if (context.slots().current().size() > 1) {
      request.holder().condemn();
      set(Source.OTHER_WORK, Kind.HUNG, "stuck: " + evidence);
      reportLastSign();
      context.listener().onSlotFailed(lease, "stalled: " + evidence);
    } else {
      set(Source.WORK, Kind.HUNG, "stalled: " + evidence);
    }
  }

  /**
   * Says when the work under a role was last known to run, before it is stopped for its silence.
   */
  void reportLastSign() {
    if (grant instanceof Lease lease) {
      context.listener().onLastWorked(lease, watch.workedAtNanos());
    }
  }

  private void set(Source source, Kind kind, String text) {
    context.listener().onCondition(id, new Condition(source, kind, text), watch.workedAtNanos());
  }

  /** Logs all evidence, and returns the frames, or else the system calls, with the reason. */
  private String investigate(HolderReports reports, String reason) {
    ProcessInfo holder = request.holder().process();
    String frames =
        reports.frames().isEmpty()
            ? reports.faultHandler().map(handler -> handler.read(holder)).orElse("")
            : reports.frames();
    ProcessEvidence processes = ProcessEvidence.ofTrees(List.of(holder.pid()));
    String where = (frames.isEmpty() ? processes.summary() : frames).replaceAll("\\p{C}", " ");
    String what = "%s under %s, in %s".formatted(reason, grant.resource(), request.holder());
    context.listener().log(what + ": " + where);
    processes.lines().forEach(context.listener()::log);
    String first = where.substring(0, Math.min(where.length(), MAX_FRAMES_LENGTH));
    return first.isEmpty() ? what : first + "; " + what;
  }

  /** Withdraws the finding. Call it once the work has ended. */
  @Override
  public void close() {
    if (reported != Finding.NONE) {
      context.listener().onConditionEnded(id);
    }
  }
}
