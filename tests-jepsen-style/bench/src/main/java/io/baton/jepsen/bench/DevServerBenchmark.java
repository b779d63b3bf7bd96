package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.testing.FreePorts;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the startup time of a development server. */
public final class DevServerBenchmark {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int STARTS = 3;

  private DevServerBenchmark() {}

  /** Returns the median time until a development server of this distribution accepts a write. */
  public static double startSeconds(Path home) throws InterruptedException {
    String command = home.resolve("bin/baton").toString();
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      String address = "127.0.0.1:" + FreePorts.consecutive(3);
      ManagedChannel channel = GrpcCalls.channel(address);
      long startNanos = System.nanoTime();
      ChildProcess server =
          QuietCommands.start(List.of(command, "server", "--dev", "--api", address));
      try {
        AdminServiceBlockingStub admin = AdminServiceGrpc.newBlockingStub(channel);
        Await.until("a development server", TIMEOUT, () -> BatonNodes.takesWrites(admin));
        seconds.add((System.nanoTime() - startNanos) / 1e9);
      } finally {
        channel.shutdownNow();
        var _ = server.stop();
      }
    }
    return BenchmarkResults.quantile(0.5, seconds);
  }
}
