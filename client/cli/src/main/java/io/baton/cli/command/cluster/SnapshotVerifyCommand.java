package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Reads a backup whole; asks no cluster. */
@Command(name = "verify", description = "Make sure that a backup is whole, and say what it holds.")
public final class SnapshotVerifyCommand implements Runnable {
  private final CliContext context;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  Path file = Path.of("");

  public SnapshotVerifyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    OfflineRecoveryCommand.run(context, "verify", file.toString());
  }
}
