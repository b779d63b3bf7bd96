package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.Candidates;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.machine.Await;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Campaigns in etcd's election service, all under one lease. */
public final class EtcdCandidates implements Candidates {
  private final ManagedChannel channel;
  private final long lease;
  private final List<CompletableFuture<CampaignResponse>> campaigns;

  public EtcdCandidates(Candidacy candidacy, Listener listener) {
    channel = GrpcCalls.channel(candidacy.addresses().get(0));
    lease = new EtcdSession(channel, candidacy.ttlMillis() / 1_000).open().join();
    campaigns = candidacy.names().stream().map(this::campaign).toList();
    for (CompletableFuture<CampaignResponse> campaign : campaigns) {
      var unused = campaign.thenRun(listener::elected);
    }
  }

  private CompletableFuture<CampaignResponse> campaign(String name) {
    return GrpcCalls.response(
        ElectionGrpc.newFutureStub(channel)
            .campaign(
                CampaignRequest.newBuilder()
                    .setName(EtcdNodes.bytes(name))
                    .setLease(lease)
                    .build()));
  }

  /** Each campaign attaches a key to the lease. */
  @Override
  public void awaitRegistered() throws InterruptedException {
    LeaseTimeToLiveRequest request =
        LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
    Await.until(
        "the campaigns' keys",
        Duration.ofMinutes(2),
        () ->
            LeaseGrpc.newBlockingStub(channel).leaseTimeToLive(request).getKeysCount()
                == campaigns.size());
  }

  @Override
  public void resign() {
    List<CompletableFuture<?>> resignations =
        campaigns.stream().<CompletableFuture<?>>map(each -> resign(each.join())).toList();
    resignations.forEach(CompletableFuture::join);
  }

  private CompletableFuture<?> resign(CampaignResponse won) {
    return GrpcCalls.response(
        ElectionGrpc.newFutureStub(channel)
            .resign(ResignRequest.newBuilder().setLeader(won.getLeader()).build()));
  }
}
