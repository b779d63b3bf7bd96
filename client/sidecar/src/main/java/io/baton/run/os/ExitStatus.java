package io.baton.run.os;

/**
 * Describes how a process terminated.
 *
 * @param waitStatus the status that {@code waitpid} returns
 */
public record ExitStatus(int waitStatus) {
  /** Returns the status of a process that the signal terminated. */
  public static ExitStatus killedBy(Signal signal) {
    return new ExitStatus(signal.number());
  }

  /** Returns whether the process exited with status 0. */
  public boolean isSuccess() {
    return waitStatus == 0;
  }

  /** Returns whether the signal terminated it, or it exited with 128 plus the signal's number. */
  public boolean isCausedBy(Signal signal) {
    return (waitStatus & 0x7F) == signal.number() || waitStatus == (128 + signal.number()) << 8;
  }

  /** Returns the exit code as a shell reports it, which for a signal is 128 plus its number. */
  public int shellCode() {
    int signal = waitStatus & 0x7F;
    return signal == 0 ? (waitStatus >> 8) & 0xFF : 128 + signal;
  }

  /** Returns a phrase such as "exited with status 3" or "was killed by SIGSEGV". */
  @Override
  public String toString() {
    int signal = waitStatus & 0x7F;
    return signal == 0
        ? "exited with status " + ((waitStatus >> 8) & 0xFF)
        : "was killed by " + new Signal(signal);
  }
}
