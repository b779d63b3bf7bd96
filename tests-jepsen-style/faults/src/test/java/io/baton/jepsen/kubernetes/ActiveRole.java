package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.ChartFixture.awaitValue;
import static io.baton.jepsen.kubernetes.ChartFixture.cluster;
import static io.baton.jepsen.kubernetes.ChartFixture.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import io.fabric8.kubernetes.api.model.Pod;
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
 * The active member of an application, on which the coordinators and the Service agree.
 *
 * @param response the pod's name, and an ID that changes whenever the application is promoted
 */
record ActiveRole(Application application, String pod, long epoch, String response) {
  static ActiveRole await(Application application) throws InterruptedException {
    return awaitValue("the Service to reach the holder of the lease", () -> find(application));
  }

  /** Waits for another activation, which must have a higher epoch. */
  ActiveRole awaitSuccessor() throws InterruptedException {
    ActiveRole after =
        awaitValue(
            "the Service to reach a new activation",
            () -> find(application).filter(role -> !role.response.equals(response)));
    assertThat(after.epoch).isGreaterThan(epoch);
    return after;
  }

  /** Deletes the pod, and asserts that the Service follows the role to another one. */
  ActiveRole assertFailoverAfterDeletion() throws InterruptedException {
    application.kubectl("delete pod --wait=false " + pod);
    ActiveRole after = assertServiceFollows();
    assertThat(after.pod).isNotEqualTo(pod);
    return after;
  }

  /** The container restarts under the same member ID, so either pod may become active. */
  void assertFailoverAfterCrash() throws InterruptedException {
    cluster.crash(requirePod());
    assertServiceFollows();
  }

  Pod requirePod() {
    return cluster.client().pods().inNamespace(application.name()).withName(pod).require();
  }

  private ActiveRole assertServiceFollows() throws InterruptedException {
    awaitSuccessor();
    application.awaitPods();
    ActiveRole after = await(application);
    // A Service that also routes to the passive pod would fail about half of these.
    for (int i = 0; i < 20; i++) {
      assertThat(request(application, 60_000)).isEqualTo(after.response);
    }
    assertThat(application.work()).last().extracting(WorkLog.Activation::pod).isEqualTo(after.pod);
    return after;
  }

  private static Optional<ActiveRole> find(Application application) {
    String response = request(application, 1_000);
    return lease(application, status())
        .filter(lease -> response.startsWith(lease.getMember() + " "))
        .map(lease -> new ActiveRole(application, lease.getMember(), lease.getEpoch(), response));
  }

  /** Asks the Service by its name, and so through kube-proxy. Returns the body or the error. */
  private static String request(Application application, int timeoutMillis) {
    try {
      var connection =
          URI.create(application.rename("http://jobs.jobs.svc/")).toURL().openConnection();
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
  static void assertUnchangedBy(Application application, Executable operation) throws Throwable {
    ActiveRole before = await(application);
    Queue<String> responses = new ConcurrentLinkedQueue<>();
    ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    try {
      var _ =
          client.scheduleWithFixedDelay(
              () -> responses.add(request(application, 10_000)), 0, 200, MILLISECONDS);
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
          assertThat(lease(application, status).map(Lease::getEpoch))
              .as("the epoch of %s", pod)
              .hasValue(epoch);
          return status.getAtMillis()
              > startMillis + lease(application, status).orElseThrow().getTtlMillis();
        });
  }

  private static Optional<Lease> lease(Application application, GetStatusResponse status) {
    return status.getGroupsList().stream()
        .filter(group -> group.getName().equals(application.name()))
        .flatMap(group -> group.getLeasesList().stream())
        .findFirst();
  }
}
