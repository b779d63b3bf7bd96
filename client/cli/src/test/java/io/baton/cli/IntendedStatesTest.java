package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that what an operator has set up on purpose raises no alarm, with real agents. */
@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
final class IntendedStatesTest {
  private static final String WEAKENED =
      "group: web\nttl: 30s\ngather: 0s\non-coordinator-loss: hold-if-fenced\n";

  @AutoClose private final LiveCluster cluster = new LiveCluster();

  @TempDir Path directory;

  IntendedStatesTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(strings = {"active-passive", "all-active", "n-active --slots 2"})
  void aGroupWithoutMembersIsDownOnlyAfterItHasHadOne(String mode) {
    assertThat(cluster.baton("group create batch --ttl 30s --mode " + mode).code()).isZero();
    assertThat(cluster.baton("status --check").code()).isZero();
    assertThat(cluster.baton("status").out()).contains("batch has not had a member yet");
    assertThat(cluster.baton("status --check").out())
        .startsWith("OK")
        .contains("note: batch has not had a member yet");

    Agent member = cluster.join("batch", "a", settings -> settings);
    eventually(() -> !cluster.holders().isEmpty());
    member.close();
    assertThat(cluster.baton("forget --absent batch").code()).isZero();

    assertThat(cluster.baton("status --check").code()).isEqualTo(11);
  }

  @Test
  void theNoteOfAReadyMemberIsShownOnlyWhileItApplies() {
    assertThat(cluster.baton("group create db --ttl 30s").code()).isZero();
    GroupHandle member = cluster.join("db", "a", settings -> settings).group();

    member.setReadiness(Readiness.READY, "cannot follow b");
    eventually(() -> cluster.baton("members db").out().contains("cannot follow b"));

    member.setReadiness(Readiness.READY, "");
    eventually(() -> !cluster.baton("members db").out().contains("cannot follow b"));
  }

  @Test
  void aGuaranteeThatIsWeakenedOnPurposeHidesNoLaterWarning() throws IOException {
    apply(WEAKENED);
    cluster.join("web", "a", settings -> settings);
    cluster.join("web", "b", settings -> settings);

    assertThat(cluster.baton("status").out()).contains("hold-if-fenced");
    assertThat(cluster.baton("status --check").code()).isZero();

    apply(WEAKENED + "max-lag: 5\n");
    assertThat(cluster.baton("status --check").out())
        .startsWith("WARNING")
        .containsPattern("(?m)^  web: max-lag has no effect")
        .containsPattern("note: .*hold-if-fenced")
        .doesNotContainPattern("(?m)^  web: .*fence");
  }

  @Test
  void aScriptCanWaitForTheFirstMemberOfAGroupThatItNames() {
    assertThat(cluster.baton("group create batch --ttl 30s").code()).isZero();
    assertThat(cluster.baton("status --check batch").code()).isEqualTo(11);

    cluster.join("batch", "a", settings -> settings);

    eventually(() -> cluster.baton("status --check batch").code() == 10);
  }

  /** The tests with real processes cover the guides whose members are not embedded agents. */
  @ParameterizedTest
  @CsvSource({"cron, 0", "java, 2", "jobs, 2", "locks, 2", "spring, 2"})
  void theGroupOfAGuideIsOk(String guide, int members) throws IOException {
    Matcher line =
        Pattern.compile("(?m)^baton (group create (\\w+).*)").matcher(read("guides/" + guide));
    assertThat(line.find()).isTrue();
    assertThat(cluster.baton(line.group(1)).code()).isZero();

    awaitOk(line.group(2), members);
  }

  @Test
  void theGroupFileOfTheGuideIsOk() throws IOException {
    try (ServerSocket database = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
      String file = read("operations/groups").split("```(yaml)?", -1)[1];
      assertThat(file).contains("db.example:5432");
      apply(file.replace("db.example:5432", "127.0.0.1:" + database.getLocalPort()));

      awaitOk("payments", 2);
    }
  }

  private void awaitOk(String group, int members) {
    for (int i = 0; i < members; i++) {
      cluster.join(group, "m" + i, settings -> settings);
    }
    eventually(() -> cluster.baton("status --check").code() == 0);
  }

  private static String read(String page) throws IOException {
    return Files.readString(Path.of("../../docs", page + ".md"));
  }

  private void apply(String yaml) throws IOException {
    CommandRun run =
        cluster.baton("apply -f " + Files.writeString(directory.resolve("group.yaml"), yaml));
    assertThat(run.code()).as(run.err()).isZero();
  }
}
