package io.baton.agent;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.base.LastShutdownHook;
import io.baton.agent.internal.definition.GroupDefinition;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.port.OutagePeerPort;
import io.baton.agent.internal.port.PeerSettings;
import io.baton.agent.internal.runtime.AgentSettings;
import io.baton.agent.internal.runtime.DefaultStateDirectory;
import io.baton.agent.internal.runtime.RunningAgent;
import io.baton.agent.internal.runtime.SharedRuntime;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.agent.internal.settings.GroupDefaults;
import io.baton.agent.internal.settings.RolloutSettings;
import io.baton.agent.internal.settings.SettingRules;
import io.baton.agent.internal.witness.WitnessSettings;
import io.baton.agent.internal.witness.WitnessSettings.Mode;
import io.baton.agent.replication.ReplicatedService;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.tls.Credentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts an {@link Agent}.
 *
 * <pre>{@code
 * Agent agent =
 *     Agent.builder()
 *         .endpoints("n1:7000", "n2:7000", "n3:7000")
 *         .group("scheduler")
 *         .member("sched-a")
 *         .listener(scheduler)
 *         .readiness(Readiness.READY)
 *         .start();
 * }</pre>
 *
 * <p>An agent can belong to several groups. The methods from {@link #member} to {@link #onResync}
 * (member id, listener, address, metadata, weight, readiness and health checks) configure the group
 * of the most recent {@link #group(String)} call, and throw {@link InvalidSettingException} if
 * there was none. All other methods configure the whole agent. Most values are validated by {@link
 * #start}.
 *
 * <p>A builder is not thread-safe.
 */
public final class AgentBuilder {
  private final List<String> endpoints = new ArrayList<>();
  private final List<GroupDefinition> groups = new ArrayList<>();
  private String defaultMember = "";
  private boolean local;
  private @Nullable Path stateDirectory;
  private boolean detectDeadPredecessors = true;
  private Mode crashWitness = Mode.DEFAULT;
  private @Nullable String crashWitnessMarker;
  private @Nullable String host;
  private String zone = "";
  private @Nullable String rolloutId;
  private @Nullable Duration rolloutTrial;
  private @Nullable Duration settleTime;
  private Duration margin = Duration.ZERO;
  private @Nullable Duration closeTimeout;
  private EmergencyHook emergencyHook = lease -> {};
  private boolean haltWhenStuck;
  private boolean expectRestart;
  private boolean forOneCommand;
  private LastShutdownHook.Timing shutdownHook = LastShutdownHook.Timing.AFTER_OTHER_HOOKS;
  private String peerBind = "";
  private String peerAddress = "";
  private boolean insecurePeers;
  private boolean surviveOutages;
  private String http = "";
  private @Nullable AgentRuntime runtime;

  AgentBuilder() {}

  /**
   * Adds API addresses of coordinators. Required, except in {@linkplain #local(boolean) local
   * mode}. One reachable coordinator is enough, because the agent discovers the others from it.
   *
   * @param addresses the addresses as {@code host:port}; the default port is 7000. A string may
   *     hold several comma-separated addresses, as {@code BATON_ENDPOINTS} does
   */
  public AgentBuilder endpoints(String... addresses) {
    Collections.addAll(endpoints, addresses);
    return this;
  }

  /**
   * Sets whether to run without coordinators, for development and tests. Off by default. The member
   * becomes active in each group as soon as it is READY, and holds the group's only slot.
   * Listeners, guarded work, {@link GroupHandle#resign}, locks, metrics and close work as they do
   * with a cluster.
   *
   * <p><b>Nothing is coordinated with any other agent or process:</b> each local agent is active,
   * and its locks exclude only the threads that use that agent. Epochs start at 1 with each agent,
   * so do not use them to fence a database that outlives it. {@link #endpoints(String...)}, {@link
   * #stateDirectory(Path)}, {@link #crashWitness()}, {@link #peers} and {@link #margin(Duration)}
   * are ignored.
   */
  public AgentBuilder local(boolean withoutCoordinators) {
    local = withoutCoordinators;
    return this;
  }

  /**
   * Adds a group to join. The per-group settings that follow apply to this group. At least one
   * group is required, unless there is a {@link #defaultMember}.
   *
   * @param name the group's name
   */
  public AgentBuilder group(String name) {
    groups.add(new GroupDefinition(name));
    return this;
  }

  /**
   * Sets the member's id within the group. Required; {@link Agent#generateMemberId} can provide
   * one. Two running processes must not share an id.
   *
   * @param id 1 to 63 characters of a-z, 0-9, '.', '_' and '-', starting with a letter or digit
   */
  public AgentBuilder member(String id) {
    group().member(id);
    return this;
  }

  /**
   * Creates the group with these settings if it does not exist when the member first joins. An
   * existing group is never changed. Once the member has joined, it does not create the group
   * again, so an operator can delete the group.
   *
   * <pre>{@code
   * builder.group("scheduler").createGroup(Map.of("ttl", "10s", "zones", "east,west"));
   * }</pre>
   *
   * <p>An explicit {@code mode} of {@code active-passive} also protects work that is bound to the
   * role. A member has such work if it has a listener, or from its first call that asks for the
   * role or a slot, such as {@link GroupHandle#runIfActive(LeaseTask)} or {@link GroupHandle#role}.
   * While the group allows several active members, this member is UNHEALTHY and passive, and
   * reports {@link ProblemCode#PRECONDITION}. Locks and jobs work in any group.
   *
   * <p>With access control, the account needs {@code --create-groups}. If the coordinators reject
   * the settings, the agent logs the reason, reports it in {@link Agent#problem}, and retries. The
   * settings have no effect in local mode.
   *
   * @param settings the keys and values of a group file, or an empty map for the defaults. Nested
   *     keys are joined with dots, as in {@code checks.web.http}. The items of a list are separated
   *     by commas, or numbered, as in {@code zones.0}
   * @throws InvalidSettingException if a key is unknown, or a value cannot be parsed or is
   *     ambiguous, such as {@code history=90M}
   */
  public AgentBuilder createGroup(Map<String, String> settings) {
    group().createGroup(settings);
    return this;
  }

  /**
   * Sets the listener that is called when the member's role changes. A group has one listener, so
   * this replaces any earlier one.
   */
  public AgentBuilder listener(RoleListener listener) {
    group().listener(listener);
    return this;
  }

  /**
   * Sets a non-blocking listener that is called when the member's role changes. A group has one
   * listener, so this replaces any earlier one.
   */
  public AgentBuilder listener(AsyncRoleListener listener) {
    group().listener(listener);
    return this;
  }

  /**
   * Sets the listener that is called when slots of a sharded group are assigned or revoked. A group
   * has one listener, so this replaces any earlier one.
   */
  public AgentBuilder shards(ShardListener listener) {
    group().shards(listener);
    return this;
  }

  /**
   * Sets a non-blocking listener that is called when slots of a sharded group are assigned or
   * revoked. A group has one listener, so this replaces any earlier one.
   */
  public AgentBuilder shards(AsyncShardListener listener) {
    group().shards(listener);
    return this;
  }

  /**
   * Runs the task for each slot that the member gets in a sharded group, on a thread of its own.
   * This is {@link GroupHandle#runWhileActive} for slots:
   *
   * <pre>{@code
   * builder.group("orders").runPerSlot(lease -> {
   *   try (Partition partition = Partition.open(lease.slot(), lease.epoch())) {
   *     while (lease.isValid()) {
   *       partition.processNext();
   *     }
   *   }
   * });
   * }</pre>
   *
   * <p>The agent interrupts the thread when the lease ends. In a planned handover, that is once the
   * slot's {@code runIfActive} calls have returned. If they need something that the task opens, use
   * an {@link OpeningTask}. No other member gets the slot until the task has returned or the lease
   * has expired. Slots start and stop independently, so a slow one delays no other.
   *
   * <p>If the task throws, or returns although it was not asked to stop, its slot fails and is
   * tried again, first on other members. The member keeps its other slots.
   *
   * <p>If the group also has a listener, a slot's task runs between the listener's calls for that
   * slot. In {@linkplain #local(boolean) local mode}, the member gets the {@code slots} of {@link
   * #createGroup}, or else 16.
   */
  public AgentBuilder runPerSlot(ActiveTask task) {
    group().runPerSlot(task);
    return this;
  }

  /**
   * Sets the address that clients of the service connect to. The cluster publishes it to all
   * members and observers.
   *
   * @param address the address in any format, up to 512 characters; empty by default
   */
  public AgentBuilder address(String address) {
    group().address(address);
    return this;
  }

  /**
   * Adds a metadata entry, which the cluster publishes to all members and observers. A member's
   * keys and values may have 4,096 characters in total.
   */
  public AgentBuilder metadata(String key, String value) {
    group().metadata(key, value);
    return this;
  }

  /**
   * Sets the member's share of a sharded group's slots, relative to the other members' weights. The
   * group's spec can override it.
   *
   * @param weight the weight, from 1 to 1000; the default is 1
   */
  public AgentBuilder weight(int weight) {
    group().weight(weight);
    return this;
  }

  /**
   * Sets the initial readiness. The default is SYNCING, so the member is not a candidate until the
   * service calls {@link GroupHandle#ready}. A framework that manages the agent's lifecycle sets
   * SYNCING explicitly, which turns off the log's reminders about {@code ready()} and daemon
   * threads.
   */
  public AgentBuilder readiness(Readiness readiness) {
    group().readiness(readiness);
    return this;
  }

  /**
   * Adds a health check with the {@linkplain CheckSettings#DEFAULT default settings}. See {@link
   * #check(String, Check, CheckSettings)}.
   */
  public AgentBuilder check(String name, Check check) {
    return check(name, check, CheckSettings.DEFAULT);
  }

  /**
   * Adds a health check that runs periodically for as long as the agent is open. The member is
   * READY only if all of its checks have passed. If a check fails too many times in a row, the
   * member becomes UNHEALTHY and reports that check's error.
   *
   * @param name the name that identifies the check in logs and status output
   * @param check the check to run; {@link io.baton.agent.health.Checks} has the common ones
   * @param settings the check's interval, timeout and thresholds
   */
  public AgentBuilder check(String name, Check check, CheckSettings settings) {
    group().check(name, check, settings);
    return this;
  }

  /**
   * Sets whether the health checks run only while the member is active. Off by default. Use this if
   * the checks probe something that only the active member runs. It applies to the member's own
   * checks and to those in the group's spec.
   *
   * <p>The member then counts as active, and {@code /active} reports it as active, only once all
   * checks have passed. Until then, their failures are no verdict. If they take longer than the
   * start's allowance, another member is tried. If there is none, the member becomes active anyway.
   * A member that is passive or stopping is READY regardless of its checks.
   */
  public AgentBuilder checksWhileActive(boolean enabled) {
    group().checksWhileActive(enabled);
    return this;
  }

  /**
   * Sets a condition without which the member {@linkplain GroupHandle#owns owns} no slot. It
   * applies to {@link GroupHandle#leases} and the methods that take a slot, which otherwise admit
   * work as soon as {@code onActive} begins. Use it if {@code onActive} first waits for another
   * permission, such as an older leader election. It affects neither the role nor running work.
   *
   * @param condition is evaluated by each such call, so it must be thread-safe and must not block
   */
  public AgentBuilder ownsSlotsOnlyIf(BooleanSupplier condition) {
    group().ownsSlotsOnlyIf(condition);
    return this;
  }

  /**
   * Sets whether this member runs the command checks that the group's spec defines. Off by default:
   * the member then stays ready, and the cluster's status has the warning {@code check-not-run}. A
   * command that this member's own {@link #createGroup} defines always runs.
   *
   * <p>If this is on, anyone who may change the spec can run commands on this machine with the
   * privileges of this process.
   */
  public AgentBuilder allowSpecCommands(boolean allow) {
    group().allowSpecCommands(allow);
    return this;
  }

  /**
   * Replaces how the commands that {@link #allowSpecCommands} allows are run, for example to run
   * them in another environment. The default is {@link io.baton.agent.health.Checks#command}.
   *
   * @param runner a function that takes the command and its arguments, and returns the check that
   *     runs it
   */
  public AgentBuilder specCommandRunner(Function<List<String>, Check> runner) {
    group().specCommandRunner(runner);
    return this;
  }

  /**
   * Registers a loop of the service for stall detection. The loop must call {@link
   * GroupHandle#progress} in every iteration, or the member becomes UNHEALTHY. This detects a loop
   * that hangs while the process is still responsive. If the loop runs only while the member is
   * active, also set {@link #checksWhileActive}.
   *
   * @param loop the loop's name
   * @param maxAge the longest allowed time between two heartbeats
   * @throws InvalidSettingException if {@code maxAge} is not positive
   */
  public AgentBuilder progress(String loop, Duration maxAge) {
    group().progress(loop, maxAge);
    return this;
  }

  /**
   * Sets the task that brings the service's data up to date. It runs at startup, and again each
   * time the member has lost its membership. The member is SYNCING until the task has succeeded.
   */
  public AgentBuilder onResync(Resync resync) {
    group().onResync(resync);
    return this;
  }

  /**
   * Declares that the group's members replicate the service's data. The group needs the setting
   * {@code replication}, and the member needs an {@linkplain #address address}. The member's
   * readiness follows the service's probe, so {@link GroupHandle#ready} need not be called.
   */
  public AgentBuilder replicatedService(ReplicatedService service) {
    group().replicatedService(service);
    return this;
  }

  /**
   * Sets the {@linkplain #member member id} for the groups that name none. The agent may then start
   * without any group, and {@linkplain Agent#join join} its groups later. Otherwise a group that is
   * joined later gets the id of the first group.
   */
  public AgentBuilder defaultMember(String id) {
    SettingRules.defaultMember(id);
    defaultMember = id;
    return this;
  }

  /**
   * Sets the host that the agent runs on. Members on the same host can be drained together. The
   * default is the machine's host name as {@code hostname} prints it, without a DNS lookup.
   *
   * @param name the host's name, or an empty string to report no host
   */
  public AgentBuilder host(String name) {
    host = name;
    return this;
  }

  /**
   * Sets the zone that the agent runs in. A group's spec can prefer certain zones. By default no
   * zone is reported.
   */
  public AgentBuilder zone(String name) {
    zone = name;
    return this;
  }

  /**
   * Sets the ID of the release that this process belongs to, such as its pod template's hash. The
   * default is the environment variable {@code BATON_ROLLOUT}, unless that is empty.
   *
   * <p>In each group, the first READY member with a new ID is given the role as a trial. Until it
   * has worked without failure for the trial time, the other members with that ID fail {@linkplain
   * #http /ready}. If it fails, the role returns and they stay unready, so that the orchestrator
   * keeps the old release. There is no trial in local mode, or {@linkplain #forOneCommand for one
   * command}.
   *
   * <p>A READY member that uses only locks and jobs has no work to fail, so its ID passes.
   *
   * @param id up to 128 characters, not blank. It is published as the metadata {@code
   *     baton.rollout}
   */
  public AgentBuilder rollout(String id) {
    rolloutId = Objects.requireNonNull(id, "id");
    return this;
  }

  /**
   * Sets the {@linkplain #rollout(String) rollout ID} and the trial time. The member on trial is
   * ready, so the orchestrator must wait for longer than this before it removes an old member.
   *
   * @param trial at most one hour. The default is the environment variable {@code
   *     BATON_ROLLOUT_TRIAL}, or else 10 s
   */
  public AgentBuilder rollout(String id, Duration trial) {
    rolloutTrial = Objects.requireNonNull(trial, "trial");
    return rollout(id);
  }

  /**
   * Sets how long a task of {@link GroupHandle#runWhileActive} or {@link #runPerSlot(ActiveTask)}
   * must run before its start counts as successful. The task begins at once, but a switchover or a
   * drain waits this long. If the task fails earlier, the role returns to its former holder, and
   * the operator's command fails.
   *
   * @param time at most one hour. The default is the environment variable {@code
   *     BATON_SETTLE_TIME}, or else 5 s. With the test kit, it is 0
   */
  public AgentBuilder settleTime(Duration time) {
    settleTime = Objects.requireNonNull(time, "time");
    return this;
  }

  /**
   * Sets whether to prepare this member for the policy {@code hold-if-peers-agree}, under which an
   * active member keeps working while no coordinator is reachable. Off by default. The group must
   * be active-passive, and needs at least two members with this setting.
   *
   * <ul>
   *   <li>The {@linkplain #peers(String, String) peer port} defaults to 7090 on all addresses. It
   *       is advertised with the host in the member's certificate that belongs to this machine.
   *   <li>The {@linkplain #stateDirectory(Path) state directory} defaults to one below {@code
   *       ~/.local/state/baton}.
   *   <li>An active-passive group that this member {@linkplain #createGroup(Map) creates} gets the
   *       policy. If an existing group lacks it, the agent logs a warning.
   * </ul>
   *
   * <p>{@link #start} throws an {@link InvalidSettingException} if peers could not reach the port,
   * or would reject its certificate.
   */
  public AgentBuilder surviveOutages(boolean enabled) {
    surviveOutages = enabled;
    return this;
  }

  /** Calls {@link #peers(String, String)} with the same address to listen on and to advertise. */
  public AgentBuilder peers(String address) {
    return peers(address, address);
  }

  /**
   * Opens a port for requests from other members, which groups with the policy {@code
   * hold-if-peers-agree} need.
   *
   * <p>Under that policy, an active member whose lease no coordinator confirms in time requests a
   * promise from the other members to stay passive. It keeps working for as long as all of them
   * promise. A member without a peer port is not a candidate in such a group, so every member needs
   * this setting and a {@link #stateDirectory(Path)}.
   *
   * @param bind the {@code host:port} to listen on
   * @param address the {@code host:port} that other members connect to
   */
  public AgentBuilder peers(String bind, String address) {
    peerBind = bind;
    peerAddress = address;
    return this;
  }

  /**
   * Sets whether the {@linkplain #peers(String, String) peer port} may listen on a non-loopback
   * address although this process has no certificate. Off by default. If this is on, anyone who can
   * connect to the port can prevent the member from becoming active.
   */
  public AgentBuilder insecurePeers(boolean insecure) {
    insecurePeers = insecure;
    return this;
  }

  /**
   * Opens an HTTP port on which load balancers and orchestrators can probe the member. By default
   * no port is opened. The endpoints accept GET, HEAD and OPTIONS, and return 200 for yes and 503
   * for no:
   *
   * <ul>
   *   <li>{@code /active}: the member is active, and can take the requests that only the active
   *       member serves.
   *   <li>{@code /passive}: the member is on standby, and nothing is known against its taking over.
   *   <li>{@code /ready}: the member is active or on standby. Use this for {@linkplain
   *       #rollout(String) rollouts}.
   *   <li>{@code /live}: the process does not {@linkplain Agent#isBroken need a restart}.
   *   <li>{@code /healthy}: the service is neither unhealthy nor failing at each start, or no
   *       coordinator is connected.
   *   <li>{@code /role}: all of this as JSON, always with status 200.
   *   <li>{@code /metrics}: Prometheus metrics, if the service has Micrometer's Prometheus
   *       registry.
   * </ul>
   *
   * <p>An agent with several groups serves paths such as {@code /groups/NAME/active}. Its {@code
   * /live} and {@code /ready} cover all groups. A group that is {@linkplain Agent#join joined
   * later} has such paths too, but affects no other path except {@code /live}. The responses
   * contain no secrets, and anyone who can connect receives the status code. If the process uses
   * TLS, only authorized clients receive the body.
   *
   * @param bind the {@code host:port} to listen on
   */
  public AgentBuilder http(String bind) {
    http = bind;
    return this;
  }

  /**
   * Sets a directory on a local disk that only this process uses. By default there is none. A
   * restarted process that finds its predecessor's records there can prove that the predecessor is
   * dead, and does not have to wait for the old lease to expire.
   *
   * <p>There is no such proof with a copy of the directory, after a reboot, or on another machine.
   * However, a clone of a running virtual machine is indistinguishable from its original:
   * restarting the service in the clone while the original is active results in two active members.
   * Do not set a state directory if running machines are cloned.
   */
  public AgentBuilder stateDirectory(Path directory) {
    stateDirectory = directory;
    return this;
  }

  /**
   * Sets whether this start may use the {@linkplain #stateDirectory(Path) state directory} to prove
   * that earlier processes are dead. On by default. Pass false if work of an earlier process may
   * have outlived it, such as a child process. The leases of earlier processes then last until
   * their TTL expires, and later starts do not prove those processes dead either. Neither they, nor
   * {@code baton witness}, nor the default crash witness prove this process dead, unless it has a
   * {@link #crashWitnessMarker(String)}. Without one, the agent creates no socket in the directory.
   */
  public AgentBuilder detectDeadPredecessors(boolean detect) {
    detectDeadPredecessors = detect;
    return this;
  }

  /** Calls {@link #crashWitness(boolean)} with true. */
  public AgentBuilder crashWitness() {
    return crashWitness(true);
  }

  /**
   * Overrides how a crash of this process is reported. A crash witness is a small child process
   * that tells the coordinators when this process has died. The member's leases, locks and job runs
   * are then freed without waiting for the TTL. A process that is only frozen, slow or disconnected
   * is never reported. All agents of a process share one witness, which ends with the last of them.
   *
   * <p>Without this call, there is a witness on Linux, outside containers. It reports only if this
   * process has left no child process behind, not even a daemon. It first waits for the stop
   * margin, 0.6 s at the default TTL, so that requests in flight can finish.
   *
   * <p>With true, the witness keeps a small JVM running, so that it reports at once, and the agent
   * logs whether it can. If child processes work under a lease, also set a {@link
   * #crashWitnessMarker(String)}. No witness can outlive a container, so run {@code baton witness}
   * on the {@linkplain #stateDirectory(Path) state directory} in a second container instead.
   *
   * <p>With false, the agent starts no witness. <b>Pass false if running machines or processes are
   * cloned</b>, because the death of one copy would end the lease of the other.
   */
  public AgentBuilder crashWitness(boolean enabled) {
    crashWitness = enabled ? Mode.EXPLICIT : Mode.OFF;
    return this;
  }

  /**
   * Makes crash witnesses wait for work that can outlive this process, such as child processes.
   * They then report the death only once the given file is no longer empty. The process that stops
   * that work after a crash must append to the file. A restarted member needs the same evidence, so
   * delete the file only after the next agent has started.
   *
   * @param fileName the name of an existing, empty file in the {@linkplain #stateDirectory(Path)
   *     state directory}. Use a new file for each start
   */
  public AgentBuilder crashWitnessMarker(String fileName) {
    crashWitnessMarker = fileName;
    return this;
  }

  /**
   * Sets the safety margin: the agent treats a lease as expired this much earlier than the
   * coordinators do. The margin must cover thread scheduling delays on a busy machine.
   *
   * @param safetyMargin the margin, at least 50 ms; the default is max(250 ms, TTL / 10)
   */
  public AgentBuilder margin(Duration safetyMargin) {
    margin = safetyMargin;
    return this;
  }

  /**
   * Sets the hook that runs if a callback is still running after it was interrupted, and the lease
   * is about to move to another member, or a planned handover has waited that long for the stop.
   */
  public AgentBuilder emergencyHook(EmergencyHook hook) {
    emergencyHook = hook;
    return this;
  }

  /**
   * Sets whether to halt the process, with exit code 75, if even the {@linkplain
   * #emergencyHook(EmergencyHook) emergency hook} does not end a callback in time. Off by default.
   */
  public AgentBuilder haltWhenStuck(boolean halt) {
    haltWhenStuck = halt;
    return this;
  }

  /**
   * Overrides how the agent is closed when the JVM shuts down, as on SIGTERM. Without this call,
   * the agent hands over after the application's own shutdown hooks have returned, so those can use
   * the role, locks and the agent as usual.
   *
   * <p>With true, the agent is closed at once, beside the other hooks. Use that if one of them
   * waits for the agent's work to stop, for example by joining the main thread. Those hooks then
   * get no locks, and the successor may start while they run. With false, the agent is not closed.
   *
   * <p>A callback or task may call {@link System#exit}; the agent then does not wait for it to
   * return. The agent cannot detect such a call if a stage of an {@link AsyncRoleListener} or
   * {@link AsyncShardListener} makes it on one of the service's own threads. In that case the
   * process exits only after the {@linkplain #closeTimeout(Duration) close timeout}.
   */
  public AgentBuilder shutdownHook(boolean hook) {
    shutdownHook = hook ? LastShutdownHook.Timing.AT_ONCE : LastShutdownHook.Timing.NEVER;
    return this;
  }

  /**
   * Sets how long {@link Agent#close} waits for guarded work and held locks, which the agent keeps
   * renewing meanwhile. The default is the longest {@code demote-deadline} of the agent's groups
   * plus 5 s, and at least 15 s. Work that is still running is interrupted 2 s before the timeout,
   * or after four fifths of the timeout if that is later.
   */
  public AgentBuilder closeTimeout(Duration timeout) {
    closeTimeout = timeout;
    return this;
  }

  /**
   * Sets whether the process is expected to restart soon after the agent is closed, as in a rolling
   * restart. The cluster then reserves the member's slots in a sharded group: no other member gets
   * them until the group's {@code return-grace} has passed. Off by default.
   */
  public AgentBuilder expectRestart(boolean expectsRestart) {
    expectRestart = expectsRestart;
    return this;
  }

  /**
   * Sets whether this process exists only to run one job or to hold one lock, as a program that
   * cron starts does. Off by default. Its members then write no history, are not listed as former
   * members or in group watches, and never become active.
   */
  public AgentBuilder forOneCommand(boolean enabled) {
    forOneCommand = enabled;
    return this;
  }

  /**
   * Sets a runtime whose threads and connections the agent shares with other agents. The caller is
   * responsible for closing it. By default an agent has its own runtime.
   */
  public AgentBuilder runtime(AgentRuntime sharedRuntime) {
    runtime = sharedRuntime;
    return this;
  }

  /**
   * Starts the agent, which connects in the background.
   *
   * @return the running agent, which the caller must close
   * @throws InvalidSettingException if a setting is missing, or has a value that no coordinator
   *     would accept
   * @throws IllegalStateException if another process or agent uses the state directory
   * @throws java.io.UncheckedIOException if the state directory cannot be used, or the peer port or
   *     HTTP port cannot be opened
   */
  public Agent start() {
    PeerSettings outagePort = surviveOutages && !local ? outagePort() : null;
    GroupDefaults defaults = groupDefaults(outagePort == null ? peerAddress : outagePort.address());
    List<GroupSettings> settings = groupSettings(defaults);
    if (!local) {
      SettingRules.margin(margin);
    }
    if (!http.isEmpty()) {
      SettingRules.bind("http", http);
    }
    Path directory =
        stateDirectory == null && outagePort != null
            ? DefaultStateDirectory.create(outagePort.bind())
            : stateDirectory;
    return RunningAgent.start(
        new AgentSettings(
            local ? List.of() : SettingRules.endpoints(endpoints),
            settings,
            defaultMember.isEmpty() ? defaults.withMember(settings.get(0).member()) : defaults,
            local ? null : directory,
            detectDeadPredecessors,
            witnessSettings(),
            local ? Duration.ZERO : margin,
            closeTimeout,
            expectRestart,
            forOneCommand,
            emergencyHook,
            haltWhenStuck,
            shutdownHook,
            outagePort == null ? peerSettings() : outagePort,
            http,
            runtime));
  }

  private GroupDefaults groupDefaults(String advertised) {
    if (groups.isEmpty() && defaultMember.isEmpty()) {
      throw new InvalidSettingException(
          "group", "at least one group is required; name a group to join");
    }
    String reportedHost = host == null ? HostName.ofThisMachine() : host;
    SettingRules.site("host", reportedHost);
    SettingRules.site("zone", zone);
    RolloutSettings rollout =
        forOneCommand
            ? RolloutSettings.NONE
            : RolloutSettings.resolve(rolloutId, rolloutTrial, System.getenv());
    return new GroupDefaults(
        defaultMember,
        reportedHost,
        zone,
        advertised,
        rollout,
        settleTime(),
        surviveOutages && !local);
  }

  private Duration settleTime() {
    return settleTime == null && runtime != null && SharedRuntime.isForTests(runtime)
        ? Duration.ZERO
        : DurationVariable.SETTLE_TIME.resolve(settleTime, System.getenv());
  }

  private List<GroupSettings> groupSettings(GroupDefaults defaults) {
    List<GroupSettings> settings = groups.stream().map(group -> group.settings(defaults)).toList();
    Set<String> names = new HashSet<>();
    for (GroupSettings each : settings) {
      if (!names.add(each.group())) {
        throw new InvalidSettingException(
            "group", "'" + each.group() + "' is named twice; remove one of them", each.group());
      }
    }
    return settings;
  }

  private WitnessSettings witnessSettings() {
    if (local) {
      return WitnessSettings.NONE;
    }
    if (crashWitnessMarker != null) {
      SettingRules.crashWitnessMarker(stateDirectory, crashWitnessMarker);
    }
    boolean provable = detectDeadPredecessors || crashWitnessMarker != null;
    boolean simulated = runtime != null && SharedRuntime.isForTests(runtime);
    return new WitnessSettings(
        crashWitness == Mode.DEFAULT && (simulated || !provable) ? Mode.OFF : crashWitness,
        Objects.requireNonNullElse(crashWitnessMarker, ""));
  }

  private PeerSettings outagePort() {
    if (runtime != null) {
      return outagePort(runtime.channels().credentials());
    }
    try (Credentials credentials = Credentials.ofThisProcess()) {
      return outagePort(credentials);
    }
  }

  private PeerSettings outagePort(Credentials credentials) {
    PeerSettings port =
        new OutagePeerPort(credentials, HostName.ofThisMachine(), SettingRules.endpoints(endpoints))
            .complete(peerBind, peerAddress, insecurePeers);
    SettingRules.peerAddress(port.address());
    return port;
  }

  private @Nullable PeerSettings peerSettings() {
    if (local || (peerBind.isEmpty() && peerAddress.isEmpty())) {
      return null;
    }
    SettingRules.peerAddress(peerAddress);
    if (peerBind.isEmpty()) {
      return null;
    }
    SettingRules.bind("peers", peerBind);
    return new PeerSettings(peerBind, peerAddress, insecurePeers);
  }

  private GroupDefinition group() {
    if (groups.isEmpty()) {
      throw new InvalidSettingException("group", "call group(name) before the group's settings");
    }
    return groups.get(groups.size() - 1);
  }
}
