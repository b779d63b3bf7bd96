package io.baton.jepsen.bench;

/** Members that do nothing, each with a session of its own. */
public interface IdleMembers extends AutoCloseable {
  /** How many of their sessions the cluster has ended, though every member lives. */
  int lost() throws InterruptedException;

  @Override
  void close();
}
