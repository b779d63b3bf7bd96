package io.baton.jepsen.bench.systems;

import com.sun.management.UnixOperatingSystemMXBean;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.bench.IdleMembers;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.LockService;
import io.baton.jepsen.bench.ServerProcesses;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.WatcherSet;
import io.baton.jepsen.bench.membership.Roster;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.bench.uptime.Holder;
import io.baton.jepsen.bench.uptime.Workers;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A ZooKeeper cluster that runs from this program's class path, with the heap size that ZooKeeper's
 * start scripts use.
 */
public final class ZooKeeperNodes implements ElectionService {
  private static final int RESERVED_FILE_DESCRIPTORS = 1_000;
  private static final int PORTS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Path directory = TemporaryDirectories.create("baton-zookeeper.");
  private final List<Integer> ports = FreePorts.free(PORTS * ServerProcesses.COUNT);
  private final ServerProcesses processes =
      new ServerProcesses("zookeeper", directory, this::command);

  public ZooKeeperNodes() {
    for (int i = 0; i < ServerProcesses.COUNT; i++) {
      configure(i);
    }
  }

  private void configure(int node) {
    Path data = directory.resolve("n" + node);
    String servers =
        IntStream.range(0, ServerProcesses.COUNT)
            .mapToObj(i -> "server.%d=127.0.0.1:%d:%d".formatted(i + 1, port(i, 1), port(i, 2)))
            .collect(Collectors.joining("\n"));
    String settings =
        """
        tickTime=2000
        initLimit=10
        syncLimit=5
        maxClientCnxns=0
        admin.enableServer=false
        clientPortAddress=127.0.0.1
        clientPort=%d
        dataDir=%s
        %s
        """
            .formatted(port(node, 0), data, servers);
    try {
      Files.createDirectories(data);
      Files.writeString(data.resolve("myid"), String.valueOf(node + 1));
      Files.writeString(settings(node), settings);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path settings(int node) {
    return directory.resolve("n" + node + ".cfg");
  }

  private int port(int node, int which) {
    return ports.get(PORTS * node + which);
  }

  private List<String> command(int node) {
    return List.of(
        ServerProcesses.java(),
        "-Xmx1000m",
        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
        "-cp",
        System.getProperty("java.class.path"),
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        settings(node).toString());
  }

  /** Returns the client address of the given node. */
  String address(int node) {
    return "127.0.0.1:" + port(node % ServerProcesses.COUNT, 0);
  }

  /** Returns the client address of the given node as a socket address. */
  InetSocketAddress socket(int node) {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), port(node % ServerProcesses.COUNT, 0));
  }

  /** Returns the connect string with all nodes, from which a client picks one at random. */
  private String addresses() {
    return IntStream.range(0, ServerProcesses.COUNT)
        .mapToObj(this::address)
        .collect(Collectors.joining(","));
  }

  @Override
  public String name() {
    return "ZooKeeper";
  }

  @Override
  public String version() {
    return Version.getVersion();
  }

  @Override
  public void start() {
    processes.start();
  }

  @Override
  public void kill() {
    processes.kill();
  }

  @Override
  public void kill(int node) {
    processes.kill(node);
  }

  @Override
  public ProcessSuspension freeze(int node) {
    return processes.freeze(node);
  }

  @Override
  public int leader() throws InterruptedException {
    return Await.value(
        "ZooKeeper's leader",
        TIMEOUT,
        () -> IntStream.range(0, ServerProcesses.COUNT).filter(this::isLeader).boxed().findFirst());
  }

  private boolean isLeader(int node) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(node, 0))) {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      String response =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return response.contains("Mode: leader");
    } catch (IOException notUp) {
      return false;
    }
  }

  @Override
  public List<Long> pids() {
    return processes.pids();
  }

  @Override
  public boolean acceptsWrites() {
    return isServing(0);
  }

  @Override
  public boolean isServing(int node) {
    try (ZooKeeperSession session = new ZooKeeperSession(address(node))) {
      if (!session.connectsOnFirstAttempt()) {
        return false;
      }
      var _ = create(session.handle(), CreateMode.PERSISTENT);
      return true;
    } catch (IllegalStateException notUp) {
      return false;
    }
  }

  /** Creates a znode with a unique name, and returns its path. */
  static String create(ZooKeeper handle, CreateMode mode) {
    try {
      return handle.create("/k-" + UUID.randomUUID(), value(0), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    } catch (KeeperException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  static byte[] value(long number) {
    return ("value-" + number).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public LoadClients connect(int count, Duration attemptTimeout) {
    return new ZooKeeperClients(this, count, attemptTimeout);
  }

  @Override
  public WatcherSet connectWatchers(int watchers) {
    return new ZooKeeperWatchers(this, watchers);
  }

  @Override
  public LockService connectLocks(int clients) throws InterruptedException {
    return new ZooKeeperLocks(this, clients);
  }

  @Override
  public Candidacy createElections(int count, int ttlMillis) throws InterruptedException {
    return Candidacy.of(name(), List.of(address(leader())), count, ttlMillis);
  }

  @Override
  public Holder startHolder(int ttlMillis) {
    return new ZooKeeperHolder(addresses(), ttlMillis);
  }

  @Override
  public Workers createWorkers(int ttlMillis, Duration maxSilence) throws InterruptedException {
    return new ZooKeeperWorkers(createElections(1, ttlMillis));
  }

  @Override
  public int clientPort(int node) {
    return port(node, 0);
  }

  @Override
  public int shortestTtlMillis() {
    return 4_000;
  }

  @Override
  public ElectionPair startElectionPair() throws InterruptedException {
    return new ZooKeeperElection(this);
  }

  /** Joins members that each have a connection and an ephemeral znode. */
  @Override
  public IdleMembers join(int members) {
    List<ZooKeeperSession> sessions = new ArrayList<>();
    List<CompletableFuture<?>> joined = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      ZooKeeperSession session = new ZooKeeperSession(addresses());
      sessions.add(session);
      joined.add(session.join());
    }
    joined.forEach(CompletableFuture::join);
    return new IdleMembers() {
      @Override
      public int lostSessions() {
        return (int) sessions.stream().filter(ZooKeeperSession::isLost).count();
      }

      @Override
      public void close() {
        ZooKeeperSession.closeAll(sessions);
      }
    };
  }

  @Override
  public SessionSet createSessions(int size) {
    return new ZooKeeperSessions(this, size);
  }

  @Override
  public Roster createRoster(int clients) throws Exception {
    return new ZooKeeperRoster(this, clients);
  }

  /** Checks the file descriptor limit, because each session needs its own connection. */
  @Override
  public boolean canHoldSessions(int sessions) {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() > sessions + RESERVED_FILE_DESCRIPTORS;
  }

  @Override
  public void close() {
    processes.close();
  }
}
