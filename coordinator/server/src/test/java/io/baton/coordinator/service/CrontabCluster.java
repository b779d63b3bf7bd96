package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.EventQueries;
import io.baton.coordinator.service.expiry.HistoryRetentionScanner;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.coordinator.storage.RocksStore;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Drives the state machine, the store on disk and the leader's retention scanner with the commands
 * that invocations of {@code baton once} send, on a simulated clock.
 */
final class CrontabCluster implements StateView, AutoCloseable {
  static final String GROUP = "batch";
  private static final long MINUTE_MILLIS = 60_000;
  private static final List<String> MACHINES = List.of("a", "b", "c");

  private final ClusterState state = ClusterState.empty();
  private final Path directory;
  private final boolean forOneCommand;
  private RocksStore store;
  private long nowMillis = Instant.parse("2027-03-01T00:00:00Z").toEpochMilli();
  private final HistoryRetentionScanner scanner = new HistoryRetentionScanner(() -> nowMillis);
  private long rounds;

  /** Creates a cluster whose members exist for one command, or else are ordinary ones. */
  CrontabCluster(Path directory, int level, boolean forOneCommand) throws IOException {
    this.directory = directory;
    this.forOneCommand = forOneCommand;
    store = open();
    accept(new ClusterCommand.Found("c-1", 60_000, 5_000, List.of()));
    accept(new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)));
    accept(new GroupCommand.CreateGroup(GROUP, GroupSpec.DEFAULT));
  }

  private RocksStore open() throws IOException {
    RocksStore opened = new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new);
    var _ = opened.reload();
    return opened;
  }

  /** Lets three machines start a line, of which one runs the job, and advances by a minute. */
  void runLine(String job, JobAttempt.Status outcome) {
    List<Long> sessions =
        apply(MACHINES.stream().map(this::open).toList()).stream()
            .map(opened -> ((Outcome.Opened) result(opened)).session())
            .toList();
    apply(sessions.stream().map(CrontabCluster::join).toList()).forEach(CrontabCluster::result);
    List<Member> members = List.copyOf(state.requireGroup(GROUP).members().values());
    apply(members.stream().map(CrontabCluster::reportReadiness).toList());
    assertThat(apply(members.stream().map(member -> claim(member, job)).toList()))
        .filteredOn(Outcome.Applied.class::isInstance)
        .hasSize(1);
    List<Command> rest = new ArrayList<>();
    rest.add(
        new JobCommand.FinishJob(
            new LockCommand.Release(members.get(0).session(), GROUP, 1, 0),
            new JobAttempt.Result(outcome, "", false)));
    for (Member member : members) {
      rest.add(new AgentCommand.Leave(member.session(), GROUP, member.joinRevision()));
      rest.add(new AgentCommand.CloseSession(member.session()));
    }
    apply(rest).forEach(CrontabCluster::result);
    advance(Duration.ofMinutes(1));
  }

  private AgentCommand.OpenSession open(String machine) {
    return new AgentCommand.OpenSession(machine + rounds, "", forOneCommand);
  }

  private static AgentCommand.Join join(long session) {
    return JoinBuilder.of(session, GROUP, "once-" + session)
        .withReadiness(MemberReadiness.SYNCING)
        .build();
  }

  private static Command reportReadiness(Member member) {
    return new AgentCommand.SetReadiness(
        member.session(),
        GROUP,
        member.joinRevision(),
        MemberReadiness.SYNCING,
        "runs a command under a lock, and takes no lease",
        null);
  }

  private Command claim(Member member, String job) {
    return TestCommands.requestJob(
        new LockCommand.Acquire(
            member.session(), GROUP, member.joinRevision(), 1, job, 1, 0, false, 0),
        JobCommand.Action.CLAIM,
        nowMillis,
        1,
        new JobTiming("every 1m", nowMillis + MINUTE_MILLIS, MINUTE_MILLIS, 0));
  }

  /** Lets a member take the group's lease and crash. */
  void crashWhileActive(String member) {
    long session = ((Outcome.Opened) accept(TestCommands.openSession(member))).session();
    accept(JoinBuilder.of(session, GROUP, member).build());
    accept(new AgentCommand.ReportCrash(member));
  }

  /** Advances the clock, discards what has expired, and takes a snapshot once a day. */
  void advance(Duration time) {
    long day = nowMillis / StateLimits.DAY_MILLIS;
    nowMillis += time.toMillis();
    scanner.due(state, TimeUnit.MILLISECONDS.toNanos(nowMillis)).forEach(this::accept);
    if (nowMillis / StateLimits.DAY_MILLIS != day) {
      snapshot();
    }
  }

  void snapshot() {
    store.markApplied(1, ++rounds);
    assertThat(store.draft(state.entities()).orElseThrow().publish()).isPresent();
  }

  /** Makes further reads come from the disk. */
  void restart() throws IOException {
    snapshot();
    store.close();
    store = open();
    assertThat(store.reload().historyRetentions()).isEqualTo(state.historyRetentions());
  }

  Outcome.Result accept(Command command) {
    return result(apply(List.of(command)).get(0));
  }

  private static Outcome.Result result(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    return ((Outcome.Applied) outcome).result();
  }

  private List<Outcome> apply(List<? extends Command> commands) {
    RoundId id = new RoundId(new UUID(0, 1), ++rounds);
    List<CommandRequest> requests = commands.stream().map(CommandRequest::of).toList();
    RoundResult result =
        StateMachine.apply(state, TestCommands.round(id, nowMillis, List.of(), requests));
    long compacted = state.cluster().compactedRevision();
    store.write(1, rounds, result.touched(), result.events(), result.lasting(), compacted);
    return result.outcomes();
  }

  /** Reads all pages of the group's history, with the requests of {@code baton history}. */
  List<Event> history() {
    List<Event> events = new ArrayList<>();
    ListEventsRequest.Builder request =
        ListEventsRequest.newBuilder().setGroup(GROUP).setNewestFirst(true).setLimit(1_000);
    do {
      ListEventsResponse page = EventQueries.list(request.build(), GroupScope.ALL).apply(this);
      events.addAll(page.getEventsList());
      request.setFromRevision(page.getNextRevision());
    } while (request.getFromRevision() != 0);
    return events;
  }

  @Override
  public ClusterState state() {
    return state;
  }

  @Override
  public EventStore store() {
    return store;
  }

  @Override
  public LogStatus log() {
    return new LogStatus(LogStatus.RaftRole.LEADER, 1, "n1", rounds, rounds, rounds, List.of());
  }

  @Override
  public OptionalLong silentMillis(long session) {
    return OptionalLong.empty();
  }

  @Override
  public LeaderHint leader() {
    return LeaderHint.NONE;
  }

  @Override
  public boolean readOnly() {
    return false;
  }

  @Override
  public void close() {
    store.close();
  }
}
