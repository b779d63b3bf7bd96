package io.baton.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The basic properties under {@code baton}. The manual's Spring page lists all properties.
 *
 * @param enabled Whether to start an agent. Without one, every guarded method runs, and there are
 *     no leases, locks or role callbacks.
 * @param endpoints The coordinators' API addresses, as host:port.
 * @param group The group that this instance is a member of.
 * @param member This instance's id in the group. Two running instances must not share one. If not
 *     set, the host name with a generated suffix.
 * @param address The address that the service's clients connect to.
 * @param metadata Other values to publish to members and observers.
 * @param host The machine's name; members of one host are drained together. If not set, the host
 *     name. If empty, no host is reported.
 * @param zone The zone that this instance runs in; a group's spec may prefer zones.
 * @param stateDirectory A local directory for this instance alone. With it, a restarted instance
 *     does not wait for its old lease to expire.
 * @param credentials A directory with ca.crt, and either tls.crt and tls.key or token.
 * @param http The host:port of the role endpoints for load balancers.
 * @param closeTimeout How long the shutdown waits for guarded work and held locks before it stops
 *     other beans. If not set, the longest of Spring's shutdown timeouts and the group's
 *     demote-deadline.
 * @param haltWhenStuck Whether to halt the process if its work outlives the lease.
 * @param followHealth Health indicators and health groups that must be UP for this instance to be a
 *     candidate.
 * @param whileActive What runs only while this instance is active.
 */
@ConfigurationProperties("baton")
public record BatonProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue List<String> endpoints,
    @DefaultValue("") String group,
    @DefaultValue("") String member,
    @DefaultValue("") String address,
    @DefaultValue Map<String, String> metadata,
    @DefaultValue("") String host,
    @DefaultValue("") String zone,
    @Nullable Path stateDirectory,
    @Nullable Path credentials,
    @DefaultValue("") String http,
    @DefaultValue("15s") Duration closeTimeout,
    boolean haltWhenStuck,
    @DefaultValue List<String> followHealth,
    @DefaultValue WhileActive whileActive) {

  /**
   * What runs only while this instance is active.
   *
   * @param scheduled Whether all scheduled methods, and the tasks that a SchedulingConfigurer
   *     registers, run only while this instance is active.
   * @param listeners Ids of message listeners and names of lifecycle beans that run only while this
   *     instance is active; "*" stands for all message listeners.
   */
  public record WhileActive(boolean scheduled, @DefaultValue List<String> listeners) {}
}
