package io.baton.proxy;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.Optional;

/** A stub watch that returns the values that a test has assigned to its fields. */
class StubGroupWatch implements GroupWatch {
  volatile GroupSnapshot latest = GroupSnapshot.unknown("jobs");
  Optional<String> problem = Optional.empty();
  boolean connected;
  boolean closed;

  @Override
  public GroupSnapshot latest() {
    return latest;
  }

  @Override
  public Optional<GroupSnapshot> await(Duration timeout) {
    return Optional.empty();
  }

  @Override
  public boolean isConnected() {
    return connected;
  }

  @Override
  public Optional<String> problem() {
    return problem;
  }

  @Override
  public void close() {
    closed = true;
  }
}
