package io.baton.agent;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.port.PeerSettings;
import io.baton.agent.internal.runtime.AgentSettings;
import io.baton.agent.internal.runtime.GroupSettings;
import io.baton.agent.internal.runtime.ListenerAdapter;
import io.baton.agent.internal.runtime.RunningAgent;
import io.baton.agent.runtime.AgentRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes an agent. {@link #group} begins a group; what follows ({@link #member} to {@link
 * #readiness}) belongs to it until the next one begins. Used by one thread.
 */
public final class AgentBuilder {
  private final List<String> endpoints = new ArrayList<>();
  private final List<GroupDefinition> groups = new ArrayList<>();
  private boolean local;
  private @Nullable Path stateDirectory;
  private boolean proveDeath = true;
  private @Nullable String host;
  private String zone = "";
  private Duration margin = Duration.ZERO;
  private @Nullable Duration closeTimeout;
  private EmergencyHook emergencyHook = lease -> {};
  private boolean haltWhenStuck;
  private boolean comesBack;
  private boolean shutdownHook;
  private String peerBind = "";
  private String peerAddress = "";
  private boolean insecurePeers;
  private String http = "";
  private @Nullable AgentRuntime runtime;

  AgentBuilder() {}

  /**
   * API addresses of coordinators, host:port; one that answers is enough, it names the others. A
   * string may hold several, with commas in between, as BATON_ENDPOINTS does; the port is 7000
   * unless given.
   */
  public AgentBuilder endpoints(String... addresses) {
    Collections.addAll(endpoints, addresses);
    return this;
  }

  /**
   * Whether to run without coordinators, for development and tests. Off by default. The member
   * becomes active in each group as soon as it is READY, and holds the group's only slot.
   * Listeners, guarded work, {@link Agent#resign}, locks, metrics and close work as they do with a
   * cluster.
   *
   * <p><b>Nothing is coordinated with any other agent or process:</b> each local agent is active,
   * and its locks exclude only the threads that use that agent. Epochs start at 1 with each agent,
   * so do not use them to fence a database that outlives it. {@link #endpoints}, {@link
   * #stateDirectory}, {@link #peers} and {@link #margin} are ignored.
   */
  public AgentBuilder local(boolean withoutCoordinators) {
    local = withoutCoordinators;
    return this;
  }

  /** Begins a group to belong to. */
  public AgentBuilder group(String name) {
    groups.add(new GroupDefinition(name));
    return this;
  }

  /**
   * The member's id within the group: 1 to 63 characters of a-z, 0-9, '.', '_' and '-'. Two live
   * processes must not share one. Required; {@link Agent#generateMemberId} provides one.
   */
  public AgentBuilder member(String id) {
    group().member = id;
    return this;
  }

  /** Who is called when the role changes. */
  public AgentBuilder listener(RoleListener listener) {
    return listener(ListenerAdapter.of(listener), false);
  }

  /** Who is called when the role changes, without blocking. */
  public AgentBuilder listener(AsyncRoleListener listener) {
    return listener(ListenerAdapter.of(listener), false);
  }

  /** Who is called when slots of a sharded group come and go. */
  public AgentBuilder shards(ShardListener listener) {
    return listener(ListenerAdapter.of(listener), true);
  }

  /** Who is called when slots of a sharded group come and go, without blocking. */
  public AgentBuilder shards(AsyncShardListener listener) {
    return listener(listener, true);
  }

  private AgentBuilder listener(AsyncShardListener listener, boolean together) {
    group().listener = listener;
    group().together = together;
    return this;
  }

  /** What clients of the service connect to; told to every member and observer. */
  public AgentBuilder address(String address) {
    group().address = address;
    return this;
  }

  /** Anything else members and observers should know; 4 KB a member. */
  public AgentBuilder metadata(String key, String value) {
    group().metadata.put(key, value);
    return this;
  }

  /**
   * Its share of a sharded group, beside the others' weights; 1 by default. The group's spec may
   * say otherwise.
   */
  public AgentBuilder weight(int from1To1000) {
    group().weight = from1To1000;
    return this;
  }

  /**
   * The initial readiness. The default is SYNCING, so the member is not a candidate until the
   * service calls {@link Agent#ready}. A framework that manages the agent's life sets SYNCING
   * explicitly, which turns off the log's reminders about {@code ready()} and daemon threads.
   */
  public AgentBuilder readiness(Readiness readiness) {
    group().readiness = readiness;
    return this;
  }

  /** A check with {@link CheckSettings#DEFAULT}; while it fails, the member is UNHEALTHY. */
  public AgentBuilder check(String name, Check check) {
    return check(name, check, CheckSettings.DEFAULT);
  }

  /**
   * A check that runs for as long as the agent is open. The member is READY only where all of its
   * checks have passed, and UNHEALTHY, with the check's reason, where one has failed too often in a
   * row.
   */
  public AgentBuilder check(String name, Check check, CheckSettings settings) {
    group().checks.add(new HealthSettings.NamedCheck(name, check, settings));
    return this;
  }

  /**
   * Whether the checks, the member's own and those of the group's spec, look at something that runs
   * only while the member is active. They count only then: the member counts as active, and {@code
   * /active} says so, once all of them have passed, which the group's {@code promote-deadline} has
   * to leave time for; and a member that is passive or stopping is READY whatever they say. Off by
   * default.
   */
  public AgentBuilder checksWhileActive(boolean only) {
    group().checksWhileActive = only;
    return this;
  }

  /**
   * Whether commands that the group's spec has its members run as checks are run here. Whoever may
   * change the spec then runs commands on this machine as this process. Off by default: such a
   * check counts as not run, and harms nobody.
   */
  public AgentBuilder allowSpecCommands(boolean allow) {
    group().specCommands = allow;
    return this;
  }

  /**
   * Replaces how the commands that {@link #allowSpecCommands} allows are run, for example to run
   * them in another environment. The default is {@link io.baton.agent.health.Checks#command}.
   *
   * @param runner given the command and its arguments, returns the check that runs it
   */
  public AgentBuilder specCommandRunner(Function<List<String>, Check> runner) {
    group().commandRunner = runner;
    return this;
  }

  /**
   * A loop of the service that calls {@link Agent#progress} each time it comes round: where it does
   * not for that long, the member is UNHEALTHY. One that hangs while the process answers is found
   * by this.
   */
  public AgentBuilder progress(String loop, Duration maxAge) {
    if (maxAge.isNegative() || maxAge.isZero()) {
      throw new InvalidSettingException(
          "progress", "the maximum age of loop " + loop + " must be positive", group().name);
    }
    group().movements.put(loop, maxAge);
    return this;
  }

  /**
   * What brings the service's data up to date. Runs at the start, and again each time the member
   * has lost its membership; until it has succeeded the member is SYNCING.
   */
  public AgentBuilder onResync(Resync resync) {
    group().resync = resync;
    return this;
  }

  /**
   * The machine it runs on; members of one host are drained together. The default is the machine's
   * host name as {@code hostname} prints it, without a DNS lookup. An empty string reports no host.
   */
  public AgentBuilder host(String name) {
    host = name;
    return this;
  }

  /** The zone it runs in; a group's spec may prefer zones. By default not said. */
  public AgentBuilder zone(String name) {
    zone = name;
    return this;
  }

  /** As {@link #peers(String, String)}, where others connect to what it listens on. */
  public AgentBuilder peers(String address) {
    return peers(address, address);
  }

  /**
   * Where other members of its groups reach this one, for groups whose spec says {@code
   * hold-if-peers-agree}: an active that no coordinator confirms in time asks the others whether
   * they will stay passive, and works on while all of them say so. Who can't be asked is no
   * candidate then, so every member of such a group needs this, and a {@link #stateDirectory}.
   *
   * @param bind host:port to listen on
   * @param address what others connect to, host:port
   */
  public AgentBuilder peers(String bind, String address) {
    peerBind = bind;
    peerAddress = address;
    return this;
  }

  /**
   * Whether peers may be listened to on an address that other machines can reach, though this
   * process has no certificate. Who can connect can then keep a member from becoming active. Off by
   * default.
   */
  public AgentBuilder insecurePeers(boolean insecure) {
    insecurePeers = insecure;
    return this;
  }

  /**
   * Where balancers and platforms ask what a member is, by GET, HEAD or OPTIONS; 200 says yes, 503
   * no. {@code /active}: send it what only the active does. {@code /passive}: it stands by. {@code
   * /ready}: it is one or the other, for rollouts. {@code /live}: no new process is needed. {@code
   * /role}: all of that as JSON, always with 200. An agent of several groups is asked for {@code
   * /groups/NAME/active}. {@code /metrics} is for Prometheus, where the service has Micrometer's
   * registry for that. The answers hold no secret, and are for whoever can connect. By default
   * nowhere.
   *
   * @param bind host:port to listen on
   */
  public AgentBuilder http(String bind) {
    http = bind;
    return this;
  }

  /**
   * A directory on a local disk that belongs to this process alone. A restarted process that finds
   * its predecessor's traces there can prove that it is dead, and need not wait for its lease to
   * run out.
   *
   * <p>A copy of the directory, a reboot and another machine prove nothing. A clone of a running
   * virtual machine can't be told from its original: to restart the service in one while the
   * original is active makes two. Where running machines are cloned, do without.
   */
  public AgentBuilder stateDirectory(Path directory) {
    stateDirectory = directory;
    return this;
  }

  /**
   * Whether this start may use the {@linkplain #stateDirectory state directory} to prove that
   * earlier processes are dead. On by default. Pass false if work of an earlier process may have
   * outlived it, such as a child process. Their leases then last until the TTL has run out, and
   * later starts do not prove those processes dead either.
   */
  public AgentBuilder proveDeath(boolean prove) {
    proveDeath = prove;
    return this;
  }

  /**
   * How much earlier than the coordinators the agent counts a lease as ended; at least 50 ms, by
   * default max(250 ms, TTL / 10). It has to cover the lateness of threads on a busy machine.
   */
  public AgentBuilder margin(Duration atLeast50Millis) {
    margin = atLeast50Millis;
    return this;
  }

  /** Run when a callback outlives its interrupt and the lease is about to move. */
  public AgentBuilder emergencyHook(EmergencyHook hook) {
    emergencyHook = hook;
    return this;
  }

  /**
   * Whether to halt the process, with status 75, when even the emergency hook did not end the
   * callback in time. Off by default.
   */
  public AgentBuilder haltWhenStuck(boolean halt) {
    haltWhenStuck = halt;
    return this;
  }

  /**
   * Whether to close the agent when the process is told to end. Off by default.
   *
   * <p>A callback or task may call {@link System#exit}: nobody waits for its return then. Where a
   * stage of an {@link AsyncRoleListener} or {@link AsyncShardListener} does, on a thread of the
   * service's own, the process ends after the {@linkplain #closeTimeout close timeout} only.
   */
  public AgentBuilder shutdownHook(boolean hook) {
    shutdownHook = hook;
    return this;
  }

  /**
   * How long {@link Agent#close} waits for guarded work and held locks, which it keeps renewing
   * meanwhile. The default is the longest {@code demote-deadline} of the agent's groups plus 5 s,
   * and at least 15 s. Work that is still running is interrupted 2 s before the timeout, or after
   * four fifths of it if that is later.
   */
  public AgentBuilder closeTimeout(Duration timeout) {
    closeTimeout = timeout;
    return this;
  }

  /**
   * Whether the process is usually started again soon after the agent was closed, as in a rolling
   * restart. Slots of a sharded group are then kept for it: nobody else gets them until the group's
   * {@code return-grace} has passed. Off by default; needs feature level 2.
   */
  public AgentBuilder comesBack(boolean soon) {
    comesBack = soon;
    return this;
  }

  /**
   * Threads and connections to share with other agents, which end when the caller closes it. By
   * default an agent has its own.
   */
  public AgentBuilder runtime(AgentRuntime shared) {
    runtime = shared;
    return this;
  }

  /**
   * Starts the agent; it connects in the background.
   *
   * @throws InvalidSettingException a setting is missing, or no coordinator would accept its value
   * @throws IllegalStateException another process or agent uses the state directory
   * @throws java.io.UncheckedIOException the state directory can't be used, or what other members
   *     are to connect to can't be listened on
   */
  public Agent start() {
    List<GroupSettings> settings = groupSettings();
    if (!local) {
      SettingRules.margin(margin);
    }
    if (!http.isEmpty()) {
      SettingRules.bind("http", http);
    }
    return RunningAgent.start(
        new AgentSettings(
            local ? List.of() : SettingRules.endpoints(endpoints),
            settings,
            local ? null : stateDirectory,
            proveDeath,
            local ? Duration.ZERO : margin,
            closeTimeout,
            comesBack,
            emergencyHook,
            haltWhenStuck,
            shutdownHook,
            peerSettings(),
            http,
            runtime));
  }

  private List<GroupSettings> groupSettings() {
    if (groups.isEmpty()) {
      throw new InvalidSettingException("group", "at least one is needed; name a group to join");
    }
    String reportedHost = host == null ? HostName.ofThisMachine() : host;
    SettingRules.site("host", reportedHost);
    SettingRules.site("zone", zone);
    List<GroupSettings> settings = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (GroupDefinition group : groups) {
      settings.add(group.settings(reportedHost, zone, peerAddress));
      if (!names.add(group.name)) {
        throw new InvalidSettingException(
            "group", "'" + group.name + "' is named twice; remove one of them", group.name);
      }
    }
    return settings;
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
