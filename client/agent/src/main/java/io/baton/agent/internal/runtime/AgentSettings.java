package io.baton.agent.internal.runtime;

import io.baton.agent.AsyncShardListener;
import io.baton.agent.EmergencyHook;
import io.baton.agent.Readiness;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.port.PeerSettings;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.ReportedLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An agent, as its builder was told.
 *
 * @param endpoints host:port of coordinators; empty in local mode
 * @param stateDirectory null: none
 * @param proveDeath whether the state directory may prove that earlier processes are dead
 * @param margin zero: the default rule
 * @param closeTimeout null: the default rule
 * @param comesBack whether its process is usually started again after a close
 * @param peers null: it answers no other members
 * @param http where it tells balancers what its members are; empty: nowhere
 * @param runtime null: its own
 */
public record AgentSettings(
    List<String> endpoints,
    List<GroupSettings> groups,
    @Nullable Path stateDirectory,
    boolean proveDeath,
    Duration margin,
    @Nullable Duration closeTimeout,
    boolean comesBack,
    EmergencyHook emergencyHook,
    boolean haltWhenStuck,
    boolean shutdownHook,
    @Nullable PeerSettings peers,
    String http,
    @Nullable SharedRuntime runtime) {
  public AgentSettings {
    endpoints = List.copyOf(endpoints);
    groups = List.copyOf(groups);
  }

  /** The close timeout as the core takes it. */
  long closeNanos() {
    return closeTimeout == null ? CoreConfig.DEFAULT_CLOSE : nanos(closeTimeout);
  }

  /** Converts a timeout, and limits it to a range in which deadlines cannot overflow. */
  static long nanos(Duration timeout) {
    return Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 4));
  }

  /** Whether the agent runs without coordinators. */
  boolean isLocal() {
    return endpoints.isEmpty();
  }

  /**
   * Of an agent whose only member is ready at once, on a runtime that was put together.
   *
   * @param together as {@link GroupSettings#together}
   */
  static AgentSettings of(
      String endpoint,
      String group,
      AsyncShardListener listener,
      boolean together,
      Duration closeTimeout,
      SharedRuntime runtime) {
    GroupSettings member =
        new GroupSettings(
            group,
            "m",
            listener,
            together,
            "",
            Map.of(),
            new ReportedLocation("", "", 1, ""),
            Readiness.READY,
            false,
            HealthSettings.NONE);
    return new AgentSettings(
        List.of(endpoint),
        List.of(member),
        null,
        true,
        Duration.ZERO,
        closeTimeout,
        false,
        lease -> {},
        false,
        false,
        null,
        "",
        runtime);
  }
}
