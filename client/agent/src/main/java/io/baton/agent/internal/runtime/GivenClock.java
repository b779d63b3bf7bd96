package io.baton.agent.internal.runtime;

import io.baton.agent.internal.protocol.Reading;
import java.util.function.LongSupplier;

/** Agent time as a test says it is. It notices no suspension. */
record GivenClock(LongSupplier source) implements AgentClock {
  @Override
  public long nanos() {
    return source.getAsLong();
  }

  @Override
  public Reading reading() {
    return new Reading(nanos(), 0);
  }
}
