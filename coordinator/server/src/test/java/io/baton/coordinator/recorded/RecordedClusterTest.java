package io.baton.coordinator.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupFile;
import io.baton.coordinator.backup.BackupRestorer;
import io.baton.coordinator.backup.DataDirectoryReader;
import io.baton.coordinator.backup.RestoreOptions;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.testing.Release;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts today's coordinators on the data of every release. They must serve at the current level
 * without an operator, and report the contents that the release reported.
 */
final class RecordedClusterTest {
  private static final String NAMES = "io.baton.coordinator.recorded.Recording#directoryNames";

  /**
   * The fields that describe the running processes or the level, are text for people, or depend on
   * the wall clock. The tests may run years after the recording, or with a clock that is behind it.
   */
  private static final Predicate<String> VARIABLE =
      anyOf(
          "\\w+\\.revision",
          "GetStatus\\.(term|leaderId|answeredBy|appliedIndex|stateHash|atMillis|knownAtMillis)",
          "GetStatus\\.(featureLevel|latestLevel|conditions|problemOnsets)",
          "GetStatus\\.coordinators\\.(raftRole|matchIndex|lastContactMillis|lagging)",
          "ListJobs\\.jobs\\.(asOfMillis|problems|missedDueMillis|scheduledMillis)",
          "ListEvents\\.lastingRevision",
          ".*\\.(renewedMillisAgo|text|warnings)");

  /**
   * Also the fields that a restore resets. It ends all sessions, trusts no copy of replicated data,
   * and puts its own pause on a group whose holder may work without coordinators.
   */
  private static final Predicate<String> NOT_RESTORED =
      VARIABLE.or(
          anyOf(
              "ListMembers|ListLeases|ListLocks|ListEvents",
              "GetStatus\\.(coordinators|sessions|members|groups)",
              "ListGroups\\.groups\\.(leases|membersPresent|membersReady|candidates|absentDrained)",
              "ListGroups\\.groups\\.(heldBack|vacancies|unused|paused\\.(revision|actor))",
              ".*\\.replicas\\.(present|following|inSync|lag|appliedLag|expired)"));

  @TempDir private Path temporary;

  /** The leader's directory is the one to lose, because the others may lack its last entries. */
  @ParameterizedTest
  @MethodSource(NAMES)
  void twoOfThreeDirectoriesOpenWholeAtTheCurrentLevel(String name) {
    inParallel(ofEachRelease(name), recording -> open(recording, false));
  }

  @ParameterizedTest
  @MethodSource(NAMES)
  @Tag(Tier.SLOW)
  void allThreeDirectoriesOpenWholeAtTheCurrentLevel(String name) {
    inParallel(ofEachRelease(name), recording -> open(recording, true));
  }

  @Test
  void everyBackupRestoresWholeAtTheCurrentLevel() {
    inParallel(
        Recording.backups(),
        recording -> restore(recording, BackupFile.read(recording.read("prod.backup"))));
  }

  @Test
  @Tag(Tier.SLOW)
  void theLastDiskOfEveryReleaseIsRecoveredWholeAtTheCurrentLevel() {
    inParallel(ofEachRelease("killed-with-snapshot"), this::recover);
  }

  private void open(Recording recording, boolean withFormerLeader) throws Exception {
    Report report = recording.report();
    GetStatusResponse recorded = report.status();
    try (InProcessCluster cluster =
        new InProcessCluster(recording.unpack(temporary), recorded.getCoordinatorsList())) {
      for (String id : Recording.COORDINATORS) {
        if (withFormerLeader || !id.equals(recorded.getLeaderId())) {
          cluster.start(id);
        }
      }

      assertServesAtTheLastReleasedLevel(cluster, recorded);
      assertThat(report.differences(cluster, VARIABLE.negate())).isEmpty();
    }
  }

  private void recover(Recording recording) throws Exception {
    GetStatusResponse recorded = recording.report().status();
    List<String> damage = new ArrayList<>();
    try (InProcessCluster lost =
        new InProcessCluster(recording.unpack(temporary), recorded.getCoordinatorsList())) {
      RaftConfig disk = lost.raftConfig(recorded.getLeaderId());
      restore(recording, BackupFile.read(new DataDirectoryReader(disk, damage::add).salvage()));
    }
    assertThat(damage).isEmpty();
  }

  private void restore(Recording recording, Backup backup) throws Exception {
    Report report = recording.report();
    Coordinator only = report.status().getCoordinators(0);
    Path directory = Files.createTempDirectory(temporary, "restored");
    BackupRestorer.restore(
        backup, directory.resolve(only.getId()), only.getId(), RestoreOptions.DEFAULT);
    try (InProcessCluster cluster = new InProcessCluster(directory, List.of(only))) {
      cluster.start(only.getId());

      assertServesAtTheLastReleasedLevel(cluster, report.status());
      assertThat(report.differences(cluster, NOT_RESTORED.negate())).isEmpty();
    }
  }

  /** Checks the first response, because a cluster must not serve at all below that level. */
  private static void assertServesAtTheLastReleasedLevel(
      InProcessCluster cluster, GetStatusResponse recorded) {
    GetStatusResponse status =
        cluster.askLeader(
            AdminServiceGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());
    assertThat(status.getFeatureLevel())
        .as("the level")
        .isEqualTo(LevelPolicy.CURRENT.oldestServed());
    assertThat(status.getRevision()).isGreaterThanOrEqualTo(recorded.getRevision());
  }

  private static Stream<Recording> ofEachRelease(String name) {
    return Stream.of(Release.values()).map(release -> new Recording(release, name));
  }

  private static Predicate<String> anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns)).asMatchPredicate();
  }

  private interface Check {
    void run(Recording recording) throws Exception;
  }

  /**
   * Overlaps the elections and shutdowns, and reports all failures. The recordings must be of
   * different releases, because Ratis identifies a group's servers within a JVM by their ids.
   */
  private static void inParallel(Stream<Recording> recordings, Check check) {
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Executable> results = new ArrayList<>();
    for (Recording recording : recordings.toList()) {
      Future<Recording> result =
          threads.submit(() -> {
            check.run(recording);
            return recording;
          });
      results.add(() -> assertAll(recording.toString(), result::get));
    }
    threads.shutdown();
    assertAll(results);
  }
}
