package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static io.baton.jepsen.upgrade.MixedCluster.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.testbed.Testbed;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The last step of an upgrade, which raises the feature level, and the checks around it. One agent
 * of the current version runs a job, and stays connected through all steps.
 */
final class FeatureLevelSteps {
  private static final String CREATE_DATABASE = "group create database --replication asynchronous";

  private final MixedCluster mixed;
  private final InstalledRelease old;
  private final InstalledRelease current;
  private final LocalCluster cluster;
  private final AdminClient admin;
  private final Agent agent;
  private Instant dueTime = Instant.now();
  private int runs;

  FeatureLevelSteps(MixedCluster mixed, InstalledRelease old, InstalledRelease current) {
    Testbed testbed = old.testbed();
    this.mixed = mixed;
    this.old = old;
    this.current = current;
    cluster = testbed.cluster();
    admin = testbed.admin();
    admin.create("jobs", 30_000);
    String endpoints = String.join(",", cluster.endpoints());
    agent =
        testbed.closeAfterwards(
            Agent.builder().endpoints(endpoints).group("jobs").member("runner").start());
  }

  /** Checks that jobs and replication are refused below level 3, and that the errors say why. */
  void checkFeaturesBeforeRaise() throws InterruptedException {
    if (old.level() >= FeatureLevel.THIRD) {
      checkJobRuns();
      return;
    }
    // The error comes when the lateness is up, and names the level once the agent has connected.
    mixed.awaitMember("runner", member -> true);
    dueTime = Instant.now();
    assertThatThrownBy(() -> runJob(Duration.ofSeconds(10)))
        .isInstanceOf(JobsUnavailableException.class)
        .hasMessageContaining("level");
    assertThat(runs).isZero();
    assertThatThrownBy(() -> current.baton(CREATE_DATABASE)).hasMessageContaining("level");
  }

  void raise() throws InterruptedException {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(current.baton("status -o json")).contains("possible_level"));
    current.baton("cluster raise-level --reason upgraded");
    assertThat(admin.status().getFeatureLevel()).isEqualTo(FeatureLevel.LATEST);
  }

  void checkFeaturesAfterRaise() throws InterruptedException {
    checkJobRuns();
    current.baton(CREATE_DATABASE);
  }

  private void checkJobRuns() throws InterruptedException {
    runs = 0;
    dueTime = Instant.now();
    assertThat(runJob(TIMEOUT)).isEqualTo(RunResult.Status.SUCCEEDED);
    assertThat(runs).isOne();
  }

  private RunResult.Status runJob(Duration maxLateness) throws InterruptedException {
    Job job = Job.named("report").maxLateness(maxLateness);
    return agent.group().jobs().runOnce(job, dueTime, run -> runs++).status();
  }

  /** Kills and restarts all coordinators, and checks that the job does not run again. */
  void checkJobRecordSurvivesRestart() throws InterruptedException {
    List<JobRecord> before = admin.jobs();
    assertThat(before)
        .extracting(JobRecord::getOutcome)
        .containsExactly(JobOutcome.JOB_OUTCOME_SUCCEEDED);
    List<Integer> all = List.of(0, 1, 2);
    all.forEach(cluster::kill9);
    all.forEach(cluster::start);
    for (int index : all) {
      cluster.awaitServing(index, TIMEOUT);
    }
    assertThat(admin.jobs()).isEqualTo(before);
    assertThat(runJob(TIMEOUT.multipliedBy(3))).isEqualTo(RunResult.Status.ALREADY_RUN);
    assertThat(runs).isOne();
  }

  /** A wiped coordinator must wait below level 3. After the raise, it rejoins as a voter. */
  void raiseWithWipedCoordinator() throws InterruptedException {
    assertThat(current.baton("status -o json")).contains("possible_level");
    int leader = cluster.awaitLeader(TIMEOUT);
    int other = (leader + 1) % 3;
    int wiped = (leader + 2) % 3;
    String rejoin = "coordinator rejoin " + cluster.id(wiped);
    cluster.kill9(wiped);
    TemporaryDirectories.delete(cluster.dataDirectory(wiped));
    cluster.start(wiped);
    Await.until("a request for " + rejoin, TIMEOUT, () -> cluster.countInLog(wiped, rejoin) > 0);
    if (old.level() < FeatureLevel.THIRD) {
      assertThatThrownBy(() -> current.baton(rejoin))
          .hasMessageContaining("requires feature level 3");
    }
    current.baton("cluster raise-level --reason upgraded");
    assertThat(admin.status().getFeatureLevel()).isEqualTo(FeatureLevel.LATEST);
    current.baton(rejoin);
    cluster.awaitServing(wiped, TIMEOUT);

    cluster.kill9(other);
    long revision = admin.updatePromoteDeadline(GROUP, 21_000);
    Await.until(
        "the rejoined coordinator to complete a majority",
        TIMEOUT,
        () -> cluster.localStatus(wiped).filter(s -> s.getRevision() >= revision).isPresent());
    cluster.start(other);
    cluster.awaitServing(other, TIMEOUT);
  }

  /** The earlier release must neither run on data of the new level, nor join the cluster. */
  void checkOldCoordinatorsAreRejected() throws InterruptedException {
    int follower = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
    old.replaceCoordinator(follower);
    Await.until("the old coordinator to exit", TIMEOUT, () -> !cluster.isRunning(follower));
    assertThat(cluster.status(follower).orElseThrow()).isNotZero();
    admin.updatePromoteDeadline(GROUP, 20_000);
    current.replaceCoordinator(follower);
    cluster.awaitServing(follower, TIMEOUT);

    int added = cluster.plan();
    cluster.install(added, old.home());
    cluster.start(added);
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(cluster.id(added))
            .setApiAddress(cluster.apiAddress(added))
            .setHttpAddress(cluster.httpAddress(added))
            .setRaftAddress(cluster.raftAddress(added))
            .build();
    // Until the coordinator can report its level, it is rejected for another reason.
    Await.until(
        "a rejection that names the level", TIMEOUT, () -> rejectionOf(request).contains("level"));
    cluster.kill9(added);
  }

  private String rejectionOf(AddCoordinatorRequest request) {
    try {
      var unused = admin.client().sendWithoutRetry(stub -> stub.addCoordinator(request));
    } catch (CommandFailure rejected) {
      return String.join(" ", rejected.lines());
    }
    throw new AssertionError(request.getId() + " was added");
  }

  /** An agent that reports no position gets no lease, even as the only member. */
  void checkOldAgentIsNotPromotedWithReplication() throws InterruptedException {
    AgentProcess member = old.startMember(mixed.arguments("database", "old-replica"));
    mixed.awaitReady("old-replica");
    // A grant is made in the round that unblocks it, so none can follow after this.
    ExplainRequest request = ExplainRequest.newBuilder().setGroup("database").build();
    Await.until(
        "the group's delays to end",
        TIMEOUT,
        () -> admin.client().read(false, stub -> stub.explain(request)).getHeldBack().isEmpty());
    for (InstalledRelease cli : List.of(old, current)) {
      assertThat(cli.baton("explain database")).contains("old-replica", "NO_POSITION");
    }
    assertThat(admin.events(0))
        .noneMatch(e -> e.getGroup().equals("database") && e.getType().equals("LEASE_GRANTED"));
    assertThat(member.events()).noneMatch(event -> event.kind() == AgentEvent.Kind.ACTIVATING);
  }
}
