package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs two members from {@code examples/python}, which speak the gRPC protocol themselves. */
@Tag(Area.OPERATIONS)
@Requires({Need.PYTHON, Need.PYTHON_GRPC})
@WithTestbed
final class PythonExampleIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String ACTIVE = "active under epoch ";

  private Testbed testbed;
  private Machine machine;
  private long epoch;

  @BeforeEach
  void generateStubs(Testbed given) {
    testbed = given;
    machine = testbed.machine("python");
    machine.run(
        """
        cp '%1$s'/examples/python/*.py .
        protoc -I '%1$s'/proto/src/main/protobuf --python_out . baton/v1/{session,types}.proto
        touch work
        """
            .formatted(Checkout.root()));
  }

  @Test
  @Tag(Tier.SOAK)
  void theLeaseMovesWithoutOverlappingWork() throws Exception {
    startCluster(1, "12s");
    ChildProcess a = join("a");
    awaitTakeover("a");
    ChildProcess b = join("b");

    testbed.shell().run("baton switchover jobs --to b --timeout 1m");
    awaitTakeover("b");
    checkReportedStop("a");

    ProcessSuspension frozen = b.freeze();
    awaitTakeover("a");
    frozen.release();
    Await.until("b to be passive", TIMEOUT, () -> !lastLine("b").startsWith(ACTIVE));
    awaitPresent("b");

    a.stop();
    awaitTakeover("b");
    checkReportedStop("a");

    join("a");
    b.kill9();
    awaitTakeover("a");
    await().atMost(TIMEOUT).until(() -> epochsOfWork().contains(epoch));
    assertThat(epochsOfWork()).isSorted();
  }

  @Test
  @Tag(Tier.SOAK)
  void aSlowSignalHandlerDoesNotStallTheMember() {
    machine.write(
        "slow.py",
        """
        import signal, socket, time, member
        member.INITIAL_TTL_SECONDS = 1
        silent = socket.create_server(("127.0.0.1", 0))
        it = member.Member([f"127.0.0.1:{silent.getsockname()[1]}"], "jobs", "a", print, print)
        signal.signal(signal.SIGALRM, lambda *_: (time.sleep(2 * member.POLL_SECONDS), it.close()))
        signal.setitimer(signal.ITIMER_REAL, 0.2)
        it.run()
        print("closed")
        """);

    assertThat(machine.run("timeout 15 /usr/bin/python3 slow.py")).contains("closed");
  }

  /** A member that has not found the new leader within the TTL would become passive. */
  @Test
  @Tag(Tier.SOAK)
  void theActiveMemberKeepsItsLeaseIfTheLeaderIsFrozenOrKilled() throws Exception {
    LocalCluster cluster = startCluster(3, "8s");
    join("a");
    awaitTakeover("a");
    join("b");

    ProcessSuspension frozen = cluster.freeze(cluster.awaitLeader(TIMEOUT));
    checkRolesLast(Duration.ofSeconds(10));
    frozen.release();
    cluster.kill9(cluster.awaitLeader(TIMEOUT));
    checkRolesLast(Duration.ofSeconds(10));

    testbed.shell().run("baton switchover jobs --to b --timeout 1m");
    awaitTakeover("b");
    checkReportedStop("a");
  }

  private LocalCluster startCluster(int size, String ttl) throws InterruptedException {
    LocalCluster cluster = testbed.startCluster(size);
    testbed
        .shell()
        .run(
            "echo '{group: jobs, ttl: "
                + ttl
                + ", cool-down: 0s}' | baton apply -f - --timeout 1m");
    return cluster;
  }

  private ChildProcess join(String id) throws InterruptedException {
    String endpoints = String.join(",", testbed.cluster().endpoints());
    ChildProcess member =
        machine.start(id, List.of("/usr/bin/python3", "service.py", endpoints, "jobs", id, "work"));
    awaitPresent(id);
    return member;
  }

  private void awaitPresent(String id) throws InterruptedException {
    Await.until(
        id + " to join",
        TIMEOUT,
        () ->
            testbed.operator().status().getMembersList().stream()
                .filter(m -> m.getId().equals(id) && m.getPresence() == Presence.PRESENCE_PRESENT)
                .anyMatch(m -> m.getReadiness() == Readiness.READINESS_READY));
  }

  private void awaitTakeover(String id) throws InterruptedException {
    Await.until(id + " to be active", TIMEOUT, () -> lastLine(id).startsWith(ACTIVE));
    long next = Long.parseLong(lastLine(id).substring(ACTIVE.length()));
    assertThat(next).isGreaterThan(epoch);
    epoch = next;
  }

  /** Checks that the last lease ended because its holder reported a stop, not by expiry. */
  private void checkReportedStop(String id) {
    assertThat(testbed.admin().events(0))
        .filteredOn(event -> event.getType().equals("LEASE_ENDED"))
        .last()
        .returns(id, Event::getMember)
        .returns(Cause.CAUSE_STOPPED, Event::getCause);
    assertThat(lastLine(id)).doesNotStartWith(ACTIVE);
  }

  private void checkRolesLast(Duration duration) {
    await()
        .during(duration)
        .atMost(duration.multipliedBy(2))
        .untilAsserted(() ->
            assertThat(machine.readLog("a") + machine.readLog("b"))
                .isEqualTo(ACTIVE + epoch + "\n"));
  }

  private String lastLine(String id) {
    return machine.readLog(id).lines().reduce("", (earlier, later) -> later);
  }

  /** Returns the epochs of the work items, in the order of their times. */
  private List<Long> epochsOfWork() throws IOException {
    return Files.readAllLines(machine.directory().resolve("work")).stream()
        .map(line -> line.split(" ", -1))
        .sorted(Comparator.comparing(item -> new BigDecimal(item[0])))
        .map(item -> Long.parseLong(item[1]))
        .toList();
  }
}
