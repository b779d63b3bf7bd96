package io.baton.coordinator.recorded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupFile;
import io.baton.coordinator.backup.BackupFormatter;
import io.baton.coordinator.backup.BackupRestorer;
import io.baton.coordinator.backup.RestoreOptions;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.storage.RocksStore;
import io.baton.proto.v1.Event;
import io.baton.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads and restores the backups that {@code baton snapshot save} of each release wrote. {@link
 * RecordedClusterTest} also starts a coordinator on them.
 */
final class RecordedBackupTest {
  private static final String BACKUPS = "io.baton.coordinator.recorded.Recording#backups";

  private static Backup read(Recording recording) throws IOException {
    return BackupFile.read(recording.read("prod.backup"));
  }

  @ParameterizedTest
  @MethodSource(BACKUPS)
  void theBackupIsReadCompletely(Recording recording) throws IOException {
    Backup backup = read(recording);
    Report report = recording.report();

    assertThat(backup.clusterName()).isEqualTo("prod");
    assertThat(backup.state().cluster().featureLevel()).isEqualTo(recording.release().level());
    assertThat(backup.state().revision()).isEqualTo(report.status().getRevision());
    assertThat(backup.state().sessions()).hasSize(report.status().getSessions());
    assertThat(backup.state().locks().claims()).hasSameSizeAs(report.locks());
    assertThat(new String(recording.read("verify.txt"), UTF_8))
        .as("the release's own description")
        .contains(backup.checksum(), " " + backup.history().size() + " events");
    assertThat(report.events())
        .extracting(Event::getRevision, Event::getAtMillis, Event::getType, Event::getGroup)
        .containsSubsequence(
            backup.history().stream()
                .map(e -> tuple(e.revision(), e.atMillis(), e.type().name(), e.group()))
                .toList());
  }

  /** A running leader would discard the history as it ages, so this test reads the directory. */
  @ParameterizedTest
  @MethodSource(BACKUPS)
  void aRestoredDirectoryKeepsTheHistoryButNoSessionAndNoHeldLock(
      Recording recording, @TempDir Path data) throws IOException {
    Backup backup = read(recording);

    BackupRestorer.restore(backup, data, "n1", RestoreOptions.DEFAULT);

    try (DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store =
            new RocksStore(data.resolve("store"), disk, IllegalStateException::new)) {
      ClusterState state = store.reload();
      assertThat(store.retainedFrom("", 0, 1_000)).isEqualTo(backup.history());
      assertThat(state.sessions()).isEmpty();
      assertThat(state.locks().claims())
          .extracting(LockClaimState::name, LockClaimState::phase)
          .containsExactly(tuple("daily", LockClaimState.Phase.RESTING));
    }
  }

  @ParameterizedTest
  @MethodSource(BACKUPS)
  void aDirectoryWithMinimumHoldTimesDiffersFromOneThatAReleaseRestored(
      Recording recording, @TempDir Path data) throws IOException {
    Backup recorded = read(recording);
    LockClaimState resting =
        new LockClaimState(
            "orders", "weekly", 1, 0, 0, 1, 60_000, 90_000, LockClaimState.Phase.RESTING, "", null);
    ClusterState state =
        ClusterState.restore(
            Stream.concat(recorded.state().entities(), Stream.of(resting))
                .sorted(Comparator.comparing(Entity::key)));

    BackupRestorer.restore(
        new Backup("prod", 0, state, List.of(), "checksum"), data, "n1", RestoreOptions.DEFAULT);

    try (DataDirectory directory = DataDirectory.open(data, "prod", "n1");
        DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store =
            new RocksStore(data.resolve("store"), disk, IllegalStateException::new)) {
      assertThat(store.reload().locks().claims()).contains(resting);
      assertThat(directory.restoredFrom()).isNotEqualTo("checksum");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"V0_2_0", "V0_3_0"})
  void aSecondRestoreOfARecentBackupGrantsHigherLockEpochs(Release release, @TempDir Path data)
      throws IOException {
    long now = System.currentTimeMillis();
    Backup backup = withLastLockAt(release, now - 60_000);

    long first = restore(backup, data.resolve("1")).locks().nextEpoch(now + 60_000);
    long second = restore(backup, data.resolve("2")).locks().nextEpoch(now + 120_000);

    assertThat(first).isGreaterThan(backup.state().locks().nextEpoch(now));
    assertThat(second).isGreaterThan(first);
  }

  @ParameterizedTest
  @EnumSource(names = {"V0_2_0", "V0_3_0"})
  void lockEpochsThatAreAheadOfTheClockAreSkippedAndReported(Release release, @TempDir Path data)
      throws IOException {
    long now = System.currentTimeMillis();
    Backup backup = withLastLockAt(release, now + 3_600_000);

    assertThat(restore(backup, data).locks().nextEpoch(now))
        .isGreaterThan(backup.state().locks().nextEpoch(now + 7_200_000));
    assertThat(BackupFormatter.describeRestoreEffects(backup, RestoreOptions.DEFAULT, now / 1_000))
        .anyMatch(line -> line.contains("is behind the backup's lock epochs"));
  }

  private static Backup withLastLockAt(Release release, long atMillis) throws IOException {
    LockEpoch epoch = new LockEpoch(LockEpoch.NONE.next(atMillis));
    ClusterState state =
        ClusterState.restore(
            read(Recording.backupOf(release))
                .state()
                .entities()
                .map(each -> each instanceof LockEpoch ? epoch : each));
    return new Backup("prod", atMillis, state, List.of(), "checksum");
  }

  private static ClusterState restore(Backup backup, Path data) throws IOException {
    BackupRestorer.restore(backup, data, "n1", RestoreOptions.DEFAULT);
    try (DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
        RocksStore store =
            new RocksStore(data.resolve("store"), disk, IllegalStateException::new)) {
      return store.reload();
    }
  }
}
