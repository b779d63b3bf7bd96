package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.source;
import static io.baton.jepsen.clients.Languages.tool;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each client's own tests as the command of {@code baton run --api}. */
@Tag(Area.PROGRAMS)
@Requires({Need.PYTHON_SERVICES, Need.NODE})
@WithTestbed
final class LocalClientsIT {
  /** With this line, a test asks for an operator to release its lock. */
  private static final Pattern REVOKE = Pattern.compile("revoke (\\S+)\n");

  @BeforeAll
  static void startCluster(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
  }

  @Test
  @Tag(Tier.GATE)
  void python(Testbed testbed) throws InterruptedException {
    run(testbed, "py", tool("python"), source("python/tests/test_baton.py").toString());
  }

  @Test
  @Tag(Tier.GATE)
  void node(Testbed testbed) throws InterruptedException {
    run(testbed, "js", tool("node"), source("node/tests/baton.test.mjs").toString());
  }

  @Test
  @Tag(Tier.SOAK)
  @Requires(Need.GO)
  void go(Testbed testbed) throws InterruptedException {
    String tests = testbed.directory().resolve("go-tests").toString();
    Languages.go("test", "-c", "-vet=off", "-o", tests);
    run(testbed, "go", tests, "-test.v");
  }

  @ParameterizedTest
  @Tag(Tier.GATE)
  @ValueSource(
      strings = {"python/baton.py", "python/baton_celery.py", "node/baton.mjs", "go/baton.go"})
  void theDistributionHasTheClient(String file) {
    Path shipped = ClusterPlan.of(1).home().resolve("clients").resolve(file);

    assertThat(shipped).hasSameTextualContentAs(source(file));
  }

  private static void run(Testbed testbed, String group, String... command)
      throws InterruptedException {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(10_000).build());
    Member member =
        testbed
            .member(group, group)
            .options("--api", "--restarts=0")
            .variable("PYTHONPATH", Languages.pythonPath());
    // The shell records the exit code, and lets the supervisor exit after a failure too.
    List<String> line = new ArrayList<>(List.of("sh", "-c", "\"$@\"; echo exit code $?", "sh"));
    line.addAll(List.of(command));
    SupervisorProcess supervisor = member.start(line);
    Set<String> revoked = new HashSet<>();
    Await.until(
        "the end of the tests in " + member.log(),
        Duration.ofMinutes(5),
        () -> {
          REVOKE
              .matcher(member.machine().readLog(group + "." + group))
              .results()
              .map(request -> request.group(1))
              .filter(revoked::add)
              .forEach(lock -> testbed.operator().groups().releaseLock(group, lock));
          return !supervisor.isAlive();
        });

    assertThat(member.log()).content().contains("exit code 0\n");
    assertThat(job(testbed, group, "succeeds").getOutcome())
        .isEqualTo(JobOutcome.JOB_OUTCOME_SUCCEEDED);
    assertThat(job(testbed, group, "fails").getOutcome()).isEqualTo(JobOutcome.JOB_OUTCOME_FAILED);
    assertThat(job(testbed, group, "fails").getDetail())
        .matches(
            "(KeyError at test_baton.py:|RangeError at baton.test.mjs:|the program reported).*")
        .doesNotContain("out of paper");
    assertThat(member.log())
        .content()
        .containsPattern("the work has failed: .*(out of paper|panic)");
    assertThat(job(testbed, group, "revoked").getOutcome())
        .isNotEqualTo(JobOutcome.JOB_OUTCOME_SUCCEEDED);
  }

  private static JobRecord job(Testbed testbed, String group, String name) {
    return testbed.operator().jobs().get(group, group + "-" + name);
  }
}
