package io.baton.coordinator.state.search;

import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Models one job with a fixed rate, and checks that each due time starts no more often than its
 * attempts allow, and is run, superseded or reported. Any member may claim any past due time at any
 * moment, as one with a slow clock or a long pause would. Due times are numbered from 1.
 */
final class JobModel extends Model<Node> {
  private static final int PERIOD_SECONDS = 3_600;
  private static final int LATENESS_SECONDS = 600;

  private final transient int maxAttempts;

  /** The events of the current step. */
  private transient List<HistoryEvent> events = new ArrayList<>();

  /** Whether the current step has lost a run, which must therefore be reported. */
  private transient boolean lost;

  /** The latest due time that the clock has reached, and whether its lateness has passed too. */
  private int now;

  private boolean late;

  /** The latest due time that was claimed, how often it has started, and whether it succeeded. */
  private int due;

  private int starts;
  private boolean succeeded;

  /** A bit for each due time after {@link #due} that has been reported as missed. */
  private int missed;

  /** The agent whose claim is valid, or empty, and whether an operator has released that claim. */
  private String runner = "";

  private boolean revoked;
  private long runEpoch;

  /** Whether the operator also runs, suspends and resumes the job. */
  private final transient boolean withOrders;

  /** Whether the job is suspended, and the latest due time before it was last resumed. */
  private boolean suspended;

  private int passed;

  /** Whether a request waits for a member, and whether the valid claim is for a request. */
  private boolean requestPending;

  private boolean runIsRequested;

  /** The latest due time that had come when a requested run succeeded, which ends its retries. */
  private int repeated;

  JobModel(int maxAttempts, Bounds bounds) {
    this(maxAttempts, false, bounds);
  }

  JobModel(int maxAttempts, boolean withOrders, Bounds bounds) {
    super("", bounds, MEMBERS.stream().map(Node::new).toList());
    this.maxAttempts = maxAttempts;
    this.withOrders = withOrders;
  }

  @Override
  String name() {
    return "jobs [attempts=" + maxAttempts + (withOrders ? " orders]" : "]");
  }

  @Override
  JobModel copy() {
    JobModel copy = (JobModel) super.copy();
    copy.events = new ArrayList<>();
    return copy;
  }

  @Override
  String joinReadiness() {
    return "SYNCING";
  }

  @Override
  void join(Node node) {
    super.join(node);
    require("register " + node.agent + " g j" + schedule(now + 1));
  }

  @Override
  void offerSteps() {
    if (now < bounds.work()) {
      offer("The clock", "reaches the next due time", () -> setClock(now + 1, false));
    }
    if (now > 0 && !late) {
      offer("maxLateness", "has passed", this::passLateness);
    }
    for (Node node : nodes) {
      if (node.agent.equals(runner) || !node.joined) {
        offerProcessSteps(node);
      }
      if (node.joined && !node.agent.equals(runner)) {
        for (int each = Math.max(1, due - 1); each <= now; each++) {
          int claimed = each;
          offer(node.id, "claims a due time", () -> claim(node, claimed));
        }
      }
    }
    if (!runner.isEmpty()) {
      offerRunSteps();
    }
    if (withOrders) {
      offerOrders();
    }
  }

  private void offerOrders() {
    offerCommand("run-job g j", () -> requestPending = !runIsRequested || revoked);
    if (suspended) {
      offerCommand("resume-job g j", this::resume);
    } else {
      offerCommand("suspend-job g j", () -> suspended = true);
    }
    long requestMillis = state().jobs().get("g", "j").control().latestRequestMillis();
    for (Node node : nodes) {
      if (requestMillis != 0 && node.joined && !node.agent.equals(runner)) {
        offer(node.id, "claims the latest request", () -> claimRequest(node, requestMillis));
      }
    }
  }

  private void resume() {
    suspended = false;
    passed = now;
  }

  private void claimRequest(Node node, long requestMillis) {
    if (!send("claim " + node.agent + " g j requested=1 due=" + requestMillis)) {
      expect(!requestPending || !runner.isEmpty(), Violation.RUN_REFUSED);
      discard();
      return;
    }
    expect(runner.isEmpty(), Violation.RUNS_OVERLAP);
    expect(requestPending, Violation.RUNS_WITHOUT_REQUEST);
    requestPending = false;
    runIsRequested = true;
    beginRun(node);
  }

  private boolean isSuspendedAt(int dueTime) {
    return suspended || (dueTime > due && dueTime <= passed);
  }

  private void offerRunSteps() {
    Node node = nodeOf(runner);
    if (revoked) {
      offer("One TTL", "has passed since the lock was released", this::freeLock);
    } else {
      offerCommand("release-lock g j", () -> revoked = true, this::expectInterrupted);
    }
    if (node == null && !revoked) {
      offer(runner, "has had its superseded session expire", this::expireSuperseded);
    } else if (node != null && revoked) {
      offer(node.id, "reports a success too late", () -> send("finish " + runner + " g SUCCEEDED"));
    } else if (node != null) {
      offer(node.id, "succeeds", this::succeed);
      offer(node.id, "fails", this::fail);
      offerFault(node.id, "withdraws its claim before the task starts", this::withdraw);
      offer(node.id, "repeats its claim", () -> send(request(node, Math.max(1, due))));
      offer(
          node.id,
          "repeats the result of an earlier claim",
          () -> send("finish " + runner + " g SUCCEEDED number=2"));
    }
  }

  private void setClock(int dueTime, boolean afterLateness) {
    now = dueTime;
    late = afterLateness;
    send("clock " + (now * PERIOD_SECONDS + (late ? LATENESS_SECONDS + 1 : 0)));
  }

  /** The leader reports the due time that the run record expects. */
  private void passLateness() {
    setClock(now, true);
    JobState job = state().jobs().get("g", "j");
    send("miss g j due=" + job.schedule().nextDueMillis());
    expect(
        due == now || isSuspendedAt(due + 1) || isMissed(due + 1), Violation.PROBLEM_NOT_REPORTED);
  }

  private void claim(Node node, int claimed) {
    boolean accepted = send(request(node, claimed));
    if (isSuspendedAt(claimed)) {
      expect(claimOf(node) == null, Violation.RUNS_DESPITE_SUSPENSION);
      return;
    }
    if (!accepted) {
      boolean open =
          claimed > due
              || (claimed == due && claimed > repeated && !succeeded && starts < maxAttempts);
      expect(!open || !runner.isEmpty(), Violation.RUN_REFUSED);
      discard();
      return;
    }
    expect(runner.isEmpty(), Violation.RUNS_OVERLAP);
    expect(claimed >= due, Violation.SUPERSEDED_RUN_STARTS);
    if (claimed > due) {
      expect(
          claimed == due + 1 || isSuspendedAt(due + 1) || isMissed(due + 1),
          Violation.PROBLEM_NOT_REPORTED);
      due = claimed;
      starts = 0;
      succeeded = false;
      missed &= -1 << (due + 1);
    }
    expect(!succeeded, Violation.RUNS_AFTER_SUCCESS);
    expect(++starts <= maxAttempts, Violation.TOO_MANY_STARTS);
    beginRun(node);
  }

  private void beginRun(Node node) {
    runner = node.agent;
    runEpoch = claimOf(node).epoch();
    observeEpoch(runEpoch);
  }

  private LockClaimState claimOf(Node node) {
    return state().claim(new ClaimRef(state().sessionsOf(node.agent).get(0).id(), "g", 1));
  }

  private String request(Node node, int claimed) {
    return "claim "
        + node.agent
        + " g j due="
        + millis(claimed)
        + " attempts="
        + maxAttempts
        + schedule(claimed + 1);
  }

  private static String schedule(int next) {
    return " next=" + millis(next) + " lateness=" + 1_000 * LATENESS_SECONDS;
  }

  private static long millis(int dueTime) {
    return 1_000L * PERIOD_SECONDS * dueTime;
  }

  private void succeed() {
    succeeded |= !runIsRequested;
    repeated = runIsRequested ? now : repeated;
    finish("SUCCEEDED");
  }

  private void fail() {
    finish("FAILED");
    expect(wasReported(HistoryEvent.Type.JOB_FAILED), Violation.PROBLEM_NOT_REPORTED);
  }

  private void withdraw() {
    if (runIsRequested) {
      requestPending = true;
    } else {
      starts--;
    }
    finish("INTERRUPTED not-started=1");
    expectInterrupted();
  }

  private void finish(String result) {
    String agent = runner;
    endRun();
    require("finish " + agent + " g " + result);
  }

  private void freeLock() {
    long epoch = runEpoch;
    endRun();
    send("free-lock g " + epoch);
  }

  private void expireSuperseded() {
    String agent = runner;
    endWork(agent);
    require("expire " + agent + " g");
  }

  @Override
  void endWork(String agent) {
    if (runner.equals(agent) && !revoked) {
      endRun();
      lost = true;
    }
  }

  private void endRun() {
    runner = "";
    revoked = false;
    runIsRequested = false;
    runEpoch = 0;
  }

  @Override
  void observe(RoundResult round) {
    events.addAll(round.events());
    for (HistoryEvent event : round.events()) {
      if (event.type() == HistoryEvent.Type.JOB_MISSED) {
        int dueTime = (int) (Long.parseLong(event.details().get("due_millis")) / millis(1));
        expect(!suspended && dueTime > passed, Violation.RUNS_DESPITE_SUSPENSION);
        missed |= 1 << dueTime;
      }
    }
  }

  @Override
  void check() {
    if (lost) {
      lost = false;
      expectInterrupted();
    }
  }

  private void expectInterrupted() {
    expect(wasReported(HistoryEvent.Type.JOB_INTERRUPTED), Violation.PROBLEM_NOT_REPORTED);
  }

  private boolean wasReported(HistoryEvent.Type type) {
    return events.stream().anyMatch(event -> event.type() == type);
  }

  private boolean isMissed(int dueTime) {
    return (missed & (1 << dueTime)) != 0;
  }
}
