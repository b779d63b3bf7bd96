package io.baton.jepsen.trials;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentProcess;
import java.util.ArrayList;
import java.util.List;

/** A member process in a {@link TrialCluster}. Records when the process was killed or frozen. */
public final class TrialMember {
  private final AgentProcess process;
  private final List<Long> freezeNanos = new ArrayList<>();
  private long endNanos = Long.MAX_VALUE;

  TrialMember(AgentProcess process) {
    this.process = process;
  }

  public AgentProcess process() {
    return process;
  }

  public String id() {
    return process.member();
  }

  /** Kills the process with SIGKILL, and returns the time just before the signal. */
  public long kill9() {
    endNanos = System.nanoTime();
    process.kill9();
    return endNanos;
  }

  /**
   * Freezes the process with SIGSTOP, and returns the time just before the signal. The caller must
   * leave it frozen for longer than its TTL.
   */
  public long freeze() {
    long now = System.nanoTime();
    var unused = process.freeze();
    freezeNanos.add(System.nanoTime());
    return now;
  }

  ProcessLifetime lifetime() {
    return new ProcessLifetime(process.member(), process.events(), endNanos, freezeNanos);
  }
}
