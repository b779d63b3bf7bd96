package io.baton.simulation.platform;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.transport.StreamDecoder;
import io.baton.coordinator.rpc.codec.StreamEncoder;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the streams between agents and coordinators.
 *
 * <p>Messages are ordered within a stream but not across streams, so a message can arrive after its
 * stream was closed and another was opened. A stream that loses a message delivers nothing further
 * in that direction. A retransmission delays one stream for seconds, without affecting other
 * streams on the same link. Leader hints use separate connections and can be lost, duplicated or
 * delayed.
 */
public final class SimNetwork {
  private static final int EARLY_MESSAGES = 4;
  private static final long MAX_RETRANSMIT_NANOS = 5 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final SimLinks links;
  private final List<Stream> streams = new ArrayList<>();
  private final Set<SimProcess> onLostMachines = new HashSet<>();

  public SimNetwork(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.links = cluster.links();
  }

  /**
   * Returns a random retransmission delay for a message, usually 0. The first messages of a stream
   * are delayed more often.
   */
  private long retransmissionDelay(int sent) {
    boolean retransmitted =
        links.spikes() && random.nextInt(sent < EARLY_MESSAGES ? 50 : 3_000) == 0;
    return retransmitted ? (long) (random.nextDouble() * MAX_RETRANSMIT_NANOS) : 0;
  }

  /**
   * Opens a stream. A dead coordinator refuses the connection immediately; over a cut link there is
   * no response.
   */
  public Stream open(SimAgent agent, SimCoordinator to, long number, OutboundMessage.Open open) {
    Stream stream = new Stream(agent, to, number);
    streams.add(stream);
    if (agent.connections().isDropped(to)) {
      stream.drop();
    } else if (!to.process().alive()) {
      stream.endForAgent(new StreamCloseReason.Broken("connection refused"));
    } else {
      byte[] message = WireRoundTrip.encodeOpen(open, agent.isFull());
      stream.sendUpstream(() -> stream.accept(message));
    }
    return stream;
  }

  /** Resets all streams of an agent. */
  public void reset(SimAgent agent) {
    for (Stream stream : List.copyOf(streams)) {
      if (stream.agent == agent) {
        stream.reset("reset by the network");
      }
    }
  }

  /** Drops all connections of an agent without telling either end. */
  public void drop(SimAgent agent) {
    agent.connections().drop();
    streams.stream().filter(s -> s.agent == agent).forEach(Stream::drop);
  }

  /** Delays the messages that an agent sends on its current streams for the given duration. */
  public void retransmissionDelay(SimAgent agent, long nanos) {
    long until = scheduler.now() + nanos;
    streams.stream().filter(s -> s.agent == agent).forEach(s -> s.retransmissionDelay(until));
  }

  /** Ends the streams on a connection that the agent has given up. */
  public void connectionReplaced(SimAgent agent, SimCoordinator to) {
    streams.stream()
        .filter(s -> s.agent == agent && s.coordinator == to)
        .forEach(s -> s.endForAgent(new StreamCloseReason.Broken("no response on the connection")));
  }

  public void coordinatorDied(SimCoordinator coordinator) {
    for (Stream stream : List.copyOf(streams)) {
      if (stream.coordinator == coordinator || stream.server() == coordinator) {
        stream.fail("coordinator died");
      }
    }
  }

  /** Ends the streams that a follower relays, if it has learned of another leader. */
  public void endRelaysToFormerLeaders(SimCoordinator follower) {
    SimCoordinator leader = follower.raft().leader();
    for (Stream stream : List.copyOf(streams)) {
      if (leader != null
          && stream.coordinator == follower
          && stream.isRelayed()
          && stream.server() != leader) {
        stream.fail("the leader has changed");
      }
    }
  }

  /**
   * Handles the death of an agent. Its messages may still arrive, even after the first messages of
   * its successor.
   */
  public void agentDied(SimAgent agent) {
    if (random.nextBoolean()) {
      reset(agent);
    } else {
      streams.stream().filter(s -> s.agent == agent).forEach(Stream::agentDied);
      streams.removeIf(s -> s.agent == agent);
    }
  }

  /** Discards what an agent has sent and not yet delivered, as nothing will retransmit it. */
  public void machineLost(SimAgent agent) {
    onLostMachines.add(agent.process());
  }

  /** Sends a leader hint on the idle connection that every agent keeps to every coordinator. */
  public void sendHint(
      SimProcess from, SimCoordinator coordinator, SimAgent agent, byte[] encodedHint) {
    SimProcess to = agent.process();
    if (!from.alive() || !to.alive() || agent.connections().isDropped(coordinator)) {
      return;
    }
    int copies = random.nextInt(20) == 0 ? 2 * random.nextInt(2) : 1;
    for (int i = 0; i < copies; i++) {
      long at = links.arrival(coordinator.index(), agent.index());
      if (at != SimLinks.LOST) {
        scheduler.at(
            at, () -> to.run(() -> agent.onLeaderHint(to, WireRoundTrip.decodeHint(encodedHint))));
      }
    }
  }

  /**
   * Sends a promise request from one member to another. The request and the response can each be
   * lost or delayed.
   */
  public void requestPromise(
      SimAgent from, SimAgent to, PromiseRequest request, Consumer<PromiseResponse> promised) {
    SimProcess requester = from.process();
    deliver(
        from,
        to,
        () ->
            to.onRequest(
                request,
                promise -> deliver(to, from, () -> requester.run(() -> promised.accept(promise)))));
  }

  private void deliver(SimAgent from, SimAgent to, Runnable action) {
    long at = links.arrival(from.index(), to.index());
    if (at != SimLinks.LOST && (random.nextInt(50) != 0 || cluster.isSettling())) {
      scheduler.at(at, action);
    }
  }

  /** One stream, including both of its ends and the connection between them. */
  public final class Stream implements AgentStream {
    private final SimAgent agent;
    private final SimProcess agentProcess;
    private final SimCoordinator coordinator;
    private final SimProcess coordinatorProcess;
    private final long number;
    private final StreamDecoder decoder = new StreamDecoder();

    private @Nullable StreamEncoder encoder;
    private CoordinatorApi.@Nullable AgentConnection connection;
    private @Nullable SimRelay relay;
    private boolean routed;
    private boolean upstreamBroken;
    private boolean downstreamBroken;
    private boolean ended;
    private long upAt;
    private long downAt;
    private long delayedUntil;
    private int sentUp;
    private int sentDown;

    Stream(SimAgent agent, SimCoordinator coordinator, long number) {
      this.agent = agent;
      this.agentProcess = agent.process();
      this.coordinator = coordinator;
      this.coordinatorProcess = coordinator.process();
      this.number = number;
    }

    /**
     * Returns whether messages should currently pass in both directions without delay. A lost
     * message counts only as the longest retransmission delay, because by then the agent must have
     * abandoned the stream.
     */
    public boolean isFlowing() {
      return scheduler.now() >= delayedUntil
          && !links.isCutBetween(agent.index(), coordinator.index())
          && (relay == null || relay.isFlowing());
    }

    /** Returns whether the agent has closed the stream, or has learned of its end. */
    public boolean hasEnded() {
      return ended;
    }

    public boolean isRelayed() {
      return relay != null;
    }

    /** Returns the coordinator whose core serves the stream. */
    public SimCoordinator server() {
      return relay == null ? coordinator : relay.leader();
    }

    private void drop() {
      upstreamBroken = true;
      downstreamBroken = true;
      onMessageLost();
    }

    private void onMessageLost() {
      delayedUntil = Math.max(delayedUntil, scheduler.now() + MAX_RETRANSMIT_NANOS);
    }

    private void retransmissionDelay(long until) {
      upAt = Math.max(upAt, until);
      delayedUntil = Math.max(delayedUntil, until);
    }

    /** Adds a random retransmission delay to the time at which the link would deliver a message. */
    private long arrival(long at, int sent) {
      long held = SimNetwork.this.retransmissionDelay(sent);
      if (held > 0) {
        delayedUntil = Math.max(delayedUntil, at + held);
      }
      return at + held;
    }

    // ---------------------------------------------------------------- agent to coordinator

    private void sendUpstream(Runnable action) {
      long at = upstreamBroken ? SimLinks.LOST : links.arrival(agent.index(), coordinator.index());
      if (at == SimLinks.LOST) {
        if (!upstreamBroken) {
          onMessageLost();
        }
        upstreamBroken = true;
        return;
      }
      upAt = Math.max(upAt + 1, arrival(at, sentUp++));
      scheduler.at(
          upAt,
          () -> {
            if (!upstreamBroken
                && !onLostMachines.contains(agentProcess)
                && coordinatorProcess == coordinator.process()) {
              route(action);
            }
          });
    }

    /** Passes on what has arrived. The first message decides whether the stream is relayed. */
    private void route(Runnable action) {
      if (!agent.isFull()) {
        coordinator.runStep(action);
        return;
      }
      coordinator
          .networkThreads()
          .run(() -> {
            if (!routed) {
              routed = true;
              relay = SimRelay.open(cluster, coordinator);
            }
            if (relay == null) {
              coordinator.runStep(action);
            } else {
              relay.toLeader(action);
            }
          });
    }

    private void accept(byte[] open) {
      encoder = server().wire().encoderFor(open, sent -> sendDownstream(() -> receive(sent)));
      connection =
          server().api().open(WireRoundTrip.decodeOpen(open).withRelay(agent.isFull()), this);
    }

    public void sendToCoordinator(OutboundMessage message) {
      byte[] encoded =
          agent.handlesReleaseRequests()
              ? WireRoundTrip.encodeFromAgent(message)
              : WireRoundTrip.encodeFromMinimalAgent(message);
      sendUpstream(() -> {
        CoordinatorApi.AgentConnection to = connection;
        cluster.recordCase(
            CoverageCase.LATE_JOIN,
            message instanceof OutboundMessage.Join && !agentProcess.alive());
        if (to != null) {
          to.received(WireRoundTrip.decodeFromAgent(encoded));
        }
      });
    }

    /** Closes the stream on the agent's side. The coordinator detects this later, or never. */
    public void closedByAgent() {
      ended = true;
      if (!links.isCut(agent.index(), coordinator.index()) && random.nextInt(4) != 0) {
        sendUpstream(this::closeConnection);
      }
      streams.remove(this);
    }

    private void agentDied() {
      ended = true;
      downstreamBroken = true;
      sendUpstream(this::closeConnection);
    }

    private void closeConnection() {
      CoordinatorApi.AgentConnection to = connection;
      if (to != null) {
        connection = null;
        to.closed();
      }
    }

    // ---------------------------------------------------------------- coordinator to agent

    private void sendDownstream(Runnable action) {
      if (relay == null) {
        sendToAgent(action);
      } else {
        relay.toFollower(() -> sendToAgent(action));
      }
    }

    private void sendToAgent(Runnable action) {
      long at =
          downstreamBroken ? SimLinks.LOST : links.arrival(coordinator.index(), agent.index());
      if (at == SimLinks.LOST) {
        if (!downstreamBroken) {
          onMessageLost();
        }
        downstreamBroken = true;
        return;
      }
      downAt = Math.max(downAt + 1, arrival(at, sentDown++));
      scheduler.at(
          downAt,
          () -> {
            if (!downstreamBroken) {
              agentProcess.run(action);
            }
          });
    }

    @Override
    public void send(ToAgent message) {
      if (message instanceof ToAgent.Welcome welcome) {
        cluster.recordCase(CoverageCase.RELAYED, isRelayed());
        cluster.releases().onStreamAccepted(welcome.session(), agent);
        cluster.recordCase(CoverageCase.MINIMAL_AGENT, !agent.isFull());
        cluster
            .newestStream()
            .onStreamAccepted(
                server(), server().process(), agent, agentProcess, welcome.session(), number);
      }
      Objects.requireNonNull(encoder).send(message);
    }

    @Override
    public void beginBatch() {
      Objects.requireNonNull(encoder).beginBatch();
    }

    @Override
    public void endBatch() {
      Objects.requireNonNull(encoder).endBatch();
    }

    private void receive(byte[] encoded) {
      for (InboundMessage inbound : WireRoundTrip.decodeToAgent(decoder, encoded)) {
        agent.received(agentProcess, number, inbound);
      }
    }

    @Override
    public void close(RequestFailure reason) {
      endBatch();
      cluster.recordCase(
          CoverageCase.STALE_OPEN_IGNORED,
          reason instanceof RequestFailure.Replaced replaced
              && replaced.reason().contains("not newer"));
      StatusRuntimeException end = server().wire().encodeFailure(reason);
      sendDownstream(() -> endForAgentNow(WireRoundTrip.decodeFailure(end)));
    }

    private void endForAgentNow(StreamCloseReason end) {
      if (!ended) {
        ended = true;
        streams.remove(this);
        agent.streamClosed(agentProcess, number, end);
      }
    }

    private void endForAgent(StreamCloseReason end) {
      scheduler.after(links.delay(), () -> agentProcess.run(() -> endForAgentNow(end)));
    }

    /** Breaks the stream on the coordinators' side. */
    private void fail(String reason) {
      if (relay != null) {
        relay.toLeader(this::closeConnection);
      }
      reset(reason);
    }

    /** Breaks the connection, and notifies each end that is reachable. */
    void reset(String reason) {
      upstreamBroken = true;
      downstreamBroken = true;
      streams.remove(this);
      if (!links.isCut(coordinator.index(), agent.index())) {
        endForAgent(new StreamCloseReason.Broken(reason));
      }
      if (!links.isCut(agent.index(), coordinator.index())) {
        scheduler.after(
            links.delay(),
            () -> {
              if (coordinatorProcess == coordinator.process()) {
                route(this::closeConnection);
              }
            });
      }
    }
  }
}
