package io.baton.jepsen.locks;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.jepsen.locks.SharedLockBoard.Count;
import io.baton.jepsen.locks.SharedLockBoard.Stage;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One client of {@link ManyLocksIT}. It keeps the 80 locks that it acquired last, so the test's 100
 * clients together hold about 8,000 of the 10,000 locks. It also queues for a few locks that all
 * clients contend for.
 */
final class LockClient {
  private static final int MAX_HELD = 80;
  private static final int CONTENDED_LOCKS = 5;
  private static final int LOCKS_PER_CLIENT =
      SharedLockBoard.LOCKS / (SharedLockBoard.PROCESSES * SharedLockBoard.CLIENTS_PER_PROCESS);
  private static final long PAUSE_MILLIS = 100;

  private record Acquisition(int number, HeldLock lock, AtomicBoolean finished) {}

  private final SharedLockBoard board;
  private final int process;
  private final int client;
  private final Locks locks;
  private final Random random = new Random();
  private final Deque<Acquisition> held = new ConcurrentLinkedDeque<>();

  LockClient(SharedLockBoard board, int process, int client, Locks locks) {
    this.board = board;
    this.process = process;
    this.client = client;
    this.locks = locks;
  }

  void run() throws InterruptedException {
    while (board.isIn(Stage.WORK)) {
      if (random.nextInt(20) == 0) {
        acquire(random.nextInt(CONTENDED_LOCKS), Duration.ofMillis(300)).ifPresent(this::release);
      } else {
        var _ = acquire(random.nextInt(CONTENDED_LOCKS, SharedLockBoard.LOCKS), Duration.ZERO);
      }
      if (held.size() > MAX_HELD) {
        release(held.getFirst());
      }
      TimeUnit.MILLISECONDS.sleep(random.nextLong(2 * PAUSE_MILLIS));
    }
    held.forEach(this::release);
    board.add(process, Count.RELEASED_ALL);
    while (!board.isIn(Stage.ACQUIRE_ALL)) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    for (int number = client * LOCKS_PER_CLIENT;
        number < (client + 1) * LOCKS_PER_CLIENT;
        number++) {
      acquire(number, Duration.ZERO).ifPresent(any -> board.add(process, Count.FINAL_ACQUISITIONS));
    }
  }

  private Optional<Acquisition> acquire(int number, Duration waitTimeout)
      throws InterruptedException {
    try {
      return locks
          .acquire(LockRequest.of("Tenants/" + number + "/Report").waitTimeout(waitTimeout))
          .map(lock -> recordGrant(new Acquisition(number, lock, new AtomicBoolean())));
    } catch (LocksUnavailableException e) {
      return Optional.empty();
    }
  }

  private Acquisition recordGrant(Acquisition acquisition) {
    if (board.highestEpoch(acquisition.number()) == acquisition.lock().epoch()) {
      board.add(process, Count.HELD_TWICE);
    }
    board.recordEpoch(acquisition.number(), acquisition.lock().epoch());
    board.add(process, Count.GRANTED);
    held.add(acquisition);
    return acquisition;
  }

  private void release(Acquisition acquisition) {
    checkLock(acquisition);
    acquisition.finished().set(true);
    held.remove(acquisition);
    acquisition.lock().close();
  }

  /**
   * Checks all held locks. Called from another thread, because the client's own thread may be
   * waiting for an unreachable cluster.
   */
  void checkLocks() {
    held.forEach(this::checkLock);
  }

  /**
   * Checks one lock. The board is read first: if it shows a later holder and the lock is still
   * valid afterwards, the lock has two holders.
   */
  private void checkLock(Acquisition acquisition) {
    boolean superseded = board.highestEpoch(acquisition.number()) != acquisition.lock().epoch();
    boolean valid = acquisition.lock().isValid();
    if (valid && superseded) {
      board.add(process, Count.HELD_TWICE);
    } else if (!valid && !acquisition.finished().getAndSet(true)) {
      board.add(process, Count.LOST);
    }
  }
}
