package io.baton.jepsen.fuzz;

import com.google.protobuf.Message;
import io.baton.internal.v1.PeerGrpc;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ChildProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Ports;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.BackupServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Starts a coordinator and an agent, and fuzzes their ports. Afterwards each must still do its
 * work, and hold little more than before.
 *
 * <p>The agent is gone before the API's turn, since it would run the checks of a mutated spec.
 */
final class PortFuzz {
  private static final int CALLERS = 8;

  private final Campaign campaign;
  private final long messages;
  private final LocalCluster cluster;

  private PortFuzz(Campaign campaign, long messages, LocalCluster cluster) {
    this.campaign = campaign;
    this.messages = messages;
    this.cluster = cluster;
  }

  /** Sends that many messages into each port. */
  static void run(Campaign campaign, long messages) throws Exception {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(1))) {
      int known = campaign.faults().size();
      boolean well = false;
      try {
        PortFuzz fuzz = new PortFuzz(campaign, messages, cluster);
        fuzz.create("orders");
        fuzz.agent();
        fuzz.coordinator();
        well = campaign.faults().size() == known;
      } finally {
        if (!well) {
          cluster.keepFiles();
          System.out.println("The logs are in " + cluster.directory());
        }
      }
    }
  }

  private void agent() throws InterruptedException {
    List<Integer> ports = Ports.free(2);
    int http = ports.get(0);
    ChildProcess agent = IdleMember.start(cluster, http, ports.get(1));
    try (GrpcPort peers = new GrpcPort("agent's peer port", ports.get(1))) {
      awaitPage(http, "/active");
      Footprint before = Footprint.of(agent.process().pid());
      send(
          List.of(
              RawPort.http(
                  "agent's HTTP port", http, "/role", "/groups/orders/active?draining=404")));
      send(
          peers.withRawBytes(
              peers.methods(PeerServiceGrpc.getServiceDescriptor()), "baton.v1.PeerService/Agree"));
      awaitPage(http, "/active");
      before.awaitAgain("the agent", agent.process().pid());
    } finally {
      agent.kill9();
    }
  }

  private void coordinator() throws Exception {
    Footprint before = Footprint.of(cluster.pid(0));
    int http = port(cluster.httpAddress(0));
    try (GrpcPort raft = new GrpcPort("Raft port", port(cluster.raftAddress(0)));
        GrpcPort api = new GrpcPort("API port", port(cluster.apiAddress(0)))) {
      send(
          raft.withRawBytes(
              raft.methodsOfRatis(), "ratis.grpc.RaftServerProtocolService/requestVote"));
      List<FuzzTarget> methods =
          new ArrayList<>(
              api.methods(
                  AdminServiceGrpc.getServiceDescriptor(),
                  SessionServiceGrpc.getServiceDescriptor(),
                  WatchServiceGrpc.getServiceDescriptor(),
                  AccessServiceGrpc.getServiceDescriptor(),
                  BackupServiceGrpc.getServiceDescriptor(),
                  PeerGrpc.getServiceDescriptor(),
                  HealthGrpc.getServiceDescriptor(),
                  ServerReflectionGrpc.getServiceDescriptor()));
      methods.add(api.after(SessionServiceGrpc.getSessionMethod(), PortFuzz::openAndJoin));
      send(api.withRawBytes(methods, "baton.v1.AdminService/Hello"));
      send(List.of(RawPort.http("HTTP port", http, "/health", "/ready")));
      create("afterwards");
      awaitPage(http, "/ready");
      before.awaitAgain("the coordinator", cluster.pid(0));
    }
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

  private void send(List<FuzzTarget> targets) throws InterruptedException {
    campaign.run(targets, messages, CALLERS);
  }

  private void create(String group) {
    var admin = cluster.admin(0, Campaign.PATIENCE);
    RequestId.Builder id =
        RequestId.newBuilder()
            .setClient(UUID.randomUUID().toString())
            .setSequence(1)
            .setBaseRevision(admin.hello(HelloRequest.getDefaultInstance()).getRevision());
    admin.createGroup(CreateGroupRequest.newBuilder().setId(id).setName(group).build());
  }

  private static void awaitPage(int port, String page) throws InterruptedException {
    Await.until(page + " to be served", Duration.ofSeconds(90), () -> RawPort.serves(port, page));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
