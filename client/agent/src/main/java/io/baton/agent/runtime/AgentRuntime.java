package io.baton.agent.runtime;

import io.baton.agent.internal.runtime.SharedRuntime;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The threads, connections and clock that the agents of a process share: a watchdog, two network
 * threads, two for I/O, two spare ones, and threads that come on demand and go when idle for
 * callbacks and for what may block, such as look-ups of names and writes to disks.
 *
 * <p>Its connections use the credentials in the directory that the system property {@code
 * baton.credentials} or else {@code BATON_CREDENTIALS} names; without one they are plaintext.
 */
public final class AgentRuntime extends SharedRuntime {
  /** How many callbacks may run at once by default. */
  public static final int DEFAULT_CALLBACK_THREADS = 32;

  /** A runtime with {@link #DEFAULT_CALLBACK_THREADS}. */
  public AgentRuntime() {
    this(DEFAULT_CALLBACK_THREADS);
  }

  /**
   * A runtime with at most that many callback threads: further callbacks wait, and count as slow
   * meanwhile. One a group is always enough.
   */
  public AgentRuntime(int callbackThreads) {
    super(callbackThreads);
  }

  /**
   * A runtime with the credentials in that directory: {@code ca.crt}, and {@code tls.crt} with
   * {@code tls.key}, or {@code token}. They are read again when they change.
   *
   * @throws IllegalArgumentException they can't be used; the message names the file
   */
  public AgentRuntime(int callbackThreads, Path credentials) {
    super(callbackThreads, credentials);
  }

  private AgentRuntime(LongSupplier nanos) {
    super(DEFAULT_CALLBACK_THREADS, nanos);
  }

  /**
   * A runtime whose agents live by that clock, and connect in plaintext; {@code baton-testkit}
   * makes such. No promise holds where it runs slower than the coordinators' clocks.
   *
   * @param nanos never negative, and never less than before
   */
  public static AgentRuntime forTests(LongSupplier nanos) {
    return new AgentRuntime(nanos);
  }

  /**
   * Closes the agents that are not closed yet, as {@link io.baton.agent.Agent#close} does, then
   * ends its threads and connections. Where a callback outlives that, they stay until it returns:
   * they guard its lease. It does not wait for an agent on which {@link
   * io.baton.agent.Agent#closeAsync} was called; the threads then end when that agent has closed.
   */
  @Override
  public void close() {
    super.close();
  }
}
