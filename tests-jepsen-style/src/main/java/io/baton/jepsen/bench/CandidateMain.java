package io.baton.jepsen.bench;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.jepsen.bench.systems.EtcdNodes;
import io.baton.jepsen.bench.systems.EtcdSession;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.grpc.ManagedChannel;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;

/**
 * An election candidate that runs in its own process, so that it can be killed. Prints {@link
 * System#nanoTime} when it is elected, and runs until it is terminated.
 *
 * <p>Each candidate uses the shortest session timeout that its system allows, as a user who wants
 * fast failover would.
 */
public final class CandidateMain {
  /**
   * The minimum session timeout of ZooKeeper with its default tick. {@link #ETCD_SECONDS} is the
   * minimum for etcd with its defaults.
   */
  private static final int KEEPER_MILLIS = 4_000;

  private static final long ETCD_SECONDS = 2;

  private CandidateMain() {}

  /**
   * Runs the candidate. The arguments are the system's name, its comma-separated addresses, the
   * election's name, and the candidate's name.
   */
  public static void main(String[] arguments) throws Exception {
    List<String> addresses = List.of(arguments[1].split(","));
    String role = arguments[2];
    switch (arguments[0]) {
      case "etcd" -> etcd(addresses, role);
      case "ZooKeeper" -> keeper(arguments[1], role);
      default -> baton(addresses, role, arguments[3]);
    }
    Thread.currentThread().join();
  }

  private static void elected() {
    System.out.println(System.nanoTime());
  }

  private static void baton(List<String> addresses, String group, String member) {
    Agent unused =
        Agent.builder()
            .endpoints(addresses.toArray(new String[0]))
            .group(group)
            .member(member)
            .readiness(Readiness.READY)
            .listener(
                new RoleListener() {
                  @Override
                  public void onActive(Lease lease) {
                    elected();
                  }

                  @Override
                  public void onPassive(Cause cause) {}
                })
            .start();
  }

  private static void etcd(List<String> addresses, String role) {
    ManagedChannel channel = GrpcCalls.channel(addresses.get(0));
    long lease = new EtcdSession(channel, ETCD_SECONDS).open().join();
    var unused =
        ElectionGrpc.newBlockingStub(channel)
            .campaign(
                CampaignRequest.newBuilder()
                    .setName(EtcdNodes.bytes(role))
                    .setLease(lease)
                    .build());
    elected();
  }

  private static void keeper(String addresses, String role) throws Exception {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(
            addresses, KEEPER_MILLIS, KEEPER_MILLIS, new RetryForever(100));
    client.start();
    LeaderLatch latch = new LeaderLatch(client, "/" + role);
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            elected();
          }

          @Override
          public void notLeader() {}
        });
    latch.start();
  }
}
