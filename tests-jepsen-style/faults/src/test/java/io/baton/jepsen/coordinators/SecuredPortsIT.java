package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Keys;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that the cluster's access roles also apply to the HTTP ports and to the members' peer
 * ports.
 */
@Timeout(300)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class SecuredPortsIT {
  private final LocalCluster cluster;
  private final OperatorShell admin;
  private final List<String> ports =
      FreePorts.free(3).stream().map(port -> "127.0.0.1:" + port).toList();

  SecuredPortsIT(Testbed testbed) throws InterruptedException {
    cluster = testbed.prepareCluster(ClusterPlan.of(1));
    admin = OperatorShell.at(cluster, 0).with(Credentials.VARIABLE, "coordinator-n1");
    MutualTls.require(testbed);
    MutualTls.authenticateAs(testbed, "coordinator-n1");
    admin.run(
        """
        for name in web-1 web-2 stranger; do baton certs issue $name --host 127.0.0.1; done
        baton certs init --ca other
        baton certs issue web-2 --ca other --to foreign
        cp baton-ca/ca.crt foreign
        """);
    cluster.startAll();
    cluster.awaitServing();
    admin.run("baton group create web --timeout 1m");
    admin.run("baton access grant 'web-*' agent --groups web --timeout 1m");
  }

  @Test
  void aTrustedCertificateGrantsOnlyThePermissionsOfItsRole() throws Exception {
    admin.run("baton access disable --timeout 1m");
    String role = ports.get(0) + "/role";
    String roleOfUnlisted = ports.get(2) + "/role";
    String ready = cluster.httpAddress(0) + "/ready";
    System.setProperty(Credentials.PROPERTY, keys("web-1").toString());
    try (AgentRuntime strangerRuntime = new AgentRuntime(4, keys("stranger"));
        Agent agent =
            Agent.builder()
                .endpoints(cluster.apiAddress(0))
                .group("web")
                .member("web-1")
                .http(ports.get(0))
                .peers(ports.get(1))
                .start();
        Agent unlisted =
            Agent.builder()
                .endpoints(cluster.apiAddress(0))
                .group("web")
                .member("unlisted")
                .http(ports.get(2))
                .runtime(strangerRuntime)
                .start()) {
      eventually(() -> assertThat(agent.isConnected()).isTrue());
      eventually(() -> assertThat(read("stranger", role)).contains("web-1"));
      eventually(() -> assertThat(read("web-2", roleOfUnlisted)).contains("unlisted"));

      admin.run("baton access enable --force --timeout 1m");
      eventually(() ->
          assertThat(read("stranger", role)).contains("no known role").doesNotContain("web-1"));
      eventually(() -> assertThat(unlisted.isConnected()).isFalse());
      eventually(() ->
          assertThat(read("web-2", roleOfUnlisted))
              .contains("no known role")
              .doesNotContain("unlisted"));
      assertThat(read("stranger", ready)).contains("no known role");
      assertThat(read("web-2", ready)).contains("n1");
      assertThat(requestAgreement("foreign", cluster.raftAddress(0), ""))
          .isNotEqualTo(Status.Code.OK);
      eventually(() ->
          assertThat(cluster.log(0))
              .content()
              .contains("what=\"read /ready\"", "what=\"connect to the Raft port\""));

      cluster.kill9(0);
      eventually(() -> assertThat(agent.isConnected()).isFalse());
      assertThat(read("web-2", role)).contains("web-1");
      assertThat(requestAgreement("web-2", ports.get(1), "web-2")).isEqualTo(Status.Code.OK);
      assertThat(requestAgreement("web-2", ports.get(1), "web-3"))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
      assertThat(requestAgreement("stranger", ports.get(1), "stranger"))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
      assertThat(requestAgreement("foreign", ports.get(1), "web-2"))
          .isEqualTo(Status.Code.UNAUTHENTICATED);
    }
  }

  @Test
  void renewingATokenDoesNotRemoveTheLimitToGroups() throws Exception {
    admin.run("baton access grant oncall operator --groups shop --timeout 1m");

    assertThat(admin.run("! baton access grant oncall operator --token t --timeout 1m 2>&1"))
        .contains("--groups 'shop'");
    assertThat(admin.run("baton access list --timeout 1m")).contains("shop");

    admin.run("baton access grant oncall operator --all-groups --timeout 1m");
    assertThat(admin.run("baton access list --timeout 1m")).doesNotContain("shop");
  }

  private Path keys(String name) {
    return cluster.directory().resolve(name);
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
  }

  private String read(String name, String page) throws IOException, InterruptedException {
    Keys keys = Credentials.in(keys(name)).keys();
    var tls =
        (JdkSslContext)
            SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(keys.trust())
                .keyManager(keys.key().orElseThrow(), keys.chain())
                .build();
    return HttpClient.newBuilder()
        .proxy(HttpClient.Builder.NO_PROXY)
        .sslContext(tls.context())
        .build()
        .send(
            HttpRequest.newBuilder(URI.create("https://" + page)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private Status.Code requestAgreement(String name, String address, String member) {
    ManagedChannel channel =
        new Dialer(Credentials.in(keys(name)))
            .open(NettyChannelBuilder.forTarget(address).proxyDetector(target -> null));
    try {
      var _ =
          PeerServiceGrpc.newBlockingStub(channel)
              .agree(AgreeRequest.newBuilder().setGroup("web").setMember(member).build());
      return Status.Code.OK;
    } catch (StatusRuntimeException rejection) {
      return rejection.getStatus().getCode();
    } finally {
      channel.shutdownNow();
    }
  }
}
