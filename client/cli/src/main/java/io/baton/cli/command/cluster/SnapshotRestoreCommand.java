package io.baton.cli.command.cluster;

import io.baton.cli.command.FileArgument;
import io.baton.cli.command.Subcommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Restores a stopped coordinator's data directory from a backup. */
@Command(
    name = "restore",
    description = {
      "Restore this coordinator's data directory from a backup.",
      "Restore every coordinator from the same file before you start them."
    })
public final class SnapshotRestoreCommand extends Subcommand implements Runnable {
  @Parameters(
      paramLabel = "FILE",
      converter = FileArgument.class,
      description = "Backup file to restore, or - for standard input.")
  Path file = Path.of("");

  @Mixin OfflineRecoveryCommand recovery = new OfflineRecoveryCommand();

  @Override
  public void run() {
    PipedBackup.read(
        file,
        context.streams(),
        path ->
            recovery.confirmAndRun(context, "restore", path, FileArgument.isStandardInput(file)));
  }
}
