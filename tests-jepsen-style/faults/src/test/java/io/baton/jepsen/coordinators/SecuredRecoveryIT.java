package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HelloRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows the manual's commands to recover a single coordinator that requires TLS from a corrupt
 * disk.
 */
@Timeout(300)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class SecuredRecoveryIT {
  @Test
  void recoversEverythingBeforeTheCorruptRecord(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(1));
    OperatorShell console = OperatorShell.at(cluster, 0).with(Credentials.VARIABLE, "admin");
    MutualTls.require(testbed);
    cluster.startAll();
    cluster.awaitServing();
    assertRaftPortRejects(cluster, Credentials.NONE, "the connection is plaintext");
    assertRaftPortRejects(
        cluster, Credentials.ofThisProcess(), "requires a coordinator certificate");
    console.run("for group in sound rotten; do baton group create $group --timeout 1m; done");
    long before = status(cluster).getRevision();
    cluster.kill9(0);
    corruptLog(cluster.dataDirectory(0));

    assertThatThrownBy(() ->
            console.run(
                Manual.commands(
                    "operations/disaster-recovery.md", "Recovering from the last disk")))
        .hasMessageContaining("does not require TLS");
    OperatorShell secured =
        console
            .with("BATON_TLS_CA", "coordinator-n1/ca.crt")
            .with("BATON_TLS_CERT", "coordinator-n1/tls.crt")
            .with("BATON_TLS_KEY", "coordinator-n1/tls.key");
    assertThat(
            secured.run(
                Manual.commands(
                    "operations/disaster-recovery.md", "Recovering from the last disk")))
        .contains("Damaged:", "1 (sound)", "all changes after revision " + (before - 1));
    cluster.startAll();
    cluster.awaitServing();

    assertThat(status(cluster).getGroupsList()).extracting(Group::getName).containsExactly("sound");
    assertThat(status(cluster).getRevision()).isGreaterThan(before + (1L << 32));
  }

  private static GetStatusResponse status(LocalCluster cluster) {
    return cluster.admin(0, Duration.ofMinutes(1)).getStatus(GetStatusRequest.getDefaultInstance());
  }

  private static void assertRaftPortRejects(
      LocalCluster cluster, Credentials credentials, String reason) {
    ManagedChannel channel =
        new Dialer(credentials).open(NettyChannelBuilder.forTarget(cluster.raftAddress(0)));
    var vote =
        AdminServiceGrpc.getHelloMethod().toBuilder()
            .setFullMethodName("ratis.grpc.RaftServerProtocolService/requestVote")
            .build();
    try {
      assertThatThrownBy(() ->
              ClientCalls.blockingUnaryCall(
                  channel, vote, CallOptions.DEFAULT, HelloRequest.getDefaultInstance()))
          .hasMessageMatching("(?s)(UNAVAILABLE|PERMISSION_DENIED).*");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(cluster.log(0))
                  .content()
                  .containsPattern("connect to the Raft port.*" + reason));
    } finally {
      channel.shutdownNow();
    }
  }

  private static void corruptLog(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      Path segment =
          files
              .filter(file -> file.toString().contains("log_inprogress"))
              .findFirst()
              .orElseThrow();
      Files.writeString(
          segment,
          Files.readString(segment, StandardCharsets.ISO_8859_1).replace("rotten", "Rotten"),
          StandardCharsets.ISO_8859_1);
    }
  }
}
