package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.Coordinator;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Adds a coordinator that accepts connections, but responds late, as on a busy machine. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class SlowJoinerIT {
  @Test
  void anAdditionWaitsForTheNewCoordinatorUntilItsTimeout(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(1);
    int joiner = cluster.plan();
    cluster.start(joiner);
    await()
        .atMost(SecuredService.TIMEOUT)
        .until(() -> cluster.countInLog(joiner, "baton coordinator add") > 0);
    var _ = cluster.freeze(joiner);
    String raft = cluster.raftAddress(joiner);
    String api = cluster.apiAddress(joiner);
    var request =
        AddCoordinatorRequest.newBuilder()
            .setId("n2")
            .setRaftAddress(raft)
            .setApiAddress(api)
            .build();
    // On a busy machine, the deadline can pass before the rejection arrives.
    await()
        .atMost(SecuredService.TIMEOUT)
        .untilAsserted(() ->
            assertThatThrownBy(
                    () -> cluster.admin(0, Duration.ofSeconds(4)).addCoordinator(request))
                .hasMessageContaining("no coordinator responds at " + api));

    String command =
        "baton coordinator add n2 --raft %s --api %s --timeout 3m".formatted(raft, api);
    FutureTask<String> patient = new FutureTask<>(() -> testbed.shell().run(command));

    new Thread(patient).start();
    await()
        .atMost(SecuredService.TIMEOUT)
        .until(() -> patient.isDone() || cluster.countInLog(0, "has not responded yet") >= 2);
    cluster.releaseAll(joiner);

    assertThat(patient.get()).contains("n2");
    assertThat(testbed.operator().cluster().coordinators())
        .extracting(Coordinator::getId)
        .containsExactly("n1", "n2");
  }
}
