package io.baton.agent.internal.protocol;

import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.InboundMessage.Order;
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
final class CoreScript implements CoreEffects {
  static final String GROUP = "g";
  static final long SESSION = 7;
  static final long JOIN_REVISION = 20;
  private static final long CLOSE_NANOS = 10_000_000_000L;

  final AgentCore core;
  final List<String> lines = new ArrayList<>();
  final List<OutboundMessage> sent = new ArrayList<>();
  long ttl = 10_000;
  long keepalive;
  CoordinatorLossPolicy onLoss = CoordinatorLossPolicy.STOP;
  InboundMessage.Peers peers = InboundMessage.Peers.NONE;
  final Map<Long, Peer> asked = new LinkedHashMap<>();
  List<GroupCheck> checks = List.of();
  long promote = 30_000;
  long demote = 5_000;
  long revision = JOIN_REVISION;
  long stream;
  String address = "";
  OutboundMessage.Open lastOpen = new OutboundMessage.Open("", 0, 0, "", 0);
  private long millis = 1_000;
  private int suspensions;
  private int doubts;

  /** Whether the cluster is at feature level 3. */
  boolean acceptsReleasing;

  /** The epochs under which {@code runIfActive} tasks are running. */
  final Set<Long> tasks = new HashSet<>();

  /** Whether effects that need a thread throw {@code OutOfMemoryError}. */
  boolean exhausted;

  /** The group whose lease phase changes throw an exception, or "" for none. */
  String failing = "";

  CoreScript() {
    this(false);
  }

  CoreScript(boolean haltWhenStuck) {
    this(haltWhenStuck, false);
  }

  /** Creates a script for a group whose listener takes several leases in one call. */
  static CoreScript together() {
    return new CoreScript(false, true);
  }

  private CoreScript(boolean haltWhenStuck, boolean together) {
    this(haltWhenStuck, List.of(member(GROUP, together)), CLOSE_NANOS);
  }

  /** Creates a script for an agent that belongs to the given groups. */
  static CoreScript of(String... groups) {
    return new CoreScript(
        false, Stream.of(groups).map(group -> member(group, false)).toList(), CLOSE_NANOS);
  }

  /**
   * Creates a script at feature level 3, for an agent that halts when it is stuck and has the
   * default close timeout.
   */
  static CoreScript releasing(boolean together) {
    CoreScript script =
        new CoreScript(true, List.of(member(GROUP, together)), CoreConfig.DEFAULT_CLOSE);
    script.acceptsReleasing = true;
    return script;
  }

  private static MemberConfig member(String group, boolean together) {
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
        together,
        false);
  }

  private CoreScript(boolean haltWhenStuck, List<MemberConfig> members, long closeNanos) {
    CoreConfig config =
        new CoreConfig(
            "agent", List.of("n1:1", "n2:1", "n3:1"), members, 0, haltWhenStuck, closeNanos);
    core = new AgentCore(config, new SplittableRandom(1), this);
  }

  // ------------------------------------------------------------------ time

  AgentInstant now() {
    return new AgentInstant(millis * 1_000_000, suspensions, doubts);
  }

  long millis() {
    return millis;
  }

  /** Advances the clock, and ticks the core at each wake-up time that it requests. */
  void pass(long length) {
    long end = millis + length;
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
  void sleepThrough(long length) {
    millis += length;
  }

  /** Simulates a suspension of the machine, which the core detects at its next input. */
  void suspend(long length) {
    millis += length;
    suspensions++;
  }

  /**
   * Simulates a possible suspension of unknown length, which the core detects at its next input.
   */
  void doubt() {
    suspensions++;
    doubts++;
  }

  // ------------------------------------------------------------------ cluster inputs

  /** Starts the core, opens its session and joins the group at {@link #JOIN_REVISION}. */
  CoreScript joined() {
    core.start(now());
    welcome();
    answerJoin();
    return this;
  }

  void welcome() {
    welcome(SESSION);
  }

  void welcome(long session, Assignment... present) {
    receive(
        new InboundMessage.Welcome(
            "cluster", session, 10, 5_000, new LeaderHint(1, address, List.of())));
    receive(new InboundMessage.CompleteSet(session, ++revision, List.of(present)));
  }

  void answerJoin() {
    receive(
        new InboundMessage.JoinAnswer(
            SESSION,
            revision,
            lastJoin().joinId(),
            GROUP,
            new Coverage(GROUP, JOIN_REVISION, ttl),
            null));
  }

  void refuseJoin(InboundMessage.JoinRefused.Reason reason) {
    receive(
        new InboundMessage.JoinAnswer(
            SESSION,
            revision,
            lastJoin().joinId(),
            GROUP,
            null,
            new InboundMessage.JoinRefused(reason, "rejected: " + reason)));
  }

  void receive(InboundMessage message) {
    core.received(now(), stream, message);
  }

  void ack(long number) {
    receive(
        new InboundMessage.Ack(
            SESSION, revision, number, List.of(new Coverage(GROUP, JOIN_REVISION, ttl))));
  }

  void ackLatest() {
    ack(lastKeepAlive());
  }

  Assignment set(Order... orders) {
    return set(++revision, orders);
  }

  Assignment set(long at, Order... orders) {
    return set(GROUP, at, orders);
  }

  Assignment set(String group, long at, Order... orders) {
    return new Assignment(
        SESSION,
        at,
        group,
        JOIN_REVISION,
        ttl,
        promote,
        demote,
        keepalive,
        onLoss,
        peers,
        List.of(orders),
        null,
        checks,
        acceptsReleasing);
  }

  Assignment ended(Cause cause, Order... orders) {
    return new Assignment(
        SESSION,
        ++revision,
        GROUP,
        JOIN_REVISION,
        ttl,
        promote,
        demote,
        keepalive,
        onLoss,
        peers,
        List.of(orders),
        cause,
        List.of(),
        acceptsReleasing);
  }

  static Order hold(int slot, long epoch) {
    return new Order(slot, epoch, null);
  }

  static Order stop(int slot, long epoch, Cause cause) {
    return new Order(slot, epoch, cause);
  }

  static Order hold(long epoch) {
    return new Order(0, epoch, null);
  }

  static Order stop(long epoch) {
    return new Order(0, epoch, Cause.SWITCHOVER);
  }

  static Order requested(int slot, long epoch) {
    return new Order(slot, epoch, null, Cause.SWITCHOVER);
  }

  static Order requested(long epoch) {
    return requested(0, epoch);
  }

  static Order forced(long epoch) {
    return new Order(0, epoch, Cause.SWITCHOVER, Cause.SWITCHOVER);
  }

  /** Advances the clock and acknowledges the latest keepalive every 500 ms. */
  void passRenewed(long length) {
    for (long left = length; left > 0; left -= 500) {
      pass(Math.min(left, 500));
      ackLatest();
    }
  }

  /** Grants a lease with the given epoch and lets {@code onActive} return. */
  LeaseLifecycle active(long epoch) {
    receive(set(hold(epoch)));
    onActiveReturns(epoch, null);
    return tenure(epoch);
  }

  // ------------------------------------------------------------------ service inputs

  void onActiveReturns(long epoch, @Nullable String error) {
    core.callbackReturned(now(), GROUP, 0, epoch, CallbackType.ON_ACTIVE, error);
  }

  void onPassiveReturns(long epoch) {
    core.callbackReturned(now(), GROUP, 0, epoch, CallbackType.ON_PASSIVE, null);
  }

  // ------------------------------------------------------------------ peer inputs

  /**
   * Responds to each pending request with a promise, except for the requests to the given members,
   * which are dropped.
   */
  void promiseAllBut(String... members) {
    Map<Long, Peer> questions = new LinkedHashMap<>(asked);
    asked.clear();
    questions.forEach(
        (number, peer) -> {
          if (!List.of(members).contains(peer.member())) {
            core.answered(now(), GROUP, number, GivenPromises.MILLIS);
          }
        });
  }

  PromiseResponse asked(String cluster, String group, String incarnation, long epoch) {
    return core.asked(now(), new PromiseRequest(cluster, group, "other", epoch, "m", incarnation));
  }

  // ------------------------------------------------------------------ queries

  LeaseLifecycle tenure(long epoch) {
    return core.tenures().stream().filter(t -> t.epoch() == epoch).findFirst().orElseThrow();
  }

  boolean valid(LeaseLifecycle tenure) {
    return tenure.isValidAt(now().nanos());
  }

  /** Returns and clears the effects that were recorded since the last call. */
  List<String> news() {
    List<String> news = List.copyOf(lines);
    lines.clear();
    return news;
  }

  <T extends OutboundMessage> List<T> sent(Class<T> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  long lastKeepAlive() {
    List<OutboundMessage.KeepAlive> all = sent(OutboundMessage.KeepAlive.class);
    return all.get(all.size() - 1).number();
  }

  /** Returns the group's progress in the last keepalive, or null if it contained none. */
  @Nullable MemberProgress lastProgress() {
    List<OutboundMessage.KeepAlive> all = sent(OutboundMessage.KeepAlive.class);
    return all.get(all.size() - 1).progress().get(GROUP);
  }

  OutboundMessage.Join lastJoin() {
    List<OutboundMessage.Join> all = sent(OutboundMessage.Join.class);
    return all.get(all.size() - 1);
  }

  OutboundMessage.Report lastReport() {
    List<OutboundMessage.Report> all = sent(OutboundMessage.Report.class);
    return all.get(all.size() - 1);
  }

  // ------------------------------------------------------------------ effects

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
    lines.add("send " + message.getClass().getSimpleName());
  }

  @Override
  public void closeStream(long number) {
    lines.add("close stream " + number);
  }

  @Override
  public void giveUpStream(long number) {
    lines.add("give up stream " + number);
  }

  private void takeThread() {
    if (exhausted) {
      throw new OutOfMemoryError("unable to create native thread");
    }
  }

  @Override
  public void runOnActive(List<LeaseLifecycle> tenures) {
    takeThread();
    lines.add("onActive " + epochs(tenures));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> tenures, Cause cause) {
    takeThread();
    lines.add("onPassive " + epochs(tenures) + " " + cause);
  }

  private static String epochs(List<LeaseLifecycle> tenures) {
    return tenures.stream().map(t -> Long.toString(t.epoch())).collect(Collectors.joining(", "));
  }

  @Override
  public void interrupt(LeaseLifecycle tenure) {
    lines.add("interrupt " + tenure.epoch());
  }

  @Override
  public void interruptTasks(LeaseLifecycle tenure) {
    if (tasks.contains(tenure.epoch())) {
      lines.add("interrupt tasks " + tenure.epoch());
    }
  }

  @Override
  public boolean hasTasksInFlight(LeaseLifecycle tenure) {
    return tasks.contains(tenure.epoch());
  }

  @Override
  public void gaveUp(String unfinished) {
    lines.add("gave up on " + unfinished);
  }

  @Override
  public void emergency(LeaseLifecycle tenure) {
    takeThread();
    lines.add("emergency " + tenure.epoch());
  }

  @Override
  public void halt(LeaseLifecycle tenure) {
    lines.add("halt " + tenure.epoch());
  }

  @Override
  public void ask(long number, Peer peer, PromiseRequest ask) {
    asked.put(number, peer);
    lines.add("ask " + peer.member() + " under " + ask.epoch());
  }

  @Override
  public void moved(LeaseLifecycle tenure) {
    if (tenure.group().equals(failing)) {
      throw new IllegalStateException("injected failure");
    }
  }

  @Override
  public void joined(String group) {
    lines.add("joined " + group);
  }

  @Override
  public void checksChanged(String group, List<GroupCheck> now) {
    lines.add("checks " + now.stream().map(GroupCheck::name).toList());
  }

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {
    lines.add("view " + active.stream().map(ActiveMember::member).toList());
  }

  @Override
  public void problem(@Nullable String group, @Nullable String text) {
    if (text != null) {
      lines.add("problem " + text);
    }
  }

  @Override
  public void log(String line) {}

  @Override
  public void closed() {
    lines.add("closed");
  }
}
