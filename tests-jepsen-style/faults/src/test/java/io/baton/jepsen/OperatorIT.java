package io.baton.jepsen;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.lock.HeldLock;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.OperatorException;
import io.baton.operator.Switchover;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.LockClaim;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the Java admin client against a real coordinator. Nothing listens on the client's first
 * endpoint.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class OperatorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final GroupSpec SPEC = GroupSpec.newBuilder().setTtlMillis(30_000).build();

  private LocalCluster cluster;
  private Operator operator;

  @BeforeAll
  void start() throws InterruptedException {
    cluster = LocalCluster.started(ClusterPlan.of(1));
    operator = connect();
  }

  private Operator connect() {
    return Operator.builder("127.0.0.1:" + FreePorts.free(1).get(0) + "," + cluster.apiAddress(0))
        .name("deployer")
        .timeout(TIMEOUT)
        .connect();
  }

  @AfterAll
  void stop() {
    operator.close();
    cluster.close();
  }

  private Agent member(String group, String id) {
    Agent agent =
        Agent.builder()
            .endpoints(cluster.apiAddress(0))
            .group(group)
            .member(id)
            .readiness(Readiness.READY)
            .start();
    await()
        .atMost(TIMEOUT)
        .until(() ->
            operator.status().getMembersList().stream()
                .anyMatch(m -> m.getGroup().equals(group) && m.getId().equals(id)));
    return agent;
  }

  @Test
  void switchesOverAndDrainsAndFindsTheSwitchoverInTheHistory() throws InterruptedException {
    operator.apply(Map.of("pay", SPEC));
    try (Agent a = member("pay", "a")) {
      assertThat(a.group().awaitActive(TIMEOUT)).isPresent();
      try (Agent b = member("pay", "b")) {
        Switchover order = operator.switchover("pay", "b");
        Switchover.Result result = order.await(TIMEOUT);
        assertThat(result.active()).isEqualTo("b");
        assertThat(result.epoch()).isEqualTo(b.group().lease().orElseThrow().epoch());

        List<Event> seen = new ArrayList<>();
        operator.watch("pay", order.response().getRevision(), event -> !seen.add(event));
        assertThat(seen)
            .singleElement()
            .extracting(event -> event.getActor().getName())
            .isEqualTo("deployer");

        operator.drain("pay", "b").await(TIMEOUT);
        assertThat(b.group().lease()).isEmpty();
        assertThat(group("pay").getDrainedList()).containsExactly("b");
        operator.undrain("pay", "b");
        assertThat(group("pay").getDrainedList()).isEmpty();
      }
    }
  }

  private Group group(String name) {
    return operator.localStatus().getGroupsList().stream()
        .filter(group -> group.getName().equals(name))
        .findAny()
        .orElseThrow();
  }

  @Test
  void appliesAllSpecsOrNone() {
    GroupSpec invalid = GroupSpec.newBuilder().setTtlMillis(1).build();
    GroupSpec longer = GroupSpec.newBuilder().setTtlMillis(40_000).build();
    operator.apply(Map.of("one", SPEC));

    assertThatThrownBy(() -> operator.apply(Map.of("one", longer, "two", invalid)))
        .hasMessageContainingAll("two: ", "ttl", "nothing was changed")
        .isInstanceOfSatisfying(
            OperatorException.class, e -> assertThat(e.code()).isEqualTo(ExitCode.USAGE));

    AppliedGroup changed = requireNonNull(operator.apply(Map.of("one", longer)).get("one"));
    assertThat(changed.getBefore().getTtlMillis()).isEqualTo(30_000);
    assertThat(group("one").getSpec().getTtlMillis()).isEqualTo(40_000);
  }

  @Test
  void locksAreListedOverSeveralPages() throws InterruptedException {
    operator.apply(Map.of("many", SPEC));
    List<String> names = IntStream.range(1_000, 2_010).mapToObj(i -> "Reports/" + i).toList();
    try (Agent a = member("many", "a")) {
      List<HeldLock> held =
          names.parallelStream()
              .map(name -> a.group().locks().tryLock(name).orElseThrow())
              .toList();

      List<LockClaim> listed = operator.locks("many");

      assertThat(listed).map(LockClaim::getName).isEqualTo(names);
      assertThat(OperatorShell.of(cluster).run("baton locks many --timeout 1m"))
          .containsPattern("many +Reports/2009 +a +HELD +" + held.get(held.size() - 1).epoch());
      held.parallelStream().forEach(HeldLock::close);
    }
    assertThat(operator.locks("many")).isEmpty();
  }

  @Test
  void closeInterruptsAWatchOnAnotherThread() {
    Operator other = connect();
    CompletableFuture<Event> first = new CompletableFuture<>();
    long from =
        requireNonNull(operator.apply(Map.of("watched", SPEC)).get("watched")).getSpecRevision();
    CompletableFuture<Void> watch =
        CompletableFuture.runAsync(
            () -> other.watch("watched", from, event -> first.complete(event) || first.isDone()));
    first.join();

    other.close();

    assertThatThrownBy(watch::join)
        .cause()
        .isInstanceOfSatisfying(
            OperatorException.class, e -> assertThat(e.code()).isEqualTo(ExitCode.INTERRUPTED));
  }
}
