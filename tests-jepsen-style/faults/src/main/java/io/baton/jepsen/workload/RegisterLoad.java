package io.baton.jepsen.workload;

import io.baton.jepsen.checker.GroupAction;
import io.baton.jepsen.checker.GroupModel;
import io.baton.jepsen.checker.LinearizabilityChecker;
import io.baton.jepsen.checker.Operation;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A workload in which several clients concurrently read and write a {@link GroupRegister}, and
 * whose histories are checked for linearizability. The clients move to a new register when the
 * current one's history is full. Each register is read once more before its check, which also
 * detects lost acknowledged writes.
 */
public final class RegisterLoad implements AutoCloseable {
  /** A history of up to this many operations can be checked in well under a second. */
  private static final int MAX_OPERATIONS = 160;

  private static final int MAX_UNKNOWN = 6;
  private static final int MAX_STATES = 3_000_000;
  private static final long PAUSE_MILLIS = 25;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final TargetCluster target;
  private final GroupClient.Listener listener;
  private final SplittableRandom random;
  private final List<Thread> threads = new ArrayList<>();
  private final ConcurrentLinkedQueue<GroupRegister> retired = new ConcurrentLinkedQueue<>();
  private final AtomicLong operations = new AtomicLong();
  private long checkedCount;
  private volatile GroupRegister current = new GroupRegister("r-0");
  private int registers;
  private volatile boolean closed;

  /** Starts the clients. */
  public RegisterLoad(TargetCluster target, int clients, long seed, Journal journal) {
    this.target = target;
    this.random = new SplittableRandom(seed);
    this.listener = journal::acknowledged;
    for (int i = 0; i < clients; i++) {
      GroupClient client = client("client-" + i);
      Thread thread = new Thread(() -> run(client), "client-" + i);
      thread.setDaemon(true);
      threads.add(thread);
      thread.start();
    }
  }

  /** Receives acknowledged changes, so that they can be looked up in the event history. */
  public interface Journal {
    /** Called when a change to the group was acknowledged with the given revision. */
    void acknowledged(String group, long revision);
  }

  private GroupClient client(String name) {
    return new GroupClient(name, target, random.split(), listener);
  }

  private void run(GroupClient client) {
    try {
      while (!closed) {
        GroupRegister register = current();
        try {
          client.performRandomOperation(register);
        } finally {
          register.leave();
        }
        operations.incrementAndGet();
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized GroupRegister current() {
    if (current.isFull(MAX_OPERATIONS, MAX_UNKNOWN)) {
      retired.add(current);
      registers++;
      current = new GroupRegister("r-" + registers);
    }
    current.enter();
    return current;
  }

  /** Returns the number of operations that were attempted. */
  public long operations() {
    return operations.get();
  }

  /** Returns the number of operations that were checked. */
  public long checkedCount() {
    return checkedCount;
  }

  /**
   * Reads each retired register one last time, deletes it, and checks its history. Returns the
   * violations. The cluster must be healthy. Blocks for several seconds, and must be called from
   * one thread only.
   */
  public List<String> check() throws InterruptedException {
    List<String> violations = new ArrayList<>();
    GroupClient finalReader = client("judge");
    for (GroupRegister next = retired.poll(); next != null; next = retired.poll()) {
      Await.until(next.name() + " to become idle", TIMEOUT, next::isIdle);
      readAtLeastOnce(finalReader, next);
      finalReader.delete(next);
      violations.addAll(check(next));
    }
    return violations;
  }

  private static void readAtLeastOnce(GroupClient client, GroupRegister register)
      throws InterruptedException {
    int before = register.operations().size();
    for (int i = 0; i < 100 && register.operations().size() == before; i++) {
      client.read(register);
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private List<String> check(GroupRegister register) {
    List<Operation<GroupAction>> history = register.operations();
    checkedCount += history.size();
    LinearizabilityChecker.SearchResult<GroupAction> result =
        LinearizabilityChecker.check(new GroupModel(), history, MAX_STATES);
    return switch (result.conclusion()) {
      case LINEARIZABLE -> List.of();
      case UNDECIDED ->
          List.of(register.name() + ": the linearizability search exceeded its limit");
      case BROKEN ->
          List.of(
              "%s: no order of its %d operations explains %s"
                  .formatted(register.name(), history.size(), result.stuck()));
    };
  }

  /** Waits for the clients to finish their operations, and then retires the current register. */
  @Override
  public void close() {
    closed = true;
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    retired.add(current);
    current = new GroupRegister("r-end");
  }
}
