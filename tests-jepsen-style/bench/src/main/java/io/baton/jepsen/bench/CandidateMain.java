package io.baton.jepsen.bench;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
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
  /** The system name that selects a Baton agent with a crash witness. */
  public static final String WITH_WITNESS = "Baton with a witness";

  /**
   * The minimum session timeout of ZooKeeper with its default tick. {@link #ETCD_TTL_SECONDS} is
   * the minimum for etcd with its defaults.
   */
  private static final int ZOOKEEPER_TIMEOUT_MILLIS = 4_000;

  private static final long ETCD_TTL_SECONDS = 2;

  private CandidateMain() {}

  /**
   * Runs the candidate. The arguments are the system's name, its comma-separated addresses, the
   * election's name, and the candidate's name.
   */
  public static void main(String[] arguments) throws Exception {
    List<String> addresses = List.of(arguments[1].split(","));
    String election = arguments[2];
    switch (arguments[0]) {
      case "etcd" -> runEtcd(addresses, election);
      case "ZooKeeper" -> runZooKeeper(arguments[1], election);
      case WITH_WITNESS ->
          runBaton(Agent.builder().crashWitness(), addresses, election, arguments[3]);
      default -> runBaton(Agent.builder(), addresses, election, arguments[3]);
    }
    Thread.currentThread().join();
  }

  private static void reportElected() {
    System.out.println(System.nanoTime());
  }

  private static void runBaton(
      AgentBuilder builder, List<String> addresses, String group, String member) {
    Agent unused =
        builder
            .endpoints(addresses.toArray(new String[0]))
            .group(group)
            .member(member)
            .readiness(Readiness.READY)
            .listener(
                new RoleListener() {
                  @Override
                  public void onActive(Lease lease) {
                    reportElected();
                  }

                  @Override
                  public void onPassive(Cause cause) {}
                })
            .start();
  }

  private static void runEtcd(List<String> addresses, String election) {
    ManagedChannel channel = GrpcCalls.channel(addresses.get(0));
    long lease = new EtcdSession(channel, ETCD_TTL_SECONDS).open().join();
    var unused =
        ElectionGrpc.newBlockingStub(channel)
            .campaign(
                CampaignRequest.newBuilder()
                    .setName(EtcdNodes.bytes(election))
                    .setLease(lease)
                    .build());
    reportElected();
  }

  private static void runZooKeeper(String addresses, String election) throws Exception {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(
            addresses, ZOOKEEPER_TIMEOUT_MILLIS, ZOOKEEPER_TIMEOUT_MILLIS, new RetryForever(100));
    client.start();
    LeaderLatch latch = new LeaderLatch(client, "/" + election);
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            reportElected();
          }

          @Override
          public void notLeader() {}
        });
    latch.start();
  }
}
