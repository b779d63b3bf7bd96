package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.membership.Roster;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** Keys with leases under one prefix. A subscriber reads the prefix, and then watches it. */
final class EtcdRoster implements Roster {
  private static final int TTL_SECONDS = TTL_MILLIS / 1_000;
  private static final Subscriber SILENT =
      new Subscriber() {
        @Override
        public void joined(String member) {}

        @Override
        public void left(String member) {}
      };

  private final EtcdNodes nodes;
  private final String prefix = "group-" + UUID.randomUUID() + "/";
  private final List<ManagedChannel> clients;
  private final List<EtcdSession> sessions = new ArrayList<>();
  private final List<Long> leases;

  EtcdRoster(EtcdNodes nodes, int clientCount) {
    this.nodes = nodes;
    this.clients =
        IntStream.range(0, clientCount).mapToObj(nodes::address).map(GrpcCalls::channel).toList();
    this.leases = clients.stream().map(client -> openSession(client).join()).toList();
  }

  private CompletableFuture<Long> openSession(ManagedChannel client) {
    EtcdSession session = new EtcdSession(client, TTL_SECONDS);
    sessions.add(session);
    return session.open();
  }

  private CompletableFuture<?> put(ManagedChannel client, String member, long lease) {
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(EtcdNodes.bytes(prefix + member))
            .setValue(EtcdNodes.bytes(ADDRESS))
            .setLease(lease)
            .build();
    return GrpcCalls.response(KVGrpc.newFutureStub(client).put(request));
  }

  @Override
  public void subscribe(int number, Subscriber subscriber) {
    new View(clients.get(number % clients.size()), subscriber).open().join();
  }

  @Override
  public AutoCloseable join(String member) {
    var _ = put(clients.get(0), member, leases.get(0));
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder().setKey(EtcdNodes.bytes(prefix + member)).build();
    return () ->
        GrpcCalls.response(KVGrpc.newFutureStub(clients.get(0)).deleteRange(delete)).join();
  }

  @Override
  public IntSupplier startSubscribingMember(int number) {
    ManagedChannel client = clients.get(number % clients.size());
    View view = new View(client, SILENT);
    var unusedJoin = openSession(client).thenCompose(lease -> put(client, "m" + number, lease));
    var unusedWatch = view.open();
    return view.members::size;
  }

  @Override
  public SessionSet createMembers(int count) {
    return new EtcdSessions(nodes, prefix, count, TTL_SECONDS);
  }

  @Override
  public void close() {
    sessions.forEach(EtcdSession::close);
  }

  /** One subscriber's members, with their addresses. */
  private final class View implements StreamObserver<WatchResponse> {
    private final ManagedChannel client;
    private final Subscriber subscriber;
    private final Map<String, String> members = new ConcurrentHashMap<>();
    private final ByteString start = EtcdNodes.bytes(prefix);
    private final ByteString end = EtcdNodes.bytes(prefix.replace('/', '0'));

    View(ManagedChannel client, Subscriber subscriber) {
      this.client = client;
      this.subscriber = subscriber;
    }

    CompletableFuture<?> open() {
      RangeRequest all = RangeRequest.newBuilder().setKey(start).setRangeEnd(end).build();
      return GrpcCalls.response(KVGrpc.newFutureStub(client).range(all))
          .thenAccept(this::watchAfter);
    }

    private void watchAfter(RangeResponse present) {
      present.getKvsList().forEach(this::add);
      WatchCreateRequest.Builder watch =
          WatchCreateRequest.newBuilder()
              .setKey(start)
              .setRangeEnd(end)
              .setStartRevision(present.getHeader().getRevision() + 1);
      WatchGrpc.newStub(client)
          .watch(this)
          .onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
    }

    private String idOf(KeyValue entry) {
      return entry.getKey().substring(start.size()).toStringUtf8();
    }

    private void add(KeyValue entry) {
      String member = idOf(entry);
      members.put(member, entry.getValue().toStringUtf8());
      subscriber.joined(member);
    }

    @Override
    public void onNext(WatchResponse response) {
      for (Event event : response.getEventsList()) {
        if (event.getType() == Event.EventType.PUT) {
          add(event.getKv());
        } else {
          members.remove(idOf(event.getKv()));
          subscriber.left(idOf(event.getKv()));
        }
      }
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onCompleted() {}
  }
}
