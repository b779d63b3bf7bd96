package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Verifies a backup by reading all of it. Does not connect to the cluster. */
@Command(
    name = "verify",
    description = "Verify the integrity of a backup, and summarize its contents.")
public final class SnapshotVerifyCommand implements Runnable {
  private final CliContext context;

  @Parameters(paramLabel = "FILE", description = "Backup file to verify.")
  Path file = Path.of("");

  public SnapshotVerifyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    OfflineRecoveryCommand.run(context, "verify", file.toString());
  }
}
