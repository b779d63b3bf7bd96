package io.baton.coordinator.backup;

import static java.nio.file.Files.getPosixFilePermissions;
import static java.nio.file.attribute.PosixFilePermissions.fromString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.codec.CorruptDataException;
import io.baton.coordinator.config.BackupConfig;
import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupsTest {
  private final FakeApi api = new FakeApi().bootstrapped();
  private final OnlineBackupSource backups = new OnlineBackupSource("prod", api, Runnable::run);

  private void create(String group) {
    api.apply(CommandRequest.of(new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT)));
  }

  private byte[] writeBackup() throws IOException {
    api.apply(
        CommandRequest.of(
            new AccessCommand.GrantAccess(
                new Account("web", Account.Role.AGENT, List.of("w*"), "m*", "00"))));
    create("web");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    backups.freezeNow().writeTo(out);
    return out.toByteArray();
  }

  @Test
  void aBackupContainsTheStateAndItsHistory() throws IOException {
    Backup backup = BackupFile.read(writeBackup());

    assertThat(backup.state().entities()).containsExactlyElementsOf(api.state.entities().toList());
    assertThat(backup.history())
        .extracting(HistoryEvent::type)
        .containsExactly(
            HistoryEvent.Type.CLUSTER_FOUNDED,
            HistoryEvent.Type.ACCESS_GRANTED,
            HistoryEvent.Type.GROUP_CREATED);
  }

  @Test
  void detectsEveryCorruptByteAndEveryTruncation() throws IOException {
    byte[] intact = writeBackup();
    for (int i = 0; i < intact.length; i++) {
      byte[] corrupted = intact.clone();
      corrupted[i] ^= 1;
      byte[] truncated = Arrays.copyOf(intact, i);
      assertThatThrownBy(() -> BackupFile.read(corrupted)).isInstanceOf(CorruptDataException.class);
      assertThatThrownBy(() -> BackupFile.read(truncated)).isInstanceOf(CorruptDataException.class);
    }
  }

  @Test
  void theSchedulerKeepsItsNewestBackupsAndIgnoresOtherFiles(@TempDir Path directory)
      throws IOException {
    Files.createFile(directory.resolve("n1-b-19700101T000000Z.backup"));
    try (BackupScheduler scheduler =
        new BackupScheduler(
            new BackupConfig(directory, Duration.ofHours(1), 2), "n1-", backups, () -> true)) {
      for (int halfHour = 0; halfHour <= 6; halfHour++) {
        create("g" + halfHour);
        scheduler.saveIfDue(Instant.ofEpochSecond(halfHour * 1_800L));
      }
      // The state has not changed, so the newest backup is still current at this later time.
      assertThat(scheduler.saveIfDue(Instant.ofEpochSecond(86_400)))
          .contains(Instant.ofEpochSecond(86_400));
    }

    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(
            "n1-b-19700101T000000Z.backup",
            "n1-c-19700101T020000Z.backup",
            "n1-c-19700101T030000Z.backup");
  }

  @Test
  void theDirectoryOfTheBackupsIsPrivate(@TempDir Path parent) throws IOException {
    BackupConfig config = new BackupConfig(parent.resolve("backups"), Duration.ofHours(1), 2);
    try (BackupScheduler scheduler = new BackupScheduler(config, "n1-", backups, () -> true)) {
      scheduler.saveIfDue(Instant.EPOCH);
      assertThat(getPosixFilePermissions(config.directory())).isEqualTo(fromString("rwx------"));
      Files.setPosixFilePermissions(config.directory(), fromString("rwxr-x---"));

      scheduler.saveIfDue(Instant.EPOCH);
      assertThat(getPosixFilePermissions(config.directory())).isEqualTo(fromString("rwx------"));
    }
  }

  @Test
  void aBackupDoesNotTakeTheLastSpaceOfTheDataDirectory(@TempDir Path directory) {
    BackupConfig config = new BackupConfig(directory, Duration.ofHours(1), 2);
    try (BackupScheduler scheduler = new BackupScheduler(config, "n1-", backups, () -> false)) {
      assertThatThrownBy(() -> scheduler.saveIfDue(Instant.EPOCH))
          .hasMessageContaining("nearly full");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFailureOutlastsARestartUntilABackupSucceeds(@TempDir Path data) throws IOException {
    BackupConfig config = new BackupConfig(data.resolve("backups"), Duration.ofSeconds(1), 2);
    new BackupOutcomes(config, data).failed("No space left on device", false);

    BackupOutcomes restarted = new BackupOutcomes(config, data);
    assertThat(restarted.failure().orElseThrow().cause()).isEqualTo("No space left on device");
    assertThat(new BackupOutcomes(new BackupConfig(data, config.interval(), 2), data).failure())
        .isEmpty();

    restarted.succeeded(Instant.now());
    assertThat(new BackupOutcomes(config, data).failure()).isEmpty();
  }
}
