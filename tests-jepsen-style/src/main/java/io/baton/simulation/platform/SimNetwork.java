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
 * Streams between agents and coordinators. Within a stream messages keep their order; between
 * streams they don't, and what was sent on a stream may arrive after it was closed and another
 * opened. A stream that lost a message delivers nothing after it; one that has to send a message
 * again is held up for seconds, and the others on its link are not. Hints, on connections of their
 * own, are lost, doubled and late.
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

  /** Until a message of a stream gets through; its first ones meet more trouble. */
  private long holdUp(int sent) {
    boolean trouble = links.spikes() && random.nextInt(sent < YOUNG ? 50 : 3_000) == 0;
    return trouble ? (long) (random.nextDouble() * LONGEST_HOLD_UP) : 0;
  }

  /** Opens a stream; a dead coordinator refuses at once, a cut link never answers. */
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

  /** Breaks every stream of an agent: a connection reset. */
  public void reset(SimAgent agent) {
    for (Stream stream : List.copyOf(streams)) {
      if (stream.agent == agent) {
        stream.reset("reset by the network");
      }
    }
  }

  /** What an agent says on its present streams from now on is long on its way. */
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

  /** What its last process sent may arrive still, after its successor's first words. */
  public void agentDied(SimAgent agent) {
    if (random.nextBoolean()) {
      reset(agent);
    } else {
      streams.stream().filter(s -> s.agent == agent).forEach(Stream::agentDied);
      streams.removeIf(s -> s.agent == agent);
    }
  }

  /** A hint on the idle connection that every agent keeps to every coordinator. */
  public void hint(SimProcess from, SimCoordinator coordinator, SimAgent agent, byte[] hint) {
    SimProcess to = agent.life();
    if (!from.alive() || !to.alive()) {
      return;
    }
    int copies = random.nextInt(20) == 0 ? 2 * random.nextInt(2) : 1;
    for (int i = 0; i < copies; i++) {
      long at = links.arrival(coordinator.index(), agent.index());
      if (at != SimLinks.LOST) {
        scheduler.at(at, () -> to.run(() -> agent.hinted(to, WireRoundTrip.agentHearsHint(hint))));
      }
    }
  }

  /** One member asks another: the question may be lost, or the answer, and either may be late. */
  public void ask(SimAgent from, SimAgent to, PromiseRequest ask, LongConsumer promised) {
    SimProcess asking = from.life();
    arrives(
        from,
        to,
        () ->
            to.asked(
                ask,
                promise ->
                    arrives(to, from, () -> asking.run(() -> promised.accept(promise.millis())))));
  }

  private void arrives(SimAgent from, SimAgent to, Runnable action) {
    long at = links.arrival(from.index(), to.index());
    if (at != SimLinks.LOST && random.nextInt(50) != 0) {
      scheduler.at(at, action);
    }
  }

  /** One stream, as both ends and the wire between them. */
  public final class Stream implements AgentStream {
    private final SimAgent agent;
    private final SimProcess agentLife;
    private final SimCoordinator coordinator;
    private final SimProcess coordinatorLife;
    private final long number;

    private final int agentLevel;

    /** The feature level that the older of the two ends knows. */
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
     * Whether what either end says should reach the other without a hitch. A lost message counts as
     * the longest hold-up and no longer: by then the agent has to have given the stream up.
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

    /** When a message arrives that the link alone would deliver at a time. */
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

    /** The agent has closed it; the coordinator hears of that later, or never. */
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

    /** The connection breaks; each end that can be reached learns of it. */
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
