package io.baton.run.api;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.LockRequest;
import io.baton.run.api.HolderReports.Progress;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Validates the requests about grants, and starts their work. No method blocks. */
record GrantRoutes(
    JobWork.Context context, RoleGrants roles, GrantThreads threads, RoleDemand demand) {
  private static final int MAX_SLOT = 16_383;
  private static final long MAX_DUE_MILLIS = Instant.parse("9999-12-31T23:59:59Z").toEpochMilli();
  private static final Duration MIN_HEARTBEAT = Duration.ofMillis(100);
  private static final Duration MIN_PERIOD = Duration.ofSeconds(1);

  void active(Exchange exchange, Holder holder) throws Refusal {
    Parameters parameters =
        new Parameters(exchange.request(), "POST", "slot", "shared", "wait", "heartbeat");
    int slot = parameters.number("slot", 0, MAX_SLOT).map(Long::intValue).orElse(SlotQueue.ANY);
    boolean shared = parameters.flag("shared").orElse(false);
    GrantRequest request = reserve(exchange, holder, parameters);
    demand.onRoleRequested(System.nanoTime());
    threads.start(request, ApiError.NOT_ACTIVE, roles.enqueue(context.group(), slot, shared));
  }

  void lock(Exchange exchange, Holder holder, String name) throws Refusal {
    Parameters parameters = new Parameters(exchange.request(), "POST", "wait", "heartbeat");
    LockWork work = new LockWork(context.group(), context.keeper(), LockRequest.of(name));
    GrantRequest request = reserve(exchange, holder, parameters);
    demand.onOtherGrantRequested();
    threads.start(request, ApiError.LOCK_BUSY, work);
  }

  void job(Exchange exchange, Holder holder, String name) throws Refusal {
    Parameters parameters =
        new Parameters(exchange.request(), "POST", "every", "due", "wait", "heartbeat");
    Optional<Duration> period = parameters.duration("every", MIN_PERIOD);
    Optional<Instant> dueTime =
        parameters.number("due", 1, MAX_DUE_MILLIS).map(Instant::ofEpochMilli);
    if (period.isPresent() == dueTime.isPresent()) {
      throw ApiError.BAD_REQUEST.because("specify either every or due");
    }
    Job job = period.isPresent() ? Job.named(name).maxLateness(period.get()) : Job.named(name);
    Optional<Schedule> schedule = period.map(Schedule::fixedRate);
    GrantRequest request = reserve(exchange, holder, parameters);
    demand.onOtherGrantRequested();
    threads.start(
        request,
        ApiError.ALREADY_RUN,
        schedule.isPresent()
            ? each -> new JobWork(context, each).runEvery(job, schedule.get())
            : each -> new JobWork(context, each).runAt(job, dueTime.orElseThrow()));
  }

  private GrantRequest reserve(Exchange exchange, Holder holder, Parameters parameters)
      throws Refusal {
    Optional<Duration> maxWait = parameters.duration("wait", Duration.ZERO);
    Optional<Duration> heartbeat = parameters.duration("heartbeat", MIN_HEARTBEAT);
    threads.reserve();
    return new GrantRequest(exchange, holder, maxWait, heartbeat);
  }

  void heartbeat(Exchange exchange, String id) throws Refusal {
    Parameters parameters = new Parameters(exchange.request(), "POST", "progress", "faulthandler");
    Optional<Progress> progress = parameters.parse("progress", GrantRoutes::progress);
    Optional<FaultHandler> handler = parameters.parse("faulthandler", FaultHandler::parse);
    context.keeper().report(id, reports -> reports.withHeartbeat(progress, handler));
    exchange.respondNoContent();
  }

  private static Progress progress(String text) {
    return switch (text) {
      case "true" -> Progress.TRUE;
      case "false" -> Progress.FALSE;
      case "unknown" -> Progress.UNKNOWN;
      default -> throw new IllegalArgumentException("must be true, false or unknown");
    };
  }

  void stack(Exchange exchange, String id) throws Refusal {
    String frames = new Parameters(exchange.request(), "POST", "frames").text("frames").orElse("");
    context.keeper().report(id, reports -> reports.withStack(frames));
    exchange.respondNoContent();
  }

  void drain(Exchange exchange, String id) throws Refusal {
    Parameters parameters = new Parameters(exchange.request(), "POST", "after");
    context.keeper().drain(id, exchange, parameters.duration("after", Duration.ZERO));
  }

  void release(Exchange exchange, String id) throws Refusal {
    Parameters parameters =
        new Parameters(exchange.request(), "POST", "result", "reason", "message");
    String result = parameters.text("result").orElse("");
    boolean succeeded = result.equals("succeeded");
    boolean failed = result.equals("failed");
    if (parameters.text("result").isPresent() && !succeeded && !failed) {
      throw Parameters.invalid("result", "must be succeeded or failed");
    }
    FailureReport report =
        new FailureReport(
            parameters.text("reason").orElse(""), parameters.text("message").orElse(""));
    context.keeper().release(id, new Ending.Released(exchange, succeeded, failed, report));
  }
}
