package io.baton.jepsen.kubernetes;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The active member of the group "jobs", on which the coordinators and the Service agree. */
record ActiveRole(ServiceClient.Response response, long epoch) {
  /** An operation on the coordinators. */
  interface Operation {
    void run() throws InterruptedException;
  }

  static ActiveRole await(Testbed testbed) throws InterruptedException {
    return Testbed.awaitValue(
        "the Service to reach the holder of the lease",
        () ->
            ServiceClient.get(Duration.ofSeconds(1))
                .flatMap(
                    response ->
                        lease(testbed.status())
                            .filter(lease -> lease.getMember().equals(response.pod()))
                            .map(lease -> new ActiveRole(response, lease.getEpoch()))));
  }

  /**
   * Verifies that the lease survives the operation, and that the same activation answers every
   * request meanwhile. Returns a summary.
   */
  static String verifyUnchanged(Testbed testbed, Operation operation) throws InterruptedException {
    ActiveRole before = await(testbed);
    AtomicInteger requests = new AtomicInteger();
    AtomicInteger wrong = new AtomicInteger();
    ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          client.scheduleWithFixedDelay(
              () -> {
                requests.incrementAndGet();
                if (!ServiceClient.get(Duration.ofSeconds(10))
                    .equals(Optional.of(before.response))) {
                  wrong.incrementAndGet();
                }
              },
              0,
              200,
              TimeUnit.MILLISECONDS);
      operation.run();
      before.verifyForOneTtl(testbed);
    } finally {
      client.shutdown();
    }
    Testbed.check(
        client.awaitTermination(1, TimeUnit.MINUTES) && wrong.get() == 0,
        wrong + " of " + requests + " requests were not answered by " + before.response);
    return "no role changed, and all " + requests + " requests succeeded";
  }

  /** A member that has lost contact with the coordinators stays active for up to one TTL. */
  private void verifyForOneTtl(Testbed testbed) throws InterruptedException {
    long startMillis = testbed.status().getAtMillis();
    Testbed.await(
        "the lease to outlast its TTL",
        () -> {
          GetStatusResponse status = testbed.status();
          Lease lease =
              lease(status)
                  .filter(current -> current.getEpoch() == epoch)
                  .orElseThrow(() -> new IllegalStateException(pod() + " lost its lease"));
          return status.getAtMillis() > startMillis + lease.getTtlMillis();
        });
  }

  String pod() {
    return response.pod();
  }

  private static Optional<Lease> lease(GetStatusResponse status) {
    return status.getGroupsList().stream()
        .filter(group -> group.getName().equals("jobs"))
        .flatMap(group -> group.getLeasesList().stream())
        .findFirst();
  }
}
