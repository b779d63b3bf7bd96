package io.baton.agent.internal.runtime;

import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.internal.base.FailureText;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the failures of the scheduled calls and message listeners under one lease. Unlike a failed
 * request, a scheduled call that keeps failing shows that the member does not work. Thread-safe.
 */
public final class ScheduledCalls {
  private static final long NEVER_SUCCEEDED = Long.MIN_VALUE;

  private record Call(
      boolean scheduled, TrackRecord record, String failure, AtomicLong succeededAtNanos) {}

  private final Map<String, Call> calls = new ConcurrentSkipListMap<>();
  private final Runnable onChange;

  public ScheduledCalls(Runnable onChange) {
    this.onChange = onChange;
  }

  /**
   * Records the end of a listener's call. The failure is null if it has succeeded. Failures never
   * move the role, because the messages may be bad.
   */
  public static void recordMessage(Lease lease, String name, @Nullable Throwable failure) {
    if (lease instanceof HeldLease held) {
      held.scheduledCalls().add(name, false, failure);
    }
  }

  /** Runs a scheduled call, and records how it has ended. */
  public <E extends Exception> void run(String name, Lease lease, LeaseTask<E> task) throws E {
    try {
      task.run(lease);
    } catch (Exception | Error e) {
      add(name, true, e);
      throw e;
    }
    add(name, true, null);
  }

  /** Returns why the calls make the member unhealthy, if they do. */
  public Optional<String> problem() {
    return Fitness.worst(conditions(false))
        .filter(worst -> Fitness.of(worst).isUnhealthy())
        .map(Condition::text);
  }

  /** Takes no lock unless the call's state changes. */
  private void add(String name, boolean scheduled, @Nullable Throwable failure) {
    Call before = calls.get(name);
    AtomicLong succeededAt =
        before == null ? new AtomicLong(NEVER_SUCCEEDED) : before.succeededAtNanos();
    if (failure == null && scheduled) {
      succeededAt.set(System.nanoTime());
    }
    if (failure == null && (before == null || before.record().failures() > 0)) {
      calls.put(name, new Call(scheduled, TrackRecord.PROVEN, "", succeededAt));
      onChange.run();
    } else if (failure != null
        && TaskLoop.isFailure(failure)
        && (before == null || !before.record().isLooping())) {
      TrackRecord record = before == null ? TrackRecord.NEW : before.record();
      calls.put(
          name, new Call(scheduled, record.afterFailure(), FailureText.of(failure), succeededAt));
      onChange.run();
    }
  }

  /** Returns the latest success of the scheduled calls that keep failing, if they have had one. */
  OptionalLong succeededAtNanos() {
    return calls.values().stream()
        .filter(call -> call.record().isLooping())
        .mapToLong(call -> call.succeededAtNanos().get())
        .filter(time -> time != NEVER_SUCCEEDED)
        .max();
  }

  /** Returns the conditions. If the group has other slots, they must not cost the member those. */
  public List<Condition> conditions(boolean sharded) {
    boolean allFail =
        calls.values().stream().allMatch(call -> !call.scheduled() || call.record().isLooping());
    Source work = allFail ? Source.WORK : Source.PART_OF_WORK;
    List<Condition> conditions = new ArrayList<>();
    calls.forEach((name, call) -> {
      if (call.record().isLooping()) {
        Source source = call.scheduled() && !sharded ? work : Source.OTHER_WORK;
        conditions.add(
            new Condition(source, Kind.FAILING, name + " keeps failing: " + call.failure()));
      } else if (call.scheduled() && call.record().failures() > 0) {
        conditions.add(
            new Condition(
                Source.OTHER_WORK, Kind.FAILING, name + " has failed: " + call.failure()));
      }
    });
    return conditions;
  }
}
