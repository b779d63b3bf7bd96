package io.baton.jepsen.supervised;

/** What the process tree of the test command looks like. See {@code command.sh}. */
public enum CommandShape {
  /** A single process. */
  PLAIN,
  /** A foreground process, and an orphan with its own session and an empty environment. */
  LEAVES_DAEMON,
  /** A launcher that exits after it has started a daemon with a worker. */
  DAEMONIZES,
  /** A foreground process that takes {@link SupervisedGroup#SLOW_STOP} to exit after SIGTERM. */
  STOPS_SLOWLY
}
