package io.baton.jepsen.fuzz;

import com.google.protobuf.Message;
import io.baton.internal.v1.PeerGrpc;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DoctorServiceGrpc;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.LoggingServiceGrpc;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.baton.testing.FreePorts;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Starts a coordinator and an agent, and fuzzes their ports. Afterwards both must still work, and
 * must not use many more resources than before.
 *
 * <p>The agent is stopped before the API port is fuzzed, because it would run the health checks of
 * a mutated spec.
 */
final class PortFuzz {
  private final LocalCluster cluster;
  private final Traffic traffic;

  private PortFuzz(LocalCluster cluster, Traffic traffic) {
    this.cluster = cluster;
    this.traffic = traffic;
  }

  /** Sends the given number of messages to each port of a cluster without TLS. */
  static void run(FuzzCampaign campaign, long messages) throws Exception {
    run(
        campaign,
        cluster -> {
          cluster.startAll();
          cluster.awaitServing();
          return new PlainTraffic(campaign, messages);
        });
  }

  /**
   * Sends the given number of messages of each inexpensive kind to each port of a cluster with TLS
   * and access control.
   */
  static void runSecured(FuzzCampaign campaign, long messages) throws Exception {
    run(
        campaign,
        cluster -> {
          SecuredCluster.start(cluster);
          return new SecuredTraffic(campaign, messages, cluster.directory());
        });
  }

  private interface Starter {
    Traffic start(LocalCluster cluster) throws Exception;
  }

  private static void run(FuzzCampaign campaign, Starter starter) throws Exception {
    try (LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(1))) {
      int earlierFailures = campaign.failures().size();
      boolean passed = false;
      try {
        PortFuzz fuzz = new PortFuzz(cluster, starter.start(cluster));
        fuzz.addGroup("orders");
        fuzz.fuzzAgent();
        fuzz.fuzzCoordinator();
        passed = campaign.failures().size() == earlierFailures;
      } finally {
        if (!passed) {
          cluster.keepFiles();
          System.out.println("The logs are in " + cluster.directory());
        }
      }
    }
  }

  private void fuzzAgent() throws Exception {
    List<Integer> ports = FreePorts.free(2);
    int http = ports.get(0);
    ChildProcess agent = IdleMember.start(cluster, http, ports.get(1), traffic.memberCredentials());
    try {
      awaitPage(http, "/active");
      Footprint before = Footprint.of(agent.process().pid());
      traffic.http("agent's HTTP port", http, "/role", "/groups/orders/active?draining=404");
      traffic.grpc(
          "agent's peer port",
          ports.get(1),
          "baton.v1.PeerService/Agree",
          peers -> peers.methods(PeerServiceGrpc.getServiceDescriptor()));
      awaitPage(http, "/active");
      before.awaitReturnToBaseline("the agent", agent.process().pid());
    } finally {
      agent.kill9();
    }
  }

  private void fuzzCoordinator() throws Exception {
    Footprint before = Footprint.of(cluster.pid(0));
    int http = port(cluster.httpAddress(0));
    traffic.raft(
        "Raft port",
        port(cluster.raftAddress(0)),
        "ratis.grpc.RaftServerProtocolService/requestVote");
    traffic.api(
        "API port",
        port(cluster.apiAddress(0)),
        "baton.v1.AdminService/Hello",
        PortFuzz::apiMethods);
    traffic.http("HTTP port", http, "/health", "/ready", "/metrics", "/ui/");
    addGroup("afterwards");
    awaitPage(http, "/ready");
    before.awaitReturnToBaseline("the coordinator", cluster.pid(0));
  }

  private static List<FuzzTarget> apiMethods(GrpcPort api) {
    List<FuzzTarget> methods =
        new ArrayList<>(
            api.methods(
                AdminServiceGrpc.getServiceDescriptor(),
                SessionServiceGrpc.getServiceDescriptor(),
                WatchServiceGrpc.getServiceDescriptor(),
                AccessServiceGrpc.getServiceDescriptor(),
                BackupServiceGrpc.getServiceDescriptor(),
                DoctorServiceGrpc.getServiceDescriptor(),
                LoggingServiceGrpc.getServiceDescriptor(),
                PeerGrpc.getServiceDescriptor(),
                HealthGrpc.getServiceDescriptor(),
                ServerReflectionGrpc.getServiceDescriptor()));
    methods.add(api.afterOpening(SessionServiceGrpc.getSessionMethod(), PortFuzz::openAndJoin));
    return methods;
  }

  private static List<Message> openAndJoin(byte[] input) {
    String id = "a" + Arrays.hashCode(input);
    Open.Builder open =
        Open.newBuilder().setProtocolMin(1).setProtocolMax(1).setAgentId(id).setStreamNumber(1);
    Join.Builder join =
        Join.newBuilder()
            .setJoinId(1)
            .setGroup("orders")
            .setMember(id)
            .setIncarnation(id)
            .setReadiness(Readiness.READINESS_READY);
    return List.of(
        AgentMessage.newBuilder().setOpen(open).build(),
        AgentMessage.newBuilder().setJoin(join).build());
  }

  private void addGroup(String group) {
    cluster
        .admin(0, FuzzCampaign.TIMEOUT)
        .createGroup(
            CreateGroupRequest.newBuilder().setId(newRequestId(cluster)).setName(group).build());
  }

  static RequestId newRequestId(LocalCluster cluster) {
    var admin = cluster.admin(0, FuzzCampaign.TIMEOUT);
    return RequestId.newBuilder()
        .setClient(UUID.randomUUID().toString())
        .setSequence(1)
        .setBaseRevision(admin.hello(HelloRequest.getDefaultInstance()).getRevision())
        .build();
  }

  private static void awaitPage(int port, String page) throws InterruptedException {
    Await.until(page + " to be served", Duration.ofSeconds(90), () -> RawPort.serves(port, page));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
