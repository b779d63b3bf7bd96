package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.query.ImpactBuilder;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.OldTokenUser;
import io.baton.proto.v1.PreviewAccessChangeRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other coordinators about the watches that they serve, which the leader does not see. The
 * queries must be started on the core thread. They do not block, and complete on any thread.
 */
final class PeerWatchers {
  /** Leaves time to apply a change before the client gives up its attempt. */
  private static final long IMPACT_TIMEOUT_MILLIS = 800;

  private static final long STATUS_TIMEOUT_MILLIS = 5_000;

  private final String self;
  private final Executor threads;
  private volatile @Nullable BiFunction<String, String, Channel> channels;

  /** Creates an instance that opens channels on the given threads, because that may block. */
  PeerWatchers(String self, Executor threads) {
    this.self = self;
    this.threads = threads;
  }

  /** Sets the source of a channel for a coordinator's id and API address. */
  void connect(BiFunction<String, String, Channel> source) {
    channels = source;
  }

  /** Returns the watches that an access change would end. The future never fails. */
  CompletableFuture<Impact> impactOf(ChangeAccessRequest change, ClusterState state) {
    PreviewAccessChangeRequest request =
        PreviewAccessChangeRequest.newBuilder().setChange(change).setLocal(true).build();
    List<CompletableFuture<Impact>> responses =
        askAll(
                state,
                AccessServiceGrpc.getPreviewAccessChangeMethod(),
                request,
                IMPACT_TIMEOUT_MILLIS)
            .entrySet()
            .stream()
            .sorted(Map.Entry.comparingByKey())
            .map(each ->
                each.getValue()
                    .thenApply(DryRunResult::getImpact)
                    .exceptionally(failure -> unchecked(each.getKey())))
            .toList();
    return all(responses)
        .thenApply(impacts -> {
          ImpactBuilder combined = new ImpactBuilder();
          impacts.forEach(combined::addAll);
          return combined.build();
        });
  }

  /** Returns the watches that use an old token at the coordinators that respond. Never fails. */
  CompletableFuture<List<OldTokenUser>> oldTokenUsers(ClusterState state) {
    GetStatusRequest request =
        GetStatusRequest.newBuilder().setLocal(true).setWithoutGroups(true).build();
    List<CompletableFuture<List<OldTokenUser>>> responses =
        askAll(state, AdminServiceGrpc.getGetStatusMethod(), request, STATUS_TIMEOUT_MILLIS)
            .values()
            .stream()
            .map(status ->
                status
                    .thenApply(GetStatusResponse::getOldTokenUsersList)
                    .exceptionally(failure -> List.of()))
            .toList();
    return all(responses).thenApply(lists -> lists.stream().flatMap(List::stream).toList());
  }

  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
        .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
  }

  /** Sends the request to every other coordinator, and returns the responses by its id. */
  private <Q, A> Map<String, CompletableFuture<A>> askAll(
      ClusterState state, MethodDescriptor<Q, A> method, Q request, long timeoutMillis) {
    BiFunction<String, String, Channel> source = channels;
    Map<String, CompletableFuture<A>> responses = new HashMap<>();
    for (CoordinatorInfo peer : state.coordinators().values()) {
      if (source != null && !peer.retired() && !peer.id().equals(self)) {
        responses.put(
            peer.id(),
            CompletableFuture.completedFuture(peer.apiAddress())
                .thenApplyAsync(address -> source.apply(peer.id(), address), threads)
                .thenCompose(channel -> ask(channel, method, request, timeoutMillis))
                .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS));
      }
    }
    return responses;
  }

  private static <Q, A> CompletableFuture<A> ask(
      Channel channel, MethodDescriptor<Q, A> method, Q request, long timeoutMillis) {
    CompletableFuture<A> response = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(
        channel.newCall(
            method, CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS)),
        request,
        new StreamObserver<>() {
          @Override
          public void onNext(A message) {
            response.complete(message);
          }

          @Override
          public void onError(Throwable failure) {
            response.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {}
        });
    return response;
  }

  private static Impact unchecked(String id) {
    return Impact.newBuilder()
        .addUnchecked(
            "Not checked: the proxies and watches that are connected to coordinator "
                + id
                + ", which did not respond in time.")
        .build();
  }
}
