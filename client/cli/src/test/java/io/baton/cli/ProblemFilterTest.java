package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.job.Job;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.cli.text.StatusVerdict;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.Mode;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A check that leaves out the healthy groups must say what a check of all groups says. */
@Tag(Tier.SLOW)
final class ProblemFilterTest {
  private static final String SERVER_VERSION = "test";
  private static final int HEALTHY = 400;

  @AutoClose private final LiveCluster cluster = new LiveCluster();

  @AutoClose
  private final ClusterClient client =
      new ClusterClient(
          List.of(HostPort.parse(cluster.endpoint())),
          Credentials.ofThisProcess(),
          Duration.ofMinutes(1),
          notice -> {});

  private final PagedLister lister = new PagedLister(client, false);

  ProblemFilterTest() throws IOException {}

  @Test
  void everyProblemIsFoundAcrossStepsAndPages() throws Exception {
    List<String> healthy = createGroups("m-", HEALTHY);
    createGroups("a-unused-", 600);
    createGroups("z-unused-", 600);
    createGroups("n-alone-", 1);
    Agent first = joinAll(healthy, "a");
    joinAll(healthy, "b");
    joinAll(List.of("n-alone-0"), "a");
    eventually(
        () -> lister.statusWithProblems(SERVER_VERSION).getFiltered().getOmitted() == HEALTHY);
    var _ =
        first
            .group("m-7")
            .jobs()
            .runOnce(
                Job.named("report"),
                Instant.now(),
                run -> {
                  throw new IOException("no printer");
                });
    eventually(() -> !problemJobs().isEmpty());

    GetStatusResponse filtered = lister.statusWithProblems(SERVER_VERSION);

    assertThat(filtered.getFiltered().getOmitted()).isEqualTo(HEALTHY - 1);
    assertThat(check(filtered))
        .isEqualTo(check(lister.status()))
        .contains("groups: 1601", "n-alone-0 has no standby", "report", "z-unused-599");
  }

  @Test
  void aGroupWithMoreMembersThanAPageComesWithAllOfThem() {
    cluster.createGroup("fleet", Mode.MODE_ACTIVE_PASSIVE);
    cluster.stopTime();
    IntStream.rangeClosed(0, 1_000).forEach(i -> cluster.joinWithoutAgent("fleet", "m" + i));

    assertThat(lister.statusWithProblems(SERVER_VERSION).getMembersCount()).isEqualTo(1_001);
  }

  @Test
  void aCoordinatorOfAnotherVersionLeavesNothingOut() {
    List<String> healthy = createGroups("web-", 1);
    joinAll(healthy, "a");
    joinAll(healthy, "b");
    eventually(() -> lister.statusWithProblems(SERVER_VERSION).getGroupsCount() == 0);

    assertThat(lister.statusWithProblems("later").getGroupsList())
        .extracting(Group::getName)
        .isEqualTo(healthy);
  }

  private List<String> createGroups(String prefix, int count) {
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(30_000).setGatherMillis(0).build();
    List<String> names = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    cluster.operator().apply(names.stream().collect(Collectors.toMap(name -> name, name -> spec)));
    return names;
  }

  private Agent joinAll(List<String> groups, String id) {
    Agent agent = cluster.start(groups.get(0), id, settings -> settings.host(id));
    for (String group : groups.subList(1, groups.size())) {
      agent.join(group, settings -> settings.member(id).readiness(Readiness.READY));
    }
    return agent;
  }

  private List<JobRecord> problemJobs() {
    ListJobsRequest request = ListJobsRequest.newBuilder().setOnlyProblems(true).build();
    return cluster.operator().jobs().list(request).getJobsList();
  }

  private String check(GetStatusResponse status) {
    return StatusVerdict.ofCluster(StatusDiagnosis.of(status, problemJobs(), Set.of())).text();
  }
}
