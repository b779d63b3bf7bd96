package io.baton.agent.internal.dispatch;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.AgentInstant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Wakes agents when their deadlines are due.
 *
 * <p>The watchdog must never be blocked (protocol rule 15). It has its own threads at the highest
 * priority, which do no I/O and wait for no lock that is held for more than microseconds. One
 * thread would be enough; the second takes over if the first stalls anyway.
 *
 * <p>Both threads wake for each alarm. One of the waiting threads also reads the clock every 50 ms,
 * because a suspension of the machine brings deadlines forward. These wake-ups are much of an idle
 * agent's CPU time, so the other thread sleeps longer.
 */
public final class DeadlineWatchdog implements AutoCloseable {
  private static final int THREADS = 2;
  private static final long POLL_NANOS = 50_000_000L;
  private static final long MAX_SLEEP_NANOS = 250_000_000L;
  private static final long PAUSE_AFTER_FAILURE_NANOS = 50_000_000L;

  /** Short, because several failed wake-ups must fit into a lease's margin. */
  private static final long REFIRE_NANOS = 10_000_000L;

  private final AgentClock clock;
  private final AsyncLog log;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final AtomicBoolean runningStranded = new AtomicBoolean();

  /** The head of the linked list of alarms that are set. */
  private @Nullable Alarm first;

  /**
   * The time of the earliest alarm when a thread last went to sleep, or of an earlier one that was
   * set since. It saves a scan of all alarms whenever one is set.
   */
  private long earliestAt = Long.MAX_VALUE;

  /** Whether a waiting thread will read the clock within {@link #POLL_NANOS}. */
  private boolean polled;

  private int suspensions;
  private volatile boolean closed;

  /**
   * Creates a watchdog without threads. Until it is started, only {@link #wakeDue} fires alarms.
   */
  public DeadlineWatchdog(AgentClock clock, AsyncLog log) {
    this.clock = clock;
    this.log = log;
    this.suspensions = clock.reading().suspensions();
  }

  @SuppressWarnings("ThreadPriorityCheck") // only a hint; correctness does not depend on it
  public DeadlineWatchdog start() {
    for (int i = 1; i <= THREADS; i++) {
      Thread thread = new Thread(this::run, "baton-watchdog-" + i);
      thread.setDaemon(true);
      thread.setPriority(Thread.MAX_PRIORITY);
      thread.start();
    }
    return this;
  }

  /** The wake-up time of one agent. Setting an alarm does not allocate. */
  public final class Alarm {
    private final Runnable wake;
    private long at = Long.MAX_VALUE;
    private @Nullable Alarm next;
    private volatile boolean firing;

    private Alarm(Runnable wake) {
      this.wake = wake;
    }

    /**
     * Sets the time at which the alarm fires, or disables it for {@code Long.MAX_VALUE}.
     * Thread-safe.
     *
     * <p>A firing alarm's action has finished with its core when it calls this method. From then on
     * another thread may fire the alarm again, however long the first thread is delayed by its
     * remaining work.
     */
    public void setTo(long agentNanos) {
      lock.lock();
      try {
        if (at == Long.MAX_VALUE && agentNanos != Long.MAX_VALUE) {
          next = first;
          first = this;
        } else if (at != Long.MAX_VALUE && agentNanos == Long.MAX_VALUE) {
          unlink(this);
        }
        at = agentNanos;
        firing = false;
        if (agentNanos < earliestAt) {
          earliestAt = agentNanos;
          changed.signalAll();
        }
      } finally {
        lock.unlock();
      }
    }

    private void fire() {
      try {
        wake.run();
      } catch (Throwable e) {
        log.error("unexpected error in the agent's protocol core", e);
      } finally {
        firing = false;
      }
    }
  }

  /**
   * Creates an alarm that is not set.
   *
   * @param wake runs on a watchdog thread, and must set the alarm again. If it does not, it runs
   *     again after a short delay
   */
  public Alarm alarm(Runnable wake) {
    return new Alarm(wake);
  }

  /**
   * Runs a task that no other thread has picked up on the calling watchdog thread, however long it
   * takes. Does nothing if the other watchdog thread is already running such a task, because one
   * thread must keep checking the clock.
   */
  public void runStrandedTask(Runnable stranded) {
    if (runningStranded.compareAndSet(false, true)) {
      try {
        stranded.run();
      } finally {
        runningStranded.set(false);
      }
    }
  }

  private void run() {
    while (!closed) {
      try {
        awaitDue();
        wakeDue();
      } catch (Throwable e) {
        pause(e);
      }
    }
  }

  /**
   * Pauses after a failure, and logs it. The pause neither allocates nor reacts to interrupts.
   * Never throws, because that would end the watchdog thread.
   */
  private void pause(Throwable failure) {
    LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
    try {
      log.error("unexpected error in the deadline watchdog; continuing", failure);
    } catch (Throwable e) {
      // There is not even enough memory to log.
    }
  }

  /** Fires all alarms that are due. */
  public void wakeDue() {
    for (Alarm alarm = takeDue(); alarm != null; alarm = takeDue()) {
      alarm.fire();
    }
  }

  private @Nullable Alarm takeDue() {
    lock.lock();
    try {
      if (closed) {
        return null;
      }
      AgentInstant now = clock.reading();
      if (now.suspensions() != suspensions) {
        suspensions = now.suspensions();
        for (Alarm each = first; each != null; each = each.next) {
          each.at = Long.MIN_VALUE; // a suspension may have made it due
        }
      }
      Alarm due = earliest();
      if (due == null || due.at > now.nanos()) {
        return null;
      }
      due.at = now.nanos() + REFIRE_NANOS;
      due.firing = true;
      earliestAt = Long.MAX_VALUE; // this thread may stall, so the next change must wake the other
      return due;
    } finally {
      lock.unlock();
    }
  }

  private void unlink(Alarm removed) {
    if (removed.equals(first)) {
      first = removed.next;
    }
    for (Alarm each = first; each != null; each = each.next) {
      if (removed.equals(each.next)) {
        each.next = removed.next;
      }
    }
    removed.next = null;
  }

  /** Returns the earliest alarm that is not currently firing. */
  private @Nullable Alarm earliest() {
    Alarm earliest = null;
    for (Alarm each = first; each != null; each = each.next) {
      if (!each.firing && (earliest == null || each.at < earliest.at)) {
        earliest = each;
      }
    }
    return earliest;
  }

  /** Blocks until an alarm is due. */
  private void awaitDue() throws InterruptedException {
    boolean polls = false;
    lock.lock();
    try {
      for (AgentInstant now = clock.reading(); !closed && !isAnyDue(now); now = clock.reading()) {
        polls |= !polled;
        polled = true;
        long limit = polls ? POLL_NANOS : MAX_SLEEP_NANOS;
        var _ = changed.awaitNanos(sleepNanos(now.nanos(), limit));
      }
    } finally {
      if (polls) {
        polled = false;
        changed.signalAll(); // this thread may stall, so the other one polls from now on
      }
      lock.unlock();
    }
  }

  private boolean isAnyDue(AgentInstant now) {
    Alarm earliest = earliest();
    return now.suspensions() != suspensions || (earliest != null && earliest.at <= now.nanos());
  }

  private long sleepNanos(long now, long limit) {
    Alarm earliest = earliest();
    earliestAt = earliest == null ? Long.MAX_VALUE : earliest.at;
    return earliest == null ? limit : Math.min(limit, earliest.at - now);
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
