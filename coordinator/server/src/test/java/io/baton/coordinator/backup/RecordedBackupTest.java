package io.baton.coordinator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.storage.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A backup written by {@code baton snapshot save} of a release must keep restoring. Each cluster
 * had a paused group, a drained host, and a member that held a lease and a lock.
 */
final class RecordedBackupTest {
  private static Backup read(int level) throws IOException {
    Path file = Path.of("src/test/resources/recorded", FeatureLevel.version(level) + ".backup");
    return BackupFile.read(Files.readAllBytes(file));
  }

  @ParameterizedTest(name = "level {0}")
  @CsvSource({
    "2, 1798291818326, 28",
    "3, 1798524960767, 33",
    "4, 1798727641653, 44",
    "5, 1798944078822, 33"
  })
  void theBackupIsReadCompletely(int level, long revision, int events) throws IOException {
    Backup backup = read(level);

    assertThat(backup.clusterName()).isEqualTo("prod");
    assertThat(backup.state().revision()).isEqualTo(revision);
    assertThat(backup.state().sessions()).hasSize(1);
    assertThat(backup.state().locks().claims()).hasSize(1);
    assertThat(backup.history())
        .hasSize(events)
        .extracting(HistoryEvent::type)
        .endsWith(HistoryEvent.Type.GROUP_PAUSED, HistoryEvent.Type.HOST_DRAINED);
    assertSettingsAreKept(level, backup.state());
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(
      ints = {FeatureLevel.SECOND, FeatureLevel.THIRD, FeatureLevel.FOURTH, FeatureLevel.FIFTH})
  void aRestoredClusterKeepsItsSettingsAndHistoryAndContinuesAtAHigherRevision(
      int level, @TempDir Path data) throws IOException {
    Backup backup = read(level);

    BackupRestorer.restore(backup, data, "n1", RestoreOptions.DEFAULT);

    try (DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store = new RocksStore(data.resolve("store"), disk, BackupRestorer.THROWING)) {
      ClusterState state = store.reload();
      CommandRequest restore = CommandRequest.of(TestCommands.restore("restored", 0, List.of()));
      Round first =
          TestCommands.round(new RoundId(new UUID(0, 1), 1), 1_000, List.of(), List.of(restore));

      assertThat(StateMachine.apply(state, first).outcomes())
          .singleElement()
          .isInstanceOf(Outcome.Applied.class);
      assertThat(state.revision()).isGreaterThan(backup.state().revision());
      assertThat(state.sessions()).isEmpty();
      assertThat(state.locks().claims()).isEmpty();
      assertThat(store.retainedFrom("web", 0, 10))
          .extracting(HistoryEvent::type)
          .containsSubsequence(HistoryEvent.Type.GROUP_CREATED, HistoryEvent.Type.GROUP_PAUSED);
      assertSettingsAreKept(level, state);
    }
  }

  private static void assertSettingsAreKept(int level, ClusterState state) {
    assertThat(state.cluster().featureLevel()).isEqualTo(level);
    assertThat(state.groups()).containsKeys("g", "shards", "web");
    assertThat(state.hostDrains()).containsOnlyKeys("h1");
    assertThat(spec(state, "g").ttlMillis()).isEqualTo(10_000);

    GroupSpec shards = spec(state, "shards");
    assertThat(shards.mode()).isEqualTo(GroupMode.SHARDED);
    assertThat(shards.slots()).isEqualTo(4);
    assertThat(shards.setting(GroupSetting.RETURN_GRACE)).isEqualTo(20_000);
    assertThat(shards.setting(GroupSetting.HISTORY)).isEqualTo(Duration.ofDays(90).toMillis());

    GroupSpec web = spec(state, "web");
    assertThat(web.preference().zones()).containsExactly("north", "south");
    assertThat(web.checks()).hasSize(1);
    assertThat(Objects.requireNonNull(state.group("web")).info().operating().pause()).isNotNull();

    if (level >= FeatureLevel.THIRD) {
      assertThat(web.demoteMillis()).isEqualTo(Duration.ofHours(2).toMillis());
      assertThat(web.setting(GroupSetting.ON_DEMOTE_DEADLINE)).as("abort").isEqualTo(2);
      assertThat(web.setting(GroupSetting.CROSS_ZONE_FAILOVER)).as("manual").isEqualTo(2);
      assertThat(spec(state, "db").setting(GroupSetting.REPLICATION))
          .as("synchronous")
          .isEqualTo(3);
      assertThat(state.entities().filter(JobState.class::isInstance)).hasSize(1);
    }
    if (level >= FeatureLevel.FOURTH) {
      GroupSpec db = spec(state, "db");
      assertThat(db.setting(GroupSetting.MIN_IN_SYNC)).isEqualTo(2);
      assertThat(db.setting(GroupSetting.MAX_IN_SYNC)).isEqualTo(3);
      assertThat(db.setting(GroupSetting.RETAIN_ABSENT)).isEqualTo(3_600_000);
      assertThat(shards.setting(GroupSetting.LOCK_DELAY_SCOPE)).as("all").isEqualTo(2);
    }
    if (level >= FeatureLevel.FIFTH) {
      GroupSpec db = spec(state, "db");
      assertThat(db.setting(GroupSetting.DEADLINES)).as("progress").isEqualTo(2);
      assertThat(db.setting(GroupSetting.STALL_TIMEOUT)).isEqualTo(45_000);
    }
  }

  private static GroupSpec spec(ClusterState state, String group) {
    return Objects.requireNonNull(state.group(group)).info().spec();
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(
      ints = {FeatureLevel.SECOND, FeatureLevel.THIRD, FeatureLevel.FOURTH, FeatureLevel.FIFTH})
  void aDirectoryWithMinimumHoldTimesDiffersFromOneThatAReleaseRestored(
      int level, @TempDir Path data) throws IOException {
    Backup recorded = read(level);
    LockClaimState resting =
        new LockClaimState(
            "g", "daily", 1, 0, 0, 1, 60_000, 90_000, LockClaimState.Phase.RESTING, "");
    ClusterState state =
        ClusterState.restore(Stream.concat(recorded.state().entities(), Stream.of(resting)));

    BackupRestorer.restore(
        new Backup("prod", 0, state, List.of(), "checksum"), data, "n1", RestoreOptions.DEFAULT);

    try (DataDirectory directory = DataDirectory.open(data, "prod", "n1");
        DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store = new RocksStore(data.resolve("store"), disk, BackupRestorer.THROWING)) {
      assertThat(store.reload().locks().claims()).containsExactly(resting);
      assertThat(directory.restoredFrom()).isNotEqualTo("checksum");
    }
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {FeatureLevel.SECOND, FeatureLevel.THIRD})
  void aSecondRestoreOfARecentBackupGrantsHigherLockEpochs(int level, @TempDir Path data)
      throws IOException {
    long now = System.currentTimeMillis();
    Backup backup = withLastLockAt(level, now - 60_000);

    long first = restore(backup, data.resolve("1")).locks().nextEpoch(now + 60_000);
    long second = restore(backup, data.resolve("2")).locks().nextEpoch(now + 120_000);

    assertThat(first).isGreaterThan(backup.state().locks().nextEpoch(now));
    assertThat(second).isGreaterThan(first);
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {FeatureLevel.SECOND, FeatureLevel.THIRD})
  void lockEpochsThatAreAheadOfTheClockAreSkippedAndReported(int level, @TempDir Path data)
      throws IOException {
    long now = System.currentTimeMillis();
    Backup backup = withLastLockAt(level, now + 3_600_000);

    assertThat(restore(backup, data).locks().nextEpoch(now))
        .isGreaterThan(backup.state().locks().nextEpoch(now + 7_200_000));
    assertThat(BackupFormatter.describeRestoreEffects(backup, RestoreOptions.DEFAULT, now / 1_000))
        .anyMatch(line -> line.contains("is behind the backup's lock epochs"));
  }

  private static Backup withLastLockAt(int level, long atMillis) throws IOException {
    LockEpoch epoch = new LockEpoch(LockEpoch.NONE.next(atMillis));
    ClusterState state =
        ClusterState.restore(
            read(level).state().entities().map(each -> each instanceof LockEpoch ? epoch : each));
    return new Backup("prod", atMillis, state, List.of(), "checksum");
  }

  private static ClusterState restore(Backup backup, Path data) throws IOException {
    BackupRestorer.restore(backup, data, "n1", RestoreOptions.DEFAULT);
    try (DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store = new RocksStore(data.resolve("store"), disk, BackupRestorer.THROWING)) {
      return store.reload();
    }
  }
}
