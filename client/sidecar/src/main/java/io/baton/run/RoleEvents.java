package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.run.core.Event;
import io.baton.run.core.Outcome;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/** Turns the member's role changes into events of the supervisor, and waits for their replies. */
final class RoleEvents implements RoleListener {
  private final Workload workload;
  private final AgentStatus status;
  private volatile @Nullable Lease lease;

  RoleEvents(Workload workload, AgentStatus status) {
    this.workload = workload;
    this.status = status;
  }

  @Override
  public void onActive(Lease granted) throws IOException, InterruptedException {
    lease = granted;
    workload.assign(granted);
    status.request(Event.Promote::new);
  }

  /** Returns only when the work has stopped, even if it is interrupted. */
  @Override
  public void onPassive(Cause cause) throws IOException {
    Lease ending = Objects.requireNonNull(lease);
    BlockingQueue<Outcome> reply = new ArrayBlockingQueue<>(1);
    boolean lost = ending.remainingToStop().isZero();
    status.post(new Event.Demote(cause, lost, ending.demoteDeadline(), reply::add));
    Outcome outcome = null;
    while (outcome == null) {
      try {
        outcome = reply.take();
      } catch (InterruptedException handoverWasForced) {
        status.post(new Event.ForceStop());
      }
    }
    if (outcome.kind() == Outcome.Kind.KILLED) {
      throw new ForcedStopException(outcome.text());
    } else if (!outcome.isDone()) {
      throw OwnFailures.reportable(new IOException(outcome.text()));
    }
  }
}
