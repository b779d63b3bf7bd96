package catalog;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Java programs that wait, pause or contend, but work. */
public final class Healthy {
  private static final Object MONITOR = new Object();
  private static final Lock LEFT = new ReentrantLock();
  private static final Lock RIGHT = new ReentrantLock();
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);
  private static int calls;

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "idle-consumer" -> Work.whileActive(Healthy::consume);
      case "long-batch" -> Work.onTimer(Healthy::runBatch);
      case "slow-start" -> Work.withListener(new SlowStarter());
      case "gc-pauses" -> Work.whileActive(Healthy::collectGarbage);
      case "contention" -> Work.whileActive(Healthy::contend);
      case "try-lock" -> Work.whileActive(Work.loop(Healthy::backOff));
      case "unrelated-deadlock" -> Work.whileActive(Healthy::ignoreDeadlock);
      case "delegation" -> Work.whileActive(Work.loop(Healthy::delegate));
      default -> throw new IllegalArgumentException(args[0]);
    }
  }

  /** Gets a burst of messages, and then none for two minutes. */
  private static void consume(Lease lease) throws Exception {
    BlockingQueue<Integer> messages = new SynchronousQueue<>();
    Work.background(
        () -> {
          for (int i = 1; ; i++) {
            messages.put(i);
            Thread.sleep(i % 20 == 0 ? 120_000 : 500);
          }
        });
    while (lease.isValid()) {
      messages.take();
      Work.record(lease);
    }
  }

  /** Every twentieth call takes 90 s. */
  private static void runBatch() throws InterruptedException {
    Thread.sleep(++calls % 20 == 0 ? 90_000 : 10);
  }

  /** Fills a cache for 20 s before it works. */
  private static final class SlowStarter implements RoleListener {
    private Thread thread;

    @Override
    public void onActive(Lease lease) throws InterruptedException {
      Thread.sleep(20_000);
      thread = Work.background(() -> Work.loop(() -> {}).run(lease));
    }

    @Override
    public void onPassive(Cause cause) throws InterruptedException {
      if (thread != null) {
        thread.interrupt();
        thread.join();
      }
    }
  }

  /** Stops the JVM twice a minute for full collections of ten million live objects. */
  private static void collectGarbage(Lease lease) throws Exception {
    List<Object> heap = new LinkedList<>();
    for (int i = 0; i < 10_000_000; i++) {
      heap.add(MONITOR);
    }
    Work.loop(
            () -> {
              if (++calls % 60 == 0) {
                long start = System.nanoTime();
                System.gc();
                System.gc();
                long millis = (System.nanoTime() - start) / 1_000_000;
                System.out.println("paused for " + millis + " ms with " + heap.size() + " objects");
              }
            })
        .run(lease);
  }

  /** Shares a lock with eight threads that hold it all the time. */
  private static void contend(Lease lease) throws Exception {
    Lock lock = new ReentrantLock(true);
    Work.Step useLock =
        () -> {
          lock.lock();
          try {
            synchronized (MONITOR) {
              Thread.sleep(700);
            }
          } finally {
            lock.unlock();
          }
        };
    for (int i = 0; i < 8; i++) {
      Work.background(
          () -> {
            while (lease.isValid()) {
              useLock.run();
            }
          });
    }
    Work.loop(useLock).run(lease);
  }

  /** Forms a cycle of two locks with another thread, which a timeout resolves after 5 s. */
  private static void backOff() throws Exception {
    CyclicBarrier bothHoldOne = new CyclicBarrier(2);
    Thread rival = Work.background(() -> tryBoth(RIGHT, LEFT, bothHoldOne));
    tryBoth(LEFT, RIGHT, bothHoldOne);
    rival.join();
  }

  private static void tryBoth(Lock first, Lock second, CyclicBarrier barrier) throws Exception {
    first.lock();
    try {
      barrier.await();
      if (second.tryLock(5, TimeUnit.SECONDS)) {
        second.unlock();
      }
    } finally {
      first.unlock();
    }
  }

  /** Works beside two threads that are deadlocked for good, and that it never waits for. */
  private static void ignoreDeadlock(Lease lease) throws Exception {
    CyclicBarrier bothHoldOne = new CyclicBarrier(2);
    for (List<Lock> order : List.of(List.of(LEFT, RIGHT), List.of(RIGHT, LEFT))) {
      Work.background(
          () -> {
            order.get(0).lock();
            bothHoldOne.await();
            order.get(1).lock();
          });
    }
    Work.loop(() -> {}).run(lease);
  }

  /** Waits for a pool that takes 15 s for each piece of work. */
  private static void delegate() throws Exception {
    POOL.submit(
            () -> {
              Thread.sleep(15_000);
              return null;
            })
        .get();
  }
}
