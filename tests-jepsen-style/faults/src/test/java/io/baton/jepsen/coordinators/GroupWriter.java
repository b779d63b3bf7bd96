package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.Operator;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/** Creates one group after another on its own thread, with this process's current credentials. */
final class GroupWriter implements AutoCloseable {
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final Queue<OperatorException> failures = new ConcurrentLinkedQueue<>();
  private final Operator operator;
  private final Thread thread;
  private volatile boolean stopped;

  GroupWriter(Testbed testbed, Duration pause) {
    operator =
        Operator.builder(String.join(",", testbed.cluster().harnessEndpoints()))
            .timeout(Duration.ofMinutes(1))
            .connect();
    thread = new Thread(() -> write(pause), "group-writer");
    thread.start();
  }

  private void write(Duration pause) {
    while (!stopped) {
      String group = "w" + thread.threadId() + "-" + (acknowledged.size() + failures.size());
      try {
        acknowledged.put(
            group,
            operator.groups().create(group, GroupSpec.getDefaultInstance()).getCreatedRevision());
      } catch (OperatorException failure) {
        failures.add(failure);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  /** Waits until that many more groups have been acknowledged. */
  void awaitMore(int count) {
    int enough = acknowledged.size() + count;
    await().atMost(Coordinators.TIMEOUT).until(() -> acknowledged.size() >= enough);
  }

  /** Returns the revision at which each acknowledged group was created. */
  Map<String, Long> acknowledged() {
    return Map.copyOf(acknowledged);
  }

  /** Asserts that the writer still makes progress, and that none of its commands has failed. */
  void assertNoFailure() {
    awaitMore(1);
    assertThat(failures).isEmpty();
  }

  /** Stops after the command that is in flight. */
  @Override
  public void close() {
    stopped = true;
    Uninterruptibles.joinUninterruptibly(thread);
    operator.close();
  }
}
