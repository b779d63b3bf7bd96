package io.baton.agent.internal.runtime;

import io.baton.agent.internal.identity.StateDirectory;
import io.baton.agent.internal.local.LocalCoordinator;
import io.baton.agent.internal.protocol.CoreConfig;
import io.baton.agent.internal.protocol.MemberConfig;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who a process is to the coordinators, in all of its groups.
 *
 * @param directory the identity of the state directory, or an empty string without one
 * @param deadIncarnations the predecessors that are proven dead. The directory forgets them after
 *     the first joins, but a later join may need the proof too
 */
record AgentIdentity(
    String agentId, String incarnation, String directory, List<String> deadIncarnations) {
  static AgentIdentity of(String agentId, @Nullable StateDirectory directory) {
    return directory == null
        ? new AgentIdentity(agentId, UUID.randomUUID().toString(), "", List.of())
        : new AgentIdentity(
            agentId, directory.incarnation(), directory.identity(), directory.predecessors());
  }

  CoreConfig coreConfig(AgentSettings settings, List<GroupEngine> groups) {
    return new CoreConfig(
        agentId,
        settings.isLocal() ? List.of(LocalCoordinator.ADDRESS) : settings.endpoints(),
        groups.stream().map(this::memberConfig).toList(),
        settings.margin().toNanos(),
        settings.haltWhenStuck(),
        settings.closeNanos(),
        settings.expectsRestart(),
        settings.forOneCommand());
  }

  MemberConfig memberConfig(GroupEngine group) {
    return group
        .runtime()
        .config(incarnation, directory, deadIncarnations, group.initialReadiness());
  }
}
