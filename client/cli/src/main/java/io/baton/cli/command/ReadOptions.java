package io.baton.cli.command;

import picocli.CommandLine.Option;

/** The options that read-only subcommands share. */
public final class ReadOptions {
  @Option(
      names = "--local",
      description =
          "Read from any coordinator's local state. Works without a quorum, but the result may be"
              + " stale.")
  public boolean local;
}
