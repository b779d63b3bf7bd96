package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.uptime.Work;
import io.baton.jepsen.bench.uptime.Workers;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.grpc.ManagedChannel;

/**
 * Candidates of etcd's election service. As in etcd's own clients, a session renews the lease in
 * the background, and the elected candidate works for as long as the session lasts.
 */
record EtcdWorkers(Candidacy candidacy) implements Workers {
  @Override
  public Worker start(Work work) {
    ManagedChannel channel = GrpcCalls.channel(candidacy.addresses().get(0));
    EtcdSession session = new EtcdSession(channel, candidacy.ttlMillis() / 1_000);
    CampaignRequest campaign =
        CampaignRequest.newBuilder()
            .setName(EtcdNodes.bytes(candidacy.names().get(0)))
            .setLease(session.open().join())
            .build();
    Thread thread =
        work.startThread(() -> {
          var _ = ElectionGrpc.newFutureStub(channel).campaign(campaign).get();
          work.runWhile(() -> !session.isLost());
        });
    return () -> {
      thread.interrupt();
      session.close();
    };
  }
}
