package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ChildProcess;
import io.baton.jepsen.cluster.FreePorts;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Measures the Baton CLI: the startup time of a development server, and the CPU time of two
 * subcommands.
 */
public final class BatonCliBenchmark {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int STARTS = 3;

  private final String command;
  private final BatonNodes nodes;
  private final BiConsumer<BenchmarkMetric, Double> figures;

  public BatonCliBenchmark(
      Path home, BatonNodes nodes, BiConsumer<BenchmarkMetric, Double> figures) {
    this.command = home.resolve("bin/baton").toString();
    this.nodes = nodes;
    this.figures = figures;
  }

  public void run() throws InterruptedException {
    figures.accept(BenchmarkMetric.DEV, devSeconds());
    figures.accept(BenchmarkMetric.VERSION, CommandCost.cpuSeconds(line("version")));
    String endpoints = String.join(",", nodes.cluster().harnessEndpoints());
    figures.accept(
        BenchmarkMetric.STATUS, CommandCost.cpuSeconds(line("status", "--endpoints", endpoints)));
  }

  private double devSeconds() throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      String address = "127.0.0.1:" + FreePorts.neighbours(3);
      ManagedChannel channel = GrpcCalls.channel(address);
      long begun = System.nanoTime();
      ChildProcess server = CommandCost.start(line("server", "--dev", "--api", address));
      try {
        AdminServiceBlockingStub admin = AdminServiceGrpc.newBlockingStub(channel);
        Await.until("a development server", PATIENCE, () -> BatonNodes.takesWrites(admin));
        seconds.add((System.nanoTime() - begun) / 1e9);
      } finally {
        channel.shutdownNow();
        int unused = server.stop();
      }
    }
    return BenchmarkResults.share(0.5, seconds);
  }

  private List<String> line(String... arguments) {
    List<String> line = new ArrayList<>(List.of(command));
    line.addAll(List.of(arguments));
    return line;
  }
}
