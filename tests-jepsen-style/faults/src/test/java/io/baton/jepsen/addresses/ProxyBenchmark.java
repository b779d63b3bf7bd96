package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Haproxy;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.supervised.MedianRatio;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Compares the request rate of {@code baton proxy} with that of the last release, and of HAProxy in
 * TCP mode. They take turns in front of one nginx, with 32 clients of wrk, all on this machine. The
 * system properties {@code turns} and {@code warmUpSeconds} shorten a run.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.NETWORK)
@Requires({Need.HAPROXY, Need.NGINX, Need.WRK, Need.RELEASES})
@Isolated
@WithTestbed
final class ProxyBenchmark {
  private static final int TURNS = Integer.getInteger("turns", 7);
  private static final int WARM_UP_SECONDS = Integer.getInteger("warmUpSeconds", 15);
  private static final int TURN_SECONDS = 2;

  private record Proxy(
      String name, int port, ProcessHandle process, List<Double> rates, List<Double> cpuMicros) {
    Proxy(String name, int port, ChildProcess child) {
      this(name, port, child.process().toHandle(), new ArrayList<>(), new ArrayList<>());
    }

    long cpuNanos() {
      return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    double residentMegabytes() throws IOException {
      return number(Files.readString(Path.of("/proc/" + process.pid() + "/status")), "VmRSS:", "")
          / 1024;
    }
  }

  private Machine machine;
  private Proxy haproxy;
  private Proxy current;
  private Proxy released;

  @BeforeEach
  void startProxies(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
    testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(30_000).build());
    machine = testbed.machine("router");
    Nginx nginx = new Nginx(machine);
    nginx.configure(
        "keepalive_requests 10000000; server { listen %s; return 200 ok; }"
            .formatted(nginx.address()));
    nginx.start();
    testbed
        .member("web", "a")
        .options("--address=" + nginx.address(), "--settle-time=0s")
        .startActive(List.of("sleep", "3600"));
    Haproxy server = new Haproxy(machine);
    server
        .configure(
            """
            listen web
              mode tcp
              timeout connect 1s
              timeout client 30s
              timeout server 30s
              bind %s
              server a %s
            """
                .formatted(server.address(), nginx.address()))
        .start();
    haproxy = new Proxy("HAProxy", server.port(), server.process());
    current = start(testbed, "Baton", ClusterPlan.of(1).home());
    released = start(testbed, Release.V0_6_0.version(), Release.V0_6_0.home());
  }

  private Proxy start(Testbed testbed, String name, Path home) throws InterruptedException {
    int port = FreePorts.one();
    String endpoints = "--endpoints=" + String.join(",", testbed.cluster().endpoints());
    ChildProcess child =
        machine.start(
            name,
            List.of(home + "/bin/baton", "proxy", "web", "--listen=127.0.0.1:" + port, endpoints));
    Await.until(
        name + " to respond",
        Duration.ofMinutes(2),
        () -> Nginx.get("http://127.0.0.1:" + port).isPresent());
    return new Proxy(name, port, child);
  }

  @Test
  void aConnectionPerRequest() throws IOException {
    compare("close");

    assertThat(MedianRatio.of(current.rates, haproxy.rates).ratio()).isGreaterThanOrEqualTo(0.9);
  }

  @Test
  void keptConnections() throws IOException {
    compare("keep-alive");

    assertThat(MedianRatio.of(current.rates, released.rates).ratio()).isGreaterThanOrEqualTo(0.9);
  }

  private void compare(String connectionHeader) throws IOException {
    List<Proxy> all = List.of(haproxy, current, released);
    for (Proxy proxy : List.of(current, released)) {
      load(proxy, connectionHeader, WARM_UP_SECONDS);
    }
    for (int turn = 0; turn < TURNS; turn++) {
      for (Proxy proxy : all) {
        long before = proxy.cpuNanos();
        String report = load(proxy, connectionHeader, TURN_SECONDS);
        proxy.rates.add(number(report, "Requests/sec:", ""));
        proxy.cpuMicros.add((proxy.cpuNanos() - before) / 1e3 / number(report, "", " requests in"));
      }
    }
    System.out.println("| Proxy | Requests/s | Of HAProxy's (95%) | CPU per request | Resident |");
    for (Proxy proxy : all) {
      MedianRatio rate = MedianRatio.of(proxy.rates, haproxy.rates);
      System.out.printf(
          "| %s | %.0f | %.2f (%.2f-%.2f) | %.0f us | %.0f MB |%n",
          proxy.name,
          rate.median(),
          rate.ratio(),
          rate.low(),
          rate.high(),
          MedianRatio.of(proxy.cpuMicros, haproxy.cpuMicros).median(),
          proxy.residentMegabytes());
    }
    assertThat(current.residentMegabytes()).isLessThan(1.1 * released.residentMegabytes());
  }

  private String load(Proxy proxy, String connectionHeader, int seconds) {
    String report =
        machine.run(
            "wrk -t1 -c32 -d%ds --timeout 30s -H 'Connection: %s' http://127.0.0.1:%d/"
                .formatted(seconds, connectionHeader, proxy.port));
    assertThat(report).as(proxy.name).doesNotContain("Socket errors", "Non-2xx");
    return report;
  }

  private static double number(String text, String before, String after) {
    return Double.parseDouble(
        text.replaceFirst("(?s).*?" + before + "\\s+([\\d.]+)" + after + ".*", "$1"));
  }
}
