package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ChartFixture.awaitValue;
import static io.baton.jepsen.kubernetes.ChartFixture.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.function.Executable;

/**
 * The active member of the group "jobs", on which the coordinators and the Service agree.
 *
 * @param response the pod's name, and an ID that changes whenever the application is promoted
 */
record ActiveRole(String pod, long epoch, String response) {
  private static final URI SERVICE = URI.create("http://jobs.jobs.svc/");

  static ActiveRole await() throws InterruptedException {
    return awaitValue("the Service to reach the holder of the lease", ActiveRole::find);
  }

  /** Waits for another activation, which must have a higher epoch. */
  ActiveRole awaitSuccessor() throws InterruptedException {
    ActiveRole after =
        awaitValue(
            "the Service to reach a new activation",
            () -> find().filter(role -> !role.response.equals(response)));
    assertThat(after.epoch).isGreaterThan(epoch);
    return after;
  }

  private static Optional<ActiveRole> find() {
    String response = request(1_000);
    return lease(status())
        .filter(lease -> response.startsWith(lease.getMember() + " "))
        .map(lease -> new ActiveRole(lease.getMember(), lease.getEpoch(), response));
  }

  /** Asks the Service by its name, and so through kube-proxy. Returns the body or the error. */
  static String request(int timeoutMillis) {
    try {
      var connection = SERVICE.toURL().openConnection();
      connection.setConnectTimeout(timeoutMillis);
      connection.setReadTimeout(timeoutMillis);
      connection.setRequestProperty("Connection", "close");
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  /**
   * Asserts that the lease survives the operation, and that the same activation answers five
   * requests per second meanwhile.
   */
  static void assertUnchangedBy(Executable operation) throws Throwable {
    ActiveRole before = await();
    Queue<String> responses = new ConcurrentLinkedQueue<>();
    ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          client.scheduleWithFixedDelay(() -> responses.add(request(10_000)), 0, 200, MILLISECONDS);
      operation.execute();
      before.assertHeldForOneTtl();
    } finally {
      client.shutdown();
    }
    assertThat(client.awaitTermination(1, MINUTES)).isTrue();
    assertThat(responses.stream().distinct()).containsExactly(before.response);
  }

  /** A member that has lost contact with the coordinators stays active for up to one TTL. */
  private void assertHeldForOneTtl() throws InterruptedException {
    long startMillis = status().getAtMillis();
    ChartFixture.await(
        "the lease to outlast its TTL",
        () -> {
          GetStatusResponse status = status();
          assertThat(lease(status).map(Lease::getEpoch)).as("the epoch of %s", pod).hasValue(epoch);
          return status.getAtMillis() > startMillis + lease(status).orElseThrow().getTtlMillis();
        });
  }

  private static Optional<Lease> lease(GetStatusResponse status) {
    return status.getGroupsList().stream()
        .filter(group -> group.getName().equals("jobs"))
        .flatMap(group -> group.getLeasesList().stream())
        .findFirst();
  }
}
