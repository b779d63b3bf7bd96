package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ExtendedProperties;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Connects the agent to the coordinators at {@code baton.endpoints}. */
public final class ClusterCoordination implements Coordination {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterCoordination.class);
  private static final long CONNECT_SECONDS = 5;

  private final BatonProperties properties;
  private final ExtendedProperties extended;
  private final ObjectProvider<AgentRuntime> runtime;

  /** Creates the connection settings. */
  public ClusterCoordination(
      BatonProperties properties,
      ExtendedProperties extended,
      ObjectProvider<AgentRuntime> runtime) {
    this.properties = properties;
    this.extended = extended;
    this.runtime = runtime;
  }

  /** Creates the agent's threads and connections. */
  public static AgentRuntime newRuntime(BatonProperties properties, ExtendedProperties extended) {
    if (extended.callbackThreads() < 1) {
      throw new ConfigurationException(
          "baton.callback-threads", "is " + extended.callbackThreads(), "Set it to 1 or more.");
    }
    Path credentials = properties.credentials();
    try {
      return credentials == null
          ? new AgentRuntime(extended.callbackThreads())
          : new AgentRuntime(extended.callbackThreads(), credentials);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "baton.credentials",
          String.valueOf(e.getMessage()),
          "Set it to a readable directory with ca.crt, and either tls.crt and tls.key or token.",
          e);
    }
  }

  @Override
  public void configure(AgentBuilder builder) {
    if (properties.endpoints().isEmpty()) {
      throw new ConfigurationException(
          "baton.endpoints",
          "is not set",
          "Set it to the coordinators' addresses, such as n1:7000,n2:7000,n3:7000. To run without"
              + " coordinators during development, set baton.local=true.");
    }
    builder
        .endpoints(properties.endpoints().toArray(String[]::new))
        .runtime(runtime.getObject())
        .http(properties.http())
        .detectDeadPredecessors(extended.detectDeadPredecessors());
    Optional.ofNullable(properties.stateDirectory()).ifPresent(builder::stateDirectory);
    Optional.ofNullable(extended.crashWitness()).ifPresent(builder::crashWitness);
    ExtendedProperties.Peers peers = extended.peers();
    if (!extended.surviveOutages() && peers.bind().isEmpty() && !peers.address().isEmpty()) {
      throw new ConfigurationException(
          "baton.peers.bind",
          "is required when baton.peers.address is set",
          "Set it to the host:port to listen on.");
    }
    builder
        .peers(peers.bind(), peers.address().isEmpty() ? peers.bind() : peers.address())
        .insecurePeers(peers.insecure())
        .surviveOutages(extended.surviveOutages());
  }

  /**
   * Logs a delayed warning if the agent still cannot connect. The agent logs the connection error
   * itself, but its message does not name the Spring properties to correct. The warning also
   * appears in a production outage, so it must not suggest local mode, which activates every
   * instance.
   */
  @Override
  public void afterReady(Agent agent) {
    CompletableFuture.delayedExecutor(CONNECT_SECONDS, TimeUnit.SECONDS)
        .execute(() -> {
          if (!agent.isConnected() && agent.problem().isPresent()) {
            BackgroundLog.submit(() ->
                LOG.warn(
                    "Not connected to a coordinator at baton.endpoints={}, so this instance stays"
                        + " passive, runs no @RunOnce jobs, and keeps trying. If this lasts, check"
                        + " the coordinators, the property, and BATON_ENDPOINTS, which overrides it",
                    String.join(",", properties.endpoints())));
          }
        });
  }
}
