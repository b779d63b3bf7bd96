package io.baton.agent.internal.protocol;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.GivenPromises;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.lock.SupervisedWork;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.settings.DurationVariable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test harness that drives one {@code AgentCore} with a manual clock and records each of its
 * effects as a line of text.
 *
 * <p>Times are in milliseconds, and the group is "g". The default TTL is 10 s, which gives a margin
 * of 1 s, a drift bound of 100 ms and a keepalive interval of 2 s.
 */
public final class CoreScript implements CoreEffects, WorkFacts, Connections {
  public static final String GROUP = "g";
  public static final long SESSION = 7;
  public static final long JOIN_REVISION = 20;
  private static final long CLOSE_NANOS = 10_000_000_000L;

  public final AgentCore core;
  public final List<String> lines = new ArrayList<>();
  final List<OutboundMessage> sent = new ArrayList<>();
  public final List<ExtensionRequest> extensions = new ArrayList<>();
  public @Nullable Ticket ticket;
  public long ttlMillis = 10_000;
  public long keepaliveMillis;
  int maxActive = 1;
  public Standing standing = Standing.CLEAR;
  public CoordinatorLossPolicy lossPolicy = CoordinatorLossPolicy.STOP;
  public InboundMessage.Peers peers = InboundMessage.Peers.NONE;
  public final Map<Long, PeerMember> asked = new LinkedHashMap<>();
  public boolean peersPermitRestart = true;
  public @Nullable ReplicationView replication;
  List<CheckDefinition> checks = List.of();
  public long promoteMillis = 30_000;
  public long demoteMillis = 5_000;
  public long revision = JOIN_REVISION;
  public long joinRevision = JOIN_REVISION;
  public Connections connections = Connections.UNKNOWN;
  final List<String> extendedAt = new ArrayList<>();
  public long stream;
  public String address = "";
  OutboundMessage.Open lastOpen = new OutboundMessage.Open("", 0, 0, "", 0, false);
  private long millis = 1_000;
  private long lastKeepAlive;
  private int suspensions;
  private int unmeasuredSuspensions;

  /** The epochs under which {@code runIfActive} tasks are running. */
  public final Set<Long> tasks = new HashSet<>();

  /** Whether the work consists of tasks, which obey the deadline. */
  boolean gated;

  /** Whether effects that need a thread throw {@code OutOfMemoryError}. */
  boolean threadsExhausted;

  /** How often the core has evaluated any group. */
  public long evaluations;

  /** The group whose lease phase changes throw an exception, or "" for none. */
  String failingGroup = "";

  public CoreScript() {
    this(false);
  }

  CoreScript(boolean haltWhenStuck) {
    this(haltWhenStuck, false);
  }

  /** Creates a script for a group whose listener takes several leases in one call. */
  public static CoreScript batched() {
    return new CoreScript(false, true);
  }

  private CoreScript(boolean haltWhenStuck, boolean batched) {
    this(haltWhenStuck, List.of(member(GROUP, batched)), CLOSE_NANOS);
  }

  /** Creates a script for an agent that belongs to the given groups. */
  public static CoreScript of(String... groups) {
    return new CoreScript(
        false, Stream.of(groups).map(group -> member(group, false)).toList(), CLOSE_NANOS);
  }

  /**
   * Creates a script for an agent that halts when it is stuck and has the default close timeout.
   */
  public static CoreScript releasing(boolean batched) {
    return new CoreScript(true, List.of(member(GROUP, batched)), CoreConfig.DEFAULT_CLOSE_TIMEOUT);
  }

  private static MemberConfig member(String group, boolean batched) {
    return new MemberConfig(
        group,
        "m",
        "incarnation",
        "",
        List.of(),
        "m:1",
        Map.of(),
        ReportedLocation.UNKNOWN,
        Readiness.READY,
        batched,
        false,
        false,
        null,
        DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());
  }

  private CoreScript(boolean haltWhenStuck, List<MemberConfig> members, long closeNanos) {
    CoreConfig config =
        new CoreConfig(
            "agent",
            List.of("n1:1", "n2:1", "n3:1"),
            members,
            0,
            haltWhenStuck,
            closeNanos,
            false,
            false);
    core = new AgentCore(config, new SplittableRandom(1), this, this, this);
  }

  // ------------------------------------------------------------------ time

  public AgentInstant now() {
    return new AgentInstant(millis * 1_000_000, suspensions, unmeasuredSuspensions);
  }

  long millis() {
    return millis;
  }

  /** Advances the clock, and ticks the core at each wake-up time that it requests. */
  public void advance(long durationMillis) {
    long end = millis + durationMillis;
    while (core.nextWakeNanos() <= end * 1_000_000) {
      long wake = core.nextWakeNanos();
      millis = Math.max(millis, (wake + 999_999) / 1_000_000);
      core.tick(now());
      if (core.nextWakeNanos() == wake) {
        throw new AssertionError("busy loop: the core keeps requesting a wake-up at " + wake);
      }
    }
    millis = end;
  }

  /** Advances the clock without ticking the core. */
  public void advanceWithoutTick(long durationMillis) {
    millis += durationMillis;
  }

  /** Simulates a suspension of the machine, which the core detects at its next input. */
  public void suspend(long durationMillis) {
    millis += durationMillis;
    suspensions++;
  }

  /**
   * Simulates a possible suspension of unknown length, which the core detects at its next input.
   */
  public void suspendUnmeasured() {
    suspensions++;
    unmeasuredSuspensions++;
  }

  // ------------------------------------------------------------------ cluster inputs

  /** Starts the core, opens its session and joins the group at {@link #JOIN_REVISION}. */
  public CoreScript joined() {
    core.start(now());
    welcome();
    acceptJoin();
    return this;
  }

  public void welcome() {
    welcome(SESSION);
  }

  public void welcome(long session, Assignment... present) {
    receive(
        new InboundMessage.Welcome(
            "cluster", session, 10, 5_000, new KnownLeader(1, address, List.of()), false));
    receive(new InboundMessage.CompleteSet(session, ++revision, List.of(present), List.of()));
  }

  public void acceptJoin() {
    receive(
        new InboundMessage.JoinAnswer(
            SESSION,
            revision,
            lastJoin().joinId(),
            GROUP,
            new Coverage(GROUP, joinRevision, ttlMillis, false),
            null,
            null));
  }

  public void rejectJoin(InboundMessage.JoinRefused.Reason reason) {
    receive(
        new InboundMessage.JoinAnswer(
            SESSION,
            revision,
            lastJoin().joinId(),
            GROUP,
            null,
            new InboundMessage.JoinRefused(
                reason, new AgentProblem(ProblemCode.UNKNOWN, "rejected: " + reason)),
            null));
  }

  public void receive(InboundMessage message) {
    core.onMessage(now(), stream, message);
  }

  public void ack(long number) {
    receive(
        new InboundMessage.Ack(
            SESSION,
            revision,
            number,
            List.of(new Coverage(GROUP, joinRevision, ttlMillis, false)),
            ticket));
  }

  public void ackLatest() {
    ack(lastKeepAlive());
  }

  /** Acknowledges keepalives until no message waits for room in the stream. */
  public void ackUntilAllSent() {
    long acknowledged;
    do {
      acknowledged = lastKeepAlive;
      ack(acknowledged);
    } while (lastKeepAlive != acknowledged);
  }

  public Assignment assignment(AssignedLease... assigned) {
    return assignment(++revision, assigned);
  }

  public Assignment assignment(long at, AssignedLease... assigned) {
    return assignment(GROUP, at, assigned);
  }

  public Assignment assignment(String group, long at, AssignedLease... assigned) {
    return new Assignment(
        SESSION,
        at,
        group,
        joinRevision,
        new InboundMessage.Timing(ttlMillis, keepaliveMillis, promoteMillis, demoteMillis, 0),
        lossPolicy,
        peers,
        List.of(assigned),
        null,
        checks,
        replication,
        null,
        List.of(),
        maxActive,
        standing);
  }

  public Assignment endedAssignment(Cause cause, AssignedLease... assigned) {
    return new Assignment(
        SESSION,
        ++revision,
        GROUP,
        joinRevision,
        new InboundMessage.Timing(ttlMillis, keepaliveMillis, promoteMillis, demoteMillis, 0),
        lossPolicy,
        peers,
        List.of(assigned),
        cause,
        List.of(),
        null,
        null,
        List.of(),
        maxActive,
        Standing.CLEAR);
  }

  public static AssignedLease hold(int slot, long epoch) {
    return new AssignedLease(slot, epoch, null, null);
  }

  public static AssignedLease stop(int slot, long epoch, Cause cause) {
    return new AssignedLease(slot, epoch, cause, null);
  }

  public static AssignedLease hold(long epoch) {
    return new AssignedLease(0, epoch, null, null);
  }

  public static AssignedLease stop(long epoch) {
    return new AssignedLease(0, epoch, Cause.SWITCHOVER, null);
  }

  static AssignedLease requested(int slot, long epoch) {
    return new AssignedLease(slot, epoch, null, Cause.SWITCHOVER);
  }

  public static AssignedLease requested(long epoch) {
    return requested(0, epoch);
  }

  static AssignedLease forced(long epoch) {
    return new AssignedLease(0, epoch, Cause.SWITCHOVER, Cause.SWITCHOVER);
  }

  /** Advances the clock and acknowledges the latest keepalive every 500 ms. */
  public void advanceRenewing(long durationMillis) {
    for (long left = durationMillis; left > 0; left -= 500) {
      advance(Math.min(left, 500));
      ackLatest();
    }
  }

  /** Grants a lease with the given epoch and lets {@code onActive} return. */
  public LeaseLifecycle activate(long epoch) {
    receive(assignment(hold(epoch)));
    onActiveReturns(epoch, null);
    return lease(epoch);
  }

  // ------------------------------------------------------------------ service inputs

  public void onActiveReturns(long epoch, @Nullable String error) {
    core.onCallbackReturned(now(), GROUP, 0, epoch, CallbackType.ON_ACTIVE, error);
  }

  public void onPassiveReturns(long epoch) {
    core.onCallbackReturned(now(), GROUP, 0, epoch, CallbackType.ON_PASSIVE, null);
  }

  // ------------------------------------------------------------------ peer inputs

  /**
   * Responds to each pending request with a promise, except for the requests to the given members,
   * which are dropped.
   */
  public void promiseAllBut(String... members) {
    Map<Long, PeerMember> requests = new LinkedHashMap<>(asked);
    asked.clear();
    requests.forEach((number, peer) -> {
      if (!List.of(members).contains(peer.member())) {
        core.onPromiseResponse(
            now(),
            GROUP,
            number,
            new PromiseResponse(GivenPromises.PROMISE_MILLIS, "", peersPermitRestart));
      }
    });
  }

  public PromiseResponse asked(String cluster, String group, String incarnation, long epoch) {
    return core.onPromiseRequest(
        now(), new PromiseRequest(cluster, group, "other", epoch, "m", incarnation));
  }

  // ------------------------------------------------------------------ queries

  public LeaseLifecycle lease(long epoch) {
    return core.leases().stream().filter(t -> t.epoch() == epoch).findFirst().orElseThrow();
  }

  public boolean isValid(LeaseLifecycle lease) {
    return lease.isValidAt(now().nanos());
  }

  /** Returns and clears the effects that were recorded since the last call. */
  public List<String> takeEffects() {
    List<String> newEffects = List.copyOf(lines);
    lines.clear();
    return newEffects;
  }

  public <T extends OutboundMessage> List<T> sent(Class<T> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public long lastKeepAlive() {
    return lastKeepAlive;
  }

  /** Returns the group's progress in the last keepalive, or null if it contained none. */
  @Nullable MemberProgress lastProgress() {
    List<OutboundMessage.KeepAlive> all = sent(OutboundMessage.KeepAlive.class);
    return all.get(all.size() - 1).progress().get(GROUP);
  }

  public OutboundMessage.Join lastJoin() {
    List<OutboundMessage.Join> all = sent(OutboundMessage.Join.class);
    return all.get(all.size() - 1);
  }

  public OutboundMessage.Report lastReport() {
    List<OutboundMessage.Report> all = sent(OutboundMessage.Report.class);
    return all.get(all.size() - 1);
  }

  // ------------------------------------------------------------------ effects

  @Override
  public void requestExtension(String to, ExtensionRequest request) {
    extendedAt.add(to);
    extensions.add(request);
  }

  @Override
  public void openStream(long number, String to, OutboundMessage.Open open) {
    stream = number;
    address = to;
    lastOpen = open;
    lines.add("open stream " + number + ", session " + open.session());
  }

  @Override
  public void send(long number, OutboundMessage message) {
    sent.add(message);
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      lastKeepAlive = keepAlive.number();
    }
    lines.add("send " + message.getClass().getSimpleName());
  }

  @Override
  public void closeStream(long number) {
    lines.add("close stream " + number);
  }

  @Override
  public boolean isConnected(String coordinator) {
    return connections.isConnected(coordinator);
  }

  @Override
  public boolean isRelayed() {
    return connections.isRelayed();
  }

  @Override
  public void check(long timeoutNanos) {
    connections.check(timeoutNanos);
  }

  private void requireThread() {
    if (threadsExhausted) {
      throw new OutOfMemoryError("unable to create native thread");
    }
  }

  @Override
  public void runOnActive(List<LeaseLifecycle> leases) {
    requireThread();
    lines.add("onActive " + epochs(leases));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> leases, Cause cause) {
    requireThread();
    lines.add("onPassive " + epochs(leases) + " " + cause);
  }

  private static String epochs(List<LeaseLifecycle> leases) {
    return leases.stream().map(t -> Long.toString(t.epoch())).collect(Collectors.joining(", "));
  }

  @Override
  public void interrupt(LeaseLifecycle lease) {
    lines.add("interrupt " + lease.epoch());
  }

  @Override
  public void interruptTasks(LeaseLifecycle lease) {
    if (tasks.contains(lease.epoch())) {
      lines.add("interrupt tasks " + lease.epoch());
    }
  }

  @Override
  public boolean hasTasksInFlight(LeaseLifecycle lease) {
    return tasks.contains(lease.epoch());
  }

  @Override
  public boolean stopsAtDeadline(LeaseLifecycle lease) {
    return gated;
  }

  @Override
  public void closeTimedOut(String unfinished) {
    lines.add("close timed out on " + unfinished);
  }

  @Override
  public void runEmergencyHook(LeaseLifecycle lease) {
    requireThread();
    lines.add("emergency " + lease.epoch());
  }

  @Override
  public void interruptWork(SupervisedWork work) {
    lines.add("interrupt " + work);
  }

  @Override
  public void haltFor(SupervisedWork work) {
    lines.add("halt for " + work);
  }

  @Override
  public void halt(LeaseLifecycle lease) {
    lines.add("halt " + lease.epoch());
  }

  @Override
  public void requestPromise(long number, PeerMember peer, PromiseRequest ask) {
    asked.put(number, peer);
    lines.add("ask " + peer.member() + " under " + ask.epoch());
  }

  @Override
  public void phaseChanged(LeaseLifecycle lease) {
    if (lease.group().equals(failingGroup)) {
      throw new IllegalStateException("injected failure");
    }
  }

  @Override
  public void evaluating(String group) {
    evaluations++;
  }

  @Override
  public void groupJoined(String group) {
    lines.add("joined " + group);
  }

  @Override
  public void checksChanged(String group, List<CheckDefinition> now) {
    lines.add("checks " + now.stream().map(CheckDefinition::name).toList());
  }

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {
    lines.add("view " + active.stream().map(ActiveMember::member).toList());
  }

  @Override
  public void reportProblem(@Nullable String group, @Nullable AgentProblem problem) {
    if (problem != null) {
      lines.add("problem " + problem);
    }
  }

  @Override
  public void log(String line) {}

  @Override
  public void closed() {
    lines.add("closed");
  }
}
