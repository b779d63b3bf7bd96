package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's commands for an Auto Scaling group, and takes the load balancer's part. */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.NAMESPACES, Need.HAPROXY})
@WithTestbed
final class ProxyTargetsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String PAGE = "reference/routing.md";
  private static final String SECTION = "AWS with an Auto Scaling group";

  private final String check =
      Manual.block(PAGE, SECTION, "yaml")
          .replaceAll("(?s).*HealthCheckPort: \"(\\d+)\".*HealthCheckPath: (\\S+).*", ":$1$2");

  @Test
  void targetsThatPassReachTheActiveMemberAndAnOutageFailsNone(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    TestGroup group =
        testbed.createGroup("jobs", GroupSpec.newBuilder().setTtlMillis(5_000).build());
    Machine a = startInstance(testbed, "a");
    await().atMost(TIMEOUT).until(() -> request(a).equals(Optional.of("a")));
    Machine b = startInstance(testbed, "b");
    await().atMost(TIMEOUT).until(() -> group.isReady("b") && passes(a) && passes(b));

    FaultRepair cut = a.partitionFrom(List.of(testbed.machine(testbed.cluster().id(0))));
    group.awaitActive("b");
    await("only b passes").atMost(TIMEOUT).until(() -> !passes(a) && passes(b));
    assertThat(request(b)).hasValue("b");

    cut.repair();
    await().atMost(TIMEOUT).until(() -> passes(a) && group.isReady("a"));
    assertThat(request(a)).hasValue("b");

    testbed.cluster().kill9(0);
    await("both pass without coordinators")
        .atMost(TIMEOUT)
        .during(Duration.ofSeconds(10))
        .pollInterval(Duration.ofMillis(500))
        .until(() -> passes(a) && passes(b));
  }

  /** The service is an HAProxy that responds with the instance's name. */
  private static Machine startInstance(Testbed testbed, String name) {
    Machine machine = testbed.machine(name);
    machine.write(
        "service.cfg",
        """
        frontend service
            mode http
            bind :9000
            timeout client 1m
            http-request return status 200 content-type text/plain string %s
        """
            .formatted(name));
    machine.write(
        "service", "#!/bin/sh\nexec " + Programs.get("haproxy") + " -db -f service.cfg\n");
    machine.run("chmod +x service");
    String variables =
        "export PATH=%s/bin:$PATH BATON_ENDPOINTS=%s PRIVATE_IP=%s; "
            .formatted(
                ClusterPlan.of(1).home(), testbed.cluster().apiAddress(0), machine.address());
    // The machines share their host name, which is the default ID of a member.
    List<String> commands =
        Manual.commands(PAGE, SECTION)
            .replace("baton run", "baton run --member " + name)
            .lines()
            .toList();
    for (int i = 0; i < commands.size(); i++) {
      machine.start("command-" + i, List.of("bash", "-c", variables + "exec " + commands.get(i)));
    }
    return machine;
  }

  private boolean passes(Machine target) {
    return Nginx.get("http://" + target.address() + check).isPresent();
  }

  private static Optional<String> request(Machine target) {
    return Nginx.get("http://" + target.address() + ":8080/");
  }
}
