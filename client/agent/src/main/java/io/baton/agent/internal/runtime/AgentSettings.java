package io.baton.agent.internal.runtime;

import io.baton.agent.AsyncShardListener;
import io.baton.agent.EmergencyHook;
import io.baton.agent.Readiness;
import io.baton.agent.internal.base.LastShutdownHook;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.definition.RoleRequirement;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.port.MemberPorts;
import io.baton.agent.internal.port.PeerSettings;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.ReportedLocation;
import io.baton.agent.internal.settings.GroupDefaults;
import io.baton.agent.internal.witness.WitnessSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of an agent, as collected by its builder.
 *
 * @param endpoints the coordinators' addresses as host:port; empty in local mode
 * @param defaults the settings of the groups that are joined later
 * @param stateDirectory the state directory, or null if there is none
 * @param detectDeadPredecessors whether the state directory may prove that earlier processes are
 *     dead
 * @param margin the safety margin, or zero for the default
 * @param closeTimeout the close timeout, or null for the default
 * @param expectsRestart whether the process is expected to restart after the agent is closed
 * @param forOneCommand whether the process exists only to run one job or to hold one lock
 * @param peers the peer port's settings, or null if there is no peer port
 * @param http the host:port of the HTTP role endpoints, or an empty string if they are disabled
 * @param runtime a shared runtime, or null if the agent creates its own
 */
public record AgentSettings(
    List<String> endpoints,
    List<GroupSettings> groups,
    GroupDefaults defaults,
    @Nullable Path stateDirectory,
    boolean detectDeadPredecessors,
    WitnessSettings witness,
    Duration margin,
    @Nullable Duration closeTimeout,
    boolean expectsRestart,
    boolean forOneCommand,
    EmergencyHook emergencyHook,
    boolean haltWhenStuck,
    LastShutdownHook.Timing shutdownHook,
    @Nullable PeerSettings peers,
    String http,
    @Nullable SharedRuntime runtime) {
  public AgentSettings {
    endpoints = List.copyOf(endpoints);
    groups = List.copyOf(groups);
  }

  /** Returns the close timeout in the form that {@link CoreConfig} expects. */
  long closeNanos() {
    return closeTimeout == null ? CoreConfig.DEFAULT_CLOSE_TIMEOUT : nanos(closeTimeout);
  }

  /** Converts a timeout, and limits it to a range in which deadlines cannot overflow. */
  static long nanos(Duration timeout) {
    return Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 4));
  }

  MemberPorts.Settings ports() {
    return new MemberPorts.Settings(
        http, peers, groups.stream().map(each -> Map.entry(each.group(), each.member())).toList());
  }

  /** Returns whether the agent runs without coordinators. */
  boolean isLocal() {
    return endpoints.isEmpty();
  }

  /**
   * Returns the settings of an agent whose only member is READY from the start, and that uses the
   * given runtime.
   *
   * @param batched see {@link GroupSettings#batched}
   */
  static AgentSettings of(
      String endpoint,
      String group,
      AsyncShardListener listener,
      boolean batched,
      Duration closeTimeout,
      SharedRuntime runtime) {
    GroupSettings member =
        new GroupSettings(
            group,
            "m",
            listener,
            batched,
            null,
            () -> true,
            "",
            Map.of(),
            new ReportedLocation("", "", 1, ""),
            Readiness.READY,
            false,
            HealthSettings.NONE,
            null,
            null,
            RoleRequirement.NONE,
            Duration.ZERO,
            Duration.ZERO);
    return new AgentSettings(
        List.of(endpoint),
        List.of(member),
        GroupDefaults.of(member.member()),
        null,
        true,
        WitnessSettings.NONE,
        Duration.ZERO,
        closeTimeout,
        false,
        false,
        lease -> {},
        false,
        LastShutdownHook.Timing.NEVER,
        null,
        "",
        runtime);
  }
}
