package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;
import java.util.function.LongSupplier;

/** An agent clock that a test controls. It never reports a suspension. */
public record TestClock(LongSupplier source) implements AgentClock {
  @Override
  public long nanos() {
    return source.getAsLong();
  }

  @Override
  public AgentInstant reading() {
    return new AgentInstant(nanos(), 0);
  }
}
