package io.baton.cli.verb;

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
final class SnapshotRestoreVerb implements Runnable {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  Path file = Path.of("");

  @Mixin Recovery recovery = new Recovery();

  SnapshotRestoreVerb(Context context) {
    this.context = context;
  }

  @Override
  public void run() {
    recovery.guide(context, "restore", file);
  }
}
