package io.baton.agent.internal.clock;

import io.baton.agent.internal.protocol.AgentInstant;
import java.util.function.LongSupplier;

/** Agent time as a test says it is. It notices no suspension. */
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
