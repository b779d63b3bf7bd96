package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ExtendRequest;
import io.baton.proto.v1.ExtensionServiceGrpc;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks who can extend a session, and what an operator sees while the disks are stalled. */
@Timeout(600)
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
@Requires(Need.C_COMPILER)
@WithTestbed
final class ExtensionsIT {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  @Test
  void onlyItsOwnAgentExtendsASessionAndTheStatusReportsIt(Testbed testbed) throws Exception {
    IDS.forEach(id -> testbed.machine(id).withShim());
    SecuredService service =
        new SecuredService(
            testbed, ClusterPlan.of(3).withFlags("--timing.election-timeout=1s..2s"));
    for (String name : List.of("web", "other")) {
      service.tokenDirectory(name);
      service.baton(
          "access grant %1$s agent --groups %1$s --members '*' --token %1$s/token".formatted(name));
    }
    int leader = service.cluster.awaitLeader(TIMEOUT);
    int follower = (leader + 1) % 3;
    var own = ExtensionServiceGrpc.newBlockingStub(connect(testbed, follower, "web"));
    var other = ExtensionServiceGrpc.newBlockingStub(connect(testbed, follower, "other"));
    ExtendRequest request = join(connect(testbed, leader, "web"));
    long revision = testbed.operator().status().getRevision();
    IntStream.range(0, 3).forEach(i -> Coordinators.awaitRevision(service.cluster, i, revision));
    IDS.forEach(id -> testbed.machine(id).stallDisk());

    assertThatThrownBy(() -> other.extend(request)).hasMessageContaining("PERMISSION_DENIED");
    assertThat(own.extend(request.toBuilder().setAgentId("guess").build()).getConfirmed())
        .isFalse();
    assertThatThrownBy(() -> own.extend(request.toBuilder().setAgentId("x".repeat(9_999)).build()))
        .hasMessageContainingAll("INVALID_ARGUMENT", "agent_id");
    assertThat(service.baton("status --local")).doesNotContain("extensions");

    await().atMost(TIMEOUT).until(() -> own.extend(request).getConfirmed());
    String status =
        testbed
            .shell()
            .with(Credentials.VARIABLE, "admin")
            .run(
                "baton status -e %s || echo exit=$?".formatted(service.cluster.apiAddress(leader)));
    assertThat(status).containsPattern("1 agent live on extensions, for another \\d+");
  }

  private static Channel connect(Testbed testbed, int index, String account) {
    ManagedChannel channel =
        new Dialer(Credentials.in(testbed.directory().resolve(account)))
            .open(
                NettyChannelBuilder.forTarget(testbed.cluster().harnessAddress(index))
                    .proxyDetector(target -> null));
    testbed.closeAfterwards((AutoCloseable) channel::shutdownNow);
    return channel;
  }

  /** Joins the group on a bare stream, and returns the request that extends the join. */
  private static ExtendRequest join(Channel leader) throws Exception {
    var stream = SessionServiceGrpc.newBlockingV2Stub(leader).session();
    stream.write(
        AgentMessage.newBuilder()
            .setOpen(
                Open.newBuilder()
                    .setProtocolMin(1)
                    .setProtocolMax(1)
                    .setAgentId("secret")
                    .setStreamNumber(1))
            .build());
    String clusterId = stream.read().getWelcome().getClusterId();
    stream.write(
        AgentMessage.newBuilder()
            .setJoin(
                Join.newBuilder()
                    .setJoinId(1)
                    .setGroup("web")
                    .setMember("a")
                    .setIncarnation("1")
                    .setReadiness(Readiness.READINESS_READY))
            .build());
    CoordinatorMessage message;
    do {
      message = stream.read();
    } while (!message.hasJoinAnswer());
    return ExtendRequest.newBuilder()
        .setClusterId(clusterId)
        .setSession(message.getJoinAnswer().getSession())
        .setAgentId("secret")
        .setTicket(message.getJoinAnswer().getTicket())
        .setTtlMillis(60_000)
        .setRemainingMillis(60_000)
        .build();
  }
}
