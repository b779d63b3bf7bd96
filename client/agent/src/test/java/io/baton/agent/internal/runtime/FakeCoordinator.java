package io.baton.agent.internal.runtime;

import io.baton.proto.v1.Ack;
import io.baton.proto.v1.ActiveMember;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Assignment;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CompleteSet;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Coverage;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupView;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.LeaderHint;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Order;
import io.baton.proto.v1.Peer;
import io.baton.proto.v1.PeerList;
import io.baton.proto.v1.Peers;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.SessionGone;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.SlotEpoch;
import io.baton.proto.v1.WatchLeaderRequest;
import io.baton.proto.v1.Welcome;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A scripted coordinator. By default it accepts every join and acknowledges every keepalive. It
 * grants and revokes leases only when the test calls for it.
 */
@SuppressWarnings("ReferenceEquality") // Streams are compared by identity.
public final class FakeCoordinator extends SessionServiceGrpc.SessionServiceImplBase
    implements AutoCloseable {
  private final @Nullable Server server;
  private final long ttlMillis;
  private final List<AgentMessage> received = new CopyOnWriteArrayList<>();
  private final List<StreamObserver<LeaderHint>> watchers = new CopyOnWriteArrayList<>();
  private final AtomicInteger connections = new AtomicInteger();
  private final Map<String, Long> joined = new TreeMap<>();
  private final Map<String, List<Order>> leases = new TreeMap<>();
  private @Nullable StreamObserver<CoordinatorMessage> agent;
  private long revision = 100;
  private long session;
  private boolean silent;
  private @Nullable ErrorDetail refusal;
  private volatile boolean refusing;
  private CoordinatorLoss lossPolicy = CoordinatorLoss.COORDINATOR_LOSS_STOP;
  private Peers peers = Peers.getDefaultInstance();
  private List<Check> specChecks = List.of();

  /** Whether the members are reported as drained. */
  volatile boolean drained;

  public FakeCoordinator(long ttlMillis) throws IOException {
    this.ttlMillis = ttlMillis;
    this.server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .maxInboundMessageSize(256 * 1024) // the limit of a real coordinator
            .addService(this)
            .addTransportFilter(
                new ServerTransportFilter() {
                  @Override
                  public Attributes transportReady(Attributes attributes) {
                    connections.incrementAndGet();
                    return attributes;
                  }

                  @Override
                  public void transportTerminated(Attributes attributes) {
                    connections.decrementAndGet();
                  }
                })
            .build()
            .start();
  }

  private FakeCoordinator(long ttlMillis, @Nullable Server none) {
    this.ttlMillis = ttlMillis;
    this.server = none;
  }

  /** Creates a coordinator without a server, whose service methods are called directly. */
  static FakeCoordinator withoutNetwork(long ttlMillis) {
    return new FakeCoordinator(ttlMillis, null);
  }

  public String address() {
    return server == null ? "nowhere:1" : "127.0.0.1:" + server.getPort();
  }

  // ------------------------------------------------------------------ test controls

  synchronized long grant(String group) {
    long epoch = ++revision;
    leases.put(group, List.of(Order.newBuilder().setEpoch(epoch).build()));
    send(assign(group));
    return epoch;
  }

  /** Returns whether the group has a member and no lease is granted. */
  synchronized boolean isFree(String group) {
    return joined.containsKey(group) && leasesOf(group).isEmpty();
  }

  /** Grants {@code count} more slots, each with its own epoch, and returns the first epoch. */
  synchronized long grantSlots(String group, int count) {
    long first = revision + 1;
    List<Order> all = new ArrayList<>(leasesOf(group));
    for (int i = 0; i < count; i++) {
      all.add(Order.newBuilder().setSlot(all.size()).setEpoch(++revision).build());
    }
    leases.put(group, List.copyOf(all));
    send(assign(group));
    return first;
  }

  /** Sets the coordinator loss policy of all groups. */
  synchronized void onCoordinatorLoss(CoordinatorLoss loss) {
    lossPolicy = loss;
  }

  /**
   * Sends the peers that the active member may rely on, as a list that it has already acknowledged.
   */
  synchronized void sendPeers(String group, Peer... all) {
    PeerList list = PeerList.newBuilder().setRevision(++revision).addAllPeers(List.of(all)).build();
    peers = Peers.newBuilder().setAcknowledged(list).setOffered(list).build();
    send(assign(group));
  }

  /** Returns the last join request that was received. */
  public Join lastJoin() {
    return received.stream()
        .filter(AgentMessage::hasJoin)
        .map(AgentMessage::getJoin)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /**
   * Sets the health checks of all groups, and sends them to the members that have already joined.
   */
  synchronized void specChecks(Check... all) {
    specChecks = List.of(all);
    revision++;
    joined.keySet().forEach(group -> send(assign(group)));
  }

  /** Ends the session, with all of its memberships and leases. */
  synchronized void endSession() {
    revision++;
    joined.clear();
    leases.clear();
    send(sessionGone());
  }

  synchronized void sendGroupView(String group, int slots, ActiveMember... active) {
    send(
        CoordinatorMessage.newBuilder()
            .setGroupView(
                GroupView.newBuilder()
                    .setSession(session)
                    .setRevision(++revision)
                    .setGroup(group)
                    .setSlots(slots)
                    .addAllActive(List.of(active)))
            .build());
  }

  /**
   * Returns the last readiness that the agent reported, with its detail, for example {@code
   * UNHEALTHY check db: connection refused}.
   */
  String lastReadiness() {
    List<String> all = readiness();
    return all.isEmpty() ? "" : all.get(all.size() - 1);
  }

  /** Returns every readiness that the agent reported, in order. */
  List<String> readiness() {
    List<String> all = new ArrayList<>();
    for (AgentMessage message : received) {
      if (message.hasJoin()) {
        all.add(shortName(message.getJoin().getReadiness()));
      } else if (message.hasReport()) {
        Report report = message.getReport();
        all.add((shortName(report.getReadiness()) + " " + report.getReadinessDetail()).strip());
      }
    }
    return all;
  }

  long keepAlives() {
    return received.stream().filter(AgentMessage::hasKeepAlive).count();
  }

  private static String shortName(Readiness readiness) {
    return readiness.name().substring("READINESS_".length());
  }

  synchronized void revoke(String group, Cause cause) {
    revision++;
    leases.put(
        group,
        leasesOf(group).stream()
            .map(o -> o.toBuilder().setRevokedAtRevision(revision).setRevokeCause(cause).build())
            .toList());
    send(assign(group));
  }

  synchronized void revokeSlot(String group, int slot) {
    List<Order> all = new ArrayList<>(leasesOf(group));
    Order.Builder order = all.get(slot).toBuilder().setRevokeCause(Cause.CAUSE_SWITCHOVER);
    all.set(slot, order.setRevokedAtRevision(++revision).build());
    leases.put(group, List.copyOf(all));
    send(assign(group));
  }

  /** Requests the release of every lease of the group, or withdraws the requests. */
  synchronized void requestRelease(String group, boolean requested) {
    long at = requested ? ++revision : 0;
    leases.put(
        group,
        leasesOf(group).stream()
            .map(Order::toBuilder)
            .map(o -> o.setReleaseRequestedAtRevision(at).setReleaseCause(Cause.CAUSE_SWITCHOVER))
            .map(Order.Builder::build)
            .toList());
    send(assign(group));
  }

  /** Rejects subsequent joins with the given error, or accepts them again if it is null. */
  synchronized void refuseJoins(@Nullable ErrorDetail error) {
    refusal = error;
  }

  /** Stops sending responses, as if the network were down. */
  synchronized void stopResponding() {
    silent = true;
  }

  synchronized void resumeResponding() {
    silent = false;
  }

  synchronized void breakStream() {
    if (agent != null) {
      agent.onError(Status.UNAVAILABLE.asRuntimeException());
      agent = null;
    }
  }

  List<AgentMessage> received() {
    return received;
  }

  boolean hasReceivedStopped(long epoch) {
    return received.stream()
        .filter(AgentMessage::hasReport)
        .flatMap(m -> m.getReport().getStoppedList().stream())
        .map(SlotEpoch::getEpoch)
        .anyMatch(e -> e == epoch);
  }

  boolean hasReceivedStarted(long epoch) {
    return received.stream()
        .filter(AgentMessage::hasReport)
        .flatMap(m -> m.getReport().getStartedList().stream())
        .map(SlotEpoch::getEpoch)
        .anyMatch(e -> e == epoch);
  }

  /** Returns the number of distinct epochs that were reported as lapsed. */
  long lapsedCount() {
    return received.stream()
        .filter(AgentMessage::hasReport)
        .flatMap(m -> m.getReport().getLapsedList().stream())
        .map(Lapse::getEpoch)
        .distinct()
        .count();
  }

  public void hint(LeaderHint hint) {
    watchers.forEach(watcher -> watcher.onNext(hint));
  }

  /** Sets whether leader watches are rejected. */
  public void refuseWatchers(boolean refuse) {
    refusing = refuse;
  }

  public void endWatches() {
    watchers.forEach(watcher -> watcher.onError(Status.UNAVAILABLE.asRuntimeException()));
  }

  public int connections() {
    return connections.get();
  }

  public int watchers() {
    return watchers.size();
  }

  // ------------------------------------------------------------------ gRPC service

  @Override
  public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderHint> observer) {
    if (refusing) {
      observer.onError(Status.UNAVAILABLE.asRuntimeException());
      return;
    }
    watchers.add(observer);
  }

  @Override
  public StreamObserver<AgentMessage> session(StreamObserver<CoordinatorMessage> out) {
    return new StreamObserver<>() {
      @Override
      public void onNext(AgentMessage message) {
        onMessage(message, out);
      }

      @Override
      public void onError(Throwable error) {
        forget(out);
      }

      @Override
      public void onCompleted() {
        forget(out);
      }
    };
  }

  private synchronized void forget(StreamObserver<CoordinatorMessage> out) {
    if (agent == out) {
      agent = null;
    }
  }

  private synchronized void onMessage(
      AgentMessage message, StreamObserver<CoordinatorMessage> out) {
    received.add(message);
    if (silent) {
      return;
    }
    switch (message.getMessageCase()) {
      case OPEN -> open(message.getOpen(), out);
      case KEEP_ALIVE -> send(ack(message.getKeepAlive().getNumber()));
      case JOIN -> join(message.getJoin());
      case REPORT -> report(message.getReport());
      case CLOSE -> send(sessionGone());
      case LEAVE, ACQUIRE, EXTEND_LOCK, RELEASE, BATCH, MESSAGE_NOT_SET -> {}
    }
  }

  private void open(Open open, StreamObserver<CoordinatorMessage> out) {
    agent = out;
    session = open.getSession() == 0 ? ++revision : open.getSession();
    send(
        CoordinatorMessage.newBuilder()
            .setWelcome(
                Welcome.newBuilder()
                    .setClusterId("fake")
                    .setSession(session)
                    .setRevision(revision)
                    .setProtocol(1)
                    .setDriftPermille(10)
                    .setDefaultTtlMillis(ttlMillis))
            .build());
    CompleteSet.Builder set = CompleteSet.newBuilder().setSession(session).setRevision(revision);
    joined.keySet().forEach(group -> set.addAssignments(assign(group).getAssignment()));
    send(CoordinatorMessage.newBuilder().setCompleteSet(set).build());
  }

  private void join(Join join) {
    if (refusal != null) {
      send(
          CoordinatorMessage.newBuilder()
              .setJoinAnswer(
                  JoinAnswer.newBuilder()
                      .setSession(session)
                      .setRevision(revision)
                      .setJoinId(join.getJoinId())
                      .setGroup(join.getGroup())
                      .setRefused(refusal))
              .build());
      return;
    }
    joined.put(join.getGroup(), ++revision);
    leases.putIfAbsent(join.getGroup(), List.of());
    if (!specChecks.isEmpty()) {
      send(assign(join.getGroup()));
    }
    send(
        CoordinatorMessage.newBuilder()
            .setJoinAnswer(
                JoinAnswer.newBuilder()
                    .setSession(session)
                    .setRevision(revision)
                    .setJoinId(join.getJoinId())
                    .setGroup(join.getGroup())
                    .setJoined(coverage(join.getGroup())))
            .build());
  }

  /** Removes the leases that were reported as stopped from the assignment. */
  private void report(Report report) {
    List<Long> stopped = report.getStoppedList().stream().map(SlotEpoch::getEpoch).toList();
    if (!stopped.isEmpty()) {
      leases.computeIfPresent(
          report.getGroup(),
          (group, all) -> all.stream().filter(o -> !stopped.contains(o.getEpoch())).toList());
      revision++;
      send(assign(report.getGroup()));
    }
  }

  private CoordinatorMessage assign(String group) {
    return CoordinatorMessage.newBuilder()
        .setAssignment(
            Assignment.newBuilder()
                .setSession(session)
                .setRevision(revision)
                .setGroup(group)
                .setJoinRevision(joinRevision(group))
                .setTtlMillis(ttlMillis)
                .setPromoteMillis(Math.max(2_000, ttlMillis))
                .setDemoteMillis(Math.max(2_000, ttlMillis))
                .setOnCoordinatorLoss(lossPolicy)
                .setPeers(peers)
                .addAllLeases(leasesOf(group))
                .addAllChecks(specChecks))
        .build();
  }

  private List<Order> leasesOf(String group) {
    return leases.getOrDefault(group, List.of());
  }

  private long joinRevision(String group) {
    return joined.getOrDefault(group, 0L);
  }

  private CoordinatorMessage ack(long number) {
    Ack.Builder ack = Ack.newBuilder().setSession(session).setRevision(revision).setNumber(number);
    joined.keySet().forEach(group -> ack.addCovered(coverage(group)));
    return CoordinatorMessage.newBuilder().setAck(ack).build();
  }

  private Coverage coverage(String group) {
    return Coverage.newBuilder()
        .setGroup(group)
        .setJoinRevision(joinRevision(group))
        .setTtlMillis(ttlMillis)
        .setDrained(drained)
        .build();
  }

  private CoordinatorMessage sessionGone() {
    joined.clear();
    leases.clear();
    return CoordinatorMessage.newBuilder()
        .setSessionGone(
            SessionGone.newBuilder()
                .setSession(session)
                .setRevision(++revision)
                .setCause(Cause.CAUSE_LEFT))
        .build();
  }

  private void send(CoordinatorMessage message) {
    if (agent != null && !silent) {
      agent.onNext(message);
    }
  }

  @Override
  public void close() {
    if (server != null) {
      server.shutdownNow();
    }
  }
}
