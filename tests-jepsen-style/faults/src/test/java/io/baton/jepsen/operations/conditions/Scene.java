package io.baton.jepsen.operations.conditions;

import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import io.baton.tls.Credentials;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * The groups and members of one condition, and the means to act on the cluster. The member
 * "orders-2" belongs to the group "orders". Closing the scene removes its members and groups.
 */
final class Scene implements AutoCloseable {
  final SecuredCluster cluster;
  final OpenPage page;

  private final Testbed testbed;
  private final Map<String, Map<String, String>> groups = new HashMap<>();
  private final Map<String, EmbeddedMember> embedded = new HashMap<>();
  private final Map<String, SupervisorProcess> supervised = new HashMap<>();
  private String credentials = SecuredCluster.SERVICES;

  Scene(SecuredCluster cluster, OpenPage page) {
    this.cluster = cluster;
    this.page = page;
    this.testbed = cluster.testbed();
  }

  /** Sets the directory with the credentials of the members that start from now on. */
  void useCredentials(String directory) {
    credentials = directory;
  }

  /**
   * Creates a group with that many embedded members, of which the first is active.
   *
   * @param settings lines of a group file, such as "failover: manual"
   */
  void service(String group, int members, String... settings) throws InterruptedException {
    Map<String, String> all =
        new HashMap<>(Map.of("ttl", "30s", "gather", "0s", "cool-down", "0s"));
    for (String line : settings) {
      String[] parts = line.split(": ", 2);
      all.put(parts[0], parts[1]);
    }
    groups.put(group, all);
    for (int i = 1; i <= members; i++) {
      start(group + "-" + i);
      group(group).awaitActive(group + "-1");
    }
  }

  /** Starts embedded members, and waits until they are ready. */
  void start(String... ids) {
    for (String id : ids) {
      startWithoutWaiting(id);
      awaitReady(id);
    }
  }

  void startWithoutWaiting(String id) {
    String group = groupOf(id);
    Map<String, String> settings = Objects.requireNonNull(groups.get(group));
    List<String> endpoints = testbed.cluster().endpoints();
    embedded.put(id, new EmbeddedMember(endpoints, cluster.path(credentials), group, id, settings));
  }

  /** Stops embedded members gracefully. */
  void stop(String... ids) {
    List.of(ids).forEach(id -> Objects.requireNonNull(embedded.remove(id)).close());
  }

  EmbeddedMember member(String id) {
    return Objects.requireNonNull(embedded.get(id));
  }

  /**
   * Starts a member under {@code baton run} on a machine of that name, and waits until it is ready.
   */
  void supervise(String id, Duration ttl, String... command) {
    String group = groupOf(id);
    if (groups.putIfAbsent(group, Map.of()) == null) {
      testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(ttl.toMillis()).build());
    }
    supervised.put(
        id,
        testbed
            .member(group, id)
            .variable(Credentials.VARIABLE, cluster.path(credentials).toString())
            .start(List.of(command)));
    awaitReady(id);
  }

  private void awaitReady(String id) {
    waitUntil(id + " is ready", () -> group(groupOf(id)).isReady(id));
  }

  /** Waits for a condition. An exception means that it does not hold yet. */
  void waitUntil(String description, Callable<Boolean> condition) {
    await(description)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(200))
        .atMost(SecuredCluster.TIMEOUT)
        .ignoreExceptions()
        .until(condition);
  }

  TestGroup group(String name) {
    return new TestGroup(operator(), name);
  }

  Operator operator() {
    return testbed.operator();
  }

  Machine machine(String name) {
    return testbed.machine(name);
  }

  /** Runs a line in the operator's shell. */
  void run(String line) {
    System.out.println("$ " + line);
    cluster.run(line);
  }

  private static String groupOf(String id) {
    return id.substring(0, id.lastIndexOf('-'));
  }

  @Override
  public void close() {
    supervised.values().forEach(process -> process.supervisor().destroy());
    embedded.values().forEach(EmbeddedMember::close);
    waitUntil(
        "all supervisors have exited",
        () -> supervised.values().stream().noneMatch(SupervisorProcess::isAlive));
    groups.keySet().forEach(operator().groups()::delete);
  }
}
