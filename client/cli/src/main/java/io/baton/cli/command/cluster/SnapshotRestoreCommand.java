package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes a stopped coordinator begin with a backup. */
@Command(
    name = "restore",
    description = {
      "Fill this coordinator's data directory from a backup.",
      "Do it for each coordinator, with the same file, before you start them."
    })
public final class SnapshotRestoreCommand implements Runnable {
  private final CliContext context;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  Path file = Path.of("");

  @Mixin OfflineRecoveryCommand recovery = new OfflineRecoveryCommand();

  public SnapshotRestoreCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    recovery.guide(context, "restore", file);
  }
}
