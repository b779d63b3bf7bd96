package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.Cause;
import io.baton.agent.EmergencyHook;
import io.baton.agent.internal.protocol.Ask;
import io.baton.agent.internal.protocol.Callback;
import io.baton.agent.internal.protocol.Effects;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.protocol.Outbound;
import io.baton.agent.internal.protocol.Peer;
import io.baton.agent.internal.protocol.Tenure;
import io.baton.metrics.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Does what a core wants done, by handing it to somebody else at once: network to the outbox,
 * callbacks to their threads, lines to the log's. It acts first and logs then. Called under the
 * agent's lock.
 */
final class Outputs implements Effects {
  /** What a halted process ends with: EX_TEMPFAIL, so that a supervisor starts it again. */
  private static final int HALT_STATUS = 75;

  /** Where the returns of callbacks go, and joins that succeeded. */
  interface Inputs extends SessionStream.Receiver {
    void returned(Tenure tenure, Callback which, @Nullable String error);

    void renewed(long tookNanos);

    void joined(String group);

    void left(String group);

    void answered(String group, long number, long promisedMillis);

    void checksChanged(String group, List<GroupCheck> checks);
  }

  private final Inputs inputs;
  private final GroupSeats seats;
  private final AgentTally tally;
  private final AgentClock clock;
  private final Channels channels;
  private final SerialLane outbox;
  private final PeerAsks peers;
  private final Executor observing;
  private final Executor emergencies;
  private final EmergencyHook emergencyHook;
  private final LogLane log;
  private final List<ObserverSlot> observers = new ArrayList<>();
  private final Troubles troubles;
  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable SessionStream stream;
  private String streamAddress = "";

  Outputs(Inputs inputs, GroupSeats seats, SharedRuntime runtime, EmergencyHook emergencyHook) {
    this.inputs = inputs;
    this.seats = seats;
    this.tally = new AgentTally(seats.names());
    this.clock = runtime.clock();
    this.channels = runtime.channels();
    this.outbox = new SerialLane(runtime.io(), runtime.log());
    this.peers = new PeerAsks(channels, runtime.log());
    this.observing = runtime.observers();
    this.emergencies = new OwnThreads(RuntimeThreads.named("baton-emergency"), runtime.spare());
    this.emergencyHook = emergencyHook;
    this.log = runtime.log();
    this.troubles = new Troubles(log);
  }

  /** Sends and tells what no thread could be found for; false if there still is none. */
  boolean retry() {
    boolean done = outbox.retry();
    for (ObserverSlot observer : observers) {
      done &= observer.retry();
    }
    return done;
  }

  // ------------------------------------------------------------------ streams; the field belongs
  // to the outbox

  @Override
  public void openStream(long number, String address, Outbound.Open open) {
    outbox.execute(
        () -> {
          closePresent();
          stream = SessionStream.open(number, channels.to(address), inputs);
          streamAddress = address;
          stream.send(open);
        });
  }

  @Override
  public void send(long number, Outbound message) {
    outbox.execute(
        () -> {
          if (stream != null && stream.number() == number) {
            stream.send(message);
          }
        });
  }

  @Override
  public void closeStream(long number) {
    outbox.execute(
        () -> {
          if (stream != null && stream.number() == number) {
            closePresent();
          }
        });
  }

  @Override
  public void giveUpStream(long number) {
    outbox.execute(
        () -> {
          if (stream != null && stream.number() == number) {
            closePresent();
            channels.distrust(streamAddress, System.nanoTime());
          }
        });
  }

  private void closePresent() {
    if (stream != null) {
      stream.close();
      stream = null;
    }
  }

  @Override
  public void ask(long number, Peer peer, Ask ask) {
    outbox.execute(
        () -> peers.ask(peer, ask, millis -> inputs.answered(ask.group(), number, millis)));
  }

  // ------------------------------------------------------------------ callbacks

  @Override
  public void runOnActive(List<Tenure> tenures) {
    Tenure first = tenures.get(0);
    seat(first).runOnActive(tenures, timed(first, Callback.ON_ACTIVE));
  }

  @Override
  public void runOnPassive(List<Tenure> tenures, Cause cause) {
    Tenure first = tenures.get(0);
    seat(first).runOnPassive(tenures, cause, timed(first, Callback.ON_PASSIVE));
  }

  /** Where the return of a call goes that is due now: to the core first. */
  private Consumer<@Nullable String> timed(Tenure first, Callback which) {
    Durations calls = tally.of(first.group()).calls(which);
    long due = clock.nanos();
    return error -> {
      long took = clock.nanos() - due;
      inputs.returned(first, which, error);
      calls.record(took);
    };
  }

  @Override
  public void interrupt(Tenure tenure) {
    seat(tenure).interrupt();
    log.warn(tenure + ": a callback takes too long and was interrupted");
  }

  @Override
  public void emergency(Tenure tenure) {
    HeldLease lease = seat(tenure).lease(tenure);
    seat(tenure).stuck();
    emergencies.execute(() -> stop(lease));
    log.error(tenure + ": a callback outlived its interrupt; the emergency hook is run");
  }

  private void stop(HeldLease lease) {
    try {
      emergencyHook.stop(lease);
    } catch (Throwable e) {
      log.error(lease + ": the emergency hook failed", e);
    }
  }

  /** Without a word: whatever it took to say one might hang. */
  @Override
  public void halt(Tenure tenure) {
    Runtime.getRuntime().halt(HALT_STATUS);
  }

  @Override
  public void moved(Tenure tenure) {
    seat(tenure).moved(tenure);
    tally.of(tenure.group()).moved(tenure);
    log.info(tenure.toString());
  }

  private GroupSeat seat(Tenure tenure) {
    return seats.get(tenure.group());
  }

  // ------------------------------------------------------------------ news

  @Override
  public void renewed(long tookNanos) {
    inputs.renewed(tookNanos);
  }

  AgentTally tally() {
    return tally;
  }

  @Override
  public void joined(String group) {
    inputs.joined(group);
  }

  @Override
  public void left(String group) {
    inputs.left(group);
  }

  @Override
  public void checksChanged(String group, List<GroupCheck> checks) {
    inputs.checksChanged(group, checks);
  }

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {
    seats.get(group).view(slots, active);
    for (ObserverSlot observer : observers) {
      observer.changed(group, active);
    }
  }

  void observe(ActiveObserver observer) {
    ObserverSlot slot = new ObserverSlot(observer, observing, log);
    observers.add(slot);
    for (String group : seats.names()) {
      slot.changed(group, seats.get(group).picture().active());
    }
  }

  @Override
  public void problem(@Nullable String group, @Nullable String text) {
    troubles.said(group, text);
  }

  @Override
  public String failed(Tenure tenure, String what) {
    seat(tenure).failed(what);
    return what;
  }

  Troubles troubles() {
    return troubles;
  }

  @Override
  public void log(String line) {
    log.info(line);
  }

  @Override
  public void closed() {
    closed.countDown();
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  CountDownLatch whenClosed() {
    return closed;
  }
}
