package io.baton.jepsen.bench.systems;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.jepsen.bench.EndpointRotation;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Load clients for Baton. Each client updates a setting of its own group through the leader. */
final class BatonClients implements LoadClients {
  private static final int PROMOTE_MILLIS = 30_000;

  private final List<ManagedChannel> channels;
  private final EndpointRotation rotation;
  private final LocalCluster cluster;
  private final List<Client> clients;

  /** The state of one client, which has at most one request in flight. */
  private static final class Client {
    private final String group;
    private final String id = UUID.randomUUID().toString();
    private final AtomicLong sequence = new AtomicLong();
    private volatile long revision;
    private volatile long term;

    Client(String group, long revision) {
      this.group = group;
      this.revision = revision;
    }
  }

  BatonClients(BatonNodes nodes, int count, Duration attemptTimeout) throws InterruptedException {
    cluster = nodes.cluster();
    channels = nodes.cluster().harnessEndpoints().stream().map(GrpcCalls::channel).toList();
    int leader = nodes.leader();
    rotation = new EndpointRotation(count, channels.size(), client -> leader, attemptTimeout);
    long base = nodes.revision();
    List<CompletableFuture<Client>> created = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      CreateGroupRequest request = BatonNodes.newGroup(base, GroupSpec.getDefaultInstance());
      created.add(
          GrpcCalls.response(stub(leader).createGroup(request))
              .thenApply(response -> new Client(request.getName(), response.getRevision())));
    }
    clients = created.stream().map(CompletableFuture::join).toList();
  }

  @Override
  public CompletableFuture<?> write(int client) {
    Client state = clients.get(client);
    long sequence = state.sequence.incrementAndGet();
    UpdateGroupRequest request =
        UpdateGroupRequest.newBuilder()
            .setId(
                RequestId.newBuilder()
                    .setClient(state.id)
                    .setSequence(sequence)
                    .setBaseRevision(state.revision)
                    .setAnsweredBelow(sequence))
            .setName(state.group)
            .setSpec(GroupSpec.newBuilder().setPromoteMillis(PROMOTE_MILLIS + sequence % 1_000))
            .build();
    return rotation
        .send(client, node -> GrpcCalls.response(stub(node).updateGroup(request)))
        .whenComplete((response, failure) -> followHint(client, failure))
        .thenAccept(response -> state.revision = response.getRevision());
  }

  @Override
  public CompletableFuture<?> read(int client) {
    GetGroupRequest request =
        GetGroupRequest.newBuilder().setName(clients.get(client).group).build();
    return rotation.send(client, node -> GrpcCalls.response(stub(node).getGroup(request)));
  }

  /** Like Baton's own clients, goes to a leader of a later term when a coordinator names one. */
  private void followHint(int client, @Nullable Throwable failure) {
    Metadata trailers = failure == null ? null : Status.trailersFromThrowable(failure);
    ErrorDetail detail = trailers == null ? null : InboundCodec.detail(trailers);
    Client state = clients.get(client);
    if (detail != null && detail.getLeader().getTerm() > state.term) {
      cluster
          .index(detail.getLeader().getId())
          .ifPresent(node -> {
            state.term = detail.getLeader().getTerm();
            rotation.redirect(client, node);
          });
    }
  }

  private AdminServiceFutureStub stub(int node) {
    return AdminServiceGrpc.newFutureStub(channels.get(node));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
