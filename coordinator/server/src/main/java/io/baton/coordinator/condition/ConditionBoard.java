package io.baton.coordinator.condition;

import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.coordinator.raft.fitness.ConditionExchange;
import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.raft.fitness.PeerPaths;
import io.baton.coordinator.rpc.GrowthLimit;
import io.baton.coordinator.rpc.auth.ConnectedClients;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.StatusFacts;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateSize;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.health.ClockReading;
import io.baton.proto.v1.BrokenPath;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Refusal;
import io.baton.proto.v1.RefusalCause;
import io.baton.proto.v1.UnusableCredentials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds the latest report of every coordinator, and adds them to the status. The report of a
 * coordinator that has stopped stays, because it may tell why. Thread-safe.
 */
public final class ConditionBoard implements ConditionExchange, StatusFacts {
  private static final int MAX_PEERS = 16;
  private static final int MAX_UNUSABLE_CREDENTIALS = 50;
  private static final int MAX_BROKEN_PATHS = 50;

  /**
   * Refusals, paths and clocks count only from a peer that has reported since the last two polls
   * were due.
   */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(40);

  private final OwnCondition own;
  private final long ownHeapBytes;
  private final PeerPaths paths;
  private final ConnectedClients clients;
  private final Supplier<ClusterState> states;
  private final Map<String, Report> peers = new LinkedHashMap<>();
  private final Map<String, PeerClock> clocks = new HashMap<>();
  private final AtomicBoolean demand = new AtomicBoolean();

  private record Report(CoordinatorCondition condition, long receivedNanos) {}

  /**
   * Creates a board. {@code states} supplies the applied state, and is called on the core thread.
   */
  public ConditionBoard(
      OwnCondition own, PeerPaths paths, ConnectedClients clients, Supplier<ClusterState> states) {
    this.states = states;
    this.own = own;
    this.ownHeapBytes = own.maxHeapBytes();
    this.paths = paths;
    this.clients = clients;
  }

  @Override
  public Fitness diskFitness() {
    return own.fitness();
  }

  /** Leaves out denials: accounts are replicated, so the leader has its own, which end on time. */
  @Override
  public byte[] ownReport() {
    List<Refusal> refusals =
        clients.refusals().recent().stream()
            .filter(each -> each.getCause() != RefusalCause.REFUSAL_CAUSE_DENIED)
            .limit(RefusalView.MAX_REFUSALS)
            .toList();
    return ownWithPaths().addAllRefusals(refusals).build().toByteArray();
  }

  private CoordinatorCondition.Builder ownWithPaths() {
    return own.describe()
        .putAllRoundTripMicros(paths.roundTripMicros())
        .addAllUnreachableRaftPorts(paths.unreachable(PeerPaths.Port.RAFT))
        .addAllUnreachableApiPorts(paths.unreachable(PeerPaths.Port.API));
  }

  private CoordinatorCondition.Builder withConfirmedPaths(Report report) {
    CoordinatorCondition condition = report.condition();
    String id = condition.getCoordinatorId();
    return withoutPaths(condition)
        .addAllUnreachableRaftPorts(
            paths.confirmed(id, condition.getUnreachableRaftPortsList(), report.receivedNanos()))
        .addAllUnreachableApiPorts(
            paths.confirmed(id, condition.getUnreachableApiPortsList(), report.receivedNanos()));
  }

  private static CoordinatorCondition.Builder withoutPaths(CoordinatorCondition condition) {
    return condition.toBuilder().clearUnreachableRaftPorts().clearUnreachableApiPorts();
  }

  @Override
  public synchronized List<byte[]> allReports() {
    return Stream.concat(
            peers.values().stream()
                .map(report -> report.condition().toBuilder().clearRefusals().clearClocks()),
            Stream.of(own.describe()))
        .map(condition -> condition.build().toByteArray())
        .toList();
  }

  @Override
  public synchronized void onPeerReport(String coordinator, byte[] report, long sentNanos) {
    peers.remove(coordinator);
    parse(report)
        .filter(each -> !each.getCoordinatorId().isEmpty())
        .map(each ->
            each.getCoordinatorId().equals(coordinator)
                ? withClocks(each, sentNanos)
                : CoordinatorCondition.newBuilder()
                    .setCoordinatorId(coordinator)
                    .setAddressTakenBy(each.getCoordinatorId())
                    .build())
        .ifPresent(this::store);
    clocks.keySet().retainAll(peers.keySet());
  }

  private CoordinatorCondition withClocks(CoordinatorCondition report, long sentNanos) {
    if (!report.hasSetup()) {
      return report;
    }
    long now = System.nanoTime();
    long sentMillis = System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(now - sentNanos);
    PeerClock clock = clocks.computeIfAbsent(report.getCoordinatorId(), any -> new PeerClock());
    clock.add(
        report.getSetup().getStartedMillis(),
        new ClockReading(
            sentNanos, now, sentMillis, report.getAtMillis(), report.getMonotonicNanos()));
    return clock
        .deviation()
        .map(found -> report.toBuilder().setClocks(found).build())
        .orElse(report);
  }

  @Override
  public synchronized void onLeaderReports(List<byte[]> reports) {
    peers.clear();
    clocks.clear();
    reports.forEach(report -> parse(report).ifPresent(this::store));
  }

  private void store(CoordinatorCondition condition) {
    if (peers.size() == MAX_PEERS) {
      peers.remove(peers.keySet().iterator().next());
    }
    if (!condition.getCoordinatorId().equals(own.id())) {
      peers.put(condition.getCoordinatorId(), new Report(condition, System.nanoTime()));
    }
  }

  private static Optional<CoordinatorCondition> parse(byte[] report) {
    try {
      return Optional.of(CoordinatorCondition.parseFrom(report));
    } catch (InvalidProtocolBufferException malformed) {
      return Optional.empty();
    }
  }

  @Override
  public boolean takeDemand() {
    return demand.getAndSet(false);
  }

  /**
   * Returns the smallest heap among the state's coordinators, as far as they have reported theirs.
   * One that is down counts too, because it has to load the state when it returns.
   */
  public synchronized long smallestHeapBytes(ClusterState state) {
    long smallest = ownHeapBytes > 0 ? ownHeapBytes : Runtime.getRuntime().maxMemory();
    for (CoordinatorInfo coordinator : state.coordinators().values()) {
      Report report = coordinator.retired() ? null : peers.get(coordinator.id());
      long bytes = report == null ? 0 : report.condition().getResources().getMaxHeapBytes();
      smallest = bytes > 0 ? Math.min(smallest, bytes) : smallest;
    }
    return smallest;
  }

  @Override
  public void addTo(GetStatusResponse.Builder status, GroupScope scope) {
    ClusterState state = states.get();
    demand.set(true);
    List<Refusal> refusals = new ArrayList<>();
    for (Coordinator coordinator : status.getCoordinatorsList()) {
      String id = coordinator.getId();
      conditionOf(id)
          .ifPresent(condition -> {
            condition
                .getRefusalsList()
                .forEach(each -> refusals.add(each.toBuilder().setCoordinatorId(id).build()));
            if (condition.hasResources()) {
              long heapBytes = condition.getResources().getMaxHeapBytes();
              condition
                  .getResourcesBuilder()
                  .setStateBytes(StateSize.of(state))
                  .setMaxStateBytes(GrowthLimit.maxStateBytes(heapBytes));
            }
            status.addConditions(condition.clearRefusals());
          });
    }
    status
        .addAllRefusals(RefusalView.of(refusals, state, scope))
        .addAllUnusableCredentials(unusableCredentials(state, scope))
        .addAllBrokenPaths(brokenPaths(state, scope, status))
        .addAllMemberCertificates(
            MemberCertificates.due(state, clients, scope, status.getAtMillis()));
  }

  private synchronized Optional<CoordinatorCondition.Builder> conditionOf(String id) {
    if (id.equals(own.id())) {
      Report report = new Report(ownWithPaths().build(), System.nanoTime());
      return Optional.of(withConfirmedPaths(report).addAllRefusals(clients.refusals().recent()));
    }
    return Optional.ofNullable(peers.get(id))
        .map(report ->
            System.nanoTime() - report.receivedNanos() < FRESH_NANOS
                ? withConfirmedPaths(report)
                : withoutPaths(report.condition())
                    .clearRefusals()
                    .clearClocks()
                    .clearRoundTripMicros()
                    .clearAddressTakenBy());
  }

  /** Only the leader has current reports. */
  private List<BrokenPath> brokenPaths(
      ClusterState state, GroupScope scope, GetStatusResponse.Builder status) {
    if (!status.getLeaderId().equals(own.id())) {
      return List.of();
    }
    List<BrokenPath> paths = new ArrayList<>();
    for (Session session : state.sessions()) {
      for (String id : clients.paths().confirmed(session.id())) {
        session
            .memberships()
            .forEach((group, member) -> {
              if (scope.covers(group) && paths.size() < MAX_BROKEN_PATHS) {
                paths.add(
                    BrokenPath.newBuilder()
                        .setGroup(group)
                        .setMember(member)
                        .setCoordinatorId(id)
                        .build());
              }
            });
      }
    }
    return paths;
  }

  private List<UnusableCredentials> unusableCredentials(ClusterState state, GroupScope scope) {
    return state.sessions().stream()
        .filter(session ->
            clients
                .ofSession(session.id())
                .flatMap(clients.processes()::current)
                .filter(caller -> caller.agent().hasUnusableFiles())
                .isPresent())
        .flatMap(session -> session.memberships().entrySet().stream())
        .filter(membership -> scope.covers(membership.getKey()))
        .limit(MAX_UNUSABLE_CREDENTIALS)
        .map(membership ->
            UnusableCredentials.newBuilder()
                .setGroup(membership.getKey())
                .setMember(membership.getValue())
                .build())
        .toList();
  }
}
