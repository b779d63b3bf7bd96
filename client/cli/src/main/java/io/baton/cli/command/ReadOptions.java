package io.baton.cli.command;

import picocli.CommandLine.Option;

/** What every verb that only reads takes. */
public final class ReadOptions {
  @Option(
      names = "--local",
      description =
          "Let any coordinator answer from what it knows, even without a quorum; may be stale.")
  public boolean local;
}
