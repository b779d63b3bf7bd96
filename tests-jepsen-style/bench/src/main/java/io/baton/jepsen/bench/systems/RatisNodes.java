package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.BulkJoin;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.IdleMembers;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.ServerProcesses;
import io.baton.jepsen.bench.SessionRenewer;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.SystemUnderTest;
import io.baton.jepsen.bench.WatcherSet;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.testing.FreePorts;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;

/**
 * A cluster of bare Ratis and gRPC, the libraries that Baton is built on. The JVMs have the same
 * heap sizes and JIT settings as Baton's coordinators, but no AppCDS archive.
 */
public final class RatisNodes implements SystemUnderTest {
  public static final String NAME = "Ratis alone";

  private static final int ATTEMPT_TIMEOUT_SECONDS = 10;

  private final Path directory = TemporaryDirectories.create("baton-ratis.");
  private final List<Integer> free = FreePorts.free(2 * ServerProcesses.COUNT);
  private final List<Integer> peers = free.subList(0, ServerProcesses.COUNT);
  private final List<Integer> ports = free.subList(ServerProcesses.COUNT, free.size());
  private final ServerProcesses servers = new ServerProcesses("ratis", directory, this::command);

  private List<String> command(int node) {
    return List.of(
        "env",
        "MALLOC_ARENA_MAX=2",
        ServerProcesses.java(),
        "-XX:TieredStopAtLevel=1",
        "-XX:Tier3InvocationThreshold=60",
        "-XX:Tier3MinInvocationThreshold=30",
        "-XX:Tier3CompileThreshold=600",
        "-XX:+UseSerialGC",
        "-Xmx512m",
        "-Xms96m",
        "-Xmn32m",
        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
        "-cp",
        System.getProperty("java.class.path"),
        RatisMain.class.getName(),
        String.valueOf(node),
        peers.stream().map(String::valueOf).collect(Collectors.joining(",")),
        String.valueOf(ports.get(node)),
        directory.resolve("n" + node).toString());
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean hasFailover() {
    return false;
  }

  @Override
  public String version() {
    return RaftServer.class.getPackage().getImplementationVersion();
  }

  @Override
  public void start() {
    servers.start();
  }

  @Override
  public void kill() {
    servers.kill();
  }

  @Override
  public void kill(int node) {
    servers.kill(node);
  }

  @Override
  public ProcessSuspension freeze(int node) {
    return servers.freeze(node);
  }

  @Override
  public List<Long> pids() {
    return servers.pids();
  }

  @Override
  public int leader() {
    try (RatisClients client = new RatisClients(peers)) {
      client.write().join();
      return client.leader();
    }
  }

  @Override
  public boolean isServing(int node) {
    ManagedChannel channel = GrpcCalls.channel(address(node));
    try {
      GrpcCalls.response(
              AdminServiceGrpc.newFutureStub(channel)
                  .getGroup(GetGroupRequest.getDefaultInstance()))
          .join();
      return true;
    } catch (CompletionException notUp) {
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  @Override
  public boolean acceptsWrites() {
    try (RatisClients client = new RatisClients(peers)) {
      client.write().orTimeout(ATTEMPT_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
      return true;
    } catch (CompletionException notUp) {
      return false;
    }
  }

  private String address(int node) {
    return "127.0.0.1:" + ports.get(node);
  }

  @Override
  public LoadClients connect(int count, Duration attemptTimeout) {
    RatisClients writers = new RatisClients(peers);
    ManagedChannel reader = GrpcCalls.channel(address(leader()));
    return new LoadClients() {
      @Override
      public CompletableFuture<?> write(int client) {
        return writers.write();
      }

      @Override
      public CompletableFuture<?> read(int client) {
        return GrpcCalls.response(
            AdminServiceGrpc.newFutureStub(reader).getGroup(GetGroupRequest.getDefaultInstance()));
      }

      @Override
      public void close() {
        writers.close();
        reader.shutdownNow();
      }
    };
  }

  /**
   * Connects all watchers to the leader, because Ratis reports commits to followers only with the
   * next heartbeat.
   */
  @Override
  public WatcherSet connectWatchers(int watchers) throws InterruptedException {
    RatisClients writer = new RatisClients(peers);
    WatcherSet watcherSet =
        new BatonWatchers(
            List.of(address(leader())),
            WatchRequest.getDefaultInstance(),
            watchers,
            () -> writer.write().join());
    return new WatcherSet() {
      @Override
      public List<Long> change() throws InterruptedException {
        return watcherSet.change();
      }

      @Override
      public void close() {
        watcherSet.close();
        writer.close();
      }
    };
  }

  @Override
  public Candidacy createElections(int count, int ttlMillis) {
    throw new UnsupportedOperationException("Ratis alone has no sessions");
  }

  @Override
  public int shortestTtlMillis() {
    throw new UnsupportedOperationException("Ratis alone has no sessions");
  }

  /** Approximates a handover with one log entry and one notification to a watcher. */
  @Override
  public ElectionPair startElectionPair() throws InterruptedException {
    WatcherSet next = connectWatchers(1);
    return new ElectionPair() {
      @Override
      public long handOver() throws InterruptedException {
        return next.change().get(0);
      }

      @Override
      public void close() {
        next.close();
      }
    };
  }

  @Override
  public IdleMembers join(int members) throws InterruptedException {
    SessionSet sessions = createSessions(members);
    BulkJoin.joinAll(sessions);
    SessionRenewer renewer = new SessionRenewer(sessions);
    return new IdleMembers() {
      @Override
      public int lostSessions() {
        return 0;
      }

      @Override
      public void close() {
        renewer.close();
        sessions.close();
      }
    };
  }

  @Override
  public SessionSet createSessions(int size) {
    return new BatonSessions(
        address(leader()), "floor", size, BatonSessions.TTL_MILLIS, () -> size);
  }

  @Override
  public void close() {
    servers.close();
  }
}
