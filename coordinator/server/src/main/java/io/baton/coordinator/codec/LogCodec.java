package io.baton.coordinator.codec;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.disk.v1.LogEntry;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.LogRequestId;
import io.baton.disk.v1.LogRound;
import io.baton.disk.v1.RenewalProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts between a round and the bytes of a Raft log entry. */
public final class LogCodec {
  /**
   * Discards unknown fields, which makes the message smaller. Comparing sizes is a faster way to
   * detect them than walking the message.
   */
  private static final Parser<LogEntry> KNOWN_FIELDS =
      DiscardUnknownFieldsParser.wrap(LogEntry.parser());

  private LogCodec() {}

  /** Encodes a round as a log entry. */
  public static byte[] encode(Round round) {
    LogRound.Builder builder =
        LogRound.newBuilder()
            .setProposerHigh(round.id().proposer().getMostSignificantBits())
            .setProposerLow(round.id().proposer().getLeastSignificantBits())
            .setSequence(round.id().sequence())
            .setAtMillis(round.atMillis());
    for (Renewal renewal : round.renewals()) {
      int renewalIndex = builder.getRenewalSessionsCount();
      builder.addRenewalSessions(renewal.session()).addRenewalKeepalives(renewal.keepalive());
      renewal
          .progress()
          .forEach((group, progress) ->
              builder.addProgress(
                  RenewalProgress.newBuilder()
                      .setRenewal(renewalIndex)
                      .setProgress(SharedTypeCodec.encode(group, progress))));
    }
    round.requests().forEach(request -> builder.addRequests(encode(request)));
    return LogEntry.newBuilder().setFormat(round.level()).setRound(builder).build().toByteArray();
  }

  /**
   * Decodes the round in a log entry.
   *
   * @throws CorruptDataException if the entry cannot be fully decoded. The caller must not skip it,
   *     because the replicas would diverge
   */
  public static Round decode(byte[] bytes) throws CorruptDataException {
    LogEntry entry = parse(KNOWN_FIELDS, bytes);
    int level = entry.getFormat();
    if (level < FeatureLevel.FIRST) {
      throw new CorruptDataException("log entry has no feature level");
    }
    FeatureLevelCheck.requireSupported(level, "");
    if (entry.getSerializedSize() != bytes.length) {
      UnknownFieldCheck.requireKnownFields(parse(LogEntry.parser(), bytes));
    }
    return decode(entry.getRound(), level);
  }

  private static LogEntry parse(Parser<LogEntry> parser, byte[] bytes) throws CorruptDataException {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptDataException("cannot parse a log entry", e);
    }
  }

  private static Round decode(LogRound round, int level) throws CorruptDataException {
    int count = round.getRenewalSessionsCount();
    if (round.getRenewalKeepalivesCount() != count) {
      throw new CorruptDataException(
          "log entry has different numbers of renewals and keepalive numbers");
    }
    List<Renewal> renewals = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      renewals.add(new Renewal(round.getRenewalSessions(i), round.getRenewalKeepalives(i)));
    }
    progress(round, renewals);
    List<CommandRequest> requests = new ArrayList<>(round.getRequestsCount());
    for (LogRequest request : round.getRequestsList()) {
      requests.add(
          new CommandRequest(
              requestId(request),
              SharedTypeCodec.decode(request.getActor()),
              CommandCodec.decode(request)));
    }
    UUID proposer = new UUID(round.getProposerHigh(), round.getProposerLow());
    return new Round(
        new RoundId(proposer, round.getSequence()), round.getAtMillis(), renewals, requests, level);
  }

  private static void progress(LogRound round, List<Renewal> renewals) throws CorruptDataException {
    Map<Integer, Map<String, ReplicationProgress>> byRenewalIndex = new TreeMap<>();
    for (RenewalProgress reported : round.getProgressList()) {
      int renewalIndex = reported.getRenewal();
      if (renewalIndex < 0 || renewalIndex >= renewals.size()) {
        throw new CorruptDataException("log entry has progress for a renewal that does not exist");
      }
      byRenewalIndex
          .computeIfAbsent(renewalIndex, p -> new TreeMap<>())
          .put(reported.getProgress().getGroup(), SharedTypeCodec.decode(reported.getProgress()));
    }
    byRenewalIndex.forEach((renewalIndex, reported) ->
        renewals.set(renewalIndex, renewals.get(renewalIndex).with(reported)));
  }

  private static LogRequest.Builder encode(CommandRequest request) {
    LogRequest.Builder builder =
        LogRequest.newBuilder().setActor(SharedTypeCodec.encode(request.actor()));
    RequestId id = request.id();
    if (id != null) {
      builder.setId(
          LogRequestId.newBuilder()
              .setClient(id.client())
              .setSequence(id.sequence())
              .setBaseRevision(id.baseRevision())
              .setAnsweredBelow(id.answeredBelow()));
    }
    return CommandCodec.encode(request.command(), builder);
  }

  private static @Nullable RequestId requestId(LogRequest request) {
    if (!request.hasId()) {
      return null;
    }
    LogRequestId id = request.getId();
    return new RequestId(
        id.getClient(), id.getSequence(), id.getBaseRevision(), id.getAnsweredBelow());
  }
}
