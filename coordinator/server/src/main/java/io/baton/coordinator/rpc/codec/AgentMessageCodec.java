package io.baton.coordinator.rpc.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Fitness;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.ForcedStop;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Leave;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.SlotEpoch;
import io.baton.proto.v1.WorkTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages that agents send. A malformed message throws {@link
 * InvalidRequestException}, which ends the stream. A join with invalid values is decoded and
 * rejected later, because the stream also carries the agent's other, valid memberships.
 */
public final class AgentMessageCodec {
  /** The protocol version of this coordinator. Only one version exists so far. */
  public static final int PROTOCOL = 1;

  /** The maximum number of entries in each list of a report. */
  static final int MAX_REPORTED = StateLimits.MAX_SLOTS;

  private static final int MAX_BATCHED = 250;

  private AgentMessageCodec() {}

  /** Decodes the first message of a stream. */
  public static OpenRequest open(AgentMessage message) {
    if (!message.hasOpen()) {
      throw InvalidRequestException.field("open", "must be the first message of a stream");
    }
    io.baton.proto.v1.Open open = message.getOpen();
    if (Integer.compareUnsigned(open.getProtocolMin(), PROTOCOL) > 0
        || Integer.compareUnsigned(open.getProtocolMax(), PROTOCOL) < 0) {
      throw InvalidRequestException.field(
          "open.protocol_min",
          "this coordinator supports protocol version "
              + PROTOCOL
              + ", but the agent supports versions "
              + Integer.toUnsignedString(open.getProtocolMin())
              + " to "
              + Integer.toUnsignedString(open.getProtocolMax())
              + "; upgrade the older of the two");
    }
    return new OpenRequest(
        FieldValidation.requiredText("open.agent_id", open.getAgentId()),
        FieldValidation.positive("open.stream_number", open.getStreamNumber()),
        FieldValidation.number("open.session", open.getSession()),
        FieldValidation.text("open.cluster_id", open.getClusterId(), StateLimits.MAX_TEXT_CHARS),
        "",
        open.getForOneCommand(),
        /* canUseRelay= */ false,
        open.getObeysOverdue());
  }

  /** Returns the messages of a batch, or else the message itself. */
  public static List<AgentMessage> unpack(AgentMessage message) {
    if (!message.hasBatch()) {
      return List.of(message);
    }
    int count = message.getBatch().getMessagesCount();
    if (count == 0 || count > MAX_BATCHED) {
      throw InvalidRequestException.field(
          "batch.messages", "has " + count + " entries; it must have from 1 to " + MAX_BATCHED);
    }
    return message.getBatch().getMessagesList().stream().map(AgentMessageCodec::parse).toList();
  }

  private static AgentMessage parse(ByteString bytes) {
    try {
      return AgentMessage.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw InvalidRequestException.field("batch.messages", "has an entry that is no AgentMessage");
    }
  }

  /** Decodes any message after the first, once it has been unpacked. */
  public static FromAgent decode(AgentMessage message) {
    return switch (message.getMessageCase()) {
      case KEEP_ALIVE -> keepAlive(message.getKeepAlive());
      case JOIN -> join(message.getJoin());
      case LEAVE -> leave(message.getLeave());
      case REPORT -> report(message.getReport());
      case ACQUIRE -> ClaimCodec.decode(message.getAcquire());
      case RELEASE -> ClaimCodec.decode(message.getRelease());
      case EXTEND_LOCK -> ClaimCodec.decode(message.getExtendLock());
      case CLOSE -> new FromAgent.Close();
      case OPEN -> throw InvalidRequestException.field("open", "must be sent only once per stream");
      case BATCH -> throw InvalidRequestException.field("batch", "must not be part of a batch");
      case MESSAGE_NOT_SET ->
          throw InvalidRequestException.field(
              "message", "is missing, or belongs to a newer protocol version");
    };
  }

  private static FromAgent keepAlive(KeepAlive message) {
    return new FromAgent.KeepAlive(
        FieldValidation.positive("keep_alive.number", message.getNumber()),
        progress(message.getProgressMap()),
        replicas(message));
  }

  private static Map<String, ReplicaReport> replicas(KeepAlive message) {
    Map<String, ReplicaReport> replicas = new TreeMap<>();
    for (var entry : message.getProgressMap().entrySet()) {
      if (entry.getValue().hasReplica()) {
        replicas.put(
            entry.getKey(),
            ReplicationCodec.decode("keep_alive.progress.replica", entry.getValue().getReplica()));
      }
    }
    return replicas;
  }

  private static SortedMap<String, ReplicationProgress> progress(
      Map<String, io.baton.proto.v1.Progress> reported) {
    if (reported.size() > MAX_REPORTED) {
      throw InvalidRequestException.field(
          "keep_alive.progress",
          "has " + reported.size() + " entries; the maximum is " + MAX_REPORTED);
    }
    SortedMap<String, ReplicationProgress> progress = new TreeMap<>();
    reported.forEach((group, wire) ->
        progress.put(FieldValidation.name("keep_alive.progress", group), progress(wire)));
    return progress;
  }

  private static ReplicationProgress progress(io.baton.proto.v1.Progress wire) {
    int permille = wire.hasResyncPermille() ? wire.getResyncPermille() : -1;
    if (permille < -1 || permille > 1_000) {
      throw InvalidRequestException.field(
          "keep_alive.progress.resync_permille", "must not exceed 1000");
    }
    return new ReplicationProgress(
        FieldValidation.number("keep_alive.progress.position", wire.getPosition()), permille);
  }

  private static FromAgent join(Join message) {
    return new FromAgent.Join(
        FieldValidation.number("join.join_id", message.getJoinId()),
        message.getGroup(),
        message.getMember(),
        message.getIncarnation(),
        message.getDirectory(),
        message.getDeadIncarnationsList(),
        message.getAddress(),
        message.getMetadataMap(),
        site(message.getSite()),
        message.getSharesOut(),
        message.getRunsChecks(),
        WireEnums.readiness("join.readiness", message.getReadiness()),
        FieldValidation.number("join.stopped_epoch", message.getStoppedEpoch()),
        message.getHandlesReleaseRequests(),
        message.hasClaim() ? claim(message.getClaim()) : null,
        message.getPromising());
  }

  private static LeaseClaim claim(io.baton.proto.v1.LeaseClaim claim) {
    return new LeaseClaim(
        FieldValidation.number("join.claim.epoch", claim.getEpoch()),
        claim.getPeersList().stream()
            .map(peer -> new Peer(peer.getMember(), peer.getIncarnation(), "", peer.getAddress()))
            .toList(),
        FieldValidation.number("join.claim.seen_revision", claim.getSeenRevision()),
        claim.hasReplica()
            ? ReplicationCodec.decode("join.claim.replica", claim.getReplica())
            : null);
  }

  /** Decodes a member's location. An unset weight defaults to 1. */
  private static MemberLocation site(io.baton.proto.v1.Site site) {
    int weight = site.getWeight() == 0 ? 1 : site.getWeight();
    return new MemberLocation(site.getHost(), site.getZone(), weight, site.getPeerAddress());
  }

  private static FromAgent leave(Leave message) {
    return new FromAgent.Leave(
        FieldValidation.name("leave.group", message.getGroup()),
        FieldValidation.number("leave.join_revision", message.getJoinRevision()));
  }

  private static FromAgent report(Report message) {
    return new FromAgent.Report(
        FieldValidation.name("report.group", message.getGroup()),
        FieldValidation.number("report.join_revision", message.getJoinRevision()),
        WireEnums.readiness("report.readiness", message.getReadiness()),
        truncate(message.getReadinessDetail()),
        slots("report.started", message.getStartedList()),
        bounded("report.lapsed", message.getLapsedList()).stream()
            .map(lapse -> lapse("report.lapsed", lapse))
            .toList(),
        slots("report.stopped", message.getStoppedList()),
        FieldValidation.number("report.peers_revision", message.getPeersRevision()),
        FieldValidation.number("report.stopped_epoch", message.getStoppedEpoch()),
        message.getReturns(),
        releases(message),
        message.hasReplica()
            ? ReplicationCodec.decode("report.replica", message.getReplica())
            : null,
        message.hasInSync() ? ReplicationCodec.decode("report.in_sync", message.getInSync()) : null,
        Set.copyOf(slots("report.unconfirmed", message.getUnconfirmedList())),
        obstacle(message),
        promisesEndedBelow(message),
        message.hasConditions() ? evidence(message) : null,
        message.hasWorkTimes() ? ages(message.getWorkTimes()) : null);
  }

  private static FromAgent.WorkAges ages(WorkTimes times) {
    String field = "report.work_times";
    return new FromAgent.WorkAges(
        FieldValidation.number(field, times.getStopEpoch()),
        times.hasLastWorkedAgeMillis()
            ? OptionalLong.of(FieldValidation.number(field, times.getLastWorkedAgeMillis()))
            : OptionalLong.empty(),
        FieldValidation.number(field, times.getStoppedAgeMillis()),
        FieldValidation.number(field, times.getStartEpoch()),
        FieldValidation.number(field, times.getStartedAgeMillis()),
        FieldValidation.number(field, times.getStartUncertaintyMillis()));
  }

  /** Keeps the worst conditions, in the member's order among equals. */
  private static Evidence evidence(Report message) {
    List<Condition> conditions =
        ConditionCodec.decode(message.getConditions().getConditionsList()).stream()
            .sorted(Comparator.comparing((Condition each) -> Fitness.of(each)).reversed())
            .limit(Evidence.MAX_CONDITIONS)
            .map(each -> new Condition(each.source(), each.kind(), truncate(each.text())))
            .toList();
    return new Evidence(
        conditions,
        Math.max(0, message.getRestarts()),
        truncate(message.getRestartDetail()),
        Math.clamp(message.getStartMillis(), 0, TrackRecord.MAX_ALLOWANCE_MILLIS));
  }

  /**
   * An agent of 0.6.0 knows no floor. It goes on promising for as long as the holder asks, so the
   * end of its promises shows that the holder has stopped.
   */
  private static long promisesEndedBelow(Report message) {
    if (!message.getPromisesEnded()) {
      return 0;
    }
    return message.getPromiseFloor() == 0 ? Long.MAX_VALUE : message.getPromiseFloor();
  }

  /** A kind that only a later version knows still keeps planned moves away. */
  private static @Nullable Obstacle obstacle(Report message) {
    String detail =
        message.getObstacleDetail().isEmpty()
            ? "it gives no reason"
            : truncate(message.getObstacleDetail());
    return switch (message.getObstacle()) {
      case OBSTACLE_UNSPECIFIED -> null;
      case OBSTACLE_ROLE_NOT_REQUESTED -> new Obstacle(Obstacle.Kind.ROLE_NOT_REQUESTED, detail);
      default -> new Obstacle(Obstacle.Kind.CANNOT_START, detail);
    };
  }

  private static FromAgent.Releases releases(Report message) {
    List<FromAgent.Lapse> releasing = new ArrayList<>();
    for (Lapse entry : bounded("report.releasing", message.getReleasingList())) {
      FromAgent.Lapse release = lapse("report.releasing", entry);
      if (!GracefulRelease.isVoluntary(release.cause())) {
        throw InvalidRequestException.field(
            "report.releasing.cause", "must be CLOSING or RESIGNED");
      }
      releasing.add(release);
    }
    for (FromAgent.SlotEpoch entry : slots("report.demoting", message.getDemotingList())) {
      releasing.add(
          new FromAgent.Lapse(entry.slot(), entry.epoch(), ChangeCause.HANDOVER_ABORTED, ""));
    }
    Map<FromAgent.SlotEpoch, String> forced = new HashMap<>();
    for (ForcedStop stop : bounded("report.forced", message.getForcedList())) {
      forced.put(
          new FromAgent.SlotEpoch(
              FieldValidation.number("report.forced.slot", stop.getSlot()),
              FieldValidation.number("report.forced.epoch", stop.getEpoch())),
          truncate(stop.getDetail()));
    }
    return new FromAgent.Releases(message.getHandlesReleaseRequests(), releasing, forced);
  }

  private static List<FromAgent.SlotEpoch> slots(String field, List<SlotEpoch> slots) {
    return bounded(field, slots).stream()
        .map(s ->
            new FromAgent.SlotEpoch(
                FieldValidation.number(field + ".slot", s.getSlot()),
                FieldValidation.number(field + ".epoch", s.getEpoch())))
        .toList();
  }

  private static <T> List<T> bounded(String field, List<T> items) {
    if (items.size() > MAX_REPORTED) {
      throw InvalidRequestException.field(
          field, "has " + items.size() + " entries; the maximum is " + MAX_REPORTED);
    }
    return items;
  }

  private static FromAgent.Lapse lapse(String field, Lapse lapse) {
    ChangeCause cause = WireEnums.cause(field + ".cause", lapse.getCause());
    boolean failed = lapse.getServiceFailed();
    return new FromAgent.Lapse(
        FieldValidation.number(field + ".slot", lapse.getSlot()),
        FieldValidation.number(field + ".epoch", lapse.getEpoch()),
        failed ? ChangeCause.SERVICE_FAILED : cause,
        truncate(
            lapse.getDetail().isEmpty() && !failed
                ? defaultDetail(lapse.getCause())
                : lapse.getDetail()));
  }

  /**
   * Returns the default detail text for a lapse. It preserves distinctions that the state machine's
   * {@link ChangeCause} does not make.
   */
  private static String defaultDetail(LapseCause cause) {
    return switch (cause) {
      case LAPSE_CAUSE_DEADLINE -> "no renewal was acknowledged in time";
      case LAPSE_CAUSE_PROMOTION_TIMEOUT -> "the start did not complete within promote-deadline";
      case LAPSE_CAUSE_LOST -> "the agent was told that the lease, or its membership, was gone";
      default -> "";
    };
  }

  /**
   * Truncates a long detail text instead of rejecting it, so that a long reason cannot prevent a
   * lapse from being recorded.
   */
  private static String truncate(String detail) {
    return detail.length() <= FieldValidation.MAX_REASON_CHARS
        ? detail
        : detail.substring(0, FieldValidation.MAX_REASON_CHARS);
  }
}
