package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a {@link ClusterState} with convenience methods for tests. Each command is applied in a
 * round of its own, and {@link #events()} returns the events of the last round.
 */
public final class StateFixture {
  private static final UUID PROPOSER = new UUID(0, 1);

  private final ClusterState state;
  private long rounds;
  private @Nullable RoundResult last;

  /** Creates an empty cluster at the latest feature level. */
  public StateFixture() {
    this(FeatureLevel.LATEST);
  }

  /** Creates an empty cluster at a feature level, for tests of a replay rule or of the raise. */
  public StateFixture(int level) {
    this(
        ClusterState.restore(
            Stream.of(ClusterInfo.INITIAL.withFeatureLevel(level, FeatureLevel.version(level)))));
  }

  StateFixture(ClusterState state) {
    this.state = state;
  }

  /** Returns a fixture with one group, {@code orders}, which has a TTL of 5 s and no members. */
  public static StateFixture withGroup() {
    StateFixture fixture = new StateFixture();
    fixture.create("orders");
    return fixture;
  }

  public ClusterState state() {
    return state;
  }

  // ------------------------------------------------------------------ rounds

  RoundResult round(List<Renewal> renewals, CommandRequest... requests) {
    RoundId id = new RoundId(PROPOSER, ++rounds);
    RoundResult result =
        StateMachine.apply(
            state, TestCommands.round(id, 1_000 * rounds, renewals, List.of(requests)));
    last = result;
    return result;
  }

  /** Returns the time of the next round. Each round takes a second. */
  long nextMillis() {
    return 1_000 * (rounds + 1);
  }

  /** Makes the next round happen at the given time, which must be a whole second. */
  void setNextMillis(long millis) {
    rounds = millis / 1_000 - 1;
  }

  Outcome send(Command command) {
    return round(List.of(), CommandRequest.of(command)).outcomes().get(0);
  }

  Outcome send(RequestId id, Command command) {
    return round(List.of(), new CommandRequest(id, Actor.SYSTEM, command)).outcomes().get(0);
  }

  /** Sends a command and asserts that it is applied. */
  public Outcome.Applied accept(Command command) {
    Outcome outcome = send(command);
    assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    return (Outcome.Applied) outcome;
  }

  /**
   * Sends a command, and asserts that it is rejected with the given code and field and changes
   * nothing.
   */
  public Outcome.Rejected assertRejected(Outcome.Code code, String field, Command command) {
    List<Entity> before = withoutRoundTime(state.entities());
    Outcome outcome = send(command);
    assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
    Outcome.Rejected rejected = (Outcome.Rejected) outcome;
    assertThat(rejected).extracting(Outcome.Rejected::code).isEqualTo(code);
    assertThat(rejected.field()).isEqualTo(field);
    assertThat(rejected.message()).isNotBlank();
    assertThat(events()).isEmpty();
    assertThat(withoutRoundTime(state.entities())).containsExactlyElementsOf(before);
    return rejected;
  }

  /** Raises the cluster to the latest feature level. */
  public void raiseLevel() {
    accept(TestCommands.raiseLevel(FeatureLevel.LATEST));
  }

  /** Applies the leader's next sweep. */
  public void sweep() {
    accept(new LeaderCommand.Sweep(state.lifetimes().clock().hours() + 1));
  }

  /** Renews the session, and returns the renewal number, or 0 if the session has ended. */
  public long renew(long session) {
    return round(List.of(new Renewal(session, 1))).renewals().get(0).renewalNumber();
  }

  // ------------------------------------------------------------------ results of the last round

  public RoundResult last() {
    if (last == null) {
      throw new IllegalStateException("no round has been applied yet");
    }
    return last;
  }

  public List<HistoryEvent> events() {
    return last().events();
  }

  public List<HistoryEvent.Type> types() {
    return events().stream().map(HistoryEvent::type).toList();
  }

  /** Returns the last round's event of the given type, and asserts that there is exactly one. */
  public HistoryEvent event(HistoryEvent.Type type) {
    List<HistoryEvent> found = events().stream().filter(e -> e.type() == type).toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  // ------------------------------------------------------------------ state queries

  public Group group(String name) {
    return state.requireGroup(name);
  }

  public Session session(long id) {
    return state.requireSession(id);
  }

  public Member member(String group, String id) {
    Member member = group(group).member(id);
    if (member == null) {
      throw new AssertionError(id + " is not a member of " + group);
    }
    return member;
  }

  /** Returns the lease of the group's first slot, and fails if the slot is free. */
  public Lease lease(String group) {
    return lease(group, 0);
  }

  public Lease lease(String group, int slot) {
    Lease lease = group(group).lease(slot);
    if (lease == null) {
      throw new AssertionError("no member holds slot " + slot + " of " + group);
    }
    return lease;
  }

  /**
   * Returns the member that holds the group's first slot, or an empty string if the slot is free.
   */
  public String holder(String group) {
    Lease lease = group(group).lease(0);
    return lease == null ? "" : lease.member();
  }

  /** Leaves out the time of the last round, which every round changes. */
  private static List<Entity> withoutRoundTime(Stream<Entity> entities) {
    return entities.filter(each -> !(each instanceof Availability)).toList();
  }

  Stream<Entity> entities() {
    return state.entities();
  }

  // ------------------------------------------------------------------ common commands

  public long create(String group) {
    return create(group, GroupSpec.DEFAULT);
  }

  /** Creates a group and returns its spec revision. */
  public long create(String group, GroupSpec spec) {
    return storeGroup(new GroupCommand.CreateGroup(group, spec));
  }

  /** Changes the group's TTL and returns its spec revision. */
  long changeTtl(String group, long millis) {
    GroupSpec spec = group(group).info().spec().withTtlMillis(millis);
    return storeGroup(new GroupCommand.UpdateGroup(group, spec, 0));
  }

  private long storeGroup(Command command) {
    return ((Outcome.GroupStored) accept(command).result()).specRevision();
  }

  public long open(String agent) {
    return ((Outcome.Opened) accept(TestCommands.openSession(agent)).result()).session();
  }

  public long join(JoinBuilder join) {
    return ((Outcome.Joined) accept(join.build()).result()).joinRevision();
  }

  /** Opens a session, joins the group as a READY member, and returns the session id. */
  public long member(String group, String member, String incarnation, String directory) {
    long session = open("agent-" + incarnation);
    join(JoinBuilder.of(session, group, member).as(incarnation).from(directory));
    return session;
  }

  /**
   * Opens a session, joins {@code orders} as a READY member without a state directory, and returns
   * the session id.
   */
  public long member(String member) {
    return member("orders", member, member + "-1", "");
  }

  public void ready(long session, String group, MemberReadiness readiness) {
    long joinRevision = membership(session, group).joinRevision();
    accept(new AgentCommand.SetReadiness(session, group, joinRevision, readiness, "", null));
  }

  Member membership(long session, String group) {
    String id = session(session).memberships().get(group);
    if (id == null) {
      throw new AssertionError("session " + session + " is not a member of " + group);
    }
    return member(group, id);
  }

  public LeaderCommand.Expire expiry(long session, String group) {
    return new LeaderCommand.Expire(
        session,
        group,
        session(session).renewalNumber(),
        group(group).info().specRevision(),
        5_000);
  }

  LeaderCommand.Takeover takeover(long session) {
    return new LeaderCommand.Takeover(session, session(session).renewalNumber());
  }

  LeaderCommand.ForceFree force(Lease lease) {
    Lease.Revocation revocation = lease.revocation();
    return new LeaderCommand.ForceFree(
        lease.group(),
        lease.slot(),
        lease.epoch(),
        revocation == null ? 0 : revocation.revision(),
        group(lease.group()).info().specRevision());
  }

  public static AgentCommand.Stopped stopped(Lease lease) {
    return new AgentCommand.Stopped(
        lease.session(), lease.group(), lease.slot(), lease.epoch(), null);
  }

  public static AgentCommand.Started started(Lease lease) {
    return new AgentCommand.Started(
        lease.session(), lease.group(), lease.slot(), lease.epoch(), false);
  }

  public static AgentCommand.Lapsed lapsed(Lease lease, ChangeCause cause) {
    return new AgentCommand.Lapsed(
        lease.session(), lease.group(), lease.slot(), lease.epoch(), cause, "disk on fire");
  }
}
