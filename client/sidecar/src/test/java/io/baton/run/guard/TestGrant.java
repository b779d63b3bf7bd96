package io.baton.run.guard;

import io.baton.agent.Grant;
import java.time.Duration;
import java.util.function.Supplier;

/** A grant whose remaining time the test controls. */
public record TestGrant(Supplier<Duration> time) implements Grant {
  @Override
  public String resource() {
    return "jobs";
  }

  @Override
  public long epoch() {
    return 1;
  }

  @Override
  public Duration remaining() {
    return time.get();
  }
}
