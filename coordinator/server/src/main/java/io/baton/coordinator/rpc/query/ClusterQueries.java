package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.DrainCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.StateCodec;
import io.baton.coordinator.rpc.codec.WaitingFailoverCodec;
import io.baton.coordinator.rpc.text.SpecWarnings;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PauseRecord;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListCoordinatorsResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Builds the responses to cluster-wide queries: hello, status and the list of coordinators. */
public final class ClusterQueries {
  /**
   * Advertises that this coordinator can replace a whole group spec, and validate one without
   * storing it.
   */
  private static final String REPLACE_SPEC_FEATURE = "whole-specs";

  /** Advertises that this coordinator accepts many groups in one request. */
  private static final String APPLY_GROUPS_FEATURE = "apply-groups";

  /** gRPC's default limit for a message, which also bounds the time that a status takes. */
  private static final int MAX_GROUPS_BYTES = 4 << 20;

  private final CoordinatorIdentity identity;
  private final LongSupplier wallMillis;
  private final SurvivalForecast survival;
  private final List<StatusFacts> moreFacts = new CopyOnWriteArrayList<>();

  public ClusterQueries(
      CoordinatorIdentity identity, LongSupplier wallMillis, SurvivalForecast survival) {
    this.survival = survival;
    this.identity = identity;
    this.wallMillis = wallMillis;
  }

  /** Adds a source of facts to all later status responses. May be called from any thread. */
  public void publish(StatusFacts facts) {
    moreFacts.add(facts);
  }

  public SpecWarnings specWarnings() {
    return new SpecWarnings(identity.safeTtlMillis());
  }

  public SurvivalForecast survival() {
    return survival;
  }

  public HelloResponse hello(StateView view) {
    return HelloResponse.newBuilder()
        .setClusterId(view.state().cluster().id())
        .setClusterName(identity.clusterName())
        .setCoordinatorId(identity.coordinatorId())
        .setVersion(identity.version())
        .setElectionMaxMillis(identity.electionMaxMillis())
        .setProtocolMin(AgentMessageCodec.PROTOCOL)
        .setProtocolMax(AgentMessageCodec.PROTOCOL)
        .addFeatures(REPLACE_SPEC_FEATURE)
        .addFeatures(APPLY_GROUPS_FEATURE)
        .setRevision(view.state().revision())
        .setLeader(GrpcErrors.leader(view.leader()))
        .build();
  }

  /** Returns a query for the status. Its result is empty if the groups make it too large. */
  public Function<StateView, Optional<GetStatusResponse>> status(
      GetStatusRequest request, GroupScope scope) {
    GroupScope visible = visible(request, scope);
    return view -> {
      GetStatusResponse.Builder status = withoutGroups(view, request, visible);
      boolean fits = request.getWithoutGroups() || addGroups(view, visible, status);
      return fits ? Optional.of(status.build()) : Optional.empty();
    };
  }

  /** Returns whether the request has a filter, and its client knows the same problems. */
  public boolean appliesFilter(GetStatusRequest request) {
    return request.hasOnlyProblems()
        && !request.getWithoutGroups()
        && request.getOnlyProblems().getVersion().equals(identity.version());
  }

  /** Returns the query that begins a status whose groups are filtered. */
  public Function<StateView, ProblemScan> filteredStatus(
      GetStatusRequest request, GroupScope scope) {
    GroupScope visible = visible(request, scope);
    String after =
        FieldValidation.nameOrEmpty("only_problems.after", request.getOnlyProblems().getAfter());
    return view ->
        new ProblemScan(this, visible, withoutGroups(view, request, visible).build(), after);
  }

  private static GroupScope visible(GetStatusRequest request, GroupScope scope) {
    return scope.limited() || request.getLimitToGroupsCount() == 0
        ? scope
        : new GroupScope(true, request.getLimitToGroupsList());
  }

  private GetStatusResponse.Builder withoutGroups(
      StateView view, GetStatusRequest request, GroupScope scope) {
    ClusterState state = view.state();
    LogStatus log = view.log();
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder()
            .setClusterName(identity.clusterName())
            .setClusterId(state.cluster().id())
            .setRevision(state.revision())
            .setTerm(log.term())
            .setLeaderId(log.leaderId())
            .setSafeTtlMillis(identity.safeTtlMillis())
            .setAllAgentsExtend(view.allAgentsExtend())
            .setMaxTtlMillis(state.cluster().maxTtlMillis())
            .setAtMillis(wallMillis.getAsLong())
            .addAllCoordinators(coordinators(view))
            .setAnsweredBy(identity.coordinatorId())
            .setLocal(request.getLocal())
            .setSessions(countSessions(state, scope))
            .addAllLimitedToGroups(scope.patterns())
            .setAppliedIndex(log.appliedIndex())
            .setReadOnly(view.readOnly())
            .addAllDrainedHosts(state.hostDrains().keySet())
            .addAllDrainedZones(state.zoneDrains().keySet())
            .addAllAbsentHosts(DrainCodec.absent(state, Name.Type.HOST, ""))
            .addAllAbsentZones(DrainCodec.absent(state, Name.Type.ZONE, ""))
            .setAccessEnforced(state.access().enforced())
            .setFeatureLevel(state.cluster().featureLevel())
            .setGroupsOfOldCopy(countRolledBackGroups(state, scope))
            .setLatestLevel(FeatureLevel.LATEST);
    if (request.getLocal() && log.leaderId().isEmpty()) {
      status.setKnownAtMillis(view.knownAtMillis());
    }
    PauseRecord pause = state.cluster().pause();
    if (pause != null) {
      status.setPaused(StateCodec.encodePause(pause));
    }
    view.waitingFailovers().stream()
        .filter(wait -> scope.covers(wait.group()))
        .limit(FieldValidation.MAX_PAGE)
        .map(WaitingFailoverCodec::encode)
        .forEach(status::addWaitingFailovers);
    moreFacts.forEach(facts -> facts.addTo(status, scope));
    return status;
  }

  private static int countSessions(ClusterState state, GroupScope scope) {
    if (!scope.limited()) {
      return state.sessions().size();
    }
    Set<Long> sessions = new HashSet<>();
    for (Group group : scope.select(state.groups(), "")) {
      presentMembers(group).map(Member::session).forEach(sessions::add);
    }
    return sessions.size();
  }

  /** Returns the number of groups that grant no leases because their data was rolled back. */
  private static int countRolledBackGroups(ClusterState state, GroupScope scope) {
    return (int)
        state.pendingDelays().stream()
            .filter(delay -> delay.kind() == PendingDelay.Kind.OLD_COPY && !delay.group().isEmpty())
            .filter(delay -> scope.covers(delay.group()))
            .count();
  }

  /** Returns false, and adds no further groups, once they exceed what a client accepts. */
  private boolean addGroups(StateView view, GroupScope scope, GetStatusResponse.Builder status) {
    StateCodec codec = new StateCodec(view, specWarnings(), scope);
    int omitted = 0;
    int bytes = 0;
    for (Group group : scope.select(view.state().groups(), "")) {
      if (status.getGroupsCount() < FieldValidation.MAX_PAGE) {
        var encoded = survival.addTo(codec.encode(group), view);
        bytes += encoded.getSerializedSize();
        if (bytes > MAX_GROUPS_BYTES) {
          return false;
        }
        status.addGroups(encoded);
      }
      int remaining = FieldValidation.MAX_PAGE - status.getMembersCount();
      if (remaining > 0 && !group.members().isEmpty()) {
        presentMembers(group)
            .limit(remaining)
            .map(codec.members(group))
            .forEach(status::addMembers);
      }
      omitted += Math.max(0, group.members().size() - remaining);
    }
    status.setMembersOmitted(omitted);
    return true;
  }

  private static Stream<Member> presentMembers(Group group) {
    return group.members().values().stream();
  }

  public ListCoordinatorsResponse listCoordinators(StateView view) {
    return ListCoordinatorsResponse.newBuilder()
        .setRevision(view.state().revision())
        .setTerm(view.log().term())
        .setLeaderId(view.log().leaderId())
        .addAllCoordinators(coordinators(view))
        .build();
  }

  /**
   * Returns the coordinators that are registered in the state or are part of the Raft
   * configuration. The two sets are normally equal.
   */
  public List<Coordinator> coordinators(StateView view) {
    LogStatus log = view.log();
    Map<String, Coordinator.Builder> byId = new TreeMap<>();
    for (io.baton.coordinator.state.model.CoordinatorInfo known :
        view.state().coordinators().values()) {
      if (!known.retired()) {
        byId.put(
            known.id(),
            Coordinator.newBuilder()
                .setId(known.id())
                .setApiAddress(known.apiAddress())
                .setRaftAddress(known.raftAddress())
                .setHttpAddress(known.httpAddress())
                .setRaftRole(known.id().equals(log.leaderId()) ? "LEADER" : "UNKNOWN"));
      }
    }
    for (LogStatus.PeerStatus peer : log.peers()) {
      Coordinator.Builder coordinator =
          byId.computeIfAbsent(peer.id(), id -> Coordinator.newBuilder().setId(id));
      coordinator.setVoter(peer.voter()).setRaftAddress(peer.raftAddress());
      if (log.role() == LogStatus.RaftRole.LEADER) {
        coordinator
            .setRaftRole(role(peer))
            .setLagging(peer.lagging())
            .setMatchIndex(Math.max(0, peer.matchIndex()))
            .setLastContactMillis(Math.max(0, peer.silentMillis()));
      }
    }
    Coordinator.Builder self = byId.get(identity.coordinatorId());
    if (self != null) {
      self.setRaftRole(log.role().name())
          .setMatchIndex(Math.max(0, log.flushedIndex()))
          .setVoter(log.role() != LogStatus.RaftRole.LISTENER);
    }
    byId.forEach((id, coordinator) -> {
      StateVerdict verdict = log.stateVerdicts().get(id);
      coordinator
          .setStateMismatch(verdict != null && verdict.isMismatch())
          .setDiverged(log.hasDiverged(id))
          .setForked(verdict != null && verdict.kind() == StateVerdict.Kind.FORKED);
    });
    return byId.values().stream().map(Coordinator.Builder::build).toList();
  }

  private static String role(LogStatus.PeerStatus peer) {
    if (peer.isUnreachable()) {
      return "UNREACHABLE";
    }
    return peer.voter() ? "FOLLOWER" : "LISTENER";
  }
}
