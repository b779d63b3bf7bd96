package io.baton.run.api;

import com.google.gson.JsonObject;
import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.agent.internal.base.FailureText;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * Lends the agent's grants to processes of the command. The rules are the same for a lease, a lock
 * and a run. Thread-safe.
 */
final class GrantKeeper {
  private static final long STEP_MILLIS = 50;

  /**
   * A grant that a process holds. The first ending counts. An ending or a drain wakes its thread.
   */
  private record OpenGrant(
      CompletableFuture<Ending> ending,
      AtomicReference<HolderReports> reports,
      OrphanDrain drain,
      Semaphore wakeUp) {}

  private final String group;
  private final GuardClient guard;
  private final GuardDeadline deadline;
  private final GroupTerms terms;
  private final GrantWatcher.Context context;
  private final Map<String, OpenGrant> openGrants = new ConcurrentHashMap<>();

  GrantKeeper(
      String group,
      GuardClient guard,
      GuardDeadline deadline,
      GroupTerms terms,
      GrantWatcher.Context context) {
    this.group = group;
    this.guard = guard;
    this.deadline = deadline;
    this.terms = terms;
    this.context = context;
  }

  /**
   * Ends the request's wait, once the grant leaves enough time to begin. Call {@link #hold} next.
   *
   * @throws InterruptedException if the request was cancelled, or the grant is lost
   */
  void admit(GrantRequest request, Grant grant) throws InterruptedException {
    // Right after an outage, a new grant can be close to its deadline until the next renewal.
    while (terms.mustStop(grant) && !grant.isReleaseRequested()) {
      Thread.sleep(STEP_MILLIS);
    }
    request.endWait();
    if (terms.mustStop(grant)) {
      throw new InterruptedException("the grant was lost before it could be sent");
    }
  }

  /**
   * Sends a grant to the requesting process, and returns once its work has certainly stopped.
   *
   * @param details the fields of the first line that depend on the kind of grant
   * @throws InterruptedException if the grant was not sent
   */
  Ending hold(GrantRequest request, Grant grant, JsonObject details) throws InterruptedException {
    String id = UUID.randomUUID().toString().replace("-", "");
    OrphanDrain drain = new OrphanDrain(request.holder().orphans(), text -> log(grant, text));
    OpenGrant open =
        new OpenGrant(
            new CompletableFuture<>(),
            new AtomicReference<>(HolderReports.NONE),
            drain,
            new Semaphore(0));
    var _ = open.ending().thenRun(open.wakeUp()::release);
    try (GuardDeadline.Entry entry = deadline.add(grant);
        GrantWatcher watcher = new GrantWatcher(context, id, request, grant)) {
      JsonObject granted = event("granted");
      granted.addProperty("id", id);
      granted.addProperty("group", group);
      granted.addProperty("epoch", grant.epoch());
      granted.addProperty("resource", grant.resource());
      details.asMap().forEach(granted::add);
      granted.addProperty("maxSilence", context.listener().maxSilence().toMillis());
      if (!entry.awaitArmed() || !request.holder().isAlive()) {
        throw new InterruptedException("the grant was lost, or the requesting process is gone");
      }
      openGrants.put(id, open);
      try {
        send(request.exchange(), granted, open);
        watch(request, grant, open, entry, watcher);
      } catch (RuntimeException | Error e) {
        log(grant, "unexpected error: " + e);
        open.ending()
            .complete(new Ending.Abandoned("could not be supervised: " + FailureText.of(e)));
      }
      Ending ending = open.ending().join();
      if (ending instanceof Ending.Released released && !released.report().message().isEmpty()) {
        log(grant, "the work has failed: " + released.report().message());
      }
      return conclude(request, grant, ending);
    } finally {
      openGrants.remove(id);
      drain.close();
    }
  }

  /** Returns a line of a grant's stream. */
  static JsonObject event(String name) {
    JsonObject line = new JsonObject();
    line.addProperty("event", name);
    return line;
  }

  private static void send(Exchange exchange, JsonObject granted, OpenGrant open) {
    if (!exchange.send(granted)) {
      open.ending().complete(new Ending.Undelivered());
    }
    Ending closed = new Ending.Abandoned("closed its connection without a release");
    exchange.whenClosed(() ->
        open.ending().complete(exchange.wasFirstLineUnread() ? new Ending.Undelivered() : closed));
  }

  private void watch(
      GrantRequest request,
      Grant grant,
      OpenGrant open,
      GuardDeadline.Entry entry,
      GrantWatcher watcher) {
    GrantTimeline timeline = new GrantTimeline(System.nanoTime(), request.heartbeat());
    while (!awaitEnding(grant, open)) {
      boolean lost = terms.mustStop(grant);
      HolderReports reports = Objects.requireNonNull(open.reports().get());
      GrantTimeline.Step step =
          timeline.next(
              new GrantTimeline.Observation(
                  System.nanoTime(),
                  lost,
                  lost && terms.mustKill(entry.remaining()),
                  grant.isReleaseRequested() && GuardDeadline.timeLeft(grant).toNanos() > 0,
                  terms.finishLimit(),
                  reports.heartbeats(),
                  context.heardUntilNanos().getAsLong(),
                  watcher.defersKill(reports),
                  watcher.hasResumed()));
      if (step instanceof GrantTimeline.Send send) {
        var _ = request.exchange().send(event(send.event()));
      } else if (step instanceof GrantTimeline.Kill kill) {
        if (timeline.isHeartbeatOverdue()) {
          watcher.reportLastSign();
        }
        open.ending().complete(new Ending.Abandoned(kill.reason()));
      } else if (!request.holder().observe()) {
        // A child that has inherited the connection keeps it open.
        open.ending().complete(new Ending.Abandoned("exited without a release"));
      } else {
        watcher.step(reports, timeline.isHeartbeatOverdue(), lost || grant.isReleaseRequested());
        open.drain().step(terms.mustStop(grant), grant.isReleaseRequested());
      }
    }
  }

  /**
   * The agent interrupts work under a lease once its time is up. It interrupts work under a lost
   * lock at once, but the holder has until shortly before the guard's deadline to stop.
   */
  private static boolean awaitEnding(Grant grant, OpenGrant open) {
    try {
      var _ =
          open.ending().isDone() || open.wakeUp().tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      if (grant instanceof Lease) {
        open.ending().complete(new Ending.Abandoned("did not release in time"));
      }
    }
    return open.ending().isDone();
  }

  private Ending conclude(GrantRequest request, Grant grant, Ending ending) {
    if (ending instanceof Ending.Released released) {
      request.confirmWith(released.call()::respondNoContent);
    } else if (ending instanceof Ending.Abandoned abandoned) {
      String reason = request.holder() + " " + abandoned.reason();
      Optional<String> doubt = Optional.of("it could not be killed alone");
      try {
        doubt = request.holder().kill();
      } finally {
        if (doubt.isPresent()) {
          guard.killCommand();
        }
      }
      String killed = doubt.map(why -> "the whole command, because " + why).orElse("its processes");
      log(grant, reason + "; killed " + killed);
      return new Ending.Abandoned(reason, guard.hasExpired());
    }
    return ending;
  }

  private void log(Grant grant, String text) {
    context.listener().log("%s, epoch %d: %s".formatted(grant.resource(), grant.epoch(), text));
  }

  /** Records a heartbeat or a stack. */
  void report(String id, UnaryOperator<HolderReports> report) throws Refusal {
    find(id).reports().updateAndGet(report);
  }

  /** Ends what cancelled work has left behind. The grant's thread answers the request. */
  void drain(String id, Exchange call, Optional<Duration> cancelledAfter) throws Refusal {
    OpenGrant open = find(id);
    open.drain().begin(call, cancelledAfter);
    open.wakeUp().release();
  }

  /** Ends a grant. The grant's thread answers the request. */
  void release(String id, Ending.Released release) throws Refusal {
    if (!find(id).ending().complete(release)) {
      throw ended();
    }
  }

  private OpenGrant find(String id) throws Refusal {
    OpenGrant open = openGrants.get(id);
    if (open == null || open.ending().isDone()) {
      throw ended();
    }
    return open;
  }

  static Refusal ended() {
    return ApiError.GRANT_ENDED.because("the grant has ended");
  }
}
