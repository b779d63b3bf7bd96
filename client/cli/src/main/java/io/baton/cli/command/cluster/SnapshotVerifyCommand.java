package io.baton.cli.command.cluster;

import io.baton.cli.command.FileArgument;
import io.baton.cli.command.Subcommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Verifies a backup by reading all of it. Does not connect to the cluster. */
@Command(
    name = "verify",
    description = "Verify the integrity of a backup, and summarize its contents.")
public final class SnapshotVerifyCommand extends Subcommand implements Runnable {
  @Parameters(
      paramLabel = "FILE",
      converter = FileArgument.class,
      description = "Backup file to verify, or - for standard input.")
  Path file = Path.of("");

  @Override
  public void run() {
    PipedBackup.read(
        file,
        context.streams(),
        path ->
            OfflineRecoveryCommand.run(
                context, FileArgument.isStandardInput(file), "verify", path.toString()));
  }
}
