package io.baton.agent.internal.runtime;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.local.LocalCoordinator;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.transport.SessionStream;
import io.baton.agent.internal.transport.SessionTransport;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Connects an agent in local mode to its own {@link LocalCoordinator}. */
final class LocalTransport implements SessionTransport {
  private final LocalCoordinator coordinator = new LocalCoordinator();
  private final SessionStream.Receiver receiver;
  private final AgentClock clock;
  private final DeadlineWatchdog.Alarm alarm;
  private long stream;
  private boolean stopped;

  LocalTransport(SharedRuntime runtime, Executor outbox, SessionStream.Receiver receiver) {
    this.receiver = receiver;
    this.clock = runtime.clock();
    this.alarm = runtime.watchdog().alarm(() -> wake(outbox));
  }

  private void wake(Executor outbox) {
    alarm.setTo(Long.MAX_VALUE);
    outbox.execute(() -> deliver(coordinator.tick(clock.nanos())));
  }

  @Override
  public void open(long number, String address, OutboundMessage.Open open) {
    stream = number;
    send(number, open);
  }

  @Override
  public void send(long number, Queue<OutboundMessage> messages) {
    for (OutboundMessage next = messages.poll(); next != null; next = messages.poll()) {
      send(number, next);
    }
  }

  private void send(long number, OutboundMessage message) {
    if (number == stream) {
      deliver(coordinator.receive(message, clock.nanos(), System.currentTimeMillis()));
    }
  }

  @Override
  public void close(long number) {
    if (number == stream) {
      stream = 0;
    }
  }

  @Override
  public void stop() {
    stopped = true;
    alarm.setTo(Long.MAX_VALUE);
  }

  private void deliver(List<InboundMessage> responses) {
    if (!stopped) {
      alarm.setTo(coordinator.nextWakeNanos());
      responses.forEach(response -> receiver.received(stream, List.of(response)));
    }
  }
}
