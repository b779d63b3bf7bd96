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
import java.util.function.BiConsumer;

/**
 * Measures the Baton CLI: the startup time of a development server, and the CPU time of two
 * subcommands.
 */
public final class BatonCliBenchmark {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int STARTS = 3;

  private final String command;
  private final BatonNodes nodes;
  private final BiConsumer<BenchmarkMetric, Double> results;

  public BatonCliBenchmark(
      Path home, BatonNodes nodes, BiConsumer<BenchmarkMetric, Double> results) {
    this.command = home.resolve("bin/baton").toString();
    this.nodes = nodes;
    this.results = results;
  }

  public void run() throws InterruptedException {
    results.accept(BenchmarkMetric.DEV, devSeconds());
    results.accept(BenchmarkMetric.VERSION, CommandCost.cpuSeconds(commandLine("version")));
    String endpoints = String.join(",", nodes.cluster().harnessEndpoints());
    results.accept(
        BenchmarkMetric.STATUS,
        CommandCost.cpuSeconds(commandLine("status", "--endpoints", endpoints)));
  }

  private double devSeconds() throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      String address = "127.0.0.1:" + FreePorts.consecutive(3);
      ManagedChannel channel = GrpcCalls.channel(address);
      long startNanos = System.nanoTime();
      ChildProcess server = CommandCost.start(commandLine("server", "--dev", "--api", address));
      try {
        AdminServiceBlockingStub admin = AdminServiceGrpc.newBlockingStub(channel);
        Await.until("a development server", TIMEOUT, () -> BatonNodes.takesWrites(admin));
        seconds.add((System.nanoTime() - startNanos) / 1e9);
      } finally {
        channel.shutdownNow();
        int unused = server.stop();
      }
    }
    return BenchmarkResults.quantile(0.5, seconds);
  }

  private List<String> commandLine(String... arguments) {
    List<String> commandLine = new ArrayList<>(List.of(command));
    commandLine.addAll(List.of(arguments));
    return commandLine;
  }
}
