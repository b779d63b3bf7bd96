package io.baton.coordinator.service;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded cluster of coordinators that share an in-memory log. The test controls when
 * time advances and when rounds are committed.
 *
 * <p>A new cluster is already bootstrapped, the first coordinator is its leader, and it has a group
 * {@code g} with a TTL of 5 s, which implies a keepalive interval of one second.
 */
public final class Cluster {
  public static final String ID = "cluster-1";
  public static final String GROUP = "g";
  private static final long STEP_MILLIS = 10;
  private static final long KEEPALIVE_MILLIS = 500;
  private static final int MAX_ROUNDS_AT_ONCE = 1_000;

  public final List<MemoryCoordinator> servers = new ArrayList<>();

  /** Whether the leader has a quorum. While this is false, {@link #commit()} commits nothing. */
  public boolean quorum = true;

  private final ManualTicker time = new ManualTicker();
  private final List<LoggedRound> committed = new ArrayList<>();
  private MemoryCoordinator leader;
  private long term;
  private long steps;

  private record LoggedRound(long term, Round round) {}

  public Cluster(int size) {
    this(List.of("a", "b", "c").subList(0, size));
    elect(leader);
    commit();
    accept(new GroupCommand.CreateGroup(GROUP, GroupSpec.DEFAULT));
  }

  /** Creates coordinators that have an empty log, and have not elected a leader yet. */
  Cluster(List<String> ids) {
    ids.forEach(id -> servers.add(new MemoryCoordinator(id)));
    leader = servers.get(0);
  }

  // ------------------------------------------------------------------ leadership

  public MemoryCoordinator leader() {
    return leader;
  }

  CoordinatorCore node() {
    return leader.node;
  }

  public long term() {
    return term;
  }

  /**
   * Makes {@code next} the leader, ready to serve. The old leader's uncommitted rounds are lost.
   */
  public void elect(MemoryCoordinator next) {
    depose(next);
    next.node.ready(term);
  }

  /**
   * Makes {@code next} the leader, but not yet ready: it has not applied an entry of its own term.
   */
  public void depose(MemoryCoordinator next) {
    term++;
    MemoryCoordinator before = leader;
    leader = next;
    before.log.waiting.clear();
    deliver();
    for (MemoryCoordinator server : servers) {
      if (!server.paused && !server.cutOff) {
        notifyOfLeader(server);
      }
    }
  }

  /** Notifies one coordinator of the current leader. */
  public void notifyOfLeader(MemoryCoordinator server) {
    if (server != leader) {
      server.node.notLeader();
    }
    server.node.leaderChanged(term, leader.id);
  }

  // ------------------------------------------------------------------ the log

  /** Commits the leader's proposed rounds, and any rounds that they trigger, until none is left. */
  public void commit() {
    for (int rounds = 0; quorum && !leader.log.waiting.isEmpty(); rounds++) {
      if (rounds > MAX_ROUNDS_AT_ONCE) {
        throw new AssertionError(
            "the leader keeps proposing rounds; the last one is " + leader.log.lastProposed());
      }
      committed.add(new LoggedRound(term, leader.log.waiting.remove()));
      deliver();
    }
  }

  /** Commits the leader's oldest uncommitted round. */
  public void commitOne() {
    committed.add(new LoggedRound(term, leader.log.waiting.remove()));
    deliver();
  }

  /** Commits a round that an earlier leader proposed. */
  void commit(Round round) {
    committed.add(new LoggedRound(term, round));
    deliver();
  }

  /** Applies the committed rounds on every coordinator that is neither paused nor cut off. */
  public void deliver() {
    for (MemoryCoordinator server : servers) {
      if (!server.paused && !server.cutOff) {
        deliver(server);
      }
    }
  }

  void deliver(MemoryCoordinator server) {
    while (server.applied < committed.size()) {
      LoggedRound entry = committed.get(server.applied++);
      server.node.applied(entry.term, server.applied, entry.round);
    }
  }

  /** Installs a snapshot of {@code from} on {@code to}. */
  public void install(MemoryCoordinator from, MemoryCoordinator to) {
    to.store.replaceBy(from.store);
    to.applied = from.applied;
    to.node.stateReplaced(from.copyOfState(), from.applied);
  }

  // ------------------------------------------------------------------ time

  /** Advances time in small steps, while the given agents send keepalives. */
  public void run(long millis, Agent... renewing) {
    for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
      time.advanceMillis(STEP_MILLIS);
      if (steps++ % (KEEPALIVE_MILLIS / STEP_MILLIS) == 0) {
        for (Agent agent : renewing) {
          agent.keepAlive();
        }
      }
      tick();
      commit();
    }
  }

  /** Advances time in a single step, then ticks every coordinator that is not paused. */
  void jump(long millis) {
    time.advanceMillis(millis);
    tick();
  }

  private void tick() {
    for (MemoryCoordinator server : servers) {
      if (!server.paused) {
        server.ticker.catchUpWith(time);
        server.node.tick();
      }
    }
  }

  // ------------------------------------------------------------------ commands and queries

  /** Submits and commits a command, and fails the test unless the command is applied. */
  public Outcome.Applied accept(Command command) {
    RecordedReply<Outcome> reply = leader.submit(command);
    commit();
    if (reply.answer() instanceof Outcome.Applied applied) {
      return applied;
    }
    throw new AssertionError(command + ": " + reply.answer() + reply.failure());
  }

  void setTtl(long millis) {
    accept(new GroupCommand.UpdateGroup(GROUP, GroupSpec.DEFAULT.withTtlMillis(millis), 0));
  }

  /**
   * Returns the lease of the group's only slot in the leader's state, or null if the slot is free.
   */
  public @Nullable Lease lease() {
    return lease(GROUP);
  }

  @Nullable Lease lease(String name) {
    return lease(name, 0);
  }

  public @Nullable Lease lease(String name, int slot) {
    Group group = leader.state().group(name);
    return group == null ? null : group.lease(slot);
  }

  public Lease requireLease() {
    Lease lease = lease();
    if (lease == null) {
      throw new AssertionError("the slot is free");
    }
    return lease;
  }

  /**
   * Returns the member that holds the group's only slot, or an empty string if the slot is free.
   */
  public String holder() {
    Lease lease = lease();
    return lease == null ? "" : lease.member();
  }

  public List<HistoryEvent> history(HistoryEvent.Type type) {
    return leader.store.all().stream().filter(e -> e.type() == type).toList();
  }

  /** Returns how many commands of the given type the current leader has proposed. */
  public long proposed(Class<? extends Command> kind) {
    return leader.log.proposed.stream()
        .flatMap(r -> r.requests().stream())
        .filter(r -> kind.isInstance(r.command()))
        .count();
  }

  // ------------------------------------------------------------------ agents

  /** Creates an agent with an open session. */
  public Agent agent(String id) {
    Agent agent = new Agent(id);
    agent.connect(leader);
    commit();
    return agent;
  }

  /** Creates an agent and joins it to the group as a READY member with the same id. */
  public Agent member(String id) {
    Agent agent = agent(id);
    agent.join(GROUP, id);
    commit();
    return agent;
  }
}
