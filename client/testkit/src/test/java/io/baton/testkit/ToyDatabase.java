package io.baton.testkit;

import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicatedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * A replicated database in memory, whose log is only an offset. A write reaches just the standbys
 * that the primary waits for, and the others get it with the primary's next probe.
 *
 * <p>It has one setting that behaves like PostgreSQL's {@code max_connections}: a replica cannot
 * start with a lower value than the last one that it has replayed from its primary. Thread-safe.
 */
final class ToyDatabase {
  private static final int INITIAL_LIMIT = 100;
  private static final int SLOW_REPLAY_PROBES = 30;

  private final Map<String, Node> nodes = new TreeMap<>();
  private final List<String> tasks = new ArrayList<>();
  private int configuredLimit = INITIAL_LIMIT;
  private long acknowledged;
  private long fewestCopies = Long.MAX_VALUE;
  private long primaryProbes;
  private boolean lostWrites;

  synchronized Node node(String member) {
    return nodes.computeIfAbsent(member, Node::new);
  }

  /** Tries one write, and returns whether it was acknowledged. */
  synchronized boolean write() {
    Node primary = nodes.values().stream().filter(Node::takesWrites).findFirst().orElse(null);
    if (primary == null || !primary.connected().keySet().containsAll(primary.awaited)) {
      return false;
    }
    acknowledged = ++primary.offset;
    primary.awaited.forEach(standby -> node(standby).offset = acknowledged);
    long copies = nodes.values().stream().filter(node -> node.offset >= acknowledged).count();
    fewestCopies = Math.min(fewestCopies, copies);
    return true;
  }

  /** Returns the fewest copies that any write had when it was acknowledged. */
  synchronized long fewestCopies() {
    return fewestCopies;
  }

  /** Returns whether a copy was promoted without all acknowledged writes. */
  synchronized boolean lostWrites() {
    return lostWrites;
  }

  synchronized void configureLimit(int limit) {
    configuredLimit = limit;
  }

  /** Returns the tasks that have begun, such as "restart b". */
  synchronized List<String> tasks() {
    return List.copyOf(tasks);
  }

  private synchronized long primaryProbes() {
    return primaryProbes;
  }

  /** One member's server. */
  final class Node implements ReplicatedService, ReplicaOperations, RoleListener {
    final String member;
    volatile Set<Kind> operations = EnumSet.allOf(Kind.class);
    volatile Set<String> standbys = Set.of();
    volatile Set<String> awaited = Set.of();

    /** Runs while the server is down for a task. */
    volatile Callable<?> duringTask = () -> null;

    volatile Callable<?> duringPreparation = () -> null;
    volatile Callable<String> progress = () -> "";

    /** If not empty, the primary's disk is frozen. */
    volatile String pendingWrite = "";

    private boolean running = true;
    private boolean primary;
    private String upstream = "";
    private int clones;
    private long offset = 1;
    private long applied = 1;
    private int replayPause;
    private int limit = INITIAL_LIMIT;
    private int replayedLimit = INITIAL_LIMIT;

    private Node(String member) {
      this.member = member;
    }

    private boolean takesWrites() {
      return running && primary;
    }

    private Map<String, Node> connected() {
      Map<String, Node> connected = new TreeMap<>(nodes);
      connected.values().removeIf(node -> !node.running || !node.upstream.equals(member));
      return connected;
    }

    void setRunning(boolean next) {
      synchronized (ToyDatabase.this) {
        running = next;
      }
    }

    @Override
    public ReplicaStatus probe() {
      return probeCondition().status();
    }

    @Override
    public ReplicaCondition probeCondition() {
      synchronized (ToyDatabase.this) {
        if (!running) {
          return ReplicaCondition.of(ReplicaStatus.unavailable("stopped"));
        }
        return (primary ? probePrimary() : probeReplica())
            .withRestartReason(limit == configuredLimit ? "" : "the limit has changed");
      }
    }

    private ReplicaCondition probePrimary() {
      primaryProbes++;
      return ReplicaCondition.of(ReplicaStatus.primary(member + clones, offset, ship()))
          .withPendingWrite(pendingWrite);
    }

    private Map<String, Long> ship() {
      Map<String, Long> confirmed = new TreeMap<>();
      for (Node standby : connected().values()) {
        standby.offset = offset;
        confirmed.put(standby.member, offset);
      }
      return confirmed;
    }

    private ReplicaCondition probeReplica() {
      Node source = nodes.get(upstream);
      boolean following = source != null && source.takesWrites();
      if (following && --replayPause < 0) {
        applied = offset;
        replayedLimit = source.limit;
      }
      return ReplicaCondition.of(ReplicaStatus.replica(member + clones, offset, following))
          .withApplied(applied);
    }

    @Override
    public void follow(ActiveMember next) {
      synchronized (ToyDatabase.this) {
        upstream = next.member();
      }
    }

    @Override
    public void prepareStop() throws Exception {
      var _ = duringPreparation.call();
    }

    @Override
    public String progress() throws Exception {
      return progress.call();
    }

    @Override
    public void detach() {
      synchronized (ToyDatabase.this) {
        upstream = "";
      }
    }

    @Override
    public void restart() throws Exception {
      stopFor("restart");
      synchronized (ToyDatabase.this) {
        limit = primary ? configuredLimit : Math.max(configuredLimit, replayedLimit);
        if (primary) {
          offset++;
          connected().values().forEach(standby -> standby.replayPause = SLOW_REPLAY_PROBES);
        }
        running = true;
      }
    }

    @Override
    public void reclone(ActiveMember source) throws Exception {
      stopFor("reclone");
      synchronized (ToyDatabase.this) {
        clones++;
        offset = Objects.requireNonNull(nodes.get(source.member())).offset;
        upstream = source.member();
        running = true;
      }
    }

    /** Stops the server for long enough that the primary notices. */
    private void stopFor(String task) throws Exception {
      boolean replica;
      synchronized (ToyDatabase.this) {
        tasks.add(task + " " + member);
        running = false;
        replica = !primary;
      }
      long noticed = primaryProbes() + 3;
      await()
          .atMost(SlowWork.TIMEOUT)
          .pollInterval(probeInterval())
          .until(() -> !replica || primaryProbes() >= noticed);
      var _ = duringTask.call();
    }

    @Override
    public void onActive(Lease lease) {
      synchronized (ToyDatabase.this) {
        lostWrites |= offset < acknowledged;
        upstream = "";
        primary = true;
      }
    }

    @Override
    public void onPassive(Cause cause) {
      synchronized (ToyDatabase.this) {
        var _ = ship();
        primary = false;
      }
    }

    @Override
    public void demoteUnexpectedPrimary() {
      throw new AssertionError(member + " is a primary without a lease");
    }

    @Override
    public void setStandbys(Set<String> all, Set<String> synchronous) {
      synchronized (ToyDatabase.this) {
        standbys = all;
        awaited = synchronous;
      }
    }

    @Override
    public boolean supportsSynchronousReplication() {
      return true;
    }

    @Override
    public Duration probeInterval() {
      return Duration.ofMillis(10);
    }

    @Override
    public Set<Kind> supported() {
      return operations;
    }
  }
}
