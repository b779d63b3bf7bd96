package io.baton.cli.verb;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Reads a backup whole; asks no cluster. */
@Command(name = "verify", description = "Make sure that a backup is whole, and say what it holds.")
final class SnapshotVerifyVerb implements Runnable {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  Path file = Path.of("");

  SnapshotVerifyVerb(Context context) {
    this.context = context;
  }

  @Override
  public void run() {
    Recovery.run(context, "verify", file.toString());
  }
}
