package io.baton.agent.internal.runtime;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.AgentInstant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Wakes agents when time alone changes something: threads of its own at the highest priority, which
 * do no I/O and wait for no lock that is held for longer than microseconds (rule 15). They look at
 * the clock every 50 ms at least, since a suspension moves deadlines. There are two, each of which
 * is enough, in case one is held up all the same.
 */
public final class DeadlineWatchdog implements AutoCloseable {
  private static final int THREADS = 2;
  private static final long LONGEST_SLEEP_NANOS = 50_000_000L;
  private static final long PAUSE_AFTER_FAILURE_NANOS = 50_000_000L;

  private final AgentClock clock;
  private final AsyncLog log;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final AtomicBoolean lent = new AtomicBoolean();

  /** Of those that are set, each of which knows the next. */
  private @Nullable Alarm first;

  private int suspensions;
  private volatile boolean closed;

  /** One that nobody runs, but for {@link #wakeDue}. */
  DeadlineWatchdog(AgentClock clock, AsyncLog log) {
    this.clock = clock;
    this.log = log;
    this.suspensions = clock.reading().suspensions();
  }

  @SuppressWarnings(
      "ThreadPriorityCheck") // nothing relies on it; it helps where the platform heeds it
  DeadlineWatchdog start() {
    for (int i = 1; i <= THREADS; i++) {
      Thread thread = new Thread(this::run, "baton-watchdog-" + i);
      thread.setDaemon(true);
      thread.setPriority(Thread.MAX_PRIORITY);
      thread.start();
    }
    return this;
  }

  /** When one agent is to be woken. To set it takes no memory. */
  public final class Alarm {
    private final Runnable wake;
    private long at = Long.MAX_VALUE;
    private @Nullable Alarm next;
    private volatile boolean ringing;

    private Alarm(Runnable wake) {
      this.wake = wake;
    }

    /**
     * Sets when it goes off; {@code Long.MAX_VALUE}: not at all. Any thread may call it. One that
     * is being woken is through with its core by then, so that it can be woken by another thread,
     * too, however long the first is held up by what comes after.
     */
    public void setTo(long agentNanos) {
      lock.lock();
      try {
        Alarm earliest = earliest();
        if (at == Long.MAX_VALUE && agentNanos != Long.MAX_VALUE) {
          next = first;
          first = this;
        } else if (at != Long.MAX_VALUE && agentNanos == Long.MAX_VALUE) {
          unlink(this);
        }
        at = agentNanos;
        ringing = false;
        if (earliest == null || agentNanos < earliest.at) {
          changed.signal();
        }
      } finally {
        lock.unlock();
      }
    }

    private void goOff() {
      try {
        wake.run();
      } catch (Throwable e) {
        log.error("an agent's core failed", e);
      } finally {
        ringing = false;
      }
    }
  }

  /**
   * Makes an alarm that is not set.
   *
   * @param wake runs on a thread of the watchdog's, and sets the alarm anew: where it fails to, it
   *     runs again after a pause
   */
  public Alarm alarm(Runnable wake) {
    return new Alarm(wake);
  }

  /**
   * Runs on the calling thread what nobody else can be found for, which may take any time; not if
   * another does so already, or nobody would look at the clock.
   */
  void lend(Runnable stranded) {
    if (lent.compareAndSet(false, true)) {
      try {
        stranded.run();
      } finally {
        lent.set(false);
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

  /** Takes no memory, minds no interrupt, and never throws: nobody would catch it. */
  private void pause(Throwable failure) {
    LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
    try {
      log.error("the watchdog failed and goes on", failure);
    } catch (Throwable e) {
      // There is no memory for the words.
    }
  }

  /** Wakes whoever is due. */
  void wakeDue() {
    for (Alarm alarm = takeDue(); alarm != null; alarm = takeDue()) {
      alarm.goOff();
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
      due.at = now.nanos() + PAUSE_AFTER_FAILURE_NANOS;
      due.ringing = true;
      return due;
    } finally {
      lock.unlock();
    }
  }

  private void unlink(Alarm gone) {
    if (gone.equals(first)) {
      first = gone.next;
    }
    for (Alarm each = first; each != null; each = each.next) {
      if (gone.equals(each.next)) {
        each.next = gone.next;
      }
    }
    gone.next = null;
  }

  /** Of those that nobody is being woken by. */
  private @Nullable Alarm earliest() {
    Alarm earliest = null;
    for (Alarm each = first; each != null; each = each.next) {
      if (!each.ringing && (earliest == null || each.at < earliest.at)) {
        earliest = each;
      }
    }
    return earliest;
  }

  /** Returns when somebody is due. */
  private void awaitDue() throws InterruptedException {
    lock.lock();
    try {
      for (AgentInstant now = clock.reading(); !closed && !isAnyDue(now); now = clock.reading()) {
        long unused = changed.awaitNanos(sleepNanos(now.nanos()));
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isAnyDue(AgentInstant now) {
    Alarm earliest = earliest();
    return now.suspensions() != suspensions || (earliest != null && earliest.at <= now.nanos());
  }

  private long sleepNanos(long now) {
    Alarm earliest = earliest();
    return earliest == null
        ? LONGEST_SLEEP_NANOS
        : Math.min(LONGEST_SLEEP_NANOS, earliest.at - now);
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
