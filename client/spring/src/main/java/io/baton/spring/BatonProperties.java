package io.baton.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What stands under {@code baton}. Unknown keys are not refused: the command's variables, such as
 * BATON_HOME, have the same prefix.
 *
 * @param enabled Whether there is an agent. Without one, what is only for the active always runs.
 * @param endpoints API addresses of coordinators, host:port.
 * @param group The group that this instance is a member of.
 * @param member Its id within the group. Two live instances must not share one.
 * @param address What clients of the service connect to.
 * @param metadata Anything else that members and observers should know.
 * @param host The machine it runs on; members of one host are drained together. If not set, the
 *     machine's host name. If set to an empty string, no host is reported.
 * @param zone The zone it runs in; a group's spec may prefer zones.
 * @param stateDirectory A local directory of this instance alone. With it a restart need not wait
 *     for the old lease to run out.
 * @param credentials A directory with ca.crt, and tls.crt with tls.key, or token.
 * @param http Where balancers ask for the role, host:port.
 * @param closeTimeout How long the application's shutdown waits for guarded work and held locks. If
 *     not set, the group's demote-deadline plus 5 s, and at least 15 s.
 * @param haltWhenStuck Whether to halt the process when its work outlives the lease.
 * @param followHealth Health indicators and groups that have to be UP for it to be a candidate.
 * @param whileActive What pauses with the role.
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
   * What pauses with the role.
   *
   * @param scheduled Whether all scheduled methods run only while this instance is active.
   * @param listeners Ids of message listeners and names of lifecycle beans that run only while this
   *     instance is active; "*" stands for all message listeners.
   */
  public record WhileActive(boolean scheduled, @DefaultValue List<String> listeners) {}
}
