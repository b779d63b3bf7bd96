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
 * One client of the locks trial. It holds its last 80 locks, so that four out of five locks are
 * held at any time. It also queues for a few locks that all clients contend for.
 */
final class LockClient {
  private static final int KEPT = 80;
  private static final int WANTED_BY_ALL = 5;
  private static final int SHARE =
      SharedLockBoard.LOCKS / (SharedLockBoard.PROCESSES * SharedLockBoard.CLIENTS_EACH);
  private static final long PAUSE_MILLIS = 100;

  private record Had(int number, HeldLock lock, AtomicBoolean ended) {}

  private final SharedLockBoard board;
  private final int process;
  private final int client;
  private final Locks locks;
  private final Random random = new Random();
  private final Deque<Had> held = new ConcurrentLinkedDeque<>();

  LockClient(SharedLockBoard board, int process, int client, Locks locks) {
    this.board = board;
    this.process = process;
    this.client = client;
    this.locks = locks;
  }

  void run() throws InterruptedException {
    while (board.isIn(Stage.WORK)) {
      if (random.nextInt(20) == 0) {
        take(random.nextInt(WANTED_BY_ALL), Duration.ofMillis(300)).ifPresent(this::release);
      } else {
        var unused = take(random.nextInt(WANTED_BY_ALL, SharedLockBoard.LOCKS), Duration.ZERO);
      }
      if (held.size() > KEPT) {
        release(held.getFirst());
      }
      TimeUnit.MILLISECONDS.sleep(random.nextLong(2 * PAUSE_MILLIS));
    }
    held.forEach(this::release);
    board.add(process, Count.EMPTY);
    while (!board.isIn(Stage.GATHER)) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    for (int number = client * SHARE; number < (client + 1) * SHARE; number++) {
      take(number, Duration.ZERO).ifPresent(any -> board.add(process, Count.GATHERED));
    }
  }

  private Optional<Had> take(int number, Duration patience) throws InterruptedException {
    try {
      return locks
          .acquire(LockRequest.of("Tenants/" + number + "/Report").waitTimeout(patience))
          .map(lock -> note(new Had(number, lock, new AtomicBoolean())));
    } catch (LocksUnavailableException e) {
      board.add(process, Count.UNANSWERED);
      return Optional.empty();
    }
  }

  private Had note(Had had) {
    if (board.signature(had.number()) == had.lock().epoch()) {
      board.add(process, Count.HELD_TWICE);
    }
    board.sign(had.number(), had.lock().epoch());
    board.add(process, Count.GRANTED);
    held.add(had);
    return had;
  }

  private void release(Had had) {
    judge(had);
    had.ended().set(true);
    held.remove(had);
    had.lock().close();
  }

  /**
   * Checks all held locks. Called from another thread, because the client's own thread may be
   * waiting for an unreachable cluster.
   */
  void look() {
    held.forEach(this::judge);
  }

  /**
   * Checks one lock. The board is read first: if it shows a later holder and the lock is still
   * valid afterwards, the lock has two holders.
   */
  private void judge(Had had) {
    boolean followed = board.signature(had.number()) != had.lock().epoch();
    boolean valid = had.lock().isHeld();
    if (valid && followed) {
      board.add(process, Count.HELD_TWICE);
    } else if (!valid && !had.ended().getAndSet(true)) {
      board.add(process, Count.LOST);
    }
  }
}
