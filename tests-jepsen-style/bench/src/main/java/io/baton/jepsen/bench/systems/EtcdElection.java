package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.bench.GrpcCalls;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.ResignRequest;
import io.grpc.ManagedChannel;
import java.util.concurrent.CompletableFuture;

/** Two candidates in an etcd election. In a handover, the elected candidate resigns. */
final class EtcdElection implements ElectionPair {
  private final ByteString name = EtcdNodes.key();
  private Candidacy elected;
  private Candidacy waiting;

  private final class Candidacy {
    private final ManagedChannel channel;
    private final long lease;
    private CompletableFuture<CampaignResponse> campaign;

    Candidacy(String address) {
      channel = GrpcCalls.channel(address);
      // The lease is never renewed. It outlasts the measurement, and then expires.
      lease = EtcdNodes.lease(channel, 600).join();
      campaign = campaign();
    }

    private CompletableFuture<CampaignResponse> campaign() {
      return GrpcCalls.response(
          ElectionGrpc.newFutureStub(channel)
              .campaign(CampaignRequest.newBuilder().setName(name).setLease(lease).build()));
    }

    void resign() {
      var _ =
          ElectionGrpc.newBlockingStub(channel)
              .resign(ResignRequest.newBuilder().setLeader(campaign.join().getLeader()).build());
    }
  }

  EtcdElection(EtcdNodes nodes) {
    elected = new Candidacy(nodes.address(0));
    var _ = elected.campaign.join();
    waiting = new Candidacy(nodes.address(1));
  }

  @Override
  public long handOver() {
    CompletableFuture<Long> promotion = waiting.campaign.thenApply(response -> System.nanoTime());
    long requestedNanos = System.nanoTime();
    elected.resign();
    long nanos = promotion.join() - requestedNanos;
    Candidacy before = elected;
    elected = waiting;
    waiting = before;
    waiting.campaign = waiting.campaign();
    return nanos;
  }

  @Override
  public void close() {
    elected.channel.shutdownNow();
    waiting.channel.shutdownNow();
  }
}
