package io.baton.jepsen.trials;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentProcess;
import java.util.ArrayList;
import java.util.List;

/** An agent's process on the {@link TrialCluster}, and what was done to it when. */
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

  /** kill -9; returns the time just before. */
  public long kill9() {
    endNanos = System.nanoTime();
    process.kill9();
    return endNanos;
  }

  /** SIGSTOP, for longer than its TTL; returns the time just before. */
  public long freeze() {
    long now = System.nanoTime();
    var unused = process.hold();
    freezeNanos.add(System.nanoTime());
    return now;
  }

  ProcessLifetime life() {
    return new ProcessLifetime(process.member(), process.events(), endNanos, freezeNanos);
  }
}
