package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Leave;
import io.baton.proto.v1.MessageBatch;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.WatchLeaderRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests agent session streams and watches over gRPC. */
class SessionWireTest extends WireTest {
  private final ReceivedMessages<CoordinatorMessage> responses = new ReceivedMessages<>();

  private static AgentMessage open() {
    return AgentMessage.newBuilder().setOpen(validOpen()).build();
  }

  private static Open.Builder validOpen() {
    return Open.newBuilder()
        .setProtocolMin(1)
        .setProtocolMax(1)
        .setAgentId("agent")
        .setStreamNumber(1);
  }

  private static Join.Builder validJoin() {
    return Join.newBuilder()
        .setJoinId(5)
        .setGroup("g")
        .setMember("m")
        .setIncarnation("i")
        .setReadiness(Readiness.READINESS_READY);
  }

  private static AgentMessage keepAlive(long number) {
    return AgentMessage.newBuilder().setKeepAlive(KeepAlive.newBuilder().setNumber(number)).build();
  }

  private static AgentMessage report(Report.Builder report) {
    return AgentMessage.newBuilder().setReport(report).build();
  }

  private static AgentMessage batch(List<ByteString> messages) {
    return AgentMessage.newBuilder()
        .setBatch(MessageBatch.newBuilder().addAllMessages(messages))
        .build();
  }

  private static AgentMessage batchOfKeepAlives(long first, long last) {
    return batch(
        LongStream.rangeClosed(first, last).mapToObj(i -> keepAlive(i).toByteString()).toList());
  }

  private void assertStreamFailsAsInvalid(String field, AgentMessage... messages) {
    ReceivedMessages<CoordinatorMessage> received = new ReceivedMessages<>();
    StreamObserver<AgentMessage> out = sessions.session(received);
    for (AgentMessage message : messages) {
      out.onNext(message);
    }
    Failure failure = received.failure();
    assertThat(failure.status()).as(field).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(failure.detail().getField()).isEqualTo(field);
  }

  // ------------------------------------------------------------------ bad input

  @Test
  void rejectsAnInvalidOpen() {
    assertStreamFailsAsInvalid("open", keepAlive(1));
    assertStreamFailsAsInvalid("open", AgentMessage.getDefaultInstance());
    assertStreamFailsAsInvalid(
        "open.protocol_min", openMessage(validOpen().setProtocolMin(2).setProtocolMax(3)));
    assertStreamFailsAsInvalid(
        "open.protocol_min", openMessage(validOpen().setProtocolMin(0).setProtocolMax(0)));
    assertStreamFailsAsInvalid("open.agent_id", openMessage(validOpen().setAgentId("")));
    assertStreamFailsAsInvalid(
        "open.agent_id", openMessage(validOpen().setAgentId("x".repeat(513))));
    assertStreamFailsAsInvalid("open.stream_number", openMessage(validOpen().setStreamNumber(0)));
    assertStreamFailsAsInvalid("open.session", openMessage(validOpen().setSession(-5)));
    assertThat(api.opened).isEmpty();
  }

  private static AgentMessage openMessage(Open.Builder open) {
    return AgentMessage.newBuilder().setOpen(open).build();
  }

  @Test
  void anInvalidMessageAfterOpenClosesTheStream() {
    assertStreamFailsAsInvalid("open", open(), open());
    assertStreamFailsAsInvalid("message", open(), AgentMessage.getDefaultInstance());
    assertStreamFailsAsInvalid("keep_alive.number", open(), keepAlive(0));
    assertStreamFailsAsInvalid("keep_alive.number", open(), keepAlive(-1));
    assertStreamFailsAsInvalid(
        "leave.group",
        open(),
        AgentMessage.newBuilder().setLeave(Leave.getDefaultInstance()).build());
    Report.Builder report =
        Report.newBuilder().setGroup("g").setReadiness(Readiness.READINESS_READY);
    assertStreamFailsAsInvalid("report.readiness", open(), report(report.clone().clearReadiness()));
    assertStreamFailsAsInvalid(
        "report.lapsed.cause", open(), report(report.clone().addLapsed(Lapse.newBuilder())));
    assertStreamFailsAsInvalid(
        "join.readiness",
        open(),
        AgentMessage.newBuilder().setJoin(validJoin().setReadinessValue(9)).build());
    await().until(() -> api.closedStreams == api.opened.size());
    assertThat(api.received).isEmpty();
  }

  @Test
  void anInvalidBatchClosesTheStream() {
    assertStreamFailsAsInvalid("open", batch(List.of(open().toByteString())));
    assertStreamFailsAsInvalid("batch.messages", open(), batch(List.of()));
    assertStreamFailsAsInvalid("batch.messages", open(), batchOfKeepAlives(1, 251));
    assertStreamFailsAsInvalid(
        "batch.messages", open(), batch(List.of(ByteString.copyFromUtf8("text"))));
    assertStreamFailsAsInvalid(
        "batch", open(), batch(List.of(batchOfKeepAlives(1, 2).toByteString())));
    assertStreamFailsAsInvalid("keep_alive.number", open(), batchOfKeepAlives(0, 1));
    assertThat(api.received).isEmpty();
  }

  @Test
  void rejectsAnInvalidJoinAndKeepsTheStreamOpen() {
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(open());
    assertJoinRejected("join.group", out, validJoin().setGroup(""));
    assertJoinRejected("join.member", out, validJoin().setMember("No"));
    assertJoinRejected("join.incarnation", out, validJoin().setIncarnation(""));
    assertJoinRejected("join.metadata", out, validJoin().putMetadata("k", "x".repeat(4_096)));
    assertJoinRejected("join.address", out, validJoin().setAddress("x".repeat(513)));
    assertThat(api.received).isEmpty();

    out.onNext(AgentMessage.newBuilder().setJoin(validJoin()).build());
    await().until(() -> api.received.size() == 1);
  }

  private void assertJoinRejected(
      String field, StreamObserver<AgentMessage> out, Join.Builder join) {
    int before = responses.values.size();
    out.onNext(AgentMessage.newBuilder().setJoin(join).build());
    await().until(() -> responses.values.size() > Math.max(before, 1));
    JoinAnswer joinAnswer = responses.values.get(responses.values.size() - 1).getJoinAnswer();
    assertThat(joinAnswer.getJoinId()).isEqualTo(5);
    assertThat(joinAnswer.getSession()).isEqualTo(7);
    assertThat(joinAnswer.getRefused().getCode()).isEqualTo(ErrorCode.ERROR_CODE_INVALID);
    assertThat(joinAnswer.getRefused().getField()).isEqualTo(field);
  }

  // ------------------------------------------------------------------ streams

  @Test
  void deliversMessagesInOrderAndReportsTheClose() {
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(open());
    for (int i = 1; i <= 500; i++) {
      out.onNext(keepAlive(i));
    }
    await().until(() -> api.received.size() == 500);
    for (int i = 0; i < 500; i++) {
      assertThat(api.received.get(i))
          .isEqualTo(new FromAgent.KeepAlive(i + 1, new TreeMap<>(), Map.of()));
    }
    out.onCompleted();
    await().until(() -> api.closedStreams == 1 && responses.completed);
    assertThat(responses.values.get(0).getWelcome().getSession()).isEqualTo(7);
  }

  @Test
  void deliversTheMessagesOfBatchesInOrder() {
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(open());
    for (int first = 1; first < 1_000; first += 250) {
      out.onNext(batchOfKeepAlives(first, first + 249));
    }
    out.onNext(keepAlive(1_001));

    await().until(() -> api.received.size() == 1_001);
    assertThat(api.received.stream().map(each -> ((FromAgent.KeepAlive) each).number()))
        .isEqualTo(LongStream.rangeClosed(1, 1_001).boxed().toList());
    assertThat(responses.values.getFirst().getWelcome().getAcceptsBatches()).isTrue();
  }

  @Test
  void sendsABatchAndOmitsTheCoverageOnlyIfTheAgentAcceptsThat() {
    List<CoordinatorMessage> plain = acknowledgeTwiceAndClose(validOpen());
    List<CoordinatorMessage> packed = acknowledgeTwiceAndClose(validOpen().setAcceptsBatches(true));
    List<CoordinatorMessage> omitted =
        acknowledgeTwiceAndClose(validOpen().setAcceptsSameCoverage(true));

    assertThat(plain).map(each -> each.getAck().getCoveredCount()).containsExactly(1, 1);
    assertThat(packed).containsExactly(batchOf(plain));
    assertThat(omitted).map(each -> each.getAck().getCoveredCount()).containsExactly(1, 0);
    assertThat(omitted).map(each -> each.getAck().getSameCoverage()).containsExactly(false, true);
  }

  private static CoordinatorMessage batchOf(List<CoordinatorMessage> messages) {
    MessageBatch.Builder batch = MessageBatch.newBuilder();
    messages.forEach(each -> batch.addMessages(each.toByteString()));
    return CoordinatorMessage.newBuilder().setBatch(batch).build();
  }

  /** Closes the stream within a batch, and returns what has followed the Welcome. */
  private List<CoordinatorMessage> acknowledgeTwiceAndClose(Open.Builder open) {
    ReceivedMessages<CoordinatorMessage> received = new ReceivedMessages<>();
    int before = api.streams.size();
    sessions.session(received).onNext(openMessage(open));
    await().until(() -> api.streams.size() > before);
    AgentStream stream = api.streams.get(before);
    List<ToAgent.Coverage> covered = List.of(new ToAgent.Coverage("g", 3, 5_000, false));
    core.execute(() -> {
      stream.beginBatch();
      stream.send(new ToAgent.Ack(7, 8, 1, covered, null));
      stream.send(new ToAgent.Ack(7, 8, 2, covered, null));
      stream.close(new RequestFailure.Replaced("the session has ended"));
      stream.endBatch();
    });
    var _ = received.failure();
    return received.values.stream().skip(1).toList();
  }

  @Test
  void truncatesTheDetailOfALapse() {
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(openMessage(validOpen().setOmitsMessages(true)));
    Lapse.Builder lapse =
        Lapse.newBuilder()
            .setCause(LapseCause.LAPSE_CAUSE_PROMOTION_FAILED)
            .setDetail("x".repeat(5_000));
    out.onNext(
        report(
            Report.newBuilder()
                .setGroup("g")
                .setReadiness(Readiness.READINESS_READY)
                .addLapsed(lapse)));
    await().until(() -> api.received.size() == 1);
    FromAgent.Report report = (FromAgent.Report) api.received.get(0);
    assertThat(report.lapsed().get(0).detail()).hasSize(512);
    assertThat(report.lapsed().get(0).cause()).isEqualTo(ChangeCause.PROMOTION_FAILED);
  }

  @Test
  void cutsTheTextsOnlyOfAnAgentThatMayQuoteSecrets() {
    assertThat(detailFrom(validOpen())).isEqualTo("see the member's log");
    assertThat(detailFrom(validOpen().setOmitsMessages(true))).isEqualTo("check db: no disk");
  }

  private String detailFrom(Open.Builder open) {
    int before = api.received.size();
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(openMessage(open));
    Report.Builder report =
        Report.newBuilder().setGroup("g").setReadiness(Readiness.READINESS_READY);
    report
        .addLapsedBuilder()
        .setCause(LapseCause.LAPSE_CAUSE_PROMOTION_FAILED)
        .setDetail("check db: no disk");
    out.onNext(report(report));
    await().until(() -> api.received.size() > before);
    return ((FromAgent.Report) api.received.get(before)).lapsed().get(0).detail();
  }

  @Test
  void usesADefaultDetailForALapseWithoutOne() {
    StreamObserver<AgentMessage> out = sessions.session(responses);
    out.onNext(open());
    Report.Builder report =
        Report.newBuilder().setGroup("g").setReadiness(Readiness.READINESS_READY);
    List.of(
            LapseCause.LAPSE_CAUSE_PROMOTION_TIMEOUT,
            LapseCause.LAPSE_CAUSE_DEADLINE,
            LapseCause.LAPSE_CAUSE_RESIGNED)
        .forEach(cause -> report.addLapsed(Lapse.newBuilder().setCause(cause)));
    out.onNext(report(report));
    await().until(() -> api.received.size() == 1);

    assertThat(((FromAgent.Report) api.received.get(0)).lapsed())
        .extracting(FromAgent.Lapse::detail)
        .containsExactly(
            "the start did not complete within promote-deadline",
            "no renewal was acknowledged in time",
            "");
  }

  @Test
  void aRejectedStreamReportsTheReason() {
    api.injectedFailure = new RequestFailure.NotLeader(new LeaderHint(2, "n2", "h2:7000"));
    sessions.session(responses).onNext(open());
    assertThat(responses.failure().detail().getLeader().getAddress()).isEqualTo("h2:7000");
    assertThat(responses.failure().detail().getLeader().getClusterId()).isEqualTo("c-1");

    api.injectedFailure = new RequestFailure.WrongCluster("c-1");
    ReceivedMessages<CoordinatorMessage> wrong = new ReceivedMessages<>();
    sessions.session(wrong).onNext(open());
    assertThat(wrong.failure().status()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    assertThat(wrong.failure().detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_WRONG_CLUSTER);
    assertThat(wrong.failure().detail().getField()).isEqualTo("open.cluster_id");
  }

  @Test
  void disconnectsAnAgentThatDoesNotRead() {
    SlowReader unread = new SlowReader();
    StreamObserver<AgentMessage> out = sessions.session(unread);
    out.onNext(open());
    await().until(() -> api.streams.size() == 1);
    ToAgent.JoinAnswer large = new ToAgent.JoinAnswer(7, 1, 1, "g".repeat(10_000), null, null);
    int messageCount = 10_000;
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < messageCount; i++) {
                api.streams.get(0).send(large);
              }
            },
            core);
    sent.join();
    unread.call().request(messageCount);

    assertThat(unread.failure().status()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(unread.values.size()).isLessThan(messageCount / 2);
    await().until(() -> api.closedStreams == 1);
  }

  /** The views of all groups are sent in one burst, before the agent can read any of them. */
  @Test
  void doesNotDisconnectAnAgentWithManyGroups() {
    SlowReader slow = new SlowReader();
    StreamObserver<AgentMessage> out = sessions.session(slow);
    out.onNext(open());
    await().until(() -> api.streams.size() == 1);
    int groups = 2_000;
    core.execute(() -> {
      for (int i = 0; i < groups; i++) {
        api.streams.get(0).send(view("g" + i, i));
      }
    });
    slow.call().request(groups + 1);

    await().until(() -> slow.values.size() > groups);
  }

  /**
   * Sends far more views than the limit on unread messages, which would close the stream if views
   * were not coalesced.
   */
  @Test
  void keepsOnlyTheNewestUnreadViewOfAGroup() {
    SlowReader slow = new SlowReader();
    StreamObserver<AgentMessage> out = sessions.session(slow);
    out.onNext(open());
    await().until(() -> api.streams.size() == 1);
    int views = 20_000;
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(
            () -> {
              for (int revision = 1; revision <= views; revision++) {
                api.streams.get(0).send(view("g", revision));
              }
            },
            core);
    sent.join();
    slow.call().request(views);

    await()
        .until(() -> slow.values.get(slow.values.size() - 1).getGroupView().getRevision() == views);
    assertThat(slow.values).hasSizeLessThan(views / 2);
    assertThat(api.closedStreams).isZero();
  }

  private static ToAgent.GroupView view(String group, long revision) {
    return new ToAgent.GroupView(
        7,
        revision,
        group,
        1,
        List.of(new ToAgent.Active(0, 1, "m", "x".repeat(500), Map.of(), true)));
  }

  @Test
  void sendsALeaderHintInitiallyAndOnEveryChange() {
    api.apply(
        CommandRequest.of(
            new ClusterCommand.RegisterCoordinator(
                new CoordinatorInfo("n1", "d", "h1:7000", "h1:7002", "h1:7001", false))));
    ReceivedMessages<io.baton.proto.v1.LeaderHint> hints = new ReceivedMessages<>();
    Context.CancellableContext call = Context.current().withCancellation();
    call.run(() -> sessions.watchLeader(WatchLeaderRequest.getDefaultInstance(), hints));
    await().until(() -> hints.values.size() == 1);

    core.execute(
        () -> api.leaderListeners.forEach(l -> l.accept(new LeaderHint(3, "n1", "h1:7000"))));
    await().until(() -> hints.values.size() == 2);

    assertThat(hints.values.get(1).getTerm()).isEqualTo(3);
    assertThat(hints.values.get(1).getClusterId()).isEqualTo("c-1");
    assertThat(hints.values.get(1).getCoordinators(0).getAddress()).isEqualTo("h1:7000");
    call.cancel(null);
    await().until(() -> api.cancelled == 1);
  }

  // ------------------------------------------------------------------ watches

  @Test
  void aWatchDeliversEventsAndHeartbeatsUntilCancelled() {
    api.apply(CommandRequest.of(TestCommands.openSession("x")));
    ReceivedMessages<WatchResponse> received = new ReceivedMessages<>();
    Context.CancellableContext call = Context.current().withCancellation();
    call.run(() -> watches.watch(WatchRequest.getDefaultInstance(), received));
    await().until(() -> api.watches.size() == 1);
    core.execute(() -> api.watches.get(0).deliver(api.history, 2));
    core.execute(() -> api.watches.get(0).deliver(List.of(), 9));
    await().until(() -> received.values.size() == 2);

    assertThat(received.values.get(0).getEventsList()).hasSize(2);
    assertThat(received.values.get(0).getEvents(1).getText())
        .isEqualTo("Agent x opened session 2.");
    assertThat(received.values.get(1).getEventsList()).isEmpty();
    assertThat(received.values.get(1).getRevision()).isEqualTo(9);
    call.cancel(null);
    await().until(() -> api.cancelled == 1);
  }

  @Test
  void aWatchFromACompactedRevisionFails() {
    ReceivedMessages<WatchResponse> received = new ReceivedMessages<>();
    watches.watch(WatchRequest.newBuilder().setFromRevision(1).build(), received);
    await().until(() -> api.watches.size() == 1);
    core.execute(() -> api.watches.get(0).compacted(77));

    assertThat(received.failure().status()).isEqualTo(Status.Code.OUT_OF_RANGE);
    assertThat(received.failure().detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_COMPACTED);
    assertThat(received.failure().detail().getMessage()).contains("77");
  }

  @Test
  void rejectsAnInvalidWatch() {
    ReceivedMessages<WatchResponse> received = new ReceivedMessages<>();
    watches.watch(WatchRequest.newBuilder().setGroup("NO").build(), received);
    assertThat(received.failure().detail().getField()).isEqualTo("group");
    ReceivedMessages<WatchResponse> negative = new ReceivedMessages<>();
    watches.watch(WatchRequest.newBuilder().setFromRevision(-1).build(), negative);
    assertThat(negative.failure().detail().getField()).isEqualTo("from_revision");
  }

  /** A client that reads only the first message until the test requests more. */
  private static final class SlowReader extends ReceivedMessages<CoordinatorMessage>
      implements ClientResponseObserver<AgentMessage, CoordinatorMessage> {
    private volatile @Nullable ClientCallStreamObserver<AgentMessage> call;

    @Override
    public void beforeStart(ClientCallStreamObserver<AgentMessage> stream) {
      stream.disableAutoRequestWithInitial(1);
      call = stream;
    }

    ClientCallStreamObserver<AgentMessage> call() {
      return Objects.requireNonNull(call);
    }
  }
}
