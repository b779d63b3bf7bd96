package io.baton.cli.command.sidecar;

import picocli.CommandLine.Option;

/** The {@code --no-crash-witness} option of the subcommands that supervise a command. */
final class CrashWitnessOption {
  @Option(
      names = "--no-crash-witness",
      description =
          "If this process is killed, wait for the TTL instead of reporting the crash once the"
              + " command is dead. Required if the running machine may be cloned.")
  boolean off;
}
