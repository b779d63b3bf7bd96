package io.baton.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.protobuf.UnknownFieldSet;
import io.baton.coordinator.state.SealedRecords;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.SlotFailures;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.disk.v1.CandidateImage;
import io.baton.disk.v1.EntityImage;
import io.baton.disk.v1.EventImage;
import io.baton.disk.v1.EventType;
import io.baton.disk.v1.GroupImage;
import io.baton.disk.v1.LogEntry;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.LogRound;
import io.baton.disk.v1.OpenSessionCommand;
import io.baton.disk.v1.SlotImage;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class CodecPropertiesTest {
  @Property(tries = 500)
  void everyRoundSurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    Round round = new RandomRecords(seed).of(Round.class);

    assertThat(LogCodec.decode(LogCodec.encode(round))).isEqualTo(round);
  }

  /** A quadratic algorithm would take about a minute. */
  @Example
  void decodesALargeRenewalInLinearTime() {
    Map<String, ReplicationProgress> progress = new TreeMap<>();
    for (int i = 0; i < 50_000; i++) {
      progress.put("group-" + i, new ReplicationProgress(i, -1));
    }
    Round round =
        TestCommands.round(
            new RoundId(new UUID(1, 2), 3), 4, List.of(new Renewal(5, 6, progress)), List.of());
    byte[] bytes = LogCodec.encode(round);

    assertTimeoutPreemptively(
        Duration.ofSeconds(5), () -> assertThat(LogCodec.decode(bytes)).isEqualTo(round));
  }

  @Example
  void decodesAnOldDecisionWithoutReasons() throws CorruptDataException {
    EventImage old =
        EventImage.newBuilder()
            .setRevision(7)
            .setType(EventType.EVENT_TYPE_LEASE_GRANTED)
            .addCandidates(
                CandidateImage.newBuilder()
                    .setMember("m")
                    .setRule(io.baton.disk.v1.Rule.RULE_NOT_READY))
            .build();

    assertThat(HistoryCodec.decode(old.toByteArray()).candidates())
        .containsExactly(new Candidate("m", FailoverRule.NOT_READY, 0));
  }

  @Example
  void decodesAnOldHandoverWithoutARecord() throws CorruptDataException {
    EntityImage old =
        EntityImage.newBuilder()
            .setSlot(
                SlotImage.newBuilder()
                    .setGroup("orders")
                    .setHandover(
                        SlotImage.Handover.newBuilder()
                            .setFrom("db-1")
                            .setSession(4)
                            .setEpoch(5)
                            .setCause(io.baton.disk.v1.Cause.CAUSE_SESSION_EXPIRED)))
            .build();

    assertThat(((Slot) EntityCodec.decode(old.toByteArray())).handover())
        .isEqualTo(
            new Slot.Handover(
                "db-1", 4, 5, ChangeCause.SESSION_EXPIRED, "", 0, false, false, null));
  }

  @Example
  void decodesAnOldGroupWithoutACountOfObservedFailovers() throws CorruptDataException {
    GroupInfo expected =
        new GroupInfo(
            "orders", GroupSpec.DEFAULT, 3, 2, false, List.of(), OperatingState.NORMAL, false);
    byte[] old =
        EntityImage.newBuilder()
            .setGroup(
                GroupImage.newBuilder()
                    .setName("orders")
                    .setSpec(StoredSpecCodec.encode(GroupSpec.DEFAULT))
                    .setSpecRevision(3)
                    .setCreatedRevision(2))
            .build()
            .toByteArray();

    assertThat(EntityCodec.decode(old)).isEqualTo(expected);
    assertThat(EntityCodec.encode(expected)).isEqualTo(old);
  }

  @Property(tries = 50)
  void everyCommandSurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    RandomRecords records = new RandomRecords(seed);
    for (Class<?> type : SealedRecords.of(Command.class)) {
      Command command = (Command) records.of(type);
      Round round = round(command);

      assertThat(LogCodec.decode(LogCodec.encode(round))).isEqualTo(round);
    }
  }

  @Property(tries = 100)
  void everyEntitySurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    RandomRecords records = new RandomRecords(seed);
    for (Class<?> type : Entity.class.getPermittedSubclasses()) {
      Entity entity = (Entity) records.of(type);
      if (entity instanceof Slot slot && slot.lease() != null) {
        continue; // a lease repeats its slot's key, so the next property builds a matching pair
      }

      if (entity instanceof PeerAgreement agreement && agreement.expiry() != null) {
        entity =
            agreement.with(
                new PeerAgreement.Expiry(
                    inFirstSlot(agreement.expiry().lease(), agreement.group()),
                    agreement.expiry().renewals()));
      }
      assertThat(EntityCodec.decode(EntityCodec.encode(entity))).isEqualTo(entity);
    }
  }

  @Property(tries = 100)
  void aHeldSlotSurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    RandomRecords records = new RandomRecords(seed);
    Lease lease = records.of(Lease.class);
    Slot slot =
        new Slot(
            lease.group(),
            lease.slot(),
            lease,
            records.of(Slot.Handover.class),
            records.of(Slot.Planned.class),
            7,
            records.of(HomeZone.class),
            null,
            records.of(SlotFailures.class));

    assertThat(EntityCodec.decode(EntityCodec.encode(slot))).isEqualTo(slot);
  }

  @Property(tries = 50)
  void everyStoredResultSurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    RandomRecords records = new RandomRecords(seed);
    for (Class<?> type : Outcome.Result.class.getPermittedSubclasses()) {
      StoredResponse stored =
          new StoredResponse(
              "c", 1, new Outcome.Applied(2, (Outcome.Result) records.of(type)), 3, 4, 5);

      assertThat(EntityCodec.decode(EntityCodec.encode(stored))).isEqualTo(stored);
    }
  }

  @Property(tries = 300)
  void everyEventSurvivesARoundTrip(@ForAll long seed) throws CorruptDataException {
    HistoryEvent event = new RandomRecords(seed).of(HistoryEvent.class);

    assertThat(HistoryCodec.decode(HistoryCodec.encode(event))).isEqualTo(event);
  }

  @Property(tries = 500)
  void keyEncodingPreservesOrder(@ForAll long seed) {
    RandomRecords records = new RandomRecords(seed);
    Entity.Key first = records.of(Entity.Key.class);
    Entity.Key second = records.of(Entity.Key.class);

    int bytes = Arrays.compareUnsigned(EntityCodec.encodeKey(first), EntityCodec.encodeKey(second));

    assertThat(Integer.signum(bytes)).isEqualTo(Integer.signum(first.compareTo(second)));
  }

  @Property(tries = 100)
  void equalEntitiesHaveEqualHashes(@ForAll long seed) {
    String hash = StateHash.of(Stream.of(new RandomRecords(seed).of(Entity.class)));

    assertThat(StateHash.of(Stream.of(new RandomRecords(seed).of(Entity.class)))).isEqualTo(hash);
    assertThat(StateHash.of(Stream.of())).isNotEqualTo(hash);
  }

  @Example
  void rejectsAnUnsupportedFeatureLevelAndNamesTheRequiredVersion() {
    byte[] entry = LogEntry.newBuilder().setFormat(FeatureLevel.LATEST + 1).build().toByteArray();
    Round raise = round(new ClusterCommand.RaiseLevel(FeatureLevel.LATEST + 1, "9.1.0"));
    byte[] image =
        EntityCodec.encode(ClusterInfo.INITIAL.withFeatureLevel(FeatureLevel.LATEST + 1, "9.1.0"));

    assertThatThrownBy(() -> LogCodec.decode(entry))
        .isInstanceOf(CorruptDataException.class)
        .hasMessageContaining("feature level " + (FeatureLevel.LATEST + 1));
    assertThatThrownBy(() -> LogCodec.decode(LogCodec.encode(raise)))
        .isInstanceOf(CorruptDataException.class)
        .hasMessageContaining("requires Baton 9.1.0 or later");
    assertThatThrownBy(() -> EntityCodec.decode(image))
        .isInstanceOf(CorruptDataException.class)
        .hasMessageContaining("requires Baton 9.1.0 or later");
  }

  /** The field enters the state digest, which coordinators of different releases compare. */
  @Example
  void storesTheClusterOfALaterLevelInAnotherField() throws Exception {
    ClusterInfo cluster = ClusterInfo.INITIAL;

    assertThat(EntityImage.parseFrom(EntityCodec.encode(cluster)).hasCluster()).isTrue();
    assertThat(
            EntityImage.parseFrom(EntityCodec.encode(cluster.withFeatureLevel(2, "0.2.0")))
                .hasCluster())
        .isFalse();
  }

  @Example
  void rejectsAnUnknownFieldAndReportsItsNumber() {
    UnknownFieldSet newer =
        UnknownFieldSet.newBuilder()
            .addField(77, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();
    LogRequest request =
        LogRequest.newBuilder()
            .setOpenSession(OpenSessionCommand.newBuilder().setUnknownFields(newer))
            .build();

    assertThatThrownBy(() -> LogCodec.decode(entry(request)))
        .isInstanceOf(CorruptDataException.class)
        .hasMessageContaining("OpenSessionCommand has unknown field 77");
  }

  @Example
  void rejectsAnUnknownCommand() {
    assertThatThrownBy(() -> LogCodec.decode(entry(LogRequest.getDefaultInstance())))
        .isInstanceOf(CorruptDataException.class);
  }

  private static Round round(Command command) {
    return TestCommands.round(
        new RoundId(new UUID(1, 2), 3), 4, List.of(), List.of(CommandRequest.of(command)));
  }

  private static byte[] entry(LogRequest request) {
    return LogEntry.newBuilder()
        .setFormat(FeatureLevel.FIRST)
        .setRound(LogRound.newBuilder().addRequests(request))
        .build()
        .toByteArray();
  }

  /** An agreement stores its expired lease without the slot's key. */
  private static Lease inFirstSlot(Lease lease, String group) {
    return new Lease(
        group,
        0,
        lease.member(),
        lease.session(),
        lease.joinRevision(),
        lease.epoch(),
        lease.grantedAtMillis(),
        lease.ordered(),
        lease.started(),
        lease.revocation(),
        lease.release(),
        lease.withdrawn(),
        lease.abortedRevision(),
        lease.unconfirmed());
  }
}
