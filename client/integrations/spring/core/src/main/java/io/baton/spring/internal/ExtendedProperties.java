package io.baton.spring.internal;

import io.baton.spring.BatonProperties;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code baton} that {@link BatonProperties} does not have. That record is
 * public API, so it cannot gain components.
 *
 * @param local Whether to run without coordinators, for development. The instance is then always
 *     active, leases and locks work within the process, and the fence is off. Startup fails if
 *     there are also endpoints.
 * @param sharded Whether the group is sharded, and this instance serves its slots with a PerSlot
 *     method or with OwnedSlots.
 * @param weight This member's share of a sharded group, from 1 to 1000.
 * @param margin How much earlier than the coordinators the agent considers a lease expired. If not
 *     set, a tenth of the group's TTL, and at least 250 ms.
 * @param expectRestart Whether the process is restarted soon after it stops. A sharded group then
 *     keeps its slots for it.
 * @param detectDeadPredecessors Whether the state directory may prove that the previous process is
 *     dead. Turn it off if child processes can outlive the application.
 * @param crashWitness Whether a small process reports a crash of this instance at once, so that
 *     another one takes over without waiting for the TTL. If not set, it reports after a short
 *     wait, on Linux outside containers. Set it to false if running machines are cloned.
 * @param rollout The ID of this release. With a new ID, passive instances are not ready until one
 *     instance has passed a trial in the role.
 * @param rolloutTrial How long an instance must be active without failure for its rollout ID to
 *     pass.
 * @param settleTime How long a PerSlot method must run before a planned move to this instance has
 *     succeeded. The default is 5s.
 * @param defaultChecks Whether this instance is unhealthy while one of its databases is
 *     unreachable, or while it is active and refuses traffic.
 * @param checksWhileActive Whether health checks count only while this instance is active.
 * @param allowSpecCommands Whether commands in the group's spec may run here as health checks.
 * @param progress Loops that call GroupHandle.progress, each with the longest allowed pause between
 *     calls.
 * @param createGroup Settings with which to create the group if it does not exist, with the keys of
 *     a group file. An existing group is never changed.
 * @param callbackThreads The maximum number of threads that run the role callbacks that start work.
 *     Stops have no limit.
 * @param surviveOutages Whether the active instance keeps working while no coordinator is
 *     reachable. Opens the peer port (by default 7090), provides a state directory, and adds the
 *     policy hold-if-peers-agree to create-group. Needs two instances, and a certificate for their
 *     hosts.
 * @param peers How other members reach this one, for the policy hold-if-peers-agree.
 * @param fence Fencing of database transactions.
 * @param listeners Exceptions to the protection of message listeners.
 * @param groups More groups to join, by name.
 */
@ConfigurationProperties("baton")
public record ExtendedProperties(
    boolean local,
    boolean sharded,
    @DefaultValue("1") int weight,
    @Nullable Duration margin,
    boolean expectRestart,
    @DefaultValue("true") boolean detectDeadPredecessors,
    @Nullable Boolean crashWitness,
    @DefaultValue("") String rollout,
    @DefaultValue("10s") Duration rolloutTrial,
    @Nullable Duration settleTime,
    @DefaultValue("true") boolean defaultChecks,
    boolean checksWhileActive,
    boolean allowSpecCommands,
    @DefaultValue Map<String, Duration> progress,
    @DefaultValue Map<String, String> createGroup,
    @DefaultValue("32") int callbackThreads,
    boolean surviveOutages,
    @DefaultValue Peers peers,
    @DefaultValue Fencing fence,
    @DefaultValue Listeners listeners,
    @DefaultValue Map<String, Group> groups) {

  /**
   * The port for other members.
   *
   * @param bind The host:port to listen on for other members.
   * @param address The host:port that other members connect to. If not set, the same as bind.
   * @param insecure Whether to accept other machines' connections without TLS.
   */
  public record Peers(
      @DefaultValue("") String bind, @DefaultValue("") String address, boolean insecure) {}

  /**
   * Fencing of database transactions.
   *
   * @param enabled Whether the database rejects the transactions of a superseded role, slot, job or
   *     lock. If not set, true, except in tests with a TestCluster or FakeAgent bean.
   * @param createTable Whether to create the table baton_fence if it does not exist.
   * @param dataSources The names of the DataSource beans to fence. If not set, all.
   */
  public record Fencing(
      @Nullable Boolean enabled,
      @DefaultValue("true") boolean createTable,
      @DefaultValue List<String> dataSources) {}

  /**
   * Exceptions to the protection of message listeners.
   *
   * @param onEveryInstance The ids of unguarded listeners that get their own copy of each message
   *     on every instance, or "*" for all. A passive instance skips the guarded void methods that
   *     they call.
   */
  public record Listeners(@DefaultValue List<String> onEveryInstance) {}

  /** One more group. Its settings mean the same as those directly under {@code baton}. */
  public record Group(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("") String member,
      @DefaultValue("") String address,
      @DefaultValue Map<String, String> metadata,
      boolean sharded,
      @DefaultValue("1") int weight,
      @DefaultValue List<String> followHealth,
      boolean checksWhileActive,
      boolean allowSpecCommands,
      @DefaultValue Map<String, Duration> progress,
      @DefaultValue Map<String, String> createGroup,
      @DefaultValue WhileActive whileActive) {}

  /** Selects the work that runs only while the instance is active in a {@link Group}. */
  public record WhileActive(@DefaultValue List<String> listeners) {}
}
