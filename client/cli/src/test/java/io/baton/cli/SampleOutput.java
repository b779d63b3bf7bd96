package io.baton.cli;

import static io.baton.cli.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.HolderFault;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListJobsResponse;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.PendingRelease;
import io.baton.proto.v1.RaiseLevelResponse;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.Replication;
import io.baton.proto.v1.Role;
import io.baton.proto.v1.RolloutState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The sample output in the manual. The real CLI formats fixed responses, so a sample follows every
 * change of the CLI, and is the same in every run.
 */
public final class SampleOutput {
  private static final long EPOCH = 1_795_248_000_142L;
  private static final long HOUR = 3_600_000;
  private static final long FRIDAY_MORNING = Instant.parse("2026-11-20T06:30:00Z").toEpochMilli();

  private SampleOutput() {}

  /** Returns a command line and its output, for the name in a page's {@code generated} marker. */
  public static String of(String name) {
    return switch (name) {
      case "status-run" -> run("status web", pair(group(), "web").build());
      case "status-check" -> checkWithoutStandby();
      case "status-stuck" -> statusWithHungHolder();
      case "status-lost-coordinator" -> checkWithLostCoordinator();
      case "status-replicas" -> statusOfReplicas("db", Replication.REPLICATION_SYNCHRONOUS);
      case "status-redis" -> statusOfReplicas("cache", Replication.REPLICATION_ASYNCHRONOUS);
      case "status-installed" -> statusOfInstalledService("jobs");
      case "status-unit" -> statusOfInstalledService("web");
      case "status-growing" -> statusWithNewCoordinator();
      case "groups" ->
          run(
              "groups",
              ListGroupsResponse.newBuilder().addGroups(group().setName("payments")).build());
      case "describe" ->
          run("group describe pay", GetGroupResponse.newBuilder().setGroup(group()).build());
      case "explain" -> explainWithHolder();
      case "explain-blocked" -> explainBlockedSlot();
      case "explain-replicas" -> explainReplicas();
      case "members" -> unhealthyMembers();
      case "rollout" -> failedRollout();
      case "leases" -> releasingLease();
      case "members-java" -> pairOfMembers("scheduler", "a", "b", Map.of());
      case "members-api" -> pairOfMembers("web", "a", "b", Map.of());
      case "members-spring" -> pairOfMembers("billing", "billing-1", "billing-2", Map.of());
      case "members-ip" ->
          pairOfMembers("web", "n1", "n2", Map.of(MetadataKeys.FLOATING_IP, "192.0.2.10/24"));
      case "members-scheduler" ->
          pairOfMembers("scheduler", "a", "b", Map.of(MetadataKeys.FLOATING_IP, "192.0.2.10/24"));
      case "handovers" -> handovers(lostMember());
      case "handovers-crash" -> handovers(reportedCrash());
      case "explain-incidents" -> explainIncidents();
      case "jobs" -> jobs("reports", "invoices", "every 1h", AT - AT % HOUR, HOUR);
      case "jobs-cron" ->
          jobs("batch", "backup", "crontab 30 6 * * 1-5 (UTC)", FRIDAY_MORNING, 72 * HOUR);
      case "jobs-spring" ->
          jobs("billing", "reminders", "*/10 * * * * * (UTC)", AT - AT % 10_000, 10_000);
      case "locks" -> locks();
      case "members-addresses" -> membersWithAddresses();
      case "members-evacuated" -> evacuatedZone();
      case "access" -> accounts();
      case "raise-level" -> levelWithOldCoordinator();
      case "leases-json" ->
          run(
              "leases pay -o json",
              ListLeasesResponse.newBuilder().addLeases(lease().setSession(EPOCH - 2)).build());
      default -> throw new IllegalArgumentException("there is no sample output " + name);
    };
  }

  private static String statusOfReplicas(String name, Replication mode) {
    Replica.Builder copy =
        Replica.newBuilder()
            .setLineage(EPOCH)
            .setOffset(500)
            .setLag(0)
            .setPresent(true)
            .setInSync(mode == Replication.REPLICATION_SYNCHRONOUS);
    Group.Builder group = group();
    group.getSpecBuilder().setReplication(mode);
    group
        .getReplicationBuilder()
        .setMode(mode)
        .setLineage(EPOCH)
        .setPrimary(name + 1)
        .setOffset(500)
        .addReplicas(copy.clone().setMember(name + 1))
        .addReplicas(copy.clone().setMember(name + 2).setFollowing(true));
    return run("status " + name, pair(group, name).build());
  }

  private static String checkWithoutStandby() {
    GetStatusResponse.Builder status = pair(group(), "web");
    status.getGroupsBuilder(0).setMembersReady(1).setCandidates(0);
    status
        .getMembersBuilder(1)
        .setReadiness(Readiness.READINESS_UNHEALTHY)
        .setReadinessDetail("check index: connection refused");
    return run(10, "status --check", status.build());
  }

  private static String statusWithHungHolder() {
    GetStatusResponse.Builder status = pair(group(), "web");
    status.removeMembers(1);
    status
        .getGroupsBuilder(0)
        .setMembersPresent(1)
        .setMembersReady(0)
        .setCandidates(0)
        .getLeasesBuilder(0)
        .setFault(HolderFault.HOLDER_FAULT_HANGS);
    status
        .getMembersBuilder(0)
        .setReadiness(Readiness.READINESS_UNHEALTHY)
        .setReadinessDetail("stuck: deadlock at Ledger.post:41 < Worker.run:18");
    return run(11, "status --check", status.build());
  }

  private static String checkWithLostCoordinator() {
    GetStatusResponse.Builder status = pair(group(), "web").setLeaderId("n2");
    status.getCoordinatorsBuilder(0).setRaftRole("UNREACHABLE").setLastContactMillis(95_000);
    status.getCoordinatorsBuilder(1).setRaftRole("LEADER").setLastContactMillis(0);
    return run(10, "status --check", status.build());
  }

  private static String statusOfInstalledService(String name) {
    GetStatusResponse.Builder status = pair(group(), name);
    status.getGroupsBuilder(0).getLeasesBuilder(0).setMember("n1");
    status.getMembersBuilder(0).setId("n1");
    status.getMembersBuilder(1).setId("n2");
    return run("status " + name, status.build());
  }

  private static String statusWithNewCoordinator() {
    GetStatusResponse.Builder status = pair(group(), "web");
    status.addCoordinators(Samples.coordinator("n4", "", "FOLLOWER", 90));
    status.addCoordinators(Samples.coordinator("n5", "", "FOLLOWER", 90));
    return run("status", status.build());
  }

  /** Returns a healthy cluster with one group, whose members are its name with 1 and 2. */
  private static GetStatusResponse.Builder pair(Group.Builder group, String name) {
    group.setName(name).setMembersPresent(2).setMembersReady(2);
    group.getLeasesBuilder(0).setGroup(name).setMember(name + 1);
    return status(group, active(name + 1).setGroup(name), member(name + 2).setGroup(name))
        .toBuilder()
        .setClusterName("prod")
        .setRevision(EPOCH + 12)
        .setTerm(1)
        .setSafeTtlMillis(3_500)
        .setAllAgentsExtend(true)
        .addCoordinators(Samples.coordinator("n1", "", "LEADER", 0))
        .addCoordinators(Samples.coordinator("n2", "", "FOLLOWER", 90))
        .addCoordinators(Samples.coordinator("n3", "", "FOLLOWER", 90));
  }

  private static String explainWithHolder() {
    ExplainResponse.Builder explanation =
        ExplainResponse.newBuilder().setHolder("pay-1").setEpoch(EPOCH).setChosen("pay-2");
    addCandidate(explanation, "pay-2", FailoverRule.ONLY_CANDIDATE);
    addCandidate(explanation, "pay-1", FailoverRule.HOLDS_A_LEASE);
    addCandidate(explanation, "pay-3", FailoverRule.DRAINED);
    return run(
        "explain pay",
        explanation.build(),
        status(
            group().addDrained("pay-3"),
            active("pay-1"),
            member("pay-2"),
            member("pay-3").setDrained(true).setExcludedBy("DRAINED")));
  }

  private static String explainBlockedSlot() {
    FailoverRule rule = FailoverRule.MANUAL;
    ExplainResponse.Builder explanation = ExplainResponse.newBuilder().setHeldBack(rule.name());
    explanation
        .getLastHolderBuilder()
        .setFrom("pay-1")
        .setCause(Cause.CAUSE_SESSION_EXPIRED)
        .setDetectedAtMillis(AT)
        .setFreedAtMillis(AT);
    addCandidate(explanation, "pay-2", rule);
    Group.Builder group = group().clearLeases().setMembersPresent(1).setMembersReady(1);
    group.getSpecBuilder().getFailoverBuilder().setKind(FailoverKind.FAILOVER_KIND_MANUAL);
    group.addHeldBack(
        HeldBack.newBuilder()
            .setRule(rule.name())
            .setPrevious("pay-1")
            .setCause(Cause.CAUSE_SESSION_EXPIRED));
    return run(
        0,
        "explain pay",
        List.of(unresolved("pay-1", "left the failover to an operator, then has no successor yet")),
        explanation.build(),
        status(group, member("pay-2")));
  }

  private static String explainReplicas() {
    Replica.Builder copy = Replica.newBuilder().setLineage(EPOCH);
    GroupReplication.Builder copies =
        GroupReplication.newBuilder()
            .setMode(Replication.REPLICATION_SYNCHRONOUS)
            .setLineage(EPOCH)
            .setPrimary("db1")
            .setOffset(500)
            .addReplicas(copy.clone().setMember("db1").setOffset(500).setLag(0).setInSync(true))
            .addReplicas(copy.clone().setMember("db2").setOffset(480).setLag(20).setPresent(true));
    ExplainResponse.Builder explanation = ExplainResponse.newBuilder().setReplication(copies);
    addCandidate(explanation, "db2", FailoverRule.NOT_IN_SYNC).setLineage(EPOCH).setPosition(480);
    Group.Builder group =
        group().setName("db").clearLeases().setMembersPresent(1).setMembersReady(1);
    group.setReplication(copies).getSpecBuilder().setReplication(copies.getMode());
    return run(
        0,
        "explain db",
        List.of(unresolved("db1", "has no successor yet")),
        explanation.build(),
        status(group, member("db2").setGroup("db").setExcludedBy("NOT_IN_SYNC")));
  }

  private static String pairOfMembers(
      String group, String holder, String standby, Map<String, String> metadata) {
    return run(
        "members " + group,
        members(
            active(holder).setGroup(group).putAllMetadata(metadata),
            member(standby).setGroup(group).putAllMetadata(metadata)));
  }

  private static String membersWithAddresses() {
    return run(
        "members jobs",
        members(
            active("a").setGroup("jobs").setAddress("10.0.1.1:8080"),
            member("b").setGroup("jobs").setAddress("10.0.1.2:8080")));
  }

  private static String evacuatedZone() {
    Member.Builder drained = member("a1").setGroup("jobs").setDrained(true);
    drained.setExcludedBy("DRAINED").getSiteBuilder().setZone("a");
    Member.Builder holder = active("b1").setGroup("jobs");
    holder.getSiteBuilder().setZone("b");
    return run("members jobs", members(drained, holder));
  }

  private static String accounts() {
    GetAccessResponse.Builder access = GetAccessResponse.newBuilder().setEnforced(true);
    access.addAccountsBuilder().setName("admin").setRole(AccessRole.ACCESS_ROLE_ADMIN);
    access
        .addAccountsBuilder()
        .setName("web-*")
        .setRole(AccessRole.ACCESS_ROLE_AGENT)
        .addAllGroups(List.of("web", "web-*"));
    return run("access list", access.build());
  }

  private static String levelWithOldCoordinator() {
    RaiseLevelResponse.Builder levels = RaiseLevelResponse.newBuilder().setLevel(5).setPossible(5);
    levels.addCoordinatorsBuilder().setCoordinatorId("n1").setLevel(5);
    levels.addCoordinatorsBuilder().setCoordinatorId("n2").setLevel(6);
    levels.addCoordinatorsBuilder().setCoordinatorId("n3").setLevel(6);
    return run("cluster raise-level --dry-run", levels.build());
  }

  private static String unhealthyMembers() {
    return run(
        "members pay",
        members(
            active("pay-1"),
            member("pay-2").setReadiness(Readiness.READINESS_SYNCING),
            member("pay-3")
                .setReadiness(Readiness.READINESS_UNHEALTHY)
                .setReadinessDetail("check db: connection refused")));
  }

  private static String failedRollout() {
    return run(
        "members web",
        members(
            ofRelease(active("web-1"), "v1", RolloutState.ROLLOUT_STATE_PASSED),
            ofRelease(member("web-2"), "v2", RolloutState.ROLLOUT_STATE_FAILED),
            ofRelease(member("web-3"), "v1", RolloutState.ROLLOUT_STATE_PASSED)));
  }

  private static Member.Builder ofRelease(Member.Builder member, String id, RolloutState state) {
    return member.setGroup("web").putMetadata("baton.rollout", id).setRollout(state);
  }

  private static String releasingLease() {
    PendingRelease.Builder release =
        PendingRelease.newBuilder()
            .setRequestedAtRevision(EPOCH + 5)
            .setRequestedAtMillis(AT)
            .setCause(Cause.CAUSE_SWITCHOVER)
            .setTarget("pay-2")
            .setActor(Actor.newBuilder().setName("alice@desk"))
            .setRemainingMillis(7_000);
    return run(
        "leases pay",
        ListLeasesResponse.newBuilder().addLeases(lease().setRelease(release)).build());
  }

  private static String jobs(String group, String name, String schedule, long due, long untilNext) {
    JobRecord.Builder job =
        JobRecord.newBuilder()
            .setGroup(group)
            .setName(name)
            .setSchedule(schedule)
            .setDueMillis(due)
            .setSucceededDueMillis(due)
            .setOutcome(JobOutcome.JOB_OUTCOME_SUCCEEDED)
            .setAttempts(1)
            .setMember("a")
            .setStartedMillis(due + 12)
            .setEndedMillis(due + 2_512)
            .setNextDueMillis(due + untilNext)
            .setAsOfMillis(AT);
    return run("jobs " + group, ListJobsResponse.newBuilder().addJobs(job).build());
  }

  private static String locks() {
    LockClaim.Builder claim =
        LockClaim.newBuilder().setGroup("reports").setName("Reports_daily").setPermits(1);
    return run(
        "locks reports",
        ListLocksResponse.newBuilder()
            .addClaims(
                claim
                    .clone()
                    .setMember("a")
                    .setPhase("HELD")
                    .setEpoch(EPOCH)
                    .setHeldSinceMillis(AT))
            .build());
  }

  private static Candidate.Builder addCandidate(
      ExplainResponse.Builder explanation, String member, FailoverRule rule) {
    return explanation
        .putRules(rule.name(), rule.text())
        .addCandidatesBuilder()
        .setMember(member)
        .setRule(rule.name())
        .setChosen(rule.choosesMember());
  }

  /** Returns a group with the default settings, whose active member is {@code pay-1}. */
  private static Group.Builder group() {
    Group.Builder group =
        Samples.group().toBuilder().setName("pay").clearWarnings().setLeases(0, lease());
    group.setSpecRevision(EPOCH - 4).setCreatedRevision(EPOCH - 4);
    group
        .getSpecBuilder()
        .setTtlMillis(5_000)
        .clearPreference()
        .getFailoverBuilder()
        .setFlapBudget(0);
    return group.setMembersPresent(3).setMembersReady(3).setCandidates(1);
  }

  private static Lease.Builder lease() {
    return Samples.lease().toBuilder()
        .setGroup("pay")
        .setMember("pay-1")
        .setEpoch(EPOCH)
        .setGrantedAtMillis(AT - HOUR)
        .setTtlMillis(5_000)
        .clearAddress();
  }

  private static Member.Builder member(String id) {
    return Samples.member(id).setGroup("pay").clearAddress();
  }

  private static Member.Builder active(String id) {
    return member(id).setRole(Role.ROLE_ACTIVE).setEpoch(EPOCH);
  }

  private static ListMembersResponse members(Member.Builder... members) {
    ListMembersResponse.Builder response = ListMembersResponse.newBuilder();
    List.of(members).forEach(response::addMembers);
    return response.build();
  }

  private static GetStatusResponse status(Group.Builder group, Member.Builder... members) {
    return GetStatusResponse.newBuilder()
        .setAtMillis(AT)
        .setLeaderId("n1")
        .setFeatureLevel(FeatureLevel.LATEST)
        .setLatestLevel(FeatureLevel.LATEST)
        .addGroups(group)
        .addAllMembers(members(members).getMembersList())
        .build();
  }

  private static Incident.Builder lostMember() {
    return Samples.lostMember()
        .setGroup("pay")
        .setMember("pay-1")
        .setSuccessor("pay-2")
        .setDowntimeText("at most 5.40 s")
        .setCauseText("pay-1 went silent (its process, machine or network failed)")
        .setActionText("moved the role to pay-2");
  }

  private static Incident unresolved(String member, String action) {
    return lostMember()
        .setMember(member)
        .clearResumedAtMillis()
        .setDowntimeText("2m 0s to 2m 5s")
        .setCauseText(member + " went silent (its process, machine or network failed)")
        .setActionText(action)
        .build();
  }

  private static Incident.Builder reportedCrash() {
    return lostMember()
        .setCause(IncidentCause.INCIDENT_CAUSE_MEMBER_DIED)
        .setLeaseCause(Cause.CAUSE_CRASHED)
        .setDowntimeText("at most 1.54 s")
        .setCauseText("the process of pay-1 died, or was replaced");
  }

  private static String handovers(Incident.Builder incident) {
    return run(
        0,
        "history pay --handovers",
        List.of(incident.build()),
        ListEventsResponse.getDefaultInstance());
  }

  private static String explainIncidents() {
    Incident.Builder crash =
        lostMember()
            .setLastWorkedAtMillis(AT + HOUR)
            .setMember("pay-2")
            .setDetail("exit status 1")
            .setDowntimeText("2.31 s")
            .setCauseText("the work crashed on pay-2")
            .setActionText("restarted the work in place");
    crash
        .getSettingsChangeBuilder()
        .setAtMillis(AT + HOUR - 95_000)
        .setText("The settings of group pay were changed: ttl: 5s -> 8s.")
        .getActorBuilder()
        .setName("alice@desk");
    String output =
        run(
            0,
            "explain pay",
            List.of(crash.build(), lostMember().build()),
            ExplainResponse.getDefaultInstance(),
            status(group(), active("pay-1"), member("pay-2")));
    return output.substring(0, output.indexOf("\n\n")) + "\n...\n";
  }

  private static String run(String arguments, Message... responses) {
    return run(0, arguments, responses);
  }

  private static String run(int exitCode, String arguments, Message... responses) {
    return run(exitCode, arguments, List.of(), responses);
  }

  private static String run(
      int exitCode, String arguments, List<Incident> incidents, Message... responses) {
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.incidents = incidents;
      for (Message response : responses) {
        coordinator.replies(withAddress(response, coordinator.address()));
      }
      CommandRun run =
          CommandRun.of((arguments + " --timeout 1m -e " + coordinator.address()).split(" "));
      assertThat(run.err()).as(arguments).isEmpty();
      assertThat(run.code()).as(arguments).isEqualTo(exitCode);
      return "$ baton " + arguments + "\n" + withHostNames(run.out(), coordinator.address());
    }
  }

  /** The CLI connects to every coordinator of a status, so they all get the fake's address. */
  private static Message withAddress(Message response, String address) {
    if (!(response instanceof GetStatusResponse status)) {
      return response;
    }
    GetStatusResponse.Builder reachable = status.toBuilder();
    reachable.getCoordinatorsBuilderList().forEach(each -> each.setApiAddress(address));
    return reachable.build();
  }

  /** The names are as long as the address with its ephemeral port, so the columns stay aligned. */
  private static String withHostNames(String output, String address) {
    return output.replaceAll("(?m)^(n\\d)  " + Pattern.quote(address), "$1  $1.example:7000");
  }
}
