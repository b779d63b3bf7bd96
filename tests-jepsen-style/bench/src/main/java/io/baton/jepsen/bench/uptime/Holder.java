package io.baton.jepsen.bench.uptime;

/** The only candidate of an election. It campaigns again whenever it has lost its role. */
public interface Holder extends AutoCloseable {
  /** Returns a number that changes with each new role, or 0 while the holder must not work. */
  long term();

  @Override
  void close();
}
