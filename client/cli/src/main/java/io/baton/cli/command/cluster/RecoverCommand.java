package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a backup of the last disk, and restores it there. */
@Command(
    name = "recover",
    description = {
      "Go on from one disk, after a quorum was lost for good.",
      "It also helps where directories were copied back. Stop all coordinators, and run it where"
          + " --dry-run shows the highest term, and then revision."
    })
public final class RecoverCommand implements Runnable {
  private final CliContext context;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Where to write the backup that the others are restored from: ${DEFAULT-VALUE}.")
  Path file = Path.of("recovered.backup");

  @Mixin OfflineRecoveryCommand recovery = new OfflineRecoveryCommand();

  public RecoverCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public void run() {
    recovery.guide(context, "recover", file);
  }
}
