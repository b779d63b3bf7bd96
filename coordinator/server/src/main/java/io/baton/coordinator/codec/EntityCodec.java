package io.baton.coordinator.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.Lifetime;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.OperatingState.WithheldFailovers;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.model.SessionInfo;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.disk.v1.ChronicleImage;
import io.baton.disk.v1.ClusterImage;
import io.baton.disk.v1.EntityImage;
import io.baton.disk.v1.GroupImage;
import io.baton.disk.v1.HostDrainImage;
import io.baton.disk.v1.MemberImage;
import io.baton.disk.v1.Noted;
import io.baton.disk.v1.SessionImage;
import io.baton.disk.v1.WaitImage;
import io.baton.disk.v1.ZoneDrainImage;
import io.baton.files.internal.fitness.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the stored form of entities. Equal entities encode to equal bytes on every
 * coordinator and in every Java version.
 */
public final class EntityCodec {
  private EntityCodec() {}

  /** Encodes a key. Entities are read back from a snapshot in the unsigned order of these bytes. */
  public static byte[] encodeKey(Entity.Key key) {
    return EntityKeyCodec.encode(key);
  }

  /** Encodes an entity. The result includes all fields of the entity's key. */
  public static byte[] encode(Entity entity) {
    EntityImage.Builder image = EntityImage.newBuilder();
    switch (entity.key().kind()) {
      case CLUSTER -> encode((ClusterInfo) entity, image);
      case COORDINATOR -> image.setCoordinator(SharedTypeCodec.encode((CoordinatorInfo) entity));
      case GROUP -> image.setGroup(encode((GroupInfo) entity));
      case SLOT -> image.setSlot(SlotCodec.encode((Slot) entity));
      case MEMBER -> image.setMember(encode((Member) entity));
      case SESSION -> image.setSession(encode((SessionInfo) entity));
      case ANSWER -> image.setAnswer(StoredResponseCodec.encode((StoredResponse) entity));
      case WAIT -> image.setWait(encode((PendingDelay) entity));
      case HOST_DRAIN -> image.setHostDrain(encode((HostDrain) entity));
      case ZONE_DRAIN -> image.setZoneDrain(encode((ZoneDrain) entity));
      case AGREEMENT -> image.setAgreement(AgreementCodec.encode((PeerAgreement) entity));
      case CHRONICLE -> image.setChronicle(encode((HistoryRetention) entity));
      case ACCESS -> image.setAccess(AccessCodec.encode((AccessControl) entity));
      case CLAIM -> image.setClaim(LockCodec.encode((LockClaimState) entity));
      case LOCK_EPOCH -> image.setLockEpoch(((LockEpoch) entity).last());
      case CLOCK -> image.setClock(LifetimeCodec.encode((Lifetime.Clock) entity));
      case ABSENCE -> image.setAbsence(LifetimeCodec.encode((Lifetime.Absence) entity));
      case RETIRED_JOB -> image.setRetiredJob(LifetimeCodec.encode((Lifetime.RetiredJob) entity));
      case INCIDENT -> image.setIncident(StoredIncidentCodec.encode((Incident) entity));
      case AVAILABILITY -> image.setAvailability(StoredIncidentCodec.encode((Availability) entity));
      case JOB -> image.setJob(StoredJobCodec.encode((JobState) entity));
      case REPLICATION ->
          image.setReplication(StoredReplicationCodec.encode((ReplicatedData) entity));
    }
    return image.build().toByteArray();
  }

  /**
   * Decodes an entity.
   *
   * @throws CorruptDataException if the bytes are corrupt or were written by a newer version
   */
  public static Entity decode(byte[] bytes) throws CorruptDataException {
    EntityImage image;
    try {
      image = EntityImage.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptDataException("cannot parse a stored entity", e);
    }
    return switch (image.getEntityCase()) {
      case CLUSTER -> decode(image.getCluster());
      case LEVELED_CLUSTER -> decode(image.getLeveledCluster());
      case COORDINATOR -> SharedTypeCodec.decode(image.getCoordinator());
      case GROUP -> decode(image.getGroup());
      case SLOT -> SlotCodec.decode(image.getSlot());
      case MEMBER -> decode(image.getMember());
      case SESSION -> decode(image.getSession());
      case ANSWER -> StoredResponseCodec.decode(image.getAnswer());
      case WAIT -> decode(image.getWait());
      case HOST_DRAIN ->
          new HostDrain(
              image.getHostDrain().getHost(),
              drain(image.getHostDrain().getDrain()),
              image.getHostDrain().getParallel());
      case ZONE_DRAIN ->
          new ZoneDrain(
              image.getZoneDrain().getZone(),
              drain(image.getZoneDrain().getDrain()),
              image.getZoneDrain().getParallel());
      case AGREEMENT -> AgreementCodec.decode(image.getAgreement());
      case CHRONICLE -> decode(image.getChronicle());
      case ACCESS -> AccessCodec.decode(image.getAccess());
      case CLAIM -> LockCodec.decode(image.getClaim());
      case LOCK_EPOCH -> new LockEpoch(image.getLockEpoch());
      case JOB -> StoredJobCodec.decode(image.getJob());
      case REPLICATION -> StoredReplicationCodec.decode(image.getReplication());
      case CLOCK -> LifetimeCodec.decode(image.getClock());
      case ABSENCE -> LifetimeCodec.decode(image.getAbsence());
      case RETIRED_JOB -> LifetimeCodec.decode(image.getRetiredJob());
      case INCIDENT -> StoredIncidentCodec.decode(image.getIncident());
      case AVAILABILITY -> StoredIncidentCodec.decode(image.getAvailability());
      case ENTITY_NOT_SET -> throw new CorruptDataException("stored entity has an unknown kind");
    };
  }

  private static void encode(ClusterInfo cluster, EntityImage.Builder entity) {
    ClusterImage.Builder image =
        ClusterImage.newBuilder()
            .setId(cluster.id())
            .setRevision(cluster.revision())
            .setCompactedRevision(cluster.compactedRevision())
            .setAnswersFloor(cluster.answersFloor())
            .setMaxTtlMillis(cluster.maxTtlMillis())
            .setDefaultTtlMillis(cluster.defaultTtlMillis())
            .setFeatureLevel(cluster.featureLevel())
            .setSuspectedTerm(cluster.suspectedTerm())
            .setLevelVersion(cluster.levelVersion())
            .setFirstRevision(cluster.firstRevision());
    PauseRecord pause = cluster.pause();
    if (pause != null) {
      image.setPause(encodeNoted(pause.revision(), pause.actor()));
    }
    // The field is part of the stored format and of the digest, which all releases must share.
    if (cluster.storesLevel()) {
      entity.setLeveledCluster(image);
    } else {
      entity.setCluster(image);
    }
  }

  static Noted encodeNoted(long revision, Actor actor) {
    return Noted.newBuilder().setRevision(revision).setActor(SharedTypeCodec.encode(actor)).build();
  }

  private static @Nullable PauseRecord pause(boolean paused, Noted pause) {
    return paused
        ? new PauseRecord(pause.getRevision(), SharedTypeCodec.decode(pause.getActor()))
        : null;
  }

  private static DrainRecord drain(Noted drain) {
    return new DrainRecord(drain.getRevision(), SharedTypeCodec.decode(drain.getActor()));
  }

  private static ChronicleImage encode(HistoryRetention retention) {
    ChronicleImage.Builder image =
        ChronicleImage.newBuilder()
            .setGroup(retention.group())
            .setDay(retention.day())
            .addAllJobProblems(retention.jobProblems());
    for (HistoryRetention.Page page : retention.pages()) {
      image.addPages(
          ChronicleImage.Page.newBuilder()
              .setRevision(page.revision())
              .setEvents(page.events())
              .setLastMillis(page.lastMillis())
              .setLane(page.lane().code()));
    }
    return image.build();
  }

  private static HistoryRetention decode(ChronicleImage image) throws CorruptDataException {
    List<HistoryRetention.Page> pages = new ArrayList<>();
    for (ChronicleImage.Page page : image.getPagesList()) {
      pages.add(
          new HistoryRetention.Page(
              page.getRevision(),
              page.getEvents(),
              page.getLastMillis(),
              HistoryCodec.lane(page.getLane())));
    }
    return new HistoryRetention(
        image.getGroup(), pages, image.getDay(), image.getJobProblemsList());
  }

  private static WaitImage encode(PendingDelay wait) {
    return WaitImage.newBuilder()
        .setGroup(wait.group())
        .setKind(SharedTypeCodec.WAIT.encode(wait.kind()))
        .setNumber(wait.number())
        .setRevision(wait.revision())
        .setMillis(wait.millis())
        .setElapsedHours(wait.elapsedHours())
        .build();
  }

  private static PendingDelay decode(WaitImage wait) throws CorruptDataException {
    return new PendingDelay(
        wait.getGroup(),
        SharedTypeCodec.WAIT.decode(wait.getKind()),
        wait.getNumber(),
        wait.getRevision(),
        wait.getMillis(),
        wait.getElapsedHours());
  }

  private static ZoneDrainImage encode(ZoneDrain drain) {
    return ZoneDrainImage.newBuilder()
        .setZone(drain.zone())
        .setDrain(encodeNoted(drain.drain().revision(), drain.drain().actor()))
        .setParallel(drain.parallel())
        .build();
  }

  private static HostDrainImage encode(HostDrain drain) {
    return HostDrainImage.newBuilder()
        .setHost(drain.host())
        .setDrain(encodeNoted(drain.drain().revision(), drain.drain().actor()))
        .setParallel(drain.parallel())
        .build();
  }

  private static ClusterInfo decode(ClusterImage image) throws CorruptDataException {
    FeatureLevelCheck.requireSupported(image.getFeatureLevel(), image.getLevelVersion());
    return new ClusterInfo(
        image.getId(),
        image.getRevision(),
        image.getCompactedRevision(),
        image.getAnswersFloor(),
        image.getMaxTtlMillis(),
        image.getDefaultTtlMillis(),
        image.getFeatureLevel(),
        image.getSuspectedTerm(),
        pause(image.hasPause(), image.getPause()),
        image.getLevelVersion(),
        image.getFirstRevision());
  }

  private static GroupImage encode(GroupInfo group) {
    GroupImage.Builder image =
        GroupImage.newBuilder()
            .setName(group.name())
            .setSpec(StoredSpecCodec.encode(group.spec()))
            .setSpecRevision(group.specRevision())
            .setCreatedRevision(group.createdRevision())
            .setDeleting(group.deleting())
            .setUsesLocks(group.usesLocks());
    for (GroupInfo.Hold hold : group.holds()) {
      image.addHolds(
          GroupImage.Hold.newBuilder()
              .setSpecRevision(hold.specRevision())
              .setOldTtlMillis(hold.oldTtlMillis()));
    }
    encode(group.operating(), image);
    return image.build();
  }

  private static void encode(OperatingState operating, GroupImage.Builder image) {
    PauseRecord pause = operating.pause();
    if (pause != null) {
      image.setPause(encodeNoted(pause.revision(), pause.actor()));
    }
    image
        .setFlappingSince(operating.flappingSince())
        .setStartMillis(operating.startMillis())
        .addAllFailovers(operating.failovers())
        .setWithheld(operating.withheld().count())
        .setLastWithheldMillis(operating.withheld().lastAtMillis());
    operating
        .counted()
        .forEach((session, revision) ->
            image.addCounted(
                GroupImage.Counted.newBuilder().setSession(session).setRevision(revision)));
    operating
        .drained()
        .forEach((member, drain) ->
            image.addDrained(
                GroupImage.Drained.newBuilder()
                    .setMember(member)
                    .setDrain(encodeNoted(drain.revision(), drain.actor()))));
    operating
        .failures()
        .forEach((member, times) ->
            image.addFailed(GroupImage.Failed.newBuilder().setMember(member).setTimes(times)));
    operating.rollouts().forEach(rollout -> image.addRollouts(TakeoverCodec.encode(rollout)));
  }

  private static OperatingState operating(GroupImage image) throws CorruptDataException {
    TreeMap<String, DrainRecord> drained = new TreeMap<>();
    image.getDrainedList().forEach(d -> drained.put(d.getMember(), drain(d.getDrain())));
    TreeMap<Long, Long> counted = new TreeMap<>();
    image.getCountedList().forEach(c -> counted.put(c.getSession(), c.getRevision()));
    TreeMap<String, Integer> failures = new TreeMap<>();
    image.getFailedList().forEach(f -> failures.put(f.getMember(), f.getTimes()));
    return new OperatingState(
        pause(image.hasPause(), image.getPause()),
        image.getFlappingSince(),
        image.getFailoversList(),
        counted,
        drained,
        new WithheldFailovers(image.getWithheld(), image.getLastWithheldMillis()),
        failures,
        TakeoverCodec.decode(image.getRolloutsList()),
        image.getStartMillis());
  }

  private static GroupInfo decode(GroupImage image) throws CorruptDataException {
    List<GroupInfo.Hold> holds = new ArrayList<>();
    for (GroupImage.Hold hold : image.getHoldsList()) {
      holds.add(new GroupInfo.Hold(hold.getSpecRevision(), hold.getOldTtlMillis()));
    }
    return new GroupInfo(
        image.getName(),
        StoredSpecCodec.decode(image.getSpec()),
        image.getSpecRevision(),
        image.getCreatedRevision(),
        image.getDeleting(),
        holds,
        operating(image),
        image.getUsesLocks());
  }

  private static MemberImage encode(Member member) {
    MemberImage.Builder image =
        MemberImage.newBuilder()
            .setGroup(member.group())
            .setId(member.id())
            .setSession(member.session())
            .setIncarnation(member.incarnation())
            .setDirectory(member.directory())
            .setJoinRevision(member.joinRevision())
            .setAddress(member.address())
            .addAllMetadata(SharedTypeCodec.encode(member.metadata()))
            .setReadiness(SharedTypeCodec.READINESS.encode(member.readiness()))
            .setYieldedRevision(member.yieldedRevision())
            .setSite(SharedTypeCodec.encode(member.site()))
            .setReadinessDetail(member.readinessDetail())
            .setReadinessMillis(member.readinessMillis())
            .setStartFailed(member.startFailed())
            .setFailedMoves(member.failedMoves())
            .setHandlesReleaseRequests(member.handlesReleaseRequests());
    Obstacle obstacle = member.obstacle();
    if (obstacle != null) {
      image.setObstacle(TakeoverCodec.encode(obstacle));
    }
    List<Condition> reported = member.reported();
    if (reported != null) {
      image.setConditions(TakeoverCodec.encode(reported));
    }
    if (!member.record().equals(MemberRecord.NONE)) {
      image.setRecord(TakeoverCodec.encode(member.record()));
    }
    Member.Gone gone = member.gone();
    if (gone != null) {
      image.setGone(
          MemberImage.Gone.newBuilder()
              .setRevision(gone.revision())
              .setAtMillis(gone.atMillis())
              .setCause(SharedTypeCodec.CAUSE.encode(gone.cause())));
    }
    return image.build();
  }

  private static Member decode(MemberImage image) throws CorruptDataException {
    return new Member(
        image.getGroup(),
        image.getId(),
        image.getSession(),
        image.getIncarnation(),
        image.getDirectory(),
        image.getJoinRevision(),
        image.getAddress(),
        SharedTypeCodec.decode(image.getMetadataList()),
        SharedTypeCodec.decode(image.hasSite(), image.getSite()),
        SharedTypeCodec.READINESS.decode(image.getReadiness()),
        image.getReadinessDetail(),
        image.getReadinessMillis(),
        image.getYieldedRevision(),
        image.getStartFailed(),
        image.hasGone() ? decode(image.getGone()) : null,
        image.getHandlesReleaseRequests(),
        image.hasObstacle() ? TakeoverCodec.decode(image.getObstacle()) : null,
        image.getFailedMoves(),
        image.hasConditions() ? TakeoverCodec.decode(image.getConditions()) : null,
        TakeoverCodec.decode(image.getRecord()));
  }

  private static Member.Gone decode(MemberImage.Gone gone) throws CorruptDataException {
    return new Member.Gone(
        gone.getRevision(), gone.getAtMillis(), SharedTypeCodec.CAUSE.decode(gone.getCause()));
  }

  private static SessionImage encode(SessionInfo session) {
    SessionImage.Builder image =
        SessionImage.newBuilder()
            .setId(session.id())
            .setAgent(session.agent())
            .setAccount(session.account())
            .setAliveMillis(session.aliveMillis())
            .setRenewalNumber(session.renewalNumber())
            .setSuperseded(session.superseded());
    session
        .progress()
        .forEach((group, progress) -> image.addProgress(SharedTypeCodec.encode(group, progress)));
    return image.build();
  }

  private static SessionInfo decode(SessionImage image) {
    TreeMap<String, ReplicationProgress> progress = new TreeMap<>();
    image.getProgressList().forEach(p -> progress.put(p.getGroup(), SharedTypeCodec.decode(p)));
    return new SessionInfo(
        image.getId(),
        image.getAgent(),
        image.getRenewalNumber(),
        image.getSuperseded(),
        progress,
        image.getAccount(),
        image.getAliveMillis());
  }
}
