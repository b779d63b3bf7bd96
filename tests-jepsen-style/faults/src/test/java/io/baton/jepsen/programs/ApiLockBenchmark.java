package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.supervised.MedianRatio;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.BufferedReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares taking and releasing a lock through the local API with the same in an embedded agent.
 * The two take turns against one cluster of three coordinators, so that the machine's load affects
 * both alike. The API's client is Python, and opens a connection for each request. It holds no
 * other grant, so the guard is armed and disarmed for each lock. The system properties {@code
 * warmUps} and {@code trials} set the repetitions, and {@code coordinators} the size of the
 * cluster.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.PROGRAMS)
@Requires(Need.PYTHON)
@WithTestbed
final class ApiLockBenchmark {
  private static final double TOLERATED_RATIO = 1.5;

  /** Takes and releases a lock for each byte from the benchmark, and reports the milliseconds. */
  private static final String CLIENT =
      """
      import json, os, socket, sys, time

      def connect(path):
          connection = socket.socket(socket.AF_UNIX)
          connection.connect(path)
          return connection

      def post(path):
          connection = connect(os.environ["BATON_SOCKET"])
          connection.sendall(f"POST /v1/{path} HTTP/1.1\\r\\nHost: baton\\r\\n\\r\\n".encode())
          return connection, connection.recv(4096)

      benchmark = connect(sys.argv[1])
      while benchmark.recv(1):
          start = time.perf_counter()
          stream, granted = post("locks/through-the-socket?heartbeat=10s")
          grant = json.loads(granted.splitlines()[-1])
          release, released = post(f"grants/{grant['id']}/release")
          assert released.startswith(b"HTTP/1.1 204"), released
          release.close()
          stream.close()
          benchmark.sendall(f"{(time.perf_counter() - start) * 1000}\\n".encode())
      """;

  @Test
  void aLockThroughTheSocketTakesAtMostHalfAsLongAgain(Testbed testbed) throws Exception {
    testbed.startCluster(ClusterPlan.of(Integer.getInteger("coordinators", 3)));
    testbed.createGroup("locks", GroupSpec.newBuilder().setTtlMillis(30_000).build());
    Member member = testbed.member("locks", "api").options("--api");
    Path turns = member.machine().directory().resolve("turns");
    List<Double> socketMillis = new ArrayList<>();
    List<Double> embeddedMillis = new ArrayList<>();
    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Agent agent =
            Agent.builder()
                .endpoints(testbed.cluster().harnessEndpoints().toArray(String[]::new))
                .group("locks")
                .member("embedded")
                .start()) {
      listener.bind(UnixDomainSocketAddress.of(turns));
      member.startReady(List.of("/usr/bin/python3", "-c", CLIENT, turns.toString()));
      try (SocketChannel client = listener.accept()) {
        BufferedReader results =
            new BufferedReader(Channels.newReader(client, StandardCharsets.US_ASCII));
        for (int i = -Integer.getInteger("warmUps", 2_000);
            i < Integer.getInteger("trials", 2_000);
            i++) {
          if (i == 0) {
            socketMillis.clear();
            embeddedMillis.clear();
          }
          client.write(ByteBuffer.allocate(1));
          socketMillis.add(Double.valueOf(results.readLine()));
          long startNanos = System.nanoTime();
          agent.group().locks().tryLock("embedded").orElseThrow().close();
          embeddedMillis.add((System.nanoTime() - startNanos) / 1e6);
        }
      }
    }

    MedianRatio ratio = MedianRatio.of(socketMillis, embeddedMillis);
    System.out.printf(
        Locale.ROOT,
        "socket %.2f ms, embedded %.2f ms, ratio %.2f (95 %% interval %.2f to %.2f)%n",
        ratio.median(),
        ratio.baselineMedian(),
        ratio.ratio(),
        ratio.low(),
        ratio.high());
    assertThat(ratio.ratio()).isLessThanOrEqualTo(TOLERATED_RATIO);
  }
}
