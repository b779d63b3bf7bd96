package io.baton.coordinator.rpc.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.UnaryResponse;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a real gRPC server that assumes a heap with room for 16 watches, and 48 KB of responses.
 */
@Timeout(60)
final class CallAdmissionTest {
  private static final int WATCHES = 16;
  private static final int WINDOW_BYTES = 1_024;
  private static final String LARGE = "x".repeat(30_000);
  private static final ListGroupsRequest LIST = ListGroupsRequest.getDefaultInstance();

  private static final ConditionFactory SOON =
      Awaitility.await().pollInterval(Duration.ofMillis(1));

  private final AtomicLong nanos = new AtomicLong();
  private final BlockingQueue<ServerCallStreamObserver<WatchResponse>> watches =
      new LinkedBlockingQueue<>();
  private final Semaphore cancelled = new Semaphore(0);
  private final Semaphore responded = new Semaphore(0);
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final Server server;

  CallAdmissionTest() throws IOException {
    CallAdmission admission =
        new CallAdmission(6L * WATCHES * CallAdmission.CALL_BYTES, nanos::get);
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .addTransportFilter(admission)
            .intercept(admission)
            .addService(new Watches())
            .addService(new LargeResponses())
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    server.shutdownNow();
  }

  @Test
  void oneConnectionsWatchesLeaveRoomForOtherConnectionsAndForRequests() throws Exception {
    ManagedChannel greedy = connect();
    List<Unread> calls = Stream.generate(() -> watch(greedy)).limit(WATCHES).toList();
    SOON.until(
        () -> watches.size() + calls.stream().filter(c -> c.end.isDone()).count() == WATCHES);
    assertThat(watches).hasSize(WATCHES / 2);
    assertThat(calls).anyMatch(c -> c.end.getNow(null) == ErrorCode.ERROR_CODE_OVERLOADED);
    watches.clear();

    watch(connect());

    assertThat(watches.take()).isNotNull();
    assertThat(AdminServiceGrpc.newBlockingStub(greedy).listGroups(LIST)).isNotNull();
  }

  @Test
  void aCallThatEndsReturnsItsMemory() throws Exception {
    ManagedChannel channel = connect();
    for (int i = 0; i < WATCHES; i++) {
      Unread call = watch(channel);
      watches.take().onNext(events(LARGE));
      call.call.cancel("done", null);
      cancelled.acquire();
    }

    assertThat(AdminServiceGrpc.newBlockingStub(channel).listGroups(LIST)).isNotNull();
  }

  @Test
  void aWatchThatIsReadGetsMoreThanThePoolHolds() throws Exception {
    Unread call = watch(connect());
    call.call.request(Integer.MAX_VALUE);
    ServerCallStreamObserver<WatchResponse> watch = watches.take();
    for (int i = 0; i < 5; i++) {
      watch.onNext(events(LARGE));
      SOON.until(watch::isReady);
    }
    watch.onCompleted();

    assertThat(call.end.get()).isEqualTo(ErrorCode.ERROR_CODE_UNSPECIFIED);
  }

  @Test
  void aWatchThatIsNotReadQueuesOneMessageAndIsThenClosed() throws Exception {
    Unread call = watch(connect());
    ServerCallStreamObserver<WatchResponse> watch = watches.take();
    watch.onNext(events("x".repeat(WINDOW_BYTES + 1)));
    assertThat(watch.isReady()).isFalse();

    nanos.set(TimeUnit.SECONDS.toNanos(AdmittedCall.MAX_UNREAD_SECONDS));
    assertThat(watch.isReady()).isFalse();
    call.call.request(Integer.MAX_VALUE);

    assertThat(call.end.get()).isEqualTo(ErrorCode.ERROR_CODE_OVERLOADED);
    cancelled.acquire();
  }

  @Test
  void unreadResponsesShedOnlyTheQueriesOfTheirConnection() throws Exception {
    ManagedChannel greedy = connect();
    var _ = new Unread(greedy, AdminServiceGrpc.getListGroupsMethod(), LIST);
    responded.acquire();
    var admin = AdminServiceGrpc.newBlockingStub(greedy);

    assertThatThrownBy(() -> admin.listGroups(LIST))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED")
        .hasMessageContaining("responses that are not read");
    assertThat(admin.createGroup(CreateGroupRequest.getDefaultInstance()).hasGroup()).isTrue();
    assertThat(AdminServiceGrpc.newBlockingStub(connect()).listGroups(LIST)).isNotNull();
  }

  @Test
  void aLargeRequestCountsUntilItsCallEnds() throws Exception {
    ManagedChannel greedy = connect();
    CreateGroupRequest large = CreateGroupRequest.newBuilder().setName("x".repeat(3_000)).build();
    var _ = new Unread(greedy, AdminServiceGrpc.getCreateGroupMethod(), large);
    responded.acquire();

    assertThatThrownBy(() -> AdminServiceGrpc.newBlockingStub(greedy).createGroup(large))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED");
    assertThat(responded.availablePermits()).as("further requests executed").isZero();
  }

  private ManagedChannel connect() {
    channels.add(
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
            .usePlaintext()
            .flowControlWindow(WINDOW_BYTES)
            .build());
    return channels.getLast();
  }

  private static Unread watch(ManagedChannel channel) {
    return new Unread(
        channel, WatchServiceGrpc.getWatchMethod(), WatchRequest.getDefaultInstance());
  }

  private static WatchResponse events(String text) {
    return WatchResponse.newBuilder().addEvents(Event.newBuilder().setGroup(text)).build();
  }

  /** A call whose client has asked for no message. */
  private static final class Unread {
    final ClientCall<?, ?> call;

    /** The code of the error, which is unspecified if the call has succeeded. */
    final CompletableFuture<ErrorCode> end = new CompletableFuture<>();

    <Q, A> Unread(ManagedChannel channel, MethodDescriptor<Q, A> method, Q request) {
      ClientCall<Q, A> started = channel.newCall(method, CallOptions.DEFAULT);
      started.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              var detail = trailers.get(GrpcErrors.DETAIL);
              end.complete(detail == null ? ErrorCode.ERROR_CODE_UNSPECIFIED : detail.getCode());
            }
          },
          new Metadata());
      started.sendMessage(request);
      started.halfClose();
      call = started;
    }
  }

  private final class Watches extends WatchServiceGrpc.WatchServiceImplBase {
    @Override
    public void watch(WatchRequest request, StreamObserver<WatchResponse> out) {
      var call = (ServerCallStreamObserver<WatchResponse>) out;
      call.setOnCancelHandler(cancelled::release);
      watches.add(call);
    }
  }

  private final class LargeResponses extends AdminServiceGrpc.AdminServiceImplBase {
    private final Group group = Group.newBuilder().setName(LARGE).build();

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> out) {
      UnaryResponse.send(out, ListGroupsResponse.newBuilder().addGroups(group).build());
      responded.release();
    }

    @Override
    public void createGroup(CreateGroupRequest request, StreamObserver<CreateGroupResponse> out) {
      UnaryResponse.send(out, CreateGroupResponse.newBuilder().setGroup(group).build());
      responded.release();
    }
  }
}
