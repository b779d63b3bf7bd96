package io.baton.simulation.platform;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.protocol.StreamCloseReason;
import io.baton.coordinator.service.AgentStream;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ToAgent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the streams between agents and coordinators.
 * <p>Messages are ordered within a stream but not across streams, so a message can arrive after its stream was closed and another was opened. A stream that loses a message delivers nothing further in that direction. A retransmission delays one stream for seconds, without affecting other streams on the same link. Leader hints use separate connections and can be lost, duplicated or delayed.
 */
public final class SimNetwork {
  private static final int YOUNG = 4;
  private static final long LONGEST_HOLD_UP = 5 * SimScheduler.SECOND;

  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final SimLinks links;
  private final List<Stream> streams = new ArrayList<>();

  public SimNetwork(SimulatedCluster world) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.links = world.links();
  }

  /**
   * Returns a random retransmission delay for a message, usually 0. The first messages of a stream are delayed more often.
   */
  private long holdUp(int sent) {
    boolean trouble = links.spikes() && random.nextInt(sent < YOUNG ? 50 : 3_000) == 0;
    return trouble ? (long) (random.nextDouble() * LONGEST_HOLD_UP) : 0;
  }

  /**
   * Opens a stream. A dead coordinator refuses the connection immediately; over a cut link there is no response.
   */
  public Stream open(SimAgent agent, SimCoordinator to, long number, OutboundMessage.Open open) {
    Stream stream = new Stream(agent, to, number);
    streams.add(stream);
    if (!to.life().alive()) {
      stream.endForAgent(new StreamCloseReason.Broken("connection refused"));
    } else {
      byte[] message = WireRoundTrip.agentSays(stream.level, open);
      stream.up(() -> stream.accept(message));
    }
    return stream;
  }

  /**
   * Resets all streams of an agent.
   */
  public void reset(SimAgent agent) {
    for (Stream stream : List.copyOf(streams)) {
      if (stream.agent == agent) {
        stream.reset("reset by the network");
      }
    }
  }

  /**
   * Delays the messages that an agent sends on its current streams for the given duration.
   */
  public void holdUp(SimAgent agent, long nanos) {
    long until = scheduler.now() + nanos;
    streams.stream().filter(s -> s.agent == agent).forEach(s -> s.holdUp(until));
  }

  public void coordinatorDied(SimCoordinator coordinator) {
    for (Stream stream : List.copyOf(streams)) {
      if (stream.coordinator == coordinator) {
        stream.reset("coordinator died");
      }
    }
  }

  /**
   * Handles the death of an agent. Its messages may still arrive, even after the first messages of its successor.
   */
  public void agentDied(SimAgent agent) {
    if (random.nextBoolean()) {
      reset(agent);
    } else {
      streams.stream().filter(s -> s.agent == agent).forEach(Stream::agentDied);
      streams.removeIf(s -> s.agent == agent);
    }
  }

  /**
   * Sends a leader hint on the idle connection that every agent keeps to every coordinator.
   */
  public void hint(SimProcess from, SimCoordinator coordinator, SimAgent agent, byte[] encodedHint) {
    SimProcess to = agent.life();
    if (!from.alive() || !to.alive()) {
      return;
    }
    int copies = random.nextInt(20) == 0 ? 2 * random.nextInt(2) : 1;
    for (int i = 0; i < copies; i++) {
      long at = links.arrival(coordinator.index(), agent.index());
      if (at != SimLinks.LOST) {
        scheduler.at(at, () -> to.run(() -> agent.hinted(to, WireRoundTrip.agentHearsHint(encodedHint))));
      }
    }
  }

  /**
   * Sends a promise request from one member to another. The request and the response can each be lost or delayed.
   */
  public void ask(SimAgent from, SimAgent to, PromiseRequest request, LongConsumer promised) {
    SimProcess asking = from.life();
    arrives(
        from,
        to,
        () ->
            to.asked(
                request,
                promise ->
                    arrives(to, from, () -> asking.run(() -> promised.accept(promise.millis())))));
  }

  private void arrives(SimAgent from, SimAgent to, Runnable action) {
    long at = links.arrival(from.index(), to.index());
    if (at != SimLinks.LOST && random.nextInt(50) != 0) {
      scheduler.at(at, action);
    }
  }

  /**
   * One stream, including both of its ends and the connection between them.
   */
  public final class Stream implements AgentStream {
    private final SimAgent agent;
    private final SimProcess agentLife;
    private final SimCoordinator coordinator;
    private final SimProcess coordinatorLife;
    private final long number;

    private final int agentLevel;

    /**
     * The feature level that the older of the two ends supports.
     */
    private final int level;

    private CoordinatorApi.@Nullable AgentConnection connection;
    private boolean deadUp;
    private boolean deadDown;
    private boolean ended;
    private long upAt;
    private long downAt;
    private long heldUpUntil;
    private int sentUp;
    private int sentDown;

    Stream(SimAgent agent, SimCoordinator coordinator, long number) {
      this.agent = agent;
      this.agentLife = agent.life();
      this.coordinator = coordinator;
      this.coordinatorLife = coordinator.life();
      this.number = number;
      this.agentLevel = world.versions().known(agent.id());
      this.level = Math.min(agentLevel, world.versions().known(coordinator.id()));
    }

    /**
     * Returns whether messages should currently pass in both directions without delay. A lost message counts only as the longest retransmission delay, because by then the agent must have abandoned the stream.
     */
    public boolean flows() {
      return scheduler.now() >= heldUpUntil;
    }

    private void lost() {
      heldUpUntil = Math.max(heldUpUntil, scheduler.now() + LONGEST_HOLD_UP);
    }

    private void holdUp(long until) {
      upAt = Math.max(upAt, until);
      heldUpUntil = Math.max(heldUpUntil, until);
    }

    /**
     * Adds a random retransmission delay to the time at which the link would deliver a message.
     */
    private long arrival(long at, int sent) {
      long held = SimNetwork.this.holdUp(sent);
      if (held > 0) {
        heldUpUntil = Math.max(heldUpUntil, at + held);
      }
      return at + held;
    }

    // ---------------------------------------------------------------- agent to coordinator

    private void up(Runnable action) {
      long at = deadUp ? SimLinks.LOST : links.arrival(agent.index(), coordinator.index());
      if (at == SimLinks.LOST) {
        if (!deadUp) {
          lost();
        }
        deadUp = true;
        return;
      }
      upAt = Math.max(upAt + 1, arrival(at, sentUp++));
      scheduler.at(
          upAt,
          () -> {
            if (!deadUp && coordinatorLife == coordinator.life()) {
              coordinator.act(action);
            }
          });
    }

    private void accept(byte[] open) {
      connection = coordinator.api().open(WireRoundTrip.coordinatorHearsOpen(open), this);
    }

    public void say(OutboundMessage message) {
      byte[] said = WireRoundTrip.agentSays(level, message);
      up(
          () -> {
            CoordinatorApi.AgentConnection to = connection;
            world.covered(
                CoverageCase.LATE_JOIN,
                message instanceof OutboundMessage.Join && !agentLife.alive());
            if (to != null) {
              to.received(WireRoundTrip.coordinatorHears(said));
            }
          });
    }

    /**
     * Closes the stream on the agent's side. The coordinator detects this later, or never.
     */
    public void closedByAgent() {
      ended = true;
      if (!links.isCut(agent.index(), coordinator.index()) && random.nextInt(4) != 0) {
        up(this::closeConnection);
      }
      streams.remove(this);
    }

    private void agentDied() {
      ended = true;
      deadDown = true;
      up(this::closeConnection);
    }

    private void closeConnection() {
      CoordinatorApi.AgentConnection to = connection;
      if (to != null) {
        connection = null;
        to.closed();
      }
    }

    // ---------------------------------------------------------------- coordinator to agent

    private void down(Runnable action) {
      long at = deadDown ? SimLinks.LOST : links.arrival(coordinator.index(), agent.index());
      if (at == SimLinks.LOST) {
        if (!deadDown) {
          lost();
        }
        deadDown = true;
        return;
      }
      downAt = Math.max(downAt + 1, arrival(at, sentDown++));
      scheduler.at(
          downAt,
          () -> {
            if (!deadDown) {
              agentLife.run(action);
            }
          });
    }

    @Override
    public void send(ToAgent message) {
      byte[] said = coordinator.wire().coordinatorSays(level, message);
      if (message instanceof ToAgent.Welcome welcome) {
        world.releases().welcomed(welcome.session(), agentLevel);
        world
            .newestStream()
            .welcomed(coordinator, coordinatorLife, agent, agentLife, welcome.session(), number);
      }
      down(() -> hear(said));
    }

    private void hear(byte[] said) {
      InboundMessage inbound = WireRoundTrip.agentHears(said);
      if (inbound != null) {
        agent.received(agentLife, number, inbound);
      }
    }

    @Override
    public void close(RequestFailure why) {
      world.covered(
          CoverageCase.STALE_OPEN_IGNORED,
          why instanceof RequestFailure.Replaced replaced && replaced.why().contains("not newer"));
      StatusRuntimeException end = coordinator.wire().coordinatorEnds(why);
      down(() -> endForAgentNow(WireRoundTrip.agentHearsEnd(end)));
    }

    private void endForAgentNow(StreamCloseReason end) {
      if (!ended) {
        ended = true;
        streams.remove(this);
        agent.streamClosed(agentLife, number, end);
      }
    }

    private void endForAgent(StreamCloseReason end) {
      scheduler.after(links.delay(), () -> agentLife.run(() -> endForAgentNow(end)));
    }

    /**
     * Breaks the connection, and notifies each end that is reachable.
     */
    void reset(String why) {
      deadUp = true;
      deadDown = true;
      streams.remove(this);
      if (!links.isCut(coordinator.index(), agent.index())) {
        endForAgent(new StreamCloseReason.Broken(why));
      }
      if (!links.isCut(agent.index(), coordinator.index())) {
        scheduler.after(
            links.delay(),
            () -> {
              if (coordinatorLife == coordinator.life()) {
                coordinator.act(this::closeConnection);
              }
            });
      }
    }
  }
}
