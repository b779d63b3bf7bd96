package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.server.Haproxy;
import io.baton.jepsen.server.Nginx;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs a load balancer under {@code baton run --ip} on machines 0 and 1, in front of a web server
 * on machine 2. The client requests a page from both addresses, before and after a switchover and a
 * crash.
 */
@Requires({Need.NGINX, Need.CURL})
final class FloatingBalancerIT extends AddressTestBase {
  private static final int PORT = 8080;
  private static final String PAGE = "served by the backend";

  @Test
  void batonProxyServesAtTheAddresses() throws InterruptedException {
    startBackend();
    String baton = ClusterPlan.of(1).home() + "/bin/baton";
    failOver(List.of(baton, "proxy", "backend", "--listen", ":" + PORT));
  }

  @Test
  @Requires(Need.HAPROXY)
  void haproxyServesAtTheAddresses() throws InterruptedException {
    String configuration =
        """
        defaults
          mode http
          timeout connect 5s
          timeout client 30s
          timeout server 30s
        listen web
          bind :::%d v4v6
          server backend %s
        """
            .formatted(PORT, startBackend());
    failOver(new Haproxy(network.machine(1)).configure(configuration).command());
  }

  /** Starts the web server as the only member of its own group, and returns its address. */
  private String startBackend() {
    Nginx nginx = new Nginx(network.machine(2));
    nginx.serve(PAGE);
    testbed.createGroup("backend", GroupSpec.getDefaultInstance());
    testbed
        .member("backend", "web")
        .on(nginx.machine())
        .options("--address=" + nginx.address())
        .start(nginx.command());
    return nginx.address();
  }

  private void failOver(List<String> balancer) throws InterruptedException {
    BatonGroup group = startPair(balancer, member -> member);
    int holder = group.awaitSettled();
    awaitPage(holder);
    group.switchover(holder, 1 - holder);
    awaitPage(1 - holder);
    group.member(1 - holder).killNode();
    awaitPage(holder);
  }

  private void awaitPage(int holder) throws InterruptedException {
    network.awaitHolder(List.of(holder));
    for (AddressFamily family : AddressFamily.values()) {
      ProbedNetwork.await(
          "the page at " + family.url(PORT),
          () ->
              network
                  .client()
                  .run(
                      "curl --silent --globoff --noproxy '*' --max-time 2 '%s' || true"
                          .formatted(family.url(PORT)))
                  .equals(PAGE));
    }
  }
}
