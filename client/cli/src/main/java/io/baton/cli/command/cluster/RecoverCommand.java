package io.baton.cli.command.cluster;

import io.baton.cli.command.Subcommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a backup from a surviving data directory, and restores that directory from the backup. */
@Command(
    name = "recover",
    description = {
      "Recover the cluster from one data directory after a permanent loss of quorum.",
      "Stop all coordinators, then run it on the one for which --dry-run shows the highest term. If"
          + " terms are equal, choose the highest revision.",
      "Also use it if data directories were rolled back to an older copy. In that case, choose a"
          + " directory that was not rolled back if there is one, whatever its term."
    })
public final class RecoverCommand extends Subcommand implements Runnable {
  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Backup file to write, from which you restore the other coordinators. Default:"
              + " ${DEFAULT-VALUE}.")
  Path file = Path.of("recovered.backup");

  @Mixin OfflineRecoveryCommand recovery = new OfflineRecoveryCommand();

  @Override
  public void run() {
    recovery.confirmAndRun(context, "recover", file, /* piped= */ false);
  }
}
