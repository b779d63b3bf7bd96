package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.EndpointRotation;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.LoadClients;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Load clients for Baton. Each client updates a setting of its own group through the leader. */
final class BatonClients implements LoadClients {
  private static final int PROMOTE_MILLIS = 30_000;

  private final List<ManagedChannel> channels;
  private final EndpointRotation turns;
  private final List<Client> clients;

  /** The state of one client, which has at most one request in flight. */
  private static final class Client {
    private final String group;
    private final String id = UUID.randomUUID().toString();
    private final AtomicLong sequence = new AtomicLong();
    private volatile long revision;

    Client(String group, long revision) {
      this.group = group;
      this.revision = revision;
    }
  }

  BatonClients(BatonNodes nodes, int count, Duration attempt) throws InterruptedException {
    channels = nodes.cluster().harnessEndpoints().stream().map(GrpcCalls::channel).toList();
    int leader = nodes.leader();
    turns = new EndpointRotation(count, channels.size(), client -> leader, attempt);
    long base = nodes.revision();
    List<CompletableFuture<Client>> created = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      CreateGroupRequest request = BatonNodes.newGroup(base, GroupSpec.getDefaultInstance());
      created.add(
          GrpcCalls.answer(stub(leader).createGroup(request))
              .thenApply(answer -> new Client(request.getName(), answer.getRevision())));
    }
    clients = created.stream().map(CompletableFuture::join).toList();
  }

  @Override
  public CompletableFuture<?> write(int client) {
    Client asking = clients.get(client);
    long sequence = asking.sequence.incrementAndGet();
    UpdateGroupRequest request =
        UpdateGroupRequest.newBuilder()
            .setId(
                RequestId.newBuilder()
                    .setClient(asking.id)
                    .setSequence(sequence)
                    .setBaseRevision(asking.revision)
                    .setAnsweredBelow(sequence))
            .setName(asking.group)
            .setSpec(GroupSpec.newBuilder().setPromoteMillis(PROMOTE_MILLIS + sequence % 1_000))
            .build();
    return turns
        .ask(client, node -> GrpcCalls.answer(stub(node).updateGroup(request)))
        .thenAccept(answer -> asking.revision = answer.getRevision());
  }

  @Override
  public CompletableFuture<?> read(int client) {
    GetGroupRequest request =
        GetGroupRequest.newBuilder().setName(clients.get(client).group).build();
    return turns.ask(client, node -> GrpcCalls.answer(stub(node).getGroup(request)));
  }

  private AdminServiceFutureStub stub(int node) {
    return AdminServiceGrpc.newFutureStub(channels.get(node));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
