package io.baton.jepsen.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.OperatorException;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.MemberPreference;
import io.baton.testing.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that change the cluster and take leases, and remember what was acknowledged. One thread
 * controls it.
 */
final class Workload implements AutoCloseable {
  static final Duration TTL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SERVICE = "service";

  /** The numbers of member priorities that make a command about 0.1 KB, 5 KB or 15 KB long. */
  private static final List<Integer> PADDINGS = List.of(0, 80, 80, 240);

  private final Testbed testbed;
  private final Random random = new Random(Seed.get());
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<Long> epochs = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean running;
  private int changes;
  private int members;

  Workload(Testbed testbed) {
    this.testbed = testbed;
    testbed.admin().create(SERVICE, TTL.toMillis());
  }

  /** Starts the clients, which keep trying while the cluster is down. */
  void start() {
    running = true;
    repeat(() -> change(PADDINGS.get(random.nextInt(PADDINGS.size()))), Duration.ofMillis(10));
    repeat(this::takeLease, Duration.ofMillis(250));
  }

  /** Starts only a client whose commands all have the largest size. */
  void startLargeChanges() {
    running = true;
    repeat(this::makeLargeChange, Duration.ZERO);
  }

  private void repeat(Runnable step, Duration pause) {
    Runnable loop =
        () -> {
          while (running) {
            step.run();
            LockSupport.parkNanos(pause.toNanos());
          }
        };
    clients.add(CompletableFuture.runAsync(loop, task -> new Thread(task, "workload").start()));
  }

  /** Sends one command of the largest size. No other client may be making changes. */
  void makeLargeChange() {
    change(Collections.max(PADDINGS));
  }

  /** Creates a group, and replaces the spec of another. An unchanged spec would not be logged. */
  private void change(int padding) {
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build();
    String group = "change-" + changes++;
    GroupSpec.Builder large = spec.toBuilder();
    for (int i = 0; i < padding; i++) {
      large
          .getPreferenceBuilder()
          .putMembers(
              "padding-".repeat(6) + changes + "-" + i,
              MemberPreference.newBuilder().setPriority(1).build());
    }
    try {
      testbed.operator().apply(Map.of(group, spec, "padding", large.build()));
      acknowledged.add(group);
    } catch (OperatorException e) {
      System.out.println(group + " was not acknowledged: " + e.getMessage());
    }
  }

  /** Uses a new agent, because one that knows the earlier epochs would refuse a repeated one. */
  private void takeLease() {
    CompletableFuture<Long> epoch = new CompletableFuture<>();
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            epoch.complete(lease.epoch());
          }

          @Override
          public void onPassive(Cause cause) {}
        };
    Agent agent =
        Agent.builder()
            .endpoints(testbed.cluster().harnessEndpoints().toArray(String[]::new))
            .shutdownHook(false)
            .group(SERVICE)
            .member("member-" + members++)
            .readiness(Readiness.READY)
            .listener(listener)
            .start();
    try (agent) {
      await().pollInterval(Duration.ofMillis(20)).forever().until(() -> epoch.isDone() || !running);
    }
    if (epoch.isDone()) {
      epochs.add(epoch.join());
    }
  }

  /** Lets the clients end after their current requests, and does not wait. */
  void stop() {
    running = false;
  }

  /** Runs the clients until both have made progress, and checks all that they ever saw. */
  void verify() throws InterruptedException {
    close();
    int enoughChanges = acknowledged.size() + 3;
    int enoughEpochs = epochs.size() + 1;
    start();
    Await.until("acknowledged changes", TIMEOUT, () -> acknowledged.size() >= enoughChanges);
    Await.until("new leases", TIMEOUT, () -> epochs.size() >= enoughEpochs);
    close();
    Set<String> stored = testbed.admin().groups().keySet();
    assertThat(acknowledged.stream().filter(group -> !stored.contains(group)))
        .as("acknowledged changes that were lost")
        .isEmpty();
    assertThat(epochs).as("the granted epochs").isSorted().doesNotHaveDuplicates();
  }

  @Override
  public void close() {
    stop();
    clients.forEach(CompletableFuture::join);
    clients.clear();
  }

  @Override
  public String toString() {
    return acknowledged.size() + " acknowledged changes, " + epochs.size() + " epochs";
  }
}
