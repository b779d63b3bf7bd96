package io.baton.coordinator.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.text.EventText;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.SlotEpoch;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the conversion between the coordinator's own types and the protobuf messages of the gRPC
 * API.
 */
class CodecTest {
  private static final LeaderHint HINT = new LeaderHint(2, "n2", "h:1");
  private final CoordinatorMessageCodec codec = new CoordinatorMessageCodec(new FakeApi(), false);

  // ------------------------------------------------------------------ errors

  @Test
  void everyErrorCodeHasItsStatus() {
    Map<ErrorCode, Status.Code> table = new EnumMap<>(ErrorCode.class);
    for (ErrorCode code : ErrorCode.values()) {
      table.put(code, GrpcErrors.status(code));
    }

    assertThat(table)
        .containsOnly(
            Map.entry(ErrorCode.ERROR_CODE_UNSPECIFIED, Status.Code.INTERNAL),
            Map.entry(ErrorCode.UNRECOGNIZED, Status.Code.INTERNAL),
            Map.entry(ErrorCode.ERROR_CODE_INVALID, Status.Code.INVALID_ARGUMENT),
            Map.entry(ErrorCode.ERROR_CODE_NOT_FOUND, Status.Code.NOT_FOUND),
            Map.entry(ErrorCode.ERROR_CODE_ALREADY_EXISTS, Status.Code.ALREADY_EXISTS),
            Map.entry(ErrorCode.ERROR_CODE_PRECONDITION, Status.Code.FAILED_PRECONDITION),
            Map.entry(ErrorCode.ERROR_CODE_CONFLICT, Status.Code.ABORTED),
            Map.entry(ErrorCode.ERROR_CODE_OVERLOADED, Status.Code.RESOURCE_EXHAUSTED),
            Map.entry(ErrorCode.ERROR_CODE_NOT_LEADER, Status.Code.UNAVAILABLE),
            Map.entry(ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN, Status.Code.UNKNOWN),
            Map.entry(ErrorCode.ERROR_CODE_COMPACTED, Status.Code.OUT_OF_RANGE),
            Map.entry(ErrorCode.ERROR_CODE_STALE_REQUEST, Status.Code.FAILED_PRECONDITION),
            Map.entry(ErrorCode.ERROR_CODE_WRONG_CLUSTER, Status.Code.FAILED_PRECONDITION),
            Map.entry(ErrorCode.ERROR_CODE_UNAUTHENTICATED, Status.Code.UNAUTHENTICATED),
            Map.entry(ErrorCode.ERROR_CODE_DENIED, Status.Code.PERMISSION_DENIED),
            Map.entry(ErrorCode.ERROR_CODE_LIMIT, Status.Code.RESOURCE_EXHAUSTED),
            Map.entry(ErrorCode.ERROR_CODE_READ_ONLY, Status.Code.UNAVAILABLE));
  }

  @Test
  void rejectsAReportWithTooManyEntries() {
    Report.Builder report =
        Report.newBuilder()
            .setGroup("g")
            .setReadiness(Readiness.READINESS_READY)
            .addAllStopped(
                Collections.nCopies(StateLimits.MAX_SLOTS, SlotEpoch.getDefaultInstance()));
    AgentMessage message = AgentMessage.newBuilder().setReport(report).build();
    assertThat(AgentMessageCodec.decode(message)).isInstanceOf(FromAgent.Report.class);
    message =
        AgentMessage.newBuilder()
            .setReport(report.addStopped(SlotEpoch.getDefaultInstance()))
            .build();

    AgentMessage tooMany = message;
    assertThatThrownBy(() -> AgentMessageCodec.decode(tooMany))
        .isInstanceOfSatisfying(
            InvalidRequestException.class, e -> assertThat(e.field()).isEqualTo("report.stopped"));
  }

  @Test
  void aReportWithTooManyConditionsKeepsTheWorst() {
    Condition mild = new Condition(Condition.Source.OTHER_WORK, Condition.Kind.FAILING, "job");
    Condition hung = new Condition(Condition.Source.WORK, Condition.Kind.HUNG, "deadlock");
    Report.Builder report =
        Report.newBuilder().setGroup("g").setReadiness(Readiness.READINESS_UNHEALTHY);
    report
        .getConditionsBuilder()
        .addAllConditions(ConditionCodec.encode(Collections.nCopies(16, mild)))
        .addAllConditions(ConditionCodec.encode(List.of(hung)));

    FromAgent.Report decoded =
        (FromAgent.Report)
            AgentMessageCodec.decode(AgentMessage.newBuilder().setReport(report).build());

    assertThat(Objects.requireNonNull(decoded.evidence()).conditions())
        .hasSize(16)
        .startsWith(hung, mild);
  }

  @Test
  void everyRejectionMapsToTheErrorCodeWithTheSameName() {
    for (Outcome.Code code : Outcome.Code.values()) {
      assertThat(GrpcErrors.code(code).name()).isEqualTo("ERROR_CODE_" + code.name());
    }
  }

  @Test
  void everyRequestFailureHasAnErrorMessage() {
    List<RequestFailure> failures =
        List.of(
            new RequestFailure.NotLeader(HINT),
            new RequestFailure.Overloaded(),
            new RequestFailure.ReadOnly(),
            new RequestFailure.OutcomeUnknown(),
            new RequestFailure.WrongCluster("c"),
            new RequestFailure.Replaced("a newer stream"));

    assertThat(failures.stream().map(Object::getClass).collect(Collectors.toSet()))
        .as("all subtypes of RequestFailure")
        .containsExactlyInAnyOrder(RequestFailure.class.getPermittedSubclasses());
    for (RequestFailure failure : failures) {
      assertThat(GrpcErrors.detail(failure).getMessage()).isNotEmpty();
    }
    assertThat(GrpcErrors.detail(new RequestFailure.NotLeader(LeaderHint.NONE)).getMessage())
        .contains("no coordinator leader is currently known");
  }

  @Test
  void theErrorDetailIsSentInTheTrailer() {
    StatusRuntimeException error =
        GrpcErrors.of(new Outcome.Rejected(Outcome.Code.CONFLICT, "if_revision", "is 4"));

    ErrorDetail detail = Objects.requireNonNull(error.getTrailers()).get(GrpcErrors.DETAIL);
    assertThat(GrpcErrors.DETAIL.name()).isEqualTo("baton-error-bin");
    assertThat(Objects.requireNonNull(detail).getCode()).isEqualTo(ErrorCode.ERROR_CODE_CONFLICT);
    assertThat(error.getStatus().getDescription()).isEqualTo("if_revision: is 4");
  }

  // ------------------------------------------------------------------ enums

  @Test
  void enumsKeepTheirNames() {
    for (ChangeCause cause : ChangeCause.values()) {
      assertThat(WireEnums.cause(cause).name()).isEqualTo("CAUSE_" + cause.name());
    }
    for (MemberReadiness readiness : MemberReadiness.values()) {
      assertThat(WireEnums.readiness(readiness).name()).isEqualTo("READINESS_" + readiness.name());
      assertThat(WireEnums.readiness("f", WireEnums.readiness(readiness))).isEqualTo(readiness);
    }
    for (GroupMode mode : GroupMode.values()) {
      assertThat(WireEnums.mode("f", WireEnums.mode(mode), mode)).isEqualTo(mode);
    }
    assertThat(FailoverPolicy.Kind.values()).allSatisfy(WireEnums::kind);
    assertThat(FailoverPolicy.Failback.values()).allSatisfy(WireEnums::failback);
    assertThat(FailoverPolicy.CoordinatorLoss.values()).allSatisfy(WireEnums::loss);
    assertThat(OnDemoteDeadline.values()).allSatisfy(WireEnums::onDeadline);
    assertThat(Obstacle.Kind.values()).allSatisfy(WireEnums::obstacle);
    assertThat(Rollout.State.values()).allSatisfy(WireEnums::rollout);
  }

  @Test
  void aSpecSurvivesARoundTrip() {
    GroupSpec spec = GroupSpec.DEFAULT.withTimes(4_321, 5, 6);

    assertThat(SpecCodec.decode(SpecCodec.encode(spec), GroupSpec.DEFAULT)).isEqualTo(spec);
  }

  // ------------------------------------------------------------------ messages

  @Test
  void everyMessageToAnAgentCanBeEncoded() {
    ToAgent.Coverage coverage = new ToAgent.Coverage("g", 3, 5_000, false);
    ToAgent.LeaseInstruction order =
        new ToAgent.LeaseInstruction(0, 4, 5, ChangeCause.SWITCHOVER, 0, null, 0, null);
    ToAgent.Assignment assignment =
        new ToAgent.Assignment(
            7,
            8,
            "g",
            3,
            new ToAgent.Timing(5_000, 900, 10, 20, 30, false),
            FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED,
            new ToAgent.PeerLists(
                PeerList.NONE,
                new PeerList(6, List.of(new Peer("n", "i", "", "h:1"))),
                true,
                false,
                0),
            List.of(order),
            ChangeCause.LEFT,
            List.of(),
            null,
            null,
            List.of(),
            1,
            null,
            null,
            false,
            false);
    Outcome.Rejected rejected = new Outcome.Rejected(Outcome.Code.INVALID, "member", "no");
    List<ToAgent> messages =
        List.of(
            new ToAgent.Welcome("c", 7, 8, 10, 5_000, HINT),
            new ToAgent.CompleteSet(7, 8, List.of(assignment), List.of()),
            assignment,
            new ToAgent.Ack(7, 8, 9, List.of(coverage), null),
            new ToAgent.JoinAnswer(7, 8, 9, "g", null, rejected),
            new ToAgent.GroupView(
                7, 8, "g", 1, List.of(new ToAgent.Active(0, 4, "m", "a", Map.of("k", "v"), true))),
            new ToAgent.SessionGone(7, 8, ChangeCause.SUPERSEDED),
            new ToAgent.ClaimState(new ClaimRef(7, "g", 1), null, rejected),
            new ToAgent.Leader(HINT));

    assertThat(messages.stream().map(Object::getClass).collect(Collectors.toSet()))
        .as("all subtypes of ToAgent")
        .containsExactlyInAnyOrder(ToAgent.class.getPermittedSubclasses());
    Map<CoordinatorMessage.MessageCase, CoordinatorMessage> byCase =
        messages.stream()
            .map(codec::encode)
            .collect(Collectors.toMap(CoordinatorMessage::getMessageCase, m -> m));
    assertThat(EnumSet.complementOf(EnumSet.copyOf(byCase.keySet())))
        .containsExactlyInAnyOrder(
            CoordinatorMessage.MessageCase.BATCH, CoordinatorMessage.MessageCase.MESSAGE_NOT_SET);
    CoordinatorMessage set =
        Objects.requireNonNull(byCase.get(CoordinatorMessage.MessageCase.COMPLETE_SET));
    assertThat(set.getCompleteSet().getAssignments(0).getMembershipEnded()).isTrue();
    assertThat(set.getCompleteSet().getAssignments(0).getLeases(0).getRevokedAtRevision())
        .isEqualTo(5);
    CoordinatorMessage joinAnswer =
        Objects.requireNonNull(byCase.get(CoordinatorMessage.MessageCase.JOIN_ANSWER));
    assertThat(joinAnswer.getJoinAnswer().getRefused().getField()).isEqualTo("join.member");
    assertThat(joinAnswer.getJoinAnswer().hasJoined()).isFalse();
  }

  // ------------------------------------------------------------------ events

  @Test
  void anOversizedViewDropsMetadataAndThenAddresses() {
    assertThat(active(4_000, "n1:80").getAddress()).isEqualTo("n1:80");
    assertThat(active(4_000, "n1:80").getMetadataMap()).isEmpty();
    assertThat(active(4_000, "x".repeat(4_000)).getAddress()).isEmpty();
    assertThat(active(4, "n1:80").getMetadataMap()).hasSize(1);
  }

  /** Encodes a view with 3,000 identical active members and returns the first of them. */
  private io.baton.proto.v1.ActiveMember active(int metadataChars, String address) {
    ToAgent.Active active =
        new ToAgent.Active(0, 1, "m", address, Map.of("k", "v".repeat(metadataChars)), true);
    ToAgent.GroupView view =
        new ToAgent.GroupView(7, 1, "g", 3_000, Collections.nCopies(3_000, active));
    return codec.encode(view).getGroupView().getActive(0);
  }

  @Test
  void everyEventHasAWellFormedText() {
    for (HistoryEvent.Type type : HistoryEvent.Type.values()) {
      for (ChangeCause cause : ChangeCause.values()) {
        String text = EventText.of(event(type, cause));
        assertThat(text).matches("[A-Z0-9a-z].*\\.").doesNotContain("  ").doesNotContain("?");
      }
    }
    assertThat(EventText.of(event(HistoryEvent.Type.LEASE_REVOKED, ChangeCause.SWITCHOVER)))
        .isEqualTo("db-1 was ordered to give up group orders slot 0 because of a switchover.");
    assertThat(EventText.of(event(HistoryEvent.Type.LEASE_GRANTED, ChangeCause.SESSION_EXPIRED)))
        .isEqualTo(
            "db-1 was granted the lease on group orders slot 0 (epoch 6) after db-0 lost the slot"
                + " because the session was not renewed within the TTL.");
  }

  @Test
  void encodesTheFieldsOfAnEvent() {
    Event event = EventCodec.encode(event(HistoryEvent.Type.LEASE_GRANTED, ChangeCause.FREE_SLOT));

    assertThat(event.getType()).isEqualTo("LEASE_GRANTED");
    assertThat(event.getCandidatesList()).hasSize(FailoverRule.values().length);
    assertThat(event.getCandidates(0).getRule()).isEqualTo("SYNCING");
    assertThat(event.getCandidatesOmitted()).isEqualTo(3);
    assertThat(event.getActor().getReason()).isEqualTo("upgrade");
    assertThat(event.getDetailsMap()).containsEntry("ttl_millis", "3500");
  }

  @Test
  void formatsAndEncodesAHandoverRecord() {
    HandoverRecord automatic =
        new HandoverRecord(
            "db-0",
            4,
            5,
            ChangeCause.SESSION_EXPIRED,
            "",
            null,
            7,
            5_060,
            1_000,
            1_000,
            ChangeCause.SESSION_EXPIRED,
            1_000,
            0,
            1_012,
            1_340,
            null);
    HandoverRecord manual =
        new HandoverRecord(
            "db-0",
            4,
            5,
            ChangeCause.FAILOVER,
            "disk: 12 MB free",
            new Actor("ann@ops", "upgrade"),
            0,
            0,
            1_000,
            61_000,
            ChangeCause.FORCED,
            66_000,
            2,
            65_999,
            999,
            null);

    assertThat(EventText.of(started(automatic)))
        .isEqualTo(
            "db-1 is active for group orders slot 0. Failover from db-0 (session expired, no"
                + " renewal for 5.06s).");
    assertThat(EventText.of(started(manual)))
        .endsWith(
            "Failover from db-0 (failover, \"disk: 12 MB free\", requested by ann@ops: upgrade,"
                + " lease ended: forced, failed attempts: 2).");
    Event wire = EventCodec.encode(started(manual));
    assertThat(wire.getHandover())
        .isEqualTo(
            Handover.newBuilder()
                .setFrom("db-0")
                .setSession(4)
                .setEpoch(5)
                .setCause(io.baton.proto.v1.Cause.CAUSE_FAILOVER)
                .setDetail("disk: 12 MB free")
                .setOrderedBy(EventCodec.actor(new Actor("ann@ops", "upgrade")))
                .setDetectedAtMillis(1_000)
                .setDecidedAtMillis(61_000)
                .setEndedCause(io.baton.proto.v1.Cause.CAUSE_FORCED)
                .setFreedAtMillis(66_000)
                .setFailedAttempts(2)
                .setGrantedAtMillis(65_999)
                .setActiveAtMillis(999)
                .build());
    assertThat(EventCodec.encode(started(automatic)).getHandover().hasOrderedBy()).isFalse();
    assertThat(EventCodec.encode(started(automatic)).getHandover().getPosition()).isEqualTo(7);
  }

  private static HistoryEvent started(HandoverRecord record) {
    return new HistoryEvent(
        9,
        1_000,
        HistoryEvent.Type.LEASE_STARTED,
        "orders",
        "db-1",
        0,
        6,
        5,
        null,
        Actor.SYSTEM,
        List.of(),
        0,
        Map.of(),
        record,
        HistoryLane.GENERAL);
  }

  private static HistoryEvent event(HistoryEvent.Type type, ChangeCause cause) {
    Map<String, String> details =
        Stream.of("coordinator", "lost", "renewed", "agent", "readiness", "host", "zone", "target")
            .collect(Collectors.toMap(name -> name, name -> "x"));
    details.put("ttl_millis", "3500");
    details.put("previous", "db-0");
    details.put("millis", "1500");
    details.put("wait", "COOL_DOWN");
    details.put("failovers", "3");
    details.put("level", "2");
    details.put("reason", "operator");
    details.put("job", "report");
    details.put("lock", "report");
    return new HistoryEvent(
        9,
        1_000,
        type,
        "orders",
        "db-1",
        0,
        6,
        5,
        cause,
        new Actor("ann@ops", "upgrade"),
        Arrays.stream(FailoverRule.values()).map(r -> new Candidate("m", r, 7)).toList(),
        3,
        details,
        null,
        HistoryLane.GENERAL);
  }
}
