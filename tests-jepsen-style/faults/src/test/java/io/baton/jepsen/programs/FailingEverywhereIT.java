package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what Baton does and reports if the service fails on every member. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@WithTestbed
final class FailingEverywhereIT {
  private static final String GROUP_FILE =
      """
      group: web
      ttl: 30s
      promote-deadline: 8s
      cool-down: 0s
      checks:
        data: {disk: "%s", min-free: 1MB, interval: 200ms}
      """;

  @Test
  void withAMistypedCheckTheServiceEndsUpRunningAndTheStatusNamesTheCheck(Testbed testbed)
      throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create web --ttl 30s --timeout 2m");
    TestGroup web = new TestGroup(testbed.operator(), "web");
    List<String> command = List.of("sleep", "600");
    testbed.member("web", "a").start(command);
    web.awaitActive("a");
    testbed.member("web", "b").start(command);
    web.awaitActiveAmong(List.of("a", "b"));

    Path file = testbed.directory().resolve("web.yaml");
    Files.writeString(file, GROUP_FILE.formatted(testbed.directory().resolve("mistyped")));
    testbed.shell().run("baton apply -f " + file + " --timeout 2m");

    await().atMost(Duration.ofMinutes(2)).until(() -> staysBesideACandidate(web));
    assertThat(testbed.shell().run("baton status --check --timeout 1m || :"))
        .startsWith("WARNING")
        .contains("mistyped");
  }

  @Test
  void aTaskThatKeepsFailingAfterItsSettleTimeIsACrashLoop(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create web --ttl 30s --timeout 2m");
    for (String member : List.of("a", "b")) {
      Agent agent =
          testbed.closeAfterwards(
              Agent.builder()
                  .endpoints(testbed.cluster().apiAddress(0))
                  .group("web")
                  .member(member)
                  .readiness(io.baton.agent.Readiness.READY)
                  .settleTime(Duration.ZERO)
                  .start());
      new Thread(new FutureTask<>(() -> failAtEveryStart(agent)), member).start();
    }

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(testbed.shell().run("baton status --check --timeout 1m || :"))
                .containsPattern("of web keeps failing.*IllegalStateException at "));
  }

  private static Void failAtEveryStart(Agent agent) throws InterruptedException {
    agent
        .group()
        .runWhileActive(lease -> {
          await()
              .until(() -> agent.group().activeMember().filter(ActiveMember::started).isPresent());
          throw new IllegalStateException("the queue is corrupt");
        });
    return null;
  }

  /**
   * Returns whether a holder that waits for its check keeps its lease, although the other member is
   * ready.
   */
  private static boolean staysBesideACandidate(TestGroup web) {
    var before = web.group();
    List<Member> members = List.of(web.member("a").orElseThrow(), web.member("b").orElseThrow());
    return before.getLeasesList().stream()
            .anyMatch(lease -> lease.getStarted() && lease.getRevokedAtRevision() == 0)
        && members.stream().anyMatch(m -> m.getEpoch() != 0 && m.getConditionsCount() > 0)
        && members.stream()
            .anyMatch(m -> m.getFailures() > 0 && m.getReadiness() == Readiness.READINESS_READY)
        && web.group().getLeasesList().stream()
            .anyMatch(lease ->
                lease.getEpoch() == before.getLeases(0).getEpoch()
                    && lease.getRevokedAtRevision() == 0);
  }
}
