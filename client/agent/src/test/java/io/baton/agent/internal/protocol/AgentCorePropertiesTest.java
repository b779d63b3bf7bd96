package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.AssignedLease;
import io.baton.agent.internal.protocol.InboundMessage.Assignment;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@code AgentCore} through random histories, and checks its guarantees against a model
 * after each step.
 *
 * <p>A small simulated cluster grants leases, requests and aborts releases, revokes and drops
 * leases, and responds late or never. The service's callbacks and tasks return at arbitrary times.
 * Streams break, time passes, and the machine is suspended.
 */
@Tag(Tier.SOAK)
@Tag(Area.FUZZING)
class AgentCorePropertiesTest {
  @Property(tries = 2_000)
  void invariantsHoldInEveryHistory(@ForAll long seed, @ForAll @Size(max = 120) List<Byte> steps) {
    play(new World(seed), steps);
  }

  /** Injects errors into the core's effects, as if memory, a thread or a class were unavailable. */
  @Property(tries = 2_000)
  void invariantsHoldWhenEffectsFail(@ForAll long seed, @ForAll @Size(max = 120) List<Byte> steps) {
    World world = new World(seed);
    world.failurePercent = 10;
    play(world, steps);
  }

  /** Starts from an active lease, since few random histories get as far as a release. */
  @Property(tries = 2_000, seed = "3")
  void invariantsHoldWhileLeasesAreReleased(
      @ForAll long seed, @ForAll boolean failing, @ForAll @Size(max = 120) List<Byte> steps) {
    World world = new World(seed);
    world.settle();
    world.failurePercent = failing ? 10 : 0;
    for (byte step : steps) {
      world.step(Math.floorMod(step, 32));
      world.check();
    }
    world.settle();
  }

  /** Replays a history in which the report that ends a candidacy backoff fails to be sent. */
  @Example
  void aReportThatCouldNotBeSentIsSentAgain() {
    invariantsHoldWhenEffectsFail(
        377,
        Stream.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 5, 9, 0, 11, 17, 14, 0, 3, 19)
            .map(Integer::byteValue)
            .toList());
  }

  private static void play(World world, List<Byte> steps) {
    for (byte step : steps) {
      world.step(Math.floorMod(step, 20));
      world.check();
    }
    world.settle();
  }

  /** Simulates the cluster and the service around one core, and holds the model. */
  private static final class World implements CoreEffects, WorkFacts {
    private static final String GROUP = "g";

    private final SplittableRandom random;
    private final AgentCore core;
    private long nanos = 1_000_000_000L;

    /** The percentage of effects that fail. */
    private int failurePercent;

    private int effects;
    private int seenSuspensions;
    private long retryAt = Long.MAX_VALUE;
    private final Queue<Runnable> callbackResults = new ArrayDeque<>();
    private int suspensions;
    private int doubts;

    // Cluster state
    private long stream;
    private long welcomedStream;
    private long brokenStream;
    private long revision = 100;
    private long session;
    private long joinRevision;
    private long ttl = 5_000;
    private final List<AssignedLease> assignedLeases = new ArrayList<>();
    private final Map<Long, Long> sentAt = new HashMap<>();
    private final List<Long> unacknowledged = new ArrayList<>();
    private OutboundMessage.@Nullable Join pendingJoin;
    private final Map<Long, Long> joinSentAt = new HashMap<>();
    private long confirmedFrom = -1;

    // Service state
    private @Nullable LeaseLifecycle running;
    private @Nullable CallbackType runningType;
    private final Set<Long> started = new HashSet<>();
    private final Set<Long> stopped = new HashSet<>();
    private @Nullable LeaseLifecycle open;
    private final Set<Long> tasks = new HashSet<>();
    private final Set<Long> passive = new HashSet<>();
    private final Set<Long> interrupted = new HashSet<>();
    private Readiness reported = Readiness.READY;

    World(long seed) {
      random = new SplittableRandom(seed);
      MemberConfig member =
          new MemberConfig(
              GROUP,
              "m",
              "i",
              "",
              List.of(),
              "",
              Map.of(),
              ReportedLocation.UNKNOWN,
              Readiness.READY,
              false,
              false,
              false,
              null,
              DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());
      core =
          new AgentCore(
              new CoreConfig(
                  "a",
                  List.of("n1:1", "n2:1"),
                  List.of(member),
                  0,
                  false,
                  5_000_000_000L,
                  false,
                  false),
              random.split(),
              this,
              Connections.UNKNOWN,
              this);
      core.start(now());
    }

    private AgentInstant now() {
      return new AgentInstant(nanos, suspensions, doubts);
    }

    /**
     * Passes an input to the core in the same way as {@code AgentEngine}. Returns false if the
     * input failed, in which case another tick is scheduled.
     */
    private boolean input(Runnable input) {
      retryAt = Long.MAX_VALUE;
      try {
        for (Runnable next = callbackResults.peek(); next != null; next = callbackResults.peek()) {
          next.run();
          callbackResults.remove();
        }
        input.run();
        seenSuspensions = suspensions;
        return true;
      } catch (OutOfMemoryError e) {
        retryAt = nanos + 10_000_000;
        return false;
      }
    }

    private void mayFail() {
      effects++;
      if (random.nextInt(100) < failurePercent) {
        throw new OutOfMemoryError("injected failure");
      }
    }

    private long nextWake() {
      return retryAt == Long.MAX_VALUE ? core.nextWakeNanos() : retryAt;
    }

    private void breakStream() {
      brokenStream = stream;
      boolean _ =
          input(() -> core.onStreamClosed(now(), stream, new StreamCloseReason.Broken("reset")));
    }

    void step(int kind) {
      switch (kind) {
        case 0, 1 -> advance(random.nextLong(1, 300));
        case 2 -> advance(random.nextLong(300, 6_000));
        case 3 -> nanos += random.nextLong(1, 9_000) * 1_000_000;
        case 4 -> {
          nanos += random.nextLong(30, 3_000) * 1_000_000;
          suspensions++;
          sentAt.clear();
          joinSentAt.clear();
        }
        case 5, 6 -> welcome();
        case 7, 8 -> acknowledge();
        case 9 -> respondToJoin();
        case 10, 11 -> grant();
        case 12 -> revoke();
        case 13 -> forgetStopped();
        case 14, 15, 16 -> returnCallback(null);
        case 17 -> returnCallback("boom");
        case 18 -> breakStream();
        case 19 -> rareStep();
        case 20, 21, 22 -> request(Cause.SWITCHOVER);
        case 23, 24 -> request(null);
        case 25, 26 -> beginTask();
        case 27 -> endTasks();
        case 28 -> input(() -> core.resign(now(), GROUP, false, ""));
        case 29 -> input(() -> core.fail(now(), GROUP, "crashed"));
        case 30, 31 -> advanceRenewing(random.nextInt(1, 8));
        default -> throw new IllegalStateException();
      }
    }

    private void rareStep() {
      switch (random.nextInt(5)) {
        case 0 -> {
          assignedLeases.clear();
          sendAssignment();
        }
        case 3 -> {
          suspensions++;
          doubts++;
          sentAt.clear();
          joinSentAt.clear();
          confirmedFrom = -1;
          boolean _ = input(() -> core.tick(now()));
        }
        case 1 -> {
          if (isServing() && session != 0) {
            long gone = session;
            endSession();
            receive(new InboundMessage.SessionGone(gone, ++revision, "expired"));
          }
        }
        case 2 -> input(() -> core.resign(now(), GROUP, random.nextBoolean(), ""));
        default ->
            input(() -> core.onLeaderHint(now(), new KnownLeader(++revision, "n3:1", List.of())));
      }
    }

    private void endSession() {
      session = 0;
      joinRevision = 0;
      pendingJoin = null;
      assignedLeases.clear();
    }

    private void advance(long millis) {
      long end = nanos + millis * 1_000_000;
      while (nextWake() <= end) {
        nanos = Math.max(nanos, nextWake());
        long wake = nextWake();
        boolean _ = input(() -> core.tick(now()));
        assertThat(nextWake()).as("no busy loop").isNotEqualTo(wake);
        check();
      }
      nanos = end;
    }

    private void advanceRenewing(int seconds) {
      for (int i = 0; i < seconds; i++) {
        advance(1_000);
        welcome();
        while (!unacknowledged.isEmpty() && isServing()) {
          acknowledge();
        }
      }
    }

    private void receive(InboundMessage message) {
      if (!input(() -> core.onMessage(now(), stream, message))) {
        breakStream(); // gRPC cancels the stream if a message handler throws
      }
    }

    private boolean isServing() {
      return welcomedStream == stream && brokenStream != stream;
    }

    private void welcome() {
      if (welcomedStream == stream || brokenStream == stream) {
        return;
      }
      welcomedStream = stream;
      if (session == 0) {
        session = ++revision;
      }
      receive(
          new InboundMessage.Welcome(
              "c", session, 10, 5_000, new KnownLeader(0, "", List.of()), false));
      List<Assignment> present = joinRevision == 0 ? List.of() : List.of(assignment());
      receive(new InboundMessage.CompleteSet(session, revision, present, List.of()));
    }

    private Assignment assignment() {
      return new Assignment(
          session,
          revision,
          GROUP,
          joinRevision,
          new InboundMessage.Timing(ttl, 0, 4_000, 2_000, 0),
          CoordinatorLossPolicy.STOP,
          InboundMessage.Peers.NONE,
          List.copyOf(assignedLeases),
          null,
          List.of(),
          null,
          null,
          List.of(),
          1,
          Standing.CLEAR);
    }

    private void sendAssignment() {
      revision++;
      if (isServing() && joinRevision != 0) {
        receive(assignment());
      }
    }

    private void acknowledge() {
      if (!isServing() || unacknowledged.isEmpty()) {
        return;
      }
      long number = unacknowledged.remove(random.nextInt(unacknowledged.size()));
      List<Coverage> covered =
          joinRevision == 0 ? List.of() : List.of(new Coverage(GROUP, joinRevision, ttl, false));
      Long sent = sentAt.get(number);
      if (sent != null && joinRevision != 0) {
        confirmedFrom = Math.max(confirmedFrom, sent);
      }
      receive(new InboundMessage.Ack(session, revision, number, covered, null));
    }

    private void respondToJoin() {
      OutboundMessage.Join join = pendingJoin;
      if (join == null || !isServing()) {
        return;
      }
      pendingJoin = null;
      if (random.nextInt(4) == 0) {
        receive(
            new InboundMessage.JoinAnswer(
                session,
                revision,
                join.joinId(),
                GROUP,
                null,
                new InboundMessage.JoinRefused(
                    InboundMessage.JoinRefused.Reason.ALREADY_EXISTS,
                    new AgentProblem(ProblemCode.MEMBER_ID_IN_USE, "no")),
                null));
        return;
      }
      if (joinRevision == 0) {
        joinRevision = ++revision;
        confirmedFrom = -1;
      }
      reported = join.readiness();
      Long sent = joinSentAt.get(join.joinId());
      if (sent != null) {
        confirmedFrom = Math.max(confirmedFrom, sent);
      }
      receive(assignment());
      receive(
          new InboundMessage.JoinAnswer(
              session,
              revision,
              join.joinId(),
              GROUP,
              new Coverage(GROUP, joinRevision, ttl, false),
              null,
              null));
    }

    private void grant() {
      if (joinRevision != 0 && assignedLeases.isEmpty() && reported == Readiness.READY) {
        assignedLeases.add(new AssignedLease(0, ++revision, null, null));
        sendAssignment();
      }
    }

    private void revoke() {
      assignedLeases.replaceAll(
          assigned -> new AssignedLease(0, assigned.epoch(), Cause.SWITCHOVER, assigned.release()));
      sendAssignment();
    }

    /** Requests a release with the given cause, or withdraws the request if the cause is null. */
    private void request(@Nullable Cause cause) {
      assignedLeases.replaceAll(assigned ->
          assigned.revoked() == null
              ? new AssignedLease(0, assigned.epoch(), null, cause)
              : assigned);
      sendAssignment();
    }

    private void beginTask() {
      core.leases().stream()
          .filter(lease -> lease.isValidAt(nanos) && !lease.isReleaseRequested())
          .forEach(lease -> tasks.add(lease.epoch()));
    }

    private void endTasks() {
      tasks.clear();
      boolean _ = input(() -> core.onTasksReturned(now(), GROUP));
    }

    private void forgetStopped() {
      if (assignedLeases.removeIf(assigned -> stopped.contains(assigned.epoch()))) {
        sendAssignment();
      }
    }

    private void returnCallback(@Nullable String error) {
      LeaseLifecycle lease = running;
      CallbackType callback = runningType;
      if (lease == null || callback == null) {
        return;
      }
      running = null;
      runningType = null;
      if (callback == CallbackType.ON_PASSIVE) {
        open = null;
      }
      callbackResults.add(
          () -> core.onCallbackReturned(now(), GROUP, 0, lease.epoch(), callback, error));
      boolean _ = input(() -> core.tick(now()));
    }

    // ---------------------------------------------------------------- invariants

    /** The core visits a group only for an input or a wake-up, so it must leave nothing undone. */
    private void checkNothingIsLeftUndone() {
      if (nextWake() > nanos && retryAt == Long.MAX_VALUE && seenSuspensions == suspensions) {
        int before = effects;
        boolean _ = input(() -> core.onTasksReturned(now(), GROUP));
        assertThat(effects).as("effects of a visit that was not due").isEqualTo(before);
      }
    }

    void check() {
      checkNothingIsLeftUndone();
      long valid = core.leases().stream().filter(lease -> lease.isValidAt(nanos)).count();
      assertThat(valid).as("at most one valid lease per slot").isLessThanOrEqualTo(1);
      long length = ttl * 1_000_000;
      long deadline = confirmedFrom + length - length / 100 - Math.max(250_000_000L, length / 10);
      if (valid > 0) {
        assertThat(nanos).as("never active past the deadline").isLessThan(deadline);
      }
      for (LeaseLifecycle lease : core.leases()) {
        long left = lease.remainingToStopAt(nanos);
        if (left > 0 && lease.isRenewed()) {
          assertThat(nanos + left)
              .as("no stop outlasts the deadline")
              .isLessThanOrEqualTo(deadline);
        }
        if (passive.contains(lease.epoch())) {
          assertThat(lease.isValidAt(nanos)).as("never revived after onPassive").isFalse();
        }
        if (lease.isRenewed()) {
          assertThat(core.nextWakeNanos())
              .as("the watchdog follows the renewed deadline")
              .isLessThanOrEqualTo(lease.expiryTime());
        }
      }
    }

    /**
     * Runs the service and the cluster without faults, and checks that the member eventually
     * becomes active.
     */
    void settle() {
      failurePercent = 0;
      for (int i = 0; i < 400; i++) {
        welcome();
        if (!tasks.isEmpty()) {
          endTasks();
        }
        returnCallback(null);
        if (pendingJoin != null) {
          respondToJoin();
        }
        while (!unacknowledged.isEmpty() && isServing()) {
          acknowledge();
        }
        unacknowledged.clear();
        forgetStopped();
        grant();
        advance(200);
        check();
      }
      assertThat(assignedLeases).as("the cluster could grant again").isNotEmpty();
      assertThat(core.leases())
          .as("the member becomes active")
          .anySatisfy(lease -> assertThat(lease.phase()).isEqualTo(LeaseLifecycle.Phase.ACTIVE));
    }

    // ---------------------------------------------------------------- effects

    @Override
    public void openStream(long number, String address, OutboundMessage.Open message) {
      mayFail();
      assertThat(number).as("stream numbers increase").isGreaterThan(stream);
      stream = number;
    }

    @Override
    public void send(long number, OutboundMessage message) {
      mayFail();
      assertThat(number).as("only the newest stream is used").isEqualTo(stream);
      if (message instanceof OutboundMessage.KeepAlive keepAlive) {
        assertThat(sentAt)
            .as("keepalive numbers are never reused")
            .doesNotContainKey(keepAlive.number());
        sentAt.put(keepAlive.number(), nanos);
        unacknowledged.add(keepAlive.number());
      } else if (message instanceof OutboundMessage.Join join) {
        pendingJoin = join;
        joinSentAt.put(join.joinId(), nanos);
      } else if (message instanceof OutboundMessage.Report report) {
        reported = report.readiness();
        for (OutboundMessage.SlotEpoch each : report.stopped()) {
          assertThat(open == null ? -1 : open.epoch())
              .as("a stop is reported only after the callbacks have returned")
              .isNotEqualTo(each.epoch());
          stopped.add(each.epoch());
          if (interrupted.contains(each.epoch())) {
            assertThat(report.releases().forced())
                .as("an interrupted stop is reported as forced")
                .anyMatch(forced -> forced.epoch() == each.epoch());
          }
        }
      }
    }

    @Override
    public void closeStream(long number) {
      mayFail();
    }

    private static LeaseLifecycle only(List<LeaseLifecycle> leases) {
      assertThat(leases).hasSize(1);
      return leases.get(0);
    }

    @Override
    public void runOnActive(List<LeaseLifecycle> leases) {
      mayFail();
      LeaseLifecycle lease = only(leases);
      assertThat(running).as("one callback at a time").isNull();
      assertThat(open).as("callbacks are paired").isNull();
      assertThat(started.add(lease.epoch())).as("never started twice under one epoch").isTrue();
      running = lease;
      open = lease;
      runningType = CallbackType.ON_ACTIVE;
    }

    @Override
    public void runOnPassive(List<LeaseLifecycle> leases, Cause cause) {
      mayFail();
      LeaseLifecycle lease = only(leases);
      assertThat(running).as("one callback at a time").isNull();
      assertThat(open).as("callbacks are paired").isSameAs(lease);
      assertThat(lease.isValidAt(nanos)).as("invalid before onPassive").isFalse();
      if (lease.isRenewed()
          && lease.forcedReason() == null
          && !isInLastSecondOfResignation(lease)) {
        assertThat(tasks).as("a graceful stop waits for tasks").doesNotContain(lease.epoch());
      }
      passive.add(lease.epoch());
      running = lease;
      runningType = CallbackType.ON_PASSIVE;
    }

    /** The manual lets the lease end then. The runtime still holds the listener back for tasks. */
    private boolean isInLastSecondOfResignation(LeaseLifecycle lease) {
      return hasResignedFor(lease, lease.demoteNanos() - NanoTimes.SECOND);
    }

    private boolean hasResignedFor(LeaseLifecycle lease, long duration) {
      LeaseRelease release = lease.release();
      return release != null && release.byHolder() && nanos >= release.sinceNanos() + duration;
    }

    /** The failed call has confirmed nothing, so the stop may not be reported before another. */
    @Override
    public void stopWillBeRepeated(LeaseLifecycle lease) {
      open = lease;
    }

    @Override
    public void interrupt(LeaseLifecycle lease) {
      mayFail();
      boolean overdue = hasResignedFor(lease, lease.demoteNanos());
      assertThat(lease.isRenewed() && runningType == CallbackType.ON_PASSIVE && !overdue)
          .as("a graceful onPassive is not interrupted before demote-deadline")
          .isFalse();
      interrupted.add(lease.epoch());
    }

    @Override
    public boolean hasTasksInFlight(LeaseLifecycle lease) {
      return tasks.contains(lease.epoch());
    }

    @Override
    public void admissionChanged(LeaseLifecycle lease) {
      mayFail();
    }

    @Override
    public void runEmergencyHook(LeaseLifecycle lease) {
      mayFail();
    }

    @Override
    public void halt(LeaseLifecycle lease) {
      mayFail();
    }

    @Override
    public void requestPromise(long number, PeerMember peer, PromiseRequest ask) {}

    @Override
    public void phaseChanged(LeaseLifecycle lease) {
      mayFail();
    }

    @Override
    public void groupJoined(String group) {
      mayFail();
    }

    @Override
    public void viewChanged(String group, int slots, List<ActiveMember> active) {
      mayFail();
    }

    @Override
    public void reportProblem(@Nullable String group, @Nullable AgentProblem problem) {
      mayFail();
    }

    @Override
    public void log(String line) {
      mayFail();
    }

    @Override
    public void closed() {}
  }
}
